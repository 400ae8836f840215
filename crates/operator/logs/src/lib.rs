//! Diagnoses a real cluster from its logs: whether it has a leader, why not, and whether it violated one of
//! Raft's safety invariants.
//!
//! [`Observed::read`] takes the log files as they are, and passes them through these stages:
//!
//! 1. `parse` streams the files and translates each relevant line, whichever program wrote it, into the terms
//!    of the Raft paper: a [`line::Line`]. It reads a log's rotated files as one and joined logs as several, and
//!    also keeps each log's most recent warnings and errors.
//! 2. `groups` selects one Raft group, preferring one with a violation, and `names` and `resolve` work out which IDs are
//!    the same server.
//! 3. `order` merges the files. Clocks differ, so terms and causality take precedence over timestamps. Then
//!    `joins` takes back the ZooKeeper leaders that no quorum joined, and `failed_starts` the starts that may be duplicates.
//! 4. `check` tests each line against the [`rules`], using the per-server state that `cluster` tracks. `unchecked`
//!    finds what the check couldn't cover.
//! 5. `diagnosis` works out the cluster's state, the cause and the evidence, as typed data.
//! 6. `render` puts that into words or a [`Summary`], and [`display`] presents the logs as a run that can be stepped through.
//!
//! Only a server's own lines say what it did, and when. Others' reports may stand in for a missing log, but never
//! contradict one.
//!
//! Logs are incomplete: they get filtered, rotated and rate-limited, and a killed process logs nothing. So
//! whatever no line states remains unknown, and a missing line never counts as a violation.
//!
//! The logs are only read, never replayed, so nothing here depends on the simulator or its protocols. That
//! lets the tests feed in simulator traces as an independent check: a run with a rule switched off must be
//! caught here too.
//!
//! Out of scope: what clients observed (see `consensus history`), and what is really on a server's disk.

mod check;
mod cluster;
mod diagnosis;
pub mod display;
mod failed_starts;
mod groups;
mod joins;
pub mod line;
mod merged;
mod names;
mod order;
mod parse;
mod program;
mod render;
mod resolve;
pub mod rules;
mod unchecked;

pub use check::{Verdict, Violation};
pub use groups::Group;
pub use names::MAX_SERVERS;
pub use parse::{Logs, MAX_LINES, PREVIEW_BYTES, SkippedLine, Unrecognised};
pub use program::Program;
pub use render::{Advice, Answer, Remedy, Summary, summary};

use diagnosis::Diagnosis;
use line::Line;
use merged::Merged;
use order::Ordered;
use protocol::NodeId;
use render::ServerNames;
use std::collections::BTreeSet;

// Durations are in microseconds throughout the crate.
const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000 * MILLISECOND;
const MINUTE: u64 = 60 * SECOND;

/// Different machines' timestamps don't show which line came first unless they are further apart than this. It allows
/// for five seconds of skew, and for timestamps in whole seconds.
const MAX_SKEW: u64 = 6 * SECOND;

/// The cluster size to assume if no line lists the voters. A smaller cluster can't survive a failure.
const MIN_VOTERS: usize = 3;

/// A log file in memory.
#[derive(Clone, Copy, Debug)]
pub struct File<'a> {
    /// The name to use in messages.
    pub name: &'a str,
    /// The contents.
    pub text: &'a str,
}

/// Returns true if the start of a file has an event, a faulty attempt at one, or the marks of a known program.
pub fn is_log(text: &str) -> bool {
    let mut logs = Logs::new(None);
    logs.begin("");
    let _ = logs.push(text.as_bytes()).and_then(|()| logs.end()); // the lines before an error still count
    let has_events = logs.groups.values().flat_map(|group| &group.files).any(|lines| !lines.is_empty());
    has_events || logs.skipped_count > 0 || logs.recogniser.program().is_some()
}

/// The analysed logs of one cluster.
#[derive(Debug)]
pub struct Observed {
    /// The recognised lines of all files, merged into one order. There is at least one.
    pub lines: Vec<Line>,
    /// Each line's place on a common time axis, in microseconds since the first. [`Observed::when`] gives its own time.
    pub times: Vec<u64>,
    /// The timestamp of the first line, in microseconds since 1970 or since the log's own origin.
    pub start: Option<i64>,
    /// The first line's offset from UTC, in microseconds. All times are shown in that time zone.
    pub utc_offset: i64,
    /// Each server's ID or address in the logs, starting with `n1`.
    pub servers: Vec<String>,
    /// The name of each log. A rotated log is named after its newest file.
    pub files: Vec<String>,
    /// What was added to each server's times to put the lines in order, in microseconds.
    pub clock_shifts: Vec<i64>,
    /// The first invalid lines.
    pub skipped: Vec<SkippedLine>,
    /// The total number of invalid lines.
    pub skipped_count: usize,
    /// The lines that mention a Raft term but weren't recognised.
    pub unrecognised: Unrecognised,
    /// The number of lines that mention a Raft term and were recognised.
    pub recognised: usize,
    /// The Raft group that was analysed, if the logs name it or cover several.
    pub group: Option<Group>,
    /// The program that wrote the logs, if it was recognised.
    pub program: Option<Program>,
    /// The result of checking Raft's invariants.
    pub verdict: Verdict,
    /// The files as they were given, in the order in which they were read.
    parts: Vec<parse::Part>,
    /// The line that matters most among those whose server isn't known: the latest stop, or else the latest of all.
    unattributed: Option<Line>,
    own_format: parse::OwnFormat,
    /// True if there were too many lines to keep the other Raft groups.
    has_dropped_groups: bool,
    file_ends: Vec<Option<parse::FileEnd>>,
    diagnosis: Diagnosis,
    names: ServerNames,
    /// The servers that some line mentions. The others only fill gaps in the numbering.
    mentioned: BTreeSet<NodeId>,
}

