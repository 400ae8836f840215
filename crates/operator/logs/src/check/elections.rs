//! Elections (§5.2): each term has at most one leader, elected by a majority, that holds every committed
//! entry (§5.4.3).

use super::{Checker, ElectionDetail, Facts, Step, minority};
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
    pub(super) fn check_elections(&mut self, step: &Step) {
        let Some(term) = step.after.term.filter(|_| !step.line.is_ambiguous) else { return };
        if step.before.starts_election {
            self.elections.started.insert((step.server, term));
        }

        // A text log may name a leader without its term, while the last term it mentioned is out of date.
        let is_term_current = step.line.term.is_some() || !step.line.is_sparse;
        if let Some(leader) = step.line.leader.filter(|leader| *leader != step.server && is_term_current) {
            self.check_single_leader(leader, term, step.position);
        }

        if step.becomes_leader() {
            self.check_single_leader(step.server, term, step.position);
            self.check_majority(step, term);
            self.check_completeness(step, term);
        }
    }

    fn check_single_leader(&mut self, leader: NodeId, term: u64, position: usize) {
        let (first, earlier) = *self.elections.leaders.entry(term).or_insert((leader, position));
        let detail =
            (first != leader).then_some(ElectionDetail::TwoLeaders { term, leaders: [first, leader] });
        self.record(RuleId::OneLeader, position, Some(earlier), detail);
    }

    fn check_majority(&mut self, step: &Step, term: u64) {
        let leader = step.server;
        if !self.coverage.votes.contains(&leader) || !self.elections.started.contains(&(leader, term)) {
            return;
        }

        let Some(members) = self.members(step.after) else { return };
        let voters = minority(members, self.voters(leader, term).chain([leader]).collect());
        // Lines get dropped from text logs, so a vote that is missing there proves nothing.
        if voters.is_none() || !step.line.is_sparse {
            let detail = voters.map(|voters| ElectionDetail::ElectedByMinority { leader, term, voters });
            self.record(RuleId::Majority, step.position, None, detail);
        }
    }

    fn check_completeness(&mut self, step: &Step, term: u64) {
        let Some(last) = self.commits.last.filter(|last| last.reported_in < term) else { return };
        let log = &step.after.log;
        let is_missing = match (log.term(last.index), log.end) {
            (Some(found), _) => found != last.term,
            (None, Some(end)) => end < last.index,
            (None, None) => return, // nothing is known about the leader's log
        };

        let detail = ElectionDetail::LeaderLacksEntry {
            leader: step.server,
            term,
            entry: EntryId::new(last.index, last.term),
        };
        self.record(
            RuleId::LeaderCompleteness,
            step.position,
            Some(last.position),
            is_missing.then_some(detail),
        );
    }
}
