//! Checks that the headline after each step of the classic partition experiment is about that step. The
//! shorter sequences are all in `tests/data/expected/openings`.

use super::decisions::why;
use super::{assert_committed, assert_title, mentions, played, text_of};
use playground::{HeadlineKind, HeadlineView, KeyEventKind};

/// Returns the headline a second after each action, in a five-server cluster.
fn headlines(protocol: &str, actions: &[&str]) -> Vec<HeadlineView> {
    let settings = format!("{protocol}\nservers 5\nclients 2\nauto-retry off");
    let mut script = "run 1500ms".to_owned();
    let after = |action: &&str| {
        script += &format!("\n{action}\nrun 1s");
        played(&settings, &script).feed(0, 0).headline
    };
    actions.iter().map(after).collect()
}

fn text(headline: &HeadlineView) -> String {
    format!("{} {}", headline.title, text_of(&headline.body))
}

fn assert_beginnings(said: &[HeadlineView], expected: &[&str]) {
    assert_eq!(said.len(), expected.len());
    for (said, expected) in said.iter().map(text).zip(expected) {
        assert!(said.starts_with(expected), "“{said}” should start with “{expected}”");
    }
}

const SPLIT: &str = "partition n4 n5 c1 | n1 n2 n3 c2";
const TO_MINORITY: &str = "submit c1 -> n4 set x=2";
const TO_MAJORITY: &str = "submit c2 -> n3 set x=3";

#[test]
fn a_minority_s_elections_do_not_hide_the_result_of_an_action() {
    let said = headlines("zab", &[SPLIT, TO_MINORITY, TO_MAJORITY, "heal"]);

    assert_title(&said[0], HeadlineKind::Steady, &["n3", "2"]);
    assert_eq!(text_of(&said[0].sentences[0]), "n5 lost its majority and stepped down.");

    assert_beginnings(
        &said[1..2],
        &["n4 turned x=2 away. It had no leader. n4's links to n1, n2 and n3 were cut."],
    );
    assert!(text(&said[1]).ends_with("c1 gave up, and doesn't know the outcome."), "{:?}", said[1]);

    assert_committed(&said[2], HeadlineKind::Request, "x=3");
    assert_beginnings(&said[3..], &["x=3 survived the partition."]);
    assert_ne!(said[2].title, said[3].title);
}

#[test]
fn firing_a_cut_off_server_s_timer_is_answered_at_once() {
    let script = "fire n1 election\nrun 200ms\npartition n3\nrun 2s\nfire n3 election";
    assert_title(&played("raft", script).feed(0, 0).headline, HeadlineKind::Election, &["n3"]);
}

#[test]
fn a_paxos_proposer_only_seeks_a_majority_for_the_writes_that_reach_it() {
    let said =
        headlines("paxos", &[SPLIT, TO_MINORITY, "submit c1 -> n4 set x=4", "submit c2 -> n4 set x=5"]);
    assert_beginnings(&said[2..], &["n4 can't get a majority for x=4.", "c2 timed out waiting for n4."]);
}

#[test]
fn paxos_only_lacks_a_quorum_if_no_side_has_one() {
    let kind = |script: &str| played("paxos\nservers 5\nclients 2", script).feed(0, 0).headline.kind;

    assert_eq!(kind("partition n5"), HeadlineKind::Steady);
    assert_eq!(kind(&format!("{SPLIT}\n{TO_MINORITY}\nrun 200ms")), HeadlineKind::Election);
    assert_eq!(kind("partition n1 n2 | n3 n4 | n5"), HeadlineKind::NoQuorum);
}

#[test]
fn paxos_reports_a_write_that_times_out_after_a_value_is_chosen() {
    let said = headlines("paxos", &["submit c1 set x=1", SPLIT, "crash n4\ncrash n5", TO_MINORITY]);
    assert_beginnings(&said[3..], &["x=2 timed out. x=1 is already chosen."]);
}

/// Leaves n1 as the leader of a minority, and makes n3 that of the majority.
const TWO_LEADERS: [&str; 2] = ["fire n1 election", "partition n1 n2 c1 | n3 n4 n5 c2\nfire n3 election"];
const TO_OLD_LEADER: &str = "submit c1 -> n1 set x=2";

