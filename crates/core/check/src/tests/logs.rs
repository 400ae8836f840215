//! Invariants about logs, commits and snapshots.

use super::*;

/// n1 leads term 1. n1 and n2 have two entries, and n3 has only the first.
fn two_entries() -> Run {
    let mut run = Run::of(&LOGS, 3);
    run.enters(1, term(1));
    run.leads(1, 1);
    run.appends(1, 1, 1);
    run.appends(1, 1, 2);
    run.appends(2, 1, 1);
    run.appends(2, 1, 2);
    run.appends(3, 1, 1);
    (1..=3).for_each(|node| run.syncs(node));
    run
}

#[test]
fn a_follower_may_replace_entries_and_a_leader_may_append() {
    let mut run = two_entries();
    run.truncates(2, 2);
    run.appends(1, 1, 3);
    run.assert_no_violation();
}

#[test]
fn a_leader_that_removes_its_own_entry_violates_leader_append_only() {
    let mut run = two_entries();
    run.truncates(1, 2);
    run.assert_violation(
        "leader-append-only at 11: n1 removed index 2 of its own log while it led term 1. \
         n1 became leader of term 1 at 20ms (event 3); n1 removed index 2 at 110ms (event 12).",
    );
}

#[test]
fn a_leader_that_overwrites_its_own_entry_violates_leader_append_only() {
    let mut run = two_entries();
    run.logs[0].truncate(1);
    run.appends(1, 1, 3);
    assert_eq!(
        run.sentences()[0],
        "leader-append-only at 11: n1 overwrote index 2 of its own log while it led term 1. \
         n1 became leader of term 1 at 20ms (event 3); n1 overwrote index 2 at 110ms (event 12)."
    );
}

#[test]
fn a_former_leader_may_remove_entries() {
    let mut run = two_entries();
    run.enters(1, term(2));
    run.truncates(1, 2);
    run.crashes(2, 2);
    run.truncates(2, 2);
    run.assert_no_violation();
}

#[test]
fn the_same_entries_in_two_logs_match() {
    let mut run = two_entries();
    run.appends(3, 2, 3);
    run.assert_no_violation();
}

#[test]
fn different_entries_with_the_same_index_and_term_violate_log_matching() {
    let mut run = two_entries();
    run.appends(3, 1, 3);
    run.assert_violation(
        "log-matching at 11: n1 and n3 held different logs up to index 2, though both had term 1 there. \
         n1 put set x=2 at index 2 in term 1 at 40ms (event 5); n3 put set x=3 at index 2 in term 1 at 110ms (event 12).",
    );
}

#[test]
fn log_matching_also_applies_to_entries_that_no_longer_exist() {
    let mut run = two_entries();
    run.truncates(2, 2);
    run.crashes(1, 1);
    run.appends(3, 1, 3);
    assert!(!run.checker.holds("log-matching"));
}

#[test]
fn the_same_entry_after_different_prefixes_violates_log_matching() {
    let mut run = Run::of(&LOGS, 3);
    run.appends(1, 1, 1);
    run.appends(1, 2, 2);
    run.appends(2, 2, 3);
    run.assert_no_violation();
    run.appends(2, 2, 2);
    assert!(!run.checker.holds("log-matching"));
}

#[test]
fn an_older_term_after_a_newer_one_is_reported() {
    let mut run = Run::of(&LOGS, 3);
    run.appends(2, 1, 1);
    run.appends(2, 3, 2);
    run.assert_no_violation();
    run.appends(2, 2, 3);
    run.assert_violation(
        "log-terms-never-decrease at 3: n2 appended an entry from term 2 after one from term 3. \
         n2's log has term 3 at index 2; n2 put term 2 at index 3 at 30ms (event 4).",
    );
}

#[test]
fn a_leader_with_every_committed_entry_satisfies_leader_completeness() {
    let mut run = two_entries();
    run.commits(1, 2, true);
    run.leads(2, 2);
    run.assert_no_violation();
}

#[test]
fn a_leader_missing_a_committed_entry_violates_leader_completeness() {
    let mut run = two_entries();
    run.commits(1, 2, true);
    run.leads(3, 2);
    run.assert_violation(
        "leader-completeness at 12: n3 leads term 2, but lacks set x=2, which was committed at index 2 in term 1. \
         n1 committed set x=2 at index 2 at 110ms (event 12); n3's log ends at index 1.",
    );
}

#[test]
fn a_leader_with_a_conflicting_entry_violates_leader_completeness() {
    let mut run = two_entries();
    run.appends(3, 2, 3);
    run.appends(3, 2, 1);
    run.commits(1, 2, true);
    run.leads(3, 3);
    run.assert_violation(
        "leader-completeness at 14: n3 leads term 3, but lacks set x=2, which was committed at index 2 in term 1. \
         n1 committed set x=2 at index 2 at 130ms (event 14); n3 has set x=3 of term 2 at index 2.",
    );
}

#[test]
fn a_leader_with_the_committed_entry_after_a_different_prefix_violates_leader_completeness() {
    let mut run = Run::of(&LOGS, 3);
    run.leads(1, 2);
    run.appends(1, 1, 1);
    run.appends(1, 2, 2);
    run.commits(1, 2, true);
    run.appends(3, 2, 3);
    run.appends(3, 2, 2);
    run.leads(3, 3);
    let sentences = run.sentences();
    assert_eq!(
        sentences.last().map(String::as_str),
        Some(
            "leader-completeness at 7: n3 leads term 3, but lacks set x=2, which was committed at index 2 in term 2. \
             n1 committed set x=2 at index 2 at 40ms (event 5); \
             n3 has set x=2 of term 2 at index 2, but its log differs from index 1 onwards."
        )
    );
}

