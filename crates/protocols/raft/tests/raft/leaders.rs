//! Tests for replication that the scenarios don't cover.

use crate::cluster::Cluster;
use protocol::{Answer, Reply, Verdict};
use raft::{Message, rules};

fn entries(message: &Message) -> (u64, usize) {
    match message {
        Message::AppendEntries(request) => (request.prev_log_index, request.entries.len()),
        other => panic!("expected AppendEntries, not {other:?}"),
    }
}

// Raft §5.3: append, replicate in parallel, commit at a majority, apply, answer.
#[test]
fn a_command_is_stored_replicated_committed_applied_and_answered() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    assert_eq!((cluster.texts(1), cluster.commit(1)), (vec!["x=a".to_string()], 0));
    assert_eq!(
        cluster.network().iter().map(|flying| entries(&flying.message)).collect::<Vec<_>>(),
        [(0, 1), (0, 1)]
    );
    cluster.deliver("AppendEntries", 1, 2);
    assert_eq!((cluster.commit(1), cluster.answers().len()), (0, 0));
    // With three servers, one acknowledgement plus the leader's own copy is a majority.
    cluster.deliver("AppendEntriesReply", 2, 1);
    assert_eq!((cluster.commit(1), cluster.answers()[0].2.clone()), (1, Answer::Done(Reply::Stored)));
    assert_eq!(
        cluster.sentence(1, rules::COMMIT_OWN_TERM_ONLY),
        "n1 commits entry 1 because 2 of 3 servers have stored it."
    );
    // The second acknowledgement only updates the leader's record of n3.
    cluster.deliver("AppendEntries", 1, 3);
    cluster.deliver("AppendEntriesReply", 3, 1);
    assert_eq!((cluster.commit(1), cluster.peer(1, 3, "match_index"), cluster.answers().len()), (1, 1, 1));
    // Followers learn the new commit index from the next message (§5.3).
    assert_eq!((cluster.commit(2), cluster.view(2).state.len()), (0, 0));
    cluster.heartbeat(1);
    cluster.deliver_all();
    assert!((2..=3).all(|n| cluster.commit(n) == 1 && cluster.view(n).state.len() == 1));
    cluster.assert_invariants_hold();
}

// Fig. 2, AppendEntries, step 5: the follower's commit index is capped, but the sentence must quote the
// leader's.
#[test]
fn a_follower_that_commits_less_than_the_leader_says_why() {
    let mut cluster = Cluster::new(3, &[("max-entries-per-append", 1)], &[]);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    cluster.write(1, "b");
    cluster.replicate(1, 2);
    cluster.heartbeat(1);
    cluster.deliver("AppendEntries", 1, 3);
    cluster.deliver("AppendEntriesReply", 3, 1);
    cluster.deliver("AppendEntries", 1, 3);
    assert_eq!((cluster.commit(1), cluster.commit(3)), (2, 1));
    assert_eq!(
        cluster.sentence(3, rules::COMMIT_ONLY_WHAT_WAS_CHECKED),
        "n1 has committed up to entry 2, but its message stops at entry 1, so n3 only commits that far."
    );
    cluster.deliver_all();
    assert_eq!(
        cluster.sentence(3, rules::COMMIT_ONLY_WHAT_WAS_CHECKED),
        "n1 tells n3 that entries up to 2 are committed."
    );
}

/// Returns the `prev_log_index` and entry count of each message in flight to n2.
pub(crate) fn in_flight(cluster: &Cluster) -> Vec<(u64, usize)> {
    cluster.network().iter().filter(|flying| flying.to == 2).map(|flying| entries(&flying.message)).collect()
}

