//! Invariants about what clients observe.
//!
//! **The fast path uses the log.** Replaying the applied entries gives each command an index and a result. A
//! command that appears twice takes effect at its first index. The log itself proves that the history is
//! linearizable if every reply matches the replay, and every operation comes after all those that completed
//! before it began. Both conditions are checked in O(1) as replies arrive.
//!
//! **Reads outside the log are fitted into it.** A reply that the log doesn't explain marks its key as
//! suspect. The log order may still account for it, which [`crate::keys`] checks one reply at a time.
//!
//! **The slow path searches.** Once that fails, every reply for the key triggers a short search of its
//! history (see [`crate::history`]), until a violation is found. [`Checker::resume_searches`] runs a longer
//! search if the short one gives up.
//!
//! An operation begins when its client first sends it, and retries are part of the same operation. If the
//! client gives up, the operation stays open.

use crate::answers::{Searches, Suspect};
use crate::checker::Checker;
use crate::history::{Call, Response};
use crate::invariant::Invariant;
use crate::keys::Keys;
use crate::sessions::Sessions;
use crate::violation::{EventTime, Evidence, Subject, Witness};
use protocol::{Answer, ClientId, Command, Content, Index, NodeId, Op, Reply, StateMachine};
use sim::{Addr, AppendOnlyList, Operation, Outcome};
use std::sync::Arc;

/// Identifies a command by its client and sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CommandId {
    pub(crate) client: ClientId,
    pub(crate) seq: u32,
}

impl CommandId {
    pub(crate) fn of(command: &Command) -> CommandId {
        CommandId { client: command.client(), seq: command.seq() }
    }
}

/// A client operation, combining the client's view with its position in the log.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub(crate) command: Command,
    /// The state of the run when the client first sent the request.
    pub(crate) invocation: Option<Invocation>,
    /// The tick and moment at which the client learned the outcome.
    pub(crate) completion: Option<(u64, EventTime)>,
    pub(crate) outcome: Outcome,
    /// The command's first index in the log, and its result in the replay.
    pub(crate) in_log: Option<(Index, Reply)>,
    /// The index, server and moment of the command's first execution.
    pub(crate) ran: Option<(Index, NodeId, EventTime)>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Invocation {
    pub(crate) tick: u64,
    pub(crate) moment: EventTime,
    /// The highest log index of any operation that had completed by then. `floor_of` is that operation.
    pub(crate) floor: Index,
    pub(crate) floor_of: CommandId,
    /// The highest log index that any reply about the same key reflected by then, including reads outside
    /// the log.
    pub(crate) key_floor: Index,
    /// The number of entries that were committed by then.
    pub(crate) committed: usize,
}

/// All client operations, and the replay of the log.
#[derive(Clone, Debug)]
pub(crate) struct Clients {
    pub(crate) requests: Vec<AppendOnlyList<Request>>,
    /// A logical clock that counts invocations and responses.
    pub(crate) ticks: u64,
    /// The highest log index of any completed operation. `floor_of` is that operation.
    pub(crate) floor: Index,
    pub(crate) floor_of: CommandId,
    /// The command at each replayed index, starting from index 1.
    pub(crate) replayed: AppendOnlyList<Option<CommandId>>,
    pub(crate) store: StateMachine,
    /// The last index whose command a server reported as skipped.
    pub(crate) skipped: Index,
    pub(crate) keys: Keys,
    /// The keys with a result that the log doesn't explain.
    pub(crate) suspects: Arc<Vec<Suspect>>,
    pub(crate) searches: Searches,
    /// The server that sent the most recent reply to a client.
    pub(crate) answered_by: NodeId,
    pub(crate) sessions: Sessions,
}

impl Default for Clients {
    fn default() -> Clients {
        Clients {
            requests: Vec::new(),
            ticks: 0,
            floor: 0,
            floor_of: CommandId { client: ClientId(1), seq: 0 },
            replayed: AppendOnlyList::default(),
            store: StateMachine::default(),
            skipped: 0,
            keys: Keys::default(),
            suspects: Arc::default(),
            searches: Searches::default(),
            answered_by: NodeId(1),
            sessions: Sessions::default(),
        }
    }
}

impl Clients {
    pub(crate) fn tick(&mut self) -> u64 {
        self.ticks += 1;
        self.ticks
    }

    pub(crate) fn get(&self, id: CommandId) -> Option<&Request> {
        self.requests.get(id.client.slot())?.get(slot(id.seq))
    }

    pub(crate) fn get_mut(&mut self, id: CommandId) -> Option<&mut Request> {
        self.requests.get_mut(id.client.slot())?.get_mut(slot(id.seq))
    }

    /// Marks a key as having a result that the log doesn't explain.
    pub(crate) fn suspect(&mut self, key: &Arc<str>) {
        if self.keys[key].suspect.is_none() {
            self.keys.record(key).suspect = Some(self.suspects.len());
            Arc::make_mut(&mut self.suspects).push(Suspect::of(key.clone()));
        }
    }

