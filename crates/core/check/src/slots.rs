//! Invariants for protocols whose log slots are decided independently.
//!
//! A value is chosen for a slot when a quorum has durably accepted it in the same term. An acceptance that
//! isn't on disk doesn't count, because a crash could undo it before anyone hears of it.

use crate::checker::{Applied, Checker};
use crate::invariant::Invariant;
use crate::violation::{Chosen, EventTime, Evidence, Subject, Witness, with_commas};
use protocol::{Index, NodeId, NodeSet, Requirement, Term};

/// The first proposal for an index in a term.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Proposal {
    pub(crate) term: Term,
    pub(crate) content: u64,
    pub(crate) node: NodeId,
    pub(crate) moment: EventTime,
}

/// A value accepted for an index in a term, and the servers that have it on disk.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Acceptance {
    index: Index,
    pub(crate) term: Term,
    pub(crate) content: u64,
    pub(crate) by: NodeSet,
    /// When a quorum first had it.
    chosen: Option<EventTime>,
    /// The highest term among this and all earlier acceptances at the index.
    highest: Term,
}

impl Acceptance {
    /// Returns the fields that affect the checks: the index, term, content, acceptors and whether it is
    /// chosen.
    pub(crate) fn state_hash(&self) -> (Index, Term, u64, NodeSet, bool) {
        let Acceptance { index, term, content, by, chosen, highest: _ } = *self;
        (index, term, content, by, chosen.is_some())
    }
}

impl Checker {
    pub(crate) fn on_proposed(&mut self, node: NodeId, term: Term, index: Index, content: u64) {
        if !self.invariant_keys.has(Invariant::OneValueATerm)
            && !self.invariant_keys.has(Invariant::SafeToPropose)
        {
            return;
        }

        self.check_safe_to_propose(node, term, index, content);
        let of_term = self.proposals.at(index).find(|(_, proposal)| proposal.term == term);
        let moment = self.now;
        let Some(first) = of_term.map(|(_, proposal)| *proposal) else {
            self.proposals.push(index, Proposal { term, content, node, moment });
            return;
        };
        if first.content == content {
            return;
        }

        self.violate(Invariant::OneValueATerm, node, first.node, |checker| {
            let index_text = checker.index_text(index);
            let term_text = checker.term_text(term);
            let one = checker.content_with_hash(first.content);
            let two = checker.content_with_hash(content);
            let proposed = |who: NodeId, what: &Subject, moment: EventTime| {
                let text = format!("{who} proposed {what} for {index_text} {moment}");
                Witness::of(text).by(who).on(moment).in_term(term).about(what)
            };
            (
                format!("{one} and {two} are both proposed for {index_text} in {term_text}"),
                [proposed(first.node, &one, first.moment), proposed(node, &two, moment)],
            )
        });
    }

    /// Records an acceptance, which only counts once it is on the server's disk.
    pub(crate) fn on_accepted(&mut self, node: NodeId, index: Index, term: Term, content: u64) {
        let same = |acceptance: &Acceptance| acceptance.term == term && acceptance.content == content;
        let highest = self.accepted.at(index).next().map_or_default(|(_, newest)| newest.highest);
        // The search can stop once all the older acceptances are from lower terms.
        let mut since = self.accepted.at(index).take_while(|(_, acceptance)| acceptance.highest >= term);
        let known = since.find(|(_, acceptance)| same(acceptance)).map(|(id, _)| id);
        drop(since);

        let id = known.unwrap_or_else(|| {
            let by = NodeSet::default();
            let highest = highest.max(term);
            self.accepted.push(index, Acceptance { index, term, content, by, chosen: None, highest })
        });
        self.record(node).unsynced.push(id);
    }

    /// Counts the acceptances that have just reached a server's disk.
    pub(crate) fn note_durable_acceptances(&mut self, node: NodeId, covers: impl Fn(&Requirement) -> bool) {
        let mut unsynced = std::mem::take(&mut self.record(node).unsynced);
        unsynced.retain(|id| {
            let Some(acceptance) = self.accepted.value(*id).copied() else { return false };
            let Acceptance { index, term, content, .. } = acceptance;
            let is_binding = covers(&Requirement { term, supported: None, index, hash: content });
            if is_binding {
                self.count_acceptance(node, *id);
            }
            !is_binding
        });
        self.record(node).unsynced = unsynced;
    }

    /// Adds a server to those that have an acceptance on disk, and checks the value if that makes it chosen.
    fn count_acceptance(&mut self, node: NodeId, id: u32) {
        let needed = self.quorums.to_commit(self.records.len());
        let now = self.now;
        let Some(acceptance) = self.accepted.value_mut(id) else { return };
        acceptance.by = acceptance.by.with(node);

        if acceptance.chosen.is_some() || acceptance.by.len() < needed {
            return;
        }

        acceptance.chosen = Some(now);
        let chosen = *acceptance;
        let Acceptance { index, term, content, by, .. } = chosen;

        let others = self.accepted.at(index).filter(|(other, _)| *other != id);
        let before = others.map(|(_, other)| *other).find(|other| other.chosen.is_some());
        self.note_tested(&[Invariant::Agreement]);
        self.check_agreement(node, &chosen, before);
        if before.is_none() {
            self.chosen.push(Chosen { index, at: now.at, position: now.position, content, term, by });
        }
    }

