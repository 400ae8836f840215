//! Tracks what was ignored in the JSON lines format of `docs/trace.md`. Unlike other programs' lines, those are written
//! to be checked, so one that wasn't understood may hide a violation.

use super::is_truncated_json;
use crate::line::{Location, ROLES};
use files::Fields;
use serde_json::Value;
use std::collections::BTreeSet;

/// The fields that a line may have.
const FIELDS: [&str; 15] = [
    "server",
    "at",
    "event",
    "currentTerm",
    "role",
    "votedFor",
    "leader",
    "entries",
    "lastLogIndex",
    "lastLogTerm",
    "commitIndex",
    "lastIncludedIndex",
    "members",
    "sent",
    "received",
];

/// Common short forms of those fields.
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
    /// The first unknown field that stands in for a missing one: its line, its name and the right name.
    pub(crate) misnamed: Option<(Location, String, &'static str)>,
    /// The first line that resembles the format, but wasn't recognised.
    pub(crate) stray: Option<Location>,
}

impl OwnFormat {
    /// Takes a line that was parsed.
    pub(super) fn add(&mut self, location: Location, fields: &Fields) {
        self.is_used = true;
        for (name, value) in fields.iter().filter(|(name, _)| !FIELDS.contains(&name.as_str())) {
            if self.ignored.len() < MAX_IGNORED && !self.ignored.contains(name) {
                self.ignored.insert(name.clone());
            }
            if self.misnamed.is_none() {
                let missing = intended_field(name, value).filter(|field| !fields.contains_key(*field));
                self.misnamed = missing.map(|field| (location, name.clone(), field));
            }
        }
    }

    /// Takes a line that wasn't recognised. Most of those are unrelated output.
    pub(super) fn add_unrecognised(&mut self, location: Location, text: &str, is_relevant: bool) {
        let has_marker = || is_relevant && MARKERS.iter().any(|marker| text.contains(marker));
        if self.stray.is_none() && (is_truncated_json(text) || has_marker()) {
            self.stray = Some(location);
        }
    }
}

/// Returns the field that an unknown one was evidently meant to be.
fn intended_field(name: &str, value: &Value) -> Option<&'static str> {
    let letters = || name.bytes().filter(|c| !matches!(c, b'_' | b'-')).map(|c| c.to_ascii_lowercase());
    let is_spelling_of = |field: &str| letters().eq(field.bytes().map(|c| c.to_ascii_lowercase()));
    let is_role = |text: &str| ROLES.iter().any(|(role, _)| text.eq_ignore_ascii_case(role));

    let mut spellings = FIELDS.into_iter().map(|field| (field, field)).chain(SHORT_FORMS);
    let by_name = spellings.find(|(spelling, _)| is_spelling_of(spelling)).map(|(_, field)| field);
    by_name.or(value.as_str().is_some_and(is_role).then_some("role"))
}
