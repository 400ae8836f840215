//! Manual control: holding, delivering, dropping, duplicating and delaying messages, and firing timers.

use crate::harness::{DatagramHarness, at, fire, n, ping, server};
use crate::toy::{ALARM, MAX_TICK, MIN_TICK, TICK, WITH_ALARM};
use protocol::Span;
use sim::{Action, Filter, Kind};

const PINGS: Filter = Filter { kind: Some(Kind::Protocol(0)), from: None, to: None };

fn pinged() -> DatagramHarness {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.act(fire(1, TICK));
    run
}

#[test]
fn delivering_does_not_move_the_clock_and_happens_once() {
    let mut run = pinged();
    run.act(Action::Deliver(ping(1, 2, 2)));
    assert_eq!((run.sim.now(), run.heard(2)), (at(0), vec!["ping 2 from n1"]));
    run.run(30);
    assert_eq!(run.heard(2), ["ping 2 from n1", "ping 1 from n1"]);
}

#[test]
fn dropping_does_not_move_the_clock_and_the_message_never_arrives() {
    let mut run = pinged();
    run.act(Action::Drop(ping(1, 2, 1)));
    assert_eq!((run.sim.now(), run.take("ended")), (at(0), vec!["ended 0 0ms Lost(Dropped)".into()]));
    run.run(30);
    assert_eq!(run.heard(2), ["ping 2 from n1"]);
}

#[test]
fn a_duplicate_travels_independently_of_the_original() {
    let mut run = pinged();
    run.run(4);
    run.act(Action::Duplicate(ping(1, 2, 1)));
    assert_eq!(run.sim.now(), at(4));
    run.run(30);
    let arrivals: Vec<&str> = run.diary(2).into_iter().filter(|line| line.contains("ping")).collect();
    assert_eq!(arrivals, ["10ms ping 1 from n1", "10ms ping 2 from n1", "14ms ping 1 from n1"]);
}

#[test]
fn a_delayed_message_arrives_that_much_later_and_only_then() {
    let mut run = pinged();
    run.act(Action::Delay(ping(1, 2, 1), Span::ms(7)));
    run.act(Action::Delay(ping(1, 2, 1), Span::ms(2)));
    run.run(30);
    let arrivals: Vec<&str> = run.diary(2).into_iter().filter(|line| line.contains("ping")).collect();
    assert_eq!(arrivals, ["10ms ping 2 from n1", "19ms ping 1 from n1"]);
}

#[test]
fn a_manually_fired_timer_does_not_also_fire_at_its_original_time() {
    let mut run = DatagramHarness::new(|config| {
        config.options[MIN_TICK] = 100_000;
        config.options[MAX_TICK] = 100_000;
    });
    run.run(30);
    run.act(fire(1, TICK));
    assert_eq!((run.sim.now(), run.due(1, TICK)), (at(30), Some(at(130))));
    run.run(99);
    assert_eq!(run.diary(1).iter().filter(|line| line.ends_with("tick")).count(), 1);
    run.run(1);
    assert!(run.diary(1).contains(&"130ms tick"));
}

#[test]
fn held_messages_wait_and_arrive_in_order_when_released() {
    let mut run = pinged();
    run.act(Action::HoldMessages(PINGS));
    run.run(40);
    assert_eq!((run.heard(2), run.sim.flights().len()), (vec![], 4));
    assert!(run.sim.flights().iter().all(|flight| run.sim.is_held(flight)));
    run.act(Action::ReleaseMessages(PINGS));
    run.run(0);
    assert_eq!(run.heard(2), ["ping 1 from n1", "ping 2 from n1"]);
}

#[test]
fn a_held_message_can_be_delivered_dropped_duplicated_and_delayed() {
    let mut run = DatagramHarness::new(|_| {});
    (0..4).for_each(|_| run.act(fire(1, TICK)));
    run.act(Action::HoldMessages(PINGS));
    run.run(40);
    run.act(Action::Deliver(ping(1, 2, 3)));
    run.act(Action::Drop(ping(1, 2, 2)));
    run.act(Action::Duplicate(ping(1, 2, 1)));
    run.act(Action::Delay(ping(1, 2, 2), Span::ms(5)));
    assert_eq!(run.heard(2), ["ping 3 from n1"]);
    run.act(Action::ReleaseMessages(Filter::default()));
    run.run(100);
    let arrivals: Vec<&str> = run.diary(2).into_iter().filter(|line| line.contains("ping")).collect();
    assert_eq!(
        arrivals,
        ["40ms ping 3 from n1", "40ms ping 1 from n1", "45ms ping 4 from n1", "50ms ping 1 from n1"]
    );
}

