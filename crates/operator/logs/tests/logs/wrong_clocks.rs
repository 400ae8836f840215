//! A clock that is minutes off can put a whole election in the wrong place. Terms and the order within each log
//! still have to decide, but must never blame a clock that is right.

use crate::{facts, try_analyse};

/// The seconds since a test's first event, and a message.
type Entry<'a> = (i64, &'a str);

/// Writes a log by a clock that is `offset` seconds fast.
fn log(prefix: &str, offset: i64, entries: &[Entry]) -> String {
    let line = |(seconds, message): &Entry| {
        let time = 600 + seconds + offset;
        format!("2026-04-02 08:{:02}:{:02}.100 {prefix} {message}\n", time / 60, time % 60)
    };
    entries.iter().map(line).collect()
}

/// Returns the state and any finding about the clocks.
fn verdict(logs: &[&str]) -> String {
    let summary = try_analyse(logs).expect("the logs are recognised").summary();
    let clocks = summary.findings.iter().filter(|finding| finding.kind == "clocks-disagree");
    Vec::from_iter([&summary.state].into_iter().chain(clocks).map(facts)).join("; ")
}

const WINS: &str = "Self is new JetStream cluster metadata leader";
const FOLLOWS_S1: &str = "JetStream cluster new metadata leader: s1/east";
const FOLLOWS_S2: &str = "JetStream cluster new metadata leader: s2/east";

fn nats(name: &str, offset: i64, entries: &[Entry]) -> String {
    log("[INF]   Name:    ", offset, &[(entries[0].0, name)]) + &log("[INF]", offset, entries)
}

#[test]
fn the_order_within_the_logs_decides_a_failover_without_terms() {
    let failover = |[first, second, third]: [i64; 3]| {
        verdict(&[
            &nats("s1", first, &[(0, WINS)]),
            &nats("s2", second, &[(0, FOLLOWS_S1), (20, WINS)]),
            &nats("s3", third, &[(0, FOLLOWS_S1), (20, FOLLOWS_S2)]),
        ])
    };
    assert_eq!(failover([0, 0, 0]), "leader(s2)");
    assert_eq!(failover([60, 0, 0]), "leader(s2); clocks-disagree(s1 → s2, s3)");
    assert_eq!(failover([0, -60, 0]), "leader(s2); clocks-disagree(s2 → s1, s3)");
    assert_eq!(failover([0, 60, 0]), "leader(s2); clocks-disagree(s2 → s1, s3)");
}

#[test]
fn a_survivors_slow_clock_does_not_revive_the_last_leader() {
    let lost = "JetStream cluster no metadata leader";
    let first = nats("s1", 0, &[(0, WINS)]);
    let second = nats("s2", 0, &[(0, FOLLOWS_S1), (20, WINS)]);
    let survivor = nats("s3", -60, &[(0, FOLLOWS_S1), (20, FOLLOWS_S2), (40, lost), (50, lost)]);
    assert_eq!(verdict(&[&first, &second, &survivor]), "no-leader-on(s3); clocks-disagree(s3 → s1, s2)");
}

#[test]
fn a_follower_that_lost_the_leader_casts_doubt_on_an_election_that_seems_later() {
    let listens = "Listening for route connections on 10.9.0.1:6222";
    let campaigns = "JetStream cluster no metadata leader";
    let refused = "Error trying to connect to route (attempt 1): dial tcp 10.9.0.1:6222: connection refused";
    let killed = nats("s1", 60, &[(0, listens), (0, campaigns), (1, WINS)]);
    let follower = nats("s2", 0, &[(1, FOLLOWS_S1), (20, refused)]);
    assert_eq!(verdict(&[&killed, &follower]), "last-seen(s1)");

    let started_first = nats("s2", 0, &[(0, refused), (1, FOLLOWS_S1)]);
    assert_eq!(verdict(&[&killed, &started_first]), "leader(s1)");
}

#[test]
fn a_victory_that_is_logged_late_is_not_a_wrong_clock() {
    let reelected = nats("s1", 0, &[(100, WINS)]);
    let slow = nats("s2", 0, &[(0, FOLLOWS_S1), (210, WINS)]);
    let follower = nats("s3", 0, &[(0, FOLLOWS_S1), (200, FOLLOWS_S2)]);
    assert_eq!(verdict(&[&reelected, &slow, &follower]), "leader(s2)");
}

