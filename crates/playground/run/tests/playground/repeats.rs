//! Tests where *Step* and *Back* stop.

use crate::feed::played;
use playground::{KeyEventKind, Run, StepCard};

const PROTOCOLS: [&str; 4] = ["raft", "multi-paxos", "zab", "paxos"];
const BOTH_SIDES: &str = "run 1s\nsubmit c1 set x=1\nrun 600ms\npartition n4 n5 c1 | n1 n2 n3 c2\nrun 170ms\n\
                          submit c1 -> n5 set x=2\nrun 2s\nsubmit c2 -> n1 set x=3\nrun 1s\nheal\nrun 1s";

/// Plays a script on a cluster like the sandbox's, in which n5 is the first leader.
fn sandbox(protocol: &str, script: &str) -> Box<dyn Run> {
    let has_timeout = ["raft", "multi-paxos"].contains(&protocol);
    let timeout = if has_timeout { "option election-timeout-max 1200ms" } else { "" };
    played(&format!("{protocol}\nservers 5\nclients 2\nseed 16\nauto-retry off\n{timeout}"), script)
}

fn step(run: &mut dyn Run) -> StepCard {
    assert!(run.skip_repeats(true));
    run.step_card(run.position()).expect("the event exists")
}

/// Steps from the start to the cursor or just past it, and returns the positions of the stops.
fn stops(run: &mut dyn Run) -> Vec<u32> {
    let end = run.position();
    run.seek(1);

    let mut stops = vec![1];
    while run.position() < end && run.skip_repeats(true) {
        stops.push(run.position());
    }
    stops
}

/// Goes back to the start, and returns the positions of the stops in the order of the run. The moment just before an
/// action is left out, unless it's one of the `forward` stops.
fn stops_going_back(run: &mut dyn Run, back: fn(&mut dyn Run) -> bool, forward: &[u32]) -> Vec<u32> {
    let mut stops = Vec::new();
    loop {
        let before_action = run.frame().user_actions.map(|last| last.position);
        if !back(run) {
            break;
        }

        let position = run.position();
        if before_action != Some(position) || forward.contains(&position) {
            stops.insert(0, position);
        }
    }
    stops.dedup();
    stops
}

#[test]
fn no_skipped_event_changes_a_server() {
    for protocol in PROTOCOLS {
        let mut run = sandbox(protocol, BOTH_SIDES);
        let stops = stops(&mut *run);
        for position in (1..run.position()).filter(|position| !stops.contains(position)) {
            let mut card = run.step_card(position).expect("the event exists");
            // In ZAB every server counts every vote, which would take dozens of presses.
            card.changes.retain(|change| (protocol, &*change.name) != ("zab", "votes"));
            assert_eq!(card.changes, [], "{protocol}: {}", card.title);
        }
    }
}

#[test]
fn going_back_retraces_the_stops_even_after_an_action() {
    for protocol in PROTOCOLS {
        let mut run = sandbox(protocol, &[BOTH_SIDES; 4].join("\n"));
        let stops = stops(&mut *run);
        run.act("crash n1").expect("n1 is up");

        assert_eq!(stops_going_back(&mut *run, |run| run.skip_repeats(false), &stops), stops, "{protocol}");
    }
}

#[test]
fn going_back_after_an_action_returns_to_its_moment() {
    for protocol in PROTOCOLS {
        let mut run = sandbox(protocol, "");
        run.run(playground::Time::ms(843));
        let moment = |run: &dyn Run| (run.frame().at, run.position());

        let mut before = Vec::new();
        for action in ["submit c1 -> n2 set x=1", "crash n1"] {
            before.push(moment(&*run));
            run.act(action).expect("the action is possible");
        }

        for expected in before.into_iter().rev() {
            assert!(run.skip_broadcast(false));
            assert_eq!(moment(&*run), expected, "{protocol}");
        }
        assert!(run.skip_broadcast(true) && run.skip_broadcast(true));
        assert!(!run.frame().nodes[0].up, "{protocol}");
    }
}

#[test]
fn a_partition_shows_one_lost_heartbeat_and_both_votes_that_elect_the_next_leader() {
    let mut run = sandbox("raft", "run 1s\npartition n4 n5");
    let mut messages = Vec::new();
    while run.frame().nodes.iter().filter(|node| node.role == "Leader").count() < 2 {
        messages.push(step(&mut *run).message);
    }

    assert!(messages.len() <= 12, "{}", messages.len());
    let heartbeats = messages.iter().flatten().filter(|message| message.routine);
    assert_eq!(heartbeats.map(|message| message.lost).collect::<Vec<_>>(), [true]);
    assert_eq!(messages.iter().flatten().filter(|message| message.kind == "RequestVoteReply").count(), 2);
}

#[test]
fn the_heartbeats_that_confirm_a_read_are_shown() {
    let mut run = played("raft\nservers 5\noption reads read-index", "run 2s\nsubmit c1 -> leader get x");
    let kinds: Vec<_> = (0..10).filter_map(|_| step(&mut *run).message).map(|message| message.kind).collect();
    assert_eq!(kinds.iter().filter(|kind| **kind == "AppendEntriesReply").count(), 4, "{kinds:?}");
}

