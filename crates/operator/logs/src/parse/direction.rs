//! Puts a file's lines in the order in which they were logged. Log services and `journalctl -r` list the newest
//! line first, but the meaning of a line often depends on the ones before it.
//!
//! The start of each file is held back until its timestamps show the direction. After that, an ordinary file
//! streams through, and one that is newest first is held until it ends.

use super::{docker, ends_with_level, fields, formats, scan};
use crate::SECOND;
use files::time::{self, Time};
use std::collections::BTreeMap;

/// The direction is decided from this many bytes at the start of a file.
const SAMPLE_BYTES: usize = 1_000_000;
/// Threads write some lines out of order, so one step in this many may go the wrong way.
const MIN_STEPS_PER_OUTLIER: usize = 5;
/// Once this many bytes are held, only the lines that may matter to the diagnosis are added.
const MAX_UNFILTERED_BYTES: usize = 32_000_000;
/// The most bytes that are held. Any older lines are left out.
pub(crate) const MAX_HELD_BYTES: usize = 256_000_000;

/// A line that is waiting to be parsed.
#[derive(Debug)]
struct Held {
    /// Its number in the file.
    number: usize,
    text: Box<str>,
}

/// How a file that lists its newest line first was read.
#[derive(Clone, Debug)]
pub(crate) struct Reversal {
    /// The number in the file of each line, in the order in which they were parsed.
    pub(crate) numbers: Vec<usize>,
    /// True if the oldest lines didn't fit in memory.
    pub(crate) is_truncated: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Direction {
    OldestFirst,
    NewestFirst,
}

/// The lines of one file that can't be parsed yet.
#[derive(Debug, Default)]
pub(super) struct Backlog {
    direction: Option<Direction>,
    lines: Vec<Held>,
    bytes: usize,
}

impl Backlog {
    /// Takes the file's next line, and passes on those that are ready to be parsed.
    pub(super) fn push(&mut self, number: usize, text: &str, parse: &mut files::OnLine) {
        if self.direction == Some(Direction::OldestFirst) {
            return parse(number, text);
        }

        if self.bytes <= MAX_HELD_BYTES && (self.bytes <= MAX_UNFILTERED_BYTES || may_matter(text)) {
            self.bytes += size_of::<Held>() + text.len();
            self.lines.push(Held { number, text: text.into() });
        }
        if self.direction.is_none() && self.bytes > SAMPLE_BYTES {
            self.decide(parse);
        }
    }

    /// Passes on the remaining lines. If the file is newest first, they are renumbered from the oldest, and
    /// the result has their original numbers.
    pub(super) fn end(mut self, parse: &mut files::OnLine) -> Option<Reversal> {
        if self.direction.is_none() {
            self.decide(parse);
        }
        if self.direction == Some(Direction::OldestFirst) {
            return None;
        }

        let mut numbers = Vec::new();
        for line in sections(&self.lines).flat_map(|section| entries(section).into_iter().rev().flatten()) {
            numbers.push(line.number);
            parse(numbers.len(), &line.text);
        }
        Some(Reversal { numbers, is_truncated: self.bytes > MAX_HELD_BYTES })
    }

    fn decide(&mut self, parse: &mut files::OnLine) {
        if *self.direction.insert(direction(&self.lines)) == Direction::OldestFirst {
            self.lines.drain(..).for_each(|line| parse(line.number, &line.text));
        }
    }
}

fn may_matter(line: &str) -> bool {
    let text = &docker::message(line);
    let scan = scan::scan(text);
    scan.is_relevant
        || scan.has_exception
        || scan.has_link_error
        || scan.severity.is_some()
        || ends_with_level(text)
        || fields::heading(text).is_some()
}

/// Returns a line's timestamp, and the file that `grep` found the line in.
fn stamp(text: &str) -> Option<(Time, Option<String>)> {
    let line = formats::unwrap(text, &mut drop);
    let field = || match line.object.as_ref()?.get("at")? {
        serde_json::Value::String(text) => time::whole(text),
        micros => Some(Time { micros: micros.as_i64()?, utc_offset: 0, is_dated: true }),
    };
    // A log service sorts by its own timestamp, which is the outer one.
    let at = time::leading_time(text).or(line.at).or_else(field).or_else(|| time::within(text))?;
    Some((at, line.file))
}

fn direction(lines: &[Held]) -> Direction {
    // Timestamps without a year can't be compared with the others, and `grep` prints rotated files in any order.
    let mut latest = BTreeMap::new();
    let stamps = lines.iter().filter_map(|line| stamp(&line.text));
    let steps = stamps.filter_map(|(at, file)| {
        let previous = latest.insert((at.is_dated, file), at.micros)?;
        Some(at.micros.saturating_sub(previous)).filter(|step| *step != 0)
    });
    let (forwards, backwards): (Vec<i64>, Vec<i64>) = steps.partition(|step| *step > 0);

    // One small step back may just be two programs writing at the same time.
    let goes_back = backwards.len() > 1 || backwards.iter().any(|step| step.unsigned_abs() >= SECOND);
    if goes_back && forwards.len() * MIN_STEPS_PER_OUTLIER <= forwards.len() + backwards.len() {
        Direction::NewestFirst
    } else {
        Direction::OldestFirst
    }
}

/// Splits a file that starts with a heading such as `==> n1.log <==` into its headings and the lines between
/// them. A line of a startup banner can look like a heading too, but isn't decorated like the first one.
fn sections(lines: &[Held]) -> impl Iterator<Item = &[Held]> {
    let decoration = |line: &Held| {
        let text = docker::message(&line.text);
        fields::heading(&text)?;
        let ends = [text.chars().next(), text.chars().next_back()];
        Some(ends.map(|end| end.filter(|c| !c.is_alphanumeric())))
    };
    let style = lines.iter().take_while(|line| stamp(&line.text).is_none()).find_map(decoration);

    let is_heading = move |line: &Held| style.is_some() && decoration(line) == style;
    lines.chunk_by(move |one, next| !is_heading(one) && !is_heading(next))
}

/// Splits lines into entries, each of which keeps its own lines in order.
fn entries(lines: &[Held]) -> Vec<&[Held]> {
    let mut entries = Vec::new();
    for run in lines.chunk_by(|_, next| stamp(&next.text).is_none()) {
        if stamp(&run[0].text).is_some() && is_one_entry(run) {
            entries.push(run);
        } else {
            entries.extend(run.chunks(1));
        }
    }
    entries
}

/// Returns true if a line is continued by the ones below it, which have no timestamps. A log service keeps a
/// stack trace below its message, whereas `tac` reverses every line.
fn is_one_entry(run: &[Held]) -> bool {
    let rest = || run[1..].iter().map(|line| &*line.text).filter(|text| !text.trim().is_empty());
    let (Some(first), Some(last)) = (rest().next(), rest().next_back()) else { return true };

    // A stack trace starts with its exception, and ends with an indented frame.
    let is_indented = |text: &str| text.starts_with(char::is_whitespace);
    if is_indented(first) || is_indented(last) {
        return is_indented(last);
    }
    ends_with_level(&run[0].text)
        || scan::scan(first).has_exception
        || rest().all(|text| !scan::scan(text).is_relevant)
}