#[test]
fn a_hold_matches_on_kind_sender_and_recipient() {
    let mut run = DatagramHarness::new(|_| {});
    let from_n1 = Filter { kind: Some(Kind::Protocol(0)), from: Some(server(1)), to: Some(server(2)) };
    run.act(Action::HoldMessages(from_n1));
    (1..=3).for_each(|node| run.act(fire(node, TICK)));
    run.run(30);
    assert!(!run.heard(2).contains(&"ping 1 from n1"));
    assert!(run.heard(2).contains(&"ping 1 from n3") && run.heard(3).contains(&"ping 1 from n1"));
    assert!(run.heard(2).contains(&"pong 1 from n1"));
}

#[test]
fn a_message_held_twice_waits_until_both_holds_end() {
    let mut run = pinged();
    let to_n2 = Filter { to: Some(server(2)), ..Filter::default() };
    run.act(Action::HoldMessages(PINGS));
    run.act(Action::HoldMessages(to_n2));
    run.run(20);
    run.act(Action::ReleaseMessages(PINGS));
    run.run(20);
    assert_eq!((run.heard(2).len(), run.heard(3).len()), (0, 2));
    run.act(Action::ReleaseMessages(to_n2));
    run.run(0);
    assert_eq!(run.heard(2).len(), 2);
}

#[test]
fn releasing_part_of_a_hold_leaves_the_rest_held() {
    let to_n2 = Filter { to: Some(server(2)), ..Filter::default() };
    for part in [to_n2, Filter { from: Some(server(1)), ..to_n2 }, Filter { kind: PINGS.kind, ..to_n2 }] {
        for whole in [Filter::default(), PINGS] {
            let mut run = pinged();
            run.act(Action::HoldMessages(whole));
            run.run(40);
            run.act(Action::ReleaseMessages(part));
            run.run(0);
            assert_eq!((run.heard(2).len(), run.heard(3).len()), (2, 0), "{part:?} of {whole:?}");
            run.assert_refused(Action::ReleaseMessages(part), "no such hold on messages");
            run.act(Action::ReleaseMessages(Filter::default()));
            run.run(0);
            assert_eq!(run.heard(3).len(), 2, "{part:?} of {whole:?}");
        }
    }
}

#[test]
fn engines_1_and_2_only_release_whole_holds() {
    let mut run = DatagramHarness::new(|config| config.engine = 2);
    run.act(Action::HoldMessages(Filter::default()));
    run.act(Action::HoldTimers(None));
    run.assert_refused(Action::ReleaseMessages(PINGS), "no such hold on messages");
    run.assert_refused(Action::ReleaseTimers(Some(n(1))), "those timers are not held");
}

fn ticking() -> DatagramHarness {
    DatagramHarness::new(|config| {
        config.options[MIN_TICK] = 100_000;
        config.options[MAX_TICK] = 100_000;
    })
}

#[test]
fn held_timers_wait_and_fire_when_they_are_released() {
    let mut run = ticking();
    run.act(Action::HoldTimers(Some(n(1))));
    run.run(150);
    assert!(!run.diary(1).iter().any(|line| line.ends_with("tick")));
    assert!(run.diary(2).contains(&"100ms tick"));
    run.act(Action::ReleaseTimers(Some(n(1))));
    run.run(0);
    assert!(run.diary(1).contains(&"150ms tick"));
    assert_eq!(run.due(1, TICK), Some(at(250)));
}

#[test]
fn a_held_timer_can_be_fired_manually() {
    let mut run = ticking();
    run.act(Action::HoldTimers(None));
    run.run(150);
    run.act(fire(2, TICK));
    run.run(150);
    assert_eq!(run.diary(2).iter().filter(|line| line.ends_with("tick")).count(), 1);
    run.act(Action::ReleaseTimers(None));
    run.run(0);
    assert_eq!(
        [1, 2, 3].map(|node| run.diary(node).iter().filter(|line| line.ends_with("tick")).count()),
        [1, 2, 1]
    );
}

#[test]
fn one_servers_timers_can_be_released_from_a_global_hold() {
    let mut run = ticking();
    run.act(Action::HoldTimers(None));
    run.run(150);
    run.act(Action::ReleaseTimers(Some(n(2))));
    run.run(0);
    let ticks = |run: &DatagramHarness| {
        [1, 2, 3].map(|node| run.diary(node).iter().filter(|line| line.ends_with("tick")).count())
    };
    assert_eq!(ticks(&run), [0, 1, 0]);
    run.assert_refused(Action::ReleaseTimers(Some(n(2))), "those timers are not held");
    run.act(Action::ReleaseTimers(None));
    run.run(0);
    assert_eq!(ticks(&run), [1, 1, 1]);
}

