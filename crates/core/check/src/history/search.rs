//! The backtracking search for a linearization.
//!
//! At each step, the candidates are the calls invoked before the earliest remaining response. The search
//! linearizes one whose response matches the current value, and backtracks when none does.

use super::marks::{Key, Marks};
use super::order::Order;
use super::values::Values;
use super::{Call, Partial, Verdict};
use std::collections::BTreeSet;
use std::sync::Arc;

struct Search<'a> {
    calls: &'a [Call],
    order: Order,
    /// The linearized calls in order, each with the id of the value before it.
    done: Vec<(usize, u32)>,
    marks: Marks,
    /// The calls that are listed in another call's `after`.
    awaited: Marks,
    /// The number of completed calls that haven't been linearized yet.
    missing: usize,
    value: u32,
    values: Values,
    visited: BTreeSet<(Key, u32)>,
    /// The longest order so far, the value after it, and the call that didn't fit.
    longest: Option<(Vec<usize>, u32, usize)>,
}

/// Checks the operations on one key whose initial value is `first`, using at most `budget` steps.
pub fn check_linearizable(first: Option<Arc<str>>, calls: &[Call], mut budget: u64) -> Verdict {
    check_linearizable_within(first, calls, &mut budget)
}

/// Like [`check_linearizable`], but deducts the steps from a budget that several searches can share.
pub fn check_linearizable_within(first: Option<Arc<str>>, calls: &[Call], budget: &mut u64) -> Verdict {
    let mut second_budget = *budget;
    let mut guided = Search::of(first.as_ref(), Values::of(calls), calls);
    let verdict = guided.run(budget);
    if !matches!(verdict, Verdict::Not(_)) || !guided.values.is_guided() {
        return verdict;
    }

    // The search was guided by the reads, but one of them may be the faulty operation. An unguided search can
    // find a longer partial order for the report, even if it doesn't finish.
    let mut plain = Search::of(first.as_ref(), Values::of(calls).unguided(), calls);
    match plain.run(&mut second_budget) {
        Verdict::Not(partial) => Verdict::Not(partial),
        _ => plain.longest.take().map_or(verdict, |longest| plain.not_linearizable(longest)),
    }
}

impl<'a> Search<'a> {
    fn of(first: Option<&Arc<str>>, mut values: Values, calls: &'a [Call]) -> Search<'a> {
        let mut awaited = Marks::below(calls.len());
        for earlier in calls.iter().flat_map(|call| &call.after) {
            awaited.insert(*earlier);
        }

        Search {
            calls,
            awaited,
            order: Order::of(calls),
            done: Vec::new(),
            marks: Marks::below(calls.len()),
            missing: calls.iter().filter(|call| call.response.is_some()).count(),
            value: values.intern(first),
            values,
            visited: BTreeSet::new(),
            longest: None,
        }
    }
}

impl Search<'_> {
    /// Runs the search. Reads are linearized as early as possible: they can't invalidate another call, so
    /// there is no need to try alternatives to them.
    fn run(&mut self, budget: &mut u64) -> Verdict {
        let mut slot = self.order.after(0);
        // The candidates are scanned twice: first for a read that fits, and then for a write.
        let mut reads = true;

        while *budget > 0 {
            *budget -= 1;
            if self.missing == 0 {
                return Verdict::Linearizable(self.done.iter().map(|(call, _)| *call).collect());
            }

            let boundary = self.order.boundary(slot);
            slot = if !boundary.is_response {
                if self.calls[boundary.call].only_reads() == reads && self.attempt(boundary.call) {
                    reads = true;
                    self.order.after(0)
                } else {
                    self.order.after(slot)
                }
            } else if reads {
                reads = false;
                self.order.after(0)
            } else {
                // We reached the response of a call that hasn't been linearized, so this is a dead end.
                self.note_dead_end(boundary.call);
                match self.undo() {
                    Some(invocation) => self.order.after(invocation),
                    None => {
                        return self
                            .longest
                            .take()
                            .map_or(Verdict::Unknown, |longest| self.not_linearizable(longest));
                    }
                }
            };
        }

        Verdict::Unknown
    }

    /// Linearizes a call next if that matches its response and leads to an unvisited state.
    fn attempt(&mut self, call: usize) -> bool {
        let request = &self.calls[call];
        if !request.after.iter().all(|earlier| self.marks.contains(*earlier)) {
            return false;
        }
        let Some(value) = self.values.after(call, request, self.value) else { return false };

        // An open call is only useful if another call waits for it, or needs the value that it changes to.
        let is_optional = request.response.is_none() && !self.awaited.contains(call);
        if is_optional && (value == self.value || !self.values.is_wanted(value)) {
            return false;
        }

        self.marks.insert(call);
        if !request.only_reads() && !self.visited.insert((self.marks.key(), value)) {
            self.marks.remove(call);
            return false;
        }

        self.done.push((call, self.value));
        self.value = value;
        self.missing -= usize::from(request.response.is_some());
        self.order.remove(call);
        true
    }

    /// Backtracks to just before the last call that wasn't a read, and returns its invocation node.
    fn undo(&mut self) -> Option<usize> {
        loop {
            let (call, value) = self.done.pop()?;
            self.marks.remove(call);
            self.value = value;
            self.missing += usize::from(self.calls[call].response.is_some());

            let invocation = self.order.reinsert(call);
            if !self.calls[call].only_reads() {
                return Some(invocation);
            }
        }
    }

    /// Records the current order if it is the longest so far. `stuck` is the call that didn't fit.
    fn note_dead_end(&mut self, stuck: usize) {
        if self.longest.as_ref().is_none_or(|(order, ..)| self.done.len() > order.len()) {
            let order = self.done.iter().map(|(call, _)| *call).collect();
            self.longest = Some((order, self.value, stuck));
        }
    }

    fn not_linearizable(&self, (order, value, stuck): (Vec<usize>, u32, usize)) -> Verdict {
        Verdict::Not(Partial { order, value: self.values.text(value), stuck })
    }
}