#[test]
fn multi_paxos_says_that_a_stranded_write_is_undecided_until_its_slot_is_used() {
    let said = headlines("multi-paxos", &[&TWO_LEADERS[..], &[TO_OLD_LEADER, "heal", TO_MAJORITY]].concat());
    assert_beginnings(
        &said[3..4],
        &[
            "x=2 is still undecided. It's on 2 of 5 servers, and the leader, n3, hasn't proposed anything for \
             slot 1. n1 stepped down",
        ],
    );
    assert_title(&said[4], HeadlineKind::Truncated, &["x=3", "x=2"]);

    let writes = [TO_OLD_LEADER, "submit c1 -> n1 set y=4", TO_MAJORITY, "heal"];
    let said = headlines("multi-paxos", &[&TWO_LEADERS[..], &writes].concat());
    assert_title(&said[5], HeadlineKind::Truncated, &["x=3", "x=2"]);
    assert!(text(&said[5]).ends_with("y=4 is still undecided."), "{:?}", said[5]);
}

#[test]
fn a_surviving_write_that_a_later_leader_inherited_is_not_credited_to_its_copies() {
    let inherited =
        format!("hold messages AppendEntriesReply *->n3\n{TO_MAJORITY}\nrun 100ms\nfire n4 election");
    let said = headlines("raft", &[&TWO_LEADERS[..], &[TO_OLD_LEADER, &inherited, "heal"]].concat());
    assert_title(&said[4], HeadlineKind::Truncated, &["x=3", "x=2"]);
    assert_eq!(text_of(&said[4].sentences[0]), "x=3 was committed along with an entry from a later term.");
}

#[test]
fn the_headline_and_the_feed_name_the_same_cause_of_a_step_down() {
    let mut relayed = 0;
    for (protocol, seed) in
        ["raft", "multi-paxos"].into_iter().flat_map(|one| (1..=8).map(move |seed| (one, seed)))
    {
        let script = "run 1500ms\npartition follower.1 follower.2\nrun 2s\nheal\nuntil not leader within 1s";
        let feed = played(&format!("{protocol}\nservers 5\nseed {seed}"), script).feed(0, 40);
        let row = feed.events.iter().find(|row| row.kind == KeyEventKind::SteppedDown).expect("a step-down");

        let (title, row) = (&feed.headline.title, text_of(&row.sentence));
        assert_eq!(mentions(title).first(), mentions(&row).last(), "{title} {row}");
        relayed += usize::from(title.contains("passed on"));
    }
    assert!(relayed > 0, "no leader heard of the term from a server other than its candidate");
}

#[test]
fn a_closed_connection_is_blamed_on_the_fault_that_stalled_it_even_if_that_has_ended() {
    let causes = |settings: &str, script: &str, kind| {
        let script = format!("until leader == n3 within 2s\nrun 200ms\n{script}");
        why(played(settings, &script).as_mut(), kind).join(" ")
    };
    let names_fault = |causes: String, fault: &str| assert!(causes.contains(fault), "{causes}");

    // n1's clock is slow, so only the leader gives up during the cut.
    let dropped =
        "clock n1 25%\nrun 100ms\ncut n1<->n3\nrun 700ms\nheal\nuntil n1.role == Looking within 50ms";
    names_fault(causes("zab", dropped, KeyEventKind::Election), "n1 and n3 was cut");

    let steps_down = "until n3.role == Looking within 50ms";
    let brief = format!("partition n3 | n1 n2\nrun 20ms\nheal\n{steps_down}");
    names_fault(causes("zab\nengine 8", &brief, KeyEventKind::SteppedDown), "n3 was isolated");
    let paused = format!("pause n3\nrun 1s\nresume n3\n{steps_down}");
    names_fault(causes("zab", &paused, KeyEventKind::SteppedDown), "n3 paused");

    let unrelated =
        format!("partition n3 | n1 n2\nrun 100ms\nheal\nrun 5ms\ncrash n1\ncrash n2\n{steps_down}");
    let unrelated = causes("zab", &unrelated, KeyEventKind::SteppedDown);
    assert!(unrelated.contains("n2 crashed") && !unrelated.contains("isolated"), "{unrelated}");
}

#[test]
fn each_side_of_a_partition_starts_an_election_in_its_own_row_but_only_one_is_numbered() {
    let script = "until leader == n5 within 2s\nrun 200ms\npartition n4 n5 | n1 n2 n3\nrun 1s";
    let events = played("zab\nservers 5", script).feed(0, usize::MAX).events;

    let rows = events.iter().rev().filter(|event| text_of(&event.sentence).contains("stopped following"));
    let rows: Vec<_> = rows.map(|event| (event.servers.join(" "), event.is_unnumbered)).collect();
    assert_eq!(rows, [("n1 n2 n3".to_owned(), true), ("n4".to_owned(), false)]);
}
