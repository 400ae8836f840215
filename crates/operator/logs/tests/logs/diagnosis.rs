//! The guarantees of a diagnosis. Each test is reduced from a mistake on the logs of a real cluster.

use crate::{analyse, assert_mentions, diagnose, try_analyse};
use logs::Program;

fn answer(logs: &[&str]) -> String {
    analyse(logs).answer().text()
}

fn advice(logs: &[&str]) -> String {
    analyse(logs).answer().advice.expect("there is advice").text
}

/// Formats a HashiCorp Raft line in which the server at 10.9.0.`host` enters a state.
fn enters(time: &str, host: u8, state: &str) -> String {
    format!(
        "{time} [INFO] agent.server.raft: entering {state} state: node=\"Node at 10.9.0.{host}:8300 [{state}]\"\n"
    )
}

#[test]
fn advice_depends_on_the_cause_and_not_on_words_in_the_error() {
    for panic in
        ["runtime error: invalid memory address", "cannot list namespace default", "bad certificate store"]
    {
        let crashed =
            |id: &str| format!("08:00:00 raft.node: {id} elected leader a2 at term 2\npanic: {panic}");
        let logs = ["08:00:00 raft.node: a1 elected leader a2 at term 2", &crashed("a2"), &crashed("a3")];
        assert_mentions(&diagnose(&logs), &["cause down(a2, a3)", "next FixCrash"], &[]);
    }
}

#[test]
fn a_step_down_after_the_election_is_not_its_cause() {
    let paused = "08:00:01 a1 became leader at term 2\n08:01:09 a1 stepped down to follower since quorum is not active";
    let successor = "08:00:01 a2 became follower at term 2\n08:01:00 a2 is starting a new election at term 2\n08:01:01 a2 became leader at term 3";
    assert_mentions(
        &diagnose(&[paused, successor]),
        &["loss lost-contact(a1 → a2)", "late-step-down(a1)"],
        &[],
    );
}

#[test]
fn a_problem_ends_when_its_server_restarts() {
    let slow = "08:00:00 raft.node: a1 elected leader a2 at term 2\n08:00:10 wal: sync duration of 4.1s, expected less than 1s\n";
    assert_mentions(&diagnose(&[slow]), &["disk(a1)"], &[]);
    let restarted =
        format!("{slow}08:00:20 received signal; shutting down\n08:00:21 starting an etcd server");
    assert_mentions(&diagnose(&[&restarted]), &[], &["disk", "stopped"]);
}

#[test]
fn a_nomad_server_that_runs_again_is_not_reported_as_shut_down() {
    let line = |second: u8, message: &str| {
        format!(
            r#"{{"@level":"info","@message":"{message}","@module":"agent","@timestamp":"2026-04-02T08:00:{second:02}Z"}}"#
        )
    };
    let log = [line(1, "requesting shutdown"), line(2, "Starting Nomad agent...")].join("\n");
    assert_eq!(diagnose(&[&log]), "unknown; started(this server); next MoreEvidence");
}

#[test]
fn initialising_vault_is_not_a_restart() {
    let start = r#"[INFO] storage.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:v1 Address:10.9.0.1:8201}]""#;
    let state = |role: &str| {
        format!("[INFO] storage.raft: entering {role} state: node=\"Node at 10.9.0.1:8201 [{role}]\"")
    };
    let follower = state("follower");
    let leader = state("leader");
    let log = format!(
        "08:00:00 {start}\n08:00:05 {leader}\n08:00:06 {start}\n08:00:06 {follower}\n08:00:06 {leader}\n\
         08:00:07 [INFO] core: vault is unsealed"
    );
    assert_mentions(&analyse(&[&log]).report(), &["v1 has been the leader since 08:00:06"], &["restart"]);
}

#[test]
fn a_zookeeper_follower_ignores_the_claim_of_a_leader_that_has_just_woken() {
    let log = "08:00:01 [myid:1] - INFO [QuorumPeer] - Successfully connected to leader, using address: /10.9.0.2:2888\n\
               08:00:07 [myid:1] - INFO [FastLeaderElection] - Notification: my state:FOLLOWING; n.sid:3, n.state:LEADING, n.leader:3,";
    assert_mentions(&answer(&[log]), &["follow 10.9.0.2:2888"], &["erver 3"]);
}

#[test]
fn the_leader_of_one_group_is_not_presented_as_the_leader_of_all() {
    let log = "INFO  2026-04-02 08:00:00,100 [shard 0] cluster - leader_balancer.cc:9 - Leadership transfer of group 7 failed with error: timeout";
    assert_mentions(&answer(&[log]), &["Raft group 0 (the controller): ", "transfer of group 7 failed"], &[]);
}

