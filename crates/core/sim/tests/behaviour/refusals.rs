//! An impossible action is refused with a reason and changes nothing.

use crate::harness::{DatagramHarness, client, cut, fire, fixed_latency, n, ping, server, submit};
use crate::toy::{ALARM, CLIENT_MODE, MAX_TICK, MIN_TICK, NO_LEADER, TICK};
use protocol::{ClientId, Op, Span, TimerId};
use sim::{Action, Change, Filter, Kind, Link, MessageRef, Target};

/// Returns a cluster in mid-run, with pings in flight, a pending request and timers running.
fn busy() -> DatagramHarness {
    let mut run = DatagramHarness::new(|config| {
        config.options[MIN_TICK] = 40_000;
        config.options[MAX_TICK] = 90_000;
    });
    run.run(95);
    run.act(submit(1, None));
    run.act(fire(1, TICK));
    run
}

#[test]
fn actions_on_missing_servers_and_clients_are_refused() {
    let mut run = busy();
    run.assert_refused(Action::Crash(n(4)), "there is no n4: the servers are n1 to n3");
    run.assert_refused(Action::Wipe(n(0)), "there is no n0: the servers are n1 to n3");
    run.assert_refused(submit(2, None), "there is no c2: the clients are c1 to c1");
    run.assert_refused(submit(1, Some(n(9))), "there is no n9: the servers are n1 to n3");
    run.assert_refused(Action::Crash(Target::Follower(3)), "there is no follower.3 at this moment");
    run.assert_refused(Action::Crash(Target::Follower(0)), "there is no follower.0 at this moment");
    run.assert_refused(Action::Restart(Target::LastCrashed), "no server is down at this moment");
    run.assert_refused(fire(1, TimerId(9)), "n1's timer is not running");
    let sync = Action::Submit { client: ClientId(1), to: None, op: Op::Sync { key: "x".into() } };
    run.assert_refused(sync, "nobody needs one");
    run.assert_refused(Action::Snapshot(n(1)), "nobody keeps a log");
    run.assert_refused(Action::Change { change: Change::Add(n(1)), at: n(2) }, "nobody joins or leaves");
    let mut leaderless = DatagramHarness::new(|config| {
        config.options[CLIENT_MODE] = NO_LEADER;
        config.clients = 0;
    });
    leaderless.assert_refused(Action::Pause(Target::Leader), "no server leads at this moment");
    leaderless.assert_refused(submit(1, None), "there is no c1: this run has no clients");
}

#[test]
fn actions_on_a_server_in_the_wrong_state_are_refused() {
    let mut run = busy();
    run.assert_refused(Action::Restart(n(2)), "n2 is not down");
    run.assert_refused(Action::Resume(n(2)), "n2 is not paused");
    run.act(Action::Pause(n(2)));
    run.assert_refused(Action::Pause(n(2)), "n2 is paused");
    run.assert_refused(Action::Sync(n(2)), "n2 is paused");
    run.assert_refused(fire(2, TICK), "n2 is paused");
    run.act(Action::Crash(n(2)));
    run.assert_refused(Action::Crash(n(2)), "n2 is down");
    run.assert_refused(Action::Pause(n(2)), "n2 is down");
    run.assert_refused(Action::Resume(n(2)), "n2 is down");
    run.assert_refused(Action::Sync(n(2)), "n2 is down");
    run.assert_refused(fire(2, TICK), "n2 is down");
}

#[test]
fn stopped_timers_and_invalid_clock_rates_are_refused() {
    let mut run = busy();
    run.assert_refused(fire(1, ALARM), "n1's alarm timer is not running");
    let wrong = "a clock runs at 0.1 to 10 times true time";
    run.assert_refused(Action::Clock { node: n(1), rate: 99_999 }, wrong);
    run.assert_refused(Action::Clock { node: n(1), rate: 10_000_001 }, wrong);
}

#[test]
fn only_a_leader_can_transfer_leadership_and_only_to_another_server() {
    let mut run = busy();
    let transfer = |from, to| Action::Transfer { from: n(from), to: n(to) };
    run.assert_refused(transfer(2, 3), "n2 does not lead");
    run.assert_refused(transfer(1, 1), "n1 leads already");
    run.assert_refused(transfer(1, 4), "there is no n4: the servers are n1 to n3");
    run.act(Action::Pause(n(1)));
    run.assert_refused(transfer(1, 2), "n1 is paused");
    run.act(Action::Resume(n(1)));
    run.act(transfer(1, 2));
    run.act(Action::Crash(n(1)));
    run.assert_refused(transfer(1, 2), "n1 is down");
}

