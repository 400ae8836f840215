//! The state of a simulated client and the history of its operations.
//!
//! The history records what each client actually observed, which may be less than what happened: an operation
//! whose reply was lost can still have taken effect. `requests.rs` implements the clients' behaviour.

use crate::AppendOnlyList;
use crate::earlier::Earlier;
use protocol::{ClientId, Command, Index, NodeId, Reply, Time};
use std::collections::VecDeque;

/// The outcome of an operation, as far as its client knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The operation hasn't finished yet.
    Pending,
    /// The operation took effect, with this result.
    Done(Reply),
    /// The operation definitely had no effect.
    Failed,
    /// The client gave up. The operation may have taken effect, or may still do so.
    Unknown,
}

impl Outcome {
    /// Returns `pending`, `ok`, `failed` or `unknown`.
    pub fn name(&self) -> &'static str {
        match self {
            Outcome::Pending => "pending",
            Outcome::Done(_) => "ok",
            Outcome::Failed => "failed",
            Outcome::Unknown => "unknown",
        }
    }
}

/// An operation in a client's history.
#[derive(Clone, Debug)]
pub struct Operation {
    /// The command.
    pub command: Command,
    /// When the operation was submitted to the client.
    pub invoked_at: Time,
    /// The position of the event that submitted it.
    pub invoked_in: u32,
    /// When the client learned the outcome or gave up.
    pub ended_at: Option<Time>,
    /// The position of the event that ended it.
    pub ended_in: Option<u32>,
    /// The outcome, as far as the client knows.
    pub outcome: Outcome,
    /// The number of times the request has been sent.
    pub tries: u32,
}

/// The state of a client's current operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Current {
    /// The operation's index in the client's history.
    pub(crate) op: usize,
    /// The server that the request was last sent to.
    pub(crate) server: NodeId,
    /// Whether a server may have accepted the request.
    pub(crate) is_in_doubt: bool,
    /// The number of copies of the request that reached a server and weren't rejected.
    pub(crate) accepted: u32,
    /// Whether the client is backing off after a rejection, rather than waiting for a reply.
    pub(crate) backing_off: bool,
    /// The order of the ticket for the client's timer.
    pub(crate) order: u64,
    /// The number of times the request had been sent when the client last gave up on it. These attempts don't
    /// count towards the limit on retries.
    pub(crate) earlier_tries: u32,
}

impl Current {
    /// Returns the state of an operation that is about to be sent to `server` for the first time.
    pub(crate) fn new(op: usize, server: NodeId) -> Current {
        Current {
            op,
            server,
            is_in_doubt: false,
            accepted: 0,
            backing_off: false,
            order: 0,
            earlier_tries: 0,
        }
    }
}

/// A simulated client. It has one operation in progress at a time and queues the rest.
#[derive(Clone, Debug)]
pub struct Client {
    /// The client's id.
    pub id: ClientId,
    /// The server to try first: the last one that replied or was named as the leader.
    pub leader: Option<NodeId>,
    /// All operations submitted to this client, in order.
    pub operations: AppendOnlyList<Operation>,
    /// The client's registered session, or 0 if it has none.
    pub session: Index,
    /// Whether the client resends a request by itself when the outcome is in doubt.
    pub auto_retry: bool,
    /// The newest version of the data that the client has seen, or 0.
    last_seen: u64,
    /// The server that completed the client's last operation.
    served_by: Option<NodeId>,
    /// The operations that haven't started yet: each one's index in `operations`, and the server to ask
    /// first.
    pub(crate) waiting: VecDeque<(usize, Option<NodeId>)>,
    pub(crate) current: Option<Current>,
    /// The operation that the client gave up on with an unknown outcome, until it starts another.
    pub(crate) abandoned: Option<Current>,
}

impl Client {
    pub(crate) fn new(id: ClientId, auto_retry: bool) -> Client {
        Client {
            id,
            leader: None,
            operations: AppendOnlyList::default(),
            session: 0,
            auto_retry,
            last_seen: 0,
            served_by: None,
            waiting: VecDeque::new(),
            current: None,
            abandoned: None,
        }
    }

    /// Records that `server` completed an operation with this version of the data.
    pub(crate) fn note_served(&mut self, server: NodeId, version: u64) {
        self.leader = Some(server);
        self.served_by = Some(server);
        self.last_seen = self.last_seen.max(version);
    }

    /// Returns `command` as the client sends it to `server`: with its session and the last version it saw.
    ///
    /// Connections aren't simulated, so every request carries the version. Even the server that supplied it
    /// may have lost its disk since.
    pub(crate) fn request_for(&self, server: NodeId, command: &Command, earlier: Earlier) -> Command {
        let command = if self.session > 0 { command.in_session(self.session) } else { command.clone() };
        let is_trusted = earlier.trusts_same_server && self.served_by == Some(server);
        if self.last_seen > 0 && !is_trusted { command.having_seen(self.last_seen) } else { command }
    }

    /// The operation that [`crate::Action::Retry`] would send again, if any.
    pub fn retryable(&self) -> Option<&Operation> {
        self.abandoned.map(|abandoned| &self.operations[abandoned.op])
    }

    /// The operation in progress, if any.
    pub fn busy_with(&self) -> Option<&Operation> {
        self.current.map(|current| &self.operations[current.op])
    }
}
