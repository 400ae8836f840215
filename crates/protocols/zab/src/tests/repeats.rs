//! Duplicated messages and retried commands.

use super::cluster::{Cluster, command};
use crate::{Packet, ServerState, Txn, Vote, Zxid};
use protocol::{Answer, ClientId, Content, Fact, NodeId, Term};

#[test]
fn a_server_only_counts_the_latest_notification_from_each_sender() {
    let mut cluster = Cluster::new(5, &[], &[]);
    let mut notify = |from, leader| {
        let vote = Vote { leader: NodeId(leader), peer_epoch: Term::new(0), zxid: Zxid::default() };
        let state = if from == leader { ServerState::Leading } else { ServerState::Following };
        cluster.inject(from, 1, Packet::Notification { vote, round: 2, state });
        cluster.role(1)
    };

    notify(2, 5);
    notify(2, 4);
    notify(3, 5);
    assert_eq!(notify(5, 5), "Looking", "n2 no longer follows n5");
    assert_eq!(notify(4, 5), "Discovery");
}

#[test]
fn a_duplicate_followerinfo_before_the_end_of_the_election_is_answered_once() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.join(&[2, 3]);
    cluster.deliver_all();
    cluster.fire(2, "finalize");

    let follower_info = cluster.deliver_until("FOLLOWERINFO");
    cluster.arrive(&follower_info);
    cluster.deliver_copy(&follower_info);
    cluster.fire(3, "finalize");
    assert_eq!(cluster.between(3, 2), ["LEADERINFO 1"]);
}

#[test]
fn a_duplicate_handshake_message_is_not_answered() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.join(&[1, 2, 3]);

    for kind in ["LEADERINFO", "ACKEPOCH", "NEWLEADER", "ACK"] {
        let original = cluster.deliver_until(kind);
        cluster.arrive(&original);

        let in_flight = cluster.network().len();
        cluster.deliver_copy(&original);
        assert_eq!(cluster.network().len(), in_flight, "{kind}");
    }
}

#[test]
fn a_message_from_an_earlier_connection_is_ignored() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2, 3]);
    cluster.fire(3, "ping");
    let ping = cluster.deliver_until("PING");

    cluster.fire(ping.to, "limit");
    cluster.deliver_all();
    assert_eq!(cluster.role(ping.to), "Following");

    cluster.deliver_copy(&ping);
    assert_eq!(cluster.between(ping.to, 3), [""; 0]);
}

#[test]
fn a_duplicate_proposal_is_acknowledged_but_not_logged_again() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.request(3, command('A'));
    let proposal = cluster.deliver_until("PROPOSAL");
    cluster.deliver_all();

    cluster.deliver_copy(&proposal);
    assert_eq!(cluster.between(2, 3), ["ACK (1,1)"]);
    assert_eq!(cluster.node(2).history.last_index(), 1);
}

#[test]
fn a_duplicate_ack_or_commit_does_not_undo_a_later_one() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.request(3, command('A'));
    let ack = cluster.deliver_until("ACK");
    let commit = cluster.deliver_until("COMMIT");
    cluster.write(3, "B");

    cluster.deliver_copy(&ack);
    assert!(cluster.node(3).acks(2).has(NodeId(2)));

    cluster.deliver_copy(&commit);
    assert_eq!(cluster.node(2).last_committed, 2);
}

#[test]
fn a_leader_does_not_propose_a_retried_write_again() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2, 3]);
    cluster.request(3, command('A'));
    cluster.request(3, command('A'));
    assert_eq!(cluster.node(3).history.last_index(), 1, "while it is outstanding");

    // n1 hasn't delivered the write, so it forwards the retry.
    cluster.deliver_among(&[2, 3]);
    cluster.request(1, command('A'));
    assert_eq!(cluster.deliver(1, 3), "REQUEST set x=A");
    assert_eq!(cluster.node(3).history.last_index(), 1, "after it was delivered");
}

#[test]
fn a_write_that_is_retried_while_it_waits_is_answered_once() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.request(2, command('A'));
    cluster.request(2, command('A'));

    cluster.crash(3);
    assert_eq!(cluster.answers(), [(ClientId(1), 1, Answer::Unknown)]);
}

#[test]
fn a_command_that_is_delivered_twice_only_runs_once() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.write(3, "A");

    let epoch = Term::new(1);
    let zxid = Zxid { epoch: 1, counter: 2 };
    cluster.inject(
        3,
        2,
        Packet::Proposal { epoch, txn: Txn { zxid, content: Content::Command(command('A')) } },
    );
    cluster.inject(3, 2, Packet::Commit { epoch, zxid });

    assert_eq!(cluster.node(2).last_delivered, 2);
    assert_eq!(cluster.facts(2).iter().filter(|fact| matches!(fact, Fact::Ran { .. })).count(), 1);
}

#[test]
fn the_same_snapshot_is_not_taken_twice() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.write(3, "A");
    cluster.snapshot(2);

    let facts = cluster.facts(2);
    cluster.snapshot(2);
    assert_eq!(cluster.facts(2), facts);
}
