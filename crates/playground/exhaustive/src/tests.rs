//! Checks the search's simplified model against the real simulator, and checks that renaming servers
//! preserves their behaviour.

use crate::bounds::{Bounds, Copies};
use crate::path;
use crate::server::Server;
use crate::steps::{Envelope, Kind, StepInput, Steps};
use protocol::{Digest, Message as _, NodeId, Protocol, TimerId};
use protocols::{AnyDisk, AnyNode};
use raft::Raft;
use rand_core::Rng;
use rand_pcg::Lcg64Xsh32;
use sim::{Addr, Body, Config};

/// The random choices of one run.
struct Random(Lcg64Xsh32);

impl Random {
    fn new(seed: u64, run: u64) -> Random {
        Random(Lcg64Xsh32::new(seed, run))
    }

    fn below(&mut self, end: usize) -> usize {
        self.0.next_u32() as usize % end
    }

    fn percent(&mut self, chance: usize) -> bool {
        self.below(100) < chance
    }
}

/// A random walk through the simplified model.
struct RandomWalk<P: Protocol> {
    steps: Steps<P>,
    servers: Vec<u32>,
    envelopes: Vec<u32>,
    commands: u8,
    route: Vec<u32>,
}

impl<P: Protocol> RandomWalk<P> {
    fn new(config: &Config, bounds: &Bounds) -> RandomWalk<P> {
        let mut steps = Steps::<P>::new(config.setup(), bounds);
        let servers = (1..=config.servers).map(|node| steps.boot(NodeId(node)).0).collect();
        RandomWalk { steps, servers, envelopes: Vec::new(), commands: 0, route: Vec::new() }
    }

    fn go(&mut self, random: &mut Random, bounds: &Bounds) {
        let slot = random.below(self.servers.len());
        let (slot, step_input) = match random.below(10) {
            0 if self.commands < bounds.commands => (slot, StepInput::Command(self.commands)),
            1 => (slot, StepInput::Timer(TimerId(u8::try_from(random.below(2)).expect("small")))),
            2 if random.percent(20) => (slot, StepInput::Crash),
            2 if P::SPEC.no_transfer.is_empty() && random.percent(30) => {
                let to = 1 + u8::try_from(random.below(self.servers.len())).expect("small");
                (slot, StepInput::Transfer(NodeId(to)))
            }
            _ if self.envelopes.is_empty() => return,
            _ => {
                let envelope = self.envelopes[random.below(self.envelopes.len())];
                (self.steps.envelope(envelope).to.slot(), StepInput::Envelope(envelope))
            }
        };
        let server = self.steps.server(self.servers[slot]);
        if matches!(step_input, StepInput::Timer(timer) if server.timers >> timer.0 & 1 == 0) {
            return;
        }
        let number = self.steps.number(self.servers[slot], step_input);
        let step = self.steps.step(number);
        if matches!(step.kind, Kind::Idle | Kind::Beyond) {
            return;
        }
        match step_input {
            StepInput::Command(_) => self.commands += 1,
            StepInput::Envelope(envelope) if bounds.copies == Copies::One => {
                let position = self
                    .envelopes
                    .iter()
                    .position(|other| *other == envelope)
                    .expect("the message is in flight");
                self.envelopes.remove(position);
            }
            _ => {}
        }
        self.servers[slot] = step.server;
        for envelope in self.steps.sent(step).to_vec() {
            if bounds.copies == Copies::One || !self.envelopes.contains(&envelope) {
                self.envelopes.push(envelope);
            }
        }
        self.route.push(number);
    }
}

/// A message between servers: its sender, recipient, kind and content hash.
type Sent = (Addr, Addr, u8, u64);

