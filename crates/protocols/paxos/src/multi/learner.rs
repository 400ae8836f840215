//! The learner, which finds out which value was chosen for each slot, in any order.
//!
//! A server can learn a decision in three ways: by counting acceptances, by being told, or from a heartbeat
//! that covers a slot in which it accepted that leader's proposal. If it has missed any decisions, it asks
//! for them.

use crate::learner::Learned;
use crate::multi::leader::Role;
use crate::multi::message::{Message, PValue};
use crate::multi::narrate;
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{CatchUp, DecidedInLeadersBallot};
use crate::multi::slots::{self, Slot};
use crate::proposal::{Ballot, Proposal};
use protocol::{Fact, NodeId};

/// The maximum number of decisions in one message.
const BATCH: usize = 64;

impl MultiPaxos {
    /// Handles a heartbeat, which says that every slot up to `decided` has been decided.
    ///
    /// It doesn't say which values were chosen. We can only assume that our accepted value is the decided one
    /// if it came from this leader's ballot, because a leader proposes one value per slot and steps down if
    /// it learns of a decision from a higher ballot.
    pub(crate) fn on_heartbeat(&mut self, from: NodeId, ballot: Ballot, decided: Slot, fx: &mut Fx) {
        narrate::heartbeat(ballot, self.acceptor.promised, fx);
        if ballot < self.acceptor.promised {
            return self.refuse(from, ballot, fx);
        }

        self.heard_leader(from, ballot, fx);
        narrate::leader_decided(decided, self.decided_up_to, fx);
        self.skip_replay_if_cached(from, ballot, decided, fx); // only speeds up simulated restarts

        for slot in self.decided_up_to + 1..=decided {
            let accepted = self.acceptor.accepted().get(slot).cloned();
            let Some(accepted) = accepted.filter(|_| self.decisions.get(slot).is_none()) else { continue };
            let rule = DecidedInLeadersBallot { slot, accepted: accepted.ballot, leader: from };
            if fx.allows(accepted.ballot == ballot, rule) {
                self.decide(slot, accepted, Learned::WithoutCounting, fx);
            }
        }

        let from_slot = self.decided_up_to + 1;
        if from_slot <= decided && fx.obeys(CatchUp { from_slot, leader: from }) {
            self.outbox.send(from, Message::CatchUp { ballot, from_slot }, fx);
        }
    }

    /// Sends the decisions that a server has missed, or our snapshot if we have discarded them.
    pub(crate) fn on_catch_up(&mut self, from: NodeId, ballot: Ballot, from_slot: Slot, fx: &mut Fx) {
        if from_slot <= self.acceptor.compacted() {
            return self.send_snapshot(from, ballot, from_slot, fx);
        }

        let known = self.decisions.from(from_slot).take(BATCH);
        let decided = known.map(|(slot, proposal)| PValue { slot, proposal: proposal.clone() }).collect();
        self.outbox.send(from, Message::Decisions { ballot, decided }, fx);
    }

    /// Records a decision, and executes any slots that are now ready.
    pub(crate) fn decide(&mut self, slot: Slot, proposal: Proposal, learned: Learned, fx: &mut Fx) {
        if self.is_decided(slot) {
            return;
        }

        self.preempted(proposal.ballot, fx);
        self.decisions_hash ^= slots::slot_hash(slot, |digest| proposal.digest(digest));
        self.decisions.put(slot, proposal);
        self.counts.take(slot);
        if let Role::Leader(leader) = &mut self.role {
            leader.commanders.retain(|commander| commander.slot != slot);
        }
        self.execute_decided(learned, fx);
    }

    /// Returns true if we know that `slot` is decided, even if we have since discarded it.
    pub(crate) fn is_decided(&self, slot: Slot) -> bool {
        slot <= self.acceptor.compacted() || self.decisions.get(slot).is_some()
    }

    /// Advances past all consecutive decided slots and executes them, which may make room in a leader's
    /// window. `learned` says how we found out about the latest decision.
    pub(crate) fn execute_decided(&mut self, learned: Learned, fx: &mut Fx) {
        let before = self.decided_up_to;
        while self.is_decided(self.decided_up_to + 1) {
            self.decided_up_to += 1;
        }
        let index = self.decided_up_to;
        if index > before {
            fx.fact(|| Fact::Committed { index, leading: learned == Learned::ByCounting });
        }

        self.execute(fx);
        self.propose_waiting(fx);
    }
}
