//! Checks that links are short and stable, and that malformed links are rejected safely.

use std::assert_matches;

use crate::common::{TOY, specs};
use proptest::prelude::*;
use scenario::{Expr, Line, link, parse, print};

/// A scenario with every kind of line, action and condition. `FROZEN` is its link in format version 1.
const EVERYTHING: &str = include_str!("everything.scenario");
const FROZEN: &str = include_str!("everything.link");
const FIXTURE: &str = include_str!("../../../../../tests/data/narration/22-actions.scenario");

#[test]
fn a_run_of_22_actions_fits_in_160_characters() {
    let scenario = parse(FIXTURE, &specs).expect("the fixture is valid");
    let acts = scenario.lines.iter().filter(|line| matches!(line, Line::Act { .. })).count();
    assert_eq!((scenario.config.servers, acts), (5, 22));
    let text = link::encode(&scenario, &TOY, 0x0123_4567_89ab_cdef).expect("the scenario fits in a link");
    println!(
        "22 actions as a link: {} characters (bar: 160), as text {}: {text}",
        text.len(),
        print(&scenario, &TOY).len()
    );
    assert!(text.len() <= 160);
}

#[test]
fn version_1_links_still_decode() {
    let decoded = link::decode(FROZEN, &specs).expect("the frozen link is valid");
    assert_eq!(decoded.fingerprint, link::short(7));
    assert_eq!(print(&decoded.scenario, &TOY), EVERYTHING);
}

#[test]
fn encoding_still_produces_the_frozen_link() {
    let scenario = parse(EVERYTHING, &specs).expect("the scenario is valid");
    assert_eq!(print(&scenario, &TOY), EVERYTHING, "it is canonical");
    assert_eq!(link::encode(&scenario, &TOY, 7).expect("the scenario fits in a link"), FROZEN);
}

#[test]
fn slugs_are_ignored_and_whole_urls_are_accepted() {
    let plain = link::decode(FROZEN, &specs);
    let named = format!("{}.{FROZEN}", link::slug("Without the up-to-date check, v1.2!"));
    assert_eq!(named.split('.').next(), Some("without-the-up-to-date-check-v1-2"));
    assert_eq!(link::decode(&named, &specs), plain);
    let address = format!("https://example.org/play#{named}");
    assert_eq!(
        link::from_fragment(&address, &specs),
        plain.map(link::Fragment::Link).map_err(link::FragmentError::Link)
    );
}

#[test]
fn stray_characters_copied_with_a_link_are_ignored() {
    let read =
        |text: &str| link::from_fragment(text, &specs).unwrap_or_else(|error| panic!("{text}: {error}"));
    let (half, rest) = FROZEN.split_at(FROZEN.len() / 2);
    for text in [
        format!("{FROZEN}."),
        format!("{FROZEN}),"),
        format!("{FROZEN}]\u{201d}"),
        format!("{half}\n  {rest}"),
        format!("{half}%0A{rest}%20"),
        format!("{half}%0A%3E%20{rest}"),
        format!("{half}=\r\n{rest}"),
        format!("{FROZEN}%22"),
        format!("{FROZEN}%E2%80%A6"),
        format!("{FROZEN}&utm_source=letter"),
    ] {
        assert_eq!(read(&text), read(FROZEN), "{text}");
    }
    let escaped = link::text_fragment(EVERYTHING);
    for end in [".", ")", "),", "]", ").", "&utm_source=letter", "&a=1&b=2."] {
        assert_eq!(read(&format!("{escaped}{end}")), read(&escaped), "{end}");
    }
    let quoted = link::text_fragment("consensus 1\nprotocol raft\n\ncaption \"It ends so.\"");
    assert_eq!(read(&format!("{quoted}).")), read(&quoted), "the scenario's own last character is kept");
    let twice = escaped.replace('%', "%25").replace('=', "%3D");
    assert_eq!(read(&twice), read(&escaped), "some apps escape links twice");
    assert_eq!(read(&escaped.replace("%20", "+")), read(&escaped), "forms encode a space as +");
}

