//! Compares the models with measurements of real systems, and with incidents from their issue trackers.

use crate::{answer, assert_contains, chosen, failover, study};
use protocol::{Digest, NodeId, Protocol as _, Span};
use raft::Raft;
use sim::{Action, Config, Filter, Link, Place, Sim, Target};

fn is_within(percent: u64, found: u64, expected: u64) -> bool {
    found.abs_diff(expected) * 100 <= expected * percent
}

/// The real figures are the median and p95 in milliseconds, from `tests/benches/servers`. Those for five
/// Consul servers are from 60 crashes of hashicorp/raft itself.
#[test]
#[ignore = "slow"]
fn failover_takes_as_long_as_in_the_real_systems() {
    for (plan, real) in [
        ("etcd/virginia=3", [1_250, 1_640]),
        ("consul-1.19/virginia=3/multiplier=1", [2_960, 3_970]),
        ("nomad/virginia=3", [2_860, 3_930]),
        ("consul/virginia=5/multiplier=1", [1_900, 2_500]),
        ("openraft", [488, 545]),
        ("openraft/timeout=0.5s", [1_573, 1_810]),
        ("openraft/virginia,london,frankfurt/timeout=1s", [3_198, 3_801]),
        ("openraft/virginia,singapore,sydney/timeout=3s", [9_940, 11_601]),
    ] {
        let found = failover(&study(plan, u32::MAX).answer());
        let agrees = is_within(15, found[0], real[0]) && is_within(25, found[1], real[1]);
        assert!(agrees, "{plan}: {found:?}, really {real:?}");
    }
}

/// The real figures are percentages of 24 stalls for etcd, 50 for openraft and 16 for the others.
#[test]
#[ignore = "slow"]
fn stalls_depose_as_many_leaders_as_in_the_real_systems() {
    for (plan, real) in [
        ("etcd/virginia=3/pause=1.2s", 54),
        ("etcd/virginia=3/pause=1.5s", 83),
        ("consul-1.19/virginia=3/multiplier=1/pause=0.4s", 0),
        ("consul-1.19/virginia=3/multiplier=1/pause=0.8s", 94),
        ("nomad/virginia=3/pause=0.4s", 0),
        ("nomad/virginia=3/pause=0.8s", 100),
        ("openraft/timeout=0.5s/pause=1s", 0),
        ("openraft/timeout=0.5s/pause=1.65s", 68),
    ] {
        let [_, stalls, deposed] = chosen(&answer(plan)).trials;
        let percent = 100 * deposed / stalls;
        assert!(percent.abs_diff(real) <= 20, "{plan}: {percent}%, really {real}%");
    }
}

/// From <https://github.com/etcd-io/etcd/issues/656>: servers in Canada and China, 500 ms apart.
#[test]
#[ignore = "slow"]
fn a_timeout_below_the_round_trip_elects_no_leader() {
    let heading = |timeout| study(&format!("etcd/canada=2,china=1/rtt=500/{timeout}"), 100).answer().heading;
    let too_short = heading("timeout=0.2s");
    assert!(
        too_short.contains("never elects a leader") || too_short.contains("doesn't recover"),
        "{too_short}"
    );
    assert_contains(&heading("timeout=5s"), "writes stop for about");
}

/// From <https://github.com/etcd-io/etcd/issues/846>: two coasts 90 ms apart, without pre-vote.
/// Retransmitting a lost packet blocks a connection for a round trip plus 200 ms.
#[test]
#[ignore = "slow"]
fn one_lost_packet_deposes_the_leader_if_the_timeout_is_short() {
    let deposed = |election: i64, heartbeat: i64| {
        (1..=60_u64).filter(|seed| is_deposed_by_lost_packet(election, heartbeat, *seed)).count()
    };
    let with_short_timeout = deposed(200, 50);
    assert!((35..=60).contains(&with_short_timeout), "{with_short_timeout} of 60");
    assert_eq!(deposed(900, 150), 0);
}

fn is_deposed_by_lost_packet(election: i64, heartbeat: i64, seed: u64) -> bool {
    let mut config = Config { servers: 4, seed, ..Config::of(Raft::SPEC) };
    config.network = Link { least: Span::ms(45), most: Span::ms(47), ..Link::default() };
    let times = [("min", election - heartbeat), ("max", 2 * election - heartbeat)];
    let options = times.map(|(end, time)| (format!("election-timeout-{end}"), time));
    for (key, time) in options.into_iter().chain([("heartbeat-interval".to_owned(), heartbeat)]) {
        config.options[Raft::SPEC.option_named(&key).expect("the option exists")] = time * 1_000;
    }
    let mut sim = Sim::<Raft>::new(config);
    let run = |sim: &mut Sim<Raft>, length: Span| {
        let end = sim.now() + length;
        while sim.step_until(end, &mut ()) {}
        sim.advance(end);
    };
    while sim.leader().is_none() {
        sim.step(&mut ());
    }
    run(&mut sim, Span::ms(1_000 + Digest::from(seed).finish() % 150));
    let Some(leader) = sim.leader() else { return true };
    let follower = NodeId(leader.0 % 4 + 1);
    let endpoint = |node| Some(Place::Server(Target::Node(node)));
    let link = Filter { kind: None, from: endpoint(leader), to: endpoint(follower) };
    sim.act(&Action::HoldMessagesFor(link, Span::ms(290)), &mut ()).expect("a link can be held");
    run(&mut sim, Span::ms(1_000));
    sim.leader() != Some(leader)
}