// Dissertation §10.2.2: a leader can send more entries before earlier ones are acknowledged, up to a limit.
#[test]
fn pipelining_sends_entries_without_waiting_for_replies() {
    let mut cluster = Cluster::new(2, &[("max-inflight-msgs", 2)], &[]);
    cluster.elect(1, &[2], 1);
    ["a", "b", "c"].iter().for_each(|value| cluster.write(1, value));
    assert_eq!(in_flight(&cluster), [(0, 1), (1, 1)], "each entry is sent once, and the third waits");
    cluster.deliver("AppendEntries", 1, 2);
    cluster.deliver("AppendEntriesReply", 2, 1);
    assert_eq!(in_flight(&cluster), [(1, 1), (2, 1)]);
    cluster.lose("AppendEntries", 1, 2);
    cluster.deliver_all();
    assert_eq!(
        (cluster.commit(1), cluster.terms(2).len()),
        (1, 1),
        "entries after the lost one are rejected"
    );
    cluster.heartbeat(1);
    cluster.deliver_all();
    assert_eq!((cluster.commit(1), cluster.terms(2).len()), (3, 3));
    cluster.assert_invariants_hold();
}

// In etcd's terms, a leader probes until it knows where the logs match, and then replicates.
#[test]
fn a_leader_shows_the_replication_state_of_each_follower() {
    let log = &[1, 1, 1][..];
    let mut cluster =
        Cluster::preset(&[(1, None, log), (1, None, &[]), (1, None, log)], &[("max-inflight-msgs", 9)], &[]);
    cluster.elect(1, &[3], 2);
    let state = |cluster: &Cluster| cluster.view(1).peers[0].facts.last().expect("a fact").clone();
    assert_eq!(state(&cluster), ("state", "probe".into()));
    cluster.heartbeat(1);
    cluster.deliver("AppendEntries", 1, 2);
    cluster.deliver("AppendEntriesReply", 2, 1);
    assert_eq!(state(&cluster), ("state", "replicate".into()));
    cluster.deliver_all();
    assert_eq!(cluster.terms(2).len(), 3);
}

// Messages can be reordered, so an old rejection must have no effect.
#[test]
fn a_duplicated_rejection_is_ignored() {
    let mut cluster = Cluster::preset(&[(1, None, &[1, 1, 1]), (1, None, &[]), (1, None, &[])], &[], &[]);
    cluster.elect(1, &[3], 2);
    cluster.heartbeat(1);
    cluster.deliver("AppendEntries", 1, 2);
    let refusal = cluster.last_sent().message.clone();
    cluster.deliver("AppendEntriesReply", 2, 1);
    cluster.deliver("AppendEntries", 1, 2);
    cluster.deliver("AppendEntriesReply", 2, 1);
    assert_eq!((cluster.peer(1, 2, "match_index"), cluster.peer(1, 2, "next_index")), (3, 4));
    cluster.lose_all();
    cluster.receive(2, 1, refusal);
    assert_eq!((cluster.peer(1, 2, "next_index"), cluster.network().len()), (4, 0));
}

// Raft §5.2: heartbeats are ordinary AppendEntries. They are frequent, so they should report as little as
// possible.
#[test]
fn a_routine_heartbeat_reports_only_one_rule() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    cluster.replicate(1, 2);
    cluster.replicate(1, 2);
    cluster.heartbeat(1);
    let before = cluster.all_firings().len();
    cluster.deliver("AppendEntries", 1, 2);
    let [(2, firing)] = cluster.all_firings()[before..] else { panic!("more than one rule") };
    assert_eq!((firing.rule, firing.verdict), (rules::HEARTBEATS_RESTART_TIMER, Verdict::Held));
}

// The page shows this tally while a leader collects acknowledgements.
#[test]
fn a_leader_shows_who_holds_its_newest_entry() {
    let mut cluster = Cluster::new(5, &[], &[]);
    cluster.elect(1, &[2, 3], 1);
    assert_eq!((cluster.view(1).tally, cluster.view(1).note.as_str()), (None, "leads term 1"));
    cluster.write(1, "a");
    cluster.replicate(1, 4);
    let view = cluster.view(1);
    let cells = cluster.cells(1);
    let tally = view.tally.expect("the leader has a tally");
    assert_eq!(
        (tally.have.iter().map(|n| n.0).collect::<Vec<_>>(), tally.need, tally.of),
        (vec![1, 4], 3, 5)
    );
    assert_eq!(view.note, "entry 1 on 2 of 5, needs 3");
    assert_eq!(cells[0].acks.len(), 2);
    assert!(cells[0].durable && !cells[0].committed);
}
