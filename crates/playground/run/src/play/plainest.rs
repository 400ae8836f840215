//! Chooses which of the invariants that one wrong answer violates to name.

use check::{Subject, Violation, Witness};

/// Returns the violation by which to name `broken`. Any wrong answer violates linearizability, so an invariant that
/// says what is wrong with the same answer is easier to understand.
pub(crate) fn plainest<'a>(broken: &'a Violation, all: &'a [Violation]) -> &'a Violation {
    if broken.promise != "linearizability" {
        return broken;
    }

    let answer = &broken.witnesses[1];
    let twice =
        |one: &&Violation| one.promise == "exactly-once" && key_of(&one.witnesses[0]) == key_of(answer);
    let stale = |one: &&Violation| one.promise == "no-stale-reads" && one.witnesses[1].event == answer.event;
    all.iter().find(twice).or_else(|| all.iter().find(stale)).unwrap_or(broken)
}

/// Returns the key that a witness's command accesses.
pub(crate) fn key_of(witness: &Witness) -> Option<&str> {
    if let Some(Subject::Command(op)) = &witness.command { Some(op.key()) } else { None }
}
