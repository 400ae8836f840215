//! Describes the conditions of the two phases with their values, for the card that explains a step.
//!
//! Both protocols share these. A rule provides the check for its own condition, and handlers report the others.
//! The protocols never read any of this.

use crate::proposal::{Ballot, Proposal, ballot_text};
use protocol::{Check, Clause, NodeId, NodeSet, Notation, RuleId, compared};

/// The acceptor's variables already show its only slot.
pub(crate) const NOTATION: Notation = Notation { log: None, omitted: &["waiting"], ..Notation::PLAIN };

const PHASE_1A: &str = "§2.2, phase 1 (a)";
const PHASE_1B: &str = "§2.2, phase 1 (b)";
const PHASE_2A: &str = "§2.2, phase 2 (a)";
const PHASE_2B: &str = "§2.2, phase 2 (b)";
const LEARNING: &str = "§2.3";
/// The section that turns the algorithm into Multi-Paxos.
pub(crate) const STATE_MACHINE: &str = "§3";

pub(crate) const fn clause(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "Paxos Made Simple", heading, rule }
}

pub(crate) fn new_ballot(rule: RuleId, ballot: Ballot, highest: Ballot) -> Check {
    let test = format!("highest ballot seen is {}, so it picks {ballot}", ballot_text(highest));
    clause(PHASE_1A, rule).passed(test, "prepare")
}

/// Compares a request's ballot with the acceptor's promise. `finding` applies if the ballot isn't lower.
pub(crate) fn against_promise(
    clause: Clause,
    ballot: Ballot,
    promised: Ballot,
    holds: bool,
    finding: &'static str,
) -> Check {
    if promised == Ballot::default() {
        return clause.passed(format!("ballot {ballot}, and nothing promised yet"), finding);
    }
    clause.passed_if(holds, compared("ballot", ballot, "promised", promised), [finding, "too low"])
}

pub(crate) fn prepare(rule: RuleId, ballot: Ballot, promised: Ballot, holds: bool) -> Check {
    against_promise(clause(PHASE_1B, rule), ballot, promised, holds, "may promise")
}

pub(crate) fn accept(rule: RuleId, ballot: Ballot, promised: Ballot, holds: bool) -> Check {
    against_promise(clause(PHASE_2B, rule), ballot, promised, holds, "may accept")
}

/// Describes a promise that arrives when the server isn't in phase 1.
pub(crate) fn late_promise(rule: RuleId) -> Check {
    clause(PHASE_2A, rule).idle("no longer in phase 1".into(), "nothing to count")
}

fn count(clause: Clause, what: &str, servers: NodeSet, needed: usize) -> Check {
    let test = format!("{what} by {} ({}, needs {needed})", servers.listed(), servers.len());
    if servers.len() >= needed { clause.passed(test, "enough") } else { clause.idle(test, "not enough yet") }
}

pub(crate) fn promises<T>(rule: RuleId, ballot: Ballot, promises: &[(NodeId, T)], needed: usize) -> Check {
    let servers = NodeSet::of(promises.iter().map(|(node, _)| *node));
    count(clause(PHASE_2A, rule), &format!("{ballot} promised"), servers, needed)
}

/// Describes the highest-numbered proposal that the promises report. `scope` names the slot, if there are several.
pub(crate) fn reported(rule: RuleId, scope: &str, highest: Option<&Proposal>) -> Check {
    let clause = clause(PHASE_2A, rule);
    match highest {
        Some(Proposal { ballot, value }) => clause
            .passed(format!("highest report{scope} is {value}, from ballot {ballot}"), "must propose it"),
        None => clause.passed(format!("no promise reports a value{scope}"), "free to choose"),
    }
}

pub(crate) fn acceptances(rule: RuleId, ballot: Ballot, acceptors: &[NodeId], needed: usize) -> Check {
    count(
        clause(LEARNING, rule),
        &format!("{ballot} accepted"),
        NodeSet::of(acceptors.iter().copied()),
        needed,
    )
}

/// Describes a message about a value that the server already knows to be chosen.
pub(crate) fn already_chosen(rule: RuleId) -> Check {
    clause(LEARNING, rule).idle("the chosen value is already known".into(), "nothing to learn")
}

pub(crate) fn decision_received(rule: RuleId, ballot: Ballot) -> Check {
    let test = format!("another server counted a quorum for ballot {ballot}");
    clause(LEARNING, rule).passed(test, "chosen")
}

/// Compares the server's own ballot with a higher one that it has heard of.
pub(crate) fn preempted(rule: RuleId, own: Ballot, higher: Ballot) -> Check {
    clause("§2.2, end", rule).failed(compared("own ballot", own, "ballot", higher), "preempted")
}
