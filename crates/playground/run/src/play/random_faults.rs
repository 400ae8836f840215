//! Generates the random faults and client requests of a future, starting from a given cluster state.
//!
//! The result consists of ordinary scenario lines, so a future can be opened like any other run.

use crate::play::cluster::{Cluster, Server};
use protocol::{ClientId, Digest, NodeId, Op, Span, TimerId};
use scenario::Line;
use sim::{Action, Disk, Filter, Place, Target};

/// The kind of faults that a future contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultPattern {
    /// The leader crashes immediately and stays down.
    LeaderDies,
    /// The leader is immediately cut off from the other servers.
    LeaderCutOff,
    /// Servers crash and restart, and the network is partitioned and healed.
    Chaos,
}

/// The time by which all existing faults are repaired, in milliseconds.
const REPAIRED_BY: u64 = 500;
/// The time by which a server starts an election.
const ELECTION_BY: u64 = 300;
/// The times at which clients send requests.
const REQUEST_TIMES: [u64; 4] = [500, 900, 1_300, 1_700];
/// The length of a future.
const END: u64 = 2_500;
/// The latest start time for a random fault.
const FAULTS_START_BY: u64 = 1_200;
/// The number of random faults in a [`FaultPattern::Chaos`] future.
const RANDOM_FAULTS: usize = 3;

/// A seeded random number generator.
struct Rng {
    seed: u64,
    drawn: u64,
}

impl Rng {
    fn below(&mut self, end: u64) -> u64 {
        self.drawn += 1;
        let mut digest = Digest::from(self.seed);
        digest.word(self.drawn);
        digest.finish() % end.max(1)
    }

    fn pick<T: Copy>(&mut self, of: &[T]) -> Option<T> {
        of.get(usize::try_from(self.below(of.len() as u64)).ok()?).copied()
    }
}

/// An action and its time, in milliseconds from the start of the future.
type Act = (u64, Action);

/// Generates one future of a cluster, in which clients read and write `key`.
pub(crate) fn draw(fault_pattern: FaultPattern, cluster: &dyn Cluster, key: &str, seed: u64) -> Vec<Line> {
    let mut rng = Rng { seed, drawn: 0 };
    let leader = cluster.leader().filter(|_| fault_pattern != FaultPattern::Chaos);
    let dead = leader.filter(|_| fault_pattern == FaultPattern::LeaderDies);
    let others: Vec<NodeId> =
        cluster.servers().map(Server::id).filter(|node| Some(*node) != leader).collect();

    let mut acts = release_holds(cluster);
    acts.extend(dead.map(|node| (0, Action::Crash(Target::Node(node)))));
    for server in cluster.servers().filter(|server| Some(server.id()) != dead) {
        let node = Target::Node(server.id());
        if !server.is_up() {
            acts.push((rng.below(REPAIRED_BY), Action::Restart(node)));
        } else if server.is_paused() {
            acts.push((rng.below(REPAIRED_BY), Action::Resume(node)));
        }
    }

    match leader.filter(|_| fault_pattern == FaultPattern::LeaderCutOff) {
        Some(leader) => acts.push((0, cut_off(leader, &others))),
        None if cluster.cuts().is_empty() => {}
        None => acts.push((rng.below(REPAIRED_BY), Action::Heal)),
    }

    let timer = cluster.spec().timers.iter().position(|timer| timer.ring);
    let timer = timer.and_then(|place| u8::try_from(place).ok()).map(TimerId);
    if let (Some(node), Some(timer)) = (rng.pick(&others), timer) {
        acts.push((rng.below(ELECTION_BY), Action::Fire { node: Target::Node(node), timer }));
    }

    if fault_pattern == FaultPattern::Chaos {
        add_random_faults(&mut rng, &others, &mut acts);
    }

    let clients = u64::from(cluster.config().clients);
    for (n, at) in (10..).zip(REQUEST_TIMES).take(if clients > 0 { REQUEST_TIMES.len() } else { 0 }) {
        let client = ClientId(u8::try_from(1 + rng.below(clients)).unwrap_or(1));
        let key = key.into();
        let value = n.to_string().into();
        let op = if n % 2 == 0 { Op::Get { key } } else { Op::Set { key, value } };
        acts.push((at, Action::Submit { client, to: None, op }));
    }

    lines(acts)
}

/// Returns the actions that release all held timers, messages and disk writes.
fn release_holds(cluster: &dyn Cluster) -> Vec<Act> {
    let mut acts = Vec::new();
    acts.extend((!cluster.held_timers().is_empty()).then_some((0, Action::ReleaseTimers(None))));
    let messages = || (0, Action::ReleaseMessages(Filter::default()));
    acts.extend((!cluster.held_messages().is_empty()).then(messages));
    let waits = cluster.servers().filter(|server| server.disk_latency().waits());
    acts.extend(waits.map(|server| (0, Action::Disk { node: Target::Node(server.id()), takes: Disk::Sync })));
    acts
}

fn cut_off(node: NodeId, others: &[NodeId]) -> Action {
    let place = |node: &NodeId| Place::Server(Target::Node(*node));
    Action::Partition(vec![vec![place(&node)], others.iter().map(place).collect()])
}

fn add_random_faults(rng: &mut Rng, servers: &[NodeId], acts: &mut Vec<Act>) {
    for n in 0..RANDOM_FAULTS {
        let Some(node) = rng.pick(servers) else { return };
        let at = rng.below(FAULTS_START_BY);
        let length = rng.below(REPAIRED_BY);

        let others: Vec<NodeId> = servers.iter().copied().filter(|other| *other != node).collect();
        let (fault, end) = if n == 0 {
            (cut_off(node, &others), Action::Heal)
        } else {
            (Action::Crash(Target::Node(node)), Action::Restart(Target::Node(node)))
        };
        acts.extend([(at, fault), (at + length, end)]);
    }
}

/// Converts timed actions to scenario lines. An action that is impossible when its time comes is skipped.
fn lines(mut acts: Vec<Act>) -> Vec<Line> {
    // The sort is stable, so simultaneous actions keep their order.
    protocol::sort_by_key(&mut acts, |(at, _)| *at);

    let mut lines = Vec::with_capacity(2 * acts.len() + 1);
    let mut now = 0;
    for (at, action) in acts {
        if at > now {
            lines.push(Line::Run(Span::ms(at - now)));
            now = at;
        }
        lines.push(Line::Act { action, tolerant: true });
    }

    lines.push(Line::Run(Span::ms(END.saturating_sub(now))));
    lines
}
