//! Decides what a failed start means for a server that hadn't logged a stop.
//!
//! The failure only shows that the new process is gone. The old one may have been killed, or the start may have been
//! a duplicate. The error rarely tells which: a port is just as busy if another program has taken it.

use crate::MAX_SKEW;
use crate::line::{Ineligibility, Line, Symptom, begins_with_start};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// Takes back the starts and stops of every such attempt, unless the logs show that its server was gone. Returns the
/// failures of the servers that no peer has missed, and that haven't been seen running since.
pub(crate) fn settle(lines: &mut [Line], times: &[u64]) -> BTreeMap<NodeId, usize> {
    let mut unnoticed = BTreeMap::new();
    for server in BTreeSet::from_iter(lines.iter().map(|line| line.server)) {
        let own: Vec<usize> = (0..lines.len()).filter(|at| lines[*at].server == server).collect();
        // Each stretch begins with a line that shows the server in Raft, and has no other.
        for stretch in Vec::from_iter(own.chunk_by(|_, next| !is_in_raft(&lines[*next]))) {
            let Some(attempt @ &[.., failure]) = failed_attempt(lines, stretch) else { continue };
            let later = own[own.partition_point(|at| *at <= failure)..].iter().copied();
            let next = later.clone().find(|at| lines[*at].starts_process() || is_running(&lines[*at]));
            let until = next.unwrap_or(lines.len());

            let is_duplicate = next.is_some_and(|next| !begins_with_start(&lines[next..]));
            let has_stopped = later.take_while(|at| *at < until).any(|at| lines[at].stops_server());
            if !is_duplicate && (has_stopped || is_missed(&lines[..until], times, stretch[0], failure)) {
                continue;
            }
            unnoticed.extend(next.is_none().then_some((server, failure)));

            // Only one process at a time can read the data, or be the main process of a systemd unit.
            let was_alone = |at: &usize| lines[*at].shows_damaged_data || lines[*at].is_from_systemd;
            if is_duplicate || !attempt.iter().any(was_alone) {
                attempt.iter().for_each(|at| retract(&mut lines[*at]));
            }
        }
    }
    unnoticed
}

/// Returns the lines from a start to the last failure after it, unless the server had logged a stop before.
fn failed_attempt<'a>(lines: &[Line], stretch: &'a [usize]) -> Option<&'a [usize]> {
    let start = 1 + stretch[1..].iter().position(|at| lines[*at].lifecycle.is_some())?;
    let end = stretch.iter().rposition(|at| has_failed(&lines[*at]))?;
    let was_running = is_in_raft(&lines[stretch[0]]) && lines[stretch[start]].starts_process();
    (was_running && start < end).then(|| &stretch[start..=end])
}

/// Returns true if a peer lost contact with a server after its line `running`, and hasn't regained it.
fn is_missed(lines: &[Line], times: &[u64], running: usize, failure: usize) -> bool {
    let server = lines[running].server;
    let mut restarted = BTreeSet::new();
    let mut missing = BTreeSet::new();

    for (line, time) in lines.iter().zip(times).skip(running) {
        restarted.extend(line.starts_process().then_some(line.server));
        // A peer that was running all along, and only loses the server later, still had contact at the failure.
        let is_late = lines[failure].own_time().is_some() && time.saturating_sub(times[failure]) > MAX_SKEW;
        if line.unreachable_peer() == Some(server) && (!is_late || restarted.contains(&line.server)) {
            missing.insert(line.server);
        } else if line.symptom == Some(Symptom::Reconnected(server)) {
            missing.remove(&line.server);
        }
    }
    !missing.is_empty()
}

/// Returns true if the writer takes part in Raft, which a process that fails to start never does.
fn is_in_raft(line: &Line) -> bool {
    !line.stops_server() && (line.term.is_some() || line.role.is_some())
}

fn is_running(line: &Line) -> bool {
    is_in_raft(line) || line.shows_leader() || line.unreachable_peer().is_some()
}

fn has_failed(line: &Line) -> bool {
    matches!(line.symptom, Some(Symptom::Crashed | Symptom::Ineligible(Ineligibility::OpeningDatabase)))
}

/// Removes what a line says about its process. Its error remains.
fn retract(line: &mut Line) {
    line.lifecycle = None;
    if has_failed(line) {
        line.symptom = None;
    }
}
