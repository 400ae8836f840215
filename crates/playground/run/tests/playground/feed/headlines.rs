//! Checks the headline's claims against the frames of random runs with membership changes, snapshots, pre-votes and
//! slow networks.

use super::claims::{is_running, node, values};
use super::{leads, open, text_of};
use crate::random::Random;
use playground::frame::{CellView, Frame};
use playground::{FeedView, FrameLimits, KeyEventKind, Run};
use std::collections::BTreeSet;

const SEEDS: u64 = 3;
const ACTIONS_PER_RUN: usize = 10;
const ROWS: usize = 3;
const SERVERS: u64 = 4;

/// Tests the values in the gaps of a sentence against the frame.
type Check = fn(&[&str], &Frame) -> bool;

const CLAIMS: &[(&str, Check)] = &[
    ("The cluster has stalled.", |_, frame| !frame.meter.connected || is_reconfiguring(frame)),
    ("The cluster is still stalled.", |_, frame| !frame.meter.connected || is_reconfiguring(frame)),
    ("{} is safe on {} of {} disks.", |gaps, frame| {
        let cells = frame.nodes.iter().flat_map(|node| &node.cells);
        let writes: Vec<&CellView> =
            cells.filter(|cell| cell.chosen && gaps[0].ends_with(&cell.chip)).collect();
        let is_copy = |cell: &CellView| {
            writes.iter().any(|write| match cell.snapshot_from {
                Some(_) => cell.index >= write.index,
                None => cell.index == write.index && cell.chosen,
            })
        };
        let members = || frame.nodes.iter().filter(|node| node.membership.is_none());
        let disks = members().filter(|node| node.cells.iter().any(|cell| cell.durable && is_copy(cell)));
        let whose = if members().count() < frame.nodes.len() { " voters'" } else { "" };

        // The frame no longer has the write's index once every server has compacted it.
        writes.is_empty()
            || is_reconfiguring(frame)
            || [gaps[1], gaps[2]] == [disks.count().to_string(), format!("{}{whose}", members().count())]
    }),
    ("The cluster is stuck.", |_, frame| frame.meter.stuck.is_some()),
    ("It has made no progress for at least 5 s, although {}.", |gaps, frame| {
        frame.meter.stuck.as_ref().is_some_and(|stuck| stuck.although == gaps[0])
    }),
    ("Only {} of {} servers {} running, and a majority is {}.", |gaps, frame| {
        let members = || frame.nodes.iter().filter(|node| node.membership.is_none());
        let (running, all) = (members().filter(|node| is_running(node)).count(), members().count());
        [gaps[0], gaps[1], gaps[3]] == [running, all, all / 2 + 1].map(|count| count.to_string())
    }),
    ("{} was removed, so it doesn't count.", |gaps, frame| is_outside(frame, gaps[0])),
    ("{} never learned of its removal, so it keeps starting elections.", |gaps, frame| {
        is_outside(frame, gaps[0]) && node(frame, gaps[0]).kind == "seeking" && frame.meter.connected
    }),
    ("With “{}” on, a leader would ignore it.", |_, frame| {
        frame.meter.connected && frame.meter.stuck.is_none()
    }),
    ("{} is the leader of {} {}.", |gaps, frame| {
        leads(node(frame, gaps[0])) && node(frame, gaps[0]).term.to_string() == gaps[2]
    }),
    ("{} timed out and is asking for {}.", |gaps, frame| node(frame, gaps[0]).kind == "seeking"),
    ("{} is asking whether it could win.", |gaps, frame| node(frame, gaps[0]).kind == "seeking"),
    ("{} has caught up.", |gaps, frame| {
        let leaders = frame.nodes.iter().filter(|node| leads(node));
        let snapshots = leaders.flat_map(|node| &node.cells).filter(|cell| cell.snapshot_from.is_some());
        snapshots.map(|cell| cell.index).all(|index| index <= node(frame, gaps[0]).commit)
    }),
];

fn is_outside(frame: &Frame, name: &str) -> bool {
    node(frame, name).membership == Some("outside")
}

/// Whether a log has an uncommitted configuration. The servers then use other quorums than the liveness meter.
fn is_reconfiguring(frame: &Frame) -> bool {
    let mut cells = frame.nodes.iter().flat_map(|node| &node.cells);
    cells.any(|cell| !cell.chosen && cell.chip.starts_with("members"))
}

