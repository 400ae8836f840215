//! Checks that logs only get the all-clear if everything in them was checked.

use crate::{assert_mentions, read, read_files};
use logs::{File, Logs, Observed};

const ALL_CLEAR: &str = "No safety violation";

/// n1 is elected, in the JSON lines format.
const ELECTION: &str = r#"{"members":["n1","n2","n3"]}
{"server":"n1","at":1000000,"currentTerm":2,"role":"Candidate","votedFor":"n1"}
{"server":"n1","at":1020000,"currentTerm":2,"role":"Leader"}
"#;

fn one(text: &str) -> Observed {
    read(&[("log", text)]).expect("the log is recognised")
}

fn of_bytes(bytes: &[u8]) -> Observed {
    let mut logs = Logs::new(None);
    logs.begin("log");
    logs.push(bytes).and_then(|()| logs.end()).expect("it is text");
    Observed::of(logs).expect("the log is recognised")
}

#[track_caller]
fn assert_unknown(observed: &Observed, reason: &str) {
    let headline = observed.answer().headline;
    assert!(headline.starts_with(&format!("Safety unknown: {reason}")), "{headline}");
    assert_eq!((observed.is_fully_checked(), observed.summary().unchecked), (false, Some(headline)));
    assert_mentions(&(observed.report() + &observed.invariants_report()), &[], &[ALL_CLEAR, "that hold"]);
}

#[test]
fn a_violation_in_a_quiet_group_is_the_answer() {
    let line = |event: &str, id: u8, region: u8| {
        format!(
            "[2026/03/01 12:00:01.000 +00:00] [INFO] [raft.rs:1] [\"became {event}\"] [raft_id={id}] [region_id={region}]\n"
        )
    };
    let busy: String = (1..6).map(|term| line(&format!("candidate at term {term}"), 71, 7)).collect();
    let text = busy + &line("leader at term 3", 91, 9) + &line("leader at term 3", 92, 9);

    let summary = one(&text).summary();
    assert_eq!((summary.group.as_deref(), summary.violations[0].kind), (Some("9"), "election-safety"));

    let requested = read_files(&[File { name: "log", text: &text }], Some("7")).expect("the group exists");
    assert!(requested.report().ends_with("No safety violation was found in Raft group 7."));
}

#[test]
fn a_violation_in_a_replaced_cluster_is_the_answer() {
    let old = "10:00:00 a1 became leader at term 2\n10:00:01 raft.node: a2 elected leader a1 at term 2\n\
               10:00:02 a2 became leader at term 2\n";
    let new = "11:00:00 b1 became leader at term 2\n11:00:01 raft.node: b2 elected leader b1 at term 2\n";
    let headline = read(&[("old", old), ("new", new)]).expect("the logs are recognised").answer().headline;
    assert_eq!(headline, "Safety violation: a1 and a2 were both leader in term 2.");
}