#[test]
fn a_heal_shows_the_entries_that_a_follower_sets_aside_but_only_one_refusal() {
    for (protocol, kind, expected) in [("zab", "TRUNC", 2), ("multi-paxos", "Nack", 1)] {
        let mut run = sandbox(protocol, BOTH_SIDES);
        let arrivals = stops(&mut *run).into_iter().filter_map(|stop| run.step_card(stop).ok()?.message);
        assert_eq!(arrivals.filter(|message| message.kind == kind).count(), expected, "{protocol}");
    }
}

#[test]
fn an_idle_cluster_shows_one_whole_round_of_heartbeats_and_then_moves_by_rounds() {
    let mut run = sandbox("raft", "run 2s");
    let cards: Vec<_> = (0..11).map(|_| step(&mut *run)).collect();
    let events: Vec<u32> = cards.iter().map(|card| card.position - cards[0].position).collect();
    assert_eq!(events, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 18]);
    assert_eq!([0, 9, 10].map(|n| &cards[n].title), ["n5's heartbeat timer expires."; 3]);

    for card in cards.iter().rev().skip(1) {
        assert!(run.skip_repeats(false));
        assert_eq!(run.position(), card.position);
    }
}

#[test]
fn a_cluster_that_sends_nothing_moves_by_one_timer() {
    for (cluster, script) in [("zab", "run 1s\ncrash n1\ncrash n2"), ("raft\nservers 1", "run 1s")] {
        // This is far enough from the last new event for *Back* not to find it.
        let mut run = played(cluster, &format!("{script}\nrun 1000s"));
        for forward in [false, false, true, true, true, true] {
            let before = run.frame().at;
            assert!(run.skip_broadcast(forward));
            assert!(run.frame().at.abs_diff(before) < 1_000_000, "{cluster}");
        }
    }
}

#[test]
fn stepping_stops_where_the_story_waits_and_then_continues() {
    let mut run = sandbox("raft", "run 2s\nstop\nrun 1s\ncrash n1");
    run.seek_time(playground::Time::ms(1_500));

    step(&mut *run);
    assert!(run.frame().pause.is_some());
    step(&mut *run);
    assert!(!run.frame().nodes[0].up);
}

/// Presses *Step* from the start to a position or just past it, and returns the cards.
fn presses(run: &mut dyn Run, end: u32) -> Vec<StepCard> {
    run.seek(1);

    let mut cards = Vec::new();
    while run.position() < end && run.skip_broadcast(true) {
        cards.push(run.broadcast_card(run.position()).expect("the event exists"));
    }
    cards
}

#[test]
fn combined_cards_cover_every_stop_once_and_back_retraces_them() {
    for protocol in PROTOCOLS {
        let mut run = sandbox(protocol, &[BOTH_SIDES; 2].join("\n"));
        let stops = stops(&mut *run);
        let cards = presses(&mut *run, stops[stops.len() - 1]);

        let covered =
            cards.iter().flat_map(|card| card.earlier.iter().map(|one| one.position).chain([card.position]));
        assert_eq!(covered.collect::<Vec<_>>(), stops[1..], "{protocol}");

        run.act("crash n1").expect("n1 is up");
        let forward: Vec<u32> = [1].into_iter().chain(cards.iter().map(|card| card.position)).collect();
        let backward = stops_going_back(&mut *run, |run| run.skip_broadcast(false), &forward);
        assert_eq!(backward, forward, "{protocol}");
    }
}

#[test]
fn the_reply_that_completes_a_majority_has_its_own_card() {
    let mut run = played("raft\nservers 7\nnetwork latency 10ms", "fire n1 election\nrun 20ms");
    let end = run.position();
    let cards = presses(&mut *run, end);

    let titles: Vec<&str> = cards[1..4].iter().map(|card| &*card.title).collect();
    assert_eq!(
        titles,
        [
            "n2, n3, n4, n5, n6 and n7 receive RequestVote from n1.",
            "n1 receives RequestVoteReply from n2 and n3.",
            "n1 receives RequestVoteReply from n4.",
        ]
    );
    let votes = &cards[2].changes[0];
    assert_eq!([votes.before.as_deref(), votes.after.as_deref()], [Some("1 of 7"), Some("3 of 7")]);
}

#[test]
fn a_press_ends_at_the_acceptance_that_chooses_a_value() {
    for protocol in ["paxos", "multi-paxos"] {
        let mut run = sandbox(protocol, "run 1s\nsubmit c1 -> n5 set x=1\nrun 500ms");
        let events = run.feed(0, 10).events;
        let choice =
            events.iter().find(|event| event.kind == KeyEventKind::Committed).expect("x=1 is chosen");

        let last = presses(&mut *run, choice.position).pop().expect("a card");
        assert_eq!((last.position, last.earlier.len()), (choice.position, 1), "{protocol}");
    }
}

#[test]
fn a_refusal_and_a_story_s_stop_each_interrupt_a_broadcast() {
    for script in ["run 5ms\nfire n4 election\nrun 20ms", "until n3.term == 1 within 1s\nstop\nrun 20ms"] {
        let mut run = played("raft\nservers 5\nnetwork latency 10ms", &format!("fire n1 election\n{script}"));
        let end = run.position();
        let titles: Vec<String> = presses(&mut *run, end).into_iter().map(|card| card.title).collect();
        assert!(titles.iter().any(|title| title == "n2 and n3 receive RequestVote from n1."), "{titles:?}");
    }
}
