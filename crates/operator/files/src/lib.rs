//! Turns the files that users open into plain lines of text, and detects what kind of file they are.
//!
//! A log may have been copied from a container, a journal or a chat, and a history may come from a
//! spreadsheet. Either may be compressed, encoded as UTF-16, quoted or stored as a JSON array. Both the CLI
//! and the page read files through this crate:
//!
//! * [`open`] takes a whole file and returns its text. **Line numbers are preserved**, so error messages point to the
//!   right line. It's used for scenarios and other small files, and [`Kind::of`] classifies the text.
//! * [`Reader`] takes a file in chunks and yields one line at a time, so a log can be larger than memory.
//!   Call [`unwrap`] on the lines that matter.
//!
//! A file passes through the modules in this order:
//!
//! * `decode` decompresses it and decodes it.
//! * `split` splits it into lines, putting each JSON object on one line.
//! * `wrapping` strips prefixes, quoting, colour codes and log collectors' envelopes, and [`time`] parses
//!   timestamps.
//! * `notes` summarizes the conversions for the user.
//!
//! [`original_name`] tells which files may be rotated parts of one log.
//!
//! This crate doesn't interpret the lines. Legacy code pages aren't supported, because they can't be detected
//! reliably: invalid bytes become `\u{fffd}`, and [`Opened::damage`] or [`Notes::flaws`] gives the position.
//! Multi-file archives are rejected with advice on how to extract them.

mod decode;
mod kind;
mod notes;
mod rotation;
mod split;
pub mod time;
mod wrapping;

pub use kind::Kind;
pub use notes::{Flaw, Notes};
pub use rotation::original_name;
pub use split::OnLine;
pub use wrapping::{Fields, Unwrapped, Wrapping, clean, unwrap};

use decode::Decoder;
use split::Splitter;
use std::fmt;

/// The reason a file can't be read and what to do about it. The message doesn't include the file name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused(pub String);

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A decoded file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opened {
    /// The text, without any quote markers or code fence around it.
    pub text: String,
    /// The line and column (both from 1) of the first character that couldn't be decoded.
    pub damage: Option<(usize, usize)>,
    /// True if the file is compressed, and ends early or is corrupt.
    pub is_truncated: bool,
}

/// Log lines longer than this are truncated. They're unlikely to be about Raft.
const MAX_LINE: usize = 1_000_000;

/// Decodes a whole file whose text is at most `max_bytes` long.
///
/// # Errors
/// Fails if the file isn't text or is too large.
pub fn open(bytes: &[u8], max_bytes: usize) -> Result<Opened, Refused> {
    let too_large =
        || Refused(format!("more than {} MB of text, which is too much to open here", max_bytes / 1_000_000));

    let mut decoder = Decoder::default();
    let mut text = String::new();
    for chunk in bytes.chunks(CHUNK_SIZE) {
        decoder.push(chunk, &mut text)?;
        if text.len() > max_bytes {
            return Err(too_large());
        }
    }
    decoder.end(&mut text)?;

    let damage = decoder.damage.map(|offset| {
        let before = &text[..offset];
        let line = before.rsplit('\n').next().unwrap_or_default();
        (before.split('\n').count(), line.chars().count() + 1)
    });

    Ok(Opened { text: unquoted(&text).unwrap_or(text), damage, is_truncated: decoder.is_truncated })
}

/// Describes the conversions applied while decoding.
fn conversions(decoder: &Decoder) -> Vec<&'static str> {
    let all = [
        (decoder.was_compressed, "decompressed"),
        (decoder.is_truncated, "the compressed file is truncated, so only the first part was read"),
        (decoder.is_utf16(), "read as UTF-16"),
    ];
    all.into_iter().filter(|(applies, _)| *applies).map(|(_, description)| description).collect()
}

/// Returns true for a Markdown code fence.
fn is_fence(line: &str) -> bool {
    line.trim_start_matches(['>', ' ']).starts_with("```")
}

/// Strips a code fence or quote markers. Returns `None` if the text has neither.
fn unquoted(text: &str) -> Option<String> {
    let content = || text.lines().filter(|line| !line.trim().is_empty());
    let is_quoted = content().next().is_some() && content().all(|line| line.starts_with('>'));
    if !is_quoted && !content().next().is_some_and(is_fence) {
        return None;
    }

    let inside = |line: &str| match line.strip_prefix('>').filter(|_| is_quoted) {
        _ if is_fence(line) => String::new(),
        Some(inside) => inside.trim_prefix(' ').to_owned(),
        None => line.to_owned(),
    };
    Some(text.lines().map(|line| inside(line) + "\n").collect())
}

/// Reads a file in chunks, keeping at most one line in memory.
#[derive(Debug)]
pub struct Reader {
    decoder: Decoder,
    splitter: Splitter,
    text: String,
    /// The first line with bytes that couldn't be decoded.
    damaged_line: Option<usize>,
}

impl Default for Reader {
    fn default() -> Reader {
        Reader::with_max_line_length(MAX_LINE)
    }
}

/// The chunk size, which is small enough for the decompressed text to fit in memory.
const CHUNK_SIZE: usize = 16 * 1024;

impl Reader {
    /// Creates a reader that truncates lines longer than `max_bytes`.
    pub fn with_max_line_length(max_bytes: usize) -> Reader {
        let splitter = Splitter::new(max_bytes);
        Reader { decoder: Decoder::default(), splitter, text: String::new(), damaged_line: None }
    }

    /// Processes the next chunk and passes each completed line to `take`.
    ///
    /// # Errors
    /// Fails if the file isn't text.
    pub fn push(&mut self, bytes: &[u8], take: &mut OnLine) -> Result<(), Refused> {
        for chunk in bytes.chunks(CHUNK_SIZE) {
            self.text.clear();
            self.decoder.push(chunk, &mut self.text)?;
            self.split(take);
        }
        Ok(())
    }

    /// Passes any remaining lines to `take`, and returns the notes on the file as a whole.
    ///
    /// # Errors
    /// Fails if the file isn't text.
    pub fn end(mut self, take: &mut OnLine) -> Result<Notes, Refused> {
        self.text.clear();
        self.decoder.end(&mut self.text)?;
        self.split(take);
        let is_array_open = self.splitter.end(take);

        let last_line = self.splitter.lines.max(1);
        let flaws = [
            self.damaged_line.map(|line| (line, Flaw::InvalidBytes)),
            self.decoder.is_truncated.then_some((last_line, Flaw::TruncatedGzip)),
            is_array_open.then_some((last_line, Flaw::UnclosedList)),
        ];

        let mut whole = conversions(&self.decoder);
        whole.extend(self.splitter.conversions());
        Ok(Notes { whole, flaws: flaws.into_iter().flatten().collect(), ..Notes::default() })
    }

    /// Splits the text of the latest chunk into lines.
    fn split(&mut self, take: &mut OnLine) {
        let first_line = self.splitter.lines + 1;
        self.splitter.push(&self.text, take);

        if let (None, Some(offset)) = (self.damaged_line, self.decoder.damage) {
            let line_ends = self.text[..offset].matches(self.splitter.line_end()).count();
            self.damaged_line = Some(first_line + line_ends);
        }
    }
}
