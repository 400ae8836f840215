//! Follows the entries in every server's log, to find those that are overwritten or renumbered.

use crate::play::cluster::{Cluster, Server};
use protocol::{Fact, Index, NodeId, Table, Term, Time};

/// Entries that servers stored and later replaced or removed.
#[derive(Clone, Debug, Default)]
pub(crate) struct LostEntries {
    /// When a server last lost each entry, by its index and content hash.
    entries: Table<(Index, u64), Time>,
}

impl LostEntries {
    fn note(&mut self, index: Index, entry: Entry, at: Time) {
        self.entries.insert((index, entry.content), at);
    }

    /// Returns when an entry with this content was last lost.
    pub(crate) fn last_loss(&self, content: u64) -> Option<Time> {
        self.entries.iter().filter(|((_, lost), _)| *lost == content).map(|(_, at)| *at).max()
    }

    /// Returns the number of entries.
    pub(crate) fn count(&self) -> usize {
        self.entries.iter().len()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Entry {
    term: Term,
    /// The hash of the content.
    content: u64,
}

type Log = Table<Index, Option<Entry>>;

/// The entries that the servers hold, and those that they have lost so far.
#[derive(Debug, Default)]
pub(crate) struct StoredEntries {
    /// Entries that were overwritten or removed.
    pub(crate) overwritten: LostEntries,
    /// Entries that were stored again under a newer term.
    pub(crate) renumbered: LostEntries,
    /// The hash of everything that has been in a log, with the time at which it was first applied.
    pub(crate) contents: Table<u64, Option<Time>>,
    logs: Vec<Log>,
    /// The entry that was first applied at each index, which is the one that a snapshot stands for.
    applied: Log,
    /// The index up to which each server's log is final. Only used for protocols with slots, where a decision
    /// replaces an accepted value without reporting a fact.
    settled: Vec<Index>,
    /// The entries that have left a log in the current event. They may be back, or in a snapshot, when it ends.
    removed: Vec<(NodeId, Index, Entry)>,
}

impl StoredEntries {
    pub(crate) fn new(servers: usize) -> StoredEntries {
        let logs = vec![Table::default(); servers];
        StoredEntries { logs, settled: vec![0; servers], ..StoredEntries::default() }
    }

    /// Returns true if any server still has an entry with this content.
    pub(crate) fn holds(&self, content: u64) -> bool {
        self.logs.iter().any(|log| has_content(log, content))
    }

    /// Returns true if this server has an entry with this content.
    pub(crate) fn holds_at(&self, node: NodeId, content: u64) -> bool {
        has_content(&self.logs[node.slot()], content)
    }

    /// Returns true if this server has an entry that no server has applied yet.
    pub(crate) fn has_unapplied(&self, node: NodeId) -> bool {
        let mut entries = self.logs[node.slot()].iter().filter_map(|(_, entry)| *entry);
        entries.any(|entry| self.contents.get(&entry.content) == Some(&None))
    }

    pub(crate) fn note_fact(&mut self, node: NodeId, fact: Fact, at: Time) {
        let Some(log) = self.logs.get_mut(node.slot()) else { return };
        match fact {
            Fact::Appended { index, term, content, .. } => {
                self.contents.at(content);
                match log.at(index).replace(Entry { term, content }) {
                    Some(before) if before.content != content => self.overwritten.note(index, before, at),
                    Some(before) if before.term != term => self.renumbered.note(index, before, at),
                    _ => {}
                }
            }
            Fact::Truncated { from } => {
                for (index, entry) in entries_from(log, from) {
                    *log.at(index) = None;
                    self.removed.push((node, index, entry));
                }
            }
            Fact::Applied { index, content } => {
                let term = log.at(index).map_or_default(|entry| entry.term);
                self.applied.at(index).get_or_insert(Entry { term, content });
                self.contents.at(content).get_or_insert(at);
            }
            _ => {}
        }
    }

    /// Forgets the entries that a server no longer has after a boot. A crash or a faulty disk doesn't overwrite them.
    pub(crate) fn note_boot(&mut self, server: &dyn Server) {
        self.remove_replaced(server, 0);
        self.removed.retain(|(node, ..)| *node != server.id());
    }

    /// Counts the entries that an event at server `node` has removed for good.
    pub(crate) fn end_event(&mut self, cluster: &dyn Cluster, node: NodeId, at: Time) {
        let Some(server) = cluster.server(node) else { return };
        let Some(status) = server.status() else { return };
        let has_slots = cluster.spec().slots;
        if has_slots {
            let settled = std::mem::replace(&mut self.settled[node.slot()], status.applied);
            self.remove_replaced(server, settled + 1);
        }

        for (node, index, entry) in std::mem::take(&mut self.removed) {
            let holder =
                if index <= status.snapshot { &mut self.applied } else { &mut self.logs[node.slot()] };
            // A slot keeps its value through several ballots, but a log entry of another term is another entry.
            let is_same =
                |held: Entry| held.content == entry.content && (has_slots || held.term == entry.term);
            if !holder.at(index).is_some_and(is_same) {
                self.overwritten.note(index, entry, at);
            }
        }
    }

    /// Catches up with the changes to a server's log, from an index onwards, that no fact has reported.
    fn remove_replaced(&mut self, server: &dyn Server, from: Index) {
        let log = &mut self.logs[server.id().slot()];
        for (index, entry) in entries_from(log, from) {
            let held = server.content_at(index).map(|content| content.hash());
            if held != Some(entry.content) {
                *log.at(index) = held.map(|content| Entry { content, ..entry });
                self.removed.push((server.id(), index, entry));
            }
        }
    }
}

fn has_content(log: &Log, content: u64) -> bool {
    log.iter().any(|(_, entry)| entry.is_some_and(|entry| entry.content == content))
}

fn entries_from(log: &Log, from: Index) -> Vec<(Index, Entry)> {
    let held = log.iter().filter(|(index, _)| *index >= from);
    held.filter_map(|(index, held)| held.map(|entry| (*index, entry))).collect()
}