    /// Applies the command at `index` to the replay, unless it is a duplicate.
    pub(crate) fn replay(&mut self, index: Index, command: Command) {
        let id = CommandId::of(&command);
        let key = command.op().key().clone();
        // A command has no effect once a later one from the same client has run.
        let Some(Answer::Done(reply)) = self.store.apply(&Content::Command(command)) else { return };

        let request = self.requests.get_mut(id.client.slot()).and_then(|own| own.get_mut(slot(id.seq)));
        let Some(request) = request.filter(|request| request.in_log.is_none()) else { return };
        self.keys.record(&key).on_replayed(request, index, &reply);
        request.in_log = Some((index, reply));

        match request.outcome {
            Outcome::Failed => self.suspect(&key),
            // The client got its reply before any server applied the command.
            Outcome::Done(_) => (self.floor, self.floor_of) = (index, id),
            Outcome::Pending | Outcome::Unknown => {}
        }
    }

    /// Finds an operation on `key` that is in the log although its client was told that it failed.
    pub(crate) fn failed_but_applied(&self, key: &Arc<str>) -> Option<&Request> {
        let denied = |request: &&Request| request.outcome == Outcome::Failed && request.in_log.is_some();
        let mut all = self.requests.iter().flat_map(AppendOnlyList::iter).filter(denied);
        all.find(|request| request.command.op().key() == key)
    }

    /// Iterates over the operations on a key that were sent and didn't definitely fail.
    pub(crate) fn on_key<'a>(&'a self, key: &'a Arc<str>) -> impl Iterator<Item = (&'a Request, Invocation)> {
        let all = self.requests.iter().flat_map(AppendOnlyList::iter);
        let concerned = all.filter(move |request| request.command.op().key() == key);
        concerned
            .filter(|request| request.outcome != Outcome::Failed)
            .filter_map(|request| Some((request, request.invocation?)))
    }
}

/// Returns the client that this content registers, if it is a registration.
pub(crate) fn registration(content: u64) -> Option<ClientId> {
    let registers = |client: &ClientId| Content::Register(*client).hash() == content;
    (1..ClientId::EARLIER.0).map(ClientId).find(registers)
}

/// Converts a sequence number to an index into a client's requests. 0 becomes an index that doesn't exist.
fn slot(seq: u32) -> usize {
    seq.checked_sub(1).map_or(usize::MAX, |slot| slot as usize)
}

impl Request {
    /// Converts the operation to the form that the linearizability search takes.
    pub(crate) fn call(&self, invocation: Invocation) -> Call {
        let response = match (&self.outcome, self.completion) {
            (Outcome::Done(reply), Some((tick, _))) => Some((tick, Response::Reply(reply.clone()))),
            _ => None,
        };
        Call::new(self.command.op().clone(), invocation.tick, response)
    }

    pub(crate) fn who(&self) -> ClientId {
        self.command.client()
    }

    /// Describes the operation as a witness:
    /// `c1 asked for get x at 10ms (event 1) and was told "2" at 30ms (event 9)`.
    pub(crate) fn witness(&self) -> Witness {
        let who = self.who();
        let op = self.command.op();
        let mut text = format!("{who} asked for {op}");
        if let Some(invocation) = self.invocation {
            text += &format!(" {}", invocation.moment);
        }

        let mut witness = Witness { place: Some(Addr::Client(who)), ..Witness::default() };
        match (&self.outcome, self.completion) {
            (Outcome::Done(reply), Some((_, moment))) => {
                text += &format!(" and was told \"{}\" {moment}", reply.in_prose());
                witness = witness.on(moment);
            }
            (Outcome::Failed, Some((_, moment))) => {
                text += &format!(" and was told that it failed {moment}");
                witness = witness.on(moment);
            }
            (_, _) => {
                text += " and was never answered";
                if let Some(invocation) = self.invocation {
                    witness = witness.on(invocation.moment);
                }
            }
        }

        Witness {
            text,
            command: Some(Subject::Command(op.clone())),
            answer: Some(self.outcome.clone()),
            ..witness
        }
    }
}

impl Checker {
    /// Whether any invariant about clients' results is being checked.
    pub(crate) fn watches_clients(&self) -> bool {
        self.invariant_keys.has(Invariant::Linearizability)
            || self.invariant_keys.has(Invariant::NoStaleReads)
            || self.invariant_keys.has(Invariant::ExactlyOnce)
            || self.invariant_keys.has(Invariant::SessionConsistency)
    }

    /// Returns the reason why the invariant with this key is undecided, if it is.
    pub fn undecided_reason(&self, key: &str) -> Option<String> {
        let undecided = &self.clients.suspects.iter().find(|suspect| suspect.given_up)?.key;
        let in_doubt = self.invariant_keys.named(key) == Some(Invariant::Linearizability) && self.holds(key);
        let why =
            || format!("so many operations on {undecided} overlap that the search for a valid order gave up");
        in_doubt.then(why)
    }

