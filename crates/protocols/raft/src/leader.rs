//! *Rules for leaders* (Raft Fig. 2; §5.2, §5.3, §5.4.2): heartbeats, replication and commitment.
//!
//! The leader appends client commands to its log and replicates them. For each follower it tracks
//! `next_index`, its guess at the next entry to send, and `match_index`, the highest entry that the follower
//! has acknowledged. A rejection moves `next_index` back until the logs match. An acknowledgement moves both
//! forward, and an entry from the current term is committed once a majority has it.
//!
//! `fx` collects a step's outputs and checks each rule by name, so that the playground can switch it off. In plain
//! Raft, `obeys` and `are_unchanged` are true, and `allows` and `refuses` return their condition. You can skip
//! `without::x`, which runs when rule X is off, as well as `narrate` and `fx.fact`.

use crate::message::{AppendEntries, AppendEntriesReply, Message, Outcome};
use crate::node::{Fx, HEARTBEAT};
use crate::rules::{
    BackUpAndRetry, CommitOwnTermOnly, CountAfterConfirmation, CountWhatWasSent, IgnoreStaleReplies,
    NoOpAtTermStart, RefusalConfirmsNothing, ResendUntilStored, SendHeartbeats, WriteBeforeSending,
};
use crate::state::{Leader, Peer, Raft, Role};
use crate::{narrate, without};
use protocol::{Content, Entries, Entry, Fact, Index, NodeId, NodeSet, Term, Time, majority, reached_by};

/// Heartbeats.
impl Raft {
    /// Takes over as leader, and announces it with a first round of heartbeats (§5.2).
    pub(crate) fn become_leader(&mut self, voters: NodeSet, fx: &mut Fx) {
        let term = self.current_term;
        let last_before_no_op = self.log.last_index();

        // Each follower gets a `Peer`, with nextIndex = last log index + 1 and matchIndex = 0.
        self.role = Role::Leader(Box::new(Leader::new(self.id, self.servers, last_before_no_op)));
        self.leader = Some(self.id);
        self.stop_election_timer(fx);
        narrate::elected(term, voters, fx);

        // A leader can only commit entries from earlier terms along with one of its own, so it appends a no-op (§8).
        if self.options.no_op && fx.obeys(NoOpAtTermStart { term }) {
            self.propose(Content::Noop, fx);
        }

        // A no-op that has just been sent takes the place of the first heartbeat.
        if fx.obeys(SendHeartbeats { term }) {
            self.restart_heartbeat_timer(fx);
            let has_sent_no_op = self.last_to_send() != last_before_no_op;
            if !has_sent_no_op {
                self.send_heartbeats(fx);
            }
        }
    }

    /// Sends heartbeats even when there is nothing to replicate, so that no follower starts an election (§5.2).
    pub(crate) fn on_heartbeat_timeout(&mut self, now: Time, fx: &mut Fx) {
        if !self.is_leader() {
            return;
        }

        // Beyond Figure 2, this timer also watches over a leadership transfer and a stalled disk.
        self.give_up_transfer_if_overdue(now, fx);
        if self.step_down_if_disk_stalled(now, fx) {
            return;
        }

        narrate::heartbeat_due(fx);
        self.restart_heartbeat_timer(fx);
        self.use_heartbeats_for_reads(now, fx);
        self.send_heartbeats(fx);
    }

    fn restart_heartbeat_timer(&self, fx: &mut Fx) {
        let interval = self.options.heartbeat_interval;
        fx.set_timer(HEARTBEAT, interval, interval);
    }

    /// Sends each follower an empty AppendEntries. Heartbeats also drive retries: we stop waiting for whatever is in
    /// flight, and the reply shows what has to be sent again.
    pub(crate) fn send_heartbeats(&mut self, fx: &mut Fx) {
        self.age_snapshot_chunks(); // does the same for a snapshot in flight (§7)
        for to in self.others() {
            let Some(peer) = self.peer_mut(to) else { continue };
            peer.forget_in_flight();
            let prev_log_index = peer.next_index - 1;
            self.send_append_entries(to, prev_log_index, Entries::new(), fx);
        }
    }
}

