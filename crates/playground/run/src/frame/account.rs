//! The account of a request, as a client's card shows it.

use serde::Serialize;

/// Why an operation got no result, or a stale one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct AccountView {
    /// One or two sentences.
    pub text: String,
    /// The gist in a word or two, such as `slow disk`. Empty if nothing was at fault.
    pub label: &'static str,
    /// True for a read that missed a write which had been acknowledged before it began.
    pub is_stale: bool,
    /// The faults that held the operation up, starting with the worst.
    pub faults: Vec<HoldupView>,
}

/// A fault that held an operation up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HoldupView {
    /// What was wrong.
    pub kind: FaultKind,
    /// The position just after the action that caused it, or 1 if it's one of the run's settings.
    pub position: u32,
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    /// A server was down.
    Down,
    /// A server was paused.
    Paused,
    /// A server's disk completed no writes.
    HungDisk,
    /// A server's disk was slow.
    SlowDisk,
    /// A link was cut.
    Cut,
    /// A link was slower than by default.
    SlowLink,
    /// A link lost messages at random.
    LossyLink,
    /// Messages were held back.
    Held,
    /// An action delayed a message.
    Delayed,
    /// An action dropped a message.
    Dropped,
}
