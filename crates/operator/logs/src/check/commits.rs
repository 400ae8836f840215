//! Commitment (§5.3, §5.4): an entry is committed on a majority, in the leader's own term, and permanently.

use super::{Checker, Facts, LogDetail, Transition, minority};
use crate::line::{EntryId, Kind};
use crate::rules::RuleId;
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Default)]
pub(super) struct Commits {
    /// For each committed index, the first server that committed it and the entry's term.
    entries: Facts<u64, (NodeId, u64)>,
    pub(super) last: Option<LastCommit>,
    /// For each leader and term, the index up to which each follower has acknowledged its log.
    acknowledged: BTreeMap<(NodeId, u64), BTreeMap<NodeId, u64>>,
    /// The leaderships that were logged from their start, as (leader, term).
    complete: BTreeSet<(NodeId, u64)>,
}

/// The highest entry that is known to be committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct LastCommit {
    pub(super) index: u64,
    pub(super) term: u64,
    /// The current term of the server that reported the commit.
    pub(super) reported_in: u64,
    pub(super) position: usize,
}

impl Checker {
    pub(super) fn check_commits(&mut self, transition: &Transition) {
        let server = transition.server;
        if let Some(reply) =
            transition.line.received().filter(|message| message.kind == Kind::AppendEntriesReply)
            && let (Some(term), Some(index), Some(true)) = (reply.term, reply.match_index, reply.granted)
        {
            let highest =
                self.commits.acknowledged.entry((server, term)).or_default().entry(reply.from).or_default();
            *highest = index.max(*highest);
        }
        if transition.becomes_leader() && transition.before.role.is_some() {
            self.commits.complete.extend(transition.after.term.map(|term| (server, term)));
        }

        self.check_deletion(transition);
        let Some(commit) = transition.line.commit else { return };
        if let Some(from) = transition.before.commit {
            let detail = (commit < from).then_some(LogDetail::CommitDecreased { server, from, to: commit });
            self.record(RuleId::CommitNeverFalls, transition.position, None, detail);
        }

        let previous = transition.before.commit.unwrap_or(0);
        if commit > previous {
            if transition.remains_leader() {
                self.check_leader_commit(transition, commit);
            }
            self.check_follower_commit(transition, commit);
            self.check_agreement(transition, previous, commit);
        }
    }

    /// A follower may only commit as far as the request has verified its log.
    fn check_follower_commit(&mut self, transition: &Transition, index: u64) {
        let is_applied = !transition.line.shows_prior_state && transition.line.lifecycle.is_none();
        let Some(request) =
            transition.line.received().filter(|message| is_applied && message.kind == Kind::AppendEntries)
        else {
            return;
        };
        let (Some(entries), Some(previous)) = (&request.entries, request.after) else { return };

        let verified = entries.last().map_or(previous.index, |last| last.index);
        let detail = LogDetail::CommittedUnverified {
            server: transition.server,
            index,
            verified,
            sender: request.from,
        };
        self.record(
            RuleId::CommitWhatWasChecked,
            transition.position,
            None,
            (index > verified).then_some(detail),
        );
    }

    /// A server must not delete an entry that it knows to be committed.
    fn check_deletion(&mut self, transition: &Transition) {
        let (Some(entry), Some(commit)) = (transition.before.deleted, transition.before.commit) else {
            return;
        };
        if entry.index <= commit && entry.index > transition.after.snapshot {
            let detail = LogDetail::DeletedCommittedEntry { server: transition.server, entry };
            self.record(RuleId::CommittedStays, transition.position, None, Some(detail));
        }
    }

    fn check_leader_commit(&mut self, transition: &Transition, index: u64) {
        let (leader, Some(term)) = (transition.server, transition.after.term) else { return };
        if let Some(entry_term) = transition.after.log.term(index) {
            let detail = LogDetail::CommittedOldTerm { leader, term, entry: EntryId::new(index, entry_term) };
            self.record(
                RuleId::CommitOwnTerm,
                transition.position,
                None,
                (entry_term != term).then_some(detail),
            );
        }

        if !self.coverage.acknowledgements.contains(&leader)
            || !self.commits.complete.contains(&(leader, term))
        {
            return;
        }
        let Some(members) = self.members(transition.after) else { return };

        let acknowledged = self.commits.acknowledged.get(&(leader, term)).into_iter().flatten();
        let followers = acknowledged.filter(|(_, up_to)| **up_to >= index).map(|(follower, _)| *follower);
        let replicas = minority(members, followers.chain([leader]).collect());
        let detail = replicas.map(|replicas| LogDetail::CommittedByMinority { leader, index, replicas });
        self.record(RuleId::CommitOnMajority, transition.position, None, detail);
    }

    /// Compares the newly committed entries with those that other servers committed.
    fn check_agreement(&mut self, transition: &Transition, previous: u64, commit: u64) {
        for (&index, entry) in
            transition.after.log.entries.range(previous + 1..=commit).filter(|(_, entry)| entry.is_confirmed)
        {
            let own = (transition.server, entry.term);
            let (first, earlier) = *self.commits.entries.entry(index).or_insert((own, transition.position));
            if first != own {
                let (_, first_term) = first;
                let detail = (first_term != entry.term)
                    .then_some(LogDetail::ConflictingCommits { index, commits: [first, own] });
                self.record(RuleId::CommittedStays, transition.position, Some(earlier), detail);
            }

            if self.commits.last.is_none_or(|last| last.index < index) {
                let reported_in = transition.after.term.unwrap_or(entry.term);
                self.commits.last =
                    Some(LastCommit { index, term: entry.term, reported_in, position: transition.position });
            }
        }
    }
}