    /// Returns the keys of the undecided invariants.
    pub fn undecided_invariants(&self) -> Vec<&'static str> {
        self.invariants().filter(|key| self.undecided_reason(key).is_some()).collect()
    }

    /// Records an operation that was submitted to a client.
    pub(crate) fn note_submitted(&mut self, command: &Command) {
        if !self.watches_clients() {
            return;
        }

        let slot = command.client().slot();
        while self.clients.requests.len() <= slot {
            self.clients.requests.push(AppendOnlyList::default());
        }

        self.clients.requests[slot].push(Request {
            command: command.clone(),
            invocation: None,
            completion: None,
            outcome: Outcome::Pending,
            in_log: None,
            ran: None,
        });
    }

    /// Records that a client sent a request. Only the first attempt counts.
    pub(crate) fn on_request(&mut self, command: &Command) {
        let moment = self.now;
        let committed = self.chosen.len();
        let floor = self.clients.floor;
        let floor_of = self.clients.floor_of;
        let id = CommandId::of(command);
        if self.clients.get(id).is_none_or(|request| request.invocation.is_some()) {
            return;
        }

        let tick = self.clients.tick();
        let key_floor = self.clients.keys.record(command.op().key()).on_sent();
        if let Some(request) = self.clients.get_mut(id) {
            request.invocation = Some(Invocation { tick, moment, floor, floor_of, key_floor, committed });
        }
    }

    pub(crate) fn on_answer(&mut self, node: NodeId) {
        self.clients.answered_by = node;
    }

    /// Extends the replay as far as possible, after an index is applied for the first time on any server.
    pub(crate) fn replay(&mut self) {
        if !self.watches_clients() {
            return;
        }

        loop {
            let next = self.clients.replayed.len() + 1;
            let Some(applied) = self.applied.get(next).copied().flatten() else { return };
            let mut commands = self.submitted.iter().rev();
            let command = commands.find(|command| command.hash() == applied.content).cloned();

            self.clients.replayed.push(command.as_ref().map(CommandId::of));
            if let Some(command) = command.filter(|_| self.clients.skipped != next as Index) {
                self.clients.replay(next as Index, command);
            }
        }
    }

    /// Checks that a command that was just executed hasn't also been executed at another index.
    pub(crate) fn on_executed(&mut self, node: NodeId, index: Index, client: ClientId, seq: u32) {
        let moment = self.now;
        let id = CommandId { client, seq };
        let Some(request) = self.clients.get(id) else { return };
        let Some((first, who, when)) = request.ran else {
            if let Some(request) = self.clients.get_mut(id) {
                request.ran = Some((index, node, moment));
            }
            return;
        };

        let content = request.command.hash();
        // If servers applied different entries, another invariant reports that.
        let is_at = |index: Index| {
            let applied =
                usize::try_from(index).ok().and_then(|slot| self.applied.get(slot)).copied().flatten();
            applied.is_some_and(|applied| applied.content == content)
        };
        if first == index || !is_at(first) || !is_at(index) {
            return;
        }

        let evidence = Evidence::RanTwice(client);
        self.violate_with(evidence, Invariant::ExactlyOnce, node, who, |checker| {
            let op = checker.content_with_hash(content);
            let ran = |who: NodeId, index: Index, moment: EventTime| {
                let text = format!("{who} ran it at {} {moment}", checker.index_text(index));
                Witness::of(text).by(who).on(moment).about(&op)
            };
            (
                format!(
                    "{op}, which {client} asked for once, takes effect at {} and again at {}",
                    checker.index_text(first),
                    checker.index_text(index)
                ),
                [ran(who, first, when), ran(node, index, moment)],
            )
        });
    }

    /// Checks an operation whose outcome has just become known to its client.
    pub(crate) fn on_concluded(&mut self, operation: &Operation) {
        if !self.watches_clients() {
            return;
        }

        let id = CommandId::of(&operation.command);
        let tick = self.clients.tick();
        let moment = self.now;
        let Some(request) = self.clients.get_mut(id) else { return };
        request.completion = Some((tick, moment));
        request.outcome = operation.outcome.clone();
        let request = request.clone();
        let Some(invocation) = request.invocation else { return };
        let key = request.command.op().key();
        let is_alone = self.clients.keys.record(key).on_concluded(&request, invocation, tick);

        self.note_tested(&[Invariant::Linearizability]);
        if matches!(request.command.op(), Op::Get { .. }) {
            self.note_tested(&[Invariant::NoStaleReads]);
        }

        let explained = match &request.outcome {
            // A sync returns no data, so it is valid at any point.
            Outcome::Done(Reply::Synced) => true,
            Outcome::Done(reply) => request
                .in_log
                .as_ref()
                .is_some_and(|(index, expected)| *index > invocation.floor && expected == reply),
            // A failed operation must not be in the log. If it is, the search decides whether any client saw
            // it.
            Outcome::Failed => request.in_log.is_none(),
            Outcome::Pending | Outcome::Unknown => true,
        };
        if !explained {
            self.check_freshness(&request, invocation);
        }

        if matches!(request.outcome, Outcome::Done(_))
            && let Some((index, _)) = request.in_log
            && index > self.clients.floor
        {
            (self.clients.floor, self.clients.floor_of) = (index, id);
        }

        self.check_session(&request, invocation);
        self.check_history(&request, explained, is_alone);
    }
}
