//! Election and discovery.

use super::cluster::{Cluster, command};
use crate::rules;
use protocol::{Fact, NodeId, RuleId, Term, Verdict};

#[test]
fn a_vote_from_an_earlier_round_is_answered_but_not_counted() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.crash(3);
    assert_eq!((cluster.node(2).logical_clock, cluster.node(1).logical_clock), (2, 1));
    cluster.restore_link(1, 2);
    assert_eq!(cluster.deliver(1, 2), "vote n1");
    assert!(cluster.has_verdict(2, rules::VOTES_OF_THIS_ROUND_ONLY, Verdict::Refused));
    assert_eq!(cluster.between(2, 1).len(), 2, "its own vote, once for the channel and once for the answer");
    cluster.deliver(2, 1);
    assert_eq!((cluster.node(1).logical_clock, cluster.node(1).vote.leader), (2, NodeId(2)));
}

#[test]
fn a_latecomer_joins_the_leader_that_a_quorum_follows() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2]);
    cluster.restore_link(2, 3);
    cluster.deliver(3, 2);
    cluster.deliver(2, 3);
    assert_eq!(cluster.role(3), "Looking", "the leader's own word is not enough");
    assert!(cluster.has_verdict(3, rules::JOIN_WHOM_A_QUORUM_FOLLOWS, Verdict::Refused));
    cluster.restore_link(1, 3);
    cluster.deliver_all();
    assert_eq!((cluster.role(2), cluster.role(3)), ("Leading", "Following"));
}

#[test]
fn a_looking_server_resends_its_vote() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.restore_link(1, 2);
    cluster.deliver_all();
    assert!(cluster.fire(1, "notification"));
    assert_eq!(cluster.between(1, 2), ["vote n2"]);
}

#[test]
fn a_quorum_of_acknowledgements_gives_a_leader_its_epoch() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.join(&[2, 3]);
    cluster.deliver_all();
    cluster.fire(2, "finalize");
    cluster.fire(3, "finalize");
    cluster.deliver(2, 3);
    cluster.deliver(3, 2);
    assert!(!cluster.facts(3).contains(&Fact::Led { term: Term::new(1) }));
    cluster.deliver(2, 3);
    assert!(cluster.facts(3).contains(&Fact::Led { term: Term::new(1) }));
    assert_eq!(cluster.role(3), "LeadingSynchronization");
    assert_eq!(cluster.between(3, 2), ["DIFF", "NEWLEADER 1"]);
}

/// The sentence for the last time a rule applied at a server.
fn last_sentence(cluster: &Cluster, node: u8, rule: RuleId) -> String {
    cluster.sentences(node, rule).pop().expect("the rule applied")
}

#[test]
fn a_changed_vote_says_whether_the_epoch_the_zxid_or_the_id_decided() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2]);
    assert_eq!(
        last_sentence(&cluster, 1, rules::ADOPT_A_BETTER_VOTE),
        "n1 changes its vote from n1 to n2, because the epochs and zxids tie and the larger id wins."
    );
    cluster.crash(2);
    cluster.restore_link(1, 3);
    cluster.deliver_all();
    assert_eq!(
        last_sentence(&cluster, 3, rules::ADOPT_A_BETTER_VOTE),
        "n3 changes its vote to n1, because that vote has a later epoch: 1 instead of 0."
    );

    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2, 3]);
    cluster.request(3, command('A'));
    cluster.deliver(3, 1);
    cluster.crash(3);
    cluster.deliver_all();
    assert_eq!(
        last_sentence(&cluster, 2, rules::ADOPT_A_BETTER_VOTE),
        "n2 changes its vote to n1, because that vote has a larger zxid, (1,1)."
    );
}

#[test]
fn a_follower_says_why_it_left_its_leader() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2, 3]);
    cluster.fire(1, "limit");
    assert!(last_sentence(&cluster, 1, rules::NO_LEADER_NO_FOLLOWER).contains("timed out"));
    cluster.crash(3);
    assert!(last_sentence(&cluster, 2, rules::NO_LEADER_NO_FOLLOWER).contains("lost its connection"));
}
