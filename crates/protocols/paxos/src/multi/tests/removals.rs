//! Shows what goes wrong when each liveness or optional rule is switched off. Safety rules are covered by the
//! schedules in `tests/data/counterexamples`.

use super::cluster::Cluster;
use crate::multi::display::spec::ELECTION;
use crate::multi::rules::{self, RULES};
use driver::with_and_without;
use protocol::{Answer, NodeId, Protocol, RuleId, RuleKind, Span};

/// Returns a cluster where n1 leads with n2's promise and has proposed A.
fn proposed(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::new(3, options, off);
    cluster.lead(1, &[2]);
    cluster.ask(1, 'A');
    cluster
}

/// Like [`proposed`], but A was lost on its way to n2, which has only received B.
fn with_a_hole(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = proposed(options, off);
    cluster.ask(1, 'B');
    cluster.lose("Accept", 1, 2);
    cluster.deliver("Accept", 1, 2);
    cluster
}

/// Returns a cluster where n1 leads, and its first proposal is refused because n2 has promised a higher
/// ballot.
fn preempted(off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::new(3, &[], off);
    cluster.lead(1, &[2]);
    cluster.fire(3, ELECTION);
    cluster.deliver("Prepare", 3, 2);
    cluster.ask(1, 'A');
    cluster.deliver("Accept", 1, 2);
    cluster.deliver("Nack", 2, 1);
    cluster
}

/// Returns a cluster where n1 and n2 have decided A, and n3 only finds out from the next heartbeat.
fn missed(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = proposed(options, off);
    cluster.accept(1, &[2]);
    cluster.lose_all();
    cluster.heartbeat(1);
    cluster.deliver_all();
    cluster
}

#[test]
fn without_fill_holes_nothing_after_the_hole_is_executed() {
    let runs = with_and_without(rules::FILL_HOLES, |off| {
        let mut cluster = with_a_hole(&[], off);
        cluster.lose_all();
        cluster.crash(1);
        cluster.lead(3, &[2]);
        cluster.ask(3, 'C');
        cluster.deliver_all();
        cluster.heartbeat(3);
        cluster.deliver_all();
        cluster
    });
    let status = runs.map(|cluster| cluster.node(3).status());
    assert_eq!(status.map(|status| (status.last, status.applied)), [(3, 3), (3, 0)]);
}

#[test]
fn without_window_a_leader_runs_ahead() {
    let runs = with_and_without(rules::WINDOW, |off| {
        let mut cluster = proposed(&[("window", 1)], off);
        cluster.ask(1, 'B');
        cluster
    });
    assert_eq!(runs.map(|cluster| cluster.node(1).status().last), [1, 2]);
}

#[test]
fn without_repeat_until_accepted_a_lost_proposal_stays_lost() {
    let runs = with_and_without(rules::REPEAT_UNTIL_ACCEPTED, |off| {
        let mut cluster = proposed(&[], off);
        cluster.lose_all();
        for _ in 0..3 {
            cluster.heartbeat(1);
            cluster.deliver_all();
        }
        cluster
    });
    assert_eq!(runs.map(|cluster| cluster.node(1).status().commit), [1, 0]);
}

#[test]
fn without_back_off_a_preempted_server_retries_immediately() {
    let waits = with_and_without(rules::BACK_OFF, preempted).map(|cluster| cluster.timer(1, ELECTION));
    assert!(waits[0] >= Some(Span::ms(300)));
    assert_eq!(waits[1], Some(Span::ms(1)));
}

#[test]
fn without_leader_restarts_timer_heartbeats_do_not_delay_an_election() {
    let runs = with_and_without(rules::LEADER_RESTARTS_TIMER, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.lead(1, &[2]);
        cluster.deliver("Prepare", 1, 3);
        cluster.deliver("Heartbeat", 1, 3);
        cluster
    });
    assert_eq!(runs.map(|cluster| cluster.has_set_timer(3, ELECTION)), [true, false]);
}

#[test]
fn without_nack_tells_higher_ballot_a_preempted_leader_does_not_notice() {
    let runs = with_and_without(rules::NACK_TELLS_HIGHER_BALLOT, preempted);
    assert_eq!(runs.map(|cluster| cluster.leads(1)), [false, true]);
}

#[test]
fn without_catch_up_a_server_that_missed_a_decision_stays_behind() {
    let runs = with_and_without(rules::CATCH_UP, |off| missed(&[], off));
    assert_eq!(runs.map(|cluster| cluster.node(3).status().applied), [1, 0]);
}

#[test]
fn without_redirect_with_hint_a_client_has_to_guess() {
    let runs = with_and_without(rules::REDIRECT_WITH_HINT, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.lead(1, &[2]);
        cluster.deliver_all();
        cluster.ask(3, 'A');
        cluster
    });
    let answer = |hint| Answer::NotLeader { hint };
    assert_eq!(runs.map(|cluster| cluster.answers()[0].2.clone()), [answer(Some(NodeId(1))), answer(None)]);
}

#[test]
fn without_accept_in_slot_order_a_raft_style_log_gets_a_hole() {
    let runs =
        with_and_without(rules::ACCEPT_IN_SLOT_ORDER, |off| with_a_hole(&[("raft-style-log", 1)], off));
    assert_eq!(runs.map(|cluster| cluster.slots(2)), [vec![], vec!["2: x=B in 1.1".to_string()]]);
}

#[test]
fn without_send_snapshot_a_server_that_missed_dropped_decisions_stays_behind() {
    let runs = with_and_without(rules::SEND_SNAPSHOT, |off| missed(&[("snapshot-after", 1)], off));
    assert_eq!(runs.map(|cluster| cluster.node(3).status().applied), [1, 0]);
}

/// n3 has a promise from n2, which accepted the value but doesn't know it was decided. Only n1 knows, and it
/// has discarded the slot.
#[test]
fn without_accept_inside_snapshot_a_new_leader_stalls_on_a_decided_slot() {
    let runs = with_and_without(rules::ACCEPT_INSIDE_SNAPSHOT, |off| {
        let mut cluster = proposed(&[], off);
        cluster.accept(1, &[2]);
        cluster.snapshot(1);
        cluster.lose_all();
        cluster.lead(3, &[2]);
        cluster.deliver("Accept", 3, 1);
        cluster.deliver("Accepted", 1, 3);
        cluster
    });
    assert_eq!(runs.map(|cluster| cluster.node(3).status().applied), [1, 0]);
}

#[test]
fn every_non_safety_rule_has_a_test_here() {
    let here = include_str!("removals.rs");
    for rule in RULES.iter().filter(|rule| rule.kind != RuleKind::Safety) {
        let constant = rule.key.to_uppercase().replace('-', "_");
        assert!(here.contains(&format!("(rules::{constant},")), "{}", rule.key);
    }
}
