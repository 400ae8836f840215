//! Tests for the exhaustive search's state counts, counterexamples and limits.

use exhaustive::{Bounds, Copies, ExhaustiveSearch, Extent, Verdict};
use explore::{Counterexample, SearchSpec, Step, search};
use paxos::Paxos;
use protocol::{NodeId, NodeSet, Protocol, RuleSet};
use protocols::AnyNode;
use raft::Raft;
use zab::Zab;

fn spec<P: Protocol>(without: &[&str]) -> SearchSpec {
    let rules = without.iter().map(|key| P::SPEC.rule_named(key).expect("a rule of the protocol"));
    SearchSpec {
        off: rules.fold(RuleSet::default(), RuleSet::with),
        config: None,
        seed: 1,
        runs: 0..2_000,
        promise: None,
    }
}

fn sweep<P: Protocol>(without: &[&str], bounds: Bounds) -> (Extent, Option<Counterexample>) {
    let mut search =
        ExhaustiveSearch::<P, AnyNode>::new(&spec::<P>(without), &bounds).expect("the search is supported");
    while search.advance(50_000) {}
    (search.extent(), search.found().cloned())
}

/// Bounds for a single term with no commands or crashes, leaving only elections and the leader's own
/// messages.
fn elections() -> Bounds {
    Bounds { terms: 1, commands: 0, crashes: 0, ..Bounds::default() }
}

#[test]
fn a_small_state_space_has_a_stable_count() {
    let plain = Bounds { over_approximation: false, ..elections() };
    let (alike, _) = sweep::<Raft>(&[], plain);
    let (apart, _) = sweep::<Raft>(&[], Bounds { symmetry: false, ..plain });
    assert_eq!((alike.verdict, alike.states, alike.names), (Verdict::Complete, 523, 6));
    assert_eq!((apart.verdict, apart.states, apart.names), (Verdict::Complete, 3_083, 1));
    assert_eq!(alike.depth, apart.depth, "symmetry reduction doesn't change the depth");
}

#[test]
fn the_state_count_without_duplication_is_stable() {
    let once = Bounds { copies: Copies::One, ticks: Some(0), crashes: 1, depth: Some(9), ..elections() };
    let (alike, _) = sweep::<Raft>(&[], once);
    let (apart, _) = sweep::<Raft>(&[], Bounds { symmetry: false, ..once });
    assert_eq!((alike.verdict, apart.verdict), (Verdict::DepthReached, Verdict::DepthReached));
    assert_eq!((alike.states, apart.states), (504, 2_948));
}

#[test]
fn the_search_ends_without_duplication_despite_heartbeats() {
    let once = Bounds { copies: Copies::One, ticks: Some(0), ..elections() };
    let two = sim::Config { servers: 2, ..sim::Config::of(Raft::SPEC) };
    let raft = SearchSpec { config: Some(two), ..spec::<Raft>(&[]) };
    let mut search = ExhaustiveSearch::<Raft, AnyNode>::new(&raft, &once).expect("the search is supported");
    while search.advance(50_000) {}
    assert_eq!((search.extent().verdict, search.extent().states), (Verdict::Complete, 9));
}

#[test]
fn finished_writes_do_not_distinguish_paxos_states() {
    let bounds = Bounds { terms: 1, commands: 1, ..Bounds::default() };
    let once = Bounds { copies: Copies::One, ticks: Some(0), ..bounds };
    assert_eq!([sweep::<Paxos>(&[], once).0.states, sweep::<Paxos>(&[], bounds).0.states], [1_291, 415]);
}

#[test]
fn the_over_approximation_reaches_the_same_verdict_with_fewer_states() {
    let (over_approximation, found) = sweep::<Raft>(&[], elections());
    assert!(found.is_none() && over_approximation.merged);
    assert_eq!((over_approximation.verdict, over_approximation.states), (Verdict::Complete, 219));
    let (apart, _) = sweep::<Raft>(&[], Bounds { symmetry: false, ..elections() });
    assert_eq!(apart.verdict, Verdict::Complete);
    assert!(
        apart.states > 5 * over_approximation.states && apart.states <= 6 * over_approximation.states,
        "{}",
        apart.states
    );
}

