//! Tests for votes, pre-votes and term changes that the scenarios don't cover.

use crate::cluster::{Cluster, ELECTION, HEARTBEAT};
use protocol::{Input, NodeId, Protocol, Term};
use raft::{Message, RequestVoteReply, rules};

// Raft §5.1, dissertation §6.2: a server that sees a newer term stops leading and has no leader to redirect
// clients to.
#[test]
fn a_newer_term_stops_heartbeats_and_clears_the_leader_hint() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.elect(1, &[2], 1);
    cluster.heartbeat(1);
    cluster.deliver_all();
    cluster.timeout(3);
    for n in [1, 2] {
        assert_eq!(cluster.node(n).status().leader, Some(NodeId(1)));
        cluster.deliver("RequestVote", 3, n);
        assert_eq!(cluster.node(n).status().leader, None);
    }
    assert_eq!((cluster.role(1), cluster.timer(1, HEARTBEAT)), ("Follower", None));
}

// Raft Fig. 2: RequestVote checks votedFor and the log, but not whether the term already has a leader.
#[test]
fn a_follower_that_knows_the_leader_but_never_voted_may_still_vote() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.timeout(3);
    cluster.hold("RequestVote", 3, 2);
    cluster.timeout(1);
    cluster.lose_all();
    let vote = RequestVoteReply { term: Term::new(1), candidate_id: NodeId(1), vote_granted: true };
    cluster.receive(3, 1, Message::RequestVoteReply(vote));
    assert_eq!(cluster.role(1), "Leader");
    cluster.deliver("AppendEntries", 1, 2);
    assert_eq!((cluster.view(2).note.as_str(), cluster.voted_for(2)), ("follows n1", None));
    cluster.release();
    assert_eq!(cluster.voted_for(2), Some(3));
}

// Dissertation §9.6: a pre-vote doesn't change the term or the vote on either side.
#[test]
fn asking_for_pre_votes_changes_nothing_but_the_role() {
    let mut cluster = Cluster::new(3, &[("pre-vote", 1)], &[]);
    cluster.timeout(1);
    assert_eq!((cluster.role(1), cluster.term(1), cluster.voted_for(1)), ("PreCandidate", 0, None));
    assert!(cluster.has_set_timer(1, ELECTION));
    assert_eq!(cluster.view(1).note, "1 pre-vote, needs 2 of 3");
    cluster.deliver("PreVote", 1, 2);
    assert_eq!((cluster.term(2), cluster.voted_for(2)), (0, None));
    assert!(!cluster.has_set_timer(2, ELECTION), "a pre-vote doesn't restart the timer");
    cluster.deliver("PreVoteReply", 2, 1);
    assert_eq!((cluster.role(1), cluster.term(1)), ("Candidate", 1));
    let text = cluster.sentence(1, rules::MORE_THAN_HALF);
    assert_eq!(text, "2 of 3 servers have said they would vote for n1 in term 1, which is a majority.");
    cluster.deliver_all();
    assert_eq!(cluster.role(1), "Leader");
    cluster.assert_invariants_hold();
}

// A cluster of one is its own majority.
#[test]
fn a_single_server_leads_without_any_replies_or_quorum_check() {
    let mut cluster = Cluster::new(1, &[("check-quorum", 1)], &[]);
    cluster.timeout(1);
    assert_eq!((cluster.role(1), cluster.timer(1, ELECTION)), ("Leader", None));
}

// Messages can be delayed or duplicated.
#[test]
fn a_timeout_now_from_an_old_term_is_ignored() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.elect(1, &[2], 1);
    cluster.replicate(1, 2);
    cluster.step(1, Input::Transfer(NodeId(2)));
    cluster.hold("TimeoutNow", 1, 2);
    cluster.elect(3, &[2], 2);
    cluster.release();
    assert_eq!((cluster.role(2), cluster.term(2)), ("Follower", 2));
}
