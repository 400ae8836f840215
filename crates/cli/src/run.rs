//! `consensus run`: plays a scenario or link to the end and prints the outcome.

use crate::input::open;
use crate::output::{print, print_stderr, print_styled};
use crate::{code, example_scenario, examples, report};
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
    let mut opened = open(&arguments.what)?;
    if let Some(differs) = &opened.differs {
        print_stderr(differs);
    }

    let end = opened.run.ahead_to_script_end();
    if arguments.trace {
        for line in opened.run.lines(0, end) {
            print(&line);
        }
    }

    let failures = report::failures(&arguments.what, &opened);
    let report = report::of(&mut opened, end, &failures);
    if arguments.history {
        let history = history_of(&opened.run.scenario().config.presets, opened.run.operations());
        history.lines().for_each(print);
        report.lines.iter().for_each(|(_, line)| print_stderr(line));
    } else {
        report.lines.iter().for_each(|(style, line)| print_styled(&[(*style, line)]));
    }

    Ok(if report.passed && !report.is_conclusive { ExitCode::from(3) } else { code(report.passed) })
}
