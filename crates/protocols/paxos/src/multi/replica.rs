//! The replica, which executes decided commands and answers clients.
//!
//! Slots can be decided in any order, but must be executed in slot order. `slot_out` is the next slot to
//! execute. If it isn't decided yet, execution waits, even if later slots are.

use crate::multi::leader::{Leader, Role};
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{
    AlreadyProposed, ExecuteInSlotOrder, Overtaken, RedirectWithHint, RunEachCommandOnce, UnknownIsNotFailed,
};
use crate::multi::slots::Slot;
use crate::multi::without;
use crate::proposal::Value;
use protocol::{Answer, Awaited, ClientId, Command, Fact, NodeId, Repeated};

/// A client waiting for its command to be decided and executed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Pending {
    slot: Slot,
    pub(crate) client: ClientId,
    pub(crate) seq: u32,
}

impl MultiPaxos {
    /// Handles a client's command. The leader queues it, and any other server redirects the client.
    pub(crate) fn on_request(&mut self, command: Command, fx: &mut Fx) {
        let client = command.client();
        let seq = command.seq();
        if !matches!(self.role, Role::Leader(_)) {
            return self.redirect(&command, fx);
        }

        if !fx.is_on::<RunEachCommandOnce>() {
            without::recognise_retries(self, &command, fx);
        } else if let Some(repeated) = self.state_machine.repeated(&command)
            && let Some(answer) = self.state_machine.answer(&command)
        {
            note_repeated(&command, repeated, fx);
            return fx.answer(client, seq, answer);
        } else if let Some(slot) = self.slot_of(&command) {
            fx.note(AlreadyProposed { client, seq, slot });
            fx.fact(|| Fact::awaits(&command, Awaited::Acknowledgements));
            // We may have adopted this proposal from an earlier leader, in which case the client isn't
            // registered as waiting yet.
            return self.await_outcome(slot, &command);
        }

        let Role::Leader(leader) = &mut self.role else { return };
        fx.fact(|| Fact::awaits(&command, Awaited::Acknowledgements));
        if !leader.queue.contains(&command) {
            leader.queue.push_back(command);
        }
        self.propose_waiting(fx);
    }

    /// Returns the slot of a command that is proposed by this leader or decided, but not yet executed.
    pub(crate) fn slot_of(&self, command: &Command) -> Option<Slot> {
        let Role::Leader(leader) = &self.role else { return None };
        let is_command = |value: &Value| value.command() == Some(command);
        let proposed = leader.commanders.iter().find(|commander| is_command(&commander.value));
        let mut decided = self.decisions.from(self.slot_out);
        proposed
            .map(|commander| commander.slot)
            .or_else(|| decided.find(|(_, decision)| is_command(&decision.value)).map(|(slot, _)| slot))
    }

    fn redirect(&self, command: &Command, fx: &mut Fx) {
        let client = command.client();
        let seq = command.seq();
        let is_hinted = |leader: &NodeId| fx.obeys(RedirectWithHint { client, leader: *leader });
        let hint = self.leader.filter(is_hinted);
        fx.answer(client, seq, Answer::NotLeader { hint });
    }

    /// Adds a waiting client. A retry doesn't add it twice.
    pub(crate) fn await_outcome(&mut self, slot: Slot, command: &Command) {
        let Role::Leader(leader) = &mut self.role else { return };
        let client = command.client();
        let seq = command.seq();
        if !leader.pending.iter().any(|pending| (pending.client, pending.seq) == (client, seq)) {
            leader.pending.push(Pending { slot, client, seq });
        }
    }

    /// Executes decided slots in order, stopping at the first undecided one.
    pub(crate) fn execute(&mut self, fx: &mut Fx) {
        while let Some((slot, content)) = self.next_to_execute(fx) {
            self.slot_out = slot + 1;
            fx.fact(|| Fact::Applied { index: slot, content: content.hash() });
            if let Some(command) = content.command() {
                let answer = self.apply(slot, command, fx);
                fx.fact(|| Fact::Holds { index: slot, data: self.state_machine.data() });
                self.respond(command, answer, fx);
            }
        }
    }

    /// Returns the value decided for `slot_out`, if any.
    fn next_to_execute(&self, fx: &mut Fx) -> Option<(Slot, Value)> {
        let slot_out = self.slot_out;
        let (slot, decision) = self.decisions.from(slot_out).next()?;
        fx.allows(slot == slot_out, ExecuteInSlotOrder { slot, slot_out })
            .then(|| (slot, decision.value.clone()))
    }

    /// Applies a command to the state machine and returns the reply for the client. A retried command can be
    /// decided in two slots, so the state machine skips duplicates.
    fn apply(&mut self, slot: Slot, command: &Command, fx: &mut Fx) -> Option<Answer> {
        if !fx.is_on::<RunEachCommandOnce>() {
            return without::run_each_command_once(self, slot, command, fx);
        }

        match self.state_machine.repeated(command) {
            Some(repeated) => note_repeated(command, repeated, fx),
            None => fx.fact(|| Fact::Ran { index: slot, client: command.client(), seq: command.seq() }),
        }
        self.state_machine.apply(&Value::Command(command.clone()))
    }

    /// Replies to the client waiting for a command that has just been executed.
    fn respond(&mut self, command: &Command, answer: Option<Answer>, fx: &mut Fx) {
        let client = command.client();
        let seq = command.seq();
        let Role::Leader(leader) = &mut self.role else { return };
        let waits = |pending: &Pending| (pending.client, pending.seq) == (client, seq);
        let Some(position) = leader.pending.iter().position(waits) else { return };

        leader.pending.remove(position);
        if let Some(answer) = answer {
            fx.answer(client, seq, answer);
        }
    }

    /// Answers the waiting clients when a leader is preempted. A proposed command may still be chosen in a
    /// later ballot, so its outcome is unknown. A command that was only queued can safely be retried
    /// elsewhere.
    pub(crate) fn dismiss_clients(&self, leader: Leader, fx: &mut Fx) {
        for Pending { slot, client, seq } in leader.pending {
            let unknown = fx.obeys(UnknownIsNotFailed { client, slot });
            fx.answer(client, seq, if unknown { Answer::Unknown } else { Answer::Failed });
        }
        for command in leader.queue {
            fx.answer(command.client(), command.seq(), Answer::NotLeader { hint: None });
        }
    }
}

/// Reports why the state machine doesn't execute a command.
pub(crate) fn note_repeated(command: &Command, repeated: Repeated, fx: &mut Fx) {
    let (client, seq) = (command.client(), command.seq());
    match repeated {
        Repeated::Ran => fx.note(RunEachCommandOnce { client, seq }),
        Repeated::Overtaken { by } => fx.note(Overtaken { client, seq, later: by }),
    }
}
