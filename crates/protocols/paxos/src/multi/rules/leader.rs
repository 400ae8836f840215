//! The leader's rules, which PMMC divides between scouts (phase 1) and commanders (phase 2).

use super::{LIVENESS, OPTION, SAFETY};
use crate::multi::checks;
use crate::multi::slots::Slot;
use crate::proposal::{self, Ballot};
use crate::rules::proposer;
use protocol::{Check, Claim, Grade, NodeId, Rule, RuleId, RuleInfo, Shape, Trust, Verdict, Wording, rule};

pub(super) const FRESH_BALLOT: RuleInfo = RuleInfo {
    words: "A server's new ballot is higher than any it has used or knows of.",
    when_off: "It reuses the highest round it has seen, which it may have used before.",
    needs: "a leader that crashes and restarts",
    shape: Shape { slow_disk: true, crashes: true, ..Shape::ANY },
    ..proposer::FRESH_BALLOT
};

pub(super) const BALLOTS_ARE_OWNED: RuleInfo = RuleInfo {
    words: "Each ballot includes its leader's number, so two servers never use the same ballot.",
    source: "Paxos Made Moderately Complex, ballots; Paxos Made Simple §2.5",
    when_off: "A ballot is just a round number, so two servers may use the same one.",
    ..proposer::BALLOTS_ARE_OWNED
};

pub(super) const PROMISE_FOR_THIS_BALLOT: RuleInfo = RuleInfo {
    words: "A server only counts promises for its current ballot.",
    source: "Paxos Made Moderately Complex, scout; Paxos Made Simple §2.2, phase 2 (a)",
    ..proposer::PROMISE_FOR_THIS_BALLOT
};

pub(super) const PROMISES_BEFORE_ACCEPT: RuleInfo = RuleInfo {
    key: "promises-before-accept",
    words: "A server only becomes the leader once a quorum, normally a majority, has promised its ballot.",
    source: "Paxos Made Moderately Complex, scout (adopted); Paxos Made Simple §2.2, phase 2 (a)",
    when_off: "It becomes the leader after the first promise, which is its own.",
    held_grade: Grade::Turning,
    refused_grade: Grade::Routine,
    ..SAFETY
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
    key: "minority-report-counts",
    words: "A proposal counts even if only a minority reports it.",
    source: "Paxos Made Moderately Complex, leader (pmax); Paxos Made Simple §2.2, P2c",
    when_off: "It assumes that a proposal reported by a minority wasn't chosen, and fills the slot with a \
               no-op.",
    held_grade: Grade::Notable,
    ..SAFETY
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
    key: "adopt-reported-value",
    words: "A new leader takes the value that the promises report for a slot and proposes it again in its \
            own ballot.",
    source: "Paxos Made Moderately Complex, leader (adopted), invariant C2; Paxos Made Simple §2.2, P2c",
    when_off: "It gives the slot to the next client, whatever the promises report.",
    held_grade: Grade::Notable,
    ..SAFETY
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

pub(super) const FILL_HOLES: RuleInfo = RuleInfo {
    key: "fill-holes",
    words: "A new leader fills any holes between the reported slots with no-ops.",
    source: "Paxos Made Simple §3",
    when_off: "It leaves the hole empty, which blocks every slot after it.",
    needs: "a lost proposal followed by one that got through",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct FillHoles {
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} fills the hole in slot {slot} with a no-op",
        overridden: "{me} leaves a hole in slot {slot}, so nothing after it can be executed",
        ..Wording::NONE
    };
);

pub(super) const ONE_VALUE_A_SLOT: RuleInfo = RuleInfo {
    key: "one-value-a-slot",
    words: "A leader only proposes one value per slot in its ballot.",
    source: "Paxos Made Moderately Complex, invariant C1",
    promise: "one-value-a-ballot",
    when_off: "It also proposes the next command for a slot that's still undecided.",
    needs: "two commands in flight at once",
    ..SAFETY
};