#[test]
fn a_leader_that_returns_with_a_new_log_is_not_a_wrong_clock() {
    let returned = nats("s1", 0, &[(300, WINS)]);
    let second = nats("s2", 0, &[(0, FOLLOWS_S1), (20, WINS), (300, FOLLOWS_S1)]);
    let third = nats("s3", 0, &[(0, FOLLOWS_S1), (20, FOLLOWS_S2), (300, FOLLOWS_S1)]);
    assert_eq!(verdict(&[&returned, &second, &third]), "leader(s1)");

    let killed = nats("s2", 0, &[(0, FOLLOWS_S1), (20, WINS)]);
    assert_eq!(verdict(&[&returned, &killed]), "last-seen(s1)");
}

#[test]
fn terms_overrule_the_order_within_the_logs() {
    let returned = log("a1", 0, &[(300, "became leader at term 4")]);
    let second = log("raft.node: a2", 0, &[(0, "elected leader a1 at term 2")])
        + &log("a2", 0, &[(20, "became leader at term 3")]);
    let third =
        log("raft.node: a3", 0, &[(0, "elected leader a1 at term 2"), (20, "elected leader a2 at term 3")]);
    assert_eq!(verdict(&[&returned, &second, &third]), "leader(a1)");
}

/// Returns the lines in which a Vault server becomes a candidate, and then takes a role.
fn vault_election(server: u8, at: i64, term: u8, role: &str) -> String {
    let node = format!("Node at 10.9.0.{server}:8201");
    let campaigns = format!(r#"entering candidate state: node="{node} [Candidate]" term={term}"#);
    let settles = format!(r#"entering {0} state: {0}="{node} [{role}]""#, role.to_lowercase());
    log("[INFO]  storage.raft:", at, &[(0, &campaigns), (1, &settles)])
}

#[test]
fn terms_order_the_election_of_a_server_that_joined_as_a_non_voter() {
    let members = "initial configuration: index=1 servers=\"[{Suffrage:Voter ID:v1 Address:10.9.0.1:8201} \
                   {Suffrage:Nonvoter ID:v2 Address:10.9.0.2:8201}]\"";
    let killed = vault_election(1, 120, 3, "Leader");
    let successor = log("[INFO]  storage.raft:", 0, &[(5, members)]) + &vault_election(2, 30, 4, "Leader");
    assert_eq!(verdict(&[&killed, &successor]), "leader(v2); clocks-disagree(v2 → v1)");
}

#[test]
fn a_later_term_casts_doubt_on_a_leader_whose_clock_is_fast() {
    let killed = vault_election(1, 120, 3, "Leader");
    let voter = vault_election(3, 30, 4, "Follower");
    assert_eq!(verdict(&[&killed, &voter]), "last-seen(10.9.0.1:8201)");
}

/// Returns the verdict on a failover from ZooKeeper's server 3 to server 2, given the log of server 1 and its slow clock.
fn zookeeper_failover(entries: &[Entry]) -> String {
    let zookeeper = |id: u8, offset, entries: &[Entry]| {
        log(&format!("[myid:{id}] - INFO  [QuorumPeer[myid={id}]:QuorumPeer@903] -"), offset, entries)
    };
    let leads = |epoch: u8| {
        format!(
            "Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x{epoch}00000000"
        )
    };
    verdict(&[
        &zookeeper(1, -120, entries),
        &zookeeper(2, 0, &[(0, "FOLLOWING"), (20, "LOOKING"), (21, "LEADING"), (21, &leads(2))]),
        &zookeeper(3, 0, &[(0, "LEADING"), (0, &leads(1))]),
    ])
}

#[test]
fn the_highest_epoch_leads_unless_its_only_follower_is_searching() {
    let entries = [(0, "FOLLOWING"), (20, "LOOKING"), (21, "FOLLOWING"), (40, "LOOKING")];
    assert_eq!(zookeeper_failover(&entries[..3]), "leader(server 2)");
    assert_eq!(zookeeper_failover(&entries), "last-seen(server 2)");
}
