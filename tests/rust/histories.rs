//! Checks that the history checker and a run's own linearizability check always agree.

use histories::{BUDGET, Judgement, check_history, history_of};
use proptest::prelude::*;
use protocols::PROTOCOLS;
use tests::cases;
use tests::stories::stories;

/// Asserts that both checks agree, and returns whether linearizability was violated. Returns `None` if
/// there's nothing to check.
fn agreed_verdict(name: &str, text: &str) -> Option<bool> {
    let mut run = PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{name}: {error}")).run;
    run.ahead_to_script_end();
    if run.spec().promises.iter().all(|invariant| invariant.key != "linearizability") {
        return None;
    }
    let history = history_of(&run.scenario().config.presets, run.operations());
    if history.is_empty() {
        return None;
    }
    let report = check_history(&history, BUDGET).unwrap_or_else(|error| panic!("{name}: {error}\n{history}"));
    let broken = run.violations().iter().any(|(invariant, ..)| *invariant == "linearizability");
    let wanted = if broken { Judgement::NotLinearizable } else { Judgement::Linearizable };
    assert_eq!(report.judgement, wanted, "{name}: {}\n{history}", report.text);
    Some(broken)
}

#[test]
fn linearizability_violations_show_up_in_exported_histories() {
    let all =
        ["tests/data/counterexamples", "tests/data/behaviours", "tests/data/progress"].map(cases).concat();
    let verdicts: Vec<bool> = all.iter().filter_map(|case| agreed_verdict(&case.name, &case.text)).collect();
    let broken = verdicts.iter().filter(|broken| **broken).count();
    assert!(broken >= 5 && verdicts.len() >= 2 * broken, "{broken} of {}", verdicts.len());
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn both_checks_agree_on_random_runs(story in stories(40)) {
        agreed_verdict("a story", &story.text);
    }
}
