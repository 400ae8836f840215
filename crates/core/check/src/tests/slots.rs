//! Invariants for protocols with slots.

use super::*;

impl Run {
    /// Makes a server durably accept a value.
    fn accepts_durably(&mut self, node: u8, term: Term, value: u32) {
        self.accepts(node, term, value);
        self.event().on_wrote(NodeId(node), |_| true, None);
    }
}

#[test]
fn a_value_is_chosen_once_a_majority_accepts_it_in_one_ballot() {
    let mut run = Run::of(&SLOTS, 3);
    run.accepts_durably(1, ballot(1, 1), 1);
    assert!(run.checker.chosen().is_empty());
    run.accepts_durably(3, ballot(1, 1), 1);
    run.accepts_durably(2, ballot(1, 1), 1);
    run.fact(2, Fact::Committed { index: 1, leading: true });
    run.applies(2, 1, 1);
    let seal = run.checker.chosen()[0];
    assert_eq!((seal.index, seal.position, seal.by.to_string()), (1, 4, "n1 n3".to_owned()));
    assert_eq!(run.checker.chosen().len(), 1);
    run.assert_no_violation();
}

#[test]
fn acceptances_in_different_ballots_do_not_add_up_to_a_majority() {
    let mut run = Run::of(&SLOTS, 3);
    run.accepts_durably(1, ballot(1, 1), 1);
    run.accepts_durably(2, ballot(2, 2), 1);
    run.accepts_durably(3, ballot(3, 3), 2);
    assert!(run.checker.chosen().is_empty());
    run.assert_no_violation();
}

#[test]
fn the_same_content_may_be_chosen_again_in_a_later_ballot() {
    let mut run = Run::of(&SLOTS, 3);
    for round in [1, 2] {
        (1..=2).for_each(|node| run.accepts_durably(node, ballot(round, 1), 1));
    }
    assert_eq!(run.checker.chosen().len(), 1);
    run.assert_no_violation();
}

#[test]
fn choosing_two_values_for_one_slot_violates_agreement() {
    let mut run = Run::of(&SLOTS, 3);
    (1..=2).for_each(|node| run.accepts_durably(node, ballot(1, 1), 1));
    (2..=3).for_each(|node| run.accepts_durably(node, ballot(2, 2), 2));
    run.assert_violation(
        "agreement at 8: set x=1 and set x=2 are both chosen for slot 1. \
         set x=1 was accepted in ballot 1.1 by n1, n2 at 40ms (event 5); \
         set x=2 was accepted in ballot 2.2 by n2, n3 at 80ms (event 9).",
    );
}

#[test]
fn an_acceptance_that_is_not_on_disk_does_not_count_after_a_crash() {
    let mut run = Run::of(&SLOTS, 3);
    run.accepts_durably(1, ballot(1, 1), 1);
    run.accepts(2, ballot(1, 1), 1);
    run.crashes(2, 0);
    (2..=3).for_each(|node| run.accepts_durably(node, ballot(2, 2), 2));
    run.assert_no_violation();
    assert_eq!(run.checker.chosen()[0].content, set(2).hash());
}

#[test]
fn applying_a_value_other_than_the_chosen_one_violates_agreement() {
    let mut run = Run::of(&SLOTS, 3);
    (1..=2).for_each(|node| run.accepts_durably(node, ballot(1, 1), 1));
    run.applies(3, 1, 2);
    run.assert_violation(
        "agreement at 5: n3 took set x=2 for chosen for slot 1, but set x=1 is. n3 applied set x=2 at 50ms (event 6); \
         set x=1 was accepted in ballot 1.1 by n1, n2 at 40ms (event 5).",
    );
}

#[test]
fn applying_an_unchosen_value_violates_agreement_once_another_is_chosen() {
    let mut run = Run::of(&SLOTS, 3);
    run.applies(3, 1, 2);
    run.assert_no_violation();
    (1..=2).for_each(|node| run.accepts_durably(node, ballot(1, 1), 1));
    assert!(!run.checker.holds("agreement"));
}

#[test]
fn what_a_majority_has_accepted_may_be_learned() {
    let mut run = Run::of(&LEARNERS, 3);
    (1..=2).for_each(|node| run.accepts_durably(node, ballot(1, 1), 1));
    run.applies(3, 1, 1);
    run.assert_no_violation();
}

#[test]
fn applying_a_value_on_only_one_disk_violates_learned_is_chosen() {
    let mut run = Run::of(&LEARNERS, 3);
    run.accepts_durably(1, ballot(1, 1), 1);
    run.applies(1, 1, 1);
    run.assert_violation(
        "learned-is-chosen at 3: n1 took set x=1 for chosen for slot 1, and it is not. \
         n1 applied set x=1 at 30ms (event 4); \
         of 3 servers, only n1 had accepted it on disk in ballot 1.1 at 30ms (event 4).",
    );
}

#[test]
fn two_servers_that_apply_different_values_violate_agreement() {
    let mut run = Run::of(&SLOTS, 3);
    run.applies(1, 1, 1);
    run.applies(2, 1, 2);
    run.assert_violation(
        "agreement at 2: n2 applied set x=2 at slot 1, but n1 applied set x=1 there. \
         n1 applied set x=1 at slot 1 at 10ms (event 2); n2 applied set x=2 at slot 1 at 20ms (event 3).",
    );
}

#[test]
fn a_ballot_may_repeat_its_value_and_another_ballot_may_propose_a_different_one() {
    let mut run = Run::of(&SLOTS, 3);
    run.proposes(1, ballot(1, 1), 1);
    run.proposes(1, ballot(1, 1), 1);
    run.proposes(2, ballot(1, 2), 2);
    run.assert_no_violation();
}

#[test]
fn two_values_in_one_ballot_are_reported() {
    let mut run = Run::of(&SLOTS, 3);
    run.proposes(1, ballot(1, 1), 1);
    run.proposes(2, ballot(1, 2), 2);
    run.proposes(1, ballot(1, 1), 3);
    run.assert_violation(
        "one-value-a-ballot at 3: set x=1 and set x=3 are both proposed for slot 1 in ballot 1.1. \
         n1 proposed set x=1 for slot 1 at 10ms (event 2); n1 proposed set x=3 for slot 1 at 30ms (event 4).",
    );
}

#[test]
fn choosing_a_value_that_no_client_submitted_violates_validity() {
    let mut run = Run::of(&SLOTS, 3);
    (1..=2).for_each(|node| run.accepts_durably(node, ballot(1, 1), 9));
    run.assert_violation(
        "validity at 4: a value that no client asked for is chosen for slot 1. \
         something unknown was accepted in ballot 1.1 by n1, n2 at 40ms (event 5); \
         it isn't among the 3 commands that clients submitted.",
    );
}
