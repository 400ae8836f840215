//! Wraps this project's Raft as a stateright model. It uses the same servers, bounds and network model as our
//! exhaustive search, so that both visit the same states.

use protocol::{
    Command, Digest, Durable as _, Effects, Input, NodeId, Output, Protocol, Setup, Time, TimerId, WriteId,
};
use raft::{Durable, Message, Raft};
use stateright::{Checker, Model, Property};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The bounds shared by both searches.
#[derive(Clone, Copy)]
pub struct Bounds {
    pub servers: u8,
    pub terms: u32,
    pub commands: u8,
    pub crashes: u8,
    pub moves: u32,
}

#[derive(Clone, Debug, Hash)]
struct Server {
    id: NodeId,
    core: Raft,
    disk: Durable,
    timers: u32,
}

/// An in-flight message, with a hash of its contents that serves as the sort key.
#[derive(Clone, Debug)]
struct Envelope {
    key: u64,
    from: NodeId,
    to: NodeId,
    message: Arc<Message>,
}

impl Hash for Envelope {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.key);
    }
}

#[derive(Clone, Debug, Hash)]
pub struct State {
    servers: Vec<Arc<Server>>,
    envelopes: Vec<Envelope>,
    commands: u8,
    crashes: u8,
}

impl PartialEq for State {
    fn eq(&self, other: &State) -> bool {
        Digest::of(self) == Digest::of(other)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Delivers the message at this index.
    Deliver(usize),
    Fire(usize, TimerId),
    Ask(usize),
    Crash(usize),
}

struct Cluster {
    setup: Setup,
    bounds: Bounds,
    asked: Vec<Command>,
}

impl Cluster {
    /// Passes an input to a server and carries out the resulting effects.
    fn give(&self, server: &Server, input: Input<Message>) -> (Server, Vec<Envelope>) {
        let mut server = server.clone();
        if let Input::Timer(timer) = input {
            server.timers &= !(1 << timer.0);
        }
        let mut sent = Vec::new();
        let mut last = WriteId(0);
        let mut next = Some(input);
        while let Some(input) = next.take() {
            let mut outputs = Vec::new();
            let mut quiet = ();
            let mut fx = Effects::new(server.id, self.setup.off, &mut outputs, &mut last, &mut quiet);
            server.core.step(Time(0), input, &mut fx);
            next = carry_out(&mut server, outputs, &mut sent).then_some(Input::Persisted(last));
        }
        (server, sent)
    }

    fn boot(&self, id: NodeId, disk: Durable) -> (Server, Vec<Envelope>) {
        let mut outputs = Vec::new();
        let mut last = WriteId(0);
        let mut quiet = ();
        let mut fx: Effects<Raft> = Effects::new(id, self.setup.off, &mut outputs, &mut last, &mut quiet);
        let core = Raft::start(id, &self.setup, &disk, Time(0), &mut fx);
        let mut server = Server { id, core, disk, timers: 0 };
        let mut sent = Vec::new();
        carry_out(&mut server, outputs, &mut sent);
        (server, sent)
    }

