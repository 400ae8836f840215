//! Working out who wrote a line, which HashiCorp's Raft library rarely says.

use crate::analyse;
use logs::{File, Observed};

fn read(text: &str) -> Observed {
    crate::read_files(&[File { name: "server.log", text }], None).expect("the log is recognised")
}

/// Two Consul logs. The second server is removed, and goes on looking for a leader.
const REMOVED: [&str; 2] = [
    r#"2026-04-02T08:00:00.1Z [INFO]  raft: entering leader state: leader="Node at 10.9.0.1:8300 [Leader]"
2026-04-02T08:00:00.1Z [INFO]  raft: pipelining replication: peer="{Voter b2 10.9.0.2:8300}"
2026-04-02T08:00:00.1Z [INFO]  raft: pipelining replication: peer="{Voter c3 10.9.0.3:8300}"
2026-04-02T08:05:00.1Z [INFO]  raft: updating configuration: command=RemoveServer server-id=b2 server-addr= servers="[{Suffrage:Voter ID:a1 Address:10.9.0.1:8300} {Suffrage:Voter ID:c3 Address:10.9.0.3:8300}]"
2026-04-02T08:05:00.1Z [INFO]  raft: removed peer, stopping replication: peer=b2 last-index=4"#,
    r#"2026-04-02T08:05:03.1Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=10.9.0.1:8300 last-leader-id=a1
2026-04-02T08:05:03.1Z [INFO]  raft: entering candidate state: node="Node at 10.9.0.2:8300 [Candidate]" term=3
2026-04-02T08:05:13.1Z [INFO]  raft: entering candidate state: node="Node at 10.9.0.2:8300 [Candidate]" term=4"#,
];

#[test]
fn a_removed_server_does_not_make_the_cluster_leaderless() {
    let observed = analyse(&REMOVED);
    assert_eq!(observed.leader().map(|leader| observed.name(leader)), Some("a1"));
    assert_eq!(observed.servers.len(), 3);
}

#[test]
fn a_candidate_that_may_only_be_in_a_pre_vote_can_still_vote() {
    let one = r#"02:00:00 raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=3"#;
    let two = r#"02:00:00.1 raft: entering candidate state: node="Node at 10.0.0.2:8300 [Candidate]" term=3
02:00:00.2 raft: vote granted: from=10.0.0.1:8300 term=3 tally=2
02:00:00.2 raft: entering leader state: leader="Node at 10.0.0.2:8300 [Leader]""#;
    let observed = analyse(&[one, two]);
    assert_eq!(observed.verdict.violations, []);
    assert_eq!(observed.leader().map(|leader| observed.name(leader)), Some("10.0.0.2:8300"));
}

