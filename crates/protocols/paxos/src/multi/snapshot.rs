//! *Garbage collection* (PMMC §4.2): replacing executed slots with a snapshot of the state machine.
//!
//! A discarded slot must not look as if nothing was ever accepted there. So an acceptor sends its snapshot
//! with its promise, which tells the would-be leader that those slots are decided and gives it their result.
//! A server that asks for discarded decisions also gets the snapshot.

use crate::learner::Learned;
use crate::multi::durable::Delta;
use crate::multi::leader::Role;
use crate::multi::message::Message;
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{
    IgnoreOldSnapshots, KeepLaterSlots, PromiseOutlivesSnapshot, ReportSnapshot, SendSnapshot,
    SnapshotKeepsSessions, SnapshotOnlyExecuted,
};
use crate::multi::slots::{self, Slot};
use crate::multi::without;
use crate::proposal::Ballot;
use protocol::{Fact, NodeId, StateMachine};
use std::sync::Arc;

/// A copy of the state machine as of some slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The last slot that the snapshot covers. This slot and all earlier ones are decided.
    pub last_slot: Slot,
    /// A ballot in which that slot is known to have been chosen. Only used to colour the snapshot on the
    /// page.
    pub ballot: Ballot,
    /// The state after executing that slot, including each client's last command.
    pub state_machine: StateMachine,
}

impl MultiPaxos {
    /// Takes a snapshot if `snapshot_after` slots have been executed since the last one.
    pub(crate) fn take_snapshot_if_due(&mut self, fx: &mut Fx) {
        let after = self.options.snapshot_after;
        if after > 0 && self.slot_out > self.acceptor.compacted() + after {
            self.take_snapshot(fx);
        }
    }

    /// Saves the result of the executed slots and discards them.
    pub(crate) fn take_snapshot(&mut self, fx: &mut Fx) {
        let executed = self.slot_out - 1;
        let last = self.last_slot();
        if executed <= self.acceptor.compacted() {
            return;
        }

        if fx.allows(executed == last, SnapshotOnlyExecuted { executed, last }) && executed < last {
            without::snapshot_only_executed(self, fx);
        }

        let last_slot = self.slot_out - 1;
        let mut state_machine = self.state_machine.clone();
        if !fx.obeys(SnapshotKeepsSessions) {
            state_machine = without::snapshot_keeps_sessions(self);
        }

        let ballot = self.held(last_slot).map_or_default(|held| held.ballot);
        fx.fact(|| Fact::Compacted { index: last_slot });
        self.save_snapshot(Arc::new(Snapshot { last_slot, ballot, state_machine }), true, fx);
    }

    /// Installs another server's snapshot, which may cover decisions that we missed.
    pub(crate) fn on_snapshot(&mut self, from: NodeId, snapshot: Arc<Snapshot>, fx: &mut Fx) {
        // A leader doesn't need it: it learns the outcome of each undecided slot by proposing for it.
        if matches!(self.role, Role::Leader(_)) {
            return;
        }

        let last_slot = snapshot.last_slot;
        let executed = self.slot_out - 1;
        if fx.refuses(last_slot <= executed, IgnoreOldSnapshots { sender: from, last_slot, executed }) {
            return;
        }

        let last_accepted = self.acceptor.accepted().from(last_slot + 1).last().map_or(0, |(slot, _)| slot);
        let keeps_later = fx.obeys(KeepLaterSlots { sender: from, last_slot, last_accepted });
        self.save_snapshot(snapshot, keeps_later, fx);
        self.restore_snapshot(fx);
        self.execute_decided(Learned::WithoutCounting, fx);
    }

    /// Stores a snapshot and discards the slots it covers. The promise is kept, because it also covers future
    /// slots.
    fn save_snapshot(&mut self, snapshot: Arc<Snapshot>, keeps_later: bool, fx: &mut Fx) {
        let last_slot = snapshot.last_slot;
        let hash = &mut self.decisions_hash;
        self.decisions.clear_up_to(last_slot, |slot, decision| {
            *hash ^= slots::slot_hash(slot, |digest| decision.digest(digest));
        });
        self.counts.clear_up_to(last_slot, |_, _| {});

        self.acceptor.compact(snapshot.clone(), keeps_later);
        self.outbox.write(Delta::Snapshot { snapshot, keeps_later }, fx);

        let promised = self.acceptor.promised;
        if !fx.obeys(PromiseOutlivesSnapshot { promised, last_slot }) {
            without::promise_outlives_snapshot(self, fx);
        }
    }

    /// Restores the state machine from the snapshot, after a boot or after receiving it. Every slot it covers
    /// counts as executed.
    pub(crate) fn restore_snapshot(&mut self, fx: &mut Fx) {
        let Some(snapshot) = self.acceptor.snapshot() else { return };
        let index = snapshot.last_slot;
        let hash = snapshot.state_machine.hash();

        self.state_machine = snapshot.state_machine.clone();
        self.slot_out = index + 1;
        self.decided_up_to = index;
        fx.fact(|| Fact::Restored { index, hash });
        fx.fact(|| Fact::Holds { index, data: self.state_machine.data() });
    }

    /// Returns the snapshot to include in a promise, or `None` if it covers none of the requested slots.
    pub(crate) fn snapshot_for(&self, leader: NodeId, from_slot: Slot, fx: &mut Fx) -> Option<Arc<Snapshot>> {
        let snapshot = self.acceptor.snapshot().filter(|snapshot| from_slot <= snapshot.last_slot)?;
        fx.obeys(ReportSnapshot { leader, last_slot: snapshot.last_slot, from_slot })
            .then(|| snapshot.clone())
    }

    /// Sends our snapshot to a server that has asked for discarded decisions.
    pub(crate) fn send_snapshot(&mut self, to: NodeId, ballot: Ballot, from_slot: Slot, fx: &mut Fx) {
        let Some(snapshot) = self.acceptor.snapshot().cloned() else { return };
        if fx.obeys(SendSnapshot { learner: to, from_slot, last_slot: snapshot.last_slot }) {
            self.outbox.send(to, Message::Snapshot { ballot, snapshot }, fx);
        }
    }
}
