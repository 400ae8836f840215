//! `consensus`, the command-line interface.
//!
//! Each command in [`Command`] has a module with its flags and its implementation. The CLI uses the same
//! engine as the page, so a scenario produces the same trace and fingerprint in both.
//!
//! The exit codes are:
//!
//! * 0: success.
//! * 1: an expectation failed, an invariant was violated, or a history isn't linearizable.
//! * 2: the arguments or the input are invalid.
//! * 3: nothing failed, but something couldn't be checked, for example because a search reached its limit.
//!
//! No protocol can guarantee progress, so a stalled cluster is reported but doesn't affect the exit code. To
//! make it a failure, add `expect not stalled(5s)` to the scenario.

mod assign;
mod compare;
mod completions;
mod course;
mod exhaust;
mod explore;
mod grade;
mod history;
mod input;
mod link;
mod options;
mod output;
mod plan;
mod progress;
mod quotes;
mod report;
mod rules;
mod run;
mod shards;
mod spelling;
mod trace;
mod verify;
mod wildcards;

use clap::error::{ContextKind, ContextValue};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use output::{escape_controls, print_stderr};
use std::error::Error;
use std::num::{IntErrorKind, ParseIntError};
use std::process::ExitCode;
use std::sync::LazyLock;

/// Builds the end of a command's help text from an optional paragraph and a list of examples.
macro_rules! examples {
    ($([$more:expr])? $($line:literal)+) => {
        concat!($($more, "\n\n",)? "\x1b[1;4mExamples:\x1b[0m", $("\n  ", $line),+)
    };
}
pub(crate) use examples;

/// The paragraph of the help text that shows the scenario which the examples use.
macro_rules! example_scenario {
    () => {
        "A scenario is a text file (see docs/scenario.md). For example, crash.scenario might be:

  consensus 1
  protocol raft
  until leader within 2s
  crash leader
  until leader within 2s
  expect leader.term >= 2"
    };
}
pub(crate) use example_scenario;

static VERSION: LazyLock<String> =
    LazyLock::new(|| format!("{} (engine {})", env!("CARGO_PKG_VERSION"), playground::ENGINE));

/// Run, check and explore Raft, Paxos, Multi-Paxos and ZAB on simulated clusters
#[derive(Parser)]
#[command(name = "consensus", version = VERSION.as_str(), args_override_self = true, after_help = examples!(
    [example_scenario!()]
    "consensus run crash.scenario"
    "consensus verify *.scenario"
    "consensus explore raft --without up-to-date-log"
    "consensus help explore"
))]
struct Program {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    Run(run::Arguments),
    Verify(verify::Arguments),
    Link(link::LinkArguments),
    Text(link::TextArguments),
    Compare(compare::Arguments),
    Explore(explore::Arguments),
    Plan(plan::Arguments),
    Rules(rules::Arguments),
    Options(options::Arguments),
    Assign(assign::Arguments),
    Grade(grade::Arguments),
    History(history::Arguments),
    Trace(trace::Arguments),
    Completions(completions::Arguments),
}

impl Command {
    /// Returns the command's list of files, if it takes one.
    fn files_mut(&mut self) -> Option<&mut Vec<String>> {
        match self {
            Command::Verify(arguments) => Some(&mut arguments.files),
            Command::Explore(arguments) => Some(&mut arguments.merge),
            Command::Assign(arguments) => Some(&mut arguments.students),
            Command::Grade(arguments) => Some(&mut arguments.links),
            Command::Trace(arguments) => Some(&mut arguments.files),
            Command::Run(_)
            | Command::Link(_)
            | Command::Text(_)
            | Command::Compare(_)
            | Command::Plan(_)
            | Command::Rules(_)
            | Command::Options(_)
            | Command::History(_)
            | Command::Completions(_) => None,
        }
    }
}

/// The commands that only the npm package has, because they need JavaScript.
const NPM_COMMANDS: [&str; 3] = ["attack", "picture", "preview"];

fn main() -> ExitCode {
    let first = std::env::args_os().nth(1).unwrap_or_default();
    if let Some(command) = NPM_COMMANDS.into_iter().find(|command| first == *command) {
        print_stderr(&format!(
            "`{command}` is a command of the npm package (see docs/install.md). Once that is installed, run: \
             consensus-playground {command}"
        ));
        return ExitCode::from(2);
    }

    // Usage errors echo the arguments, so escape any control characters and parse them again.
    let matches = Program::command().try_get_matches().unwrap_or_else(|_| {
        Program::command()
            .try_get_matches_from(std::env::args_os().map(|word| escape_controls(&word.to_string_lossy())))
            .unwrap_or_else(|error| with_number_tip(error).exit())
    });
    let mut program = Program::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());

    if let Some(files) = program.command.files_mut() {
        *files = wildcards::expand_wildcards(files);
    }

    let result = match &program.command {
        Command::Run(arguments) => run::run(arguments),
        Command::Verify(arguments) => Ok(verify::verify(arguments)),
        Command::Link(arguments) => link::link(arguments).map(code),
        Command::Text(arguments) => link::text(arguments).map(code),
        Command::Compare(arguments) => compare::compare(arguments),
        Command::Explore(arguments) => explore::explore(arguments),
        Command::Plan(arguments) => plan::plan(arguments),
        Command::Rules(arguments) => rules::rules(arguments),
        Command::Options(arguments) => Ok(options::options(arguments)),
        Command::Assign(arguments) => assign::assign(arguments, &matches).map(code),
        Command::Grade(arguments) => grade::grade(arguments).map(code),
        Command::History(arguments) => history::history(arguments),
        Command::Trace(arguments) => trace::trace(arguments),
        Command::Completions(arguments) => completions::completions(arguments).map(code),
    };

    result.unwrap_or_else(|error| {
        print_stderr(&error);
        ExitCode::from(2)
    })
}

/// Says what a numeric option takes, because Rust's own message only mentions an “invalid digit”.
fn with_number_tip(mut error: clap::Error) -> clap::Error {
    let cause = error.source().and_then(|cause| cause.downcast_ref::<ParseIntError>());
    if cause.is_some_and(|cause| *cause.kind() == IntErrorKind::InvalidDigit) {
        let tip = "the value must be a whole number, written only in digits";
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

/// The exit code of a command that found no failure, but couldn't check all of its input.
const INCONCLUSIVE: u8 = 3;

fn code(passed: bool) -> ExitCode {
    if passed { ExitCode::SUCCESS } else { ExitCode::from(1) }
}

/// Returns the exit code of a command that may have left something unchecked. A failure takes precedence.
fn checked_code(passed: bool, is_conclusive: bool) -> ExitCode {
    if passed && !is_conclusive { ExitCode::from(INCONCLUSIVE) } else { code(passed) }
}
