//! Checks the merged lines against Raft's invariants, and records the first violation of each.
//!
//! An invariant is only violated if the lines that are present prove it. Whatever wasn't logged is assumed to
//! be correct, and an invariant that no line could have violated is reported as unchecked, not as holding.

mod commits;
mod disks;
mod elections;
mod logs;
mod terms;
mod violation;
mod votes;

pub use violation::Violation;
pub(crate) use violation::{Detail, ElectionDetail, LogDetail, Minority};

use crate::cluster::{Change, Server};
use crate::line::{Kind, Line, Members, Role};
use crate::rules::{RULES, Rule, RuleId};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// The result of checking the invariants.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The first violation of each invariant, earliest first.
    pub violations: Vec<Violation>,
    /// For each rule, the position of the first line that could have violated it.
    pub tested: Vec<Option<usize>>,
    /// The positions at which a server started with no data, although it had been in a term before.
    pub empty_starts: Vec<usize>,
}

impl Verdict {
    /// Returns the invariants that were checked and held.
    pub(crate) fn held(&self) -> impl Iterator<Item = Rule> {
        let tested = RULES.iter().zip(&self.tested).filter(|(_, at)| at.is_some()).map(|(rule, _)| *rule);
        tested.filter(|rule| self.violations.iter().all(|violation| violation.rule.rule() != rule))
    }

    /// Returns true if no line could have violated any invariant.
    pub(crate) fn has_tested_nothing(&self) -> bool {
        self.tested.iter().all(Option::is_none)
    }

    /// Returns the invariants that no line could have violated.
    pub(crate) fn unchecked(&self) -> impl Iterator<Item = Rule> {
        RULES.iter().zip(&self.tested).filter(|(_, at)| at.is_none()).map(|(rule, _)| *rule)
    }
}

/// Checks all lines in order. `members` are the voters, if a line listed them for all servers.
pub(crate) fn check(lines: &[Line], servers: usize, members: Option<&Members>) -> Verdict {
    let mut checker =
        Checker { members: members.cloned(), coverage: Coverage::of(lines), ..Checker::default() };
    checker.verdict.tested = vec![None; RULES.len()];
    let mut cluster = vec![Server::default(); servers];

    for (position, line) in lines.iter().enumerate() {
        let server = &mut cluster[line.server.slot()];
        let before = checker.allow_for_unsaved_state(line, server.apply(line, position));
        checker.is_membership_unknown |= line.members.as_ref().is_some_and(Vec::is_empty);
        let transition = Transition { position, server: line.server, line, before: &before, after: server };
        checker.check_terms(&transition);
        checker.check_votes(&transition);
        checker.check_elections(&transition);
        checker.check_logs(&transition);
        checker.check_commits(&transition);
        checker.disks.apply(&transition);
    }

    checker.verdict.violations.sort_by_key(|violation| (violation.position, violation.rule));
    checker.verdict
}

/// Which servers log which replies at all. For the others, a missing reply means nothing.
#[derive(Clone, Debug, Default)]
struct Coverage {
    /// The servers that log the term and the answer of every vote reply.
    votes: BTreeSet<NodeId>,
    /// The servers that log the match index of every acknowledgement.
    acknowledgements: BTreeSet<NodeId>,
}

impl Coverage {
    fn of(lines: &[Line]) -> Coverage {
        let mut coverage = Coverage::default();
        let mut omit_vote = BTreeSet::new();
        let mut omit_match_index = BTreeSet::new();
        for message in lines.iter().filter_map(Line::received).filter(|message| message.from != message.to) {
            match (message.kind, message.granted, message.match_index) {
                (Kind::RequestVoteReply, None, _) => omit_vote.insert(message.to),
                (Kind::RequestVoteReply, Some(true), _) if message.term.is_none() => {
                    omit_vote.insert(message.to)
                }
                (Kind::RequestVoteReply, ..) => coverage.votes.insert(message.to),
                (Kind::AppendEntriesReply, Some(true), None) => omit_match_index.insert(message.to),
                (Kind::AppendEntriesReply, Some(_), _) => coverage.acknowledgements.insert(message.to),
                _ => continue,
            };
        }

        coverage.votes.retain(|server| !omit_vote.contains(server));
        coverage.acknowledgements.retain(|server| !omit_match_index.contains(server));
        coverage
    }
}

/// One line, with its server's state before and after it.
struct Transition<'a> {
    position: usize,
    server: NodeId,
    line: &'a Line,
    before: &'a Change,
    after: &'a Server,
}

impl Transition<'_> {
    /// Returns true if the server is now the leader, and wasn't in this term before.
    fn becomes_leader(&self) -> bool {
        self.after.role == Some(Role::Leader)
            && (self.before.role != Some(Role::Leader) || self.before.term != self.after.term)
    }

    /// Returns true if the server is the leader for the same term before and after the line.
    fn remains_leader(&self) -> bool {
        self.line.lifecycle.is_none() && self.after.role == Some(Role::Leader) && !self.becomes_leader()
    }
}

/// Facts by key, each with the position of the line that first stated it.
type Facts<K, V> = BTreeMap<K, (V, usize)>;

#[derive(Debug, Default)]
struct Checker {
    verdict: Verdict,
    coverage: Coverage,
    /// The voters, if a line listed them for all servers.
    members: Option<Members>,
    /// True once the membership has changed in a way that wasn't logged.
    is_membership_unknown: bool,
    disks: disks::Disks,
    terms: terms::Terms,
    votes: votes::Votes,
    elections: elections::Elections,
    logs: logs::Logs,
    commits: commits::Commits,
}

impl Checker {
    /// Records that a rule was tested at a position, and the violation if there is one. `earlier` is the line
    /// that this one contradicts.
    fn record(
        &mut self,
        rule: RuleId,
        position: usize,
        earlier: Option<usize>,
        detail: Option<impl Into<Detail>>,
    ) {
        self.verdict.tested[rule as usize].get_or_insert(position);
        let Some(detail) = detail.map(Into::into) else { return };

        let violation =
            Violation { rule, position, earlier: earlier.filter(|earlier| *earlier != position), detail };
        match self.verdict.violations.iter_mut().find(|known| known.rule == rule) {
            Some(known) if known.position > position => *known = violation,
            Some(_) => {}
            None => self.verdict.violations.push(violation),
        }
    }

    /// Returns the voters from a server's point of view, if they are known.
    fn members<'a>(&'a self, server: &'a Server) -> Option<&'a Members> {
        server.members.as_ref().or(self.members.as_ref()).filter(|_| !self.is_membership_unknown)
    }
}

/// Returns the shortfall if `servers` aren't a majority of every set of voters.
fn minority(members: &Members, servers: BTreeSet<NodeId>) -> Option<Minority> {
    let mut counts = members
        .iter()
        .map(|voters| (voters.iter().filter(|voter| servers.contains(voter)).count(), voters.len()));
    let (count, of) = counts.find(|(count, of)| count * 2 <= *of)?;
    Some(Minority { servers, count, of })
}
