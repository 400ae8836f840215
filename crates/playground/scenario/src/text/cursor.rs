//! The lexer: a position in one line, with primitives for reading words, numbers and strings.
//!
//! A character's meaning depends on its context: `12.5ms` is a duration, `3.1` a term, `n1.up` a field, `#2`
//! an ordinal and `# two` a comment. The parser therefore asks for the token it needs instead of consuming a
//! token stream.
//!
//! Only a written scenario has comments. In text from a field or an argument, a comment would silently drop part of
//! what the user gave us.

use super::characters::is_in_word;
use super::diagnostics::Diagnostics;
use super::error::{ParseResult, TextError};
use super::offers::MARKER;
use super::parser::TextPlace;

/// The maximum number of input characters to quote in an error message.
const MAX_EXCERPT: usize = 40;

/// Operators and their typographic forms, which editors substitute and some people type.
const TYPOGRAPHIC: [(&str, &str); 6] =
    [("->", "→"), ("<->", "↔"), ("!=", "≠"), ("<=", "≤"), (">=", "≥"), ("..", "…")];

/// The quotation marks that editors substitute for `"`. Any mark in a set can close a string opened by
/// another.
const CURLY: [char; 4] = ['“', '”', '„', '‟'];
const GUILLEMETS: [char; 2] = ['«', '»'];
const SINGLE: [char; 4] = ['\'', '‘', '’', '‚'];

/// Syntax from other languages, each with a hint about what to write instead.
const HINTS: [(&str, &str); 5] = [
    ("#", COMMENT),
    ("--", COMMENT),
    ("/*", COMMENT),
    (";", "one statement per line"),
    ("is ", "`==` for a comparison"),
];
const COMMENT: &str = "a comment starting with `#` between spaces";
const DOUBLE_QUOTES: &str = "the whole string in double quotes";

/// Where `#` and `//` start a comment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Comments {
    /// They are ordinary characters.
    Nowhere,
    /// At the start of a line or after whitespace.
    AfterSpace,
    /// Even at the end of a word, as up to engine 8.
    Anywhere,
}

impl Comments {
    /// Returns the rule for a scenario of this engine version.
    pub(super) fn of(engine: u16) -> Comments {
        if engine <= 8 { Comments::Anywhere } else { Comments::AfterSpace }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Cursor<'a> {
    text: &'a str,
    at: usize,
    line: u32,
    comments: Comments,
    /// Collects errors, warnings and completions.
    diagnostics: Option<&'a Diagnostics>,
}

impl<'a> Cursor<'a> {
    pub(crate) fn new(text: &'a str, line: u32) -> Cursor<'a> {
        Cursor { text, at: 0, line, comments: Comments::AfterSpace, diagnostics: None }
    }

    /// Returns a copy of the cursor with another rule for comments.
    pub(super) fn with_comments(self, comments: Comments) -> Cursor<'a> {
        Cursor { comments, ..self }
    }

    /// Returns a copy of the cursor that reports to the given collector.
    pub(super) fn with_diagnostics(self, diagnostics: &'a Diagnostics) -> Cursor<'a> {
        Cursor { diagnostics: Some(diagnostics), ..self }
    }

    /// Returns a cursor at byte offset `at` of the same line.
    pub(super) fn from(self, at: usize) -> Cursor<'a> {
        Cursor { at, ..self }
    }

    /// Records a warning about something that parses but is almost certainly a mistake.
    pub(super) fn warn(&self, at: usize, message: String, expected: &str) {
        if let Some(diagnostics) = self.diagnostics {
            diagnostics.warn(*self.error(at, message, expected));
        }
    }

    /// Offers completions with descriptions. Does nothing unless the cursor is at the completion marker.
    pub(super) fn offer<'w>(&self, words: impl IntoIterator<Item = (&'w str, &'w str)>) {
        let Some(diagnostics) = self.diagnostics else { return };
        if self.rest().trim_start().starts_with(MARKER) {
            words.into_iter().for_each(|(word, what)| diagnostics.offer(word, what));
        }
    }

