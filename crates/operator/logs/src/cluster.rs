//! Tracks what is known about each server as the lines are applied. Whatever no line states remains unknown.

use crate::line::{Entry, EntryId, Kind, Lifecycle, Line, Members, Message, Role, Symptom};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// An entry in a server's Raft log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogEntry {
    /// The entry's term.
    pub(crate) term: u64,
    /// The entry's content, if it was logged.
    pub(crate) command: Option<String>,
    /// The position of the line that wrote it.
    pub(crate) since: usize,
    /// False after a restart, until a line shows that the entry survived.
    pub(crate) is_confirmed: bool,
}

/// The known parts of a server's Raft log.
#[derive(Clone, Debug, Default)]
pub(crate) struct Log {
    pub(crate) entries: BTreeMap<u64, LogEntry>,
    /// The index of the last entry.
    pub(crate) end: Option<u64>,
}

impl Log {
    /// Returns the term of an entry that is certainly present. Index 0 has term 0.
    pub(crate) fn term(&self, index: u64) -> Option<u64> {
        if index == 0 {
            return Some(0);
        }
        self.entries.get(&index).filter(|entry| entry.is_confirmed).map(|entry| entry.term)
    }

    /// Returns the term of the last entry.
    pub(crate) fn last_term(&self) -> Option<u64> {
        self.term(self.end?)
    }
}

/// The known state of a server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Server {
    /// True once it has a line of its own.
    pub(crate) is_observed: bool,
    /// True once it has logged its Raft log in enough detail to track it.
    pub(crate) reports_log: bool,
    /// True while it's stopped.
    pub(crate) is_down: bool,
    /// True if it only counts as stopped because it started sealed.
    pub(crate) is_sealed: bool,
    stopped_at: Option<i64>,
    /// True for a leader that the others have lost, until it logs its role again. Waking up doesn't restore it to office.
    pub(crate) is_silent: bool,
    /// True once its log has ended for good, and the others are missing it.
    pub(crate) has_vanished: bool,
    pub(crate) term: Option<u64>,
    pub(crate) role: Option<Role>,
    /// The candidate it voted for in this term.
    pub(crate) vote: Option<NodeId>,
    pub(crate) leader: Option<NodeId>,
    pub(crate) commit: Option<u64>,
    pub(crate) snapshot: u64,
    pub(crate) log: Log,
    pub(crate) members: Option<Members>,
    /// The peers that it failed to reach on its last attempt.
    pub(crate) unreachable: BTreeSet<NodeId>,
}

/// A server's state before a line, and what the line did.
#[derive(Clone, Debug, Default)]
pub(crate) struct Change {
    /// The position of the line.
    pub(crate) position: usize,
    pub(crate) term: Option<u64>,
    pub(crate) role: Option<Role>,
    pub(crate) vote: Option<NodeId>,
    pub(crate) leader: Option<NodeId>,
    pub(crate) commit: Option<u64>,
    pub(crate) end: Option<u64>,
    /// True if the server starts an election in this line.
    pub(crate) starts_election: bool,
    /// The indexes of the entries that were added or replaced.
    pub(crate) written: Vec<u64>,
    /// The first entry that was certainly present before and is now gone.
    pub(crate) deleted: Option<EntryId>,
}

/// If a leader's log grows by more than this in one line, the new entries aren't tracked individually.
const MAX_APPENDED: u64 = 1000;

impl Server {
    /// Applies the line at a position, and returns the previous state.
    pub(crate) fn apply(&mut self, line: &Line, position: usize) -> Change {
        let Server { vote, leader, term, role, commit, log: Log { end, .. }, .. } = *self;
        let mut change = Change { position, vote, leader, term, role, commit, end, ..Change::default() };

        self.is_observed = true;
        self.reports_log |= !line.is_sparse && (line.last.is_some() || !line.entries.is_empty());
        self.is_down &= line.lifecycle.is_none() && !shows_running(line, self.stopped_at);

        match line.lifecycle {
            Some(Lifecycle::Stopped) => self.stop(line),
            Some(Lifecycle::Started) => {
                self.restart();
                change.commit = None;
                change.end = None;
            }
            None => {}
        }

        self.update_role(line, &mut change);
        self.is_silent &= self.role == Some(Role::Leader) && line.role.is_none() && !self.is_down;
        self.members = line.members.clone().or(self.members.take());

        match (&line.symptom, line.received()) {
            (Some(Symptom::Unreachable(peer, _)), _) => {
                self.unreachable.insert(*peer);
            }
            (Some(Symptom::Reconnected(peer)), _) | (_, Some(Message { from: peer, .. })) => {
                self.unreachable.remove(peer);
            }
            _ => {}
        }

        // A text log only mentions the last entry in passing, and says nothing when more are appended or
        // replaced. So what it said about the Raft log expires with the term, or with the next mention.
        if line.is_sparse && !self.reports_log && (self.term != change.term || line.last.is_some()) {
            self.log = Log::default();
        }
        self.write(line, &mut change);

        self.commit = line.commit.or(self.commit);
        change
    }