#[test]
fn links_that_do_not_exist_or_are_not_cut_are_refused() {
    let mut run = busy();
    run.assert_refused(cut(server(1), server(1), true), "n1 has no link to itself");
    run.assert_refused(Action::Heal, "nothing is cut");
    run.assert_refused(Action::Restore { a: server(1), b: server(2) }, "n1 and n2 are not cut");
    run.assert_refused(Action::Partition(vec![vec![server(1)], vec![server(1)]]), "n1 stands in two groups");
    run.assert_refused(
        Action::Partition(vec![vec![server(1), Target::Leader.into_place()]]),
        "n1 stands in two groups",
    );
    let mut two = DatagramHarness::new(|config| config.clients = 2);
    two.assert_refused(
        cut(client(1), client(2), true),
        "no link joins c1 and c2: clients talk to servers only",
    );
}

trait IntoPlace {
    fn into_place(self) -> sim::Place;
}

impl IntoPlace for Target {
    fn into_place(self) -> sim::Place {
        sim::Place::Server(self)
    }
}

#[test]
fn invalid_link_settings_are_refused() {
    let mut run = busy();
    let mut link = |link: Link, why: &str| run.assert_refused(Action::Network { ends: None, link }, why);
    link(
        Link { least: Span(2), most: Span(1), ..fixed_latency(1) },
        "the shortest latency is longer than the longest",
    );
    link(Link { jitter: Span(3_600_000_001), ..fixed_latency(1) }, "a latency is at most one hour");
    link(Link { loss: 1_000_001, ..fixed_latency(1) }, "a chance is at most 100%");
}

#[test]
fn actions_on_missing_messages_are_refused() {
    let mut run = busy();
    run.assert_refused(Action::Drop(ping(3, 2, 1)), "no Ping is in flight from n3 to n2");
    run.assert_refused(Action::Deliver(ping(1, 2, 2)), "only 1 Ping in flight from n1 to n2, there is no #2");
    run.assert_refused(
        Action::Delay(ping(1, 2, 0), Span(1)),
        "only 1 Ping in flight from n1 to n2, there is no #0",
    );
    let reply = MessageRef { kind: Kind::Reply, from: server(1), to: client(1), nth: 1 };
    run.assert_refused(Action::Duplicate(reply), "no ClientReply is in flight from n1 to c1");
}

#[test]
fn an_undeliverable_message_cannot_be_delivered_manually() {
    let mut run = busy();
    run.act(Action::Pause(n(2)));
    run.assert_refused(Action::Deliver(ping(1, 2, 1)), "n2 is paused");
    run.act(Action::Crash(n(2)));
    run.assert_refused(Action::Deliver(ping(1, 2, 1)), "n2 is down");
    run.act(cut(server(1), server(3), true));
    run.assert_refused(Action::Deliver(ping(1, 3, 1)), "the link from n1 to n3 is cut");
    run.act(Action::Heal);
    run.assert_refused(Action::Deliver(ping(1, 3, 1)), "the link from n1 to n3 is cut");
    run.assert_refused(Action::Duplicate(ping(1, 3, 1)), "that message is lost already");
    run.assert_refused(Action::Delay(ping(1, 3, 1), Span(1)), "that message is lost already");
}

#[test]
fn a_hold_that_does_not_exist_cannot_be_released() {
    let mut run = busy();
    run.assert_refused(Action::ReleaseMessages(Filter::default()), "no such hold on messages");
    run.assert_refused(Action::ReleaseTimers(None), "those timers are not held");
    run.act(Action::HoldTimers(Some(n(1))));
    run.assert_refused(Action::ReleaseTimers(Some(n(2))), "those timers are not held");
}

#[test]
fn a_refusal_still_counts_as_an_event() {
    let mut run = busy();
    let position = run.sim.position();
    let now = run.sim.events_now();
    assert!(run.sim.act(&Action::Heal, &mut run.lines).is_err());
    assert_eq!((run.sim.position(), run.sim.events_now()), (position + 1, now + 1));
}
