//! The fuzzed properties, which must hold for any input to the scenario and link parsers.
//!
//! `tests/rust/parsers.rs` checks them against the corpus and seeded mutations of it on every test run. The
//! targets in `tests/rust/fuzz` use libFuzzer for coverage-guided search.

use protocol::Digest;
use protocols::PROTOCOLS;
use scenario::link::{self, Fragment};
use scenario::{Scenario, TextError, limits, parse, print};

/// How many events to play. A few are enough, since the aim is to find panics in parsing and playback.
const EVENTS: u32 = 60;

/// Feeds arbitrary bytes to the scenario parser.
///
/// # Panics
/// If a property is violated.
pub fn try_text(bytes: &[u8]) {
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    match parse(text, &PROTOCOLS) {
        Ok(scenario) => try_scenario(&scenario),
        Err(error) => try_error(text, &error),
    }
}

/// Feeds arbitrary bytes to the link parser, both directly and wrapped in a link with a valid checksum, which
/// a fuzzer would rarely find by chance.
///
/// # Panics
/// If a property is violated.
pub fn try_link(bytes: &[u8]) {
    if let Ok(fragment) = std::str::from_utf8(bytes) {
        try_fragment(fragment);
    }
    try_fragment(&sealed(bytes));
}

/// Wraps the bytes in a link, mapping each byte to one payload character.
fn sealed(bytes: &[u8]) -> String {
    const SIGNS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let as_sign = |byte: &u8| if SIGNS.contains(byte) { *byte } else { SIGNS[usize::from(byte % 64)] };
    let body: String = bytes.iter().map(|byte| char::from(as_sign(byte))).collect();
    with_checksum(&format!("11{body}00000"))
}

/// Appends the three-digit checksum that detects a truncated or edited link.
pub fn with_checksum(body: &str) -> String {
    const DIGITS: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    let mut digest = Digest::default();
    digest.text(body);
    let sum = digest.finish() % 62_u64.pow(3);
    let digit = |place: u64| char::from(DIGITS[usize::try_from(place % 62).unwrap_or(0)]);
    format!("{body}{}{}{}", digit(sum / 62 / 62), digit(sum / 62), digit(sum))
}

fn try_fragment(fragment: &str) {
    match link::from_fragment(fragment, &PROTOCOLS) {
        Ok(Fragment::Link(decoded)) => try_scenario(&decoded.scenario),
        Ok(Fragment::Text(scenario)) => try_scenario(&scenario),
        Err(error) => try_message(&error.to_string()),
    }
}

/// Checks that an accepted scenario round-trips through text and a link, and can be played.
fn try_scenario(scenario: &Scenario) {
    let words = PROTOCOLS.spec(&scenario.protocol).expect("a parsed protocol is registered");
    let printed = print(scenario, words);
    assert!(printed.len() <= limits::UNPACKED, "{} bytes", printed.len());
    if printed.len() <= limits::TEXT {
        assert_eq!(parse(&printed, &PROTOCOLS).as_ref(), Ok(scenario), "{printed}");
    }
    if let Ok(link) = link::encode(scenario, words, 7) {
        let back = link::decode(&link, &PROTOCOLS).map(|decoded| decoded.scenario);
        assert_eq!(back.as_ref(), Ok(scenario), "{link} of {printed}");
    }
    play(scenario.clone());
}

/// Plays the first events. The opening position is ignored, because it may be far into the run.
fn play(mut scenario: Scenario) {
    scenario.open_at = None;
    let mut run = PROTOCOLS.open(scenario).unwrap_or_else(|error| panic!("{error}")).run;
    for _ in 0..EVENTS {
        if !run.step() {
            break;
        }
    }
    let before = run.position();
    assert!(!run.text().is_empty() && run.frame().position == before);
}

/// Checks that an error points into the text, or at the missing line just after it.
fn try_error(text: &str, error: &TextError) {
    let line = error.line as usize;
    let column = error.column as usize;
    let text = scenario::with_line_feeds(text);
    let lines: Vec<&str> = text.split('\n').chain([""]).collect();
    assert!((1..=lines.len()).contains(&line), "line {line} of {}: {error}", lines.len());
    let chars = lines[line - 1].chars().count();
    assert!((1..=chars + 1).contains(&column), "column {column} of {chars}: {error}");
    try_message(&error.to_string());
}

/// Checks that a message is non-empty, reasonably short and free of control and bidirectional characters.
fn try_message(message: &str) {
    assert!(!message.is_empty() && message.chars().count() < 500, "{message}");
    let marks = ['\u{61c}', '\u{200e}', '\u{200f}', '\u{2028}', '\u{2029}'];
    let hides = |c: char| {
        c.is_control() || marks.contains(&c) || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    assert!(!message.chars().any(hides), "{message:?}");
}