/// Replication.
impl Raft {
    /// Adds an entry to the end of our log and starts replicating it (§5.3). Returns its index.
    ///
    /// A client's command comes here from `on_request`. This is the only way a leader changes its log, so the log
    /// only grows, which is the *Leader Append-Only* property (Fig. 3).
    pub(crate) fn propose(&mut self, content: Content, fx: &mut Fx) -> Index {
        let index = self.log.last_index() + 1;
        let term = self.current_term;
        fx.fact(|| Fact::Proposed { term, index, content: content.hash() });
        self.append(Entries::from([Entry { term, content }]), fx);

        // With `leader-writes-first`, `count_own_entries` replicates the entry once it is on disk.
        let waits_for_disk = self.options.leader_writes_first && fx.obeys(WriteBeforeSending { index });
        if !waits_for_disk {
            self.replicate(fx);
        }
        index
    }

    /// Returns the index of the last entry that may be sent. A leader doesn't have to wait for its own disk
    /// (dissertation §10.2.1) unless the `leader-writes-first` option is on.
    pub(crate) fn last_to_send(&self) -> Index {
        if self.options.leader_writes_first { self.flushing.durable_index } else { self.log.last_index() }
    }

    /// Sends each follower the entries that it may be missing, from its `next_index` onwards (§5.3).
    fn replicate(&mut self, fx: &mut Fx) {
        for to in self.others() {
            let Some(peer) = self.peer(to).filter(|_| !self.waits_for_snapshot(to)) else { continue };

            // By default there is no pipelining and no limit on a batch, so `send_entries` sends every
            // unacknowledged entry again, along with the new one. A full batch has no room for that, so it waits.
            if self.is_pipelining_to(peer) {
                self.send_ahead_if_pipelining(to, fx);
            } else if !peer.has_full_batch_in_flight(self.options.max_entries_per_append) {
                self.send_entries(to, fx);
            }
        }
    }

    /// Sends a follower the entries starting at its `next_index`.
    pub(crate) fn send_entries(&mut self, to: NodeId, fx: &mut Fx) {
        let Some(peer) = self.peer(to) else { return };
        self.send_entries_after(peer.next_index - 1, to, fx);
        self.send_ahead_if_pipelining(to, fx);
    }

    /// Sends the entries after `prev_log_index`, up to the limit for one message.
    pub(crate) fn send_entries_after(&mut self, prev_log_index: Index, follower: NodeId, fx: &mut Fx) {
        let ready = usize::try_from(self.last_to_send().saturating_sub(prev_log_index)).unwrap_or(usize::MAX);
        let entries = self.log.slice(prev_log_index + 1, ready.min(self.options.max_entries_per_append));
        let last_sent = prev_log_index + entries.len() as Index;
        self.send_append_entries(follower, prev_log_index, entries, fx);

        // Record what is in flight. The message may be lost, so `match_index` stays put until the follower replies.
        let is_pipelining = self.options.max_inflight_msgs > 0;
        let Some(peer) = self.peer_mut(follower) else { return };
        peer.last_sent_index = last_sent;
        peer.in_flight += u32::from(is_pipelining);
        if !fx.obeys(CountAfterConfirmation { follower, last_sent, match_index: peer.match_index }) {
            without::count_after_confirmation(peer);
        }
    }

    #[inline]
    fn send_append_entries(&self, to: NodeId, prev_log_index: Index, entries: Entries, fx: &mut Fx) {
        let request = AppendEntries {
            term: self.current_term,
            leader_id: self.id,
            prev_log_index,
            prev_log_term: self.log.term_at(prev_log_index).unwrap_or_default(),
            entries,
            leader_commit: self.commit_index,
            round: self.round(), // only for reads that bypass the log
        };

        // There's no need to wait for our own disk, because we only count our own copy towards a majority
        // once it is durable (dissertation §10.2.1).
        fx.send(to, Message::AppendEntries(request));
    }

