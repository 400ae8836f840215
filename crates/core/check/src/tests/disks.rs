//! Invariants that require entries to be on a majority of disks.

use super::*;

/// n1 leads term 1, and both n1 and n2 have one entry.
fn one_entry() -> Run {
    let mut run = Run::of(&DISKS, 3);
    run.enters(1, term(1));
    run.leads(1, 1);
    run.appends(1, 1, 1);
    run.appends(2, 1, 1);
    run
}

#[test]
fn committing_a_current_term_entry_on_two_of_three_disks_is_valid() {
    let mut run = one_entry();
    run.syncs(1);
    run.syncs(2);
    run.commits(1, 1, true);
    run.assert_no_violation();
}

#[test]
fn committing_an_entry_on_one_disk_violates_the_commit_rule() {
    let mut run = one_entry();
    run.syncs(1);
    run.commits(1, 1, true);
    run.assert_violation(
        "commit-on-majority at 6: n1 took set x=1 at index 1 for committed without a majority of disks. \
         n1 treated set x=1 at index 1 as committed at 60ms (event 7); of 3 servers, only n1 had it on disk at 60ms (event 7).",
    );
}

#[test]
fn committing_an_entry_from_an_older_term_violates_the_commit_rule() {
    let mut run = one_entry();
    run.syncs(1);
    run.syncs(2);
    run.enters(2, term(2));
    run.leads(2, 2);
    run.commits(2, 1, true);
    run.assert_violation(
        "commit-on-majority at 9: n2 treated set x=1 from term 1 as committed in term 2 just by counting copies. \
         n2 treated set x=1 at index 1 as committed at 90ms (event 10); \
         set x=1 at index 1 is from term 1, appended by n1 at 30ms (event 4).",
    );
    let [says, seen] = &run.checker.violations()[0].witnesses;
    assert_eq!(says.event.map(|(position, _)| position), Some(9));
    assert_eq!((seen.place, seen.era), (Some(Addr::Server(NodeId(1))), Some(term(1))));
    assert_eq!(seen.command.as_ref().map(ToString::to_string).as_deref(), Some("set x=1"));
}

#[test]
fn an_adopted_history_may_be_committed_with_entries_from_older_terms() {
    let mut run = Run::of(&HISTORIES, 3);
    run.enters(1, term(1));
    run.leads(1, 1);
    (1..=3).for_each(|node| run.appends(node, 1, 1));
    run.syncs(1);
    run.syncs(2);
    run.enters(2, term(2));
    run.leads(2, 2);
    run.commits(2, 1, true);
    run.assert_no_violation();
}

#[test]
fn committing_an_entry_on_one_disk_also_violates_commit_on_quorum() {
    let mut run = Run::of(&HISTORIES, 3);
    run.enters(1, term(1));
    run.leads(1, 1);
    run.appends(1, 1, 1);
    run.syncs(1);
    run.commits(1, 1, true);
    assert!(!run.checker.holds("commit-on-quorum"));
}

#[test]
fn a_committed_entry_that_is_no_longer_on_a_majority_of_disks_violates_quorum_durability() {
    let mut run = one_entry();
    run.syncs(1);
    run.syncs(2);
    run.commits(1, 1, true);
    run.truncates(2, 1);
    run.assert_no_violation();
    run.syncs(2);
    run.assert_violation(
        "quorum-durability at 9: set x=1 at index 1 is committed, but is no longer on a majority of disks. \
         n1 treated set x=1 at index 1 as committed at 70ms (event 8); n2's disk lost it at 90ms (event 10), leaving it on n1 (out of 3 servers).",
    );
}

#[test]
fn wiping_a_disk_is_only_a_violation_once_no_majority_has_the_entry() {
    let mut run = one_entry();
    run.appends(3, 1, 1);
    (1..=3).for_each(|node| run.syncs(node));
    run.commits(1, 1, true);
    run.event().on_wiped(NodeId(3));
    run.assert_no_violation();
    run.event().on_wiped(NodeId(2));
    assert!(!run.checker.holds("quorum-durability"));
}

#[test]
fn the_checker_records_when_an_invariant_was_first_exercised() {
    let mut run = one_entry();
    assert_eq!(run.checker.first_tested("election-safety").map(|(position, _)| position), Some(2));
    assert_eq!(run.checker.first_tested("commit-on-majority"), None);
    run.syncs(1);
    run.syncs(2);
    run.commits(1, 1, true);
    run.leads(1, 1);
    assert_eq!(run.checker.first_tested("commit-on-majority").map(|(position, _)| position), Some(7));
    assert_eq!(run.checker.first_tested("election-safety").map(|(position, _)| position), Some(2));
    assert_eq!(run.checker.first_tested("no such invariant"), None);
}

/// Like `one_entry`, but the entry is committed and the checker accounts for damaged disks.
fn committed(engine: u16) -> Run {
    let mut run = one_entry();
    run.checker = run.checker.with_disks(engine);
    run.syncs(1);
    run.syncs(2);
    run.commits(1, 1, true);
    run
}

#[test]
fn damage_to_a_copy_that_the_majority_needs_is_reported_as_violating_quorum_durability() {
    let mut run = committed(4);
    run.event().on_lost(NodeId(2), Some(1));
    run.event().on_lost(NodeId(2), Some(1));
    run.assert_violation(
        "quorum-durability at 8: set x=1 at index 1 is committed, but not on a majority of disks: a damaged one has lost it. \
         n1 treated set x=1 at index 1 as committed at 70ms (event 8); \
         n2's copy was damaged at 80ms (event 9), leaving it on n1 (out of 3 servers).",
    );
}

#[test]
fn counting_a_damaged_copy_also_violates_the_commit_rule() {
    let mut run = one_entry();
    run.checker = run.checker.with_disks(4);
    run.syncs(1);
    run.syncs(2);
    run.event().on_lost(NodeId(2), Some(1));
    run.assert_no_violation();
    run.commits(1, 1, true);
    assert!(!run.checker.holds("commit-on-majority") && !run.checker.holds("quorum-durability"));
}

#[test]
fn damage_is_not_a_violation_if_a_majority_remains_or_the_engine_is_older() {
    let mut run = committed(4);
    run.appends(3, 1, 1);
    run.syncs(3);
    run.event().on_lost(NodeId(2), Some(1));
    run.event().on_lost(NodeId(2), None);
    run.event().on_lost(NodeId(3), Some(2));
    run.assert_no_violation();
    let mut run = committed(3);
    run.event().on_lost(NodeId(2), Some(1));
    run.assert_no_violation();
}
