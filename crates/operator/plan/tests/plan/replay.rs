//! Determinism: the same plan gives the same results, and its slowest crash replays as a scenario.

use crate::{chosen, read, study};
use protocols::PROTOCOLS;

/// Parses `693.604ms` or `2s`, as a scenario writes times.
fn micros(time: &str) -> u64 {
    let (number, unit) =
        time.strip_suffix("ms").map_or((time.trim_end_matches('s'), 1_000_000), |ms| (ms, 1_000));
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    format!("{whole}{fraction:0<6}").parse::<u64>().expect("it's a time") * unit / 1_000_000
}

#[test]
fn the_slowest_crash_replays_as_it_was_simulated() {
    for plan in [
        "etcd/virginia=2,washington=2,ireland=1",
        "consul/paris=3/multiplier=1",
        "nomad/paris=3",
        "raft/virginia=3/leads=virginia",
        "redpanda/us-east-1=2,us-east-2=1",
        "kafka",
        "openraft",
    ] {
        // The p95 of 20 crashes is the slowest one.
        let study = study(plan, 20);
        let text = study.worst().expect("a crash was simulated");
        let mut opened = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert!(opened.run.ahead_to_script_end() > 0);
        let failures = opened.run.failures();
        assert!(failures.is_empty(), "{plan}: {failures:?}\n{text}");
        let crash =
            text.lines().find_map(|line| line.strip_prefix("open at ")).expect("it opens at the crash");
        let acknowledged = opened.run.operations()[0].ended_at.expect("the write is acknowledged");
        assert_eq!(acknowledged.0 - micros(crash), chosen(&study.answer()).bar[1], "{plan}\n{text}");
    }
}

#[test]
fn no_replay_is_offered_if_a_scenario_cannot_hold_the_timers() {
    let study = study("etcd/timeout=50s", 1);
    assert!(!study.answer().has_worst && study.worst().is_none());
}

#[test]
fn results_do_not_depend_on_how_the_work_is_divided() {
    let plan = "etcd/virginia=2,washington=2,ireland=1";
    let mut stepwise = study(plan, 0);
    for _ in 0..300 {
        stepwise.work(1);
    }
    assert_eq!(format!("{:?}", study(plan, 300).answer()), format!("{:?}", stepwise.answer()));
}

#[test]
fn results_are_reused_only_if_just_the_value_changes() {
    let mut study = study("etcd", 50);
    study.set_plan(read("etcd/timeout=2s"));
    assert!(study.answer().rows.iter().any(|row| row.trials[0] == 50));
    study.set_plan(read("etcd/5"));
    assert!(study.answer().rows.iter().all(|row| row.trials[0] == 0));
}
