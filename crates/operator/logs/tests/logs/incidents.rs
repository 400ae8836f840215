//! Partitions, disk faults and misconfigured servers. Each test is reduced from a wrong or unhelpful answer
//! about a running cluster.

use crate::{analyse, assert_mentions, diagnose};

/// Returns the answer and the next step.
fn summary(logs: &[&str]) -> String {
    let answer = analyse(logs).answer();
    format!("{} {}", answer.text(), answer.advice.map_or_default(|advice| advice.text))
}

/// Returns the start of an etcd log, in which a1 is elected by a1, a2 and a3 (161 to 163 in decimal).
fn etcd(id: &str) -> String {
    let role = if id == "a1" { "leader" } else { "follower" };
    format!(
        "08:00:00.100 {id} switched to configuration voters=(161 162 163)\n\
         08:00:00.200 {id} became {role} at term 2\n\
         08:00:00.300 raft.node: {id} elected leader a1 at term 2\n"
    )
}

fn unreachable(time: &str, peer: &str, error: &str) -> String {
    format!("{time} W | rafthttp: health check for peer {peer} could not connect: dial tcp: {error}\n")
}

fn campaigns(time: &str, id: &str, term: u8) -> String {
    format!(
        "{time} {id} is starting a new election at term {}\n{time} {id} became candidate at term {term}\n",
        term - 1
    )
}

#[test]
fn a_server_that_forms_its_own_cluster_is_not_the_new_leader() {
    let deserted = etcd("a1")
        + &unreachable("08:01:00.100", "a2", "connection refused")
        + &unreachable("08:01:00.100", "a3", "connection refused")
        + "08:01:01.500 E | rafthttp: request sent was ignored (cluster ID mismatch: peer[a2]=99, local=58)\n\
           08:01:02.100 a1 stepped down to follower since quorum is not active\n"
        + &campaigns("08:01:04.100", "a1", 3);
    let alone = etcd("a2")
        + "08:01:01.100 I | etcdmain: etcd Version: 3.4.23\n\
           08:01:01.200 a2 became follower at term 0\n\
           08:01:01.200 a2 switched to configuration voters=(162)\n\
           08:01:01.300 a2 became candidate at term 2\n\
           08:01:01.300 a2 became leader at term 2\n";
    let expected =
        ["no-leader; cause cluster-mismatch(a1 → a2)", "separate-cluster(a2)", "next ClusterIdentity"];
    assert_mentions(&diagnose(&[&deserted, &alone, &etcd("a3")]), &expected, &["unreachable(a1 → a2"]);
}

#[test]
fn a_leader_that_cannot_connect_to_its_followers_still_leads_while_they_hear_from_it() {
    let refused = |time: &str, peer: &str| unreachable(time, peer, "connection refused");
    let leader = etcd("a1")
        + &refused("08:01:00.100", "a2")
        + &refused("08:01:00.100", "a3")
        + &refused("08:01:20.100", "a3");
    let follower = |id: &str, peer: &str| etcd(id) + &refused("08:01:20.100", peer);
    assert!(analyse(&[&leader, &follower("a2", "a3"), &follower("a3", "a2")]).leader().is_some());
    assert!(
        crate::is_leaderless(&analyse(&[&leader, &etcd("a2"), &etcd("a3")])),
        "these followers may be dead"
    );
}

#[test]
fn a_request_that_fails_just_after_an_election_does_not_begin_the_next_outage() {
    let enters = |time: &str, host: u8, state: &str| {
        format!("{time} [INFO] raft: entering {state} state: node=\"Node at 10.9.0.{host}:8300 [{state}]\"\n")
    };
    let follower = |host: u8| {
        enters("08:00:00.100", host, "follower")
            + "08:00:04.100 [ERROR] agent: Coordinate update error: error=\"No cluster leader\"\n"
    };
    let leader = enters("08:00:00.200", 1, "leader")
        + "08:00:40.100 [WARN] raft: failed to contact quorum of nodes, stepping down\n"
        + &enters("08:00:46.100", 1, "candidate");
    let answer = summary(&[&leader, &follower(2), &follower(3)]);
    assert_mentions(&answer, &["no leader since 08:00:40.100", "lost its quorum"], &["since 08:00:04"]);
}

