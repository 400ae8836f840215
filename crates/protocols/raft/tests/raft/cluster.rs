//! A test cluster of Raft servers, with helpers for common sequences such as electing a leader.

use driver::config;
use protocol::{
    Cell, ClientId, Command, Index, Input, MemberChange, NodeId, NodeSet, Op, Preset, Protocol, RoleKind,
    RuleId, Span, TimerId, WriteId,
};
use raft::{Message, Raft};
use std::ops::{Deref, DerefMut};

pub(crate) const ELECTION: TimerId = TimerId(0);
pub(crate) const HEARTBEAT: TimerId = TimerId(1);

pub(crate) struct Cluster {
    cluster: driver::Cluster<Raft>,
    commands: u32,
}

impl Deref for Cluster {
    type Target = driver::Cluster<Raft>;
    fn deref(&self) -> &driver::Cluster<Raft> {
        &self.cluster
    }
}

impl DerefMut for Cluster {
    fn deref_mut(&mut self) -> &mut driver::Cluster<Raft> {
        &mut self.cluster
    }
}

/// Derives a command from its position and term, so that preset logs satisfy Log Matching.
fn op(position: usize, term: u32) -> Op {
    Op::Set { key: "k".into(), value: format!("{term}.{position}").into() }
}

impl Cluster {
    /// Creates a cluster with the given options and with the rules in `off` disabled. No-ops are off by
    /// default, as in the paper's figures.
    pub(crate) fn new(servers: u8, options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
        Cluster::begin(servers, options, off, &[], vec![])
    }

    /// Creates a cluster whose servers boot from the given disks: a term, a vote and the terms of the log
    /// entries.
    pub(crate) fn preset(
        disks: &[(u32, Option<u8>, &[u32])],
        options: &[(&str, i64)],
        off: &[RuleId],
    ) -> Cluster {
        let preset = |(node, (term, vote, log)): (u8, &(u32, Option<u8>, &[u32]))| {
            let log =
                log.iter().enumerate().map(|(position, term)| (*term, Some(op(position, *term)))).collect();
            Preset { node: NodeId(node), term: *term, vote: vote.map(NodeId), log }
        };
        Cluster::begin(disks.len() as u8, options, off, &[], (1..).zip(disks).map(preset).collect())
    }

    /// Creates a cluster in which only some of the servers start as members.
    pub(crate) fn with_members(
        servers: u8,
        members: &[u8],
        options: &[(&str, i64)],
        off: &[RuleId],
    ) -> Cluster {
        Cluster::begin(servers, options, off, members, vec![])
    }

    fn begin(
        servers: u8,
        options: &[(&str, i64)],
        off: &[RuleId],
        members: &[u8],
        presets: Vec<Preset>,
    ) -> Cluster {
        let mut config = config::<Raft>(servers, &[&[("no-op", 0)], options].concat(), off);
        (config.members, config.presets) = (nodes(members), presets);
        let mut cluster = Cluster { cluster: driver::Cluster::new(config), commands: 0 };
        // Let time pass, so that no server has heard from a leader recently.
        cluster.wait(Span::ms(10_000));
        cluster
    }

    // Inspecting one server.

    /// Returns the server's whole log.
    pub(crate) fn cells(&self, n: u8) -> Vec<Cell> {
        self.node(n).cells(self.disk(n), 1, Index::MAX)
    }

    pub(crate) fn term(&self, n: u8) -> u32 {
        self.node(n).status().term.number
    }

    pub(crate) fn commit(&self, n: u8) -> u64 {
        self.node(n).status().commit
    }

    /// Returns the server's view of the membership.
    pub(crate) fn members(&self, n: u8) -> String {
        self.node(n).members().expect("Raft supports membership changes").to_string()
    }

    pub(crate) fn voted_for(&self, n: u8) -> Option<u8> {
        self.node(n).durable().voted_for.map(|node| node.0)
    }

    /// Returns the term of each entry in the server's log.
    pub(crate) fn terms(&self, n: u8) -> Vec<u32> {
        self.node(n).durable().log.iter().map(|(_, entry)| entry.term.number).collect()
    }

    /// Returns the label of each cell in the server's log.
    pub(crate) fn texts(&self, n: u8) -> Vec<String> {
        self.cells(n).into_iter().map(|cell| cell.text).collect()
    }

