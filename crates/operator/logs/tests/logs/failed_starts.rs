//! Servers that crash or fail to start, and the next step for each of them.

use crate::{analyse, assert_mentions, diagnose};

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

/// Returns the log of one of three servers that have elected a1.
fn running(id: &str) -> String {
    format!(
        "08:00:00.100 {id} switched to configuration voters=(161 162 163)\n\
         08:00:01.100 raft.node: {id} elected leader a1 at term 2\n"
    )
}

/// Returns the whole answer to three logs.
fn whole_answer(logs: [&str; 3]) -> String {
    let answer = analyse(&logs).answer();
    format!("{} {}", answer.text(), answer.advice.map_or_default(|advice| advice.text))
}

const BUSY_PORT: &str = "08:00:25.000 configuring peer listeners\n08:00:25.050 closing etcd server\n\
                         08:00:25.100 C | etcdmain: listen tcp 10.9.0.1:2380: bind: address already in use\n";
const BAD_FLAG: &str = "08:00:25.100 flag provided but not defined: -bogus\n";
const LOCKED: &str =
    "08:00:25.000 starting an etcd server\n08:00:35.000 db file is flocked by another process\n";

#[test]
fn a_failed_start_that_nothing_decides_gets_both_readings() {
    for (start, error) in [(BUSY_PORT, "already in use"), (BAD_FLAG, "-bogus"), (LOCKED, "flocked")] {
        let logs = [running("a1") + start, running("a2"), running("a3")];
        let expected = ["may not be the leader", error, "already running", "killed", "Ask each server"];
        assert_mentions(&whole_answer(logs.each_ref().map(String::as_str)), &expected, &[]);
    }
}

#[test]
fn a_failed_start_is_decided_by_what_the_logs_show_of_its_server() {
    const DOUBT: &str = "last-seen(a1); term 2; doubt failed-start(a2); next MoreEvidence";
    const DOWN: &str = "leader(a1); term 2; crashed(a2); next FixCrash";
    let lost = "08:00:20.000 W | rafthttp: peer a2 became inactive\n";
    let regained = format!("{lost}08:00:21.000 I | rafthttp: peer a2 became active\n");

    // The rest of the leader's log, what follows the failure in a2's, and the diagnosis.
    for (leader, own, expected) in [
        ("", "", DOUBT),
        (&regained, "", DOUBT),
        ("", "08:00:27.000 raft.node: a2 elected leader a1 at term 2", "leader(a1)"),
        ("", "08:00:27.000 W | rafthttp: peer a3 became inactive", "leader(a1)"),
        ("", "08:05:00.000 I | mvcc: finished scheduled compaction", "leader(a1)"),
        ("", "08:00:27.000 I | mvcc: finished scheduled compaction", DOUBT),
        ("08:00:40.000 I | mvcc: compacted", "", "leader(a1); term 2; failed-start(a2); next MoreEvidence"),
        (lost, "", DOWN),
    ] {
        let logs = [running("a1") + leader, running("a2") + BUSY_PORT + own, running("a3")];
        let found = diagnose(&logs.each_ref().map(String::as_str));
        assert!(found.starts_with(expected), "{leader} {own}: {found}");
    }
}

#[test]
fn a_line_after_a_failure_without_a_timestamp_does_not_show_that_the_log_went_on() {
    let log = running("a1") + "flag provided but not defined: -bogus\n09:00:00.000 exited with status 2";
    assert_mentions(&diagnose(&[&log]), &["doubt failed-start(a1)"], &[]);
}

#[test]
fn damaged_data_shows_that_a_server_was_down_and_casts_doubt_on_a_leader_that_did_not_notice() {
    let damaged = |id| running(id) + &json("fatal", "discovery failed", "wal: max entry size limit exceeded");
    let both = diagnose(&[&damaged("a1"), &damaged("a2"), &running("a3")]);
    assert_mentions(&both, &["no-leader; cause down(a1, a2)"], &[]);

    let follower = diagnose(&[&running("a1"), &damaged("a2"), &running("a3")]);
    assert_eq!(follower, "last-seen(a1); term 2; doubt failed-start(a2); crashed(a2); next FixCrash");
}

