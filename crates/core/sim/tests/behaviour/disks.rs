//! Disk writes, and the messages that wait for them.

use crate::harness::{DatagramHarness, fire, n};
use crate::toy::{REPLY_BEFORE_WRITE, TICK};
use protocol::Span;
use sim::{Action, Disk};

fn slow() -> Disk {
    Disk::Takes { least: Span::ms(5), most: Span::ms(5) }
}

#[test]
fn a_synchronous_disk_completes_a_write_before_its_message_is_sent() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(fire(1, TICK));
    run.run(20);
    assert_eq!((run.count(2), run.diary(2)), (1, vec!["10ms ping 1 from n1", "10ms write 1 on disk"]));
    assert_eq!(run.heard(1), ["pong 1 from n2", "pong 1 from n3"]);
}

#[test]
fn a_waiting_message_is_sent_when_its_write_completes() {
    let mut run = DatagramHarness::new(|config| config.disk = slow());
    run.act(fire(1, TICK));
    run.run(14);
    assert_eq!((run.count(2), run.sim.machines()[1].unsynced()), (0, 1));
    run.run(11);
    assert_eq!(run.diary(1)[1..], ["25ms pong 1 from n2", "25ms pong 1 from n3"]);
    assert!(!run.take("sent").iter().any(|line| line.contains("too soon")));
}

#[test]
fn writes_reach_a_slow_disk_one_after_the_other() {
    let mut run = DatagramHarness::new(|config| config.disk = slow());
    run.act(fire(1, TICK));
    run.act(fire(1, TICK));
    run.run(30);
    let writes: Vec<&str> = run.diary(2).into_iter().filter(|line| line.ends_with("disk")).collect();
    assert_eq!(writes, ["15ms write 1 on disk", "20ms write 2 on disk"]);
}

#[test]
fn the_duration_of_a_write_is_drawn_from_its_range() {
    let mut run = DatagramHarness::new(|config| config.disk = Disk::Takes { least: Span(1), most: Span(3) });
    (0..60).for_each(|_| run.act(fire(1, TICK)));
    run.run(30);
    let at: Vec<u64> = run
        .diary(2)
        .iter()
        .filter(|line| line.ends_with("disk"))
        .filter_map(|line| format!("{:0<3}", line.split_once("ms")?.0.strip_prefix("10.")?).parse().ok())
        .collect();
    let mut steps: Vec<u64> = at.windows(2).map(|pair| pair[1] - pair[0]).collect();
    steps.sort_unstable();
    steps.dedup();
    assert_eq!((at.len(), steps), (60, vec![1, 2, 3]));
}

#[test]
fn a_crash_loses_pending_writes_and_the_messages_waiting_for_them() {
    let mut run = DatagramHarness::new(|config| config.disk = slow());
    run.act(fire(1, TICK));
    run.run(12);
    run.act(Action::Crash(n(2)));
    run.act(Action::Restart(n(2)));
    run.run(50);
    assert_eq!((run.count(2), run.heard(1)), (0, vec!["pong 1 from n3"]));
    assert_eq!(run.diary(2), [""; 0], "writes from before the crash aren't reported");
}

#[test]
fn an_explicit_disk_only_writes_on_sync_and_a_crash_loses_the_rest() {
    let mut run = DatagramHarness::new(|config| config.disk = Disk::Explicit);
    run.act(fire(1, TICK));
    run.act(fire(1, TICK));
    run.run(50);
    assert_eq!((run.count(2), run.sim.machines()[1].unsynced(), run.heard(1).len()), (0, 2, 0));
    run.act(Action::Sync(n(2)));
    assert_eq!((run.count(2), run.count(3)), (2, 0));
    assert_eq!(run.diary(2)[2..], ["50ms write 1 on disk", "50ms write 2 on disk"]);
    run.act(Action::Crash(n(3)));
    run.act(Action::Restart(n(3)));
    run.act(Action::Sync(n(3)));
    run.run(50);
    assert_eq!((run.count(3), run.heard(1)), (0, vec!["pong 1 from n2", "pong 2 from n2"]));
}

