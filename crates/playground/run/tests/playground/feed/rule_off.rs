//! Checks the feed and the headline of ordinary sandbox runs, with each rule off in turn.

use super::{Audit, is_about_a_switch, open, text_of};
use playground::KeyEventKind;

/// Each action is followed by a pause, in milliseconds. With the sandbox's seed, n5 is the first leader.
const SCRIPTS: [&[(&str, u64)]; 3] = [
    &[
        ("partition n4 n5 c1 | n1 n2 n3 c2", 170),
        ("submit c1 -> n5 set x=1", 1_300),
        ("submit c2 -> n3 set x=2", 600),
        ("heal", 700),
        ("retry c1", 400),
        ("submit c2 get x", 400),
    ],
    &[("submit c1 -> n5 set x=1", 70), ("crash n5", 1_500), ("retry c1", 600), ("restart n5", 500)],
    &[
        ("partition n4", 1_500),
        ("heal", 1_200),
        ("crash n1", 0),
        ("crash n2", 0),
        ("crash n3", 100),
        ("submit c1 -> n5 set x=1", 700),
        ("restart n1", 700),
    ],
];

/// The start of every script, which leaves time for the first election.
const START: (&str, u64) = ("auto-retry off", 600);

/// Wording that says what the unmodified protocol does, or what will happen.
const GENERAL: [&str; 10] = [
    " will ",
    " won't ",
    "can commit",
    "can decide",
    "can't win",
    " stalled",
    " is safe",
    "t needs ",
    "acknowledged",
    "are waiting for",
];

/// The part of a key event that doesn't depend on its wording.
type KeyEvent = (KeyEventKind, u32, Vec<String>);

fn scenario(protocol: &str, rule: Option<&str>) -> String {
    let timeout =
        if ["raft", "multi-paxos"].contains(&protocol) { "option election-timeout-max 1200ms\n" } else { "" };
    let without = rule.map_or_default(|key| format!("without {key}\n"));
    format!("consensus 1\nprotocol {protocol}\nservers 5\nclients 2\nseed 16\n{timeout}{without}")
}

/// Plays a script, and returns the trace's fingerprint and the key events.
fn outline(scenario: &str, script: &[(&str, u64)]) -> (u64, Vec<KeyEvent>) {
    let mut run = open(scenario);
    for (line, pause) in [START].iter().chain(script) {
        // With a rule off, there may be nothing to retry.
        run.act(line).ok();
        let until = run.at().0 + pause * 1_000;
        while run.at().0 < until && run.step() {}
    }

    let mut events = run.feed(0, usize::MAX).events;
    events.retain(|event| !is_about_a_switch(event) && event.kind != KeyEventKind::Violation);
    let events = events.into_iter().map(|event| (event.kind, event.position, event.servers));
    (run.fingerprint(run.position()), events.collect())
}

/// Checks everything that is said about a script, up to its first violation.
fn check_sentences(scenario: &str, script: &[(&str, u64)]) {
    let mut audit = Audit::new(scenario.to_owned());
    for (line, pause) in [START].iter().chain(script) {
        audit.act(line);
        let until = audit.frame().at + pause * 1_000;
        while audit.frame().at < until && audit.frame().harm.is_none() && audit.run.step() {
            audit.check(false);
        }
    }
    assert!(audit.faults.is_empty(), "{scenario:?}: {:#?}", audit.faults);

    let is_general = |sentence: &str| {
        !sentence.starts_with("Try it") && GENERAL.iter().any(|words| sentence.contains(words))
    };
    for feed in &audit.feeds {
        let said = format!("{} {}", feed.headline.title, text_of(&feed.headline.body));
        assert!(!said.split(". ").any(is_general), "{scenario:?}: {said}");
    }
}

/// Returns how many of the rules leave a script's trace as it was.
fn check_rules(protocol: &str, rules: &[&str], script: &[(&str, u64)]) -> usize {
    let (trace, events) = outline(&scenario(protocol, None), script);
    let mut unchanged = 0;
    for rule in rules {
        let variant = scenario(protocol, Some(rule));
        let (other_trace, other_events) = outline(&variant, script);
        if other_trace == trace {
            assert_eq!(other_events, events, "{protocol} without {rule}");
            unchanged += 1;
        } else {
            check_sentences(&variant, script);
        }
    }
    unchanged
}

#[test]
fn the_feed_is_true_with_a_rule_off() {
    let [partition, crash, isolation] = SCRIPTS;
    assert_eq!(check_rules("raft", &["more-than-half", "respond-after-applying"], partition), 1);
    check_rules("raft", &["step-down"], isolation);
    check_rules("multi-paxos", &["promises-before-accept"], crash);
    check_rules("zab", &["newleader-quorum-first"], crash);
}

#[test]
#[ignore = "slow"]
fn the_feed_is_true_with_each_rule_off_in_turn() {
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let rules = open(&scenario(protocol, None)).rules();
        let in_use = rules.iter().filter(|rule| rule.on && rule.inactive_without.is_none());
        let keys: Vec<&str> = in_use.map(|rule| rule.key).collect();
        for script in SCRIPTS {
            assert!(check_rules(protocol, &keys, script) > 0);
        }
    }
}
