//! Assigns each term a colour from a small palette.
//!
//! A term keeps its colour for the whole run. It gets the colour that corresponds to its number if that is
//! free, and otherwise the next free one, so competing ballots such as 1.1 and 1.2 look different. From the
//! ninth term on, colours are reused, preferably from a term that no server is in and that has no log
//! entries.

use protocol::Term;
use std::collections::BTreeMap;

/// The size of the palette. It must match the page's.
const COLOURS: u8 = 8;

/// The colours of all terms seen so far.
#[derive(Clone, Debug, Default)]
pub(super) struct TermColours {
    terms: BTreeMap<Term, ColouredTerm>,
    /// The term that most recently received each colour.
    holders: [Option<Term>; COLOURS as usize],
}

#[derive(Clone, Copy, Debug)]
struct ColouredTerm {
    colour: u8,
    /// The number of terms seen before this one.
    order: usize,
    /// The position of the event in which the term first appeared.
    since: u32,
    /// The position of the event that first appended an entry from this term.
    logged: Option<u32>,
}

impl TermColours {
    /// Returns a term's colour from 1 to [`COLOURS`], or 0 for term 0.
    pub(super) fn of(&self, term: Term) -> u8 {
        self.terms.get(&term).map_or(0, |coloured| coloured.colour)
    }

    /// Assigns a colour to a term if it doesn't have one. `current` lists the servers' current terms.
    pub(super) fn add(&mut self, term: Term, position: u32, current: impl Iterator<Item = Term> + Clone) {
        if term.number == 0 || self.terms.contains_key(&term) {
            return;
        }

        let own = (term.number - 1) as usize % self.holders.len();
        let slots = (0..self.holders.len()).map(|step| (own + step) % self.holders.len());
        let in_use = |slot: &usize| {
            let holder = self.holders[*slot]?;
            let coloured = self.terms[&holder];
            Some((current.clone().any(|term| term == holder), coloured.logged.is_some(), coloured.order))
        };
        // A free colour sorts first, because it is `None`. Ties go to the first colour from the term's own
        // onwards.
        let slot = slots.min_by_key(in_use).unwrap_or(own);

        self.holders[slot] = Some(term);
        let colour = u8::try_from(slot + 1).unwrap_or(COLOURS);
        let order = self.terms.len();
        self.terms.insert(term, ColouredTerm { colour, order, since: position, logged: None });
    }

    /// Records that a log contains an entry from this term.
    pub(super) fn note_logged(&mut self, term: Term, position: u32) {
        if let Some(coloured) = self.terms.get_mut(&term) {
            coloured.logged.get_or_insert(position);
        }
    }

    /// Forgets everything from the event at `position` onwards.
    pub(super) fn truncate(&mut self, position: u32) {
        self.terms.retain(|_, coloured| coloured.since < position);

        self.holders = [None; COLOURS as usize];
        for (term, coloured) in &self.terms {
            let holder = &mut self.holders[usize::from(coloured.colour - 1)];
            if holder.is_none_or(|holder| self.terms[&holder].order < coloured.order) {
                *holder = Some(*term);
            }
        }

        for coloured in self.terms.values_mut() {
            coloured.logged = coloured.logged.filter(|logged| *logged < position);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::NodeId;

    fn coloured(terms: &[Term]) -> TermColours {
        let mut colours = TermColours::default();
        for (position, term) in (0..).zip(terms) {
            colours.add(*term, position, [Term::new(1)].into_iter());
        }
        colours
    }

    #[test]
    fn a_term_gets_the_colour_of_its_number_and_competing_ballots_differ() {
        let rivals = [Term::owned(1, NodeId(1)), Term::owned(1, NodeId(2)), Term::owned(2, NodeId(1))];
        let colours = coloured(&rivals);
        assert_eq!(rivals.map(|term| colours.of(term)), [1, 2, 3]);
        let terms = [3, 1, 2].map(Term::new);
        let colours = coloured(&terms);
        assert_eq!(terms.map(|term| colours.of(term)), [3, 1, 2]);
        assert_eq!(colours.of(Term::default()), 0, "no term yet");
    }

    #[test]
    fn a_ninth_term_reuses_the_colour_of_a_term_that_is_no_longer_visible() {
        let mut colours = coloured(&[1, 2, 3, 4, 5, 6, 7, 8].map(Term::new));
        colours.note_logged(Term::new(2), 8);
        colours.add(Term::new(9), 9, [Term::new(1), Term::new(8)].into_iter());
        assert_eq!(colours.of(Term::new(9)), 3, "a server is in term 1, and term 2 has an entry");
        let now = colours.clone();
        colours.add(Term::new(10), 10, [Term::new(1), Term::new(9)].into_iter());
        assert_eq!(colours.of(Term::new(10)), 4);
        colours.truncate(10);
        assert_eq!((&colours.holders, colours.terms.len()), (&now.holders, now.terms.len()));
    }
}
