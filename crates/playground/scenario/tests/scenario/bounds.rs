//! Checks that oversized, deeply nested or hostile input is rejected quickly with a clear error.

use crate::common::{TOY, read, scenarios, specs};
use proptest::prelude::*;
use scenario::{limits, parse, print};

const HEADER: &str = "consensus 1\nprotocol raft\nservers 5\n";

fn error_of(lines: &str) -> String {
    parse(&format!("{HEADER}{lines}"), &specs)
        .map_or_else(|error| error.to_string(), |_| "no error".to_owned())
}

#[test]
fn each_limit_has_its_own_error() {
    let caption = "x".repeat(501);
    let value = "v".repeat(260);
    let actions = "heal\n".repeat(10_001);
    let stops = "stop\n".repeat(20_001);
    let answers = "answer \"a\" if leader\n".repeat(9);
    let name = "n".repeat(101);
    let long = format!("expect leader{}", " or leader".repeat(200));
    let watched = "expect always(n1.up and n2.up and n3.up and n4.up)\n".repeat(251);
    let cases: [(&str, &str); 10] = [
        (&long, "line 4, column 2008: this condition is too long; the limit is 200 values"),
        (
            &watched,
            "line 254, column 1: too many values in `always` and `never`; the limit is 1000 in total; expected fewer or shorter conditions",
        ),
        (
            &format!("caption \"{caption}\""),
            "line 4, column 9: a caption has 501 characters; the limit is 500",
        ),
        (
            &format!("submit c1 set x={value}"),
            "line 4, column 11: this command has 266 bytes; the limit is 256",
        ),
        (
            &actions,
            "line 10004, column 1: this scenario is too long; the limits are 20000 lines and 10000 actions",
        ),
        (
            &stops,
            "line 20004, column 1: this scenario is too long; the limits are 20000 lines and 10000 actions",
        ),
        (&format!("ask \"?\"\n{answers}"), "line 13, column 1: a question can have at most 8 answers"),
        (&format!("expect n1.{name} == 1"), "line 4, column 11: this name is longer than 100 characters"),
        (&format!("expect n1.role == {name}"), "line 4, column 19: this word is longer than 100 characters"),
        (&"#".repeat(300_000), "line 1, column 1: this scenario is 294 kB; the limit is 256 kB"),
    ];
    for (lines, expected) in cases {
        assert_eq!(error_of(lines), expected);
    }
}

#[test]
fn caption_length_is_counted_in_characters() {
    let caption = "語".repeat(500);
    assert_eq!(error_of(&format!("caption \"{caption}\"")), "no error");
}

#[test]
fn deep_nesting_is_rejected_before_the_stack_overflows() {
    let at_bound = format!("expect {}leader{}", "(".repeat(32), ")".repeat(32));
    assert_eq!(error_of(&at_bound), "no error");
    for opening in ["(", "not ", "not (", "always(", "n1.term == ("] {
        let deep = format!("expect {}", opening.repeat(10_000));
        let message = error_of(&deep);
        assert!(
            message.contains("nested too deeply; the limit is 32") || message.contains("can't be nested"),
            "{message}"
        );
    }
}

#[test]
fn control_and_bidirectional_characters_are_rejected_with_their_position() {
    let cases = [
        (
            "caption \"a\u{202e}b\"",
            "line 4, column 11: an invisible formatting character (U+202E) isn't allowed in a scenario",
        ),
        (
            "caption \"a\u{0}b\"",
            "line 4, column 11: a control character (U+0000) isn't allowed in a scenario",
        ),
        (
            "caption \"a\u{1b}[31m\"",
            "line 4, column 11: a control character (U+001B) isn't allowed in a scenario",
        ),
        (
            "# \u{2066}",
            "line 4, column 3: an invisible formatting character (U+2066) isn't allowed in a scenario",
        ),
        ("caption \"a\rb\"", "line 4, column 11: a control character (U+000D) isn't allowed in a scenario"),
        (
            "heal\nsubmit c1 set x=\"\u{85}\"",
            "line 5, column 18: a control character (U+0085) isn't allowed in a scenario",
        ),
        (
            "caption \"a\u{2028}b\"",
            "line 4, column 11: an invisible formatting character (U+2028) isn't allowed in a scenario",
        ),
    ];
    for (lines, expected) in cases {
        assert_eq!(error_of(lines), expected);
    }
}

