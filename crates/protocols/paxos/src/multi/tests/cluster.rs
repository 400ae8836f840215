//! A test cluster of Multi-Paxos servers, with helpers for common message exchanges.

use crate::multi::display::spec::{ELECTION, HEARTBEAT, LEADER};
use crate::multi::{Message, MultiPaxos};
use driver::InFlight;
use protocol::{Cell, Input, NodeId, Protocol, RuleId};
use std::ops::{Deref, DerefMut};

pub(super) use driver::command;

pub(super) struct Cluster(driver::Cluster<MultiPaxos>);

impl Deref for Cluster {
    type Target = driver::Cluster<MultiPaxos>;
    fn deref(&self) -> &driver::Cluster<MultiPaxos> {
        &self.0
    }
}

impl DerefMut for Cluster {
    fn deref_mut(&mut self) -> &mut driver::Cluster<MultiPaxos> {
        &mut self.0
    }
}

impl Cluster {
    pub(super) fn new(servers: u8, options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
        Cluster(driver::Cluster::new(driver::config::<MultiPaxos>(servers, options, off)))
    }

    /// Sends a server the command for `letter`.
    pub(super) fn ask(&mut self, node: u8, letter: char) {
        self.request(node, command(letter));
    }

    /// Makes a server the leader, using promises from `acceptors`.
    pub(super) fn lead(&mut self, leader: u8, acceptors: &[u8]) {
        self.fire(leader, ELECTION);
        for acceptor in acceptors {
            self.deliver("Prepare", leader, *acceptor);
            self.deliver("Promise", *acceptor, leader);
        }
    }

    /// Runs phase 2 of the leader's oldest proposal with `acceptors`.
    pub(super) fn accept(&mut self, leader: u8, acceptors: &[u8]) {
        for acceptor in acceptors {
            self.deliver("Accept", leader, *acceptor);
            self.deliver("Accepted", *acceptor, leader);
        }
    }

    /// Delivers the oldest message of a kind between two servers, and returns it for [`Cluster::deliver_copy`].
    pub(super) fn deliver_original(&mut self, kind: &str, from: u8, to: u8) -> InFlight<Message> {
        let flight = self.network().into_iter().find(|flight| flight.is(kind, from, to));
        let flight = flight.unwrap_or_else(|| panic!("no {kind} is in flight from n{from} to n{to}"));
        self.arrive(&flight);
        flight
    }

    /// Delivers a copy of a message, as a network that duplicates it would.
    pub(super) fn deliver_copy(&mut self, flight: &InFlight<Message>) {
        self.step(flight.to, Input::Message { from: NodeId(flight.from), message: flight.message.clone() });
    }

    pub(super) fn heartbeat(&mut self, node: u8) -> bool {
        self.fire(node, HEARTBEAT)
    }

    pub(super) fn leads(&self, node: u8) -> bool {
        self.node(node).status().role == LEADER
    }

    /// Formats a server's slots like `2: no-op in 1.3`, with a star on those it knows to be decided.
    pub(super) fn slots(&self, node: u8) -> Vec<String> {
        let cells = self.node(node).cells(self.disk(node), 1, 99);
        let text = |cell: &Cell| {
            let star = if cell.committed { "*" } else { "" };
            format!("{}: {} in {}{star}", cell.index, cell.text, cell.term)
        };
        cells.iter().map(text).collect()
    }
}
