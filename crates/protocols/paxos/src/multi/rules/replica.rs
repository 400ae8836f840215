//! The replica's rules: when a command is executed, and what its client is told.

use super::{LIVENESS, SAFETY};
use crate::multi::slots::Slot;
use protocol::{ClientId, Grade, NodeId, RuleInfo, Shape, Wording, rule};

pub(super) const EXECUTE_IN_SLOT_ORDER: RuleInfo = RuleInfo {
    key: "execute-in-slot-order",
    words: "A server executes chosen commands in slot order, and waits if one is missing.",
    source: "Paxos Made Moderately Complex, invariants R2 and R3",
    promise: "ordered-execution",
    when_off: "It skips slots that aren't decided yet. Decisions can reach each server in a different order, \
               so the same log leaves them with different data.",
    needs: "a slot that's decided before an earlier one",
    shape: Shape { late: &["Accept"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct ExecuteInSlotOrder {
        slot: Slot,
        slot_out: Slot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} can't execute slot {slot} yet, because slot {slot_out} comes first",
        overridden: "{me} skips slot {slot_out} and executes slot {slot}",
        ..Wording::NONE
    };
);

pub(super) const RUN_EACH_COMMAND_ONCE: RuleInfo = RuleInfo {
    key: "run-each-command-once",
    words: "A command is only executed once, even if it's chosen for a second slot. Every server remembers \
            each client's last command, and checks before executing.",
    source: "Paxos Made Moderately Complex, replica (perform)",
    promise: "exactly-once",
    when_off: "A retry gets its own slot and takes effect again, because Paxos decides each slot separately.",
    needs: "a client that retries a command",
    shape: Shape { impatient_clients: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct RunEachCommandOnce {
        client: ClientId,
        seq: u32,
    }

    const WORDING: Wording = Wording {
        held: "{me} has already executed {client}'s command {seq}, so it doesn't execute it again",
        overridden: "{me} executes {client}'s command {seq} a second time",
        ..Wording::NONE
    };
);

rule!(
    /// A retry of a command that has been proposed or decided, but not executed yet.
    struct AlreadyProposed {
        client: ClientId,
        seq: u32,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} already has {client}'s command {seq} in slot {slot}, so it doesn't propose it again",
        overridden: "{me} treats {client}'s command {seq} as new, even though it's already in slot {slot}",
        ..Wording::NONE
    };
);

rule!(
    /// A command that arrives after a later one from the same client.
    struct Overtaken {
        client: ClientId,
        seq: u32,
        later: u32,
    }

    const WORDING: Wording = Wording {
        held: "{me} skips {client}'s command {seq} because it has already executed the later command {later}",
        overridden: "{me} doesn't skip {client}'s command {seq}, even though it has already executed the later \
                     command {later}",
        ..Wording::NONE
    };
);

pub(super) const ANSWER_AFTER_EXECUTION: RuleInfo = RuleInfo {
    key: "answer-after-execution",
    words: "A client only gets a result once its command has been chosen and executed.",
    source: "Paxos Made Moderately Complex, replica (perform); Paxos Made Simple §3",
    promise: "linearizability",
    when_off: "The leader answers as soon as it has proposed the command. If it crashes before a quorum \
               accepts, an acknowledged write can be lost.",
    ..SAFETY
};

rule!(
    struct AnswerAfterExecution {
        client: ClientId,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} has proposed {client}'s command for slot {slot}, but doesn't answer yet because another \
               value may be chosen",
        overridden: "{me} answers {client}, even though the command has only been proposed for slot {slot}",
        ..Wording::NONE
    };
);

pub(super) const UNKNOWN_IS_NOT_FAILED: RuleInfo = RuleInfo {
    key: "unknown-is-not-failed",
    words: "A preempted leader doesn't report its proposals as failed, because they may still be chosen.",
    source: "Paxos Made Simple §2.2, P2c",
    promise: "linearizability",
    when_off: "It tells waiting clients that their commands have failed, but the next leader may find those \
               commands in the promises and decide them.",
    needs: "a leader that's preempted while clients are waiting",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct UnknownIsNotFailed {
        client: ClientId,
        slot: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} can't tell {client} whether its command in slot {slot} will take effect",
        overridden: "{me} tells {client} that its command failed, even though it may still be chosen for \
                     slot {slot}",
        ..Wording::NONE
    };
);

pub(super) const REDIRECT_WITH_HINT: RuleInfo = RuleInfo {
    key: "redirect-with-hint",
    words: "A server that isn't the leader tells clients which server it thinks is.",
    source: "Common practice, as in Raft dissertation §6.2",
    when_off: "The client has to find the leader by trial and error, and each wrong guess costs a round trip \
               or a timeout.",
    ..LIVENESS
};

rule!(
    struct RedirectWithHint {
        client: ClientId,
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} redirects {client} to {leader}, the last leader it heard from",
        overridden: "{me} doesn't redirect {client} to {leader}, the last leader it heard from",
        ..Wording::NONE
    };
);
