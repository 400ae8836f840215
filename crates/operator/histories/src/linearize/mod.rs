//! Checks the operations on one key for linearizability. It avoids a search where possible, and otherwise
//! uses [`check::history`]. If the operations aren't linearizable, it finds the first response that
//! contradicts the earlier ones.

mod precedence;
#[cfg(test)]
mod tests;
mod unique;

pub(crate) use unique::{Conflict, found};

use crate::Judgement;
use check::history::{Call, Partial, Response, Verdict, check_linearizable_within};
use protocol::{Op, Reply};
use std::borrow::Borrow;
use std::sync::Arc;

/// The verdict for one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum KeyVerdict {
    /// Linearizable, with the calls in this order. Calls that aren't listed need not have taken effect.
    Linearizable(Vec<usize>),
    /// Not linearizable.
    Not(BadResponse),
    /// The search ran out of budget.
    Unknown,
}

impl KeyVerdict {
    pub(crate) fn judgement(&self) -> Judgement {
        match self {
            KeyVerdict::Linearizable(_) => Judgement::Linearizable,
            KeyVerdict::Not(_) => Judgement::NotLinearizable,
            KeyVerdict::Unknown => Judgement::Unknown,
        }
    }

    /// Returns the order of all calls, or else that of the responses before the bad one.
    pub(crate) fn order(&self) -> &[usize] {
        match self {
            KeyVerdict::Linearizable(order) | KeyVerdict::Not(BadResponse { order, .. }) => order,
            KeyVerdict::Unknown => &[],
        }
    }

    /// Returns the first response that can't be linearized, if any.
    pub(crate) fn bad_response(&self) -> Option<&BadResponse> {
        if let KeyVerdict::Not(bad_response) = self { Some(bad_response) } else { None }
    }
}

/// A response that can't be linearized.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BadResponse {
    /// The index of the call.
    pub(crate) call: usize,
    /// A linearization of the earlier responses. `value` is the key's value at the end of it.
    pub(crate) order: Vec<usize>,
    pub(crate) value: Option<Arc<str>>,
    /// The cause, if it has a simple explanation.
    pub(crate) conflict: Option<Conflict>,
}

/// Checks a key's calls within a budget of `steps`. They must be sorted by invocation time, starting at 1 or
/// later.
pub(crate) fn check_calls(first: Option<&Arc<str>>, calls: &[Call], steps: u64) -> KeyVerdict {
    let mut steps_left = steps;
    let (mut conflict, mut partial) = match attempt(first, calls, &mut steps_left) {
        Attempt::Linearizable(order) => return KeyVerdict::Linearizable(order),
        Attempt::Unknown => return KeyVerdict::Unknown,
        Attempt::Not(conflict, partial) => (conflict, partial),
    };

    let answered = |(number, call): (usize, &Call)| call.response.as_ref().map(|(at, _)| (*at, number));
    let mut answers: Vec<(u64, usize)> = calls.iter().enumerate().filter_map(answered).collect();
    answers.sort_unstable();
    // Bisect for the first bad response: the first `good` responses are linearizable, and the first `bad`
    // aren't.
    let mut good = 0;
    let mut order = Some(Vec::new());
    let mut bad = answers.len();
    // A stale response is often the only bad one, in which case two attempts are enough to confirm that it's the first.
    let suspect = answers
        .iter()
        .position(|(_, call)| matches!(conflict, Some(Conflict::Stale(late, _)) if late == *call));
    while bad - good > 1 {
        let guess = suspect.into_iter().flat_map(|it| [it, it + 1]).find(|it| (good + 1..bad).contains(it));
        let middle = guess.unwrap_or(good.midpoint(bad));
        match attempt(first, &history_until(calls, answers[middle - 1]), &mut steps_left) {
            Attempt::Linearizable(found) => (good, order) = (middle, Some(found)),
            Attempt::Unknown => (good, order) = (middle, None),
            Attempt::Not(why, until) => (bad, conflict, partial) = (middle, why, until),
        }
    }

    let (_, first_bad) = answers[bad - 1];
    let (call, order) = match (order, partial) {
        (None, Some(Partial { order, stuck, .. })) => (stuck, order),
        (order, _) => (first_bad, order.unwrap_or_default()),
    };

    let conflict = conflict.or_else(|| {
        unique::is_never_written(first.map(|first| &**first), calls, call).then_some(Conflict::NeverWritten)
    });
    let value = value_after(first, order.iter().map(|call| &calls[*call]));
    KeyVerdict::Not(BadResponse { call, order, value, conflict })
}

