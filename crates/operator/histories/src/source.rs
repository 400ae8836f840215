//! Detects a history's format (JSON, EDN, Jepsen rows or a table) and turns its lines into entries.

use crate::datum::Datum;
use crate::edn::{self, Forms};
use crate::table::Header;
use files::Fields;

/// A callback that receives a line number and the entry that starts there, or a parse error.
pub(crate) type OnEntry<'a> = dyn FnMut(usize, Result<Datum, String>) + 'a;

/// The example shown when a line isn't in any known format.
const ENTRY: &str = r#"an entry, such as {"type":"invoke","process":1,"f":"get","key":"x"}"#;

/// Finds the entries in the lines of a file.
#[derive(Debug, Default)]
pub(crate) struct Source {
    forms: Forms,
    header: Option<Header>,
    /// The first line on which the header repeats, because another table was joined to the first.
    pub(crate) joined_on: Option<usize>,
    /// True if the file has Jepsen rows. It may then be a full Jepsen log, which contains unrelated lines.
    has_rows: bool,
    /// Set when a table or Jepsen rows begin, meaning that the earlier lines weren't part of the history.
    pub(crate) begins: bool,
    /// True once a Jepsen log reaches its analysis, which repeats parts of the history.
    is_over: bool,
    /// The wrapping that was removed from lines.
    pub(crate) notes: files::Notes,
}

impl Source {
    pub(crate) fn line(&mut self, number: usize, line: &str, take: &mut OnEntry) {
        let line = line.trim_prefix('\u{feff}'); // each of several joined files may start with a byte order mark
        self.is_over |= self.has_rows && line.trim_end_matches(['.', ' ', '\r']).ends_with(" Analyzing");
        if self.is_over {
            return;
        }

        if self.forms.is_open() || edn::starts_form(line) {
            self.forms.line(number, line, take);
        } else if self.header.as_ref().is_some_and(|header| header.line == line.trim()) {
            self.joined_on.get_or_insert(number);
        } else if let Some(entry) = self.entry(line) {
            take(number, entry);
        }
    }

    /// Returns true if the lines so far end inside an EDN list.
    pub(crate) fn is_in_list(&self) -> bool {
        self.forms.is_in_list
    }

    /// Flushes an entry that the last line left incomplete.
    pub(crate) fn end(&mut self, take: &mut OnEntry) {
        self.forms.end(take);
    }

    /// Parses a line that isn't EDN. Returns `None` if the line should be skipped.
    fn entry(&mut self, line: &str) -> Option<Result<Datum, String>> {
        let text = line.trim();
        if text.starts_with('{') {
            let json = of_json(text);
            // Unwrapping would drop a truncated entry that follows a whole one.
            let ends_mid_entry = json.is_err() && text.rfind('{') > text.rfind('}');
            if ends_mid_entry || matches!(&json, Ok(entry) if entry.has("type") || entry.has("process")) {
                return Some(json);
            }
        } else if let Some(row) = edn::row(text) {
            self.begins |= !self.has_rows;
            self.has_rows = true;
            return Some(Ok(row));
        } else if is_skippable(text) || (self.has_rows && !edn::resembles_row(text)) {
            return None;
        } else if let Some(header) = &self.header {
            return Some(header.row(line)); // the last cells may be empty
        } else if let Some(header) = Header::of(text) {
            (self.header, self.begins) = (Some(header), true);
            return None;
        }

        let inside = files::unwrap(text, &is_entry, &mut |wrapping| self.notes.count(wrapping)).text;
        match inside.trim() {
            inside if inside == text && text.starts_with(['{', '[']) => Some(of_json(text)),
            inside if inside == text => Some(Err(format!("expected {ENTRY}"))),
            inside if edn::starts_form(inside) => Some(edn::read(inside)),
            inside => self.entry(inside),
        }
    }
}

/// Returns true for a code fence, a comment, an empty table row or a spreadsheet's `sep=` line.
fn is_skippable(text: &str) -> bool {
    ["```", "//", "#", "sep="].iter().any(|prefix| text.starts_with(prefix))
        || text.bytes().all(|c| matches!(c, b',' | b';' | b'\t' | b' ' | b'"'))
}

fn is_entry(fields: &Fields) -> bool {
    fields.contains_key("type") && fields.contains_key("process")
}

fn of_json(text: &str) -> Result<Datum, String> {
    serde_json::from_str(text).map(|json| Datum::of_json(json, 0)).map_err(|error| {
        let message = error.to_string();
        // serde_json only sees one line, so its line number would be misleading.
        match message.rsplit_once(" at line 1 column ") {
            Some((what, column)) => format!("column {column}: {what}"),
            None => message,
        }
    })
}
