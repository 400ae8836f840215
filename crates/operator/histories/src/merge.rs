//! Merges the keys' orders into one that keeps each client's own order.
//!
//! Keys can normally be checked separately, but not if times are tied. Say that Ann writes x and then reads y, Ben writes y
//! and then reads x, and both writes end at the time that both reads begin. Either read may miss the other client's write,
//! but not both.
//!
//! Such a conflict shows up as a cycle of keys, in which the next operation on each waits for a later one on another. The
//! merge breaks a cycle by reordering a short stretch of one key. Deciding whether that is always possible is NP-complete
//! (Gibbons and Korach, *Testing Shared Memories*, 1997), so a failed merge doesn't prove a violation.

use crate::calls::{call_of, calls_of, own_ties};
use crate::linearize::{Attempt, KeyVerdict, attempt, value_after};
use crate::{Doubt, History, Request};
use check::history::{Call, Response};
use protocol::{Op, Reply};
use std::collections::BTreeSet;
use std::ops::Range;

/// How many operations to reorder on each side of a conflict. A wider margin is only tried if the narrower ones fail.
const MARGINS: [usize; 3] = [8, 64, 512];

/// The search steps allowed per operation in a stretch. Showing that a move is impossible can take far longer than finding
/// another.
const STEPS_PER_MOVE: u64 = 500;

/// How many repairs may undo earlier ones, which could otherwise go on forever.
const MAX_UNDOS: usize = 1_000;

/// An operation that took effect. Operations are numbered in order of invocation.
struct Operation<'a> {
    request: &'a Request,
    key: usize,
    /// Its index among its key's calls.
    call: usize,
}

struct Merge<'a> {
    history: &'a History,
    operations: Vec<Operation<'a>>,
    /// The clients' own ties, as `(later, earlier)`, and where each operation's ties start.
    ties: Vec<(usize, usize)>,
    first_ties: Vec<usize>,
    /// Each key's order, and how much of it has been merged.
    orders: Vec<Vec<usize>>,
    heads: Vec<usize>,
    is_merged: Vec<bool>,
    /// The pairs `(later, earlier)` that repairs have put in order.
    repaired: BTreeSet<(usize, usize)>,
    repairs: usize,
    undos: usize,
    steps: u64,
}

impl History {
    /// Adjusts the keys' orders so that they fit together. If that fails, it withdraws their verdicts and names the tie.
    pub(crate) fn merge_keys(&mut self) -> Option<Doubt> {
        let mut merge = Merge::of(self);
        let cycle = merge.run().err();
        let Merge { operations, orders, .. } = merge;

        if let Some(cycle) = cycle {
            let lines = cycle.iter().filter_map(|awaited| operations[*awaited].request.last_entry());
            let lines: BTreeSet<usize> = lines.map(|entry| self.line_of(entry)).collect();
            let why = format!(
                "it has the same time as line {}, and no order was found there that suits all keys and keeps each client's own order; use more precise times",
                lines.last()?
            );
            self.verdicts.fill(KeyVerdict::Unknown);
            return Some(Doubt { line: *lines.first()?, why });
        }

        let calls = |order: Vec<usize>| order.into_iter().map(|it| operations[it].call).collect();
        self.verdicts = orders.into_iter().map(calls).map(KeyVerdict::Linearizable).collect();
        None
    }
}

