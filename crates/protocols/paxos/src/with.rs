//! What a server does under the extra rules, which sound plausible but aren't part of Paxos.
//!
//! This is the counterpart of `without.rs`. A handler only calls a function here when one of its rules is switched
//! on, so you can skip every call to `with` when reading the code as plain Paxos.

use crate::durable::Delta;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, Proposal};
use crate::rules::{
    self, AcceptOnce, AllMustAccept, AllMustPromise, GiveUpOnConflict, GiveUpOnReport, ListenToOne,
    NeverReturn, OneAttempt, OwnOnConflict, PromiseOnce, ProposeOnce,
};
use protocol::{NodeId, RuleSet};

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
    if !history.has_crashed {
        remember(paxos, ServerHistory { has_booted: true, has_crashed: history.has_booted, ..history }, fx);
    }
}

/// Returns true if the server must ignore all input.
pub(crate) fn never_return(paxos: &Paxos, fx: &mut Fx) -> bool {
    fx.refuses(paxos.acceptor.history.has_crashed, NeverReturn)
}

// The proposer.

/// Returns true if the proposer must not start another ballot.
pub(crate) fn one_attempt(paxos: &mut Paxos, fx: &mut Fx) -> bool {
    let history = paxos.acceptor.history;
    let forbids = fx.refuses(history.has_tried, OneAttempt);
    if !forbids {
        remember(paxos, ServerHistory { has_tried: true, ..history }, fx);
    }
    forbids
}

/// Returns true if the proposer must not make another proposal.
pub(crate) fn propose_once(paxos: &mut Paxos, ballot: Ballot, fx: &mut Fx) -> bool {
    let history = paxos.acceptor.history;
    let forbids = fx.refuses(history.has_proposed, ProposeOnce { ballot });
    if fx.is_on::<ProposeOnce>() && !forbids {
        remember(paxos, ServerHistory { has_proposed: true, ..history }, fx);
    }
    forbids
}

/// Returns true if `have` promises aren't enough.
pub(crate) fn all_must_promise(have: usize, servers: usize, ballot: Ballot, fx: &mut Fx) -> bool {
    fx.refuses(have < servers, AllMustPromise { have, servers, ballot })
}

/// The rules that [`give_up`] checks.
pub(crate) const GIVE_UP_RULES: RuleSet =
    RuleSet::of(&[rules::GIVE_UP_ON_REPORT, rules::GIVE_UP_ON_CONFLICT]);

/// Returns true if the reports force the proposer to give up.
pub(crate) fn give_up(ballot: Ballot, reports: &[&Proposal], fx: &mut Fx) -> bool {
    let Some(first) = reports.first() else { return false };
    fx.refuses(true, GiveUpOnReport { ballot, reported: first.ballot })
        || conflict(reports).is_some_and(|(one, other)| fx.refuses(true, GiveUpOnConflict { one, other }))
}

/// Returns true if the proposer must use its own value despite the reports.
pub(crate) fn own_on_conflict(reports: &[&Proposal], fx: &mut Fx) -> bool {
    conflict(reports).is_some_and(|(one, other)| fx.refuses(true, OwnOnConflict { one, other }))
}

/// Returns the ballots of two reports with different values, if there are any.
fn conflict(reports: &[&Proposal]) -> Option<(Ballot, Ballot)> {
    let first = reports.first()?;
    let other = reports.iter().find(|report| report.value != first.value)?;
    Some((first.ballot, other.ballot))
}

// The acceptor.

/// The rules that [`refuses_promise`] checks.
pub(crate) const PROMISING_RULES: RuleSet = RuleSet::of(&[rules::LISTEN_TO_ONE, rules::PROMISE_ONCE]);

/// The rules that [`refuses_proposal`] checks.
pub(crate) const ACCEPTING_RULES: RuleSet = RuleSet::of(&[rules::LISTEN_TO_ONE, rules::ACCEPT_ONCE]);

/// Returns true if the acceptor must refuse to promise this ballot.
pub(crate) fn refuses_promise(paxos: &Paxos, from: NodeId, ballot: Ballot, fx: &mut Fx) -> bool {
    let promised = paxos.acceptor.promised;
    let is_other = promised != Ballot::default() && promised != ballot;
    listen_to_one(paxos, from, fx) || fx.refuses(is_other, PromiseOnce { ballot, promised })
}

/// Returns true if the acceptor must refuse this proposal.
pub(crate) fn refuses_proposal(paxos: &Paxos, from: NodeId, proposal: &Proposal, fx: &mut Fx) -> bool {
    let other = paxos.acceptor.accepted.as_ref().filter(|accepted| accepted.value != proposal.value);
    listen_to_one(paxos, from, fx)
        || other.is_some_and(|other| {
            fx.refuses(true, AcceptOnce { ballot: proposal.ballot, accepted: other.ballot })
        })
}

fn listen_to_one(paxos: &Paxos, from: NodeId, fx: &mut Fx) -> bool {
    let promised = paxos.acceptor.promised;
    let is_other = promised.owner().is_some_and(|owner| owner != from);
    fx.refuses(is_other, ListenToOne { proposer: from, promised })
}

// The learner.

/// Returns true if `have` acceptances aren't enough.
pub(crate) fn all_must_accept(have: usize, servers: usize, ballot: Ballot, fx: &mut Fx) -> bool {
    fx.refuses(have < servers, AllMustAccept { have, servers, ballot })
}
