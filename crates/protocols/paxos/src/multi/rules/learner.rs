//! The rules for learning decisions from a leader's heartbeats.

use super::{LIVENESS, SAFETY};
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use protocol::{Claim, Grade, NodeId, PastAction, RuleInfo, Shape, Verdict, Wording, rule};

pub(super) const DECIDED_IN_LEADERS_BALLOT: RuleInfo = RuleInfo {
    key: "decided-in-leaders-ballot",
    words: "Our heartbeats announce decided slots without their values, so a server only trusts its own \
            value for a slot if it came from that leader's ballot.",
    source: "Paxos Made Moderately Complex, invariants A4 and C2",
    when_off: "It executes whatever it accepted in that slot, which may be an earlier leader's proposal that \
               was never chosen.",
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
        overridden: "{me} treats its value in slot {slot} as chosen, even though it's from ballot \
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
    when_off: "It just waits, but the leader doesn't resend a decided slot. Until that gap is filled, the \
               server can't execute anything after it.",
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
