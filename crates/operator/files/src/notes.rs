//! Records the conversions that were needed to read a file, so they can be reported to the user in one line.

use crate::wrapping::Wrapping;
use std::fmt;

/// A reason why the text of a file isn't everything that was written to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// Some bytes couldn't be decoded, so different values may look the same.
    InvalidBytes,
    /// The gzip stream ends early or is corrupt.
    TruncatedGzip,
    /// The file ends inside a list of entries.
    UnclosedList,
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(match self {
            Flaw::InvalidBytes => "it isn't valid UTF-8; save the file as UTF-8",
            Flaw::TruncatedGzip => "the compressed file is truncated or corrupt, so the rest is missing",
            Flaw::UnclosedList => "the file ends before the list's closing bracket, so the rest is missing",
        })
    }
}

/// The conversions applied to a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notes {
    /// Conversions of the file as a whole.
    pub(crate) whole: Vec<&'static str>,
    /// The number of lines that had each kind of wrapping.
    pub(crate) lines: [usize; Wrapping::ALL.len()],
    /// What kept the file from being read in full, each with its line number.
    pub flaws: Vec<(usize, Flaw)>,
}

impl Notes {
    /// Counts one line with this wrapping.
    pub fn count(&mut self, wrapping: Wrapping) {
        self.lines[wrapping as usize] += 1;
    }

    /// Merges in other notes about the same file.
    pub fn add(&mut self, others: &Notes) {
        self.whole.extend(&others.whole);
        self.flaws.extend(&others.flaws);
        self.lines.iter_mut().zip(others.lines).for_each(|(count, more)| *count += more);
    }

    /// Returns a summary such as `Decompressed; read as UTF-16; removed containerd prefixes from 43 lines.`,
    /// or `None` if the file was plain text.
    pub fn summary(&self) -> Option<String> {
        let removed = Wrapping::ALL.iter().zip(self.lines).filter(|(_, count)| *count > 0);
        let removed = removed.map(|((_, name), count)| {
            format!("removed {name} from {count} {}", if count == 1 { "line" } else { "lines" })
        });

        let all: Vec<String> =
            self.whole.iter().map(|conversion| (*conversion).to_owned()).chain(removed).collect();
        let mut text = all.join("; ");
        text.get_mut(..1)?.make_ascii_uppercase();
        Some(text + ".")
    }
}
