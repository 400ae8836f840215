//! Reports what a server is doing where no rule's condition already does: the sentences about counts and reports,
//! and the remaining rows of a step's card. Multi-Paxos shares the generic functions.
//!
//! Nothing here changes a server, so you can skip every call to `narrate` when reading the code as plain Paxos.

use crate::count::Count;
use crate::node::Fx;
use crate::proposal::{Ballot, Proposal, Value, ballot_text};
use crate::quorum::Quorum;
use crate::rules::{
    FreshBallot, HighestBallotWins, LEARNING, Majority, MinorityReportCounts, PHASE_1A, PHASE_2A, Shared,
    WholePromiseQuorum, clause,
};
use crate::without;
use protocol::{Check, Clause, Effects, HasRule, Index, NodeId, NodeSet, is_majority};

// Phase 1.

pub(crate) fn new_ballot<P: Shared>(ballot: Ballot, highest: Ballot, fx: &mut Effects<P>) {
    fx.check(|| {
        let test = format!("highest ballot seen is {}, so it picks {ballot}", ballot_text(highest));
        clause(PHASE_1A, <P as HasRule<FreshBallot>>::ID).passed(test, "prepare")
    });
}

/// Reports a promise that arrives when the server isn't in phase 1.
pub(crate) fn late_promise<P: Shared>(fx: &mut Effects<P>) {
    let clause = clause(PHASE_2A, P::PROMISES_BEFORE_ACCEPT);
    fx.check(|| clause.idle("no longer in phase 1".into(), "nothing to count"));
}

/// Reports the count of promises for a ballot.
pub(crate) fn promises<P: Shared, T>(
    ballot: Ballot,
    promises: &[(NodeId, T)],
    quorum: Quorum,
    fx: &mut Effects<P>,
) {
    fx.check(|| {
        let servers = NodeSet::of(promises.iter().map(|(node, _)| *node));
        count_check(
            clause(PHASE_2A, P::PROMISES_BEFORE_ACCEPT),
            &format!("{ballot} promised"),
            servers,
            quorum,
        )
    });
    quorum_size(promises.len(), quorum, fx);
}

// Phase 2.

/// Reports the proposal with the highest ballot among the promises. `slot` is `None` in single-decree Paxos.
pub(crate) fn highest_report<P: Shared>(
    slot: Option<Index>,
    highest: Option<&Proposal>,
    fx: &mut Effects<P>,
) {
    fx.check(|| {
        let clause = clause(PHASE_2A, P::ADOPT_REPORTED_VALUE);
        let scope = slot.map_or_default(|slot| format!(" for slot {slot}"));
        match highest {
            Some(Proposal { ballot, value }) => clause
                .passed(format!("highest report{scope} is {value}, from ballot {ballot}"), "must propose it"),
            None => clause.passed(format!("no promise reports a value{scope}"), "free to choose"),
        }
    });
}

/// Reports the highest of the `reports`, and why it counts.
pub(crate) fn reports(
    highest: Option<&Proposal>,
    reports: &[&Proposal],
    own: &Value,
    servers: usize,
    fx: &mut Fx,
) {
    highest_report(None, highest, fx);

    // A proposer that may pick another report gives its own reasons.
    if let Some(highest) = highest
        && fx.are_unchanged(without::REPORT_RULES)
    {
        rival_reports(highest, reports.iter().copied(), fx);
        if let Some(rule) = minority_report(highest, reports, own, servers) {
            fx.note(rule);
        }
    }
}

/// Reports that `highest` beats the other reports, if any of them is from another ballot.
pub(crate) fn rival_reports<'a, P: Shared>(
    highest: &Proposal,
    reports: impl Iterator<Item = &'a Proposal>,
    fx: &mut Effects<P>,
) {
    if fx.is_observed()
        && let Some(lowest) = reports.map(|report| report.ballot).min()
    {
        fx.obeys(HighestBallotWins { highest: highest.ballot, lowest });
    }
}

/// Returns the rule that applies if `reported` displaces the proposer's own value although a minority reports it.
pub(crate) fn minority_report(
    reported: &Proposal,
    reports: &[&Proposal],
    own: &Value,
    servers: usize,
) -> Option<MinorityReportCounts> {
    let ballot = reported.ballot;
    let reporters = reports.iter().filter(|report| report.ballot == ballot).count();
    (reported.value != *own && !is_majority(reporters, servers))
        .then_some(MinorityReportCounts { reporters, ballot })
}

// Learning.

/// Reports the count of acceptances for a proposal.
pub(crate) fn acceptances<P: Shared>(count: &Count, quorum: Quorum, fx: &mut Effects<P>) {
    fx.check(|| {
        let what = format!("{} accepted", count.proposal.ballot);
        let servers = NodeSet::of(count.acceptors.iter().copied());
        count_check(clause(LEARNING, P::DECIDE_ON_MAJORITY), &what, servers, quorum)
    });
    quorum_size(count.acceptors.len(), quorum, fx);
}

/// Reports a message about a value that the server already knows to be chosen.
pub(crate) fn already_chosen<P: Shared>(fx: &mut Effects<P>) {
    let clause = clause(LEARNING, P::DECIDE_ON_MAJORITY);
    fx.check(|| clause.idle("the chosen value is already known".into(), "nothing to learn"));
}

pub(crate) fn decision_received<P: Shared>(ballot: Ballot, fx: &mut Effects<P>) {
    let clause = clause(LEARNING, P::DECIDE_ON_MAJORITY);
    fx.check(|| clause.passed(format!("another server counted a quorum for ballot {ballot}"), "chosen"));
}

// Counts.

fn count_check(clause: Clause, what: &str, servers: NodeSet, Quorum { size, .. }: Quorum) -> Check {
    let test = format!("{what} by {} ({}, needs {size})", servers.listed(), servers.len());
    if servers.len() >= size { clause.passed(test, "enough") } else { clause.idle(test, "not enough yet") }
}

/// Reports the rule that sets the quorum's size, once `have` would be enough without that rule.
fn quorum_size<P: Shared>(have: usize, quorum: Quorum, fx: &mut Effects<P>) {
    let Quorum { servers, size: needed, .. } = quorum;
    if quorum.exceeds_majority && is_majority(have, servers) {
        fx.allows(have >= needed, WholePromiseQuorum { have, servers, needed });
    } else if !quorum.is_flexible && 2 * have >= servers {
        fx.allows(have >= needed, Majority { have, servers, needed });
    }
}
