//! The receiving side of the *AppendEntries RPC* (Raft Fig. 2; §5.3), which makes a follower's log match the
//! leader's.
//!
//! Each request names the entry just before the new ones. The follower only accepts the request if it has
//! that entry, and then replaces anything in its log that conflicts with the new entries. A request with no
//! entries is a heartbeat, and goes through the same checks.

use crate::message::{AppendEntries, AppendEntriesReply, Message, Outcome};
use crate::node::Fx;
use crate::rules::{
    DeleteAllThatFollows, KeepHigherCommit, KeepWhatMatches, MatchInsideSnapshot, PrevEntryExists,
    PrevTermMatches, RefuseStaleLeaders,
};
use crate::state::Raft;
use crate::{extra_rules, narrate, without};
use protocol::{Fact, Index, NodeId, Term, Time};

impl Raft {
    /// The paper's *receiver implementation*.
    pub(crate) fn on_append_entries(&mut self, now: Time, request: &mut AppendEntries, fx: &mut Fx) {
        let AppendEntries { term, leader_id: leader, leader_commit, .. } = *request;
        let current_term = self.current_term;
        let last_new = request.last_new();

        // 1. The leader's term must not be older than ours (§5.1).
        if fx.refuses(term < current_term, RefuseStaleLeaders { leader, term, current_term }) {
            return self.reply_to(request, Outcome::Stale, fx);
        }

        // The sender leads our term, so we follow it even if our log turns out not to match.
        if !self.follow(now, leader, term, fx) {
            return;
        }

        // 2. Our log must reach prevLogIndex, and have prevLogTerm there (§5.3).
        if !self.has_prev_entry(request, fx) {
            return self.reply_to(request, self.mismatch(request), fx);
        }

        if extra_rules::forbid_overwriting(self, request, fx) {
            return self.reply_to(request, Outcome::Stale, fx);
        }

        // 3. and 4. Delete conflicting entries, and append the new ones.
        self.store_entries(request, fx);

        // 5. Commit what the leader has committed, but only as far as this request has checked our log.
        self.learn_commit_index(leader, leader_commit, last_new, fx);

        // We only vouch for the entries that the request covered, although our log may be longer.
        narrate::reply_waits_for_disk(self, request, last_new, fx);
        self.reply_to(request, Outcome::success(&self.log, last_new), fx);
    }

    /// Step 2, the consistency check. Comparing one entry is enough: by induction, two logs that share an entry
    /// also share every entry before it.
    fn has_prev_entry(&self, request: &AppendEntries, fx: &mut Fx) -> bool {
        let AppendEntries { leader_id: leader, prev_log_index: index, prev_log_term: theirs, .. } = *request;
        let last_index = self.log.last_index();
        let is_heartbeat = request.entries.is_empty();

        // Everything in our snapshot is committed, so it must match the leader's log (§7).
        if index < self.log.compacted().index {
            return fx.obeys(MatchInsideSnapshot { leader, index });
        }

        let ours = self.log.term_at(index);
        fx.allows(ours.is_some(), PrevEntryExists { leader, index, last_index })
            && ours.is_none_or(|ours| {
                fx.allows(ours == theirs, PrevTermMatches { leader, index, ours, theirs, is_heartbeat })
            })
    }

    /// Steps 3 and 4.
    fn store_entries(&mut self, request: &mut AppendEntries, fx: &mut Fx) {
        let last_new = request.last_new();

        // A heartbeat or a delayed request has nothing new. It must not shorten our log, because we may already
        // have acknowledged later entries.
        let Some((index, theirs)) = request.terms().find(|&(index, term)| !self.has_entry(index, term))
        else {
            narrate::no_new_entries(self, request, fx);
            if !fx.obeys(KeepWhatMatches { last_new, last_index: self.log.last_index() }) {
                without::keep_what_matches(self, last_new, fx);
            }
            return;
        };

        // 3. If we have an entry from another term at that index, our log is wrong from there on (§5.3).
        if let Some(ours) = self.log.term_at(index) {
            let is_longer = self.log.last_index() > last_new;
            if fx.obeys(DeleteAllThatFollows { index, ours, theirs, is_longer }) {
                self.delete_before_append(index, fx);
            } else {
                without::delete_all_that_follows(self, request, index, fx);
            }
        }

        // 4. Store the entries that are new to us.
        narrate::new_entries(self, index, last_new, fx);
        self.append(request.take_entries_from(index), fx);
    }

    /// Returns true if this entry is in our log, or was until our snapshot replaced it.
    fn has_entry(&self, index: Index, term: Term) -> bool {
        index <= self.log.compacted().index || self.log.term_at(index) == Some(term)
    }

    /// Step 5.
    fn learn_commit_index(&mut self, leader: NodeId, leader_commit: Index, last_new: Index, fx: &mut Fx) {
        narrate::commit_limit(self, leader, leader_commit, last_new, fx);

        // The request only proves that our log matches up to its last entry. Anything after that may be left
        // over from a deposed leader, so we can't commit it yet.
        let index = if fx.are_unchanged(without::COMMIT_LIMIT_RULES) {
            leader_commit.min(last_new)
        } else {
            without::commit_limit(self, leader_commit, last_new, fx)
        };

        // A delayed request, or one from a newly elected leader, may know less than we do.
        let commit_index = self.commit_index;
        let rule = KeepHigherCommit { leader, index, commit_index };
        if index != commit_index && fx.allows(index > commit_index, rule) {
            self.commit_index = index;
            fx.fact(|| Fact::Committed { index, leading: false });
            self.apply_committed(fx);
        }
    }

    /// Replies once the term and entries are on disk. Replies can be reordered, so each one echoes its request.
    fn reply_to(&self, request: &AppendEntries, outcome: Outcome, fx: &mut Fx) {
        let AppendEntries { leader_id: leader, prev_log_index, round, .. } = *request;
        let reply = AppendEntriesReply { term: self.current_term, prev_log_index, outcome, round };
        self.send_when_durable(leader, Message::AppendEntriesReply(reply), fx);
    }
}
