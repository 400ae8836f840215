//! How clients send requests, follow redirects, retry and give up.
//!
//! A client that gives up has to be honest about the outcome. It only reports `failed` if no server can have
//! accepted any copy of the request, and `unknown` otherwise. The linearizability check depends on this.
//!
//! Without automatic retries, a client gives up as soon as the outcome is in doubt. It still follows redirects
//! and moves on after a rejection, because a rejected request had no effect.

use crate::client::{Current, Operation, Outcome};
use crate::flight::Body;
use crate::queue::Due;
use crate::watch::Watch;
use crate::{Addr, Sim};
use protocol::{Answer, ClientId, Command, NodeId, Op, Protocol, Span};

impl<P: Protocol> Sim<P> {
    /// Queues an operation at a client, which starts it once its earlier operations have finished.
    pub(crate) fn invoke<W: Watch<P>>(
        &mut self,
        client: ClientId,
        to: Option<NodeId>,
        op: Op,
        watch: &mut W,
    ) {
        let now = self.now;
        let event = self.events - 1;
        let state = &mut self.clients[client.slot()];
        let seq = u32::try_from(state.operations.len() + 1).unwrap_or(u32::MAX);
        let command = Command::new(client, seq, op);
        watch.invoked(&command);

        let pending = Operation {
            command,
            invoked_at: now,
            invoked_in: event,
            ended_at: None,
            ended_in: None,
            outcome: Outcome::Pending,
            tries: 0,
        };

        state.waiting.push_back((state.operations.len(), to));
        state.operations.push(pending);
        self.start_next(client, watch);
    }

    /// Starts the client's next queued operation if the client is idle.
    fn start_next<W: Watch<P>>(&mut self, client: ClientId, watch: &mut W) {
        let state = &mut self.clients[client.slot()];
        if state.current.is_some() {
            return;
        }
        let Some((op, to)) = state.waiting.pop_front() else { return };

        let server = to.or(state.leader).unwrap_or(NodeId(1));
        state.abandoned = None;
        state.current = Some(Current::new(op, server));
        self.send_request(client, server, watch);
    }

    /// Reopens the operation that the client gave up on, and sends it to the next server.
    pub(crate) fn retry<W: Watch<P>>(&mut self, client: ClientId, watch: &mut W) {
        let state = &mut self.clients[client.slot()];
        let Some(abandoned) = state.abandoned.take() else { return };
        let Some(operation) = state.operations.get_mut(abandoned.op) else { return };

        operation.outcome = Outcome::Pending;
        operation.ended_at = None;
        operation.ended_in = None;
        state.current = Some(Current { is_in_doubt: true, earlier_tries: operation.tries, ..abandoned });
        self.try_again(client, None, watch);
    }

    /// Sends the current operation to a server and starts the timeout.
    fn send_request<W: Watch<P>>(&mut self, client: ClientId, node: NodeId, watch: &mut W) {
        let state = &mut self.clients[client.slot()];
        let Some(current) = state.current.as_mut() else { return };

        current.server = node;
        current.backing_off = false;
        let Some(operation) = state.operations.get_mut(current.op) else { return };
        operation.tries += 1;

        let op = current.op;
        let body = if state.session == 0 && self.has_sessions {
            Body::Register(client)
        } else {
            Body::Request(state.request_for(node, &state.operations[op].command, self.earlier))
        };

        self.start_client_timer(client, self.config.client_timeout);
        self.dispatch(Addr::Client(client), Addr::Server(node), body, watch);
    }

    /// Whether the client is still registering its session, in which case no server can have accepted its
    /// command.
    fn is_registering(&self, client: ClientId) -> bool {
        self.clients[client.slot()].session == 0 && self.has_sessions
    }

    /// Starts or restarts the client's timer.
    fn start_client_timer(&mut self, client: ClientId, length: Span) {
        let order = self.queue.order();
        if let Some(current) = self.clients[client.slot()].current.as_mut() {
            current.order = order;
            self.queue.push(self.now + length, order, Due::Client(client));
        }
    }

    /// Handles a reply at a client. Replies to anything but the current operation are ignored.
    pub(crate) fn on_answer<W: Watch<P>>(
        &mut self,
        client: ClientId,
        from: NodeId,
        seq: u32,
        answer: Answer,
        version: u64,
        watch: &mut W,
    ) {
        let is_registering = self.is_registering(client);
        let state = &mut self.clients[client.slot()];
        let Some(current) = state.current.as_mut() else { return };

        // The reply to a session request has sequence number 0.
        let expected_seq = if is_registering { 0 } else { state.operations[current.op].command.seq() };
        if seq != expected_seq {
            return;
        }

        match answer {
            Answer::Registered(session) => {
                state.session = session;
                state.leader = Some(from);

                // The command itself hasn't been sent yet, so its attempts start from scratch.
                current.is_in_doubt = false;
                if let Some(operation) = state.operations.get_mut(current.op) {
                    operation.tries = 0;
                }
                self.send_request(client, from, watch);
            }
            Answer::Expired => {
                state.session = 0;
                self.conclude(client, Outcome::Unknown, watch);
            }
            Answer::Done(reply) => {
                state.note_served(from, version);
                self.conclude(client, Outcome::Done(reply), watch);
            }
            Answer::Failed => self.conclude(client, Outcome::Failed, watch),
            Answer::Unknown => self.on_unknown_outcome(client, watch),
            // A late rejection from an earlier server says nothing about the one the client is now waiting
            // for.
            Answer::NotLeader { .. } | Answer::Behind if current.server != from => {}
            Answer::NotLeader { hint: Some(hint) } if hint != from => {
                state.leader = Some(hint);
                self.try_again(client, Some(hint), watch);
            }
            Answer::NotLeader { .. } | Answer::Behind => {
                state.leader = None;
                current.backing_off = true;
                self.start_client_timer(client, Span(self.config.client_timeout.0 / 10));
            }
        }
    }

