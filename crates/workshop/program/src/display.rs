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
        // The interpreter tags the values that JSON lacks, such as sets and `undefined`.
        Value::Object(fields) => match (value["$type"].as_str(), value.get("items")) {
            (Some(_), Some(items)) => format(items),
            (Some(tag), None) if fields.len() == 1 => tag.to_owned(),
            _ => {
                let fields = fields.iter().filter(|(name, _)| *name != "$type");
                format!(
                    "{{{}}}",
                    join(fields.map(|(name, value)| format!("{name}: {}", format(value))).collect())
                )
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
    let head = &chars[..MAX_CHARS / 2];
    let tail = &chars[chars.len() - MAX_CHARS / 2..];
    head.iter().chain(&[' ', '…', ' ']).chain(tail).collect()
}
