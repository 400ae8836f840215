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

/// Like [`fields`], but lists each field of a class instance separately, under a name such as `node.log`. A program
/// may keep all its state in one instance, which would be abbreviated as a single value.
pub(crate) fn variables(json: &str) -> Vec<(&'static str, String)> {
    let mut rows = Vec::new();
    list_fields("", &wire::parse(json), &mut rows);
    rows
}

fn list_fields(prefix: &str, object: &Value, rows: &mut Vec<(&'static str, String)>) {
    let fields = object.as_object().into_iter().flatten().filter(|(name, _)| !name.starts_with('$'));
    for (name, value) in fields {
        let is_instance = value["$type"].as_str().is_some_and(|tag| tag.starts_with("class "));
        let has_fields = value.as_object().is_some_and(|fields| fields.len() > 1);

        if is_instance && has_fields {
            list_fields(&format!("{prefix}{name}."), value, rows);
        } else if rows.len() < MAX_FIELDS {
            rows.push((intern(&format!("{prefix}{name}")), abbreviate(format(value))));
        }
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_class_instance_is_listed_field_by_field() {
        let memory = r#"{"$applied":0,"next":{"n2":1},"node":
            {"$type":"class Node","log":{"$type":"class Log","items":[7]},"term":2}}"#;
        let rows: Vec<String> =
            variables(memory).iter().map(|(name, value)| format!("{name} = {value}")).collect();
        assert_eq!(rows, ["next = {n2: 1}", "node.log.items = [7]", "node.term = 2"]);
    }
}
