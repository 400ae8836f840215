//! Property tests: random actions never cause a panic, and the same actions always give the same run.

use crate::harness::{Harness, fixed_latency};
use crate::toy::{MAX_TICK, MIN_TICK, WITH_ALARM};
use proptest::prelude::*;
use protocol::{ClientId, NodeId, Op, Span, TimerId};
use sim::{Action, Config, Disk, Filter, Kind, Link, MessageRef, Place, Target};

fn target() -> impl Strategy<Value = Target> {
    prop_oneof![
        6 => (1u8..=4).prop_map(|node| Target::Node(NodeId(node))),
        1 => Just(Target::Leader),
        1 => (1u8..=3).prop_map(Target::Follower),
        1 => Just(Target::LastCrashed),
    ]
}

fn place() -> impl Strategy<Value = Place> {
    prop_oneof![4 => target().prop_map(Place::Server), 1 => (1u8..=2).prop_map(|c| Place::Client(ClientId(c)))]
}

fn kind() -> impl Strategy<Value = Kind> {
    prop_oneof![(0u8..=1).prop_map(Kind::Protocol), Just(Kind::Request), Just(Kind::Reply)]
}

fn message() -> impl Strategy<Value = MessageRef> {
    (kind(), place(), place(), 1u16..=2).prop_map(|(kind, from, to, nth)| MessageRef { kind, from, to, nth })
}

fn filter() -> impl Strategy<Value = Filter> {
    (proptest::option::of(kind()), proptest::option::of(place()), proptest::option::of(place()))
        .prop_map(|(kind, from, to)| Filter { kind, from, to })
}

fn link() -> impl Strategy<Value = Link> {
    (0u64..30, 0u64..30, 0u64..10, 0u32..500_000, 0u32..500_000, 0u32..500_000).prop_map(
        |(least, more, jitter, loss, duplicate, reorder)| Link {
            least: Span::ms(least),
            most: Span::ms(least + more),
            jitter: Span::ms(jitter),
            loss,
            duplicate,
            reorder,
        },
    )
}

fn action() -> impl Strategy<Value = Action> {
    let submit = (1u8..=2, proptest::option::of(target())).prop_map(|(c, to)| Action::Submit {
        client: ClientId(c),
        to,
        op: Op::Incr { key: "x".into() },
    });
    let cut = (place(), place(), any::<bool>()).prop_map(|(from, to, both)| Action::Cut { from, to, both });
    let groups = proptest::collection::vec(proptest::collection::vec(place(), 0..3), 0..3);
    let network = (proptest::option::of((place(), place())), link());
    let servers = prop_oneof![
        target().prop_map(Action::Crash),
        target().prop_map(Action::Restart),
        target().prop_map(Action::Pause),
        (target(), 0u64..50).prop_map(|(target, length)| Action::PauseFor(target, Span::ms(length))),
        target().prop_map(Action::Resume),
        target().prop_map(Action::Sync),
        target().prop_map(Action::Wipe),
        (target(), disk()).prop_map(|(node, takes)| Action::Disk { node, takes }),
        (target(), 100_000u32..10_000_000).prop_map(|(node, rate)| Action::Clock { node, rate }),
        (target(), target()).prop_map(|(from, to)| Action::Transfer { from, to }),
        (target(), 0u8..3).prop_map(|(node, timer)| Action::Fire { node, timer: TimerId(timer) }),
        proptest::option::of(target()).prop_map(Action::HoldTimers),
        proptest::option::of(target()).prop_map(Action::ReleaseTimers),
    ];
    let wires = prop_oneof![
        cut,
        (place(), place()).prop_map(|(a, b)| Action::Restore { a, b }),
        groups.prop_map(Action::Partition),
        Just(Action::Heal),
        network.prop_map(|(ends, link)| Action::Network { ends, link }),
    ];
    let messages = prop_oneof![
        filter().prop_map(Action::HoldMessages),
        (filter(), 0u64..50).prop_map(|(filter, length)| Action::HoldMessagesFor(filter, Span::ms(length))),
        Just(Action::ReleaseMessages(Filter::default())),
        filter().prop_map(Action::ReleaseMessages),
        message().prop_map(Action::Deliver),
        message().prop_map(Action::Drop),
        message().prop_map(Action::Duplicate),
        (message(), 0u64..50).prop_map(|(message, by)| Action::Delay(message, Span::ms(by))),
    ];

    // Unboxed, these strategies' state is large enough to overflow a test's stack in an unoptimised build.
    prop_oneof![1 => submit, 4 => servers.boxed(), 2 => wires.boxed(), 4 => messages.boxed()]
}

/// Generates actions, each with the delay before it in milliseconds and whether to look ahead first.
fn script() -> impl Strategy<Value = Vec<(u64, bool, Action)>> {
    let after = prop_oneof![Just(0), 1u64..40];
    proptest::collection::vec((after, any::<bool>(), action()), 0..60)
}