impl Observed {
    /// Analyses log files that are in memory. `group` selects a Raft group; by default, all of them are checked.
    ///
    /// # Errors
    /// If no line is recognised, or more than [`MAX_LINES`] are.
    pub fn read(files: &[File], group: Option<&str>) -> Result<Observed, String> {
        let mut logs = Logs::new(group);
        for file in files {
            logs.preview(file.name, file.text.as_bytes());
        }

        for file in logs.reading_order().into_iter().map(|index| &files[index]) {
            logs.begin(file.name);
            logs.push(file.text.as_bytes())?;
            logs.end()?;
        }
        Observed::of(logs)
    }

    /// Returns the names in [`Observed::files`], without the logs that were split off from a joined file.
    pub fn given_files(&self) -> Vec<String> {
        let starts_a_file = |&log: &usize| self.parts.iter().any(|part| part.after.file == log);
        (0..self.files.len()).filter(starts_a_file).map(|log| self.files[log].clone()).collect()
    }

    /// Analyses log files that have been streamed in.
    ///
    /// # Errors
    /// If no line was recognised, or the requested group doesn't exist.
    pub fn of(mut logs: Logs) -> Result<Observed, String> {
        logs.finish();
        let mut selection = groups::select(&mut logs)?;
        if selection.files.iter().all(Vec::is_empty) {
            // A known program's errors are worth showing even if there is nothing else.
            let error = logs.critical_error().filter(|_| logs.recogniser.program().is_some());
            let error = error.ok_or_else(|| render::nothing_recognised(&logs))?;
            let server = selection.names.anonymous(&logs.files[error.location.file])?;
            selection.files = vec![vec![error.to_line(server)]];
        }
        if logs.is_other_protocol {
            return Err(render::nothing_recognised(&logs));
        }

        logs.skipped_count += selection.skipped.len();
        logs.skipped.append(&mut selection.skipped);
        selection.files.resize_with(logs.files.len(), Vec::new);

        let importance = |line: &Line| (line.stops_server(), line.at);
        let left_out = selection.unattributed.drain(..).max_by_key(importance);
        let unattributed = logs.unattributed.into_iter().chain(left_out.clone()).max_by_key(importance);
        let group = selection.group.take();
        let Merged { ordered, identities, mentioned, members, unnoticed } = Merged::of(selection);
        let Ordered { mut lines, times, start, clocks } = ordered;
        let servers: Vec<String> = identities.iter().map(|identity| identity.id.clone()).collect();
        let input = diagnosis::Input {
            lines: &lines,
            times: &times,
            start,
            ids: &servers,
            mentioned: &mentioned,
            logs: logs.files.len().max(logs.sources.len()),
            anonymous: &mentioned
                .iter()
                .copied()
                .filter(|server| identities[server.slot()].is_file_name)
                .collect(),
            file_ends: &logs.file_ends,
            survivors: &logs.survivors,
            unclear_stop: left_out.as_ref().filter(|line| line.stops_server()),
            unnoticed: &unnoticed,
            clocks: &clocks,
        };

        let diagnosis = diagnosis::diagnose(input, &logs.errors);
        if let Some(from) = diagnosis.unjoined {
            // The picture mustn't show a leader that the answer doesn't.
            lines[from..].iter_mut().for_each(joins::retract);
        }

        Ok(Observed {
            diagnosis,
            verdict: check::check(&lines, servers.len(), members.as_ref()),
            names: ServerNames::new(&identities, logs.files.len()),
            program: logs.recogniser.program(),
            utc_offset: logs.utc_offset.unwrap_or(0),
            parts: logs.parts,
            own_format: logs.own_format,
            has_dropped_groups: logs.has_dropped_groups,
            file_ends: logs.file_ends,
            files: logs.files,
            skipped: logs.skipped,
            skipped_count: logs.skipped_count,
            unrecognised: logs.unrecognised,
            recognised: logs.recognised,
            lines,
            times,
            start,
            servers,
            clock_shifts: clocks.shifts,
            group,
            unattributed,
            mentioned,
        })
    }

    /// Returns the invariants that were checked and held. There are none if part of the logs wasn't checked.
    fn held(&self) -> impl Iterator<Item = rules::Rule> {
        self.is_fully_checked().then(|| self.verdict.held()).into_iter().flatten()
    }

    /// Returns the name by which the answer refers to a server.
    pub fn name(&self, server: NodeId) -> &str {
        self.names.get(server)
    }

    /// Returns the leader at the end of the logs, if the evidence supports one.
    pub fn leader(&self) -> Option<NodeId> {
        match self.diagnosis.state {
            diagnosis::State::Leader { leader, .. } => Some(leader),
            _ => None,
        }
    }

    /// Returns the locations of the recent warnings and errors that are listed with the answer.
    pub fn listed_errors(&self) -> impl Iterator<Item = line::Location> {
        self.diagnosis.errors.iter().flat_map(|summary| &summary.errors).map(|(_, error)| error.location)
    }
}
