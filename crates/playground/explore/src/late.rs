//! Delivers delayed messages at the moment when they can do the most damage, which is after the recipient's
//! situation has changed.

use crate::moves::Move;
use crate::random::Random;
use crate::walk::{Phase, Walk};
use protocol::{ClientId, Message, NodeId, Op, Protocol, Status};
use sim::{Addr, Body, Flight};

impl<P: Protocol> Walk<P> {
    /// Delivers a delayed message to a leader that is in a later term than the message, or that has been
    /// deposed without knowing it. If the run needs reads, a client then reads from that leader. Returns
    /// false if there is no such message.
    pub(crate) fn deliver_stale_message(&mut self, random: &mut Random) -> bool {
        let deposed = self.deposed();
        let is_ripe = |flight: &Flight<P::Message>| match (&flight.body, flight.to) {
            (Body::Protocol(message), Addr::Server(to)) => {
                flight.doomed.is_none()
                    && self.is_late(flight)
                    && self.is_up(to)
                    && self.leads(to)
                    && (deposed.contains(&to) && (!self.needs_reads || self.is_behind(to))
                        || Some(message.term()) < self.status(to).map(|status| status.term))
            }
            _ => false,
        };

        let ripe = self.any(random, is_ripe);
        let receiver =
            self.cluster.sim.each_flight().find(|flight| Some(flight.id) == ripe).map(|flight| flight.to);
        let Some(Addr::Server(node)) = receiver else { return false };

        self.with_message(ripe, Move::Deliver);
        if self.needs_reads {
            self.read_at(node, random);
        }

        self.phase =
            Phase { group: 1 << node.slot(), deliveries: 2, since: self.cluster.fresh, ..Phase::default() };
        true
    }

    /// Has an idle client read from a server, and delivers the request.
    fn read_at(&mut self, node: NodeId, random: &mut Random) {
        let clients = self.cluster.sim.clients().iter().filter(|client| client.busy_with().is_none());
        let free: Vec<ClientId> = clients.map(|client| client.id).collect();
        let Some(client) = random.pick(&free).copied() else { return };
        if self.make(Move::Submit(client, node, Op::Get { key: "x".into() })) {
            let request =
                self.first(|flight| flight.id >= self.cluster.fresh && flight.from == Addr::Client(client));
            self.with_message(request, Move::Deliver);
        }
    }

    /// Returns true if another server has a higher commit index.
    pub(crate) fn is_behind(&self, node: NodeId) -> bool {
        let commit = |node| self.status(node).map(|status| status.commit);
        self.servers(|_| true).into_iter().filter_map(commit).max() > commit(node)
    }

    pub(crate) fn status(&self, node: NodeId) -> Option<Status> {
        self.cluster.sim.machines()[node.slot()].core.as_deref().map(P::status)
    }
}
