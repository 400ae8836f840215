//! Checks what the headline and the feed say about clusters that don't recover, and about runs that reach a limit.

use std::assert_matches;

use super::{headline, open, played, text_of};
use playground::{KeyEventKind, Run, Time};

/// Returns the rows of the feed, newest first.
fn rows(run: &mut dyn Run) -> Vec<String> {
    run.feed(0, usize::MAX).events.iter().map(|event| text_of(&event.sentence)).collect()
}

/// From hashicorp/raft issue 535.
#[test]
fn a_removed_server_does_not_make_up_for_a_lost_majority() {
    let script = "fire n1 election\nrun 300ms\ncrash n2\nremove n2\nrun 500ms\ncrash n1\nrestart n2\n\
                  submit c1 -> n3 set x=1\nrun 3s";
    let said = headline(played("raft", script).as_mut());
    assert_eq!(
        said,
        "x=1 isn't committed. The cluster has stalled. Only 1 of 2 servers is running, and a majority is 2. n2 \
         was removed, so it doesn't count."
    );
}

#[test]
fn a_connected_majority_that_makes_no_progress_is_called_stuck() {
    let script = "until leader and n1.phase == broadcast within 2s\ncrash n1\nsubmit c1 -> n3 set x=1\nrun 500ms\n\
                  disk n1 600ms\ncrash n3\nrestart n1\nsubmit c1 -> n2 set x=2\nrun 10s";
    let mut run = played("zab", script);
    assert_eq!(
        headline(run.as_mut()),
        "The cluster is stuck. It has made no progress for at least 5 s, although n1 and n2 are connected. n1's disk \
         was slow (600ms). n2 is establishing epoch 18."
    );
}

#[test]
fn a_stuck_cluster_keeps_its_known_reason() {
    let script = "fire n1 election\nrun 300ms\ncut n2 -> n1\ncut n3 -> n1\nsubmit c1 -> n1 set x=1\nrun 6s";
    assert_eq!(
        headline(played("raft", script).as_mut()),
        "The cluster is stuck. It has made no progress for at least 5 s, although n2 and n3 are connected. n1 can \
         send, but can't hear a majority."
    );
}

/// From hashicorp/consul issue 9609.
#[test]
fn a_follower_has_not_caught_up_while_it_needs_another_snapshot() {
    let writes = |key: fn(u32) -> u32, count| -> String {
        (0..count).map(|n| format!("submit c1 -> n1 set k{}={n}\nrun 150ms\n", key(n))).collect()
    };
    let (before, after) = (writes(|n| n, 12), writes(|_| 0, 30));
    let script = format!(
        "fire n1 election\nrun 100ms\ncrash n3\n{before}restart n3\n{after}expect n3.last < n1.snapshot"
    );
    let mut run = played("raft\noption snapshot-after 3\noption snapshot-chunk 1", &script);
    assert!(rows(run.as_mut()).iter().all(|row| !row.contains("caught up")));
    assert!(run.feed(0, usize::MAX).events.iter().any(|event| event.kind == KeyEventKind::Installed));

    let later = Time(run.at().0 + 5_000_000);
    run.run(later);
    assert_eq!(rows(run.as_mut())[0], "n3 caught up to index 43 after receiving n1's snapshot.");
}

/// Returns the rows about servers whose commit index has reached the cluster's, newest first.
fn catch_ups(run: &mut dyn Run) -> Vec<String> {
    let events = run.feed(0, usize::MAX).events;
    let rows = events.iter().filter(|event| event.kind == KeyEventKind::CaughtUp);
    rows.map(|event| text_of(&event.sentence)).collect()
}

#[test]
fn a_catch_up_is_reported_however_the_server_fell_behind() {
    let ways = [
        ("cut n1 <-> n3", "restore n1 <-> n3"),
        ("network n1 <-> n3 loss 100%", "network n1 <-> n3 loss 0%"),
        ("hold messages n1 -> n3", "release messages *"),
    ];
    for (fault, repair) in ways {
        let script = format!(
            "hold timers n3\nfire n1 election\nrun 300ms\n{fault}\nsubmit c1 -> n1 set x=1\nrun 300ms\n{repair}\nrun 1s"
        );
        assert_eq!(catch_ups(played("raft", &script).as_mut()), ["n3 caught up to index 2."], "{fault}");
        assert_eq!(
            catch_ups(played("multi-paxos", &script).as_mut()),
            ["n3 caught up to slot 1."],
            "{fault}"
        );
    }
}

#[test]
fn a_new_member_is_reported_to_have_received_a_snapshot() {
    let script = "fire n1 election\nrun 300ms\nsnapshot n1\nadd n4\nrun 1s";
    let rows = catch_ups(played("raft\nservers 4\nmembers n1 n2 n3", script).as_mut());
    assert_matches!(&rows[..], [row] if row.ends_with("after receiving n1's snapshot."));
}

#[test]
fn a_distant_follower_is_not_behind() {
    let writes = "submit c1 -> n1 set x=1\nrun 200ms\n".repeat(10);
    let script =
        format!("hold timers n3\nnetwork n1 <-> n3 latency 150ms\nfire n1 election\nrun 1s\n{writes}run 1s");
    for protocol in ["raft", "multi-paxos"] {
        assert_eq!(catch_ups(played(protocol, &script).as_mut()), [""; 0], "{protocol}");
    }
}