#[test]
fn a_follower_may_name_the_leader_first_in_a_shared_file() {
    let log = [etcd("a1"), etcd("a2"), etcd("a3")].concat()
        + "08:00:01.000 raft.node: a3 elected leader a2 at term 3\n\
           08:00:01.000 a1 stepped down to follower since quorum is not active\n"
        + &campaigns("08:00:01.000", "a2", 3)
        + "08:00:01.000 a2 became leader at term 3\n"
        + &campaigns("08:00:03.000", "a1", 3)
        + &unreachable("08:00:04.100", "a1", "i/o timeout").replace("W | ", "local-member-id=a2 ");
    assert_mentions(&diagnose(&[&log]), &["leader(a2); term 3"], &[]);
}

#[test]
fn a_failed_start_is_a_crash_even_if_the_server_shuts_down_cleanly() {
    let failing = |id: &str, error: &str| {
        etcd(id)
            + "08:00:30.100 received signal; shutting down\n"
            + "08:01:00.100 starting an etcd server\n08:01:00.200 closing etcd server\n"
            + &format!("08:01:00.300 C | etcdmain: {error}\n")
    };
    for error in ["cannot access data directory: read-only file system", "walpb: crc mismatch"] {
        let answer = summary(&[&etcd("a1"), &failing("a2", error), &failing("a3", error)]);
        assert_mentions(
            &answer,
            &["a2", "a3"]
                .map(|id| format!("{id} crashed at 08:01:00.300 (“{error}”)"))
                .each_ref()
                .map(String::as_str),
            &[],
        );
    }
}

#[test]
fn a_removed_member_shuts_itself_down() {
    let reason = "the member has been permanently removed from the cluster";
    let removed =
        etcd("a2") + &format!("08:01:00.100 E | rafthttp: failed to dial a1 on stream Message ({reason})");
    let expected = format!("a2 shut itself down at 08:01:00.100 (“{reason}”).");
    assert_mentions(&summary(&[&etcd("a1"), &removed]), &[&expected], &["a2 logged"]);
}

#[test]
fn servers_that_report_each_other_as_unreachable_are_known_to_be_running() {
    let cut_off = |id: &str, peers: [&str; 2]| {
        etcd(id)
            + &campaigns("08:01:00.100", id, 3)
            + &peers.map(|peer| unreachable("08:01:05.100", peer, "i/o timeout")).concat()
    };
    let (a2, a3) = (cut_off("a2", ["a1", "a3"]), cut_off("a3", ["a1", "a2"]));
    let all = summary(&[&cut_off("a1", ["a2", "a3"]), &a2, &a3]);
    assert_mentions(&all, &["a network partition between a1, a2 and a3."], &["running"]);
    let two = summary(&[&etcd("a1"), &a2, &a3]);
    assert_mentions(&two, &["Check whether a1 is running.", "partition between a2 and a3."], &[]);
    let later = a3 + &campaigns("08:01:40.100", "a3", 4);
    assert_mentions(&summary(&[&etcd("a1"), &a2, &later]), &["whether a1 and a2 are running"], &["between"]);
}

#[test]
fn a_timestamp_in_whole_seconds_does_not_inflate_an_outage() {
    let outage = |start: &str| {
        let leader = etcd("a1") + &format!("{start} a1 stepped down to follower since quorum is not active");
        let successor =
            etcd("a2") + &campaigns("08:01:04.100", "a2", 3) + "08:01:04.500 a2 became leader at term 3";
        summary(&[&leader, &successor, &etcd("a3")])
    };
    assert_mentions(&outage("08:01:00.100"), &["for at least 4.4 s"], &[]);
    assert_mentions(&outage("08:01:00"), &["for at least 3.5 s"], &[]);
}

#[test]
fn a_stall_before_the_last_election_is_not_reported() {
    let log = etcd("a1")
        + "08:00:05.100 W | etcdserver: failed to send out heartbeat on time\n\
           08:00:20.100 a1 became follower at term 3\n\
           08:00:20.200 raft.node: a1 elected leader a2 at term 3\n"
        + &campaigns("08:00:40.100", "a1", 4);
    assert_mentions(&diagnose(&[&log]), &["no-leader-on(a1)"], &["stall"]);
}

/// Formats a line of a ZooKeeper server.
fn zookeeper(time: &str, id: u8, message: &str) -> String {
    format!("{time} [myid:{id}] - INFO  [QuorumPeer] - {message}\n")
}

