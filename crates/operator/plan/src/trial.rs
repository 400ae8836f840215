//! Single simulated runs: a leader crash, a leader stall, or a series of writes.

use crate::plan::Plan;
use crate::systems::{Setting, Timers};
use protocol::{ClientId, Digest, NodeId, Op, Protocol, Span, Time};
use sim::{Action, Addr, Config, Disk, Link, Sim, Target};

/// How long a client waits for a write to be acknowledged.
pub(crate) const WRITE_TIMEOUT: Span = Span::ms(50_000);
/// The number of writes whose median is reported.
const WRITES: usize = 15;
/// The timeout for measuring writes, in seconds. It's long enough that no election interferes.
const STABLE_TIMEOUT: u32 = 10;
/// The round trip between a client and the server next to it.
const SAME_RACK: Span = Span(300);
/// A link's latency varies by this percentage, plus [`MIN_JITTER`].
const JITTER_PERCENT: u64 = 5;
const MIN_JITTER: Span = Span(50);
/// How long a write to disk takes.
const DISK: Disk = Disk::Takes { least: Span::ms(1), most: Span::ms(3) };
/// The client's own timeout. It's longer than [`WRITE_TIMEOUT`], so that the client never retries.
const CLIENT_TIMEOUT: Span = Span::ms(60_000);
/// A trial waits for a leader for this long, or for [`DEADLINE_TIMEOUTS`] election timeouts if that is longer.
const MIN_DEADLINE: Span = Span::ms(100_000);
const DEADLINE_TIMEOUTS: u64 = 4;
/// How many timeouts pass between the election and the fault, if the system's timer runs freely.
const SETTLING_TIMEOUTS: u64 = 6;
/// How many timeouts before the crash a successor's timer starts, so that its phase is random by then.
const HEAD_START_TIMEOUTS: u64 = 20;
/// The round trips to allow for an election and the new leader's first messages.
const ELECTION_ROUND_TRIPS: u64 = 4;
/// After a stall, a trial also allows for this many heartbeats, and this long for the disks.
const AFTERMATH_HEARTBEATS: u64 = 3;
const AFTERMATH_MARGIN: Span = Span::ms(10);

/// The outcome of a leader crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Crash {
    /// Writes resumed after this failover time.
    Recovered(Span),
    /// No new leader committed a write in time.
    NotRecovered,
    /// The cluster never elected a leader to crash.
    Leaderless,
}

/// A trial, given the plan, the value of its setting, and a seed.
type Trial<T> = fn(&Plan, u32, u64) -> T;

/// The trials, compiled for one protocol.
#[derive(Clone, Copy)]
pub struct Trials {
    pub(crate) crash: Trial<Crash>,
    /// Returns true if the leader is still the leader after a stall.
    pub(crate) survives_stall: Trial<bool>,
    /// Returns the write latency from each site when the leader is at the given site.
    pub(crate) writes: fn(&Plan, usize) -> Vec<Span>,
    /// Returns the time at which a crash trial crashes the leader, and which server that is.
    pub(crate) crash_point: Trial<Option<(Time, NodeId)>>,
    pub(crate) spec: &'static protocol::ProtocolSpec,
}

impl Trials {
    /// Returns the trials for a protocol.
    pub const fn of<P: Protocol>() -> Trials {
        Trials {
            crash: crash::<P>,
            survives_stall: survives_stall::<P>,
            writes: writes::<P>,
            crash_point: crash_point::<P>,
            spec: P::SPEC,
        }
    }
}

/// Returns both ends and the one-way latency range of every link. `clients` gives the site of each client.
pub(crate) fn links(plan: &Plan, clients: &[usize]) -> Vec<(Addr, Addr, Span, Span)> {
    let mut endpoints: Vec<(Addr, usize)> =
        (1..).map(|n| Addr::Server(NodeId(n))).zip(plan.server_sites()).collect();
    endpoints.extend((1..).map(|n| Addr::Client(ClientId(n))).zip(clients.iter().copied()));

    let mut links = Vec::new();
    for (index, (from, site)) in endpoints.iter().enumerate() {
        for (to, other) in &endpoints[index + 1..] {
            let round_trip = match (from, to) {
                (Addr::Client(_), _) => continue,
                // Each client is next to the first server of its site.
                (Addr::Server(server), Addr::Client(_)) if server.0 == plan.first_server(*other) => SAME_RACK,
                _ => plan.round_trip(*site, *other),
            };
            let min = (round_trip.0 / 2).max(1);
            links.push((*from, *to, Span(min), Span(min + min * JITTER_PERCENT / 100 + MIN_JITTER.0)));
        }
    }
    links
}

