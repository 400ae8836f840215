//! Parses the trace events that etcd's Raft library emits when it's built with the `with_tla` tag. Each is a
//! JSON object with the server's state, possibly nested in an `event` field.

use super::{ParseError, Parsed};
use crate::line::{Direction, EntryId, Kind, Lifecycle, Line, Location, Members, Message, ROLES};
use crate::names::Names;
use protocol::NodeId;
use serde_json::{Map, Value};

/// Parses one event.
pub(super) fn parse(fields: &Map<String, Value>, location: Location, names: &mut Names) -> Parsed {
    let text = |name: &str| fields.get(name).and_then(Value::as_str).unwrap_or_default();
    let own = text("nid");
    if own.is_empty() {
        return Err(ParseError::Field(
            "nid".to_owned(),
            "expected nid to be a string containing the server's ID".to_owned(),
        ));
    }

    let own = server(own, names)?;
    let mut line = Line::new(location, own);
    let name = text("name");
    let state = fields.get("state");
    let number = |name: &str| state.and_then(|state| state.get(name)).and_then(Value::as_u64);
    line.lifecycle = (name == "InitState").then_some(Lifecycle::Started);
    line.term = number("term");
    line.commit = number("commit");

    line.role = ROLES
        .into_iter()
        .find(|(name, _)| text("role").strip_prefix("State") == Some(name))
        .map(|(_, role)| role);
    let vote = state.and_then(|state| state.get("vote")?.as_str());
    let voted = |vote: &str| (!matches!(vote, "0" | "")).then(|| server(vote, names)).transpose();
    line.voted_for = vote.map(voted).transpose()?;
    line.last = fields.get("log").and_then(Value::as_u64).map(|index| EntryId { index, term: None });
    line.members = members(fields, names)?;

    let direction = if name.starts_with("Receive") { Direction::Received } else { Direction::Sent };
    // The library traces a message before it handles it.
    line.shows_prior_state = direction == Direction::Received;
    let found = fields.get("msg").and_then(Value::as_object).map(|found| message(found, names));
    line.message = found.transpose()?.flatten().map(|message| (direction, message));
    Ok(vec![line])
}

/// Returns the voters, including the old ones during a change, or `None` if the server doesn't know any.
fn members(fields: &Map<String, Value>, names: &mut Names) -> Result<Option<Members>, ParseError> {
    let mut members = Members::new();
    for group in fields.get("conf").and_then(Value::as_array).into_iter().flatten() {
        let group = group.as_array().into_iter().flatten().filter_map(Value::as_str);
        let group: Vec<NodeId> = group.map(|name| server(name, names)).collect::<Result<_, _>>()?;
        members.extend((!group.is_empty()).then_some(group));
    }
    Ok(Some(members).filter(|members| !members.is_empty()))
}

/// The names of each message type in etcd's library and in raft-rs.
const KINDS: [(&[&str], Kind); 8] = [
    (&["MsgVote", "MsgRequestVote"], Kind::RequestVote),
    (&["MsgVoteResp", "MsgRequestVoteResponse"], Kind::RequestVoteReply),
    (&["MsgPreVote", "MsgRequestPreVote"], Kind::PreVote),
    (&["MsgPreVoteResp", "MsgRequestPreVoteResponse"], Kind::PreVoteReply),
    (&["MsgApp", "MsgAppend", "MsgHeartbeat"], Kind::AppendEntries),
    (
        &["MsgAppResp", "MsgAppendResponse", "MsgHeartbeatResp", "MsgHeartbeatResponse"],
        Kind::AppendEntriesReply,
    ),
    (&["MsgSnap", "MsgSnapshot"], Kind::InstallSnapshot),
    (&["MsgTimeoutNow"], Kind::TimeoutNow),
];

pub(super) fn kind(name: &str) -> Option<Kind> {
    KINDS.into_iter().find_map(|(names, kind)| names.contains(&name).then_some(kind))
}

fn message(fields: &Map<String, Value>, names: &mut Names) -> Result<Option<Message>, ParseError> {
    let text = |name: &str| fields.get(name).and_then(Value::as_str).unwrap_or_default();
    let number = |name: &str| fields.get(name).and_then(Value::as_u64);
    let Some(kind) = kind(text("type")) else { return Ok(None) };

    let mut message = Message::new(kind, server(text("from"), names)?, server(text("to"), names)?);
    message.term = number("term");
    let accepts = !fields.get("reject").and_then(Value::as_bool).unwrap_or(false);
    match kind {
        _ if matches!(kind, Kind::RequestVote | Kind::PreVote) || text("type") == "MsgApp" => {
            message.after = number("index").map(|index| EntryId { index, term: number("logTerm") });
        }
        Kind::RequestVoteReply | Kind::PreVoteReply => message.granted = Some(accepts),
        Kind::AppendEntriesReply if text("type") == "MsgAppResp" => {
            message.granted = Some(accepts);
            message.match_index = number("index").filter(|_| accepts);
        }
        _ => {}
    }

    Ok(Some(message))
}

/// Trace events give IDs in decimal, but etcd's text log gives its long member IDs in hexadecimal.
fn server(name: &str, names: &mut Names) -> Result<NodeId, ParseError> {
    let long = name.parse::<u64>().ok().filter(|number| *number > u64::from(u32::MAX));
    let name = long.map_or(name.to_owned(), |number| format!("{number:x}"));
    names.server(&name).map_err(|why| ParseError::Field("nid".to_owned(), why))
}