rule!(
    struct OneValueASlot {
        last: Slot,
        ballot: Ballot,
        next: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} puts the next command in slot {next} because it has already proposed one for slot {last} \
               in ballot {ballot}",
        overridden: "{me} proposes a second value for slot {last} in ballot {ballot}, instead of using slot \
                     {next}",
        ..Wording::NONE
    };
);

pub(super) const WINDOW: RuleInfo = RuleInfo {
    key: "window",
    words: "A leader only proposes a limited number of slots beyond the last one it has executed.",
    source: "Paxos Made Moderately Complex, invariant R5",
    when_off: "It proposes every command immediately.",
    needs: "more commands at once than the `window` option allows",
    shape: Shape { options: &[("window", 1)], ..Shape::ANY },
    ..OPTION
};

rule!(
    struct Window {
        slot: Slot,
        slot_out: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} makes a proposal for slot {slot}, which is inside the window that starts at slot \
               {slot_out}",
        refused: "The command for slot {slot} has to wait because it's beyond the window that starts at slot \
                  {slot_out}",
        overridden: "{me} makes a proposal for slot {slot}, even though it's beyond the window that starts \
                     at slot {slot_out}",
    };
);

pub(super) const REPEAT_UNTIL_ACCEPTED: RuleInfo = RuleInfo {
    key: "repeat-until-accepted",
    words: "At each heartbeat, a leader resends its undecided proposals to the servers that haven't accepted \
            them.",
    source: "Paxos Made Moderately Complex, when Paxos works (messages are sent again until they are answered)",
    when_off: "It only sends each proposal once, so a lost message isn't made up for until the leader \
               changes.",
    needs: "a network that loses messages, or a crash",
    ..LIVENESS
};

rule!(
    struct RepeatUntilAccepted {
        acceptor: NodeId,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} resends its proposal for slot {slot} because {acceptor} hasn't answered yet",
        overridden: "{me} doesn't resend its proposal for slot {slot}, even though {acceptor} hasn't \
                     answered yet",
        ..Wording::NONE
    };
);

pub(super) const YIELD_TO_HIGHER_BALLOT: RuleInfo = RuleInfo {
    key: "yield-to-higher-ballot",
    words: "A leader steps down when it hears about a higher ballot.",
    source: "Paxos Made Moderately Complex, leader (preempted)",
    when_off: "It keeps leading, and may report the higher ballot's decisions as its own.",
    shape: Shape { late: &["Accept", "Decide", "Heartbeat"], rivals: true, ..Shape::ANY },
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct YieldToHigherBallot {
        ballot: Ballot,
        higher: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} gives up on ballot {ballot} because {higher} is higher",
        overridden: "{me} sticks with ballot {ballot}, even though {higher} is higher",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        Some(checks::preempted(rule, self.ballot, self.higher))
    }
);

pub(super) const BACK_OFF: RuleInfo = RuleInfo {
    key: "back-off",
    words: "A server that loses to a higher ballot waits for a random time before trying again.",
    source: "Paxos Made Moderately Complex, when Paxos works",
    when_off: "It tries again after a millisecond, so two servers can keep blocking each other forever.",
    needs: "two servers competing to lead",
    held_grade: Grade::Notable,
    ..LIVENESS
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

pub(super) const LEADER_RESTARTS_TIMER: RuleInfo = RuleInfo {
    key: "leader-restarts-timer",
    words: "A server that hears from a leader holds off on starting its own ballot.",
    source: "Common practice, as in Raft §5.2",
    when_off: "Its timer keeps running, so it replaces a leader that's working fine.",
    ..LIVENESS
};

rule!(
    struct LeaderRestartsTimer {
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} hears from its leader, {leader}, so it restarts its timer",
        overridden: "{me} hears from its leader, {leader}, but its timer keeps running",
        ..Wording::NONE
    };
);

pub(super) const WHOLE_PROMISE_QUORUM: RuleInfo = proposer::WHOLE_PROMISE_QUORUM;
