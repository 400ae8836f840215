//! `consensus history`: checks whether a client history is linearizable.

use crate::examples;
use crate::input::{read_chunks, wrong_kind_error};
use crate::output::{print_prose, print_stderr};
use crate::progress::Progress;
use files::Kind;
use histories::{BUDGET, History, HistoryParser, Judgement, MAX_BYTES, too_large};
use std::process::ExitCode;

/// Check whether a client history is linearizable
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["Exits with 1 if it isn't linearizable. Exits with 3 if the result is unknown because the search gave up, part of the file wasn't understood or the order of its entries is unclear."]
    "consensus history history.edn"
    "consensus history --initial 0 history.edn"
    "consensus run crash.scenario --history | consensus history -"
))]
pub(crate) struct Arguments {
    /// A history in JSON, CSV or Jepsen's EDN, or `-` for standard input
    #[arg(value_hint = clap::ValueHint::FilePath)]
    file: String,
    /// The initial value of every key [default: none]
    #[arg(long = "initial", value_name = "VALUE", allow_hyphen_values = true)]
    first: Option<String>,
    /// Allow each key to start with any value, as in a store that was already in use
    #[arg(long, conflicts_with = "first")]
    in_use: bool,
    /// Maximum number of search steps
    #[arg(long, value_name = "STEPS", default_value_t = BUDGET)]
    #[arg(value_parser = clap::value_parser!(u64).range(1..))]
    budget: u64,
}

/// Checks a history file and returns the exit code for its verdict.
///
/// # Errors
/// Fails if the file can't be read or isn't a history.
pub(crate) fn history(arguments: &Arguments) -> Result<ExitCode, String> {
    let Arguments { file, first, in_use, budget } = arguments;
    let progress = Progress::new(&format!("reading {file}"));
    let mut history = read(file)?;
    progress.update(format!("checking {file} for linearizability"));

    if *in_use {
        history.check_with_unknown_initial_values(*budget);
    } else {
        history.check(first.as_deref(), *budget);
    }

    let report = history.report();
    drop(progress);

    print_prose(&report.text);
    match &report.first {
        Some(_) if report.in_use => {
            print_stderr("other keys seem to have had different initial values; try --in-use")
        }
        Some(first) => print_stderr(&format!("if so, use --initial {first}")),
        None => {}
    }

    if report.was_given_up {
        print_stderr(&format!(
            "a larger budget may give a result; try --budget {}",
            budget.saturating_mul(10)
        ));
    }

    Ok(match report.judgement {
        Judgement::Linearizable => ExitCode::SUCCESS,
        Judgement::NotLinearizable => ExitCode::from(1),
        Judgement::Unknown => ExitCode::from(3),
    })
}

fn read(file: &str) -> Result<History, String> {
    if std::fs::metadata(file).is_ok_and(|metadata| metadata.len() > MAX_BYTES) {
        return Err(format!("{file}: {}", too_large()));
    }

    let mut reading = HistoryParser::default();
    let mut beginning = Vec::new();
    let with_file_name = |why: String| format!("{file}: {why}");
    let read = read_chunks(file, &mut |bytes| {
        if beginning.is_empty() {
            beginning = bytes.to_vec();
        }
        reading.push(bytes).map_err(with_file_name)
    });

    read.and_then(|()| reading.end().map_err(with_file_name)).map_err(|why| {
        if beginning.is_empty() {
            why
        } else {
            wrong_kind_error(file, &beginning, Kind::History).unwrap_or(why)
        }
    })
}
