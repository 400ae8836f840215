//! Tests for durability and disk damage. A server that loses an entry may have been part of the majority that
//! committed it.

use crate::cluster::Cluster;
use crate::leaders::in_flight;
use crate::snapshots::{chunk, lagging};
use protocol::{Durable as _, Input, Message as _, NodeId, Requirement, RuleId, Span, Term};
use raft::{Message, rules};

/// Returns a cluster where n1 leads term 1, n1 and n2 have two entries, and n3 has none.
pub(crate) fn written(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::new(3, options, off);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    cluster.write(1, "b");
    cluster.replicate(1, 2);
    assert_eq!((cluster.commit(1), cluster.terms(2), cluster.terms(3)), (2, vec![1, 1], vec![]));
    cluster
}

// A message can require three things of a disk: a term, a vote in that term, and the log up to an index.
#[test]
fn a_disk_covers_what_was_written_and_nothing_else() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.timeout(1);
    let request = cluster.network()[0].message.requirement();
    assert!(cluster.disk(1).covers(&request) && !cluster.disk(3).covers(&request));
    cluster.deliver("RequestVote", 1, 2);
    let vote = cluster.last_sent().message.requirement();
    assert!(cluster.disk(2).covers(&vote));
    cluster.deliver("RequestVoteReply", 2, 1);
    cluster.write(1, "a");
    cluster.lose_all_but(|flying| !flying.message.is_routine());
    cluster.deliver("AppendEntries", 1, 2);
    let stored = cluster.last_sent().message.requirement();
    assert_eq!(stored.index, 1);
    assert!(cluster.disk(2).covers(&stored) && !cluster.disk(3).covers(&stored));
    let mut later = cluster.disk(2).clone();
    later.current_term = later.current_term.next();
    later.voted_for = None;
    assert!(later.covers(&vote) && later.covers(&stored), "a later term supersedes old claims");
}

// A run only shows that some message was sent too early, so each condition needs a case that it alone decides.
#[test]
fn a_disk_checks_each_part_of_a_requirement() {
    let mut cluster = written(&[], &[]);
    cluster.snapshot(1);
    cluster.write(1, "c");
    let disk = cluster.disk(1);

    let term = |number| Requirement { term: Term::new(number), ..Requirement::default() };
    let vote = |n| Requirement { supported: Some(NodeId(n)), ..term(1) };
    let entry = |index, hash| Requirement { index, hash, ..term(1) };
    let hash = |index| disk.log.hash_at(index).unwrap();

    for (case, need, is_covered) in [
        ("a later term", term(2), false),
        ("its vote", vote(1), true),
        ("a vote for another server", vote(2), false),
        ("an entry inside its snapshot", entry(1, 7), true),
        ("its snapshot", entry(2, hash(2)), true),
        ("a different snapshot", entry(2, 7), false),
        ("its last entry", entry(3, hash(3)), true),
        ("a different last entry", entry(3, 7), false),
        ("an entry beyond its log", entry(4, 7), false),
    ] {
        assert_eq!(disk.covers(&need), is_covered, "{case}");
    }

    let empty = cluster.disk(3);
    assert!(!empty.covers(&Requirement { supported: Some(NodeId(1)), ..term(0) }), "it hasn't voted");
    assert!(empty.covers(&Requirement { hash: 7, ..term(0) }), "the hash doesn't matter at index 0");
}

// The checker can only report an early message if the message says what it depends on.
#[test]
fn each_message_states_what_must_be_on_disk() {
    let mut cluster = Cluster::new(3, &[], &[]);
    let mut needs = Vec::new();
    let mut deliver = |cluster: &mut Cluster, nodes: [u8; 2]| {
        let is_between = |from, to| nodes.contains(&from) && nodes.contains(&to);
        while let Some(flight) = cluster.network().into_iter().find(|one| is_between(one.from, one.to)) {
            let Requirement { term, supported, index, .. } = flight.message.requirement();
            needs.push((flight.kind, term.number, supported.map(|node| node.0), index));
            cluster.arrive(&flight);
        }
        cluster.lose_all();
    };

    cluster.timeout(1);
    deliver(&mut cluster, [1, 2]);
    cluster.write(1, "a");
    deliver(&mut cluster, [1, 2]);
    cluster.snapshot(1);
    cluster.step(1, Input::Transfer(NodeId(3)));
    deliver(&mut cluster, [1, 3]);

    for need in [
        ("RequestVote", 1, Some(1), 0),
        ("RequestVoteReply", 1, Some(1), 0),
        ("AppendEntries", 1, None, 0),
        ("AppendEntriesReply", 1, None, 1),
        ("InstallSnapshot", 1, None, 0),
        ("InstallSnapshotReply", 1, None, 1),
        ("TimeoutNow", 1, None, 0),
    ] {
        assert!(needs.contains(&need), "{need:?} isn't in {needs:?}");
    }
    assert!(needs.iter().all(|(_, term, ..)| *term > 0), "even a rejection needs its term: {needs:?}");
}

