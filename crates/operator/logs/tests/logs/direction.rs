//! Logs that list their newest line first.

use crate::answers::cases;
use crate::{analyse, assert_mentions, brief, try_analyse};
use logs::Observed;

/// Returns everything that the diagnosis says, apart from where its lines are.
fn statements(observed: &Observed) -> (String, String, Vec<String>) {
    let lines = observed.lines.iter().map(|line| line.text.clone()).collect();
    (brief(&observed.summary()), observed.answer().text(), lines)
}

fn reversed(log: &str) -> String {
    log.lines().rev().collect::<Vec<_>>().join("\n")
}

/// Returns true if every line has a timestamp, and they span enough time to show the log's direction.
fn is_in_order(log: &str) -> bool {
    let time = |line| files::time::leading_time(line).or(files::unwrap(line, &|_| false, &mut drop).at);
    let times: Option<Vec<i64>> = log.lines().map(|line| Some(time(line)?.micros)).collect();
    times.is_some_and(|times| {
        times.is_sorted() && (times.len() == 1 || times[times.len() - 1] - times[0] >= 1_000_000)
    })
}

#[test]
fn a_log_has_the_same_diagnosis_in_either_direction() {
    let mut compared = 0;
    for case in cases().filter(|case| case.logs().into_iter().all(is_in_order)) {
        let logs: Vec<String> = case.logs().into_iter().map(reversed).collect();
        let backwards = try_analyse(&logs.iter().map(String::as_str).collect::<Vec<_>>())
            .expect("the logs are recognised");
        assert_eq!(statements(&backwards), statements(&case.analyse()), "{}", case.name);
        compared += 1;
    }
    assert!(compared > 100, "{compared} cases");
}

#[test]
fn a_stack_trace_stays_with_its_message_whether_or_not_it_is_reversed_too() {
    let entries = [
        "2026-04-02 08:00:01,000 [myid:1] - INFO  [QuorumPeer] - LOOKING",
        "2026-04-02 08:00:03,000 [myid:1] - WARN  [QuorumCnxManager] - Cannot open channel to 2 at election address /10.9.0.2:3888\n\
         java.net.ConnectException: Connection refused\n\tat java.net.Socket.connect(Socket.java:589)",
        "2026-04-02 08:00:05,000 [myid:1] - INFO  [QuorumPeer] - Notification time out: 400",
    ];
    let log = entries.join("\n");
    let expected = statements(&analyse(&[&log]));
    assert_mentions(&expected.1, &["connection refused"], &[]);

    let by_entry: Vec<&str> = entries.into_iter().rev().collect();
    for backwards in [by_entry.join("\n"), reversed(&log)] {
        assert_eq!(statements(&analyse(&[&backwards])), expected, "{backwards}");
    }
}

#[test]
fn a_startup_banner_is_reversed_with_the_other_lines() {
    let log = "    2026-04-02T08:00:01.000Z [INFO]  nomad.raft: entering leader state
    2026-04-02T08:00:09.000Z [INFO]  nomad: shutting down server
==> Loaded configuration from /etc/nomad/s1.hcl
==> Starting Nomad agent...
               Version: 1.9.0
==> Nomad agent started! Log data will stream in below:
    2026-04-02T08:00:20.000Z [INFO]  nomad.raft: entering follower state
    2026-04-02T08:00:22.000Z [INFO]  nomad.raft: entering leader state";
    assert_eq!(statements(&analyse(&[&reversed(log)])), statements(&analyse(&[log])));
}

#[test]
fn a_heading_stays_above_its_servers_lines() {
    let section = |name: &str, minute: u8| {
        let line = |second: u8| format!("08:0{minute}:0{second} raft: entering follower state\n");
        format!("==> {name} <==\n{}", (1..=4).rev().map(line).collect::<String>())
    };
    let observed = analyse(&[&(section("db-1", 1) + &section("db-2", 2))]);

    let first = &observed.lines[0];
    assert_eq!(
        (observed.name(first.server), observed.location(first.location).as_str()),
        ("db-1", "1.log, line 5")
    );
}

#[test]
fn a_log_that_is_longer_than_the_sample_is_reversed_as_a_whole() {
    let filler = |n: u32| format!("08:{:02}:{:02} {}\n", n / 60, n % 60, "compacted ".repeat(100));
    let filler: String = (1..1200).rev().map(filler).collect();
    let log =
        format!("09:00:00 ab01 became leader at term 3\n{filler}07:00:00 ab01 became candidate at term 3");
    let observed = analyse(&[&log]);

    let locations: Vec<String> = observed.lines.iter().map(|line| observed.location(line.location)).collect();
    assert_eq!(locations, ["1.log, line 1201", "1.log, line 1"]);
}

#[test]
fn your_own_json_lines_may_be_newest_first() {
    let line = |at: u64, term: u64| format!("{{\"server\":\"n1\",\"at\":{at},\"currentTerm\":{term}}}\n");
    let observed = analyse(&[&(line(300, 3) + &line(200, 2) + &line(100, 1))]);
    assert_eq!(observed.lines.iter().filter_map(|line| line.term).collect::<Vec<_>>(), [1, 2, 3]);
}
