//! The primary order invariants.

use super::*;

/// A protocol that guarantees primary order.
static ORDERS: ProtocolSpec = ProtocolSpec {
    promises: &[
        invariant("integrity"),
        invariant("total-order"),
        invariant("agreement"),
        invariant("local-primary-order"),
        invariant("global-primary-order"),
        invariant("primary-integrity"),
    ],
    ..BARE
};

impl Run {
    /// Makes a leader append and propose a value.
    fn broadcasts(&mut self, node: u8, number: u32, value: u32) {
        self.appends(node, number, value);
        let index = self.logs[usize::from(node) - 1].len() as Index;
        self.fact(node, Fact::Proposed { term: term(number), index, content: set(value).hash() });
    }

    /// Makes a server commit up to `index` and apply `value` there.
    fn delivers(&mut self, node: u8, index: Index, value: u32) {
        self.commits(node, index, false);
        self.applies(node, index, value);
    }
}

/// n1 has proposed x=1 and x=2 in term 1, and both n1 and n2 have applied them.
fn delivered() -> Run {
    let mut run = Run::of(&ORDERS, 3);
    run.leads(1, 1);
    run.broadcasts(1, 1, 1);
    run.broadcasts(1, 1, 2);
    run.appends(2, 1, 1);
    run.appends(2, 1, 2);
    for node in [1, 2] {
        run.delivers(node, 1, 1);
        run.delivers(node, 2, 2);
    }
    run
}

#[test]
fn applying_proposals_in_order_satisfies_every_invariant() {
    let mut run = delivered();
    run.leads(2, 2);
    run.broadcasts(2, 2, 3);
    run.delivers(2, 3, 3);
    run.crashes(1, 0);
    for (number, value) in [(1, 1), (1, 2), (2, 3)] {
        run.appends(1, number, value);
        run.delivers(1, u64::from(value), value);
    }
    run.assert_no_violation();
}

#[test]
fn applying_an_entry_that_was_never_proposed_violates_integrity() {
    let mut run = delivered();
    run.appends(2, 1, 3);
    run.delivers(2, 3, 3);
    run.assert_violation(
        "integrity at 18: n2 applied set x=3 of term 1, which was never proposed. \
         n2 applied set x=3 of term 1 at 180ms (event 19); no leader of term 1 had proposed that.",
    );
}

#[test]
fn reordering_a_leaders_proposals_violates_local_primary_order() {
    let mut run = delivered();
    run.appends(3, 1, 2);
    run.delivers(3, 1, 2);
    let sentences = run.sentences();
    assert_eq!(
        sentences.iter().find(|sentences| sentences.starts_with("local")).map(String::as_str),
        Some(
            "local-primary-order at 18: n3 applied set x=2 after nothing in term 1, but n1 proposed it after \
             set x=1. n1 proposed set x=2 in term 1 after set x=1 at 50ms (event 6); n3 applied set x=2 of term 1 at \
             180ms (event 19)."
        )
    );
    assert!(sentences.iter().any(|sentences| {
        sentences.starts_with("total-order at 18: n3 applied set x=2 at index 1, and n1 at index 2")
    }));
    assert!(
        sentences
            .iter()
            .any(|sentences| sentences.starts_with("agreement at 18: n3 applied set x=2 at index 1"))
    );
    assert_eq!(sentences.len(), 3, "{sentences:#?}");
}

#[test]
fn a_proposal_by_the_other_leader_of_a_term_is_attributed_to_it() {
    let mut run = Run::of(&ORDERS, 4);
    for (leader, value) in [(4, 1), (2, 2)] {
        run.leads(leader, 1);
        run.broadcasts(leader, 1, value);
    }
    run.delivers(2, 1, 2);

    let sentences = run.sentences();
    let wanted = "n2 applied set x=2 after nothing in term 1, but n2 proposed it after n4's set x=1.";
    assert!(sentences.iter().any(|sentence| sentence.contains(wanted)), "{sentences:#?}");
}

