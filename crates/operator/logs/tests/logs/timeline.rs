//! The timelines of the report and the page, which mustn't claim more than the lines show.

use crate::{analyse, assert_mentions};
use logs::display::Recording;
use playground::{Playback, Scale};
use protocol::ProtocolSpec;

static SPEC: ProtocolSpec = ProtocolSpec::BLANK;

/// Returns the first server's segments on the page as (from, to, role, flags).
fn segments(logs: &[&str], scale: Scale) -> Vec<[u64; 4]> {
    let lanes = Recording::new(analyse(logs), &SPEC).window(0, 100_000_000, 800, scale).window.lanes;
    let own = lanes.chunks(8).filter(|row| row[0] == 0 && (row[1] < row[2] || row[5] > 0));
    own.map(|row| [row[1], row[2], row[4], row[5]]).collect()
}

#[test]
fn a_vanished_leaders_lane_ends_with_its_log_and_not_when_the_others_notice() {
    let logs = [
        "08:00:00 ab01 became leader at term 2\n08:00:02 compacted",
        "08:01:10 cd02 became candidate at term 5\n08:01:20 cd02 became leader at term 5",
    ];
    assert_eq!(segments(&logs, Scale::Time), [[0, 2_000_000, 2, 0], [2_000_000, 2_000_000, 0, 8]]);
    assert_eq!(segments(&logs, Scale::Steps), [[1, 1, 0, 8]]);
}

#[test]
fn the_page_gets_each_line_with_its_own_time_or_none() {
    let logs = [
        "08:00:09 ab01 became leader at term 2\npanic: index out of range",
        "08:00:05 cd02 became leader at term 3\n08:00:06 cd02 became follower at term 4",
    ];
    let summary = Recording::new(analyse(&logs), &SPEC).summary().expect("it can be serialized");
    let view: serde_json::Value = serde_json::from_str(&summary).expect("it's JSON");

    assert_mentions(&view["times"].to_string(), &["08:00:09", "no timestamp", "08:00:05", "08:00:06"], &[]);
    assert_eq!(view["lanes"][1], serde_json::json!({ "0": "08:00:05" }));
}

#[test]
fn a_reply_alone_shows_neither_the_start_of_an_election_nor_a_pre_vote() {
    for reply in
        ["yes vote from db-2:27017; response", "no vote from db-2:27017 with reason \"already voted\""]
    {
        let log = format!(
            "2026-04-02T08:00:05.120+0000 I REPL     [replexec-1] VoteRequester(term 4) received a {reply}"
        );
        assert_mentions(&analyse(&[&log]).report(), &["is asking for votes"], &["starts a"]);
    }
}

/// Returns the rows of the report's timeline that have this time.
fn rows_at(time: &str, log: &str) -> String {
    let report = analyse(&[log]).report();
    report.lines().filter(|line| line.trim_start().starts_with(time)).collect()
}

#[test]
fn a_whole_second_does_not_seem_to_precede_an_earlier_fraction_of_it() {
    let log = "08:00:01 ab01 became leader at term 2\n\
               08:00:05.238 W | rafthttp: peer cd02 became inactive\n\
               08:00:05 ab01 stepped down to follower since quorum is not active";
    assert_mentions(
        &rows_at("08:00:05", log),
        &["08:00:05.238  ab01 can't reach cd02.  08:00:05      ab01 loses"],
        &[],
    );
}

#[test]
fn an_election_is_dated_by_its_own_line() {
    let election = "08:00:09 ab01 became candidate at term 3";
    for (earlier, expected) in [
        ("raft.node: ab01 lost leader cd02 at term 2", "stops following cd02"),
        ("ab01 no leader at term 2; dropping index reading msg", "has no leader"),
        ("ab01 became pre-candidate at term 2", "has no leader"),
    ] {
        let log = format!("08:00:01 {earlier}\n{election}");
        assert_mentions(&rows_at("08:00:01", &log), &[expected], &["election", "term"]);
        assert_mentions(&rows_at("08:00:09", &log), &["starts an election in term 3"], &[]);
    }
}

#[test]
fn an_election_doesnt_get_the_term_of_a_later_one() {
    let log = "08:00:01 [INFO] raft: Node at 10.9.0.1:8300 [Candidate] entering Candidate state\n\
               08:00:09 [INFO] raft: Node at 10.9.0.1:8300 [Candidate] entering Candidate state in term 7";
    assert_mentions(&rows_at("08:00:01", log), &["starts the first of several elections"], &["term"]);
}

#[test]
fn a_vault_servers_lane_begins_when_it_is_unsealed() {
    let log = "08:00:00 ==> Vault server started!\n08:00:09 [INFO]  core: vault is unsealed";
    assert_eq!(segments(&[log], Scale::Time), [[9_000_000, 100_000_000, 0, 0]]);
}

/// A leader that is killed and replaced, and starts again two seconds later.
const QUICK_RESTART: [&str; 2] = [
    "08:00:00 ab01 became leader at term 2\n08:00:12 starting an etcd server",
    "08:00:10 cd02 became leader at term 3",
];

#[test]
fn a_killed_leader_does_not_lead_alongside_its_successor_until_it_starts() {
    assert_eq!(
        segments(&QUICK_RESTART, Scale::Time),
        [[0, 10_000_000, 2, 0], [12_000_000, 100_000_000, 0, 0]]
    );
}

#[test]
fn the_page_opens_after_the_start_of_a_server_that_missed_the_election() {
    let summary = Recording::new(analyse(&QUICK_RESTART), &SPEC).summary().expect("it can be serialized");
    assert_mentions(&summary, &["\"decided\":3"], &[]);
}
