//! Tests switching rules and options, and which rules the options bring into use.

use crate::feed::played;
use playground::Run;

const SCRIPT: &str =
    "run 1s\nsubmit c1 -> n1 set x=1\nrun 300ms\nsubmit c1 -> n1 get x\nrun 300ms\ncrash n1\nrun 1500ms";

fn needed(run: &mut dyn Run, key: &str) -> Option<(&'static str, String)> {
    let rule = run.rules().into_iter().find(|rule| rule.key == key).expect("the rule exists");
    rule.inactive_without.map(|setting| (setting.option, setting.value))
}

#[test]
fn switching_an_option_replays_the_schedule_and_keeps_the_old_run() {
    let mut run = played("raft\nservers 3", SCRIPT);
    assert_eq!(needed(&mut *run, "ask-before-standing"), Some(("pre-vote", "on".into())));
    run.set_option("pre-vote", "on").expect("the value is valid");
    assert_eq!(needed(&mut *run, "ask-before-standing"), None);
    assert!(run.text().contains("option pre-vote on") && run.text().contains("crash n1"));
    assert!(run.to_firing("ask-before-standing", true));
    assert_eq!(run.branches().len(), 2);
}

#[test]
fn an_invalid_option_or_value_is_refused_and_changes_nothing() {
    let mut run = played("paxos\nservers 3", SCRIPT);
    let text = run.text();
    let mistakes = [
        ("pre-vote", "on"),
        ("accepted-to-all", "maybe"),
        ("accepted-to-all", ""),
        ("phase-1-quorum", "4"),
        ("retry-timeout", "1s\ncrash n1"),
    ];
    for (option, value) in mistakes {
        let error = run.set_option(option, value).expect_err("the setting is invalid");
        assert!(error.contains(option), "{error}");
    }
    assert_eq!(run.text(), text);
}

#[test]
fn the_minimum_election_timeout_cannot_pass_the_maximum() {
    for protocol in ["raft", "multi-paxos"] {
        let mut run = played(&format!("{protocol}\nservers 3"), SCRIPT);
        let error = run.check_option("election-timeout-min", "2s").expect_err("the maximum is lower");
        assert!(error.contains("above `election-timeout-max`"), "{error}");

        run.set_option("election-timeout-min", "2s").expect("a program may raise the minimum first");
        run.check_option("election-timeout-max", "2s").expect("the two can be equal");
        let error = run.check_option("election-timeout-max", "1s").expect_err("the minimum is higher");
        assert!(error.contains("below `election-timeout-min` (2"), "{error}");
    }
}

#[test]
fn an_inactive_rule_never_applies_and_its_setting_activates_it() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let settings = format!("{protocol}\nservers 3");
        let rules = played(&settings, SCRIPT).rules();
        let inactive: Vec<_> =
            rules.iter().filter_map(|rule| Some((rule, rule.inactive_without.as_ref()?))).collect();
        assert!(!inactive.is_empty());
        for (rule, setting) in inactive {
            assert_eq!(rule.held + rule.refused, 0, "{}", rule.key);
            let mut run = played(&settings, "run 10ms");
            run.set_option(setting.option, &setting.value).expect("the setting is valid");
            assert_eq!(needed(&mut *run, rule.key), None);
        }
    }
}

/// A user's run. Its partition directly follows an event, as it does when they act between two steps.
fn users_run(protocol: &str) -> Box<dyn Run> {
    let mut run = played(&format!("{protocol}\nservers 3"), SCRIPT);
    run.act("submit c1 -> n2 set x=2").expect("c1 exists");
    run.step();
    run.act("partition n2").expect("n2 exists");
    run
}

fn ending(run: &mut dyn Run) -> (u32, u64) {
    let end = run.ahead_to_script_end();
    (end, run.fingerprint(end))
}

#[test]
fn switching_any_two_rules_and_switching_them_back_gives_the_original_trace() {
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let mut run = users_run(protocol);
        let original = ending(&mut *run);

        for pair in run.rules().chunks(2) {
            for rule in pair {
                run.switch_rule(rule.key, !rule.on).expect("the rule exists");
            }
            for rule in pair {
                run.switch_rule(rule.key, rule.on).expect("the rule exists");
            }
            assert_eq!(ending(&mut *run), original, "{protocol}: {}", pair[0].key);
        }
    }
}

#[test]
fn a_link_keeps_the_actions_that_follow_a_violation() {
    let mut run = played("raft\nservers 3", SCRIPT);
    let original = ending(&mut *run);
    run.switch_rule("vote-survives-crash", false).expect("the rule exists");

    let link = run.link(false).expect("every run has a link");
    let mut reopened = protocols::PROTOCOLS.open_link(&link).expect("the link is valid").run;
    assert!(
        reopened.run(playground::Time::ms(5_000)) < playground::Time::ms(1_000),
        "it stops at the violation"
    );

    reopened.switch_rule("vote-survives-crash", true).expect("the rule exists");
    assert_eq!(ending(&mut *reopened), original);
}
