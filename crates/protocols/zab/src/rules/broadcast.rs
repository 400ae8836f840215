//! The rules for phase 3 (proposals, acknowledgements and commits) and for serving clients.

use super::{OPTION, SAFETY, logged};
use crate::history::Zxid;
use protocol::{
    Claim, ClientId, Enabler, Grade, Index, NodeId, PastAction, Rule, RuleInfo, Shape, Trust, Verdict,
    Wording, rule,
};

pub(super) const NEXT_ZXID_ONLY: RuleInfo = RuleInfo {
    key: "next-zxid-only",
    words: "A follower only logs the zxid that follows its last one. If it receives any other, it leaves the leader.",
    source: "Zab.tla, FollowerProcessPROPOSE; ZooKeeper's Learner only warns; ZOOKEEPER-4925",
    when_off: "It logs whatever it receives. Channels are FIFO, so that only does harm if a faulty leader \
               skips a proposal.",
    needs: "The option next-zxid-check.",
    enabled_by: &[Enabler::on("next-zxid-check")],
    shape: Shape { options: &[("next-zxid-check", 1)], ..Shape::ANY },
    refused_grade: Grade::Turning,
    ..OPTION
};

rule!(
    struct NextZxidOnly {
        zxid: Zxid,
        last: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{zxid} is the next zxid after {last}.",
        refused: "{me} gets {zxid} after {last}, so something is missing. It leaves its leader and is \
                  LOOKING again.",
        overridden: "{me} logs {zxid} after {last}, although something is missing between them.",
    };
);

