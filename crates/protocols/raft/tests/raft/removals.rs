//! Shows what goes wrong when each liveness or optional rule is switched off. Safety rules are covered by the
//! schedules in `tests/data/counterexamples`.

use crate::cluster::{Cluster, ELECTION, HEARTBEAT};
use crate::disks::written;
use crate::membership::cluster_with_leader;
use crate::snapshots::lagging;
use driver::with_and_without;
use protocol::{Answer, Input, NodeId, Protocol, RuleId, RuleKind, Span};
use raft::{Raft, rules};

#[test]
fn every_non_safety_rule_has_a_test_here() {
    let here = include_str!("removals.rs");
    let others = |rule: &&protocol::RuleInfo| rule.kind != RuleKind::Safety && !rule.is_extra();
    for rule in Raft::SPEC.rules.iter().filter(others) {
        let constant = rule.key.to_uppercase().replace('-', "_");
        let advice = format!("add a test to removals.rs that passes rules::{constant} to `with_and_without`");
        assert!(here.contains(&format!("(rules::{constant},")), "{advice}");
    }
}

#[test]
fn without_a_hint_a_client_has_to_guess() {
    let [with, without] = with_and_without(rules::REDIRECT_WITH_HINT, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[2], 1);
        cluster.heartbeat(1);
        cluster.deliver_all();
        cluster.write(2, "a");
        cluster
    });
    let hint = |cluster: &Cluster| cluster.answers()[0].2.clone();
    assert_eq!(hint(&with), Answer::NotLeader { hint: Some(NodeId(1)) });
    assert_eq!(hint(&without), Answer::NotLeader { hint: None });
}

#[test]
fn without_timeouts_nobody_starts_an_election() {
    let [with, without] = with_and_without(rules::TIMEOUT_STARTS_ELECTION, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.timeout(1);
        cluster
    });
    assert_eq!((with.role(1), without.role(1)), ("Candidate", "Follower"));
    assert!(without.has_set_timer(1, ELECTION), "it keeps waiting");
}

#[test]
fn without_random_timeouts_all_servers_wait_equally_long() {
    let [with, without] = with_and_without(rules::RANDOM_TIMEOUT, |off| {
        let mut cluster = Cluster::new(4, &[], off);
        cluster.timeout(1);
        cluster
    });
    let length = |cluster: &Cluster| cluster.timer(1, ELECTION).expect("it is set");
    assert!(length(&with) > Span::ms(300));
    assert_eq!(length(&without), Span::ms(300));
}

#[test]
fn without_the_rule_a_heartbeat_does_not_restart_the_timer() {
    let [with, without] = with_and_without(rules::HEARTBEATS_RESTART_TIMER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[2], 1);
        cluster.heartbeat(1);
        cluster.deliver("AppendEntries", 1, 2);
        cluster
    });
    assert!(with.has_set_timer(2, ELECTION));
    assert!(!without.has_set_timer(2, ELECTION));
}

#[test]
fn without_the_rule_a_granted_vote_does_not_restart_the_timer() {
    let [with, without] = with_and_without(rules::VOTING_RESTARTS_TIMER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.timeout(1);
        cluster.deliver("RequestVote", 1, 2);
        cluster
    });
    assert!(with.has_set_timer(2, ELECTION));
    assert!(!without.has_set_timer(2, ELECTION));
}

#[test]
fn without_the_rule_a_candidate_ignores_the_leader() {
    let [with, without] = with_and_without(rules::YIELD_TO_LEADER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.timeout(3);
        cluster.elect(1, &[2], 1);
        cluster.heartbeat(1);
        cluster.deliver("AppendEntries", 1, 3);
        cluster
    });
    assert_eq!((with.role(3), without.role(3)), ("Follower", "Candidate"));
}

#[test]
fn without_pre_vote_a_reconnected_server_deposes_the_leader() {
    let [with, without] =
        with_and_without(rules::ASK_BEFORE_STANDING, |off| cut_off_and_back(&[("pre-vote", 1)], off));
    assert_eq!((with.role(1), without.role(1)), ("Leader", "Follower"));
}

#[test]
fn granting_a_pre_vote_despite_a_live_leader_deposes_it() {
    let [with, without] =
        with_and_without(rules::NO_PRE_VOTE_WHILE_LED, |off| cut_off_and_back(&[("pre-vote", 1)], off));
    assert_eq!((with.role(1), without.role(1)), ("Leader", "Follower"));
}

#[test]
fn granting_a_vote_despite_a_live_leader_deposes_it() {
    let [with, without] = with_and_without(rules::IGNORE_CANDIDATES_WHILE_LED, |off| {
        cut_off_and_back(&[("leader-stickiness", 1)], off)
    });
    assert_eq!((with.role(1), without.role(1)), ("Leader", "Follower"));
}

