//! Rules for snapshots, and for the state that must survive when old slots are discarded.

use super::{LIVENESS, SAFETY};
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use protocol::{Grade, NodeId, Rule, RuleInfo, Shape, Verdict, Wording, rule};

/// Every server takes a snapshot after each slot.
const FREQUENT_SNAPSHOTS: (&str, i64) = ("snapshot-after", 1);

pub(super) const SNAPSHOT_ONLY_EXECUTED: RuleInfo = RuleInfo {
    key: "snapshot-only-executed",
    words: "A snapshot only covers slots that the server has executed.",
    source: "Paxos Made Moderately Complex §4.2; Paxos Made Live §5.5",
    when_off: "It covers everything the server has accepted, even in slots where another value may still be \
               chosen.",
    needs: "a snapshot",
    shape: Shape { options: &[FREQUENT_SNAPSHOTS], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct SnapshotOnlyExecuted {
        executed: Slot,
        last: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves a snapshot up to slot {executed} and drops those slots",
        refused: "{me}'s snapshot stops at slot {executed} because {me} hasn't executed the later slots yet",
        overridden: "{me} saves a snapshot up to slot {last}, even though the slots after {executed} may not \
                     be decided",
    };
);

pub(super) const SNAPSHOT_KEEPS_SESSIONS: RuleInfo = RuleInfo {
    key: "snapshot-keeps-sessions",
    words: "A snapshot records the last command executed for each client.",
    source: "Paxos Made Moderately Complex, replica (perform); Raft dissertation §5.1, §6.3",
    promise: "exactly-once",
    when_off: "A server that restores the snapshot executes a retried command a second time, because the \
               slot that recorded it is gone.",
    needs: "a snapshot and a client that retries a command",
    shape: Shape { options: &[FREQUENT_SNAPSHOTS], impatient_clients: true, crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct SnapshotKeepsSessions;

    const WORDING: Wording = Wording {
        held: "{me}'s snapshot records the last command executed for each client",
        overridden: "{me}'s snapshot doesn't record which commands have been executed",
        ..Wording::NONE
    };
);

pub(super) const PROMISE_OUTLIVES_SNAPSHOT: RuleInfo = RuleInfo {
    key: "promise-outlives-snapshot",
    words: "An acceptor keeps its promise when it drops old slots, because the promise covers later slots \
            too.",
    source: "Paxos Made Moderately Complex, invariant A1; Paxos Made Simple §2.5",
    promise: "promise-never-goes-back",
    when_off: "It forgets its promise and may accept a lower ballot, so an old leader and a new one can \
               decide the same slot.",
    needs: "a snapshot and a proposal that arrives late",
    shape: Shape { options: &[FREQUENT_SNAPSHOTS], late: &["Accept", "Prepare"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct PromiseOutlivesSnapshot {
        promised: Ballot,
        last_slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} drops the slots up to {last_slot} but keeps its promise for ballot {promised}",
        overridden: "{me} drops the slots up to {last_slot}, along with its promise for ballot {promised}",
        ..Wording::NONE
    };
);

pub(super) const REPORT_SNAPSHOT: RuleInfo = RuleInfo {
    key: "report-snapshot",
    words: "An acceptor that has dropped slots says so in its promise, because those slots are already \
            decided.",
    source: "Paxos Made Moderately Complex §4.2",
    when_off: "Those slots look free to a new leader, so it can decide them again with different values.",
    needs: "a snapshot and a new leader that has missed decisions",
    shape: Shape { options: &[FREQUENT_SNAPSHOTS], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct ReportSnapshot {
        leader: NodeId,
        last_slot: Slot,
        from_slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} has dropped slot {from_slot}, so its promise to {leader} includes a snapshot up to slot \
               {last_slot}",
        overridden: "{me} doesn't tell {leader} that slots {from_slot} to {last_slot} are decided, so they \
                     look empty",
        ..Wording::NONE
    };
);

pub(super) const KEEP_LATER_SLOTS: RuleInfo = RuleInfo {
    key: "keep-later-slots",
    words: "A server that installs another server's snapshot keeps what it accepted in later slots.",
    source: "Paxos Made Moderately Complex, invariant A3 and §4.2",
    when_off: "It forgets values that it may have helped to choose. Those slots look free to a new leader, \
               so it can decide them again.",
    needs: "a snapshot that arrives late",
    shape: Shape { servers: &[3], options: &[FREQUENT_SNAPSHOTS], late: &["Snapshot"], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct KeepLaterSlots {
        sender: NodeId,
        last_slot: Slot,
        /// The last accepted slot after the snapshot, or 0 if there is none.
        last_accepted: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} installs {sender}'s snapshot up to slot {last_slot} and keeps what it accepted after \
               that, up to slot {last_accepted}",
        overridden: "{me} installs {sender}'s snapshot up to slot {last_slot} and forgets what it accepted \
                     after that, up to slot {last_accepted}",
        ..Wording::NONE
    };

    fn verdict(self, is_on: bool) -> Option<Verdict> {
        Some(if is_on || self.last_accepted == 0 { Verdict::Held } else { Verdict::Overridden })
    }

    fn wording(self, _: NodeId) -> Wording {
        if self.last_accepted == 0 { NOTHING_LATER } else { Self::WORDING }
    }
);

/// The wording of [`KEEP_LATER_SLOTS`] when the server hasn't accepted anything in later slots.
const NOTHING_LATER: Wording = Wording {
    held: "{me} installs {sender}'s snapshot, which holds the result of every slot up to {last_slot}",
    ..KeepLaterSlots::WORDING
};

pub(super) const IGNORE_OLD_SNAPSHOTS: RuleInfo = RuleInfo {
    key: "ignore-old-snapshots",
    words: "A server ignores a snapshot that only covers slots it has already executed.",
    source: "Paxos Made Moderately Complex, invariants R2 and A3",
    when_off: "It goes back to the older state, and loses any slots it has dropped since then.",
    needs: "two snapshots, with the older one arriving late",
    shape: Shape { servers: &[3], options: &[FREQUENT_SNAPSHOTS], late: &["Snapshot"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct IgnoreOldSnapshots {
        sender: NodeId,
        last_slot: Slot,
        executed: Slot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} ignores {sender}'s snapshot up to slot {last_slot} because it has already executed \
                  every slot up to {executed}",
        overridden: "{me} goes back to {sender}'s snapshot up to slot {last_slot}, even though it has \
                     already executed every slot up to {executed}",
        ..Wording::NONE
    };
);

pub(super) const SEND_SNAPSHOT: RuleInfo = RuleInfo {
    key: "send-snapshot",
    words: "If a leader is asked for decisions that it has dropped, it sends its snapshot instead.",
    source: "Paxos Made Moderately Complex §4.2; Paxos Made Live §5.5",
    when_off: "The server that asked can never fill the gap, so it can't execute anything after it.",
    needs: "a snapshot and a server that has missed decisions",
    shape: Shape { options: &[FREQUENT_SNAPSHOTS], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct SendSnapshot {
        learner: NodeId,
        from_slot: Slot,
        last_slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} no longer has slot {from_slot}, which {learner} needs, so it sends its snapshot up to \
               slot {last_slot}",
        overridden: "{me} no longer has slot {from_slot}, which {learner} needs, but it doesn't send its \
                     snapshot",
        ..Wording::NONE
    };
);

pub(super) const ACCEPT_INSIDE_SNAPSHOT: RuleInfo = RuleInfo {
    key: "accept-inside-snapshot",
    words: "An acceptor acknowledges any proposal for a slot in its snapshot, because it must be the value \
            already chosen.",
    source: "Paxos Made Moderately Complex, invariant C2; Paxos Made Simple §2.2, P2b",
    when_off: "It doesn't answer, so a new leader that proposes old slots again may get stuck.",
    needs: "a snapshot and a new leader that has missed decisions",
    shape: Shape { options: &[FREQUENT_SNAPSHOTS], ..Shape::ANY },
    ..LIVENESS
};

rule!(
    struct AcceptInsideSnapshot {
        leader: NodeId,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} acknowledges {leader}'s proposal for slot {slot}, which is already in its snapshot",
        overridden: "{me} doesn't answer {leader}'s proposal for slot {slot}, which is already in its \
                     snapshot",
        ..Wording::NONE
    };
);
