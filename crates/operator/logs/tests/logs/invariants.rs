//! For each invariant, a short log that violates it, and a small change that fixes that.

use logs::rules::RULES;
use logs::{File, Observed};

const MEMBERS: &str = r#"{"members":["n1","n2","n3"]}"#;

fn read(lines: &[&str]) -> Observed {
    let text = [&[MEMBERS], lines].concat().join("\n");
    let observed =
        crate::read_files(&[File { name: "log", text: &text }], None).expect("the log is recognised");
    assert_eq!(observed.skipped, [], "{text}");
    observed
}

/// Returns the keys of the violated rules, and the line number and description of the first.
fn violations(lines: &[&str]) -> (Vec<&'static str>, usize, String) {
    let observed = read(lines);
    let keys = observed.verdict.violations.iter().map(|violation| violation.rule.rule().key).collect();
    let first = observed.verdict.violations.first();
    let line = first.map_or(0, |violation| observed.lines[violation.position].location.line);
    (keys, line, first.map_or_default(|violation| observed.describe(violation)))
}

/// Asserts that the last line violates a rule, and that the rule is checked and holds with `instead` in its
/// place.
fn assert_violation(key: &str, lines: &[&str], text: &str, instead: &str) {
    let (keys, line, found) = violations(lines);
    assert_eq!((keys.first().copied(), found.as_str()), (Some(key), text));
    assert_eq!(line, lines.len() + 1, "{key}: the last line");
    let kept = read(&[&lines[..lines.len() - 1], &[instead]].concat());
    assert_eq!(kept.verdict.violations, [], "{key}");
    let place = RULES.iter().position(|rule| rule.key == key).expect("it is a rule");
    assert!(kept.verdict.tested[place].is_some(), "{key} is checked");
}

