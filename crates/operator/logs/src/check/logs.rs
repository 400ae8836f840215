//! Log replication (§5.3): leaders only append, followers only accept entries that fit, and logs that share
//! an entry are identical up to it.

use super::{Checker, Facts, LogDetail, Transition};
use crate::line::{Entry, EntryId, Kind, Message};
use crate::rules::RuleId;
use protocol::NodeId;

/// What is known about each entry, keyed by index and term.
#[derive(Debug, Default)]
pub(super) struct Logs {
    /// A server that has the entry, and the term of the preceding entry in its log.
    predecessors: Facts<(u64, u64), (NodeId, u64)>,
    commands: Facts<(u64, u64), String>,
}

impl Checker {
    pub(super) fn check_logs(&mut self, transition: &Transition) {
        if transition.remains_leader() && transition.line.last.is_some() && !transition.line.is_sparse {
            let detail = transition
                .before
                .deleted
                .map(|entry| LogDetail::LeaderDeletedEntry { leader: transition.server, entry });
            self.record(RuleId::AppendOnly, transition.position, None, detail);
        }

        if let Some(message) = transition.line.received() {
            if message.kind == Kind::AppendEntries && !transition.line.shows_prior_state {
                self.check_consistency(transition, message);
                self.check_truncation(transition, message);
            }
            let mut previous = message.after;
            for entry in message.entries.iter().flatten() {
                let adjacent = previous.filter(|previous| previous.index + 1 == entry.index);
                self.check_matching(
                    message.from,
                    entry,
                    adjacent.and_then(|previous| previous.term),
                    transition.position,
                );
                previous = Some(EntryId::new(entry.index, entry.term));
            }
        }

        // Writing an entry also changes the predecessor of the next one.
        let log = &transition.after.log;
        for index in transition.before.written.iter().flat_map(|index| [*index, index + 1]) {
            let Some(stored) = log.entries.get(&index).filter(|stored| stored.is_confirmed) else { continue };
            let entry = Entry { index, term: stored.term, command: stored.command.clone() };
            self.check_matching(transition.server, &entry, log.term(index - 1), transition.position);
        }
    }

    /// Compares an entry in one server's log with the same entry elsewhere.
    fn check_matching(&mut self, server: NodeId, entry: &Entry, previous_term: Option<u64>, position: usize) {
        let key = (entry.index, entry.term);
        let id = EntryId::new(entry.index, entry.term);
        if let Some(term) = previous_term {
            let own = (server, term);
            let (first, earlier) = *self.logs.predecessors.entry(key).or_insert((own, position));
            if (first, earlier) != (own, position) {
                let (_, first_term) = first;
                let detail = (first_term != term)
                    .then_some(LogDetail::DifferentPredecessors { entry: id, logs: [first, own] });
                self.record(RuleId::LogMatching, position, Some(earlier), detail);
            }
        }

        if let Some(command) = &entry.command {
            let (first, earlier) =
                self.logs.commands.entry(key).or_insert_with(|| (command.clone(), position)).clone();
            if first != *command {
                let detail = LogDetail::DifferentCommands { entry: id, commands: [first, command.clone()] };
                self.record(RuleId::LogMatching, position, Some(earlier), Some(detail));
            }
        }
    }

    /// Entries beyond the end of a request can't conflict with it, so they must not be the first to go.
    fn check_truncation(&mut self, transition: &Transition, request: &Message) {
        let last = request.entries.as_ref().and_then(|entries| entries.last());
        let Some(last) = last.filter(|_| transition.line.snapshot.is_none()) else { return };
        let deleted = transition.before.deleted.filter(|entry| entry.index > last.index);
        let detail = deleted.map(|entry| LogDetail::DeletedMatchingEntry {
            server: transition.server,
            entry,
            sender: request.from,
        });
        self.record(RuleId::KeepWhatMatches, transition.position, None, detail);
    }

    /// A follower that accepts entries must have the one that precedes them.
    fn check_consistency(&mut self, transition: &Transition, request: &Message) {
        let has_grown = transition.line.last.is_some() && transition.after.log.end > transition.before.end;
        let is_accepted = has_grown || !transition.before.written.is_empty();
        let Some(previous) = request.after.filter(|previous| is_accepted && previous.term.is_some()) else {
            return;
        };
        if transition.before.written.contains(&previous.index) || previous.index <= transition.after.snapshot
        {
            return;
        }

        let own = transition.after.log.term(previous.index);
        if own.is_some() || transition.before.end.is_some_and(|end| end < previous.index) {
            let detail = (own != previous.term)
                .then_some(LogDetail::AppendedWithoutMatch { server: transition.server, previous });
            self.record(RuleId::FitsBefore, transition.position, None, detail);
        }
    }
}
