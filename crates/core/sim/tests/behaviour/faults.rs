//! Crashes, restarts, wiped disks, pauses and clock faults.

use crate::harness::{DatagramHarness, at, fire, n, submit};
use crate::toy::{ALARM, MAX_TICK, MIN_TICK, TICK, WITH_ALARM};
use protocol::Span;
use sim::{Action, Disk, Filter, Target};

#[test]
fn a_crash_loses_timers_and_memory_and_a_restart_boots_from_disk() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.run(10);
    assert_eq!(run.count(2), 1);
    run.act(Action::Crash(n(2)));
    assert_eq!(run.due(2, TICK), None);
    assert!(!run.sim.machines()[1].is_up());
    run.act(Action::Restart(n(2)));
    assert_eq!(run.sim.machines()[1].core.as_deref().unwrap().diary, ["10ms boots with 1"]);
    assert_eq!(run.due(2, TICK), Some(at(10_010)));
}

#[test]
fn a_timer_from_before_a_crash_does_not_fire_after_the_restart() {
    let mut run = DatagramHarness::new(|config| {
        config.options[MIN_TICK] = 100_000;
        config.options[MAX_TICK] = 100_000;
    });
    run.run(50);
    run.act(Action::Crash(n(2)));
    run.act(Action::Restart(n(2)));
    run.run(70);
    assert!(!run.diary(2).contains(&"100ms tick"));
    run.run(60);
    assert!(run.diary(2).contains(&"150ms tick"));
}

#[test]
fn a_message_to_a_server_that_is_down_is_lost_on_arrival() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.act(Action::Crash(n(2)));
    run.run(10);
    assert_eq!(run.take("ended 0"), ["ended 0 10ms Lost(Down)"]);
}

#[test]
fn a_message_in_flight_reaches_a_server_that_restarts_in_time() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.act(Action::Crash(n(2)));
    run.act(Action::Restart(n(2)));
    run.run(10);
    assert_eq!(run.heard(2), ["ping 1 from n1"]);
}

#[test]
fn a_wipe_erases_the_disk_and_crashes_a_running_server() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.run(10);
    run.act(Action::Wipe(n(2)));
    assert_eq!((run.count(2), run.sim.machines()[1].is_up()), (0, false));
    run.act(Action::Restart(Target::LastCrashed));
    assert_eq!(run.sim.machines()[1].core.as_deref().unwrap().diary, ["10ms boots with 0"]);
}

#[test]
fn a_paused_server_receives_and_does_nothing_until_it_resumes() {
    let mut run = DatagramHarness::new(|config| config.options[WITH_ALARM] = 1);
    run.act(fire(1, TICK));
    run.run(10);
    run.act(Action::Pause(n(2)));
    run.act(fire(3, TICK));
    run.run(100);
    assert_eq!(run.heard(2), ["ping 1 from n1"]);
    assert!(!run.diary(2).iter().any(|line| line.ends_with("alarm")));
    run.act(Action::Resume(n(2)));
    run.run(0);
    assert_eq!(
        run.diary(2)[2..],
        ["110ms ping 1 from n3", "110ms write 2 on disk"],
        "the ping was due first, and it restarts the alarm"
    );
    assert_eq!(run.due(2, ALARM), Some(at(160)));
}

#[test]
fn waiting_messages_arrive_in_the_order_they_were_due() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(Action::Pause(n(2)));
    run.act(fire(1, TICK));
    run.act(Action::Delay(crate::harness::ping(1, 2, 1), Span::ms(15)));
    run.run(5);
    run.act(fire(3, TICK));
    run.run(50);
    run.act(Action::Resume(n(2)));
    run.run(0);
    assert_eq!(run.heard(2), ["ping 1 from n3", "ping 1 from n1"]);
    assert!(run.diary(2).iter().all(|line| line.starts_with("55ms")));
}

#[test]
fn looking_ahead_while_a_server_is_paused_changes_nothing() {
    let mut plain = DatagramHarness::new(|_| {});
    plain.act(Action::Pause(n(2)));
    plain.act(fire(1, TICK));
    plain.act(fire(3, TICK));
    let mut looked = plain.clone();
    looked.sim.next_at();
    for run in [&mut plain, &mut looked] {
        run.run(10);
        run.act(Action::Resume(n(2)));
        run.run(100);
    }
    assert_eq!(plain.lines.0, looked.lines.0);
}

#[test]
fn a_crash_ends_a_pause_and_loses_the_waiting_messages() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.act(Action::Pause(n(2)));
    run.run(20);
    run.act(Action::Crash(n(2)));
    run.run(0);
    assert_eq!(run.take("ended 0"), ["ended 0 20ms Lost(Down)"]);
    run.act(Action::Restart(n(2)));
    run.act(fire(1, TICK));
    run.run(10);
    assert_eq!(run.heard(2), ["ping 2 from n1"]);
}

