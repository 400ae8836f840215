//! Picks the parser for a line, and finds the Raft group that the line is about.

use super::fields::{field, text_field};
use super::finder::Finder;
use super::meaning::Meaning;
use super::phrases::{self, Vocabulary};
use super::tables::{REPLICAS, UNMARKED, VOCABULARIES};
use super::{GroupLines, Input, ParseError, etcd_events, etcd_raft, hashicorp, json, pattern, simulator};
use crate::line::{Line, Location};
use crate::names::Names;
use crate::program::Program;
use files::{Fields, Unwrapped, Wrapping};
use serde_json::Value;
use std::sync::LazyLock;

/// The events in a line, and the program or library whose format it has, if that is distinctive.
type Recognised = Result<(Vec<Line>, Option<Program>), ParseError>;

/// A line in the documented JSON format has `server` and at least one of these fields.
const OWN_FIELDS: [&str; 11] = [
    "currentTerm",
    "role",
    "votedFor",
    "leader",
    "event",
    "entries",
    "lastLogIndex",
    "commitIndex",
    "members",
    "sent",
    "received",
];

/// Lower-case phrases of the two Raft libraries that mention a term but add nothing to the analysis.
const IGNORABLE: [&str; 12] = [
    "received message from",
    "[quorum:",
    "[q:",
    "found conflict at index",
    "forgetting leader",
    "with lower term from",
    "with higher term from",
    "snapshot",
    "votes needed",
    "pre-vote",
    "lost leadership because",
    "duplicate requestvote from",
];

/// CockroachDB's tags end within this many bytes of the start of a line.
const MAX_TAGS: usize = 200;
/// A phrase of this many bytes is distinctive enough to identify its program.
const DISTINCTIVE: usize = 22;

static BY_MARKER: LazyLock<Finder<&Vocabulary>> = LazyLock::new(|| {
    let markers =
        |vocabulary: &'static Vocabulary| vocabulary.markers.iter().map(move |marker| (*marker, vocabulary));
    Finder::new(VOCABULARIES.into_iter().flat_map(markers))
});

/// Finds a vocabulary by its long phrases, for lines that were pasted without their prefix.
static BY_PHRASE: LazyLock<Finder<&Vocabulary>> = LazyLock::new(|| {
    let keys = |vocabulary: &'static Vocabulary| {
        // Any program may fail to connect, or shut down.
        let rows = vocabulary
            .rows
            .iter()
            .filter(|(_, meaning)| !matches!(meaning, Meaning::Unreachable | Meaning::ShutDown));
        rows.map(move |(pattern, _)| (pattern::key(pattern), vocabulary))
    };
    Finder::new(VOCABULARIES.into_iter().flat_map(keys).filter(|(key, _)| key.len() >= DISTINCTIVE))
});

/// Strips log collectors' formats from a line, and reports each layer to `on_layer`.
pub(super) fn unwrap<'a>(text: &'a str, on_layer: &mut dyn FnMut(Wrapping)) -> Unwrapped<'a> {
    files::unwrap(text, &is_structured_event, on_layer)
}

/// Returns true if a JSON object is an event in one of the supported formats, not a wrapper around a message.
fn is_structured_event(fields: &Fields) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| fields.contains_key(*name));
    has_any(&["nid", "format"])
        || fields.get("event").is_some_and(|event| event.get("nid").is_some())
        || (has_any(&["position"]) && has_any(&["line"]))
        || (has_any(&["server"]) && has_any(&OWN_FIELDS) && !has_any(&["@level"]))
        || (!has_any(&["msg", "message", "@message", "log"]) && has_any(&["server", "members"]))
}

pub(super) fn marked_vocabulary(text: &str) -> Option<&'static Vocabulary> {
    BY_MARKER.find(text)
}

/// Returns true if an unrecognised line is known to be harmless.
pub(super) fn is_ignorable(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    IGNORABLE.iter().any(|phrase| text.contains(phrase))
}

/// Returns the Raft group that a line names, such as a TiKV region, a Fabric channel or a CockroachDB range.
pub(super) fn group_name<'a>(text: &'a str, vocabulary: Option<&Vocabulary>) -> Option<&'a str> {
    let range = || {
        let node_tag = ["[n", ",n"].into_iter().find(|tag| text.contains(tag))?;
        let (_, tags) = text.split_once(node_tag)?;
        let tags = tags.split(']').next()?.split([',', '/']);
        tags.filter_map(|tag| tag.strip_prefix('r')).find(|range| range.parse::<u64>().is_ok())
    };

    vocabulary
        .and_then(|vocabulary| vocabulary.group_name(text))
        .or_else(|| field(text, "region_id"))
        .or_else(|| text_field(text, "channel"))
        .or_else(range)
        .or_else(|| UNMARKED.group_name(text))
}

