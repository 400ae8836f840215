//! Tests for messages and requests that arrive twice or late. Those about snapshots and reads are in their own files.

use crate::cluster::Cluster;
use crate::disks::written;
use crate::leaders::in_flight;
use crate::membership::cluster_with_leader;
use protocol::{Input, MemberChange, NodeId, Op, Span, Term, Verdict};
use raft::{AppendEntriesReply, Message, Outcome, rules};

// The first reply may have been lost.
#[test]
fn a_repeated_vote_request_is_granted_again_without_a_write() {
    for switched in [&[][..], &[rules::VOTE_ONCE_EVER]] {
        let mut cluster = Cluster::new(2, &[], switched);
        cluster.timeout(1);
        let request = cluster.last_sent().message;
        cluster.deliver("RequestVote", 1, 2);

        cluster.set_slow_disks(&[2]);
        cluster.receive(1, 2, request);
        assert_eq!(cluster.between(2, 1), ["vote", "vote"], "{switched:?}");
    }
}

#[test]
fn a_candidate_does_not_count_its_own_vote_again_after_another_write() {
    let mut cluster = written(&[], &[]);
    cluster.replicate(1, 2);
    cluster.timeout(2);
    cluster.snapshot(2);
    assert!(!cluster.has_verdict(2, rules::VOTES_ARE_A_SET, Verdict::Refused));
}

#[test]
fn a_late_vote_or_pre_vote_does_not_count_towards_the_next_pre_vote() {
    let mut cluster = Cluster::new(3, &[("pre-vote", 1)], &[]);
    cluster.timeout(1);
    let pre_vote = cluster.exchange("PreVote", 1, 2);
    cluster.deliver("RequestVote", 1, 2);
    let vote = cluster.last_sent().message;
    cluster.timeout(1);

    for message in [pre_vote, vote] {
        cluster.receive(2, 1, message.clone());
        assert_eq!((cluster.role(1), cluster.term(1)), ("PreCandidate", 1), "{message:?}");
    }
}

#[test]
fn a_repeated_heartbeat_does_not_commit_again() {
    let mut cluster = written(&[], &[]);
    cluster.replicate(1, 2);
    let facts = cluster.facts(2);
    cluster.replicate(1, 2);
    assert_eq!(cluster.facts(2), facts);
}

#[test]
fn a_repeated_or_late_acknowledgement_changes_nothing() {
    let mut cluster = Cluster::new(5, &[], &[]);
    cluster.elect(1, &[2, 3], 1);
    let replies = ["a", "b"].map(|value| {
        cluster.write(1, value);
        cluster.exchange("AppendEntries", 1, 2)
    });
    assert_eq!(cluster.firings(1, rules::COMMIT_OWN_TERM_ONLY).count(), 0, "there is no majority to check");

    let firings = cluster.all_firings().len();
    for reply in replies {
        cluster.receive(2, 1, reply);
        assert_eq!((cluster.peer(1, 2, "match_index"), cluster.peer(1, 2, "next_index")), (2, 3));
        assert_eq!((in_flight(&cluster), cluster.all_firings().len()), (vec![], firings));
    }
}

#[test]
fn a_duplicated_rejection_does_not_undo_backtracking() {
    let mut cluster = Cluster::preset(&[(1, None, &[1, 1, 1]), (1, None, &[])], &[("backtracking", 0)], &[]);
    cluster.elect(1, &[2], 2);
    cluster.heartbeat(1);
    let first = cluster.exchange("AppendEntries", 1, 2);
    cluster.exchange("AppendEntries", 1, 2);

    cluster.receive(2, 1, first);
    assert_eq!(in_flight(&cluster), [(1, 2)]);
}

// It takes a second rejection after a heartbeat, with no acknowledgement in between, to show that a disk was wiped.
#[test]
fn late_rejections_of_an_acknowledged_entry_are_not_mistaken_for_a_wiped_disk() {
    let mut cluster = written(&[], &[]);
    let outcome = Outcome::Mismatch { conflict_index: 1, conflict_term: Term::default() };
    let rejection = AppendEntriesReply { term: Term::new(1), prev_log_index: 2, outcome, round: 0 };

    for _ in 0..2 {
        cluster.receive(2, 1, Message::AppendEntriesReply(rejection));
        cluster.receive(2, 1, Message::AppendEntriesReply(rejection));
        assert_eq!(cluster.peer(1, 2, "match_index"), 2);
        cluster.replicate(1, 2);
    }
}

#[test]
fn lost_entries_are_resent_once_if_the_report_is_duplicated() {
    let mut cluster = written(&[], &[]);
    cluster.damage(2, 2);
    cluster.restart(2);
    cluster.heartbeat(1);
    let report = cluster.exchange("AppendEntries", 1, 2);

    cluster.receive(2, 1, report);
    assert_eq!(in_flight(&cluster), [(1, 1)]);
}

#[test]
fn a_leader_says_when_it_answers_a_retry_with_the_original_result() {
    let mut cluster = Cluster::new(3, &[], &[]);
    let increment = Op::Incr { key: "n".into() };
    cluster.elect(1, &[2], 1);
    cluster.request(1, 1, increment.clone());
    cluster.deliver("AppendEntries", 1, 2);

    cluster.elect(2, &[3], 2);
    cluster.request(2, 1, increment);
    cluster.deliver_all();
    let sentence = cluster.sentence(2, rules::RESPOND_AFTER_APPLYING);
    assert!(sentence.contains("original result"), "{sentence}");
}

// Otherwise each repetition would hold up the later changes for another election timeout.
#[test]
fn a_repeated_membership_change_is_queued_once() {
    let mut cluster = cluster_with_leader(4, &[1, 2, 3], &[]);
    cluster.add(1, 4);
    cluster.add(1, 4);
    cluster.remove(1, 3);
    cluster.deliver_among(&[1, 2, 3]);

    cluster.wait(Span::ms(600));
    cluster.heartbeat(1);
    assert_eq!(cluster.members(1), "n1 n2, learner n4");
}

#[test]
fn adding_a_server_that_already_votes_appends_nothing() {
    for change in [MemberChange::Add, MemberChange::Learn] {
        let mut cluster = cluster_with_leader(3, &[1, 2, 3], &[]);
        cluster.step(1, Input::ChangeMembers(change(NodeId(2))));
        assert_eq!((cluster.members(1).as_str(), cluster.terms(1).len()), ("n1 n2 n3", 1));
    }
}

#[test]
fn timeout_now_is_sent_once() {
    let mut cluster = written(&[], &[]);
    cluster.step(1, Input::Transfer(NodeId(2)));
    cluster.heartbeat(1);
    cluster.deliver_among(&[1, 3]);
    assert_eq!(cluster.between(1, 2), ["TimeoutNow", "heartbeat"]);
}