#[test]
fn a_paused_servers_write_is_not_reported_until_it_resumes() {
    let mut run =
        DatagramHarness::new(|config| config.disk = Disk::Takes { least: Span::ms(5), most: Span::ms(5) });
    run.act(fire(1, TICK));
    run.run(10);
    run.act(Action::Pause(n(2)));
    run.run(30);
    assert_eq!((run.count(2), run.sim.machines()[1].unsynced()), (0, 1));
    run.act(Action::Resume(n(2)));
    run.run(0);
    assert_eq!(run.diary(2), ["10ms ping 1 from n1", "40ms write 1 on disk"]);
}

#[test]
fn clock_drift_scales_both_new_and_running_timers() {
    let mut run = DatagramHarness::new(|config| {
        config.options[MIN_TICK] = 100_000;
        config.options[MAX_TICK] = 100_000;
    });
    run.act(Action::Clock { node: n(1), rate: 2_000_000 });
    run.act(Action::Clock { node: n(2), rate: 500_000 });
    assert_eq!([1, 2, 3].map(|node| run.due(node, TICK)), [Some(at(50)), Some(at(200)), Some(at(100))]);
    run.run(50);
    assert_eq!(run.diary(1), ["50ms tick"]);
    assert_eq!(run.due(1, TICK), Some(at(100)));
    run.act(Action::Clock { node: n(2), rate: 1_000_000 });
    assert_eq!(run.due(2, TICK), Some(at(125)), "150 ms of true time were 75 of its own");
    run.run(75);
    assert!(run.diary(2).contains(&"125ms tick"));
    assert_eq!(run.diary(2).iter().filter(|line| line.ends_with("tick")).count(), 1);
}

#[test]
fn a_clock_can_be_set_back_by_any_amount_except_in_old_engines() {
    for (engine, behind) in [(2, 300), (3, 10_000)] {
        let mut run = DatagramHarness::new(|config| config.engine = engine);
        run.run(300);
        run.act(Action::SetClock { node: n(1), by: Span::ms(10_000), back: true });
        let ahead = || [0, 1].map(|slot| run.sim.machines()[slot].ahead_at(run.sim.now()));
        assert_eq!(ahead(), [-behind * 1_000, 0], "engine {engine}");
        run.run(100);
        run.act(Action::SetClock { node: n(1), by: Span::ms(20_000), back: false });
        let ahead = run.sim.machines()[0].ahead_at(run.sim.now());
        assert_eq!(ahead, (20_000 - behind) * 1_000, "engine {engine}");
    }
}

#[test]
fn a_target_is_resolved_when_the_action_runs() {
    let mut run = DatagramHarness::new(|config| config.servers = 4);
    assert_eq!(run.sim.node(Target::Leader).map(|node| node.0), Ok(1));
    assert_eq!(run.sim.node(Target::Follower(2)).map(|node| node.0), Ok(3));
    run.act(Action::Crash(Target::Follower(1)));
    assert_eq!(run.sim.node(Target::Follower(2)).map(|node| node.0), Ok(4));
    run.act(Action::Crash(Target::Leader));
    assert_eq!(run.sim.node(Target::LastCrashed).map(|node| node.0), Ok(1));
    run.act(Action::Restart(Target::LastCrashed));
    assert_eq!(run.sim.node(Target::LastCrashed).map(|node| node.0), Ok(2));
    run.act(Action::Restart(n(2)));
    let nobody = run.sim.node(Target::LastCrashed).map_err(|refusal| refusal.0);
    assert_eq!(nobody, Err("no server is down at this moment".into()));
}

#[test]
fn simultaneous_events_happen_in_scheduling_order() {
    let mut run = DatagramHarness::new(|config| config.clients = 2);
    run.act(fire(3, TICK));
    run.act(submit(2, Some(n(2))));
    run.act(fire(1, TICK));
    run.act(submit(1, Some(n(2))));
    run.run(10);
    let order: Vec<&str> = run.diary(2).into_iter().filter(|line| !line.contains("disk")).collect();
    assert_eq!(
        order,
        ["10ms ping 1 from n3", "10ms get x asked by c2", "10ms ping 1 from n1", "10ms get x asked by c1"]
    );
    assert!(run.sim.events_now() >= 6);
}

#[test]
fn a_hold_outlives_a_crash() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(Action::HoldMessages(Filter { to: Some(crate::harness::server(2)), ..Filter::default() }));
    run.act(fire(1, TICK));
    run.act(Action::Crash(n(2)));
    run.act(Action::Restart(n(2)));
    run.run(50);
    assert_eq!(run.heard(2), [""; 0]);
    run.act(Action::ReleaseMessages(Filter::default()));
    run.run(0);
    assert_eq!(run.diary(2)[0], "50ms ping 1 from n1");
}