fn config<P: Protocol>(plan: &Plan, value: u32, clients: &[usize], seed: u64) -> Config {
    let mut config = Config::of(P::SPEC);
    config.servers = plan.servers();
    config.clients = u8::try_from(clients.len()).unwrap_or(1);
    config.seed = seed;
    config.client_timeout = CLIENT_TIMEOUT;
    config.disk = DISK;

    for (key, value) in plan.system.options(value) {
        if let Some(index) = P::SPEC.option_named(key) {
            config.options[index] = value;
        }
    }

    for (from, to, least, most) in links(plan, clients) {
        let link = Link { least, most, ..Link::default() };
        config.links.extend([((from, to), link), ((to, from), link)]);
    }
    config
}

/// Returns how long a trial waits for a leader before giving up.
pub(crate) fn election_deadline(plan: &Plan, value: u32) -> Span {
    MIN_DEADLINE.max(Span(DEADLINE_TIMEOUTS * plan.timers(value).max.0))
}

/// Returns the time from the first election to the fault. It's random, and long enough that the state of the
/// timers no longer depends on the election.
pub(crate) fn settling_time(plan: &Plan, value: u32, seed: u64) -> Span {
    let timers = plan.timers(value);
    let (min, range) = if plan.system.has_free_running_timer() {
        (SETTLING_TIMEOUTS * timers.min.0, timers.max.0)
    } else {
        (2 * plan.longest_round_trip().0 + 2 * timers.heartbeat.0, timers.heartbeat.0)
    };
    // Whole milliseconds are easier to read in a scenario.
    Span::ms((min + Digest::from(seed).finish() % range) / 1_000 + 1)
}

/// For a system with replica priorities, returns who starts the election and how long after the crash.
///
/// In Redpanda, only the highest-priority survivor starts an election. Its timer runs freely, so it notices
/// the crash at the first expiry that comes a whole timeout after the last heartbeat. If the crashed leader
/// was the first replica, it also skips one round. The simulated protocol has no priorities, so the trial
/// holds all timers and fires this one itself.
pub(crate) fn successor(plan: &Plan, value: u32, seed: u64, leader: NodeId) -> Option<(NodeId, Span)> {
    if !plan.system.has_priorities {
        return None;
    }

    let Timers { heartbeat, min, max } = plan.timers(value);
    let mut state = seed;
    let mut random = |range: u64| {
        state = Digest::from(!state).finish();
        state % range
    };

    let crash = HEAD_START_TIMEOUTS * max.0 + random(max.0);
    let last_heartbeat = crash - random(heartbeat.0);
    let mut expiry = 0;
    while expiry < last_heartbeat + min.0 {
        expiry += min.0 + random(max.0 - min.0);
    }
    let was_first_replica = seed.is_multiple_of(2);
    if was_first_replica {
        expiry += min.0 + random(max.0 - min.0);
    }

    // The simulated voters refuse a candidate until a timeout after the last heartbeat that they received.
    let delay = (expiry - crash).max(min.0 + plan.longest_round_trip().0);

    let offset = u8::try_from(random(u64::from(plan.servers() - 1))).unwrap_or_default();
    Some((NodeId((leader.0 + offset) % plan.servers() + 1), Span::ms(delay.div_ceil(1_000))))
}

/// Runs until there's a leader. Returns `None` if there isn't one within `deadline`.
fn wait_for_leader<P: Protocol>(sim: &mut Sim<P>, deadline: Span) -> Option<()> {
    let end = sim.now() + deadline;
    while sim.leader().is_none() {
        sim.step_until(end, &mut ()).then_some(())?;
    }
    Some(())
}

fn run_for<P: Protocol>(sim: &mut Sim<P>, length: Span) {
    let end = sim.now() + length;
    while sim.step_until(end, &mut ()) {}
    sim.advance(end);
}

/// Starts a cluster in which the first server of `site` starts an election, and waits for a leader.
fn start<P: Protocol>(plan: &Plan, value: u32, site: usize, clients: &[usize], seed: u64) -> Option<Sim<P>> {
    let mut sim = Sim::<P>::new(config::<P>(plan, value, clients, seed));
    sim.fire_timer(NodeId(plan.first_server(site)), P::SPEC.timer_named("election")?);
    wait_for_leader(&mut sim, election_deadline(plan, value))?;
    Some(sim)
}

