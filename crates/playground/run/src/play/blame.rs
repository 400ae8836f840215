//! Remembers which disk failures caused a violation. Finding out takes several replays, and every later frame needs to know.

use std::cell::Cell;

/// Identifies a violation on any branch: by the run's fingerprint just after it, and the invariant's key.
type ViolationKey = (u64, &'static str);

/// The first event in which a disk failed that is to blame for the violation that was last asked about, if any.
#[derive(Default)]
pub(crate) struct Blame(Cell<Option<(ViolationKey, Option<u32>)>>);

impl Blame {
    pub(crate) fn of(&self, violation: ViolationKey, find: impl FnOnce() -> Option<u32>) -> Option<u32> {
        let known = self.0.get().filter(|(key, _)| *key == violation);
        let event = known.map_or_else(find, |(_, event)| event);
        self.0.set(Some((violation, event)));
        event
    }
}
