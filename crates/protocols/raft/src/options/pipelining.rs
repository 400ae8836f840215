//! Pipelining, for the `max-inflight-msgs` option (dissertation §10.2.2): the leader sends the next batch of
//! entries without waiting for a reply to the previous one.
//!
//! Pipelining starts once the leader knows where the follower's log matches its own. From then on, every
//! batch will be accepted unless one is lost. If that happens, the follower rejects the later ones, and its
//! reply to the next heartbeat shows what to resend.

use crate::node::Fx;
use crate::state::{Peer, Progress, Raft};
use protocol::NodeId;

impl Raft {
    /// Returns true if the leader can send entries to this follower without waiting for replies.
    pub(crate) fn is_pipelining_to(&self, peer: Peer) -> bool {
        self.options.max_inflight_msgs > 0 && peer.is_matched()
    }

    /// Sends a follower any unsent entries, up to the in-flight limit.
    #[inline]
    pub(crate) fn send_ahead_if_pipelining(&mut self, to: NodeId, fx: &mut Fx) {
        if self.options.max_inflight_msgs > 0 {
            self.fill_pipeline(to, fx);
        }
    }

    #[inline(never)] // keeps the caller small enough to inline, so it's free with the option off
    fn fill_pipeline(&mut self, to: NodeId, fx: &mut Fx) {
        while let Some(peer) = self.peer(to).filter(|peer| self.is_pipelining_to(*peer))
            && peer.in_flight < self.options.max_inflight_msgs
            && (peer.match_index..self.last_to_send()).contains(&peer.last_sent_index)
        {
            self.send_entries_after(peer.last_sent_index, to, fx);
        }
    }

    /// Returns the state of replication to `node`.
    pub(crate) fn progress(&self, peer: Peer, node: NodeId) -> Progress {
        if self.waits_for_snapshot(node) {
            Progress::Snapshot
        } else if peer.is_matched() {
            Progress::Replicate
        } else {
            Progress::Probe
        }
    }
}
