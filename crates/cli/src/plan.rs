//! `consensus plan`: estimates a cluster's failover time and recommends an election timeout.

use crate::input::{is_file, is_url, read_text};
use crate::output::{BAD, GOOD, NAME, PLAIN, WARNING, print, print_json, print_prose, print_styled};
use crate::{code, examples};
use plan::{
    Answer, Configuration, PLACES, PlaceView, Plan, PlanFile, Region, SYSTEMS, Study, System, Verdict,
};
use plan_trials::RAFT_TRIALS;
use playground::Address;
use serde_json::json;
use std::path::Path;
use std::process::ExitCode;

/// Estimate how long writes stop when a cluster's leader crashes, and recommend a timeout
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["Exits with 1 if an expectation in the plan file fails."]
    "consensus plan etcd 5"
    "consensus plan etcd us-east-1=2 us-west-2=2 eu-west-1=1"
    "consensus plan consul paris=3 multiplier=1"
    "consensus plan etcd dc1=2 dc2=1 rtt=23 pause=1s"
    "consensus plan cluster.plan"
))]
pub(crate) struct Arguments {
    /// A system and its regions, a plan file, or a link; then any settings: timeout, multiplier, pause, leads, rtt
    #[arg(value_name = "SYSTEM|FILE|LINK", required_unless_present = "list")]
    plan: Vec<String>,
    /// Print the results as JSON
    #[arg(long)]
    json: bool,
    /// Print the slowest crash as a scenario
    #[arg(long, conflicts_with = "json")]
    worst: bool,
    /// List the known systems and regions
    #[arg(long, conflicts_with_all = ["plan", "json", "worst"])]
    list: bool,
}

/// Simulates a plan and prints the results.
///
/// # Errors
/// If the plan is invalid, or `--worst` has no crash to print.
pub(crate) fn plan(arguments: &Arguments) -> Result<ExitCode, String> {
    if arguments.list {
        print_choices();
        return Ok(ExitCode::SUCCESS);
    }

    let file = read(&arguments.plan)?;
    let mut study = Study::new(file.plan.clone(), &RAFT_TRIALS);
    while !study.work(1_000) {}
    let answer = study.answer();
    let verdicts = file.check(&study);

    if arguments.worst {
        print(&study.worst().ok_or(
            "there's no crash to replay: that needs at least three servers, a timeout that can work, and \
             election timers of at most 60 s",
        )?);
    } else if arguments.json {
        print_json(serde_json::to_string_pretty(&json!({ "answer": answer, "expect": verdicts })));
    } else {
        print_answer(&answer);
        print_verdicts(&verdicts);
    }

    Ok(code(verdicts.iter().all(|verdict| verdict.holds)))
}

fn read(arguments: &[String]) -> Result<PlanFile, String> {
    let (first, rest) = arguments.split_first().ok_or("name a system, a plan file or a link")?;
    let overrides = rest.join(" ");

    if is_url(first) && !Path::new(first).is_file() {
        return match Address::parse(first) {
            Ok(Address::Plan(words)) => Plan::read_with(&words, &overrides),
            _ => Plan::read_with(first, &overrides),
        }
        .map(PlanFile::of);
    }

    if !names_a_file(first)? {
        return Plan::read_with(first, &overrides).map(PlanFile::of);
    }

    let (_, text) = read_text(first)?;
    PlanFile::read(&text, &overrides).map_err(|errors| {
        let located = |(line, error)| if line == 0 { error } else { format!("{first}:{line}: {error}") };
        errors.into_iter().map(located).collect::<Vec<_>>().join("\n")
    })
}

/// Returns true if the first argument is a file. `etcd` is the system even if there's a file of that name.
fn names_a_file(argument: &str) -> Result<bool, String> {
    if argument.ends_with(".plan") {
        return Ok(true);
    }
    let (system, rest) = argument.split_once('/').unwrap_or((argument, ""));
    let is_plan = System::named(system).is_some() && (rest.is_empty() || !Path::new(argument).is_file());
    Ok(!is_plan && !argument.contains('=') && is_file(argument)?)
}

