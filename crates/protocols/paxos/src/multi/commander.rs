//! The commander, which runs phase 2 for one slot.
//!
//! It asks every acceptor to accept a value and counts the acceptances. With `accepted-to-all`, every server
//! counts them.

use crate::count::{self, Count};
use crate::learner::Learned;
use crate::multi::leader::Role;
use crate::multi::message::{Message, PValue};
use crate::multi::narrate;
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{self, DecideOnMajority, RepeatUntilAccepted};
use crate::multi::slots::Slot;
use crate::proposal::{Ballot, Proposal, Value};
use crate::quorum::{Quorum, bits};
use protocol::{Fact, NodeId};

/// A leader's proposal that isn't yet known to be decided.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Commander {
    pub(crate) slot: Slot,
    pub(crate) value: Value,
    /// True once a heartbeat has been sent since the proposal, so any missing replies may have been lost.
    is_old: bool,
}

impl Commander {
    /// Called at each heartbeat. From the second heartbeat on, returns the proposal so that it can be resent.
    pub(crate) fn unanswered(&mut self, ballot: Ballot) -> Option<PValue> {
        let was_old = std::mem::replace(&mut self.is_old, true);
        was_old.then(|| {
            let proposal = Proposal { ballot, value: self.value.clone() };
            PValue { slot: self.slot, proposal }
        })
    }
}

impl MultiPaxos {
    /// Phase 2a: proposes a value for a slot to every acceptor.
    pub(crate) fn propose(&mut self, slot: Slot, value: Value, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        let ballot = leader.ballot;
        leader.commanders.push(Commander { slot, value: value.clone(), is_old: false });
        fx.fact(|| Fact::Proposed { term: ballot, index: slot, content: value.hash() });

        let pvalue = PValue { slot, proposal: Proposal { ballot, value } };
        self.outbox.send_all(self.others(), &Message::Accept(pvalue.clone()), false, fx);
        self.on_accept(self.id, pvalue, fx);
    }

    /// Resends a proposal to the servers that aren't known to have accepted it.
    pub(crate) fn resend_proposal(&mut self, pvalue: &PValue, fx: &mut Fx) {
        let accepted = self.acceptors(pvalue.slot, pvalue.proposal.ballot).to_vec();
        for node in self.others().iter().filter(|node| !accepted.contains(node)) {
            if fx.obeys(RepeatUntilAccepted { acceptor: node, slot: pvalue.slot }) {
                self.outbox.send(node, Message::Accept(pvalue.clone()), fx);
            }
        }
    }

    /// Handles a phase 2b message. The slot is decided once a quorum has accepted the same ballot.
    ///
    /// Every ballot counts, not just our own. A value accepted by a majority is chosen even if its leader has
    /// given up.
    pub(crate) fn on_accepted(&mut self, from: NodeId, pvalue: PValue, fx: &mut Fx) {
        let PValue { slot, proposal } = pvalue;
        if self.is_decided(slot) {
            return narrate::already_chosen(fx);
        }

        let Some(counts) = self.counts.at(slot) else { return };
        let Some(count) = count::add(counts, from, proposal, fx) else { return };
        let quorum = Quorum::phase_2(self.options.quorums, self.servers.len(), fx);
        narrate::acceptances(&count, quorum, fx);

        let Count { proposal, acceptors } = count;
        let have = acceptors.len();
        let trust = fx.trust(&[rules::WRITE_BEFORE_ANSWER]);
        if fx.allows(have >= quorum.needed, DecideOnMajority { have, slot, ballot: proposal.ballot, trust }) {
            self.decide_counted(slot, proposal, &acceptors, fx);
        }
    }

    /// Records a decision that we reached by counting, and tells the other servers unless they count for
    /// themselves.
    fn decide_counted(&mut self, slot: Slot, proposal: Proposal, acceptors: &[NodeId], fx: &mut Fx) {
        if !self.options.accepted_to_all {
            let message = Message::Decide(PValue { slot, proposal: proposal.clone() });
            self.outbox.send_all(self.others(), &message, false, fx);
        }

        fx.fact(|| Fact::Counted { index: slot, servers: bits(acceptors) });
        self.decide(slot, proposal, Learned::ByCounting, fx);
    }

    /// Returns the acceptors known to have accepted `ballot` in `slot`.
    pub(crate) fn acceptors(&self, slot: Slot, ballot: Ballot) -> &[NodeId] {
        self.counts.get(slot).map_or(&[], |counts| count::acceptors(counts, ballot))
    }
}
