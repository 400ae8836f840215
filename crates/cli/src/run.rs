//! `consensus run`: plays a scenario or link to the end and prints the outcome.

use crate::input::{Input, load};
use crate::output::{WARNING, print, print_stderr, print_styled};
use crate::report::{self, Findings};
use crate::{checked_code, example_scenario, examples};
use histories::history_of;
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
    let Input { mut opened, mut warnings, source } = load(what)?;
    warnings.extend(opened.differs.clone());
    warnings.iter().for_each(|warning| print_stderr(warning));

    let end = opened.run.ahead_to_script_end();
    if arguments.trace {
        for line in opened.run.lines(0, end) {
            print(&line);
        }
    }

    let has_other_runs = source.scenario.compares() || source.scenario.rival.is_some();
    let Findings { failures, unchecked } =
        if has_other_runs { Findings::of_all_runs(what, source) } else { Findings::of_run(what, &opened) };
    let is_conclusive = warnings.is_empty() && unchecked.is_empty();
    let report = report::of(&mut opened, end, &failures, is_conclusive);

    let lines = unchecked.into_iter().map(|message| (WARNING, message)).chain(report.lines);
    if arguments.history {
        let history = history_of(&opened.run.scenario().config.presets, opened.run.operations());
        history.lines().for_each(print);
        lines.for_each(|(_, line)| print_stderr(&line));
    } else {
        lines.for_each(|(style, line)| print_styled(&[(style, &line)]));
    }

    Ok(checked_code(report.passed, is_conclusive))
}
