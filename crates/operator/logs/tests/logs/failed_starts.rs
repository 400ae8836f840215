//! Servers that crash or fail to start, and the next step for each of them.

use crate::{analyse, assert_mentions};

/// Returns the log of one of three servers, up to its clean shutdown.
fn stopped(id: &str) -> String {
    format!(
        "08:00:00.100 {id} switched to configuration voters=(161 162 163)\n\
         08:00:01.100 raft.node: {id} elected leader a1 at term 2\n\
         08:00:20.100 received signal; shutting down\n"
    )
}

/// Returns the answer and the next step when a1 has lost its quorum, and the others have these logs.
fn answer(others: &[&str]) -> String {
    let leader = "08:00:00.100 a1 switched to configuration voters=(161 162 163)\n\
                  08:00:01.100 a1 became leader at term 2\n\
                  08:00:22.100 a1 stepped down to follower since quorum is not active\n\
                  08:00:23.000 a1 became candidate at term 3\n\
                  08:00:23.100 W | rafthttp: peer a2 became inactive\n\
                  08:00:23.100 W | rafthttp: peer a3 became inactive";
    let answer = analyse(&[&[leader], others].concat()).answer();
    format!("{} {}", answer.text(), answer.advice.expect("there is a next step").text)
}

fn json(level: &str, message: &str, error: &str) -> String {
    format!(r#"08:00:25.100 {{"level":"{level}","msg":"{message}","error":"{error}"}}"#) + "\n"
}

#[test]
fn a_failed_start_is_reported_with_its_own_error_and_not_an_earlier_one() {
    let text = |line: &str| format!("08:00:25.100 {line}");
    let mut failures = vec![
        (json("fatal", "discovery failed", "no such file"), "no such file"),
        (json("fatal", "failed to list data directory", "permission denied"), "permission denied"),
        (json("fatal", "failed to get peer self-signed certs", "not a directory"), "not a directory"),
        (json("warn", "member has been registered with discovery service", "duplicate id"), "duplicate id"),
        (json("warn", "failed to bootstrap", "failed to join discovery cluster (EOF)"), "(EOF)"),
        (json("info", "db file is flocked by another process", ""), "flocked"),
        (text("W | etcdserver: another etcd process is using \"db\" and holds the file lock"), "file lock"),
        (text("C | embed: could not get certs (not a directory)"), "could not get certs"),
        (text("C | etcdmain: invalid value \"x\" for ETCD_SNAPSHOT_COUNT: parse error"), "SNAPSHOT_COUNT"),
    ];
    let untimed = [
        "flag needs an argument: -name",
        "bad flag syntax: ---name",
        "invalid boolean value \"maybe\" for -pre-vote: parse error",
        "unexpected error setting up listen-peer-urls: missing port",
        "panic: unrecognized level: \"loud\"",
    ];
    failures.extend(untimed.map(|line| (line.to_owned(), line)));

    for (line, error) in failures {
        for earlier in [String::new(), json("fatal", "discovery failed", "address already in use")] {
            let answer = answer(&[&(stopped("a2") + &earlier + &line), &stopped("a3")]);
            let advice = "Start a3 again. Fix the error that stopped a2, and then start it again.";
            assert_mentions(&answer, &["a2 failed to start", error, advice], &["already in use"]);
        }
    }
}

#[test]
fn each_server_gets_the_remedy_for_its_own_error() {
    let failed = |id, error| stopped(id) + &json("fatal", "discovery failed", error);
    let busy = failed("a2", "address already in use");
    for (error, finding, remedy) in [
        (
            "walpb: crc mismatch",
            "a3 failed to start at 08:00:25.100 (“walpb",
            "The data of a3 seems to be damaged",
        ),
        ("member a3 has already been bootstrapped", "a3 found that its Raft data", "the original data of a3"),
    ] {
        let expected = ["a2 failed to start", "Fix the error that stopped a2,", finding, remedy];
        assert_mentions(&answer(&[&busy, &failed("a3", error)]), &expected, &["Start a"]);
    }
}

#[test]
fn a_stopped_server_is_started_before_a_wiped_one_is_replaced() {
    let wiped = stopped("a2")
        + "08:00:24.100 etcdmain: etcd Version: 3.4.0\n08:00:24.200 C | etcdmain: member a2 has already been bootstrapped";
    assert_mentions(
        &answer(&[&wiped, &stopped("a3")]),
        &["Start a3 again. Reattach the original data of a2"],
        &[],
    );
}

#[test]
fn a_stopped_server_is_started_first_although_the_crashed_one_has_no_id() {
    let corrupt = "08:00:21.200 C | mvcc/backend: cannot open database (invalid database)";
    assert_mentions(&answer(&[&stopped("a2"), corrupt]), &["Start a2 again. The data of the server in"], &[]);
}

#[test]
fn host_names_come_first_and_then_the_servers_that_are_down() {
    let crashed = stopped("a2")
        + "08:00:25.100 C | etcdmain: failed to resolve http://a2.db:2380 to match \
           --initial-cluster=a2=http://a2.db:2380 (failed to resolve \"http://a2.db:2380\" (i/o timeout))";
    let waiting =
        "08:00:25.100 W | pkg/netutil: failed resolving host a2.db:2380 (i/o timeout); retrying in 1s";
    for (log, rest) in [(crashed.as_str(), " Fix the error that stopped a2"), (waiting, "")] {
        let steps = format!("`publishNotReadyAddresses: true`. Start a3 again.{rest}");
        assert_mentions(&answer(&[log, &stopped("a3")]), &["couldn't resolve “a2.db”", &steps], &[]);
    }
}

#[test]
fn the_next_step_includes_a_crash_that_is_not_the_whole_cause() {
    let crashed =
        stopped("a2") + "08:00:21.100 etcdmain: etcd Version: 3.4.0\n08:00:21.200 C | wal: no permission";
    let expected = [
        "a2 crashed at 08:00:21.200 (“wal: no permission”)",
        "Fix the error that stopped a2",
        "Check whether",
    ];
    assert_mentions(&answer(&[&crashed]), &expected, &[]);
}

#[test]
fn a_leaders_shutdown_does_not_hide_the_failure_of_its_restart() {
    let leader = "08:00:01.100 a1 became leader at term 2\n08:00:25.000 received signal; shutting down\n"
        .to_owned()
        + &json("warn", "failed to verify flags", "too short");
    let answer = analyse(&[&leader, "08:00:26.100 a2 became leader at term 3"]).answer();
    assert_mentions(&answer.text(), &["a1 failed to start at 08:00:25.100 (“too short”)"], &[]);
}

#[test]
fn a_loopback_address_is_only_mentioned_if_peers_are_refused_at_another() {
    let listening = "08:00:10.100 a2 switched to configuration voters=(161 162 163)\n\
                     08:00:10.200 I | embed: listening for peers on 127.0.0.1:2380\n";
    let stopped = format!("{listening}08:00:11.100 received signal; shutting down");
    for (log, error, is_mentioned) in [
        (listening, "dial tcp 10.9.0.2:2380: connection refused", true),
        (listening, "dial tcp [fd00::2]:2380: connection refused", true),
        (listening, "dial tcp 127.0.0.1:2380: connection refused", false),
        (listening, "dial tcp 10.9.0.2:2380: i/o timeout", false),
        (listening, "", false),
        (&stopped, "dial tcp 10.9.0.2:2380: connection refused", false),
    ] {
        let peer = format!(
            "08:00:12.100 a1 became candidate at term 3\n\
             08:00:13.100 W | rafthttp: health check for peer a2 could not connect: {error}\n\
             08:00:13.100 W | rafthttp: peer a3 became inactive"
        );
        assert_eq!(
            analyse(&[&peer, log]).answer().text().contains("loopback"),
            is_mentioned,
            "{log} {error}"
        );
    }
}
