//! Formats a program's variables and message fields for the inspector.

use crate::names::intern;
use crate::wire;
use serde_json::Value;

/// Longer values are abbreviated in the middle, since both ends of a log matter.
const MAX_CHARS: usize = 200;
const MAX_FIELDS: usize = 100;

/// Returns the name and formatted value of each field of a JSON object, except the interpreter's own.
pub(crate) fn fields(json: &str) -> Vec<(&'static str, String)> {
    let value = wire::parse(json);
    let fields = value.as_object().into_iter().flatten().filter(|(name, _)| !name.starts_with('$'));
    fields.take(MAX_FIELDS).map(|(name, value)| (intern(name), abbreviate(format(value)))).collect()
}

fn format(value: &Value) -> String {
    if let Some(command) = wire::command(value) {
        return command.op().to_string();
    }
    let join = |parts: Vec<String>| parts.join(", ");
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => format!("[{}]", join(items.iter().map(format).collect())),
        Value::Object(fields) => match fields.iter().next() {
            // The interpreter wraps values that JSON lacks, such as sets, in an object with one tagged field.
            Some((tag, inner)) if tag.starts_with('$') && fields.len() == 1 => format(inner),
            _ => {
                let fields = fields.iter().map(|(name, value)| format!("{name}: {}", format(value)));
                format!("{{{}}}", join(fields.collect()))
            }
        },
        other => other.to_string(),
    }
}

fn abbreviate(text: String) -> String {
    let chars: Vec<char> = text.chars().collect();
    if chars.len() <= MAX_CHARS {
        return text;
    }
    let (head, tail) = (&chars[..MAX_CHARS / 2], &chars[chars.len() - MAX_CHARS / 2..]);
    head.iter().chain(&[' ', '…', ' ']).chain(tail).collect()
}
