//! A linearizability checker for key-value histories.
//!
//! A history is linearizable if its operations can be put in a single order that explains every response,
//! with each operation taking effect between its invocation and its response.
//!
//! Each operation accesses one key, and a history is linearizable if and only if the history of every key is
//! (Herlihy and Wing 1990), so [`check_linearizable`] checks one key at a time. It uses the search of Wing
//! and Gong (1993) with the memoization of Lowe (2017), which visits each combination of linearized
//! operations and current value only once. The search can still take exponential time, so it has a step
//! budget and may return [`Verdict::Unknown`]. A caller that uses [`Call::after`] must itself check that the keys'
//! orders fit together.
//!
//! Histories may come from any key-value store, so the length of a value isn't limited.
//!
//! An operation without a response is *open*: it may take effect at any time after its invocation, or never.
//! An operation that is known to have failed had no effect and should be left out of the history.

mod marks;
mod order;
mod search;
mod values;
mod wanted;
mod witness;

pub use search::{check_linearizable, check_linearizable_within};
pub(crate) use witness::is_witness;

use protocol::{Op, Reply};
use std::sync::Arc;

/// The default search budget in steps, shared by all keys.
pub const BUDGET: u64 = 10_000_000;

/// The response that a client received.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    /// An exact reply.
    Reply(Reply),
    /// A compare-and-swap failed, without saying what value it found.
    Differs,
    /// The operation was invalid for the current value, without saying why.
    Invalid,
    /// An empty string, which some stores also return for a missing key.
    Blank,
}

impl Response {
    /// Whether this response is consistent with the store's reply.
    pub fn agrees(&self, reply: &Reply) -> bool {
        match self {
            Response::Reply(response) => response == reply,
            Response::Differs => matches!(reply, Reply::Differs(_)),
            Response::Invalid => matches!(reply, Reply::Invalid(_)),
            Response::Blank => {
                matches!(reply, Reply::Value(value) if value.as_ref().is_none_or(|text| text.is_empty()))
            }
        }
    }
}

/// A client operation on the key being checked.
#[derive(Clone, Debug, Hash)]
pub struct Call {
    /// The operation.
    pub op: Op,
    /// The invocation time, on any scale that orders all invocations and responses.
    pub from: u64,
    /// The response and its time, or `None` if the call is open.
    pub response: Option<(u64, Response)>,
    /// The indices of the calls that must take effect before this one can, although their times don't show it.
    pub after: Vec<usize>,
}

impl Call {
    /// Creates a call that is only ordered by its times.
    pub fn new(op: Op, from: u64, response: Option<(u64, Response)>) -> Call {
        Call { op, from, response, after: Vec::new() }
    }

    /// Whether the call leaves the value unchanged, whatever that value is.
    fn only_reads(&self) -> bool {
        let refused = |response: &Response| {
            matches!(
                response,
                Response::Differs
                    | Response::Invalid
                    | Response::Reply(Reply::Differs(_) | Reply::Invalid(_))
            )
        };
        matches!(self.op, Op::Get { .. } | Op::Sync { .. })
            || self.response.as_ref().is_some_and(|(_, response)| refused(response))
    }
}

/// The longest valid partial order that the search found, and the reason why it can't be extended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partial {
    /// The linearized operations in order, as indices into the calls.
    pub order: Vec<usize>,
    /// The value after those operations.
    pub value: Option<Arc<str>>,
    /// The operation that can't be postponed any longer but doesn't fit.
    pub stuck: usize,
}

/// Whether a history is linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history is linearizable in this order. Open operations that aren't listed never took effect.
    Linearizable(Vec<usize>),
    /// The history isn't linearizable. Contains the longest valid partial order found.
    Not(Partial),
    /// The search ran out of steps.
    Unknown,
}