    /// Offers completions that need no description.
    pub(super) fn offer_words<'w>(&self, words: impl IntoIterator<Item = &'w str>) {
        self.offer(words.into_iter().map(|word| (word, "")));
    }

    /// Returns a cursor inside a string that is still being typed, meaning that it ends at the completion
    /// marker.
    pub(super) fn unfinished(&self) -> Option<Cursor<'a>> {
        let rest = self.rest().trim_start().strip_prefix('"')?;
        let open = rest.ends_with(MARKER) && !rest.contains('"');
        self.diagnostics
            .filter(|_| open)
            .map(|diagnostics| Cursor::new(rest, self.line).with_diagnostics(diagnostics))
    }

    /// Skips whitespace and returns the resulting byte offset.
    pub(crate) fn here(&mut self) -> usize {
        self.at = self.text.len() - self.rest().trim_start().len();
        self.at
    }

    /// Returns true if the rest of the line is empty or a `#` or `//` comment. A `#` followed by a digit is
    /// an ordinal, not a comment.
    pub(crate) fn at_end(&mut self) -> bool {
        self.here();
        let mut chars = self.rest().chars();
        match chars.next() {
            None => true,
            Some(_) if !self.allows_comment() => false,
            Some('#') => !chars.next().is_some_and(|c| c.is_ascii_digit()),
            Some('/') => chars.next() == Some('/'),
            Some(_) => false,
        }
    }

    /// Returns true if a comment could start at the cursor.
    fn allows_comment(&self) -> bool {
        match self.comments {
            Comments::Nowhere => false,
            Comments::AfterSpace => {
                self.at == 0
                    || self.text.get(..self.at).is_some_and(|before| before.ends_with(char::is_whitespace))
            }
            Comments::Anywhere => true,
        }
    }

    /// Returns true at the start of a line that is empty or a comment. A line can't start with an ordinal, so `#1` is a
    /// comment here.
    pub(super) fn is_blank(&mut self) -> bool {
        self.at_end() || self.is_next("#")
    }

    /// Reads a word: a letter followed by letters, digits, underscores and inner hyphens.
    pub(crate) fn word(&mut self) -> Option<&'a str> {
        self.here();
        let bytes = self.rest().as_bytes();
        if !bytes.first()?.is_ascii_alphabetic() {
            return None;
        }

        let continues =
            |index: usize| bytes.get(index).is_some_and(|byte| byte.is_ascii_alphanumeric() || *byte == b'_');
        let mut length = 1;
        while continues(length) || (bytes.get(length) == Some(&b'-') && continues(length + 1)) {
            length += 1;
        }
        Some(self.advance(length))
    }

    /// Reads a word that has letters outside ASCII, and so can't be a keyword.
    pub(super) fn non_ascii_word(&mut self) -> Option<&'a str> {
        self.here();
        let word = self.rest().split(|c| !is_in_word(c) && c != '-').next()?;
        (word.starts_with(char::is_alphabetic) && !word.is_ascii()).then(|| self.advance(word.len()))
    }

    /// Returns the next word without consuming it.
    pub(crate) fn peek_word(&mut self) -> Option<&'a str> {
        let mut ahead = *self;
        self.here();
        ahead.word()
    }

    /// Consumes the next word if it equals `word`.
    pub(crate) fn eat_word(&mut self, word: &str) -> bool {
        self.offer_words([word]);
        let found = self.peek_word() == Some(word);
        if found {
            self.word();
        }
        found
    }

    /// Reads an unquoted key or value. It may contain `#` wherever that can't start a comment.
    pub(crate) fn unquoted(&mut self) -> Option<&'a str> {
        self.here();
        if self.rest().starts_with('#') && self.allows_comment() {
            return None;
        }

        let continues = |c| is_unquoted(c) || (c == '#' && self.comments != Comments::Anywhere);
        let length = self.rest().find(|c| !continues(c)).unwrap_or(self.rest().len());
        (length > 0).then(|| self.advance(length))
    }

    /// Reads an unquoted value if it contains a `#`, such as `C#`.
    pub(super) fn word_with_hash(&mut self) -> Option<&'a str> {
        let mut ahead = *self;
        let word =
            ahead.unquoted().filter(|word| word.starts_with(char::is_alphabetic) && word.contains('#'))?;
        *self = ahead;
        Some(word)
    }

    /// Reads up to the character `c` or the end of the line.
    pub(crate) fn up_to(&mut self, c: char) -> &'a str {
        let length = self.rest().find(c).unwrap_or(self.rest().len());
        self.advance(length)
    }

    /// Reads any digits at the cursor, without skipping whitespace.
    pub(crate) fn digits(&mut self) -> &'a str {
        let length = self.rest().bytes().take_while(u8::is_ascii_digit).count();
        self.advance(length)
    }

    /// Reads a unit (letters and `%`) at the cursor, without skipping whitespace.
    pub(crate) fn unit(&mut self) -> &'a str {
        let length =
            self.rest().bytes().take_while(|byte| byte.is_ascii_alphabetic() || *byte == b'%').count();
        self.advance(length)
    }

    /// Skips whitespace and consumes `chars` if they come next.
    pub(crate) fn eat(&mut self, chars: &str) -> bool {
        self.here();
        self.eat_here(chars)
    }

    /// Consumes `chars` or their typographic form, without skipping whitespace.
    pub(crate) fn eat_here(&mut self, chars: &str) -> bool {
        let typeset = TYPOGRAPHIC.iter().filter(|(ours, _)| *ours == chars).map(|(_, theirs)| *theirs);
        let found = [chars].into_iter().chain(typeset).find(|chars| self.rest().starts_with(chars));
        self.at += found.map_or(0, str::len);
        found.is_some()
    }

    /// Returns the character at the cursor.
    pub(crate) fn peek_char(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// Consumes and returns the character at the cursor.
    pub(super) fn next_char(&mut self) -> Option<char> {
        let c = self.peek_char();
        self.at += c.map_or(0, char::len_utf8);
        c
    }

    /// Skips whitespace and returns true if `chars` come next.
    pub(crate) fn is_next(&mut self, chars: &str) -> bool {
        self.here();
        self.rest().starts_with(chars)
    }

    /// Returns the marks that can close a string starting here, or an empty slice if no string starts here.
    pub(super) fn quotes(&mut self) -> &'static [char] {
        self.here();
        match self.peek_char() {
            Some('"') => &['"'],
            Some(c) if CURLY.contains(&c) => &CURLY,
            Some(c) if GUILLEMETS.contains(&c) => &GUILLEMETS,
            Some(c) if SINGLE.contains(&c) => &SINGLE,
            _ => &[],
        }
    }

    /// Reads a quoted string, unescaping `\"` and `\\`. Returns `None` if no string starts here.
    pub(crate) fn quoted(&mut self) -> ParseResult<Option<String>> {
        let begin = self.here();
        let quotes = self.quotes();
        if quotes.is_empty() {
            return Ok(None);
        }

        self.next_char();
        let mut text = String::new();
        loop {
            let next =
                self.rest().char_indices().find(|(_, c)| matches!(c, '\\' | '\n') || quotes.contains(c));
            let (plain, _) = next.filter(|(_, c)| *c != '\n').ok_or_else(|| {
                self.error(begin, "unterminated string".into(), "a closing `\"` on the same line")
            })?;
            text.push_str(self.advance(plain));

            let escape = self.at;
            if self.next_char() != Some('\\') {
                if quotes == SINGLE && self.peek_char().is_some_and(char::is_alphanumeric) {
                    return Err(self.error(
                        begin,
                        "an apostrophe ends this string early".into(),
                        DOUBLE_QUOTES,
                    ));
                }
                return Ok(Some(text));
            }
            match self.next_char() {
                Some(c) if c == '\\' || c == '"' || quotes.contains(&c) => text.push(c),
                _ => return Err(self.error(escape, "invalid escape sequence".into(), "`\\\"` or `\\\\`")),
            }
        }
    }

    /// Returns the byte offset after `chars` unescaped characters of the string that starts at `from`.
    pub(crate) fn offset_after(&self, from: usize, chars: usize) -> usize {
        let mut at = from;
        let mut escaped = false;
        let mut left = chars;
        for c in self.text.get(from..).unwrap_or("").chars() {
            if left == 0 {
                break;
            }
            escaped = c == '\\' && !escaped;
            left -= usize::from(!escaped);
            at += c.len_utf8();
        }
        at
    }

    /// Converts a byte offset in this line to a line and column.
    pub(crate) fn position_at(&self, at: usize) -> TextPlace {
        let before = self.text.get(..at).unwrap_or(self.text).chars().count();
        TextPlace { line: self.line, column: u32::try_from(before + 1).unwrap_or(u32::MAX) }
    }

    /// Returns an error at byte offset `at` of this line.
    pub(crate) fn error(&self, at: usize, message: String, expected: &str) -> Box<TextError> {
        let TextPlace { line, column } = self.position_at(at);
        TextError::at(line, column, message, expected)
    }

    /// Returns an error saying that the next token isn't the expected one.
    pub(crate) fn unexpected(&mut self, expected: &str) -> Box<TextError> {
        let at = self.here();
        let message = if self.at_end() {
            "unexpected end of line".to_owned()
        } else {
            format!("unexpected `{}`", excerpt(self.piece()))
        };

        let hint = HINTS.iter().find(|(chars, _)| self.rest().starts_with(chars));
        let hint =
            hint.map(|(_, hint)| *hint).filter(|hint| self.comments != Comments::Nowhere || *hint != COMMENT);
        let hint = hint.or_else(|| self.piece().contains(SINGLE).then_some(DOUBLE_QUOTES));
        match hint {
            Some(hint) if !self.at_end() => self.error(at, message, &format!("{expected}, or {hint}")),
            _ => self.error(at, message, expected),
        }
    }

    /// Returns the text up to the next whitespace.
    fn piece(&self) -> &'a str {
        self.rest().split(char::is_whitespace).next().unwrap_or("")
    }

    fn rest(&self) -> &'a str {
        self.text.get(self.at..).unwrap_or("")
    }

    fn advance(&mut self, length: usize) -> &'a str {
        let piece = self.rest().get(..length).unwrap_or("");
        self.at += piece.len();
        piece
    }
}

/// Returns true if the character is allowed in an unquoted key or value.
pub(crate) fn is_unquoted(c: char) -> bool {
    is_in_word(c) || matches!(c, '-' | '.' | '/' | ':' | '+' | '@')
}

/// Returns true if the character can start a string.
pub(super) fn is_quote(c: char) -> bool {
    c == '"' || CURLY.contains(&c) || GUILLEMETS.contains(&c) || SINGLE.contains(&c)
}

/// Shortens user input for quoting in an error message.
pub(crate) fn excerpt(text: &str) -> String {
    match text.char_indices().nth(MAX_EXCERPT) {
        None => text.to_owned(),
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or("")),
    }
}
