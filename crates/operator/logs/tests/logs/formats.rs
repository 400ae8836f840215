//! The formats that are parsed, including invalid input.

use logs::line::Role;
use logs::{File, MAX_SERVERS, Observed};
use proptest::prelude::*;

fn read(files: &[(&str, &str)]) -> Result<Observed, String> {
    let files: Vec<File> = files.iter().map(|(name, text)| File { name, text }).collect();
    crate::read_files(&files, None)
}

fn first_violation(observed: &Observed) -> String {
    let Some(first) = observed.verdict.violations.first() else { return String::new() };
    format!("{}: {}", observed.location(observed.lines[first.position].location), observed.describe(first))
}

/// Returns each leader and its term, in log order.
fn leaders(observed: &Observed) -> Vec<(String, Option<u64>)> {
    let leads = observed.lines.iter().filter(|line| line.role == Some(Role::Leader));
    leads.map(|line| (line.server.to_string(), line.term)).collect()
}

#[test]
fn the_sample_shows_a_server_that_forgot_its_term_and_its_vote() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../www/operator/logs/a-disk-forgets-a-vote");
    let text = |name: &str| std::fs::read_to_string(format!("{folder}/{name}")).expect("it exists");
    let names = ["server-1.log", "server-2.log", "server-3.log"];
    let texts = names.map(text);
    let observed = read(&[0, 1, 2].map(|n| (names[n], texts[n].as_str()))).expect("the log is recognised");
    assert_eq!(observed.servers[0], "7a31c04be1d5f902");
    assert_eq!(observed.clock_shifts, [0, 0, 29_000], "the third clock is behind");
    assert_eq!(
        first_violation(&observed),
        "server-3.log, line 13: c95f1d27a08b64e3 went back from term 5 to term 4."
    );
    let keys: Vec<&str> =
        observed.verdict.violations.iter().map(|violation| violation.rule.rule().key).collect();
    assert_eq!(keys, ["terms-never-fall", "one-vote-per-term", "election-safety"]);
    let report = observed.report();
    assert!(report.starts_with("Safety violation: ") && !report.contains("not checked"), "{report}");
    assert!(observed.invariants_report().contains("Invariants not checked"));
}

#[test]
fn the_json_example_in_the_manual_is_valid() {
    let page = include_str!("../../../../../docs/trace.md");
    let (_, example) = page.split_once("```json\n").expect("there is one");
    let example = example.split("```").next().expect("it ends");
    let observed = read(&[("example", example)]).expect("the log is recognised");
    assert_eq!((observed.lines.len(), observed.skipped.len()), (example.lines().count() - 1, 0));
    assert_eq!((leaders(&observed).len(), first_violation(&observed)), (1, String::new()));
}

#[test]
fn the_manual_has_the_limit_on_servers() {
    let limits = include_str!("../../../../../docs/limits.md");
    assert!(limits.contains(&format!("| Servers in the logs | {MAX_SERVERS} |")));
}

#[test]
fn the_output_of_the_go_example_is_valid() {
    let page = include_str!("../../../../../docs/trace.md");
    for field in ["server", "at", "currentTerm", "role", "votedFor"] {
        assert!(page.contains(&format!("\t\t\"{field}\": ")), "{field}");
    }
    let printed = r#"{"at":1772366400000000,"currentTerm":0,"role":"Follower","server":"n1","votedFor":null}
{"at":1772366400150000,"currentTerm":1,"role":"Candidate","server":"n1","votedFor":"n1"}
{"at":1772366400152000,"currentTerm":1,"role":"Leader","server":"n1","votedFor":"n1"}
Test (3A): initial election ...
  ... Passed --   3.1  3   58   16204    0"#;
    let observed = read(&[("go test", printed)]).expect("the log is recognised");
    assert_eq!((observed.lines.len(), observed.when(1).as_str()), (3, "12:00:00.150"));
    assert_eq!(leaders(&observed), [("n1".to_owned(), Some(1))]);
}