#[test]
fn markup_is_ordinary_text() {
    let scenario = read("caption \"<script>alert(1)</script> & <b>\"\n");
    assert!(print(&scenario, &TOY).contains("caption \"<script>alert(1)</script> & <b>\""));
}

#[test]
fn crlf_and_a_byte_order_mark_are_accepted() {
    let text = "\u{feff}consensus 1\r\n# a comment\r\nprotocol raft\r\n\r\n\tcrash n1  # and another\r\n";
    let scenario = parse(text, &specs).expect("the scenario is valid");
    assert_eq!(scenario.lines.len(), 1);
}

#[test]
fn lines_record_their_source_position() {
    let text = format!(
        "{HEADER}# one\n\nheal\nask \"?\"\nanswer \"a\" if leader\nanswer \"b\" if not leader\n  expect not leader\n"
    );
    let source = scenario::parse_source(&text, &specs).expect("the scenario is valid");
    let places: Vec<(u32, u32)> = source.places.iter().map(|place| (place.line, place.column)).collect();
    assert_eq!(places, [(6, 1), (7, 1), (10, 10)]);
}

/// Generates tokens that combine into almost valid scenarios.
fn piece() -> impl Strategy<Value = String> {
    let words = [
        "consensus 1",
        "protocol raft",
        "servers",
        "option no-op",
        "crash",
        "deliver",
        "RequestVote",
        "n1",
        "->",
        "n2",
        "leader",
        ".",
        "term",
        "==",
        "(",
        ")",
        "and",
        "not",
        "always(",
        "expect",
        "ask",
        "answer",
        "if",
        "\"text\"",
        "\"",
        "\\",
        "#",
        "#2",
        "12",
        "12.5ms",
        "%",
        "1e9",
        "..",
        "|",
        "until",
        "within",
        "kv[",
        "]",
        "\n",
        "\n",
        " ",
        "18446744073709551616",
        "look",
        "at",
        "run",
        "network all",
        "<->",
        "*",
        "try",
        "é",
    ];
    prop_oneof![8 => proptest::sample::select(words.to_vec()).prop_map(str::to_owned), 1 => "\\PC{0,5}"]
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_parser_never_panics_and_every_error_has_a_position(pieces in proptest::collection::vec(piece(), 0..60)) {
        for text in [pieces.join(" "), format!("{HEADER}{}", pieces.join(" ")), pieces.concat()] {
            if let Err(error) = parse(&text, &specs) {
                prop_assert!(error.line >= 1 && error.column >= 1);
                prop_assert!(error.message.chars().count() < 400);
            }
        }
    }

    #[test]
    fn anything_that_parses_round_trips(pieces in proptest::collection::vec(piece(), 0..40)) {
        if let Ok(scenario) = parse(&format!("{HEADER}{}", pieces.join(" ")), &specs) {
            let text = print(&scenario, &TOY);
            prop_assert_eq!(parse(&text, &specs), Ok(scenario));
        }
    }

    #[test]
    fn changing_one_character_gives_an_error_or_a_scenario_that_round_trips(at in 0..1_000_usize, c: char, scenario in scenarios()) {
        let mut chars: Vec<char> = print(&scenario, &TOY).chars().collect();
        let at = at % chars.len();
        chars[at] = c;
        let text: String = chars.into_iter().collect();
        if let Ok(read) = parse(&text, &specs) {
            prop_assert_eq!(parse(&print(&read, &TOY), &specs), Ok(read));
        }
    }
}

#[test]
fn limits_match_the_documentation() {
    assert_eq!((limits::SERVERS, limits::CLIENTS, limits::DEPTH), (12, 12, 32));
    assert_eq!((limits::TEXT, limits::LINK, limits::UNPACKED), (262_144, 32_768, 1_048_576));
    assert_eq!((limits::CAPTION, limits::COMMAND, limits::ACTIONS), (500, 256, 10_000));
}
