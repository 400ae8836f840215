//! A server's internal state for the inspector, with the values that have just changed.

use crate::display::draw::ServerFacts;
use crate::explain::rules::shown_from;
use crate::play::cluster::Cluster;
use crate::play::recorder::RecordTo;
use crate::play::session::RunSession;
use protocol::{FactView, NodeId, NodeView, PeerView, Time};
use serde::Serialize;

/// A server's internal state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Inside {
    /// The server's name.
    pub name: String,
    /// The server's state variables.
    pub facts: Vec<FactInside>,
    /// What the server has recorded about each of its peers.
    pub peers: Vec<PeerInside>,
    /// How far the server's clock is ahead of simulation time, in microseconds. Negative if it is behind.
    pub ahead: i64,
}

/// One of a server's state variables.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct FactInside {
    /// The variable and its current value.
    #[serde(flatten)]
    pub fact: FactView,
    /// The value before the current moment, if it has changed.
    pub was: Option<String>,
    /// True if the value reached the disk during the current moment.
    pub synced: bool,
    /// True for the few variables that sum up a server's state.
    pub is_main: bool,
}

/// What a server has recorded about a peer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PeerInside {
    /// The peer.
    pub node: NodeId,
    /// Each variable's name, its value, and its previous value if the current moment changed it.
    pub facts: Vec<(&'static str, String, Option<String>)>,
}

/// Returns a server's internal state at the cursor, compared with its state before the current moment.
pub(crate) fn inside(session: &RunSession, node: NodeId) -> Option<Inside> {
    let now = inspect(session.cluster(), node)?;
    let before = inspect(&*session.replay_to(shown_from(session)).cluster, node)?;

    let facts = now.view.facts.into_iter().filter(|fact| now.up || fact.durable);
    let facts = facts.map(|fact| {
        let old = before.view.facts.iter().find(|old| old.key == fact.key);
        FactInside {
            was: old.filter(|old| old.value != fact.value).map(|old| old.value.clone()),
            synced: fact.durable && old.is_some_and(|old| !old.durable),
            is_main: session.spec().notation.main.contains(&fact.key),
            fact,
        }
    });

    let peers = now.view.peers.into_iter().filter(|_| now.up);
    Some(Inside {
        name: node.to_string(),
        facts: facts.collect(),
        peers: peers.map(|peer| compared(peer, &before.view.peers)).collect(),
        ahead: now.ahead,
    })
}

/// A server's state at one point in the run.
struct Inspection {
    view: NodeView,
    up: bool,
    ahead: i64,
}

fn inspect(cluster: &dyn Cluster, node: NodeId) -> Option<Inspection> {
    let server = cluster.server(node)?;
    let view = ServerFacts::new(cluster, server).view?;
    Some(Inspection { view, up: server.is_up(), ahead: server.ahead_at(cluster.now()) })
}

fn compared(peer: PeerView, before: &[PeerView]) -> PeerInside {
    let old = before.iter().find(|old| old.node == peer.node);
    let facts = peer.facts.into_iter().map(|(name, value)| {
        let was = old.and_then(|old| old.facts.iter().find(|(key, _)| *key == name));
        let was = was.filter(|(_, was)| *was != value).map(|(_, was)| was.clone());
        (name, value, was)
    });
    PeerInside { node: peer.node, facts: facts.collect() }
}

/// A request that an event made to a user's program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ProgramCall {
    /// The position after the event.
    pub position: u32,
    /// The event's time, in microseconds.
    pub at: u64,
    /// The server that ran the program. A liar's second copy has its own name here.
    pub server: String,
    /// The request, in the interpreter's format.
    pub request: String,
}

/// Returns the requests that the computed events between two positions made to a user's program.
pub(crate) fn program_calls(session: &RunSession, from: u32, to: u32) -> Vec<ProgramCall> {
    let to = to.min(session.head.cluster.position());
    let mut replay = session.replay_to(from.min(to));
    let mut last_calls: Vec<_> = replay.cluster.servers().map(|server| server.last_call()).collect();

    let mut calls = Vec::new();
    while replay.cluster.position() < to {
        replay.advance(&session.scenario, Time(u64::MAX), usize::MAX, RecordTo::Nowhere);
        let position = replay.cluster.position();
        let Time(at) = replay.cluster.now();

        for (server, last_call) in replay.cluster.servers().zip(&mut last_calls) {
            let call = server.last_call();
            if call != *last_call
                && let Some((_, request)) = &call
            {
                let server = server.id().to_string();
                calls.push(ProgramCall { position, at, server, request: request.clone() });
            }
            *last_call = call;
        }
    }
    calls
}
