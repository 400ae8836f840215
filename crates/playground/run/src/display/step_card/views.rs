//! The data of a step's card.

use crate::explain::feed::EntryState;
use crate::frame::{MessageFrame, RuleCite, TermView};
use protocol::CheckOutcome;
use serde::Serialize;

/// What happened in one event: what arrived, what the server checked, and what changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StepCard {
    /// The position after the event.
    pub position: u32,
    /// The server or client that acted, if there is a single one.
    pub actor: Option<String>,
    /// The event in one sentence.
    pub title: String,
    /// The message that was delivered or lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub message: Option<MessageFrame>,
    /// The IDs of the messages that the event sent.
    #[serde(rename = "sentIds")]
    pub sent_ids: Vec<u32>,
    /// The fields of the message that was delivered or lost, under the paper's names.
    pub fields: Vec<MessageField>,
    /// The conditions that the server evaluated, in order.
    pub checks: Vec<CheckView>,
    /// The variables that changed. Empty for a user's program, whose interpreter tracks them itself.
    pub changes: Vec<VariableChange>,
    /// The timers that were started, restarted or stopped.
    pub timers: Vec<TimerChange>,
    /// What the event did to the server's disk, if anything.
    pub disk: Option<DiskWrite>,
    /// The messages that were sent, or that are waiting for the disk.
    pub sent: Vec<SentMessages>,
    /// The rule that decided the outcome.
    pub rule: Option<RuleCite>,
    /// On a broadcast's card, the events before this one that differ from it only in the server.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<EarlierEvent>>"))]
    pub earlier: Vec<EarlierEvent>,
    /// Says whose values a broadcast's card shows, unless they are the same for every server.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub note: Option<String>,
}

/// An event that shares a later one's card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct EarlierEvent {
    /// The position after the event.
    pub position: u32,
    /// The server that acted, if there is a single one.
    pub actor: Option<String>,
    /// The message that was delivered or lost.
    pub message: Option<MessageFrame>,
}

/// A field of a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MessageField {
    /// The field's name in the paper.
    pub name: String,
    /// The formatted value.
    pub value: String,
    /// The log entries that `value` describes, if any.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<CardEntry>>"))]
    pub entries: Vec<CardEntry>,
    /// The paper's figure, such as `Figure 2`, if it defines the message without this field.
    #[serde(rename = "additionTo", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub addition_to: Option<&'static str>,
}

/// A log entry in a message's field, or on one side of a change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CardEntry {
    /// The entry's index, if it is in a list that gives indexes.
    pub index: Option<u64>,
    /// The entry's term.
    #[cfg_attr(feature = "types", ts(as = "protocol::Term"))]
    pub term: TermView,
    /// The label in front of the content, such as `t2`, or the protocol's own id for the entry.
    pub mark: String,
    /// The entry's content, such as `x=1`.
    pub text: String,
    /// True if the content is a client's command.
    pub is_command: bool,
    /// The entry's state after the event.
    pub state: EntryState,
}

/// A condition that a server evaluated, or another rule that made a difference.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct CheckView {
    /// The condition with its values, or a sentence about the rule.
    pub test: String,
    /// What the server concluded. Empty after a sentence.
    pub finding: &'static str,
    /// What that meant for the step.
    pub outcome: CheckOutcome,
    /// The paper that has the condition. Empty after a sentence, for which the rule has the source.
    pub paper: &'static str,
    /// The condition's heading in that paper.
    pub heading: &'static str,
    /// The rule that the condition belongs to.
    pub rule: RuleCite,
    /// True if this is a sentence about a rule that is off and would have made a difference.
    pub is_overridden: bool,
}

/// A variable, a log entry or a key of the state machine, before and after an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct VariableChange {
    /// The name in the paper, such as `commitIndex` or `log[3]`.
    pub name: String,
    /// The old value, or `None` if it didn't exist.
    pub before: Option<String>,
    /// The new value, or `None` if it was deleted.
    pub after: Option<String>,
    /// The log entry that `before` describes, if it is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub entry_before: Option<CardEntry>,
    /// The log entry that `after` describes, if it is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub entry_after: Option<CardEntry>,
}

impl VariableChange {
    pub(super) fn new(name: String, before: Option<String>, after: Option<String>) -> VariableChange {
        VariableChange { name, before, after, entry_before: None, entry_after: None }
    }
}

/// What an event did to a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimerChange {
    /// The timer's name.
    pub name: &'static str,
    /// What happened to it.
    #[cfg_attr(feature = "types", ts(type = "\"started\" | \"reset\" | \"stopped\""))]
    pub change: &'static str,
}

/// The state of the writes that an event made or completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum DiskWrite {
    /// A write reached the disk.
    Saved,
    /// A write was started, and hasn't reached the disk.
    Pending,
}

/// Messages of one kind that an event sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SentMessages {
    /// The messages' kind.
    pub kind: &'static str,
    /// The recipients.
    pub to: Vec<String>,
    /// The fields, if there is only one message and it has left.
    pub fields: Vec<MessageField>,
    /// True if the messages are waiting for a disk write.
    pub is_waiting: bool,
}