/// Starts a cluster and runs it up to the moment of the fault.
fn settled<P: Protocol>(plan: &Plan, value: u32, clients: &[usize], seed: u64) -> Option<Sim<P>> {
    let mut sim = start::<P>(plan, value, plan.leader_site, clients, seed)?;
    run_for(&mut sim, settling_time(plan, value, seed));
    Some(sim)
}

/// Sends a write to the leader. Returns its latency, or `None` if it times out.
fn write<P: Protocol>(sim: &mut Sim<P>, client: ClientId) -> Option<Span> {
    let sent_at = sim.now();
    let end = sim.now() + WRITE_TIMEOUT;
    let leader = sim.leader()?;
    sim.submit(client, leader, Op::Set { key: "x".into(), value: "1".into() });
    while sim.clients()[client.slot()].busy_with().is_some() {
        sim.step_until(end, &mut ()).then_some(())?;
    }
    Some(sim.now() - sent_at)
}

fn crash<P: Protocol>(plan: &Plan, value: u32, seed: u64) -> Crash {
    match settled::<P>(plan, value, &[plan.leader_site], seed) {
        Some(sim) => fail_over(sim, plan, value, seed).map_or(Crash::NotRecovered, Crash::Recovered),
        None => Crash::Leaderless,
    }
}

/// Crashes the leader and returns the failover time. A cluster that has already lost its leader counts as not
/// recovering.
fn fail_over<P: Protocol>(mut sim: Sim<P>, plan: &Plan, value: u32, seed: u64) -> Option<Span> {
    let crashed_at = sim.now();
    let leader = sim.leader()?;

    sim.crash_server(leader);
    if let Some((candidate, delay)) = successor(plan, value, seed, leader) {
        sim.act(&Action::HoldTimers(None), &mut ()).ok()?;
        run_for(&mut sim, delay);
        sim.fire_timer(candidate, P::SPEC.timer_named("election")?);
        sim.act(&Action::ReleaseTimers(Some(Target::Node(candidate))), &mut ()).ok()?;
    }

    wait_for_leader(&mut sim, election_deadline(plan, value))?;
    run_for(&mut sim, plan.system.takeover_delay);
    write(&mut sim, ClientId(1))?;
    Some(sim.now() - crashed_at)
}

fn crash_point<P: Protocol>(plan: &Plan, value: u32, seed: u64) -> Option<(Time, NodeId)> {
    let sim = settled::<P>(plan, value, &[plan.leader_site], seed)?;
    Some((sim.now(), sim.leader()?))
}

fn survives_stall<P: Protocol>(plan: &Plan, value: u32, seed: u64) -> bool {
    let leader_and_term = |sim: &Sim<P>| {
        let leader = sim.leader()?;
        Some((leader, sim.machines()[leader.slot()].core.as_deref()?.status().term))
    };
    let Some(mut sim) = settled::<P>(plan, value, &[], seed) else { return false };
    let Some(before @ (leader, _)) = leader_and_term(&sim) else { return false };

    sim.pause_server(leader, plan.stall);
    // By then, any election that the stall caused has been won, or its candidate has heard from the leader.
    let aftermath = ELECTION_ROUND_TRIPS * plan.longest_round_trip().0
        + AFTERMATH_HEARTBEATS * plan.timers(value).heartbeat.0
        + AFTERMATH_MARGIN.0;
    run_for(&mut sim, Span(plan.stall.0 + aftermath));
    leader_and_term(&sim) == Some(before)
}

fn writes<P: Protocol>(plan: &Plan, site: usize) -> Vec<Span> {
    let clients: Vec<usize> = (0..plan.sites.len()).collect();
    let value =
        if plan.system.setting == Setting::Multiplier { STABLE_TIMEOUT } else { STABLE_TIMEOUT * 1_000 };
    let Some(mut sim) = start::<P>(plan, value, site, &clients, 1) else { return Vec::new() };
    run_for(&mut sim, Span(ELECTION_ROUND_TRIPS * plan.longest_round_trip().0));

    let median = |client: ClientId| {
        let mut times: Vec<Span> = (0..WRITES).filter_map(|_| write(&mut sim, client)).collect();
        times.sort_unstable();
        times.get(WRITES / 2).copied().unwrap_or(WRITE_TIMEOUT)
    };
    (1..).map(ClientId).take(clients.len()).map(median).collect()
}
