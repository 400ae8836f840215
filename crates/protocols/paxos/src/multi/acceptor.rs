//! The acceptor, which keeps one promise for all slots and the last accepted proposal for each.
//!
//! Its duties are the same as in single-decree Paxos (Paxos Made Simple §2.2). Because one promise covers
//! every slot, a stable leader can skip phase 1 (§3).

use crate::multi::durable::Delta;
use crate::multi::message::{Message, PValue};
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{
    AcceptInSlotOrder, AcceptInsideSnapshot, AcceptingIsPromising, NackTellsHigherBallot, PromiseHigherOnly,
    RefuseBelowPromise, ReportWhatCanBeRead, WriteBeforeAnswer,
};
use crate::multi::slots::Slot;
use crate::proposal::Ballot;
use protocol::{Fact, NodeId, NodeSet};

impl MultiPaxos {
    /// Phase 1b: promises the ballot for all slots, unless we have already promised a higher one.
    pub(crate) fn on_prepare(&mut self, from: NodeId, ballot: Ballot, from_slot: Slot, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        if fx.refuses(ballot < promised, PromiseHigherOnly { ballot, promised, proposer: from }) {
            return self.refuse(from, ballot, fx);
        }

        if ballot != promised {
            self.promise(ballot, fx);
            self.outbox.write(Delta::Promised(ballot), fx);
        }

        // If we have already heard from a leader in this ballot, the request is late or a duplicate.
        if from != self.id && ballot > self.heard_ballot {
            self.leader = None;
            self.restart_election_timer(fx);
        }

        // An acceptor that can't read a requested slot stays silent. Reporting the slot as empty could let
        // the leader replace a chosen value.
        if let Some(slot) = self.acceptor.unreadable_from(from_slot)
            && fx.refuses(true, ReportWhatCanBeRead { slot })
        {
            return;
        }

        fx.fact(|| Fact::Supported { term: ballot, node: from });
        let accepted = self.acceptor.accepted().from(from_slot);
        let accepted = accepted.map(|(slot, proposal)| PValue { slot, proposal: proposal.clone() }).collect();
        let snapshot = self.snapshot_for(from, from_slot, fx);
        self.reply(NodeSet::of([from]), &Message::Promise { ballot, accepted, snapshot }, fx);
    }

    /// Phase 2b: accepts the proposal, unless we have promised a higher ballot.
    pub(crate) fn on_accept(&mut self, from: NodeId, pvalue: PValue, fx: &mut Fx) {
        let ballot = pvalue.proposal.ballot;
        let promised = self.acceptor.promised;
        if fx.refuses(ballot < promised, RefuseBelowPromise { ballot, promised }) {
            return self.refuse(from, ballot, fx);
        }

        self.heard_leader(from, ballot, fx);
        if !self.is_next_in_log(pvalue.slot, fx) {
            return;
        }

        if pvalue.slot <= self.acceptor.compacted() {
            if !self.accept_decided(from, &pvalue, fx) {
                return;
            }
        } else if self.acceptor.accepted().get(pvalue.slot) != Some(&pvalue.proposal) {
            self.accept(pvalue.clone(), fx);
        }

        let learners = if self.options.accepted_to_all { self.servers } else { NodeSet::of([from]) };
        self.reply(learners, &Message::Accepted(pvalue), fx);
    }

    /// With a Raft-style log, returns true if every earlier slot is filled. If not, the server doesn't reply.
    /// It will catch up because the leader resends unaccepted proposals and supplies decisions on request.
    fn is_next_in_log(&self, slot: Slot, fx: &mut Fx) -> bool {
        if !self.options.raft_style_log {
            return true;
        }

        let is_held = |slot: &Slot| self.held(*slot).is_some();
        let end = (self.decided_up_to + 1..slot).take_while(is_held).last().unwrap_or(self.decided_up_to);
        let is_next = end + 1 >= slot;
        fx.allows(is_next, AcceptInSlotOrder { slot, end })
    }

    /// Records the proposal as accepted in its slot. If we hadn't promised its ballot, we promise it now for
    /// every slot, so that we never accept a lower one afterwards.
    fn accept(&mut self, pvalue: PValue, fx: &mut Fx) {
        self.promise_by_accepting(&pvalue, fx);

        let PValue { slot, proposal } = pvalue;
        let ballot = proposal.ballot;
        let content = proposal.value.hash();
        self.acceptor.accept(slot, proposal.clone());
        self.outbox.write(Delta::Accepted { promised: self.acceptor.promised, slot, proposal }, fx);
        fx.fact(|| Fact::Appended { index: slot, term: ballot, hash: content, content });
    }

    /// Handles a proposal for a slot that our snapshot covers. It can only be the value that was decided
    /// there, so there is nothing to store. Returns true if we should acknowledge it.
    fn accept_decided(&mut self, from: NodeId, pvalue: &PValue, fx: &mut Fx) -> bool {
        let accepts = fx.obeys(AcceptInsideSnapshot { leader: from, slot: pvalue.slot });
        if accepts && self.promise_by_accepting(pvalue, fx) {
            self.outbox.write(Delta::Promised(pvalue.proposal.ballot), fx);
        }
        accepts
    }

    /// Raises our promise to the proposal's ballot. Returns true if the promise changed.
    fn promise_by_accepting(&mut self, pvalue: &PValue, fx: &mut Fx) -> bool {
        let ballot = pvalue.proposal.ballot;
        let is_new =
            ballot > self.acceptor.promised && fx.obeys(AcceptingIsPromising { ballot, slot: pvalue.slot });
        if is_new {
            self.promise(ballot, fx);
        }
        is_new
    }

    fn promise(&mut self, ballot: Ballot, fx: &mut Fx) {
        self.acceptor.promised = ballot;
        fx.fact(|| Fact::TermAdopted { term: ballot });
    }

    /// Tells a leader which ballot it has to beat. Staying silent would be just as safe, but the leader would
    /// have to guess.
    pub(crate) fn refuse(&mut self, from: NodeId, ballot: Ballot, fx: &mut Fx) {
        let promised = self.acceptor.promised;
        if fx.obeys(NackTellsHigherBallot { proposer: from, promised }) {
            self.outbox.send(from, Message::Nack { ballot, promised }, fx);
        }
    }

    /// Sends a reply once the state it describes is on disk (Paxos Made Simple §2.5).
    fn reply(&mut self, to: NodeSet, message: &Message, fx: &mut Fx) {
        let ballot = message.ballot();
        let waits = fx.obeys(WriteBeforeAnswer { ballot });
        self.outbox.send_all(to, message, waits, fx);
    }
}