/// Parses a line. `last_marked` is the vocabulary whose marker was seen most recently.
pub(super) fn parse(input: &Input, last_marked: Option<&Vocabulary>, group: &mut GroupLines) -> Recognised {
    match &input.unwrapped.object {
        Some(fields) => parse_object(fields, input.location, group),
        None => parse_text(input, last_marked, &mut group.names),
    }
}

fn parse_object(fields: &Fields, location: Location, group: &mut GroupLines) -> Recognised {
    let names = &mut group.names;
    let nested = fields.get("event").and_then(Value::as_object);
    if let Some(event) = [Some(fields), nested].into_iter().flatten().find(|event| event.contains_key("nid"))
    {
        return Ok((etcd_events::parse(event, location, names)?, Some(Program::EtcdRaft)));
    }

    if let Some(event) = fields.get("line").and_then(Value::as_str) {
        let endpoint = fields.get("place").and_then(Value::as_str).unwrap_or("-");
        let mut lines = simulator::event(endpoint, event, location, names)?;
        for line in &mut lines {
            line.at = fields.get("at").and_then(Value::as_i64);
        }
        return Ok((lines, Some(Program::Simulator)));
    }

    if fields.contains_key("format") {
        return match fields.get("protocol").and_then(Value::as_str) {
            None | Some("raft") => Ok((Vec::new(), None)),
            Some(other) => Err(ParseError::OtherProtocol(format!(
                "this is a “{other}” run, and only Raft runs can be read"
            ))),
        };
    }

    if !fields.contains_key("server") {
        group.members = json::members(fields, names)?.or(group.members.take());
        return Ok((Vec::new(), None));
    }

    Ok((vec![json::parse(fields, location, names)?], Some(Program::JsonLines)))
}

fn parse_text(input: &Input, last_marked: Option<&Vocabulary>, names: &mut Names) -> Recognised {
    let text = input.unwrapped.text.as_ref();
    let location = input.location;
    check_json_syntax(text)?;

    if let Some(lines) = simulator::parse(text, location, names)? {
        return Ok((lines, Some(Program::Simulator)));
    }

    if text.contains(",r")
        && let Some(tags) = pattern::find_any(&REPLICAS, &text[..text.floor_char_boundary(MAX_TAGS)])
        && let [node, replica] = tags.servers[..]
    {
        names.add_alias(replica, node);
    }

    if let Some(vocabulary) = input.vocabulary {
        // People highlight words with Markdown, as in `**LEADING**`.
        let plain = text.contains("**").then(|| text.replace("**", ""));
        let lines = phrases::parse(vocabulary, plain.as_deref().unwrap_or(text), location, names)?;
        return Ok((lines, vocabulary.program));
    }

    let lines = etcd_raft::parse(text, location, names)?;
    if !lines.is_empty() {
        return Ok((lines, Some(Program::EtcdRaft)));
    }

    let lines = hashicorp::parse(text, location, names)?;
    if !lines.is_empty() {
        return Ok((lines, Some(Program::HashicorpRaft)));
    }

    let lines = phrases::parse(&UNMARKED, &hashicorp::members_as_addresses(text, names), location, names)?;
    if lines.is_empty()
        && let Some(vocabulary) = BY_PHRASE.find(text)
        && last_marked
            .is_none_or(|marked| marked.program == vocabulary.program && input.unwrapped.at.is_none())
    {
        let mut lines = phrases::parse(vocabulary, text, location, names)?;
        // The prefix named the writer and the group. Without it, different servers' terms would get mixed up.
        for line in &mut lines {
            line.term = None;
        }
        return Ok((lines, vocabulary.program));
    }

    Ok((lines, None))
}

/// Reports malformed JSON that was meant to be in a supported format. Other broken objects, which a collector
/// may have truncated, are still parsed as text.
fn check_json_syntax(text: &str) -> Result<(), ParseError> {
    let own_fields = ["\"server\"", "\"nid\"", "\"currentTerm\"", "\"members\""];
    if !text.trim_start().starts_with('{') || !own_fields.iter().any(|name| text.contains(name)) {
        return Ok(());
    }

    let Err(error) = serde_json::from_str::<Fields>(text) else { return Ok(()) };
    // serde's message ends with the position, which is reported separately.
    let message = error.to_string();
    let reason = message.split(" at line ").next().unwrap_or_default();
    Err(ParseError::Syntax(error.column().max(1), format!("invalid JSON: {reason}")))
}
