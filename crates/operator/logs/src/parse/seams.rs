//! Finds where one server's log ends and the next begins, in a file such as `cat` makes. Many lines don't say
//! who wrote them, so each log has to be read as a file of its own.
//!
//! At such a seam, time goes back or a process starts. But a clock may be set, and a server may restart. So the
//! lines that follow are held back and parsed on trial, until they show which server wrote them. If they don't,
//! they wait for the rest of the file to show whether it holds several servers.

use super::author::{Author, Exit};
use super::{HEAD_LINES, Logs, Scanned, formats, rotation};
use crate::SECOND;
use crate::line::{Line, Location, begins_with_start};
use crate::names::MAX_SERVERS;

/// How many bytes are held back while waiting for a server to identify itself.
const MAX_HELD_BYTES: usize = 8_000_000;
/// A file whose time goes back more often than this mixes clocks, and is no longer searched for seams.
const MAX_STEPS_BACK: usize = 32;
/// How many stretches may wait. Each can become a server, and those mustn't crowd out the known ones.
const MAX_WAITING: usize = MAX_SERVERS / 2;

/// The search for the seams in the current file.
#[derive(Debug, Default)]
pub(super) struct Seams {
    /// The number and text of the last line that has a time of day, and its [`clock_digits`].
    previous: (usize, String),
    digits: u64,
    steps_back: usize,
    /// True once the file is known to hold several servers.
    is_joined: bool,
    /// The stretches whose server is still unclear, oldest first.
    waiting: Vec<Stretch>,
    trial: Option<Box<Trial>>,
    held_bytes: usize,
}

/// The lines from one possible seam to the next.
#[derive(Debug, Default)]
struct Stretch {
    lines: Vec<(usize, String)>,
    /// The last line before them that has a time of day.
    previous: (usize, String),
    goes_back: bool,
    author: Author,
    /// The event to point out if their server stays unclear.
    example: Option<Line>,
}

/// The newest stretch, and the same lines parsed as a file of their own.
#[derive(Debug)]
struct Trial {
    stretch: Stretch,
    logs: Logs,
    /// The phrases in it with which a process may begin its log.
    starts: Vec<&'static str>,
}

impl Trial {
    fn is_start(&self) -> bool {
        let is_start =
            |lines: &Vec<Line>| begins_with_start(lines) || lines.iter().any(|line| line.is_failed_start);
        !self.starts.is_empty() || self.logs.groups.values().flat_map(|group| &group.files).any(is_start)
    }

    /// Returns true if a phrase begins another process. One start logs several, before the server gives its ID.
    fn ends_before(&self, phrase: &str) -> bool {
        let author = Author::of(&self.logs, 0);
        if self.starts.is_empty() {
            return !author.is_anonymous() || matches!(author.exit, Exit::Crash(_));
        }

        let has_run = || self.logs.current_lines().any(|line| !line.starts_process());
        !author.ids.is_empty()
            || author.exit != Exit::NotLogged
            || (self.starts.contains(&phrase) && has_run())
    }

    /// Returns true if it has nothing but the untimed beginning of a start.
    fn is_banner(&self) -> bool {
        self.stretch.lines.iter().all(|(_, text)| clock_digits(text).is_none())
            && self.logs.current_lines().all(Line::starts_process)
    }
}

impl Logs {
    /// Takes the next line in the order of logging, and parses it unless it may belong to another server's log.
    pub(super) fn line_or_hold(&mut self, number: usize, text: &str) {
        let scanned = Scanned::new(text);
        if self.seams.steps_back < MAX_STEPS_BACK {
            self.look_for_seam(number, text, scanned.scan.start);
        }

        if let Some(trial) = &mut self.seams.trial {
            let parsed = trial.logs.file.parsed;
            if trial.stretch.goes_back {
                trial.logs.line(number, &scanned);
            } else if scanned.scan.is_relevant {
                // A log may have thousands of restarts, so their trials skip everything but the events.
                trial.logs.route(trial.logs.location(number), text, &scanned.own);
            }
            trial.stretch.lines.push((number, text.to_owned()));
            if trial.logs.file.parsed > parsed || trial.stretch.lines.len() % HEAD_LINES == 0 {
                self.end_trial_if_identified();
            }
        } else if let Some(stretch) = self.seams.waiting.last_mut() {
            stretch.lines.push((number, text.to_owned()));
        } else {
            self.seams.held_bytes = 0;
            return self.line(number, &scanned);
        }

        self.seams.held_bytes += text.len();
        if self.seams.held_bytes > MAX_HELD_BYTES {
            self.release();
        }
    }