    fn input(&self, state: &mut State, action: &Action) -> (usize, Option<Input<Message>>) {
        match action {
            Action::Deliver(position) => {
                let envelope = state.envelopes.remove(*position);
                let message = Message::clone(&envelope.message);
                (envelope.to.slot(), Some(Input::Message { from: envelope.from, message }))
            }
            Action::Fire(slot, timer) => (*slot, Some(Input::Timer(*timer))),
            Action::Ask(slot) => {
                state.commands += 1;
                (*slot, Some(Input::Request(self.asked[usize::from(state.commands) - 1].clone())))
            }
            Action::Crash(slot) => {
                state.crashes += 1;
                (*slot, None)
            }
        }
    }
}

fn carry_out(
    server: &mut Server,
    outputs: Vec<Output<Message, <Durable as protocol::Durable>::Delta>>,
    sent: &mut Vec<Envelope>,
) -> bool {
    let mut wrote = false;
    for output in outputs {
        match output {
            Output::Persist { delta, .. } => {
                server.disk.write(delta);
                wrote = true;
            }
            Output::Send { to, message, .. } => {
                let from = server.id;
                let message = Arc::new(message);
                sent.push(Envelope { key: Digest::of((from, to, &message)), from, to, message });
            }
            Output::SetTimer { timer, .. } => server.timers |= 1 << timer.0,
            Output::CancelTimer(timer) => server.timers &= !(1 << timer.0),
            Output::Answer { .. } => {}
        }
    }
    wrote
}

impl Model for Cluster {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let boot = |id: &NodeId| Arc::new(self.boot(*id, Durable::default()).0);
        let servers = self.setup.servers.iter().map(boot).collect();
        vec![State { servers, envelopes: Vec::new(), commands: 0, crashes: 0 }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let alike = |position: usize| {
            position > 0 && state.envelopes[position - 1].key == state.envelopes[position].key
        };
        actions.extend((0..state.envelopes.len()).filter(|position| !alike(*position)).map(Action::Deliver));
        for (slot, server) in state.servers.iter().enumerate() {
            let running = (0..2).filter(|timer| server.timers >> timer & 1 == 1);
            actions.extend(running.map(|timer| Action::Fire(slot, TimerId(timer))));
            if state.commands < self.bounds.commands {
                actions.push(Action::Ask(slot));
            }
            if state.crashes < self.bounds.crashes {
                actions.push(Action::Crash(slot));
            }
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        let (slot, input) = self.input(&mut state, &action);
        let before = &last.servers[slot];
        let (server, sent) = match input {
            Some(input) => self.give(before, input),
            None => self.boot(before.id, before.disk.clone()),
        };
        let within = server.core.status().term.number <= self.bounds.terms;
        // Ignore steps that change nothing, as stateright's own network models do.
        let idle = sent.is_empty() && Digest::of(&server) == Digest::of(before.as_ref());
        if !within || idle {
            return None;
        }
        state.servers[slot] = Arc::new(server);
        for envelope in sent {
            let position = state.envelopes.partition_point(|other| other.key < envelope.key);
            state.envelopes.insert(position, envelope);
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Cluster>> {
        vec![
            Property::always("at most one leader per term", |_, state: &State| {
                let leads = |server: &Server| server.core.status().leader == Some(server.id);
                let leaders: Vec<_> = state.servers.iter().filter(|server| leads(server)).collect();
                let term = |server: &Server| server.core.status().term;
                leaders
                    .iter()
                    .enumerate()
                    .all(|(position, one)| leaders[..position].iter().all(|other| term(one) != term(other)))
            }),
            Property::always("servers apply the same entries", |_, state: &State| {
                let applied = |server: &Server| server.core.status().applied;
                state.servers.iter().enumerate().all(|(position, one)| {
                    state.servers[..position].iter().all(|other| {
                        let index = applied(one).min(applied(other));
                        one.core.prefix_hash(index) == other.core.prefix_hash(index)
                    })
                })
            }),
        ]
    }
}

/// Returns the number of distinct states that stateright finds.
pub fn theirs(bounds: Bounds) -> u64 {
    let asked = exhaustive::Bounds { commands: bounds.commands, ..exhaustive::Bounds::default() }.commands();
    let cluster = Cluster { setup: Setup::of(bounds.servers, Raft::SPEC), bounds, asked };
    // stateright counts the initial state as depth 1.
    let depth = usize::try_from(bounds.moves).expect("the depth fits in usize") + 1;
    let checker = cluster.checker().threads(1).target_max_depth(depth).spawn_bfs().join();
    checker.assert_properties();
    checker.unique_state_count() as u64
}

/// Returns the number of distinct states that our search finds. `checker_states` includes the checker's
/// memory in each state, and `symmetry` merges states that differ only in the servers' names.
pub fn ours(bounds: Bounds, checker_states: bool, symmetry: bool) -> u64 {
    let mut config = sim::Config::of(Raft::SPEC);
    config.servers = bounds.servers;
    let spec = explore::SearchSpec {
        off: protocol::RuleSet::default(),
        config: Some(config),
        seed: 1,
        runs: 0..1,
        promise: None,
    };
    let limits = exhaustive::Bounds {
        terms: bounds.terms,
        commands: bounds.commands,
        crashes: bounds.crashes,
        ticks: None,
        copies: exhaustive::Copies::One,
        depth: Some(bounds.moves),
        checker_states,
        symmetry,
        ..exhaustive::Bounds::default()
    };
    let mut search = exhaustive::ExhaustiveSearch::<Raft>::new(&spec, &limits).expect("Raft has no channels");
    while search.advance(1 << 20) {}
    let extent = search.extent();
    assert_eq!(extent.verdict, exhaustive::Verdict::DepthReached);
    extent.states
}
