//! Checks client results that the log alone doesn't explain.
//!
//! `clients.rs` compares each result with a replay of the log. A result that doesn't match, such as a read
//! served without a log entry, isn't necessarily wrong. This module decides whether it is stale and whether
//! the key's history is still linearizable.

use crate::checker::Checker;
use crate::clients::{CommandId, Invocation, Request};
use crate::history::{
    Call, Partial, Response, Verdict, check_linearizable, check_linearizable_within, is_witness,
};
use crate::invariant::Invariant;
use crate::violation::Witness;
use protocol::{Digest, Index, Op, Reply};
use sim::Outcome;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The maximum number of search steps after each reply.
const BUDGET: u64 = 20_000;

/// The longest history for which the log order is tried after each reply. Rechecking longer ones every time
/// would be quadratic, so they wait for [`Checker::resume_searches`].
const MAX_RECHECKED: usize = 1_000;

/// A key with a result that the log doesn't explain.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Suspect {
    pub(crate) key: Arc<str>,
    /// The tick from which the key's history is checked. No operation was in progress then, and the key held
    /// `value`.
    since: u64,
    value: Option<Arc<str>>,
    /// Whether the history has too much concurrency to be searched after each reply.
    pub(crate) given_up: bool,
}

impl Suspect {
    pub(crate) fn of(key: Arc<str>) -> Suspect {
        Suspect { key, since: 0, value: None, given_up: false }
    }
}

/// Caches the verdict and remaining budget of each long search, so that replaying a run doesn't repeat it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Searches(Arc<Mutex<BTreeMap<u64, (Verdict, u64)>>>);

impl Searches {
    /// Returns the cached verdict on a history, or searches for one within `budget`.
    fn verdict(&self, first: Option<Arc<str>>, calls: &[Call], budget: &mut u64) -> Verdict {
        let history = Digest::of((&first, calls, *budget));
        let cache = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((verdict, remaining)) = cache().get(&history) {
            *budget = *remaining;
            return verdict.clone();
        }

        let verdict = check_linearizable_within(first, calls, budget);
        cache().insert(history, (verdict.clone(), *budget));

        verdict
    }
}

impl Checker {
    /// Checks whether a read returned a value that some client already knew was overwritten when the read
    /// began.
    pub(crate) fn check_freshness(&mut self, request: &Request, invocation: Invocation) {
        let (Op::Get { key }, Outcome::Done(Reply::Value(value))) = (request.command.op(), &request.outcome)
        else {
            return;
        };
        if !self.invariant_keys.has(Invariant::NoStaleReads) {
            return;
        }

        // The read is only suspect if the newest version with its value had ended before the read began.
        let record = &self.clients.keys[key];
        let newest = record.versions().find(|version| version.value == value.as_ref());
        let old = newest.filter(|version| !version.outlasts(invocation.floor));
        let Some((index, by)) = old.and_then(|version| version.end) else { return };

        let new = record.versions().take_while(|version| version.outlasts(invocation.floor));
        if !self.may_result_from_open_writes(request, new.map(|version| version.value.cloned()).collect()) {
            self.report_stale_read(request, invocation, index, by);
        }
    }

    /// Whether writes that no server has applied yet could have turned one of `values` into the value that
    /// was read.
    fn may_result_from_open_writes(&self, read: &Request, values: Vec<Option<Arc<str>>>) -> bool {
        let (Outcome::Done(reply), op) = (&read.outcome, read.command.op()) else { return false };
        let open = |other: &Request| other.in_log.is_none() && other.command.op().writes();
        let writes = self.clients.on_key(op.key()).filter(|(other, _)| open(other));
        let mut calls: Vec<Call> =
            writes.map(|(other, _)| Call::new(other.command.op().clone(), 0, None)).collect();
        if calls.is_empty() {
            return false;
        }

        calls.push(Call::new(op.clone(), 0, Some((1, Response::Reply(reply.clone())))));
        let mut budget = BUDGET;
        values
            .into_iter()
            .any(|value| !matches!(check_linearizable_within(value, &calls, &mut budget), Verdict::Not(_)))
    }

