//! Records what the servers do with the clients' requests: what they wait for, execute and answer.

use crate::Sim;
use protocol::{Answer, Awaited, ClientId, Fact, Index, Members, NodeId, Protocol};

/// A server's report that a request has to wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitRow {
    /// The position of the event.
    pub position: u32,
    /// The server that waits.
    pub node: NodeId,
    /// The client that sent the request.
    pub client: ClientId,
    /// The request's sequence number.
    pub seq: u32,
    /// What the server waits for.
    pub what: Awaited,
    /// The server's configuration, or `None` if it consists of all servers.
    pub members: Option<Members>,
}

/// The first execution of a log entry's command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Execution {
    /// The position of the event.
    pub position: u32,
    /// The entry's index.
    pub index: Index,
    /// The client that sent the command.
    pub client: ClientId,
    /// The command's sequence number.
    pub seq: u32,
}

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerRow {
    position: u32,
    node: NodeId,
    message: usize,
    /// The request's sequence number.
    pub seq: u32,
    /// The answer.
    pub answer: Answer,
    /// The last index that the server had applied by the end of the event in which it replied.
    pub applied: Index,
}

/// The tables of a trace that are about requests. Each is in the order of its events.
#[derive(Clone, Debug, Default)]
pub struct Requests {
    waits: Vec<WaitRow>,
    executions: Vec<Execution>,
    answers: Vec<AnswerRow>,
}

impl Requests {
    /// Returns the waits that were reported from one event up to, but not including, another.
    pub fn waits_in(&self, from: u32, to: u32) -> &[WaitRow] {
        let before = |position| self.waits.partition_point(|row| row.position < position);
        &self.waits[before(from)..before(to.max(from))]
    }

    /// Returns the executions of the entries after an index.
    pub fn executions_after(&self, index: Index) -> &[Execution] {
        &self.executions[self.executions.partition_point(|row| row.index <= index)..]
    }

    /// Returns what a message carries, if it is a reply to a client.
    pub fn answer_in(&self, message: usize) -> Option<&AnswerRow> {
        Some(&self.answers[self.answers.binary_search_by_key(&message, |row| row.message).ok()?])
    }

    pub(super) fn note_fact(&mut self, position: u32, node: NodeId, fact: Fact) {
        match fact {
            Fact::Awaits { client, seq, what } => {
                self.waits.push(WaitRow { position, node, client, seq, what, members: None });
            }
            Fact::Ran { index, client, seq }
                if self.executions.last().is_none_or(|last| last.index < index) =>
            {
                self.executions.push(Execution { position, index, client, seq });
            }
            _ => {}
        }
    }

    pub(super) fn note_answer(
        &mut self,
        position: u32,
        node: NodeId,
        message: usize,
        seq: u32,
        answer: &Answer,
    ) {
        self.answers.push(AnswerRow { position, node, message, seq, answer: answer.clone(), applied: 0 });
    }

    /// Completes an event's rows with the state of their servers, which can't be read in the middle of a step.
    pub(super) fn end_event<P: Protocol>(&mut self, position: u32, sim: &Sim<P>) {
        let core = |node: NodeId| sim.machines()[node.slot()].core.as_deref();
        for row in self.waits.iter_mut().rev().take_while(|row| row.position == position) {
            row.members = core(row.node).and_then(Protocol::members);
        }
        for row in self.answers.iter_mut().rev().take_while(|row| row.position == position) {
            row.applied = core(row.node).map_or(0, |core| core.status().applied);
        }
    }

    /// Forgets the events from a position onwards.
    pub(super) fn truncate(&mut self, position: u32) {
        self.waits.truncate(self.waits.partition_point(|row| row.position < position));
        self.executions.truncate(self.executions.partition_point(|row| row.position < position));
        self.answers.truncate(self.answers.partition_point(|row| row.position < position));
    }
}
