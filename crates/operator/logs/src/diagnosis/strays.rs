//! Finds the servers that have left the cluster and formed one of their own.
//!
//! A server that starts with an empty disk and only itself in its member list elects itself at once. Its log
//! then looks like that of a new leader, but its former peers refuse to talk to it. So its elections and its
//! member list must not be taken for theirs.

use super::Position;
use super::events::{Event, EventKind};
use crate::MAX_SKEW;
use crate::line::{Lifecycle, Line};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// Returns each such server, and the line at which it started on its own.
pub(super) fn find(lines: &[Line], events: &[Event]) -> BTreeMap<NodeId, Position> {
    let mismatched: BTreeSet<NodeId> = lines.iter().filter_map(Line::mismatched_peer).collect();
    mismatched.into_iter().filter_map(|server| Some((server, lone_start(lines, events, server)?))).collect()
}

/// Returns true if a server's line at this position is about its own cluster.
pub(super) fn is_foreign(strays: &BTreeMap<NodeId, Position>, server: NodeId, at: Position) -> bool {
    strays.get(&server).is_some_and(|start| at > *start)
}

/// Returns a server's last start, if it has since become the leader of a cluster without other members.
fn lone_start(lines: &[Line], events: &[Event], server: NodeId) -> Option<Position> {
    let start =
        lines.iter().rposition(|line| line.server == server && line.lifecycle == Some(Lifecycle::Started))?;
    let own = || lines[start..].iter().filter(|line| line.server == server);
    let is_alone = own().rev().find_map(Line::voters)? == [server] && own().any(Line::shows_leader);
    let earliest = lines[start].at.map(|at| at.saturating_sub_unsigned(MAX_SKEW));
    let is_refused = lines.iter().any(|line| line.at >= earliest && line.mismatched_peer() == Some(server));
    // If the others have never had a leader, this server may be the cluster, and they the newcomers.
    let others_had_leader =
        events.iter().any(|event| event.server != server && matches!(event.kind, EventKind::LeaderSeen(..)));

    (is_alone && is_refused && others_had_leader).then_some(start)
}