/// A verdict that doesn't say which response is to blame, which takes many attempts to find out.
pub(crate) enum Attempt {
    Linearizable(Vec<usize>),
    Unknown,
    /// Not linearizable. Holds the cause if it's a simple one, and the best partial order if there was a search.
    Not(Option<Conflict>, Option<Partial>),
}

pub(crate) fn attempt(first: Option<&Arc<str>>, calls: &[Call], steps_left: &mut u64) -> Attempt {
    match unique::order(first.map(|first| &**first), calls) {
        Some(Ok(order)) => Attempt::Linearizable(order),
        Some(Err(conflict)) => Attempt::Not(conflict, None),
        None => match check_linearizable_within(first.cloned(), calls, steps_left) {
            Verdict::Linearizable(order) => Attempt::Linearizable(order),
            Verdict::Unknown => Attempt::Unknown,
            Verdict::Not(partial) => Attempt::Not(None, Some(partial)),
        },
    }
}

/// Returns the history as it was known after the response to the call `last`, at time `end`. Responses with the same
/// time count one by one, in the order of their calls, so that the bad one can be told from the others. Pending calls
/// that were later rejected become reads, since they changed nothing.
fn history_until(calls: &[Call], (end, last): (u64, usize)) -> Vec<Call> {
    let begun = calls.iter().enumerate().take_while(|(_, call)| call.from < end);
    let known = |(number, call): (usize, &Call)| {
        let response = call.response.clone().filter(|(until, _)| (*until, number) <= (end, last));
        let op = if response.is_none() && is_refused(call) {
            Op::Get { key: call.op.key().clone() }
        } else {
            call.op.clone()
        };
        Call::new(op, call.from, response)
    };
    let mut known: Vec<Call> = begun.map(known).collect();

    // A pending read has no place in the order, so its successors wait for its predecessors instead.
    for call in 0..known.len() {
        let is_pending_read = |other: usize| known[other].response.is_none() && !known[other].op.writes();
        known[call].after = precedence::predecessors(calls, call, is_pending_read);
    }
    known
}

fn is_refused(call: &Call) -> bool {
    let reply = call.response.as_ref().map(|(_, response)| response);
    matches!(
        reply,
        Some(Response::Invalid | Response::Differs | Response::Reply(Reply::Invalid(_) | Reply::Differs(_)))
    )
}

/// Returns the key's value after applying the calls in the given order.
pub(crate) fn value_after(
    first: Option<&Arc<str>>,
    order: impl Iterator<Item: Borrow<Call>>,
) -> Option<Arc<str>> {
    let mut value = first.map(|first| first.to_string());
    for call in order {
        apply(&mut value, call.borrow());
    }
    value.map(Into::into)
}

/// Applies a call to a value. Returns true if the call wrote to it.
pub(crate) fn apply(value: &mut Option<String>, call: &Call) -> bool {
    if !call.op.writes() || is_refused(call) {
        return false;
    }

    if let Op::Append { value: tail, .. } = &call.op {
        // Append in place to avoid copying the whole value each time.
        value.get_or_insert_default().push_str(tail);
        return true;
    }

    let current: Option<Arc<str>> = value.as_deref().map(Into::into);
    let (_, stored) = call.op.run(current.as_ref());
    let wrote = stored.is_some();
    *value = stored.map(|stored| stored.to_string()).or(value.take());
    wrote
}
