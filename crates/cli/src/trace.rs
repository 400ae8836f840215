//! `consensus trace`: diagnoses a real cluster from its logs, and checks them against Raft's invariants.

use crate::examples;
use crate::input::{read_chunks, wrong_kind_error};
use crate::output::{print_json, print_prose};
use crate::progress::Progress;
use files::Kind;
use logs::{Logs, Observed, PREVIEW_BYTES};
use std::io::Read as _;
use std::process::ExitCode;

/// Find out from its logs why a real cluster has no leader, and check for safety violations
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["Exits with 1 if the logs show a safety violation, and with 3 if part of them couldn't be checked."]
    "consensus trace server-1.log server-2.log server-3.log.gz"
    "consensus trace *.log* --group 7"
    "consensus trace *.log* --json"
))]
pub(crate) struct Arguments {
    /// The servers' log files, rotated or not, or a combined log, in any common format
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
    /// Analyse only this Raft group, if the logs cover several
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    group: Option<String>,
    /// Also list which of Raft's invariants could be checked, and which couldn't
    #[arg(long)]
    invariants: bool,
    /// Print the diagnosis as JSON
    #[arg(long, conflicts_with = "invariants")]
    json: bool,
}

/// Returns the first bytes of a file, unless it's a pipe, which can only be read once.
fn beginning(file: &str) -> Option<Vec<u8>> {
    std::fs::metadata(file).ok().filter(|metadata| file != "-" && metadata.is_file())?;
    let mut bytes = Vec::new();
    std::fs::File::open(file).ok()?.take(PREVIEW_BYTES as u64).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

/// Analyses the files and prints the report.
///
/// # Errors
/// If a file can't be read, or no line is recognised.
pub(crate) fn trace(arguments: &Arguments) -> Result<ExitCode, String> {
    let files = &arguments.files;
    let progress = Progress::new(&format!("reading {}", files.join(", ")));
    let mut logs = Logs::new(arguments.group.as_deref());

    // If nothing is recognised, the first chunk may show that the file is meant for another command.
    let mut first_chunk = Vec::new();
    for file in files {
        logs.preview(file, &beginning(file).unwrap_or_default());
    }

    let order = logs.reading_order();
    for file in order.iter().map(|index| &files[*index]) {
        logs.begin(file);
        read_chunks(file, &mut |bytes| {
            if first_chunk.is_empty() {
                first_chunk = bytes.to_vec();
            }
            logs.push(bytes)
        })?;
        logs.end()?;
    }

    let observed = Observed::of(logs)
        .map_err(|error| wrong_kind_error(&files[order[0]], &first_chunk, Kind::Log).unwrap_or(error))?;
    drop(progress);

    if arguments.json {
        print_json(serde_json::to_string_pretty(&observed.summary()));
    } else {
        print_prose(&observed.report());
    }
    if arguments.invariants {
        print_prose(&format!("\n{}", observed.invariants_report()));
    }

    Ok(if !observed.verdict.violations.is_empty() {
        ExitCode::from(1)
    } else if !observed.is_fully_checked() {
        ExitCode::from(3)
    } else {
        ExitCode::SUCCESS
    })
}