    fn look_for_seam(&mut self, number: usize, text: &str, start: Option<&'static str>) {
        let digits = clock_digits(text);
        if digits.is_some_and(|digits| digits < self.seams.digits) && goes_back(&self.seams.previous.1, text)
        {
            self.seams.steps_back += 1;
            if !self.seams.trial.as_deref().is_some_and(Trial::is_banner) {
                self.begin_trial();
            }
            if let Some(trial) = &mut self.seams.trial {
                trial.stretch.goes_back = true;
            }
        }

        if let Some(phrase) = start {
            // A collector's label already says whose line it is.
            if self.seams.trial.as_ref().is_none_or(|trial| trial.ends_before(phrase))
                && formats::unwrap(text, &mut drop).source.is_none()
            {
                self.begin_trial();
            }
            if let Some(trial) = self.seams.trial.as_mut().filter(|trial| !trial.starts.contains(&phrase)) {
                trial.starts.push(phrase);
            }
        }

        if let Some(digits) = digits {
            self.seams.previous.0 = number;
            text.clone_into(&mut self.seams.previous.1);
            self.seams.digits = digits;
        }
    }

    fn begin_trial(&mut self) {
        self.end_trial();
        // A heading already says whose lines follow.
        if self.file.heading == 0 {
            let mut logs = Logs::default();
            logs.begin("");
            let stretch = Stretch { previous: self.seams.previous.clone(), ..Stretch::default() };
            self.seams.trial = Some(Box::new(Trial { stretch, logs, starts: Vec::new() }));
        }
    }

    /// A restart is recognised within a few lines. Another server takes longer, to rule out interleaved lines.
    fn end_trial_if_identified(&mut self) {
        let Some(trial) = &self.seams.trial else { return };
        let author = Author::of(&trial.logs, 0);
        if !author.is_anonymous()
            && (trial.stretch.lines.len() >= HEAD_LINES || Author::of(self, self.files.len() - 1).is(&author))
        {
            self.end_trial();
        }
    }

    /// Decides whether the newest stretch continues an earlier one, comes from another server, or has to wait.
    fn end_trial(&mut self) {
        let Some(trial) = self.seams.trial.take() else { return };
        let is_start = trial.is_start();
        let example = trial.logs.example();
        let next = Stretch { author: Author::of(&trial.logs, 0), example, ..trial.stretch };

        // In interleaved lines, the same servers keep coming back without a start.
        let first_log = self.parts.last().filter(|_| !is_start).map(|part| part.after.file);
        let current = Author::of(self, first_log.unwrap_or(self.files.len() - 1));
        let waiting = self.seams.waiting.iter().map(|stretch| &stretch.author);
        let earlier: Vec<&Author> = [&current].into_iter().chain(waiting).collect();
        if let Some(index) = earlier.iter().rposition(|author| author.is(&next.author)) {
            return self.continue_log(index, next);
        }

        let last = earlier.len() - 1;
        let previous = earlier[last];
        let is_first = last == 0 && current.is_anonymous() && self.current_lines().next().is_none();
        let has_shut_down = previous.exit == Exit::Shutdown && !previous.is_anonymous();
        let are_identified = !previous.is_anonymous() && !next.author.is_anonymous();
        let is_another = next.goes_back && (are_identified || (is_start && !has_shut_down));
        let is_crash_loop = matches!(previous.exit, Exit::Crash(_)) && previous.exit == next.author.exit;
        let is_restart = is_first || is_crash_loop || previous.exit == Exit::Shutdown;

        if is_another || earlier.iter().any(|author| author.differs_from(&next.author)) {
            self.seams.is_joined = true;
            self.release();
            self.split(&next);
            self.parse_held(next);
        } else if is_start && (next.goes_back || !is_restart) && last < MAX_WAITING {
            self.seams.waiting.push(next);
        } else {
            if next.goes_back {
                self.point_out(&next);
            }
            self.continue_log(last, next);
        }
    }

