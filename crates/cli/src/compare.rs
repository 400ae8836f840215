//! `consensus compare`: runs one scenario with several protocols and prints the results side by side.

use crate::input::{Input, load};
use crate::output::{print_json, print_prose, print_stderr};
use crate::report::Findings;
use crate::{checked_code, examples};
use playground::{Comparison, ComparisonSession, GapView, Source};
use protocols::PROTOCOLS;
use std::process::ExitCode;

/// Run a scenario with several protocols and compare the results
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["The scenario names the other protocols, in a line such as `compare zab`. Exits with 1 if an \
         expectation fails, as `verify` does."]
    "consensus compare crash.scenario"
))]
pub(crate) struct Arguments {
    /// A file, `-` for standard input, or a link
    #[arg(value_name = "FILE|LINK", value_hint = clap::ValueHint::FilePath)]
    what: String,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// Runs the comparison, prints it and returns the exit code for its checks.
///
/// # Errors
/// Fails if the scenario can't be opened or doesn't name another protocol.
pub(crate) fn compare(arguments: &Arguments) -> Result<ExitCode, String> {
    let what = &arguments.what;
    let Input { warnings, source, .. } = load(what)?;
    let mut session = ComparisonSession::of(&PROTOCOLS, source.scenario.clone())
        .map_err(|error| format!("{what}: {error}"))?;

    let Findings { failures, unchecked } = findings(what, source, &session);
    warnings.iter().chain(&unchecked).for_each(|message| print_stderr(message));

    let comparison = session.finish(&PROTOCOLS)?;
    if arguments.json {
        print_json(serde_json::to_string_pretty(comparison));
    } else {
        print_prose(&format_text(comparison));
    }

    failures.iter().for_each(|message| print_stderr(message));
    Ok(checked_code(failures.is_empty(), warnings.is_empty() && unchecked.is_empty()))
}

/// Checks the scenario as `verify` does, and the invariants of every run that is compared.
fn findings(file: &str, source: Source, session: &ComparisonSession) -> Findings {
    // `verify` only plays the other protocols if the story names one. A scenario that expects a violation may cause
    // it in any of them.
    let is_covered = source.scenario.compares() || session.expects_violation();
    let mut findings = Findings::of_all_runs(file, source);

    if !is_covered && findings.failures.is_empty() {
        findings.failures.extend(session.violations().iter().map(|violation| format!("{file}: {violation}")));
        findings
            .unchecked
            .extend(session.unchecked().iter().map(|(_, why)| format!("{file}: inconclusive: {why}")));
    }
    findings
}

fn format_text(comparison: &Comparison) -> String {
    let Comparison { note, sentence, terms, sides, difference, faults, .. } = comparison;
    let headline = difference.as_ref().map_or_default(|difference| difference.text.as_str());
    let paragraph = [headline, note, sentence, terms].into_iter().filter(|line| !line.is_empty());
    let mut text: String = paragraph.map(|line| format!("{line}\n")).collect();

    for fault in faults {
        text += &format!("\n{:>9}  {}", time(fault.at), fault.text);
    }
    if !faults.is_empty() {
        text += "\n";
    }

    for side in sides {
        for GapView { lost, fault, again, answer } in &side.gaps {
            let fault = if fault.is_empty() { String::new() } else { format!(" ({fault})") };
            text += &format!("\n{}: leader lost at {}{fault}, ", side.name, time(*lost));
            text += &again.map_or("not replaced".to_owned(), |at| format!("new leader at {}", time(at)));
            text += &answer.map_or_default(|at| format!(", first response at {}", time(at)));
        }
        for lack in &side.lacks {
            text += &format!("\n{}: skipped or had no effect: {lack}", side.name);
        }
    }

    let names: Vec<String> = sides.iter().map(|side| side.name.to_owned()).collect();
    let counters: Vec<Row> =
        comparison.counters.iter().map(|counter| (counter.name, counter.values.as_slice())).collect();
    let words: Vec<Row> = comparison.words.iter().map(|row| (row.idea, row.words.as_slice())).collect();
    text += &format!("\n\n{}\n\n{}", table(&names, &counters), table(&names, &words));
    text
}

fn time(micros: u64) -> String {
    format!("{} ms", micros / 1_000)
}

/// A row's label and its cells.
type Row<'a> = (&'a str, &'a [String]);

/// Formats a table, making each column as wide as its widest cell.
fn table(names: &[String], rows: &[Row<'_>]) -> String {
    let whole: Vec<Row<'_>> = [("", names)].into_iter().chain(rows.iter().copied()).collect();
    let cell = |(label, cells): &Row<'_>, column: usize| match column.checked_sub(1) {
        None => (*label).to_owned(),
        Some(column) => cells.get(column).cloned().unwrap_or_default(),
    };

    let columns = names.len() + 1;
    let width = |column: usize| whole.iter().map(|row| cell(row, column).chars().count()).max().unwrap_or(0);
    let widths = Vec::from_fn(columns, width);

    let line = |row: &Row<'_>| {
        let cells = widths.iter().enumerate().map(|(column, width)| format!("{:<width$}", cell(row, column)));
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    };
    whole.iter().map(line).collect::<Vec<_>>().join("\n")
}
