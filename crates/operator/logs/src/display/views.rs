//! The JSON summary that the page shows: the diagnosis, the evidence and the verdict.

use super::Recording;
use crate::check::Violation;
use crate::diagnosis::{Citation, ErrorSummary, Leadership};
use crate::line::Role;
use crate::rules::Rule;
use crate::{Advice, Answer, Observed};
use serde::Serialize;
use std::collections::BTreeMap;

/// The diagnosis of a set of logs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ObservedView {
    /// The file names.
    pub files: Vec<String>,
    /// The name by which the answer refers to each server, starting with `n1`.
    pub names: Vec<String>,
    /// The same names, shortened to fit in the picture.
    pub labels: Vec<String>,
    /// The program that was recognised, with a warning if support for it is experimental.
    pub program: Option<String>,
    /// The number of recognised lines.
    pub lines: usize,
    /// The number of messages that both ends logged, apart from heartbeats.
    pub arrows: usize,
    /// The formatted time of each line that has a caption, by its position.
    pub times: BTreeMap<u32, String>,
    /// For each server, the formatted times at which it leads, stops or ends its log, by their places on the time axis.
    pub lanes: Vec<BTreeMap<u64, String>>,
    /// Notes on how the files were read.
    pub notes: Vec<String>,
    /// The first sentence of the answer.
    pub headline: String,
    /// The other sentences of the answer.
    pub details: Vec<String>,
    /// Each server's most frequent recent warnings and errors.
    pub errors: Vec<ErrorsView>,
    /// The next step for the cluster's operator.
    pub advice: Option<Advice>,
    /// The lines that support the answer.
    pub proof: Vec<WitnessLine>,
    /// The longest stall that a server reported, if any.
    pub pause: Option<PauseView>,
    /// The position, from 1, at which the cluster is in the state that the answer describes.
    pub decided: u32,
    /// The events that led there, in order.
    pub steps: Vec<StepView>,
    /// What these logs leave open, and which logs would help.
    pub unknown: Vec<String>,
    /// Every leader, oldest first.
    pub leaders: Vec<LeaderView>,
    /// The violated invariants, earliest first.
    pub broken: Vec<BrokenView>,
    /// A sentence that says that nothing was violated, unless something was or couldn't be checked.
    pub clear: Option<String>,
    /// The invariants that were checked and held.
    pub kept: Vec<Rule>,
    /// The invariants that these logs give no way to check.
    pub untested: Vec<Rule>,
}

/// The most frequent recent warnings and errors in one server's log.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedErrors"))]
pub struct ErrorsView {
    /// The name of the server, or of its file.
    pub source: String,
    /// True if the counts are lower bounds.
    pub partial: bool,
    /// Each kind of error, most frequent first.
    pub kinds: Vec<ErrorView>,
}

/// One kind of warning or error.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedError"))]
pub struct ErrorView {
    /// How often it was logged recently.
    pub count: usize,
    /// The location of the latest occurrence, such as `n1.log, line 12`.
    pub location: String,
    /// That line, as it appears in the file.
    pub text: String,
    /// A following line that gives the reason.
    pub detail: Option<String>,
}

/// A stall that a server reported.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedPause"))]
pub struct PauseView {
    /// The server's number in the picture, such as `n1`.
    pub server: String,
    /// The formatted length, such as `400 ms`.
    pub length: String,
    /// The address of a plan for a cluster with such stalls.
    pub plan: String,
}

/// An event in the timeline.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedStep"))]
pub struct StepView {
    /// The event, in one sentence.
    pub text: String,
    /// The position of its line, from 1.
    pub position: u32,
    /// The formatted time.
    pub when: String,
}

/// A server that became leader.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedLeader"))]
pub struct LeaderView {
    /// Its term, if that was logged.
    pub term: Option<u64>,
    /// The server's number in the picture, such as `n1`.
    pub server: String,
    /// The position, from 1, of the first line that shows it.
    pub position: u32,
    /// The formatted time of that line.
    pub when: String,
}

/// A violation of an invariant.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "BrokenRule"))]
pub struct BrokenView {
    /// The invariant.
    pub rule: Rule,
    /// What happened, in one sentence.
    pub text: String,
    /// The position of the violating line, from 1.
    pub position: u32,
    /// The formatted time of that line.
    pub when: String,
    /// The earlier line that it contradicts, if there is one, and then the violating line.
    pub witnesses: Vec<WitnessLine>,
}

/// A log line that serves as evidence.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WitnessLine {
    /// Its location, such as `n1.log, line 12`.
    pub place: String,
    /// The line as it appears in the file, truncated if it's very long.
    pub text: String,
    /// Its position among the recognised lines, from 1.
    pub position: u32,
    /// Its formatted time.
    pub when: String,
}

