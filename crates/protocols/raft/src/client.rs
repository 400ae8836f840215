//! Client interaction (Raft §8).
//!
//! Only the leader accepts commands; other servers redirect the client. The leader replies once a command has
//! been committed and applied. A client that gets no reply sends its command again, so the leader also has to
//! recognise retries and make sure that each command takes effect only once.

use crate::checks;
use crate::node::Fx;
use crate::reads::Reads;
use crate::rules;
use crate::state::{Raft, Role};
use crate::without;
use protocol::{Answer, ClientId, Command, Content, Entry, Index, Op, Repeated, Time, values};
use std::collections::VecDeque;

/// A client waiting for the entry at `index` to be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Pending {
    pub(crate) index: Index,
    pub(crate) client: ClientId,
    pub(crate) seq: u32,
}

impl Raft {
    /// *Rules for leaders*: if command received from client, append entry to local log, respond after entry
    /// applied to state machine.
    pub(crate) fn on_request(&mut self, now: Time, command: &Command, fx: &mut Fx) {
        let client = command.client();
        let seq = command.seq();
        if self.redirects(client, seq, fx) {
            return;
        }
        if self.options.reads != Reads::Log && matches!(command.op(), Op::Get { .. }) {
            return self.on_read(now, command, fx);
        }
        if fx.is_on(rules::RUN_EACH_COMMAND_ONCE) && self.answer_retry(command, fx) {
            return;
        }
        if self.rejects_during_transfer(client, seq, fx) {
            return;
        }
        if !fx.is_on(rules::RESPOND_AFTER_APPLYING) {
            return without::respond_after_applying(self, command, fx);
        }
        self.wait_for(Pending { index: self.log.last_index() + 1, client, seq });
        self.propose(Content::Command(command.clone()), fx);
    }

    /// Redirects the client unless this server is the leader. Returns true if it did.
    pub(crate) fn redirects(&self, client: ClientId, seq: u32, fx: &mut Fx) -> bool {
        fx.check(|| checks::command(self.is_leader()));
        if self.is_leader() {
            return false;
        }
        let hint = self.leader.filter(|node| fx.applies(rules::REDIRECT_WITH_HINT, values![client, *node]));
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
        if let (Some(repeated), Some(answer)) =
            (self.state_machine.repeated(command), self.state_machine.answer(command))
        {
            fx.applies(rules::RUN_EACH_COMMAND_ONCE, repeated.values(command));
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
        fx.applies(rules::RUN_EACH_COMMAND_ONCE, Repeated::Waits { at: index }.values(command));
        self.wait_for(Pending { index, client, seq });
        true
    }

    /// Adds a waiting client, keeping the queue in log order. A retry doesn't add it twice.
    pub(crate) fn wait_for(&mut self, client: Pending) {
        let Role::Leader(leader) = &mut self.role else { return };
        let position = leader.pending.partition_point(|other| other.index < client.index);
        if leader.pending.get(position) != Some(&client) {
            leader.pending.insert(position, client);
        }
    }

    /// Replies to the client waiting for the entry at `index`, which has just been applied. `repeats` is true
    /// if the entry was skipped as a duplicate.
    pub(crate) fn respond(&mut self, index: Index, repeats: bool, answer: Option<Answer>, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        let (Some(answer), Some(Pending { client, seq, .. })) =
            (answer, leader.pending.pop_front_if(|pending| pending.index == index))
        else {
            return;
        };
        // The command didn't take effect if a later one overtook it or its session has expired.
        if !matches!(answer, Answer::Unknown | Answer::Expired) {
            fx.applies(rules::RESPOND_AFTER_APPLYING, values![client, seq, index, usize::from(repeats)]);
        }
        fx.answer(client, seq, answer);
    }

    /// Tells waiting clients that the outcome is unknown, when a leader steps down. It can't report failure,
    /// because the next leader may still commit their entries.
    pub(crate) fn answer_unknown(&mut self, pending: VecDeque<Pending>, fx: &mut Fx) {
        for Pending { index, client, seq } in pending {
            let mut answer = Answer::Unknown;
            if !fx.applies(rules::UNKNOWN_IS_NOT_FAILED, values![client, seq, index]) {
                answer = without::unknown_is_not_failed();
            }
            fx.answer(client, seq, answer);
        }
    }
}
