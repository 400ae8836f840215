//! Typed descriptions of commands and their results, so that a front end never has to parse their text.

use super::TermView;
use protocol::{Content, Op, Reply};
use serde::Serialize;

/// What an operation does, or what a log entry contains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum ContentKind {
    /// Stores a value.
    Set,
    /// Reads a value.
    Get,
    /// Appends text to a value.
    Append,
    /// Compares and swaps a value.
    Cas,
    /// Adds one to a value.
    Incr,
    /// Waits for a server to catch up before a read.
    Sync,
    /// Does nothing.
    Noop,
    /// Changes the cluster's membership.
    Members,
    /// Opens a client's session.
    Register,
    /// Replaces a prefix of the log.
    Snapshot,
    /// The content isn't known, as in logs from a real cluster.
    #[default]
    Unknown,
}

impl ContentKind {
    pub(crate) fn of(content: &Content) -> ContentKind {
        match content {
            Content::Noop => ContentKind::Noop,
            Content::Command(command) => ContentKind::of_op(command.op()),
            Content::Members(_) => ContentKind::Members,
            Content::Register(_) => ContentKind::Register,
        }
    }

    pub(crate) fn of_op(op: &Op) -> ContentKind {
        match op {
            Op::Set { .. } => ContentKind::Set,
            Op::Get { .. } => ContentKind::Get,
            Op::Append { .. } => ContentKind::Append,
            Op::Cas { .. } => ContentKind::Cas,
            Op::Incr { .. } => ContentKind::Incr,
            Op::Sync { .. } => ContentKind::Sync,
        }
    }
}

/// What the store replied to an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum ReplyKind {
    /// The reply only confirms that the operation took effect.
    Done,
    /// The reply is a value.
    Value,
    /// The key that was read has no value.
    Missing,
    /// The operation changed nothing, and the reply says why.
    Refused,
}

impl ReplyKind {
    pub(crate) fn of(reply: &Reply) -> ReplyKind {
        match reply {
            Reply::Stored | Reply::Synced => ReplyKind::Done,
            Reply::Value(Some(_)) | Reply::Number(_) => ReplyKind::Value,
            Reply::Value(None) => ReplyKind::Missing,
            Reply::Differs(_) | Reply::Invalid(_) => ReplyKind::Refused,
        }
    }
}

/// A log entry inside a message, or the command in a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageEntry {
    /// The entry's index, if it has one yet and it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub index: Option<u64>,
    /// The entry's term, which is 0 in a client's request.
    #[cfg_attr(feature = "types", ts(as = "protocol::Term"))]
    pub term: TermView,
    /// What the entry contains.
    pub kind: ContentKind,
    /// The key that the command accesses.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub key: Option<String>,
    /// The text on the entry's chip, such as `x=1`.
    pub chip: String,
    /// True if this is a committed entry, as for a [cell](super::CellView::chosen).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<bool>"))]
    pub chosen: bool,
    /// True if the entry can't be committed, as for a [cell](super::CellView::conflicts).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<bool>"))]
    pub conflicts: bool,
}

/// Returns the short text for an operation: `x=1` for `set x=1`, and otherwise the whole operation.
pub(crate) fn op_chip(op: &Op) -> String {
    match op {
        Op::Set { key, value } => format!("{key}={value}"),
        other => other.to_string(),
    }
}

/// Returns the short text for an entry's content, if it has a shorter one than its full text.
pub(crate) fn chip(content: &Content) -> Option<String> {
    match content {
        Content::Command(command) => Some(op_chip(command.op())),
        Content::Members(members) => Some(members.brief()),
        Content::Noop | Content::Register(_) => None,
    }
}
