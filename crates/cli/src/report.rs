//! Summarizes the end of a run for `run` and `verify`: server states, client results, violations and
//! failures.

use crate::output::{BAD, GOOD, PLAIN, WARNING};
use clap::builder::styling::Style;
use playground::frame::Checks;
use playground::{Opened, Remark, Run, Source};
use protocols::PROTOCOLS;

/// Prefixes a message with a position that editors and terminals can open: `file.scenario:27:8: …`.
pub(crate) fn located(file: &str, line: u32, column: u32, text: &str) -> String {
    format!("{file}:{line}:{column}: {text}")
}

/// Prefixes a message with the position of a script line. For a link, that is a position in its text form.
pub(crate) fn at_line(file: &str, opened: &Opened, line: usize, text: &str) -> String {
    let place = opened.places.get(line);
    place.map_or_else(|| format!("{file}: {text}"), |place| located(file, place.line, place.column, text))
}

/// What a scenario's checks have found. Each message starts with its position.
pub(crate) struct Findings {
    pub(crate) failures: Vec<String>,
    pub(crate) unchecked: Vec<String>,
}

impl Findings {
    /// Returns the findings of a run that has been played.
    pub(crate) fn of_run(file: &str, opened: &Opened) -> Findings {
        let failure = |(line, at, found)| at_line(file, opened, line, &format!("{found} (at {at})"));
        let unchecked = |(line, why)| at_line(file, opened, line, &format!("inconclusive: {why}"));
        Findings {
            failures: opened.run.failures().into_iter().map(failure).collect(),
            unchecked: opened.run.unchecked().into_iter().map(unchecked).collect(),
        }
    }

    /// Checks a scenario as `verify` does, which includes its rival and the other protocols in its story.
    pub(crate) fn of_all_runs(file: &str, source: Source) -> Findings {
        let (unchecked, failures): (Vec<_>, Vec<_>) =
            PROTOCOLS.findings(source).into_iter().partition(|remark| remark.kind == "unknown");
        let format =
            |remarks: Vec<Remark>| remarks.iter().map(|remark| format_remark(file, remark)).collect();
        Findings { failures: format(failures), unchecked: format(unchecked) }
    }
}

pub(crate) fn format_remark(file: &str, remark: &Remark) -> String {
    let label = match remark.kind {
        "hint" => "hint: ",
        "unknown" => "inconclusive: ",
        _ => "",
    };
    located(file, remark.line, remark.column, &format!("{label}{}", remark.text))
}

/// The summary of a run, and whether the scenario passed.
pub(crate) struct Report {
    pub(crate) lines: Vec<(Style, String)>,
    pub(crate) passed: bool,
}

/// Summarizes a run at position `end`, including the `failures` in its text. A violation isn't a failure if
/// the scenario expects it. `is_conclusive` is false if something in the text wasn't checked.
pub(crate) fn of(opened: &mut Opened, end: u32, failures: &[String], is_conclusive: bool) -> Report {
    opened.run.seek(end);
    let run: &dyn Run = opened.run.as_ref();
    let frame = run.frame();
    let mut lines = Vec::new();
    let synthetic = playground::info(run, None).synthetic;
    if !synthetic.is_empty() {
        lines.push((PLAIN, synthetic));
    }

    for node in &frame.nodes {
        let log: Vec<String> = node.cells.iter().map(|cell| format!("{}:{}", cell.mark, cell.text)).collect();
        let line = format!(
            "{:<4} {:<10} {} {:<3} commit {:<3} log [{}] state {{{}}}",
            node.name,
            node.role,
            run.spec().term,
            node.term,
            node.commit,
            log.join(" "),
            node.state
        );
        lines.push((PLAIN, line));
    }

    for client in &frame.clients {
        for op in &client.ops {
            lines.push((PLAIN, format!("{:<4} {} → {} {}", client.name, op.text, op.outcome, op.reply)));
        }
    }

    let expected = run.expects_violations();
    let violations = run.violations();
    for (invariant, at, description) in &violations {
        let (style, note) =
            if expected.iter().any(|name| name == invariant) { (PLAIN, " (expected)") } else { (BAD, "") };
        lines.push((style, format!("violated at {at}: {invariant}{note}: {description}")));
    }
    lines.extend(failures.iter().map(|failure| (BAD, failure.clone())));
    lines.extend(run.stuck().map(|stuck| (WARNING, stuck.to_string())));

    let has_unexpected_violation = expected.is_empty() && !violations.is_empty();
    let passed = failures.is_empty() && !has_unexpected_violation;

    let Checks { holds, of, unjudged, .. } = &frame.checks;
    let inconclusive =
        if *unjudged > 0 { format!(", {unjudged} could not be checked") } else { String::new() };
    let fingerprint = run.fingerprint(end);
    let summary = format!(
        "{end} events, {holds} of {of} invariants hold{inconclusive}, fingerprint {fingerprint:016x}"
    );
    let style = match (passed, is_conclusive) {
        (true, true) => GOOD,
        (true, false) => WARNING,
        (false, _) => BAD,
    };
    lines.push((style, summary));

    Report { lines, passed }
}