/// Checks the moment at the cursor, and returns the patterns that its headline matches.
fn check(run: &mut dyn Run, feed: &FeedView, name: &str) -> Vec<&'static str> {
    let frame = run.frame_in(FrameLimits::PAGE);
    let said = format!("{} {}", feed.headline.title, text_of(&feed.headline.body));
    let place = format!("{name}event {}: {said}", frame.position);

    let has_rival_leaders = frame.nodes.iter().filter(|node| leads(node)).count() > 1;
    let is_stalled = !frame.meter.connected && !is_reconfiguring(&frame) && !has_rival_leaders;
    assert!(!is_stalled || said.contains(" stalled"), "{place}");
    assert!(frame.meter.stuck.is_none() || said.contains("is stuck") || said.contains(" stalled"), "{place}");

    let new = feed.events.iter().filter(|event| event.position == frame.position);
    for event in new.filter(|event| event.kind == KeyEventKind::CaughtUp) {
        let commit = node(&frame, &event.servers[0]).commit;
        assert!(frame.nodes.iter().all(|node| node.commit <= commit), "{place}");
    }

    let caption = frame.told.as_ref().filter(|caption| caption.position == frame.position);
    if caption.is_some_and(|caption| caption.text.contains("timer has run out")) {
        let event = run.explain(frame.position).expect("an event").event;
        assert!(event.contains("timer"), "{event} in {place}");
    }

    let mut matched = Vec::new();
    for sentence in said.split_inclusive(". ").map(str::trim_end) {
        for (pattern, is_true) in CLAIMS {
            let Some(gaps) = values(pattern, sentence) else { continue };
            assert!(is_true(&gaps, &frame), "“{sentence}” in {place}");
            matched.push(*pattern);
        }
    }
    matched
}

/// Returns a few scenario lines. The run may refuse any of them.
fn random_actions(random: &mut Random, value: usize) -> Vec<String> {
    let any = 1 + random.below(SERVERS);
    let other = 1 + any % SERVERS;
    match random.below(9) {
        0 | 1 => (0..3).map(|key| format!("submit c1 set k{key}={value}")).collect(),
        2 => vec![format!("remove n{any}")],
        3 => vec![format!("add n{any}")],
        4 => vec![format!("crash n{any}"), format!("crash n{other}")],
        5 => vec![format!("partition n{any}"), format!("submit c1 set x={value}")],
        _ => (1..=SERVERS).map(|n| format!("restart n{n}")).chain(["heal".to_owned()]).collect(),
    }
}

/// Plays a random run, and returns the patterns that its headlines match.
fn check_run(settings: &str, seed: u64) -> BTreeSet<&'static str> {
    let name = format!("consensus 1\nprotocol {settings}\nservers {SERVERS}\nseed {seed}\n");
    let mut run = open(&name);
    let mut random = Random(seed);
    let mut matched = BTreeSet::new();
    let mut feed = run.feed(0, ROWS);

    for value in 0..ACTIONS_PER_RUN {
        for _ in 0..40 + random.below(80) {
            let is_stale = run.step() && run.position() >= feed.valid_until;
            if is_stale {
                feed = run.feed(0, ROWS);
            }
            // The page keeps a feed for as long as it's valid, so it has to stay true until its last event.
            if is_stale || run.position() + 1 == feed.valid_until {
                matched.extend(check(run.as_mut(), &feed, &name));
            }
        }
        for line in random_actions(&mut random, value) {
            if run.act(&line).is_ok() {
                feed = run.feed(0, ROWS);
                matched.extend(check(run.as_mut(), &feed, &name));
            }
        }
    }
    matched
}

#[test]
fn the_headline_is_true_with_membership_changes_snapshots_pre_votes_and_slow_networks() {
    let settings = [
        "raft",
        "raft\noption pre-vote on\noption snapshot-after 3\noption snapshot-chunk 1",
        "raft\nnetwork latency 200ms..700ms",
        "multi-paxos\noption snapshot-after 3",
        "zab\nnetwork latency 200ms..700ms",
    ];
    let runs = settings.iter().flat_map(|settings| (0..SEEDS).map(|seed| check_run(settings, seed)));
    let matched: BTreeSet<&str> = runs.flatten().collect();

    let missed: Vec<_> =
        CLAIMS.iter().map(|(pattern, _)| pattern).filter(|one| !matched.contains(*one)).collect();
    assert!(missed.is_empty(), "no run produced {missed:?}");
}
