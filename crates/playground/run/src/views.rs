//! The data that a run returns to front ends, other than frames. It has the same shape for every protocol.

use crate::frame::{ActionInfo, OpView, RuleCite};
use serde::Serialize;
use sim::Window;

/// An error message for the user, saying what is wrong and how to fix it.
pub type Error = String;

/// An item in an action menu.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ActionView {
    /// The scenario line to pass to `act`.
    pub line: String,
    /// The menu label.
    pub label: String,
    /// False if the action is impossible right now.
    pub enabled: bool,
    /// Why the action is impossible; empty if it is enabled.
    pub why: String,
    /// Where the item goes in a menu, lowest first, or `None` if it's rarely needed.
    pub rank: Option<u8>,
    /// For a request that a puzzle lets the user send to any server, that server's heading, such as `To n2 (down)`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub recipient: Option<String>,
    /// The server that the action cuts off from the others, if it does that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub isolates: Option<String>,
}

/// A fresh cluster with the settings of a run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Resized {
    /// The scenario.
    pub text: String,
    /// A sentence for each kind of setting that didn't fit.
    pub notes: Vec<String>,
}

/// A run in shareable form: two links and the scenario text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Shared {
    /// A link fragment (the part after `#`) that opens at the cursor.
    pub here: String,
    /// A link fragment that opens at the start.
    pub whole: String,
    /// The scenario as text.
    pub text: String,
}

/// The explanation of one rule that applied during an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Sentence {
    /// The explanation's text.
    pub text: String,
    /// The rule's verdict.
    #[cfg_attr(feature = "types", ts(type = "\"held\" | \"refused\" | \"overridden\""))]
    pub verdict: &'static str,
    /// The rule.
    pub rule: RuleCite,
}

/// A full explanation of an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Explanation {
    /// The position after the event.
    pub position: u32,
    /// The event's time.
    pub at: u64,
    /// The trace line, as the CLI prints it.
    pub line: String,
    /// A plain sentence on who did what and with what result, without citing rules.
    pub event: String,
    /// Every rule that applied.
    pub sentences: Vec<Sentence>,
}

/// A moment: an event that changed something worth describing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Moment"))]
pub struct MomentView {
    /// The position after the moment.
    pub position: u32,
    /// The moment's time.
    pub at: u64,
    /// How significant the moment is.
    #[cfg_attr(feature = "types", ts(type = "Caption[\"grade\"]"))]
    pub grade: &'static str,
    /// A description of the moment.
    pub text: String,
}

/// A branch of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BranchView {
    /// The branch's number.
    pub id: usize,
    /// The branch's last action.
    pub text: String,
    /// The time at which the user left the branch.
    pub at: u64,
    /// The time of the branch's last `at` line, where the user last acted in it.
    pub until: u64,
    /// True for the current branch.
    pub current: bool,
}

/// A branch, named after the first action that is unique to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "NamedBranch"))]
pub struct NamedBranchView {
    /// The branch's number.
    pub id: usize,
    /// The branch's name, such as `n2 crashed at 340 ms`.
    pub name: String,
    /// The branch's scenario as text.
    pub text: String,
    /// True for the current branch.
    pub current: bool,
}

/// The point at which two runs diverge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DifferenceView {
    /// When the runs diverge, in microseconds.
    pub at: u64,
    /// A sentence describing the difference.
    pub text: String,
}

/// An action that was performed, or attempted, in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PastActionView {
    /// The action's time.
    pub at: u64,
    /// The position after the action.
    pub position: u32,
    /// The action as a scenario line.
    pub text: String,
    /// Why the action was refused; empty if it succeeded.
    pub refused: String,
    /// What kind of action it is.
    pub info: ActionInfo,
}

/// An operation, drawn as a bar on its client's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// The client's number.
    pub client: u8,
    /// The start and end on the timeline's scale. A pending operation has no end.
    pub stretch: (u64, Option<u64>),
    /// The operation.
    pub op: OpView,
}

/// A section of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The lanes, messages and marks, as rows of numbers.
    pub window: Window,
    /// How far the run has been computed.
    pub known: u64,
    /// Every client's operations.
    pub ops: Vec<Bar>,
    /// The actions performed in this section.
    pub actions: Vec<PastActionView>,
}

/// A link's settings. Times are in microseconds, and probabilities in parts per million.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "LinkSettings"))]
pub struct NetworkView {
    /// The minimum latency.
    pub least: u64,
    /// The maximum latency.
    pub most: u64,
    /// The maximum extra delay.
    pub jitter: u64,
    /// The probability that a message is lost.
    pub loss: u32,
    /// The probability that a message is duplicated.
    pub duplicate: u32,
    /// The probability that a message is held back, so that later ones overtake it.
    pub reorder: u32,
}

/// The point at which a link opens.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OpenAt {
    /// The position.
    pub position: u32,
    /// The time.
    pub at: u64,
}