// The reply doesn't acknowledge any entries, but it does carry the new term.
#[test]
fn a_request_for_the_next_chunk_waits_for_the_term() {
    let mut cluster = lagging(&[], &[]);
    cluster.set_slow_disks(&[3]);
    cluster.receive(1, 3, Message::InstallSnapshot(Box::new(chunk(&cluster, 0))));
    assert_eq!(cluster.between(3, 1), [""; 0]);

    cluster.sync(3);
    assert_eq!(cluster.between(3, 1), ["next part"]);
}

#[test]
fn a_candidate_counts_its_own_vote_once_that_write_has_finished() {
    let mut cluster = Cluster::new(1, &[], &[]);
    cluster.set_slow_disks(&[1]);
    cluster.timeout(1);
    cluster.timeout(1);

    cluster.finish_writes(1, 1);
    assert_eq!(cluster.role(1), "Candidate", "only its vote in term 1 is on disk");
    cluster.sync(1);
    assert_eq!((cluster.role(1), cluster.term(1)), ("Leader", 2));
}

#[test]
fn a_leader_counts_only_the_entries_whose_writes_have_finished() {
    let mut cluster = Cluster::new(1, &[], &[]);
    cluster.timeout(1);
    cluster.set_slow_disks(&[1]);
    cluster.write(1, "a");
    cluster.write(1, "b");

    // The first write saved its vote.
    cluster.finish_writes(1, 2);
    assert_eq!((cluster.commit(1), cluster.view(1).note.as_str()), (1, "entry 2 on 0 of 1, needs 1"));
}

// Switching off any rule about commitment makes the leader count replicas with different code.
#[test]
fn a_leader_waits_for_its_own_copy_even_if_another_commit_rule_is_off() {
    let mut cluster = Cluster::new(3, &[], &[rules::LEARNERS_DO_NOT_COUNT]);
    cluster.elect(1, &[2], 1);
    cluster.set_slow_disks(&[1]);
    cluster.write(1, "a");
    cluster.exchange("AppendEntries", 1, 2);
    assert_eq!(cluster.commit(1), 0);

    cluster.sync(1);
    assert_eq!(cluster.commit(1), 1);
}

// The old entry at that index was on disk, but its replacement isn't yet.
#[test]
fn a_follower_that_overwrites_an_entry_says_that_it_waits_for_its_disk() {
    let mut cluster = Cluster::preset(&[(1, None, &[]), (1, None, &[1]), (1, None, &[])], &[], &[]);
    cluster.elect(1, &[3], 2);
    cluster.write(1, "a");
    cluster.deliver("AppendEntries", 1, 2);
    assert_eq!((cluster.terms(2), cluster.firings(2, rules::DISK_BEFORE_SEND).count()), (vec![2], 1));
}

// Dissertation §10.2.1. The reply to a heartbeat must not draw out an entry that is still being written.
#[test]
fn a_leader_that_writes_first_resends_only_what_is_on_disk() {
    for window in [0, 2] {
        let mut cluster = Cluster::new(2, &[("leader-writes-first", 1), ("max-inflight-msgs", window)], &[]);
        cluster.elect(1, &[2], 1);
        cluster.write(1, "a");
        cluster.lose_all();
        cluster.set_slow_disks(&[1]);
        cluster.write(1, "b");

        cluster.heartbeat(1);
        cluster.exchange("AppendEntries", 1, 2);
        assert_eq!(in_flight(&cluster), [(0, 1)], "window of {window}");
        cluster.exchange("AppendEntries", 1, 2);
        assert_eq!(in_flight(&cluster), [], "window of {window}");
    }
}