#[test]
fn skipping_an_index_violates_total_order() {
    let mut run = delivered();
    run.appends(3, 1, 1);
    run.appends(3, 1, 2);
    run.delivers(3, 2, 2);
    let sentences = run.sentences();
    assert!(
        sentences[0].starts_with("total-order at 19: n3 applied index 2 but skipped index 1."),
        "{sentences:#?}"
    );
    assert!(sentences[1].starts_with("local-primary-order at 19"), "{sentences:#?}");
    assert_eq!(sentences.len(), 2, "{sentences:#?}");
}

/// n3 applies x=2 first, as if the leader's first proposal had been lost. At that point it isn't clear which
/// server is wrong.
#[test]
fn total_order_is_violated_whichever_server_applies_first() {
    let mut run = Run::of(&ORDERS, 3);
    run.leads(1, 1);
    run.broadcasts(1, 1, 1);
    run.broadcasts(1, 1, 2);
    run.appends(3, 1, 2);
    run.delivers(3, 1, 2);
    run.delivers(1, 1, 1);
    run.delivers(1, 2, 2);
    let sentences = run.sentences();
    assert!(sentences.iter().any(|sentences| {
        sentences.starts_with("total-order at 12: n1 applied set x=2 at index 2, and n3 at index 1")
    }));
}

#[test]
fn an_earlier_term_after_a_later_one_violates_global_primary_order() {
    let mut run = Run::of(&ORDERS, 3);
    run.leads(1, 1);
    run.broadcasts(1, 1, 1);
    run.leads(2, 2);
    run.broadcasts(2, 2, 2);
    run.appends(3, 2, 2);
    run.appends(3, 1, 1);
    run.delivers(3, 1, 2);
    run.delivers(3, 2, 1);
    let sentences = run.sentences();
    assert!(
        sentences.contains(
            &"global-primary-order at 12: n3 applied a proposal from term 1 after one from term 2. \
              n3 had applied set x=2 of term 2; n3 applied set x=1 of term 1 at 120ms (event 13)."
                .into()
        ),
        "{sentences:#?}"
    );
}

#[test]
fn applying_an_old_entry_after_a_later_leader_proposed_violates_primary_integrity() {
    let mut run = Run::of(&ORDERS, 3);
    run.leads(1, 1);
    run.broadcasts(1, 1, 1);
    run.leads(2, 2);
    run.broadcasts(2, 2, 2);
    run.delivers(1, 1, 1);
    run.assert_violation(
        "primary-integrity at 8: n2 proposed in term 2 without having applied set x=1 of term 1, which n1 applied. \
         n2 first proposed in term 2 at 60ms (event 7), without set x=1; n1 applied set x=1 of term 1 at 80ms (event 9).",
    );
}

#[test]
fn proposing_without_an_applied_entry_violates_primary_integrity() {
    let mut run = Run::of(&ORDERS, 3);
    run.leads(1, 1);
    run.broadcasts(1, 1, 1);
    run.delivers(1, 1, 1);
    run.leads(2, 2);
    run.broadcasts(2, 2, 2);
    run.assert_violation(
        "primary-integrity at 8: n2 proposed in term 2 without having applied set x=1 of term 1, which n1 applied. \
         n2 first proposed in term 2 at 80ms (event 9), without set x=1; n1 applied set x=1 of term 1 at 50ms (event 6).",
    );
}

/// Having the entry in its log isn't enough. The leader must have applied it.
#[test]
fn proposing_before_applying_the_log_violates_primary_integrity() {
    let mut run = Run::of(&ORDERS, 3);
    run.leads(1, 1);
    run.broadcasts(1, 1, 1);
    run.delivers(1, 1, 1);
    run.appends(2, 1, 1);
    run.leads(2, 2);
    run.broadcasts(2, 2, 2);
    assert_eq!(run.sentences().len(), 1);
}

#[test]
fn primary_order_is_only_checked_for_protocols_that_guarantee_it() {
    let mut run = Run::of(&LOGS, 3);
    run.appends(1, 1, 1);
    run.delivers(1, 1, 1);
    run.assert_no_violation();
}
