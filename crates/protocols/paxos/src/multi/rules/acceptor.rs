//! The acceptor's rules. One promise covers every slot.

use super::{LIVENESS, OPTION};
use crate::multi::checks;
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use crate::rules::acceptor;
use protocol::{Check, Enabler, Grade, NodeId, Rule, RuleId, RuleInfo, Shape, Wording, rule};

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

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        Some(checks::prepare(rule, self.ballot, self.promised, holds))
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
        held: "{me} accepts ballot {ballot} in slot {slot} without having promised it, so it will refuse \
               lower ballots from now on",
        overridden: "{me} accepts ballot {ballot} in slot {slot} but doesn't promise it, so it may still \
                     accept a lower ballot",
        ..Wording::NONE
    };
);

pub(super) const NACK_TELLS_HIGHER_BALLOT: RuleInfo = RuleInfo {
    key: "nack-tells-higher-ballot",
    words: "An acceptor that refuses tells the sender which ballot it has promised.",
    source: "Paxos Made Simple §2.2, end; Paxos Made Moderately Complex, commander (preempted)",
    when_off: "It stays silent, so the sender has to wait and guess.",
    ..LIVENESS
};

pub(super) const WRITE_BEFORE_ANSWER: RuleInfo = acceptor::WRITE_BEFORE_ANSWER;

pub(super) const PROMISE_SURVIVES_CRASH: RuleInfo = acceptor::PROMISE_SURVIVES_CRASH;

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

pub(super) const ACCEPT_IN_SLOT_ORDER: RuleInfo = RuleInfo {
    key: "accept-in-slot-order",
    words: "With raft-style-log, a server only accepts a slot if it has every earlier slot.",
    source: "Howard and Mortier, Paxos vs Raft, 2020; Raft §5.3",
    when_off: "It accepts any slot, so its log may have holes.",
    needs: "the `raft-style-log` option and a proposal that's lost or overtaken",
    enabled_by: &[Enabler::on("raft-style-log")],
    shape: Shape { options: &[("raft-style-log", 1)], ..Shape::ANY },
    refused_grade: Grade::Notable,
    ..OPTION
};

rule!(
    struct AcceptInSlotOrder {
        slot: Slot,
        end: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} can accept slot {slot} because it has every slot up to {end}",
        refused: "{me} doesn't accept slot {slot} yet, because its log ends at slot {end}",
        overridden: "{me} accepts slot {slot} even though its log ends at slot {end}, which leaves a hole",
    };
);

pub(super) const DROP_TORN_PROPOSALS: RuleInfo = RuleInfo { ..acceptor::DROP_TORN_PROPOSALS };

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

pub(super) const REPORT_WHAT_CAN_BE_READ: RuleInfo = RuleInfo { ..acceptor::REPORT_WHAT_CAN_BE_READ };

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