    /// Updates the term, the role, the vote and the leader.
    fn update_role(&mut self, line: &Line, change: &mut Change) {
        // Nobody remains leader in a higher term, so the line in which it stepped down must be missing.
        let is_higher_term = self.term.is_some() && line.term > self.term && line.leader != Some(line.server);
        if line.is_sparse && is_higher_term && self.role == Some(Role::Leader) {
            self.role = Some(Role::Follower);
        }

        // Likewise, a follower can only become a candidate or a leader in a new term.
        let is_contender = |role| matches!(role, Some(Role::Candidate | Role::Leader));
        let may_be_new_term =
            line.is_ambiguous || (line.is_sparse && is_contender(line.role) && !is_contender(self.role));
        if line.term.map_or(may_be_new_term, |term| Some(term) != self.term) {
            self.term = line.term;
            self.vote = None;
            self.leader = None;
        }
        self.role = line.role.or(self.role);

        // A candidate whose election times out starts another in the next term, without changing its role.
        let is_retry =
            !line.is_sparse && line.term.is_some() && line.term != change.term && line.message.is_none();
        change.starts_election = self.role == Some(Role::Candidate) && (line.role.is_some() || is_retry);
        self.vote =
            line.voted_for.unwrap_or(if change.starts_election { Some(line.server) } else { self.vote });

        self.leader =
            if self.role == Some(Role::Leader) { Some(line.server) } else { line.leader.or(self.leader) };
        if self.role.is_none() {
            self.role =
                line.leader.map(|leader| if leader == line.server { Role::Leader } else { Role::Follower });
        }
        if matches!(line.symptom, Some(Symptom::ElectionTimeout | Symptom::LostLeader(_) | Symptom::NoLeader))
        {
            self.leader = None;
        }
    }

    fn stop(&mut self, line: &Line) {
        self.is_down = true;
        self.is_sealed = line.symptom == Some(Symptom::Sealed);
        self.stopped_at = line.at;
        self.leader = None;
        self.commit = None;
    }

    /// A server starts as a follower (Fig. 2, volatile state). What is on its disk is unknown until it says
    /// so.
    fn restart(&mut self) {
        self.role = Some(Role::Follower);
        (self.leader, self.commit, self.log.end) = (None, None, None);
        self.log.entries.values_mut().for_each(|entry| entry.is_confirmed = false);
        self.unreachable.clear();
    }

    fn write(&mut self, line: &Line, change: &mut Change) {
        if let Some(index) = line.snapshot {
            self.snapshot = self.snapshot.max(index);
            self.log.end = self.log.end.max(Some(index));
        }

        self.infer_previous_entry(line, change.position);
        // A conflicting entry is deleted along with all that follow it (Fig. 2, AppendEntries 3), unless the
        // line gives the end of the log.
        for entry in &line.entries {
            self.store(entry, change);
            if line.last.is_none() && change.deleted.is_some_and(|deleted| deleted.index == entry.index) {
                self.truncate(entry.index, change);
            }
            self.log.end = self.log.end.max(Some(entry.index));
        }

        let Some(last) = line.last else { return };
        self.truncate(last.index, change);
        self.confirm_tail(last.index, change);
        if self.role == Some(Role::Leader) && line.entries.is_empty() && last.term.is_none() {
            self.append(last.index, change);
        }

        self.log.end = Some(last.index);
        if let Some(term) = last.term.filter(|_| last.index > 0) {
            let command = self.log.entries.get(&last.index).and_then(|entry| entry.command.clone());
            self.store(&Entry { index: last.index, term, command }, change);
        }
    }

