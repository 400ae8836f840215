//! `consensus verify`: runs scenarios as tests and reports which of them pass.

use crate::examples;
use crate::input::read;
use crate::output::{BAD, GOOD, PLAIN, WARNING, print, print_stderr, print_styled};
use crate::report;
use playground::{Remark, Verified};
use protocols::PROTOCOLS;
use std::process::ExitCode;

/// Run scenarios and check their expectations
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["Exits with 1 if an expectation fails, or if switching off the rules in an answer's `without` clause \
         doesn't violate an invariant. A story that compares protocols must pass with each of them."]
    "consensus verify lessons/*.scenario"
    "consensus explore raft --without up-to-date-log | consensus verify -"
))]
pub(crate) struct Arguments {
    /// Files, or `-` for standard input
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
}

/// Verifies each file and returns the worst exit code. An unreadable file doesn't stop the others being
/// checked.
pub(crate) fn verify(arguments: &Arguments) -> ExitCode {
    ExitCode::from(arguments.files.iter().map(|file| verify_file(file)).max().unwrap_or_default())
}

fn verify_file(file: &str) -> u8 {
    let verified = match read(file) {
        Ok(text) => PROTOCOLS.verify(&text),
        Err(error) => {
            print_stderr(&error);
            return 2;
        }
    };

    let others = verified.also_violated().join(", ");
    let Verified { remarks, played } = verified;
    let passed = remarks.iter().all(|remark| remark.kind == "hint");
    let messages: Vec<String> = remarks.iter().map(|remark| format_remark(file, remark)).collect();
    remarks.iter().for_each(|remark| annotate(file, remark));

    let Some(mut opened) = played else {
        print_stderr(&messages.join("\n"));
        return 2;
    };

    if passed {
        let stuck = opened.run.stuck().map_or(String::new(), |stuck| format!(" ({stuck})"));
        let others = if others.is_empty() { others } else { format!(" (also violated: {others})") };
        print_styled(&[(GOOD, "ok"), (PLAIN, &format!("    {file}")), (WARNING, &(others + &stuck))]);
        messages.iter().for_each(|hint| print(hint));
    } else {
        let end = opened.run.position();
        print_styled(&[(BAD, "FAIL"), (PLAIN, &format!("  {file}"))]);
        let report = report::of(&mut opened, end, &messages);
        report.lines.iter().for_each(|(style, line)| print_styled(&[(*style, line)]));
    }
    u8::from(!passed)
}

fn format_remark(file: &str, remark: &Remark) -> String {
    let hint = if remark.kind == "hint" { "hint: " } else { "" };
    report::located(file, remark.line, remark.column, &format!("{hint}{}", remark.text))
}

/// In GitHub Actions, also prints the remark as an annotation, which GitHub shows next to the line.
fn annotate(file: &str, Remark { line, column, kind, text }: &Remark) {
    if std::env::var("GITHUB_ACTIONS").is_ok_and(|set| set == "true") {
        let level = if *kind == "hint" { "notice" } else { "error" };
        let text = text.replace('%', "%25").replace('\n', "%0A");
        print(&format!("::{level} file={file},line={line},col={column}::{text}"));
    }
}
