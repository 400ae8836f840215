//! Pre-vote (dissertation §9.6), leader stickiness (Raft §6; dissertation §4.2.3) and CheckQuorum
//! (dissertation §6.2).

use super::{LIVENESS, OPTION};
use protocol::{Enabler, Grade, NodeId, Rule, RuleInfo, Shape, Term, Wording, rule};

pub(super) const ASK_BEFORE_STANDING: RuleInfo = RuleInfo {
    key: "ask-before-standing",
    words: "Before starting an election, a server asks whether a majority would vote for it. This pre-vote \
            doesn't raise its term.",
    source: "dissertation §9.6",
    when_off: "An isolated server starts a new term at every timeout. When it's back, its high term forces \
               out a leader that's working fine.",
    needs: "the `pre-vote` option",
    enabled_by: &[Enabler::on("pre-vote")],
    shape: Shape { options: &[("pre-vote", 1)], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..OPTION
};

rule!(
    struct PreVoteBeforeElection;

    const WORDING: Wording = Wording {
        held: "{me} first asks the others whether it would win, without changing its term.",
        overridden: "{me} starts an election without asking whether it would win.",
        ..Wording::NONE
    };
);

pub(super) const NO_PRE_VOTE_WHILE_LED: RuleInfo = RuleInfo {
    key: "no-pre-vote-while-led",
    words: "A server that has just heard from a leader says it wouldn't vote for anyone else.",
    source: "dissertation §9.6, §4.2.3",
    when_off: "It backs a server that has merely lost contact with the leader.",
    needs: "the `pre-vote` option",
    enabled_by: &[Enabler::on("pre-vote")],
    shape: Shape { options: &[("pre-vote", 1)], ..Shape::ANY },
    ..OPTION
};

rule!(
    struct NoPreVoteWhileLed {
        candidate: NodeId,
        leader: NodeId,
        is_waiting_for_timer: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} hasn't heard from a leader recently, so it would vote for {candidate} if the logs allow \
               it.",
        refused: "{me} wouldn't vote for {candidate}, because it has just heard from its leader, {leader}.",
        overridden: "{me} would vote for {candidate}, even though it has just heard from its leader, \
                     {leader}.",
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.is_waiting_for_timer {
            NO_PRE_VOTE_BEFORE_TIMEOUT
        } else if self.leader == me {
            NO_PRE_VOTE_FROM_LEADER
        } else {
            Self::WORDING
        }
    }
);

/// The wording of [`NO_PRE_VOTE_WHILE_LED`] when the server hasn't heard from its leader recently.
const NO_PRE_VOTE_BEFORE_TIMEOUT: Wording = Wording {
    refused: "{me} wouldn't vote for {candidate}, because it treats {leader} as its leader until its own \
              election timer runs out.",
    overridden: "{me} would vote for {candidate}, even though its own election timer hasn't run out.",
    ..NoPreVoteWhileLed::WORDING
};

/// The wording of [`NO_PRE_VOTE_WHILE_LED`] when the server is the leader.
const NO_PRE_VOTE_FROM_LEADER: Wording = Wording {
    refused: "{me} is the leader, so it wouldn't vote for {candidate}.",
    overridden: "{me} is the leader, but it would still vote for {candidate}.",
    ..NoPreVoteWhileLed::WORDING
};

pub(super) const REFUSAL_CARRIES_TERM: RuleInfo = RuleInfo {
    key: "refusal-carries-term",
    words: "A server that refuses a pre-vote includes its own term, so that the sender can catch up.",
    source: "dissertation §9.6; etcd issue 8501",
    when_off: "The sender never learns that its term is out of date, and keeps asking.",
    needs: "the `pre-vote` option",
    enabled_by: &[Enabler::on("pre-vote")],
    shape: Shape { options: &[("pre-vote", 1)], ..Shape::ANY },
    ..LIVENESS
};

rule!(
    struct RefusalCarriesTerm {
        candidate: NodeId,
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s refusal tells {candidate} about term {term}.",
        overridden: "{me}'s refusal doesn't tell {candidate} about term {term}.",
        ..Wording::NONE
    };
);

pub(super) const IGNORE_CANDIDATES_WHILE_LED: RuleInfo = RuleInfo {
    key: "ignore-candidates-while-led",
    words: "A server that has just heard from a leader ignores candidates and their terms.",
    source: "Raft §6; dissertation §4.2.3",
    when_off: "A removed server keeps forcing the leader to step down. It doesn't get heartbeats, so it \
               starts one election after another, each in a newer term.",
    needs: "the `leader-stickiness` option",
    enabled_by: &[Enabler::on("leader-stickiness")],
    shape: Shape { options: &[("leader-stickiness", 1)], ..Shape::ANY },
    ..OPTION
};

