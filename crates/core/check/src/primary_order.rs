//! The primary order invariants (Junqueira, Reed and Serafini 2011).
//!
//! A leader computes each proposal from the entries it has applied and its own earlier proposals. Any server
//! that applies the proposal must therefore have applied exactly those first, however many leader changes
//! happened in between. A proposal is identified by its term and content, and the entry tree shows what
//! precedes it in a log.

use crate::checker::Checker;
use crate::invariant::Invariant;
use crate::log::Entry;
use crate::values_by_index::ValuesByIndex;
use crate::violation::{EventTime, Witness};
use protocol::{Digest, Index, Names, NodeId, Term};
use sim::AppendOnlyList;

/// A proposal, as its leader made it.
#[derive(Clone, Copy, Debug)]
struct Proposed {
    term: Term,
    content: u64,
    /// The content of the previous proposal in the same term, if any.
    before: Option<u64>,
    node: NodeId,
    moment: EventTime,
}

/// A leader that has made at least one proposal.
#[derive(Clone, Copy, Debug)]
struct Leader {
    term: Term,
    node: NodeId,
    /// The last entry that the leader had applied when it first proposed.
    applied: u32,
    /// The position in `leaders` from which each leader, up to this one, had applied everything that its
    /// predecessor had.
    knows_from: usize,
    /// The content of the leader's latest proposal.
    last: u64,
    moment: EventTime,
}

/// The records needed to check the ordering invariants.
#[derive(Clone, Debug, Default)]
pub(crate) struct Orders {
    proposed: ValuesByIndex<Proposed>,
    leaders: AppendOnlyList<Leader>,
    /// The highest entry that any server has applied, with that server and the moment.
    pub(crate) furthest: Option<(u32, NodeId, EventTime)>,
    /// Whether two servers have applied different contents at the same index.
    has_conflict: bool,
}

impl Orders {
    fn leader_position(&self, term: Term) -> Option<usize> {
        (0..self.leaders.len()).rev().find(|slot| self.leaders[*slot].term == term)
    }

    /// Looks up a proposal at `index`, falling back to a full scan in case it was applied at the wrong index.
    fn find(&self, index: Index, term: Term, content: u64) -> Option<Proposed> {
        let same = |proposed: &&Proposed| (proposed.term, proposed.content) == (term, content);
        let here = self.proposed.at(index).map(|(_, proposed)| proposed).find(same);
        let anywhere = || self.proposed.values().find(same);
        here.or_else(anywhere).copied()
    }

    /// Returns the server that made the proposal before this one in its term.
    fn previous_proposer(&self, next: &Proposed) -> Option<NodeId> {
        let earlier = self.proposed.values().filter(|one| one.moment.position <= next.moment.position);
        let previous = earlier.filter(|one| one.term == next.term && Some(one.content) == next.before);
        Some(previous.max_by_key(|one| one.moment.position)?.node)
    }
}

impl Checker {
    /// Hashes these records. See [`Checker::shared_hash`].
    pub(crate) fn orders_state_hash(&self, names: &Names) -> u64 {
        let Orders { proposed, leaders, furthest, has_conflict } = &self.orders;
        let term = |term: Term| (term.number, term.owner().map(|node| names.node(node)));
        let hash = |id: u32| self.entries.value(id).map(|entry| entry.hash);
        let at = |index: Index| proposed.at(index).map(|(_, proposed)| proposed);
        let proposed = (0..proposed.indexes()).flat_map(|index| {
            at(index).map(move |proposal| (index, term(proposal.term), proposal.content, proposal.before))
        });
        let leaders = leaders.iter().map(|leader| (term(leader.term), hash(leader.applied), leader.last));
        Digest::of((
            Digest::of_set(proposed),
            Digest::of_set(leaders),
            furthest.map(|(entry, ..)| hash(entry)),
            has_conflict,
        ))
    }

    fn checks_primary_order(&self) -> bool {
        use Invariant::{Integrity, LeaderKnowsThePast, OrderInTerm, TermsInOrder};
        [Integrity, OrderInTerm, TermsInOrder, LeaderKnowsThePast]
            .iter()
            .any(|invariant| self.invariant_keys.has(*invariant))
    }