/// The bounds used to check correct Raft, with the expected state counts. They are small by default, and take
/// a minute or two under `npm run verify:full`.
fn campaigns() -> Vec<(Bounds, u64)> {
    let bounds = |terms, commands, crashes| Bounds { terms, commands, crashes, ..Bounds::default() };
    let snapshot = (Bounds { snapshots: 1, ..bounds(1, 1, 0) }, 8_360);
    if std::env::var("CAMPAIGN").is_ok_and(|campaign| campaign == "full") {
        vec![(bounds(1, 2, 1), 44_203), (bounds(2, 0, 1), 173_064), (bounds(2, 1, 0), 228_424), snapshot]
    } else {
        vec![(bounds(1, 1, 0), 1_830), snapshot]
    }
}

#[test]
fn correct_raft_is_safe_in_every_schedule() {
    for (bounds, states) in campaigns() {
        let (extent, found) = sweep::<Raft>(&[], bounds);
        println!("{extent:?}");
        assert!(found.is_none(), "{found:?}");
        assert_eq!((extent.verdict, extent.states), (Verdict::Complete, states), "{bounds:?}");
    }
}

/// A third server joins two others, with one snapshot and one client command. Under `npm run verify:full`, a
/// fourth joins three.
#[test]
fn correct_raft_is_safe_while_a_server_joins() {
    let is_full = std::env::var("CAMPAIGN").is_ok_and(|campaign| campaign == "full");
    let (servers, commands, states) = if is_full { (4, 0, 1_970_348) } else { (3, 1, 60_662) };
    let members = NodeSet::of((1..servers).map(NodeId));
    let config = sim::Config { servers, members, ..sim::Config::of(Raft::SPEC) };
    let spec = SearchSpec { config: Some(config), ..spec::<Raft>(&[]) };
    let bounds = Bounds { terms: 1, commands, crashes: 0, snapshots: 1, changes: 1, ..Bounds::default() };
    let mut search = ExhaustiveSearch::<Raft, AnyNode>::new(&spec, &bounds).expect("the search is supported");
    while search.advance(50_000) {}
    assert!(search.found().is_none(), "{:?}", search.found());
    assert_eq!((search.extent().verdict, search.extent().states), (Verdict::Complete, states));
}

/// Returns the number of states in a complete search of correct Raft.
fn count_raft_states(servers: u8, bounds: Bounds) -> u64 {
    let config = sim::Config { servers, ..sim::Config::of(Raft::SPEC) };
    let spec = SearchSpec { config: Some(config), ..spec::<Raft>(&[]) };
    let mut search = ExhaustiveSearch::<Raft, AnyNode>::new(&spec, &bounds).expect("the search is supported");
    while search.advance(50_000) {}

    assert_eq!(search.extent().verdict, Verdict::Complete);
    search.extent().states
}

/// The search stores a checker now and then, and rebuilds the later ones from it.
#[test]
fn a_deep_search_has_a_stable_count() {
    let bounds = Bounds { terms: 30, crashes: 30, commands: 1, ..Bounds::default() };
    assert_eq!(count_raft_states(1, bounds), 991);
}

#[test]
fn correct_paxos_is_safe_and_is_searched_without_symmetry_reduction() {
    let (extent, found) = sweep::<Paxos>(&[], Bounds { terms: 1, commands: 1, ..Bounds::default() });
    assert!(found.is_none(), "{found:?}");
    assert_eq!((extent.verdict, extent.names), (Verdict::Complete, 1), "ballots are ordered by their owners");
}

/// A step that lets time pass replaces many moves, so only fully manual schedules can be compared by length.
#[test]
fn no_random_manual_schedule_is_shorter_than_the_counterexample() {
    let mut compared = 0;
    for key in ["up-to-date-log", "one-vote-per-term", "count-after-confirmation"] {
        let (extent, found) = sweep::<Raft>(&[key], Bounds::default());
        let found = found.unwrap_or_else(|| panic!("{key}: {extent:?}"));
        let rule = Raft::SPEC.rule_named(key).expect("a rule");
        assert_eq!(found.schedule.violation.promise, Raft::SPEC.rule(rule).promise, "{key}");
        for seed in 1..=4 {
            let random = SearchSpec { seed, ..spec::<Raft>(&[key]) };
            let (_, random) = search::<AnyNode>(Raft::SPEC, &random, 1, &mut |_| {});
            let random = random.expect("the random search finds it too").schedule.steps;
            if random.iter().any(|step| matches!(step, Step::Run(_))) {
                continue;
            }
            compared += 1;
            let length = found.schedule.steps.len();
            assert!(
                length <= random.len(),
                "{key}, seed {seed}: {length} steps, but the random search found {random:?}"
            );
        }
    }
    assert!(compared >= 6, "only {compared} of 12 random schedules are manual");
}

