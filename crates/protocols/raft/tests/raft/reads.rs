//! Tests for reads that bypass the log (Raft §8; dissertation §6.4) that the scenarios don't cover.

use crate::cluster::{Cluster, ELECTION};
use protocol::{Answer, Input, NodeId, Op, Protocol as _, Reply, Setup, Span};
use raft::{Message, Raft, rules};

const READ_INDEX: &[(&str, i64)] = &[("reads", 1)];

const LEASE: &[(&str, i64)] = &[("reads", 2)];

/// Returns a cluster where n1 leads term 1 and has committed `x=a`.
fn cluster_with_leader(servers: u8, options: &[(&str, i64)]) -> Cluster {
    let mut cluster = Cluster::new(servers, options, &[]);
    let voters: Vec<u8> = (2..=servers / 2 + 1).collect();
    cluster.elect(1, &voters, 1);
    cluster.write(1, "a");
    cluster.deliver_all();
    cluster
}

fn read(cluster: &mut Cluster, n: u8, seq: u32) {
    cluster.request(n, seq, Op::Get { key: "x".into() });
}

fn answers(cluster: &Cluster, seq: u32) -> Vec<Answer> {
    cluster
        .answers()
        .iter()
        .filter(|(_, other, _)| *other == seq)
        .map(|(_, _, answer)| answer.clone())
        .collect()
}

fn value(text: &str) -> Vec<Answer> {
    vec![Answer::Done(Reply::Value(Some(text.into())))]
}

// A new leader holds reads back until one of its own entries is committed (dissertation §6.4).
#[test]
fn a_new_leader_commits_an_entry_of_its_term_first() {
    let mut cluster = cluster_with_leader(3, READ_INDEX);
    cluster.crash(1);
    cluster.elect(2, &[3], 2);
    read(&mut cluster, 2, 50);
    cluster.deliver_all();
    assert_eq!(answers(&cluster, 50), []);
    assert_eq!(
        cluster.sentence(2, rules::COMMIT_BEFORE_READS),
        "c1's read must wait until n2 commits an entry from its own term."
    );
    cluster.write(2, "b");
    cluster.deliver_all();
    assert_eq!(answers(&cluster, 50), value("b"));
}

// A read has no side effects, so it can be rejected outright instead of getting an unknown outcome.
#[test]
fn a_leader_that_steps_down_rejects_waiting_reads() {
    let mut cluster = cluster_with_leader(3, READ_INDEX);
    read(&mut cluster, 1, 50);
    cluster.lose_all();
    cluster.elect(2, &[1, 3], 2);
    assert_eq!(answers(&cluster, 50), [Answer::NotLeader { hint: None }]);
}

// Each acknowledged round of heartbeats renews the lease. It lasts for an election timeout from when the round was
// sent, less an allowance for clock drift (dissertation §6.4.1).
#[test]
fn a_lease_ends_before_anybody_may_vote_again() {
    let mut cluster = cluster_with_leader(3, LEASE);
    cluster.heartbeat(1);
    cluster.wait(Span::ms(20));
    cluster.deliver_among(&[1, 2]);
    cluster.lose_all();
    // The lease lasts 300 ms / 1.1, starting when the heartbeats were sent.
    cluster.wait(Span::ms(252));
    read(&mut cluster, 1, 50);
    assert_eq!(answers(&cluster, 50), value("a"));
    assert_eq!(
        cluster.sentence(1, rules::CONFIRM_LEADERSHIP_BEFORE_READS),
        "n1 answers c1's read immediately because, by its own clock, its lease hasn't expired."
    );
    cluster.wait(Span::ms(1));
    read(&mut cluster, 1, 51);
    assert_eq!(answers(&cluster, 51), []);
    // n2 received the heartbeat 20 ms after it was sent.
    cluster.lose_all();
    cluster.wait(Span::ms(46));
    cluster.timeout(3);
    cluster.deliver("RequestVote", 3, 2);
    assert_eq!(cluster.voted_for(2), Some(1));
    cluster.wait(Span::ms(1));
    cluster.timeout(3);
    cluster.deliver("RequestVote", 3, 2);
    assert_eq!(cluster.voted_for(2), Some(3));
}