#[test]
fn a_leader_that_writes_first_has_nothing_to_send_after_saving_a_snapshot() {
    let mut cluster = written(&[("leader-writes-first", 1)], &[]);
    cluster.snapshot(1);
    assert!(cluster.network().is_empty(), "{:?}", cluster.network());
}

const STEPS_DOWN: &[(&str, i64)] = &[("step-down-on-slow-disk", 1), ("election-timeout-min", 400_000)];

#[test]
fn a_leader_steps_down_once_its_oldest_pending_write_is_an_election_timeout_old() {
    let mut cluster = Cluster::new(3, STEPS_DOWN, &[]);
    cluster.elect(1, &[2], 1);
    cluster.set_slow_disks(&[1]);
    for value in ["a", "b", "c"] {
        cluster.write(1, value);
        cluster.wait(Span::ms(100));
    }

    // The vote and the first entry are on disk, and the second entry has been pending for 200 ms.
    cluster.finish_writes(1, 2);
    for (wait, role) in [(199, "Leader"), (1, "Follower")] {
        cluster.wait(Span::ms(wait));
        cluster.heartbeat(1);
        assert_eq!(cluster.role(1), role);
    }
}

// Nobody else could take over.
#[test]
fn a_single_server_keeps_leading_with_a_stalled_disk() {
    let mut cluster = Cluster::new(1, STEPS_DOWN, &[]);
    cluster.timeout(1);
    cluster.set_slow_disks(&[1]);
    cluster.write(1, "a");

    cluster.wait(Span::ms(400));
    cluster.heartbeat(1);
    assert_eq!(cluster.role(1), "Leader");
}

#[test]
fn a_server_with_a_stalled_disk_ignores_timeout_now() {
    let mut cluster = written(STEPS_DOWN, &[]);
    cluster.replicate(1, 2);
    cluster.set_slow_disks(&[2]);
    cluster.snapshot(2);

    cluster.wait(Span::ms(400));
    cluster.step(1, Input::Transfer(NodeId(2)));
    cluster.deliver("TimeoutNow", 1, 2);
    assert_eq!((cluster.role(2), cluster.term(2)), ("Follower", 1));
}

#[test]
fn a_leader_sends_its_snapshot_if_the_lost_entries_are_compacted() {
    let mut cluster = written(&[], &[]);
    cluster.damage(2, 1);
    cluster.restart(2);
    cluster.snapshot(1);
    cluster.replicate(1, 2);
    assert_eq!(cluster.commit(2), 2);
    cluster.assert_invariants_hold();
}

#[test]
fn a_server_remembers_what_it_lost_until_it_has_caught_up() {
    let mut cluster = written(&[("max-entries-per-append", 1)], &[]);
    cluster.damage(2, 1);
    cluster.restart(2);
    cluster.heartbeat(1);
    cluster.deliver("AppendEntries", 1, 2);
    cluster.deliver("AppendEntriesReply", 2, 1);
    cluster.deliver("AppendEntries", 1, 2);
    cluster.lose_all();
    assert_eq!(cluster.terms(2), [1]);
    cluster.restart(2);
    cluster.crash(1);
    cluster.campaign(3, &[2], 2);
    assert_eq!(cluster.role(3), "Candidate");
    cluster.restart(1);
    cluster.elect(1, &[2], 3);
    cluster.replicate(1, 2);
    cluster.crash(1);
    cluster.timeout(2);
    assert_eq!((cluster.terms(2), cluster.role(2)), (vec![1, 1], "Candidate"));
    cluster.assert_invariants_hold();
}

#[test]
fn overwriting_a_damaged_entry_repairs_it() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    cluster.lose_all();
    cluster.damage(1, 1);
    cluster.elect(2, &[3], 2);
    cluster.write(2, "b");
    cluster.replicate(2, 1);
    assert_eq!(cluster.terms(1), [2]);
    cluster.restart(1);
    assert_eq!(cluster.terms(1), [2]);
    cluster.assert_invariants_hold();
}