#[test]
fn a_peer_that_loses_a_server_much_later_does_not_date_the_loss_from_a_duplicate_start() {
    let a1 = running("a1") + "08:00:01.100 a1 became leader at term 2\n" + BUSY_PORT;
    let a2 = running("a2")
        + "08:30:00.000 W | rafthttp: peer a1 became inactive\n08:30:01.000 a2 became leader at term 3";
    assert_mentions(&diagnose(&[&a1, &a2]), &["leader(a2)"], &["restarted", "crashed"]);
}

#[test]
fn an_election_among_the_others_does_not_hide_a_wiped_server() {
    let wiped = running("a3") + "08:00:24.200 C | etcdmain: member a3 has already been bootstrapped";
    let elected =
        running("a2") + "08:00:26.000 a2 became candidate at term 3\n08:00:26.100 a2 became leader at term 3";
    assert_mentions(&diagnose(&[&elected, &wiped]), &["leader(a2)", "lost-data(a3)", "RestoreData"], &[]);
}

#[test]
fn the_exit_of_a_unit_counts_whichever_program_runs_its_server() {
    let answer = |program: &str, rest: &str, unit: &str| {
        let log = running("a1") + "08:00:02.000 I | etcdserver: published {Name:a1}\n" + rest;
        let own =
            Vec::from_iter(log.lines().map(|line| format!("Apr 02 08:00:01 a1 {program}[8]: {line}\n")));
        let exit = format!("Apr 02 08:00:30 a1 systemd[1]: {unit}.service: Main process exited, code=exited");
        diagnose(&[&(own.concat() + &exit)])
    };

    for program in ["etcd", "docker", "sh"] {
        assert_mentions(&answer(program, "", "etcd"), &["crashed(a1)"], &[]);
        assert_mentions(&answer(program, BUSY_PORT, "etcd"), &["crashed(a1)"], &["failed-start"]);
        for other in ["consul", "backup-etcd", "docker"] {
            assert_mentions(&answer(program, "", other), &["leader(a1)"], &["crashed"]);
        }
    }
}

#[test]
fn a_server_that_is_opening_its_database_has_not_failed() {
    let slow = stopped("a3") + LOCKED;
    let expected = ["a3 was still opening its database", "Wait for a3 to start, or check"];
    assert_mentions(&whole_answer([&running("a1"), &running("a2"), &slow]), &expected, &["failed", "Fix"]);
}

#[test]
fn a_line_in_the_journal_only_counts_for_its_own_program() {
    let journal = |id: &str, first: &str, last: &str| {
        let own: String =
            running(id).lines().map(|line| format!("Apr 02 08:00:01 {id} etcd[8]: {line}\n")).collect();
        format!("Apr 02 08:00:00 {id} {first}\n{own}Apr 02 08:05:00 {id} {last}")
    };
    let answer = |first, last| whole_answer([&journal("a1", first, last), &running("a2"), &running("a3")]);

    for other in [
        "backup[41]: flag provided but not defined: -dry-run",
        "etcd-backup[41]: panic: index out of range",
        "containerd[5]: received signal; shutting down",
        "systemd[1]: consul.service: Main process exited, code=exited",
        "exporter[7]: write /tmp/x: no space left on device",
    ] {
        assert_eq!(answer(other, other), answer("cron[2]: idle", "cron[2]: idle"), "{other}");
    }
    for own in
        ["etcd[8]: panic: index out of range", "systemd[1]: etcd.service: Main process exited, code=exited"]
    {
        assert_mentions(&answer("cron[2]: idle", own), &["a1 crashed"], &[]);
    }
}

