//! Phase 3: broadcast (DSN'11, phase 3).
//!
//! This is normal operation. The leader proposes each write, the followers log and acknowledge it, and the
//! leader commits it once a quorum has it on disk. Every server then delivers it to its state machine.

use crate::history::{Txn, Zxid};
use crate::leader::{Handshake, Leading};
use crate::message::Packet;
use crate::node::{Fx, Role, Zab};
use crate::rules::{
    DeliverAfterCommit, DeliverInOrder, LogBeforeAck, NextZxidOnly, ProposeToAllThatSynchronize,
};
use crate::{narrate, without};
use protocol::{Content, Fact, Index, NodeId, NodeSet, Term};

impl Zab {
    /// Assigns a write the next zxid, logs it and sends it to the followers.
    pub(crate) fn propose(&mut self, content: Content, fx: &mut Fx) {
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch.filter(|_| leading.serves()) else { return };

        leading.counter += 1;
        let zxid = Zxid { epoch: epoch.number, counter: leading.counter };
        let followers = leading.at_least(Handshake::Synchronizing);

        let hash = content.hash();
        let txn = Txn { zxid, content };
        let index = self.log_txn(txn.clone(), fx);
        fx.fact(|| Fact::Proposed { term: epoch, index, content: hash });

        followers.iter().for_each(|node| self.send_proposal(node, epoch, txn.clone(), fx));
        self.advance_commit(fx);
    }

    /// Sends a proposal to a follower that has been sent NEWLEADER, since its initial history won't include
    /// it.
    pub(crate) fn send_proposal(&self, node: NodeId, epoch: Term, txn: Txn, fx: &mut Fx) {
        let Role::Leading(leading) = &self.role else { return };
        let ready = leading
            .learners
            .get(node.slot())
            .is_some_and(|learner| learner.handshake == Handshake::Synchronized);
        if ready || fx.obeys(ProposeToAllThatSynchronize { follower: node, zxid: txn.zxid }) {
            fx.send(node, self.message_to(node, Packet::Proposal { epoch, txn }));
        }
    }

    /// Handles PROPOSAL on a follower: logs the transaction and acknowledges it once it is on disk.
    pub(crate) fn on_proposal(&mut self, leader: NodeId, epoch: Term, txn: Txn, fx: &mut Fx) {
        let zxid = txn.zxid;
        let last = self.history.last_zxid();
        narrate::proposal(zxid, last, fx);

        // Don't log a transaction twice.
        let is_here = |position| self.history.txn(position).as_ref() == Some(&txn);
        if self.options.logs_once && self.history.index_of(zxid).is_some_and(is_here) {
            return self.acknowledge_proposal(leader, epoch, zxid, fx);
        }

        if self.options.next_zxid_check {
            let starts_epoch = zxid.epoch > last.epoch && zxid.counter == 1;
            let is_next = zxid == last.next() || starts_epoch;
            if !fx.allows(is_next, NextZxidOnly { zxid, last }) {
                return self.look_for_leader(fx);
            }
        }

        let index = self.log_txn(txn, fx);
        if !fx.is_on::<DeliverAfterCommit>() {
            without::deliver_after_commit(self, leader, index, fx);
        }
        self.acknowledge_proposal(leader, epoch, zxid, fx);
    }

    fn acknowledge_proposal(&self, leader: NodeId, epoch: Term, zxid: Zxid, fx: &mut Fx) {
        let waits = fx.obeys(LogBeforeAck { leader, zxid });
        self.acknowledge(leader, epoch, zxid, waits, fx);
    }

    /// Handles ACK on the leader: the follower has logged everything up to `zxid`.
    pub(crate) fn on_ack(&mut self, from: NodeId, zxid: Zxid, fx: &mut Fx) {
        let Some(index) = self.history.index_of(zxid) else { return };
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(learner) = leading.learner(from) else { return };

        learner.acked = learner.acked.max(index);
        narrate::late_ack(self, zxid, index, fx);
        self.advance_commit(fx);
    }

    /// Commits everything that a quorum has logged. Acknowledgements arrive in order, so each one covers all
    /// earlier proposals.
    pub(crate) fn advance_commit(&mut self, fx: &mut Fx) {
        let Role::Leading(leading) = &self.role else { return };
        let (Some(epoch), true) = (leading.epoch, leading.serves()) else { return };

        let index = self.count_acks(leading, fx);
        if index > self.last_committed {
            self.commit(epoch, index, fx);
        }
    }

