//! Summarises the health of the cluster: whether it has a leader that can reach a quorum, and whether it has settled.

use super::is_running;
use crate::frame::{Frame, NodeFrame};
use crate::play::journal::Journal;
use protocol::RoleKind;
use sim::Client;

/// The journal says who leads and who reaches whom, and the frame says what is in the logs.
pub(super) struct ClusterHealth<'a> {
    pub(super) frame: &'a Frame,
    pub(super) journal: &'a Journal,
    pub(super) clients: &'a [Client],
}

impl<'a> ClusterHealth<'a> {
    /// Returns the highest-term leader that can reach a quorum.
    pub(super) fn leader(&self) -> Option<&'a NodeFrame> {
        let mut leaders = self.journal.with_role(RoleKind::Leading).into_iter();
        let leader = leaders.find(|leader| self.journal.spec.has_leader && leader.reached().is_quorum())?;
        self.frame.nodes.iter().find(|node| node.id == leader.id.0)
    }

    /// Returns true while any client is waiting for an answer.
    pub(super) fn is_busy(&self) -> bool {
        self.clients.iter().any(|client| client.busy_with().is_some())
    }

    /// Returns true while an action may still have effects: a client is waiting, or some server isn't following yet.
    pub(super) fn is_unsettled(&self) -> bool {
        let leader = self.leader();
        let follows = |node: &NodeFrame| {
            !node.up
                || Some(&node.name) == leader.map(|leader| &leader.name)
                || ["idle", "learner"].contains(&node.kind)
        };
        let is_settled = leader.is_some() && self.frame.nodes.iter().all(follows);
        self.frame.meter.connected && (self.is_busy() || self.journal.spec.has_leader && !is_settled)
    }

    /// Returns true if no client is waiting, and every running member has the leader's term and last entry.
    pub(super) fn agrees_with(&self, leader: &NodeFrame) -> bool {
        let end = |node: &NodeFrame| node.cells.last().map(|cell| (cell.index, cell.term));
        let mut members =
            self.frame.nodes.iter().filter(|node| node.membership.is_none() && is_running(node));
        !self.is_busy() && members.all(|node| node.term == leader.term && end(node) == end(leader))
    }
}
