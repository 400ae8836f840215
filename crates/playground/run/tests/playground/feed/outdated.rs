//! Checks that a headline doesn't go on reporting something that has stopped being true.

use super::{headline, leads, played};
use playground::frame::Frame;

/// Checks that no headline has a phrase at a moment that contradicts it, and that the run has such a moment. The script
/// has `; ` between its lines.
#[track_caller]
fn assert_never_says(phrase: &str, contradicts: impl Fn(&Frame) -> bool, settings: &str, script: &str) {
    let mut run = played(&settings.replace("; ", "\n"), &script.replace("; ", "\n"));
    let mut moments = 0;
    for position in 1..=run.position() {
        run.seek(position);
        if contradicts(&run.frame()) {
            moments += 1;
            let text = headline(run.as_mut());
            assert!(!text.contains(phrase), "at {}: {text}", run.at());
        }
    }
    assert!(moments > 0, "nothing in the run contradicts “{phrase}”");
}

fn has_committed(frame: &Frame, write: &str) -> bool {
    frame.nodes.iter().flat_map(|node| &node.cells).any(|cell| cell.chip == write && cell.chosen)
}

#[test]
fn a_removed_server_is_still_a_running_server() {
    let script = "run 1500ms\nremove n2\nrun 700ms\ncrash n1\nrun 400ms";
    let text = headline(played("raft\nservers 2\nseed 60", script).as_mut());
    assert!(text.contains("No voting member is running. n2 was removed"), "{text}");
}

#[test]
fn a_split_vote_is_over_once_a_later_term_has_begun() {
    assert_never_says(
        "The vote for term 2 is split",
        |frame| frame.nodes.iter().any(|node| node.term_number > 2),
        "raft; servers 3; clients 2; seed 74; auto-retry off",
        "run 1500ms; crash n2; switch auto-retry on; run 400ms; partition n3 c1 | n1 n2 c2; run 60ms; submit c2 -> n1 set x=12; \
         run 20ms; submit c1 -> n3 set x=13; run 1500ms; restart n2; submit c2 -> n1 set y=16; run 1500ms",
    );
}

#[test]
fn a_leader_that_was_elected_again_has_not_stepped_down() {
    assert_never_says(
        "n6 stepped down.",
        |frame| leads(&frame.nodes[5]),
        "raft; servers 7; clients 2; seed 50",
        "run 1500ms; switch auto-retry off; run 1500ms; hold messages n2->n5; run 400ms; clock n3 50%; run 1500ms; \
         partition n4 n5 n6 c1 | n1 n2 n3 n7 c2; run 150ms; submit c1 -> n4 set x=5; run 1s; heal; run 2500ms",
    );
}

#[test]
fn a_server_that_has_backed_down_is_not_campaigning() {
    assert_never_says(
        "n3 is cut off, so it's trying",
        |frame| frame.nodes[2].kind != "seeking",
        "multi-paxos; servers 5; clients 2; seed 79",
        "run 1500ms; network all loss 20% duplicate 20%; run 150ms; submit c1 -> n1 set x=2; run 20ms; \
         partition n3 n4 c1 | n1 n2 n5 c2; run 400ms; switch auto-retry off; run 150ms; fire n3 election; \
         run 60ms; submit c2 -> n2 set y=7; run 1s; snapshot n5; run 1500ms",
    );
}

#[test]
fn a_paused_server_is_not_establishing_an_epoch() {
    assert_never_says(
        "is establishing",
        |frame| frame.nodes.iter().any(|node| node.paused),
        "zab; servers 6; clients 2; seed 92",
        "run 1500ms; disk n4 200ms; run 60ms; partition n5 n6 c1 | n1 n2 n3 n4 c2; run 700ms; \
         submit c1 -> n6 cas x 5 v6; run 1500ms; heal; pause n4; run 20ms",
    );
}