/// Converts a position for the page, which counts from 1.
pub(super) fn position(line: usize) -> u32 {
    u32::try_from(line + 1).unwrap_or(u32::MAX)
}

pub(super) fn view(Recording { observed, arrows, moments, .. }: &Recording) -> ObservedView {
    let Answer { headline, details, advice, timeline, open_questions, program } = observed.answer();
    let diagnosis = &observed.diagnosis;

    let step = |(at, text)| StepView { text, position: position(at), when: observed.when(at) };
    let leader = |leadership: &Leadership| LeaderView {
        term: leadership.term,
        server: leadership.leader.to_string(),
        position: position(leadership.from),
        when: observed.when(leadership.from),
    };

    ObservedView {
        files: observed.given_files(),
        lines: observed.lines.len(),
        arrows: arrows.iter().filter(|arrow| !arrow.is_routine).count(),
        times: moments.iter().map(|line| (position(line.position), observed.when(line.position))).collect(),
        lanes: lane_times(observed),
        notes: observed.notes(),
        names: observed.names.to_vec(),
        labels: observed.names.labels(),
        program,
        headline,
        details,
        errors: diagnosis.errors.iter().map(|summary| errors_view(observed, summary)).collect(),
        advice,
        proof: diagnosis.evidence.iter().map(|line| witness(observed, *line)).collect(),
        pause: longest_pause(observed),
        decided: position(diagnosis.decided),
        steps: timeline.into_iter().map(step).collect(),
        unknown: open_questions,
        leaders: diagnosis.leaderships.iter().map(leader).collect(),
        broken: observed
            .verdict
            .violations
            .iter()
            .map(|violation| violation_view(observed, violation))
            .collect(),
        clear: observed.all_clear(),
        kept: observed.held().collect(),
        untested: observed.verdict.unchecked().collect(),
    }
}

fn lane_times(observed: &Observed) -> Vec<BTreeMap<u64, String>> {
    let mut lanes = vec![BTreeMap::new(); observed.servers.len()];
    for (at, line) in observed.lines.iter().enumerate() {
        if line.role == Some(Role::Leader) || line.stops_server() {
            lanes[line.server.slot()].insert(observed.times[at], observed.when(at));
        }
    }

    for (server, end) in &observed.diagnosis.log_ends {
        let last = observed.lines.iter().rposition(|line| line.server == *server);
        lanes[server.slot()].extend(last.map(|at| (*end, observed.when_cited(Citation::FileEnd(at)))));
    }
    lanes
}

/// The planner's limits on the number of servers, and on a pause in milliseconds.
const MAX_PLAN_SERVERS: usize = 9;
const MAX_PLAN_PAUSE: u64 = 60_000;
/// No cluster loses its leader over a pause of fewer microseconds than this.
const MIN_PAUSE: u64 = 100_000;

fn longest_pause(observed: &Observed) -> Option<PauseView> {
    let pauses = observed.lines.iter().filter_map(|line| Some((line.pause?, line.server)));
    let ((micros, system), server) = pauses.max().filter(|((micros, _), _)| *micros >= MIN_PAUSE)?;
    // Round up to two significant digits, as the planner does.
    let unit = 10_u64.pow(micros.ilog10() - 1);
    let milliseconds = (micros.next_multiple_of(unit) / 1_000).min(MAX_PLAN_PAUSE);

    // The logs may not mention every server, and a cluster needs three to survive a crash.
    let servers = observed.servers.len().clamp(3, MAX_PLAN_SERVERS);
    Some(PauseView {
        server: server.to_string(),
        length: format!("{} ms", micros.div_ceil(1_000)),
        plan: format!("plan/{system}/virginia={servers}/pause={milliseconds}ms"),
    })
}

fn errors_view(observed: &Observed, summary: &ErrorSummary) -> ErrorsView {
    let kinds = summary.errors.iter().map(|(count, error)| ErrorView {
        count: *count,
        location: observed.location(error.location),
        text: error.text.clone(),
        detail: error.detail.clone(),
    });
    ErrorsView {
        source: observed.error_source(summary).to_owned(),
        partial: summary.is_partial,
        kinds: kinds.collect(),
    }
}

fn witness(observed: &Observed, citation: Citation) -> WitnessLine {
    let cited = observed.cited(citation);
    WitnessLine {
        place: observed.location(cited.location),
        text: cited.text.to_owned(),
        position: position(citation.position()),
        when: observed.when_cited(citation),
    }
}

fn violation_view(observed: &Observed, violation: &Violation) -> BrokenView {
    let lines = violation.earlier.into_iter().chain([violation.position]);
    BrokenView {
        rule: *violation.rule.rule(),
        text: observed.describe(violation),
        position: position(violation.position),
        when: observed.when(violation.position),
        witnesses: lines.map(|line| witness(observed, line.into())).collect(),
    }
}
