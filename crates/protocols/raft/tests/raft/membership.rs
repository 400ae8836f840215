//! Tests for membership changes (dissertation chapter 4; Raft §6) that the scenarios don't cover.

use crate::cluster::Cluster;
use protocol::{Input, NodeId, RuleId, Span, Verdict};
use raft::rules;

/// Returns a cluster where n1 leads term 1 and all of `members` have its first entry.
pub(crate) fn cluster_with_leader(servers: u8, members: &[u8], off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::with_members(servers, members, &[], off);
    cluster.elect(1, &members[1..], 1);
    cluster.write(1, "a");
    cluster.deliver_all();
    cluster
}

// Fig. 4.1, AddServer, step 2: the leader gives up on a learner that is stuck for a whole election timeout.
#[test]
fn a_stalled_learner_is_abandoned_and_the_next_change_proceeds() {
    let mut cluster = cluster_with_leader(4, &[1, 2, 3], &[]);
    cluster.crash(4);
    cluster.add(1, 4);
    cluster.remove(1, 3);
    cluster.deliver_all();
    cluster.wait(Span::ms(599));
    cluster.heartbeat(1);
    assert_eq!(cluster.members(1), "n1 n2 n3, learner n4");
    cluster.wait(Span::ms(1));
    cluster.heartbeat(1);
    assert_eq!(
        cluster.sentence(1, rules::GIVE_UP_ADDING),
        "n1 gives up on adding n4 after an election timeout with no progress. n4 stays a learner."
    );
    assert_eq!(cluster.members(1), "n1 n2, learner n4");
    cluster.deliver_all();
    // A second attempt starts afresh.
    cluster.restart(4);
    cluster.add(1, 4);
    cluster.heartbeat(1);
    cluster.deliver_all();
    assert_eq!(cluster.members(1), "n1 n2 n4");
    cluster.assert_invariants_hold();
}

// Fig. 4.1, AddServer, step 2: the leader also gives up on a learner that is still too slow in its last round.
#[test]
fn a_learner_that_is_slow_in_every_round_is_abandoned() {
    let mut cluster = cluster_with_leader(4, &[1, 2, 3], &[]);
    cluster.add(1, 4);
    cluster.deliver_among(&[1, 2, 3]);
    // The first reply shows where the learner's log ends.
    cluster.deliver("AppendEntries", 1, 4);
    cluster.deliver("AppendEntriesReply", 4, 1);
    for round in 1..=10 {
        assert!(!cluster.has_verdict(1, rules::GIVE_UP_ADDING, Verdict::Held), "round {round}");
        cluster.wait(Span::ms(400));
        cluster.write(1, "more");
        cluster.deliver("AppendEntries", 1, 4);
        cluster.deliver("AppendEntriesReply", 4, 1);
    }
    assert_eq!(
        cluster.sentence(1, rules::GIVE_UP_ADDING),
        "n4 hasn't caught up after 10 rounds, so n1 gives up on adding it. n4 stays a learner."
    );
    cluster.deliver_all();
    assert_eq!(cluster.members(1), "n1 n2 n3, learner n4");
}

// §3.10: removing the target cancels a transfer, so the leader accepts commands again.
#[test]
fn a_leader_does_not_hand_over_to_a_removed_server() {
    let mut cluster = cluster_with_leader(3, &[1, 2, 3], &[]);
    cluster.write(1, "b");
    cluster.hold("AppendEntries", 1, 3);
    cluster.step(1, Input::Transfer(NodeId(3)));
    assert_eq!(cluster.view(1).note, "handing over to n3");
    cluster.remove(1, 3);
    assert_ne!(cluster.view(1).note, "handing over to n3");
    cluster.release();
    cluster.deliver_all();
    assert_eq!((cluster.role(1), cluster.role(3), cluster.term(1)), ("Leader", "Follower", 1));
}

// §4.1: each change waits for the previous one, and for the leader's first commit.
#[test]
fn a_leader_makes_one_change_at_a_time() {
    let mut cluster = Cluster::new(5, &[], &[]);
    cluster.elect(1, &[2, 3], 1);
    cluster.remove(1, 5);
    assert!(cluster.has_verdict(1, rules::COMMIT_BEFORE_CHANGE, Verdict::Refused));
    assert_eq!(cluster.members(1), "n1 n2 n3 n4 n5");
    cluster.write(1, "a");
    cluster.deliver_all();
    assert_eq!(cluster.members(1), "n1 n2 n3 n4");
    cluster.remove(1, 4);
    cluster.remove(1, 3);
    cluster.lose_all();
    assert!(cluster.has_verdict(1, rules::ONE_CHANGE_AT_A_TIME, Verdict::Held));
    cluster.heartbeat(1);
    cluster.deliver_all();
    assert_eq!(cluster.members(1), "n1 n2");
    cluster.assert_invariants_hold();
}

// §4.1: a server falls back to the previous configuration if the latest one is overwritten.
#[test]
fn an_overwritten_change_is_undone() {
    let mut cluster = cluster_with_leader(4, &[1, 2, 3, 4], &[]);
    cluster.remove(1, 4);
    assert_eq!(cluster.members(1), "n1 n2 n3");
    cluster.elect(2, &[3, 4], 2);
    cluster.write(2, "b");
    cluster.deliver_all();
    assert_eq!(cluster.members(1), "n1 n2 n3 n4");
    cluster.assert_invariants_hold();
}

#[test]
fn a_server_that_has_not_joined_waits_for_its_leader() {
    let mut cluster = cluster_with_leader(4, &[1, 2, 3], &[]);
    cluster.timeout(4);
    assert_eq!(
        (cluster.role(4), cluster.term(4), cluster.view(4).note.as_str()),
        ("Follower", 0, "not a member")
    );
    assert!(cluster.network().is_empty());
}

// §5.1: a snapshot includes the configuration as of its last entry.
#[test]
fn a_snapshot_includes_the_configuration() {
    let mut cluster = cluster_with_leader(5, &[1, 2, 3, 4, 5], &[]);
    cluster.snapshot(1);
    cluster.remove(1, 2);
    cluster.deliver_among(&[1, 3, 4, 5]);
    cluster.snapshot(1);
    cluster.add(1, 2);
    cluster.deliver_all();
    cluster.heartbeat(1);
    cluster.deliver_all();
    assert_eq!((cluster.members(2), cluster.texts(2)[0].as_str()), ("n1 n2 n3 n4 n5".into(), "snapshot"));
    cluster.restart(1);
    assert_eq!(cluster.members(1), "n1 n2 n3 n4 n5");
    cluster.assert_invariants_hold();
}
