//! `consensus verify`: runs scenarios as tests and reports which of them pass.

use crate::input::read;
use crate::output::{BAD, GOOD, PLAIN, WARNING, print, print_stderr, print_styled};
use crate::{INCONCLUSIVE, examples, report};
use playground::{Remark, RightAnswer, Verified};
use protocols::PROTOCOLS;
use std::process::ExitCode;

/// Run scenarios and check their expectations
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["Exits with 1 if an expectation fails, or if switching off the rules in an answer's `without` clause \
         doesn't violate an invariant. A story that compares protocols must pass with each of them. Exits \
         with 3 if nothing fails but something can't be checked."]
    "consensus verify lessons/*.scenario"
    "consensus explore raft --without up-to-date-log | consensus verify -"
))]
pub(crate) struct Arguments {
    /// Files, or `-` for standard input
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
}

/// The result for one file, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Passed,
    Inconclusive,
    Failed,
    Invalid,
}

impl Outcome {
    fn of(remark: &Remark) -> Outcome {
        match remark.kind {
            "hint" => Outcome::Passed,
            "unknown" => Outcome::Inconclusive,
            "failure" => Outcome::Failed,
            _ => Outcome::Invalid,
        }
    }
}

/// Verifies each file and returns the exit code for the worst outcome. An unreadable file doesn't stop the others
/// being checked.
pub(crate) fn verify(arguments: &Arguments) -> ExitCode {
    ExitCode::from(match arguments.files.iter().map(|file| verify_file(file)).max() {
        Some(Outcome::Passed) => 0,
        Some(Outcome::Inconclusive) => INCONCLUSIVE,
        Some(Outcome::Failed) => 1,
        Some(Outcome::Invalid) | None => 2,
    })
}

fn verify_file(file: &str) -> Outcome {
    let verified = match read(file) {
        Ok(text) => PROTOCOLS.verify(&text),
        Err(error) => {
            print_stderr(&error);
            return Outcome::Invalid;
        }
    };

    let others = verified.also_violated().join(", ");
    let Verified { mut remarks, played, answers } = verified;
    let outcome = remarks.iter().map(Outcome::of).max().unwrap_or(Outcome::Passed);
    if outcome == Outcome::Inconclusive {
        // There is no line with a verdict, so the first one has to say what wasn't checked.
        remarks.sort_by_key(|remark| remark.kind == "hint");
    }
    let messages: Vec<String> = remarks.iter().map(|remark| report::format_remark(file, remark)).collect();
    remarks.iter().for_each(|remark| annotate(file, remark));

    let Some(mut opened) = played else {
        print_stderr(&messages.join("\n"));
        return Outcome::Invalid;
    };

    match outcome {
        Outcome::Passed => {
            let stuck = opened.run.stuck().map_or_default(|stuck| format!(" ({stuck})"));
            let others = if others.is_empty() { others } else { format!(" (also violated: {others})") };
            print_styled(&[(GOOD, "ok"), (PLAIN, &format!("    {file}")), (WARNING, &(others + &stuck))]);
            for RightAnswer { line, text } in answers {
                print(&report::located(file, line, 1, &format!("right answer: {text}")));
            }
            messages.iter().for_each(|hint| print(hint));
        }
        Outcome::Inconclusive => messages.iter().for_each(|message| print_styled(&[(WARNING, message)])),
        Outcome::Failed | Outcome::Invalid => {
            let end = opened.run.position();
            print_styled(&[(BAD, "FAIL"), (PLAIN, &format!("  {file}"))]);
            let report = report::of(&mut opened, end, &messages, true);
            report.lines.iter().for_each(|(style, line)| print_styled(&[(*style, line)]));
        }
    }
    outcome
}

/// In GitHub Actions, also prints the remark as an annotation, which GitHub shows next to the line.
fn annotate(file: &str, Remark { line, column, kind, text }: &Remark) {
    if std::env::var("GITHUB_ACTIONS").is_ok_and(|set| set == "true") {
        let level = if *kind == "hint" { "notice" } else { "error" };
        let escaped = |text: &str| text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A");
        let file = escaped(file).replace(':', "%3A").replace(',', "%2C");
        print(&format!("::{level} file={file},line={line},col={column}::{}", escaped(text)));
    }
}