    /// Handles a follower's reply to AppendEntries.
    pub(crate) fn on_append_entries_reply(
        &mut self,
        now: Time,
        from: NodeId,
        reply: &AppendEntriesReply,
        fx: &mut Fx,
    ) {
        if !self.accepts_reply(from, reply.term, fx) {
            return;
        }

        // Even a rejection shows that the follower still follows us. Figure 2 has no use for that, but two options do.
        self.record_reply_for_check_quorum(from, fx);
        self.record_reply_for_reads(now, from, reply.round, fx);

        // The paper's `success` is true for the first outcome and false for the others.
        narrate::append_reply(self, from, reply, fx);
        match reply.outcome {
            Outcome::Success { match_index, .. } => self.on_success(from, match_index, fx),
            Outcome::Mismatch { conflict_index, conflict_term } => {
                self.on_mismatch(from, reply.prev_log_index, conflict_index, conflict_term, fx);
            }
            // The follower's disk has been damaged, which the paper assumes never happens.
            Outcome::Lost { last_index } => self.on_lost(from, reply.prev_log_index, last_index, fx),
            // The follower rejected a request that we sent in an earlier term.
            Outcome::Stale => {}
        }
    }

    /// Returns true if we are the leader and should act on a follower's reply.
    #[inline(always)] // measured: runs for most messages
    pub(crate) fn accepts_reply(&self, follower: NodeId, term: Term, fx: &mut Fx) -> bool {
        if !self.is_leader() {
            narrate::no_longer_leader(fx);
            return false;
        }

        // A reply from an earlier term describes a log that may have changed since.
        let current_term = self.current_term;
        let is_stale = fx.refuses(term < current_term, IgnoreStaleReplies { follower, term, current_term });
        !is_stale && self.is_still_member(follower, fx)
    }

    /// Handles an acknowledgement of the log up to `covered`, by raising the follower's `match_index` and
    /// `next_index` (§5.3). A late reply doesn't lower either.
    #[inline(always)] // measured: runs for most messages
    pub(crate) fn on_success(&mut self, follower: NodeId, covered: Index, fx: &mut Fx) {
        let last_index = self.log.last_index();
        let Some(peer) = self.peer_mut(follower) else { return };
        let before = *peer;

        // The reply only covers the entries in its request, although our log may have grown since.
        let rule = CountWhatWasSent { follower, acknowledged: before.match_index.max(covered), last_index };
        let match_index = if fx.obeys(rule) { covered } else { without::count_what_was_sent(last_index) };
        peer.acknowledge(match_index);
        let Peer { next_index, last_sent_index, .. } = *peer;
        let has_installed_snapshot = self.end_snapshot_if_caught_up(follower, match_index);

        if match_index > before.match_index {
            narrate::acknowledgement(self, follower, match_index, fx);
            self.advance_commit_index(fx);
            self.hand_over_if_transferring(fx);
        }

        // If last log index ≥ nextIndex, send the entries from nextIndex, unless they are already in flight.
        // Each heartbeat forgets what is in flight, so if its reply shows no progress, we send the entries again.
        let is_in_flight = last_sent_index >= next_index;
        let has_unsent = next_index <= self.last_to_send() && !is_in_flight;
        let is_progress = next_index > before.next_index || has_installed_snapshot;
        if has_unsent && (is_progress || fx.obeys(ResendUntilStored { follower, next_index })) {
            self.send_entries(follower, fx);
        } else {
            self.send_ahead_if_pipelining(follower, fx);
        }
    }

    /// Handles a follower whose log doesn't match ours, by trying again from an earlier entry (§5.3).
    fn on_mismatch(
        &mut self,
        follower: NodeId,
        prev_log_index: Index,
        conflict_index: Index,
        conflict_term: Term,
        fx: &mut Fx,
    ) {
        let Some(peer) = self.peer(follower) else { return };

        // The follower's hint at where the logs conflict (end of §5.3) doesn't prove that the entries before it
        // match, so `match_index` stays put.
        let before_hint = conflict_index.saturating_sub(1);
        if !fx.obeys(RefusalConfirmsNothing { follower, before_hint, match_index: peer.match_index }) {
            without::refusal_confirms_nothing(self, follower, before_hint, fx);
        }

        // Ignore a delayed or duplicated reply: `next_index` has moved since the request was sent.
        if prev_log_index + 1 != peer.next_index {
            return;
        }

        // Decrement nextIndex and retry. By default, we use the hint to skip a whole term's entries, but never an
        // acknowledged one.
        let hint = self.options.backtracking.next_index(&self.log, conflict_index, conflict_term);
        let next_index = hint.min(prev_log_index).max(peer.match_index + 1);
        if next_index <= self.log.compacted().index {
            // We have discarded that entry (§7).
            self.send_snapshot(follower, next_index, fx);
        } else if next_index == peer.next_index {
            // We can't back up, because it has acknowledged the entry that it refused. The reply may be late, so
            // we ignore it at first. If it still refuses after a heartbeat, its disk was wiped, and we resend.
            self.on_acknowledged_refused(follower, prev_log_index, hint, fx);
        } else if fx.obeys(BackUpAndRetry { follower, prev_log_index, next_index })
            && let Some(peer) = self.peer_mut(follower)
        {
            peer.next_index = next_index;
            self.send_entries(follower, fx);
        }
    }
}

