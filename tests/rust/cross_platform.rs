//! Checks that runs are identical on every platform. These tests and the golden tests record runs natively.
//! `tests/javascript/cross-platform.test.js` replays them in Node, and `tests/browser/cross-platform.spec.js` replays them
//! in each browser using the built page's engine.
//!
//! The recording keeps its generated scenarios as links, so a line only changes if that run plays differently. A new
//! rule adds a line in which it is off. Update the recording with
//! `UPDATE_GOLDEN=1 cargo test --test rust cross_platform -- --ignored`.

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, RngSeed, TestRng, TestRunner};
use protocols::PROTOCOLS;
use scenario::link::decode;
use scenario::{Scenario, parse, print};
use std::collections::BTreeSet;
use std::fmt::Write;
use tests::stories::unrestricted_stories;
use tests::{assert_matches_golden, root, summary};

const GENERATED: &str = "tests/data/expected/cross-platform.txt";

/// Generates a scenario from a seed.
fn generated(seed: u8) -> Scenario {
    let config = Config { rng_seed: RngSeed::Fixed(u64::from(seed)), ..Config::default() };
    let random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let mut runner = TestRunner::new_with_rng(config, random);
    let text = unrestricted_stories(20..60).new_tree(&mut runner).expect("a story").current().text;
    parse(&text, &PROTOCOLS).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Returns the recorded scenarios, decoded from their links and moved to the newest engine.
fn recorded() -> Vec<Scenario> {
    let record = std::fs::read_to_string(root().join(GENERATED)).expect("the recording should exist");
    let links = record.lines().map(|line| line.rsplit(' ').next().unwrap_or_default());
    let scenario_of = |link| {
        let mut scenario =
            decode(link, &PROTOCOLS).unwrap_or_else(|error| panic!("{link}: {error}")).scenario;
        scenario.config.engine = protocol::ENGINE;
        scenario
    };
    links.map(scenario_of).collect()
}

/// Returns the recorded scenarios, followed by new ones for any action, setting or rule that they don't cover.
fn scenarios() -> Vec<Scenario> {
    let mut scenarios = recorded();
    let covered: BTreeSet<String> = scenarios.iter().flat_map(covered_by).collect();
    let mut missing = &wanted() - &covered;

    let mut candidates = (0..=u8::MAX).map(generated);
    while !missing.is_empty() {
        let found = candidates.find(|scenario| !covered_by(scenario).is_disjoint(&missing));
        let scenario =
            found.unwrap_or_else(|| panic!("tests/support/scenarios/stories.rs never generates {missing:?}"));
        missing = &missing - &covered_by(&scenario);
        scenarios.push(scenario);
    }
    scenarios
}

fn text_of(scenario: &Scenario) -> String {
    print(scenario, PROTOCOLS.spec(&scenario.protocol).expect("a parsed protocol is registered"))
}

#[test]
#[ignore = "slow"]
fn generated_scenarios_cover_every_action_and_rule_and_match_their_recording() {
    let scenarios = scenarios();
    assert!(scenarios.len() >= 240, "scenarios are never removed from the recording");

    let mut found = String::new();
    for text in scenarios.iter().map(text_of) {
        let mut here = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).run;
        let link = here.link(false).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let mut there = PROTOCOLS.open_link(&link).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let summary = summary(here.as_mut());
        assert_eq!(there.differs, None, "{text}");
        assert_eq!(summary, tests::summary(there.run.as_mut()), "{text}");
        let _ = writeln!(found, "{summary} {link}");
    }
    assert_matches_golden(GENERATED, &found, "cross_platform");
}

/// Returns each line's keyword, plus its second word where the keyword alone is too general.
fn words(text: &str) -> BTreeSet<String> {
    let of_line = |line: &str| {
        let line = line.trim_start().trim_start_matches("try ");
        let mut words = line.split(' ');
        let first = words.next().unwrap_or_default();
        match first {
            "hold" | "release" | "disk" | "option" | "protocol" | "servers" => {
                format!("{first} {}", words.next().unwrap_or_default())
            }
            _ => first.to_owned(),
        }
    };
    text.lines().map(of_line).collect()
}

/// Returns the actions, settings and switched rules in a scenario.
fn covered_by(scenario: &Scenario) -> BTreeSet<String> {
    let spec = PROTOCOLS.spec(&scenario.protocol).expect("a parsed protocol is registered");
    let mut covered = words(&print(scenario, spec));
    covered.insert(format!("servers {}", scenario.config.servers)); // the default of three isn't printed
    covered.extend(scenario.config.off.iter().map(|rule| format!("without {}", spec.rule(rule).key)));
    covered
}

/// Returns everything that some scenario has to cover.
fn wanted() -> BTreeSet<String> {
    let actions = "submit crash restart pause resume sync wipe clock cut restore partition heal network fire deliver drop \
                   duplicate delay transfer snapshot damage run until link client-timeout client-retries";
    let mut wanted: BTreeSet<String> = actions.split_whitespace().map(str::to_owned).collect();
    for both in ["hold messages", "hold timers", "release messages", "release timers", "disk explicit"] {
        wanted.insert(both.to_owned());
    }
    wanted.extend((1..=9).map(|servers| format!("servers {servers}")));
    for spec in PROTOCOLS.specs() {
        wanted.insert(format!("protocol {}", spec.key));
        let own = spec.rules.iter().filter(|rule| !rule.is_extra());
        wanted.extend(own.map(|rule| format!("without {}", rule.key)));
    }
    wanted
}

#[test]
#[ignore = "slow"]
fn the_generated_scenarios_round_trip_through_text() {
    for scenario in recorded() {
        assert_eq!(parse(&text_of(&scenario), &PROTOCOLS), Ok(scenario));
    }
}
