//! The past events of a run, with everything that its sequence diagram shows.

use super::{ActionInfo, CutView, MessageFrame, TermView};
use serde::Serialize;

/// Consecutive events of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiagramEvents {
    /// The events, oldest first. One that leaves no mark on a diagram may be missing.
    pub events: Vec<DiagramEvent>,
    /// True if the events follow on from those that the caller has. Otherwise, the first one stands for everything
    /// up to its position: it lists every server, and has sent whatever is in flight.
    pub is_continuation: bool,
    /// Identifies the run up to the last event, so that the next request can continue from there.
    pub token: String,
    /// Each client that sends a request, with the number of the first server that it asks.
    pub clients: Vec<(String, u8)>,
    /// The position after which the story's first step begins, or 0. Events that lead beyond it start there.
    pub story_start: u32,
}

impl DiagramEvents {
    /// The most events, including heartbeats, that are returned for each notable one that was requested.
    pub const MAX_ROUTINE: u32 = 25;
}

/// What one event sent, delivered and changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiagramEvent {
    /// The position after the event.
    pub position: u32,
    /// When the event happened.
    pub at: u64,
    /// The server or client at which it happened, if there is a single one.
    pub place: Option<String>,
    /// The action that was performed, as a scenario line.
    pub action: Option<String>,
    /// What kind of action that is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub action_info: Option<ActionInfo>,
    /// True if a server's timer fired.
    pub is_timeout: bool,
    /// The messages that were sent, as they looked then.
    pub sent: Vec<MessageFrame>,
    /// The IDs of the messages that arrived.
    pub delivered: Vec<u32>,
    /// The IDs of the messages that were lost.
    pub lost: Vec<u32>,
    /// The servers that changed.
    pub servers: Vec<DiagramServer>,
    /// The links that are cut and the sides of the partition that they form, if they changed.
    pub network: Option<(Vec<CutView>, Vec<Vec<String>>)>,
    /// True if the client at `place` stopped waiting for a reply.
    pub gives_up: bool,
    /// True if the message that arrived is a reply to a client that can't be right.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<bool>"))]
    pub is_wrong_reply: bool,
    /// If a step of the story follows, the IDs of the messages that it looks at.
    pub step: Option<Vec<u32>>,
}

/// A server after an event.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct DiagramServer {
    /// The server's name, such as `n1`.
    pub name: String,
    /// Whether the server is running. It is `unknown` where a real server's log doesn't say.
    #[cfg_attr(feature = "types", ts(type = "\"up\" | \"paused\" | \"down\" | \"unknown\""))]
    pub state: &'static str,
    /// True if the server's writes stay pending.
    #[serde(rename = "hasHungDisk", skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<bool>"))]
    pub has_hung_disk: bool,
    /// The role's display name.
    pub role: String,
    /// The protocol-independent kind of role.
    #[cfg_attr(feature = "types", ts(type = "NodeFrame[\"kind\"]"))]
    pub kind: &'static str,
    /// The server's term, once it has one.
    #[cfg_attr(feature = "types", ts(type = "string | null"))]
    pub term: Option<TermView>,
    /// The chips of the last few commands that the event committed, unless the server merely caught up.
    pub committed: Vec<String>,
    /// The chips of the last few commands that the event removed from the log.
    pub discarded: Vec<String>,
}
