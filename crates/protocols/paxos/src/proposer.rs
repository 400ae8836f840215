//! The proposer, which finds a value that is safe to propose and then proposes it.
//!
//! Phase 1 does two jobs. The promises from a majority stop every lower ballot from making further progress,
//! and their reports reveal any value that a lower ballot may already have chosen. Phase 2 then proposes the
//! value that those reports require (*P2c*, Paxos Made Simple §2.2).

use crate::display::spec::RETRY;
use crate::message::Message;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, DECREE, Proposal, Value, next_ballot};
use crate::quorum::{Quorum, bits};
use crate::rules::{
    AdoptReportedValue, AllMustPromise, AnswerAfterDecision, BackOff, CountAcceptorsOnce,
    OneProposalPerBallot, PromiseForThisBallot, PromisesBeforeAccept,
};
use crate::{extra_rules, narrate, without};
use protocol::{Awaited, Command, Fact, NodeId, Span};

/// The phase that the proposer is in.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// It has no ballot, because it has no command to propose, is backing off, or knows the decision.
    Acceptor,
    /// Phase 1: it is waiting for promises.
    Preparing {
        /// The ballot being prepared.
        ballot: Ballot,
        /// The value it will propose if the reports leave it free to choose.
        own: Value,
        /// The acceptors that have promised, with their reports, in order of arrival.
        promises: Vec<(NodeId, Option<Proposal>)>,
    },
    /// Phase 2: it has made its proposal and is waiting for acceptances.
    Proposing {
        /// The ballot being proposed.
        ballot: Ballot,
        /// The proposed value.
        value: Value,
    },
}

impl Paxos {
    /// Handles a client's command by starting a ballot. If the decree is already decided, the client is
    /// answered immediately. If a ballot is in progress, the command waits for the outcome.
    pub(crate) fn on_request(&mut self, command: Command, fx: &mut Fx) {
        if self.learner.decided.is_some() {
            return self.answer(&command, fx);
        }

        fx.fact(|| Fact::awaits(&command, Awaited::Choice));
        if self.waiting.contains(&command) {
            return;
        }

        self.waiting.push(command.clone());
        match self.role {
            Role::Acceptor if self.waiting.len() == 1 => self.start_ballot(fx),
            Role::Acceptor | Role::Preparing { .. } => {}
            Role::Proposing { ballot, .. } => {
                if !fx.obeys(OneProposalPerBallot { ballot, client: command.client() }) {
                    without::one_proposal_a_ballot(self, ballot, command, fx);
                }
            }
        }
    }

    /// Starts a higher ballot when the current one has timed out or the back-off is over. This is also how
    /// the proposer recovers from any lost message.
    pub(crate) fn on_retry(&mut self, fx: &mut Fx) {
        if self.learner.decided.is_none() && !self.waiting.is_empty() {
            self.start_ballot(fx);
        }
    }

    /// Phase 1a: asks every acceptor, starting with our own, to promise a new ballot.
    ///
    /// The request isn't sent until our own promise is on disk. Otherwise we could forget the ballot in a
    /// crash and reuse it for a different value.
    fn start_ballot(&mut self, fx: &mut Fx) {
        let Some(command) = self.waiting.first() else { return };
        let own = Value::Command(command.clone());
        if extra_rules::forbid_ballot(self, fx) {
            return;
        }

        let highest = self.highest_seen.max(self.acceptor.highest_ballot());
        let ballot = next_ballot(self.id, highest, fx);
        narrate::new_ballot(ballot, highest, fx);

        self.role = Role::Preparing { ballot, own, promises: Vec::new() };
        self.set_retry_timer(fx);
        self.on_prepare(self.id, ballot, fx);

        // If our own acceptor refused the ballot, abandon it without contacting the others.
        if self.acceptor.promised != ballot && !self.options.prepares_refused_ballot {
            return;
        }
        self.outbox.send_all(self.others(), &Message::Prepare { ballot }, true, fx);
    }