    /// Records a leader's proposal.
    pub(crate) fn note_proposal(&mut self, node: NodeId, term: Term, index: Index, content: u64) {
        if !self.checks_primary_order() {
            return;
        }

        let moment = self.now;
        let before = match self.orders.leader_position(term) {
            Some(slot) => {
                let leader = self.orders.leaders.get_mut(slot);
                leader.map(|leader| std::mem::replace(&mut leader.last, content))
            }
            None => {
                let record = &self.records[node.slot()];
                let applied = self.ancestor_at(record.tip, record.applied);
                let slot = self.orders.leaders.len();
                let before = slot.checked_sub(1).map(|before| self.orders.leaders[before]);
                let knows_from = match before {
                    Some(before) if self.has(applied, before.applied) => before.knows_from,
                    _ => slot,
                };
                let leader = Leader { term, node, applied, knows_from, last: content, moment };
                self.orders.leaders.push(leader);
                self.check_first_proposal(&leader);
                None
            }
        };

        self.orders.proposed.push(index, Proposed { term, content, before, node, moment });
    }

    /// Checks the ordering invariants when a server applies `index`, having previously applied `last`.
    pub(crate) fn check_orders(&mut self, node: NodeId, last: Index, index: Index) {
        if !self.checks_primary_order() {
            return;
        }

        let tip = self.records[node.slot()].tip;
        let id = self.ancestor_at(tip, index);
        let Some(entry) = self.entries.value(id).copied().filter(|entry| entry.index == index) else {
            return;
        };

        let is_next = self.entries.value(entry.before).is_some_and(|before| before.index == last);
        let before = if is_next { entry.before } else { self.ancestor_at(tip, last) };
        let before = self.entries.value(before).copied().filter(|before| before.index == last);
        self.check_terms_in_order(node, before, &entry);
        self.check_own_order(node, before, &entry);
        self.check_leaders(node, id, &entry);

        let furthest = self.orders.furthest.and_then(|(id, ..)| self.entries.value(id));
        if furthest.is_none_or(|known| known.index < index) {
            self.orders.furthest = Some((id, node, self.now));
        }
    }

    /// Creates a witness for a server applying an entry.
    fn application_witness(&self, node: NodeId, entry: &Entry, moment: EventTime) -> Witness {
        let what = self.content_with_hash(entry.content);
        let text = format!("{node} applied {what} of {} {moment}", self.term_text(entry.term));
        Witness::of(text).by(node).on(moment).in_term(entry.term).about(&what)
    }

    /// Checks that proposals from earlier terms are applied first.
    fn check_terms_in_order(&mut self, node: NodeId, before: Option<Entry>, entry: &Entry) {
        let Some(before) = before.filter(|before| before.term > entry.term) else { return };
        self.violate(Invariant::TermsInOrder, node, node, |checker| {
            let low = checker.term_text(entry.term);
            let high = checker.term_text(before.term);
            (
                format!("{node} applied a proposal from {low} after one from {high}"),
                [
                    Witness::of(format!(
                        "{node} had applied {} of {high}",
                        checker.content_with_hash(before.content)
                    ))
                    .by(node)
                    .in_term(before.term),
                    checker.application_witness(node, entry, checker.now),
                ],
            )
        });
    }

    /// Checks that an applied entry was proposed, and that it directly follows its leader's previous
    /// proposal.
    fn check_own_order(&mut self, node: NodeId, before: Option<Entry>, entry: &Entry) {
        let Some(proposed) = self.orders.find(entry.index, entry.term, entry.content) else {
            return self.violate(Invariant::Integrity, node, node, |checker| {
                let what = checker.content_with_hash(entry.content);
                let term_text = checker.term_text(entry.term);
                (
                    format!("{node} applied {what} of {term_text}, which was never proposed"),
                    [
                        checker.application_witness(node, entry, checker.now),
                        Witness::of(format!("no leader of {term_text} had proposed that"))
                            .in_term(entry.term),
                    ],
                )
            });
        };

        let own = before.filter(|before| before.term == entry.term).map(|before| before.content);
        if own == proposed.before {
            return;
        }

        self.violate(Invariant::OrderInTerm, node, proposed.node, |checker| {
            let what = checker.content_with_hash(entry.content);
            let term_text = checker.term_text(entry.term);
            let describe = |content: Option<u64>| match content {
                Some(content) => checker.content_with_hash(content).to_string(),
                None => "nothing".into(),
            };

            // If two servers lead one term, the previous proposal may be the other one's.
            let rival = checker.orders.previous_proposer(&proposed).filter(|other| *other != proposed.node);
            let right = rival.map_or_default(|rival| format!("{rival}'s ")) + &describe(proposed.before);
            let wrong = describe(own);
            (
                format!(
                    "{node} applied {what} after {wrong} in {term_text}, but {} proposed it after {right}",
                    proposed.node
                ),
                [
                    Witness::of(format!(
                        "{} proposed {what} in {term_text} after {right} {}",
                        proposed.node, proposed.moment
                    ))
                    .by(proposed.node)
                    .on(proposed.moment)
                    .in_term(proposed.term)
                    .about(&what),
                    checker.application_witness(node, entry, checker.now),
                ],
            )
        });
    }