rule!(
    struct IgnoreCandidatesWhileLed {
        candidate: NodeId,
        leader: NodeId,
        term: Term,
        is_waiting_for_timer: bool,
    }

    const WORDING: Wording = Wording {
        refused: "{me} ignores {candidate}'s vote request for term {term} because it has just heard from its \
                  leader, {leader}.",
        overridden: "{me} considers {candidate}'s vote request for term {term}, even though it has just \
                     heard from its leader, {leader}.",
        ..Wording::NONE
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.is_waiting_for_timer {
            IGNORE_CANDIDATES_BEFORE_TIMEOUT
        } else if self.leader == me {
            LEADER_IGNORES_CANDIDATES
        } else {
            Self::WORDING
        }
    }
);

/// The wording of [`IGNORE_CANDIDATES_WHILE_LED`] when the server hasn't heard from its leader recently.
const IGNORE_CANDIDATES_BEFORE_TIMEOUT: Wording = Wording {
    refused: "{me} ignores {candidate}'s vote request for term {term} because it treats {leader} as its \
              leader until its own election timer runs out.",
    overridden: "{me} considers {candidate}'s vote request for term {term}, even though its own election \
                 timer hasn't run out.",
    ..IgnoreCandidatesWhileLed::WORDING
};

/// The wording of [`IGNORE_CANDIDATES_WHILE_LED`] when the server is the leader.
const LEADER_IGNORES_CANDIDATES: Wording = Wording {
    refused: "{me} is the leader, so it ignores {candidate}'s vote request for term {term}.",
    overridden: "{me} is the leader, but it still considers {candidate}'s vote request for term {term}.",
    ..IgnoreCandidatesWhileLed::WORDING
};

pub(super) const LOOK_BACK_BEFORE_STANDING: RuleInfo = RuleInfo {
    key: "look-back-before-standing",
    words: "When its election timer runs out, a server keeps waiting if it has heard from a leader within \
            the minimum timeout.",
    source: "hashicorp/raft (runFollower)",
    when_off: "It starts an election, even though it can hear its leader perfectly well.",
    needs: "the `election-timer runs-on` option",
    enabled_by: &[Enabler::on("election-timer")],
    shape: Shape { options: &[("election-timer", 1)], ..Shape::ANY },
    refused_grade: Grade::Routine,
    ..LIVENESS
};

rule!(
    struct LookBackBeforeStanding {
        heard_from: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me}'s election timer has run out, but it has just heard from {heard_from}, so it keeps \
                  waiting.",
        overridden: "{me}'s election timer has run out, so it starts an election even though it has just \
                     heard from {heard_from}.",
        ..Wording::NONE
    };
);

pub(super) const STEP_DOWN_WITHOUT_QUORUM: RuleInfo = RuleInfo {
    key: "step-down-without-quorum",
    words: "A leader steps down if it hasn't heard from a majority for an election timeout.",
    source: "dissertation §6.2",
    when_off: "A leader that can send but not receive blocks the cluster. It can't commit anything, and its \
               heartbeats stop the others from replacing it.",
    needs: "the `check-quorum` option",
    enabled_by: &[Enabler::on("check-quorum")],
    shape: Shape { options: &[("check-quorum", 1)], ..Shape::ANY },
    held_grade: Grade::Turning,
    ..LIVENESS
};

rule!(
    struct StepDownWithoutQuorum {
        term: Term,
        is_half: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} hasn't heard from a majority for an election timeout, so it steps down as the leader for \
               term {term}.",
        overridden: "{me} hasn't heard from a majority for an election timeout, but it stays the leader for \
                     term {term}.",
        ..Wording::NONE
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.is_half { STEP_DOWN_AFTER_HALF } else { Self::WORDING }
    }
);

/// The wording of [`STEP_DOWN_WITHOUT_QUORUM`] with `check-quorum half`.
const STEP_DOWN_AFTER_HALF: Wording = Wording {
    held: "{me} hasn't heard from a majority for half an election timeout, so it steps down as the leader \
           for term {term}.",
    overridden: "{me} hasn't heard from a majority for half an election timeout, but it stays the leader for \
                 term {term} anyway.",
    ..StepDownWithoutQuorum::WORDING
};