#[test]
fn a_json_writer_is_identified_as_the_member_it_never_mentions() {
    let line = |at: u64, message: &str, fields: &str| {
        format!(
            r#"{{"@level":"info","@message":"{message}","@timestamp":"2026-04-02T08:00:0{at}Z"{fields}}}"#
        ) + "\n"
    };
    let peer = |id: &str, last: u8| {
        format!(r#","peer":{{"Suffrage":0,"ID":"{id}","Address":"10.9.0.{last}:8300"}}"#)
    };
    let one = line(0, "entering leader state", r#","leader":{}"#)
        + &line(0, "pipelining replication", &peer("b2", 2))
        + &line(0, "pipelining replication", &peer("c3", 3));
    let two = line(1, "entering follower state", r#","follower":{},"leader-address":"","leader-id":"""#)
        + &line(5, "entering leader state", r#","leader":{}"#)
        + &line(5, "pipelining replication", &peer("a1", 1))
        + &line(5, "pipelining replication", &peer("c3", 3));
    let files = [File { name: "one", text: &one }, File { name: "two", text: &two }];
    let mut servers = crate::read_files(&files, None).expect("the logs are recognised").servers;
    servers.sort();
    assert_eq!(servers, ["10.9.0.1:8300", "10.9.0.2:8300", "10.9.0.3:8300"]);
}

#[test]
fn a_json_writer_identifies_itself_at_startup() {
    let start = r#"{"@level":"info","@message":"initial configuration","index":0,"servers":"[]"}"#;
    let consul = r#"{"@level":"info","@message":"Adding LAN server","server":"c2 (Addr: tcp/10.9.0.2:8300) (DC: dc1)"}
{"@level":"info","@message":"Handled event for server in area","event":"member-join","server":"c2.dc1"}"#;
    let nomad = r#"{"@level":"info","@message":"adding server","addr":{"IP":"10.9.0.2","Port":8300},"name":"n2.global"}"#;
    let vault = r#"{"@level":"info","@message":"creating Raft","config":"raft.Config{ProtocolVersion:3, LocalID:\"v2\"}"}
{"@level":"info","@message":"initial configuration","servers":"[{Suffrage:Voter ID:v2 Address:10.9.0.2:8300}]"}"#;
    for own in [consul, nomad, vault] {
        let observed =
            read(&[start, own, r#"{"@level":"info","@message":"entering leader state"}"#].join("\n"));
        assert_eq!(
            (observed.servers, observed.skipped_count),
            (vec!["10.9.0.2:8300".to_owned()], 0),
            "{own}"
        );
    }
}

#[test]
fn a_non_voter_is_not_mistaken_for_the_only_voter_it_lists() {
    let start = r#"08:00:01 [INFO] raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a1 Address:db-1:8300}]""#;
    let outside = "08:00:02 [WARN] raft: heartbeat timeout reached, not part of stable configuration";
    assert_eq!(read(&format!("{start}\n{outside}")).servers, ["server.log", "db-1:8300"]);
}

/// Pairs of equivalent lines, from before and after 2020.
const SAME: [(&str, &str); 9] = [
    (
        "Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 3",
        r#"entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=3"#,
    ),
    (
        "Vote granted from 10.0.0.2:8300 in term 3. Tally: 2",
        "vote granted: from=10.0.0.2:8300 term=3 tally=2",
    ),
    (
        "Rejecting vote request from 10.0.0.2:8300 since we have a leader: 10.0.0.3:8300",
        "rejecting vote request since we have a leader: from=10.0.0.2:8300 leader=10.0.0.3:8300 leader-id=c3",
    ),
    (
        "Rejecting vote request from 10.0.0.2:8300 since our last term is greater (4, 3)",
        "rejecting vote request since our last term is greater: candidate=10.0.0.2:8300 last-term=4 last-candidate-term=3",
    ),
    ("Duplicate RequestVote for same term: 3", "duplicate requestVote for same term: term=3"),
    (
        "peer 10.0.0.2:8300 has newer term, stopping replication",
        r#"peer has newer term, stopping replication: peer="{Voter b2 10.0.0.2:8300}""#,
    ),
    (
        "Failed to heartbeat to 10.0.0.2:8300: dial tcp 10.0.0.2:8300: i/o timeout",
        r#"failed to heartbeat to: peer=10.0.0.2:8300 error="dial tcp 10.0.0.2:8300: i/o timeout""#,
    ),
    (
        "EnableSingleNode disabled, and no known peers. Aborting election.",
        "no known peers, aborting election",
    ),
    ("Newer term discovered, fallback to follower", "newer term discovered, fallback to follower"),
];

#[test]
fn old_and_new_hashicorp_lines_mean_the_same() {
    let parsed = |text: &str| {
        let observed = analyse(&[&format!(
            "raft: entering follower state: follower=\"Node at 10.0.0.1:8300 [Follower]\" leader=\nraft: {text}"
        )]);
        let line = observed.lines.get(1).unwrap_or_else(|| panic!("{text}"));
        (observed.servers, logs::line::Line { text: String::new(), ..line.clone() })
    };
    for (old, new) in SAME {
        assert_eq!(parsed(old), parsed(new), "{new}");
    }
}
