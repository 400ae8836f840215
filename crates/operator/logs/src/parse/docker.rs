//! Decodes the records of Docker's `json-file` logging driver, which escapes quotes, backslashes, tabs, `<`, `>`
//! and `&`. The filters that run before a line is unwrapped need the program's own text, and so do quotations.

use serde_json::{Deserializer, Value};
use std::borrow::Cow;

/// The text before and after a record's message. The driver always writes its fields in this order.
const OPENING: &str = r#"{"log":"#;
const NEXT_FIELD: &str = r#","stream":"#;

/// Returns the line that the program wrote. Any line that isn't a record is returned as it is.
pub(super) fn message(line: &str) -> Cow<'_, str> {
    split(line).map_or(line.into(), |(_, message, _)| message.into())
}

/// Returns a whole line for display, with its record's message unescaped.
pub(super) fn unescaped(line: &str) -> Cow<'_, str> {
    split(line).map_or(line.into(), |(before, message, after)| format!("{before}\"{message}\"{after}").into())
}

/// Returns a line with another message in the same record, if it has one.
pub(super) fn with_message(line: &str, message: String) -> String {
    match split(line) {
        Some((before, _, after)) => format!("{before}{}{after}", Value::String(message)),
        None => message,
    }
}

/// Splits a record around its message, which is decoded. The record may follow a prefix, such as `grep`'s.
fn split(line: &str) -> Option<(&str, String, &str)> {
    let rest = line[line.find('{')?..].strip_prefix(OPENING)?;
    let before = &line[..line.len() - rest.len()];

    let mut strings = Deserializer::from_str(rest).into_iter::<String>();
    let mut message = strings.next()?.ok()?;
    message.truncate(message.trim_end_matches(['\n', '\r']).len());

    let after = &rest[strings.byte_offset()..];
    after.starts_with(NEXT_FIELD).then_some((before, message, after))
}