#[test]
fn a_retry_that_was_refused_has_not_survived() {
    let script = "run 1500ms\npartition n5 n1 c1 | n2 n3 n4 c2\nrun 400ms\nsubmit c1 -> n1 cas x 1 v2\nrun 20ms\n\
                  submit c2 -> n2 set x=3\nrun 20ms\nheal\nrun 1s";
    let text = headline(played("raft\nservers 5\nclients 2\nseed 45", script).as_mut());
    assert!(text.starts_with("x=3 survived, but c1's retry of cas x 1 v2 was refused."), "{text}");
}

#[test]
fn a_write_that_a_retry_has_committed_needs_no_majority() {
    assert_never_says(
        "can't get a majority for x=6",
        |frame| has_committed(frame, "x=6"),
        "raft; servers 7; clients 2; seed 40",
        "run 1500ms; crash n1; run 400ms; restart n1; run 700ms; partition n7 n1 n2 c1 | n3 n4 n5 n6 c2; \
         run 20ms; try delay AppendEntries n2->n7 by 50ms; run 1500ms; \
         submit c2 -> n5 set x=6; run 60ms; fire n6 election; run 700ms; \
         partition n2 c2 | n1 n3 n4 n5 n6 n7 c1; run 1500ms",
    );
}

#[test]
fn a_write_that_is_committed_at_another_index_was_not_left_uncommitted() {
    assert_never_says(
        "x=16, which reached only 1 of 3 and was never committed",
        |frame| has_committed(frame, "x=16"),
        "raft; servers 3; clients 2; seed 80; option check-quorum on",
        "run 1500ms; partition n3 c1 | n1 n2 c2; run 700ms; submit c2 -> n2 set x=2; run 20ms; \
         submit c2 -> n2 set x=3; run 2500ms; submit c2 -> n2 append x a4; submit c2 -> n2 set x=5; run 60ms; \
         submit c2 -> n2 get x; submit c2 -> n1 set y=7; run 1s; submit c2 -> n2 set x=8; run 400ms; \
         submit c2 -> n2 set x=9; run 1500ms; heal; run 20ms; submit c1 -> n2 set x=11; run 1500ms; \
         submit c1 -> n2 set x=14; run 700ms; partition n1 c1 | n2 n3 c2; run 1500ms; \
         submit c2 -> n2 set x=16; run 20ms; heal; run 1500ms",
    );
}

#[test]
fn a_ballot_from_before_a_restart_was_not_started_by_the_heal() {
    let script = "run 1500ms\npartition n3 c1 | n1 n2 n4 c2\nsubmit c1 -> n3 set x=2\nrun 2500ms\npartition n1\nrun 60ms\n\
                  submit c1 -> n2 set x=6\nrun 1500ms\ncrash n1\nrun 400ms\npartition n3 c1 | n1 n2 n4 c2\nrun 60ms\n\
                  restart n1\nheal\nrun 150ms";
    let text =
        headline(played("multi-paxos\nservers 4\nclients 2\nseed 78\nauto-retry off", script).as_mut());
    assert!(
        text.starts_with("n2 saw a newer ballot and stepped down. It learned of ballot 5.1 from n1."),
        "{text}"
    );
}

#[test]
fn a_server_on_the_leaders_side_is_not_cut_off() {
    // n2 still goes by the old members, of which it only reaches two.
    let script = "run 1500ms\nhold timers n2\nhold timers n3\nhold timers n4\nhold messages n5->n2\nremove n3\nrun 500ms\n\
                  remove n4\nrun 500ms\npartition n1 n3 n4 | n2 n5";
    let text = headline(played("raft\nservers 5\nseed 16", script).as_mut());
    assert!(text.starts_with("n1 and n4 are cut off from the majority."), "{text}");
}

#[test]
fn a_split_vote_names_the_paused_server_that_could_still_decide_it() {
    let script = "hold timers\npause n3\nfire n1 election\nfire n2 election\nrun 100ms";
    let text = headline(played("raft", script).as_mut());
    assert!(text.contains("is split.") && text.ends_with("n3 is paused."), "{text}");
}
