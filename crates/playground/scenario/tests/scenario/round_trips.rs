//! Checks that scenarios survive a round trip through text, links and URLs.

use crate::common::{TOY, action, read, scenarios, specs};
use proptest::prelude::*;
use scenario::{link, parse, parse_action, print, print_action};

#[test]
fn the_examples_in_the_reference_parse() {
    let reference = include_str!("../../../../../docs/scenario.md");
    let examples: Vec<&str> = reference.split("```scenario\n").skip(1).collect();
    assert!(!examples.is_empty(), "the reference has an example");
    for example in examples {
        let text = example.split("```").next().unwrap_or_default();
        let scenario = parse(text, &specs).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!(parse(&print(&scenario, &TOY), &specs), Ok(scenario));
    }
}

#[test]
fn move_and_moves_are_interchangeable() {
    let goal = |moves: &str| {
        parse(&format!("consensus 1\nprotocol raft\ngoal \"a\" until leader within {moves}\n"), &specs)
    };
    assert!(goal("1 move").is_ok());
    assert_eq!(goal("1 moves"), goal("1 move"));
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn scenarios_round_trip_through_text(scenario in scenarios()) {
        let text = print(&scenario, &TOY);
        match parse(&text, &specs) {
            Ok(read) => prop_assert_eq!(read, scenario, "{}", text),
            Err(error) => prop_assert!(false, "{}\n{}", error, text),
        }
    }

    #[test]
    fn scenarios_round_trip_through_links(scenario in scenarios(), fingerprint: u64) {
        let text = link::encode(&scenario, &TOY, fingerprint).expect("the scenario fits in a link");
        prop_assert!(text.bytes().all(|c| c.is_ascii_alphanumeric() || c == b'-' || c == b'_'));
        prop_assert!(text.bytes().last().is_some_and(|c| c.is_ascii_alphanumeric()));
        match link::decode(&text, &specs) {
            Ok(decoded) => {
                prop_assert_eq!(decoded.fingerprint, link::short(fingerprint));
                prop_assert_eq!(decoded.engine, scenario.config.engine);
                prop_assert_eq!(decoded.scenario, scenario);
            }
            Err(error) => prop_assert!(false, "{}\n{}", error, print(&scenario, &TOY)),
        }
    }

    #[test]
    fn actions_round_trip_through_text(action in action()) {
        let config = read("clients 3\n").config;
        let text = print_action(&action, &TOY);
        match parse_action(&text, &TOY, &config, &[]) {
            Ok(read) => prop_assert_eq!(read, action),
            Err(error) => prop_assert!(false, "{}\n{}", error, text),
        }
    }

    #[test]
    fn scenarios_round_trip_through_text_fragments(scenario in scenarios()) {
        let fragment = link::text_fragment(&print(&scenario, &TOY));
        prop_assert!(fragment.is_ascii());
        let read = link::from_fragment(&format!("#{fragment}"), &specs);
        prop_assert_eq!(read, Ok(link::Fragment::Text(scenario)));
    }
}