#[test]
fn a_crash_tears_the_last_write_and_completes_earlier_ones() {
    let mut run = DatagramHarness::new(|config| config.disk = Disk::Torn);
    (0..3).for_each(|_| run.act(fire(1, TICK)));
    run.run(50);
    assert_eq!((run.count(2), run.sim.machines()[1].unsynced()), (0, 3));
    run.act(Action::Crash(n(2)));
    run.act(Action::Restart(n(2)));
    run.run(50);
    assert_eq!((run.count(2), run.heard(1).len()), (2, 0), "the writes weren't acknowledged");
    assert_eq!(run.diary(2), [""; 0], "writes from before the crash aren't reported");
}

#[test]
fn a_synced_write_does_not_complete_twice() {
    let mut run = DatagramHarness::new(|config| config.disk = slow());
    run.act(fire(1, TICK));
    run.run(10);
    run.act(Action::Sync(n(2)));
    run.take("");
    run.run(50);
    assert!(!run.take("").iter().any(|line| line.contains("Wrote(NodeId(2)")));
}

#[test]
fn a_write_after_a_sync_takes_its_full_time() {
    let mut run = DatagramHarness::new(|config| config.disk = slow());
    run.act(fire(1, TICK));
    run.run(2);
    run.act(fire(1, TICK));
    run.run(8);
    run.act(Action::Sync(n(2)));
    run.run(50);
    let writes: Vec<&str> = run.diary(2).into_iter().filter(|line| line.ends_with("disk")).collect();
    assert_eq!(writes, ["10ms write 1 on disk", "17ms write 2 on disk"]);
}

#[test]
fn a_message_sent_before_its_write_completes_is_flagged() {
    let mut run = DatagramHarness::new(|config| {
        config.disk = slow();
        config.options[REPLY_BEFORE_WRITE] = 1;
    });
    run.act(fire(1, TICK));
    run.run(20);
    let soon: Vec<String> = run
        .take("sent")
        .into_iter()
        .filter(|line| line.contains("too soon") && line.contains("n2->n1"))
        .collect();
    assert_eq!(soon.len(), 1);
}

/// The action for `disk n2 …` in a scenario.
fn disk(node: u8, takes: Disk) -> Action {
    Action::Disk { node: n(node), takes }
}

#[test]
fn one_server_has_a_slow_disk_and_the_others_do_not() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(disk(2, slow()));
    run.act(fire(1, TICK));
    run.run(14);
    assert_eq!((run.count(2), run.count(3)), (0, 1));
    run.run(11);
    assert_eq!((run.count(2), run.heard(1)), (1, vec!["pong 1 from n3", "pong 1 from n2"]));
}

#[test]
fn waiting_messages_are_sent_when_a_hung_disk_recovers() {
    for (again, at) in [(Disk::Sync, "50ms"), (slow(), "55ms")] {
        let mut run = DatagramHarness::new(|_| {});
        run.act(disk(2, Disk::Explicit));
        run.act(fire(1, TICK));
        run.run(50);
        let waiting: Vec<String> =
            run.sim.machines()[1].waiting().map(|(kind, to)| format!("{kind:?} to {to}")).collect();
        assert_eq!((run.count(2), waiting), (0, vec!["Protocol(1) to n1".to_owned()]));
        run.act(disk(2, again));
        run.run(50);
        assert_eq!(run.diary(2).last(), Some(&&*format!("{at} write 1 on disk")));
        assert_eq!(run.heard(1), ["pong 1 from n3", "pong 1 from n2"]);
    }
}

#[test]
fn a_hung_disk_does_not_finish_the_write_in_progress() {
    let mut run = DatagramHarness::new(|config| config.disk = slow());
    run.act(fire(1, TICK));
    run.run(12);
    run.act(disk(2, Disk::Explicit));
    run.run(50);
    assert_eq!((run.count(2), run.count(3)), (0, 1));
}

#[test]
fn a_paused_servers_disk_catches_up_when_it_resumes() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(disk(2, Disk::Explicit));
    run.act(fire(1, TICK));
    run.act(fire(1, TICK));
    run.run(20);
    run.act(Action::Pause(n(2)));
    run.act(disk(2, Disk::Sync));
    run.run(20);
    assert_eq!(run.count(2), 0);
    run.act(Action::Resume(n(2)));
    run.run(20);
    assert_eq!((run.count(2), run.heard(1).len()), (2, 4));
}

#[test]
fn a_restart_does_not_fix_a_hung_disk() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(disk(2, Disk::Explicit));
    run.act(Action::Crash(n(2)));
    run.act(Action::Restart(n(2)));
    run.act(fire(1, TICK));
    run.run(50);
    assert_eq!((run.count(2), run.count(3)), (0, 1));
}