#[test]
fn without_the_heartbeat_check_a_free_running_timer_deposes_the_leader() {
    let [with, without] = with_and_without(rules::LOOK_BACK_BEFORE_STANDING, |off| {
        let mut cluster = Cluster::new(3, &[("election-timer", 1)], off);
        cluster.elect(1, &[2], 1);
        cluster.heartbeat(1);
        cluster.deliver_all();
        cluster.timeout(2);
        cluster
    });
    assert_eq!((with.role(2), without.role(2)), ("Follower", "Candidate"));
}

/// Elects n1 without n3's knowledge, then lets n3 time out and campaign.
fn cut_off_and_back(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::new(3, options, off);
    cluster.timeout(1);
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.role(1), "Leader");
    cluster.lose_all();
    for _ in 0..2 {
        cluster.timeout(3);
        cluster.deliver_all();
    }
    cluster
}

#[test]
fn a_refusal_without_a_term_leaves_the_sender_behind_forever() {
    let [with, without] = with_and_without(rules::REFUSAL_CARRIES_TERM, |off| {
        // The server with the longer log is in the older term.
        let disks = [(1, None, &[1, 1][..]), (4, None, &[1]), (1, None, &[])];
        let mut cluster = Cluster::preset(&disks, &[("pre-vote", 1)], off);
        cluster.crash(3);
        for n in [1, 2, 1, 2, 1] {
            cluster.timeout(n);
            cluster.deliver_all();
        }
        cluster
    });
    assert_eq!((with.role(1), without.role(1)), ("Leader", "PreCandidate"));
}

#[test]
fn without_check_quorum_an_isolated_leader_stays_leader() {
    let [with, without] = with_and_without(rules::STEP_DOWN_WITHOUT_QUORUM, |off| {
        let mut cluster = Cluster::new(3, &[("check-quorum", 1)], off);
        cluster.elect(1, &[2], 1);
        cluster.timeout(1);
        cluster
    });
    assert_eq!((with.role(1), without.role(1)), ("Follower", "Leader"));
}

#[test]
fn a_leader_without_heartbeats_goes_silent() {
    let [with, without] = with_and_without(rules::SEND_HEARTBEATS, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.timeout(1);
        cluster.deliver("RequestVote", 1, 2);
        cluster.lose_all_but(|flying| flying.is("RequestVoteReply", 2, 1));
        cluster.deliver("RequestVoteReply", 2, 1);
        cluster
    });
    assert_eq!((with.role(1), without.role(1)), ("Leader", "Leader"));
    assert_eq!((with.network().len(), without.network().len()), (2, 0));
    assert!(!without.has_set_timer(1, HEARTBEAT));
}

#[test]
fn without_the_no_op_old_entries_wait_for_the_next_command() {
    let [with, without] = with_and_without(rules::NO_OP_AT_TERM_START, |off| {
        let disks = [(1, None, &[1][..]), (1, None, &[1]), (1, None, &[])];
        let mut cluster = Cluster::preset(&disks, &[("no-op", 1)], off);
        cluster.timeout(1);
        cluster.deliver_all();
        cluster
    });
    assert_eq!((with.commit(1), without.commit(1)), (2, 0));
    assert_eq!((with.terms(1), without.terms(1)), (vec![1, 2], vec![1]));
}

#[test]
fn a_leader_that_does_not_backtrack_leaves_followers_behind() {
    let [with, without] = with_and_without(rules::BACK_UP_AND_RETRY, |off| {
        let disks = [(1, None, &[1, 1][..]), (1, None, &[]), (1, None, &[1, 1])];
        let mut cluster = Cluster::preset(&disks, &[], off);
        cluster.elect(1, &[3], 2);
        cluster.replicate(1, 2);
        cluster.replicate(1, 2);
        cluster
    });
    assert_eq!((with.terms(2).len(), without.terms(2).len()), (2, 0));
}

#[test]
fn an_entry_that_is_sent_once_can_be_lost_for_good() {
    let [with, without] = with_and_without(rules::RESEND_UNTIL_STORED, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[2], 1);
        cluster.write(1, "a");
        cluster.replicate(1, 2);
        cluster.replicate(1, 2);
        cluster
    });
    assert_eq!((with.commit(1), without.commit(1)), (1, 0));
}

#[test]
fn a_count_that_stops_at_old_entries_never_commits() {
    let [with, without] = with_and_without(rules::LOOK_PAST_OLD_TERMS, |off| {
        let disks = [(1, None, &[1][..]), (1, None, &[1]), (1, None, &[])];
        let mut cluster = Cluster::preset(&disks, &[], off);
        cluster.elect(1, &[2], 2);
        ["a", "b"].iter().for_each(|value| cluster.write(1, value));
        cluster.deliver_all();
        cluster
    });
    assert_eq!((with.commit(1), without.commit(1)), (3, 0));
}

