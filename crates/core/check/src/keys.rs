//! Follows each key through the replay of the log, so that checking a reply doesn't revisit the key's history.
//!
//! The writes in log order, with each read at the earliest state that fits, are a linearization as long as no
//! reply contradicts them. Each reply extends that order by one operation, as `history/witness.rs` does for
//! a whole history at once.

use crate::clients::{CommandId, Invocation, Request};
use protocol::{Index, Reply};
use sim::{AppendOnlyList, Outcome};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The record of every key that has been used. Clones are copy-on-write.
#[derive(Clone, Debug, Default)]
pub(crate) struct Keys(Arc<BTreeMap<Arc<str>, Arc<KeyRecord>>>);

impl Keys {
    pub(crate) fn record(&mut self, key: &Arc<str>) -> &mut KeyRecord {
        Arc::make_mut(Arc::make_mut(&mut self.0).entry(key.clone()).or_default())
    }
}

impl std::ops::Index<&Arc<str>> for Keys {
    type Output = KeyRecord;
    fn index(&self, key: &Arc<str>) -> &KeyRecord {
        &self.0[key]
    }
}

/// A value that a key had at some point in the log.
pub(crate) struct Version<'a> {
    pub(crate) value: Option<&'a Arc<str>>,
    /// The index at which the value was written.
    index: Index,
    /// The index and the command that overwrote the value, if any.
    pub(crate) end: Option<(Index, CommandId)>,
}

impl Version<'_> {
    /// Whether the key had this value in the state after `floor`, or in a later one.
    pub(crate) fn outlasts(&self, floor: Index) -> bool {
        self.end.is_none_or(|(end, _)| end > floor)
    }
}

/// What the log and the replies so far show about one key.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyRecord {
    /// Each value that the log stores, with the index and the command that wrote it.
    writes: AppendOnlyList<(Arc<str>, Index, CommandId)>,
    /// The highest index that any reply reflects.
    seen: Index,
    /// Whether the log order has failed to explain the history, so that only a search can decide it.
    pub(crate) contradicts_log: bool,
    /// The key's position in [`crate::clients::Clients::suspects`], if it's there.
    pub(crate) suspect: Option<usize>,
    /// The number of operations that were sent, and have neither had a result nor definitely failed.
    open: u32,
    /// The tick of the latest result.
    answered_at: u64,
}

impl KeyRecord {
    /// Iterates over the key's successive values, newest first. The last one is its initial absence.
    pub(crate) fn versions(&self) -> impl Iterator<Item = Version<'_>> {
        let mut end = None;
        self.writes.iter().rev().map(Some).chain([None]).map(move |write| {
            let (value, index) = write.map_or((None, 0), |(value, index, _)| (Some(value), *index));
            Version { value, index, end: std::mem::replace(&mut end, write.map(|(.., by)| (index, *by))) }
        })
    }

    /// Returns the earliest index, from `floor` on, after which the key has a value that `fits`.
    pub(crate) fn earliest(&self, floor: Index, fits: impl Fn(Option<&Arc<str>>) -> bool) -> Option<Index> {
        let candidates = self.versions().take_while(|version| version.outlasts(floor));
        candidates.filter(|version| fits(version.value)).last().map(|version| version.index.max(floor))
    }

    /// Records that an operation was sent, and returns the lowest index that its result may reflect.
    pub(crate) fn on_sent(&mut self) -> Index {
        self.open += 1;
        self.seen
    }

    /// Records that an operation takes effect at `index`, where the replay gives it the result `expected`.
    pub(crate) fn on_replayed(&mut self, request: &Request, index: Index, expected: &Reply) {
        let (reply, stored) = request.command.op().run(self.writes.last().map(|(value, ..)| value));
        if let Some(value) = stored {
            self.writes.push((value, index, CommandId::of(&request.command)));
        }

        let may_take_effect = request.invocation.is_some() && request.outcome != Outcome::Failed;
        self.contradicts_log |= !may_take_effect || reply != *expected;
    }

    /// Fits an operation's outcome into the log order. Returns true if the operation had a result and didn't
    /// overlap any other.
    pub(crate) fn on_concluded(&mut self, request: &Request, invocation: Invocation, tick: u64) -> bool {
        if request.outcome == Outcome::Failed {
            self.open -= 1;
            self.contradicts_log |= request.in_log.is_some();
        }
        let Outcome::Done(reply) = &request.outcome else { return false };

        let op = request.command.op();
        let index = if op.writes() {
            let agrees = request.in_log.as_ref().filter(|(_, expected)| expected == reply);
            agrees.map(|(index, _)| *index)
        } else {
            // The earliest state that fits leaves the most room for later operations.
            self.earliest(invocation.key_floor, |value| op.run(value).0 == *reply)
        };
        match index {
            Some(index) => self.seen = self.seen.max(index),
            None => self.contradicts_log = true,
        }

        self.open -= 1;
        let previous = std::mem::replace(&mut self.answered_at, tick);
        self.open == 0 && previous < invocation.tick
    }
}