#[test]
fn a_removed_voter_is_reported_and_is_not_the_one_to_start() {
    let members = "{Suffrage:Voter ID:2 Address:10.9.0.2:8300} {Suffrage:Voter ID:3 Address:10.9.0.3:8300}";
    let refused = |time: &str, host: u8| {
        format!(
            "{time} [ERROR] raft: failed to appendEntries to: peer=\"{{Voter {host} 10.9.0.{host}:8300}}\" error=\"connection refused\"\n"
        )
    };
    let log = enters("08:00:00", 3, "leader")
        + &refused("08:00:01", 1)
        + &format!(
            "08:00:10 [INFO] raft: updating configuration: command=RemoveServer server-id=1 servers=\"[{members}]\"\n"
        )
        + &refused("08:00:20", 2)
        + "08:00:23 [WARN] raft: failed to contact quorum of nodes, stepping down\n"
        + &enters("08:00:30", 3, "candidate");
    assert_mentions(
        &diagnose(&[&log]),
        &["cause unreachable(10.9.0.3:8300 → 10.9.0.2:8300)", "removed(10.9.0.1:8300)"],
        &[],
    );
    assert_mentions(&advice(&[&log]), &["10.9.0.2:8300"], &["10.9.0.1:8300"]);
}

#[test]
fn more_logs_do_not_hide_a_wrong_address() {
    let log = |host: u8| {
        format!(
            "08:00:00 [INF]   Name:     s{host}\n08:00:00 [INF] Listening for route connections on 10.9.0.{host}:6222\n\
             08:00:01 [ERR] Error trying to connect to route (attempt 1): dial tcp 10.9.0.{}:6223: connection refused\n\
             08:00:09 [WRN] Waiting for routing to be established...",
            host % 3 + 1
        )
    };
    let logs = [1, 2, 3].map(log);
    for count in 1..=3 {
        let logs: Vec<&str> = logs[..count].iter().map(String::as_str).collect();
        assert_mentions(&answer(&logs), &["10.9.0.2:6223 (connection refused)"], &[]);
    }
}

#[test]
fn servers_are_called_by_their_own_names_and_lines_are_quoted_verbatim() {
    let published = |id: &str, name: &str| {
        format!(
            r#"{{"ts":"2026-04-02T08:00:02Z","msg":"published local member to cluster through raft","local-member-id":"{id}","local-member-attributes":"{{Name:{name} ClientURLs:[]}}"}}"#
        )
    };
    let elected = r#"{"level":"info","ts":"2026-04-02T08:00:01Z","msg":"ff03 became leader at term 2"}"#;
    let follows = r#"{"ts":"2026-04-02T08:00:01Z","msg":"raft.node: aa01 elected leader ff03 at term 2"}"#;
    let observed = analyse(&[
        &[elected, &published("ff03", "node2")].join("\n"),
        &[follows, &published("aa01", "node1")].join("\n"),
    ]);
    assert_eq!(observed.answer().headline, "node2 has been the leader in term 2 since 08:00:01.000.");
    assert_eq!(observed.servers, ["aa01", "ff03"], "n2 in the picture is node2");
    assert_eq!(observed.summary().state.evidence.map(|line| line.text).as_deref(), Some(elected));
}

#[test]
fn an_old_log_length_does_not_prove_that_a_leader_lacks_entries() {
    let start = |time: &str, id: &str, last: u64| {
        format!(
            "{time} newRaft {id} [peers: [a1,a2,a3], term: 3, commit: {last}, applied: 0, lastindex: {last}, lastterm: 3]\n"
        )
    };
    let violations = |election: &str| {
        let leader = start("10:00:00", "a1", 900)
            + "15:00:00 a1 became candidate at term 4\n"
            + election
            + "15:00:01 a1 became leader at term 4";
        analyse(&[&leader, &start("12:00:00", "a2", 5000)]).verdict.violations.len()
    };
    assert_eq!(violations(""), 0);
    assert_eq!(violations("15:00:00 a1 [logterm: 3, index: 900] sent MsgVote request to a3 at term 4\n"), 1);
}

#[test]
fn without_a_cause_the_most_frequent_recent_errors_are_listed_at_any_size() {
    for repeats in [3, 300, 3000] {
        let noise: String =
            (0..repeats).map(|number| format!("08:20:01 WARN queue {number} is stuck\n")).collect();
        let log = format!(
            "08:00:00 ERROR this was long ago\n08:20:00 a1 became candidate at term 9\n{noise}\
             08:20:02 WARN lookup failed\njava.net.UnknownHostException: peer-2\n08:20:09 a1 became candidate at term 10"
        );
        let count = if repeats < 1000 { format!(" {repeats}× ") } else { " 999+× ".to_owned() };
        let expected = ["No cause was recognised.", &count, "is stuck", "UnknownHostException: peer-2"];
        assert_mentions(&analyse(&[&log]).report(), &expected, &["long ago"]);
    }
}

