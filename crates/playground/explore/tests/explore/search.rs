//! Checks that the explorer finds violations, shrinks them and reproduces them.

use check::Severity;
use explore::{Counterexample, Phase, Progress, SearchSpec, Step, search};
use paxos::Paxos;
use paxos::multi::MultiPaxos;
use protocol::{Fact, Firing, NodeId, Observer, OptionKind, Protocol, RuleSet};
use protocols::AnyNode;
use raft::Raft;
use sim::{Config, Sim, Watch};
use zab::Zab;

fn spec<P: Protocol>(rule: &str, seed: u64, runs: u32) -> SearchSpec {
    let rule = P::SPEC.rule_named(rule).expect("a rule of the protocol");
    SearchSpec { off: RuleSet::default().with(rule), config: None, seed, runs: 0..runs, promise: None }
}

fn find<P: Protocol>(rule: &str, seed: u64, runs: u32, threads: usize) -> (Progress, Option<Counterexample>) {
    search::<AnyNode>(P::SPEC, &spec::<P>(rule, seed, runs), threads, &mut |_| {})
}

/// Checks a list of rules, each with a limit on the runs needed to find a counterexample and a limit on its
/// length.
fn assert_found_quickly<P: Protocol>(rules: &[(&str, u32, usize)]) {
    for (key, runs, moves) in rules {
        for seed in 1..=3 {
            let length = length_of::<P>(key, seed, *runs);
            assert!(length <= *moves, "{key}, seed {seed}: {length} moves");
        }
    }
}

/// Returns the number of steps in the counterexample for a rule.
fn length_of<P: Protocol>(key: &str, seed: u64, runs: u32) -> usize {
    let rule = P::SPEC.rule_named(key).expect("a rule of the protocol");
    let (progress, found) = find::<P>(key, seed, runs, 1);
    let found = found.unwrap_or_else(|| panic!("{key}, seed {seed}: nothing in {} runs", progress.runs));
    let invariant = found.schedule.violation.promise;
    let own = P::SPEC.rule(rule).promise;
    // If clients couldn't notice a violation of the rule's own invariant, the search shows a visible
    // consequence instead.
    let is_inner = |key: &str| Severity::of(P::SPEC, key).is_some_and(Severity::is_inner);
    assert!(
        if is_inner(own) { !is_inner(invariant) } else { invariant == own },
        "{key}, seed {seed}: {invariant}"
    );
    let length = found.schedule.steps.len();
    println!("{key}, seed {seed}: run {}, {length} moves, {invariant}", found.run);
    assert!(length <= found.before, "{key}, seed {seed}: {length} moves of {}", found.before);
    length
}

#[test]
fn raft_counterexamples_are_quick_and_short() {
    assert_found_quickly::<Raft>(&[
        ("term-survives-crash", 300, 16),
        ("one-vote-per-term", 300, 10),
        ("up-to-date-log", 300, 12),
        ("more-than-half", 300, 10),
        ("keep-higher-commit", 300, 16),
        ("count-after-confirmation", 300, 12),
        ("disk-before-send", 300, 10),
    ]);
}

#[test]
fn paxos_counterexamples_are_quick_and_short() {
    assert_found_quickly::<Paxos>(&[
        ("adopt-reported-value", 300, 14),
        ("promises-before-accept", 300, 10),
        ("majority", 300, 16),
        ("ballots-are-owned", 300, 12),
        ("promise-higher-only", 300, 16),
    ]);
}

#[test]
#[ignore = "slow"]
fn multi_paxos_counterexamples_are_quick_and_short() {
    assert_found_quickly::<MultiPaxos>(&[
        ("one-value-a-slot", 300, 12),
        ("promise-higher-only", 300, 16),
        ("write-before-answer", 600, 22),
        ("promise-survives-crash", 300, 40),
        ("execute-in-slot-order", 300, 12),
    ]);
}

#[test]
#[ignore = "slow"]
fn zab_counterexamples_are_quick_and_short() {
    assert_found_quickly::<Zab>(&[
        ("report-what-is-logged", 600, 16),
        ("leader-knows-most", 600, 16),
        ("log-before-ack", 300, 16),
        ("deliver-in-order", 600, 12),
    ]);
}

#[test]
fn threads_and_slice_sizes_do_not_affect_the_result() {
    let alone = find::<Raft>("refuse-stale-leaders", 5, 2_000, 1);
    let parallel = find::<Raft>("refuse-stale-leaders", 5, 2_000, 2);
    assert_eq!(format!("{alone:?}"), format!("{parallel:?}"));
    let mut slices =
        explore::Search::<AnyNode>::new(Raft::SPEC, &spec::<Raft>("refuse-stale-leaders", 5, 2_000));
    while slices.advance(17) {}
    assert_eq!(format!("{:?}", slices.found()), format!("{:?}", alone.1.as_ref()));
}

