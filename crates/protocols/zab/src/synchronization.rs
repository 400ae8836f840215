//! Phase 2: synchronization (Zab 1.0, phase 2; DSN'11, phase 2; `LearnerHandler.syncFollower` in ZooKeeper).
//!
//! The leader makes each follower's history match its own. Once a quorum has stored that history, all of it
//! is committed and the leader can start serving clients.

use crate::display::spec::LIMIT;
use crate::history::Zxid;
use crate::leader::Handshake;
use crate::message::Packet;
use crate::node::{Fx, Phase, Role, Zab};
use crate::rules::{
    AckNewleaderWhenDurable, HistoryBeforeEpoch, ServeAfterUptodate, SnapWhatIsGone,
    TruncateWhatTheLeaderLacks, UptodateTellsAllCommitted,
};
use crate::{narrate, without};
use protocol::{Fact, Index, NodeId, Term};

impl Zab {
    /// Sends a follower the changes that make its history match the leader's, then NEWLEADER, then any
    /// uncommitted proposals.
    pub(crate) fn sync_follower(&mut self, node: NodeId, fx: &mut Fx) {
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        let last = leading.initial.max(self.last_committed);

        let Some(learner) = leading.learner(node) else { return };
        learner.handshake = Handshake::Synchronizing;
        learner.synchronized_to = last;
        let theirs = learner.last_zxid;

        let packet = self.diff_trunc_or_snap(node, epoch, theirs, last, fx);
        fx.send(node, self.message_to(node, packet));
        fx.send(node, self.message_to(node, Packet::NewLeader { epoch }));

        for txn in self.history.between(last, self.history.last_index()) {
            self.send_proposal(node, epoch, txn, fx);
        }
    }

    /// Returns the packet that turns a follower's history, which ends at `theirs`, into the leader's history
    /// up to `last`.
    fn diff_trunc_or_snap(
        &self,
        node: NodeId,
        epoch: Term,
        theirs: Zxid,
        last: Index,
        fx: &mut Fx,
    ) -> Packet {
        let shared = self.history.floor(theirs).min(last);
        let oldest = last.saturating_sub(self.options.commit_log_count);
        let dropped = self.history.zxid_at(self.snapshot_index());
        let is_compacted = shared < self.snapshot_index();
        let needs_snap =
            if is_compacted { fx.obeys(SnapWhatIsGone { follower: node, dropped }) } else { shared < oldest };
        if needs_snap {
            return Packet::Snap {
                epoch,
                snapshot: self.snapshot.clone(),
                txns: self.history.between(0, last),
            };
        }

        let txns = self.history.between(shared, last);
        narrate::last_zxid(self, theirs, shared, fx);
        if self.history.zxid_at(shared) == theirs {
            return Packet::Diff { epoch, txns };
        }

        let is_proposed = self.history.index_of(theirs).is_some();
        if fx.obeys(TruncateWhatTheLeaderLacks { follower: node, theirs, is_proposed }) {
            Packet::Trunc { epoch, zxid: self.history.zxid_at(shared), txns }
        } else {
            Packet::Diff { epoch, txns }
        }
    }

    /// Handles NEWLEADER on a follower: writes the new history, then the epoch, and then acknowledges.
    pub(crate) fn on_new_leader(&mut self, leader: NodeId, epoch: Term, fx: &mut Fx) {
        let Role::Following(following) = &mut self.role else { return };
        following.synchronized = true;
        let plan = std::mem::take(&mut following.plan);

        // Elections compare `currentEpoch` first, so it must not reach the disk before the history does.
        let deletes = plan.snapshot.is_none() && plan.keep < self.history.last_index();
        let changes = plan.changes(&self.history);
        if fx.obeys(HistoryBeforeEpoch { epoch, new: plan.txn_count(), deletes, changes }) {
            self.synchronize(plan, fx);
            self.enter_epoch(epoch, fx);
        } else {
            without::history_before_epoch(self, epoch, plan, fx);
        }

        let waits = fx.obeys(AckNewleaderWhenDurable { leader, epoch });
        self.acknowledge(leader, epoch, Zxid::of_epoch(epoch), waits, fx);
        if !fx.is_on::<ServeAfterUptodate>() {
            without::serve_after_uptodate(self, leader, fx);
        }
    }