#[test]
fn a_removed_leader_that_does_not_step_down_keeps_leading() {
    let [with, without] = with_and_without(rules::STEP_DOWN_WHEN_REMOVED, |off| {
        let mut cluster = cluster_with_leader(3, &[1, 2, 3], off);
        cluster.remove(1, 1);
        cluster.deliver_all();
        cluster
    });
    assert_eq!((with.role(1), without.role(1)), ("Follower", "Leader"));
}

#[test]
fn a_server_that_ignores_unknown_servers_keeps_a_new_member_from_leading() {
    let [with, without] = with_and_without(rules::ANSWER_STRANGERS, |off| {
        let mut cluster = cluster_with_leader(4, &[1, 2, 3], off);
        cluster.add(1, 4);
        cluster.deliver_among(&[1, 2, 4]);
        cluster.campaign(4, &[2, 3], 2);
        cluster
    });
    assert_eq!(
        (with.members(3).as_str(), with.role(4), without.role(4)),
        ("n1 n2 n3", "Leader", "Candidate")
    );
}

#[test]
fn a_removed_server_that_still_receives_entries_can_become_leader() {
    let [with, without] = with_and_without(rules::SEND_TO_MEMBERS_ONLY, |off| {
        let mut cluster = cluster_with_leader(3, &[1, 2, 3], off);
        cluster.write(1, "b");
        cluster.deliver("AppendEntries", 1, 3);
        cluster.remove(1, 3);
        cluster.deliver_all();
        cluster.campaign(3, &[1, 2], 2);
        cluster
    });
    assert_eq!((with.role(3), without.role(3)), ("Candidate", "Leader"));
}

#[test]
fn waiting_for_a_stalled_learner_blocks_all_other_changes() {
    let [with, without] = with_and_without(rules::GIVE_UP_ADDING, |off| {
        let mut cluster = cluster_with_leader(4, &[1, 2, 3], off);
        cluster.crash(4);
        cluster.add(1, 4);
        cluster.remove(1, 3);
        for _ in 0..20 {
            cluster.deliver_all();
            cluster.wait(Span::ms(100));
            cluster.heartbeat(1);
        }
        cluster
    });
    assert_eq!(
        (with.members(1).as_str(), without.members(1).as_str()),
        ("n1 n2, learner n4", "n1 n2 n3, learner n4")
    );
}

#[test]
fn a_new_server_that_counts_immediately_stalls_commits() {
    let [with, without] = with_and_without(rules::CATCH_UP_BEFORE_VOTING, |off| {
        let mut cluster = cluster_with_leader(4, &[1, 2, 3], off);
        cluster.crash(3);
        cluster.add(1, 4);
        cluster.write(1, "b");
        cluster.deliver_among(&[1, 2]);
        cluster
    });
    assert_eq!((with.commit(1), without.commit(1)), (3, 1));
}

#[test]
fn without_newer_terms_nobody_is_ever_elected() {
    let [with, without] = with_and_without(rules::ADOPT_HIGHER_TERM, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.campaign(1, &[2, 3], 1);
        cluster
    });
    assert_eq!((with.role(1), without.role(1), without.term(2)), ("Leader", "Candidate", 0));
}

#[test]
fn a_follower_stays_behind_if_it_is_not_sent_a_snapshot() {
    let [with, without] = with_and_without(rules::SEND_SNAPSHOT, |off| {
        let mut cluster = lagging(&[], off);
        (0..3).for_each(|_| cluster.replicate(1, 3));
        cluster
    });
    assert_eq!((with.commit(3), without.commit(3)), (2, 0));
}

#[test]
fn a_follower_that_refuses_what_its_snapshot_covers_gets_nothing_new() {
    let [with, without] = with_and_without(rules::MATCH_INSIDE_SNAPSHOT, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[2], 1);
        cluster.write(1, "a");
        cluster.deliver("AppendEntries", 1, 2);
        cluster.lose_all_but(|flying| !flying.is("AppendEntriesReply", 2, 1));
        cluster.deliver_all();
        cluster.heartbeat(1);
        cluster.deliver("AppendEntries", 1, 2);
        cluster.lose_all();
        assert_eq!(cluster.commit(2), 0, "a heartbeat at index 0 doesn't check any entries");
        cluster.write(1, "b");
        cluster.deliver("AppendEntries", 1, 2);
        cluster.lose_all();
        cluster.snapshot(2);
        cluster.write(1, "c");
        (0..3).for_each(|_| cluster.replicate(1, 2));
        cluster
    });
    assert_eq!((with.commit(2), without.commit(2)), (3, 1));
}

