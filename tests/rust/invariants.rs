//! Every invariant that a protocol lists is checked, and every check has been seen to fail.
//!
//! The invariants must also hold when 30% of messages are duplicated, leaders crash and restart, and clients
//! give up quickly. `CAMPAIGN=full cargo test --test rust invariants` plays 1,000 such runs per protocol.

use playground::Run;
use protocols::PROTOCOLS;
use std::collections::BTreeSet;
use std::fmt::Write;
use tests::{cases, is_campaign};

/// Invariants that no run can violate, whichever rules are off. An established ZAB leader has no way to
/// change its history, and ZAB's state machine is always deterministic. The unit tests in
/// `crates/core/check/src/tests` violate them with scripted facts instead.
const BY_HAND: [&str; 2] = ["zab leader-append-only", "zab same-state"];

#[test]
fn every_invariant_that_a_protocol_lists_is_checked() {
    for spec in PROTOCOLS.specs() {
        let checker = check::Checker::new(spec, 3);
        let checked: BTreeSet<&str> = checker.invariants().collect();
        let made: BTreeSet<&str> = spec.promises.iter().map(|invariant| invariant.key).collect();
        assert_eq!(checked, made, "{}", spec.key);
        assert_eq!(made.len(), spec.promises.len(), "{} lists each invariant once", spec.key);
    }
}

#[test]
fn every_declined_guarantee_has_a_reason() {
    for spec in PROTOCOLS.specs() {
        for declined in spec.declines {
            let made = spec.promises.iter().any(|invariant| invariant.key == declined.key);
            assert!(!made, "{} both guarantees and declines {}", spec.key, declined.key);
            let why = declined.why;
            assert!(why.ends_with('.') && why.starts_with(char::is_uppercase), "{why}");
        }
    }
}

#[test]
fn every_invariant_is_violated_with_some_rules_off() {
    let mut broken = BTreeSet::new();
    for case in ["tests/data/counterexamples", "tests/data/behaviours"].into_iter().flat_map(cases) {
        let mut run = case.open().run;
        run.ahead_to_script_end();
        let protocol = run.spec().key;
        broken.extend(run.violations().into_iter().map(|(invariant, ..)| format!("{protocol} {invariant}")));
    }
    let made = PROTOCOLS
        .specs()
        .into_iter()
        .flat_map(|spec| spec.promises.iter().map(move |invariant| (spec.key, invariant.key)));
    let unbroken: Vec<String> = made
        .map(|(protocol, invariant)| format!("{protocol} {invariant}"))
        .filter(|name| !broken.contains(name))
        .collect();
    assert_eq!(unbroken, BY_HAND);
}

#[test]
fn the_witnesses_of_a_violation_can_be_looked_up() {
    for case in cases("tests/data/counterexamples") {
        let mut run = case.open().run;
        let end = run.ahead_to_script_end();
        run.seek(end);
        let frame = run.frame();
        for violation in &frame.checks.broken {
            let shown = violation.witnesses.iter().filter(|witness| witness.position.is_some());
            assert!(shown.count() > 0, "{}: {violation:?}", case.name);
            for witness in &violation.witnesses {
                assert!(
                    witness.position.is_none_or(|position| position <= violation.position),
                    "{witness:?}"
                );
            }
            let invariant = frame.checks.promises.iter().find(|invariant| invariant.key == violation.key);
            let since = invariant.and_then(|invariant| invariant.since).map(|since| since.position);
            assert!(since.is_some_and(|since| since <= violation.position), "{}: {violation:?}", case.name);
            run.seek(violation.position);
            let seen = run.frame().checks.broken;
            assert!(
                seen.iter().any(|seen| seen.key == violation.key),
                "{}: violated at that event",
                case.name
            );
            run.seek(violation.position - 1);
            let seen = run.frame().checks.broken;
            assert!(!seen.contains(violation), "{}: not violated one event earlier", case.name);
        }
    }
}

/// Generates a scenario with duplicated messages for an engine version. `number` seeds everything else.
fn with_duplicates(protocol: &str, engine: u16, number: u64) -> String {
    let mut random = number.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
    let mut below = |bound: u64| {
        random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (random >> 33) % bound
    };
    let operations = ["incr x", "get x", "append y 1", "get y"];
    let servers = 3 + 2 * below(2);
    let retries = 1 + below(3);
    let mut text = format!(
        "consensus 1\nprotocol {protocol}\nengine {engine}\nservers {servers}\nclients 3\nseed {number}\n\
         network latency 5ms..50ms duplicate 30%\nclient-retries {retries}\nrun 500ms\n"
    );
    // A leader that restarts before the duplicate arrives has forgotten the original.
    for _ in 0..20 {
        for client in 1..=3 {
            let operation = operations[usize::try_from(below(4)).unwrap_or_default()];
            let _ = writeln!(text, "try submit c{client} {operation}");
        }
        let _ = writeln!(text, "run {}ms\ntry crash leader", 5 + below(60));
        let _ = writeln!(text, "run {}ms\ntry restart last-crashed", below(20));
        let _ = writeln!(text, "run {}ms", 200 + below(800));
    }
    text + "run 5s\n"
}

/// Returns the invariants that a run violated or left undecided.
fn violated_or_undecided(run: &mut dyn Run) -> Vec<String> {
    let end = run.ahead_to_script_end();
    run.seek(end);
    let broken =
        run.violations().into_iter().map(|(invariant, at, words)| format!("{invariant} at {at}: {words}"));
    let doubts = run.frame().checks.promises.into_iter().filter_map(|invariant| invariant.doubt);
    broken.chain(doubts).collect()
}

fn play(protocol: &str, engine: u16, number: u64) -> (String, Vec<String>) {
    let text = with_duplicates(protocol, engine, number);
    let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).run;
    let faults = violated_or_undecided(run.as_mut());
    (text, faults)
}

#[test]
fn invariants_hold_when_messages_are_duplicated() {
    let runs = if is_campaign() { 1_000 } else { 25 };
    for spec in PROTOCOLS.specs() {
        for number in 0..runs {
            let (text, faults) = play(spec.key, protocol::ENGINE, number);
            assert_eq!(faults, [""; 0], "{text}");
        }
    }
}

/// In engine 2, a client treated the rejection of one copy of its request as the final outcome.
#[test]
fn engine_2_violates_invariants_when_messages_are_duplicated() {
    for protocol in ["raft", "multi-paxos"] {
        let is_broken = |number| !play(protocol, 2, number).1.is_empty();
        assert!((0..100).any(is_broken), "{protocol}: these runs don't trigger the bug");
    }
}
