//! `consensus run`: plays a scenario or link to the end and prints the outcome.

use crate::input::{Input, load};
use crate::output::{WARNING, print, print_stderr, print_styled};
use crate::{INCONCLUSIVE, code, example_scenario, examples, report};
use histories::history_of;
use playground::Opened;
use std::process::ExitCode;

/// Run a scenario or link and print the outcome
#[derive(clap::Args)]
#[command(after_help = examples!(
    [example_scenario!()]
    "consensus run crash.scenario"
    "consensus run crash.scenario --trace | more"
    "consensus run \"https://example.org/play/#134…\""
    "consensus run crash.scenario --history | consensus history -"
))]
pub(crate) struct Arguments {
    /// A file, `-` for standard input, or a link (a full URL or the part after the #)
    #[arg(value_name = "FILE|LINK", value_hint = clap::ValueHint::FilePath)]
    what: String,
    /// Print every event
    #[arg(long)]
    trace: bool,
    /// Print the client history for `consensus history`, and send the outcome to standard error
    #[arg(long, conflicts_with = "trace")]
    history: bool,
}

/// Plays the scenario and returns the exit code for its outcome.
///
/// # Errors
/// Fails if the scenario can't be opened.
pub(crate) fn run(arguments: &Arguments) -> Result<ExitCode, String> {
    let what = &arguments.what;
    let Input { mut opened, mut warnings, rival_at } = load(what)?;
    warnings.extend(opened.differs.clone());
    warnings.iter().for_each(|warning| print_stderr(warning));

    let end = opened.run.ahead_to_script_end();
    if arguments.trace {
        for line in opened.run.lines(0, end) {
            print(&line);
        }
    }

    let unchecked = unchecked(what, &opened, rival_at);
    let is_conclusive = warnings.is_empty() && unchecked.is_empty();
    let failures = report::failures(what, &opened);
    let report = report::of(&mut opened, end, &failures, is_conclusive);

    let lines = unchecked.into_iter().map(|message| (WARNING, message)).chain(report.lines);
    if arguments.history {
        let history = history_of(&opened.run.scenario().config.presets, opened.run.operations());
        history.lines().for_each(print);
        lines.for_each(|(_, line)| print_stderr(&line));
    } else {
        lines.for_each(|(style, line)| print_styled(&[(style, &line)]));
    }

    Ok(if report.passed && !is_conclusive { ExitCode::from(INCONCLUSIVE) } else { code(report.passed) })
}

/// Returns a message for everything in a scenario that playing its one run hasn't checked.
fn unchecked(file: &str, opened: &Opened, rival_at: Option<(u32, u32)>) -> Vec<String> {
    let mut found = opened.run.unchecked();
    if let Some(line) = opened.run.scenario().lines.iter().position(|line| line.names_a_protocol()) {
        found.push((line, "only `consensus verify` checks conditions that name a protocol".to_owned()));
    }

    let at_line = |(line, why)| report::at_line(file, opened, line, &format!("inconclusive: {why}"));
    let rival = rival_at.map(|(line, column)| {
        report::located(file, line, column, "inconclusive: only `consensus verify` plays the rival")
    });
    found.into_iter().map(at_line).chain(rival).collect()
}
