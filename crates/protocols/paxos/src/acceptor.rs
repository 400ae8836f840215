//! The acceptor, which makes promises and accepts proposals, saving both to disk before it replies.
//!
//! It has two duties (Paxos Made Simple §2.2). *P1a*: after promising a ballot, never accept a lower one.
//! *Phase 1b*: with each promise, report the last proposal accepted. Proposers build the rest of Paxos on
//! these two.

use crate::durable::Delta;
use crate::extra_rules;
use crate::message::Message;
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, DECREE, Proposal, Value};
use crate::rules::{
    AcceptingIsPromising, NackTellsHigherBallot, PromiseHigherOnly, RefuseBelowPromise, ReportWhatCanBeRead,
    WriteBeforeAnswer,
};
use protocol::{Fact, NodeId, NodeSet};

impl Paxos {
    /// Phase 1b: promises the ballot, unless we have already promised a higher one.
    ///
    /// A repeated request for the same ballot gets another promise. It can only come from the same proposer,
    /// since messages may be duplicated or delayed.
    pub(crate) fn on_prepare(&mut self, from: NodeId, ballot: Ballot, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        if fx.refuses(ballot < promised, PromiseHigherOnly { ballot, promised, proposer: from }) {
            return self.refuse(from, ballot, fx);
        }
        if extra_rules::forbid_promise(self, from, ballot, fx) {
            return self.refuse(from, ballot, fx);
        }

        if ballot != promised {
            self.promise(ballot, fx);
            self.outbox.write(Delta::Promised(ballot), fx);
        }

        // An acceptor that can't read its accepted proposal stays silent. Reporting nothing could let the
        // proposer replace a chosen value.
        if fx.refuses(!self.acceptor.damaged.is_empty(), ReportWhatCanBeRead) {
            return;
        }

        fx.fact(|| Fact::Supported { term: ballot, node: from });
        let accepted = self.acceptor.accepted.clone();
        self.reply(NodeSet::of([from]), &Message::Promise { ballot, accepted }, fx);
    }

    /// Phase 2b: accepts the proposal, unless we have promised a higher ballot.
    pub(crate) fn on_accept(&mut self, from: NodeId, ballot: Ballot, value: Value, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        if fx.refuses(ballot < promised, RefuseBelowPromise { ballot, promised }) {
            return self.refuse(from, ballot, fx);
        }

        let proposal = Proposal { ballot, value: value.clone() };
        if extra_rules::forbid_accepting(self, from, &proposal, fx) {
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
        if ballot > self.acceptor.promised && fx.obeys(AcceptingIsPromising { ballot }) {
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
        if fx.obeys(NackTellsHigherBallot { proposer: from, promised }) {
            self.outbox.send(from, Message::Nack { ballot, promised }, fx);
        }
    }

    /// Sends a reply once the state it describes is on disk (§2.5).
    fn reply(&mut self, to: NodeSet, message: &Message, fx: &mut Fx) {
        let ballot = message.ballot();
        let waits = fx.obeys(WriteBeforeAnswer { ballot });
        self.outbox.send_all(to, message, waits, fx);
    }
}
