//! This project's Raft as a stateright model, with the same moves and bounds as our exhaustive search. A state
//! is a few small numbers, so that stateright can clone and hash it cheaply.

use crate::steps::{Move, Server, Step, Steps};
use exhaustive::Bounds;
use protocol::{NodeId, Protocol, Setup, TimerId};
use raft::Raft;
use smallvec::SmallVec;
use stateright::{Checker, Model, Property};
use std::sync::{Mutex, MutexGuard};

#[derive(Clone, Debug, PartialEq, Hash)]
struct State {
    servers: [u16; 3],
    /// The messages in flight, in ascending order.
    envelopes: SmallVec<u16, 16>,
    commands: u8,
    crashes: u8,
}

struct Cluster {
    bounds: Bounds,
    steps: Mutex<Steps>,
}

impl Cluster {
    fn steps(&self) -> MutexGuard<'_, Steps> {
        self.steps.lock().expect("the checker hasn't panicked")
    }

    /// Returns true if `holds` is true of every pair of servers.
    fn all_pairs(&self, state: &State, holds: fn(&Server, &Server) -> bool) -> bool {
        let steps = self.steps();
        let [one, two, three] = state.servers.map(|server| steps.servers.get(server));
        holds(one, two) && holds(one, three) && holds(two, three)
    }
}

impl Model for Cluster {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        let servers = [1, 2, 3].map(|id| self.steps().first(NodeId(id)));
        vec![State { servers, envelopes: SmallVec::new(), commands: 0, crashes: 0 }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Step>) {
        let mut steps = self.steps();

        // Identical copies of a message have the same effect, so only try one.
        for copies in state.envelopes.chunk_by(u16::eq) {
            let to = steps.envelopes.get(copies[0]).to;
            actions.extend(steps.step(state.servers[to.slot()], Move::Deliver(copies[0])));
        }

        for server in state.servers {
            let timers = steps.servers.get(server).timers;
            for timer in (0..2).filter(|timer| timers >> timer & 1 == 1) {
                actions.extend(steps.step(server, Move::Fire(TimerId(timer))));
            }
            if state.commands < self.bounds.commands {
                actions.extend(steps.step(server, Move::Submit(state.commands)));
            }
            if state.crashes < self.bounds.crashes {
                actions.extend(steps.step(server, Move::Crash));
            }
        }
    }

    fn next_state(&self, last: &State, step: Step) -> Option<State> {
        let mut state = State { envelopes: SmallVec::from(&last.envelopes[..]), ..*last };
        state.servers[step.node.slot()] = step.server;
        match step.cause {
            Move::Deliver(envelope) => {
                state.envelopes.remove(last.envelopes.partition_point(|other| *other < envelope));
            }
            Move::Submit(_) => state.commands += 1,
            Move::Crash => state.crashes += 1,
            Move::Fire(_) => {}
        }

        for envelope in step.sent {
            let position = state.envelopes.partition_point(|other| *other < envelope);
            state.envelopes.insert(position, envelope);
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Cluster>> {
        vec![
            Property::always("at most one leader per term", |cluster: &Cluster, state| {
                cluster.all_pairs(state, |one, other| {
                    let leads = |server: &Server| server.core.status().leader == Some(server.id);
                    !(leads(one) && leads(other) && one.core.status().term == other.core.status().term)
                })
            }),
            Property::always("servers apply the same entries", |cluster: &Cluster, state| {
                cluster.all_pairs(state, |one, other| {
                    let index = one.core.status().applied.min(other.core.status().applied);
                    one.core.prefix_hash(index) == other.core.prefix_hash(index)
                })
            }),
        ]
    }
}

/// Searches three servers with stateright, and returns the number of distinct states.
///
/// The search is breadth-first on one thread. With a limit on moves, any other order can miss states, because
/// it may first reach their predecessors by a longer path.
pub fn search(bounds: Bounds) -> u64 {
    let cluster = Cluster { bounds, steps: Mutex::new(Steps::new(Setup::of(3, Raft::SPEC), bounds)) };
    // stateright counts the initial state as depth 1.
    let depth = bounds.depth.expect("the moves are limited") as usize + 1;

    let checker = cluster.checker().threads(1).target_max_depth(depth).spawn_bfs().join();
    checker.assert_properties();
    checker.unique_state_count() as u64
}
