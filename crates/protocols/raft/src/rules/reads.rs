//! Reads that bypass the log (Raft §8; dissertation §6.4).

use super::SAFETY;
use protocol::{ClientId, Enabler, Grade, NodeId, Rule, RuleInfo, Shape, Term, Wording, rule};

/// Runs with `reads read-index`.
const READ_INDEX: Shape = Shape { options: &[("reads", 1)], reads: true, ..Shape::ANY };
/// Runs with `reads lease`.
const LEASE: Shape =
    Shape { options: &[("reads", 2), ("leader-stickiness", 0), ("pre-vote", 0)], reads: true, ..Shape::ANY };

/// The settings `reads read-index` and `reads lease`.
const WITH_READ_INDEX: Enabler = Enabler { option: "reads", min: 1, max: 1 };
pub(super) const WITH_LEASES: Enabler = Enabler { option: "reads", min: 2, max: 2 };

pub(super) const CONFIRM_LEADERSHIP_BEFORE_READS: RuleInfo = RuleInfo {
    key: "confirm-leadership-before-reads",
    words: "A leader only answers a read once a majority has confirmed that it's still the leader.",
    source: "Raft (extended version) §8; dissertation §6.4",
    promise: "no-stale-reads",
    when_off: "It answers immediately, even though a newer leader may have committed a different value.",
    needs: "the `reads read-index` or `reads lease` option",
    enabled_by: &[WITH_READ_INDEX, WITH_LEASES],
    shape: READ_INDEX,
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct ConfirmLeadershipBeforeReads {
        client: ClientId,
    }

    const WORDING: Wording = Wording {
        held: "{me} checks that it's still the leader before answering {client}.",
        overridden: "{me} answers {client}'s read without checking that it's still the leader.",
        ..Wording::NONE
    };
);

rule!(
    /// A read that arrives while the leader holds a lease.
    struct ReadUnderLease {
        client: ClientId,
    }

    const WORDING: Wording = Wording {
        held: "{me} answers {client}'s read immediately because, by its own clock, its lease hasn't expired.",
        ..Wording::NONE
    };
);

pub(super) const COMMIT_BEFORE_READS: RuleInfo = RuleInfo {
    key: "commit-before-reads",
    words: "A new leader doesn't answer reads until it has committed an entry from its own term.",
    source: "Raft (extended version) §8; dissertation §6.4",
    promise: "no-stale-reads",
    when_off: "It answers before it knows which of its entries are committed, so it may miss the latest \
               writes.",
    needs: "the `reads read-index` or `reads lease` option",
    enabled_by: &[WITH_READ_INDEX, WITH_LEASES],
    shape: READ_INDEX,
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct CommitBeforeReads {
        client: ClientId,
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{client}'s read must wait until {me} commits an entry from its own term.",
        overridden: "{me} doesn't wait to commit an entry from term {term} before it handles {client}'s read.",
        ..Wording::NONE
    };
);

pub(super) const HEARTBEATS_AFTER_THE_READ: RuleInfo = RuleInfo {
    key: "heartbeats-after-the-read",
    words: "To confirm a read, a leader only counts replies to heartbeats that it sent after the read \
            arrived.",
    source: "dissertation §6.4",
    promise: "no-stale-reads",
    when_off: "It also counts replies to earlier heartbeats, even though another leader may have been \
               elected since then.",
    needs: "the `reads read-index` option",
    enabled_by: &[WITH_READ_INDEX, WITH_LEASES],
    shape: READ_INDEX,
    ..SAFETY
};

rule!(
    struct HeartbeatsAfterTheRead {
        client: ClientId,
    }

    const WORDING: Wording = Wording {
        held: "{me} sends new heartbeats for {client}'s read because older replies don't prove that it's \
               still the leader.",
        overridden: "{me} counts replies to heartbeats that it sent before {client}'s read arrived.",
        ..Wording::NONE
    };
);

pub(super) const NO_ELECTION_DURING_LEASE: RuleInfo = RuleInfo {
    key: "no-election-during-lease",
    words: "After hearing from a leader or restarting, a server won't help elect a new leader for an \
            election timeout.",
    source: "dissertation §6.4.1, §4.2.3",
    promise: "no-stale-reads",
    when_off: "It votes immediately, so a new leader can be elected while the old one is still answering \
               reads.",
    needs: "the `reads lease` option",
    enabled_by: &[WITH_LEASES],
    shape: LEASE,
    ..SAFETY
};

rule!(
    struct NoElectionDuringLease {
        candidate: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses to vote for {candidate} because a leader's lease may still be in force.",
        overridden: "{me} considers voting for {candidate}, even though a leader's lease may still be in \
                     force.",
        ..Wording::NONE
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.candidate == me { NO_ELECTION_OF_ITSELF } else { Self::WORDING }
    }
);

/// The wording of [`NO_ELECTION_DURING_LEASE`] when the server's own election timer has fired.
const NO_ELECTION_OF_ITSELF: Wording = Wording {
    refused: "{me} doesn't start an election, because a leader's lease may still be in force.",
    overridden: "{me} starts an election, even though a leader's lease may still be in force.",
    ..NoElectionDuringLease::WORDING
};

pub(super) const LEASE_FROM_SENDING: RuleInfo = RuleInfo {
    key: "lease-from-sending",
    words: "A leader's lease starts when it sends the heartbeats, not when the replies arrive.",
    source: "dissertation §6.4.1",
    promise: "no-stale-reads",
    when_off: "Slow replies make the lease last too long, so the leader may still be answering reads after \
               it has been replaced.",
    needs: "the `reads lease` option, with time passing",
    enabled_by: &[WITH_LEASES],
    shape: Shape { servers: &[3], late: &["AppendEntriesReply"], time_passes: true, ..LEASE },
    ..SAFETY
};

rule!(
    struct LeaseFromSending {
        age_ms: u64,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s lease started {age_ms} ms ago, when it sent the heartbeats.",
        overridden: "{me} starts its lease now, even though it sent the heartbeats {age_ms} ms ago.",
        ..Wording::NONE
    };
);

pub(super) const DROP_LEASE_BEFORE_TRANSFER: RuleInfo = RuleInfo {
    key: "drop-lease-before-transfer",
    words: "A leader gives up its lease before handing over to another server.",
    source: "dissertation §6.4.1",
    promise: "no-stale-reads",
    when_off: "It keeps answering reads on its own, even though its successor may already be the leader.",
    needs: "the `reads lease` option and a leadership transfer",
    enabled_by: &[WITH_LEASES],
    shape: Shape { transfers: true, ..LEASE },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct DropLeaseBeforeTransfer {
        successor: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} gives up its lease because {successor} may take over soon.",
        overridden: "{me} keeps its lease, even though {successor} may take over soon.",
        ..Wording::NONE
    };
);