#[test]
fn an_error_alone_is_only_an_answer_for_a_known_program() {
    assert!(try_analyse(&["08:00:02 ERROR failed to connect to the database: connection refused"]).is_err());
    assert!(try_analyse(&["08:00:01 I | etcdmain: failed to detect default host"]).is_err());
    let report = analyse(&["08:00:01 [myid:1] WARN x\njava.net.ConnectException: 拒绝连接"]).report();
    assert_mentions(&report, &["Program: ZooKeeper", "拒绝连接"], &[]);
    let error = try_analyse(&["08:00:01 [myid:1] - INFO  [NIOServerCnxn@517] - Processing srvr command"])
        .expect_err("no event");
    assert_mentions(&error, &["ZooKeeper", "“LOOKING”"], &[]);
}

#[test]
fn advice_only_names_the_settings_of_the_recognised_program() {
    let kafka = "08:00:01 INFO [RaftManager id=0] Completed transition to Unattached(epoch=0, voters=[], electionTimeoutMs=1) from null";
    assert_mentions(
        &advice(&[kafka]),
        &["controller.quorum.voters"],
        &["bootstrap_expect", "vault", "rs.initiate", "etcdctl"],
    );
    assert_mentions(&analyse(&[kafka]).report(), &["Program: Kafka (experimental"], &[]);
    let consul = "08:00:01 [WARN] agent.server.raft: no known peers, aborting election";
    assert_mentions(
        &advice(&[consul]),
        &["bootstrap_expect"],
        &["vault", "rs.initiate", "controller.quorum"],
    );
    assert_mentions(&analyse(&[consul]).report(), &["Program: Consul\n"], &[]);
}

#[test]
fn the_manual_says_which_programs_are_tested() {
    let manual = include_str!("../../../../../docs/trace.md");
    let (tested, _) = manual.split_once("**Experimental**").expect("the manual lists experimental programs");
    let (_, tested) = tested.split_once("**Tested**").expect("the manual lists tested programs");
    assert_mentions(tested, &Program::TESTED.map(Program::name), &["Kafka", "RabbitMQ"]);
}

#[test]
fn a_safety_violation_is_the_headline() {
    let observed = analyse(&["08:00:01 a1 became leader at term 2\n08:00:02 a2 became leader at term 2"]);
    assert_eq!(observed.answer().headline, "Safety violation: a1 and a2 were both leader in term 2.");
}

#[test]
fn peers_whose_logs_stop_are_named_when_a_quorum_needs_them() {
    let follower = |id: &str| format!("08:00:01 raft.node: {id} elected leader a1 at term 2\n");
    let survivor = follower("a3")
        + "08:01:00 a3 is starting a new election at term 2\n08:01:30 a3 is starting a new election at term 2";
    let found = diagnose(&["08:00:01 a1 became leader at term 2", &follower("a2"), &survivor]);
    assert_mentions(&found, &["no-leader-on(a3); cause silent(a1, a2)"], &[]);
}

#[test]
fn a_leader_whose_log_goes_on_is_not_declared_lost() {
    // Without a term, a follower's line may be sorted before the leader's own.
    let misses = |id: &str| {
        format!(
            "08:00:00 raft.node: {id} elected leader a1 at t\n08:01:00 raft.node: {id} lost leader a1 at term 2"
        )
    };
    let is_leaderless = |end: &str| {
        crate::is_leaderless(&analyse(&[
            &format!("08:00:01 a1 became leader at term 2\n{end} compacted"),
            &misses("a2"),
            &misses("a3"),
        ]))
    };
    assert_eq!(["08:00:59", "08:02:00"].map(is_leaderless), [true, false]);
}

#[test]
fn discovering_a_leader_after_a_restart_does_not_give_the_time_of_its_election() {
    let log = "08:00:01 a1 became leader at term 2\n08:09:00 starting an etcd server\n\
               08:09:01 raft.node: a1 elected leader a2 at term 7";
    assert_eq!(answer(&[log]), "a2 has been the leader in term 7 since 08:09:01.000 or earlier.");
}

#[test]
fn a_server_whose_log_has_ended_is_described_in_the_past_tense() {
    let lost = |peer: &str| format!("08:00:02 peer became inactive peer-id={peer} local-member-id=a1\n");
    let dead = format!("08:00:01 a1 became candidate at term 3\n{}{}", lost("a2"), lost("a3"));
    let text = answer(&[&dead, "08:00:00 a2 became follower at term 2\n08:01:00 compacted"]);
    assert_mentions(&text, &["a1 couldn't reach a2 or a3"], &["can't"]);
}

