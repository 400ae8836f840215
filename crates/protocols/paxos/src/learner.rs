//! The learner, which finds out that a value has been chosen and then acts on it.
//!
//! A value is *chosen* the moment a majority of acceptors have accepted the same proposal. No server makes
//! that decision, and for a while none may know about it. A server *learns* the value by counting acceptances
//! (Paxos Made Simple §2.3).

use crate::count::{self, Count};
use crate::display::spec::RETRY;
use crate::message::Message;
use crate::narrate;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, DECREE, Proposal, Value};
use crate::proposer::Role;
use crate::quorum::{Quorum, bits};
use crate::rules::{self, AllMustAccept, DecideOnMajority};
use protocol::{Answer, Command, Fact, NodeId};

/// How a server found out about a decision. The checker needs to know, because a server that counted the
/// acceptances itself is the one that committed the value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Learned {
    /// It counted a quorum of acceptances.
    ByCounting,
    /// Another server reported the decision, or it assumed one because a rule is off.
    WithoutCounting,
}

/// What a server knows about the outcome. This is lost in a crash, and the server relearns it by running a
/// ballot of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Learner {
    /// One count per proposal, in the order they were first seen.
    counts: Vec<Count>,
    /// The chosen value, with a ballot in which it is known to have been chosen.
    pub(crate) decided: Option<Proposal>,
}

impl Learner {
    /// Returns the acceptors known to have accepted `ballot`.
    pub(crate) fn acceptors(&self, ballot: Ballot) -> &[NodeId] {
        count::acceptors(&self.counts, ballot)
    }
}

impl Paxos {
    /// Handles a phase 2b message. The decree is decided once a quorum has accepted the same ballot.
    ///
    /// Every ballot counts, not just the current one. A value accepted by a majority is chosen even if its
    /// proposer has given up.
    pub(crate) fn on_accepted(&mut self, from: NodeId, ballot: Ballot, value: Value, fx: &mut Fx) {
        if self.learner.decided.is_some() {
            return narrate::already_chosen(fx);
        }

        let counts = &mut self.learner.counts;
        let Some(count) = count::add(counts, from, Proposal { ballot, value }, fx) else { return };
        let servers = self.servers.len();
        let quorum = Quorum::phase_2(self.options.quorums, servers, fx);
        narrate::acceptances(&count, quorum, fx);

        let Count { proposal, acceptors } = count;
        let (have, needed) = (acceptors.len(), quorum.needed);
        if fx.extra_forbids(have < servers, AllMustAccept { have, servers, ballot: proposal.ballot }) {
            return;
        }
        let trust = fx.trust(&[rules::WRITE_BEFORE_ANSWER]);
        if !fx.allows(have >= needed, DecideOnMajority { have, needed, ballot: proposal.ballot, trust }) {
            return;
        }

        // With `accepted-to-all`, the other servers count for themselves.
        if !self.options.accepted_to_all {
            let Proposal { ballot, value } = proposal.clone();
            self.outbox.send_all(self.others(), &Message::Decide { ballot, value }, false, fx);
        }

        let servers = bits(self.learner.acceptors(proposal.ballot));
        self.decide(proposal, Learned::ByCounting, fx);
        fx.fact(|| Fact::Counted { index: DECREE, servers });
    }

    /// Handles a `Decide` from a server that has counted a majority.
    pub(crate) fn on_decide(&mut self, ballot: Ballot, value: Value, fx: &mut Fx) {
        if self.learner.decided.is_some() {
            return narrate::already_chosen(fx);
        }
        narrate::decision_received(ballot, fx);
        self.decide(Proposal { ballot, value }, Learned::WithoutCounting, fx);
    }

    /// Records the decision, executes the command, answers all waiting clients and stops proposing.
    fn decide(&mut self, proposal: Proposal, learned: Learned, fx: &mut Fx) {
        let value = proposal.value.clone();
        self.learner.decided = Some(proposal);
        self.role = Role::Acceptor;
        fx.cancel_timer(RETRY);

        fx.fact(|| Fact::Committed { index: DECREE, leading: learned == Learned::ByCounting });
        self.execute(&value, fx);
        for command in std::mem::take(&mut self.waiting) {
            self.answer(&command, fx);
        }
    }

    /// Applies the value to the state machine, at most once.
    pub(crate) fn execute(&mut self, value: &Value, fx: &mut Fx) {
        if !self.executed {
            self.executed = true;
            self.machine.apply(value);
            fx.fact(|| Fact::Applied { index: DECREE, content: value.hash() });
        }
    }

    /// Answers a client after the decision. There is only one decree, so any other command has definitely
    /// failed.
    pub(crate) fn answer(&mut self, command: &Command, fx: &mut Fx) {
        let chosen = self.learner.decided.as_ref().and_then(|decided| decided.value.command());
        let is_chosen = chosen == Some(command);
        let answer = if is_chosen { self.machine.answer(command) } else { None };
        fx.answer(command.client(), command.seq(), answer.unwrap_or(Answer::Failed));
    }
}