    /// Checks that every leader of a later term had applied this entry before proposing. A restarted server
    /// applies its whole log again, so leaders that have already been checked are skipped.
    fn check_leaders(&mut self, node: NodeId, id: u32, entry: &Entry) {
        let leaders = self.orders.leaders.len();
        let first = entry.held_by as usize;
        // If the last leader checked has the entry, then so does every later one that had applied all that
        // its predecessor had.
        let is_held = first > 0
            && self.orders.leaders[first - 1].term > entry.term
            && self.orders.leaders[leaders - 1].knows_from < first;

        let mut all_hold = true;
        let start = if is_held { leaders } else { first };
        for slot in (start..leaders).rev() {
            let leader = self.orders.leaders[slot];
            if leader.term <= entry.term {
                break;
            }
            if !self.has(leader.applied, id) {
                all_hold = false;
                self.report_uninformed_proposal(&leader, entry, node, self.now);
            }
        }

        if all_hold
            && leaders > first
            && let Some(entry) = self.entries.value_mut(id)
        {
            entry.held_by = u32::try_from(leaders).unwrap_or(0);
        }
    }

    /// Checks that a leader making its first proposal has applied every entry from earlier terms that any
    /// server has applied.
    fn check_first_proposal(&mut self, leader: &Leader) {
        let Some((mut id, node, moment)) = self.orders.furthest else { return };
        while let Some(entry) = self.entries.value(id).copied() {
            if entry.term < leader.term {
                if !self.has(leader.applied, id) {
                    self.report_uninformed_proposal(leader, &entry, node, moment);
                }
                return;
            }
            id = entry.before;
        }
    }

    /// Reports that a leader proposed without having applied `entry`, which `node` applied at `moment`.
    fn report_uninformed_proposal(
        &mut self,
        leader: &Leader,
        entry: &Entry,
        node: NodeId,
        moment: EventTime,
    ) {
        self.violate(Invariant::LeaderKnowsThePast, leader.node, node, |checker| {
            let what = checker.content_with_hash(entry.content);
            let early = checker.term_text(entry.term);
            let late = checker.term_text(leader.term);
            let first_proposal =
                format!("{} first proposed in {late} {}, without {what}", leader.node, leader.moment);

            (
                format!(
                    "{} proposed in {late} without having applied {what} of {early}, which {node} applied",
                    leader.node
                ),
                [
                    Witness::of(first_proposal).by(leader.node).on(leader.moment).in_term(leader.term),
                    checker.application_witness(node, entry, moment),
                ],
            )
        });
    }

    /// Checks whether a content has been applied at two different indices. That is only possible once servers
    /// have diverged.
    pub(crate) fn check_total_order(&mut self, node: NodeId, index: Index, content: u64, differs: bool) {
        self.orders.has_conflict |= differs;
        if !self.orders.has_conflict || !self.invariant_keys.has(Invariant::TotalOrder) {
            return;
        }

        let same = |(slot, first): (usize, &Option<crate::checker::Applied>)| {
            let first = first.filter(|first| first.content == content && slot as Index != index)?;
            Some((slot as Index, first))
        };
        let Some((slot, first)) = self.applied.iter().enumerate().find_map(same) else { return };

        self.violate(Invariant::TotalOrder, node, first.node, |checker| {
            let what = checker.content_with_hash(content);
            let here = checker.index_text(index);
            let there = checker.index_text(slot);
            (
                format!(
                    "{node} applied {what} at {here}, and {} at {there}, so one of them skipped something",
                    first.node
                ),
                [
                    Witness::of(format!("{} applied {what} at {there} {}", first.node, first.moment))
                        .by(first.node)
                        .on(first.moment)
                        .about(&what),
                    checker.action_witness(node, format!("{node} applied {what} at {here}")).about(&what),
                ],
            )
        });
    }
}