/// Generates actions that open and close channels, usually several at the same instant.
fn outages() -> impl Strategy<Value = Vec<(u64, bool, Action)>> {
    let action = prop_oneof![
        2 => (place(), place()).prop_map(|(from, to)| Action::Cut { from, to, both: true }),
        3 => Just(Action::Heal),
        1 => target().prop_map(Action::Crash),
        1 => target().prop_map(Action::Restart),
        1 => target().prop_map(Action::Pause),
        1 => target().prop_map(Action::Resume),
    ];
    let after = prop_oneof![3 => Just(0), 1 => 1u64..15];
    proptest::collection::vec((after, any::<bool>(), action), 0..30)
}

fn disk() -> impl Strategy<Value = Disk> {
    prop_oneof![
        Just(Disk::Sync),
        Just(Disk::Takes { least: Span(0), most: Span::ms(20) }),
        Just(Disk::Explicit)
    ]
}

fn harness<const F: bool>(seed: u64, disk: Disk) -> Harness<F> {
    Harness::new(|config: &mut Config| {
        config.seed = seed;
        config.disk = disk;
        config.clients = 2;
        config.client_timeout = Span::ms(60);
        config.client_retries = 2;
        config.network = Link { most: Span::ms(25), ..fixed_latency(10) };
        config.options[MIN_TICK] = 20_000;
        config.options[MAX_TICK] = 60_000;
        config.options[WITH_ALARM] = 1;
    })
}

/// Plays a script and then runs for another 200 ms.
fn play<const F: bool>(seed: u64, disk: Disk, script: &[(u64, bool, Action)], looks: bool) -> Harness<F> {
    let mut run = harness::<F>(seed, disk);
    for (after, look, action) in script {
        if looks && *look {
            run.sim.next_at();
        }
        if *after > 0 {
            run.run(*after);
        }
        // Refusals must be reproducible too.
        let done = run.sim.act(action, &mut run.lines);
        run.lines.0.push(format!("{action:?}: {done:?}"));
        let waiting = run.sim.waiting();
        assert!(run.sim.each_flight().all(|flight| waiting.has(flight) == run.sim.is_held(flight)));
    }
    run.run(200);
    run
}

fn number(text: &str) -> usize {
    text.parse().expect("a number")
}

/// Asserts that no message is delivered or lost twice.
fn check_ends<const F: bool>(run: &Harness<F>) {
    let ids = run.lines.0.iter().filter_map(|line| line.strip_prefix("ended ")?.split(' ').next());
    let mut ended: Vec<usize> = ids.map(number).collect();
    let count = ended.len();
    ended.sort_unstable();
    ended.dedup();
    assert_eq!(ended.len(), count);
}

/// Asserts that each FIFO channel alternates between open and closed, and delivers pings in send order.
fn check_channels(diary: &[&str]) {
    let mut open = [false; 4];
    let mut last = [0; 4];
    for line in diary {
        let words: Vec<&str> = line.split(' ').skip(1).collect();
        match words[..] {
            ["channel", "to", peer, how] => {
                let peer = number(&peer[1..]);
                assert_ne!(open[peer], how == "opens", "{diary:?}");
                open[peer] = how == "opens";
                // A restarted sender counts from 1 again on its new channel.
                last[peer] = 0;
            }
            ["ping", nth, "from", peer] => {
                let nth = number(nth);
                let peer = number(&peer[1..]);
                assert!(open[peer] && nth > last[peer], "{diary:?}");
                last[peer] = nth;
            }
            _ => {}
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 150, ..ProptestConfig::default() })]

    #[test]
    fn random_actions_replay_identically(seed in 0u64..1_000, disk in disk(), script in script()) {
        let one = play::<false>(seed, disk, &script, false);
        let two = play::<false>(seed, disk, &script, true);
        prop_assert_eq!(&one.lines.0, &two.lines.0);
        prop_assert_eq!(one.observable_state(), two.observable_state());
        check_ends(&one);
    }

    #[test]
    fn random_actions_replay_identically_over_fifo_channels(seed in 0u64..1_000, disk in disk(), script in script()) {
        let one = play::<true>(seed, disk, &script, false);
        let two = play::<true>(seed, disk, &script, true);
        prop_assert_eq!(&one.lines.0, &two.lines.0);
        prop_assert_eq!(one.observable_state(), two.observable_state());
        check_ends(&one);
        (1..=3).for_each(|node| check_channels(&one.diary(node)));
    }

    #[test]
    fn looking_ahead_does_not_affect_when_channels_open_and_close(script in outages()) {
        let one = play::<true>(1, Disk::Sync, &script, false);
        let two = play::<true>(1, Disk::Sync, &script, true);
        prop_assert_eq!(&one.lines.0, &two.lines.0);
    }

    #[test]
    fn a_clone_taken_mid_run_continues_exactly_like_the_original(seed in 0u64..1_000, script in script()) {
        let mut one = play::<false>(seed, Disk::Sync, &script, false);
        let mut two = one.clone();
        one.run(300);
        two.run(300);
        prop_assert_eq!(&one.lines.0, &two.lines.0);
    }
}