impl<'a> Merge<'a> {
    fn of(history: &'a History) -> Merge<'a> {
        let mut orders = Vec::new();
        let mut placed = Vec::new();
        for (key, verdict) in history.verdicts.iter().enumerate() {
            let requests: Vec<&Request> = history.requests(key).map(|(_, request)| request).collect();
            let order = verdict.order();
            orders.push(vec![0; order.len()]);
            for (position, &call) in order.iter().enumerate() {
                let request = requests[call];
                let invoked_at = (history.time_of(request.from), request.from);
                placed.push((invoked_at, position, Operation { request, key, call }));
            }
        }

        placed.sort_unstable_by_key(|(invoked_at, ..)| *invoked_at);
        for (number, (_, position, operation)) in placed.iter().enumerate() {
            orders[operation.key][*position] = number;
        }

        let operations: Vec<Operation> = placed.into_iter().map(|(.., operation)| operation).collect();
        let requests: Vec<&Request> = operations.iter().map(|operation| operation.request).collect();
        let ties = own_ties(&requests, |entry| history.time_of(entry));
        let mut first_ties = vec![ties.len(); operations.len()];
        for (position, (later, _)) in ties.iter().enumerate().rev() {
            first_ties[*later] = position;
        }

        Merge {
            history,
            first_ties,
            ties,
            heads: vec![0; orders.len()],
            orders,
            is_merged: vec![false; operations.len()],
            operations,
            repaired: BTreeSet::new(),
            repairs: 0,
            undos: 0,
            steps: history.budget,
        }
    }

    /// Merges all keys. Fails with the awaited operations of a cycle that it couldn't break.
    fn run(&mut self) -> Result<(), Vec<usize>> {
        loop {
            let repairs = self.repairs;
            for key in 0..self.orders.len() {
                while let Some(&next) = self.orders[key].get(self.heads[key]) {
                    self.merge_up_to(next).or_else(|cycle| self.repair(&cycle).ok_or(cycle))?;
                }
            }

            // A repair may move operations that were already merged, so only a pass without any counts.
            if self.repairs == repairs {
                return Ok(());
            }
            self.heads.fill(0);
            self.is_merged.fill(false);
        }
    }

    /// Merges an operation and all that must precede it. Fails with the awaited operations of a cycle, one for each key.
    fn merge_up_to(&mut self, goal: usize) -> Result<(), Vec<usize>> {
        let mut awaited = vec![goal];
        while let Some(&last) = awaited.last() {
            if self.is_merged[last] {
                awaited.pop();
                continue;
            }

            let key = self.operations[last].key;
            let next = self.orders[key][self.heads[key]];
            let mut ties = self.ties[self.first_ties[next]..].iter().take_while(|(later, _)| *later == next);
            let Some(&(_, earlier)) = ties.find(|(_, earlier)| !self.is_merged[*earlier]) else {
                self.is_merged[next] = true;
                self.heads[key] += 1;
                continue;
            };

            let has_same_key = |other: &usize| self.operations[*other].key == self.operations[earlier].key;
            let start = awaited.iter().position(has_same_key);
            awaited.push(earlier);
            if let Some(start) = start {
                return Err(awaited.split_off(start + 1));
            }
        }
        Ok(())
    }

    /// Breaks a cycle by moving one of its awaited operations before the next operation on that key.
    fn repair(&mut self, cycle: &[usize]) -> Option<()> {
        self.repairs += 1;
        let mut cycle = cycle.to_vec();
        if self.move_any(&cycle, false) {
            return Some(());
        }

        // An earlier repair may have chosen the wrong key. Starting with another key each time keeps the same two repairs
        // from undoing each other.
        self.undos += 1;
        let start = self.undos.count_ones() as usize % cycle.len();
        cycle.rotate_left(start);
        (self.undos <= MAX_UNDOS && self.move_any(&cycle, true)).then_some(())
    }

    fn move_any(&mut self, cycle: &[usize], may_undo: bool) -> bool {
        let mut moves =
            MARGINS.iter().flat_map(|margin| cycle.iter().map(move |awaited| (*awaited, *margin)));
        moves.any(|(awaited, margin)| self.move_forward(awaited, margin, may_undo).is_some())
    }

    /// Reorders a stretch of a key so that `awaited` precedes the next operation to be merged, if that is possible.
    fn move_forward(&mut self, awaited: usize, margin: usize, may_undo: bool) -> Option<()> {
        let key = self.operations[awaited].key;
        let (order, head) = (&self.orders[key], self.heads[key]);
        let distance = order[head..].iter().position(|it| *it == awaited).filter(|distance| *distance > 0)?;
        let stretch = head.saturating_sub(margin)..order.len().min(head + distance + 1 + margin);

        let old = order[stretch.clone()].iter();
        let earlier: Vec<_> =
            old.flat_map(|it| self.repaired.range((*it, 0)..(it + 1, 0))).copied().collect();
        let pair = (order[head], awaited);
        let kept = if may_undo { &[][..] } else { &earlier };
        let new = self.reorder(key, stretch.clone(), &[kept, &[pair]].concat())?;

        let position = |operation: usize| new.iter().position(|it| *it == operation);
        for (later, earlier) in
            earlier.into_iter().filter(|(later, earlier)| position(*later) < position(*earlier))
        {
            self.repaired.remove(&(later, earlier));
        }
        self.repaired.insert(pair);
        self.heads[key] = stretch.start;
        for operation in self.orders[key].splice(stretch, new) {
            self.is_merged[operation] = false;
        }
        Some(())
    }

    /// Returns an order of a stretch that also keeps the pairs `(later, earlier)`, and fits between the rest of the key.
    fn reorder(&mut self, key: usize, stretch: Range<usize>, pairs: &[(usize, usize)]) -> Option<Vec<usize>> {
        let (history, order) = (self.history, &self.orders[key]);
        let time_of = |entry| history.time_of(entry);
        let request = |operation: &usize| self.operations[*operation].request;
        let call = |operation: &usize| call_of(request(operation), time_of);

        let last_set = order[..stretch.start].iter().rposition(|it| matches!(request(it).op, Op::Set { .. }));
        let last_set = last_set.unwrap_or(0);
        self.steps = self.steps.checked_sub((stretch.end - last_set) as u64)?;
        let first = value_after(
            history.initial_values[key].as_ref(),
            order[last_set..stretch.start].iter().map(call),
        );

        let mut sorted = order[stretch.clone()].to_vec();
        sorted.sort_unstable();
        let mut calls = calls_of(&Vec::from_iter(sorted.iter().map(request)), time_of);
        let position = |operation: &usize| sorted.binary_search(operation).ok();
        for (later, earlier) in
            pairs.iter().filter_map(|(later, earlier)| position(later).zip(position(earlier)))
        {
            calls[later].after.push(earlier);
        }

        // A final read makes sure that the operations after the stretch still find the same value.
        if stretch.end < order.len() {
            let last = Reply::Value(value_after(first.as_ref(), order[stretch].iter().map(call)));
            let read = Op::Get { key: history.keys[key].name.clone() };
            calls.push(Call::new(read, u64::MAX - 2, Some((u64::MAX - 1, Response::Reply(last)))));
        }

        let allowed = self.steps.min(STEPS_PER_MOVE * calls.len() as u64);
        let mut left = allowed;
        let outcome = attempt(first.as_ref(), &calls, &mut left);
        self.steps -= allowed - left;

        let Attempt::Linearizable(found) = outcome else { return None };
        Some(found.into_iter().filter_map(|call| sorted.get(call).copied()).collect())
    }
}
