//! Recognises a start that failed beside a server that was still running, and whose lines ended up in the same log.
//!
//! A failed start only shows that the new process is gone. If the old one logged no stop, it may have been killed, but
//! then its peers would have noticed.

use crate::MAX_SKEW;
use crate::line::{Ineligibility, Line, Location, Symptom};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

const WAITS_FOR_DATABASE: Symptom = Symptom::Ineligible(Ineligibility::OpeningDatabase);

/// Takes back the starts and stops of every such process. Its error remains.
pub(crate) fn retract(files: &mut [Vec<Line>]) {
    let mut servers: BTreeMap<NodeId, Vec<&Line>> = BTreeMap::new();
    for line in files.iter().flatten() {
        servers.entry(line.server).or_default().push(line);
    }

    let second: BTreeSet<Location> = servers.values().flat_map(|own| second_starts(own, &servers)).collect();
    for lines in files {
        lines.retain(|line| !(changes_process(line) && second.contains(&line.location)));
    }
}

/// Returns the lines in one server's log that second processes wrote.
fn second_starts(own: &[&Line], servers: &BTreeMap<NodeId, Vec<&Line>>) -> Vec<Location> {
    let mut found = Vec::new();

    // Each stretch begins with a line that shows the server running, and has no other.
    let mut stretches = own.chunk_by(|_, next| !is_in_raft(next)).peekable();
    while let Some(stretch) = stretches.next() {
        let running = stretch[0];
        let Some(attempt) = failed_attempt(stretch).filter(|_| is_in_raft(running)) else { continue };
        let (start, failure) = (attempt[0], attempt[attempt.len() - 1]);
        let peers = || servers.iter().filter(|(peer, _)| **peer != running.server).map(|(_, lines)| lines);

        let ends_with_failure =
            stretch.iter().rfind(|line| changes_process(line)).is_some_and(|line| has_failed(line));
        let goes_on = ends_with_failure && stretches.peek().is_some_and(|next| !next[0].starts_process());
        // A process that crashes later than this has had the server's port and its data to itself.
        let is_early = failure.is_failed_start || failure.symptom == Some(WAITS_FOR_DATABASE);
        let seems_alive = goes_on
            || failure.text.contains("ddress already in use")
            || (is_early && peers().any(|lines| is_content(lines)));

        let until = start.at.map(|at| at.saturating_add_unsigned(MAX_SKEW));
        if seems_alive && !peers().any(|lines| has_lost(lines, running, until)) {
            found.extend(attempt.iter().map(|line| line.location));
        }
    }
    found
}

/// Returns the lines from a start to the last failure after it, unless the server had logged a stop before.
fn failed_attempt<'a>(lines: &'a [&'a Line]) -> Option<&'a [&'a Line]> {
    let start = 1 + lines[1..].iter().position(|line| line.lifecycle.is_some())?;
    let end = lines.iter().rposition(|line| has_failed(line))?;
    (lines[start].starts_process() && start < end).then(|| &lines[start..=end])
}

/// Returns true if the writer takes part in Raft, which a process that fails to start never does.
fn is_in_raft(line: &Line) -> bool {
    !line.stops_server() && (line.term.is_some() || line.role.is_some())
}

fn has_failed(line: &Line) -> bool {
    matches!(line.symptom, Some(Symptom::Crashed | WAITS_FOR_DATABASE))
}

fn changes_process(line: &Line) -> bool {
    line.lifecycle.is_some() || has_failed(line)
}

/// Returns true if a peer's log ends with it running, and not looking for a leader.
fn is_content(peer: &[&Line]) -> bool {
    let last = peer.iter().rfind(|line| is_in_raft(line) || changes_process(line));
    last.is_some_and(|line| is_in_raft(line) && !line.shows_no_leader())
}

/// Returns true if a peer lost contact with a server after its line `running`, and hadn't regained it by a time.
fn has_lost(peer: &[&Line], running: &Line, until: Option<i64>) -> bool {
    let is_in_time = |line: &&&Line| line.at >= running.at && (until.is_none() || line.at <= until);
    let mut losses = peer.iter().filter(is_in_time).filter_map(|line| match line.symptom {
        Some(Symptom::Unreachable(server, _) | Symptom::LostLeader(server)) if server == running.server => {
            Some(true)
        }
        Some(Symptom::Reconnected(server)) if server == running.server => Some(false),
        Some(Symptom::UnreachableAddress(..)) => Some(true),
        _ => None,
    });
    losses.next_back() == Some(true)
}
