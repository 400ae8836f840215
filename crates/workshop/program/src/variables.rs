//! Reads a server's role, term and log from the variables that the [`Layout`] locates, and a message's term and
//! verdict from its fields.

use crate::fingerprint::{NamedVariables, named_commit};
use crate::layout::{Layout, Location};
use crate::spec::ROLES;
use crate::wire;
use protocol::{Content, Digest, Index, NodeId, Term};
use serde_json::Value;
use std::cell::OnceCell;

// The layout only knows the messages of a short run, so these names are recognised in any other.
const MESSAGE_TERM: &[&str] = &["term", "currentTerm", "view", "viewNumber", "ballot", "epoch"];
const VERDICT: &[&str] = &["success", "ok", "granted", "voteGranted", "accepted"];

/// A log that is keyed by index is only read up to here, because every gap before an entry takes memory.
const MAX_KEYED_INDEX: usize = 10_000;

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

/// A server's memory or disk, with the recognised variables that it contains.
#[derive(Debug, Default)]
pub(crate) struct Variables {
    pub(crate) json: Text,
    /// An index into [`ROLES`].
    pub(crate) role: Option<u8>,
    pub(crate) term: Option<Term>,
    pub(crate) vote: Option<NodeId>,
    pub(crate) leader: Option<NodeId>,
    /// The number of entries that the program says are committed.
    pub(crate) commit: Option<i64>,
    pub(crate) log: Option<Vec<Entry>>,
    pub(crate) applied: Index,
    pub(crate) store: Vec<(String, String)>,
    /// The variables as a fingerprint reads them: by their names, whatever the layout says. An attack doesn't need
    /// `named`, so it's filled on demand.
    pub(crate) named_commit: Option<i64>,
    named: OnceCell<NamedVariables>,
}

impl Variables {
    pub(crate) fn read(json: Text, layout: &Layout) -> Variables {
        let all = wire::parse(&json.text);
        let at = |location: &Option<Location>| location.as_ref()?.value_in(&all);
        let store = all["$store"].as_object().into_iter().flatten();
        let commit = at(&layout.commit).and_then(Value::as_i64);

        Variables {
            role: at(&layout.role).and_then(|value| layout.role_for(value)),
            term: at(&layout.term).and_then(term_of),
            vote: at(&layout.vote).and_then(wire::server),
            leader: at(&layout.leader).and_then(wire::server),
            commit: commit.map(|commit| commit.saturating_add(layout.is_zero_based.into())),
            log: at(&layout.log).map(|value| log(&slots(value), layout.entry_term.as_deref())),
            applied: all["$applied"].as_u64().unwrap_or_default(),
            store: store.filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned()))).collect(),
            named_commit: named_commit(&all),
            named: OnceCell::new(),
            json,
        }
    }

    pub(crate) fn named(&self) -> &NamedVariables {
        self.named.get_or_init(|| NamedVariables::read(&self.json.text))
    }
}

/// Recognises a role, ignoring case and punctuation.
pub(crate) fn role_named(value: &Value) -> Option<u8> {
    let letters: String = value.as_str()?.chars().filter(char::is_ascii_alphabetic).collect();
    (0u8..).zip(ROLES).find(|(_, role)| role.name.eq_ignore_ascii_case(&letters)).map(|(index, _)| index)
}

pub(crate) fn term_of(value: &Value) -> Option<Term> {
    u32::try_from(value.as_u64()?).ok().map(Term::new)
}