#[test]
fn a_leader_that_stores_commands_while_it_hands_over_leaves_its_successor_behind() {
    let [with, without] = with_and_without(rules::NO_COMMANDS_DURING_TRANSFER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[2], 1);
        cluster.replicate(1, 2);
        cluster.step(1, Input::Transfer(NodeId(2)));
        cluster.write(1, "a");
        cluster.deliver_among(&[1, 3]);
        cluster.deliver("TimeoutNow", 1, 2);
        cluster.deliver("RequestVote", 2, 3);
        cluster.deliver("RequestVoteReply", 3, 2);
        cluster
    });
    assert_eq!((with.role(2), without.role(2)), ("Leader", "Candidate"));
}

#[test]
fn a_transfer_target_that_has_not_caught_up_loses_the_election() {
    let [with, without] = with_and_without(rules::CATCH_UP_BEFORE_TRANSFER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[3], 1);
        cluster.write(1, "a");
        cluster.deliver("AppendEntries", 1, 3);
        cluster.lose_all();
        cluster.step(1, Input::Transfer(NodeId(2)));
        cluster.deliver_all();
        cluster
    });
    assert_eq!((with.role(2), without.role(2)), ("Leader", "Candidate"));
}

#[test]
fn a_leader_that_waits_forever_for_its_successor_accepts_no_commands() {
    let [with, without] = with_and_without(rules::GIVE_UP_TRANSFER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.elect(1, &[3], 1);
        cluster.crash(2);
        cluster.step(1, Input::Transfer(NodeId(2)));
        cluster.wait(Span::ms(300));
        cluster.heartbeat(1);
        cluster.write(1, "a");
        cluster.deliver_all();
        cluster
    });
    assert_eq!((with.commit(1), without.commit(1)), (1, 0));
}

#[test]
fn a_sticky_server_that_ignores_the_successor_keeps_the_old_leader() {
    let [with, without] = with_and_without(rules::HEAR_THE_SUCCESSOR, |off| {
        let mut cluster = Cluster::new(3, &[("leader-stickiness", 1)], off);
        cluster.elect(1, &[2], 1);
        cluster.heartbeat(1);
        cluster.deliver_all();
        cluster.step(1, Input::Transfer(NodeId(2)));
        cluster.deliver_all();
        cluster
    });
    assert_eq!((with.role(2), without.role(1)), ("Leader", "Leader"));
}

const STEPS_DOWN: &[(&str, i64)] = &[("step-down-on-slow-disk", 1)];

/// Returns a cluster where n1 leads term 1 and its disk has stalled.
fn leader_with_stalled_disk(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::new(3, options, off);
    cluster.elect(1, &[2, 3], 1);
    cluster.set_slow_disks(&[1]);
    cluster
}

#[test]
fn a_leader_that_need_not_write_first_sends_at_once() {
    let [with, without] = with_and_without(rules::WRITE_BEFORE_SENDING, |off| {
        let mut cluster = leader_with_stalled_disk(&[("leader-writes-first", 1)], off);
        cluster.write(1, "a");
        cluster
    });
    assert_eq!((with.between(1, 2).len(), without.between(1, 2).len()), (0, 1));
}

#[test]
fn a_leader_that_does_not_step_down_leads_with_a_stalled_disk() {
    let [with, without] = with_and_without(rules::STEP_DOWN_ON_SLOW_DISK, |off| {
        let mut cluster = leader_with_stalled_disk(STEPS_DOWN, off);
        cluster.write(1, "a");
        cluster.wait(Span::ms(300));
        cluster.heartbeat(1);
        cluster
    });
    assert_eq!((with.role(1), without.role(1)), ("Follower", "Leader"));
}

#[test]
fn a_server_that_campaigns_with_a_stalled_disk_leaves_a_working_term() {
    let [with, without] = with_and_without(rules::STAND_WHEN_WRITTEN, |off| {
        let mut cluster = leader_with_stalled_disk(STEPS_DOWN, off);
        cluster.write(1, "a");
        cluster.wait(Span::ms(300));
        cluster.heartbeat(1);
        cluster.timeout(1);
        cluster
    });
    assert_eq!((with.term(1), without.term(1)), (1, 2));
}

#[test]
fn trusting_old_acknowledgements_leaves_a_damaged_log_incomplete() {
    let [with, without] = with_and_without(rules::SEND_LOST_ENTRIES_AGAIN, |off| {
        let mut cluster = written(&[], off);
        cluster.damage(2, 2);
        cluster.restart(2);
        cluster.replicate(1, 2);
        cluster
    });
    assert_eq!((with.terms(2), without.terms(2)), (vec![1, 1], vec![1]));
}