#[test]
fn another_container_is_only_a_server_if_a_voter_is_missing() {
    for (members, is_server) in [(&["a1", "a2", "a3"][..], false), (&["a1", "a2"], true)] {
        let labelled = |id: &&str| {
            Vec::from_iter(running(id).lines().map(|line| format!("db-{id} | {line}\n"))).concat()
        };
        let log =
            members.iter().map(labelled).collect::<String>() + "app-1 | 08:00:09.000 panic: no configuration";
        assert_eq!(analyse(&[&log]).answer().text().contains("crashed"), is_server);
    }
}

#[test]
fn another_programs_later_line_does_not_revive_a_stopped_server() {
    let own: String =
        stopped("a3").lines().map(|line| format!("Apr 02 08:00:20 a3 etcd[8]: {line}\n")).collect();
    let log = own + "Apr 02 08:09:00 a3 cron[2]: backing up etcd";
    assert_mentions(&answer(&[&stopped("a2"), &log]), &["a2 and a3 are down"], &[]);
}

#[test]
fn only_an_error_that_says_so_is_taken_for_damaged_data_and_any_other_is_quoted_whole() {
    let error = "failed to rename database snapshot file (rename /var/lib/etcd/member/snap/0000000000000001.snap.db \
                 /var/lib/etcd/member/snap/db: permission denied); giving up";
    for message in [
        "failed to recover v3 backend from snapshot",
        "failed to read WAL, cannot be repaired",
        "crc mismatch",
    ] {
        let crashed =
            stopped("a2") + "08:00:25.000 starting an etcd server\n" + &json("panic", message, error);
        let answer = answer(&[&crashed, &stopped("a3")]);
        assert_mentions(&answer, &[error, "Fix the error that stopped a2"], &["damaged", "remove"]);
    }
}

#[test]
fn the_error_that_keeps_consul_from_leading_is_quoted_instead_of_its_effects() {
    let log = "08:00:05.210 [INFO] agent.server.raft: entering leader state: leader=\"Node at 10.9.0.1:8300 [Leader]\"\n\
               08:00:05.300 [ERROR] agent.server: failed to establish leadership: error=\"bad entry\"\n\
               08:00:05.310 [ERROR] agent.server: failed to transfer leadership attempt, will retry: error=\"no peer\"";
    let handed_over = "\n08:00:05.400 [INFO] agent.server: successfully transferred leadership: attempt=1";
    let elected = log.lines().next().expect("it has lines").replace("08:00:05", "08:00:09");

    for (rest, is_blocked) in
        [(String::new(), true), (handed_over.to_owned(), true), (format!("\n{elected}"), false)]
    {
        let answer = analyse(&[&(log.to_owned() + &rest)]).answer();
        let text = answer.text() + &answer.advice.map_or_default(|advice| advice.text);
        assert_eq!(
            ["bad entry", "Fix the error that keeps"].map(|part| text.contains(part)),
            [is_blocked; 2],
            "{text}"
        );
    }
}

#[test]
fn an_outage_includes_the_time_before_a_leader_that_lasted_a_moment() {
    let outage = |second_election: &str| {
        let a1 = running("a1")
            + "08:00:01.100 a1 became leader at term 2\n\
               08:00:10.100 a1 stepped down to follower since quorum is not active\n\
               08:00:11.100 a1 became candidate at term 3\n08:00:17.100 a1 became leader at term 3\n"
            + second_election;
        analyse(&[&a1, &running("a2"), &running("a3")]).answer().text()
    };
    let deposed = |at: &str, again: &str| {
        format!(
            "{at} a1 became follower at term 4\n{at} a1 became candidate at term 5\n{again} a1 became leader at term 5"
        )
    };

    assert_mentions(&outage(&deposed("08:00:17.102", "08:00:19.100")), &["no leader for at least 9"], &[]);
    assert_mentions(&outage(&deposed("08:00:27.100", "08:00:29.100")), &["no leader for at least 2"], &[]);
}
