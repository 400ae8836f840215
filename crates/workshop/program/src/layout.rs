//! Where a program keeps the variables that the engine reads. The caller works that out and describes it in JSON:
//!
//! ```text
//! {"role":{"path":["node","state"],"isOnDisk":false},"roles":[[2,"leader"]],
//!  "term":{"path":["currentTerm"],"isOnDisk":true},"word":"term","isCertain":true,
//!  "vote":LOCATION,"leader":LOCATION,"log":LOCATION,"entryTerm":"t","commit":LOCATION,"isZeroBased":false,
//!  "messageTerm":"t","refusals":[["ok",false]]}
//! ```
//!
//! Whatever the program doesn't have is left out. The fields of [`Layout`] describe the rest.

use crate::names::intern;
use crate::variables::role_named;
use crate::{spec, wire};
use serde_json::Value;

/// The location of a variable.
#[derive(Debug)]
pub(crate) struct Location {
    /// The names that lead to it from the memory or the disk.
    path: Vec<String>,
    pub(crate) is_on_disk: bool,
}

impl Location {
    fn parse(json: &Value) -> Option<Location> {
        let path = json["path"].as_array()?.iter().filter_map(Value::as_str).map(str::to_owned).collect();
        Some(Location { path, is_on_disk: json["isOnDisk"] == true })
    }

    /// Returns the variable's value, if it's in this memory or disk.
    pub(crate) fn value_in<'a>(&self, variables: &'a Value) -> Option<&'a Value> {
        // Only the memory has a store.
        if self.is_on_disk == variables.get("$store").is_some() {
            return None;
        }
        self.path.iter().try_fold(variables, |object, name| object.get(name))
    }
}

#[derive(Debug, Default)]
pub(crate) struct Layout {
    pub(crate) role: Option<Location>,
    /// The program's own values for roles, each with its index in [`spec::ROLES`].
    roles: Vec<(Value, u8)>,
    pub(crate) term: Option<Location>,
    /// What the program calls a term.
    pub(crate) word: &'static str,
    /// True if the role and the term were both found, and no other variable could be meant.
    pub(crate) is_certain: bool,
    pub(crate) vote: Option<Location>,
    pub(crate) leader: Option<Location>,
    pub(crate) log: Option<Location>,
    /// The field in which a log entry has its term.
    pub(crate) entry_term: Option<String>,
    pub(crate) commit: Option<Location>,
    /// True if the program numbers its log from 0, so that its commit index starts at −1.
    pub(crate) is_zero_based: bool,
    /// The field in which a message has its sender's term.
    pub(crate) message_term: Option<String>,
    /// The fields in which a reply gives its verdict, each with the value that means no.
    pub(crate) refusals: Vec<(String, bool)>,
}

impl Layout {
    pub(crate) fn parse(text: &str) -> Layout {
        let json = wire::parse(text);
        let name = |key: &str| json[key].as_str().map(str::to_owned);
        let pairs = |key: &str| json[key].as_array().into_iter().flatten().map(|pair| (&pair[0], &pair[1]));

        Layout {
            role: Location::parse(&json["role"]),
            roles: pairs("roles").filter_map(|(own, role)| Some((own.clone(), role_named(role)?))).collect(),
            term: Location::parse(&json["term"]),
            word: json["word"].as_str().map_or(spec::EMPTY.term, intern),
            is_certain: json["isCertain"] == true,
            vote: Location::parse(&json["vote"]),
            leader: Location::parse(&json["leader"]),
            log: Location::parse(&json["log"]),
            entry_term: name("entryTerm"),
            commit: Location::parse(&json["commit"]),
            is_zero_based: json["isZeroBased"] == true,
            message_term: name("messageTerm"),
            refusals: pairs("refusals")
                .filter_map(|(field, value)| Some((field.as_str()?.to_owned(), value.as_bool()?)))
                .collect(),
        }
    }

    /// Returns the role that a value of the role variable stands for, as an index into [`spec::ROLES`].
    pub(crate) fn role_for(&self, value: &Value) -> Option<u8> {
        let own = self.roles.iter().find(|(known, _)| known == value);
        own.map(|(_, role)| *role).or_else(|| role_named(value))
    }
}