#[test]
fn another_seed_tries_other_runs() {
    let (first, second) =
        (find::<Raft>("keep-what-matches", 1, 2_000, 1), find::<Raft>("keep-what-matches", 2, 2_000, 1));
    assert_ne!(first.0.tried, second.0.tried);
}

/// Performs one step of a schedule. Returns false if it isn't possible.
fn play<P: Protocol, W: Watch<P>>(sim: &mut Sim<P>, step: &Step, watch: &mut W) -> bool {
    let span = match step {
        Step::Act(action) => return sim.act(action, watch).is_ok(),
        Step::Run(span) => *span,
    };
    let end = sim.now() + span;
    while sim.step_until(end, watch) {}
    sim.advance(end);
    true
}

#[test]
fn a_shrunk_run_violates_its_invariant_on_the_last_move() {
    for seed in 1..=3 {
        let (_, found) = find::<Raft>("count-what-was-sent", seed, 3_000, 1);
        let schedule = found.expect("it is found").schedule;
        let broken = |steps: &[Step]| {
            let mut sim = Sim::<Raft>::new(schedule.config.clone());
            let mut checker = check::Checker::new(Raft::SPEC, schedule.config.servers);
            sim.step(&mut checker);
            for step in steps {
                assert!(play(&mut sim, step, &mut checker), "{step:?}");
            }
            !checker.holds(schedule.violation.promise)
        };
        let (last, before) = schedule.steps.split_last().expect("it has steps");
        assert!(broken(&schedule.steps), "seed {seed}");
        assert!(!broken(before), "seed {seed}: {last:?} is needed");
        assert!(schedule.fork.is_some(), "seed {seed}: the rule would have applied");
    }
}

#[test]
fn no_move_of_a_shrunk_run_can_be_left_out() {
    let (_, found) = find::<Raft>("up-to-date-log", 4, 1_000, 1);
    let schedule = found.expect("it is found").schedule;
    for gone in 0..schedule.steps.len() {
        let mut sim = Sim::<Raft>::new(schedule.config.clone());
        let mut checker = check::Checker::new(Raft::SPEC, schedule.config.servers);
        sim.step(&mut checker);
        for (_, step) in schedule.steps.iter().enumerate().filter(|(position, _)| *position != gone) {
            // Steps that depended on the removed one are no longer possible.
            play(&mut sim, step, &mut checker);
        }
        assert!(checker.holds(schedule.violation.promise), "step {gone} is not needed");
    }
}

/// Records which servers become leader.
#[derive(Default)]
struct Leaders(Vec<NodeId>);

impl Observer for Leaders {
    const RULES: bool = false;
    const FACTS: bool = true;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, node: NodeId, fact: Fact) {
        if let Fact::Led { .. } = fact {
            self.0.push(node);
        }
    }
}

impl Watch<Raft> for Leaders {}

#[test]
fn the_first_leader_of_a_shrunk_run_is_n1() {
    for seed in 1..=3 {
        let (_, found) = find::<Raft>("up-to-date-log", seed, 1_000, 1);
        let schedule = found.expect("it is found").schedule;
        let mut sim = Sim::<Raft>::new(schedule.config.clone());
        let mut leaders = Leaders::default();
        sim.step(&mut leaders);
        for step in &schedule.steps {
            assert!(play(&mut sim, step, &mut leaders), "{step:?}");
        }
        assert_eq!(leaders.0.first(), Some(&NodeId(1)), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn only_local_reads_can_be_stale() {
    let reads = Raft::SPEC.option_named("reads").expect("an option of Raft");
    for (mode, is_old) in [("log", false), ("read-index", false), ("lease", false), ("local", true)] {
        let OptionKind::Choice(modes) = Raft::SPEC.options[reads].kind else { panic!("not a choice") };
        let position = modes.iter().position(|name| *name == mode).expect("a way to read");
        let mut config = Config::of(Raft::SPEC);
        config.options[reads] = i64::try_from(position).expect("a small number");
        let off = RuleSet::default();
        let invariant = Some("no-stale-reads");
        let spec = SearchSpec { off, config: Some(config), seed: 1, runs: 0..3_000, promise: invariant };
        let (progress, found) = search::<AnyNode>(Raft::SPEC, &spec, 1, &mut |_| {});
        assert_eq!(found.is_some(), is_old, "{mode}: {progress:?}, {found:?}");
    }
}

#[test]
fn nothing_is_found_with_every_rule_on() {
    let spec = SearchSpec { off: RuleSet::default(), config: None, seed: 9, runs: 0..150, promise: None };
    let (progress, found) = search::<AnyNode>(Raft::SPEC, &spec, 1, &mut |_| {});
    assert!(found.is_none());
    assert_eq!((progress.phase, progress.runs, progress.tried.overridden), (Phase::Nothing, 150, 0));
}
