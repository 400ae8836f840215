//! Measures how long it takes to analyse a generated etcd log of 390,000 lines.
//!
//! Run it with `cargo bench -p logs`. Give a directory as an argument to write the logs there instead, for
//! profiling the command line.

#![expect(clippy::disallowed_types, reason = "a benchmark measures wall-clock time")]

use logs::{File, Observed};
use std::time::{Duration, Instant};

const LINES: usize = 390_000;
const RUNS: usize = 5;
const SERVERS: [&str; 3] = ["8211f1d0f64f3269", "91bc3c398fb3c146", "fd422379fda50e48"];

/// Returns the level and message of a line, given its number.
type Workload = fn(usize) -> (&'static str, String);

fn main() {
    let directory = std::env::args().skip(1).find(|argument| !argument.starts_with('-'));
    for (name, workload) in [("elections", elections as Workload), ("routine", routine)] {
        let text = generate(workload);
        if let Some(directory) = &directory {
            std::fs::write(format!("{directory}/{name}.log"), text).expect("the directory is writable");
            continue;
        }
        let mut times: Vec<Duration> = (0..RUNS).map(|_| analyse(&text)).collect();
        times.sort();
        println!(
            "{name}: {LINES} lines, {} MB, median {} ms",
            text.len() / 1_000_000,
            times[RUNS / 2].as_millis()
        );
    }
}

fn analyse(text: &str) -> Duration {
    let start = Instant::now();
    let observed = Observed::read(&[File { name: "etcd.log", text }], None).expect("the log is recognised");
    std::hint::black_box(observed.report());
    assert!(observed.leader().is_some() && observed.verdict.violations.is_empty());
    start.elapsed()
}

/// Formats the lines as etcd's JSON, 100 ms apart.
fn generate(workload: Workload) -> String {
    let line = |number: usize| {
        let (level, message) = workload(number);
        let seconds = number / 10;
        let time =
            format!("{:02}:{:02}:{:02}.{}00", seconds / 3600, seconds / 60 % 60, seconds % 60, number % 10);
        format!(
            r#"{{"level":"{level}","ts":"2026-03-01T{time}Z","caller":"etcdserver/server.go:1","msg":"{message}"}}"#
        ) + "\n"
    };
    (0..LINES).map(line).collect()
}

/// The worst case: every line is part of an election, so every line is retained.
fn elections(number: usize) -> (&'static str, String) {
    let term = number / 6 + 2;
    let leader = SERVERS[term % 3];
    let voter = SERVERS[(term + 1) % 3];
    let log = format!("logterm: {}, index: {term}", term - 1);
    let message = match number % 6 {
        0 => format!("{leader} became candidate at term {term}"),
        1 => format!("{voter} became follower at term {term}"),
        2 => format!("{voter} [{log}, vote: 0] cast MsgVote for {leader} [{log}] at term {term}"),
        3 => format!("{leader} received MsgVoteResp from {voter} at term {term}"),
        4 => format!("{leader} became leader at term {term}"),
        _ => format!("raft.node: {voter} elected leader {leader} at term {term}"),
    };
    ("info", message)
}

/// The typical case: a few elections among routine lines and warnings.
fn routine(number: usize) -> (&'static str, String) {
    match number % 6000 {
        step @ 0..6 => elections(number / 6000 * 6 + step),
        step if step % 4 == 0 => {
            ("warn", format!("apply request took too long, took {} ms", 100 + step % 400))
        }
        _ => ("info", format!("finished scheduled compaction at revision {number}")),
    }
}
