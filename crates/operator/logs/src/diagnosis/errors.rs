//! Summarises each server's recent warnings and errors, whether or not they were recognised. This is what an
//! operator has to go on when no known cause applies.

use super::context::Context;
use super::state::MAX_REPLY;
use super::{MINUTE, State};
use crate::line::Lifecycle;
use crate::parse::{ErrorLine, Severity};
use protocol::NodeId;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// How far back from the end of a server's log to look.
const WINDOW: u64 = 5 * MINUTE;
/// How far back from the end of all logs to look if the cluster has a leader.
const HEALTHY_WINDOW: u64 = MINUTE;
/// How many kinds of error to list per server, not counting the most severe one.
const MAX_KINDS: usize = 3;

/// The most frequent recent errors in one server's log.
#[derive(Clone, Debug)]
pub(crate) struct ErrorSummary {
    /// The server, if it can be identified.
    pub(crate) server: Option<NodeId>,
    pub(crate) file: usize,
    /// Each kind of error, as its count and its latest line. The most frequent comes first.
    pub(crate) errors: Vec<(usize, ErrorLine)>,
    /// True if the counts are lower bounds, because older errors in the window were discarded.
    pub(crate) is_partial: bool,
}

pub(super) fn summarise(context: &Context, state: &State, errors: &[ErrorLine]) -> Vec<ErrorSummary> {
    // The logs don't show that errors from before the last election still matter.
    let mut cutoff = context.leaderships.last().map(|leadership| context.times[leadership.from]);
    if state.has_leader() {
        // Every election and restart causes a few errors, which soon stop.
        let start = context.lines.iter().rposition(|line| line.lifecycle == Some(Lifecycle::Started));
        let settled = cutoff.max(start.map(|at| context.times[at])).filter(|time| *time > 0);
        let recent = context.end.checked_sub(HEALTHY_WINDOW);
        cutoff = settled.map(|time| time.saturating_add(MAX_REPLY)).max(recent).max(cutoff);
    }

    let mut by_writer: BTreeMap<(usize, usize), Vec<&ErrorLine>> = BTreeMap::new();
    for error in errors {
        let file = error.location.file;
        let time = error.at.and_then(|at| context.elapsed(file, at)).map(i128::from);
        let window = context.file_end(file).map(|end| i128::from(end) - i128::from(WINDOW));
        let is_recent = time.is_none() || time >= cutoff.map(i128::from).max(window);
        // With a leader, recognised lines are already covered by the findings, and warnings are routine.
        let is_notable = !state.has_leader() || (!error.is_recognised && error.severity >= Severity::Error);
        if is_recent && is_notable {
            by_writer.entry((file, error.source)).or_default().push(error);
        }
    }

    let summary = |((file, source), errors): ((usize, usize), Vec<&ErrorLine>)| ErrorSummary {
        server: context.sole_writer(file).or_else(|| writer(context, file, source)),
        file,
        is_partial: errors.iter().any(|error| error.follows_discarded),
        errors: most_frequent(&errors),
    };
    by_writer.into_iter().map(summary).collect()
}

/// Returns the server behind one source in a shared file, if all of its lines agree.
fn writer(context: &Context, file: usize, source: usize) -> Option<NodeId> {
    let lines = context.lines.iter().filter(|line| line.location.file == file && line.source == source);
    let mut servers = lines.map(|line| line.server);
    servers.next().filter(|first| servers.all(|server| server == *first))
}

fn most_frequent(errors: &[&ErrorLine]) -> Vec<(usize, ErrorLine)> {
    let mut kinds: BTreeMap<&str, (usize, &ErrorLine)> = BTreeMap::new();
    for error in errors {
        let (count, latest) = kinds.entry(&error.signature).or_insert((0, error));
        *count += 1;
        *latest = error;
    }

    let mut kinds: Vec<(usize, &ErrorLine)> = kinds.into_values().collect();
    kinds.sort_by_key(|(count, latest)| Reverse((*count, latest.severity, latest.location)));

    // A root cause is often logged only once, among many repeats of its consequences.
    let rest = kinds.split_off(kinds.len().min(MAX_KINDS));
    let most_severe = rest.into_iter().max_by_key(|(_, latest)| (latest.severity, latest.location));
    kinds.extend(most_severe.filter(|(_, latest)| latest.severity >= Severity::Error));

    kinds.into_iter().map(|(count, latest)| (count, latest.clone())).collect()
}
