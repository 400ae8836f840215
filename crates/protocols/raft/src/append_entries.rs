//! The receiving side of the *AppendEntries RPC* (Raft Fig. 2; §5.3), which makes a follower's log match the
//! leader's.
//!
//! Each request names the entry just before the new ones. The follower only accepts the request if it has
//! that entry, and then replaces anything in its log that conflicts with the new entries. A request with no
//! entries is a heartbeat, and goes through the same checks.

use crate::checks;
use crate::message::{AppendEntries, AppendEntriesReply, Message, Outcome};
use crate::node::Fx;
use crate::options::with;
use crate::rules;
use crate::state::{Raft, Role};
use crate::without;
use protocol::{Entries, Fact, Index, NodeId, Term, Time, values};
use std::mem::take;

impl Raft {
    /// Handles an AppendEntries request. The numbered steps are the paper's *receiver implementation*.
    pub(crate) fn on_append_entries(&mut self, now: Time, request: &mut AppendEntries, fx: &mut Fx) {
        let leader = request.leader_id;
        let prev = request.prev_log_index;
        let round = request.round;
        // 1. Reply false if term < currentTerm (§5.1).
        fx.check(|| checks::leader_term(request.term, self.current_term));
        if request.term < self.current_term {
            let values = values![leader, request.term, self.current_term];
            if !fx.allows(rules::REFUSE_STALE_LEADERS, false, values) {
                return self.reply_to_append_entries(leader, prev, round, Outcome::Stale, fx);
            }
        }
        if !self.accept_leader(now, leader, request.term, fx) {
            return;
        }
        // 2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm
        //    (§5.3).
        fx.check(|| checks::prev_entry(self, request));
        if !self.has_prev_entry(request, fx) {
            let last_index = self.log.last_index();
            let outcome = if self.lost.is_some() && prev > last_index {
                Outcome::Lost { last_index }
            } else {
                self.options.backtracking.refusal(&self.log, prev, request.prev_log_term)
            };
            return self.reply_to_append_entries(leader, prev, round, outcome, fx);
        }
        if with::never_delete(self, leader, prev, &request.entries, fx) {
            return self.reply_to_append_entries(leader, prev, round, Outcome::Stale, fx);
        }
        let last_new = request.last_new();
        let leader_commit = request.leader_commit;
        let is_heartbeat = request.entries.is_empty();
        // 3. and 4. Delete conflicting entries and append the new ones.
        self.store_entries(prev, &mut request.entries, fx);
        // 5. Advance the commit index.
        self.update_commit_index(leader, leader_commit, last_new, fx);

        if !is_heartbeat && self.flushing.durable_index < last_new {
            fx.applies(rules::DISK_BEFORE_SEND, values![]);
        }
        let match_hash = self.log.hash_at(last_new).unwrap_or_default();
        self.reply_to_append_entries(
            leader,
            prev,
            round,
            Outcome::Success { match_index: last_new, match_hash },
            fx,
        );
    }

    fn reply_to_append_entries(
        &self,
        leader: NodeId,
        prev_log_index: Index,
        round: u32,
        outcome: Outcome,
        fx: &mut Fx,
    ) {
        let reply = AppendEntriesReply { term: self.current_term, prev_log_index, outcome, round };
        self.send_from_disk(leader, Message::AppendEntriesReply(reply), fx);
    }

    /// Accepts the sender as the leader. A candidate converts to follower (§5.2), and a follower restarts its
    /// election timer. Returns false if the rest of the message should be ignored.
    #[inline(always)]
    pub(crate) fn accept_leader(&mut self, now: Time, leader: NodeId, term: Term, fx: &mut Fx) -> bool {
        match self.role {
            Role::Follower => {}
            // This can only happen with a rule switched off. Election Safety rules out a second leader in our
            // term, and step 1 has already rejected leaders from earlier terms.
            Role::Leader(_) => return without::refuse_stale_leaders(self, fx),
            Role::PreCandidate { .. } | Role::Candidate { .. } => {
                fx.check(|| checks::new_leader(leader, term));
                if !fx.applies(rules::YIELD_TO_LEADER, values![leader, term]) {
                    return false;
                }
                self.become_follower(fx);
                // The term hasn't changed, so our vote in it still stands.
                if let Some(node) = self.voted_for
                    && !fx.applies(rules::KEEP_VOTE_ON_STEP_DOWN, values![node, self.current_term])
                {
                    without::keep_vote_on_step_down(self, fx);
                }
            }
        }
        self.leader = Some(leader);
        with::follow(self, fx);
        self.last_heartbeat_at = now;
        self.promise_lease(now);
        if !self.options.timer_runs_on && fx.applies(rules::HEARTBEATS_RESTART_TIMER, values![leader]) {
            self.restart_election_timer(fx);
        }
        true
    }

