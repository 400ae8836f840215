//! Parses Jepsen's formats: the rows of `history.txt`, and EDN maps, which may span several lines and may be
//! wrapped in a list.

use crate::datum::Datum;
use crate::source::OnEntry;
use clojure_reader::{edn, error::Code};
use std::borrow::Cow;

/// Returns true if a line starts an EDN form. EDN keys start with a colon or follow a tag, whereas JSON keys
/// are quoted. JSON never spans lines here, because `files` has already joined them.
pub(crate) fn starts_form(line: &str) -> bool {
    let text = line.trim_start();
    let inside = text.trim_start_matches(|c: char| c.is_whitespace() || "[({,".contains(c));
    match inside.chars().next() {
        None => text.starts_with(['[', '(']),
        Some(':') => inside.len() < text.len(),
        Some('#') => inside[1..].starts_with(|c: char| c.is_ascii_alphabetic()) && inside.contains('{'),
        Some(c) => c == ';',
    }
}

/// Returns true if a new entry starts on this line, even if the previous form was left unclosed.
fn is_operation(line: &str) -> bool {
    line.trim_start().starts_with(['{', '#']) && line.contains(":type") && line.contains(":process")
}

/// Collects EDN forms that may span several lines.
#[derive(Debug, Default)]
pub(crate) struct Forms {
    pub(crate) is_in_list: bool,
    /// The text of the current form so far. It starts on line `from`.
    text: String,
    from: usize,
    depth: usize,
    is_in_string: bool,
}

impl Forms {
    /// Returns true if the next line continues an open form or list.
    pub(crate) fn is_open(&self) -> bool {
        self.is_in_list || !self.text.is_empty()
    }

    pub(crate) fn line(&mut self, number: usize, line: &str, take: &mut OnEntry) {
        if is_operation(line) {
            self.end(take);
        }

        let mut chars = line.chars();
        while let Some(c) = chars.next() {
            let is_between_forms = self.text.is_empty();
            match c {
                '\\' if !is_between_forms => {
                    self.text.push(c);
                    self.text.extend(chars.next());
                    continue;
                }
                '"' => self.is_in_string = !self.is_in_string,
                _ if self.is_in_string => {}
                ';' => break,
                '[' | '(' if is_between_forms && !self.is_in_list => {
                    self.is_in_list = true;
                    continue;
                }
                ']' | ')' if is_between_forms && self.is_in_list => {
                    self.is_in_list = false;
                    continue;
                }
                '[' | '(' | '{' => self.depth += 1,
                ']' | ')' | '}' => {
                    self.depth = self.depth.saturating_sub(1);
                    if self.depth == 0 {
                        self.text.push(c);
                        self.emit(take);
                        continue;
                    }
                }
                _ if is_between_forms && (c.is_whitespace() || c == ',') => continue,
                _ => {}
            }

            if is_between_forms {
                self.from = number;
            }
            self.text.push(c);
        }

        if !self.text.is_empty() {
            self.text.push('\n');
        }
    }

    pub(crate) fn end(&mut self, take: &mut OnEntry) {
        if !self.text.is_empty() {
            self.emit(take);
        }
    }

    fn emit(&mut self, take: &mut OnEntry) {
        take(self.from, read(&self.text));
        self.text.clear();
        (self.depth, self.is_in_string) = (0, false);
    }
}

/// Parses the first EDN form in a string.
pub(crate) fn read(text: &str) -> Result<Datum, String> {
    match edn::read(&simplified(text)) {
        Ok((found, _)) => Ok(Datum::of_edn(&found, 0)),
        Err(error) => Err(format!("invalid EDN: {}", describe_error(&error.code))),
    }
}

/// Rewrites what Clojure prints but the EDN parser rejects: the escapes `\f` and `\b`, and the suffix of a number
/// such as `3N` or `0.5M`.
fn simplified(text: &str) -> Cow<'_, str> {
    let has_suffix = |[digit, suffix]: &[u8; 2]| digit.is_ascii_digit() && matches!(suffix, b'N' | b'M');
    if !text.contains('\\') && !text.as_bytes().array_windows().any(has_suffix) {
        return text.into();
    }

    let mut simple = String::with_capacity(text.len());
    let mut is_in_string = false;
    let mut token_start = 0;
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            '\\' => match chars.next() {
                Some('f') if is_in_string => simple.push('\u{c}'),
                Some('b') if is_in_string => simple.push('\u{8}'),
                escaped => simple.extend(std::iter::once(c).chain(escaped)),
            },
            'N' | 'M' if !is_in_string && is_number(&simple[token_start..]) => {
                // As in JSON, an integer that is too large is kept as a string of digits.
                let token = &simple[token_start..];
                if !token.contains(['.', 'e', 'E']) && token.parse::<i64>().is_err() {
                    simple.insert(token_start, '"');
                    simple.push('"');
                }
                simple.push(' ');
                token_start = simple.len();
            }
            _ => simple.push(c),
        }

        is_in_string ^= c == '"';
        if c.is_whitespace() || "[](){},\"".contains(c) {
            token_start = simple.len();
        }
    }
    simple.into()
}

fn is_number(token: &str) -> bool {
    token.trim_start_matches(['-', '+']).starts_with(|c: char| c.is_ascii_digit())
}

fn describe_error(code: &Code) -> String {
    match code {
        Code::UnexpectedEOF => "unexpected end of input".to_owned(),
        Code::UnmatchedDelimiter(c) => format!("unmatched `{c}`"),
        Code::HashMapDuplicateKey => "duplicate field".to_owned(),
        Code::InvalidNumber => "expected a number".to_owned(),
        Code::InvalidEscape => "expected \\n, \\t, \\r, \\f, \\b, \\\\ or \\\" in a string".to_owned(),
        _ => "syntax error".to_owned(),
    }
}

/// The entry types that can appear in a Jepsen row.
const KINDS: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];

/// Returns true if a line looks like a row, even if it can't be parsed.
pub(crate) fn resembles_row(line: &str) -> bool {
    let is_truncated_row =
        |(process, rest): (&str, &str)| process.parse::<u64>().is_ok() && rest.trim_start().starts_with(':');
    KINDS.iter().any(|kind| line.contains(kind))
        || line.split_once(char::is_whitespace).is_some_and(is_truncated_row)
}

/// Parses a row of Jepsen's `history.txt`, with or without a log prefix:
/// `INFO jepsen.util - 0 :invoke :write 3`.
pub(crate) fn row(line: &str) -> Option<Datum> {
    let (at, kind) = KINDS.iter().find_map(|kind| {
        let at = line.find(kind)?;
        let is_word = line[..at].ends_with(char::is_whitespace)
            && line[at + kind.len()..].starts_with(char::is_whitespace);
        is_word.then_some((at, kind))
    })?;

    let process = line[..at].split_whitespace().last()?;
    let rest = line[at + kind.len()..].trim_start();
    let (f, value) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
    let value = if value.trim().is_empty() { Datum::Nothing } else { read(value).unwrap_or(Datum::Other) };
    let process = read(process).ok()?;

    let word = |word: &str| Datum::Text(word.trim_start_matches(':').to_owned());
    let fields = [("type", word(kind)), ("process", process), ("f", word(f)), ("value", value)];
    Some(Datum::Map(fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()))
}