    /// Returns the highest index that a quorum has logged.
    fn count_acks(&self, leading: &Leading, fx: &mut Fx) -> Index {
        if fx.are_unchanged(without::COMMIT_RULES) {
            // The leader's own copy only counts once it is on disk.
            let index = self.acked_by(self.majority(), leading, self.flushing.durable_index);
            narrate::acks(self, leading, index, fx);
            index
        } else {
            without::count_acks(self, leading, fx)
        }
    }

    /// Commits everything up to `index` and notifies the followers.
    fn commit(&mut self, epoch: Term, index: Index, fx: &mut Fx) {
        let acks = self.acks(index);
        narrate::commit(self, index, acks, fx);

        let Role::Leading(leading) = &self.role else { return };
        let ready = leading.at_least(Handshake::Synchronized);
        for position in self.last_committed + 1..=index {
            let zxid = self.history.zxid_at(position);
            ready
                .iter()
                .for_each(|node| fx.send(node, self.message_to(node, Packet::Commit { epoch, zxid })));
        }

        self.last_committed = index;
        fx.fact(|| Fact::Committed { index, leading: true });
        fx.fact(|| Fact::Counted { index, servers: acks.bits() });
        self.deliver(fx);
        self.answer_syncs(fx);
    }

    /// Returns the highest index that at least `need` servers are known to have logged. The leader has logged
    /// up to `own`.
    pub(crate) fn acked_by(&self, need: usize, leading: &Leading, own: Index) -> Index {
        let acked = |node: NodeId| if node == self.id { own } else { leading.learners[node.slot()].acked };
        let acked = self.servers.iter().map(acked);
        let is_enough = |index: &Index| acked.clone().filter(|other| other >= index).count() >= need;
        acked.clone().filter(is_enough).max().unwrap_or(0)
    }

    /// Returns the servers known to have logged everything up to `index`, including the leader itself.
    pub(crate) fn acks(&self, index: Index) -> NodeSet {
        let Role::Leading(leading) = &self.role else { return NodeSet::default() };
        let has_logged = |node: &NodeId| {
            if *node == self.id {
                self.flushing.durable_index >= index
            } else {
                leading.learners[node.slot()].acked >= index
            }
        };
        NodeSet::of(self.servers.iter().filter(has_logged))
    }

    /// Handles COMMIT on a follower.
    pub(crate) fn on_commit(&mut self, leader: NodeId, zxid: Zxid, fx: &mut Fx) {
        let index = self.history.floor(zxid);
        narrate::commit_received(self, leader, zxid, index, fx);
        self.commit_to(index, fx);
    }

    /// Advances a follower's commit index and delivers the newly committed transactions.
    pub(crate) fn commit_to(&mut self, index: Index, fx: &mut Fx) {
        if index > self.last_committed {
            self.last_committed = index;
            fx.fact(|| Fact::Committed { index, leading: false });
            self.deliver(fx);
        }
    }

    /// Delivers committed transactions to the state machine in zxid order.
    pub(crate) fn deliver(&mut self, fx: &mut Fx) {
        self.skip_replay_if_cached(fx); // only speeds up simulated restarts

        while self.last_delivered < self.last_committed {
            let mut index = self.last_delivered + 1;
            if !self.delivers_in_order(index, fx) {
                index = without::deliver_in_order(self);
            }

            let Some(content) = self.history.content(index).cloned() else { return };
            self.last_delivered = index;
            fx.fact(|| Fact::Applied { index, content: content.hash() });

            let first_run =
                content.command().filter(|command| self.state_machine.repeated(command).is_none());
            if let Some(command) = first_run {
                fx.fact(|| Fact::Ran { index, client: command.client(), seq: command.seq() });
            }
            let answer = self.state_machine.apply(&content);
            fx.fact(|| Fact::Holds { index, data: self.state_machine.data() });

            self.answer_delivered(&content, answer, fx);
        }
    }

    /// Checks the rule that the transaction at `next` is delivered before any later ones that are committed.
    fn delivers_in_order(&self, next: Index, fx: &mut Fx) -> bool {
        let zxid_at = |index| self.history.zxid_at(index);
        next >= self.last_committed
            || fx.obeys(DeliverInOrder { zxid: zxid_at(next), last: zxid_at(self.last_committed) })
    }

    /// Skips the replay after a restart by reusing the state cached at the crash. The rules still fire as if
    /// each transaction were delivered.
    fn skip_replay_if_cached(&mut self, fx: &mut Fx) {
        if self.last_delivered == 0
            && self.waiting.is_empty()
            && let Some((last, state_machine)) = self.history.cached_state(self.last_committed)
            && fx.may_skip_replay(last)
        {
            for next in 1..=last {
                self.delivers_in_order(next, fx);
            }
            self.state_machine = state_machine.clone();
            self.last_delivered = last;
        }
    }
}