#[test]
fn a_silent_partition_is_suspected_when_every_server_keeps_looking() {
    let logs = [1, 2, 3].map(|id| {
        zookeeper("08:00:00.100", id, &format!("New election. My id = {id}, proposed zxid=0x2"))
            + &zookeeper("08:00:25.100", id, "Notification time out: 25600 ms")
    });
    assert_mentions(
        &diagnose(&[&logs[0], &logs[1], &logs[2]]),
        &["quorum-searching", "next Network"],
        &["cause"],
    );
    assert_mentions(&diagnose(&[&logs[0], &logs[1]]), &[], &["quorum-searching"]);
}

#[test]
fn stack_frames_are_not_listed_as_errors() {
    let log = zookeeper("08:00:00.100", 1, "LOOKING")
        + "08:00:01.100 [myid:1] - WARN  [Acceptor] - Exception while shutting down acceptor.\n\
           java.net.SocketException: Socket closed\n\
           \tat java.base/java.net.ServerSocket.implAccept(ServerSocket.java:574)\n\
           \tat java.base/java.lang.Thread.run(Thread.java:840)\n";
    assert_mentions(&analyse(&[&log]).report(), &["Socket closed"], &["java.base"]);
}

#[test]
fn one_log_is_not_evidence_for_the_period_in_which_its_server_was_away() {
    let names_leader = |time: &str| {
        zookeeper(time, 3, "Notification: my state:LOOKING; n.sid:2, n.state:LEADING, n.leader:2,")
            + &zookeeper(time, 3, "Peer state changed: following - broadcast")
    };
    let log = zookeeper("08:00:00.100", 3, "Peer state changed: leading - broadcast")
        + &zookeeper("08:00:10.100", 3, "Shutdown called. For the reason Not sufficient followers synced")
        + &names_leader("08:02:00.100")
        + &zookeeper("08:04:00.100", 3, "Starting quorum peer, myid=3")
        + &names_leader("08:04:02.100");
    let expected =
        ["Server 2 has been the leader since 08:04:02.100 or earlier", "An earlier leader, server 3,"];
    assert_mentions(&summary(&[&log]), &expected, &[]);
}

#[test]
fn nomads_text_log_gives_the_servers_names() {
    let log = "08:00:00 [INFO]  nomad: adding server: name=oak.global addr=10.9.0.1:4647 dc=dc1\n\
               08:00:02 [INFO]  nomad.raft: entering leader state: leader=\"Node at 10.9.0.1:4647 [Leader]\"";
    assert_eq!(diagnose(&[log]), "leader(oak.global)");
}

#[test]
fn a_failed_tls_handshake_on_a_nats_route_is_a_cause() {
    let expired = |host: u8| {
        format!(
            "[7] 2026/04/02 08:00:09.100 [ERR] 10.9.0.{host}:6222 - rid:9 - TLS route handshake error: x509: \
             certificate has expired or is not yet valid\n"
        )
    };
    let log = "[7] 2026/04/02 08:00:05.100 [INF] JetStream cluster no metadata leader\n".to_owned()
        + &expired(2)
        + &expired(3);
    let expected = ["cause unreachable(this server → 10.9.0.2:6222, 10.9.0.3:6222)", "next Certificates"];
    assert_mentions(&diagnose(&[&log]), &expected, &[]);
}

#[test]
fn a_replica_set_name_mismatch_is_not_blamed_on_the_network() {
    let failed = |host: &str| {
        format!(
            "08:00:09.100 I REPL [replexec-1] Error in heartbeat (requestId: 7) to {host}:27017, response \
             status: InconsistentReplicaSetNames: Our replica set name does not match\n"
        )
    };
    let log = "08:00:05.100 I REPL [replexec-1] can't see a majority of the set, relinquishing primary\n"
        .to_owned()
        + &failed("db-1")
        + &failed("db-2");
    assert_mentions(&diagnose(&[&log]), &["next ClusterIdentity"], &[]);
}

#[test]
fn a_critical_error_in_etcds_text_log_is_a_crash() {
    let error = "mvcc/backend: cannot commit tx (write db: no space left on device)";
    let logs = ["a1", "a2", "a3"].map(|id| etcd(id) + &format!("08:01:00.100 C | {error}"));
    let answer = summary(&[&logs[0], &logs[1], &logs[2]]);
    assert_mentions(
        &answer,
        &["The cluster has had no leader", &format!("a3 crashed at 08:01:00.100 (“{error}”)")],
        &[],
    );
}

