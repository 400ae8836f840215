//! A test cluster of ZAB servers whose channels are opened and closed manually.

use crate::{Message, Packet, Zab};
use driver::InFlight;
use protocol::{Input, Message as _, NodeId, Protocol, RuleId};
use std::ops::{Deref, DerefMut};

pub(super) use driver::command;

pub(super) struct Cluster(driver::Cluster<Zab>);

impl Deref for Cluster {
    type Target = driver::Cluster<Zab>;
    fn deref(&self) -> &driver::Cluster<Zab> {
        &self.0
    }
}

impl DerefMut for Cluster {
    fn deref_mut(&mut self) -> &mut driver::Cluster<Zab> {
        &mut self.0
    }
}

impl Cluster {
    /// Creates a cluster with every server running and all channels closed.
    pub(super) fn new(servers: u8, options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
        Cluster(driver::Cluster::new(driver::config::<Zab>(servers, options, off)))
    }

    /// Connects the `joined` servers and runs all phases, so that the last of them leads.
    pub(super) fn led_by_last(options: &[(&str, i64)], off: &[RuleId], joined: &[u8]) -> Cluster {
        let mut cluster = Cluster::new(3, options, off);
        cluster.join(joined);
        cluster.elect();
        cluster
    }

    /// Opens the channels between these servers.
    pub(super) fn join(&mut self, nodes: &[u8]) {
        for (index, a) in nodes.iter().enumerate() {
            for b in &nodes[index + 1..] {
                self.restore_link(*a, *b);
            }
        }
    }

    /// Delivers the oldest message on a link and returns its label, or an empty string if there is none.
    pub(super) fn deliver(&mut self, from: u8, to: u8) -> String {
        let flight = self.network().into_iter().find(|flight| (flight.from, flight.to) == (from, to));
        flight.map_or_default(|flight| {
            self.arrive(&flight);
            flight.message.label()
        })
    }

    /// Delivers messages, oldest first, until one of this kind is next. Returns it without delivering it.
    pub(super) fn deliver_until(&mut self, kind: &str) -> InFlight<Message> {
        for _ in 0..1_000 {
            let flight = self.oldest().unwrap_or_else(|| panic!("no {kind} was sent"));
            if flight.kind == kind {
                return flight;
            }
            self.arrive(&flight);
        }
        panic!("the messages never stop");
    }

    /// Delivers a copy of a message, as a network that duplicates it would.
    pub(super) fn deliver_copy(&mut self, flight: &InFlight<Message>) {
        self.step(flight.to, Input::Message { from: NodeId(flight.from), message: flight.message.clone() });
    }

    /// Hands a server a packet as if `from` had sent it on their current connection.
    pub(super) fn inject(&mut self, from: u8, to: u8, packet: Packet) {
        let message = self.node(from).message_to(NodeId(to), packet);
        self.step(to, Input::Message { from: NodeId(from), message });
    }

    /// Sends a server the command for each letter, and delivers all messages after each one.
    pub(super) fn write(&mut self, node: u8, letters: &str) {
        for letter in letters.chars() {
            self.request(node, command(letter));
            self.deliver_all();
        }
    }

    /// Delivers all messages, ends any elections that can end, and delivers all messages again.
    pub(super) fn elect(&mut self) {
        self.deliver_all();
        for node in self.servers() {
            self.fire(node, "finalize");
        }
        self.deliver_all();
    }

    /// Fires a timer. Returns false if it isn't running.
    pub(super) fn fire(&mut self, node: u8, key: &str) -> bool {
        self.0.fire(node, Zab::SPEC.timer_named(key).expect("a known timer"))
    }
}
