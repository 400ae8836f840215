//! Invariants about terms, votes and leaders.

use super::*;

#[test]
fn one_leader_per_term_is_valid_even_if_reported_twice() {
    let mut run = Run::of(&LOGS, 3);
    run.leads(1, 1);
    run.leads(1, 1);
    run.leads(3, 2);
    run.leads(2, 3);
    run.assert_no_violation();
}

#[test]
fn two_leaders_in_one_term_violate_election_safety() {
    let mut run = Run::of(&LOGS, 3);
    run.leads(1, 1);
    run.leads(2, 2);
    run.leads(3, 1);
    run.assert_violation(
        "election-safety at 3: n1 and n3 both lead term 1. n1 became leader of term 1 at 10ms (event 2); \
         n3 became leader of term 1 at 30ms (event 4).",
    );
    assert!(!run.checker.holds("election-safety") && run.checker.holds("log-matching"));
}

#[test]
fn terms_with_different_owners_are_distinct() {
    let mut run = Run::of(&LOGS, 3);
    run.fact(1, Fact::Led { term: ballot(1, 1) });
    run.fact(2, Fact::Led { term: ballot(1, 2) });
    run.assert_no_violation();
}

#[test]
fn a_server_may_repeat_its_vote_and_vote_differently_in_another_term() {
    let mut run = Run::of(&LOGS, 3);
    run.votes(2, term(1), 1);
    run.votes(2, term(1), 1);
    run.syncs(2);
    run.votes(2, term(1), 1);
    run.votes(2, term(2), 3);
    run.assert_no_violation();
}

#[test]
fn voting_for_two_candidates_in_one_term_is_a_violation() {
    let mut run = Run::of(&LOGS, 3);
    run.votes(2, term(1), 1);
    run.votes(2, term(1), 3);
    run.assert_violation(
        "vote-once-a-term at 2: n2 gave its vote for term 1 to both n1 and n3. \
         n2 gave its vote for term 1 to n1 at 10ms (event 2); n2 gave its vote for term 1 to n3 at 20ms (event 3).",
    );
}

#[test]
fn a_vote_on_disk_is_binding_after_a_crash() {
    let mut run = Run::of(&LOGS, 3);
    run.votes(2, term(1), 1);
    run.syncs(2);
    run.votes(2, term(2), 1);
    run.syncs(2);
    run.crashes(2, 0);
    run.votes(2, term(1), 3);
    assert!(!run.checker.holds("vote-once-a-term"));
}

#[test]
fn a_sent_vote_is_binding_after_a_crash_even_if_it_is_not_on_disk() {
    let mut run = Run::of(&LOGS, 3);
    run.votes(3, term(1), 1);
    run.sends(3, Requirement { term: term(1), supported: Some(NodeId(1)), index: 0, hash: 0 }, true);
    run.crashes(3, 0);
    run.votes(3, term(1), 2);
    assert!(!run.checker.holds("vote-once-a-term"));
}

#[test]
fn a_vote_that_was_neither_sent_nor_written_is_forgotten_in_a_crash() {
    let mut run = Run::of(&LOGS, 3);
    run.votes(3, term(1), 1);
    run.sends(3, Requirement { term: term(1), ..Requirement::default() }, true);
    run.crashes(3, 0);
    run.votes(3, term(1), 2);
    run.assert_no_violation();
}

#[test]
fn a_wiped_server_is_not_bound_by_its_old_votes() {
    let mut run = Run::of(&LOGS, 3);
    run.votes(3, term(1), 1);
    run.syncs(3);
    run.event().on_wiped(NodeId(3));
    run.votes(3, term(1), 2);
    run.assert_no_violation();
}

#[test]
fn moving_to_a_higher_term_is_valid() {
    let mut run = Run::of(&SLOTS, 3);
    run.enters(1, ballot(1, 1));
    run.votes(1, ballot(1, 1), 1);
    run.enters(1, ballot(1, 2));
    run.enters(1, ballot(1, 2));
    run.votes(1, ballot(3, 1), 1);
    run.assert_no_violation();
}

#[test]
fn moving_to_a_lower_term_is_a_violation() {
    let mut run = Run::of(&SLOTS, 3);
    run.enters(2, ballot(3, 1));
    run.enters(2, ballot(2, 3));
    run.assert_violation(
        "promise-never-goes-back at 2: n2 went back from ballot 3.1 to ballot 2.3. \
         n2 entered ballot 3.1 at 10ms (event 2); n2 entered ballot 2.3 at 20ms (event 3).",
    );
}

#[test]
fn supporting_a_term_below_the_promised_one_is_a_violation() {
    let mut run = Run::of(&SLOTS, 3);
    run.enters(2, ballot(3, 1));
    run.votes(2, ballot(2, 3), 3);
    assert!(!run.checker.holds("promise-never-goes-back"));
}

#[test]
fn a_promise_on_disk_is_binding_after_a_crash_but_one_in_memory_is_not() {
    let mut run = Run::of(&SLOTS, 3);
    run.enters(2, ballot(2, 1));
    run.event().on_wrote(NodeId(2), |_| true, None);
    run.enters(2, ballot(5, 1));
    run.crashes(2, 0);
    run.enters(2, ballot(3, 1));
    run.assert_no_violation();
    run.crashes(2, 0);
    run.enters(2, ballot(1, 3));
    run.assert_violation(
        "promise-never-goes-back at 7: n2 went back from ballot 2.1 to ballot 1.3. \
         n2 entered ballot 2.1 at 10ms (event 2); n2 entered ballot 1.3 at 70ms (event 8).",
    );
}

#[test]
fn a_sent_promise_is_binding_after_a_crash() {
    let mut run = Run::of(&SLOTS, 3);
    run.enters(2, ballot(5, 1));
    run.sends(2, Requirement { term: ballot(5, 1), ..Requirement::default() }, true);
    run.crashes(2, 0);
    run.enters(2, ballot(3, 1));
    assert!(!run.checker.holds("promise-never-goes-back"));
}
