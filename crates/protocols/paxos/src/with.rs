//! What a server does under the extra rules, which sound plausible but aren't part of Paxos.
//!
//! This is the counterpart of `without.rs`. Each function does nothing unless its rule is switched on, so you
//! can skip every call to `with::` when reading the code as plain Paxos.

use crate::durable::Delta;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, Proposal, owner, two_ballots};
use crate::rules;
use protocol::{NodeId, values};

/// The persistent state that the extra rules need.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServerHistory {
    has_booted: bool,
    has_crashed: bool,
    has_tried: bool,
    has_proposed: bool,
}

fn remember(paxos: &mut Paxos, history: ServerHistory, fx: &mut Fx) {
    paxos.acceptor.history = history;
    paxos.outbox.write(Delta::ServerHistory(history), fx);
}

/// Records a boot. Any boot after the first means that the server has crashed.
pub(crate) fn boot(paxos: &mut Paxos, fx: &mut Fx) {
    let history = paxos.acceptor.history;
    if fx.has_extra(rules::NEVER_RETURN) && !history.has_crashed {
        remember(paxos, ServerHistory { has_booted: true, has_crashed: history.has_booted, ..history }, fx);
    }
}

/// Returns true if the server must ignore all input.
pub(crate) fn never_return(paxos: &Paxos, fx: &mut Fx) -> bool {
    fx.forbids(rules::NEVER_RETURN, paxos.acceptor.history.has_crashed, values![])
}

// The proposer.

/// Returns true if the proposer must not start another ballot.
pub(crate) fn one_attempt(paxos: &mut Paxos, fx: &mut Fx) -> bool {
    let history = paxos.acceptor.history;
    let forbids = fx.forbids(rules::ONE_ATTEMPT, history.has_tried, values![]);
    if fx.has_extra(rules::ONE_ATTEMPT) && !forbids {
        remember(paxos, ServerHistory { has_tried: true, ..history }, fx);
    }
    forbids
}

/// Returns true if the proposer must not make another proposal.
pub(crate) fn propose_once(paxos: &mut Paxos, ballot: Ballot, fx: &mut Fx) -> bool {
    let history = paxos.acceptor.history;
    let forbids = fx.forbids(rules::PROPOSE_ONCE, history.has_proposed, values![ballot, owner(ballot)]);
    if fx.has_extra(rules::PROPOSE_ONCE) && !forbids {
        remember(paxos, ServerHistory { has_proposed: true, ..history }, fx);
    }
    forbids
}

/// Returns true if `have` promises aren't enough.
pub(crate) fn all_must_promise(have: usize, servers: usize, ballot: Ballot, fx: &mut Fx) -> bool {
    fx.forbids(rules::ALL_MUST_PROMISE, have < servers, values![have, servers, ballot, owner(ballot)])
}

/// Returns true if the reports force the proposer to give up.
pub(crate) fn give_up(ballot: Ballot, reports: &[&Proposal], fx: &mut Fx) -> bool {
    let Some(first) = reports.first() else { return false };
    let values = two_ballots(ballot, first.ballot);
    fx.forbids(rules::GIVE_UP_ON_REPORT, true, values)
        || conflict(reports).is_some_and(|two| fx.forbids(rules::GIVE_UP_ON_CONFLICT, true, two))
}

/// Returns true if the proposer must use its own value despite the reports.
pub(crate) fn own_on_conflict(reports: &[&Proposal], fx: &mut Fx) -> bool {
    conflict(reports).is_some_and(|two| fx.forbids(rules::OWN_ON_CONFLICT, true, two))
}

/// Returns the ballots of two reports with different values, if there are any.
fn conflict(reports: &[&Proposal]) -> Option<[i32; 4]> {
    let first = reports.first()?;
    let other = reports.iter().find(|report| report.value != first.value)?;
    Some(two_ballots(first.ballot, other.ballot))
}

// The acceptor.

/// Returns true if the acceptor must refuse to promise this ballot.
pub(crate) fn refuses_promise(paxos: &Paxos, from: NodeId, ballot: Ballot, fx: &mut Fx) -> bool {
    let promised = paxos.acceptor.promised;
    let is_other = promised != Ballot::default() && promised != ballot;
    listen_to_one(paxos, from, fx) || fx.forbids(rules::PROMISE_ONCE, is_other, two_ballots(ballot, promised))
}

/// Returns true if the acceptor must refuse this proposal.
pub(crate) fn refuses_proposal(paxos: &Paxos, from: NodeId, proposal: &Proposal, fx: &mut Fx) -> bool {
    let other = paxos.acceptor.accepted.as_ref().filter(|accepted| accepted.value != proposal.value);
    listen_to_one(paxos, from, fx)
        || other.is_some_and(|other| {
            fx.forbids(rules::ACCEPT_ONCE, true, two_ballots(proposal.ballot, other.ballot))
        })
}

fn listen_to_one(paxos: &Paxos, from: NodeId, fx: &mut Fx) -> bool {
    let promised = paxos.acceptor.promised;
    let is_other = promised.owner().is_some_and(|owner| owner != from);
    fx.forbids(rules::LISTEN_TO_ONE, is_other, values![from, promised, owner(promised)])
}

// The learner.

/// Returns true if `have` acceptances aren't enough.
pub(crate) fn all_must_accept(have: usize, servers: usize, ballot: Ballot, fx: &mut Fx) -> bool {
    fx.forbids(rules::ALL_MUST_ACCEPT, have < servers, values![have, servers, ballot, owner(ballot)])
}
