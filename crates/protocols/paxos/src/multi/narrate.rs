//! Reports what Multi-Paxos adds to the two phases, where no rule's condition already does.
//!
//! Nothing here changes a server, so you can skip every call to `narrate` when reading the code.

use crate::multi::node::Fx;
use crate::multi::rules;
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use crate::rules::{STATE_MACHINE, against_promise, clause};
use protocol::compared;

pub(crate) use crate::narrate::{
    acceptances, already_chosen, decision_received, highest_report, late_promise, new_ballot, promises,
    rival_reports,
};

pub(crate) fn heartbeat(ballot: Ballot, promised: Ballot, fx: &mut Fx) {
    let clause = clause(STATE_MACHINE, rules::LEADER_RESTARTS_TIMER);
    fx.check(|| against_promise(clause, ballot, promised, "not stale"));
}

/// Compares the slots that the leader has decided with those that this server knows of.
pub(crate) fn leader_decided(decided: Slot, own: Slot, fx: &mut Fx) {
    fx.check(|| {
        let clause = clause(STATE_MACHINE, rules::CATCH_UP);
        let test = compared("decided", decided, "own", own);
        if decided > own {
            clause.passed(test, "behind the leader")
        } else {
            clause.idle(test, "nothing to learn")
        }
    });
}

/// Reports a command for `slot`, for which the leader's ballot has already been through phase 1.
pub(crate) fn free_slot(slot: Slot, ballot: Ballot, fx: &mut Fx) {
    let clause = clause(STATE_MACHINE, rules::ONE_VALUE_A_SLOT);
    fx.check(|| {
        clause.passed(format!("ballot {ballot} is already promised for slot {slot}"), "skip phase 1")
    });
}
