//! `consensus explore --exhaustive`: a bounded model check that tries every possible schedule.

use crate::output::{print, print_json, print_stderr};
use crate::progress::Progress;
use crate::{INCONCLUSIVE, code};
use clap::builder::RangedI64ValueParser;
use clap::value_parser;
use exhaustive::{Bounds, Copies, ExhaustView, exhaust as search};
use playground::SearchRequest;
use protocols::EXHAUSTIBLE;
use std::ops::RangeInclusive;
use std::process::ExitCode;

/// The bounds of an exhaustive search.
#[derive(clap::Args)]
#[command(next_help_heading = "Exhaustive search")]
#[group(requires = "exhaustive", conflicts_with_all = ["runs", "seed", "threads", "shard", "merge"])]
pub(crate) struct ExhaustiveArguments {
    /// Try every schedule within these bounds, including message delays, losses and duplicates
    #[arg(long)]
    pub(crate) exhaustive: bool,
    /// Number of servers [default: 3]
    #[arg(long, value_name = "N", value_parser = count(1..=12))]
    servers: Option<u8>,
    /// Number of servers that start as members [default: all]
    #[arg(long, value_name = "N", value_parser = count(1..=12))]
    members: Option<u8>,
    /// Maximum term
    #[arg(long, value_name = "N", default_value_t = 2, value_parser = count(1..=250))]
    terms: u8,
    /// Maximum number of client commands
    #[arg(long, value_name = "N", default_value_t = defaults().commands, value_parser = count(0..=12))]
    commands: u8,
    /// Maximum number of crashes
    #[arg(long, value_name = "N", default_value_t = defaults().crashes, value_parser = count(0..=250))]
    crashes: u8,
    /// Maximum number of leadership transfers
    #[arg(long, value_name = "N", default_value_t = defaults().transfers, value_parser = count(0..=7))]
    transfers: u8,
    /// Maximum number of snapshots
    #[arg(long, value_name = "N", default_value_t = defaults().snapshots, value_parser = count(0..=7))]
    snapshots: u8,
    /// Maximum number of membership changes
    #[arg(long, value_name = "N", default_value_t = defaults().changes, value_parser = count(0..=3))]
    changes: u8,
    /// Maximum number of moves in a schedule [default: no limit]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..=1_000_000))]
    depth: Option<u32>,
    /// Deliver each message at most once
    #[arg(long)]
    once: bool,
    /// Maximum number of timeouts that don't increase the term (unlimited without --once)
    #[arg(long, value_name = "N", requires = "once", default_value_t = 0, value_parser = count(0..=250))]
    ticks: u8,
    /// Memory limit in GB
    #[arg(long, value_name = "GB", default_value_t = 8, value_parser = value_parser!(u64).range(1..=4_096))]
    memory: u64,
    /// Turn off symmetry reduction, which merges schedules that differ only in server names
    #[arg(long)]
    no_symmetry: bool,
}

fn count(range: RangeInclusive<i64>) -> RangedI64ValueParser<u8> {
    value_parser!(u8).range(range)
}

fn defaults() -> Bounds {
    Bounds::default()
}

impl ExhaustiveArguments {
    fn bounds(&self) -> Bounds {
        Bounds {
            terms: self.terms.into(),
            commands: self.commands,
            crashes: self.crashes,
            transfers: self.transfers,
            snapshots: self.snapshots,
            changes: self.changes,
            ticks: self.once.then_some(self.ticks),
            copies: if self.once { Copies::One } else { Copies::Many },
            depth: self.depth,
            symmetry: !self.no_symmetry,
            bytes: self.memory << 30,
            ..defaults()
        }
    }
}

/// Runs the search and prints any counterexample as a scenario. Returns the exit code.
///
/// # Errors
/// Fails if the protocol needs a feature that the exhaustive search doesn't model.
pub(crate) fn exhaust(
    arguments: &ExhaustiveArguments,
    mut request: SearchRequest,
    invariant: Option<&String>,
    json: bool,
) -> Result<ExitCode, String> {
    if let Some(servers) = arguments.servers {
        request = request.with_servers(servers);
        let config = request.search().config.as_ref();
        if let Some((_, message)) = config.and_then(|config| config.oversized_quorum(request.spec())) {
            return Err(message);
        }
    }
    if let Some(members) = arguments.members {
        request = request.with_members(members);
    }

    let progress = Progress::of_search(json);
    let view = search(EXHAUSTIBLE, &request, &arguments.bounds(), &mut |view| {
        let ExhaustView { states, waiting, depth, bytes, .. } = view;
        progress.update(format!("{states} states, {waiting} queued, depth {depth}, {} MB", bytes >> 20));
        if json {
            print_json(serde_json::to_string(view));
        }
    })?;
    drop(progress);

    let is_incomplete = view.stand == "full";
    match &view.found {
        _ if json => print_json(serde_json::to_string(&view)),
        None if is_incomplete => print_stderr(&format!(
            "incomplete: the search reached its memory limit of {} GB with {} states still to check; raise --memory \
             or lower the bounds\nsearched: {}",
            arguments.memory, view.waiting, view.tried
        )),
        None => {
            let held =
                invariant.map_or("no violations found".to_owned(), |invariant| format!("{invariant} held"));
            print_stderr(&format!("{held}: {}", view.tried));
        }
        Some(found) => {
            print(found.text.trim_end());
            print_stderr(&format!(
                "{}: {}\nfound at depth {} after {} states; shrunk from {} moves to {}",
                found.promise, found.words, view.depth, view.states, found.before, found.after
            ));
        }
    }

    Ok(if is_incomplete { ExitCode::from(INCONCLUSIVE) } else { code(view.found.is_none()) })
}
