//! Turns operations into the calls that the checker takes.
//!
//! Operations with equal times are concurrent, except that a client's own operations keep their order. No choice of
//! times can express both, so a call also lists the calls that it comes after.

use crate::{End, History, Request};
use check::history::Call;
use std::collections::BTreeMap;

/// The calls on a key that may have taken effect.
pub(crate) struct Calls {
    /// The index of each call among its key's operations.
    pub(crate) indexes: Vec<usize>,
    pub(crate) calls: Vec<Call>,
}

impl History {
    /// Returns the calls to check for a key.
    pub(crate) fn calls(&self, key: usize) -> Calls {
        let time_of = |entry| self.time_of(entry);
        if !self.order.has_ties {
            let (indexes, calls) =
                self.requests(key).map(|(index, it)| (index, call_of(it, time_of))).unzip();
            return Calls { indexes, calls };
        }

        let (indexes, requests): (_, Vec<_>) = self.requests(key).unzip();
        Calls { indexes, calls: calls_of(&requests, time_of) }
    }

    /// Returns the operation for each of a key's calls, and its index. A failed operation has no call.
    pub(crate) fn requests(&self, key: usize) -> impl Iterator<Item = (usize, &Request)> {
        self.keys[key]
            .operations
            .iter()
            .enumerate()
            .filter(|(_, request)| !matches!(request.end, End::Failed(_)))
    }
}

/// Returns the calls for operations that are sorted by invocation.
pub(crate) fn calls_of(requests: &[&Request], time_of: impl Fn(u32) -> u64) -> Vec<Call> {
    let mut calls: Vec<Call> = requests.iter().map(|request| call_of(request, &time_of)).collect();
    for (later, earlier) in own_ties(requests, time_of) {
        calls[later].after.push(earlier);
    }
    calls
}

/// Returns an operation's call. Invocations sort before responses with the same time, which makes them concurrent.
pub(crate) fn call_of(request: &Request, time_of: impl Fn(u32) -> u64) -> Call {
    let response = request.answer().map(|(entry, response)| (time_of(entry) * 2 + 1, response.clone()));
    Call::new(request.op.clone(), time_of(request.from) * 2, response)
}

/// Returns the pairs `(later, earlier)` in which a client invoked an operation at the time that its previous one
/// succeeded, in ascending order. Each client's operations must be sorted by invocation.
pub(crate) fn own_ties(requests: &[&Request], time_of: impl Fn(u32) -> u64) -> Vec<(usize, usize)> {
    let mut ties = Vec::new();
    // Each client's latest successful operations, with their last entries. A retry can overlap later operations, so there
    // may be several.
    let mut latest: BTreeMap<u32, Vec<(usize, u32)>> = BTreeMap::new();
    for (number, request) in requests.iter().enumerate() {
        let own = latest.entry(request.process).or_default();
        let has_ended = |(_, end): &&(usize, u32)| *end < request.from;
        let last_begun = own.iter().filter(has_ended).map(|(earlier, _)| requests[*earlier].from).max();
        own.retain(|(_, end)| Some(*end) > last_begun);

        let tied = own.iter().filter(has_ended).filter(|(_, end)| time_of(*end) == time_of(request.from));
        ties.extend(tied.map(|(earlier, _)| (number, *earlier)));
        own.extend(request.answer().map(|(end, _)| (number, end)));
    }
    ties
}
