//! Says what the disks have to do with a violation: whether one of them caused it, and where an entry is now.

use crate::explain::copies::copies;
use crate::explain::why::failed_disk;
use crate::explain::words::stored;
use crate::play::session::RunSession;
use check::{Subject, Violation};

/// The invariants that keep a committed entry on enough disks.
const ABOUT_COPIES: [&str; 4] =
    ["quorum-durability", "commit-on-majority", "commit-on-quorum", "leader-completeness"];

/// Counts the disks that now have the committed write that a violation is about. The cluster may have repaired the
/// damage since, or made it worse. Returns the impact, which changes once the write is safe again, and the count.
pub(super) fn with_whereabouts(
    session: &RunSession,
    violation: &Violation,
    impact: &str,
) -> Option<(String, String)> {
    let subject = violation.witnesses[0].command.as_ref()?;
    let Subject::Command(op) = subject else { return None };
    if !ABOUT_COPIES.contains(&violation.promise) || !op.writes() || session.spec().is_program() {
        return None;
    }

    let (cluster, checker) = (session.cluster(), &session.cursor.checker);
    let operations = cluster.clients().iter().flat_map(|client| client.operations.iter());
    let hashes: Vec<u64> = operations
        .filter(|operation| operation.command.op() == op)
        .map(|operation| operation.command.hash())
        .collect();
    let mut earlier = checker.chosen().iter().rev().filter(|chosen| chosen.position <= violation.position);
    let disks = copies(&session.cursor, &[earlier.find(|chosen| hashes.contains(&chosen.content))?]);

    // A copy that follows a damaged entry will go when its server restarts, so the count would be too high.
    let mut holders = disks.servers.iter().filter_map(|node| cluster.server(node));
    if holders.any(|server| !server.damaged().is_empty()) {
        return None;
    }

    let write = stored(subject);
    let on_disks = disks.on_disks(&session.cursor);
    Some(if disks.servers.is_empty() {
        (impact.to_owned(), format!("{write} isn't on any disk now."))
    } else if violation.promise == "quorum-durability" && disks.is_quorum() {
        (
            format!("{write} survived, but was on too few disks for a while."),
            format!("{write} is back {on_disks}."),
        )
    } else {
        (impact.to_owned(), format!("{write} is now {on_disks}."))
    })
}

/// Says that the protocol can't be blamed, if an erased or damaged disk caused the most serious violation.
pub(super) fn broken_assumption(session: &RunSession) -> Option<String> {
    let disk = failed_disk(session)?;
    let fate = if disk.is_erased { "erased" } else { "damaged" };
    Some(format!("{} assumes that disks survive, but {}'s was {fate}.", session.spec().name, disk.node))
}