/// Commitment.
impl Raft {
    /// Commits up to entry N once a majority has it, but only if N is from our own term (§5.3, §5.4).
    pub(crate) fn advance_commit_index(&mut self, fx: &mut Fx) {
        // Terms never decrease along the log, so only the highest N on a majority needs to be tried.
        let replicas = self.count_replicas(fx);
        let index = replicas.index;
        if index <= self.commit_index {
            return;
        }

        // An entry from an earlier term can be on a majority and still be overwritten, if a candidate with a
        // later last term wins an election (Figure 8). Once an entry from our own term is on a majority, no such
        // candidate can win, so that entry and everything before it are safe.
        let term = self.log.term_at(index).unwrap_or_default();
        let current_term = self.current_term;
        if !fx.allows(term == current_term, CommitOwnTermOnly { index, term, current_term }) {
            return;
        }

        narrate::commit(self, replicas, fx);
        let previous = std::mem::replace(&mut self.commit_index, index);
        self.apply_committed(fx); // this also answers the clients

        // Beyond Figure 2, a read or our own removal from the cluster may have been waiting for this commit.
        self.answer_waiting_reads(fx);
        self.step_down_if_removed(previous, fx);
    }

    /// Finds the highest N that a majority has stored, going by each server's `match_index`.
    fn count_replicas(&self, fx: &mut Fx) -> Replicas {
        // Our own copy is a replica like any other, so it only counts once it is on disk (dissertation §10.2.1).
        let own = self.flushing.durable_index;
        if fx.are_unchanged(without::COMMIT_RULES) {
            let index = self.stored_by_majority(own);
            let replicas = Replicas { index, counted: self.members.counted(), own };
            narrate::replicas(self, replicas, fx);
            replicas
        } else {
            without::count_replicas(self, fx)
        }
    }

    /// Returns the highest uncommitted index that a majority has stored, or 0 if there is none. `own` is the
    /// leader's match index. There is one group of voters, except in a joint configuration, which has two (§6).
    pub(crate) fn stored_by_majority(&self, own: Index) -> Index {
        let by_majority = |group: NodeSet| self.stored_by(group, majority(group.len()), own);
        self.members.groups().map(by_majority).min().unwrap_or(0)
    }

    /// Returns the highest uncommitted index that at least `count` servers of `group` have stored, or 0.
    pub(crate) fn stored_by(&self, group: NodeSet, count: usize, own: Index) -> Index {
        let Role::Leader(leader) = &self.role else { return 0 };
        let match_index =
            |node: NodeId| if node == self.id { own } else { leader.peers[node.slot()].match_index };
        let uncommitted = group.iter().map(match_index).filter(|index| *index > self.commit_index);
        reached_by(count, uncommitted).unwrap_or(0)
    }

    /// Called when more of the leader's log has reached its disk. This may complete a majority, and always
    /// does in a single-server cluster.
    pub(crate) fn count_own_entries(&mut self, fx: &mut Fx) {
        if !self.is_leader() {
            return;
        }

        narrate::own_copy(self, fx);
        if self.options.leader_writes_first {
            self.replicate(fx);
        }
        self.advance_commit_index(fx);
    }
}

/// The result of counting replicas.
#[derive(Clone, Copy, Default)]
pub(crate) struct Replicas {
    /// The highest index that enough servers have stored.
    pub(crate) index: Index,
    /// The servers whose copies count.
    pub(crate) counted: NodeSet,
    /// The leader's own match index.
    pub(crate) own: Index,
}