    /// Handles the end of a client's timeout or back-off.
    pub(crate) fn on_client_timeout<W: Watch<P>>(&mut self, client: ClientId, watch: &mut W) {
        let state = &mut self.clients[client.slot()];
        let Some(current) = state.current else { return };
        state.leader = None;

        if current.backing_off {
            self.try_again(client, None, watch);
        } else {
            self.on_unknown_outcome(client, watch);
        }
    }

    /// Handles an attempt that may or may not have taken effect.
    fn on_unknown_outcome<W: Watch<P>>(&mut self, client: ClientId, watch: &mut W) {
        let is_registering = self.is_registering(client);
        let state = &mut self.clients[client.slot()];
        let Some(current) = state.current.as_mut() else { return };
        current.is_in_doubt = true;

        // A client that is still registering hasn't sent its command, so the command isn't in doubt.
        if state.auto_retry || is_registering {
            self.try_again(client, None, watch);
        } else {
            self.abandon(client, watch);
        }
    }

    /// Gives up on the current operation with an unknown outcome, and remembers it for a manual retry.
    fn abandon<W: Watch<P>>(&mut self, client: ClientId, watch: &mut W) {
        let state = &mut self.clients[client.slot()];
        state.abandoned = state.current;
        self.conclude(client, Outcome::Unknown, watch);
    }

    /// Retries at `node`, or at the next server if it is `None`. Gives up if there are no retries left.
    fn try_again<W: Watch<P>>(&mut self, client: ClientId, node: Option<NodeId>, watch: &mut W) {
        let servers = self.config.servers;
        let state = &self.clients[client.slot()];
        let Some(current) = state.current else { return };

        let max_retries = current.earlier_tries + u32::from(self.config.client_retries);
        if state.operations[current.op].tries > max_retries {
            let seq = state.operations[current.op].command.seq();
            // One copy of the request may have been rejected while another was accepted.
            let accepted = current.accepted > 0 && !self.earlier.trusts_refusals;
            let in_doubt = !self.is_registering(client)
                && (current.is_in_doubt || accepted || self.is_in_flight(client, seq));
            return if in_doubt {
                self.abandon(client, watch)
            } else {
                self.conclude(client, Outcome::Failed, watch)
            };
        }

        let next = node.unwrap_or(NodeId(current.server.0 % servers + 1));
        self.send_request(client, next, watch);
    }

    /// Records that a copy of a request reached a server. It counts as accepted unless the server rejects it.
    pub(crate) fn note_request(&mut self, command: &Command) {
        if let Some(current) = self.current_operation(command.client(), command.seq()) {
            current.accepted += 1;
        }
    }

    /// Records that a server rejected one copy of a request, if `answer` is a rejection.
    pub(crate) fn note_answer(&mut self, client: ClientId, seq: u32, answer: &Answer) {
        if matches!(answer, Answer::NotLeader { .. } | Answer::Behind)
            && let Some(current) = self.current_operation(client, seq)
        {
            current.accepted = current.accepted.saturating_sub(1);
        }
    }

    /// Returns the client's current operation if it has this sequence number.
    fn current_operation(&mut self, client: ClientId, seq: u32) -> Option<&mut Current> {
        let state = self.clients.get_mut(client.slot())?;
        let current = state.current.as_mut()?;
        (state.operations[current.op].command.seq() == seq).then_some(current)
    }

    /// Whether a copy of the request is still in flight, and so could yet be accepted.
    fn is_in_flight(&self, client: ClientId, seq: u32) -> bool {
        self.flights.iter().any(|(_, flight)| match &flight.body {
            Body::Request(command) => command.client() == client && command.seq() == seq,
            _ => false,
        })
    }

    /// Ends the current operation with this outcome, and starts the next one.
    fn conclude<W: Watch<P>>(&mut self, client: ClientId, outcome: Outcome, watch: &mut W) {
        let now = self.now;
        let event = self.events - 1;
        let state = &mut self.clients[client.slot()];

        if let Some(current) = state.current.take()
            && let Some(operation) = state.operations.get_mut(current.op)
        {
            operation.outcome = outcome;
            operation.ended_at = Some(now);
            operation.ended_in = Some(event);
            watch.concluded(operation);
        }

        self.start_next(client, watch);
    }
}
