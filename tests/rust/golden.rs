//! Golden runs. Each scenario in `tests/data/behaviours` demonstrates the claim made by its file name.
//!
//! A scenario's expectations check the claim, and its trace is recorded too. The full trace is stored in
//! `tests/data/expected/traces` if it contains a kind of line that no other trace has. Otherwise only a fingerprint and
//! a checksum are stored. Regenerate the recordings with `UPDATE_GOLDEN=1 cargo test --test rust golden`, and review the
//! diff before committing. To record a scenario's full trace, first create an empty trace file for it.

use protocols::PROTOCOLS;
use scenario::{Line, Scenario, parse};
use sim::{Action, Change, Disk};
use std::collections::BTreeSet;
use std::path::PathBuf;
use test_files::list_files;
use tests::{Case, assert_matches_golden, cases, difference, record, root, summary, unexpected_results};

const FOLDER: &str = "tests/data/behaviours";
const TRACES: &str = "tests/data/expected/traces";

fn scenarios() -> Vec<(Case, Scenario)> {
    let read = |case: Case| {
        let scenario = parse(&case.text, &PROTOCOLS).unwrap_or_else(|error| panic!("{}: {error}", case.name));
        (case, scenario)
    };
    cases(FOLDER).into_iter().map(read).collect()
}

fn trace_path(case: &Case) -> PathBuf {
    root().join(case.file().replace(FOLDER, TRACES)).with_extension("trace")
}

/// Splits the golden runs into those with and without a full recorded trace.
fn with_traces() -> (Vec<Case>, Vec<Case>) {
    cases(FOLDER).into_iter().partition(|case| trace_path(case).exists())
}

#[test]
fn every_scenario_meets_its_expectations() {
    let mut findings = Vec::new();
    for case in cases(FOLDER) {
        let surprises = unexpected_results(case.open().run.as_mut());
        findings.extend(surprises.into_iter().map(|surprise| format!("{}: {surprise}", case.name)));
    }
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}

#[test]
fn runs_match_their_recorded_traces() {
    let rewrite = std::env::var_os("UPDATE_GOLDEN").is_some();
    let mut findings = Vec::new();
    for case in with_traces().0 {
        let file = trace_path(&case);
        let found = record(case.open().run.as_mut());
        let wanted = std::fs::read_to_string(&file).unwrap_or_default();
        let Some(difference) = difference(&wanted, &found) else { continue };
        if rewrite {
            std::fs::write(&file, found).unwrap_or_else(|error| panic!("{file:?}: {error}"));
        } else {
            findings.push(format!("{}, {difference}", case.name));
        }
    }
    let advice = "if the new trace is correct, record it with: UPDATE_GOLDEN=1 cargo test --test rust golden";
    assert!(findings.is_empty(), "\n{}\n{advice}", findings.join("\n"));
}

/// These runs don't need a full trace, because a checksum is enough to detect a change.
#[test]
fn all_other_scenarios_match_their_recorded_fingerprints() {
    let mut found = String::new();
    let others =
        ["tests/data/counterexamples", "www/lessons", "www/content/starts"].into_iter().flat_map(cases);
    for case in with_traces().1.into_iter().chain(others) {
        let summary = summary(case.open().run.as_mut());
        found += &format!("{summary} {}\n", case.file());
    }
    assert_matches_golden("tests/data/expected/fingerprints.txt", &found, "golden");
}

#[test]
fn every_trace_belongs_to_a_scenario() {
    let used: Vec<PathBuf> = cases(FOLDER).iter().map(trace_path).collect();
    let mut unused = list_files(root().join(TRACES), "trace");
    unused.retain(|path| !used.contains(path));
    assert!(unused.is_empty(), "remove {unused:?} or restore the missing scenarios");
}

#[test]
#[ignore = "slow"]
fn a_link_plays_the_same_run() {
    for case in cases(FOLDER) {
        let mut here = case.open();
        let link = here.run.link(false).unwrap_or_else(|error| panic!("{}: {error}", case.name));
        let mut there = PROTOCOLS.open_link(&link).unwrap_or_else(|error| panic!("{}: {error}", case.name));
        assert_eq!(there.differs, None, "{}", case.name);
        assert_eq!(there.run.text(), here.run.text(), "{}", case.name);
        let difference = difference(&record(here.run.as_mut()), &record(there.run.as_mut()));
        assert!(difference.is_none(), "{}, {}", case.name, difference.unwrap_or_default());
    }
}

