//! Describes a server's disk for a frame: its latency, and the messages that are waiting for it.

use crate::frame::DiskView;
use crate::play::cluster::{Cluster, Server};
use crate::text::listed;
use sim::{Addr, Disk, Kind};

/// Returns the disk's state if there is anything to show: pending writes, or a setting that differs from the
/// cluster's default.
pub(crate) fn disk(cluster: &dyn Cluster, server: &dyn Server) -> Option<DiskView> {
    let takes = server.disk_latency();
    let unsynced = server.unsynced();
    let is_own = takes != cluster.config().disk;

    (is_own || unsynced > 0 && server.is_up()).then(|| DiskView {
        state: match takes {
            Disk::Sync => "works".to_owned(),
            Disk::Takes { least, most } if least == most => format!("takes {least}"),
            Disk::Takes { least, most } => format!("takes {least} to {most}"),
            Disk::Explicit | Disk::Torn if is_own => "hangs".to_owned(),
            Disk::Explicit | Disk::Torn => "is waiting for a sync".to_owned(),
        },
        faulty: is_own && takes != Disk::Sync,
        waiting: waiting(cluster, server),
    })
}

/// Lists the messages waiting for a server's disk, grouped by kind.
fn waiting(cluster: &dyn Cluster, server: &dyn Server) -> Vec<String> {
    let mut kinds: Vec<(Kind, Vec<Addr>)> = Vec::new();
    for (kind, to) in server.waiting() {
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, all)) if all.contains(&to) => {}
            Some((_, all)) => all.push(to),
            None => kinds.push((kind, vec![to])),
        }
    }

    let names = |all: &[Addr]| listed(&all.iter().map(Addr::to_string).collect::<Vec<_>>());
    kinds.iter().map(|(kind, all)| format!("{} to {}", kind.name(cluster.spec()), names(all))).collect()
}

/// Returns the status line for a server whose disk differs from the default, saying what is waiting for it.
pub(crate) fn note(cluster: &dyn Cluster, server: &dyn Server) -> Option<String> {
    let disk = disk(cluster, server).filter(|_| server.disk_latency() != cluster.config().disk)?;
    let waits = match (&disk.waiting[..], server.unsynced()) {
        ([], 0) => return Some(format!("its disk {}", disk.state)),
        ([], 1) => "a write is pending".to_owned(),
        ([], writes) => format!("{writes} writes are pending"),
        ([one], _) => format!("{one} is waiting"),
        ([one, ..], _) => format!("{one} and others are waiting"),
    };
    Some(format!("disk {}: {waits}", disk.state))
}
