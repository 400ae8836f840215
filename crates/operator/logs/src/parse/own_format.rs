//! Tracks what was ignored in the JSON lines format of `docs/trace.md`. Unlike other programs' lines, those are written
//! to be checked, so one that wasn't understood may hide a violation.

use super::is_truncated_json;
use crate::line::{Location, ROLES};
use files::Fields;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The fields of an object, grouped by the test for their type.
type Schema = &'static [(&'static [&'static str], fn(&Value) -> bool)];

const LINE: Schema = &[
    (&["currentTerm", "lastLogIndex", "lastLogTerm", "commitIndex", "lastIncludedIndex"], Value::is_u64),
    (&["server", "votedFor", "leader"], Value::is_string),
    (&["entries", "members"], Value::is_array),
    (&["sent", "received"], Value::is_object),
    (&["at"], |value| value.is_i64() || value.is_string()),
    (&["event"], |value| value == "start" || value == "stop"),
    (&["role"], is_role),
];
const MESSAGE: Schema = &[
    (&["term", "matchIndex", "lastLogIndex", "lastLogTerm", "prevLogIndex", "prevLogTerm"], Value::is_u64),
    (&["lastIncludedIndex", "lastIncludedTerm"], Value::is_u64),
    (&["kind", "to", "from"], Value::is_string),
    (&["voteGranted", "success"], Value::is_boolean),
    (&["entries"], Value::is_array),
];

/// Common short forms of field names.
const SHORT_FORMS: [(&str, &str); 3] =
    [("term", "currentTerm"), ("vote", "votedFor"), ("commit", "commitIndex")];

/// A line with one of these strings was meant to be in the format.
const MARKERS: [&str; 3] = ["\"currentTerm\"", "\"votedFor\"", "\"role\""];

/// How many unknown fields are recorded.
const MAX_IGNORED: usize = 10;

/// What the lines so far have shown.
#[derive(Clone, Debug, Default)]
pub(crate) struct OwnFormat {
    /// True once a line in the format has been parsed.
    pub(crate) is_used: bool,
    /// The names of the first unknown fields.
    pub(crate) ignored: BTreeSet<String>,
    /// For each file and field, the first unknown field that could stand in for it, or `None` if the file has the field.
    stand_ins: BTreeMap<(usize, &'static str), Option<(Location, String)>>,
    /// The unknown fields of entries, by index, term and name.
    contents: BTreeMap<([Option<u64>; 2], String), Value>,
    /// The first line in the format with a replacement character.
    pub(crate) damaged: Option<Location>,
    /// The first line that resembles the format, but wasn't recognised.
    pub(crate) stray: Option<Location>,
}

impl OwnFormat {
    /// Takes a line that was parsed.
    pub(super) fn add(&mut self, location: Location, text: &str, fields: &Fields) {
        self.is_used = true;
        self.damaged = self.damaged.or(text.contains(char::REPLACEMENT_CHARACTER).then_some(location));
        self.add_object(location, LINE, fields);
    }

    fn add_object(&mut self, location: Location, schema: Schema, fields: &Fields) {
        for (name, value) in fields {
            let Some(&field) = schema.iter().flat_map(|(names, _)| *names).find(|it| *it == name) else {
                self.add_unknown(location, name, intended_field(schema, name, value));
                continue;
            };

            self.stand_ins.insert((location.file, field), None);
            if let ("sent" | "received", Value::Object(message)) = (field, value) {
                self.add_object(location, MESSAGE, message);
            } else if let ("entries", Value::Array(entries)) = (field, value) {
                entries.iter().filter_map(Value::as_object).for_each(|entry| self.add_entry(location, entry));
            }
        }
    }

    /// A command may have any name and type, but can only hide a violation if it differs between copies of an entry.
    fn add_entry(&mut self, location: Location, entry: &Fields) {
        let id = [entry["index"].as_u64(), entry["term"].as_u64()];
        for (name, value) in entry.iter().filter(|(name, _)| !matches!(name.as_str(), "index" | "term")) {
            if name == "command" {
                self.stand_ins.insert((location.file, "command"), None);
            } else {
                let differs = self.contents.entry((id, name.clone())).or_insert(value.clone()) != value;
                self.add_unknown(location, name, differs.then_some("command"));
            }
        }
    }

    fn add_unknown(&mut self, location: Location, name: &str, intended: Option<&'static str>) {
        if self.ignored.len() < MAX_IGNORED && !self.ignored.contains(name) {
            self.ignored.insert(name.to_owned());
        }
        if let Some(field) = intended {
            self.stand_ins.entry((location.file, field)).or_insert_with(|| Some((location, name.to_owned())));
        }
    }

    /// Returns the first unknown field that stands in for one that its file lacks: its line, its name and the right name.
    pub(crate) fn misnamed(&self) -> Option<(&(Location, String), &'static str)> {
        self.stand_ins.iter().filter_map(|((_, field), found)| Some((found.as_ref()?, *field))).min()
    }

    /// Takes a line that wasn't recognised. Most of those are unrelated output.
    pub(super) fn add_unrecognised(&mut self, location: Location, text: &str, is_relevant: bool) {
        let has_marker = || is_relevant && MARKERS.iter().any(|marker| text.contains(marker));
        if self.stray.is_none() && (is_truncated_json(text) || has_marker()) {
            self.stray = Some(location);
        }
    }
}

/// Returns the field that an unknown one could be, judging by its name and its type. A role's name speaks for itself.
fn intended_field(schema: Schema, name: &str, value: &Value) -> Option<&'static str> {
    let letters = || name.bytes().filter(|c| !matches!(c, b'_' | b'-')).map(|c| c.to_ascii_lowercase());
    let is_spelling_of = |field: &str| letters().eq(field.bytes().map(|c| c.to_ascii_lowercase()));
    let long = SHORT_FORMS.iter().find(|(short, _)| is_spelling_of(short)).map(|(_, field)| *field);

    let mut fields = schema.iter().filter(|(_, has_type)| has_type(value)).flat_map(|(names, _)| *names);
    fields.find(|field| **field == "role" || is_spelling_of(field) || long == Some(field)).copied()
}

fn is_role(value: &Value) -> bool {
    value.as_str().is_some_and(|text| ROLES.iter().any(|(role, _)| text.eq_ignore_ascii_case(role)))
}
