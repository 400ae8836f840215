//! Compares this project's simulated Raft with TiKV's `raft` crate, and its exhaustive search with
//! stateright. `tests/benches/README.md` describes the method and the remaining differences.

mod cluster;
mod model;
mod steps;

use cpu_time::ProcessTime;
use exhaustive::{Bounds, Copies, ExhaustiveSearch, Verdict};
use explore::SearchSpec;
use load::table::{Bar, Table};
use protocol::RuleSet;
use raft::Raft;
use std::hint::black_box;

/// The simulated time in each run of our Raft.
const SECONDS: u32 = 50;

fn main() {
    compare_with_tikv();
    compare_with_stateright();
}

fn compare_with_tikv() {
    let commands = load::cluster::committed::<Raft>(SECONDS);
    let [ours, theirs] =
        median_seconds(201, [&|| load::cluster::unwatched::<Raft>(SECONDS), &|| cluster::run(commands)]);

    let mut table = Table::default();
    table.row("commands committed in each run", commands.into(), "", Bar::None);
    table.row("TiKV's raft 0.7, commands per CPU second", f64::from(commands) / theirs, "", Bar::None);
    table.row("this Raft, unchecked, commands per CPU second", f64::from(commands) / ours, "", Bar::None);
    table.row("our speed relative to TiKV's", theirs / ours * 100.0, "%", Bar::None);
    table.print("Comparison with TiKV's raft");
}

fn compare_with_stateright() {
    // These are the bounds of `consensus explore raft --exhaustive --once --no-symmetry --depth 9 --ticks 9`.
    // Nine moves can't exceed nine ticks, so the model doesn't have to count them.
    let bounds =
        Bounds { copies: Copies::One, ticks: Some(9), symmetry: false, depth: Some(9), ..Bounds::default() };

    let their_states = model::search(bounds);
    let without_checker = search(Bounds { checker_states: false, ..bounds });
    assert_eq!(their_states, without_checker, "both searches have the same servers and messages");

    let [ours, theirs] = median_seconds(9, [&|| search(bounds), &|| model::search(bounds)]);

    let mut table = Table::default();
    table.row("stateright 0.31, states", their_states as f64, "", Bar::None);
    table.row("  CPU time", theirs * 1e3, "ms", Bar::None);
    table.row("this search, states including the checker's", search(bounds) as f64, "", Bar::None);
    table.row("  CPU time", ours * 1e3, "ms", Bar::None);
    // Comparing states per second would reward our search for distinguishing more states.
    table.row("our speed relative to stateright's", theirs / ours * 100.0, "%", Bar::None);
    table.print("Comparison with stateright");
}

/// Runs our search on three servers, and returns the number of distinct states.
fn search(bounds: Bounds) -> u64 {
    let spec = SearchSpec { off: RuleSet::default(), config: None, seed: 1, runs: 0..1, promise: None };
    let mut search = ExhaustiveSearch::<Raft>::new(&spec, &bounds).expect("Raft has no channels");
    while search.advance(1 << 20) {}

    let extent = search.extent();
    assert_eq!(extent.verdict, Verdict::DepthReached);
    extent.states
}

/// Returns each task's median CPU time in seconds. The tasks alternate, so that background load affects them
/// equally.
fn median_seconds<T>(rounds: usize, tasks: [&dyn Fn() -> T; 2]) -> [f64; 2] {
    let mut times = [Vec::new(), Vec::new()];
    for _ in 0..rounds {
        for (task, times) in tasks.iter().zip(&mut times) {
            let start = ProcessTime::now();
            black_box(task());
            times.push(start.elapsed());
        }
    }

    times.map(|mut times| {
        times.sort();
        times[rounds / 2].as_secs_f64()
    })
}
