//! Says what has become of the last committed write, as far as the servers' disks show.

use super::Draft;
use crate::explain::feed::views::EntryState;
use crate::play::cluster::Server;
use crate::play::journal::{Count, Entry};
use protocol::{Cell, NodeSet};

impl Draft<'_> {
    /// Says how many disks have the last committed write, if there is one.
    pub(super) fn add_disks(&mut self) {
        let narrator = self.narrator;
        let Some(last) = self.last_write() else { return };

        let holders = narrator.runner.cluster.servers().filter(|server| self.is_on_disk(*server, last.entry));
        let disks = NodeSet::of(holders.map(Server::id));
        let (quorums, all) = (narrator.journal.quorums, narrator.journal.servers.len());
        let copies = Count::new(disks, narrator.runner.checker.members(), |of| quorums.to_commit(of));

        let template = match disks.len() {
            0 => "{0} isn't on any disk.",
            _ if !copies.is_quorum() => "{0} is on only {1} of {2} disks.",
            _ => narrator
                .in_general("{0} is safe on {1} of {2} disks.")
                .filter(|_| quorums.overlap(copies.of))
                .unwrap_or("{0} is on {1} of {2} disks."),
        };
        let state = if disks.is_empty() { EntryState::Discarded } else { narrator.state_of(last.entry) };
        let write = narrator.chip_beside(last.write, state, self.submitted_write());
        self.state(template, &[&write, &disks.len(), &all]);
    }

    /// Whether a server's disk has a readable copy of an entry, or a snapshot that covers it.
    fn is_on_disk(&self, server: &dyn Server, entry: &Entry) -> bool {
        // A crashed server has no log in memory, so read the one that it would restart with.
        let restarted =
            if server.is_up() { None } else { self.narrator.runner.cluster.restarted(server.id()) };
        let stored = restarted.as_deref().unwrap_or(server);

        let is_copy = |cell: &Cell| match cell.snapshot_from {
            Some(_) => cell.index >= entry.index,
            None => {
                (self.narrator.spec.slots || cell.term == entry.term)
                    && stored.content_at(entry.index) == Some(&entry.content)
                    && !server.damaged().contains(&entry.index)
            }
        };
        stored.cells(entry.index, entry.index).iter().any(|cell| cell.durable && is_copy(cell))
    }
}
