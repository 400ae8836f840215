//! Leadership transfer (dissertation §3.10): a leader hands over to a chosen server, for example before
//! maintenance.
//!
//! The leader stops accepting commands, brings the target's log up to date, and then sends TimeoutNow so that
//! the target starts an election before anyone else.

use crate::message::{Campaign, Message, TimeoutNow};
use crate::node::Fx;
use crate::rules::{CatchUpBeforeTransfer, GiveUpTransfer, NoCommandsDuringTransfer};
use crate::state::{Raft, Role};
use protocol::{Answer, ClientId, NodeId, Time};

/// A transfer in progress.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Transfer {
    /// The server that should take over.
    pub(crate) to: NodeId,
    /// When the transfer was requested.
    since: Time,
    /// True once TimeoutNow has been sent.
    is_sent: bool,
}

impl Transfer {
    pub(crate) fn renamed(self, node: impl Fn(NodeId) -> NodeId) -> Transfer {
        Transfer { to: node(self.to), ..self }
    }
}

impl Raft {
    /// Returns the target of the transfer in progress, if any.
    pub(crate) fn successor(&self) -> Option<NodeId> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.transfer.map(|transfer| transfer.to)
    }

    /// Starts a transfer to `to`. The leader stops accepting commands so that the target can catch up.
    pub(crate) fn on_transfer(&mut self, now: Time, to: NodeId, fx: &mut Fx) {
        let last = self.log.last_index();
        let Role::Leader(leader) = &mut self.role else { return };
        if to == self.id || !self.members.counted().has(to) {
            return;
        }

        leader.transfer = Some(Transfer { to, since: now, is_sent: false });
        let is_behind = leader.peers[to.slot()].match_index < last;
        self.hand_over_if_transferring(fx);
        if is_behind && self.successor().is_some() {
            self.send_entries(to, fx);
        }
    }

    /// Tells the target to start an election, once it has acknowledged the whole log.
    pub(crate) fn hand_over_if_transferring(&mut self, fx: &mut Fx) {
        let last = self.log.last_index();
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(transfer) = leader.transfer.as_mut().filter(|transfer| !transfer.is_sent) else { return };

        let to = transfer.to;
        let match_index = leader.peers[to.slot()].match_index;
        let rule =
            CatchUpBeforeTransfer { successor: to, match_index, last_index: last, trust: fx.trust(&[]) };
        if fx.allows(match_index == last, rule) {
            transfer.is_sent = true;
            self.drop_lease(fx);
            let request = TimeoutNow { term: self.current_term, leader_id: self.id };
            fx.send(to, Message::TimeoutNow(request));
        }
    }

    /// Abandons the transfer after an election timeout, since the target may be down or unreachable.
    pub(crate) fn give_up_transfer_if_overdue(&mut self, now: Time, fx: &mut Fx) {
        let timeout = self.options.election_timeout_min;
        if let Role::Leader(leader) = &mut self.role
            && let Some(transfer) = leader.transfer
            && now - transfer.since >= timeout
            && fx.obeys(GiveUpTransfer { successor: transfer.to })
        {
            leader.transfer = None;
        }
    }

    /// Rejects a command during a transfer, and returns true if it did. The reply has no leader hint, because
    /// the target hasn't been elected yet.
    pub(crate) fn rejects_during_transfer(&self, client: ClientId, seq: u32, fx: &mut Fx) -> bool {
        let Some(successor) = self.successor() else { return false };
        let is_rejected = fx.refuses(true, NoCommandsDuringTransfer { client, successor });
        if is_rejected {
            fx.answer(client, seq, Answer::NotLeader { hint: None });
        }
        is_rejected
    }

    /// Handles *TimeoutNow* by starting an election immediately. Pre-vote is skipped, because the leader has
    /// asked for this.
    pub(crate) fn on_timeout_now(&mut self, now: Time, request: &TimeoutNow, fx: &mut Fx) {
        // Ignore a delayed request: its term is over, or we have already won it.
        if request.term == self.current_term && !self.is_leader() && !self.disk_prevents_election(now, fx) {
            self.start_election(Campaign::Transfer, fx);
        }
    }
}
