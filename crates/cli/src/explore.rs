//! `consensus explore`: searches random runs for an invariant violation and shrinks it to a short scenario.

use crate::exhaust::{ExhaustiveArguments, exhaust};
use crate::input::{is_file, is_name, read};
use crate::output::{print, print_json, print_stderr};
use crate::progress::Progress;
use crate::shards::{SearchIdentity, Shard, merge};
use crate::{code, examples};
use clap::value_parser;
use playground::{SearchRequest, SearchView, explore as search};
use protocols::{PROTOCOLS, SEARCHABLE};
use serde_json::json;
use std::process::ExitCode;

/// Search for a short run that violates an invariant
#[derive(clap::Args)]
#[command(after_help = examples!(
    ["By default, the search tries random runs. With --exhaustive, it tries every schedule within the \
         given bounds, shortest first. If it finds a counterexample, it prints it and exits with 1. If it \
         runs out of memory first, it exits with 3."]
    "consensus explore raft --without up-to-date-log"
    "consensus explore crash.scenario --invariant election-safety --threads 4"
    "consensus explore raft --exhaustive --terms 1"
    "consensus explore raft --runs 1000000 --shard 3/64 > 3.json"
    "consensus explore --merge *.json"
))]
pub(crate) struct Arguments {
    /// A protocol, or a scenario file to take the settings from
    #[arg(value_name = "PROTOCOL|FILE", value_hint = clap::ValueHint::FilePath)]
    #[arg(required_unless_present = "merge")]
    what: Option<String>,
    /// Switch off a rule (see `consensus rules`); can be repeated
    #[arg(long, value_name = "RULE")]
    without: Vec<String>,
    /// Only look for violations of this invariant [default: any, preferring ones that clients can observe]
    #[arg(long = "invariant", value_name = "NAME")]
    invariant: Vec<String>,
    /// Print progress and the final result as JSON lines
    #[arg(long)]
    json: bool,
    /// Maximum number of runs
    #[arg(long, help_heading = RANDOM, value_name = "N", default_value_t = 10_000)]
    #[arg(value_parser = value_parser!(u32).range(1..=4_000_000_000))]
    runs: u32,
    /// Random seed; the same seed always finds the same run
    #[arg(long, help_heading = RANDOM, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Number of threads; doesn't affect the result
    #[arg(long, help_heading = RANDOM, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u8).range(1..=64))]
    threads: u8,
    /// Run only shard I of N and print its result as a line of JSON
    #[arg(long, help_heading = RANDOM, value_name = "I/N")]
    shard: Option<Shard>,
    /// Combine the results printed by --shard
    #[arg(long, help_heading = RANDOM, value_name = "FILE", num_args = 1..)]
    #[arg(conflicts_with_all = ["what", "without", "invariant", "runs", "seed", "threads", "shard"])]
    pub(crate) merge: Vec<String>,
    #[command(flatten)]
    exhaustive: ExhaustiveArguments,
}

const RANDOM: &str = "Random search";

/// Runs the search and prints any counterexample as a scenario. Returns the exit code.
///
/// # Errors
/// Fails if the arguments or the scenario are invalid.
pub(crate) fn explore(arguments: &Arguments) -> Result<ExitCode, String> {
    if !arguments.merge.is_empty() {
        return merge(&arguments.merge, arguments.json).map(code);
    }

    let mut request = request(arguments)?;
    if let Some(Shard { number, of }) = arguments.shard {
        request = request.part(number, of)?;
    }
    if arguments.exhaustive.exhaustive {
        return exhaust(&arguments.exhaustive, request, arguments.invariant.first(), arguments.json);
    }

    let progress = Progress::of_search(arguments.json);
    let view = search(&request, arguments.threads.into(), &mut |view| {
        let SearchView { stand, runs, of, events, .. } = view;
        progress.update(format!("{stand}: run {runs} of {of}, {events} events"));
        if arguments.json {
            print_json(serde_json::to_string(view));
        }
    });
    drop(progress);

    match &view.found {
        _ if arguments.shard.is_some() => print_json(arguments.shard_line(&request, &view)),
        _ if arguments.json => print_json(serde_json::to_string(&view)),
        None => print_stderr(&format!("no violations found: {}", view.tried)),
        Some(found) => {
            print(found.text.trim_end());
            if !found.instead.is_empty() {
                print_stderr(&found.instead);
            }
            print_stderr(&format!(
                "{}: {}\nfound in run {} of seed {} ({} events in total); shrunk from {} moves to {}",
                found.promise, found.words, found.run, view.seed, view.events, found.before, found.after
            ));
        }
    }

    Ok(code(view.found.is_none()))
}

impl Arguments {
    /// Returns a shard's result: the `--json` output plus the parameters that identify the search.
    fn shard_line(&self, request: &SearchRequest, view: &SearchView) -> serde_json::Result<String> {
        let mut value = serde_json::to_value(view)?;
        value["search"] = json!(SearchIdentity {
            source: self.what.clone().unwrap_or_default(),
            settings: request.settings(),
            without: self.without.iter().cloned().collect(),
            invariant: self.invariant.clone(),
            seed: self.seed,
            runs: self.runs,
            version: env!("CARGO_PKG_VERSION").to_owned(),
        });
        value["shard"] = json!(self.shard.map(|Shard { number, of }| [number, of]));
        serde_json::to_string(&value)
    }
}

/// Builds the search request from a protocol name or a scenario file, and the optional target invariant.
fn request(
    Arguments { what, without, invariant, seed, runs, .. }: &Arguments,
) -> Result<SearchRequest, String> {
    let what = what.as_deref().unwrap_or_default();
    let without: Vec<&str> = without.iter().map(String::as_str).collect();
    let request = if !is_name(what, PROTOCOLS.keys) && is_file(what)? {
        SearchRequest::of_text(SEARCHABLE, &read(what)?, &without, *seed, *runs)
            .map_err(|error| format!("{what}: {error}"))?
    } else {
        SearchRequest::of_protocol(SEARCHABLE, what, &without, *seed, *runs)?
    };

    match &invariant[..] {
        [] => Ok(request),
        [invariant] => request.that_breaks(invariant),
        _ => Err("--invariant can only be given once".to_owned()),
    }
}