/// Returns what a log has at each position. It may be an array, or a Map or an object whose keys are indexes.
fn slots(log: &Value) -> Vec<Option<&Value>> {
    let keyed: Vec<(usize, &Value)> = match log {
        Value::Array(entries) => {
            let is_filled = |entry: &&Value| !matches!(entry["$type"].as_str(), Some("hole" | "undefined"));
            return entries.iter().map(|entry| Some(entry).filter(is_filled)).collect();
        }
        Value::Object(_) if log["$type"] == "Map" => {
            let pairs = log["items"].as_array().into_iter().flatten();
            pairs.filter_map(|pair| Some((pair[0].as_u64()?.try_into().ok()?, &pair[1]))).collect()
        }
        Value::Object(fields) => {
            fields.iter().filter_map(|(key, entry)| Some((key.parse().ok()?, entry))).collect()
        }
        _ => Vec::new(),
    };

    let mut slots = Vec::new();
    for (index, entry) in keyed.into_iter().filter(|(index, _)| *index <= MAX_KEYED_INDEX) {
        slots.resize(slots.len().max(index + 1), None);
        slots[index] = Some(entry);
    }
    slots
}

fn log(slots: &[Option<&Value>], term_field: Option<&str>) -> Vec<Entry> {
    let term_in = |entry: &Value| match entry {
        Value::Array(parts) => term_of(parts.get(term_field?.parse::<usize>().ok()?)?),
        _ => term_of(entry.get(term_field?)?),
    };

    let mut log: Vec<Entry> = Vec::with_capacity(slots.len());
    for (position, slot) in slots.iter().enumerate() {
        let term = slot.and_then(term_in).unwrap_or_default();
        let command = slot.and_then(|entry| wire::commands_in(entry).into_iter().next());
        // Many programs start their log with a placeholder, so that entries count from 1.
        if position == 0 && term.number == 0 && command.is_none() {
            continue;
        }

        let content = command.map_or(Content::Noop, Content::Command);
        let hash = mix([log.last().map_or(0, |last| last.hash), term.number.into(), content.hash()]);
        log.push(Entry { term, content, is_missing: slot.is_none(), hash });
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
    pub(crate) fn read(json: Text, layout: &Layout) -> Fields {
        let all = wire::parse(&json.text);
        let is_payload = |value: &Value| {
            value.as_array().is_some_and(|list| !list.is_empty()) || value.get("op").is_some()
        };
        let mut term_fields = layout.message_term.as_deref().into_iter().chain(MESSAGE_TERM.iter().copied());
        let own_refusals = layout.refusals.iter().map(|(name, no)| (name.as_str(), *no));
        let mut refusals = VERDICT.iter().map(|name| (*name, false)).chain(own_refusals);

        Fields {
            term: term_fields.find_map(|name| term_of(all.get(name)?)).unwrap_or_default(),
            is_refusal: refusals
                .find_map(|(name, no)| Some(all.get(name)?.as_bool()? == no))
                .unwrap_or_default(),
            has_payload: all.as_object().is_some_and(|fields| fields.values().any(is_payload)),
            json,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const COMMAND: &str = r#"{"client":"c1","seq":1,"op":"get","key":"x"}"#;

    /// Returns the hashes of a log on the disk, in which `@` stands for a command.
    fn hashes(log: &str, term_field: &str) -> Vec<u64> {
        let layout = format!(r#"{{"log":{{"path":["a"],"isOnDisk":true}},"entryTerm":"{term_field}"}}"#);
        let text = format!(r#"{{"a":{}}}"#, log.replace('@', COMMAND));
        let variables = Variables::read(Text { hash: 0, text }, &Layout::parse(&layout));
        variables.log.unwrap().iter().map(|entry| entry.hash).collect()
    }

    #[test]
    fn a_log_is_parsed_the_same_in_every_representation() {
        let plain = hashes(r#"[{"t":1,"c":@}]"#, "t");
        assert_eq!(plain.len(), 1);
        assert_ne!(hashes(r#"[{"t":2,"c":@}]"#, "t"), plain);

        for (log, term_field) in [
            (r#"[null,{"t":1,"c":@}]"#, "t"),
            (r#"[{"t":0},{"t":1,"c":{"request":@}}]"#, "t"),
            ("[[1,@]]", "0"),
            (r#"{"1":{"t":1,"c":@}}"#, "t"),
            (r#"{"$type":"Map","items":[[1,{"t":1,"c":@}]]}"#, "t"),
        ] {
            assert_eq!(hashes(log, term_field), plain, "{log}");
        }
    }
}
