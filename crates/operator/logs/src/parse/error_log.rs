//! Keeps the last warnings and errors of a file, recognised or not, in bounded memory.
//!
//! A log may contain millions of them, so they are only copied into a ring buffer while the file streams by.
//! The few that remain are parsed when it ends.

use super::scan::{Scan, Severity};
use super::{docker, formats, is_continuation, programs, quote};
use crate::line::{Line, Location};
use files::time::Time;
use protocol::NodeId;
use std::collections::VecDeque;

/// How many errors are kept for each source in a file.
const MAX_ERRORS: usize = 1000;
/// How many sources in a file get a buffer of their own.
const MAX_BUFFERS: usize = 32;
/// How many bytes of each line are kept.
const MAX_BYTES: usize = 2000;
/// An error's reason may follow within this many lines, as a Java exception does.
const MAX_DETAIL_DISTANCE: usize = 3;
/// How many words of a message decide which other messages it's counted with.
const SIGNATURE_WORDS: usize = 12;

/// A warning or error in a log.
#[derive(Clone, Debug)]
pub(crate) struct ErrorLine {
    pub(crate) location: Location,
    /// The same as [`Line::source`].
    pub(crate) source: usize,
    /// The same as [`Line::program`].
    pub(crate) program: Option<String>,
    /// Its timestamp, or else that of the last recognised line before it.
    pub(crate) at: Option<i64>,
    pub(crate) severity: Severity,
    /// The line as it appears in the file.
    pub(crate) text: String,
    /// A following line that gives the reason.
    pub(crate) detail: Option<String>,
    /// The message without numbers, IDs and addresses. Repeats of an error have the same signature.
    pub(crate) signature: String,
    /// True if a parser understood the line.
    pub(crate) is_recognised: bool,
    /// True if this is the oldest error in a buffer that has overflowed.
    pub(crate) follows_discarded: bool,
}

impl ErrorLine {
    /// Returns a line that says nothing about Raft, for logs that contain only errors.
    pub(crate) fn to_line(&self, server: NodeId) -> Line {
        Line { text: self.text.clone(), at: self.at, is_sparse: true, ..Line::new(self.location, server) }
    }
}

/// A line of the file, and the parser's state at that point.
pub(super) struct RawLine<'a> {
    pub(super) location: Location,
    pub(super) text: &'a str,
    /// The same line without Docker's record around it.
    pub(super) message: &'a str,
    pub(super) scan: Scan,
    pub(super) is_recognised: bool,
    /// The source that the last heading named.
    pub(super) heading: usize,
    /// The time of the last recognised line.
    pub(super) at: Option<Time>,
}

/// The last errors of the file that is being read.
#[derive(Debug, Default)]
pub(super) struct RecentErrors {
    buffers: Vec<Buffer>,
    /// The buffer that holds the most recent error.
    latest: usize,
}

/// The errors of one source. Separate buffers keep a noisy server from pushing out the others' errors.
#[derive(Debug)]
struct Buffer {
    heading: usize,
    prefix: String,
    entries: VecDeque<Entry>,
    has_overflowed: bool,
}

#[derive(Debug)]
struct Entry {
    location: Location,
    text: String,
    detail: Option<String>,
    severity: Severity,
    is_recognised: bool,
    previous_time: Option<Time>,
}

impl RecentErrors {
    /// Records a line if it's an error, or the reason for the error just before it.
    pub(super) fn add(&mut self, line: &RawLine) {
        if (line.scan.has_exception || line.scan.has_link_error) && self.add_detail(line) {
            return;
        }
        let Some(severity) = line.scan.severity else { return };

        self.latest = self.buffer_for(line);
        let buffer = &mut self.buffers[self.latest];
        let mut text = String::new();
        if buffer.entries.len() == MAX_ERRORS {
            // Reusing the oldest entry's string avoids an allocation for each line.
            text = buffer.entries.pop_front().map_or_default(|oldest| oldest.text);
            buffer.has_overflowed = true;
        }

        line.text[..line.text.floor_char_boundary(MAX_BYTES)].clone_into(&mut text);
        let RawLine { location, is_recognised, at: previous_time, .. } = *line;
        buffer.entries.push_back(Entry {
            location,
            text,
            detail: None,
            severity,
            is_recognised,
            previous_time,
        });
    }

    fn add_detail(&mut self, line: &RawLine) -> bool {
        let latest = self.buffers.get_mut(self.latest).and_then(|buffer| buffer.entries.back_mut());
        let is_close = |entry: &&mut Entry| entry.location.line + MAX_DETAIL_DISTANCE >= line.location.line;
        let Some(entry) = latest.filter(is_close).filter(|_| is_continuation(line.message)) else {
            return false;
        };
        // In a log without timestamps, every line looks like a continuation.
        if !super::has_time(&docker::message(&entry.text)) {
            return false;
        }

        entry.detail.get_or_insert_with(|| quote::verbatim(line.message));
        entry.severity = Severity::Critical;
        true
    }

    fn buffer_for(&mut self, line: &RawLine) -> usize {
        let prefix = collector_prefix(line.text);
        let known =
            self.buffers.iter().position(|buffer| buffer.heading == line.heading && buffer.prefix == prefix);
        known.unwrap_or_else(|| {
            if self.buffers.len() < MAX_BUFFERS {
                let prefix = prefix.to_owned();
                self.buffers.push(Buffer {
                    heading: line.heading,
                    prefix,
                    entries: VecDeque::new(),
                    has_overflowed: false,
                });
            }
            self.buffers.len() - 1
        })
    }

    /// Parses the remaining errors and returns them in file order. `last_time` supplies a missing year.
    pub(super) fn finish(
        self,
        last_time: Option<Time>,
        source_of: &mut dyn FnMut(&str) -> usize,
    ) -> Vec<ErrorLine> {
        let mut errors = Vec::new();
        for buffer in self.buffers {
            for (index, entry) in buffer.entries.into_iter().enumerate() {
                let unwrapped = formats::unwrap(&entry.text, &mut drop);
                let own_time = unwrapped.at.or_else(|| files::time::within(&entry.text));
                let reference =
                    if own_time.is_some() { entry.previous_time.or(last_time) } else { entry.previous_time };
                let (at, _) = files::time::following(reference, own_time);
                errors.push(ErrorLine {
                    location: entry.location,
                    source: unwrapped.source.as_deref().map_or(buffer.heading, &mut *source_of),
                    program: programs::subject(&unwrapped),
                    at: at.map(|time| time.micros),
                    severity: entry.severity,
                    text: quote::verbatim(&entry.text),
                    signature: signature(&unwrapped.text),
                    detail: entry.detail,
                    is_recognised: entry.is_recognised,
                    follows_discarded: index == 0 && buffer.has_overflowed,
                });
            }
        }

        errors.sort_by_key(|error| error.location);
        errors
    }
}

/// Returns a line's first word if it may be the name of a container or pod, and otherwise an empty string.
fn collector_prefix(text: &str) -> &str {
    let name = text.trim_prefix('[');
    if name.starts_with(|c: char| c.is_ascii_lowercase()) {
        name.split([' ', '=', ':']).next().unwrap_or("")
    } else {
        ""
    }
}

fn signature(message: &str) -> String {
    let tokens = message.split(|c: char| !c.is_alphanumeric());
    let words = tokens.filter(|token| token.len() > 1 && token.chars().all(char::is_alphabetic));
    let mut signature: Vec<&str> = words.take(SIGNATURE_WORDS).collect();
    // The same operation can fail for different reasons, which are usually at the end of the line.
    signature.extend(super::link_errors::known(message).map(|(_, description)| description));
    signature.join(" ")
}
