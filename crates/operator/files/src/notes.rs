//! Records the conversions that were needed to read a file, so they can be reported to the user in one line.

use crate::wrapping::Wrapping;

/// The conversions applied to a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notes {
    /// Conversions of the file as a whole.
    pub(crate) whole: Vec<&'static str>,
    /// The number of lines that had each kind of wrapping.
    pub(crate) lines: [usize; Wrapping::ALL.len()],
}

impl Notes {
    /// Counts one line with this wrapping.
    pub fn count(&mut self, wrapping: Wrapping) {
        self.lines[wrapping as usize] += 1;
    }

    /// Merges in other notes about the same file.
    pub fn add(&mut self, others: &Notes) {
        self.whole.extend(&others.whole);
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