#[test]
fn disabling_a_paxos_rule_gives_a_counterexample() {
    let (extent, found) =
        sweep::<Paxos>(&["promise-higher-only"], Bounds { crashes: 0, ..Bounds::default() });
    let found = found.unwrap_or_else(|| panic!("{extent:?}"));
    let rule = Paxos::SPEC.rule_named("promise-higher-only").expect("a rule");
    assert_eq!(found.schedule.violation.promise, Paxos::SPEC.rule(rule).promise);
}

#[test]
fn a_space_that_is_too_large_is_not_called_complete() {
    let (full, found) = sweep::<Raft>(&[], Bounds { bytes: 4 << 20, ..Bounds::default() });
    assert_eq!((full.verdict, found.is_none()), (Verdict::Full, true));
    assert!(full.waiting > 0);
    let plain = Bounds { over_approximation: false, ..Bounds::default() };
    let (full, found) = sweep::<Raft>(&[], Bounds { bytes: 4 << 20, ..plain });
    assert_eq!((full.verdict, found.is_none()), (Verdict::Full, true));
    let (deep, found) = sweep::<Raft>(&[], Bounds { depth: Some(4), ..plain });
    assert_eq!((deep.verdict, deep.depth, found.is_none()), (Verdict::DepthReached, 4, true));
}

#[test]
fn a_limit_on_moves_gives_the_first_layers_of_the_unlimited_search() {
    let once = Bounds { copies: Copies::One, ticks: Some(0), ..elections() };
    for bounds in [once, Bounds { over_approximation: false, ..elections() }] {
        let mut unlimited = ExhaustiveSearch::<Raft, AnyNode>::new(&spec::<Raft>(&[]), &bounds)
            .expect("the search is supported");
        let mut progress = Vec::new();
        while unlimited.advance(1) {
            progress.push(unlimited.extent());
        }
        let whole = unlimited.extent();

        for limit in 1..=whole.depth + 1 {
            let (limited, _) = sweep::<Raft>(&[], Bounds { depth: Some(limit), ..bounds });
            let layers = progress.iter().rfind(|extent| extent.depth < limit).expect("it starts at depth 0");
            let verdict = if limit > whole.depth { Verdict::Complete } else { Verdict::DepthReached };
            assert_eq!(
                (limited.verdict, limited.states, limited.steps),
                (verdict, layers.states, layers.steps),
                "{limit} moves, {bounds:?}"
            );
        }
    }
}

#[test]
fn a_violation_on_the_last_allowed_move_is_found() {
    // The rule breaks another invariant sooner, which would also count unless one is named.
    let spec = SearchSpec { promise: Some("election-safety"), ..spec::<Raft>(&["one-vote-per-term"]) };
    let within = |depth| {
        let mut search = ExhaustiveSearch::<Raft, AnyNode>::new(&spec, &Bounds { depth, ..elections() })
            .expect("the search is supported");
        while search.advance(50_000) {}
        (search.extent(), search.found().map(|found| found.schedule.steps.clone()))
    };
    let (unlimited, shortest) = within(None);
    let moves = unlimited.depth + 1;

    let (at_limit, found) = within(Some(moves));
    assert_eq!((at_limit.verdict, at_limit.states), (Verdict::Broken, unlimited.states));
    assert_eq!(found.expect("a counterexample"), shortest.expect("a counterexample"));
    assert_eq!(within(Some(moves - 1)).0.verdict, Verdict::DepthReached);
}

#[test]
fn unsupported_settings_are_rejected() {
    assert!(
        ExhaustiveSearch::<Zab, AnyNode>::new(&spec::<Zab>(&[]), &Bounds::default()).is_err(),
        "ZAB has channels"
    );
    let mut config = sim::Config::of(Raft::SPEC);
    config.disk = sim::Disk::Explicit;
    let slow = SearchSpec { config: Some(config), ..spec::<Raft>(&[]) };
    assert!(
        ExhaustiveSearch::<Raft, AnyNode>::new(&slow, &Bounds::default()).is_err(),
        "slow disks aren't modelled"
    );
}
