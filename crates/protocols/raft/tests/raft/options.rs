//! Tests for the effects of options that the scenarios don't check.

use crate::cluster::{Cluster, ELECTION};
use crate::leaders::in_flight;
use protocol::{Input, MemberChange, NodeId, Span, Term, Verdict};
use raft::{Campaign, Message, RequestVote, rules};

// These differ from the defaults, so that a hard-coded timeout fails the tests.
const MIN_TIMEOUT: (&str, i64) = ("election-timeout-min", 1_000_000);
const MAX_TIMEOUT: (&str, i64) = ("election-timeout-max", 2_000_000);

const RUNS_ON: &[(&str, i64)] = &[("election-timer", 1)];

/// Returns a cluster where n1 leads term 1 and has committed an entry. n4 isn't a member.
fn cluster_with_leader(options: &[(&str, i64)]) -> Cluster {
    let mut cluster = Cluster::with_members(4, &[1, 2, 3], options, &[]);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    cluster.deliver_all();
    cluster
}

#[test]
fn a_timer_that_runs_on_is_not_restarted_but_a_recent_vote_or_heartbeat_postpones_the_election() {
    let mut cluster = Cluster::new(3, RUNS_ON, &[]);
    cluster.timeout(1);
    cluster.deliver("RequestVote", 1, 2);
    assert!(!cluster.has_set_timer(2, ELECTION));
    cluster.timeout(2);
    assert_eq!(cluster.role(2), "Follower");

    // n3 hears from the leader without having voted.
    cluster.deliver("RequestVoteReply", 2, 1);
    cluster.deliver("AppendEntries", 1, 3);
    assert!(!cluster.has_set_timer(3, ELECTION));
    cluster.timeout(3);
    assert_eq!(cluster.role(3), "Follower");
}

#[test]
fn a_timer_that_runs_on_does_not_hold_back_a_candidate() {
    let mut cluster = cluster_with_leader(RUNS_ON);
    cluster.step(1, Input::Transfer(NodeId(2)));
    cluster.deliver("TimeoutNow", 1, 2);
    cluster.timeout(2);
    assert_eq!(cluster.term(2), 3);
}

// Dissertation §4.2.3. A learner has no timer, so `own-timer` would tie it to a lost leader for good.
#[test]
fn stickiness_ends_after_the_minimum_timeout_unless_a_server_waits_for_its_own_timer() {
    let (on, own_timer, voter, learner) = (1, 2, 2, 4);
    for (stickiness, n, wait, is_ignored) in [
        (on, voter, 999, true),
        (on, voter, 1_000, false),
        (own_timer, voter, 1_000, true),
        (own_timer, learner, 1_000, false),
    ] {
        let mut cluster = cluster_with_leader(&[("leader-stickiness", stickiness), MIN_TIMEOUT, MAX_TIMEOUT]);
        cluster.step(1, Input::ChangeMembers(MemberChange::Learn(NodeId(learner))));
        cluster.deliver_all();
        cluster.wait(Span::ms(wait));

        let request = RequestVote {
            term: Term::new(2),
            candidate_id: NodeId(3),
            last_log_index: 2,
            last_log_term: Term::new(1),
            campaign: Campaign::Timeout,
        };
        cluster.receive(3, n, Message::RequestVote(request));
        assert_eq!(cluster.term(n) == 1, is_ignored, "stickiness {stickiness}, n{n} after {wait} ms");
    }
}

// Dissertation §9.6: a pre-vote predicts the real vote, and n2 has already used its vote in term 1.
#[test]
fn a_pre_vote_is_refused_for_a_term_in_which_the_server_voted_for_another() {
    let mut cluster =
        Cluster::preset(&[(1, Some(1), &[]), (1, Some(1), &[]), (0, None, &[])], &[("pre-vote", 1)], &[]);
    cluster.timeout(3);
    cluster.deliver("PreVote", 3, 2);
    assert_eq!(cluster.between(2, 3), ["would not vote"]);
}

// Dissertation §6.2.
#[test]
fn a_new_leader_that_checks_its_quorum_steps_down_if_nobody_ever_replies() {
    for (check_quorum, is_half) in [(1, false), (2, true)] {
        let mut cluster = Cluster::new(3, &[("check-quorum", check_quorum), MIN_TIMEOUT], &[]);
        cluster.elect(1, &[2], 1);
        assert_eq!(cluster.timer(1, ELECTION), Some(Span::ms(if is_half { 500 } else { 1_000 })));

        cluster.fire(1, ELECTION);
        assert_eq!(cluster.role(1), "Follower");
        assert_eq!(cluster.sentence(1, rules::STEP_DOWN_WITHOUT_QUORUM).contains("half"), is_half);
    }
}