fn assert_model_matches_simulator<P: Protocol>(copies: Copies, any_disk: fn(P::Durable) -> AnyDisk) {
    let bounds = Bounds { terms: 4, commands: 3, copies, ..Bounds::default() };
    let config = Config { clients: bounds.commands, ..Config::of(P::SPEC) };
    for run in 0..60 {
        let mut random = Random::new(5, run);
        let mut model = RandomWalk::<P>::new(&config, &bounds);
        (0..120).for_each(|_| model.go(&mut random, &bounds));
        let cluster = path::play::<P, AnyNode>(&config, &model.steps, &model.route).cluster;
        for (machine, server) in cluster.sim().machines().iter().zip(&model.servers) {
            let server = model.steps.server(*server);
            let core = machine.core.as_deref().expect("it is up");
            assert_eq!(core.status(), server.core.status(), "run {run}, {}", server.id);
            assert_eq!(core.view(&machine.disk), server.core.view(&server.disk), "run {run}");
            assert_eq!(machine.disk, any_disk(server.disk.clone()), "run {run}, {}", server.id);
            let running = (0u32..).zip(&machine.timers).filter(|(_, timer)| timer.due_at.is_some());
            assert_eq!(running.fold(0, |set, (timer, _)| set | 1 << timer), server.timers, "run {run}");
        }
        let mut theirs: Vec<Sent> = Vec::new();
        for flight in cluster.sim().each_flight() {
            if let Body::Protocol(message) = &flight.body {
                theirs.push((
                    flight.from,
                    flight.to,
                    message.kind(),
                    cluster.message_key(flight.id).expect("it is in flight").content,
                ));
            }
        }
        let mine = model.envelopes.iter().map(|number| {
            let envelope = path::message_key(model.steps.envelope(*number));
            let kind = model.steps.envelope(*number).message.kind();
            (envelope.from, envelope.to, kind, envelope.content)
        });
        let mut mine: Vec<Sent> = mine.collect();
        theirs.sort_by_key(|sent| format!("{sent:?}"));
        mine.sort_by_key(|sent| format!("{sent:?}"));
        if copies == Copies::One {
            assert_eq!(mine, theirs, "run {run}: the same messages are in flight");
        } else {
            assert!(
                theirs.iter().all(|sent| mine.contains(sent)),
                "run {run}: no other message is in flight"
            );
        }
    }
}

#[test]
fn the_model_matches_the_simulator_without_duplication() {
    assert_model_matches_simulator::<Raft>(Copies::One, AnyDisk::Raft);
    assert_model_matches_simulator::<paxos::Paxos>(Copies::One, AnyDisk::Paxos);
}

#[test]
fn the_model_matches_the_simulator_with_duplication() {
    assert_model_matches_simulator::<Raft>(Copies::Many, AnyDisk::Raft);
    assert_model_matches_simulator::<paxos::multi::MultiPaxos>(Copies::Many, AnyDisk::MultiPaxos);
}

#[test]
fn a_renamed_server_behaves_the_same() {
    let bounds = Bounds { terms: 3, ..Bounds::default() };
    let config = Config { clients: 2, ..Config::of(Raft::SPEC) };
    let renaming = Raft::RENAMING.expect("Raft's servers are interchangeable");
    for run in 0..20 {
        let mut random = Random::new(6, run);
        let mut model = RandomWalk::<Raft>::new(&config, &bounds);
        (0..80).for_each(|_| model.go(&mut random, &bounds));
        for number in model.route.clone() {
            let step = model.steps.step(number);
            let (node, step_input) = model.steps.cause(number);
            let before = model.steps.before(number);
            for (position, names) in model.steps.names.clone().iter().enumerate() {
                let Server { id, core, disk, timers } = before.clone();
                assert_eq!(id, node);
                let core = (renaming.node)(&core, names);
                let disk = (renaming.disk)(&disk, names);
                let renamed = Server { id: names.node(id), core, disk, timers };
                let outcome = model.steps.outcome(&renamed, step_input, position);
                let expected = model.steps.server_sums(step.server)[position];
                assert_eq!(Digest::of(&outcome.server), expected, "run {run}, {step_input:?}");
                let from = renamed.id;
                let envelopes = outcome.sent.into_iter().map(|(to, message)| Envelope { from, to, message });
                let mut sent: Vec<u64> = envelopes.map(Digest::of).collect();
                let renamed = model
                    .steps
                    .sent(step)
                    .iter()
                    .map(|envelope| model.steps.envelope_sums(*envelope)[position]);
                let mut expected: Vec<u64> = renamed.collect();
                sent.sort_unstable();
                expected.sort_unstable();
                assert_eq!(sent, expected, "run {run}, {step_input:?}");
            }
        }
    }
}
