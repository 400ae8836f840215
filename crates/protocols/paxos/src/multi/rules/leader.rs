//! The rules for a leader, which single-decree Paxos doesn't have.

use super::{LIVENESS, OPTION, SAFETY};
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use crate::rules::preempted;
use protocol::{Check, Grade, NodeId, RuleId, RuleInfo, Shape, Wording, rule};

pub(super) const FILL_HOLES: RuleInfo = RuleInfo {
    key: "fill-holes",
    words: "A new leader fills any holes between the reported slots with no-ops.",
    source: "Paxos Made Simple §3",
    when_off: "It leaves the hole empty, which blocks every later slot because slots are executed in order. \
               A no-op closes the gap without changing any data.",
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
        overridden: "{me} leaves a hole in slot {slot}",
        ..Wording::NONE
    };
);

pub(super) const ONE_VALUE_A_SLOT: RuleInfo = RuleInfo {
    key: "one-value-a-slot",
    words: "A leader only proposes one value per slot in its ballot.",
    source: "Paxos Made Moderately Complex, invariant C1",
    promise: "one-value-a-ballot",
    when_off: "It proposes a second command for an undecided slot. Both have the same ballot, so servers \
               can't tell which one was chosen.",
    needs: "two commands in flight at once",
    ..SAFETY
};

rule!(
    struct OneValuePerSlot {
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
    when_off: "It only sends each proposal once. If too many copies are lost, that slot blocks all later \
               ones until a new ballot starts.",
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
    when_off: "An old leader's heartbeat can make a follower execute a value that lost, because our \
               heartbeats announce decided slots without their values. Paxos itself stays safe.",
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
        Some(preempted(rule, self.ballot, self.higher))
    }
);

pub(super) const LEADER_RESTARTS_TIMER: RuleInfo = RuleInfo {
    key: "leader-restarts-timer",
    words: "A server that hears from a leader holds off on starting its own ballot.",
    source: "Common practice, as in Raft §5.2",
    when_off: "Its timer keeps running, so it replaces a leader that's working fine. Each takeover repeats \
               phase 1 and interrupts the commands in progress.",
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
