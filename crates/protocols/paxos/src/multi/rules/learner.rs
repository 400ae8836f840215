//! The learner's rules: when a slot counts as decided.

use super::{LIVENESS, SAFETY};
use crate::multi::slots::Slot;
use crate::proposal::{self, Ballot};
use crate::rules::learner;
use protocol::{Claim, Grade, NodeId, PastAction, Rule, RuleInfo, Shape, Trust, Verdict, Wording, rule};

pub(super) const MAJORITY: RuleInfo = learner::MAJORITY;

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

pub(super) const DECIDED_IN_LEADERS_BALLOT: RuleInfo = RuleInfo {
    key: "decided-in-leaders-ballot",
    words: "When a leader says that a slot is decided, a server only trusts its own value for that slot if \
            it came from that leader's ballot.",
    source: "Paxos Made Moderately Complex, invariants A4 and C2",
    when_off: "It assumes that whatever it accepted in that slot is the decided value.",
    needs: "a server that accepted a value that another leader then replaced",
    shape: Shape { late: &["Accept"], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct DecidedInLeadersBallot {
        slot: Slot,
        accepted: Ballot,
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} learns from {leader} that slot {slot} is decided, with the value it accepted in ballot \
               {accepted}",
        refused: "{me}'s value in slot {slot} may be wrong because it's from ballot {accepted}, not \
                  {leader}'s current ballot",
        overridden: "{me} treats its value in slot {slot} as decided, even though it's from ballot \
                     {accepted}, not {leader}'s current ballot",
    };

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        vec![Claim::by(self.leader, PastAction::Committed(self.slot))]
    }
);

pub(super) const CATCH_UP: RuleInfo = RuleInfo {
    key: "catch-up",
    words: "A server that has missed decisions asks the leader for them.",
    source: "Paxos Made Simple §2.3",
    when_off: "It just waits, so it can get stuck at the first decision it missed.",
    needs: "a decision that never arrives",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct CatchUp {
        from_slot: Slot,
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} has missed some decisions, so it asks {leader} for them, starting at slot {from_slot}",
        overridden: "{me} has missed some decisions, starting at slot {from_slot}, but doesn't ask {leader} \
                     for them",
        ..Wording::NONE
    };
);
