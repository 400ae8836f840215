//! Invariants about terms, votes and leaders.
//!
//! A vote binds a server once it is on disk or has been sent in a message. Until then, the server can safely
//! forget it in a crash and vote for another candidate.

use crate::checker::Checker;
use crate::invariant::Invariant;
use crate::violation::{EventTime, Witness};
use protocol::{NodeId, Term};

/// A vote that a server cast.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Vote {
    pub(crate) term: Term,
    pub(crate) candidate: NodeId,
    pub(crate) moment: EventTime,
}

/// The leader of a term, or the leader that committed an entry.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Leadership {
    pub(crate) term: Term,
    pub(crate) node: NodeId,
    /// The committed entry, if any.
    pub(crate) entry: u32,
    /// The id of the configuration under which it was committed.
    pub(crate) configuration: u16,
    pub(crate) moment: EventTime,
}

impl Checker {
    pub(crate) fn on_term(&mut self, node: NodeId, term: Term) {
        let now = self.now;
        let dependants =
            [Invariant::TermNeverGoesBack, Invariant::SafeToPropose, Invariant::SessionConsistency];
        let tracked = dependants.into_iter().any(|invariant| self.invariant_keys.has(invariant));

        let record = self.record(node);
        if record.leads.is_some_and(|leads| leads != term) {
            record.leads = None;
        }
        let before = std::mem::replace(&mut record.entered, (term, now));
        if !tracked {
            return;
        }

        let (old_term, _) = before;
        if term > old_term {
            record.unsynced_terms.push((term, now));
        } else if term < old_term {
            record.entered = before;
            self.report_term_went_back(node, term, before);
        }
    }

    fn report_term_went_back(&mut self, node: NodeId, term: Term, (old_term, entered_in): (Term, EventTime)) {
        self.violate(Invariant::TermNeverGoesBack, node, node, |checker| {
            let low = checker.term_text(term);
            let high = checker.term_text(old_term);
            (
                format!("{node} went back from {high} to {low}"),
                [
                    Witness::of(format!("{node} entered {high} {entered_in}"))
                        .by(node)
                        .on(entered_in)
                        .in_term(old_term),
                    checker.action_witness(node, format!("{node} entered {low}")).in_term(term),
                ],
            )
        });
    }

    /// Marks the terms that a crash can no longer undo.
    pub(crate) fn bind_terms(&mut self, node: NodeId, is_binding: impl Fn(Term) -> bool) {
        let record = self.record(node);
        let (durable_term, durable_since) = &mut record.durable_term;
        record.unsynced_terms.retain(|&(term, moment)| {
            let is_binding = is_binding(term);
            if is_binding && term > *durable_term {
                (*durable_term, *durable_since) = (term, moment);
            }
            !is_binding
        });
    }

    pub(crate) fn on_supported(&mut self, node: NodeId, term: Term, candidate: NodeId) {
        let (old_term, entered_in) = self.records[node.slot()].entered;
        if self.invariant_keys.has(Invariant::TermNeverGoesBack) && term < old_term {
            self.report_term_went_back(node, term, (old_term, entered_in));
        }

        if !self.invariant_keys.has(Invariant::VoteOnceATerm) {
            return;
        }

        let moment = self.now;
        match self.vote_of(node, term) {
            Some(vote) if vote.candidate == candidate => {}
            None => self.record(node).unsynced_votes.push(Vote { term, candidate, moment }),
            Some(vote) => self.violate(Invariant::VoteOnceATerm, node, node, |checker| {
                let support = checker.spec.support;
                let term_text = checker.term_text(term);
                let gave = |to: NodeId, moment: EventTime| {
                    let text = format!("{node} gave its {support} for {term_text} to {to} {moment}");
                    Witness::of(text).by(node).on(moment).in_term(term)
                };
                (
                    format!(
                        "{node} gave its {support} for {term_text} to both {} and {candidate}",
                        vote.candidate
                    ),
                    [gave(vote.candidate, vote.moment), gave(candidate, moment)],
                )
            }),
        }
    }

    /// Returns the server's current vote in a term, if any.
    fn vote_of(&self, node: NodeId, term: Term) -> Option<Vote> {
        let record = &self.records[node.slot()];
        let of_term = |vote: &&Vote| vote.term == term;
        if let Some(vote) = record.unsynced_votes.iter().find(of_term) {
            return Some(*vote);
        }
        // Votes normally arrive in term order, so comparing with the highest term avoids a search.
        if term > record.highest_vote { None } else { record.votes.iter().rev().find(of_term).copied() }
    }

    /// Marks the votes that a crash can no longer undo.
    pub(crate) fn bind_votes(&mut self, node: NodeId, is_binding: impl Fn(&Vote) -> bool) {
        let record = self.record(node);
        let votes = &mut record.votes;
        let highest = &mut record.highest_vote;
        record.unsynced_votes.retain(|vote| {
            let is_binding = is_binding(vote);
            if is_binding {
                votes.push(*vote);
                *highest = vote.term.max(*highest);
            }
            !is_binding
        });
    }

    pub(crate) fn on_led(&mut self, node: NodeId, term: Term) {
        self.record(node).leads = Some(term);

        match self.leadership(term) {
            Some(first) if first.node != node => {
                self.violate(Invariant::ElectionSafety, node, first.node, |checker| {
                    (
                        format!("{} and {node} both lead {}", first.node, checker.term_text(term)),
                        [
                            checker.leader_witness(first.node, term),
                            checker.became_leader(node, term, checker.now),
                        ],
                    )
                })
            }
            Some(_) => {}
            None => {
                let entry = crate::values_by_index::NONE;
                let moment = self.now;
                self.leaderships.push(Leadership { term, node, entry, configuration: 0, moment });
                self.highest_led = term.max(self.highest_led);
            }
        }

        self.check_leader_completeness(node, term);
    }

    /// Returns the first server to have led a term, if any.
    pub(crate) fn leadership(&self, term: Term) -> Option<Leadership> {
        if term > self.highest_led {
            return None;
        }
        self.leaderships.iter().rev().find(|leadership| leadership.term == term).copied()
    }

    fn became_leader(&self, node: NodeId, term: Term, moment: EventTime) -> Witness {
        let text = format!("{node} became leader of {} {moment}", self.term_text(term));
        Witness::of(text).by(node).on(moment).in_term(term)
    }

    /// Creates a witness for a server becoming leader of a term.
    pub(crate) fn leader_witness(&self, node: NodeId, term: Term) -> Witness {
        match self.leadership(term) {
            Some(known) if known.node == node => self.became_leader(node, term, known.moment),
            _ => Witness::of(format!("{node} leads {}", self.term_text(term))).by(node).in_term(term),
        }
    }
}