    /// Checks a newly chosen value. `before` is the most recent value chosen for the same slot in another
    /// term.
    fn check_agreement(&mut self, node: NodeId, chosen: &Acceptance, before: Option<Acceptance>) {
        let index = chosen.index;
        let differs = |other: &Acceptance| other.chosen.is_some() && other.content != chosen.content;
        // Until agreement is violated all chosen values are equal, so checking one is enough.
        let other = if self.is_violated(Invariant::Agreement) {
            self.accepted.at(index).map(|(_, other)| *other).find(differs)
        } else {
            before.filter(differs)
        };

        if let Some(other) = other {
            let holder = other.by.iter().next().unwrap_or(node);
            self.violate_with(Evidence::TwoChosen, Invariant::Agreement, node, holder, |checker| {
                let one = checker.content_with_hash(other.content);
                let two = checker.content_with_hash(chosen.content);
                let index_text = checker.index_text(index);
                let committed = checker.spec.committed;
                (
                    format!("{one} and {two} are both {committed} for {index_text}"),
                    [checker.choice_witness(&other), checker.choice_witness(chosen)],
                )
            });
        }

        let applied = usize::try_from(index).ok().and_then(|slot| self.applied.get(slot)).copied().flatten();
        if let Some(applied) = applied.filter(|applied| applied.content != chosen.content) {
            self.report_applied_not_chosen(index, &applied, chosen);
        }

        if self.is_violated(Invariant::Validity) || before.is_none_or(|before| differs(&before)) {
            self.check_chosen_is_valid(node, chosen);
        }
    }

    fn check_chosen_is_valid(&mut self, node: NodeId, chosen: &Acceptance) {
        let content = chosen.content;
        let is_submitted =
            content == 1 || self.submitted.iter().rev().any(|command| command.hash() == content);

        if !is_submitted {
            self.violate(Invariant::Validity, node, node, |checker| {
                let index_text = checker.index_text(chosen.index);
                let committed = checker.spec.committed;
                let count = checker.submitted.len();
                (
                    format!("a value that no client asked for is {committed} for {index_text}"),
                    [
                        checker.choice_witness(chosen),
                        Witness::of(format!("it isn't among the {count} commands that clients submitted")),
                    ],
                )
            });
        }
    }

    /// Checks that the first value applied at an index is chosen, and that no other value is.
    pub(crate) fn check_applied_is_chosen(&mut self, node: NodeId, index: Index, content: u64) {
        if !self.spec.slots {
            return;
        }

        let differs = |other: &Acceptance| other.chosen.is_some() && other.content != content;
        let other = self.accepted.at(index).find(|(_, other)| differs(other)).map(|(_, other)| *other);
        if let Some(chosen) = other {
            let applied = Applied { content, data: None, is_skipped: false, node, moment: self.now };
            self.report_applied_not_chosen(index, &applied, &chosen);
        }

        let accepted = || self.accepted.at(index).filter(|(_, other)| other.content == content);
        if accepted().all(|(_, other)| other.chosen.is_none()) {
            let most = accepted().max_by_key(|(_, other)| other.by.len()).map(|(_, other)| *other);
            self.report_learned_too_soon(node, index, content, most);
        }
    }

    /// Reports an applied value that no quorum accepted in a single term. `most` is its acceptance with the
    /// most servers.
    fn report_learned_too_soon(
        &mut self,
        node: NodeId,
        index: Index,
        content: u64,
        most: Option<Acceptance>,
    ) {
        self.violate(Invariant::LearnedIsChosen, node, node, |checker| {
            let what = checker.content_with_hash(content);
            let index_text = checker.index_text(index);
            let committed = checker.spec.committed;
            let of = checker.records.len();

            let evidence = match most {
                Some(most) if !most.by.is_empty() => {
                    format!(
                        "of {of} servers, only {} had accepted it on disk in {}",
                        with_commas(most.by),
                        checker.term_text(most.term)
                    )
                }
                _ => "no disk held it".to_owned(),
            };

            (
                format!("{node} took {what} for {committed} for {index_text}, and it is not"),
                [
                    checker.action_witness(node, format!("{node} applied {what}")).about(&what),
                    Witness::of(format!("{evidence} {}", checker.now)).on(checker.now),
                ],
            )
        });
    }

    fn report_applied_not_chosen(&mut self, index: Index, applied: &Applied, chosen: &Acceptance) {
        let node = applied.node;
        self.violate_with(Evidence::TwoChosen, Invariant::Agreement, node, node, |checker| {
            let mine = checker.content_with_hash(applied.content);
            let right = checker.content_with_hash(chosen.content);
            let index_text = checker.index_text(index);
            let committed = checker.spec.committed;
            (
                format!("{node} took {mine} for {committed} for {index_text}, but {right} is"),
                [
                    Witness::of(format!("{node} applied {mine} {}", applied.moment))
                        .by(node)
                        .on(applied.moment)
                        .about(&mine),
                    checker.choice_witness(chosen),
                ],
            )
        });
    }

    /// Creates a witness for a value being chosen.
    fn choice_witness(&self, chosen: &Acceptance) -> Witness {
        let what = self.content_with_hash(chosen.content);
        let term_text = self.term_text(chosen.term);
        let moment = chosen.chosen.unwrap_or(self.now);
        let text = format!("{what} was accepted in {term_text} by {} {moment}", with_commas(chosen.by));
        Witness::of(text).on(moment).in_term(chosen.term).about(&what)
    }
}
