//! Where a program keeps its role and its term. The caller works that out and describes it in JSON:
//!
//! ```text
//! {"role":{"path":["node","state"],"isOnDisk":false},"roles":[[2,"leader"]],
//!  "term":{"path":["currentTerm"],"isOnDisk":true},"word":"term","isCertain":true}
//! ```
//!
//! `role` and `term` are null if there is no such variable. `roles` lists the values that stand for a role
//! without spelling it, and `word` is what the program calls a term.

use crate::names::intern;
use crate::variables::{role_named, term_of};
use crate::{spec, wire};
use protocol::Term;
use serde_json::Value;

/// The location of a variable.
#[derive(Debug)]
struct Location {
    /// The names that lead to it from the memory or the disk.
    path: Vec<String>,
    is_on_disk: bool,
}

impl Location {
    fn parse(json: &Value) -> Option<Location> {
        let path = json["path"].as_array()?.iter().filter_map(Value::as_str).map(str::to_owned).collect();
        Some(Location { path, is_on_disk: json["isOnDisk"] == true })
    }

    fn value_in<'a>(&self, variables: &'a Value) -> Option<&'a Value> {
        // Only the memory has a store.
        if self.is_on_disk == variables.get("$store").is_some() {
            return None;
        }
        self.path.iter().try_fold(variables, |object, name| object.get(name))
    }
}

#[derive(Debug, Default)]
pub(crate) struct Layout {
    role: Option<Location>,
    /// The program's own values for roles, each with its index in [`spec::ROLES`].
    roles: Vec<(Value, u8)>,
    term: Option<Location>,
    pub(crate) word: &'static str,
    /// True if both variables were found, and no other could be meant.
    pub(crate) is_certain: bool,
}

impl Layout {
    pub(crate) fn parse(text: &str) -> Layout {
        let json = wire::parse(text);
        let roles = json["roles"].as_array().into_iter().flatten();
        Layout {
            role: Location::parse(&json["role"]),
            roles: roles.filter_map(|pair| Some((pair[0].clone(), role_named(&pair[1])?))).collect(),
            term: Location::parse(&json["term"]),
            word: json["word"].as_str().map_or(spec::EMPTY.term, intern),
            is_certain: json["isCertain"] == true,
        }
    }

    /// Reads the role from a server's memory or disk, as an index into [`spec::ROLES`].
    pub(crate) fn role_in(&self, variables: &Value) -> Option<u8> {
        let value = self.role.as_ref()?.value_in(variables)?;
        let own = self.roles.iter().find(|(known, _)| known == value);
        own.map(|(_, role)| *role).or_else(|| role_named(value))
    }

    /// Reads the term from a server's memory or disk.
    pub(crate) fn term_in(&self, variables: &Value) -> Option<Term> {
        term_of(self.term.as_ref()?.value_in(variables)?)
    }
}