    /// The consistency check. Comparing one entry is enough: by induction, two logs that share an entry also
    /// share every entry before it.
    fn has_prev_entry(&self, request: &AppendEntries, fx: &mut Fx) -> bool {
        let prev = request.prev_log_index;
        let leader = request.leader_id;
        // Everything in our snapshot is committed, so it must match the leader's log.
        if prev < self.log.compacted().index {
            // All logs match at index 0, so don't report the rule in that case.
            return prev == 0 && fx.is_on(rules::MATCH_INSIDE_SNAPSHOT)
                || fx.applies(rules::MATCH_INSIDE_SNAPSHOT, values![leader, prev]);
        }
        let Some(term) = self.log.term_at(prev) else {
            return fx.allows(rules::PREV_ENTRY_EXISTS, false, values![leader, prev, self.log.last_index()]);
        };
        let matches = term == request.prev_log_term;
        // Don't report the trivial cases: a match at index 0, or a heartbeat that matches.
        if matches && (prev == 0 || request.entries.is_empty()) {
            return true;
        }
        fx.allows(rules::PREV_TERM_MATCHES, matches, values![leader, prev, term, request.prev_log_term])
    }

    /// Steps 3 and 4: stores the entries that follow index `prev`.
    fn store_entries(&mut self, mut prev: Index, entries: &mut Entries, fx: &mut Fx) {
        // Skip any entries that our snapshot already covers.
        let compacted = self.log.compacted().index;
        while prev < compacted && !entries.is_empty() {
            entries.remove(0);
            prev += 1;
        }
        let last = self.log.last_index();
        let last_new = prev + entries.len() as Index;
        if prev > last {
            return without::prev_entry_exists(self, take(entries), fx);
        }
        let stored = (prev + 1..)
            .zip(&*entries)
            .take_while(|(index, entry)| self.log.term_at(*index) == Some(entry.term))
            .count();
        if stored == entries.len() {
            fx.check(|| checks::no_new_entries(stored));
            // Nothing new: this is a heartbeat or a delayed message. We must not truncate the log here,
            // because the entries that follow may have come from a later message.
            if last > last_new && !fx.applies(rules::KEEP_WHAT_MATCHES, values![prev, last, last_new]) {
                without::keep_what_matches(self, last_new, fx);
            }
            return;
        }
        if stored > 0 {
            entries.drain(..stored);
        }
        let first_new = prev + 1 + stored as Index;
        // 3. If an existing entry conflicts with a new one (same index but different terms), delete the
        //    existing entry and all that follow it (§5.3).
        if first_new <= last {
            let old_term = self.log.term_at(first_new).unwrap_or_default();
            fx.check(|| checks::conflict(first_new, old_term, entries[0].term));
            let values = values![first_new, old_term, entries[0].term];
            if !fx.applies(rules::DELETE_ALL_THAT_FOLLOWS, values) {
                without::delete_all_that_follows(self, last_new, entries);
            }
            if self.options.earlier.writes_twice {
                self.delete_from(first_new, fx);
            } else {
                // No separate write is needed: appending the new entries overwrites the old ones on disk.
                self.forget_from(first_new, fx);
            }
        }
        // 4. Append any new entries not already in the log.
        fx.check(|| checks::new_entries(first_new, last_new));
        self.append(take(entries), fx);
    }

    /// 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
    fn update_commit_index(&mut self, leader: NodeId, leader_commit: Index, last_new: Index, fx: &mut Fx) {
        fx.check(|| checks::leader_commit(leader_commit, self.commit_index, last_new));
        // The request only proves that our log matches up to its last entry. Anything after that may be
        // stale, so we can't commit it yet.
        let index = leader_commit.min(last_new);
        let index = without::commit_only_what_was_checked(self, index, leader, leader_commit, fx);
        let values = values![leader, index, self.commit_index];
        if index > self.commit_index
            || index < self.commit_index && fx.allows(rules::KEEP_HIGHER_COMMIT, false, values)
        {
            self.commit_index = index;
            fx.fact(|| Fact::Committed { index, leading: false });
            self.apply_committed(fx);
        }
    }
}
