//! Tests for the liveness meter, which detects a cluster that could make progress but doesn't.

use playground::{MeterView, Run, Time};
use protocols::PROTOCOLS;

const SECOND: u64 = 1_000_000;

fn open(settings: &str, lines: &str) -> Box<dyn Run> {
    let text = format!("consensus 1\nprotocol {settings}\n\n{lines}\n");
    PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).run
}

/// Returns the meter's reading at a time.
fn at(run: &mut dyn Run, at: u64) -> MeterView {
    run.seek_time(Time(at));
    run.frame().meter
}

/// Returns how long the cluster has been stalled at time `at`.
fn stalled(meter: &MeterView, at: u64) -> u64 {
    meter.since.map_or(0, |since| at - since.at)
}

/// Returns the longest stall in the first ten seconds.
fn longest(settings: &str, lines: &str) -> u64 {
    let meter = at(open(settings, lines).as_mut(), 10 * SECOND);
    meter.longest.map_or(0, |stall| stall.time).max(stalled(&meter, 10 * SECOND))
}

const ASK: &str = "run 1s\nsubmit c1 set x=1\nrun 9s";

#[test]
fn the_cluster_stalls_without_random_timeouts_but_not_with_them() {
    let even = "raft\nservers 4\nnetwork latency 20ms";
    let mut off = open(&format!("{even}\nwithout random-timeout"), ASK);
    let mut stalled_at = |seconds: u64| stalled(&at(off.as_mut(), seconds * SECOND), seconds * SECOND);
    let rising = [2, 4, 8].map(&mut stalled_at);
    assert!(rising[0] > SECOND && rising[1] > 3 * SECOND && rising[2] > 7 * SECOND, "{rising:?}");
    let meter = at(off.as_mut(), 8 * SECOND);
    assert!(meter.connected && meter.who.contains("n1, n2, n3 and n4"), "{meter:?}");
    assert_eq!(meter.wanted, "They have no leader.");
    let with = at(open(even, ASK).as_mut(), 8 * SECOND);
    assert_eq!((with.since, with.wanted.as_str()), (None, "No commands are pending."));
}

#[test]
fn a_command_stalls_if_no_server_starts_an_election() {
    let off = longest("raft\nwithout timeout-starts-election", ASK);
    let on = longest("raft", ASK);
    assert!(off > 4 * on, "{off} without, {on} with it");
}

#[test]
fn a_cluster_without_a_majority_does_not_count_as_stalled() {
    let lines =
        "until leader within 5s\ncrash n1\ncrash n2\nsubmit c1 -> n3 set x=1\nrun 3s\nrestart n1\nrun 3s";
    let mut run = open("raft", lines);
    let meter = at(run.as_mut(), 3 * SECOND);
    assert!(!meter.connected && meter.since.is_none(), "{meter:?}");
    assert!(meter.who.starts_with("No majority is connected"), "{meter:?}");
    let meter = at(run.as_mut(), 7 * SECOND);
    assert!(meter.connected && meter.since.is_none(), "{meter:?}");
}

#[test]
fn no_protocol_stalls_without_faults() {
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let mut run = open(protocol, "run 2s\nsubmit c1 set x=1\nrun 6s");
        let meter = at(run.as_mut(), 8 * SECOND);
        assert_eq!((meter.connected, meter.since), (true, None), "{protocol}: {meter:?}");
        assert!(meter.longest.is_none_or(|stall| stall.time < 2 * SECOND), "{protocol}: {meter:?}");
    }
}