/// Returns an action's keyword, qualified where the keyword alone is ambiguous.
fn kind(action: &Action) -> &'static str {
    match action {
        Action::Submit { .. } => "submit",
        Action::Retry(_) => "retry",
        Action::AutoRetry(_) => "switch auto-retry",
        Action::Crash(_) => "crash",
        Action::Restart(_) => "restart",
        Action::Pause(_) => "pause",
        Action::PauseFor(..) => "pause for",
        Action::Resume(_) => "resume",
        Action::Sync(_) => "sync",
        Action::Disk { .. } => "disk",
        Action::Damage { .. } => "damage",
        Action::Wipe(_) => "wipe",
        Action::Clock { .. } | Action::SetClock { .. } => "clock",
        Action::Cut { .. } => "cut",
        Action::Restore { .. } => "restore",
        Action::Partition(_) => "partition",
        Action::Heal => "heal",
        Action::Network { .. } => "network",
        Action::Fire { .. } => "fire",
        Action::HoldMessages(_) => "hold messages",
        Action::HoldMessagesFor(..) => "hold messages for",
        Action::ReleaseMessages(_) => "release messages",
        Action::HoldTimers(_) => "hold timers",
        Action::ReleaseTimers(_) => "release timers",
        Action::Deliver(_) => "deliver",
        Action::Drop(_) => "drop",
        Action::Duplicate(_) => "duplicate",
        Action::Delay(..) => "delay",
        Action::Transfer { .. } => "transfer",
        Action::Snapshot(_) => "snapshot",
        Action::Change { change: Change::Add(_), .. } => "add",
        Action::Change { change: Change::Learn(_), .. } => "add as learner",
        Action::Change { change: Change::Remove(_), .. } => "remove",
        Action::Change { change: Change::To(_), .. } => "reconfigure",
    }
}

const KINDS: [&str; 34] = [
    "submit",
    "retry",
    "switch auto-retry",
    "crash",
    "restart",
    "pause",
    "pause for",
    "resume",
    "sync",
    "disk",
    "damage",
    "wipe",
    "clock",
    "cut",
    "restore",
    "partition",
    "heal",
    "network",
    "fire",
    "hold messages",
    "hold messages for",
    "release messages",
    "hold timers",
    "release timers",
    "deliver",
    "drop",
    "duplicate",
    "delay",
    "transfer",
    "snapshot",
    "add",
    "add as learner",
    "remove",
    "reconfigure",
];

#[test]
fn the_golden_runs_cover_every_action() {
    let mut done = BTreeSet::new();
    for (_, scenario) in scenarios() {
        done.extend(scenario.lines.iter().filter_map(|line| match line {
            Line::Act { action, tolerant: false } => Some(kind(action)),
            _ => None,
        }));
    }
    let missing: Vec<_> = KINDS.into_iter().filter(|kind| !done.contains(kind)).collect();
    assert!(missing.is_empty(), "not covered by any golden run: {missing:?}");
}

#[test]
fn the_golden_runs_cover_every_disk_mode_and_network_fault() {
    let mut used = BTreeSet::new();
    for (_, scenario) in scenarios() {
        let config = &scenario.config;
        used.insert(match config.disk {
            Disk::Sync => "disk sync",
            Disk::Takes { .. } => "disk range",
            Disk::Explicit => "disk explicit",
            Disk::Torn => "disk torn",
        });
        let link = config.network;
        let faults = [
            (link.loss > 0, "loss"),
            (link.duplicate > 0, "duplicate"),
            (link.reorder > 0, "reorder"),
            (link.jitter.0 > 0, "jitter"),
            (!config.links.is_empty(), "link"),
        ];
        used.extend(faults.into_iter().filter_map(|(there, name)| there.then_some(name)));
    }
    let wanted = [
        "disk sync",
        "disk range",
        "disk explicit",
        "disk torn",
        "loss",
        "duplicate",
        "reorder",
        "jitter",
        "link",
    ];
    let missing: Vec<_> = wanted.into_iter().filter(|name| !used.contains(name)).collect();
    assert!(missing.is_empty(), "not covered by any golden run: {missing:?}");
}

#[test]
fn the_golden_runs_use_every_option_of_every_protocol() {
    let scenarios = scenarios();
    let mut missing = Vec::new();
    for spec in PROTOCOLS.specs() {
        for (place, option) in spec.options.iter().enumerate() {
            let of_it = scenarios.iter().filter(|(_, scenario)| scenario.protocol == spec.key);
            let values: BTreeSet<i64> = of_it.map(|(_, scenario)| scenario.config.options[place]).collect();
            let wanted = match &option.kind {
                protocol::OptionKind::Choice(names) => names.len(),
                _ => 2,
            };
            if values.len() < wanted {
                missing.push(format!("{} {}: {values:?}", spec.key, option.key));
            }
        }
    }
    assert!(missing.is_empty(), "option values not covered by any golden run: {missing:#?}");
}