#[test]
fn a_json_line_that_was_not_understood_leaves_safety_unknown() {
    for (line, reason) in [
        (
            r#"{"server":"n3","at":1040000.5,"currentTerm":2,"role":"Leader"}"#,
            "was skipped: expected at to be",
        ),
        (r#"{"server":"n3","currentTerm":2,"ro"#, "was skipped: invalid JSON"),
        (r#"{"ser"#, "was skipped: expected a whole JSON object"),
        (r#"{"node":"n3","currentTerm":2,"role":"Leader"}"#, "was skipped: expected a whole JSON object"),
    ] {
        assert_unknown(&one(&format!("{ELECTION}{line}")), &format!("log, line 4 {reason}"));
    }
}

#[test]
fn a_field_is_misnamed_if_its_file_lacks_the_proper_one() {
    let message = r#"{"server":"n1","sent":{"kind":"AppendEntries","to":"n2","prevLogIndex":0}}"#;
    let text = format!("{ELECTION}{message}");
    for (proper, name, line) in [
        ("currentTerm", "term", 2),
        ("currentTerm", "current_term", 2),
        ("role", "state", 2),
        ("prevLogIndex", "prev_log_index", 4),
    ] {
        let reason =
            format!("line {line} has the unknown field “{name}”, and no line of that file has “{proper}”");
        assert_unknown(&one(&text.replace(proper, name)), &format!("log, {reason}"));
    }

    let files = [("a", ELECTION), ("b", r#"{"server":"n3","term":2,"role":"Leader"}"#)];
    assert_unknown(&read(&files).expect("the logs are recognised"), "b, line 1 has the unknown field “term”");
}

#[test]
fn an_unknown_field_in_an_entry_may_be_its_command_if_copies_differ() {
    let line =
        |server, fields| format!(r#"{{"server":"{server}","entries":[{{"index":1,"term":2,{fields}}}]}}"#);
    let both = |first, second| one(&format!("{ELECTION}{}\n{}", line("n1", first), line("n2", second)));

    assert_unknown(&both(r#""cmd":"x=1""#, r#""cmd":"x=2""#), "log, line 5 has the unknown field “cmd”");
    assert!(both(r#""type":"normal""#, r#""type":"normal""#).is_fully_checked());
    assert!(both(r#""command":1,"offset":7"#, r#""command":1,"offset":9"#).is_fully_checked());
}

#[test]
fn json_lines_that_test_no_invariant_leave_safety_unknown() {
    let observed = one(&ELECTION.replace("currentTerm", "epoch"));
    assert_unknown(&observed, "no invariant could be checked");
    assert_mentions(&observed.answer().headline, &["“epoch”"], &[]);
}

#[test]
fn unrelated_output_and_extra_fields_do_not_matter() {
    let extra = r#"{"server":"n1","term":2,"state":"Candidate","commit":"9f3c2ab"}"#;
    let report =
        one(&format!("=== RUN TestElection\n{ELECTION}{extra}\n{{\"msg\":\"done\"}}\nPASS")).report();
    assert_mentions(
        &report,
        &[ALL_CLEAR, "Ignored fields: “commit”, “state” and “term”."],
        &["Safety unknown"],
    );
}

#[test]
fn a_violation_counts_although_a_line_was_skipped() {
    let rest =
        "{\"server\":\"n2\",\"role\":\"Boss\"}\n{\"server\":\"n3\",\"currentTerm\":2,\"role\":\"Leader\"}";
    let answer = one(&format!("{ELECTION}{rest}")).answer();
    assert!(answer.headline.starts_with("Safety violation: "), "{}", answer.headline);
    assert_mentions(&answer.details[0], &["log, line 4 was skipped"], &[]);
}

#[test]
fn an_invalid_byte_only_matters_in_a_line_of_the_json_format() {
    assert!(of_bytes(b"caf\xe9\na1 became leader at term 2").is_fully_checked());
    assert!(of_bytes(&[ELECTION.as_bytes(), b"debug: caf\xe9"].concat()).is_fully_checked());

    let own = [b"caf\xe9\n", ELECTION.as_bytes(), b"{\"server\":\"caf\xe9\",\"currentTerm\":2}"].concat();
    assert_unknown(&of_bytes(&own), "log, line 5 couldn't be read: it isn't valid UTF-8");
}

#[test]
fn a_truncated_gzip_file_leaves_safety_unknown() {
    // A gzip header, and an uncompressed block that promises 255 bytes.
    let bytes = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\x01\xff\0\0\xffa1 became leader at term 2\na2 bec";
    assert_unknown(&of_bytes(bytes), "log, line 2 couldn't be read: the compressed file is truncated");
}

#[test]
fn a_log_that_tests_no_invariant_does_not_get_the_all_clear() {
    let observed = one("10:00:00 etcdserver: no leader");
    assert!(observed.is_fully_checked());
    assert!(observed.report().ends_with("These logs don't record enough to check any safety invariant."));
}