    fn report_stale_read(&mut self, request: &Request, invocation: Invocation, index: Index, by: CommandId) {
        let node = self.clients.answered_by;
        self.violate(Invariant::NoStaleReads, node, node, |checker| {
            let op = request.command.op();
            let key = request.command.op().key();
            let index_text = checker.index_text(index);
            // The client that overwrote the value may not have had a reply. If so, cite a later operation
            // that did.
            let named = checker.clients.get(by).filter(|other| other.completion.is_some());
            let known = named.or_else(|| checker.clients.get(invocation.floor_of));
            let new = known
                .map_or_else(|| Witness::of(format!("{index_text} had overwritten it")), Request::witness);

            let old = match &request.outcome {
                Outcome::Done(Reply::Value(Some(value))) => format!("{value} for {op}, an old value"),
                _ => format!("that there is no {key}"),
            };
            let text = format!(
                "{} was told {old}, although a client already knew of the one at {index_text}",
                request.who()
            );
            (text, [new, request.witness()])
        });
    }

    /// Checks the history of the request's key, unless the log explains every result for that key.
    /// `is_alone` says that the request didn't overlap any other operation on the key.
    pub(crate) fn check_history(&mut self, request: &Request, explained: bool, is_alone: bool) {
        if !self.invariant_keys.has(Invariant::Linearizability) {
            return;
        }

        let key = request.command.op().key();
        if !explained {
            self.clients.suspect(key);
        }

        let record = &self.clients.keys[key];
        let Some(slot) = record.suspect else { return };
        let suspect = self.clients.suspects[slot].clone();
        if suspect.given_up
            || request.outcome == Outcome::Unknown
            || self.is_violated(Invariant::Linearizability)
        {
            return;
        }

        if self.tries_log_order && !record.contradicts_log {
            return self.discard_checked_history(slot, request, is_alone);
        }

        let (operations, calls) = self.history(&suspect);
        match check_linearizable(suspect.value.clone(), &calls, BUDGET) {
            Verdict::Linearizable(_) => self.discard_checked_history(slot, request, is_alone),
            Verdict::Unknown
                if calls.len() <= MAX_RECHECKED && self.log_order_fits(&suspect, &operations, &calls) =>
            {
                self.discard_checked_history(slot, request, is_alone);
            }
            Verdict::Unknown => Arc::make_mut(&mut self.clients.suspects)[slot].given_up = true,
            Verdict::Not(partial) => self.report_not_linearizable(request, &partial, &operations),
        }
    }

    /// Whether the writes in log order, with the reads fitted in between, explain a key's history.
    fn log_order_fits(
        &self,
        suspect: &Suspect,
        operations: &[(Request, Invocation)],
        calls: &[Call],
    ) -> bool {
        if !self.tries_log_order {
            return false;
        }

        let log_index = |call: &usize| {
            let (request, _) = &operations[*call];
            request.in_log.as_ref().map(|(index, _)| *index)
        };
        let is_applied_write = |call: &usize| calls[*call].op.writes() && log_index(call).is_some();
        let mut writes: Vec<usize> = (0..calls.len()).filter(is_applied_write).collect();
        protocol::sort_by_key(&mut writes, log_index);
        is_witness(suspect.value.clone(), calls, &writes)
    }

    /// Returns the operations on a key that need checking, in invocation order.
    fn history(&self, suspect: &Suspect) -> (Vec<(Request, Invocation)>, Vec<Call>) {
        let on_key =
            self.clients.on_key(&suspect.key).filter(|(_, invocation)| invocation.tick > suspect.since);
        let mut operations: Vec<(Request, Invocation)> =
            on_key.map(|(request, invocation)| (request.clone(), invocation)).collect();
        protocol::sort_by_key(&mut operations, |(_, invocation)| invocation.tick);
        let calls = operations.iter().map(|(request, invocation)| request.call(*invocation)).collect();
        (operations, calls)
    }