    /// Lets this follower start serving clients.
    pub(crate) fn serve(&mut self, is_early: bool) {
        if let Role::Following(following) = &mut self.role {
            following.serves_early = is_early;
            following.phase = Phase::Broadcast;
        }
    }

    /// Handles a follower's acknowledgement of NEWLEADER.
    pub(crate) fn on_new_leader_acked(&mut self, from: NodeId, fx: &mut Fx) {
        let Role::Leading(leading) = &mut self.role else { return };
        let serves = leading.phase == Phase::Broadcast;
        let Some(learner) = leading.learner(from) else { return };
        learner.handshake = Handshake::Synchronized;
        learner.acked = learner.synchronized_to;

        if !serves {
            return self.count_new_leader_acks(fx);
        }

        // The epoch is already established, so a latecomer doesn't have to wait for a quorum.
        self.send_up_to_date(from, fx);
        self.advance_commit(fx);
    }

    /// Commits the initial history and starts serving once a quorum has acknowledged NEWLEADER.
    pub(crate) fn count_new_leader_acks(&mut self, fx: &mut Fx) {
        let Role::Leading(leading) = &self.role else { return };

        // The leader only counts itself once its own `currentEpoch` is on disk.
        let mut acked = leading.at_least(Handshake::Synchronized);
        if leading.current_epoch_write <= self.flushing.done {
            acked = acked.with(self.id);
        }

        narrate::new_leader_acks(self, acked, fx);
        if !acked.has(self.id) || !self.is_quorum(acked.len(), fx) {
            return;
        }

        narrate::established(self, acked, leading.initial, fx);
        self.start_broadcast(fx);
    }

    /// Enters the broadcast phase: commits the initial history and sends UPTODATE to synchronized followers.
    pub(crate) fn start_broadcast(&mut self, fx: &mut Fx) {
        let Role::Leading(leading) = &mut self.role else { return };
        leading.phase = Phase::Broadcast;
        let initial = leading.initial;
        let ready = leading.at_least(Handshake::Synchronized);
        fx.cancel_timer(LIMIT);

        if initial > self.last_committed {
            self.last_committed = initial;
            fx.fact(|| Fact::Committed { index: initial, leading: true });
            fx.fact(|| Fact::Counted { index: initial, servers: ready.with(self.id).bits() });
            self.deliver(fx);
        }
        ready.iter().for_each(|node| self.send_up_to_date(node, fx));
    }

    /// Tells a follower that it may serve clients, and what has been committed so far.
    fn send_up_to_date(&mut self, node: NodeId, fx: &mut Fx) {
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        let synchronized_to = leading.learner(node).map_or(0, |learner| learner.synchronized_to);

        let last_committed = self.last_committed;
        let mut zxid = self.history.zxid_at(last_committed);
        if !fx.obeys(UptodateTellsAllCommitted { follower: node, zxid, last_committed, synchronized_to }) {
            zxid = without::uptodate_tells_all_committed(self, synchronized_to);
        }
        fx.send(node, self.message_to(node, Packet::UpToDate { epoch, zxid }));
    }

    /// Handles UPTODATE on a follower: delivers the committed transactions and starts serving.
    pub(crate) fn on_up_to_date(&mut self, leader: NodeId, zxid: Zxid, fx: &mut Fx) {
        if fx.is_on::<ServeAfterUptodate>() {
            fx.note(ServeAfterUptodate { leader });
        }

        self.serve(false);
        self.commit_to(self.history.floor(zxid), fx);
        let limit = self.options.sync_limit;
        fx.set_timer(LIMIT, limit, limit);
    }
}