#[test]
fn each_kind_of_invalid_link_has_its_own_error() {
    let cut = &FROZEN[..FROZEN.len() - 4];
    let edited = FROZEN.replacen('a', "b", 1);
    let long = "A".repeat(40_000);
    let newer = "this link was made by a newer version; open it where it came from, or update this copy";
    for (text, expected) in [
        ("", "this link doesn't contain a scenario"),
        ("readable-only.", "this link was truncated or edited (checksum mismatch)"),
        (cut, "this link was truncated or edited (checksum mismatch)"),
        (&edited, "this link was truncated or edited (checksum mismatch)"),
        ("a<script>", "this link was truncated or edited (invalid character U+003C)"),
        ("build-raft-999=2.", newer),
        ("build-raft-1=2.", "this link opens a game, not a run"),
        ("plan/etcd", "this link opens a plan, not a run"),
        ("https://example.org/play/", "this link doesn't contain a scenario"),
        ("https://example.org/lessons/a-lesson.html", "this link doesn't contain a scenario"),
        (&long, "this link has 40000 characters; the limit is 32768"),
        (&sealed("2", "1", "AAAA"), newer),
        (&sealed("1", "z", "AAAA"), newer),
        ("text99=consensus%201", newer),
        ("text=%4", "this link was truncated or edited (invalid `%` escape)"),
        ("text=%FF", "this link was truncated or edited (invalid `%` escape)"),
        (
            "text=crash%20n1",
            "line 1, column 1: this isn't a scenario; expected `consensus 1` as the first line",
        ),
    ] {
        let actual =
            link::from_fragment(text, &specs).map_or_else(|error| error.to_string(), |_| "no error".into());
        assert_eq!(actual, expected, "{text:.60}");
    }
    let none = |_: &str| None;
    let actual = link::decode(FROZEN, &none).map_or_else(|error| error.to_string(), |_| "no error".into());
    assert_eq!(actual, "this link uses a protocol that isn't available: `raft`");
}

/// Wraps arbitrary data in a link with a valid checksum.
fn sealed(format: &str, engine: &str, data: &str) -> String {
    const BASE_62: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    let body = format!("{format}{engine}{data}00000");
    let mut digest = protocol::Digest::default();
    digest.text(&body);
    let sum = digest.finish() % (62 * 62 * 62);
    let digits = [sum / 62 / 62, sum / 62 % 62, sum % 62];
    body + &digits
        .map(|digit| char::from(BASE_62[usize::try_from(digit).expect("small")]))
        .iter()
        .collect::<String>()
}

#[test]
#[ignore = "slow"]
fn a_short_link_that_decodes_to_too_much_data_is_rejected() {
    let mut scenario = parse("consensus 1\nprotocol raft\n", &specs).expect("the scenario is valid");
    let mut actual = |lines: Vec<Line>| {
        scenario.lines = lines;
        let text = link::encode(&scenario, &TOY, 0).expect("the scenario fits in a link");
        assert!(text.len() < 16_000, "{}", text.len());
        link::decode(&text, &specs).map_or_else(|error| error.to_string(), |_| "no error".into())
    };
    let prefix = "this link contains an invalid scenario: ";
    assert_eq!(actual(vec![Line::Stop; 30_000]), format!("{prefix}too many lines"));
    let caption = Line::Caption("x".repeat(500));
    assert_eq!(actual(vec![caption; 3_000]), format!("{prefix}the decoded data is too large"));
    let deep = (0..1_000).fold(Expr::Holds("a".into()), |inner, _| Expr::Not(Box::new(inner)));
    assert_eq!(actual(vec![Line::Expect(deep)]), format!("{prefix}a condition is nested too deeply"));
}

#[test]
fn encoding_fails_if_the_link_would_be_too_long() {
    let mut scenario = parse("consensus 1\nprotocol raft\n", &specs).expect("the scenario is valid");
    let noise = (0..200_u32).map(|i| {
        (0..400_u32).map(move |j| char::from_digit(10 + i * j * j % 97 * 7 % 26, 36).unwrap_or('?'))
    });
    scenario.lines = noise.map(|words| Line::Caption(words.collect())).collect();
    let error = link::encode(&scenario, &TOY, 0);
    assert_matches!(error, Err(link::LinkError::TooLong(_)));
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_decoder_never_panics_on_arbitrary_text(text in "\\PC{0,200}") {
        let _ = link::from_fragment(&text, &specs);
    }

    /// The checksum stops accidental damage, so these inputs get a valid one.
    #[test]
    fn arbitrary_data_is_rejected_or_decodes_to_a_valid_scenario(data in "[A-Za-z0-9_-]{0,120}") {
        if let Ok(decoded) = link::decode(&sealed("1", "1", &data), &specs) {
            let text = print(&decoded.scenario, &TOY);
            prop_assert_eq!(parse(&text, &specs), Ok(decoded.scenario));
        }
    }

    #[test]
    fn a_link_with_one_character_changed_is_rejected(at in 0..400_usize, c in "[A-Za-z0-9_-]") {
        let at = at % FROZEN.len();
        let edited = format!("{}{c}{}", &FROZEN[..at], &FROZEN[at + 1..]);
        if edited != FROZEN {
            prop_assert!(link::decode(&edited, &specs).is_err());
        }
    }

    #[test]
    fn an_edited_link_with_a_valid_checksum_does_not_panic(at in 0..400_usize, c in "[A-Za-z0-9_-]") {
        let data = &FROZEN[2..FROZEN.len() - 8];
        let at = at % data.len();
        let edited = format!("{}{c}{}", &data[..at], &data[at + 1..]);
        let _ = link::decode(&sealed("1", "1", &edited), &specs);
    }
}
