//! Says which characters make up a word, and rejects those that could hide or disguise the contents of a scenario.

use super::error::{ParseResult, TextError};
use std::borrow::Cow;

/// Converts text whose lines end with a lone carriage return. The first line decides, because elsewhere a
/// stray carriage return could hide the start of its line on a terminal.
pub fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let first_line = text.lines().next().unwrap_or_default();
    if first_line.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else {
        text.into()
    }
}

/// Returns true for the letters, marks and digits of every script, and for what joins them, such as `_`. The page has
/// the same definition in `www/ui/letters.js`.
pub fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || unicode_ident::is_xid_continue(c)
}

/// Returns true for control characters, Unicode line separators and bidirectional formatting characters,
/// which can make text look different from what it contains.
pub fn is_refused(c: char) -> bool {
    c.is_control() || is_direction_mark(c) || matches!(c, '\u{2028}' | '\u{2029}')
}

fn is_direction_mark(c: char) -> bool {
    matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Checks every character of a scenario. Line endings and tabs are the only control characters allowed.
pub(super) fn check_text(text: &str) -> ParseResult<()> {
    let mut line = 1;
    let mut column = 1;
    let mut chars = text.chars().peekable();

    while let Some(c) = chars.next() {
        let ends_line = c == '\r' && chars.peek() == Some(&'\n');
        if is_refused(c) && !matches!(c, '\n' | '\t') && !ends_line {
            let what =
                if c.is_control() { "a control character" } else { "an invisible formatting character" };
            let message = format!("{what} (U+{:04X}) isn't allowed in a scenario", u32::from(c));
            return Err(TextError::at(line, column, message, ""));
        }

        if c == '\n' {
            (line, column) = (line + 1, 1);
        } else {
            column += 1;
        }
    }
    Ok(())
}