#[test]
fn the_quorum_check_needs_fresh_replies_from_a_majority_each_time() {
    let mut cluster = Cluster::new(5, &[("check-quorum", 1)], &[]);
    cluster.elect(1, &[2, 3], 1);
    for round in 1..=2 {
        cluster.wait(Span::ms(100));
        cluster.heartbeat(1);
        for (follower, is_majority) in [(2, false), (3, true)] {
            cluster.exchange("AppendEntries", 1, follower);
            assert_eq!(cluster.has_set_timer(1, ELECTION), is_majority, "round {round}, n{follower}");
        }
    }
}

// None of n2's entries from term 3 can match a log that has term 2 at index 4.
#[test]
fn with_etcds_hint_a_follower_skips_its_entries_from_later_terms() {
    let disks = [(3, None, &[1, 2, 2, 2][..]), (3, None, &[1, 3, 3, 3]), (3, None, &[1])];
    let mut cluster = Cluster::preset(&disks, &[("backtracking", 3)], &[]);
    cluster.elect(1, &[3], 4);
    cluster.heartbeat(1);
    cluster.exchange("AppendEntries", 1, 2);
    assert_eq!(cluster.peer(1, 2, "next_index"), 2);
}

// Dissertation §10.2.2.
#[test]
fn pipelining_waits_until_the_logs_match_and_then_fills_the_window() {
    let options = [("max-inflight-msgs", 2), ("max-entries-per-append", 1)];
    let mut cluster = Cluster::preset(&[(1, None, &[1, 1]), (1, None, &[])], &options, &[]);
    cluster.elect(1, &[2], 2);
    cluster.write(1, "a");
    cluster.write(1, "b");
    assert_eq!(in_flight(&cluster), [(2, 1)]);

    // Lost messages no longer take up room after the next heartbeat.
    for attempt in 1..=2 {
        cluster.lose_all();
        cluster.heartbeat(1);
        cluster.exchange("AppendEntries", 1, 2);
        assert_eq!(in_flight(&cluster), [(0, 1), (1, 1)], "attempt {attempt}");
    }
}

// Dissertation §3.10.
#[test]
fn a_transfer_is_abandoned_after_the_minimum_election_timeout() {
    let mut cluster = cluster_with_leader(&[MIN_TIMEOUT, MAX_TIMEOUT]);
    cluster.step(1, Input::Transfer(NodeId(2)));
    for (wait, is_abandoned) in [(999, false), (1, true)] {
        cluster.wait(Span::ms(wait));
        cluster.heartbeat(1);
        assert_eq!(cluster.has_verdict(1, rules::GIVE_UP_TRANSFER, Verdict::Held), is_abandoned);
    }
}

// Dissertation §4.2.1.
#[test]
fn a_learner_is_promoted_after_a_round_shorter_than_the_minimum_election_timeout() {
    for (wait, members) in [(999, "n1 n2 n3 n4"), (1_000, "n1 n2 n3, learner n4")] {
        let mut cluster = cluster_with_leader(&[MIN_TIMEOUT, MAX_TIMEOUT]);
        cluster.add(1, 4);
        cluster.deliver_among(&[1, 2, 3]);
        cluster.exchange("AppendEntries", 1, 4);

        cluster.wait(Span::ms(wait));
        cluster.write(1, "b");
        cluster.exchange("AppendEntries", 1, 4);
        assert_eq!(cluster.members(1), members);
    }
}

// In the second case, the default maximum is below the minimum and is raised to match it.
#[test]
fn a_silent_learner_is_abandoned_after_the_maximum_election_timeout() {
    for (options, max) in [(&[MIN_TIMEOUT, MAX_TIMEOUT][..], 2_000), (&[MIN_TIMEOUT], 1_000)] {
        let mut cluster = cluster_with_leader(options);
        cluster.add(1, 4);
        for (wait, is_abandoned) in [(max - 1, false), (1, true)] {
            cluster.wait(Span::ms(wait));
            cluster.heartbeat(1);
            assert_eq!(
                cluster.has_verdict(1, rules::GIVE_UP_ADDING, Verdict::Held),
                is_abandoned,
                "{max} ms"
            );
        }
    }
}