    /// Handles a phase 1b message, and moves on to phase 2 once a quorum has promised.
    pub(crate) fn on_promise(
        &mut self,
        from: NodeId,
        promised: Ballot,
        accepted: Option<Proposal>,
        fx: &mut Fx,
    ) {
        let servers = self.servers.len();
        let Role::Preparing { ballot, own, promises } = &mut self.role else {
            return narrate::late_promise(fx);
        };

        let ballot = *ballot;
        if !fx.allows(promised == ballot, PromiseForThisBallot { promised, ballot }) {
            return;
        }
        let is_new = promises.iter().all(|(node, _)| *node != from);
        if !fx.allows(is_new, CountAcceptorsOnce { acceptor: from }) {
            return;
        }

        promises.push((from, accepted));
        let have = promises.len();
        let quorum = Quorum::phase_1(self.options.quorums, servers, fx);
        narrate::promises(ballot, promises, quorum, fx);
        if fx.extra_forbids(have < servers, AllMustPromise { have, servers, ballot }) {
            return;
        }
        if !fx.allows(have >= quorum.needed, PromisesBeforeAccept::of(have, quorum, ballot, fx)) {
            return;
        }

        let reports: Vec<&Proposal> = promises.iter().filter_map(|(_, report)| report.as_ref()).collect();
        if extra_rules::forbid_continuing(ballot, &reports, fx) {
            self.role = Role::Acceptor;
            return;
        }

        let value = safe_value(ballot, own, &reports, servers, fx);
        let promisers = bits(promises.iter().map(|(node, _)| node));
        fx.fact(|| Fact::Counted { index: 0, servers: promisers });
        self.propose(ballot, value, fx);
    }

    /// Phase 2a: sends the proposal to every acceptor, not just those that promised.
    fn propose(&mut self, ballot: Ballot, value: Value, fx: &mut Fx) {
        if extra_rules::forbid_proposal(self, ballot, fx) {
            return;
        }

        self.role = Role::Proposing { ballot, value: value.clone() };
        self.set_retry_timer(fx);
        self.send_accepts(ballot, &value, fx);

        // Another ballot may still get a different value chosen, so the client has to wait.
        if let Some(command) = value.command().filter(|command| self.waiting.contains(command))
            && !fx.obeys(AnswerAfterDecision { client: command.client() })
        {
            without::answer_after_decision(self, command, fx);
        }
    }

    pub(crate) fn send_accepts(&mut self, ballot: Ballot, value: &Value, fx: &mut Fx) {
        fx.fact(|| Fact::Proposed { term: ballot, index: DECREE, content: value.hash() });
        self.outbox.send_all(self.others(), &Message::Accept { ballot, value: value.clone() }, false, fx);
        self.on_accept(self.id, ballot, value.clone(), fx);
    }

    /// Handles a refusal. The proposer abandons its ballot (§2.2, at the end) and backs off for a random
    /// time, so that the higher ballot has a chance to finish (§2.4).
    pub(crate) fn on_nack(&mut self, refused: Ballot, promised: Ballot, fx: &mut Fx) {
        self.highest_seen = self.highest_seen.max(promised);
        if self.ballot() != Some(refused) {
            return;
        }

        self.role = Role::Acceptor;
        if fx.obeys(BackOff { ballot: refused, higher: promised }) {
            self.set_retry_timer(fx);
        } else {
            without::back_off(fx);
        }
    }

    /// Returns the ballot that the proposer is working on, if any.
    pub(crate) fn ballot(&self) -> Option<Ballot> {
        match self.role {
            Role::Acceptor => None,
            Role::Preparing { ballot, .. } | Role::Proposing { ballot, .. } => Some(ballot),
        }
    }

    fn set_retry_timer(&self, fx: &mut Fx) {
        let min = self.options.retry_timeout;
        fx.set_timer(RETRY, min, Span(min.0 * 2));
    }
}

/// Returns the value that a ballot may propose (*P2c*). The report with the highest ballot decides it. Only if
/// there are no reports is the proposer free to use its own.
///
/// Why the highest? If a lower ballot chose a value, a majority accepted it, and at least one of them is
/// among these promises. By this same rule, every ballot since then has proposed that value, so the highest
/// report must contain it.
fn safe_value(ballot: Ballot, own: &Value, reports: &[&Proposal], servers: usize, fx: &mut Fx) -> Value {
    let mut highest = reports.iter().copied().max_by_key(|report| report.ballot);
    narrate::reports(highest, reports, own, servers, fx);
    if !fx.are_unchanged(without::REPORT_RULES) {
        highest = without::pick_report(highest, reports, own, servers, fx);
    }

    let Some(highest) = highest else { return own.clone() };
    if highest.value != *own && fx.obeys(AdoptReportedValue { reported: highest.ballot, ballot }) {
        return highest.value.clone();
    }
    own.clone()
}
