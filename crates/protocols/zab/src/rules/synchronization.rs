//! The rules for phase 2, in which the followers adopt the leader's history.

use super::{LIVENESS, SAFETY, SYNCHRONIZATION, logged, zab};
use crate::history::Zxid;
use protocol::{
    Check, Claim, Grade, Index, NodeId, PastAction, Rule, RuleId, RuleInfo, Shape, Term, Trust, Verdict,
    Wording, rule,
};

pub(super) const TRUNCATE_WHAT_THE_LEADER_LACKS: RuleInfo = RuleInfo {
    key: "truncate-what-the-leader-lacks",
    words: "A leader sends a follower the transactions that it's missing (DIFF). If the follower has any that the leader lacks or hasn't committed, it has to delete them first (TRUNC).",
    source: "Zab 1.0, phase 2; ZooKeeper, LearnerHandler.syncFollower; ZOOKEEPER-1154",
    promise: "agreement",
    when_off: "The follower keeps an earlier leader's abandoned proposals and delivers them, although they \
               were never committed.",
    needs: "A follower with a proposal that no later leader had.",
    shape: Shape { late: &["PROPOSAL"], crashes: true, ..Shape::ANY },
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct TruncateWhatTheLeaderLacks {
        follower: NodeId,
        theirs: Zxid,
        /// True if the leader has the transaction, but hasn't committed it.
        is_proposed: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} sends {follower} a TRUNC, because {follower} has reported {theirs}, which {me} does not \
               have.",
        overridden: "{me} sends {follower} only a DIFF, although {follower} has reported {theirs}, which \
                     {me} does not have.",
        ..Wording::NONE
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.is_proposed { TRUNCATE_WHAT_IS_NOT_COMMITTED } else { Self::WORDING }
    }
);

/// ZooKeeper's leader synchronizes followers to its committed history, and sends the rest as proposals after
/// NEWLEADER.
const TRUNCATE_WHAT_IS_NOT_COMMITTED: Wording = Wording {
    held: "{me} sends {follower} a TRUNC, because {follower} has reported {theirs}, which {me} has not \
           committed yet.",
    overridden: "{me} sends {follower} only a DIFF, although {follower} has reported {theirs}, which {me} \
                 has not committed.",
    ..TruncateWhatTheLeaderLacks::WORDING
};

pub(super) const HISTORY_BEFORE_EPOCH: RuleInfo = RuleInfo {
    key: "history-before-epoch",
    words: "A follower saves the leader's history on disk before it enters the leader's epoch.",
    source: "Zab 1.0, phase 2; ZOOKEEPER-4643, ZOOKEEPER-4785",
    promise: "leader-completeness",
    when_off: "It saves the epoch first. After a crash in between, that epoch can win it an election \
               although it lacks committed writes.",
    needs: "A slow disk, and a crash between two writes.",
    shape: Shape { slow_disk: true, crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct HistoryBeforeEpoch {
        epoch: Term,
        new: usize,
        deletes: bool,
        /// True if the leader's history differs from this server's.
        changes: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves the leader's history ({new} new) before it enters epoch {epoch}.",
        overridden: "{me} enters epoch {epoch} before it saves the leader's history ({new} new).",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        !self.changes
    }

    fn wording(self, _: NodeId) -> Wording {
        if self.deletes { DELETE_BEFORE_EPOCH } else { Self::WORDING }
    }

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        let plural = if self.new == 1 { "" } else { "s" };
        let deletion = if self.deletes { " after truncating" } else { "" };
        let test = format!("{} transaction{plural} to store{deletion}", self.new);
        Some(zab(SYNCHRONIZATION, rule).passed(test, "history first, then epoch"))
    }
);

/// The sentence for when synchronization includes a TRUNC.
const DELETE_BEFORE_EPOCH: Wording = Wording {
    held: "{me} truncates its log to match its leader's history before it enters epoch {epoch}.",
    overridden: "{me} enters epoch {epoch} before it truncates its log to match its leader's history.",
    ..HistoryBeforeEpoch::WORDING
};

