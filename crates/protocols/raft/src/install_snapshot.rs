//! Both sides of the *InstallSnapshot RPC* (Raft §7, Fig. 13).
//!
//! When a follower needs entries that the leader has already compacted, the leader sends its snapshot
//! instead. The snapshot travels in chunks, one at a time, and the follower installs it when the last chunk
//! arrives.

use crate::message::{InstallSnapshot, InstallSnapshotReply, Message, SnapshotOutcome};
use crate::node::Fx;
use crate::rules::{
    DiscardConflictingLog, DiskBeforeSend, IgnoreOldSnapshots, KeepWhatFollows, RefuseStaleSnapshots,
    SendSnapshot, WaitForAllParts,
};
use crate::snapshot::Snapshot;
use crate::state::{Raft, Role};
use crate::without;
use protocol::{Entries, Index, Names, NodeId, Prefix, StateMachine, Term, Time};
use std::sync::Arc;

/// A snapshot that a follower has partly received. It is lost in a crash, and the leader then starts again.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Incoming {
    /// The term of the leader that sent the latest chunk.
    term: Term,
    last_included: Prefix,
    state_machine: StateMachine,
    /// The offset of the next chunk, which is also how much has arrived so far.
    next_offset: usize,
}

/// A snapshot that the leader is sending to a follower. It may no longer be the leader's newest snapshot.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Outgoing {
    pub(crate) to: NodeId,
    snapshot: Arc<Snapshot>,
    /// The offset of the chunk being sent. The follower has everything before it.
    pub(crate) offset: usize,
    /// True if that chunk was sent after the last heartbeat. If it is older, a rejected heartbeat means that
    /// it was lost.
    is_fresh: bool,
}

/// The follower's side.
impl Raft {
    /// Handles an InstallSnapshot request. The numbered steps are the paper's *receiver implementation*.
    pub(crate) fn on_install_snapshot(&mut self, now: Time, request: InstallSnapshot, fx: &mut Fx) {
        let leader = request.leader_id;
        let index = request.last_included.index;
        let term = request.term;
        let Raft { current_term, commit_index, .. } = *self;

        // 1. The leader's term must not be older than ours.
        if fx.refuses(term < current_term, RefuseStaleSnapshots { leader, term, current_term }) {
            return self.reply_to_install_snapshot(leader, index, SnapshotOutcome::Stale, fx);
        }
        if !self.follow(now, leader, term, fx) {
            return;
        }

        // Ignore a snapshot that only covers entries we have already committed.
        if fx.refuses(index <= commit_index, IgnoreOldSnapshots { leader, index, commit_index }) {
            return self.acknowledge_snapshot(leader, index, fx);
        }

        // Steps 2 to 4: collect the chunks.
        let Some(snapshot) = self.receive_part(request, fx) else {
            let next_offset = self.incoming.as_ref().map_or(0, |incoming| incoming.next_offset);
            return self.reply_to_install_snapshot(leader, index, SnapshotOutcome::Next { next_offset }, fx);
        };

        // Steps 5 to 8: install the complete snapshot.
        self.install(leader, snapshot, fx);
        fx.obeys(DiskBeforeSend);
        self.acknowledge_snapshot(leader, index, fx);
    }

    /// Steps 2 to 4: adds a chunk to the snapshot that is arriving, or starts collecting a new one.
    ///
    /// Returns the snapshot once it is complete. A chunk at any other offset than the next is delayed or
    /// duplicated, and is ignored.
    fn receive_part(&mut self, request: InstallSnapshot, fx: &mut Fx) -> Option<Snapshot> {
        let InstallSnapshot { term, leader_id, last_included, offset, data, done, members } = request;

        // A leader's snapshots only grow, so a shorter one is a late copy. A new leader's may well be shorter
        // than the one that its predecessor never finished sending.
        let ignores_term = self.options.earlier.keeps_abandoned_snapshot;
        let supersedes = |known: &Incoming| {
            known.last_included.index > last_included.index && (known.term == term || ignores_term)
        };
        if self.incoming.as_deref().is_some_and(supersedes) {
            return None;
        }

        let known = self.incoming.take().filter(|known| known.last_included == last_included);
        let empty = || {
            let state_machine = self.state_machine.part(0, 0);
            Box::new(Incoming { term, last_included, state_machine, next_offset: 0 })
        };
        let mut incoming = known.unwrap_or_else(empty);
        incoming.term = term;

        if offset == incoming.next_offset {
            incoming.next_offset += data.len();
            incoming.state_machine.add(&data);
            if fx.allows(done, WaitForAllParts { leader: leader_id }) {
                return Some(Snapshot { last_included, state_machine: incoming.state_machine, members });
            }
        }
        self.incoming = Some(incoming);
        None
    }

    fn install(&mut self, leader: NodeId, snapshot: Snapshot, fx: &mut Fx) {
        let Prefix { index, term, .. } = snapshot.last_included;
        let last = self.log.last_index();

        // 6. If we have the entry that the snapshot ends with, the rest of our log is still good.
        let has_last_included = self.log.term_at(index) == Some(term);
        let mut rest = Entries::new();
        if has_last_included {
            fx.note(KeepWhatFollows { leader, index });
        } else if !fx.obeys(DiscardConflictingLog { leader, index, term, last_index: last }) {
            rest = without::discard_conflicting_log(self, index);
        }

        // 7. Otherwise none of our log can be trusted, apart from committed entries, which the snapshot has too.
        let known = index.min(self.commit_index);
        if !has_last_included && last > known {
            self.forget_from(known + 1, fx);
        }

        // 5. The new snapshot replaces our older one on disk.
        self.save_snapshot(snapshot, fx);

        // 8. Our data and our list of members now come from the snapshot.
        self.restore_snapshot(fx);
        self.use_latest_configuration(fx);
        if !rest.is_empty() {
            self.append(rest, fx);
        }
    }

