//! Says what the disks have to do with a violation: whether one of them caused it, and where an entry is now.

use crate::explain::copies::copies;
use crate::explain::why::{disk_failures, first_blamed_failure};
use crate::explain::words::stored;
use crate::play::session::RunSession;
use crate::text::listed;
use check::{Subject, Violation};
use protocol::{NodeId, NodeSet};
use sim::Action;

/// The invariants that keep a committed entry on enough disks.
const ABOUT_COPIES: [&str; 4] =
    ["quorum-durability", "commit-on-majority", "commit-on-quorum", "leader-completeness"];

/// Counts the disks that now have the committed write that a violation is about. The cluster may have repaired the
/// damage since, or made it worse. Returns the impact, which changes with the damage, and the count.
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
    let now = if disks.servers.is_empty() {
        "isn't on any disk now".to_owned()
    } else {
        format!("is now {on_disks}")
    };

    // That invariant's impact names the first server to lose the write, which is old news once another disk has failed.
    let is_durability = violation.promise == "quorum-durability";
    Some(if is_durability && disks.is_quorum() {
        (
            format!("{write} survived, but was on too few disks for a while."),
            format!("{write} is back {on_disks}."),
        )
    } else if is_durability && disk_failures(session).any(|past| past.position > violation.position) {
        (format!("{write} was committed, but {now}."), String::new())
    } else {
        (impact.to_owned(), format!("{write} {now}."))
    })
}

/// If a disk caused the most serious violation, names it and every disk that has been erased or damaged since.
pub(super) fn broken_assumption(session: &RunSession) -> Option<String> {
    let since = first_blamed_failure(session)?;

    let fates = [(true, "erased"), (false, "damaged")].into_iter().filter_map(|(is_wipe, fate)| {
        let failures = disk_failures(session)
            .filter(|past| past.position >= since && matches!(past.action, Action::Wipe(_)) == is_wipe);
        let lanes = failures.filter_map(|past| session.trace.records[past.position as usize].lane);
        let servers = NodeSet::of(lanes.map(|lane| NodeId(lane + 1)));
        let disks: Vec<String> = servers.iter().map(|node| format!("{node}'s")).collect();
        let verb = if disks.len() > 1 { "were" } else { "was" };
        (!disks.is_empty()).then(|| format!("{} {verb} {fate}", listed(&disks)))
    });
    Some(format!(
        "{} assumes that disks survive, but {}.",
        session.spec().name,
        listed(&fates.collect::<Vec<_>>())
    ))
}
