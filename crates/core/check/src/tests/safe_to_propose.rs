//! The safe-to-propose invariant.

use super::*;

/// n1 proposes a value in ballot 1.1 and accepts it.
fn proposed() -> Run {
    let mut run = Run::of(&CAREFUL, 3);
    run.promises(1, ballot(1, 1));
    run.promises(2, ballot(1, 1));
    run.proposes(1, ballot(1, 1), 1);
    run.accepts(1, ballot(1, 1), 1);
    run.syncs_slots(1);
    run
}

impl Run {
    /// Makes a server durably promise a ballot.
    fn promises(&mut self, node: u8, ballot: Term) {
        self.enters(node, ballot);
        self.syncs_slots(node);
    }

    fn syncs_slots(&mut self, node: u8) {
        self.event().on_wrote(NodeId(node), |_| true, None);
    }
}

#[test]
fn a_proposal_is_safe_once_a_majority_can_no_longer_accept_the_other() {
    let mut run = proposed();
    run.promises(2, ballot(2, 3));
    run.promises(3, ballot(2, 3));
    run.proposes(3, ballot(2, 3), 2);
    run.assert_no_violation();
}

#[test]
fn a_proposal_of_the_same_value_is_always_safe() {
    let mut run = proposed();
    run.proposes(3, ballot(2, 3), 1);
    run.assert_no_violation();
}

#[test]
fn a_promise_that_is_not_on_disk_does_not_block_the_earlier_ballot() {
    let mut run = proposed();
    run.enters(2, ballot(2, 3));
    run.promises(3, ballot(2, 3));
    run.proposes(3, ballot(2, 3), 2);
    run.assert_violation(
        "safe-to-propose at 11: n3 proposed set x=2 for slot 1 in ballot 2.3, while set x=1 could still be chosen in \
         ballot 1.1. n1 proposed set x=1 for slot 1 in ballot 1.1 at 50ms (event 6); accepted by n1, still open to n2; \
         n3 proposed set x=2 for slot 1 in ballot 2.3 at 110ms (event 12).",
    );
}

#[test]
fn a_proposal_that_conflicts_with_a_chosen_value_is_not_safe() {
    let mut run = proposed();
    run.accepts(2, ballot(1, 1), 1);
    run.syncs_slots(2);
    run.promises(2, ballot(2, 3));
    run.promises(3, ballot(2, 3));
    run.proposes(3, ballot(2, 3), 2);
    assert!(!run.checker.holds("safe-to-propose") && run.checker.holds("agreement"), "an early alarm");
}
