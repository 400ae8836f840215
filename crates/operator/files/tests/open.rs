//! Tests for opening files in the forms that people actually save and send.

use files::{Flaw, Kind, Notes, Reader, open, unwrap};

const OPERATION: &str = r#"{"type":"invoke","process":0,"f":"read","key":"x"}"#;

fn opened(text: &str) -> String {
    open(text.as_bytes(), 1_000_000).expect("it is text").text
}

#[test]
fn a_scenario_is_recognised_first_and_a_log_last() {
    let kind =
        |name, text| Kind::of(name, text, |text| text.contains("invoke"), |text| text.contains("term"));
    for (text, wanted) in [
        ("# mine\n\nconsensus 1\ncaption \"invoke at term 3\"\n", Kind::Scenario),
        ("protocol raft\ncaption \"n1 leads at term 1\"", Kind::Scenario),
        ("invoke at term 3", Kind::History),
        ("term 3", Kind::Log),
        ("", Kind::Other),
    ] {
        assert_eq!(kind("a file", text), wanted, "{text}");
    }
    assert_eq!(kind("a.Scenario", "term 3"), Kind::Scenario);
    let suggestion = Kind::History.wrong_kind_message("h.edn");
    assert_eq!(suggestion.as_deref(), Some("this is a client history; try: consensus history h.edn"));
}

#[test]
fn a_scenario_only_loses_its_quote_markers() {
    let text = "consensus 1\n  # two  spaces\n";
    assert_eq!(opened(text), text);
    assert_eq!(opened("> consensus 1\n>   # two  spaces\n"), text);
    assert_eq!(opened(&format!("```\n{text}```\n")), format!("\n{text}\n"));
}

#[test]
fn invalid_bytes_and_oversized_files_are_reported() {
    let opened = open(b"consensus 1\ncaption \"\xe9\"\n", 100).expect("most of it is text");
    assert_eq!(opened.damage, Some((2, 10)));
    let valid = open("caption \"\u{fffd}\"".as_bytes(), 100).expect("it is text");
    assert_eq!(valid.damage, None, "a file may contain the replacement character itself");
    let refused = open(&[b'a'; 2_000_001], 2_000_000).expect_err("it is too large");
    assert_eq!(refused.0, "more than 2 MB of text, which is too much to open here");
}

/// Unwraps a line and returns its text, timestamp, source and number of layers.
fn inside(line: &str) -> (String, Option<i64>, Option<String>, usize) {
    let mut layers = 0;
    let found = unwrap(line, &|fields| fields.contains_key("server"), &mut |_| layers += 1);
    (found.text.into_owned(), found.at.map(|at| at.micros), found.source, layers)
}

#[test]
fn every_collector_prefix_is_removed() {
    let at = 1_709_632_861_005_000;
    let message = "a1 became leader at term 3";
    let json = format!(r#"{{"level":"info","ts":"2024-03-05T10:01:01.005Z","msg":"{message}"}}"#);
    let escaped = json.replace('"', "\\\"");
    let doubled = json.replace('"', "\"\"");
    for (line, source) in [
        (json.clone(), None),
        (format!("2024-03-05T10:01:01.005000123Z stderr F {json}"), None),
        (format!("2024-03-05T10:01:01.005000123Z {json}"), None),
        (format!("Mar 05 10:01:01 host-1 etcd[1234]: {json}"), Some("host-1")),
        (format!("etcd-1  | {json}"), Some("etcd-1")),
        (format!("[pod/etcd-1/etcd] {json}"), Some("etcd-1")),
        (format!(r#"{{"log":"{escaped}\n","stream":"stderr","time":"2024-03-05T10:01:01.1Z"}}"#), None),
        (format!(r#"{{"MESSAGE":"{escaped}","__REALTIME_TIMESTAMP":"1709632861009000"}}"#), None),
        (format!(r#"{{"insertId":"7","jsonPayload":{json},"timestamp":"2024-03-05T10:01:02Z"}}"#), None),
        (format!("\"2024-03-05 10:01:09\",\"host\",\"{doubled}\""), None),
        (format!("> \u{1b}[32m{json}\u{1b}[0m"), None),
        (format!("etcd-0 etcd {json}"), None),
        (format!("logs/etcd-1.log:{json}"), Some("logs/etcd-1.log")),
        (format!("etcd-1.log.2-18-{json}"), Some("etcd-1.log")),
        (format!("17:Mar 05 10:01:01 host-1 etcd[1234]: {json}"), Some("host-1")),
        (format!("3月 05 10:01:01 host-1 etcd[1234]: {json}"), Some("host-1")),
    ] {
        let (text, when, from, _) = inside(&line);
        assert_eq!((text.as_str(), when, from.as_deref()), (message, Some(at), source), "{line}");
    }
}

#[test]
fn a_plain_line_is_unchanged() {
    let own = r#"{"server":"n1","msg":"hello"}"#;
    assert_eq!(inside(own), (own.to_owned(), None, None, 0));
    for line in [
        "raft: a1 became leader at term 3",
        "2024-03-05 10:01:01.005 I | raft: a1 became leader at term 3",
        "10:01:01 raft: a1 became leader at term 3",
        "05-03-2024 10:01:01 raft: a1 became leader at term 3",
        "{",
        "",
    ] {
        let (text, _, source, layers) = inside(line);
        assert_eq!((text.as_str(), source, layers), (line, None, 0));
    }
}

#[test]
fn a_reader_gives_the_line_of_each_flaw() {
    let flaws = |bytes: &[u8]| {
        let mut reader = Reader::default();
        bytes.chunks(999).for_each(|chunk| reader.push(chunk, &mut |_, _| {}).expect("it is text"));
        reader.end(&mut |_, _| {}).expect("it is text").flaws
    };

    let valid = "é \u{fffd}\n".repeat(5000).into_bytes();
    assert_eq!(flaws(&valid), []);
    assert_eq!(flaws(&[&valid[..], b"\xe9\n", &valid, b"\xe9"].concat()), [(5001, Flaw::InvalidBytes)]);
    assert_eq!(flaws(b"a\rb\r\xe9\r"), [(3, Flaw::InvalidBytes)]);
    assert_eq!(flaws(format!("[{OPERATION},\n{OPERATION},\n").as_bytes()), [(2, Flaw::UnclosedList)]);
}

#[test]
fn reading_in_chunks_gives_the_same_lines() {
    let text = format!("[{OPERATION},\n{OPERATION}]\n");
    let mut lines = Vec::new();
    let mut reader = Reader::default();
    let mut take = |number: usize, line: &str| lines.push((number, line.to_owned()));
    for piece in text.as_bytes().chunks(7) {
        reader.push(piece, &mut take).expect("it is text");
    }
    let notes: Notes = reader.end(&mut take).expect("it is text");
    assert_eq!(lines, [(1, OPERATION.to_owned()), (2, OPERATION.to_owned())]);
    assert_eq!(notes.summary().as_deref(), Some("Read as a JSON array."));
}
