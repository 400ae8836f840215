//! Client interaction (Raft §8).
//!
//! Only the leader accepts commands; other servers redirect the client. The leader replies once a command has
//! been committed and applied. A client that doesn't get a reply resends its command, so the leader also has to
//! recognise retries and make sure that each command takes effect only once.

use crate::node::Fx;
use crate::options::client_sessions::is_expired;
use crate::reads::Reads;
use crate::rules::{
    AlreadyInTheLog, RedirectWithHint, RespondAfterApplying, RunEachCommandOnce, UnknownIsNotFailed,
};
use crate::state::{Raft, Role};
use crate::{extra_rules, narrate, without};
use protocol::{Answer, Awaited, ClientId, Command, Content, Entry, Fact, Index, Op, Time};
use std::collections::VecDeque;

/// A client waiting for the entry at `index` to be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Pending {
    pub(crate) index: Index,
    pub(crate) client: ClientId,
    pub(crate) seq: u32,
}

impl Raft {
    /// Handles a client's command. The leader appends it to its log, and only answers after applying it (Fig. 2).
    pub(crate) fn on_request(&mut self, now: Time, command: &Command, fx: &mut Fx) {
        let client = command.client();
        let seq = command.seq();
        if self.redirects(client, seq, fx) {
            return;
        }

        if self.options.reads != Reads::Log && matches!(command.op(), Op::Get { .. }) {
            return self.on_read(now, command, fx);
        }

        if !fx.is_on::<RunEachCommandOnce>() {
            narrate::ignored_retry(self, command, fx);
        } else if self.answer_retry(command, fx) {
            return;
        }
        if self.rejects_during_transfer(client, seq, fx) {
            return;
        }

        if !fx.is_on::<RespondAfterApplying>() {
            return without::respond_after_applying(self, command, fx);
        }
        self.wait_for(Pending { index: self.log.last_index() + 1, client, seq }, fx);
        self.propose(Content::Command(command.clone()), fx);
    }

    /// Redirects the client unless this server is the leader. Returns true if it did.
    pub(crate) fn redirects(&self, client: ClientId, seq: u32, fx: &mut Fx) -> bool {
        narrate::request(self, fx);
        if self.is_leader() {
            return false;
        }

        let hint = self.leader.filter(|&leader| fx.obeys(RedirectWithHint { client, leader }));
        fx.answer(client, seq, Answer::NotLeader { hint });
        true
    }

    /// Handles a retry, and returns true if there is nothing to append. Either the command has been applied
    /// and the session has its reply, or this leader has already appended it and will reply when it is
    /// applied.
    ///
    /// A copy left by an earlier leader doesn't count. We append the command again, because it takes an entry
    /// from the current term to commit the old one (§5.4.2). The state machine still executes it only once
    /// (§8).
    fn answer_retry(&mut self, command: &Command, fx: &mut Fx) -> bool {
        let client = command.client();
        let seq = command.seq();
        if let Some(repeated) = self.state_machine.repeated(command)
            && let Some(answer) = self.state_machine.answer(command)
        {
            narrate::repeated(command, repeated, fx);
            fx.answer(client, seq, answer);
            return true;
        }

        let term = self.current_term;
        let any_term = self.options.earlier.keeps_old_copies;
        let is_appended =
            |entry: &Entry| entry.content.command() == Some(command) && (entry.term == term || any_term);
        let mut not_applied = (self.last_applied + 1..=self.log.last_index()).rev();
        let Some(index) = not_applied.find(|index| self.log.entry(*index).is_some_and(is_appended)) else {
            return false;
        };

        fx.note(AlreadyInTheLog { client, seq, index });
        self.wait_for(Pending { index, client, seq }, fx);
        true
    }

    /// Adds a waiting client, keeping the queue in log order. A retry doesn't add it twice.
    pub(crate) fn wait_for(&mut self, client: Pending, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        fx.fact(|| Fact::Awaits { client: client.client, seq: client.seq, what: Awaited::Acknowledgements });

        let position = leader.pending.partition_point(|other| other.index < client.index);
        if leader.pending.get(position) != Some(&client) {
            leader.pending.insert(position, client);
        }
    }

    /// Applies the committed entry at `index` to the state machine, and replies to the client if one is waiting.
    pub(crate) fn apply(&mut self, index: Index, fx: &mut Fx) {
        let Some(entry) = self.log.entry(index) else { return };
        let is_expired = is_expired(&mut self.state_machine, index, entry, fx);
        let is_skipped = is_expired || extra_rules::forbid_executing(self, index, entry, fx);
        fx.fact(|| Fact::Applied { index, content: entry.content.hash() });

        // The state machine skips a command that it has already executed (§8). We only ask in order to report it.
        let is_repeated = |command| self.state_machine.repeated(command).is_some();
        let is_duplicate = fx.is_observed() && entry.content.command().is_some_and(is_repeated);
        let answer = match &entry.content {
            _ if is_skipped => is_expired.then_some(Answer::Expired),
            Content::Register(client) => Some(self.begin_session(index, *client, fx)),
            Content::Command(command) if !fx.is_on::<RunEachCommandOnce>() => {
                without::run_each_command_once(self, index, &command.clone(), fx)
            }
            content => {
                narrate::execution(self, index, content, fx);
                self.state_machine.apply(content)
            }
        };
        fx.fact(|| Fact::Holds { index, data: self.state_machine.data() });

        self.respond(index, is_duplicate, answer, fx);
    }

    /// Replies to the client waiting for the entry at `index`, which has just been applied.
    fn respond(&mut self, index: Index, is_duplicate: bool, answer: Option<Answer>, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        let waiting = leader.pending.pop_front_if(|pending| pending.index == index);
        let (Some(answer), Some(Pending { client, seq, .. })) = (answer, waiting) else { return };

        // The command didn't take effect if a later one overtook it or its session has expired.
        if !matches!(answer, Answer::Unknown | Answer::Expired) {
            fx.obeys(RespondAfterApplying { client, index, is_duplicate });
        }
        fx.answer(client, seq, answer);
    }

    /// Tells waiting clients that the outcome is unknown, when a leader steps down. It can't report failure,
    /// because the next leader may still commit their entries.
    pub(crate) fn answer_unknown(&mut self, pending: VecDeque<Pending>, fx: &mut Fx) {
        for Pending { index, client, seq } in pending {
            let mut answer = Answer::Unknown;
            if !fx.obeys(UnknownIsNotFailed { client, index }) {
                answer = without::unknown_is_not_failed();
            }
            fx.answer(client, seq, answer);
        }
    }
}