#[test]
fn a_timer_that_was_stopped_while_it_was_held_does_not_fire_when_it_is_released() {
    let mut run = DatagramHarness::new(|config| config.options[WITH_ALARM] = 1);
    run.act(Action::HoldTimers(Some(n(2))));
    run.act(fire(1, TICK));
    run.run(70);
    assert_eq!(run.due(2, ALARM), Some(at(60)));
    run.act(fire(2, TICK));
    run.run(20);
    assert_eq!(run.due(2, ALARM), None, "a pong stopped it");
    run.act(Action::ReleaseTimers(None));
    run.run(100);
    assert!(!run.diary(2).iter().any(|line| line.ends_with("alarm")));
}

#[test]
fn a_timer_restarted_while_held_only_fires_at_its_new_time() {
    let mut run = DatagramHarness::new(|config| config.options[WITH_ALARM] = 1);
    run.act(Action::HoldTimers(Some(n(2))));
    run.act(fire(1, TICK));
    run.run(70);
    run.act(fire(3, TICK));
    run.run(20);
    run.act(Action::ReleaseTimers(Some(n(2))));
    run.run(100);
    let alarms: Vec<&str> = run.diary(2).into_iter().filter(|line| line.ends_with("alarm")).collect();
    assert_eq!(alarms, ["130ms alarm"]);
}

#[test]
fn a_repeatedly_restarted_timer_fires_once() {
    let mut run = DatagramHarness::new(|config| config.options[WITH_ALARM] = 1);
    for _ in 0..5 {
        run.act(fire(1, TICK));
        run.run(30);
    }
    run.run(100);
    let alarms: Vec<&str> = run.diary(2).into_iter().filter(|line| line.ends_with("alarm")).collect();
    assert_eq!(alarms, ["180ms alarm"]);
}

#[test]
fn a_message_is_found_by_its_reference() {
    let run = pinged();
    let reference = run.sim.reference(2).expect("it is in flight");
    assert_eq!(reference, ping(1, 2, 2));
    assert_eq!(run.sim.reference(99), None);
}

#[test]
fn the_clock_can_advance_to_an_instant_before_its_events_run() {
    // Engine 1 left the clock at the previous event, so an action ran too early.
    for (engine, stands) in [(1, at(0)), (2, at(10))] {
        let mut run = DatagramHarness::new(|config| config.engine = engine);
        run.act(fire(1, TICK));
        run.sim.advance(at(10));
        assert_eq!((run.sim.now(), run.heard(2)), (stands, vec![]));
        run.run(10);
        assert_eq!(run.heard(2), ["ping 1 from n1"]);
    }
}

/// Holds all pings once per length in milliseconds (`None` is indefinite). Returns the first arrival at n2.
fn first_arrival(engine: u16, lengths: &[Option<u64>], released: Option<Filter>) -> Option<String> {
    let mut run = DatagramHarness::new(|config| config.engine = engine);
    run.act(fire(1, TICK));
    for length in lengths {
        run.act(
            length.map_or(Action::HoldMessages(PINGS), |ms| Action::HoldMessagesFor(PINGS, Span::ms(ms))),
        );
    }
    if let Some(released) = released {
        run.act(Action::ReleaseMessages(released));
    }
    run.run(2_000);
    run.diary(2).first().and_then(|line| line.split(' ').next()).map(str::to_owned)
}

#[test]
fn overlapping_holds_last_until_the_longest_one_ends() {
    let cases = [
        ([Some(1_000), Some(200)], Some("1000ms"), Some("200ms")),
        ([Some(200), Some(1_000)], Some("1000ms"), Some("1000ms")),
        ([None, Some(200)], None, Some("200ms")),
        ([Some(200), None], None, None),
    ];
    for (lengths, now, before) in cases {
        assert_eq!(first_arrival(5, &lengths, None).as_deref(), now, "{lengths:?}");
        assert_eq!(first_arrival(4, &lengths, None).as_deref(), before, "{lengths:?} in engine 4");
    }
}

#[test]
fn the_rest_of_a_partly_released_hold_still_expires() {
    let to_n3 = Some(Filter { to: Some(server(3)), ..PINGS });
    assert_eq!(first_arrival(5, &[Some(200)], to_n3).as_deref(), Some("200ms"));
    assert_eq!(first_arrival(4, &[Some(200)], to_n3), None);
}
