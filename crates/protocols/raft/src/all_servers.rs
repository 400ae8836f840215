//! *Rules for all servers* (Raft Fig. 2), which apply whatever a server's role.
//!
//! Terms act as a logical clock: a server that sees a newer term is out of date, so it adopts the term and
//! becomes a follower (§5.1). Every server also applies committed entries to its state machine in log order
//! (§5.3), which is what keeps the replicas identical.

use crate::checks;
use crate::message::Message;
use crate::node::{Fx, HEARTBEAT};
use crate::options::client_sessions::is_expired;
use crate::options::with;
use crate::rules;
use crate::state::{Leader, Raft, Role};
use crate::without;
use protocol::{Answer, Command, Content, Fact, Index, NodeId, Repeats, Term, Time, values};

impl Raft {
    /// *If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower*
    /// (§5.1). The term is checked first, and then the message goes to its handler.
    pub(crate) fn on_message(&mut self, now: Time, from: NodeId, message: &mut Message, fx: &mut Fx) {
        if !self.servers.has(from) || !self.processes(from, message, fx) || self.ignores(now, message, fx) {
            return;
        }
        let mut is_term_unsaved = false;
        let term = protocol::Message::term(message);
        if term > self.current_term && message.is_in_its_term() {
            fx.check(|| checks::newer_term(term, self.current_term));
            if !fx.applies(rules::ADOPT_HIGHER_TERM, values![term, from, self.current_term]) {
                return;
            }
            self.adopt_term(term, fx);
            // For a RequestVote, put off the write so that the term and the vote are saved together.
            is_term_unsaved =
                matches!(message, Message::RequestVote(_)) && !self.options.earlier.writes_twice;
            if !is_term_unsaved {
                self.save_term_and_vote(fx);
            }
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

    /// *Servers process incoming RPC requests without consulting their current configurations* (dissertation
    /// §4.1), because the receiver may be the last to learn of a membership change.
    fn processes(&self, from: NodeId, message: &Message, fx: &mut Fx) -> bool {
        self.members.counted().has(from)
            || !message.is_request()
            || fx.applies(rules::ANSWER_STRANGERS, values![from])
    }

    fn adopt_term(&mut self, term: Term, fx: &mut Fx) {
        self.current_term = term;
        // We haven't voted in the new term, and don't know its leader.
        self.voted_for = None;
        self.leader = None;
        fx.fact(|| Fact::TermAdopted { term });
    }

    /// *Convert to follower*, after adopting the newer term that `from` sent.
    fn step_down(&mut self, term: Term, from: NodeId, fx: &mut Fx) {
        if matches!(self.role, Role::Follower) {
            return;
        }
        if fx.applies(rules::STEP_DOWN, values![term, from]) {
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

    /// Applies newly committed entries, and takes a snapshot if enough of them have built up.
    pub(crate) fn apply_committed(&mut self, fx: &mut Fx) {
        self.apply_up_to_commit_index(fx);
        // Normally a configuration takes effect when it is appended. With the rule off, it does so here, when
        // it is committed.
        if !fx.is_on(rules::USE_LATEST_CONFIGURATION) {
            self.use_latest_configuration(fx);
        }
        self.take_snapshot_if_due(fx);
    }

    /// *If commitIndex > lastApplied: increment lastApplied, apply log\[lastApplied\] to state machine*
    /// (§5.3).
    pub(crate) fn apply_up_to_commit_index(&mut self, fx: &mut Fx) {
        if self.commit_index > self.last_applied {
            fx.check(|| checks::unapplied(self.commit_index, self.last_applied));
        }
        if self.last_applied == 0 && self.log.has_led() {
            self.replay_from_cache(fx);
        }
        while self.last_applied < self.commit_index {
            let mut index = self.last_applied + 1;
            // The order can only go wrong when there is more than one entry to apply.
            if index < self.commit_index
                && !fx.applies(rules::APPLY_IN_ORDER, values![index, self.commit_index])
            {
                index = without::apply_in_order(self);
            }
            let Some(entry) = self.log.entry(index) else { return };
            self.last_applied = index;
            let is_expired = is_expired(&mut self.state_machine, index, entry, fx);
            let is_forbidden = !is_expired && with::once_by_content(self, index, entry, fx);
            fx.fact(|| Fact::Applied { index, content: entry.content.hash() });
            let repeats = fx.is_observed()
                && entry
                    .content
                    .command()
                    .is_some_and(|command| self.state_machine.repeated(command).is_some());
            let answer = match (is_expired, is_forbidden) {
                (true, _) => Some(Answer::Expired),
                (_, true) => None,
                _ => self.apply(index, fx),
            };
            fx.fact(|| Fact::Holds { index, data: self.state_machine.data() });
            self.respond(index, repeats, answer, fx);
        }
    }

    /// A shortcut for replaying the log after a restart. The replay would arrive at the state the server had
    /// before it crashed, so we reuse that cached state and only report the rules that would have applied
    /// along the way.
    fn replay_from_cache(&mut self, fx: &mut Fx) {
        let commit = self.commit_index;
        let Some((last, state_machine)) = self.log.led_to(commit) else { return };
        let is_awaited = |leader: &Leader| leader.pending.front().is_some_and(|first| first.index <= last);
        if matches!(&self.role, Role::Leader(leader) if is_awaited(leader))
            || state_machine.registered().next().is_some()
            || !fx.is_known(last)
        {
            return;
        }
        let mut repeats = Repeats::default();
        for (index, entry) in self.log.iter().take_while(|(index, _)| *index <= last) {
            if index < commit {
                fx.applies(rules::APPLY_IN_ORDER, values![index, commit]);
            }
            if let Some(command) = entry.content.command()
                && let Some(repeated) = repeats.next(command)
            {
                fx.applies(rules::RUN_EACH_COMMAND_ONCE, repeated.values(command));
            }
        }
        self.state_machine = state_machine.clone();
        self.last_applied = last;
    }

    /// Applies one entry to the state machine, which skips duplicate commands (§8). Returns the reply for the
    /// client, if there is one.
    fn apply(&mut self, index: Index, fx: &mut Fx) -> Option<Answer> {
        let entry = self.log.entry(index)?;
        if let Content::Register(client) = entry.content {
            return Some(self.begin_session(index, client, fx));
        }
        if let Some(command) = entry.content.command() {
            if !fx.is_on(rules::RUN_EACH_COMMAND_ONCE) {
                return without::run_each_command_once(self, index, &command.clone(), fx);
            }
            match self.state_machine.repeated(command) {
                Some(repeated) => _ = fx.applies(rules::RUN_EACH_COMMAND_ONCE, repeated.values(command)),
                None => fx.fact(|| ran(index, command)),
            }
        }
        self.state_machine.apply(&entry.content)
    }
}

/// Returns the fact that the state machine executed `command` at `index`.
pub(crate) fn ran(index: Index, command: &Command) -> Fact {
    Fact::Ran { index, client: command.client(), seq: command.seq() }
}
