//! Logs as people supply them: wrapped by collectors, filtered, mixing several groups, or from servers that
//! crashed at an awkward moment. None of that may lead to a false violation.

use logs::{File, MAX_LINES, Observed};

const A: &str = "5a1e0c44d2b39f01";
const B: &str = "6b2f1d55e3c4a012";
const C: &str = "7c302e66f4d5b123";

fn read(files: &[(&str, &str)], group: Option<&str>) -> Result<Observed, String> {
    let files: Vec<File> = files.iter().map(|(name, text)| File { name, text }).collect();
    crate::read_files(&files, group)
}

fn one(text: &str) -> Observed {
    read(&[("log", text)], None).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Returns the keys of the violated rules.
fn violations(observed: &Observed) -> Vec<&'static str> {
    observed.verdict.violations.iter().map(|violation| violation.rule.rule().key).collect()
}

/// Returns the times and messages of a server that votes twice in one term.
fn double_vote() -> [(&'static str, String); 3] {
    let vote = |whom: &str| {
        format!(
            "{A} [logterm: 2, index: 9, vote: 0] cast MsgVote for {whom} [logterm: 2, index: 9] at term 3"
        )
    };
    [
        ("10:01:01.005", format!("{A} became follower at term 3")),
        ("10:01:01.006", vote(B)),
        ("10:01:02.006", vote(C)),
    ]
}

/// Formats a line from its time of day and its message.
type Format<'a> = &'a dyn Fn(&str, &str) -> String;

#[test]
fn every_collector_format_gives_the_same_result() {
    let json = |at: &str, text: &str| {
        format!(r#"{{"level":"info","ts":"2026-03-05T{at}Z","logger":"raft","msg":"{text}"}}"#)
    };
    let quoted = |text: &str| text.replace('"', "\\\"");
    let formats: [(&str, Format); 10] = [
        ("etcd", &json),
        ("containerd", &|at, text| format!("2026-03-05T{at}000123Z stderr F {}", json(at, text))),
        ("the journal", &|at, text| format!("Mar 05 {} host-1 etcd[12]: {}", &at[..8], json(at, text))),
        ("docker's file", &|at, text| {
            format!(
                r#"{{"log":"{}\n","stream":"stderr","time":"2026-03-05T{at}Z"}}"#,
                quoted(&json(at, text))
            )
        }),
        ("PD", &|at, text| format!(r#"[2026/03/05 {at} +00:00] [INFO] [raft.go:765] ["{text}"]"#)),
        ("logfmt", &|at, text| format!(r#"time="2026-03-05T{at}Z" level=info msg="{text}""#)),
        ("Go's logger", &|at, text| format!("raft2026/03/05 {at} INFO: {text}")),
        ("an issue", &|at, text| format!("> 2026-03-05 {at} I | raft: {text}")),
        ("several machines", &|at, text| format!("node-1 2026-03-05T{at}Z [INFO]  raft: {text}")),
        ("compose", &|at, text| format!("etcd2-1  | {}", json(at, text))),
    ];
    for (name, format) in formats {
        let text: Vec<String> = double_vote().iter().map(|(at, text)| format(at, text)).collect();
        let observed = one(&text.join("\n"));
        assert_eq!(violations(&observed), ["one-vote-per-term"], "{name}");
        assert_eq!(observed.times, [0, 1000, 1_001_000], "{name}");
        assert_eq!(observed.when(2), "10:01:02.006", "{name}");
    }
}

#[test]
fn colour_codes_and_non_breaking_spaces_change_neither_the_answer_nor_its_quotations() {
    let log = "[7] 2026/03/02 10:00:00.000000 [INF] Starting nats-server
[7] 2026/03/02 10:00:00.000100 [INF]   Name:     nats-a
[7] 2026/03/02 10:00:02.000000 [INF] Self is new JetStream cluster metadata leader";
    let state = |text: &str| serde_json::to_value(one(text).summary().state).expect("it can be serialized");

    assert_eq!(one(log).servers, ["nats-a"]);
    for altered in [log.replace("INF", "\u{1b}[32mINF\u{1b}[0m"), log.replace(' ', "\u{a0}")] {
        assert_eq!(state(&altered), state(log), "{altered}");
    }

    let in_dockers_file = |line| format!(r#"{{"log":"{line}\n","stream":"stderr"}}"#);
    let wrapped = log.lines().map(in_dockers_file).collect::<Vec<_>>().join("\n");
    assert_eq!(state(&wrapped.replace("INF", r"\u001b[32mINF\u001b[0m")), state(&wrapped));
}

#[test]
fn another_programs_json_lines_are_ignored() {
    let [(_, first), (_, second), (_, third)] = double_vote();
    let observed =
        one(&format!("{first}\n{{\"protocol\":\"HTTP/1.1\",\"uri\":\"/health\"}}\n{second}\n{third}"));
    assert_eq!((violations(&observed), observed.lines.len()), (vec!["one-vote-per-term"], 3));
}

#[test]
fn the_newest_line_may_come_first() {
    let observed = one(&format!(
        "10:01:02 {A} became leader at term 3\n10:01:01 {A} became candidate at term 3\n10:00:02 {A} became follower at term 2"
    ));
    assert_eq!(violations(&observed), [""; 0]);
    assert!(observed.report().contains("log lists the newest line first, so it was read in reverse."));
}

#[test]
fn a_rotated_log_is_one_server_and_its_lines_keep_their_locations() {
    let files = [
        ("a.log", "10:02:00 raft: failed to contact quorum of nodes, stepping down"),
        ("a.log.2", "10:00:00 raft: entering follower state"),
        ("a.log.1", "10:00:30 compacted\n10:01:00 raft: entering leader state"),
    ];
    let observed = read(&files, None).expect("the logs are recognised");
    let locations: Vec<String> = observed.lines.iter().map(|line| observed.location(line.location)).collect();
    assert_eq!(locations, ["a.log.2, line 1", "a.log.1, line 2", "a.log, line 1"]);
    assert_eq!(observed.servers, ["a.log"]);
}

#[test]
fn numbered_files_that_overlap_in_time_are_different_servers() {
    let log = "10:00:00 raft: entering follower state\n10:05:00 compacted";
    let observed = read(&[("raft.log.1", log), ("raft.log.2", log)], None).expect("the logs are recognised");
    assert_eq!(observed.servers, ["raft.log.1", "raft.log.2"]);
}

#[test]
fn grep_may_print_the_newest_rotated_file_first() {
    let observed = one(&format!(
        "a.log:10:05:00 {A} became candidate at term 3\na.log:10:05:01 {A} became leader at term 3\n\
         a.log.1:10:00:00 {A} became follower at term 2"
    ));
    assert_eq!((violations(&observed), observed.summary().term), (vec![], Some(3)));
}

#[test]
fn named_groups_are_kept_apart() {
    let text = "1 became follower at term 2 channel=orders node=1\n\
                1 became follower at term 0 channel=my-goods node=1\n\
                1 became follower at term 1 channel=my-goods node=1";
    let observed = one(text);
    let group = observed.group.as_ref().expect("there are two");
    assert_eq!((group.name.as_str(), group.others.as_slice()), ("my-goods", &["orders".to_owned()][..]));
    assert_eq!((violations(&observed), observed.lines.len()), (vec![], 2));
    assert_eq!(read(&[("log", text)], Some("orders")).expect("it exists").lines.len(), 1);
    assert_eq!(
        read(&[("log", text)], Some("goods")).expect_err("there is none"),
        "these logs have no Raft group called goods"
    );
}

#[test]
fn a_shutdown_reaches_the_requested_group_however_many_there_are() {
    let groups = (10..50).map(|region| format!("[region {region}] 3 became leader at term 2\n"));
    let text = groups.rev().collect::<String>() + "receive signal 15, stopping server...";
    let answer = read(&[("log", &text)], Some("49")).expect("it exists").answer().text();
    assert!(answer.contains("was shut down"), "{answer}");
}

#[test]
fn regions_are_groups_in_the_old_tikv_format() {
    let observed = one("[region 12] 3 became leader at term 2\n[region 14] 5 became leader at term 2\n\
                        [region 14] 5 became follower at term 3");
    assert_eq!(violations(&observed), [""; 0]);
    assert_eq!(observed.group.map(|group| group.name).as_deref(), Some("14"));
}

#[test]
fn containers_with_the_same_server_id_are_in_different_groups() {
    let text = "zero-1   | 1 became leader at term 2\nalpha-1  | 1 became follower at term 1\nalpha-1  | 1 became leader at term 2";
    let observed = one(text);
    assert_eq!((violations(&observed), observed.lines.len()), (vec![], 2));
    assert_eq!(observed.group.map(|group| group.name).as_deref(), Some("alpha"));
    assert_eq!(read(&[("log", text)], Some("zero")).expect("it exists").lines.len(), 1);
}

#[test]
fn daily_files_share_a_group_but_different_programs_do_not() {
    let found = |[one_file, other]: [&str; 2]| {
        one(&format!("{one_file}:1 became leader at term 2\n{other}:1 became follower at term 3")).lines.len()
    };
    assert_eq!([["pd-03-01.log", "pd-03-02.log"], ["zero.log", "alpha.log"]].map(found), [2, 1]);
}

#[test]
fn an_anonymous_writers_cluster_can_be_selected() {
    let lacks = |peer: &str| format!("[WARN] raft: failed to contact: server-id={peer} time=1s\n");
    let main = lacks("a2") + &lacks("a3");
    let other = lacks("b2") + &lacks("b3");
    let observed = read(&[("main", &main), ("other", &other)], Some("other")).expect("it exists");
    assert_eq!(observed.servers, ["other", "b2", "b3"]);
}

#[test]
fn unconnected_clusters_are_separate_groups() {
    let leads = |leader: &str, follower: &str| {
        format!("{leader} became leader at term 2\nraft.node: {follower} elected leader {leader} at term 2")
    };
    let main = leads("a1", "a2");
    let events = leads("b1", "b2");
    let observed = read(&[("main", &main), ("events", &events)], None).expect("the logs are recognised");
    assert_eq!((violations(&observed), observed.lines.len()), (vec![], 2));
    let other =
        read(&[("main", &main), ("events", &events)], Some("b2")).expect("a server also names its group");
    assert_eq!(other.servers, ["b1", "b2"]);
}

#[test]
fn a_server_may_stop_before_it_has_saved_what_it_logged() {
    let starts_election =
        format!("10:00:00 {A} became follower at term 4\n10:01:00 {A} became candidate at term 5\n");
    let starts = format!(
        "10:01:20 {A} became follower at term 4\n10:01:20 newRaft {A} [peers: [{A},{B},{C}], term: 4, commit: 8, applied: 0, lastindex: 9, lastterm: 4]"
    );
    assert_eq!(violations(&one(&format!("{starts_election}{starts}"))), [""; 0]);
    let answered = format!("10:01:01 {A} received MsgVoteResp from {B} at term 5\n");
    assert_eq!(
        violations(&one(&format!("{starts_election}{answered}{starts}"))),
        ["terms-never-fall"],
        "it had sent a request, so it had persisted the term"
    );
    let follows = format!("10:00:00 raft.node: {A} elected leader {B} at term 5\n");
    let late = starts.replace("10:01:20", "16:00:00");
    assert_eq!(
        violations(&one(&format!("{follows}{late}"))),
        ["terms-never-fall"],
        "it had followed for hours"
    );
}

#[test]
fn a_recreated_cluster_may_reuse_terms() {
    let observed = one(&format!(
        "10:00:00 {A} became leader at term 4\n11:00:00 {A} became follower at term 0\n\
         11:00:00 newRaft {A} [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n11:00:01 {A} became leader at term 2"
    ));
    assert_eq!((violations(&observed), observed.verdict.empty_starts.as_slice()), (vec![], &[1][..]));
    assert!(observed.report().contains("At 11:00:00.000, 5a1e0c44d2b39f01 started with no Raft data"));
}

#[test]
fn missing_vote_lines_are_not_a_missing_majority() {
    let started = format!(
        "newRaft {A} [peers: [{A},{B},{C},d4,e5], term: 4, commit: 9, applied: 9, lastindex: 9, lastterm: 4]\n"
    );
    let elected = |term: u64| {
        format!(
            "{A} became candidate at term {term}\n{A} received MsgVoteResp from {B} at term {term}\n{A} became leader at term {term}\n"
        )
    };
    let suppressed = format!("{A} became candidate at term 7\n{A} became leader at term 7");
    assert_eq!(violations(&one(&format!("{started}{}{suppressed}", elected(5)))), [""; 0]);
}

#[test]
fn a_log_filtered_by_grep_shows_no_violation() {
    let observed = one(&format!(
        "10:00:00 {A} became leader at term 2\n10:00:08 {B} became leader at term 3\n\
         10:00:16 {A} is starting a new election at term 3\n10:00:16 {A} became leader at term 4"
    ));
    assert_eq!(violations(&observed), [""; 0]);
}

#[test]
fn text_lines_and_trace_events_refer_to_the_same_server() {
    let number = u64::from_str_radix(A, 16).expect("it is a number");
    let observed = one(&format!(
        "{{\"msg\":\"{A} became leader at term 2\"}}\n\
         {{\"event\":{{\"name\":\"BecomeLeader\",\"nid\":\"{number}\",\"state\":{{\"term\":2,\"vote\":\"{number}\",\"commit\":3}},\"role\":\"StateLeader\",\"log\":4}}}}"
    ));
    assert_eq!((violations(&observed), observed.servers), (vec![], vec![A.to_owned()]));
}

#[test]
fn unrecognised_lines_are_counted_and_reported() {
    let text = "a1 became leader at term 2\nnode a1 leads (term: 3)\nnode a1 leads (term: 4)\nnode a1 leads (term: 5)";
    let observed = one(text);
    assert_eq!(
        observed.answer().headline,
        "Safety unknown: 3 lines with a Raft term weren't recognised, starting with log, line 2."
    );
    let note =
        "Not recognised: 3 of 4 lines with a Raft term. The first is log, line 2: node a1 leads (term: 3)";
    assert!(observed.report().contains(note), "{}", observed.report());
    assert!(one("a1 became leader at term 2").is_fully_checked());
}

#[test]
fn empty_logs_and_skipped_lines_are_pointed_out() {
    assert_eq!(read(&[("log", "\n")], None).expect_err("there is nothing"), "these logs are empty");
    let observed = one("a1 became leader at term 2\na1 became leader at term 99999999999");
    assert!(observed.is_fully_checked(), "another program's log may have such lines");
    assert_eq!(
        observed.answer().open_questions[0],
        "This answer leaves out 1 invalid line, starting with log, line 2."
    );
}

#[test]
fn an_unknown_format_is_rejected_with_a_hint() {
    let error = read(&[("log", "hello\nLeader elected, term=3\nLeader elected, term=4")], None)
        .expect_err("nothing is known");
    assert!(error.contains("Found 2 lines with a Raft term in an unknown format. The first is log, line 2:\n  Leader elected, term=3\n"), "{error}");
    assert!(error.contains("Consul") && error.contains("docs/trace.md"), "{error}");
}

#[test]
#[ignore = "slow"]
fn only_recognised_lines_count_towards_the_limit() {
    let mut logs = logs::Logs::new(None);
    logs.begin("log");
    let other = "2026-03-05 10:00:00 apply request took too long\n".repeat(1000);
    for _ in 0..=MAX_LINES / 1000 {
        logs.push(other.as_bytes()).expect("they do not count");
    }
    let about = "a1 became follower at term 2\n".repeat(1000);
    let error =
        (0..=MAX_LINES / 1000).find_map(|_| logs.push(about.as_bytes()).err()).expect("there is a bound");
    assert!(error.contains(&format!("more than {MAX_LINES} Raft events")), "{error}");
}

#[test]
fn a_truncated_json_line_is_still_parsed() {
    let observed = one(&format!(
        r#"{{"ts":"2026-03-05T10:00:00Z","msg":"{A} became leader at term 4","caller":"etcdserv"#
    ));
    assert_eq!((observed.lines[0].term, observed.when(0)), (Some(4), "10:00:00".to_owned()));
}

#[test]
fn the_longest_stall_survives_deduplication() {
    let late = |second: u8, length: &str| {
        format!(
            r#"{{"ts":"2026-04-02T08:00:0{second}Z","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"cd02","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"{length}"}}"#
        )
    };
    let first = r#"{"ts":"2026-04-02T08:00:00Z","msg":"ab01 became leader at term 8"}"#;
    let log = [first.to_owned(), late(1, "40ms"), late(2, "389.6ms"), late(3, "90ms")].join("\n");
    let longest = one(&log).lines.iter().filter_map(|line| line.pause).max();
    assert_eq!(longest, Some((389_600, "etcd")));
}

#[test]
fn a_recovery_does_not_hide_an_earlier_failure_in_a_reversed_log() {
    let log = "10:00:00 peer became inactive peer-id=cd02\n09:00:00 peer became active peer-id=cd02\n\
               08:00:00 peer became inactive peer-id=cd02 error=\"i/o timeout\"";
    assert_eq!(one(log).lines.len(), 3);
}

#[test]
fn a_busy_leaders_lines_are_thinned_out() {
    let line = |n: u32| {
        format!("08:00:{:02}.{:02} [INFO] expiration: revoked lease: lease_id=a{n}\n", n / 100, n % 100)
    };
    assert_eq!(one(&(0..3000).map(line).collect::<String>()).lines.len(), 3);
}

#[test]
fn moving_the_largest_timestamp_to_another_year_does_not_overflow() {
    let log = format!(
        "{{\"server\":\"n1\",\"at\":{},\"currentTerm\":1}}\n08:00:01 ab01 became candidate at term 2\n\
         2026-04-02 08:00:02 ab01 became leader at term 2",
        i64::MAX
    );
    assert!(!one(&log).lines.is_empty());
}
