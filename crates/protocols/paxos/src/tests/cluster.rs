//! A test cluster of Paxos servers, with helpers that run each phase of a ballot.

use crate::display::spec::RETRY;
use crate::{Message, Paxos, Value};
use driver::InFlight;
use protocol::{Input, Message as _, NodeId, Op, RuleId, Span};
use std::ops::{Deref, DerefMut};

pub(super) use driver::command;

pub(super) struct Cluster(driver::Cluster<Paxos>);

impl Deref for Cluster {
    type Target = driver::Cluster<Paxos>;
    fn deref(&self) -> &driver::Cluster<Paxos> {
        &self.0
    }
}

impl DerefMut for Cluster {
    fn deref_mut(&mut self) -> &mut driver::Cluster<Paxos> {
        &mut self.0
    }
}

impl Cluster {
    pub(super) fn new(servers: u8, options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
        Cluster(driver::Cluster::new(driver::config::<Paxos>(servers, options, off)))
    }

    /// Sends a server the command for `letter`.
    pub(super) fn ask(&mut self, node: u8, letter: char) {
        self.request(node, command(letter));
    }

    /// Runs phase 1 between a proposer and `acceptors`.
    pub(super) fn prepare(&mut self, proposer: u8, acceptors: &[u8]) {
        for acceptor in acceptors {
            self.deliver("Prepare", proposer, *acceptor);
            let _ = self.deliver("Promise", *acceptor, proposer) || self.deliver("Nack", *acceptor, proposer);
        }
    }

    /// Runs phase 2 between a proposer and `acceptors`.
    pub(super) fn accept(&mut self, proposer: u8, acceptors: &[u8]) {
        for acceptor in acceptors {
            self.deliver("Accept", proposer, *acceptor);
            let _ =
                self.deliver("Accepted", *acceptor, proposer) || self.deliver("Nack", *acceptor, proposer);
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

    /// Fires the retry timer. Returns false if it isn't running.
    pub(super) fn retry(&mut self, node: u8) -> bool {
        self.fire(node, RETRY)
    }

    /// Returns the length of the retry timer, if it is running.
    pub(super) fn retry_timeout(&self, node: u8) -> Option<Span> {
        self.timer(node, RETRY)
    }

    /// Returns the value that a server knows to be chosen.
    pub(super) fn decided(&self, node: u8) -> Option<char> {
        let decided = self.node(node).learner.decided.as_ref()?;
        letter(&decided.value)
    }

    /// Formats the messages in flight, like `1→2 Prepare 1.1`.
    pub(super) fn in_flight(&self) -> Vec<String> {
        let flights = self.network().into_iter();
        flights.map(|flight| format!("{}→{} {}", flight.from, flight.to, flight.message.label())).collect()
    }
}

/// Returns the letter that identifies a [`command`].
fn letter(value: &Value) -> Option<char> {
    match value.command()?.op() {
        Op::Set { value, .. } => value.chars().next(),
        _ => None,
    }
}
