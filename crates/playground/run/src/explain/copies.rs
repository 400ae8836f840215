//! Counts the members' disks that hold a committed entry. Every sentence about whether a write is safe uses this count.

use crate::play::cluster::Server;
use crate::play::journal::Count;
use crate::play::script::ScriptRunner;
use check::Chosen;
use protocol::{Cell, NodeSet};

/// Returns the servers whose disks have a readable copy of an entry, or a snapshot that covers it.
pub(crate) fn copies(runner: &ScriptRunner, entry: &Chosen) -> Count {
    let cluster = &runner.cluster;
    let has_copy = |server: &&dyn Server| {
        // A crashed server has no log in memory, so read the one that it would restart with.
        let restarted = if server.is_up() { None } else { cluster.restarted(server.id()) };
        let stored = restarted.as_deref().unwrap_or(*server);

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

    let holders = NodeSet::of(cluster.servers().filter(has_copy).map(Server::id));
    Count::new(holders, runner.checker.members(), |of| cluster.quorums().to_commit(of))
}

impl Count {
    /// Says where an entry's copies are, to follow “is”: `on 2 of 3 disks`, or `on only 1 of 3 disks`.
    pub(super) fn on_disks(self) -> String {
        let only = if self.is_quorum() { "" } else { "only " };
        let disks = if self.members.is_joint() { "" } else { " disks" };
        format!("on {only}{self}{disks}")
    }
}
