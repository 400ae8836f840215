//! Parse errors, each with a line and column.

use std::fmt;

/// An error or warning in scenario text. The message is written for the scenario's author.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextError {
    /// The line number, starting at 1.
    pub line: u32,
    /// The column in characters, starting at 1.
    pub column: u32,
    /// The message.
    pub message: String,
    /// What was expected instead, or an empty string if the message is enough.
    pub expected: String,
}

/// The parser's internal result type. Errors are rare, so they're boxed to keep the type small.
pub(super) type ParseResult<T> = Result<T, Box<TextError>>;

impl TextError {
    pub(super) fn at(line: u32, column: u32, message: String, expected: &str) -> Box<TextError> {
        Box::new(TextError { line, column, message, expected: expected.to_owned() })
    }

    /// Returns the message and what was expected, without the position.
    pub fn said(&self) -> String {
        let TextError { message, expected, .. } = self;
        match (expected.as_str(), message.ends_with('?')) {
            ("", _) => message.clone(),
            (expected, true) => format!("{message} Expected {expected}"),
            (expected, false) => format!("{message}; expected {expected}"),
        }
    }
}

/// Formats the error as `line 7, column 9: there is no n7: this cluster has 5 servers`.
impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.said())
    }
}

impl std::error::Error for TextError {}