#[test]
fn etcds_structured_log_is_parsed() {
    let text = r#"{"level":"info","ts":"2026-03-01T12:00:01.5Z","logger":"raft","caller":"x.go:1","msg":"a1 became candidate at term 2"}
{"level":"info","ts":"2026-03-01T12:00:01.6Z","msg":"a1 received MsgVoteResp from b2 at term 2"}
{"level":"warn","ts":"2026-03-01T12:00:01.6Z","msg":"slow disk"}
{"level":"info","ts":1772366401.75,"msg":"a1 became leader at term 2"}"#;
    let observed = read(&[("a", text)]).expect("the log is recognised");
    assert_eq!(observed.times, [0, 100_000, 250_000]);
    assert_eq!(leaders(&observed), [("n1".to_owned(), Some(2))]);
    assert_eq!((first_violation(&observed), observed.skipped.len()), (String::new(), 0));
}

#[test]
fn one_tikv_region_is_selected() {
    let text = r#"[2026/03/01 12:00:01.000 +00:00] [INFO] [raft.rs:1] ["became candidate at term 6"] [term=6] [raft_id=3] [region_id=2]
[2026/03/01 12:00:01.010 +00:00] [INFO] [raft.rs:1] ["[logterm: 5, index: 8, vote: 0] cast vote for 3 [logterm: 5, index: 7] at term 6"] ["msg type"=MsgRequestVote] [raft_id=4] [region_id=2]
[2026/03/01 12:00:01.020 +00:00] [INFO] [raft.rs:1] ["received votes response"] [term=6] [type=MsgRequestVoteResponse] [approvals=2] [rejections=0] [from=4] [vote=true] [raft_id=3] [region_id=2]
[2026/03/01 12:00:01.020 +00:00] [INFO] [raft.rs:1] ["became leader at term 6"] [term=6] [raft_id=3] [region_id=2]
[2026/03/01 12:00:01.030 +00:00] [INFO] [raft.rs:1] ["became leader at term 9"] [term=9] [raft_id=77] [region_id=5]"#;
    let observed = read(&[("tikv.log", text)]).expect("the log is recognised");
    let group = observed.group.as_ref().expect("there are two");
    assert_eq!((group.name.as_str(), group.others.as_slice()), ("2", &["5".to_owned()][..]));
    assert_eq!(leaders(&observed), [("n1".to_owned(), Some(6))]);
    assert_eq!(
        first_violation(&observed),
        "tikv.log, line 2: Server 4 voted for server 3, whose last entry (index 7, term 5) is older than its own (index 8, term 5)."
    );
    let other = crate::read_files(&[File { name: "tikv.log", text }], Some("5")).expect("it exists");
    assert_eq!(leaders(&other).len(), 1);
    assert!(crate::read_files(&[File { name: "tikv.log", text }], Some("7")).is_err());
}

#[test]
fn the_pages_json_export_is_parsed() {
    let text = r#"{"format":"consensus-playground events","version":1,"title":"","protocol":"raft","servers":2,"clients":0,"off":[]}
{"position":1,"at":0,"line":"boot -> n1 up; n2 up"}
{"position":2,"at":150000,"place":"n1","line":"timer election -> term 1; Candidate; send RequestVote to n2","text":"n1 stands."}
{"position":3,"at":160000,"place":"n2","line":"get RequestVote from n1 {term 1, candidate_id n1, last_log_index 0, last_log_term 0} -> term 1; send RequestVoteReply to n1"}
{"position":4,"at":171000,"place":"n1","line":"get RequestVoteReply from n2 {term 1, vote_granted true} -> Leader; log 1"}"#;
    let observed = read(&[("run.jsonl", text)]).expect("the log is recognised");
    assert_eq!((leaders(&observed), observed.skipped.len()), (vec![("n1".to_owned(), None)], 0));
    assert_eq!(observed.times.last(), Some(&171_000));
}

