//! Finds the files that are rotated parts of one log, so that they can be read as one, oldest first.
//!
//! Names alone can't decide that. Loggers count in both directions, and `raft.log.1` to `raft.log.3` may be
//! three servers. So the names only suggest which files belong together, and their timestamps decide.

use super::direction::Reversal;
use super::formats;
use crate::line::Location;
use files::{Notes, Reader};

/// How many bytes at the start of a file [`Logs::preview`](super::Logs::preview) needs.
pub const PREVIEW_BYTES: usize = 16 * 1024;
/// Threads may write their lines out of order by this many microseconds, also across a rotation.
const MAX_OVERLAP: i64 = 1_000_000;

/// A file that was read as a log, or as part of one.
#[derive(Clone, Debug)]
pub(crate) struct Part {
    pub(crate) name: String,
    /// Its first log, and the number of lines in that log's earlier parts.
    pub(crate) after: Location,
    /// What had to be decoded or stripped.
    pub(crate) notes: Notes,
    /// Set if it lists its newest line first.
    pub(crate) reversal: Option<Reversal>,
}

/// Returns the name of the file that holds a line of a log, and the line's number in that file.
pub(crate) fn locate(parts: &[Part], location: Location) -> (&str, usize) {
    let part = parts.iter().rfind(|part| part.after < location);
    let Some(part) = part else { return ("", location.line) };

    let number = location.line - part.after.line;
    let original = part.reversal.as_ref().and_then(|reversal| reversal.numbers.get(number - 1));
    (&part.name, original.copied().unwrap_or(number))
}

#[derive(Debug)]
struct Preview {
    name: String,
    /// The name before rotation.
    original: String,
    /// The first timestamp.
    start: Option<i64>,
}

/// The names and first timestamps of the files that are about to be read.
#[derive(Debug, Default)]
pub(super) struct Previews(Vec<Preview>);

impl Previews {
    pub(super) fn add(&mut self, name: &str, beginning: &[u8]) {
        let start = first_time(&beginning[..beginning.len().min(PREVIEW_BYTES)]);
        self.0.push(Preview { name: name.to_owned(), original: files::original_name(name), start });
    }

    /// Returns the files' indexes, with each log's files together and oldest first.
    pub(super) fn order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.0.len()).collect();
        order.sort_by_cached_key(|&index| match self.rotated(&self.0[index].name) {
            Some(file) => {
                let first = self.0.iter().position(|other| other.original == file.original);
                (first.unwrap_or(index), file.start.unwrap_or(i64::MAX))
            }
            None => (index, 0),
        });
        order
    }

    /// Returns the name of the log if the file `next` carries on where the file `previous` ended.
    pub(super) fn common_log(&self, previous: &str, end: Option<i64>, next: &str) -> Option<&str> {
        let previous = self.rotated(previous)?;
        let next = self.rotated(next)?;
        let follows = match (previous.start, end, next.start) {
            (Some(start), Some(end), Some(next)) => (start..=next.saturating_add(MAX_OVERLAP)).contains(&end),
            _ => true,
        };
        (previous.original == next.original && previous.start.is_some() && follows).then_some(&next.original)
    }

    /// Looks up a file. Files from different folders may share a name, and then can't be told apart.
    fn rotated(&self, name: &str) -> Option<&Preview> {
        let file = self.0.iter().find(|file| file.name == name)?;
        let namesakes = self.0.iter().filter(|other| other.name == name || other.name == file.original);
        (namesakes.count() <= 1 + usize::from(file.name != file.original)).then_some(file)
    }
}

/// Returns a line's outermost timestamp. Unlike an inner one, it has the same format in every line.
pub(super) fn outer_time(text: &str) -> Option<i64> {
    files::time::leading_time(text).or_else(|| formats::unwrap(text, &mut drop).at).map(|time| time.micros)
}

fn first_time(beginning: &[u8]) -> Option<i64> {
    let mut first = None;
    let mut take = |_, text: &str| first = first.or_else(|| outer_time(text));
    // A file that can't be decoded is reported when it's read.
    let mut reader = Reader::default();
    reader.push(beginning, &mut take).ok()?;
    reader.end(&mut take).ok();
    first
}
