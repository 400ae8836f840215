//! Raft Fig. 2, *Rules for followers* and *Rules for candidates* (§5.2).

use super::{CANDIDATES, LIVENESS, SAFETY, figure_2};
use protocol::{
    Check, Claim, Grade, NodeId, PastAction, Rule, RuleId, RuleInfo, Shape, Term, Verdict, Wording, rule,
};

pub(super) const TIMEOUT_STARTS_ELECTION: RuleInfo = RuleInfo {
    key: "timeout-starts-election",
    words: "A server starts an election if it hasn't heard from a leader for an election timeout. That must \
            far exceed a round trip, and failover takes about one timeout.",
    source: "Raft Fig. 2 (followers, candidates); §5.2",
    when_off: "No server acts on silence, which is the only sign that there's no leader. The cluster never \
               gets one and can't accept writes.",
    ..LIVENESS
};

rule!(
    struct TimeoutStartsElection {
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s election timer has run out, so it stops waiting for a leader in term {term}.",
        overridden: "{me}'s election timer has run out, but it keeps waiting in term {term}.",
        ..Wording::NONE
    };
);

pub(super) const RANDOM_TIMEOUT: RuleInfo = RuleInfo {
    key: "random-timeout",
    words: "Each election timeout has a random length. One server usually times out first, and wins before \
            the others start.",
    source: "Raft §5.2; dissertation §3.4",
    when_off: "Servers tend to time out together, and each votes for itself. They retry together too, so \
               the vote can split again and again.",
    needs: "messages that all take the same time",
    ..LIVENESS
};

rule!(
    struct RandomTimeout;

    const WORDING: Wording = Wording {
        held: "{me} picks a new random timeout, so that candidates rarely clash.",
        overridden: "{me} waits exactly as long as every other server.",
        ..Wording::NONE
    };
);

pub(super) const NEW_TERM_PER_ELECTION: RuleInfo = RuleInfo {
    key: "new-term-per-election",
    words: "A candidate starts each election by moving to the next term. That gives every server a new \
            vote.",
    source: "Raft Fig. 2 (candidates); §5.2",
    promise: "election-safety",
    when_off: "A candidate votes for itself in a term where it may have elected someone else. That term can \
               get two leaders, and nobody can tell which is newer.",
    shape: Shape { late: &["RequestVote"], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct NewTermPerElection {
        term: Term,
        old_term: Term,
        /// The leader that asked this server to take over, if any.
        predecessor: Option<NodeId>,
    }

    const WORDING: Wording = Wording {
        held: "{me} has given up waiting for a leader, so it starts an election for term {term}.",
        overridden: "{me} starts an election without leaving term {old_term}, ignoring any vote it has \
                     already cast.",
        ..Wording::NONE
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.predecessor.is_some() { START_ON_TRANSFER } else { Self::WORDING }
    }
);

/// The wording for an election that is part of a leadership transfer.
const START_ON_TRANSFER: Wording = Wording {
    held: "{predecessor} has told {me} to take over, so {me} immediately starts an election for term {term}.",
    ..NewTermPerElection::WORDING
};

pub(super) const HEARTBEATS_RESTART_TIMER: RuleInfo = RuleInfo {
    key: "heartbeats-restart-timer",
    words: "A message from the current leader restarts a follower's election timer. The timer only runs out \
            if the leader falls silent.",
    source: "Raft Fig. 2 (followers); §5.2",
    when_off: "Followers keep replacing leaders that are working fine, and writes have to wait during each \
               election.",
    ..LIVENESS
};

rule!(
    struct HeartbeatsRestartTimer {
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} hears from its leader, {leader}, so it restarts its election timer.",
        overridden: "{me} hears from its leader, {leader}, but its election timer keeps running.",
        ..Wording::NONE
    };
);

pub(super) const VOTING_RESTARTS_TIMER: RuleInfo = RuleInfo {
    key: "voting-restarts-timer",
    words: "A server restarts its election timer when it votes, to give the candidate time to win.",
    source: "Raft Fig. 2 (followers); §5.2",
    when_off: "A voter can time out just after voting. Its new term then forces out the candidate that it \
               has just helped to elect.",
    ..LIVENESS
};

rule!(
    struct VotingRestartsTimer {
        candidate: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} restarts its election timer to give {candidate} time to win.",
        overridden: "{me} voted for {candidate}, but its election timer keeps running.",
        ..Wording::NONE
    };
);

pub(super) const YIELD_TO_LEADER: RuleInfo = RuleInfo {
    key: "yield-to-leader",
    words: "A candidate becomes a follower when it hears from the leader of its own term. A term has only \
            one winner, so it has lost.",
    source: "Raft Fig. 2 (candidates); §5.2",
    when_off: "The loser ignores the leader's entries until it times out. Its next election then forces a \
               healthy leader to step down.",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct YieldToLeader {
        leader: NodeId,
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} becomes a follower because {leader} has said that it leads term {term}.",
        overridden: "{me} stays a candidate, even though {leader} has said that it leads term {term}.",
        ..Wording::NONE
    };

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        vec![Claim::by(self.leader, PastAction::Led(self.term))]
    }

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        let test = format!("{} leads term {}", self.leader, self.term);
        Some(figure_2(CANDIDATES, rule).passed(test, "election over"))
    }
);

pub(super) const KEEP_VOTE_ON_STEP_DOWN: RuleInfo = RuleInfo {
    key: "keep-vote-on-step-down",
    words: "A server only clears its vote when it moves to a newer term. Becoming a follower in the same \
            term doesn't free the vote.",
    source: "Raft Fig. 2 (votedFor); §5.2",
    promise: "election-safety",
    when_off: "A server can take back a vote that has already been counted and give it to another \
               candidate. Both can then win the same term.",
    needs: "the `pre-vote` option, which lets a server campaign in a term where it has voted for someone \
            else",
    shape: Shape {
        servers: &[3],
        options: &[("pre-vote", 1), ("leader-stickiness", 0)],
        late: &["RequestVote", "AppendEntries"],
        rivals: true,
        ..Shape::ANY
    },
    ..SAFETY
};

rule!(
    struct KeepVoteOnStepDown {
        candidate: NodeId,
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} remembers its vote for {candidate} because the term is still {term}.",
        overridden: "{me} forgets that it voted for {candidate}, even though the term is still {term}.",
        ..Wording::NONE
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.candidate == me { KEEP_OWN_VOTE } else { Self::WORDING }
    }
);

/// The wording of [`KEEP_VOTE_ON_STEP_DOWN`] for a candidate's own vote.
const KEEP_OWN_VOTE: Wording = Wording {
    held: "{me} remembers its vote for itself because the term is still {term}.",
    overridden: "{me} forgets that it voted for itself, even though the term is still {term}.",
    ..KeepVoteOnStepDown::WORDING
};
