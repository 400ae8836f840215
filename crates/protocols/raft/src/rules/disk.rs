//! Rules for slow disks (dissertation §10.2.1) and for entries lost to disk damage.

use super::{LIVENESS, OPTION, SAFETY};
use crate::request_vote::Poll;
use protocol::{Enabler, Grade, Index, NodeId, Rule, RuleInfo, Shape, Term, Wording, rule};

pub(super) const WRITE_BEFORE_SENDING: RuleInfo = RuleInfo {
    key: "write-before-sending",
    words: "A leader saves a new entry to its own disk before sending it.",
    source: "dissertation §10.2.1",
    when_off: "It writes and sends in parallel. That's just as safe, because it only counts its own copy \
               once the write finishes.",
    needs: "the `leader-writes-first` option",
    enabled_by: &[Enabler::on("leader-writes-first")],
    shape: Shape { options: &[("leader-writes-first", 1)], slow_disk: true, ..Shape::ANY },
    ..OPTION
};

rule!(
    struct WriteBeforeSending {
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves entry {index} to its own disk before sending it.",
        overridden: "{me} sends entry {index} without waiting for its own disk.",
        ..Wording::NONE
    };
);

pub(super) const STEP_DOWN_ON_SLOW_DISK: RuleInfo = RuleInfo {
    key: "step-down-on-slow-disk",
    words: "A leader steps down if a disk write has been stuck for an election timeout.",
    source: "An extension, from hashicorp/raft issue 503",
    when_off: "It stays the leader even though it can't store anything, and its heartbeats stop the others \
               from taking over.",
    needs: "the `step-down-on-slow-disk` option",
    enabled_by: &[Enabler::on("step-down-on-slow-disk")],
    shape: Shape { options: &[("step-down-on-slow-disk", 1)], slow_disk: true, ..Shape::ANY },
    held_grade: Grade::Turning,
    ..LIVENESS
};

rule!(
    struct StepDownOnSlowDisk {
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s disk has been stuck for an election timeout, so {me} steps down as the leader for term \
               {term}.",
        overridden: "{me}'s disk has been stuck for an election timeout, but {me} stays the leader for term \
                     {term}.",
        ..Wording::NONE
    };
);

pub(super) const STAND_WHEN_WRITTEN: RuleInfo = RuleInfo {
    key: "stand-when-written",
    words: "A server doesn't start an election if its disk has been stuck for an election timeout.",
    source: "An extension, from hashicorp/raft issue 503",
    when_off: "It moves to new terms that it can't even save, and disrupts the healthy servers.",
    needs: "the `step-down-on-slow-disk` option",
    enabled_by: &[Enabler::on("step-down-on-slow-disk")],
    shape: Shape { options: &[("step-down-on-slow-disk", 1)], slow_disk: true, ..Shape::ANY },
    refused_grade: Grade::Routine,
    ..LIVENESS
};

rule!(
    struct NoElectionOnSlowDisk;

    const WORDING: Wording = Wording {
        refused: "{me} doesn't start an election, because its disk has been stuck for an election timeout.",
        overridden: "{me} starts an election, even though its disk has been stuck for an election timeout.",
        ..Wording::NONE
    };
);

pub(super) const REMEMBER_LOST_ENTRIES: RuleInfo = RuleInfo {
    key: "remember-lost-entries",
    words: "A server that has discarded corrupted entries won't vote for a candidate, even itself, whose \
            log is behind the one it used to have.",
    source: "Raft §5.4.1; nats-server pull request 7587",
    promise: "leader-completeness",
    when_off: "It votes as if it never had those entries, so a server that's missing a committed entry can \
               become the leader.",
    needs: "a damaged entry on a disk",
    shape: Shape { damage: true, crashes: true, ..Shape::ANY },
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct RememberLostEntries {
        first: Index,
        last: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} drops damaged entry {first} and everything after it, but remembers that its log ended at \
               entry {last}.",
        overridden: "{me} drops damaged entry {first} and everything after it, and forgets that it ever had \
                     them.",
        ..Wording::NONE
    };
);

rule!(
    /// A candidate whose log is behind the one that this server had before the damage.
    struct BehindLostEntries {
        candidate: NodeId,
        poll: Poll,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses to vote for {candidate}, whose log was behind the one {me} had before its \
                  disk was damaged.",
        ..Wording::NONE
    };

    fn wording(self, me: NodeId) -> Wording {
        match self.poll {
            _ if self.candidate == me => NO_ELECTION_WITHOUT_LOST_ENTRIES,
            Poll::PreVote => NO_PRE_VOTE_WITHOUT_LOST_ENTRIES,
            Poll::Vote => Self::WORDING,
        }
    }
);

/// The wording of [`REMEMBER_LOST_ENTRIES`] when the candidate would be the server itself.
const NO_ELECTION_WITHOUT_LOST_ENTRIES: Wording = Wording {
    refused: "{me} doesn't start an election, because it's still missing the entries that its disk lost.",
    ..BehindLostEntries::WORDING
};

/// The wording of [`REMEMBER_LOST_ENTRIES`] for a pre-vote.
const NO_PRE_VOTE_WITHOUT_LOST_ENTRIES: Wording = Wording {
    refused: "{me} wouldn't vote for {candidate}, whose log was behind the one {me} had before its disk was \
              damaged.",
    ..BehindLostEntries::WORDING
};

pub(super) const SEND_LOST_ENTRIES_AGAIN: RuleInfo = RuleInfo {
    key: "send-lost-entries-again",
    words: "A leader resends entries that a follower's disk has lost, even if the follower had acknowledged \
            them.",
    source: "An extension: in dissertation §3.8, a server that loses data can't rejoin",
    when_off: "It trusts the old acknowledgement, so the follower is missing those entries until the leader \
               changes.",
    needs: "a follower whose disk has been damaged or wiped",
    shape: Shape { damage: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct SendLostEntriesAgain {
        follower: NodeId,
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{follower} has lost its log from entry {index} onwards, so {me} sends those entries again.",
        overridden: "{follower} has lost its log from entry {index} onwards, but {me} doesn't send those \
                     entries again.",
        ..Wording::NONE
    };
);

rule!(
    /// A follower that doesn't know that it has lost anything.
    struct RefillWipedFollower {
        follower: NodeId,
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{follower} has refused entry {index} again after acknowledging it, so {me} assumes that \
               {follower} has lost entries and starts resending them.",
        overridden: "{follower} has refused entry {index} again, but {me} trusts the old acknowledgement and \
                     doesn't resend it.",
        ..Wording::NONE
    };
);