pub(super) const ACK_NEWLEADER_WHEN_DURABLE: RuleInfo = RuleInfo {
    key: "ack-newleader-when-durable",
    words: "A follower acknowledges NEWLEADER only when the history and the epoch are on its disk.",
    source: "Zab 1.0, phase 2; ZOOKEEPER-3911, ZOOKEEPER-4646",
    promise: "persist-before-send",
    when_off: "It acknowledges immediately, so the leader commits a history that may be on too few disks. A \
               crash can then lose committed writes.",
    needs: "A slow disk.",
    shape: Shape { slow_disk: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct AckNewleaderWhenDurable {
        leader: NodeId,
        epoch: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves {leader}'s history on disk before it acknowledges NEWLEADER for epoch {epoch}.",
        overridden: "{me} acknowledges {leader}'s NEWLEADER of epoch {epoch} without waiting for its disk.",
        ..Wording::NONE
    };
);

pub(super) const NEWLEADER_QUORUM_FIRST: RuleInfo = RuleInfo {
    key: "newleader-quorum-first",
    words: "A leader commits its initial history and serves clients only when a quorum has acknowledged NEWLEADER.",
    source: "Zab 1.0, phase 2; Zab paper, phase 2",
    promise: "leader-completeness",
    when_off: "It commits inherited proposals that only it may have. Clients can read them, and the next \
               leader can still discard them.",
    shape: Shape { late: &["NEWLEADER"], crashes: true, ..Shape::ANY },
    held_grade: Grade::Turning,
    refused_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct NewleaderQuorumFirst {
        have: usize,
        servers: usize,
        epoch: Term,
        /// The last index of the epoch's initial history.
        initial: Index,
        trust: Trust,
    }

    const WORDING: Wording = Wording {
        held: "{me} leads epoch {epoch}, because {have} of {servers} servers have acknowledged its history.",
        refused: "{me} sends its history to each follower, and won't serve clients until a quorum has it.",
        overridden: "{me} serves clients in epoch {epoch}, although no follower has acknowledged its history \
                     yet.",
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.trust == Trust::Counted { LEAD_ON_A_COUNT } else { Self::WORDING }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        logged(self.have, self.initial, self.trust)
    }
);

/// A more cautious wording, for when a rule that is off means that the leader's count may be wrong.
const LEAD_ON_A_COUNT: Wording = Wording {
    held: "{me} leads epoch {epoch}, because it counts acknowledgements from {have} of {servers} servers.",
    ..NewleaderQuorumFirst::WORDING
};

pub(super) const PROPOSE_TO_ALL_THAT_SYNCHRONIZE: RuleInfo = RuleInfo {
    key: "propose-to-all-that-synchronize",
    words: "A leader sends its proposals to every follower that it has sent NEWLEADER, even before the follower \
            acknowledges it.",
    source: "Zab 1.0, phase 2; Zab.tla, issue 1",
    promise: "total-order",
    when_off: "The follower misses whatever is proposed before its acknowledgement arrives, which leaves a \
               gap in its history.",
    needs: "A proposal while a follower synchronizes.",
    shape: Shape { late: &["ACK"], crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct ProposeToAllThatSynchronize {
        follower: NodeId,
        zxid: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{me} sends {zxid} to {follower} too, although {follower} has not acknowledged NEWLEADER yet.",
        overridden: "{me} does not send {zxid} to {follower}, because {follower} has not acknowledged \
                     NEWLEADER yet.",
        ..Wording::NONE
    };
);

pub(super) const UPTODATE_TELLS_ALL_COMMITTED: RuleInfo = RuleInfo {
    key: "uptodate-tells-all-committed",
    words: "Here, UPTODATE tells a follower what was committed while it was synchronizing. ZooKeeper sends \
            it each COMMIT instead, and its UPTODATE has no zxid.",
    source: "Zab 1.0, phase 2; Zab.tla, issue 3",
    when_off: "The follower misses those commits and serves stale data until the next write.",
    needs: "A commit while a follower synchronizes.",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct UptodateTellsAllCommitted {
        follower: NodeId,
        zxid: Zxid,
        last_committed: Index,
        synchronized_to: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} sends {follower} UPTODATE: everything up to {zxid} is committed.",
        overridden: "{me} does not tell {follower} that everything up to {zxid} is committed.",
        ..Wording::NONE
    };

    /// Without the rule, UPTODATE only differs if something was committed during synchronization.
    fn verdict(self, is_on: bool) -> Option<Verdict> {
        let matters = self.last_committed > self.synchronized_to;
        if is_on { Some(Verdict::Held) } else { matters.then_some(Verdict::Overridden) }
    }

    fn wording(self, _: NodeId) -> Wording {
        if self.zxid == Zxid::default() { UPTODATE_TELLS_THAT_NOTHING_IS_COMMITTED } else { Self::WORDING }
    }

    fn claims(self, me: NodeId, _: Verdict) -> Vec<Claim> {
        vec![Claim::by(me, PastAction::Committed(self.last_committed))]
    }
);

const UPTODATE_TELLS_THAT_NOTHING_IS_COMMITTED: Wording = Wording {
    held: "{me} sends {follower} UPTODATE, with no commits to report yet.",
    ..UptodateTellsAllCommitted::WORDING
};

pub(super) const SERVE_AFTER_UPTODATE: RuleInfo = RuleInfo {
    key: "serve-after-uptodate",
    words: "A follower serves clients only after UPTODATE, which says that a quorum has its leader's history.",
    source: "Zab 1.0, phase 2",
    promise: "session-consistency",
    when_off: "It serves clients before it knows what's committed. After a restart, a client may find that \
               its own write is missing.",
    needs: "A server that crashes and restarts, and a client that reads from it before and after.",
    shape: Shape { crashes: true, reads: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct ServeAfterUptodate {
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} serves clients from now on, because {leader} has told it that it is up to date.",
        overridden: "{me} serves clients immediately, although {leader} may not have a quorum yet.",
        ..Wording::NONE
    };
);
