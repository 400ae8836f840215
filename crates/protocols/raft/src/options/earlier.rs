//! Behaviour from earlier engine versions. A link records the version that created it, and must replay
//! exactly as it did then.

/// One flag for each old behaviour. They are all false in a new run.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Earlier {
    /// A new term and its vote are saved in separate writes, as are deleting conflicting entries and
    /// appending their replacements.
    pub(crate) writes_twice: bool,
    /// A server refuses a pre-vote for the term that it is already in.
    pub(crate) refuses_own_term: bool,
    /// A retried command isn't appended again if an earlier leader left it in the log.
    pub(crate) keeps_old_copies: bool,
    /// Leaders reject stale leaders even when `refuse-stale-leaders` is off.
    pub(crate) leaders_refuse_stale: bool,
    /// A leader acts on replies from removed servers, and may transfer leadership to one.
    pub(crate) serves_removed: bool,
    /// A leader waits indefinitely for a new server to catch up.
    pub(crate) waits_for_joining: bool,
    /// The next membership change doesn't start until the leader's next step.
    pub(crate) delays_next_change: bool,
    /// Entries skipped because of `once-by-content` aren't reported.
    pub(crate) skips_silently: bool,
    /// A leader ignores every refusal of an acknowledged entry, so it never refills a wiped follower.
    pub(crate) leaves_wiped_empty: bool,
    /// A leader only goes back in a snapshot if the follower asks for its start.
    pub(crate) rewinds_only_to_start: bool,
    /// A follower with part of an earlier leader's snapshot ignores a shorter one from the current leader.
    pub(crate) keeps_abandoned_snapshot: bool,
    /// With `leader-stickiness own-timer`, a learner ignores candidates however long its leader has been gone.
    pub(crate) learners_wait_forever: bool,
}

impl Earlier {
    pub(crate) fn of(engine: u16) -> Earlier {
        let [first, second, third, fifth, sixth] = [1, 2, 3, 5, 6].map(|last| engine <= last);
        Earlier {
            writes_twice: first,
            refuses_own_term: first,
            keeps_old_copies: first,
            leaders_refuse_stale: first,
            serves_removed: second,
            waits_for_joining: second,
            delays_next_change: second,
            skips_silently: third,
            leaves_wiped_empty: fifth,
            rewinds_only_to_start: sixth,
            keeps_abandoned_snapshot: sixth,
            learners_wait_forever: sixth,
        }
    }
}
