//! Checks that the narrator reports what happened, in runs where the usual explanation would be false.

use super::decisions::why;
use super::{assert_title, headline, played, text_of};
use playground::{HeadlineKind, KeyEventKind, Run};

const RAFT: &str = "raft\noption election-timeout-max 1200ms";
const MULTI_PAXOS: &str = "multi-paxos\noption election-timeout-max 1200ms";

/// Plays a script on the sandbox's cluster, once n5 has become its leader.
fn sandbox(protocol: &str, script: &str) -> Box<dyn Run> {
    played(
        &format!("{protocol}\nservers 5\nclients 2\nseed 16\nauto-retry off"),
        &format!("run 1500ms\n{script}"),
    )
}

/// Returns every row of the feed with its causes and its note, oldest first.
fn narration(run: &mut dyn Run) -> String {
    let mut sentences = Vec::new();
    for event in run.feed(0, usize::MAX).events.iter().rev() {
        let why = run.causes(event.id).expect("a key event");
        sentences.push(text_of(&event.sentence));
        sentences.extend(why.causes.iter().map(|cause| text_of(&cause.sentence)));
        sentences.push(why.note);
    }
    sentences.join(" ")
}

#[track_caller]
fn assert_says(said: &str, wanted: &str, unwanted: &str) {
    assert!(said.contains(wanted) && !said.contains(unwanted), "{said}");
}

#[test]
fn a_retry_is_answered_with_how_often_it_was_applied() {
    let crash = "run 70ms\ncrash n5";
    let lost_reply = "until inflight(ClientReply) > 0 within 1s\ndrop ClientReply n5->c1";
    for (protocol, fault) in [(RAFT, crash), (RAFT, lost_reply), (MULTI_PAXOS, crash)] {
        let mut run =
            sandbox(protocol, &format!("submit c1 -> n5 set x=1\n{fault}\nrun 2s\nretry c1\nrun 1s"));
        let wanted = "after retrying: x=1 is saved. The command was applied only once.";
        assert_says(&headline(run.as_mut()), wanted, "unknown");
    }

    let script = format!("submit c1 -> n5 incr x\n{lost_reply}\nrun 1s\nretry c1\nrun 1s");
    let mut run = sandbox(&format!("{RAFT}\nwithout run-each-command-once"), &script);
    assert_says(&why(run.as_mut(), KeyEventKind::Answered)[0], "applied twice", "once");
}

#[test]
fn taking_and_receiving_a_snapshot_are_reported() {
    for protocol in [RAFT, MULTI_PAXOS, "zab"] {
        let script = "crash n1\nsubmit c1 -> n5 set x=1\nrun 500ms\nsnapshot n5";
        assert_says(&headline(sandbox(protocol, script).as_mut()), "n5 took a snapshot.", "is told");

        let mut run = sandbox(protocol, &format!("{script}\nrestart n1\nrun 1s"));
        assert_title(&run.feed(0, 0).headline, HeadlineKind::Steady, &["n1"]);
        assert_says(&headline(run.as_mut()), "It received n5's snapshot.", "took");
    }
}

#[test]
fn a_crashed_server_does_not_answer() {
    let script = "submit c1 -> n5 get x\nuntil inflight(ClientReply) > 0 within 1s\ncrash n5\nrun 100ms";
    assert_eq!(
        why(sandbox(RAFT, script).as_mut(), KeyEventKind::Answered)[0],
        "c1 got n5's answer: there is no x."
    );
}

#[test]
fn a_discarded_write_that_was_acknowledged_is_pointed_out() {
    let script = "partition n4 n5\nsubmit c1 -> n5 set x=1\nrun 2s\nheal\nrun 1s";
    let mut run = sandbox(&format!("{RAFT}\nwithout respond-after-applying"), script);
    assert_says(&headline(run.as_mut()), "c1 was told that its write had succeeded.", "No acknowledged");
}

#[test]
fn a_superseded_leader_is_not_said_to_be_able_to_commit() {
    let mut run = sandbox(RAFT, "partition n5\nrun 1500ms\ncrash n1\nheal");
    assert_says(&headline(run.as_mut()), "reaches 4 of 5 servers.", "can commit");
}

#[test]
fn a_value_can_be_replaced_after_the_choice() {
    let script = "partition n5 n1\nsubmit c1 -> n5 set x=1\nrun 2s\nsubmit c2 -> leader set x=2\nrun 700ms\nheal\nrun 1s";
    assert_says(&narration(sandbox(MULTI_PAXOS, script).as_mut()), "replaced x=1", "Until a value is chosen");
}

#[test]
fn a_restarted_server_is_not_said_to_be_down() {
    let mut run = sandbox("zab", "crash n5\nsubmit c1 -> n5 set x=1\nrun 300ms\nrestart n5\nrun 300ms");
    assert_says(&narration(run.as_mut()), "because n5 was down", "is down");
}

#[test]
fn a_stall_is_explained_by_its_partition_too() {
    let mut run = sandbox(RAFT, "partition n5 n2\ncrash n5\ncrash n1");
    assert_eq!(
        why(run.as_mut(), KeyEventKind::Stalled)[1..4],
        ["n2 and n5 were partitioned from the rest.", "n5 crashed.", "n1 crashed."]
    );
}

#[test]
fn paxos_neither_stalls_nor_returns_its_value_after_the_choice() {
    let script = "submit c1 -> n1 set x=1\nrun 1s\ncrash n1\ncrash n2\nsubmit c1 -> n3 set x=2\nrun 1s";
    let said = narration(played("paxos", script).as_mut());
    assert_says(&said, "x=1 was chosen", "stalled");
    assert_says(&said, "c1 got n3's answer: x=2 failed", "answered with");
}

#[test]
fn no_message_is_said_to_cross_a_closed_channel() {
    let cuts = "run 1500ms\ncut n1 -> n3\ncut n2 -> n3";
    assert_says(&headline(played("zab", cuts).as_mut()), "hears back from only 1 of 3", "can send");

    let said = narration(played("zab", &format!("{cuts}\nrun 1s")).as_mut());
    assert_says(&said, "n3 doesn't hear back from any other member", "messages get to");
}

#[test]
fn a_step_down_is_not_blamed_on_a_fault_from_before_the_election() {
    let mut run = sandbox("zab", "partition n5\nrun 1s\npause n4\nrun 1500ms\nresume n4\nrun 800ms");
    assert_says(&why(run.as_mut(), KeyEventKind::SteppedDown).join(" "), "n4 stepped down", "isolated");
}

#[test]
fn a_step_down_is_not_blamed_on_another_candidate() {
    let script =
        "fire n1 election\ndeliver all\nfire n2 election\nfire n3 election\ndeliver RequestVote n2->n1";
    let said = why(played("raft", script).as_mut(), KeyEventKind::SteppedDown).join(" ");
    assert_says(&said, "n2 timed out and started an election", "n3");
}