#[test]
fn a_leader_of_an_earlier_term_need_not_have_what_a_later_one_committed() {
    let mut run = two_entries();
    run.enters(1, term(5));
    run.leads(1, 5);
    run.commits(1, 2, true);
    run.leads(3, 4);
    run.assert_no_violation();
}

#[test]
fn committing_an_entry_that_a_later_leader_lacks_violates_leader_completeness() {
    let mut run = two_entries();
    run.enters(3, term(2));
    run.leads(3, 2);
    run.assert_no_violation();
    run.commits(1, 2, true);
    run.assert_violation(
        "leader-completeness at 13: n3 leads term 2, but lacks set x=2, which was committed at index 2 in term 1. \
         n1 committed set x=2 at index 2 at 130ms (event 14); n3's log ends at index 1.",
    );
}

#[test]
fn the_commit_index_may_grow_within_the_log_and_restart_after_a_crash() {
    let mut run = two_entries();
    run.commits(1, 1, true);
    run.applies(1, 1, 1);
    run.commits(1, 2, true);
    run.crashes(1, 2);
    run.commits(1, 1, false);
    run.applies(1, 1, 1);
    run.assert_no_violation();
}

#[test]
fn lowering_the_commit_index_is_a_violation() {
    let mut run = two_entries();
    run.commits(2, 2, false);
    run.commits(2, 1, false);
    run.assert_violation(
        "commit-never-goes-back at 12: n2 lowered its committed index from 2 to 1. \
         n2 knew that everything up to index 2 was committed; n2 went back to index 1 at 120ms (event 13).",
    );
}

#[test]
fn a_commit_index_past_the_end_of_the_log_is_a_violation() {
    let mut run = two_entries();
    run.commits(3, 2, false);
    run.assert_violation(
        "commit-never-goes-back at 11: n3 treated index 2 as committed, but its log ends at 1. \
         n3's log ends at index 1; n3 treated index 2 as committed at 110ms (event 12).",
    );
}

#[test]
fn applying_an_uncommitted_entry_is_a_violation() {
    let mut run = two_entries();
    run.commits(2, 1, false);
    run.applies(2, 1, 1);
    run.applies(2, 2, 2);
    run.assert_violation(
        "commit-never-goes-back at 13: n2 applied index 2 before it knew that it was committed. \
         n2 knew that everything up to index 1 was committed; n2 applied index 2 at 130ms (event 14).",
    );
}

#[test]
fn removing_a_committed_entry_is_a_violation() {
    let mut run = two_entries();
    run.commits(2, 2, false);
    run.truncates(2, 2);
    run.assert_violation(
        "commit-never-goes-back at 12: n2 removed index 2, which it knew to be committed. \
         n2 knew that everything up to index 2 was committed; n2 truncated its log from index 2 at 120ms (event 13).",
    );
}

#[test]
fn each_chosen_index_records_the_servers_that_have_it_on_disk() {
    let mut run = two_entries();
    run.appends(1, 1, 3);
    run.syncs_log(1, 2);
    run.commits(1, 2, true);
    run.appends(2, 1, 3);
    run.commits(2, 2, false);
    run.commits(1, 3, true);
    let seals =
        run.checker.chosen().iter().map(|chosen| {
            format!("{} by {} at {} ({})", chosen.index, chosen.by, chosen.at, chosen.position)
        });
    assert_eq!(
        seals.collect::<Vec<_>>(),
        ["1 by n1 n2 n3 at 130ms (13)", "2 by n1 n2 at 130ms (13)", "3 by  at 160ms (16)"]
    );
    run.assert_no_violation();
}

#[test]
fn a_crash_removes_entries_that_are_not_on_disk() {
    let mut run = two_entries();
    run.appends(1, 1, 3);
    run.crashes(1, 2);
    run.leads(1, 2);
    run.appends(1, 2, 3);
    run.commits(1, 3, true);
    run.assert_no_violation();
}

#[test]
fn a_crash_undoes_a_truncation_that_is_not_on_disk() {
    let mut run = two_entries();
    let before = run.logs[1].clone();
    run.truncates(2, 2);
    run.logs[1] = before;
    run.crashes(2, 2);
    run.commits(1, 2, true);
    assert!(run.checker.chosen()[1].by.has(NodeId(2)));
    run.leads(2, 2);
    run.assert_no_violation();
}

/// n1 has applied two entries, and n2 has the same log.
fn two_applied() -> Run {
    let mut run = two_entries();
    run.commits(1, 2, true);
    run.applies(1, 1, 1);
    run.applies(1, 2, 2);
    run
}

impl Run {
    /// Restores a server from a snapshot of another server's log.
    fn restores(&mut self, node: u8, of: u8, index: usize) {
        let hash = self.logs[usize::from(of) - 1][index - 1].1;
        self.logs[usize::from(node) - 1] = self.logs[usize::from(of) - 1][..index].to_vec();
        self.fact(node, Fact::Restored { index: index as Index, hash });
    }
}

#[test]
fn a_snapshot_counts_as_the_entries_that_it_covers() {
    let mut run = two_applied();
    run.fact(1, Fact::Compacted { index: 2 });
    run.restores(3, 1, 2);
    run.appends(3, 1, 3);
    run.syncs(3);
    run.leads(3, 2);
    run.assert_no_violation();
}

#[test]
fn restoring_an_older_snapshot_lowers_the_commit_index() {
    let mut run = two_applied();
    run.restores(1, 1, 1);
    assert!(!run.checker.holds("commit-never-goes-back"));
}

#[test]
fn a_snapshot_of_different_entries_violates_state_machine_safety() {
    let mut run = two_applied();
    run.appends(3, 2, 3);
    run.restores(3, 3, 2);
    assert!(!run.checker.holds("state-machine-safety"));
}
