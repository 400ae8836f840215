//! The rules that Multi-Paxos shares with single-decree Paxos.
//!
//! Each is declared once, in `crate::rules`. This file only has what Multi-Paxos changes: a citation of PMMC, the
//! runs in which the rule matters, or sentences that mention a leader or a slot.

use crate::multi::node::Fx;
use crate::multi::slots::Slot;
use crate::proposal::{self, Ballot};
use crate::quorum::Quorum;
use crate::rules::{PHASE_1B, acceptor, against_promise, clause, learner, proposer};
use protocol::{Check, Claim, Grade, NodeId, Rule, RuleId, RuleInfo, Shape, Trust, Verdict, Wording, rule};

pub(super) use crate::rules::{
    acceptor::{DROP_TORN_PROPOSALS, PROMISE_SURVIVES_CRASH, REPORT_WHAT_CAN_BE_READ, WRITE_BEFORE_ANSWER},
    learner::MAJORITY,
    proposer::WHOLE_PROMISE_QUORUM,
};

// The leader.

pub(super) const FRESH_BALLOT: RuleInfo = RuleInfo {
    words: "A server's new ballot is higher than any it has used or knows of.",
    needs: "a leader that crashes and restarts",
    shape: Shape { slow_disk: true, crashes: true, ..Shape::ANY },
    ..proposer::FRESH_BALLOT
};

pub(super) const BALLOTS_ARE_OWNED: RuleInfo = RuleInfo {
    words: "Each ballot includes its leader's number, so two servers never use the same ballot.",
    source: "Paxos Made Moderately Complex, ballots; Paxos Made Simple §2.5",
    ..proposer::BALLOTS_ARE_OWNED
};

pub(super) const PROMISE_FOR_THIS_BALLOT: RuleInfo = RuleInfo {
    words: "A server only counts promises for its current ballot.",
    source: "Paxos Made Moderately Complex, scout; Paxos Made Simple §2.2, phase 2 (a)",
    ..proposer::PROMISE_FOR_THIS_BALLOT
};

pub(super) const PROMISES_BEFORE_ACCEPT: RuleInfo = RuleInfo {
    words: "A server only becomes the leader once a quorum, normally a majority, has promised its ballot.",
    source: "Paxos Made Moderately Complex, scout (adopted); Paxos Made Simple §2.2, phase 2 (a)",
    when_off: "It leads without hearing what the others have accepted, so it may put a new command in a slot \
               that's already decided.",
    held_grade: Grade::Turning,
    ..proposer::PROMISES_BEFORE_ACCEPT
};

rule!(
    struct PromisesBeforeAccept {
        have: usize,
        needed: usize,
        ballot: Ballot,
        trust: Trust,
        is_flexible: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} becomes the leader for ballot {ballot} because it has {have} promises, a majority",
        refused: "{me} can't propose anything yet, because it only has {have} of the {needed} promises it \
                  needs for ballot {ballot}",
        overridden: "{me} becomes the leader for ballot {ballot}, even though it only has {have} of the \
                     {needed} promises it needs",
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.is_flexible { PROMISES_FROM_A_QUORUM } else { Self::WORDING }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        proposal::promised(self.have, self.ballot, self.trust)
    }
);

impl PromisesBeforeAccept {
    pub(crate) fn of(have: usize, quorum: Quorum, ballot: Ballot, fx: &Fx) -> Self {
        let trust = fx.trust(&[super::WRITE_BEFORE_ANSWER]);
        Self { have, needed: quorum.needed, ballot, trust, is_flexible: quorum.waits_for_flexible_size() }
    }
}

/// The wording for flexible quorums.
const PROMISES_FROM_A_QUORUM: Wording = Wording {
    held: "{me} becomes the leader for ballot {ballot} because it has a phase 1 quorum of {needed}",
    ..PromisesBeforeAccept::WORDING
};

pub(super) const HIGHEST_BALLOT_WINS: RuleInfo = RuleInfo {
    words: "If the promises report several proposals for a slot, the one with the highest ballot wins.",
    source: "Paxos Made Moderately Complex, leader (pmax); Paxos Made Simple §2.2, P2c",
    needs: "promises that report two different ballots for one slot",
    held_grade: Grade::Notable,
    ..proposer::HIGHEST_BALLOT_WINS
};