#[test]
fn repeated_split_votes_are_a_cause() {
    let campaigns = |id: &str| {
        (5..9).map(|term| format!("08:00:0{term} {id} became candidate at term {term}\n")).collect::<String>()
    };
    assert_mentions(&diagnose(&[&campaigns("a1"), &campaigns("a2")]), &["cause split-vote(a1, a2)"], &[]);
}

#[test]
fn the_timeline_has_one_step_for_each_distinct_event() {
    let old = "01:00:00 a1 became leader at term 3\n02:00:10 a1 stepped down to follower since quorum is not active";
    let new = "01:00:01 raft.node: b2 elected leader a1 at term 3\n02:00:11 b2 became candidate at term 4\n\
               02:00:12 b2 became candidate at term 5\n02:00:12 b2 received MsgVoteResp from c3 at term 5\n\
               02:00:12 b2 became leader at term 5";
    let steps: Vec<String> =
        analyse(&[old, new]).answer().timeline.into_iter().map(|(_, step)| step).collect();
    let expected = [
        "a1 is the leader in term 3.",
        "a1 loses its quorum and steps down.",
        "b2 starts the first of several elections, in terms 4 to 5.",
        "b2 is the leader in term 5, with a vote from c3.",
    ];
    assert_eq!(steps, expected);
}

#[test]
fn a_quoted_line_cannot_control_the_terminal() {
    for line in
        ["panic: the \u{1b}]0;end\u{7}", "peer became inactive peer-id=cd02 error=\"the \u{1b}]0 end\""]
    {
        assert_mentions(&analyse(&[line]).report(), &["the  ]0"], &["\u{1b}", "\u{7}"]);
    }
}

#[test]
fn a_removed_etcd_member_is_added_again_but_only_after_the_stopped_members_are_started() {
    let follows = |id: &str| format!("08:00:01 raft.node: {id} elected leader a1 at term 2\n");
    let removed =
        follows("a2") + "08:00:05 E | etcdserver: the member has been permanently removed from the cluster";
    assert_mentions(
        &advice(&[&follows("a1"), &removed]),
        &["add it as a new member"],
        &["Start a2", "etcdctl"],
    );

    let stopped = follows("a3") + "08:00:06 received signal; shutting down";
    assert_mentions(&advice(&[&follows("a1"), &removed, &stopped]), &["Start a3 again"], &["a2"]);
}

#[test]
fn a_log_is_only_asked_for_if_it_cannot_be_among_those_that_were_given() {
    let campaigns = |id: &str, voters: &str| {
        format!(
            "08:00:00.100 {id} switched to configuration voters=({voters})\n08:00:01.100 {id} became candidate at term 2"
        )
    };
    let own = campaigns("a1", "161 162 163");
    let asks =
        |others: &[&str]| analyse(&[&[own.as_str()], others].concat()).report().contains("fuller answer");

    assert!(asks(&[]));
    assert!(asks(&[&campaigns("a2", "161 162 163")]));
    for unmatched in
        [&campaigns("b2", "177 178 179"), "08:00:01.100 compacted", "08:00:01.100 slow fdatasync"]
    {
        assert!(!asks(&[unmatched]), "{unmatched}");
    }
}

#[test]
fn an_outage_is_not_explained_by_what_an_earlier_election_settled() {
    let outage = |earlier: &str| {
        let log = format!(
            "08:00:00.100 a1 switched to configuration voters=(161 162 163)\n{earlier}\n\
             08:00:05.000 raft.node: a1 elected leader a2 at term 4\n\
             08:00:20.000 a1 became candidate at term 5\n08:00:22.000 a1 became candidate at term 6"
        );
        diagnose(&[&log])
    };
    let rivals = |term: u8| {
        format!(
            "08:00:0{term}.000 a1 [term: 1] received a MsgVote message with higher term from a2 [term: {term}]\n\
             08:00:0{term}.000 a1 [term: 1] received a MsgVote message with higher term from a3 [term: {term}]\n"
        )
    };

    for earlier in [
        &(rivals(2) + &rivals(3) + &rivals(4)),
        "08:00:02.000 W | rafthttp: peer a3 became inactive",
        "08:00:02.000 E | rafthttp: request cluster ID mismatch",
        "08:00:02.000 W | wal: sync duration of 4.1s, expected less than 1s",
    ] {
        assert_eq!(outage(earlier), outage(""), "{earlier}");
    }
}
