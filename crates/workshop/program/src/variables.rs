//! Reads a server's role, term and log from a program's variables.
//!
//! The [`Layout`] locates the role and the term. The other variables are found by name, and may be at the top level or one level inside an object, in memory or on the disk.

use crate::layout::Layout;
use crate::spec::ROLES;
use crate::wire;
use protocol::{Content, Digest, Index, NodeId, Term};
use serde_json::Value;

const VOTE: &[&str] = &["votedFor", "voted_for"];
const LEADER: &[&str] = &["leader", "leaderId", "primary", "leader_id", "currentLeader", "current_leader"];

// Fingerprints depend on the following four lists, so they must never change.
const ROLE: &[&str] = &["role", "state", "status"];
const COMMIT: &[&str] = &["commitIndex", "commit", "commitNumber"];
const LOG: &[&str] = &["log"];
const TERM: &[&str] = &["term", "currentTerm", "view", "viewNumber", "ballot", "epoch"];

/// The fields in which a reply says whether it is positive.
const VERDICT: &[&str] = &["success", "ok", "granted", "voteGranted", "accepted"];

/// A string with its hash. The hash is part of a run's fingerprint, so it must never change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Text {
    pub(crate) hash: u64,
    pub(crate) text: String,
}

impl Text {
    pub(crate) fn hash_of(text: &str) -> u64 {
        let word = |chunk: &[u8]| chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte));
        mix(text.as_bytes().chunks(8).map(word))
    }
}

/// Hashes words with a full avalanche after each one. A plain [`Digest`] is too weak for a cache key, because
/// strings that only differ in a few digits can collide.
pub(crate) fn mix(words: impl IntoIterator<Item = u64>) -> u64 {
    words.into_iter().fold(0, |hash, word| Digest::from(hash ^ word).finish())
}

#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) term: Term,
    pub(crate) content: Content,
    /// True if the program has skipped this index, and only filled later ones.
    pub(crate) is_missing: bool,
    /// The hash of the log up to and including this entry.
    pub(crate) hash: u64,
}

/// A server's memory or disk, with the well-known variables that it contains.
#[derive(Debug, Default)]
pub(crate) struct Variables {
    pub(crate) json: Text,
    /// An index into [`ROLES`].
    pub(crate) role: Option<u8>,
    pub(crate) term: Option<Term>,
    /// The first variables with the usual names for a role and a term, which go into fingerprints.
    pub(crate) first_role: Option<u8>,
    pub(crate) first_term: Option<Term>,
    /// `Some(None)` if there is a variable for the vote, but it doesn't name a server.
    pub(crate) vote: Option<Option<NodeId>>,
    pub(crate) leader: Option<NodeId>,
    pub(crate) commit: Option<i64>,
    pub(crate) log: Option<Vec<Entry>>,
    pub(crate) applied: Index,
    pub(crate) store: Vec<(String, String)>,
}

impl Variables {
    pub(crate) fn read(json: Text, layout: &Layout) -> Variables {
        let all = wire::parse(&json.text);
        let objects = all.as_object().into_iter().flatten();
        let nested = objects.filter(|(name, value)| value.is_object() && !name.starts_with('$'));
        let scopes: Vec<&Value> = [&all].into_iter().chain(nested.map(|(_, value)| value)).collect();
        let store = all["$store"].as_object().into_iter().flatten();
        Variables {
            role: layout.role_in(&all),
            term: layout.term_in(&all),
            first_role: find(&scopes, ROLE, role_named),
            first_term: find(&scopes, TERM, term_of),
            vote: find(&scopes, VOTE, |value| Some(wire::server(value))),
            leader: find(&scopes, LEADER, wire::server),
            commit: find(&scopes, COMMIT, Value::as_i64),
            log: find(&scopes, LOG, |value| Some(log(value.as_array()?))),
            applied: all["$applied"].as_u64().unwrap_or_default(),
            store: store.filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned()))).collect(),
            json,
        }
    }
}

