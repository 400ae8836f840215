//! The acceptor, which makes promises and accepts proposals, saving both to disk before it replies.
//!
//! It has two duties (Paxos Made Simple §2.2). *P1a*: after promising a ballot, never accept a lower one.
//! *Phase 1b*: with each promise, report the last proposal accepted. Proposers build the rest of Paxos on
//! these two.

use crate::checks;
use crate::durable::Delta;
use crate::message::Message;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, DECREE, Proposal, Value, owner, two_ballots};
use crate::{rules, with};
use protocol::{Fact, NodeId, NodeSet, values};

impl Paxos {
    /// Phase 1b: promises the ballot, unless we have already promised a higher one.
    ///
    /// A repeated request for the same ballot gets another promise. It can only come from the same proposer,
    /// since messages may be duplicated or delayed.
    pub(crate) fn on_prepare(&mut self, from: NodeId, ballot: Ballot, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        fx.check(|| checks::prepare(rules::PROMISE_HIGHER_ONLY, ballot, promised));
        // The explanation of a promise names the proposer; that of a refusal names the higher ballot.
        let is_high_enough = ballot >= promised;
        let values =
            if is_high_enough { values![ballot, owner(ballot), from] } else { two_ballots(ballot, promised) };
        if !fx.allows(rules::PROMISE_HIGHER_ONLY, is_high_enough, values) {
            return self.refuse(from, ballot, fx);
        }
        if with::refuses_promise(self, from, ballot, fx) {
            return self.refuse(from, ballot, fx);
        }
        if ballot != promised {
            self.promise(ballot, fx);
            self.outbox.write(Delta::Promised(ballot), fx);
        }
        let is_readable = self.acceptor.damaged.is_empty();
        if !is_readable && !fx.allows(rules::REPORT_WHAT_CAN_BE_READ, false, values![]) {
            return;
        }
        fx.fact(|| Fact::Supported { term: ballot, node: from });
        let accepted = self.acceptor.accepted.clone();
        self.reply(NodeSet::of([from]), &Message::Promise { ballot, accepted }, fx);
    }

    /// Phase 2b: accepts the proposal, unless we have promised a higher ballot.
    pub(crate) fn on_accept(&mut self, from: NodeId, ballot: Ballot, value: Value, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        fx.check(|| checks::accept(rules::REFUSE_BELOW_PROMISE, ballot, promised));
        if !fx.allows(rules::REFUSE_BELOW_PROMISE, ballot >= promised, two_ballots(ballot, promised)) {
            return self.refuse(from, ballot, fx);
        }
        let proposal = Proposal { ballot, value: value.clone() };
        if with::refuses_proposal(self, from, &proposal, fx) {
            return self.refuse(from, ballot, fx);
        }
        if self.acceptor.accepted.as_ref() != Some(&proposal) {
            self.accept(proposal, fx);
        }
        let learners = if self.options.accepted_to_all { self.servers } else { NodeSet::of([from]) };
        self.reply(learners, &Message::Accepted { ballot, value }, fx);
    }

    /// Records the proposal as accepted, and promises its ballot if we hadn't already.
    ///
    /// The paper only mentions promises for *prepare* requests. Taken literally, that violates agreement when
    /// a proposer sends *accept* requests to acceptors that never promised its ballot, because they could go
    /// on to accept a lower one.
    fn accept(&mut self, proposal: Proposal, fx: &mut Fx) {
        let ballot = proposal.ballot;
        let content = proposal.value.hash();
        let values = values![ballot, owner(ballot)];
        if ballot > self.acceptor.promised && fx.applies(rules::ACCEPTING_IS_PROMISING, values) {
            self.promise(ballot, fx);
        }
        self.acceptor.accepted = Some(proposal.clone());
        self.acceptor.damaged.clear();
        self.outbox.write(Delta::Accepted { promised: self.acceptor.promised, proposal }, fx);
        fx.fact(|| Fact::Appended { index: DECREE, term: ballot, hash: content, content });
    }

    fn promise(&mut self, ballot: Ballot, fx: &mut Fx) {
        self.acceptor.promised = ballot;
        fx.fact(|| Fact::TermAdopted { term: ballot });
    }

    /// Tells a proposer which ballot it has to beat. Staying silent would be just as safe, but the proposer
    /// would have to guess.
    fn refuse(&mut self, from: NodeId, ballot: Ballot, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        if fx.applies(rules::NACK_TELLS_HIGHER_BALLOT, values![from, promised, owner(promised)]) {
            self.outbox.send(from, Message::Nack { ballot, promised }, fx);
        }
    }

    /// Sends a reply once the state it describes is on disk (§2.5).
    fn reply(&mut self, to: NodeSet, message: &Message, fx: &mut Fx) {
        let ballot = message.ballot();
        let waits = fx.applies(rules::WRITE_BEFORE_ANSWER, values![ballot, owner(ballot)]);
        self.outbox.send_all(to, message, waits, fx);
    }
}