#[test]
fn collector_prefixes_are_stripped() {
    let text = "etcd-1  | 2026-03-01 12:00:01.5 I | raft: a1 became leader at term 2\n\
                [pod/etcd-1/etcd] {\"ts\":\"2026-03-01T12:00:02Z\",\"msg\":\"raft.node: b2 elected leader a1 at term 2\"}";
    let observed = read(&[("all", text)]).expect("the log is recognised");
    assert_eq!((observed.lines.len(), observed.times), (2, vec![0, 500_000]));
}

#[test]
fn files_of_one_server_share_a_clock() {
    let old = "12:00:01 a1 became candidate at term 2\n12:00:05 a1 became leader at term 2";
    let new = "12:00:05 a1 became follower at term 3";
    let other = "12:00:00 raft.node: b2 elected leader a1 at term 2";
    let observed = read(&[("new", new), ("old", old), ("other", other)]).expect("the log is recognised");
    assert_eq!(
        (observed.clock_shifts.clone(), first_violation(&observed)),
        (vec![0, 5_000_000], String::new())
    );
}

/// Formats a trace event of etcd's library.
fn event(name: &str, server: u8, role: &str, state: &str, log: u64, message: &str) -> String {
    let message = if message.is_empty() { String::new() } else { format!(r#","msg":{{{message}}}"#) };
    format!(
        r#"{{"name":"{name}","nid":"{server}","state":{{{state}}},"role":"State{role}","log":{log},"conf":[["1","2","3"],[]]{message}}}"#
    )
}

#[test]
fn etcd_trace_events_are_parsed() {
    let state =
        |term: u64, vote: u64, commit: u64| format!(r#""term":{term},"vote":"{vote}","commit":{commit}"#);
    let confirms = r#""type":"MsgAppResp","term":2,"from":"2","to":"1","index":3,"reject":false"#;
    let lines = |commit: u64, confirmed: &str| {
        [
            event("InitState", 1, "Follower", &state(1, 0, 2), 2, ""),
            event("BecomeCandidate", 1, "Candidate", &state(2, 1, 2), 2, ""),
            event(
                "ReceiveRequestVoteResponse",
                1,
                "Candidate",
                &state(2, 1, 2),
                2,
                r#""type":"MsgVoteResp","term":2,"from":"3","to":"1","reject":false"#,
            ),
            event("BecomeLeader", 1, "Leader", &state(2, 1, 2), 2, ""),
            event("Replicate", 1, "Leader", &state(2, 1, 2), 4, ""),
            event("ReceiveAppendEntriesResponse", 1, "Leader", &state(2, 1, 2), 4, confirmed),
            event("Commit", 1, "Leader", &state(2, 1, commit), 4, ""),
        ]
        .join("\n")
    };
    let kept = read(&[("trace", &lines(3, confirms))]).expect("the log is recognised");
    assert_eq!((first_violation(&kept), leaders(&kept)[0].1), (String::new(), Some(2)));
    let violations = read(&[("trace", &lines(4, confirms))]).expect("the log is recognised");
    assert_eq!(
        first_violation(&violations),
        "trace, line 7: Server 1 committed entry 4, which was acknowledged by only 1 of 3 voters (server 1)."
    );
}

#[test]
fn an_ignored_higher_term_shows_in_the_next_trace_event() {
    let state = |term: u64| format!(r#""term":{term},"vote":"0","commit":0"#);
    let heartbeat = r#""type":"MsgHeartbeat","term":3,"from":"2","to":"1""#;
    let lines = |next: u64| {
        let hears = event("ReceiveAppendEntriesRequest", 1, "Leader", &state(2), 0, heartbeat);
        [hears, event("Ready", 1, "Follower", &state(next), 0, "")].join("\n")
    };
    assert_eq!(first_violation(&read(&[("t", &lines(3))]).expect("the log is recognised")), "");
    assert_eq!(
        first_violation(&read(&[("t", &lines(2))]).expect("the log is recognised")),
        "t, line 2: Server 1 stayed in term 2 after learning of term 3 from server 2."
    );
}

#[test]
fn causes_come_first_whatever_the_clocks_say() {
    let one = r#"{"server":"n1","at":1000,"currentTerm":2,"role":"Candidate"}
{"server":"n1","at":9000,"received":{"kind":"RequestVoteReply","from":"n2","term":2,"voteGranted":true}}"#;
    let two = r#"{"server":"n2","at":400,"currentTerm":2,"votedFor":"n1","received":{"kind":"RequestVote","from":"n1","term":2}}"#;
    for files in [[("1", one), ("2", two)], [("2", two), ("1", one)]] {
        let observed = read(&files).expect("the log is recognised");
        let order: Vec<u8> = observed.lines.iter().map(|line| line.server.0).collect();
        assert_eq!((order, observed.times), (vec![1, 2, 1], vec![0, 0, 8000]));
        assert_eq!(observed.clock_shifts.iter().sum::<i64>(), 600);
    }
    let untimed = |text: &str| text.replace(r#""at":"#, r#""was":"#);
    let observed = read(&[("2", &untimed(two)), ("1", &untimed(one))]).expect("the log is recognised");
    assert_eq!(observed.lines[0].server.0, 1, "without times the causes are enough");
}

#[test]
fn an_invalid_line_is_reported_and_skipped() {
    let good = r#"{"server":"n1","currentTerm":2,"colour":"red"}"#;
    for (line, text, column) in [
        (
            r#"{"server":"n1","currentTerm":"two"}"#,
            "expected currentTerm to be a whole number from 0 to 4294967295, but found \"two\"",
            16,
        ),
        (
            r#"{"server":"n1","role":"Boss"}"#,
            "expected role to be one of Follower, PreCandidate, Candidate, Leader, but found \"Boss\"",
            16,
        ),
        (r#"{"server":7}"#, "expected server to be a server name of at most 60 characters, but found 7", 2),
        (
            r#"{"server":"n1","sent":{"kind":"Vote","to":"n2"}}"#,
            "expected kind to be one of RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, PreVote, PreVoteReply, TimeoutNow, InstallSnapshot, InstallSnapshotReply, but found \"Vote\"",
            24,
        ),
        (r#"{"server":"n1""#, "invalid JSON: EOF while parsing an object", 14),
    ] {
        let observed = read(&[("log", &format!("{good}\n{line}"))]).expect("one line is good");
        let [remark] = &observed.skipped[..] else { panic!("{line}: {:?}", observed.skipped) };
        assert_eq!((remark.text.as_str(), remark.location.line, remark.column), (text, 2, column));
        assert!(observed.report().contains("Skipped log, line 2"));
        let error = read(&[("log", line)]).expect_err("nothing is left");
        assert!(error.starts_with("log, line 1, column "), "{error}");
    }
    assert!(
        read(&[("log", "hello")]).expect_err("it says nothing").contains("no Raft events were recognised")
    );
}

#[test]
fn a_run_of_another_protocol_is_refused() {
    let run = "    1          0ms -   boot -> n1 up; n2 up\n    2     20.5ms n2  get PROPOSAL from n1 {zxid 1.1} -> log 1";
    let error = read(&[("zab.trace", run)]).expect_err("it is not Raft");
    assert_eq!(
        error,
        "zab.trace, line 2, column 1: “PROPOSAL” isn't a Raft message, and only Raft runs can be read"
    );
    let shared = r#"{"format":"consensus-playground events","version":1,"protocol":"paxos"}"#;
    let error = read(&[("run.jsonl", shared)]).expect_err("it is not Raft");
    assert_eq!(error, "run.jsonl, line 1, column 53: this is a “paxos” run, and only Raft runs can be read");
}

#[test]
fn the_number_of_servers_is_limited() {
    let lines: Vec<String> =
        (0..=MAX_SERVERS).map(|n| format!(r#"{{"server":"s{n}x","currentTerm":1}}"#)).collect();
    let observed = read(&[("log", &lines.join("\n"))]).expect("the others are read");
    assert_eq!((observed.servers.len(), observed.skipped.len()), (MAX_SERVERS, 1));
}

/// Fragments that combine into almost valid lines.
const PIECES: [&str; 24] = [
    "a1 became leader at term 3",
    "a1 became candidate at term ",
    "[logterm: 2, index: 7, vote: ",
    "] cast MsgVote for ",
    " [logterm: 99999999999999999999, index: 18446744073709551615] at term 3",
    "received MsgVoteResp from b2 at term 3",
    "switched to configuration voters=(1 2)&&(",
    "newRaft a1 [peers: [a1,b2], term: 3, commit: 18446744073709551615, applied: 1, lastindex: 18446744073709551615, lastterm: 2]",
    "2026-03-01 12:00:00.1 ",
    "9999-12-31T23:59:59.999999+99:99 ",
    r#"{"server":"n1","at":-9223372036854775808,"#,
    r#"{"server":"n2","at":9223372036854775807,"currentTerm":4294967295,"role":"Leader"}"#,
    r#""entries":[{"index":9007199254740992,"term":0}],"lastLogIndex":0}"#,
    r#"{"server":"n1","currentTerm":1,"role":"Leader","lastLogIndex":9007199254740992,"commitIndex":9007199254740992}"#,
    r#"{"nid":"1","name":"Commit","state":{"term":2,"vote":"3","commit":18446744073709551615},"log":18446744073709551615}"#,
    r#"{"members":[["n1"],["n2","n3"]]}"#,
    "    1          0ms -   boot -> n1 up; n2 up (term 2, log 18446744073709551615)",
    "    2          0ms n1  get AppendEntries from n2 {term 1, prev_log_index 18446744073709551615, prev_log_term 1, entries 0: x (term 1), 18446744073709551615: y (term 2), leader_commit 1}",
    " -> log 3; commit 2; snapshot 18446744073709551615",
    "é“",
    "\n",
    "\n",
    "\n",
    "]",
];

#[test]
fn extreme_timestamps_do_not_overflow() {
    let log = r#"{"server":"n1","at":-9223372036854775808,"role":"Leader"}
{"server":"n2","at":9223372036854775807,"role":"Leader"}"#;
    assert!(read(&[("a", log)]).is_ok());
}

proptest! {
    #[test]
    fn no_input_causes_a_panic(pieces in prop::collection::vec(0..PIECES.len(), 0..24), noise in ".{0,40}") {
        let text: String = pieces.into_iter().map(|piece| PIECES[piece]).collect();
        for files in [vec![("a", text.as_str())], vec![("a", text.as_str()), ("b", noise.as_str()), ("c", text.as_str())]] {
            match read(&files) {
                Ok(observed) => prop_assert!(!observed.report().is_empty() && !observed.lines.is_empty()),
                Err(error) => prop_assert!(!error.is_empty()),
            }
        }
    }
}

#[test]
fn timestamps_in_whole_seconds_are_not_mistaken_for_clock_skew() {
    let leader = "2026-03-01 10:00:05.700000 I | raft: a1 became leader at term 2\n";
    let follower = "raft2026/03/01 10:00:05 INFO: raft.node: b2 elected leader a1 at term 2\n";
    let observed = read(&[("a1", leader), ("b2", follower)]).expect("both files parse");
    assert_eq!((observed.lines.len(), observed.clock_shifts), (2, vec![0, 0]));
}

#[test]
fn a_log_is_recognised_by_an_event_or_by_its_program() {
    for log in [
        "12:00:00 a1 became leader at term 3",
        r#"{"server":"n1","currentTerm":"three"}"#,
        "2026-03-01 12:00:00.000000 I | etcdmain: etcd Version: 3.4.16",
    ] {
        assert!(logs::is_log(log), "{log}");
    }
    for other in ["", "Dear all,", "2026-03-01 12:00:00,Ann", "servers 3\ncaption \"n1 leads in term 1\""] {
        assert!(!logs::is_log(other), "{other}");
    }
}