    /// Returns a value that the leader tracks for server `n`, such as `match_index`.
    pub(crate) fn peer(&self, leader: u8, n: u8, key: &str) -> u64 {
        let view = self.view(leader);
        let peer =
            view.peers.iter().find(|peer| peer.node.0 == n).expect("a leader tracks every other server");
        peer.facts.iter().find(|(name, _)| *name == key).unwrap().1.parse().unwrap()
    }

    /// Returns the most recent sentence that a rule produced on a server.
    pub(crate) fn sentence(&self, n: u8, rule: RuleId) -> String {
        self.sentences(n, rule).pop().unwrap_or_default()
    }

    pub(crate) fn assert_invariants_hold(&self) {
        assert_eq!(self.violated_invariants(), [""; 0]);
    }

    // Driving the cluster.

    pub(crate) fn timeout(&mut self, n: u8) {
        self.step(n, Input::Timer(ELECTION));
    }

    pub(crate) fn heartbeat(&mut self, n: u8) {
        self.step(n, Input::Timer(HEARTBEAT));
    }

    /// Asks server `n` to add a server.
    pub(crate) fn add(&mut self, n: u8, joins: u8) {
        self.step(n, Input::ChangeMembers(MemberChange::Add(NodeId(joins))));
    }

    /// Asks server `n` to remove a server.
    pub(crate) fn remove(&mut self, n: u8, leaves: u8) {
        self.step(n, Input::ChangeMembers(MemberChange::Remove(NodeId(leaves))));
    }

    /// Sends server `n` the command `set x=value`.
    pub(crate) fn write(&mut self, n: u8, value: &str) {
        self.ask(n, Op::Set { key: "x".into(), value: value.into() });
    }

    /// Sends server `n` a command with a new sequence number.
    pub(crate) fn ask(&mut self, n: u8, op: Op) {
        self.commands += 1;
        self.request(n, self.commands, op);
    }

    pub(crate) fn request(&mut self, n: u8, seq: u32, op: Op) {
        self.cluster.request(n, Command::new(ClientId(1), seq, op));
    }

    /// Delivers a hand-made message.
    pub(crate) fn receive(&mut self, from: u8, to: u8, message: Message) {
        self.step(to, Input::Message { from: NodeId(from), message });
    }

    /// Delivers the oldest message of this kind between two servers.
    pub(crate) fn deliver(&mut self, kind: &str, from: u8, to: u8) {
        assert!(self.cluster.deliver(kind, from, to), "no {kind} n{from}->n{to} in {:?}", self.network());
    }

    /// Delivers the oldest request of this kind between two servers and then its reply, and returns the reply.
    pub(crate) fn exchange(&mut self, kind: &str, from: u8, to: u8) -> Message {
        self.deliver(kind, from, to);
        let reply = self.last_sent();
        self.arrive(&reply);
        reply.message
    }

    /// Tells server `n` that its first `count` writes have finished, while any later ones are still pending.
    pub(crate) fn finish_writes(&mut self, n: u8, count: u32) {
        self.step(n, Input::Persisted(WriteId(count)));
    }

    /// Times out server `n` until it is a candidate in `term`, and exchanges votes with `voters`. All other
    /// messages are lost.
    pub(crate) fn campaign(&mut self, n: u8, voters: &[u8], term: u32) {
        let role = Raft::SPEC.roles[usize::from(self.node(n).status().role)];
        assert_ne!(role.kind, RoleKind::Leading, "a leader doesn't start elections");

        while self.term(n) < term {
            self.lose_all();
            self.timeout(n);
        }
        assert_eq!(self.term(n), term);
        for voter in voters {
            self.deliver("RequestVote", n, *voter);
        }
        for voter in voters {
            self.cluster.deliver("RequestVoteReply", *voter, n);
        }
        self.lose_all();
    }

    /// Runs [`Cluster::campaign`] and asserts that the candidate wins.
    pub(crate) fn elect(&mut self, n: u8, voters: &[u8], term: u32) {
        self.campaign(n, voters, term);
        assert_eq!((self.role(n), self.term(n)), ("Leader", term));
    }

    /// Brings one follower's log up to date with the leader's. All other messages are lost.
    pub(crate) fn replicate(&mut self, leader: u8, follower: u8) {
        self.lose_all();
        self.heartbeat(leader);
        self.deliver_among(&[leader, follower]);
        self.lose_all();
    }
}

fn nodes(numbers: &[u8]) -> NodeSet {
    NodeSet::of(numbers.iter().copied().map(NodeId))
}
