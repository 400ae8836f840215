//! The counts, times and names in an answer must match the lines that it rests on.

use crate::{analyse, assert_mentions};
use logs::Program;

/// Returns the log of a Vault server that wins an election at each of the times.
fn elections(times: [&str; 2]) -> String {
    let election = |(time, term)| {
        format!(
            "{time} [INFO]  storage.raft: entering candidate state: node=\"Node at 10.9.0.1:8201 [Candidate]\" term={term}\n\
             {time} [INFO]  storage.raft: election won: term={term} tally=1\n"
        )
    };
    times.into_iter().zip(2..).map(election).collect()
}

/// Returns the lines in which a Vault server starts and then hears from an unnamed leader.
fn discovery(time: &str) -> String {
    format!(
        "==> Vault server started! Log data will stream in below:\n\
         {time} [INFO]  storage.raft: entering follower state: follower=\"Node at 10.9.0.2:8201 [Follower]\"\n\
         {time} [WARN]  storage.raft: failed to get previous log: previous-index=9 last-index=1 error=\"log not found\"\n"
    )
}

#[test]
fn late_discoveries_are_not_taken_for_clock_skew() {
    let late = discovery("08:00:07.200") + &discovery("08:00:47.200");
    assert_eq!(analyse(&[&elections(["08:00:01.200", "08:00:41.200"]), &late]).clock_shifts, [0, 0]);
}

#[test]
fn the_election_that_etcd_logs_before_the_loss_of_its_leader_is_counted() {
    let example = analyse(&[
        include_str!("../../../../../www/operator/logs/quorum-lost/etcd-1.log"),
        include_str!("../../../../../www/operator/logs/quorum-lost/etcd-2.log"),
        include_str!("../../../../../www/operator/logs/quorum-lost/etcd-3.log"),
    ]);
    assert_mentions(&example.report(), &["started 14 elections", "in terms 5 to 18"], &[]);
}

#[test]
fn the_most_recent_failure_is_quoted_with_its_own_time() {
    for line in [
        "Apr 02 10:00:09 host1 nomad-server:    2026/04/02 TIME [DEBUG] raft: Failed to contact 10.9.0.2:4647 in 9s",
        "db_1  | 2026-04-02TTIME+0000 I REPL_HB  [replexec-1] Error in heartbeat (requestId: 3) to db-2:27017, response status: Connection refused",
    ] {
        let lines = ["08:00:01.100", "08:00:02.100", "08:00:02.101"].map(|time| line.replace("TIME", time));
        let observed = analyse(&[&lines.join("\n")]);
        let expected =
            ["most recently at 08:00:02.101", &format!("1.log:3: {}", lines[2]), "to 08:00:02.101"];
        assert_mentions(&observed.report(), &expected, &[]);

        let evidence = observed.summary().findings.remove(0).evidence.expect("a line is quoted");
        assert_eq!((evidence.line, evidence.time.as_str()), (3, "08:00:02.101"));
    }
}

#[test]
fn a_program_is_recognised_whatever_its_padding_or_wrapping() {
    for (module, program) in [
        ("nomad", Program::Nomad),
        ("nomad.raft", Program::Nomad),
        ("consul", Program::Consul),
        ("core", Program::Vault),
    ] {
        for prefix in ["", "    ", "server_1  | ", "[pod/server-0/agent] "] {
            for padding in [" ", "  ", "\t"] {
                let line = format!("{prefix}08:00:01 [INFO]{padding}{module}: election won: tally=2");
                assert_eq!(analyse(&[&line]).program, Some(program), "{line}");
            }
        }
    }

    let json = r#"{"@level":"info","@message":"election won","@module":"nomad"}"#;
    let wrapped = serde_json::json!({ "log": json, "stream": "stdout" }).to_string();
    assert_eq!(analyse(&[&wrapped]).program, Some(Program::Nomad));
}

#[test]
fn a_collectors_tag_names_the_program() {
    for (tag, message, program) in [
        ("etcd", "ab01 became leader at term 2", Program::Etcd),
        ("consul", "raft: election won: tally=2", Program::Consul),
        ("nomad", "raft: election won: tally=2", Program::Nomad),
        ("vault", "raft: election won: tally=2", Program::Vault),
    ] {
        for prefix in ["", "Mar 02 10:00:51 host1 ", "2026-03-02T10:00:51+0000 host1 docker/", "syslog:"] {
            let line = format!("{prefix}{tag}[123]: {message}");
            assert_eq!(analyse(&[&line]).program, Some(program), "{line}");
        }
    }
}

#[test]
fn punctuation_is_not_part_of_a_ratis_groups_name() {
    let log = "08:00:01 n3@group-01AB: change Leader from null to n4 at term 1\n08:00:02 Starting n3@group-01AB, storage: ok";
    let group = analyse(&[log]).group.expect("the group is named");
    assert_eq!((group.name.as_str(), group.others.len()), ("01AB", 0));
}

#[test]
fn a_winner_does_not_take_the_name_of_the_leader_that_it_had_just_followed() {
    let log = "08:00:01.100 I REPL [replexec-1] Member db-2:27017 is now in state PRIMARY\n\
               08:00:04.100 I REPL [replexec-1] transition to PRIMARY from SECONDARY";
    assert_eq!(analyse(&[log]).summary().leader.as_deref(), Some("this server"));
}

#[test]
fn an_election_that_nats_logs_twice_is_one_election() {
    let log = "08:00:01.100 [DBG] RAFT [aaaaAAAA - _meta_] Switching to candidate state\n\
               08:00:01.101 [DBG] RAFT [aaaaAAAA - _meta_] Sending out voteRequest {term:2 lastTerm:1}";
    assert_mentions(&analyse(&[log]).report(), &["starts an election in term 2"], &["several"]);
}
