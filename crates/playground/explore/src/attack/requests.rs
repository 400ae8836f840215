//! Simplifies how commands reach the servers in a failing run.
//!
//! A command often arrives by a detour of redirects, or in an order that the shrinker can't untangle by removing
//! moves. Here each request that was delivered becomes a new client's direct request, if the run still fails.

use crate::cluster::Cluster;
use crate::moves::{self, MessageKey, Move};
use crate::replay::{FailingSchedule, replay};
use protocol::{ClientId, Protocol};
use sim::{Addr, Body, Kind};

const MAX_CLIENTS: u8 = 12;

/// Returns the run with direct requests, if that is shorter and violates the same invariant.
pub(super) fn with_direct_requests<P: Protocol>(
    run: &FailingSchedule,
    invariant: &str,
) -> Option<FailingSchedule> {
    let mut cluster = Cluster::<P>::new(&run.setting, false);
    let mut direct = Vec::new();
    let mut clients = 0;

    for step in &run.moves {
        let sent = cluster.sim.sent();
        let id = step.message_key().and_then(|key| moves::find(&cluster.sim, key));
        let request = cluster.sim.each_flight().find(|flight| Some(flight.id) == id).and_then(|flight| {
            let (Body::Request(command), Addr::Server(node)) = (&flight.body, flight.to) else { return None };
            Some((node, command.op().clone()))
        });

        cluster.make(step);
        let is_redirected = cluster.sim.each_flight().any(|flight| {
            flight.id >= sent
                && matches!(&flight.body, Body::Reply { answer: protocol::Answer::NotLeader { .. }, .. })
        });

        match (step, request) {
            (Move::Deliver(_), Some((node, op))) if !is_redirected => {
                clients += 1;
                let from = Addr::Client(ClientId(clients));
                let to = Addr::Server(node);
                direct.push(Move::Submit(ClientId(clients), node, op));
                direct.push(Move::Deliver(MessageKey { kind: Kind::Request, from, to, content: 0 }));
            }
            (Move::Submit(..), _) => {}
            _ if step.message_key().is_some_and(|key| !matches!(key.kind, Kind::Protocol(_))) => {}
            _ => direct.push(step.clone()),
        }

        if clients > MAX_CLIENTS {
            return None;
        }
    }

    let mut setting = run.setting.clone();
    setting.config.clients = clients.max(1);
    replay::<P>(&setting, &direct, invariant).1.filter(|shorter| shorter.moves.len() < run.moves.len())
}