#[test]
fn terms_never_decrease() {
    assert_violation(
        "terms-never-fall",
        &[r#"{"server":"n1","currentTerm":5}"#, r#"{"server":"n1","event":"start","currentTerm":4}"#],
        "n1 went back from term 5 to term 4.",
        r#"{"server":"n1","event":"start","currentTerm":5}"#,
    );
}

#[test]
fn a_higher_term_is_adopted() {
    let heard = r#""received":{"kind":"AppendEntries","from":"n2","term":3}"#;
    assert_violation(
        "step-down",
        &[r#"{"server":"n1","currentTerm":2,"role":"Leader"}"#, &format!("{{\"server\":\"n1\",{heard}}}")],
        "n1 stayed in term 2 after learning of term 3 from n2.",
        &format!("{{\"server\":\"n1\",\"currentTerm\":3,\"role\":\"Follower\",{heard}}}"),
    );
    assert_violation(
        "step-down",
        &[
            r#"{"server":"n1","currentTerm":2,"role":"Leader"}"#,
            &format!("{{\"server\":\"n1\",\"currentTerm\":3,{heard}}}"),
        ],
        "n1 remained leader after learning of term 3 from n2.",
        &format!("{{\"server\":\"n1\",\"currentTerm\":3,\"role\":\"Follower\",{heard}}}"),
    );
}

#[test]
fn nobody_votes_in_an_old_term() {
    let asked = r#""received":{"kind":"RequestVote","from":"n2","term":2}"#;
    assert_violation(
        "refuse-old-terms",
        &[
            r#"{"server":"n1","currentTerm":3}"#,
            &format!("{{\"server\":\"n1\",\"votedFor\":\"n2\",{asked}}}"),
            r#"{"server":"n2","currentTerm":2,"received":{"kind":"RequestVoteReply","from":"n1","term":2,"voteGranted":true}}"#,
        ][..2],
        "n1 voted for n2 for term 2 while in term 3.",
        &format!("{{\"server\":\"n1\",\"votedFor\":\"n2\",{}}}", asked.replace(":2}", ":3}")),
    );
}

#[test]
fn a_server_votes_once_even_across_a_restart() {
    assert_violation(
        "one-vote-per-term",
        &[
            r#"{"server":"n1","currentTerm":3,"votedFor":"n2"}"#,
            r#"{"server":"n1","event":"start","currentTerm":3}"#,
            r#"{"server":"n1","votedFor":"n3"}"#,
        ],
        "n1 voted for both n2 and n3 in term 3.",
        r#"{"server":"n1","votedFor":"n2"}"#,
    );
}

#[test]
fn a_vote_needs_a_log_that_is_up_to_date() {
    let vote = |term: u64, index: u64| {
        format!(
            r#"{{"server":"n1","currentTerm":4,"votedFor":"n2","lastLogIndex":3,"lastLogTerm":2,"received":{{"kind":"RequestVote","from":"n2","term":4,"lastLogIndex":{index},"lastLogTerm":{term}}}}}"#
        )
    };
    let text = "n1 voted for n2, whose last entry (index 9, term 1) is older than its own (index 3, term 2).";
    assert_violation("up-to-date-log", &[&vote(1, 9)], text, &vote(3, 1));
    assert_eq!(violations(&[&vote(2, 3)]).0, [""; 0], "an equal log will do");
}

#[test]
fn a_leader_has_a_majority() {
    let starts_election = r#"{"server":"n1","currentTerm":2,"role":"Candidate"}"#;
    let answer = |granted: bool| {
        format!(
            r#"{{"server":"n1","received":{{"kind":"RequestVoteReply","from":"n2","term":2,"voteGranted":{granted}}}}}"#
        )
    };
    let leads = r#"{"server":"n1","role":"Leader"}"#;
    let (keys, _, text) = violations(&[starts_election, &answer(false), leads]);
    assert_eq!(
        (keys, text.as_str()),
        (vec!["majority-of-votes"], "n1 became leader in term 2 with votes from only 1 of 3 voters (n1).")
    );
    assert_eq!(violations(&[starts_election, &answer(true), leads]).0, [""; 0]);
    assert_eq!(
        violations(&[&answer(false), leads]).0,
        [""; 0],
        "the log begins after the election, so nothing is proved"
    );

    for field in ["voteGranted", "term"] {
        let misnamed = answer(true).replace(field, "other");
        assert_eq!(violations(&[starts_election, &misnamed, leads]).0, [""; 0], "{field} may hide a vote");
    }
}

#[test]
fn a_term_has_one_leader() {
    assert_violation(
        "election-safety",
        &[
            r#"{"server":"n1","currentTerm":2,"role":"Leader"}"#,
            r#"{"server":"n2","currentTerm":2,"role":"Leader"}"#,
        ],
        "n1 and n2 were both leader in term 2.",
        r#"{"server":"n2","currentTerm":3,"role":"Leader"}"#,
    );
}

#[test]
fn a_leader_deletes_nothing() {
    let leads = r#"{"server":"n1","currentTerm":2,"role":"Leader","entries":[{"index":1,"term":1},{"index":2,"term":2}],"lastLogIndex":2}"#;
    assert_violation(
        "leader-append-only",
        &[leads, r#"{"server":"n1","lastLogIndex":1}"#],
        "n1 deleted an entry (index 2, term 2) from its own log while it was leader.",
        r#"{"server":"n1","lastLogIndex":3}"#,
    );
}

const SENT: &str = r#""received":{"kind":"AppendEntries","from":"n1","term":2,"prevLogIndex":2,"prevLogTerm":2,"entries":[{"index":3,"term":2}]}"#;

#[test]
fn entries_need_a_matching_predecessor() {
    let has = |index: u64, term: u64| {
        format!(
            r#"{{"server":"n2","currentTerm":2,"entries":[{{"index":{index},"term":{term}}}],"lastLogIndex":{index}}}"#
        )
    };
    let takes = format!(r#"{{"server":"n2","entries":[{{"index":3,"term":2}}],"lastLogIndex":3,{SENT}}}"#);
    let refuses = format!(r#"{{"server":"n2",{SENT}}}"#);
    let (keys, _, text) = violations(&[&has(1, 1), &takes]);
    assert_eq!(
        (keys.first().copied(), text.as_str()),
        (
            Some("entry-before-matches"),
            "n2 appended entries although its log lacks the preceding one (index 2, term 2)."
        )
    );
    assert_eq!(
        violations(&[&has(2, 1), &takes]).2,
        "n2 appended entries although its log lacks the preceding one (index 2, term 2)."
    );
    assert_eq!(violations(&[&has(2, 2), &takes]).0, [""; 0]);
    assert_eq!(violations(&[&has(1, 1), &refuses]).0, [""; 0]);
}

#[test]
fn a_follower_deletes_only_what_conflicts() {
    let has = r#"{"server":"n2","currentTerm":2,"entries":[{"index":2,"term":2},{"index":3,"term":2},{"index":4,"term":2}],"lastLogIndex":4}"#;
    assert_violation(
        "keep-what-matches",
        &[has, &format!(r#"{{"server":"n2","lastLogIndex":3,{SENT}}}"#)],
        "n2 deleted an entry (index 4, term 2) that didn't conflict with the request from n1.",
        &format!(r#"{{"server":"n2","lastLogIndex":4,{SENT}}}"#),
    );
}

#[test]
fn logs_that_share_an_entry_match_up_to_that_entry() {
    let log = |server: &str, first: u64| {
        format!(
            r#"{{"server":"{server}","currentTerm":3,"entries":[{{"index":1,"term":{first}}},{{"index":2,"term":3}}]}}"#
        )
    };
    assert_violation(
        "log-matching",
        &[&log("n1", 1), &log("n2", 2)],
        "The same entry (index 2, term 3) follows term 1 in the log of n1, but term 2 in the log of n2.",
        &log("n2", 1),
    );
    let says = |server: &str, command: &str| {
        format!(r#"{{"server":"{server}","entries":[{{"index":1,"term":1,"command":"{command}"}}]}}"#)
    };
    assert_eq!(
        violations(&[&says("n1", "x=1"), &says("n2", "x=2")]).2,
        "The same entry (index 1, term 1) holds two different commands, “x=1” and “x=2”."
    );
}

#[test]
fn the_commit_index_only_decreases_on_a_restart() {
    assert_violation(
        "commit-never-falls",
        &[r#"{"server":"n1","commitIndex":4}"#, r#"{"server":"n1","commitIndex":3}"#],
        "The commit index of n1 went back from 4 to 3.",
        r#"{"server":"n1","commitIndex":4}"#,
    );
    let restart = [
        r#"{"server":"n1","commitIndex":4}"#,
        r#"{"server":"n1","event":"start","commitIndex":0}"#,
        r#"{"server":"n1","commitIndex":3}"#,
    ];
    assert_eq!(violations(&restart).0, [""; 0]);
}

#[test]
fn a_follower_only_commits_verified_entries() {
    let commits =
        |commit: u64| format!(r#"{{"server":"n2","commitIndex":{commit},"lastLogIndex":5,{SENT}}}"#);
    assert_violation(
        "commit-what-was-checked",
        &[r#"{"server":"n2","currentTerm":2}"#, &commits(4)],
        "n2 committed entry 4, but the request from n1 only verified its log up to entry 3.",
        &commits(3),
    );
}

/// The election of a leader for term 2, which has one entry from term 1 and one of its own.
const LEADER: [&str; 2] = [
    r#"{"server":"n1","currentTerm":2,"role":"Candidate","commitIndex":0,"entries":[{"index":1,"term":1}]}"#,
    r#"{"server":"n1","role":"Leader","entries":[{"index":2,"term":2}]}"#,
];

fn confirmation(success: bool, up_to: u64) -> String {
    format!(
        r#"{{"server":"n1","received":{{"kind":"AppendEntriesReply","from":"n2","term":2,"success":{success},"matchIndex":{up_to}}}}}"#
    )
}

#[test]
fn a_leader_commits_what_a_majority_has() {
    let [starts_election, leads] = LEADER;
    let commits = r#"{"server":"n1","commitIndex":2}"#;
    let (keys, _, text) = violations(&[starts_election, leads, &confirmation(true, 1), commits]);
    assert_eq!(
        (keys, text.as_str()),
        (
            vec!["commit-on-majority"],
            "n1 committed entry 2, which was acknowledged by only 1 of 3 voters (n1)."
        )
    );
    assert_eq!(violations(&[starts_election, leads, &confirmation(true, 2), commits]).0, [""; 0]);
    assert_eq!(
        violations(&[starts_election, leads, commits]).0,
        [""; 0],
        "it logs no confirmations, so nothing is proved"
    );
}

#[test]
fn a_leader_counts_entries_of_its_own_term() {
    let [starts_election, leads] = LEADER;
    assert_violation(
        "commit-own-term",
        &[starts_election, leads, &confirmation(true, 2), r#"{"server":"n1","commitIndex":1}"#],
        "n1, the leader in term 2, directly committed an entry from an earlier term (index 1, term 1).",
        r#"{"server":"n1","commitIndex":2}"#,
    );
}

#[test]
fn a_leader_has_every_committed_entry() {
    let committed = r#"{"server":"n1","currentTerm":1,"entries":[{"index":1,"term":1},{"index":2,"term":1}],"commitIndex":2}"#;
    let leads = |last: u64| {
        format!(r#"{{"server":"n2","currentTerm":2,"role":"Leader","lastLogIndex":{last},"lastLogTerm":1}}"#)
    };
    assert_violation(
        "leader-completeness",
        &[committed, &leads(1)],
        "n2 became leader in term 2 without a committed entry (index 2, term 1).",
        &leads(2),
    );
}

#[test]
fn a_committed_entry_is_never_replaced() {
    let commits = |server: &str, term: u64| {
        format!(
            r#"{{"server":"{server}","currentTerm":3,"entries":[{{"index":1,"term":{term}}}],"commitIndex":1}}"#
        )
    };
    assert_violation(
        "state-machine-safety",
        &[&commits("n1", 1), &commits("n2", 2)],
        "n1 committed entry 1 with term 1, but n2 committed it with term 2.",
        &commits("n2", 1),
    );
    let replaces = r#"{"server":"n1","entries":[{"index":1,"term":2}]}"#;
    assert_eq!(
        violations(&[&commits("n1", 1), replaces]).2,
        "n1 deleted a committed entry (index 1, term 1)."
    );
}
