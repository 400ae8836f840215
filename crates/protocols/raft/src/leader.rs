//! *Rules for leaders* (Raft Fig. 2; §5.2, §5.3, §5.4.2): heartbeats, replication and commitment.
//!
//! The leader appends client commands to its log and replicates them. For each follower it tracks
//! `next_index`, its guess at the next entry to send, and `match_index`, the highest entry that the follower
//! has acknowledged. A rejection moves `next_index` back until the logs match. An acknowledgement moves both
//! forward, and an entry from the current term is committed once a majority has it.

use crate::checks;
use crate::membership::Changes;
use crate::message::{AppendEntries, AppendEntriesReply, Message, Outcome};
use crate::node::{ELECTION, Fx, HEARTBEAT};
use crate::options::check_quorum::CheckQuorum;
use crate::options::with;
use crate::reads::LeaderReads;
use crate::rules::{self, Count, Counted};
use crate::state::{Doubt, Leader, Peer, Raft, Role};
use crate::without;
use protocol::{
    Content, Entries, Entry, Fact, Index, NodeId, NodeSet, Term, Time, majority, reached_by, values,
};
use std::collections::VecDeque;

impl Raft {
    /// *Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server* (§5.2). If the
    /// leader starts its term with a no-op entry (§8), that entry takes the place of the first heartbeat.
    pub(crate) fn become_leader(&mut self, voters: NodeSet, fx: &mut Fx) {
        let last = self.log.last_index();
        self.role = Role::Leader(Box::new(Leader {
            peers: vec![Peer::at(last + 1); self.servers.highest()],
            pending: VecDeque::new(),
            answered: NodeSet::default().with(self.id),
            transfer: None,
            outgoing: Vec::new(),
            reads: LeaderReads::of(self.servers.highest()),
            changes: Changes::default(),
        }));
        self.leader = Some(self.id);
        fx.fact(|| Fact::Led { term: self.current_term });
        fx.fact(|| Fact::Counted { index: 0, servers: voters.bits() });
        if self.options.check_quorum != CheckQuorum::Off && self.members.counted().len() > 1 {
            self.restart_election_timer(fx);
        } else {
            fx.cancel_timer(ELECTION);
        }

        if self.options.no_op && fx.applies(rules::NO_OP_AT_TERM_START, values![self.current_term]) {
            self.propose(Content::Noop, fx);
        }
        if fx.applies(rules::SEND_HEARTBEATS, values![self.current_term]) {
            self.restart_heartbeat_timer(fx);
            if self.last_to_send() == last {
                self.send_heartbeats(fx);
            }
        }
    }

    /// *Repeat during idle periods to prevent election timeouts* (§5.2).
    pub(crate) fn on_heartbeat_timeout(&mut self, now: Time, fx: &mut Fx) {
        if self.is_leader() {
            self.give_up_transfer(now, fx);
            if self.step_down_if_stalled(now, fx) {
                return;
            }
            fx.check(checks::heartbeat_due);
            self.restart_heartbeat_timer(fx);
            self.ask_for_lease(now);
            self.send_heartbeats(fx);
        }
    }

    fn restart_heartbeat_timer(&self, fx: &mut Fx) {
        let interval = self.options.heartbeat_interval;
        fx.set_timer(HEARTBEAT, interval, interval);
    }

    pub(crate) fn send_heartbeats(&mut self, fx: &mut Fx) {
        self.expect_snapshots();
        for to in self.others() {
            if let Some(peer) = self.peer_mut(to) {
                // Forget what is in flight. The reply to this heartbeat will show whether it arrived.
                let prev = peer.next_index - 1;
                (peer.last_sent_index, peer.in_flight) = (prev, 0);
                if peer.doubt == Doubt::Refused {
                    peer.doubt = Doubt::AskedAgain;
                }
                self.send_append_entries(to, prev, Entries::new(), fx);
            }
        }
    }

