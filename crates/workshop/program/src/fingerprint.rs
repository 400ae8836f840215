//! The reading of a program's variables that goes into a run's fingerprint.
//!
//! Links store fingerprints, so nothing here may ever change. It finds variables by name alone, at the top level or
//! one level inside an object, whatever the [`Layout`](crate::layout::Layout) says.

use crate::step::State;
use crate::variables::{mix, role_named, term_of};
use crate::wire;
use protocol::{Content, Index, Status, Term};
use serde_json::Value;

const ROLE: &[&str] = &["role", "state", "status"];
const COMMIT: &[&str] = &["commitIndex", "commit", "commitNumber"];
const LOG: &[&str] = &["log"];
const TERM: &[&str] = &["term", "currentTerm", "view", "viewNumber", "ballot", "epoch"];

/// The variables with the usual names in a server's memory or disk.
#[derive(Debug)]
pub(crate) struct NamedVariables {
    role: Option<u8>,
    term: Option<Term>,
    /// The log's length and hash.
    log_end: Option<(Index, u64)>,
}

impl NamedVariables {
    pub(crate) fn read(json: &str) -> NamedVariables {
        let all = wire::parse(json);
        NamedVariables {
            role: find(&all, ROLE, role_named),
            term: find(&all, TERM, term_of),
            log_end: find(&all, LOG, |value| Some(log_end(value.as_array()?))),
        }
    }
}

/// Reads the commit index. Unlike the other variables, it's needed in every step, to notice if it is ever −1.
pub(crate) fn named_commit(variables: &Value) -> Option<i64> {
    find(variables, COMMIT, Value::as_i64)
}

/// Replaces the parts of a server's status that depend on which variables were recognised.
pub(crate) fn status(state: &State, status: Status) -> Status {
    let (memory, disk) = (state.memory.named(), state.disk.named());
    let (last, log_hash) = disk.log_end.or(memory.log_end).unwrap_or_default();

    let offset = state.had_negative_commit.into();
    let declared = state.named_commit().map_or(0, |commit| commit.saturating_add(offset));
    let commit = Index::try_from(declared).unwrap_or_default().max(status.applied).min(last);

    let term = disk.term.or(memory.term).unwrap_or_default();
    let role = memory.role.or(disk.role).unwrap_or_default();
    Status { term, role, last, commit, log_hash, ..status }
}

/// Returns the first variable with one of these names that `read` accepts.
fn find<T>(variables: &Value, names: &[&str], read: impl Fn(&Value) -> Option<T>) -> Option<T> {
    let fields = variables.as_object().into_iter().flatten();
    let nested = fields.filter(|(name, value)| value.is_object() && !name.starts_with('$'));
    let mut scopes = [variables].into_iter().chain(nested.map(|(_, value)| value));
    scopes.find_map(|scope| names.iter().find_map(|name| read(scope.get(name)?)))
}

fn log_end(entries: &[Value]) -> (Index, u64) {
    let (mut length, mut hash) = (0, 0);
    for (position, entry) in entries.iter().enumerate() {
        let term = TERM.iter().find_map(|name| term_of(entry.get(name)?)).unwrap_or_default();
        let command = wire::command(entry).or_else(|| entry.as_object()?.values().find_map(wire::command));
        let is_placeholder = position == 0 && term.number == 0 && command.is_none();

        if !is_placeholder {
            length += 1;
            hash = mix([hash, term.number.into(), command.map_or(Content::Noop, Content::Command).hash()]);
        }
    }
    (length, hash)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::ROLES;

    #[test]
    fn variables_are_found_inside_an_object_and_under_other_names() {
        let found = NamedVariables::read(r#"{"state":{"status":"view-change","viewNumber":4}}"#);
        assert_eq!(found.role.map(|role| ROLES[usize::from(role)].name), Some("ViewChange"));
        assert_eq!(found.term, Some(Term::new(4)));
    }

    #[test]
    fn the_keys_of_the_store_are_not_variables() {
        assert_eq!(NamedVariables::read(r#"{"$store":{"role":"leader"}}"#).role, None);
    }
}
