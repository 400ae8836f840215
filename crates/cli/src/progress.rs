//! Reports the progress of a long computation. On a terminal it updates a status line in place, and after
//! Ctrl+C it prints the last status before exiting.

#![expect(clippy::disallowed_types, reason = "progress is shown in wall-clock time")]

use crate::output::escape_controls;
use signal_hook::{consts::SIGINT, flag, low_level::emulate_default_handler};
use std::io::{IsTerminal as _, Write as _, stderr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{JoinHandle, spawn};
use std::time::{Duration, Instant};

/// How long to wait before showing the status line, so that quick tasks don't have one.
const DELAY: Duration = Duration::from_secs(1);
const REFRESH: Duration = Duration::from_millis(100);

/// Reports progress until it's dropped.
pub(crate) struct Progress {
    status: Arc<Mutex<String>>,
    end: Option<Sender<()>>,
    reporter: Option<JoinHandle<()>>,
}

impl Progress {
    /// Starts reporting with an initial status, such as `reading 3 files`.
    pub(crate) fn new(activity: &str) -> Progress {
        Progress::begin(activity, stderr().is_terminal())
    }

    /// Starts reporting on a search. With `--json` there's no status line, as the JSON output includes
    /// progress.
    pub(crate) fn of_search(prints_json: bool) -> Progress {
        Progress::begin("searching", !prints_json && stderr().is_terminal())
    }

    fn begin(activity: &str, is_shown: bool) -> Progress {
        let status = Arc::new(Mutex::new(activity.to_owned()));
        let (end, ended) = channel::<()>();
        let stop = Arc::new(AtomicBool::new(false));

        // A second Ctrl+C always kills the process immediately. If registration fails, so does the first.
        let _ = flag::register_conditional_default(SIGINT, Arc::clone(&stop))
            .and_then(|_| flag::register(SIGINT, Arc::clone(&stop)));

        let text = Arc::clone(&status);
        let reporter = spawn(move || {
            let begun = Instant::now();
            let mut line = Line::default();
            while ended.recv_timeout(REFRESH) == Err(RecvTimeoutError::Timeout) {
                let text = || escape_controls(&text.lock().unwrap_or_else(PoisonError::into_inner));
                let seconds = begun.elapsed().as_secs();
                if stop.load(Ordering::Relaxed) {
                    line.is_written = stderr().is_terminal(); // the terminal has echoed `^C`
                    line.clear();
                    eprintln!("stopped after {seconds} s: {}", text());
                    let _ = emulate_default_handler(SIGINT);
                }
                if is_shown && begun.elapsed() >= DELAY {
                    line.write(&format!("{seconds} s: {}", text()));
                }
            }

            line.clear();
            // From now on, Ctrl+C has its default effect.
            stop.store(true, Ordering::Relaxed);
        });

        Progress { status, end: Some(end), reporter: Some(reporter) }
    }

    /// Updates the status.
    pub(crate) fn update(&self, text: String) {
        *self.status.lock().unwrap_or_else(PoisonError::into_inner) = text;
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.end.take();
        let _ = self.reporter.take().map(JoinHandle::join);
    }
}

/// A terminal line that is updated in place. Long text is clipped, because wrapped rows couldn't be erased.
#[derive(Default)]
struct Line {
    is_written: bool,
}

impl Line {
    fn write(&mut self, text: &str) {
        self.is_written = true;
        // Failing to show progress shouldn't stop the computation.
        let _ = write!(stderr(), "\r\x1b[K\x1b[?7l{text}\x1b[?7h");
    }

    fn clear(&mut self) {
        if std::mem::take(&mut self.is_written) {
            let _ = write!(stderr(), "\r\x1b[K");
        }
    }
}
