//! Entries that a server loses after storing them, because its disk is damaged or wiped.
//!
//! The paper assumes that this never happens. A server that has lost entries may have been part of the majority
//! that committed them, so it has to vote as if it still had them until the leader has sent them again.

use crate::node::Fx;
use crate::persistent_state::Delta;
use crate::request_vote::{LogEnd, Poll};
use crate::rules::{
    AcknowledgedButRefused, BehindLostEntries, RefillWipedFollower, RememberLostEntries, SendLostEntriesAgain,
};
use crate::state::{Doubt, Peer, Raft};
use protocol::{Index, NodeId, Prefix};

/// The server that has lost entries.
impl Raft {
    /// Truncates the log at the first entry with a bad checksum, on boot, and remembers where it used to end.
    pub(crate) fn drop_damaged_entries(&mut self, damaged: &[Index], fx: &mut Fx) {
        let Some(from) = damaged.iter().min().copied() else { return };

        // The server may not have recovered from earlier damage yet.
        let LogEnd { term, index } = self.log_end();
        let end = Prefix { index, term, hash: self.log.hash_at(index).unwrap_or_default() };
        let end = self.lost_beyond(self.log_end()).unwrap_or(end);

        self.forget_from(from, fx);
        self.lost = fx.obeys(RememberLostEntries { first: from, last: end.index }).then_some(end);
        fx.persist(Delta::Lose { from, end: self.lost });
    }

    /// Returns true if a candidate's log is behind the one that this server had before its disk was damaged.
    pub(crate) fn is_behind_lost_entries(
        &self,
        candidate: NodeId,
        theirs: LogEnd,
        poll: Poll,
        fx: &mut Fx,
    ) -> bool {
        fx.refuses(self.lost_beyond(theirs).is_some(), BehindLostEntries { candidate, poll })
    }

    /// Returns where the log ended before the damage, if that was more up to date than `end`.
    fn lost_beyond(&self, end: LogEnd) -> Option<Prefix> {
        self.lost.filter(|lost| LogEnd { term: lost.term, index: lost.index } > end)
    }
}

/// The leader of a server that has lost entries.
impl Raft {
    /// Handles a follower that reports that its disk has lost the entries after `last`.
    pub(crate) fn on_lost(&mut self, follower: NodeId, prev_log_index: Index, last: Index, fx: &mut Fx) {
        // Ignore a delayed or duplicated reply: `next_index` has moved since the request was sent.
        let Some(peer) = self.peer(follower).filter(|peer| peer.next_index == prev_log_index + 1) else {
            return;
        };

        if fx.obeys(SendLostEntriesAgain { follower, index: last + 1 }) {
            self.resend_from(follower, last + 1, peer.match_index.min(last), fx);
        }
    }

    /// Handles a follower that refuses the entry at `index`, which it has already acknowledged. The first
    /// refusal may just be late. If it also refuses after the next heartbeat, its disk has presumably been
    /// wiped, so the leader forgets the acknowledgement and searches for the match again, starting at `hint`.
    pub(crate) fn on_acknowledged_refused(
        &mut self,
        follower: NodeId,
        index: Index,
        hint: Index,
        fx: &mut Fx,
    ) {
        let may_refill = index > 0 && !self.options.earlier.leaves_wiped_empty;
        let Some(peer) = self.peer_mut(follower) else { return };

        if peer.doubt != Doubt::AskedAgain {
            if may_refill {
                peer.doubt = Doubt::Refused;
            }
            fx.refuses(true, AcknowledgedButRefused { follower, index });
        } else if fx.obeys(RefillWipedFollower { follower, index }) {
            self.resend_from(follower, hint.clamp(1, index), 0, fx);
        }
    }

    /// Sends a follower the entries that it has lost, starting at `needed`, or the snapshot if that entry has
    /// been compacted. This is the one case in which `match_index` moves backwards.
    fn resend_from(&mut self, to: NodeId, needed: Index, match_index: Index, fx: &mut Fx) {
        let first = self.log.compacted().index + 1;
        if let Some(peer) = self.peer_mut(to) {
            *peer = Peer { match_index, ..Peer::at(first.max(needed)) };
        }

        if needed < first {
            self.send_snapshot(to, needed, fx);
        } else {
            self.send_entries(to, fx);
        }
    }
}