    /// Adds a stretch, and those in between, to the current log (0) or to a waiting stretch (from 1).
    fn continue_log(&mut self, index: usize, next: Stretch) {
        for stretch in self.seams.waiting.split_off(index).into_iter().chain([next]) {
            match self.seams.waiting.last_mut() {
                Some(earlier) => {
                    earlier.lines.extend(stretch.lines);
                    earlier.author.extend(stretch.author);
                }
                None => self.parse_held(stretch),
            }
        }
    }

    /// Parses all lines that were held back. In a joined file, those of an unclear server get a log of their own.
    pub(super) fn release(&mut self) {
        self.end_trial();
        for stretch in std::mem::take(&mut self.seams.waiting) {
            if self.seams.is_joined {
                self.split(&stretch);
            } else if stretch.goes_back {
                self.point_out(&stretch);
            }
            self.parse_held(stretch);
        }
        self.seams.held_bytes = 0;
    }

    fn parse_held(&mut self, stretch: Stretch) {
        for (number, text) in stretch.lines {
            self.line(number, &Scanned::new(&text));
        }
    }

    /// Returns the current log's last stop, or else its last event.
    fn example(&self) -> Option<Line> {
        self.current_lines().max_by_key(|line| line.stops_server()).cloned()
    }

    /// Records that it's unclear which server wrote a stretch.
    fn point_out(&mut self, stretch: &Stretch) {
        if let Some(line) = stretch.example.clone() {
            self.unattributed.push(Line { location: self.location(line.location.line), ..line });
        }
    }

    /// Ends the current log, and begins another with a stretch of the same file.
    fn split(&mut self, stretch: &Stretch) {
        let file = self.files.len() - 1;
        // A startup banner has no timestamp, so it may have been read before time went back.
        let is_banner = |line: &mut Line| line.at.is_none() && line.starts_process();
        let banners =
            self.groups.values_mut().filter_map(|group| group.files.get_mut(file)?.pop_if(is_banner));
        let banner = banners.last();

        let (name, first) = rotation::locate(&self.parts, self.location(stretch.lines[0].0));
        let name = format!("{name} from line {first}");
        let (number, text) = &stretch.previous;
        self.file_ends[file] = self.file_end(text, self.location(*number));
        self.open_log(name);
        self.joined.extend([file, file + 1]);

        if let Some(Line { location, text, .. }) = banner {
            self.line(location.line.saturating_sub(self.location(0).line), &Scanned::new(&text));
        }
    }

    /// Returns the retained lines of the current log, group by group.
    pub(super) fn current_lines(&self) -> impl DoubleEndedIterator<Item = &Line> {
        self.groups.values().filter_map(|group| group.files.get(self.files.len() - 1)).flatten()
    }

    /// Returns the location of a line of the current file.
    pub(super) fn location(&self, number: usize) -> Location {
        let before = self.parts.last().map_or(0, |part| part.after.line);
        Location { file: self.files.len() - 1, line: before + number }
    }
}

/// Returns the digits of a line's first time of day and of the date before it, as one number. Comparing those is
/// much faster than parsing every timestamp.
fn clock_digits(text: &str) -> Option<u64> {
    let is_clock = |bytes: &[u8; 6]| matches!(bytes, [b':', b'0'..=b'5', _, b':', b'0'..=b'5', _]);
    let colon = text.as_bytes().array_windows().position(is_clock)?;
    let timestamp = &text.as_bytes()[colon.saturating_sub("2026-03-01T12".len())..colon + ":00:00".len()];
    let digits = timestamp.iter().filter(|byte| byte.is_ascii_digit());
    Some(digits.fold(0, |number, digit| number * 10 + u64::from(digit - b'0')))
}

/// Returns true if time goes back from one line to the next by more than rounding explains. It means nothing
/// between the lines of different containers or hosts, which a collector has named anyway.
fn goes_back(previous: &str, next: &str) -> bool {
    let [previous, next] = [previous, next].map(|text| formats::unwrap(text, &mut drop));
    let step = previous.at.zip(next.at).filter(|(previous, next)| previous.is_dated == next.is_dated);
    previous.source == next.source
        && step.is_some_and(|(previous, next)| previous.micros > next.micros.saturating_add_unsigned(SECOND))
}
