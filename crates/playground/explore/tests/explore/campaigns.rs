//! Checks that each protocol upholds every invariant with all its rules on, and that the runs reach the
//! situations they should.
//!
//! The campaigns are short by default and long under `npm run verify:full`, which sets `CAMPAIGN=full`. To
//! see their progress and reports, run `cargo test --release -p explore --test explore campaigns --
//! --nocapture`.

use explore::{CoverageGoal, SearchSpec, Tally, campaign, search};
use paxos::Paxos;
use paxos::multi::MultiPaxos;
use protocol::{Protocol, RuleInfo, RuleKind, RuleSet};
use protocols::AnyNode;
use raft::Raft;
use sim::Config;
use std::io::Write as _;
use zab::Zab;

/// The number of runs in a short campaign, in a long one, and between progress reports.
const FEW: u32 = 400;
const MANY: u32 = 200_000;
const PART: u32 = 10_000;

/// The minimum number of events in a run.
const EVENTS: u32 = 300;

const SEED: u64 = 8;

fn is_full() -> bool {
    std::env::var("CAMPAIGN").is_ok_and(|campaign| campaign == "full")
}

/// Prints a line of the report. For a long campaign, this bypasses output capture so that it appears even if
/// the test passes.
fn print_line(line: &str) {
    if is_full() {
        // Keep going even if the progress can't be printed.
        let _ = writeln!(std::io::stdout(), "{line}");
    } else {
        println!("{line}");
    }
}

/// Runs a campaign with every rule on and reports its coverage.
fn run_campaign<P: Protocol>() -> Tally {
    let name = P::SPEC.name;
    let runs = if is_full() { MANY } else { FEW };
    let mut tally = Tally::default();
    while tally.runs < runs && tally.broken.is_none() {
        tally.add(campaign::<AnyNode>(P::SPEC, SEED, tally.runs, runs.min(tally.runs + PART), EVENTS));
        print_line(&format!("{name}: {} of {runs} runs, {} events", tally.runs, tally.events));
    }
    for (rule, [held, refused]) in P::SPEC.rules.iter().zip(&tally.rules) {
        print_line(&format!("  {:34} held {held:11} refused {refused:11}", rule.key));
    }
    for ((_, name), count) in CoverageGoal::ALL.iter().zip(tally.sometimes) {
        print_line(&format!("  sometimes: {name:36} in {count} runs"));
    }
    assert!(tally.broken.is_none(), "{:?}", tally.broken);
    assert!(tally.events >= u64::from(EVENTS) * u64::from(runs));
    tally
}

/// Rules that a short campaign may miss, because they need a crash during a disk write in a manual run that
/// has a leader.
const RARE: [&str; 1] = ["drop-torn-transactions"];

/// These rules need options that campaigns never draw. Raft's own tests cover `election-timer runs-on`, and
/// flexible quorums have their own searches below.
const UNDRAWN: [&str; 2] = ["look-back-before-standing", "whole-promise-quorum"];

/// Returns the rules that should have applied at some point but never did.
fn unused_rules<P: Protocol>(tally: &Tally) -> Vec<&'static str> {
    let rules = P::SPEC.rules.iter().zip(&tally.rules);
    let never = rules
        .filter(|(rule, firings)| **firings == [0, 0] && !rule.is_extra() && !UNDRAWN.contains(&rule.key));
    let keys = never.map(|(rule, _)| rule.key);
    keys.filter(|key| is_full() || !RARE.contains(key)).collect()
}

/// Returns the situations that a campaign never reached.
fn missed(tally: &Tally) -> Vec<CoverageGoal> {
    let all = CoverageGoal::ALL.iter().zip(tally.sometimes);
    all.filter(|(_, count)| *count == 0).map(|((what, _), _)| *what).collect()
}

#[test]
fn correct_raft_upholds_every_invariant_and_exercises_every_rule() {
    let tally = run_campaign::<Raft>();
    assert_eq!(unused_rules::<Raft>(&tally), [""; 0]);
    assert_eq!(missed(&tally), []);
}

#[test]
fn correct_paxos_upholds_every_invariant_and_exercises_every_rule() {
    let tally = run_campaign::<Paxos>();
    assert_eq!(unused_rules::<Paxos>(&tally), [""; 0]);
}