pub(super) const LOG_BEFORE_ACK: RuleInfo = RuleInfo {
    key: "log-before-ack",
    words: "A follower acknowledges a proposal only when it is on its disk.",
    source: "Zab 1.0, phase 3; Zab paper, phase 3",
    promise: "persist-before-send",
    when_off: "It acknowledges immediately, so a crash can erase a copy that the leader has counted. The \
               next leader may then lack a committed write.",
    needs: "A slow disk.",
    shape: Shape { slow_disk: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct LogBeforeAck {
        leader: NodeId,
        zxid: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves {zxid} on disk before it acknowledges it.",
        overridden: "{me} acknowledges {zxid} to {leader} without waiting for its disk.",
        ..Wording::NONE
    };
);

pub(super) const LEADER_COUNTS_ITSELF_WHEN_LOGGED: RuleInfo = RuleInfo {
    key: "leader-counts-itself-when-logged",
    words: "A leader counts its own copy of a proposal only when it is on its disk.",
    source: "Zab 1.0, phase 3; ZooKeeper, SyncRequestProcessor and AckRequestProcessor",
    promise: "leader-completeness",
    when_off: "It counts its own copy immediately. If it then crashes, only a minority may have the \
               committed write, and the next leader may lack it.",
    needs: "A slow disk.",
    shape: Shape { slow_disk: true, crashes: true, ..Shape::ANY },
    refused_grade: Grade::Routine,
    ..SAFETY
};

rule!(
    struct LeaderCountsItselfWhenLogged {
        zxid: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{me} counts its own copy of {zxid}, because it is on its disk.",
        refused: "{me} does not count its own copy of {zxid} yet, because its disk is still writing it.",
        overridden: "{me} counts its own copy of {zxid} without waiting for its disk.",
    };
);

pub(super) const COMMIT_ON_A_QUORUM: RuleInfo = RuleInfo {
    key: "commit-on-a-quorum",
    words: "A leader commits a transaction when a quorum has logged it and everything before it.",
    source: "Zab 1.0, phase 3; Zab paper, phase 3",
    promise: "leader-completeness",
    when_off: "It commits a write that only it may have. If it crashes, the others can elect a leader that \
               has never seen that write.",
    shape: Shape { late: &["PROPOSAL"], crashes: true, ..Shape::ANY },
    held_grade: Grade::Turning,
    refused_grade: Grade::Routine,
    ..SAFETY
};

rule!(
    struct CommitOnAQuorum {
        zxid: Zxid,
        have: usize,
        servers: usize,
        index: Index,
        trust: Trust,
    }

    const WORDING: Wording = Wording {
        held: "{me} commits {zxid}, because {have} of {servers} servers have logged it.",
        refused: "{me} does not commit {zxid} yet, because as far as it knows only {have} of {servers} \
                  servers logged it.",
        overridden: "{me} commits {zxid}, although as far as it knows only {have} of {servers} servers \
                     logged it.",
    };

    const SUBJECT: usize = 1;

    fn wording(self, _: NodeId) -> Wording {
        match self.trust {
            Trust::Done => Self::WORDING,
            Trust::Said => COMMIT_ON_WHAT_IS_SAID,
            Trust::Counted => COMMIT_ON_A_COUNT,
        }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        logged(self.have, self.index, self.trust)
    }
);

/// The sentence for when a rule is off and acknowledgements may not be backed by a disk write.
const COMMIT_ON_WHAT_IS_SAID: Wording = Wording {
    held: "{me} commits {zxid}, because {have} of {servers} servers say that they have logged it.",
    ..CommitOnAQuorum::WORDING
};

/// The sentence for when a rule is off and the count may include servers with different transactions.
const COMMIT_ON_A_COUNT: Wording = Wording {
    held: "{me} commits {zxid}, because it counts {have} of {servers} servers.",
    ..CommitOnAQuorum::WORDING
};

pub(super) const DELIVER_AFTER_COMMIT: RuleInfo = RuleInfo {
    key: "deliver-after-commit",
    words: "A follower delivers only what its leader has committed.",
    source: "Zab 1.0, phase 3; Zab paper, phase 3",
    promise: "agreement",
    when_off: "It delivers a proposal as soon as it has logged it, so clients can see a write that the next \
               leader discards.",
    shape: Shape { servers: &[5], late: &["PROPOSAL"], crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct DeliverAfterCommit {
        leader: NodeId,
        zxid: Zxid,
        /// The transaction's index on the leader, or 0 if that isn't known.
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} delivers {zxid}, because {leader} has committed it.",
        overridden: "{me} delivers {zxid} at once, although {leader} has not said that it is committed.",
        ..Wording::NONE
    };

    fn claims(self, _: NodeId, verdict: Verdict) -> Vec<Claim> {
        Vec::from_iter(
            (verdict == Verdict::Held).then(|| Claim::by(self.leader, PastAction::Committed(self.index))),
        )
    }
);

pub(super) const DELIVER_IN_ORDER: RuleInfo = RuleInfo {
    key: "deliver-in-order",
    words: "A server delivers committed transactions one by one, in the order of their zxids.",
    source: "Zab paper, phase 3",
    promise: "total-order",
    when_off: "It jumps to the last one. A transaction is a change, not the whole state, so the server's \
               data no longer matches the others'.",
    needs: "Several transactions that are committed at once.",
    ..SAFETY
};

rule!(
    struct DeliverInOrder {
        zxid: Zxid,
        last: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{me} delivers {zxid} first, because it comes before {last}.",
        overridden: "{me} delivers {last} and skips everything before it, starting at {zxid}.",
        ..Wording::NONE
    };
);

pub(super) const SYNC_BEFORE_READ: RuleInfo = RuleInfo {
    key: "sync-before-read",
    words: "A server catches up with its leader before it answers a read. In ZooKeeper, the client asks for \
            this by calling sync.",
    source: "ZooKeeper Programmer's Guide, Consistency Guarantees",
    when_off: "It answers from its own state, so it may miss another client's committed write. ZooKeeper \
               allows that by default, to keep reads fast.",
    needs: "The option sync-before-read.",
    enabled_by: &[Enabler::on("sync-before-read")],
    shape: Shape { options: &[("sync-before-read", 1)], ..Shape::ANY },
    ..OPTION
};

rule!(
    struct SyncBeforeRead {
        client: ClientId,
    }

    const WORDING: Wording = Wording {
        held: "{me} sends SYNC to its leader before it answers {client}.",
        overridden: "{me} answers {client} from its own state, without sending SYNC to its leader.",
        ..Wording::NONE
    };
);

pub(super) const SYNC_ASKS_THE_LEADER: RuleInfo = RuleInfo {
    key: "sync-asks-the-leader",
    words: "A follower answers a sync only after its leader has answered, and the leader sends all earlier commits \
            first.",
    source: "ZooKeeper paper, §4.4; ZooKeeper, Leader.processSync",
    promise: "session-consistency",
    when_off: "It answers without knowing which commits it's missing, so the client's next read may be \
               stale.",
    needs: "A client that asks for a sync and then reads.",
    shape: Shape { late: &["COMMIT"], reads: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct SyncAsksTheLeader {
        client: ClientId,
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} forwards {client}'s sync to {leader} and waits for the reply.",
        overridden: "{me} tells {client} that the sync is done, although it has not asked {leader}.",
        ..Wording::NONE
    };
);

pub(super) const DROP_TORN_TRANSACTIONS: RuleInfo = RuleInfo {
    key: "drop-torn-transactions",
    words: "A server that restarts drops a transaction that its disk was still writing when it crashed.",
    source: "ZooKeeper, FileTxnLog; Alagappan et al. 2018, §3.3.3",
    promise: "log-matching",
    when_off: "It treats a partial transaction as complete, and may deliver something that no leader proposed.",
    needs: "A server that crashes in the middle of a disk write.",
    shape: Shape { slow_disk: true, torn_writes: true, crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct DropTornTransactions {
        zxid: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{me} drops {zxid}, because only part of it reached the disk.",
        overridden: "{me} keeps {zxid}, although only part of it reached the disk.",
        ..Wording::NONE
    };
);

pub(super) const REFUSE_CLIENTS_AHEAD: RuleInfo = RuleInfo {
    key: "refuse-clients-ahead",
    words: "A server only serves a client once it has delivered the latest zxid that the client has seen.",
    source: "ZooKeeper paper, §4.4; ZooKeeper, ZooKeeperServer.processConnectRequest",
    promise: "single-system-image",
    when_off: "It serves the client anyway, so the client may miss its own write or read older data than before.",
    needs: "A client that moves to a lagging server.",
    shape: Shape { late: &["COMMIT"], reads: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct RefuseClientsAhead {
        client: ClientId,
        seen: Zxid,
    }

    const WORDING: Wording = Wording {
        held: "{me} accepts {client}, because {me} has caught up with {seen}, the last zxid {client} saw.",
        refused: "{me} refuses {client}, because {client} has seen {seen}, which {me} hasn't delivered yet.",
        overridden: "{me} serves {client}, although {client} has seen {seen}, which {me} hasn't delivered \
                     yet.",
    };
);