    /// *If command received from client: append entry to local log* (§5.3), then replicate it. Returns its
    /// index.
    ///
    /// This is the only way a leader changes its log. It never overwrites or deletes an entry, which is the
    /// *Leader Append-Only* property (Fig. 3).
    pub(crate) fn propose(&mut self, content: Content, fx: &mut Fx) -> Index {
        let index = self.log.last_index() + 1;
        let term = self.current_term;
        fx.fact(|| Fact::Proposed { term, index, content: content.hash() });
        self.append(Entries::from_buf([Entry { term, content }]), fx);
        if !self.options.leader_writes_first || !fx.applies(rules::WRITE_BEFORE_SENDING, values![index]) {
            self.replicate(fx);
        }
        index
    }

    /// Returns the index of the last entry that may be sent. A leader doesn't have to wait for its own disk
    /// (dissertation §10.2.1) unless the `leader-writes-first` option is on.
    pub(crate) fn last_to_send(&self) -> Index {
        if self.options.leader_writes_first { self.flushing.durable_index } else { self.log.last_index() }
    }

    /// *If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at
    /// nextIndex* (§5.3).
    fn replicate(&mut self, fx: &mut Fx) {
        let limit = self.options.max_entries_per_append as Index;
        for to in self.others() {
            let Some(peer) = self.peer(to).filter(|_| !self.waits_for_snapshot(to)) else { continue };
            if self.pipelines(peer) {
                self.pipeline(to, fx);
            } else if (peer.next_index - 1).saturating_add(limit) > peer.last_sent_index {
                // We skip this while a full batch is in flight. Its reply triggers the next batch.
                self.send_entries(to, fx);
            }
        }
    }

    pub(crate) fn send_entries(&mut self, to: NodeId, fx: &mut Fx) {
        let Some(peer) = self.peer(to) else { return };
        self.send_entries_after(peer.next_index - 1, to, fx);
        self.pipeline(to, fx);
    }

    /// Sends the entries after `prev`, up to the limit for one message.
    pub(crate) fn send_entries_after(&mut self, prev: Index, to: NodeId, fx: &mut Fx) {
        let Some(peer) = self.peer(to) else { return };
        let ready = usize::try_from(self.last_to_send().saturating_sub(prev)).unwrap_or(usize::MAX);
        let entries = self.log.slice(prev + 1, self.options.max_entries_per_append.min(ready));
        let last_sent = prev + entries.len() as Index;
        self.send_append_entries(to, prev, entries, fx);
        let counted = u32::from(self.options.max_inflight_msgs > 0);
        if let Some(peer) = self.peer_mut(to) {
            peer.last_sent_index = last_sent;
            peer.in_flight += counted;
        }
        if last_sent > peer.match_index
            && !fx.applies(rules::COUNT_AFTER_CONFIRMATION, values![to, last_sent])
        {
            without::count_after_confirmation(self, to, last_sent);
        }
    }

    #[inline(always)]
    fn send_append_entries(&self, to: NodeId, prev_log_index: Index, entries: Entries, fx: &mut Fx) {
        let request = AppendEntries {
            term: self.current_term,
            leader_id: self.id,
            prev_log_index,
            prev_log_term: self.log.term_at(prev_log_index).unwrap_or_default(),
            entries,
            leader_commit: self.commit_index,
            round: self.round(),
        };
        // There's no need to wait for our own disk, because we only count our own copy towards a majority
        // once it is durable (dissertation §10.2.1).
        fx.send(to, Message::AppendEntries(request));
    }