#[test]
fn a_failed_start_does_not_inherit_the_timestamp_of_the_previous_process() {
    let log = "08:00:02.100 [INFO]  nomad.raft: entering leader state: leader=\"Node at 10.9.0.1:4647 [Leader]\"\n\
               ==> Starting Nomad agent...\n\
               ==> Error starting agent: server setup failed: read-only file system\n\
               08:05:00.100 [INFO]  nomad: shutting down server";
    assert_mentions(&summary(&[log]), &["failed to start at an unknown time"], &["08:00:02"]);
}

#[test]
fn consul_may_fail_to_start_without_logging_a_start() {
    let log = "08:00:02.100 [INFO] agent.server.raft: entering follower state: follower=\"Node at 10.9.0.1:8300 [Follower]\"\n\
               08:05:00.100 [INFO] agent.server: shutting down server\n\
               08:05:00.200 [ERROR] agent: Error starting agent: error=\"Failed to start Consul server: read-only\"";
    assert_mentions(
        &summary(&[log]),
        &["failed to start at 08:05:00.200", "Fix the error"],
        &["was shut down"],
    );
}

#[test]
fn the_quorum_of_a_past_outage_is_not_taken_from_a_later_membership() {
    let log = etcd("a1")
        + "08:01:00.100 a1 stepped down to follower since quorum is not active\n"
        + &campaigns("08:01:01.100", "a1", 3)
        + &unreachable("08:01:02.100", "a2", "i/o timeout")
        + &unreachable("08:01:02.100", "a3", "i/o timeout")
        + &campaigns("08:01:40.100", "a1", 4)
        + "08:01:40.200 a1 became leader at term 4\n";
    assert_mentions(&summary(&[&log]), &["a quorum needed 2 of the 3 voters"], &[]);
    let grown = log + "08:02:00.100 a1 switched to configuration voters=(161 162 163 164)";
    assert_mentions(&summary(&[&grown]), &["couldn't reach a2 or a3"], &["quorum needed"]);
}

#[test]
fn a_crash_without_a_timestamp_does_not_date_the_outage() {
    let crashed = etcd("a1") + "panic: runtime error: index out of range";
    let successor =
        etcd("a2") + &campaigns("09:00:00.100", "a2", 3) + "09:00:02.100 a2 became leader at term 3";
    let answer = summary(&[&crashed, &successor, &etcd("a3")]);
    assert_mentions(&answer, &["at an unknown time", "for at least 2.0 s"], &["min"]);
    let later = etcd("a3") + "08:30:00.100 raft.node: a3 elected leader a1 at term 2\npanic: runtime error";
    let searching = etcd("a2") + &campaigns("09:00:00.100", "a2", 3);
    assert_mentions(&summary(&[&crashed, &searching, &later]), &["since an unknown time"], &[]);
}

#[test]
fn a_zookeeper_server_that_no_quorum_joined_was_never_the_leader() {
    let log = zookeeper("08:00:00.100", 2, "New election. My id = 2, proposed zxid=0x2")
        + &zookeeper("08:00:01.100", 2, "Peer state changed: leading - discovery")
        + &zookeeper("08:00:11.100", 2, "Unexpected exception")
        + "java.lang.InterruptedException: Timeout while waiting for epoch from quorum\n"
        + &zookeeper("08:00:11.200", 2, "Shutdown called. For the reason Forcing shutdown")
        + &zookeeper("08:00:11.300", 2, "New election. My id = 2, proposed zxid=0x2");
    assert_mentions(
        &analyse(&[&log]).report(),
        &["no leader since 08:00:00.100"],
        &["is the leader", "down at"],
    );
}

#[test]
fn a_followers_own_log_shows_that_it_found_a_second_leader() {
    let killed = zookeeper("08:00:10.100", 3, "Peer state changed: leading - broadcast");
    let follower = zookeeper("08:00:10.200", 1, "Peer state changed: following - broadcast")
        + &zookeeper("08:00:19.100", 1, "LOOKING")
        + &zookeeper("08:00:19.600", 1, "Peer state changed: following - broadcast");
    assert_eq!(diagnose(&[&killed, &follower]), "unidentified-leader(server 1)");
}