    /// A follower that accepts entries must have the one before them. One that accepts a snapshot has the
    /// last entry that the snapshot covers.
    fn infer_previous_entry(&mut self, line: &Line, since: usize) {
        let is_accepted = line.snapshot.is_some() || line.last.is_some() || !line.entries.is_empty();
        let message = line.received().filter(|_| is_accepted && !line.shows_prior_state);
        let Some((kind, EntryId { index, term: Some(term) })) =
            message.and_then(|message| Some((message.kind, message.after?)))
        else {
            return;
        };

        let is_new = match kind {
            Kind::InstallSnapshot => line.snapshot.is_some() && self.log.term(index) != Some(term),
            Kind::AppendEntries => index > 0 && self.log.term(index).is_none() && self.log.end.is_none(),
            _ => false,
        };

        if is_new {
            if kind == Kind::InstallSnapshot {
                self.log.entries.clear();
            }
            self.log.entries.insert(index, LogEntry { term, command: None, since, is_confirmed: true });
        }
    }

    /// After a restart, a log that extends beyond the new entries must still have its old tail.
    fn confirm_tail(&mut self, last: u64, change: &mut Change) {
        let written = change.written.iter().max().copied().unwrap_or(last);
        for (index, known) in self.log.entries.range_mut(written + 1..=last.max(written + 1)) {
            if !known.is_confirmed {
                known.is_confirmed = true;
                change.written.push(*index);
            }
        }
    }

    /// A leader only appends entries of its own term (§5.3).
    fn append(&mut self, last: u64, change: &mut Change) {
        let (Some(term), Some(end)) = (self.term, self.log.end) else { return };
        if last > end && last - end <= MAX_APPENDED {
            for index in end + 1..=last {
                self.store(&Entry { index, term, command: None }, change);
            }
        }
    }

    fn store(&mut self, Entry { index, term, command }: &Entry, change: &mut Change) {
        let entries = &mut self.log.entries;
        let since = change.position;
        match entries.get(index) {
            Some(known) if known.term == *term && known.is_confirmed => return,
            // The entry survived the restart, and so did all entries before it.
            Some(known) if known.term == *term => {
                return entries.range_mut(..=index).for_each(|(_, entry)| entry.is_confirmed = true);
            }
            Some(known) if known.is_confirmed => record_deletion(change, *index, known.term),
            _ => {}
        }

        entries.insert(*index, LogEntry { term: *term, command: command.clone(), since, is_confirmed: true });
        change.written.push(*index);
    }

    /// Deletes the entries after an index.
    fn truncate(&mut self, last: u64, change: &mut Change) {
        let deleted = self.log.entries.split_off(&(last + 1));
        if let Some((index, known)) = deleted.iter().find(|(_, known)| known.is_confirmed) {
            record_deletion(change, *index, known.term);
        }
        self.log.end = self.log.end.map(|end| end.min(last));
    }
}

fn record_deletion(change: &mut Change, index: u64, term: u64) {
    if change.deleted.is_none_or(|first| index < first.index) {
        change.deleted = Some(EntryId::new(index, term));
    }
}

/// Fills in each candidate's last entry from its vote requests, where its own line doesn't give it.
pub(crate) fn infer_candidates_logs(lines: &mut [Line]) {
    let mut last: BTreeMap<(NodeId, u64), EntryId> = BTreeMap::new();
    for (_, message) in lines.iter().filter_map(|line| line.message.as_ref()) {
        if let (Kind::RequestVote, Some(term), Some(after)) = (message.kind, message.term, message.after) {
            last.insert((message.from, term), after);
        }
    }

    for line in lines.iter_mut().filter(|line| line.last.is_none() && line.entries.is_empty()) {
        // A full trace may omit the role when a candidate retries, but a text log always repeats it.
        let is_candidate = line.role.map_or(!line.is_sparse, |role| role == Role::Candidate);
        let is_candidate = is_candidate && line.received().is_none();
        line.last =
            line.term.filter(|_| is_candidate).and_then(|term| last.get(&(line.server, term)).copied());
    }
}

/// A server that is shutting down may go on transferring leadership for this many microseconds.
const MAX_SHUTDOWN: u64 = 2_000_000;

/// Returns true if only a running server could have written the line.
fn shows_running(line: &Line, stopped_at: Option<i64>) -> bool {
    let is_stopping = line.at.zip(stopped_at).is_some_and(|(now, then)| now.abs_diff(then) < MAX_SHUTDOWN);
    !(line.is_sparse && is_stopping) && (line.message.is_some() || line.role.is_some() || line.term.is_some())
}
