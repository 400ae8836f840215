//! *Rules for all servers* (Raft Fig. 2), which apply whatever a server's role.
//!
//! A server that sees a newer term has missed an election, so it adopts the term and
//! becomes a follower (§5.1). Every server also applies committed entries to its state machine in log order
//! (§5.3), which is what keeps the replicas identical.

use crate::message::Message;
use crate::node::{Fx, HEARTBEAT};
use crate::rules::{AdoptHigherTerm, ApplyInOrder, StepDown, UseLatestConfiguration};
use crate::state::{Raft, Role};
use crate::{narrate, without};
use protocol::{Fact, Message as _, NodeId, Term, Time};

impl Raft {
    /// Checks a message's term, and then passes the message to its handler.
    #[inline(always)] // measured: runs for most messages
    pub(crate) fn on_message(&mut self, now: Time, from: NodeId, message: &mut Message, fx: &mut Fx) {
        if !self.listens_to(from, message, fx) || self.ignores_candidate(now, message, fx) {
            return;
        }

        // Adopt any newer term, whether it comes in a request or a reply, and become a follower (§5.1). A pre-vote
        // is exempt, because it names a term that nobody has entered yet.
        let term = message.term();
        let mut is_term_unsaved = false;
        if term > self.current_term && message.is_in_its_term() {
            if !fx.obeys(AdoptHigherTerm { term, sender: from, current_term: self.current_term }) {
                return;
            }
            self.enter_term(term, fx);
            is_term_unsaved = self.save_term_unless_voting(message, fx);
            self.step_down(term, from, fx);
        }

        match message {
            Message::RequestVote(request) => self.on_request_vote(now, request, is_term_unsaved, fx),
            Message::RequestVoteReply(reply) => self.on_request_vote_reply(from, reply, fx),
            Message::AppendEntries(request) => self.on_append_entries(now, request, fx),
            Message::AppendEntriesReply(reply) => self.on_append_entries_reply(now, from, reply, fx),
            Message::PreVote(request) => self.on_pre_vote(now, request, fx),
            Message::PreVoteReply(reply) => self.on_pre_vote_reply(from, reply, fx),
            Message::TimeoutNow(request) => self.on_timeout_now(now, request, fx),
            Message::InstallSnapshot(request) => self.on_install_snapshot(now, (**request).clone(), fx),
            Message::InstallSnapshotReply(reply) => self.on_install_snapshot_reply(from, reply, fx),
        }
    }

    /// Moves to a newer term, in which we haven't voted and don't know the leader.
    pub(crate) fn enter_term(&mut self, term: Term, fx: &mut Fx) {
        self.current_term = term;
        self.voted_for = None;
        self.leader = None;
        fx.fact(|| Fact::TermAdopted { term });
    }

    /// Stops leading or campaigning, after entering the newer term that `sender` is in.
    fn step_down(&mut self, term: Term, sender: NodeId, fx: &mut Fx) {
        if matches!(self.role, Role::Follower) {
            return;
        }

        if fx.obeys(StepDown { term, sender }) {
            self.become_follower(fx);
        } else {
            without::step_down(self, fx);
        }
    }

    /// Becomes a follower. `voted_for` is left alone, because a vote is binding for the whole term even if
    /// the server's role changes.
    pub(crate) fn become_follower(&mut self, fx: &mut Fx) {
        if let Role::Leader(leader) = std::mem::replace(&mut self.role, Role::Follower) {
            fx.cancel_timer(HEARTBEAT);
            self.restart_election_timer(fx);
            self.answer_unknown(leader.pending, fx);
            self.reject_reads(leader.reads, fx);
        }
    }

    /// Acts on a new commit index: applies the entries, and takes a snapshot if enough have built up.
    pub(crate) fn apply_committed(&mut self, fx: &mut Fx) {
        narrate::unapplied(self, fx);
        self.skip_replay_if_cached(fx); // only speeds up simulated restarts
        self.apply_up_to_commit_index(fx);

        if !fx.is_on::<UseLatestConfiguration>() {
            without::use_configuration_once_committed(self, fx);
        }
        self.take_snapshot_if_due(fx);
    }

    /// Applies committed entries in order, until `last_applied` has caught up with `commit_index` (§5.3).
    #[inline(always)] // measured: runs for every commit
    pub(crate) fn apply_up_to_commit_index(&mut self, fx: &mut Fx) {
        while self.commit_index > self.last_applied {
            let next = self.last_applied + 1;
            let rule = ApplyInOrder { index: next, commit_index: self.commit_index };
            let index = if fx.obeys(rule) { next } else { without::apply_in_order(self) };

            // A committed entry can only be missing if a rule is off.
            if self.log.entry(index).is_none() {
                return;
            }
            self.last_applied = index;
            self.apply(index, fx);
        }
    }
}