pub(super) const MINORITY_REPORT_COUNTS: RuleInfo = RuleInfo {
    source: "Paxos Made Moderately Complex, leader (pmax); Paxos Made Simple §2.2, P2c",
    when_off: "It replaces a value that only a minority reports with a no-op. But two majorities may share \
               just one acceptor, so that value may have been chosen.",
    ..proposer::MINORITY_REPORT_COUNTS
};

rule!(
    struct MinorityReportCounts {
        slot: Slot,
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "Proposal {ballot} for slot {slot} counts, even though only a minority reported it",
        overridden: "{me} assumes that proposal {ballot} for slot {slot} wasn't chosen, because only a \
                     minority reported it",
        ..Wording::NONE
    };
);

pub(super) const ADOPT_REPORTED_VALUE: RuleInfo = RuleInfo {
    words: "A new leader takes the value that the promises report for a slot and proposes it again in its \
            own ballot.",
    source: "Paxos Made Moderately Complex, leader (adopted), invariant C2; Paxos Made Simple §2.2, P2c",
    when_off: "It gives the slot to a new command, although the old leader may already have decided that \
               slot and answered its client.",
    held_grade: Grade::Notable,
    ..proposer::ADOPT_REPORTED_VALUE
};

rule!(
    struct AdoptReportedValue {
        slot: Slot,
        reported: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} proposes the value from ballot {reported} again for slot {slot} because it may have been \
               chosen",
        overridden: "{me} has heard about the value from ballot {reported} for slot {slot}, but keeps the \
                     slot for its own clients",
        ..Wording::NONE
    };
);

pub(super) const BACK_OFF: RuleInfo = RuleInfo {
    words: "A server that loses to a higher ballot waits for a random time before trying again.",
    source: "Paxos Made Moderately Complex, when Paxos works",
    when_off: "It tries again after a millisecond, so two servers can keep blocking each other forever.",
    needs: "two servers competing to lead",
    ..proposer::BACK_OFF
};

rule!(
    struct BackOff {
        higher: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} lost to ballot {higher}, so it waits a random time before trying again",
        overridden: "{me} lost to ballot {higher}, but immediately tries again with a higher one",
        ..Wording::NONE
    };
);

// The acceptor.

pub(super) const PROMISE_HIGHER_ONLY: RuleInfo = RuleInfo {
    source: "Paxos Made Moderately Complex, invariant A1; Paxos Made Simple §2.2, phase 1 (b)",
    shape: Shape { late: &["Prepare"], ..Shape::ANY },
    ..acceptor::PROMISE_HIGHER_ONLY
};

rule!(
    struct PromiseHigherOnly {
        ballot: Ballot,
        promised: Ballot,
        proposer: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} promises {proposer} it will refuse ballots below {ballot} in every slot",
        ..crate::rules::PromiseHigherOnly::WORDING
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.proposer == me { PROMISE_TO_ITSELF } else { Self::WORDING }
    }

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        Some(against_promise(clause(PHASE_1B, rule), self.ballot, self.promised, "may promise"))
    }
);

/// The wording of [`PROMISE_HIGHER_ONLY`] for a server's own ballot.
const PROMISE_TO_ITSELF: Wording = Wording {
    held: "{me} promises itself it will refuse ballots below {ballot} in every slot",
    ..PromiseHigherOnly::WORDING
};

pub(super) const REFUSE_BELOW_PROMISE: RuleInfo = RuleInfo {
    source: "Paxos Made Moderately Complex, invariant A2; Paxos Made Simple §2.2, P1a",
    ..acceptor::REFUSE_BELOW_PROMISE
};

pub(super) const ACCEPTING_IS_PROMISING: RuleInfo = RuleInfo {
    words: "Accepting a ballot in one slot also promises it for every slot, even if nobody asked for a \
            promise.",
    source: "MIT 6.824 (2015), Paxos pseudo-code, line 20; Paxos Made Moderately Complex, invariant A2",
    ..acceptor::ACCEPTING_IS_PROMISING
};

rule!(
    struct AcceptingIsPromising {
        ballot: Ballot,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} accepts ballot {ballot} in slot {slot}, which counts as promising it",
        overridden: "{me} accepts ballot {ballot} in slot {slot} but doesn't promise it",
        ..Wording::NONE
    };
);