fn print_choices() {
    for system in SYSTEMS {
        print_styled(&[(NAME, &format!("{:<19}", system.key)), (PLAIN, system.name)]);
    }

    print("");
    for place in PLACES {
        let name =
            |(key, city): Region| if city == place.name { key.to_owned() } else { format!("{key} ({city})") };
        let regions = place.regions().map(name).collect::<Vec<_>>().join(", ");
        print_styled(&[
            (NAME, &format!("{:<19}", place.key)),
            (PLAIN, &format!("{}: {regions}", place.name)),
        ]);
    }
}

fn print_answer(answer: &Answer) {
    print_styled(&[(NAME, &answer.heading)]);
    print_prose(&answer.verdict);
    for warning in &answer.warnings {
        print_styled(&[(WARNING, "Warning: "), (PLAIN, warning)]);
    }

    print_configuration(&answer.configuration);
    print_values(answer);
    print_regions(answer);

    print("");
    print_prose(&answer.validation.text);
    print_prose(format!("Load, full disks and slow clients aren't simulated. {}", answer.note).trim_end());

    print("\nSources");
    for source in &answer.sources {
        print(&format!("  {} ({}): {}", source.fact, source.version, source.address));
    }
}

fn print_configuration(configuration: &Configuration) {
    let alternatives = configuration.alternatives.iter().map(|snippet| (&snippet.file, &snippet.text));
    for (instruction, text) in std::iter::once((&configuration.file, &configuration.text)).chain(alternatives)
    {
        if !text.is_empty() {
            print_prose(&format!("\n{instruction}"));
            // Not indented, because indentation matters when the text is pasted into YAML.
            print(&format!("\n{text}"));
        }
    }

    if !configuration.caution.is_empty() {
        print_styled(&[(PLAIN, "\n"), (WARNING, "Warning: "), (PLAIN, configuration.caution)]);
    }
}

/// Prints the table of values, with `>` marking the plan's own.
fn print_values(answer: &Answer) {
    if answer.rows.iter().all(|row| row.median.is_empty()) {
        return;
    }

    if !answer.detail.is_empty() {
        print_prose(&format!("\n{}", answer.detail));
    }

    let stall = format!("deposed by {} stall", answer.pause);
    let width = answer.heads.len();
    let stall_width = stall.len();
    print(&format!("\n  {}  median  p95     crashes  {stall}", answer.heads));

    for row in &answer.rows {
        let mark = if row.is_chosen { '>' } else { ' ' };
        let [crashes, stalls, deposed] = row.trials;
        let deposed = if stalls == 0 { "n/a".to_owned() } else { format!("{deposed} of {stalls}") };
        let figures = format!("{:<6}  {:<6}  {crashes:<7}  {deposed:<stall_width$}", row.median, row.slow);
        let line = format!("{mark} {:>width$}  {figures}  {}", row.label, row.note);
        print_styled(&[(if row.is_bad { BAD } else { PLAIN }, line.trim_end())]);
    }
}

fn print_regions(answer: &Answer) {
    print("\nWrite latency");
    for (index, leader) in answer.places.iter().enumerate() {
        let from = |place: &PlaceView| {
            format!("{} from {}", place.writes.get(index).map_or("unknown", String::as_str), place.name)
        };
        let latencies: Vec<String> = answer.places.iter().map(from).collect();
        print_prose(&format!("  Leader in {}: {}", leader.name, latencies.join(", ")));
    }

    print("\nFailure domains");
    let width = answer.places.iter().map(|place| place.name.chars().count()).max().unwrap_or_default();
    for place in &answer.places {
        let style = if place.is_vital { BAD } else { PLAIN };
        print_styled(&[(PLAIN, &format!("  {:<width$}  ", place.name)), (style, &place.fate)]);
    }

    if !answer.hint.is_empty() {
        print_prose(&format!("  {}", answer.hint));
    }
}

fn print_verdicts(verdicts: &[Verdict]) {
    if !verdicts.is_empty() {
        print("");
    }
    for verdict in verdicts {
        let (style, mark) = if verdict.holds { (GOOD, "✓") } else { (BAD, "✗") };
        print_styled(&[(style, mark), (PLAIN, &format!("  {:<32}  {}", verdict.text, verdict.found))]);
    }
}
