//! Each scenario in `tests/data/counterexamples` switches off one rule and violates the invariant that depends on
//! it. The same schedule with the rule on violates nothing.
//!
//! This shows that the rule is needed, that its switch works through the whole stack, and that the checker
//! detects the damage. Unlike the rules' stories, these runs are never edited, so the recorded explanations of their
//! violations only change when the engine does.

use playground::{Run, SearchRequest};
use protocol::{ProtocolSpec, RuleId, RuleInfo};
use protocols::{PROTOCOLS, SEARCHABLE};
use scenario::{Scenario, parse};
use tests::{Case, cases, unexpected_results, violations_by_servers, with_all_rules};

struct Counterexample {
    case: Case,
    scenario: Scenario,
    spec: &'static ProtocolSpec,
    rule: RuleId,
}

impl Counterexample {
    fn info(&self) -> &'static RuleInfo {
        self.spec.rule(self.rule)
    }
}

fn counterexamples() -> Vec<Counterexample> {
    let read = |case: Case| {
        let scenario = parse(&case.text, &PROTOCOLS).unwrap_or_else(|error| panic!("{}: {error}", case.name));
        let spec = PROTOCOLS.spec(&scenario.protocol).expect("the parser knows it");
        let off: Vec<RuleId> = scenario.config.off.iter().collect();
        let [rule] = off[..] else { panic!("{}: exactly one rule must be off", case.name) };
        Counterexample { case, scenario, spec, rule }
    };
    cases("tests/data/counterexamples").into_iter().map(read).collect()
}

/// Returns how often a rule held or refused, and how often it was overridden.
fn firings(run: &mut dyn Run, key: &str) -> (u32, u32) {
    let end = run.ahead_to_script_end();
    run.seek(end);
    let rules = run.rules();
    let rule = rules.iter().find(|rule| rule.key == key).expect("a rule of the protocol");
    (rule.held + rule.refused, rule.overridden)
}

#[test]
fn switching_off_a_rule_violates_its_invariant() {
    for example in counterexamples() {
        let name = &example.case.name;
        let info = example.info();
        let mut run = example.case.open().run;
        assert_eq!(unexpected_results(run.as_mut()), [""; 0], "{name}");
        let (_, overridden) = firings(run.as_mut(), info.key);
        assert!(overridden > 0, "{name}: {} was never overridden", info.key);
        assert!(!run.expects_violations().is_empty(), "{name}: needs an `expect violation` line");
    }
}

#[test]
fn the_same_schedule_is_safe_with_the_rule_on() {
    for example in counterexamples() {
        let name = &example.case.name;
        let info = example.info();
        let mut run = PROTOCOLS.open(with_all_rules(&example.scenario)).expect("a known protocol").run;
        let (firings, overridden) = firings(run.as_mut(), info.key);
        assert_eq!(violations_by_servers(run.as_ref()), [], "{name}");
        assert!(firings > 0 && overridden == 0, "{name}: {} never applied", info.key);
    }
}

#[test]
fn a_search_result_is_named_after_the_switched_rules() {
    let text = "consensus 1\nprotocol raft\nservers 4\nwithout more-than-half\nwith never-delete\n\nrun 1s\n";
    let request = SearchRequest::of_text(SEARCHABLE, text, &[], 1, 200).expect("it can be searched");
    let found = playground::explore(&request, 1, &mut |_| {}).found.expect("two leaders are soon elected");
    assert!(found.text.contains(": Raft without more-than-half with never-delete\"\n"), "{}", found.text);
    assert!(found.text.contains("A server never deletes an entry. This rule is on."), "{}", found.text);
}