// After a crash, a server doesn't know when it last heard from a leader, so it assumes that it just did.
#[test]
fn a_server_that_restarts_waits_before_it_votes() {
    let mut cluster = cluster_with_leader(3, LEASE);
    cluster.heartbeat(1);
    cluster.deliver_among(&[1, 2]);
    cluster.lose_all();
    cluster.restart(2);
    cluster.wait(Span::ms(299));
    cluster.timeout(2);
    assert_eq!((cluster.role(2), cluster.timer(2, ELECTION).is_some()), ("Follower", true));
    assert_eq!(
        cluster.sentence(2, rules::NO_ELECTION_DURING_LEASE),
        "n2 doesn't start an election, because a leader's lease may still be in force."
    );
    cluster.wait(Span::ms(1));
    cluster.timeout(2);
    assert_eq!(cluster.role(2), "Candidate");
}

// A delayed TimeoutNow can still arrive after the leader has abandoned the transfer.
#[test]
fn after_a_transfer_a_leader_has_no_lease_in_its_term() {
    let mut cluster = cluster_with_leader(3, LEASE);
    cluster.heartbeat(1);
    cluster.deliver_all();
    cluster.step(1, Input::Transfer(NodeId(2)));
    cluster.hold("TimeoutNow", 1, 2);
    for _ in 0..4 {
        cluster.wait(Span::ms(100));
        cluster.heartbeat(1);
        cluster.deliver_all();
    }
    read(&mut cluster, 1, 50);
    assert_eq!(answers(&cluster, 50), []);
    cluster.deliver_all();
    assert_eq!(answers(&cluster, 50), value("a"));

    // The heartbeats that confirmed the read don't earn a lease either.
    read(&mut cluster, 1, 51);
    assert_eq!(answers(&cluster, 51), []);
}

#[test]
fn a_lease_depends_on_the_election_timeout_and_the_drift_bound() {
    let options = [("reads", 2), ("election-timeout-min", 400_000), ("clock-drift-bound", 100)];
    let mut cluster = cluster_with_leader(3, &options);
    cluster.heartbeat(1);
    cluster.deliver_all();
    let lease = cluster.view(1).lease.expect("a majority has replied");
    assert_eq!(lease.until - lease.from, Span::ms(200));

    // A follower is bound for the whole timeout.
    for (wait, role) in [(399, "Follower"), (1, "Candidate")] {
        cluster.wait(Span::ms(wait));
        cluster.timeout(2);
        assert_eq!(cluster.role(2), role);
    }
}

/// Has n1 send heartbeats, which are lost, and returns their round.
fn heartbeat_round(cluster: &mut Cluster) -> u32 {
    cluster.heartbeat(1);
    let Message::AppendEntries(request) = cluster.last_sent().message else { panic!("no heartbeat") };
    cluster.lose_all();
    request.round
}

#[test]
fn heartbeats_only_start_a_round_if_it_can_extend_a_lease() {
    assert_eq!(heartbeat_round(&mut cluster_with_leader(3, READ_INDEX)), 0);

    let mut cluster = cluster_with_leader(3, LEASE);
    assert_eq!(heartbeat_round(&mut cluster), 1);
    assert_eq!(heartbeat_round(&mut cluster), 1, "no time has passed");
    cluster.wait(Span::ms(1));
    assert_eq!(heartbeat_round(&mut cluster), 2);

    cluster.step(1, Input::Transfer(NodeId(2)));
    cluster.wait(Span::ms(1));
    assert_eq!(heartbeat_round(&mut cluster), 2, "the leader has given up its lease");
}

#[test]
fn other_read_modes_have_no_lease_to_show_or_give_up() {
    let mut cluster = cluster_with_leader(3, READ_INDEX);
    cluster.step(1, Input::Transfer(NodeId(2)));
    assert_eq!(cluster.firings(1, rules::DROP_LEASE_BEFORE_TRANSFER).count(), 0);
    assert!(cluster.view(1).facts.iter().all(|fact| fact.key != "lease_until"));
    assert!(!Raft::has_own_clocks(&Setup::of(3, Raft::SPEC)));
}

#[test]
fn a_retried_read_is_answered_once() {
    let mut cluster = cluster_with_leader(3, READ_INDEX);
    for seq in [50, 50, 51] {
        read(&mut cluster, 1, seq);
    }
    cluster.deliver_all();
    assert_eq!((answers(&cluster, 50), answers(&cluster, 51)), (value("a"), value("a")));
}

#[test]
fn a_duplicated_reply_to_an_old_round_does_not_undo_a_newer_one() {
    let mut cluster = cluster_with_leader(5, READ_INDEX);
    read(&mut cluster, 1, 50);
    read(&mut cluster, 1, 51);
    let old = cluster.exchange("AppendEntries", 1, 2);
    cluster.exchange("AppendEntries", 1, 2);

    cluster.receive(2, 1, old);
    cluster.deliver_among(&[1, 3]);
    assert_eq!(answers(&cluster, 51), value("a"));
}