    /// Handles a follower's reply to AppendEntries.
    #[inline(always)]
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
        self.note_answer(from, fx);
        self.note_round(now, from, reply.round, fx);
        fx.check(|| checks::append_reply(self, from, reply.prev_log_index, reply.outcome));
        match reply.outcome {
            Outcome::Success { match_index, .. } => self.on_success(from, match_index, fx),
            Outcome::Mismatch { conflict_index, conflict_term } => {
                self.on_mismatch(from, reply.prev_log_index, conflict_index, conflict_term, fx);
            }
            Outcome::Stale => {}
            Outcome::Lost { last_index } => self.on_lost(from, reply.prev_log_index, last_index, fx),
        }
    }

    /// Returns true if we are the leader and should act on a follower's reply.
    ///
    /// A reply from an earlier term describes a log that may have changed since. A reply from a removed
    /// server is ignored too, or we would send it the entry that removes it and everything after
    /// (dissertation §4.2.3).
    #[inline(always)]
    pub(crate) fn accepts_reply(&self, from: NodeId, term: Term, fx: &mut Fx) -> bool {
        let terms = values![from, term, self.current_term];
        let is_served = self.members.all().has(from) || self.options.earlier.serves_removed;
        if !self.is_leader() || term < self.current_term {
            fx.check(|| checks::ignored_reply(self, term));
        }
        self.is_leader()
            && (term >= self.current_term || fx.allows(rules::CONFIRMATIONS_OF_THIS_TERM_ONLY, false, terms))
            && (is_served || fx.allows(rules::SEND_TO_MEMBERS_ONLY, false, values![from]))
    }

    /// *If successful: update nextIndex and matchIndex for follower* (§5.3).
    #[inline(always)]
    pub(crate) fn on_success(&mut self, from: NodeId, mut match_index: Index, fx: &mut Fx) {
        let last = self.log.last_index();
        let Some(before) = self.peer_mut(from).copied() else { return };
        // The reply only covers the entries in its request, and our log may have grown since. Replies can
        // also arrive out of order, so never move `match_index` backwards.
        let confirmed = before.match_index.max(match_index);
        if confirmed < last && !fx.applies(rules::COUNT_WHAT_WAS_SENT, values![from, confirmed, last]) {
            match_index = without::count_what_was_sent(self);
        }
        let Some(peer) = self.peer_mut(from) else { return };
        peer.match_index = before.match_index.max(match_index);
        peer.next_index = before.next_index.max(match_index + 1);
        peer.in_flight = peer.in_flight.saturating_sub(1);
        if match_index >= before.match_index {
            peer.doubt = Doubt::None;
        }
        let next = peer.next_index;
        let last_sent = peer.last_sent_index;
        let has_snapshot = self.waits_for_snapshot(from) && self.end_snapshot(from, match_index);

        if match_index > before.match_index {
            if fx.is_observed() && self.members.counted().has(from) {
                let count = self.count_copies(match_index, self.replicated_on(match_index), fx);
                fx.allows(rules::COUNT_AFTER_CONFIRMATION, true, count.after(from).values());
            }
            self.advance_commit_index(fx);
            self.send_timeout_now(fx);
        }
        // Send the next batch, or resend entries that were lost before the last heartbeat.
        if next <= self.last_to_send()
            && next > last_sent
            && (has_snapshot
                || next > before.next_index
                || fx.applies(rules::RESEND_UNTIL_STORED, values![from, next, last]))
        {
            self.send_entries(from, fx);
        } else {
            self.pipeline(from, fx);
        }
    }

    /// *If AppendEntries fails because of log inconsistency: decrement nextIndex and retry* (§5.3).
    fn on_mismatch(
        &mut self,
        from: NodeId,
        prev_log_index: Index,
        conflict_index: Index,
        conflict_term: Term,
        fx: &mut Fx,
    ) {
        let Some(peer) = self.peer(from) else { return };
        let before_hint = conflict_index.saturating_sub(1);
        if before_hint > peer.match_index
            && !fx.applies(rules::REFUSAL_CONFIRMS_NOTHING, values![from, before_hint])
        {
            without::refusal_confirms_nothing(self, from, before_hint, fx);
        }
        // Ignore a delayed or duplicated reply: `next_index` has moved since the request was sent.
        if prev_log_index + 1 != peer.next_index {
            return;
        }
        let hint = self.options.backtracking.next_index(&self.log, conflict_index, conflict_term);
        let next = hint.min(prev_log_index).max(peer.match_index + 1);
        if next <= self.log.compacted().index {
            return self.send_snapshot(from, next, fx);
        }
        if next == peer.next_index {
            return self.on_acknowledged_refused(from, prev_log_index, hint, fx);
        }
        if !fx.applies(rules::BACK_UP_AND_RETRY, values![from, prev_log_index, next]) {
            return;
        }
        if let Some(peer) = self.peer_mut(from) {
            peer.next_index = next;
        }
        self.send_entries(from, fx);
    }

    /// Handles a follower that refuses the entry at `prev`, which it has already acknowledged. The first
    /// refusal may just be late. If it also refuses after the next heartbeat, its disk has presumably been
    /// wiped, so the leader forgets the acknowledgement and searches for the match again, starting at `hint`.
    fn on_acknowledged_refused(&mut self, from: NodeId, prev: Index, hint: Index, fx: &mut Fx) {
        let may_refill = prev > 0 && !self.options.earlier.leaves_wiped_empty;
        let Some(peer) = self.peer_mut(from) else { return };
        if peer.doubt != Doubt::AskedAgain {
            if may_refill {
                peer.doubt = Doubt::Refused;
            }
            fx.allows(rules::BACK_UP_AND_RETRY, false, values![from, prev]);
        } else if fx.applies(rules::SEND_LOST_ENTRIES_AGAIN, values![from, prev, i32::from(true)]) {
            self.resend_from(from, hint.clamp(1, prev), 0, fx);
        }
    }

    /// Handles a follower that reports that its disk has lost the entries after `last`.
    fn on_lost(&mut self, from: NodeId, prev: Index, last: Index, fx: &mut Fx) {
        let Some(peer) = self.peer(from) else { return };
        // Ignore a delayed or duplicated reply: `next_index` has moved since the request was sent.
        if prev + 1 != peer.next_index || !fx.applies(rules::SEND_LOST_ENTRIES_AGAIN, values![from, last + 1])
        {
            return;
        }
        self.resend_from(from, last + 1, peer.match_index.min(last), fx);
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

    /// *If there exists an N such that N > commitIndex, a majority of matchIndex\[i\] ≥ N, and log\[N\].term
    /// == currentTerm: set commitIndex = N* (§5.3, §5.4).
    ///
    /// The condition on the term is the subject of the paper's Figure 8. An entry from an *earlier* term can
    /// be stored on a majority and still be overwritten, if a candidate with a later last term wins an
    /// election. Once an entry from the leader's own term is on a majority, that candidate can't win, so the
    /// entry and everything before it are committed.
    pub(crate) fn advance_commit_index(&mut self, fx: &mut Fx) {
        if !self.is_leader() {
            return;
        }
        // The leader's own match index only covers entries that are already on its disk (dissertation
        // §10.2.1).
        let own = without::count_itself_when_durable(self, self.flushing.durable_index, fx);
        if !self.is_any_ahead(own) {
            return;
        }
        let by_majority = |group: NodeSet| self.stored_by(group, majority(group.len()), own);
        let index = self.members.groups().map(by_majority).min().unwrap_or(0);
        let index = without::more_than_half(self, index, own, fx);
        let (index, counted) = without::count_members_only(self, index, own, fx);
        let index = with::all_must_confirm(self, index, own, fx);
        if index <= self.commit_index {
            let next = self.commit_index + 1;
            return fx.check(|| checks::copies(self, next, self.holders(counted, next, own)));
        }
        let term = self.log.term_at(index).unwrap_or_default();
        let current = self.current_term;
        // If the terms are equal, the explanation should give the number of copies instead of the terms.
        let holders = self.holders(counted, index, own);
        fx.check(|| checks::copies(self, index, holders));
        fx.check(|| checks::entry_term(index, term, current));
        let evidence = if term == current {
            self.count_copies(index, holders, fx).values()
        } else {
            values![index, term, current]
        };
        let first = self.commit_index + 1;
        let first_term = self.log.term_at(first).unwrap_or_default();
        // Don't announce a commit that the next check is going to prevent.
        let may_commit = term == current || !fx.is_on(rules::COMMIT_OWN_TERM_ONLY);
        let stops_early = may_commit && first_term < current && !fx.is_on(rules::LOOK_PAST_OLD_TERMS);
        if !stops_early && !fx.allows(rules::COMMIT_OWN_TERM_ONLY, term == current, evidence) {
            return;
        }
        let values = values![index, first, first_term, current];
        if first_term < current && !fx.applies(rules::LOOK_PAST_OLD_TERMS, values) {
            return;
        }
        let before = std::mem::replace(&mut self.commit_index, index);
        fx.fact(|| Fact::Committed { index, leading: true });
        fx.fact(|| Fact::Counted { index, servers: holders.bits() });
        self.apply_committed(fx);
        self.answer_reads(fx);
        self.leave_if_removed(before, fx);
    }

    /// Called when more of the leader's log has reached its disk. This may complete a majority, and always
    /// does in a single-server cluster.
    pub(crate) fn count_own_entries(&mut self, fx: &mut Fx) {
        if self.is_leader() {
            let durable = self.flushing.durable_index;
            let last = self.log.last_index();
            if durable == last {
                fx.allows(rules::COUNT_ITSELF_WHEN_DURABLE, true, values![durable, last]);
            }
            if self.options.leader_writes_first {
                self.replicate(fx);
            }
            self.advance_commit_index(fx);
        }
    }

    /// Returns true if any server has stored entries beyond the commit index. If not, there is nothing to
    /// count. `own` is the leader's match index.
    fn is_any_ahead(&self, own: Index) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        own > self.commit_index || leader.peers.iter().any(|peer| peer.match_index > self.commit_index)
    }

    /// Returns the highest uncommitted index that at least `servers` members of `group` have stored, or 0 if
    /// there is none. `own` is the leader's match index, used if the leader is in the group.
    pub(crate) fn stored_by(&self, group: NodeSet, servers: usize, own: Index) -> Index {
        let Role::Leader(leader) = &self.role else { return 0 };
        let match_index =
            |node: NodeId| if node == self.id { own } else { leader.peers[node.slot()].match_index };
        let new = group.iter().map(match_index).filter(|index| *index > self.commit_index);
        reached_by(servers, new).unwrap_or(0)
    }

    /// Describes the servers known to have an entry, for use in a rule's explanation.
    fn count_copies(&self, index: Index, holders: NodeSet, fx: &Fx) -> Count {
        Count::of(Counted::Copies(index), holders, self.members, fx)
    }

    /// Returns the voting members known to have the log on disk up to `index`, including the leader itself.
    pub(crate) fn replicated_on(&self, index: Index) -> NodeSet {
        self.holders(self.members.counted(), index, self.flushing.durable_index)
    }

    /// Returns the servers in `group` known to have the log up to `index`. `own` is the leader's match index.
    pub(crate) fn holders(&self, group: NodeSet, index: Index, own: Index) -> NodeSet {
        let Role::Leader(leader) = &self.role else { return NodeSet::default() };
        let has = |node: &NodeId| {
            let match_index = if *node == self.id { own } else { leader.peers[node.slot()].match_index };
            match_index >= index
        };
        NodeSet::of(group.iter().filter(has))
    }

    /// Moves each follower's `next_index` past the compacted entries, which can no longer be sent.
    pub(crate) fn skip_compacted(&mut self) {
        let compacted = self.log.compacted().index;
        let Role::Leader(leader) = &mut self.role else { return };
        for peer in &mut leader.peers {
            peer.next_index = peer.next_index.max(compacted + 1);
            peer.last_sent_index = peer.last_sent_index.max(compacted);
        }
    }

    pub(crate) fn peer(&self, node: NodeId) -> Option<Peer> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.peers.get(node.slot()).copied()
    }

    pub(crate) fn peer_mut(&mut self, node: NodeId) -> Option<&mut Peer> {
        let Role::Leader(leader) = &mut self.role else { return None };
        leader.peers.get_mut(node.slot())
    }
}