    /// Runs a longer search, of at most `budget` steps, for each key on which the short search gave up. Keys
    /// that are still undecided are reported by [`Checker::undecided_reason`]. Call this at the end of a run,
    /// and whenever something depends on the verdict.
    pub fn resume_searches(&mut self, budget: &mut u64) {
        for slot in 0..self.clients.suspects.len() {
            let suspect = self.clients.suspects[slot].clone();
            if !suspect.given_up || self.is_violated(Invariant::Linearizability) {
                continue;
            }

            let (operations, calls) = self.history(&suspect);
            if self.log_order_fits(&suspect, &operations, &calls) {
                Arc::make_mut(&mut self.clients.suspects)[slot].given_up = false;
                continue;
            }

            match self.clients.searches.verdict(suspect.value, &calls, budget) {
                Verdict::Linearizable(_) => {
                    Arc::make_mut(&mut self.clients.suspects)[slot].given_up = false;
                }
                Verdict::Unknown => {}
                Verdict::Not(partial) => {
                    let (stuck, _) = &operations[partial.stuck];
                    self.report_not_linearizable(stuck, &partial, &operations);
                }
            }
        }
    }

    /// Discards the history before `request` if it didn't overlap any other operation and its result reveals
    /// the key's value.
    fn discard_checked_history(&mut self, slot: usize, request: &Request, is_alone: bool) {
        if is_alone && let (Some((until, _)), Some(value)) = (request.completion, value_after(request)) {
            let suspect = &mut Arc::make_mut(&mut self.clients.suspects)[slot];
            (suspect.since, suspect.value) = (until, value);
        }
    }

    fn report_not_linearizable(
        &mut self,
        request: &Request,
        partial: &Partial,
        all: &[(Request, Invocation)],
    ) {
        let node = self.clients.answered_by;
        let op = request.command.op();
        let key = request.command.op().key();

        let is_same = |other: &&Request| other.command == request.command;
        let known = |slot: usize| all.get(slot).map(|(known, _)| known);
        let stuck = known(partial.stuck).filter(|other| !is_same(other));
        let wrote = |other: &&Request| other.command.op().writes();
        let done = partial.order.iter().rev().filter_map(|slot| known(*slot));
        let last = done.filter(|other| !is_same(other)).find(wrote);

        // The clearest evidence is an operation that is in the log although its client was told that it
        // failed.
        let denied = self.clients.failed_but_applied(key).filter(|other| !is_same(other));
        let failed =
            denied.map(|other| format!("{} was told that {} failed", other.who(), other.command.op()));
        let other = denied
            .or(stuck)
            .or(last)
            .map_or_else(|| Witness::of(format!("no other client had accessed {key}")), Request::witness);

        self.violate(Invariant::Linearizability, node, node, |_| {
            let answer = match &request.outcome {
                Outcome::Done(reply) => format!("was told \"{}\" for {op}", reply.in_prose()),
                _ => format!("was told that {op} failed"),
            };
            let text = failed.map_or_else(
                || {
                    let who = request.who();
                    format!(
                        "{who} {answer}, and no order of what clients asked of {key} explains all their answers"
                    )
                },
                |failed| format!("{} {answer}, although {failed}", request.who()),
            );
            (text, [other, request.witness()])
        });
    }
}

/// Returns the key's value after an operation, if the result reveals it.
fn value_after(request: &Request) -> Option<Option<Arc<str>>> {
    let Outcome::Done(reply) = &request.outcome else { return None };
    match (request.command.op(), reply) {
        (Op::Set { value, .. }, Reply::Stored) => Some(Some(value.clone())),
        (Op::Cas { new, .. }, Reply::Stored) => Some(Some(new.clone())),
        (_, Reply::Value(value) | Reply::Differs(value)) => Some(value.clone()),
        (_, Reply::Number(number)) => Some(Some(number.to_string().into())),
        _ => None,
    }
}