/// Slots are never truncated, and each ballot belongs to one server, so votes can't be split.
#[test]
fn correct_multi_paxos_upholds_every_invariant_and_exercises_every_rule() {
    let tally = run_campaign::<MultiPaxos>();
    assert_eq!(unused_rules::<MultiPaxos>(&tally), [""; 0]);
    assert_eq!(missed(&tally), [CoverageGoal::Truncated, CoverageGoal::SplitVote]);
}

/// Ordered channels never duplicate messages, and an election vote isn't yet a commitment to follow.
#[test]
fn correct_zab_upholds_every_invariant_and_exercises_every_rule() {
    let tally = run_campaign::<Zab>();
    assert_eq!(unused_rules::<Zab>(&tally), [""; 0]);
    assert_eq!(missed(&tally), [CoverageGoal::SplitVote, CoverageGoal::Doubled]);
}

/// Searches a cluster of four servers with these quorum sizes, and returns whether an invariant was violated.
fn is_unsafe<P: Protocol>(sizes: [i64; 2]) -> bool {
    let mut config = Config { servers: 4, ..Config::of(P::SPEC) };
    for (key, size) in P::SPEC.quorum_options.into_iter().flatten().zip(sizes) {
        config.options[P::SPEC.option_named(key).expect("an option of the protocol")] = size;
    }
    let runs = 0..if is_full() { PART } else { FEW / 4 };
    let spec = SearchSpec { off: RuleSet::default(), config: Some(config), seed: SEED, runs, promise: None };
    search::<AnyNode>(P::SPEC, &spec, 1, &mut |_| {}).1.is_some()
}

#[test]
fn flexible_quorums_only_have_a_counterexample_if_they_need_not_overlap() {
    for sizes in [[4, 1], [3, 2], [2, 3], [1, 4], [2, 2]] {
        let expected = sizes[0] + sizes[1] <= 4;
        assert_eq!([is_unsafe::<Paxos>(sizes), is_unsafe::<MultiPaxos>(sizes)], [expected; 2], "{sizes:?}");
    }
}

/// Checks that disabling any safety rule leads to a counterexample within the run limit, for each seed.
fn assert_every_safety_rule_is_needed<P: Protocol>() {
    let is_safety = |rule: &&RuleInfo| rule.kind == RuleKind::Safety;
    for rule in P::SPEC.rules.iter().filter(is_safety) {
        let off = P::SPEC.rule_named(rule.key).expect("a rule of the protocol");
        for seed in 1..=3 {
            let spec = SearchSpec {
                off: RuleSet::default().with(off),
                config: None,
                seed,
                runs: 0..200_000,
                promise: None,
            };
            let (progress, found) = search::<AnyNode>(P::SPEC, &spec, 1, &mut |_| {});
            let key = rule.key;
            let found =
                found.unwrap_or_else(|| panic!("{key}, seed {seed}: nothing in {} runs", progress.runs));
            let invariant = found.schedule.violation.promise;
            print_line(&format!(
                "{key}, seed {seed}: run {}, {} moves, {invariant}",
                found.run,
                found.schedule.steps.len()
            ));
            assert!(found.aimed, "{key}, seed {seed}: {invariant}");
        }
    }
}

#[test]
#[ignore = "a minute: npm run verify:full"]
fn disabling_any_raft_safety_rule_gives_a_counterexample() {
    assert_every_safety_rule_is_needed::<Raft>();
}

#[test]
#[ignore = "a minute: npm run verify:full"]
fn disabling_any_paxos_safety_rule_gives_a_counterexample() {
    assert_every_safety_rule_is_needed::<Paxos>();
}

#[test]
#[ignore = "a minute: npm run verify:full"]
fn disabling_any_multi_paxos_safety_rule_gives_a_counterexample() {
    assert_every_safety_rule_is_needed::<MultiPaxos>();
}

#[test]
#[ignore = "a minute: npm run verify:full"]
fn disabling_any_zab_safety_rule_gives_a_counterexample() {
    assert_every_safety_rule_is_needed::<Zab>();
}