/// Returns the first variable with one of these names that `read` accepts.
fn find<T>(scopes: &[&Value], names: &[&str], read: impl Fn(&Value) -> Option<T>) -> Option<T> {
    scopes.iter().find_map(|scope| names.iter().find_map(|name| read(scope.get(name)?)))
}

/// Recognises a role, ignoring case and punctuation.
pub(crate) fn role_named(value: &Value) -> Option<u8> {
    let letters: String = value.as_str()?.chars().filter(char::is_ascii_alphabetic).collect();
    (0u8..).zip(ROLES).find(|(_, role)| role.name.eq_ignore_ascii_case(&letters)).map(|(index, _)| index)
}

pub(crate) fn term_of(value: &Value) -> Option<Term> {
    u32::try_from(value.as_u64()?).ok().map(Term::new)
}

fn log(entries: &[Value]) -> Vec<Entry> {
    let mut log: Vec<Entry> = Vec::with_capacity(entries.len());
    for (position, entry) in entries.iter().enumerate() {
        let term = find(&[entry], TERM, term_of).unwrap_or_default();
        let command = wire::command(entry).or_else(|| entry.as_object()?.values().find_map(wire::command));
        // Many programs start their log with a placeholder, so that entries count from 1.
        if position == 0 && term.number == 0 && command.is_none() {
            continue;
        }
        let content = command.map_or(Content::Noop, Content::Command);
        let hash = mix([log.last().map_or(0, |last| last.hash), term.number.into(), content.hash()]);
        let is_missing = matches!(entry["$type"].as_str(), Some("hole" | "undefined"));
        log.push(Entry { term, content, is_missing, hash });
    }
    log
}

/// A message's fields, and what they reveal about it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Fields {
    pub(crate) json: Text,
    pub(crate) term: Term,
    pub(crate) is_refusal: bool,
    /// True if the message carries a command or a list that isn't empty.
    pub(crate) has_payload: bool,
}

impl Fields {
    pub(crate) fn read(json: Text) -> Fields {
        let all = wire::parse(&json.text);
        let is_payload = |value: &Value| {
            value.as_array().is_some_and(|list| !list.is_empty()) || value.get("op").is_some()
        };
        Fields {
            term: find(&[&all], TERM, term_of).unwrap_or_default(),
            is_refusal: find(&[&all], VERDICT, Value::as_bool) == Some(false),
            has_payload: all.as_object().is_some_and(|fields| fields.values().any(is_payload)),
            json,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(json: &str) -> Variables {
        Variables::read(Text { hash: 0, text: json.to_owned() }, &Layout::default())
    }

    #[test]
    fn variables_are_found_inside_an_object_and_under_other_names() {
        let found = read(r#"{"state":{"status":"view-change","viewNumber":4,"primary":"n2"}}"#);
        assert_eq!(found.first_role.map(|role| ROLES[usize::from(role)].name), Some("ViewChange"));
        assert_eq!((found.first_term, found.leader), (Some(Term::new(4)), Some(NodeId(2))));
    }

    #[test]
    fn a_placeholder_does_not_count_as_an_entry() {
        let entry = r#"{"term":1,"cmd":{"client":"c1","seq":1,"op":"get","key":"x"}}"#;
        let hashes =
            |json: String| read(&json).log.unwrap().iter().map(|entry| entry.hash).collect::<Vec<_>>();
        let plain = hashes(format!(r#"{{"log":[{entry}]}}"#));
        assert_eq!(plain.len(), 1);
        assert_eq!(hashes(format!(r#"{{"log":[null,{entry}]}}"#)), plain);
        assert_eq!(hashes(format!(r#"{{"log":[{{"term":0}},{entry}]}}"#)), plain);
    }

    #[test]
    fn the_keys_of_the_store_are_not_variables() {
        assert_eq!(read(r#"{"$store":{"role":"leader"}}"#).first_role, None);
    }
}
