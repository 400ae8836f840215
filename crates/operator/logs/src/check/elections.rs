//! Elections (§5.2): each term has at most one leader, elected by a majority, that holds every committed
//! entry (§5.4.3).

use super::{Checker, ElectionDetail, Facts, Transition, minority};
use crate::line::EntryId;
use crate::rules::RuleId;
use protocol::NodeId;
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct Elections {
    /// The leader of each term.
    leaders: Facts<u64, NodeId>,
    /// The elections that were logged from their start, as (candidate, term).
    started: BTreeSet<(NodeId, u64)>,
}

impl Checker {
    pub(super) fn check_elections(&mut self, transition: &Transition) {
        let Some(term) = transition.after.term.filter(|_| !transition.line.is_ambiguous) else { return };
        if transition.before.starts_election {
            self.elections.started.insert((transition.server, term));
        }

        // A text log may name a leader without its term, while the last term it mentioned is out of date.
        let is_term_current = transition.line.term.is_some() || !transition.line.is_sparse;
        if let Some(leader) =
            transition.line.leader.filter(|leader| *leader != transition.server && is_term_current)
        {
            self.check_single_leader(leader, term, transition.position);
        }

        if transition.becomes_leader() {
            self.check_single_leader(transition.server, term, transition.position);
            self.check_majority(transition, term);
            self.check_completeness(transition, term);
        }
    }

    fn check_single_leader(&mut self, leader: NodeId, term: u64, position: usize) {
        let (first, earlier) = *self.elections.leaders.entry(term).or_insert((leader, position));
        let detail =
            (first != leader).then_some(ElectionDetail::TwoLeaders { term, leaders: [first, leader] });
        self.record(RuleId::OneLeader, position, Some(earlier), detail);
    }

    fn check_majority(&mut self, transition: &Transition, term: u64) {
        let leader = transition.server;
        if !self.coverage.votes.contains(&leader) || !self.elections.started.contains(&(leader, term)) {
            return;
        }

        let Some(members) = self.members(transition.after) else { return };
        let voters = minority(members, self.voters(leader, term).chain([leader]).collect());
        // Lines get dropped from text logs, so a vote that is missing there proves nothing.
        if voters.is_none() || !transition.line.is_sparse {
            let detail = voters.map(|voters| ElectionDetail::ElectedByMinority { leader, term, voters });
            self.record(RuleId::Majority, transition.position, None, detail);
        }
    }

    fn check_completeness(&mut self, transition: &Transition, term: u64) {
        let Some(last) = self.commits.last.filter(|last| last.reported_in < term) else { return };
        let log = &transition.after.log;
        let is_missing = match (log.term(last.index), log.end) {
            (Some(found), _) => found != last.term,
            (None, Some(end)) => end < last.index,
            (None, None) => return, // nothing is known about the leader's log
        };

        let detail = ElectionDetail::LeaderLacksEntry {
            leader: transition.server,
            term,
            entry: EntryId::new(last.index, last.term),
        };
        self.record(
            RuleId::LeaderCompleteness,
            transition.position,
            Some(last.position),
            is_missing.then_some(detail),
        );
    }
}
