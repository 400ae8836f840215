//! The part of a frame that reports on safety (the invariants) and liveness (progress).

use serde::Serialize;

/// An invariant violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Violation"))]
pub struct ViolationView {
    /// The invariant's key.
    pub key: &'static str,
    /// The invariant's name.
    pub name: &'static str,
    /// What the invariant states.
    pub words: &'static str,
    /// Where the invariant appears in the literature.
    pub source: &'static str,
    /// How the invariant was violated.
    pub text: String,
    /// The position of the violation.
    pub position: u32,
    /// The time of the violation.
    pub at: u64,
    /// Two pieces of evidence that contradict each other.
    pub witnesses: [WitnessView; 2],
}

/// One of the two pieces of evidence for a violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Witness"))]
pub struct WitnessView {
    /// A description of the evidence.
    pub text: String,
    /// The server or client involved, if there is only one.
    pub place: Option<String>,
    /// The position of the event that provides the evidence, if a single event does.
    pub position: Option<u32>,
    /// The time of that event.
    pub at: Option<u64>,
    /// The term, ballot or epoch involved, such as `term 3`.
    pub era: Option<String>,
    /// The command involved.
    pub command: Option<String>,
}

/// A violation, described from the point of view of the cluster's users.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Harm"))]
#[serde(rename_all = "camelCase")]
pub struct ImpactView {
    /// The impact, in one short sentence.
    pub harm: String,
    /// Where a committed write is now, if the impact only says what happened to it earlier. Otherwise empty.
    pub now: String,
    /// What clients have seen of it.
    pub clients: String,
    /// True once a client has received a reply that is false or has since become false.
    pub reaches_client: bool,
    /// The cause or the consequence of the violation.
    pub how: String,
    /// The name of the violated invariant.
    pub promise: &'static str,
    /// What that invariant guarantees.
    pub says: &'static str,
    /// The servers where the damage is visible.
    pub faults: Vec<Fault>,
    /// The replies that clients have received and that can't be correct.
    pub false_answers: Vec<OpName>,
    /// The write that is gone for good, such as `x=1`, if that is the impact. The fault is then at the leader, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub lost: Option<String>,
}

/// A server where a violation's damage is visible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Fault {
    /// The server's name.
    pub place: String,
    /// A few words on what is wrong with the server.
    pub text: String,
    /// True if the server is missing an entry.
    pub lacks: bool,
}

/// Identifies an operation by client and sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OpName {
    /// The client's name.
    pub client: String,
    /// The sequence number, starting at 1.
    pub seq: u32,
}

/// The moment at which something began, such as the first test of an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SinceView {
    /// The position of that moment.
    pub position: u32,
    /// The time of that moment.
    pub at: u64,
}

/// An invariant and whether it has held so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "PromiseView"))]
pub struct InvariantView {
    /// The invariant's key.
    pub key: &'static str,
    /// The invariant's name.
    pub name: &'static str,
    /// What the invariant states.
    pub words: &'static str,
    /// Where the invariant appears in the literature.
    pub source: &'static str,
    /// True if the invariant has held so far.
    pub holds: bool,
    /// When the invariant was first tested. Absent if nothing that could violate it has happened yet.
    pub since: Option<SinceView>,
    /// If the check was inconclusive, the reason.
    pub doubt: Option<String>,
}

/// The results of the invariant checks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Checks {
    /// The number of invariants that hold.
    pub holds: usize,
    /// The number of inconclusive checks. Omitted from the JSON if zero.
    #[serde(skip_serializing_if = "is_none")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<usize>"))]
    pub unjudged: usize,
    /// The total number of invariants.
    pub of: usize,
    /// The violations, starting with those that a client would notice most or, for a program, with the earliest.
    pub broken: Vec<ViolationView>,
    /// All invariants.
    pub promises: Vec<InvariantView>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes the field by reference")]
fn is_none(count: &usize) -> bool {
    *count == 0
}

/// A period in which the cluster made no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Stall"))]
pub struct StallView {
    /// The position at which the stall began.
    pub position: u32,
    /// When the stall began, in microseconds.
    pub at: u64,
    /// How long the stall lasted, in microseconds.
    pub time: u64,
    /// The number of events during the stall.
    pub events: u32,
}

/// Whether the cluster can make progress, and whether it is making any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Meter"))]
pub struct MeterView {
    /// True if enough servers to make progress are up and connected.
    pub connected: bool,
    /// A sentence on which servers are connected.
    pub who: String,
    /// A sentence on what the cluster is expected to do next.
    pub wanted: String,
    /// When the current stall began, if there is one. This isn't a duration, because a frame must not change
    /// when only the clock advances.
    pub since: Option<SinceView>,
    /// The longest stall that has ended.
    pub longest: Option<StallView>,
    /// Present if the current stall has lasted long enough to count as stuck.
    pub stuck: Option<StuckView>,
}

/// A cluster that could make progress but hasn't for a long time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StuckView {
    /// When the stall began.
    pub since: u64,
    /// Why progress should be possible, such as `n1, n2 and n3 are connected`.
    pub although: String,
}
