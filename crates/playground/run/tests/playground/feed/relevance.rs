//! Checks that the headline, the feed and "Why?" leave out old news and unrelated faults.

use super::decisions::why;
use super::{headline, played, text_of};
use playground::{KeyEventKind, Run};

/// Returns the rows of a kind, oldest first.
fn rows(run: &mut dyn Run, kind: KeyEventKind) -> Vec<String> {
    let events = run.feed(0, usize::MAX).events;
    events.iter().rev().filter(|event| event.kind == kind).map(|event| text_of(&event.sentence)).collect()
}

#[test]
fn the_headline_ends_with_the_reply_to_a_client() {
    for (protocol, script) in [
        ("multi-paxos", "submit c1 -> follower.1 set x=1"),
        ("zab", "submit c1 -> leader set x=1\ncrash leader\nrestart last-crashed"),
    ] {
        let said = headline(played(protocol, &format!("run 1500ms\n{script}\nrun 3s")).as_mut());
        assert!(said.ends_with("c1 has its reply."), "{said}");
    }
}

#[test]
fn the_headline_contains_no_rule_keys() {
    let one = "zab\nwithout accepted-epoch-survives-crash";
    let said = headline(played(one, "run 1s").as_mut());
    assert!(said.contains("yet. Try it with a server that crashes and restarts."), "{said}");

    let said = headline(played(&format!("{one}\nwithout current-epoch-survives-crash"), "run 1s").as_mut());
    assert!(said.contains("The switched rules haven't made a difference yet."), "{said}");
}

#[test]
fn a_crashed_server_is_not_said_to_start_an_election() {
    let script = "run 1500ms\npartition n1\nrun 1s\ncrash n1\nrun 2s\ncrash leader\nrun 1s";
    let mut said = rows(played("zab\nservers 5\nseed 16", script).as_mut(), KeyEventKind::Election);
    said.retain(|row| row.contains("stopped following"));
    assert_eq!(
        said,
        [
            "n1 stopped following n5 and started an election.",
            "n2, n3 and n4 stopped following n5 and started an election."
        ]
    );
}

#[test]
fn a_zab_redirect_is_not_blamed_on_the_server_being_a_follower() {
    let script = "run 1500ms\npartition leader follower.1\nsubmit c1 -> leader set x=1\nrun 2s";
    let said = rows(played("zab\nservers 5\nclients 2", script).as_mut(), KeyEventKind::Retried);
    assert!(said.iter().any(|row| row == "c1 was redirected from n2 to n4."), "{said:?}");
}

#[test]
fn an_election_is_blamed_on_the_crash_and_not_on_other_links() {
    let settings = "multi-paxos\noption election-timeout-max 1200ms\nservers 5\nclients 2\nseed 16";
    for fault in ["cut c2 <-> n4", "cut n2 <-> n4", "partition c2 | n1 n2 n3 n4 n5"] {
        let script =
            format!("run 1500ms\n{fault}\nrun 2s\ncrash leader\nrun 100ms\nrestart last-crashed\nrun 2s");
        let mut run = played(settings, &script);
        let actions = rows(run.as_mut(), KeyEventKind::Action);
        let [.., cut, crash, _] = &actions[..] else { panic!("{actions:?}") };

        let answer = why(run.as_mut(), KeyEventKind::Elected);
        assert!(answer.contains(crash) && !answer.contains(cut), "{answer:?}");
    }
}

#[test]
fn a_cut_link_to_a_crashed_server_is_not_given_as_a_cause() {
    let script = "fire n1 election\nrun 200ms\ncut n1 <-> n3\ncrash n1\nrun 2s\ncrash n2\nrun 1s";
    let mut run = played("raft", script);
    for kind in [KeyEventKind::Elected, KeyEventKind::Stalled] {
        let answer = why(run.as_mut(), kind).join(" ");
        assert!(answer.contains("n1 crashed.") && !answer.contains("link"), "{answer}");
    }
}

#[test]
fn a_split_vote_is_reported_without_predicting_the_next_election() {
    let script = "fire n1 election\nfire n2 election\nfire n3 election\ndisk n2 hangs\ndisk n3 hangs";
    let mut run = played("raft", script);
    let events = run.feed(0, usize::MAX).events;
    let split = events.iter().find(|event| event.kind == KeyEventKind::SplitVote).expect("a split vote");
    assert_eq!(run.causes(split.id).expect("a key event").note, "");
}

#[test]
fn a_zab_server_that_refuses_its_leader_is_not_said_to_have_lost_it() {
    let script = "hold messages LEADERINFO n2->n1\npartition n3\nuntil n2.accepted_epoch == 1 within 2s
        hold timers n2\nfire n1 limit\nheal\npartition n2\nrelease messages LEADERINFO n2->n1
        until leader == n3 within 2s\ncrash n3\nrestart n3\nuntil leader == n3 within 2s
        crash n3\nheal\nuntil n1.leader == n2 within 2s\nuntil n1.role == Looking within 2s";
    let answer = why(played("zab\noption election oracle", script).as_mut(), KeyEventKind::Election);
    let [row, cause, rule] = &answer[..] else { panic!("{answer:?}") };
    assert!(row.starts_with("n1 stopped following n2") && cause.contains("epoch 2"), "{answer:?}");
    assert_eq!(rule, "accept-no-earlier-epoch");
}

#[test]
fn the_headline_only_asks_for_an_option_that_is_off() {
    for rule in ["ask-before-standing", "keep-vote-on-step-down"] {
        let asks = |value: &str| {
            let settings = format!("raft\noption pre-vote {value}\nwithout {rule}");
            headline(played(&settings, "run 10ms").as_mut()).contains("Try it with")
        };
        assert_eq!(["off", "on"].map(asks), [true, false], "{rule}");
    }
}

#[test]
fn the_headline_does_not_ask_for_a_disk_or_a_cluster_size_that_the_run_has() {
    let asks = |settings: &str, script: &str| {
        let mut run = played(settings, &format!("{script}\nrun 10ms"));
        let said = headline(run.as_mut());
        assert_eq!(run.feed(0, 0).headline.dormant.len(), 1, "{said}");
        said.contains("Try it with")
    };

    let lone_leader = "raft\nservers 1\nwithout count-itself-when-durable";
    assert!(asks(lone_leader, "run 1s"));
    assert!(!asks(lone_leader, "run 1s\ndisk n1 hangs\nsubmit c1 set x=1\nrun 400ms"));

    let forgetful = "raft\nwithout remember-lost-entries";
    assert_eq!(
        ["", "damage n1 entry 1"].map(|line| asks(forgetful, &format!("run 1s\n{line}"))),
        [true, false]
    );

    for (rule, too_few, enough) in [("more-than-half", 5, 6), ("compare-term-first", 4, 5)] {
        let asks_with = |servers: u8| asks(&format!("raft\nservers {servers}\nwithout {rule}"), "");
        assert_eq!([too_few, enough].map(asks_with), [true, false], "{rule}");
    }
}
