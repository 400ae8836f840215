//! Takes back the roles that ZooKeeper servers announce after an election that came to nothing.
//!
//! A server logs `LEADING` or `FOLLOWING` as soon as the votes are in. The winner only leads once a quorum has
//! connected to it and caught up, on another port. Where that is known to have failed, the servers were
//! without a leader all along. So was a server that heard a peer claim to lead, but went on looking.

use crate::MINUTE;
use crate::line::{Join, Line, Role, Symptom};
use protocol::NodeId;
use std::collections::BTreeSet;

/// A failure to join only casts doubt on the roles that were announced this close to it. The limit is
/// `initLimit`, which is usually 10 to 20 seconds.
const MAX_ATTEMPT: u64 = 2 * MINUTE;

/// Retracts the pending roles around each failure, unless they lead up to a working leader.
pub(crate) fn retract_failed(lines: &mut [Line], times: &[u64]) {
    retract_ignored_claims(lines);

    let mut start = 0;
    for end in 0..=lines.len() {
        let is_confirmed = lines.get(end).is_some_and(|line| line.shows_leader() && line.join.is_none());
        if is_confirmed || end == lines.len() {
            retract_around_failures(&mut lines[start..end], &times[start..end], is_confirmed);
            start = end;
        }
    }
}

/// Retracts each claim to lead that a server hears while it's looking for a leader, if it goes on looking.
fn retract_ignored_claims(lines: &mut [Line]) {
    let mut goes_on_looking: BTreeSet<NodeId> = BTreeSet::new();
    for at in (0..lines.len()).rev() {
        // A notification yields two events: the writer's own state, and then the peer's claim.
        let is_claim = lines[..at]
            .last()
            .is_some_and(|state| state.location == lines[at].location && state.shows_no_leader());

        let line = &mut lines[at];
        if line.shows_no_leader() {
            // An error may come from an attempt to follow that leader.
            goes_on_looking.extend((!line.is_ambiguous).then_some(line.server));
        } else if is_claim && goes_on_looking.contains(&line.server) {
            retract(line);
        } else if line.shows_leader() || line.lifecycle.is_some() {
            goes_on_looking.remove(&line.server);
        }
    }
}

/// Handles a stretch of lines without a confirmed leader. `is_confirmed` is true if one follows.
fn retract_around_failures(lines: &mut [Line], times: &[u64], is_confirmed: bool) {
    let failures = lines.iter().zip(times).filter(|(line, _)| line.join == Some(Join::Failed));
    let failures: BTreeSet<u64> = failures.map(|(_, time)| *time).collect();

    let mut searching_later: BTreeSet<NodeId> = BTreeSet::new();
    for (line, time) in lines.iter_mut().zip(times).rev() {
        let is_last_attempt = !searching_later.contains(&line.server);
        let around = time.saturating_sub(MAX_ATTEMPT)..=time.saturating_add(MAX_ATTEMPT);
        if line.join != Some(Join::Pending) {
            searching_later.extend(line.shows_no_leader().then_some(line.server));
        } else if failures.range(around).next().is_some() && !(is_confirmed && is_last_attempt) {
            if line.role == Some(Role::Leader) && is_last_attempt {
                line.symptom = Some(Symptom::Elected);
            }
            retract(line);
        }
    }
}

/// Removes whatever a pending line says about a leader.
pub(crate) fn retract(line: &mut Line) {
    if line.join == Some(Join::Pending) {
        line.symptom.take_if(|symptom| matches!(symptom, Symptom::LostLeader(_)));
        line.role = None;
        line.leader = None;
        line.unresolved_leader = None;
        line.is_leader_only = false;
    }
}