pub(super) const NACK_TELLS_HIGHER_BALLOT: RuleInfo = RuleInfo {
    words: "An acceptor that refuses tells the sender which ballot it has promised.",
    source: "Paxos Made Simple §2.2, end; Paxos Made Moderately Complex, commander (preempted)",
    when_off: "It stays silent, which is safe but slow. An outbid leader keeps making proposals that can't \
               succeed, and its clients wait.",
    ..acceptor::NACK_TELLS_HIGHER_BALLOT
};

pub(super) const ACCEPTED_SURVIVES_CRASH: RuleInfo = RuleInfo {
    words: "An acceptor that restarts still has everything it accepted before the crash.",
    source: "Paxos Made Moderately Complex, invariant A3; Paxos Made Simple §2.5",
    ..acceptor::ACCEPTED_SURVIVES_CRASH
};

rule!(
    struct AcceptedSurvivesCrash {
        last: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} still remembers what it accepted, up to slot {last}",
        overridden: "{me} has forgotten what it accepted, up to slot {last}",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.last == 0
    }
);

rule!(
    struct DropTornProposals {
        ballot: Ballot,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} drops proposal {ballot} for slot {slot} because it was only partly written to disk",
        overridden: "{me} keeps proposal {ballot} for slot {slot}, even though it was only partly written to \
                     disk",
        ..Wording::NONE
    };
);

rule!(
    struct ReportWhatCanBeRead {
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't answer the Prepare, because it can no longer read what it accepted in slot \
                  {slot}",
        overridden: "{me} can no longer read what it accepted in slot {slot}, so it answers as if the slot \
                     were empty",
        ..Wording::NONE
    };
);

// The learner.

pub(super) const DECIDE_ON_MAJORITY: RuleInfo = RuleInfo {
    words: "A slot is only decided once a quorum, normally a majority, has accepted a value for it in the \
            same ballot.",
    source: "Paxos Made Moderately Complex, commander; Paxos Made Simple §2.2 and §2.3",
    ..learner::DECIDE_ON_MAJORITY
};

rule!(
    struct DecideOnMajority {
        have: usize,
        slot: Slot,
        ballot: Ballot,
        trust: Trust,
    }

    const WORDING: Wording = Wording {
        held: "{me} knows that slot {slot} is decided because {have} servers have accepted proposal {ballot}",
        refused: "{me} doesn't have a quorum for proposal {ballot} in slot {slot} yet, because it counts \
                  only {have} so far",
        overridden: "{me} treats slot {slot} as decided, even though its count for proposal {ballot} is only \
                     {have}",
    };

    fn wording(self, _: NodeId) -> Wording {
        match self.trust {
            Trust::Done => Self::WORDING,
            Trust::Said => DECIDE_ON_WHAT_IS_SAID,
            Trust::Counted => DECIDE_ON_A_COUNT,
        }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        proposal::accepted(self.have, self.slot, self.ballot, self.trust)
    }
);

/// The wording for acceptances that may not be on disk yet, because a rule is off.
const DECIDE_ON_WHAT_IS_SAID: Wording = Wording {
    held: "{me} treats slot {slot} as decided because {have} servers say they have accepted proposal \
           {ballot}",
    ..DecideOnMajority::WORDING
};

/// The wording for a count that may be wrong, because a rule is off.
const DECIDE_ON_A_COUNT: Wording = Wording {
    held: "{me} treats slot {slot} as decided because it counts {have} acceptances of proposal {ballot}",
    ..DecideOnMajority::WORDING
};

pub(super) const COUNT_PER_BALLOT: RuleInfo = RuleInfo {
    words: "Acceptances in a slot are counted separately for each ballot.",
    source: "Paxos Made Moderately Complex, commander; Paxos Made Simple §2.2 and §2.3",
    shape: Shape { options: &[("accepted-to-all", 1)], late: &["Accepted"], ..Shape::ANY },
    ..learner::COUNT_PER_BALLOT
};

pub(super) const COUNT_ACCEPTORS_ONCE: RuleInfo = RuleInfo {
    source: "Paxos Made Moderately Complex, scout and commander (waitfor); Paxos Made Simple §2.2",
    ..learner::COUNT_ACCEPTORS_ONCE
};
