//! What a server does when one of its rules is switched off.
//!
//! Each function is only called when its rule is off, so you can skip every call to `without` when reading the code
//! as plain Multi-Paxos. Rules shared with single-decree Paxos are handled in its own `without.rs`.

use crate::learner::Learned;
use crate::multi::commander::Commander;
use crate::multi::display::spec::ELECTION;
use crate::multi::durable::{Delta, Durable};
use crate::multi::leader::Role;
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{AlreadyProposed, Overtaken, RunEachCommandOnce};
use crate::multi::slots::Slot;
use crate::proposal::{Ballot, Proposal, Value};
use protocol::{Answer, Command, Durable as _, Fact, Span, StateMachine};

// Phase 1: becoming the leader.

/// A proposal reported by only a minority is assumed not to have been chosen, so its slot is filled like a hole.
pub(crate) fn minority_report_counts() -> Value {
    Value::Noop
}

// Phase 2: leading.

/// A leader proposes the next command in the same slot as the previous one.
pub(crate) fn one_value_a_slot(previous: &Commander) -> Slot {
    previous.slot
}

/// A preempted server retries after a fixed, very short delay.
pub(crate) fn back_off(fx: &mut Fx) {
    fx.set_timer(ELECTION, Span::ms(1), Span::ms(1));
}

// The acceptor.

/// A restarted acceptor forgets everything it accepted.
pub(crate) fn accepted_survives_crash(memory: &mut Durable) {
    memory.forget_accepted();
}

/// A partly written proposal is treated as complete.
pub(crate) fn drop_torn_proposals(
    disk: &mut Durable,
    promised: Ballot,
    slot: Slot,
    torn: &Proposal,
    fx: &mut Fx,
) {
    let proposal = Proposal { ballot: torn.ballot, value: torn.value.torn() };
    let term = proposal.ballot;
    let content = proposal.value.hash();
    disk.write(Delta::Accepted { promised, slot, proposal });
    fx.fact(|| Fact::Appended { index: slot, term, hash: content, content });
}

// The replica.

/// The leader treats every command as new. This only reports the ones that it would have recognised.
pub(crate) fn recognise_retries(server: &MultiPaxos, command: &Command, fx: &mut Fx) {
    if !fx.is_observed() {
        return;
    }

    if let Some(slot) = server.slot_of(command).or_else(|| slot_before(server, server.slot_out, command)) {
        fx.obeys(AlreadyProposed { client: command.client(), seq: command.seq(), slot });
    } else {
        report_overtaken(server, server.slot_out, command, fx);
    }
}

/// A command is executed in every slot it is decided in.
pub(crate) fn run_each_command_once(
    server: &mut MultiPaxos,
    slot: Slot,
    command: &Command,
    fx: &mut Fx,
) -> Option<Answer> {
    let client = command.client();
    let seq = command.seq();

    if slot_before(server, slot, command).is_some() {
        fx.obeys(RunEachCommandOnce { client, seq });
    } else if fx.is_observed() {
        report_overtaken(server, slot, command, fx);
    }
    fx.fact(|| Fact::Ran { index: slot, client, seq });

    // Use the slot as the sequence number, so that the session treats the command as new.
    let seq = u32::try_from(slot).unwrap_or(u32::MAX);
    server.state_machine.apply(&Value::Command(Command::new(client, seq, command.op().clone())))
}

/// A leader replies immediately, as if all its proposals had been decided.
pub(crate) fn answer_after_execution(server: &mut MultiPaxos, command: &Command, fx: &mut Fx) {
    let Role::Leader(leader) = &mut server.role else { return };
    let client = command.client();
    let seq = command.seq();
    leader.pending.retain(|pending| (pending.client, pending.seq) != (client, seq));

    let mut guess = server.state_machine.clone();
    let answers = leader.commanders.iter().map(|commander| guess.apply(&commander.value));
    if let Some(answer) = answers.last().flatten() {
        fx.answer(client, seq, answer);
    }
}

// Snapshots.

/// The server treats its accepted values as decided and includes them in the snapshot.
pub(crate) fn snapshot_only_executed(server: &mut MultiPaxos, fx: &mut Fx) {
    for slot in server.slot_out..=server.last_slot() {
        if let Some(held) = server.held(slot).cloned() {
            server.decide(slot, held, Learned::WithoutCounting, fx);
        }
    }
}

/// A server restored from the snapshot doesn't know which commands have been executed.
pub(crate) fn snapshot_keeps_sessions(server: &MultiPaxos) -> StateMachine {
    server.state_machine.without_sessions()
}

/// The disk keeps the snapshot and the later slots, but not the promise.
pub(crate) fn promise_outlives_snapshot(server: &mut MultiPaxos, fx: &mut Fx) {
    server.acceptor.promised = Ballot::default();
    server.outbox.write(Delta::Promised(Ballot::default()), fx);
}

/// Returns the first slot before `end` in which a command has been decided.
fn slot_before(server: &MultiPaxos, end: Slot, command: &Command) -> Option<Slot> {
    (1..end).find(|&slot| decided_command(server, slot) == Some(command))
}

/// Reports a later command from the same client in a slot before `end`, if there is one.
fn report_overtaken(server: &MultiPaxos, end: Slot, command: &Command, fx: &mut Fx) {
    let mut executed = (1..end).filter_map(|slot| decided_command(server, slot));
    if let Some(later) = executed.rfind(|other| other.overtakes(command)) {
        fx.obeys(Overtaken { client: command.client(), seq: command.seq(), later: later.seq() });
    }
}

fn decided_command(server: &MultiPaxos, slot: Slot) -> Option<&Command> {
    server.decisions.get(slot)?.value.command()
}
