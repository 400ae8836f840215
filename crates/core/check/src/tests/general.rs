//! State machine safety, validity, persist-before-send and the checker's own behaviour.

use super::*;

/// Every server has committed two entries, so it may apply them.
fn committed() -> Run {
    let mut run = Run::of(&LOGS, 3);
    for node in 1..=3 {
        run.appends(node, 1, 1);
        run.appends(node, 1, 2);
        run.commits(node, 2, false);
    }
    run
}

#[test]
fn applying_the_same_entry_on_another_server_or_after_a_restart_is_valid() {
    let mut run = committed();
    run.applies(1, 1, 1);
    run.applies(2, 1, 1);
    run.applies(1, 1, 1);
    run.assert_no_violation();
}

#[test]
fn applying_different_entries_at_one_index_violates_state_machine_safety() {
    let mut run = committed();
    run.applies(1, 1, 1);
    run.applies(3, 1, 2);
    run.assert_violation(
        "state-machine-safety at 11: n3 applied set x=2 at index 1, but n1 applied set x=1 there. \
         n1 applied set x=1 at index 1 at 100ms (event 11); n3 applied set x=2 at index 1 at 110ms (event 12).",
    );
}

#[test]
fn applying_a_different_entry_after_a_crash_violates_state_machine_safety() {
    let mut run = committed();
    run.applies(1, 1, 1);
    run.applies(1, 1, 2);
    run.assert_violation(
        "state-machine-safety at 11: n1 applied set x=2 at index 1, but it had applied set x=1 there. \
         n1 applied set x=1 at index 1 at 100ms (event 11); n1 applied set x=2 at index 1 at 110ms (event 12).",
    );
}

#[test]
fn skipping_an_entry_violates_state_machine_safety() {
    let mut run = committed();
    run.applies(2, 2, 2);
    run.assert_violation(
        "state-machine-safety at 10: n2 applied index 2 but skipped index 1. \
         n2 had applied everything up to index 0; n2 applied index 2 at 100ms (event 11).",
    );
}

#[test]
fn different_data_after_the_same_entries_violates_same_state() {
    let mut run = committed();
    run.applies(1, 1, 1);
    run.holds(1, 1, 7);
    run.applies(2, 1, 1);
    run.holds(2, 1, 7);
    run.assert_no_violation();
    run.applies(3, 1, 1);
    run.holds(3, 1, 8);
    run.assert_violation(
        "same-state at 15: n3 has applied the same entries as n1 up to index 1, but has different data. \
         n1 had applied index 1 at 100ms (event 11); n3 had different data after index 1 at 150ms (event 16).",
    );
}

#[test]
fn same_state_is_not_checked_after_divergence_or_in_older_engines() {
    let mut run = committed();
    run.applies(1, 1, 1);
    run.holds(1, 1, 7);
    run.applies(3, 1, 2);
    run.holds(3, 1, 8);
    assert!(run.checker.holds("same-state") && !run.checker.holds("state-machine-safety"));
    let old = run.checker.of_engine(3);
    assert!(old.invariants().all(|key| key != "same-state"));
}

#[test]
fn no_ops_and_client_commands_are_valid() {
    let mut run = committed();
    run.fact(1, Fact::Applied { index: 1, content: 1 });
    run.applies(1, 2, 3);
    run.assert_no_violation();
}

#[test]
fn a_command_that_no_client_submitted_violates_validity() {
    let mut run = committed();
    run.applies(2, 1, 9);
    run.assert_violation(
        "validity at 10: n2 applied something at index 1 that no client asked for. \
         n2 applied index 1 at 100ms (event 11); it isn't among the 3 commands that clients submitted.",
    );
}

#[test]
fn a_message_may_be_sent_once_its_state_is_on_disk() {
    let mut run = Run::of(&LOGS, 3);
    run.sends(1, Requirement { term: term(2), ..Requirement::default() }, true);
    run.assert_no_violation();
}

#[test]
fn a_message_sent_too_early_violates_persist_before_send() {
    let mut run = Run::of(&LOGS, 3);
    let need = Requirement { term: term(2), supported: Some(NodeId(2)), index: 3, hash: 7 };
    run.sends(1, need, false);
    run.assert_violation(
        "persist-before-send at 1: n1 sent Hello to n2 before the state it depends on was on disk. \
         Hello depends on term 2, the vote for n2, the log up to index 3; that wasn't on n1's disk at 10ms (event 2).",
    );
}

#[test]
fn only_the_invariants_in_the_spec_are_checked() {
    let mut run = Run::of(&BARE_STATIC, 3);
    run.leads(1, 1);
    run.leads(2, 1);
    run.applies(1, 1, 9);
    run.sends(1, Requirement::default(), false);
    run.assert_no_violation();
    assert_eq!(run.checker.invariants().count(), 0);
    assert_eq!(Run::of(&SLOTS, 3).checker.invariants().last(), Some("promise-never-goes-back"));
}

static BARE_STATIC: ProtocolSpec = BARE;

#[test]
fn a_violation_is_reported_once_per_pair_of_servers() {
    let mut run = Run::of(&LOGS, 4);
    for number in [1, 2] {
        run.leads(1, number);
        run.leads(2, number);
        run.leads(1, number);
    }
    assert_eq!(run.sentences().len(), 1);
    run.leads(3, 1);
    assert_eq!(run.sentences().len(), 2);
}

#[test]
fn a_clone_is_independent_of_the_original() {
    let mut run = Run::of(&LOGS, 3);
    run.leads(1, 1);
    let mut clone = run.checker.clone();
    run.leads(2, 1);
    assert!(clone.violations().is_empty());
    clone.on_fact(NodeId(1), Fact::Led { term: term(1) });
    assert!(clone.violations().is_empty());
}
