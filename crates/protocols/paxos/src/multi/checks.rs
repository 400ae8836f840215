//! Describes the conditions that Multi-Paxos adds to the two phases, for the card that explains a step.

use crate::checks::{STATE_MACHINE, against_promise, clause};
use crate::multi::rules;
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use protocol::{Check, Notation, compared};

pub(crate) use crate::checks::{
    acceptances, already_chosen, decision_received, late_promise, new_ballot, preempted, prepare, promises,
    reported,
};

/// The names in *Paxos Made Moderately Complex*.
pub(crate) const NOTATION: Notation =
    Notation { log: Some("slot"), omitted: &["last_accepted", "waiting"], ..Notation::PLAIN };

pub(crate) fn heartbeat(ballot: Ballot, promised: Ballot) -> Check {
    against_promise(
        clause(STATE_MACHINE, rules::LEADER_RESTARTS_TIMER),
        ballot,
        promised,
        ballot >= promised,
        "not stale",
    )
}

/// Compares the slots that the leader has decided with those that this server knows of.
pub(crate) fn leader_decided(decided: Slot, own: Slot) -> Check {
    let clause = clause(STATE_MACHINE, rules::CATCH_UP);
    let test = compared("decided", decided, "own", own);
    if decided > own {
        clause.passed(test, "behind the leader")
    } else {
        clause.idle(test, "nothing to learn")
    }
}

/// Describes a command for `slot`, for which the leader's ballot has already been through phase 1.
pub(crate) fn free_slot(slot: Slot, ballot: Ballot) -> Check {
    clause(STATE_MACHINE, rules::ONE_VALUE_A_SLOT)
        .passed(format!("ballot {ballot} is already promised for slot {slot}"), "skip phase 1")
}
