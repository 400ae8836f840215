//! Remembers which disk caused a violation. Finding out takes several replays, and every later frame needs to know.

use protocol::NodeId;
use std::cell::Cell;

/// A disk that was erased or damaged.
#[derive(Clone, Copy)]
pub(crate) struct FailedDisk {
    pub(crate) node: NodeId,
    pub(crate) is_erased: bool,
}

/// Identifies a violation on any branch: by the run's fingerprint just after it, and the invariant's key.
type ViolationKey = (u64, &'static str);

/// The disk that is to blame for the violation that was last asked about, if any.
#[derive(Default)]
pub(crate) struct Blame(Cell<Option<(ViolationKey, Option<FailedDisk>)>>);

impl Blame {
    pub(crate) fn of(
        &self,
        violation: ViolationKey,
        find: impl FnOnce() -> Option<FailedDisk>,
    ) -> Option<FailedDisk> {
        let known = self.0.get().filter(|(key, _)| *key == violation);
        let disk = known.map_or_else(find, |(_, disk)| disk);
        self.0.set(Some((violation, disk)));
        disk
    }
}
