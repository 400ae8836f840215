//! Merges the files into one sequence. Each server's lines keep their order within a file.
//!
//! Real clocks disagree, and many logs don't give their time zone. So terms and causality come first:
//! `causality` finds the lines whose order is certain, and `clocks` shifts each server's times to fit. If that
//! isn't sufficient, a line waits for the one that caused it. Only the rest is sorted by time.

mod causality;
mod clocks;

pub(crate) use clocks::{Clocks, TOLERANCE};

use crate::line::{Line, Location, Role};
use causality::LineIndex;
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// The merged lines.
#[derive(Debug, Default)]
pub(crate) struct Ordered {
    pub(crate) lines: Vec<Line>,
    /// The time of each line, in microseconds since the first.
    pub(crate) times: Vec<u64>,
    /// The timestamp of the first line, if the lines have any.
    pub(crate) start: Option<i64>,
    pub(crate) clocks: Clocks,
}

/// The spacing of lines without timestamps, in microseconds.
const UNTIMED_STEP: u64 = 1000;

/// Returns true if a text log names a leader before the line in which that leader starts its election.
fn names_leader_early(lines: &[Line]) -> bool {
    let mut named = BTreeSet::new();
    lines.iter().filter(|line| line.is_sparse).any(|line| {
        let Some(term) = line.term else { return false };
        named.extend(line.leader.filter(|leader| *leader != line.server).map(|leader| (leader, term)));
        line.role == Some(Role::Candidate) && named.contains(&(line.server, term))
    })
}

/// Splits a file into streams whose lines are in order. A text log gets one for each server, because each has
/// its own clock and a collector may print them in any order. A full trace is already in causal order.
fn streams(mut lines: Vec<Line>) -> Vec<Vec<Line>> {
    // `grep` prints the newest of a log's rotated files first.
    let mut starts: BTreeMap<usize, Option<i64>> = BTreeMap::new();
    for line in &lines {
        starts.entry(line.matched_file).or_insert(line.at);
    }
    if starts.len() > 1 && !starts.contains_key(&0) {
        lines.sort_by_key(|line| starts[&line.matched_file]);
    }

    let is_timed_text = lines.iter().all(|line| line.is_sparse) && lines.iter().any(|line| line.at.is_some());
    if !is_timed_text && !names_leader_early(&lines) {
        return vec![lines];
    }

    let mut parts: BTreeMap<NodeId, Vec<Line>> = BTreeMap::new();
    for line in lines {
        parts.entry(line.server).or_default().push(line);
    }
    parts.into_values().collect()
}

/// Merges the lines of all files. `servers` is the number of servers.
pub(crate) fn merge(files: Vec<Vec<Line>>, servers: usize) -> Ordered {
    // If two files have lines with the same timestamp, the file that began earlier goes first.
    let ranks: Vec<_> = files.iter().map(|lines| lines.first().map(|line| (line.at, line.server))).collect();
    let streams: Vec<Vec<Line>> = files.into_iter().flat_map(streams).collect();
    let constraints = causality::constraints(&streams);
    let clocks = Clocks::align(&streams, &constraints, servers);

    let mut waits: BTreeMap<LineIndex, Vec<LineIndex>> = BTreeMap::new();
    // A winner may log its victory a moment after its followers do, so their reports say nothing about the clocks.
    for (cause, effect) in
        constraints.into_iter().chain(causality::reports(&streams, |line| clocks.time(line)))
    {
        waits.entry(effect).or_default().push(cause);
    }

    let earliest = streams.iter().filter_map(|lines| lines.iter().find_map(|line| clocks.time(line))).min();
    let lengths: Vec<usize> = streams.iter().map(Vec::len).collect();
    let mut next = vec![0usize; streams.len()];
    let mut ordered = Ordered::default();
    // A line without a timestamp takes the current time, which starts at the earliest timestamp.
    let mut now = earliest.unwrap_or(0);
    let mut rest: Vec<_> = streams.into_iter().map(|lines| lines.into_iter().peekable()).collect();

    loop {
        let due = |stream: usize, line: &Line| match clocks.time(line) {
            Some(at) => at,
            None if earliest.is_some() => now,
            // With no timestamps at all, advance through the files at the same relative pace.
            None => i64::try_from(next[stream] * 1_000_000 / lengths[stream].max(1)).unwrap_or(i64::MAX),
        };
        let is_done = |&(stream, index): &LineIndex| next[stream] > index;
        let heads = rest.iter_mut().enumerate().filter_map(|(stream, lines)| {
            let line = lines.peek()?;
            let location @ Location { file, .. } = line.location;
            let is_blocked =
                waits.get(&(stream, next[stream])).is_some_and(|causes| !causes.iter().all(is_done));
            // The smallest key goes next, so a blocked line is only taken if every stream is blocked.
            Some((is_blocked, due(stream, line), ranks[file], location, stream))
        });

        let Some((_, due, .., stream)) = heads.min() else { break };
        let Some(line) = rest[stream].next() else { break };
        next[stream] += 1;
        now = now.max(due);

        // Without timestamps, the events of a single line are simultaneous.
        let step = ordered
            .lines
            .last()
            .map_or(0, |last| if last.location == line.location { 0 } else { UNTIMED_STEP });
        let since = earliest.map(|_| now.saturating_sub(*ordered.start.get_or_insert(now)).unsigned_abs());
        ordered.times.push(since.unwrap_or(ordered.times.last().map_or(0, |before| before + step)));
        ordered.lines.push(line);
    }
    Ordered { clocks, ..ordered }
}
