//! Checks that a client's reads never go back in time.
//!
//! A server answers reads from its applied state, which only moves forwards. *Session consistency* is
//! violated if a read can only be explained by an older state than the client has already seen on the same
//! server. *Single system image* extends this to states that it has seen on other servers.
//!
//! A sync counts as seeing everything that the server's leader had committed when the sync was sent. Commits
//! by a leader of a later term don't count, because the server may not know about that leader yet.

use crate::checker::Checker;
use crate::clients::{CommandId, Invocation, Request};
use crate::invariant::Invariant;
use crate::violation::{Evidence, Witness};
use protocol::{ClientId, Digest, Index, Names, NodeId, Op, Reply};
use sim::Outcome;
use std::sync::Arc;

/// How much of the log a client has seen.
#[derive(Clone, Copy, Debug)]
struct SeenPrefix {
    client: ClientId,
    /// The server, or `None` for the record that covers all servers.
    node: Option<NodeId>,
    /// The client has seen a state that includes this index.
    index: Index,
    /// The operation that saw it. `tick` is the time of its reply.
    by: CommandId,
    tick: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Sessions(Arc<Vec<SeenPrefix>>);

impl Sessions {
    fn find(&self, client: ClientId, node: Option<NodeId>) -> Option<&SeenPrefix> {
        self.0.iter().find(|session| (session.client, session.node) == (client, node))
    }

    /// Hashes all sessions. See [`Checker::shared_hash`].
    pub(crate) fn state_hash(&self, names: &Names) -> u64 {
        let known = |known: &SeenPrefix| {
            (known.client, known.node.map(|node| names.node(node)), known.index, known.tick)
        };
        Digest::of_set(self.0.iter().map(known))
    }

    /// Records that a client has seen a state, unless it has already seen a later one.
    fn saw(&mut self, session: SeenPrefix) {
        let sessions = Arc::make_mut(&mut self.0);
        let same = |known: &&mut SeenPrefix| (known.client, known.node) == (session.client, session.node);
        match sessions.iter_mut().find(same) {
            Some(known) if known.index < session.index => *known = session,
            Some(_) => {}
            None => sessions.push(session),
        }
    }
}

impl Checker {
    /// Checks a completed operation against what its client had seen before sending it.
    pub(crate) fn check_session(&mut self, request: &Request, invocation: Invocation) {
        if !self.invariant_keys.has(Invariant::SessionConsistency)
            || !matches!(request.outcome, Outcome::Done(_))
        {
            return;
        }

        self.note_tested(&[Invariant::SessionConsistency]);
        if let Err(newer) = self.advance_session(request, invocation, Some(self.clients.answered_by)) {
            return self.report_stale_state(Invariant::SessionConsistency, request, newer);
        }

        // A sync shows the client no data, and it only makes a guarantee about the server that answered it.
        let is_sync = matches!(request.command.op(), Op::Sync { .. });
        if self.invariant_keys.has(Invariant::SingleSystemImage) && !is_sync {
            self.note_tested(&[Invariant::SingleSystemImage]);
            if let Err(newer) = self.advance_session(request, invocation, None) {
                self.report_stale_state(Invariant::SingleSystemImage, request, newer);
            }
        }
    }

    /// Records how much of the log a reply showed its client, on one server or (with `None`) on any. If the
    /// reply is older than what the client had already seen, returns the operation that saw the newer state.
    fn advance_session(
        &mut self,
        request: &Request,
        invocation: Invocation,
        node: Option<NodeId>,
    ) -> Result<(), CommandId> {
        let (Outcome::Done(reply), Some((tick, _))) = (&request.outcome, request.completion) else {
            return Ok(());
        };

        let client = request.who();
        let by = CommandId::of(&request.command);
        let index = match (request.command.op(), reply) {
            (Op::Get { key }, Reply::Value(value)) => {
                let known =
                    self.clients.sessions.find(client, node).filter(|known| known.tick < invocation.tick);
                let (floor, floor_of) = known.map_or((0, by), |known| (known.index, known.by));
                match self.read_from(key, value.as_ref(), floor) {
                    Read::From(index) => index,
                    Read::Before => return Err(floor_of),
                    Read::Nowhere => return Ok(()),
                }
            }
            (Op::Sync { .. }, _) => self.committed_for(self.clients.answered_by, invocation.committed),
            _ => request.in_log.as_ref().map_or(0, |(index, _)| *index),
        };

        self.clients.sessions.saw(SeenPrefix { client, node, index, by, tick });
        Ok(())
    }

    /// Returns the last index among the first `count` commits whose leader's term isn't later than the
    /// server's.
    fn committed_for(&self, node: NodeId, count: usize) -> Index {
        let (term, _) = self.records[node.slot()].durable_term;
        let of_leader = |slot: &usize| self.committers[*slot].term <= term;
        (0..count).rev().find(of_leader).map_or(0, |slot| self.chosen[slot].index)
    }

    /// Finds the earliest state at or after `floor` in which `key` has this value.
    fn read_from(&self, key: &Arc<str>, value: Option<&Arc<str>>, floor: Index) -> Read {
        let record = &self.clients.keys[key];
        match record.earliest(floor, |stored| stored == value) {
            Some(index) => Read::From(index),
            None if record.versions().any(|version| version.value == value) => Read::Before,
            None => Read::Nowhere,
        }
    }

    fn report_stale_state(&mut self, invariant: Invariant, request: &Request, floor_of: CommandId) {
        let node = self.clients.answered_by;
        let evidence = Evidence::OldAnswer(node);
        self.violate_with(evidence, invariant, node, node, |checker| {
            let key = request.command.op().key();
            let newer = checker.clients.get(floor_of);
            let synced = newer.is_some_and(|newer| matches!(newer.command.op(), Op::Sync { .. }));
            let client = request.who();

            let although = if invariant == Invariant::SingleSystemImage {
                format!("{client} had already seen a newer state on another server")
            } else if synced {
                "it had already synced to a newer state".to_owned()
            } else {
                format!("it had already shown {client} a newer state")
            };
            let text = format!("{node} returned a stale value of {key} to {client}, although {although}");
            let newer = newer.map(Request::witness);
            (text, [newer.unwrap_or_else(|| Witness::of(String::new())), request.witness()])
        });
    }
}

/// Where in the log a value that was read could have come from.
enum Read {
    /// The state after this index is the earliest possible source.
    From(Index),
    /// The value only appears in states older than the client has seen.
    Before,
    /// The value doesn't appear at all. It may come from a write that no server has applied yet.
    Nowhere,
}
