//! The follower role.
//!
//! A follower connects to the leader it elected and goes through discovery, synchronization and broadcast
//! with it. If the connection closes or the leader goes quiet, it starts a new election.

use crate::display::spec::LIMIT;
use crate::history::{History, Txn, Zxid};
use crate::message::Packet;
use crate::narrate;
use crate::node::{Fx, Phase, Role, Zab};
use crate::rules::{Cause, NoLeaderNoFollower};
use crate::snapshot::Snapshot;
use protocol::{Command, Index, NodeId, Term};
use std::collections::VecDeque;
use std::sync::Arc;

/// A follower's state.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Following {
    pub(crate) leader: NodeId,
    pub(crate) phase: Phase,
    /// The leader's epoch, once LEADERINFO has arrived.
    pub(crate) epoch: Option<Term>,
    /// The changes that synchronization will make. They are applied when NEWLEADER arrives.
    pub(crate) plan: SyncPlan,
    /// Whether the follower has accepted NEWLEADER.
    pub(crate) synchronized: bool,
    /// Whether it is serving clients before UPTODATE, which only happens with `serve-after-uptodate` off.
    pub(crate) serves_early: bool,
    /// The reads and syncs waiting for the leader's SYNC reply, oldest first.
    pub(crate) unsynced: VecDeque<Command>,
}

/// The changes requested by DIFF, TRUNC or SNAP: keep the first `keep` transactions or install a snapshot,
/// and then append `txns`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct SyncPlan {
    pub(crate) snapshot: Option<Arc<Snapshot>>,
    pub(crate) keep: Index,
    pub(crate) txns: Vec<Txn>,
}

impl SyncPlan {
    /// Whether applying the plan would change `history`.
    pub(crate) fn changes(&self, history: &History) -> bool {
        self.snapshot.is_some() || self.keep < history.last_index() || !self.txns.is_empty()
    }

    /// The number of transactions that the plan provides, including those in its snapshot.
    pub(crate) fn txn_count(&self) -> usize {
        let covered = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.last.index);
        usize::try_from(covered).unwrap_or(usize::MAX).saturating_add(self.txns.len())
    }
}

impl Zab {
    /// Starts following the winner of an election, beginning with discovery.
    pub(crate) fn follow(&mut self, leader: NodeId, fx: &mut Fx) {
        let plan = SyncPlan { keep: self.history.last_index(), ..SyncPlan::default() };
        self.connections += 1;
        self.role = Role::Following(Following {
            leader,
            phase: Phase::Discovery,
            epoch: None,
            plan,
            synchronized: false,
            serves_early: false,
            unsynced: VecDeque::new(),
        });

        self.send_follower_info(fx);
    }

    /// Sends FOLLOWERINFO to the leader if the channel to it is open.
    pub(crate) fn send_follower_info(&self, fx: &mut Fx) {
        if let Role::Following(Following { leader, .. }) = self.role
            && self.channels.has(leader)
        {
            let packet = Packet::FollowerInfo { accepted_epoch: self.accepted_epoch };
            fx.send(leader, self.message_to(leader, packet));
        }
    }

    /// Handles a packet from this follower's leader.
    pub(crate) fn on_leaders_packet(&mut self, leader: NodeId, packet: Packet, fx: &mut Fx) {
        let Role::Following(following) = &self.role else { return };
        let epoch = following.epoch;
        let synchronized = following.synchronized;

        // LEADERINFO sets the epoch, and every other packet must belong to that epoch.
        if let Packet::LeaderInfo { epoch: proposed } = packet {
            if epoch.is_none() {
                self.on_leader_info(leader, proposed, fx);
            }
            return;
        }
        if epoch.is_none() || epoch != Some(packet.epoch()) {
            return;
        }

        self.restart_limit_timer(fx);
        narrate::plan(&packet, fx);

        match packet {
            Packet::Diff { txns, .. } => {
                self.set_plan(SyncPlan { keep: self.history.last_index(), txns, ..SyncPlan::default() });
            }
            Packet::Trunc { zxid, txns, .. } => {
                // A snapshot can't be truncated, and never needs to be because it only covers committed
                // transactions.
                let keep = self.history.floor(zxid).max(self.snapshot_index());
                self.set_plan(SyncPlan { keep, txns, ..SyncPlan::default() });
            }
            Packet::Snap { snapshot, txns, .. } => self.set_plan(self.plan_to_adopt(snapshot, txns)),
            Packet::NewLeader { epoch } if !synchronized => self.on_new_leader(leader, epoch, fx),
            Packet::UpToDate { zxid, .. } if synchronized => self.on_up_to_date(leader, zxid, fx),
            Packet::Proposal { txn, epoch } if synchronized => self.on_proposal(leader, epoch, txn, fx),
            Packet::Commit { zxid, .. } if synchronized => self.on_commit(leader, zxid, fx),
            Packet::Sync { .. } => self.on_synced(fx),
            Packet::Ping { epoch } => fx.send(leader, self.message_to(leader, Packet::Ping { epoch })),
            _ => {}
        }
    }

    fn set_plan(&mut self, plan: SyncPlan) {
        if let Role::Following(following) = &mut self.role {
            following.plan = plan;
        }
    }

    /// Returns the plan that turns this server's history into another one, given as a snapshot and the
    /// transactions after it. The common prefix is kept. Anything in this server's own snapshot is committed,
    /// so it is always part of that prefix.
    pub(crate) fn plan_to_adopt(&self, snapshot: Option<Arc<Snapshot>>, mut txns: Vec<Txn>) -> SyncPlan {
        let last = snapshot.as_ref().map_or_default(|snapshot| snapshot.last);
        let dropped = self.snapshot_index();
        if last.index > dropped && self.history.hash_at(last.index) != Some(last.hash) {
            return SyncPlan { snapshot, keep: last.index, txns };
        }

        let is_shared = |(index, txn): &(Index, &Txn)| {
            *index <= dropped || self.history.txn(*index).as_ref() == Some(*txn)
        };
        let shared = (last.index + 1..).zip(&txns).take_while(is_shared).count();
        let keep = (last.index + shared as Index).max(dropped);
        SyncPlan { snapshot: None, keep, txns: txns.split_off(shared) }
    }

    /// Restarts the timeout after hearing from the leader.
    fn restart_limit_timer(&self, fx: &mut Fx) {
        let serves = self.phase() == Some(Phase::Broadcast);
        let limit = if serves { self.options.sync_limit } else { self.options.init_limit };
        fx.set_timer(LIMIT, limit, limit);
    }

    /// Returns to election after losing the leader. `cause` selects the explanation.
    pub(crate) fn lose_leader(&mut self, leader: NodeId, cause: Cause, fx: &mut Fx) {
        if fx.obeys(NoLeaderNoFollower { leader, cause }) {
            self.look_for_leader(fx);
        }
    }

    /// Sends an ACK. If `waits` is true, it is held until everything logged so far is on disk.
    pub(crate) fn acknowledge(&self, leader: NodeId, epoch: Term, zxid: Zxid, waits: bool, fx: &mut Fx) {
        let last = self.history.last_index();
        let held = (last, self.history.hash_at(last).unwrap_or_default());
        let ack = self.message_to(leader, Packet::Ack { zxid, epoch, leader, held });
        if waits {
            fx.send_when_durable(leader, ack);
        } else {
            fx.send(leader, ack);
        }
    }
}
