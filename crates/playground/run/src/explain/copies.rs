//! Counts the members' disks that hold a committed entry. Every sentence about whether a write is safe uses this count.

use crate::play::cluster::Server;
use crate::play::journal::Count;
use crate::play::script::ScriptRunner;
use check::Chosen;
use protocol::{Cell, NodeSet};

/// Returns the servers whose disks have a readable copy of any of these entries, or a snapshot that covers one.
pub(crate) fn copies(runner: &ScriptRunner, entries: &[&Chosen]) -> Count {
    let cluster = &runner.cluster;
    let has_copy = |server: &dyn Server, entry: &Chosen| {
        // A crashed server has no log in memory, and a snapshot replaces entries there before it reaches the disk. In
        // both cases, read the log that the server would restart with.
        let is_unsaved_snapshot = |cell: &Cell| cell.snapshot_from.is_some() && !cell.durable;
        let is_in_memory =
            server.is_up() && !server.cells(entry.index, entry.index).iter().any(is_unsaved_snapshot);
        let restarted = if is_in_memory { None } else { cluster.restarted(server.id()) };
        let stored = restarted.as_deref().unwrap_or(server);

        let is_copy = |cell: &Cell| match cell.snapshot_from {
            Some(_) => cell.index >= entry.index,
            None => {
                (cluster.spec().slots || cell.term == entry.term)
                    && stored.content_at(entry.index).is_some_and(|content| content.hash() == entry.content)
                    && !server.damaged().contains(&entry.index)
            }
        };
        stored.cells(entry.index, entry.index).iter().any(|cell| cell.durable && is_copy(cell))
    };

    let holders = cluster.servers().filter(|server| entries.iter().any(|entry| has_copy(*server, entry)));
    let holders = NodeSet::of(holders.map(Server::id));
    Count::new(holders, runner.checker.members(), |of| cluster.quorums().to_commit(of))
}

impl Count {
    /// Says where an entry's copies are, to follow “is”: `on 2 of 3 disks`, or `on only 1 of 3 disks`. They are
    /// the `voters' disks` if the picture has others that don't count.
    pub(super) fn on_disks(self, runner: &ScriptRunner) -> String {
        let only = if self.is_quorum() { "" } else { "only " };
        let disks = match self.of {
            _ if self.members.is_joint() => "",
            voters if voters < runner.cluster.servers().count() => " voters' disks",
            _ => " disks",
        };
        format!("on {only}{self}{disks}")
    }
}
