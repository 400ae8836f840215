//! Parses the JSON lines format in `docs/trace.md`, whose field names follow Figure 2 of the Raft paper.

use super::{MAX_INDEX, MAX_TERM, ParseError};
use crate::line::{Direction, Entry, EntryId, Kind, Lifecycle, Line, Location, Members, Message, ROLES};
use crate::names::Names;
use files::{Fields, time};
use protocol::NodeId;
use serde_json::Value;
use std::fmt::{Display, from_fn};

/// The value of an optional field.
type Found<T> = Result<Option<T>, ParseError>;

/// Parses one server's line.
pub(super) fn parse(fields: &Fields, location: Location, names: &mut Names) -> Result<Line, ParseError> {
    let own = server(fields, "server", names)?.ok_or_else(|| mismatch("server", "a name", &Value::Null))?;
    let mut line = Line::new(location, own);

    let at = |value: &Value| value.as_i64().or_else(|| Some(time::whole(value.as_str()?)?.micros));
    line.at = field(fields, "at", TIME, at)?;
    line.lifecycle =
        keyword(fields, "event", &[("start", Lifecycle::Started), ("stop", Lifecycle::Stopped)])?;
    line.term = number(fields, "currentTerm", MAX_TERM)?;
    line.role = keyword(fields, "role", &ROLES)?;
    line.voted_for = match fields.get("votedFor") {
        Some(Value::Null) => Some(None),
        _ => server(fields, "votedFor", names)?.map(Some),
    };
    line.leader = server(fields, "leader", names)?;
    line.commit = number(fields, "commitIndex", MAX_INDEX)?;
    line.last = entry_id(fields, "lastLogIndex", "lastLogTerm")?;
    line.entries = entries(fields)?.unwrap_or_default();
    line.snapshot = number(fields, "lastIncludedIndex", MAX_INDEX)?;
    line.members = members(fields, names)?;

    for (name, direction) in [("sent", Direction::Sent), ("received", Direction::Received)] {
        let Some(value) = fields.get(name) else { continue };
        let inside = value.as_object().ok_or_else(|| mismatch(name, "an object", value))?;
        if line.message.is_some() {
            return Err(ParseError::Field(
                name.to_owned(),
                "a line can have sent or received, but not both".to_owned(),
            ));
        }
        line.message = Some((direction, message(inside, direction, own, names)?));
    }

    Ok(line)
}

const NAME: &str = "a server name of at most 60 characters";
const TIME: &str = "a whole number of microseconds, or a time such as “2026-03-01T12:00:00.250Z”";

/// Parses the voters: a list of names, or two lists during a membership change (Raft §6).
pub(super) fn members(fields: &Fields, names: &mut Names) -> Result<Option<Members>, ParseError> {
    let Some(value) = fields.get("members") else { return Ok(None) };
    let invalid = || mismatch("members", "a list of names, or two such lists", value);
    let list = value.as_array().filter(|list| !list.is_empty()).ok_or_else(invalid)?;
    let groups = if list.iter().all(Value::is_array) { list.iter().collect() } else { vec![value] };

    let mut member = |name: &Value| {
        names
            .server(name.as_str().ok_or_else(invalid)?)
            .map_err(|why| ParseError::Field("members".into(), why))
    };
    let group = |group: &Value| group.as_array().ok_or_else(invalid)?.iter().map(&mut member).collect();
    groups.into_iter().map(group).collect::<Result<_, _>>().map(Some)
}

/// The pairs of fields with which a message identifies an entry.
const ENTRIES: [(&str, &str); 3] = [
    ("lastLogIndex", "lastLogTerm"),
    ("prevLogIndex", "prevLogTerm"),
    ("lastIncludedIndex", "lastIncludedTerm"),
];

fn message(
    fields: &Fields,
    direction: Direction,
    own: NodeId,
    names: &mut Names,
) -> Result<Message, ParseError> {
    let kind = keyword(fields, "kind", &Kind::ALL)?
        .ok_or_else(|| mismatch("kind", "a message type", &Value::Null))?;
    let other = if direction == Direction::Sent { "to" } else { "from" };
    let peer = server(fields, other, names)?.ok_or_else(|| mismatch(other, "a server name", &Value::Null))?;
    let (from, to) = if direction == Direction::Sent { (own, peer) } else { (peer, own) };

    let mut message = Message::new(kind, from, to);
    message.term = number(fields, "term", MAX_TERM)?;
    for (index, term) in ENTRIES {
        message.after = message.after.or(entry_id(fields, index, term)?);
    }
    let flag = |name: &str| field(fields, name, "true or false", Value::as_bool);
    message.granted = flag("voteGranted")?.or(flag("success")?);
    message.match_index = number(fields, "matchIndex", MAX_INDEX)?;
    message.entries = entries(fields)?;
    Ok(message)
}

fn entries(fields: &Fields) -> Result<Option<Vec<Entry>>, ParseError> {
    let Some(value) = fields.get("entries") else { return Ok(None) };
    let invalid = || mismatch("entries", "a list of objects with index and term", value);
    let entry = |entry: &Value| {
        let entry = entry.as_object().ok_or_else(invalid)?;
        let index = number(entry, "index", MAX_INDEX)?.filter(|index| *index > 0).ok_or_else(invalid)?;
        let term = number(entry, "term", MAX_TERM)?.ok_or_else(invalid)?;
        let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        Ok(Entry { index, term, command: entry.get("command").map(text) })
    };
    value.as_array().ok_or_else(invalid)?.iter().map(entry).collect::<Result<_, _>>().map(Some)
}

fn entry_id(fields: &Fields, index: &str, term: &str) -> Result<Option<EntryId>, ParseError> {
    let term = number(fields, term, MAX_TERM)?;
    Ok(number(fields, index, MAX_INDEX)?.map(|index| EntryId { index, term }))
}

/// Builds an error that says what was expected in a field, and what was found.
fn mismatch(field: &str, expected: &str, found: &Value) -> ParseError {
    let found = if found.is_null() { "nothing".into() } else { format!("{:.60}", found.to_string()) };
    ParseError::Field(field.to_owned(), format!("expected {field} to be {expected}, but found {found}"))
}

/// Parses a field if it's present.
fn field<'a, T>(
    fields: &'a Fields,
    name: &str,
    expected: impl Display,
    read: impl Fn(&'a Value) -> Option<T>,
) -> Found<T> {
    let invalid = |value| mismatch(name, &expected.to_string(), value);
    fields.get(name).map(|value| read(value).ok_or_else(|| invalid(value))).transpose()
}

fn number(fields: &Fields, name: &str, max: u64) -> Found<u64> {
    let expected = format_args!("a whole number from 0 to {max}");
    field(fields, name, expected, |value| value.as_u64().filter(|number| *number <= max))
}

fn server(fields: &Fields, name: &str, names: &mut Names) -> Found<NodeId> {
    let is_name = |text: &&str| !text.is_empty() && text.chars().count() <= 60;
    let text = field(fields, name, NAME, |value| value.as_str().filter(is_name))?;
    text.map(|text| names.server(text).map_err(|why| ParseError::Field(name.to_owned(), why))).transpose()
}

fn keyword<T: Copy>(fields: &Fields, name: &str, keywords: &[(&str, T)]) -> Found<T> {
    let names = || keywords.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
    let all = from_fn(|f| write!(f, "one of {}", names()));
    let meaning = |text: &str| {
        keywords.iter().find(|(name, _)| text.eq_ignore_ascii_case(name)).map(|(_, value)| *value)
    };
    field(fields, name, all, |value| meaning(value.as_str()?))
}