    /// Tells the leader that we have at least everything the snapshot covers.
    fn acknowledge_snapshot(&self, leader: NodeId, index: Index, fx: &mut Fx) {
        let match_index = index.max(self.log.compacted().index);
        let match_hash = self.log.hash_at(match_index).unwrap_or_default();
        let outcome = SnapshotOutcome::Installed { match_index, match_hash };
        self.reply_to_install_snapshot(leader, index, outcome, fx);
    }

    fn reply_to_install_snapshot(
        &self,
        leader: NodeId,
        last_included_index: Index,
        outcome: SnapshotOutcome,
        fx: &mut Fx,
    ) {
        let reply = InstallSnapshotReply { term: self.current_term, last_included_index, outcome };
        self.send_when_durable(leader, Message::InstallSnapshotReply(reply), fx);
    }
}

/// The leader's side.
impl Raft {
    /// Starts or resumes sending a snapshot to a follower that needs a compacted entry (§7). Each rejected
    /// heartbeat leads here, which is how lost chunks get resent.
    pub(crate) fn send_snapshot(&mut self, to: NodeId, needed: Index, fx: &mut Fx) {
        let (Role::Leader(leader), Some(snapshot)) = (&mut self.role, &self.snapshot) else { return };
        match leader.outgoing.iter().find(|outgoing| outgoing.to == to) {
            Some(outgoing) if outgoing.is_fresh => return,
            Some(_) => {}
            None => {
                let snapshot = snapshot.clone();
                let position = leader.outgoing.partition_point(|other| other.to < to);
                leader.outgoing.insert(position, Outgoing { to, snapshot, offset: 0, is_fresh: false });
            }
        }
        self.send_part(to, needed, fx);
    }

    /// Sends the next chunk that the follower needs.
    fn send_part(&mut self, to: NodeId, needed: Index, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(outgoing) = leader.outgoing.iter_mut().find(|outgoing| outgoing.to == to) else { return };
        let Snapshot { last_included, state_machine, members } = &*outgoing.snapshot;
        let offset = outgoing.offset;
        if !fx.obeys(SendSnapshot { follower: to, needed, last_included: last_included.index, offset }) {
            return;
        }

        outgoing.is_fresh = true;
        let data = state_machine.part(offset, self.options.snapshot_chunk);
        let request = InstallSnapshot {
            term: self.current_term,
            leader_id: self.id,
            last_included: *last_included,
            offset,
            done: offset + data.len() >= state_machine.len(),
            data,
            members: *members,
        };

        // A snapshot only contains committed entries, so there's no need to wait for our own disk.
        fx.send(to, Message::InstallSnapshot(Box::new(request)));
    }

    /// Handles a follower's reply to a chunk.
    pub(crate) fn on_install_snapshot_reply(
        &mut self,
        from: NodeId,
        reply: &InstallSnapshotReply,
        fx: &mut Fx,
    ) {
        if !self.accepts_reply(from, reply.term, fx) {
            return;
        }

        match reply.outcome {
            SnapshotOutcome::Installed { match_index, .. } => self.on_success(from, match_index, fx),
            SnapshotOutcome::Next { next_offset } => {
                self.continue_snapshot(from, reply.last_included_index, next_offset, fx);
            }
            SnapshotOutcome::Stale => {}
        }
    }

    /// Sends the chunk that a follower asks for. That may be an earlier one, because a crash loses a partly
    /// received snapshot.
    fn continue_snapshot(&mut self, follower: NodeId, index: Index, next_offset: usize, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        let is_answered = |outgoing: &&mut Outgoing| {
            outgoing.to == follower && outgoing.snapshot.last_included.index == index
        };
        let Some(outgoing) = leader.outgoing.iter_mut().find(is_answered) else { return };

        // Answering a duplicated reply would send every remaining chunk twice.
        if next_offset == outgoing.offset {
            return;
        }
        if self.options.earlier.rewinds_only_to_start && (1..outgoing.offset).contains(&next_offset) {
            return;
        }

        outgoing.offset = next_offset;
        self.send_part(follower, 0, fx);
    }

    /// Returns true if a follower is waiting for a snapshot. Until it arrives, there's no point in sending
    /// entries.
    pub(crate) fn waits_for_snapshot(&self, node: NodeId) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        leader.outgoing.iter().any(|outgoing| outgoing.to == node)
    }

    /// Marks the chunks in flight as older than the heartbeats about to be sent. The replies will show
    /// whether the chunks arrived.
    pub(crate) fn age_snapshot_chunks(&mut self) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.outgoing.iter_mut().for_each(|outgoing| outgoing.is_fresh = false);
    }

    /// Stops sending a snapshot once the follower's log has caught up with it. Returns true if one was being
    /// sent.
    pub(crate) fn end_snapshot_if_caught_up(&mut self, to: NodeId, match_index: Index) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        if leader.outgoing.is_empty() {
            return false;
        }

        let before = leader.outgoing.len();
        let is_done =
            |outgoing: &Outgoing| outgoing.to == to && outgoing.snapshot.last_included.index <= match_index;
        leader.outgoing.retain(|outgoing| !is_done(outgoing));
        leader.outgoing.len() < before
    }
}

impl Outgoing {
    /// Renumbers the recipient.
    pub(crate) fn renamed(self, names: &Names) -> Outgoing {
        Outgoing { to: names.node(self.to), ..self }
    }
}
