//! What a server does under the extra rules, which sound plausible but aren't part of Paxos.
//!
//! This is the counterpart of `without.rs`. These functions have no effect until a scenario adds one of the rules,
//! so you can skip every call to `extra_rules` when reading the code as plain Paxos.

use crate::durable::Delta;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, Proposal};
use crate::rules::{
    AcceptOnce, GiveUpOnConflict, GiveUpOnReport, ListenToOne, NeverReturn, OneAttempt, OwnOnConflict,
    PromiseOnce, ProposeOnce,
};
use protocol::NodeId;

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
pub(crate) fn remember_boot(paxos: &mut Paxos, fx: &mut Fx) {
    let history = paxos.acceptor.history;
    if fx.has_extra::<NeverReturn>() && !history.has_crashed {
        remember(paxos, ServerHistory { has_booted: true, has_crashed: history.has_booted, ..history }, fx);
    }
}

/// Returns true if the server must ignore all input.
pub(crate) fn forbid_running(paxos: &Paxos, fx: &mut Fx) -> bool {
    fx.extra_forbids(paxos.acceptor.history.has_crashed, NeverReturn)
}

// The proposer.

/// Returns true if the proposer must not start another ballot.
pub(crate) fn forbid_ballot(paxos: &mut Paxos, fx: &mut Fx) -> bool {
    let history = paxos.acceptor.history;
    let forbids = fx.extra_forbids(history.has_tried, OneAttempt);
    if fx.has_extra::<OneAttempt>() && !forbids {
        remember(paxos, ServerHistory { has_tried: true, ..history }, fx);
    }
    forbids
}

/// Returns true if the proposer must not make another proposal.
pub(crate) fn forbid_proposal(paxos: &mut Paxos, ballot: Ballot, fx: &mut Fx) -> bool {
    let history = paxos.acceptor.history;
    let forbids = fx.extra_forbids(history.has_proposed, ProposeOnce { ballot });
    if fx.has_extra::<ProposeOnce>() && !forbids {
        remember(paxos, ServerHistory { has_proposed: true, ..history }, fx);
    }
    forbids
}

/// Returns true if the reports force the proposer to give up.
pub(crate) fn forbid_continuing(ballot: Ballot, reports: &[&Proposal], fx: &mut Fx) -> bool {
    let Some(first) = reports.first() else { return false };
    fx.extra_forbids(true, GiveUpOnReport { ballot, reported: first.ballot })
        || conflict(reports)
            .is_some_and(|(one, other)| fx.extra_forbids(true, GiveUpOnConflict { one, other }))
}

/// Returns true if the proposer must use its own value despite the reports.
pub(crate) fn forbid_adopting(reports: &[&Proposal], fx: &mut Fx) -> bool {
    conflict(reports).is_some_and(|(one, other)| fx.extra_forbids(true, OwnOnConflict { one, other }))
}

/// Returns the ballots of two reports with different values, if there are any.
fn conflict(reports: &[&Proposal]) -> Option<(Ballot, Ballot)> {
    let first = reports.first()?;
    let other = reports.iter().find(|report| report.value != first.value)?;
    Some((first.ballot, other.ballot))
}

// The acceptor.

/// Returns true if the acceptor must refuse to promise this ballot.
pub(crate) fn forbid_promise(paxos: &Paxos, from: NodeId, ballot: Ballot, fx: &mut Fx) -> bool {
    let promised = paxos.acceptor.promised;
    let is_other = promised != Ballot::default() && promised != ballot;
    listen_to_one(paxos, from, fx) || fx.extra_forbids(is_other, PromiseOnce { ballot, promised })
}

/// Returns true if the acceptor must refuse this proposal.
pub(crate) fn forbid_accepting(paxos: &Paxos, from: NodeId, proposal: &Proposal, fx: &mut Fx) -> bool {
    let other = paxos.acceptor.accepted.as_ref().filter(|accepted| accepted.value != proposal.value);
    listen_to_one(paxos, from, fx)
        || other.is_some_and(|other| {
            fx.extra_forbids(true, AcceptOnce { ballot: proposal.ballot, accepted: other.ballot })
        })
}

fn listen_to_one(paxos: &Paxos, from: NodeId, fx: &mut Fx) -> bool {
    let promised = paxos.acceptor.promised;
    let is_other = promised.owner().is_some_and(|owner| owner != from);
    fx.extra_forbids(is_other, ListenToOne { proposer: from, promised })
}