#[test]
fn a_server_with_a_different_log_has_not_caught_up() {
    let script = "fire n1 election\nrun 500ms\nsubmit c1 set x=1\nrun 500ms\ncrash n1\nwipe n2\nwipe n3\n\
                  restart n2\nrestart n3\nrun 2s\nrestart n1\nrun 1s\nsubmit c1 get x\nrun 1s";
    assert_eq!(
        catch_ups(played("raft", script).as_mut()),
        [
            "n2 caught up to index 2 after its restart.",
            "n1 disagreed with n3 about what was committed at index 2."
        ]
    );
}

#[test]
fn a_leader_that_commits_its_own_removal_has_not_caught_up() {
    let script = "fire n1 election\nrun 500ms\ncut n1 <-> n2\nremove n1\ncrash n1\nrestart n1\nheal\nrun 2s";
    assert_eq!(
        catch_ups(played("raft\nservers 2", script).as_mut()),
        ["n1 committed its own log up to index 3."]
    );
}

#[test]
fn a_follower_that_refuses_an_earlier_epoch_has_not_lost_contact() {
    let script = "crash n1\nhold messages LEADERINFO\nuntil n3.accepted_epoch == 1 within 1s\ncrash n2\nrestart n2\n\
                  until n3.accepted_epoch == 2 within 3s\ncrash n3\nrelease messages LEADERINFO\ncrash n2\n\
                  restart n2\nrestart n1\nuntil leader and n1.phase == broadcast within 3s\nrestart n3\nrun 1s";
    let rows = rows(played("zab\nnetwork latency 10ms", script).as_mut());
    assert!(rows.contains(&"n3 stopped following n2 and started an election.".to_owned()), "{rows:#?}");
}

#[test]
fn a_heal_only_mentions_a_partition_if_there_was_one() {
    let said = ["cut n1 <-> n2", "partition n1"].map(|fault| {
        let mut run = played("raft", &format!("{fault}\nheal"));
        [rows(run.as_mut()).remove(0), run.frame().caption.expect("an action has a caption").text]
    });
    assert_eq!(
        said,
        [
            ["All links were restored.", "All links work again."],
            ["The partition healed.", "The partition is healed: all links work again."]
        ]
    );
}

#[test]
fn the_headline_says_when_a_run_has_reached_a_limit() {
    let mut run = open("consensus 1\nprotocol raft\nservers 12\ndisk 1s\noption heartbeat-interval 1ms\n");
    run.run(Time(600_000_000));
    let end = run.position();
    assert_eq!(
        headline(run.as_mut()),
        "This run ends here. It has reached a limit: more than 20,000 writes and messages are waiting for disks."
    );

    run.seek(end - 1);
    assert_eq!(run.feed(0, 0).valid_until, end, "the page has to fetch that headline");
}

#[test]
fn discarded_entries_are_still_reported_after_a_restart_with_a_long_log() {
    let writes = "submit c1 -> n1 set x=1\nrun 300ms\n".repeat(40);
    let script = format!(
        "fire n1 election\nrun 100ms\n{writes}partition n1 c1 | n2 n3\nsubmit c1 -> n1 set x=2\nrun 50ms\ncrash n1
        heal\nrun 1s\nrestart n1\nrun 1s"
    );
    let mut run = played("raft\nauto-retry off", &script);

    let events = run.feed(0, usize::MAX).events;
    let discards = events.iter().filter(|event| event.kind == KeyEventKind::Truncated);
    let sentences: Vec<String> = discards.map(|event| text_of(&event.sentence)).collect();
    assert_matches!(&sentences[..], [only] if only.contains("x=2") && only.contains("42"));
}

/// Returns the rows that say that a new leader filled a gap.
fn filled_gaps(run: &mut dyn Run) -> Vec<String> {
    rows(run).into_iter().filter(|row| row.contains("filled the gap")).collect()
}

#[test]
fn proposing_an_old_no_op_again_is_not_called_filling_a_gap() {
    let gap = "fire n1 election\nrun 100ms\nsubmit c1 -> n1 set x=1\nuntil n1.last == 1 within 100ms
        drop Accept n1->n2\ndrop Accept n1->n3\nsubmit c2 -> n1 set y=2\nuntil n1.last == 2 within 100ms
        crash n1\nrun 50ms\nfire n2 election\nrun 1s";
    let writes = "submit c1 -> n2 set x=3\nrun 100ms\n".repeat(40);
    let script =
        format!("{gap}\n{writes}crash n2\nrestart n2\nfire n2 election\nrun 100ms\nexpect leader == n2");
    let mut run = played("multi-paxos\nclients 2\nauto-retry off", &script);

    assert_eq!(filled_gaps(run.as_mut()), ["n2 filled the gap in slot 1 with a no-op."]);
}

#[test]
fn replacing_a_reported_value_with_a_no_op_is_not_called_filling_a_gap() {
    let script = "fire n1 election\ndeliver Prepare n1->n2\ndeliver Promise n2->n1\nsubmit c1 -> n1 set x=1
        deliver ClientRequest c1->n1\ndeliver Accept n1->n2
        fire n3 election\ndeliver Prepare n3->n2\ndeliver Promise n2->n3\nexpect n3.log[1] == \"no-op\"";
    let mut run = played("multi-paxos\nwithout minority-report-counts", script);

    assert_eq!(filled_gaps(run.as_mut()), [""; 0]);
}
