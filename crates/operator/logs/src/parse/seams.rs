//! Finds where one server's log ends and the next begins, in a file such as `cat` makes. Many lines don't say
//! who wrote them, so each log has to be read as a file of its own.
//!
//! Time goes back at such a seam, but it also does when a clock is set. So the lines that follow are held back
//! and parsed on trial, until they show whether they come from another server.

use super::{FileEnd, HEAD_LINES, Logs, formats, rotation};
use crate::SECOND;
use crate::line::{Line, Location, begins_with_start};
use std::collections::BTreeSet;

/// How many bytes are held back while waiting for a server to identify itself.
const MAX_HELD_BYTES: usize = 8_000_000;
/// A file whose time goes back more often than this mixes clocks, and is no longer searched for seams.
const MAX_STEPS_BACK: usize = 32;

/// The search for the seams in the current file.
#[derive(Debug, Default)]
pub(super) struct Seams {
    /// The last line that has a time of day, with its number and its [`clock_digits`].
    previous: String,
    previous_number: usize,
    digits: u64,
    steps_back: usize,
    held: Option<Box<Stretch>>,
}

/// The lines since time last went back.
#[derive(Debug)]
struct Stretch {
    lines: Vec<(usize, String)>,
    bytes: usize,
    /// The same lines, parsed as a file of their own.
    trial: Logs,
    /// Where the log before them ends, if they turn out to be another one.
    previous_end: Option<FileEnd>,
}

impl Logs {
    /// Takes the next line in the order of logging, and parses it unless it may belong to another server's log.
    pub(super) fn line_or_hold(&mut self, number: usize, text: &str) {
        if self.seams.steps_back < MAX_STEPS_BACK
            && let Some(digits) = clock_digits(text)
        {
            if digits < self.seams.digits && goes_back(&self.seams.previous, text) {
                self.release();
                self.hold();
            }
            text.clone_into(&mut self.seams.previous);
            self.seams.previous_number = number;
            self.seams.digits = digits;
        }

        let Some(stretch) = &mut self.seams.held else { return self.line(number, text) };
        stretch.trial.line(number, text);
        stretch.lines.push((number, text.to_owned()));
        stretch.bytes += text.len();
        let is_identified = stretch.lines.len() % HEAD_LINES == 0 && !stretch.trial.own_names().is_empty();
        if is_identified || stretch.bytes > MAX_HELD_BYTES {
            self.release();
        }
    }

    fn hold(&mut self) {
        self.seams.steps_back += 1;
        // A heading already says whose lines follow.
        if self.file.heading == 0 {
            let mut trial = Logs::default();
            trial.begin("");
            let previous_end = self.file_end(&self.seams.previous, self.location(self.seams.previous_number));
            self.seams.held = Some(Box::new(Stretch { lines: Vec::new(), bytes: 0, trial, previous_end }));
        }
    }

    /// Parses the lines that were held back, as a new log if they come from another server.
    pub(super) fn release(&mut self) {
        let Some(stretch) = self.seams.held.take() else { return };
        let Stretch { lines, trial, previous_end, .. } = *stretch;

        match self.is_followed_by_another(&trial) {
            Some(true) => self.split(lines[0].0, previous_end),
            Some(false) => {}
            None => {
                let doubtful = trial
                    .retained_lines()
                    .flatten()
                    .map(|line| Line { location: self.location(line.location.line), ..line.clone() });
                self.unattributed.extend(doubtful.collect::<Vec<_>>());
            }
        }
        for (number, text) in lines {
            self.line(number, &text);
        }
    }

    /// Returns whether the lines of `next` come from a new server, if they show it. In interleaved lines, the
    /// same servers keep coming back.
    fn is_followed_by_another(&self, next: &Logs) -> Option<bool> {
        let (before, after) = (self.own_names(), next.own_names());
        if !before.is_empty() && !after.is_empty() {
            return Some(before.is_disjoint(&after));
        }

        // A server that fails to start never gives its ID. After a stop, that may be the same server again.
        let is_start =
            |lines: &Vec<Line>| begins_with_start(lines) || lines.iter().any(|line| line.is_failed_start);
        let own_lines =
            self.groups.values().filter_map(|group| group.files.get(self.files.len() - 1)).flatten();
        let has_stopped =
            own_lines.rev().find(|line| line.lifecycle.is_some()).is_some_and(Line::stops_server);
        let may_be_restart = has_stopped && !before.is_empty();
        (next.retained_lines().any(is_start) && !may_be_restart).then_some(true)
    }

    /// Ends the current log, and begins another at a line of the same file.
    fn split(&mut self, number: usize, end: Option<FileEnd>) {
        let file = self.files.len() - 1;
        // A startup banner has no timestamp, so it was read before time went back.
        let is_banner = |line: &mut Line| line.at.is_none() && line.starts_process();
        let banners =
            self.groups.values_mut().filter_map(|group| group.files.get_mut(file)?.pop_if(is_banner));
        let banner = banners.last();

        let (name, first) = rotation::locate(&self.parts, self.location(number));
        let name = format!("{name} from line {first}");
        self.file_ends[file] = end;
        self.open_log(name);

        if let Some(Line { location, text, .. }) = banner {
            self.line(location.line.saturating_sub(self.location(0).line), &text);
        }
    }

    /// Returns the IDs and names that the current file's writers have given themselves.
    fn own_names(&self) -> BTreeSet<&str> {
        let first_log = self.parts.last().map_or(0, |part| part.after.file);
        self.groups.values().flat_map(|group| group.names.own_names(first_log)).collect()
    }

    fn retained_lines(&self) -> impl Iterator<Item = &Vec<Line>> {
        self.groups.values().flat_map(|group| &group.files)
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
