//! Checks the answers to the small logs in `cases`, which cover every supported program.
//!
//! A case begins with `=== name` and ends with `--> diagnosis`, and then the same in words. Its files are separated by `--- next file`.
//! After rewording an answer, run `UPDATE_GOLDEN=1 cargo test -p logs`. The `-->` lines mustn't change.

use crate::{assert_mentions, brief, try_analyse};
use logs::Observed;
use logs::summary::Statement;
use std::path::PathBuf;
use test_files::list_files;

const SEPARATOR: &str = "\n--- next file\n";

pub(crate) struct Case {
    pub(crate) name: String,
    log: String,
    answer: String,
}

impl Case {
    pub(crate) fn analyse(&self) -> Observed {
        try_analyse(&self.logs()).unwrap_or_else(|error| panic!("{}: {error}", self.name))
    }

    pub(crate) fn logs(&self) -> Vec<&str> {
        self.log.split(SEPARATOR).collect()
    }
}

fn case_files() -> Vec<(PathBuf, Vec<Case>)> {
    let paths = list_files(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/logs/cases"), "txt");
    let parse = |text: &str| {
        let (name, rest) = text.trim_start_matches("=== ").split_once('\n').expect("a case has a name");
        let (log, answer) = rest.rsplit_once("\n--> ").expect("a case has an answer");
        Case { name: name.to_owned(), log: log.to_owned(), answer: answer.trim_end().to_owned() }
    };
    let read = |path: PathBuf| {
        let cases =
            std::fs::read_to_string(&path).expect("the file is text").split("\n\n=== ").map(parse).collect();
        (path, cases)
    };
    paths.into_iter().map(read).collect()
}

pub(crate) fn cases() -> impl Iterator<Item = Case> {
    case_files().into_iter().flat_map(|(_, cases)| cases)
}

/// Returns the typed diagnosis on one line. The next has the answer, followed by the locations of the errors that are listed with it.
fn summary(observed: &Observed) -> String {
    let errors: Vec<String> = observed.listed_errors().map(|location| location.line.to_string()).collect();
    let errors =
        if errors.is_empty() { String::new() } else { format!(" [errors in lines {}]", errors.join(", ")) };
    format!("{}\n    {}{errors}", brief(&observed.summary()), observed.answer().text())
}

#[test]
fn every_case_has_the_expected_answer() {
    let mut differences = Vec::new();
    for (path, cases) in case_files() {
        let answers: Vec<String> = cases.iter().map(|case| summary(&case.analyse())).collect();
        if std::env::var_os("UPDATE_GOLDEN").is_some() {
            let text =
                |(case, answer): (&Case, &String)| format!("=== {}\n{}\n--> {answer}\n", case.name, case.log);
            let texts: Vec<String> = cases.iter().zip(&answers).map(text).collect();
            // Other tests are reading the file, so it is replaced in one step.
            let draft = path.with_file_name("../cases.new");
            std::fs::write(&draft, texts.join("\n")).expect("the folder is writable");
            std::fs::rename(draft, path).expect("the file is writable");
            continue;
        }
        for (case, answer) in cases.iter().zip(answers).filter(|(case, answer)| case.answer != *answer) {
            differences.push(format!("{}\n  expected: {}\n  actual:   {answer}", case.name, case.answer));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn no_case_is_reported_as_a_violation_or_as_partly_understood() {
    for case in cases() {
        let observed = case.analyse();
        assert_eq!(
            (observed.verdict.violations.len(), observed.is_fully_checked()),
            (0, true),
            "{}",
            case.name
        );
    }
}

#[test]
fn the_manual_lists_every_kind_in_the_json_output() {
    let manual = include_str!("../../../../../docs/trace.md");
    for summary in cases().map(|case| case.analyse().summary()) {
        let statements = [&summary.doubt, &summary.cause, &summary.leader_loss].into_iter().flatten();
        for statement in statements.chain([&summary.state]).chain(&summary.findings) {
            assert!(manual.contains(&format!("`{}`", statement.kind)), "{}", statement.kind);
        }
    }
}

#[test]
fn removing_lines_never_creates_a_violation() {
    for case in cases().filter(|case| !case.log.contains(SEPARATOR)) {
        let lines: Vec<&str> = case.log.lines().collect();
        for removed in 0..lines.len() {
            let rest = [&lines[..removed], &lines[removed + 1..]].concat().join("\n");
            if let Ok(observed) = try_analyse(&[&rest]) {
                assert_eq!(observed.verdict.violations, [], "{} without line {}", case.name, removed + 1);
            }
        }
    }
}

#[test]
fn the_tail_of_a_log_never_denies_the_leader_that_the_whole_log_shows() {
    for case in cases().filter(|case| !case.log.contains(SEPARATOR) && case.analyse().leader().is_some()) {
        let lines: Vec<&str> = case.log.lines().collect();
        for start in 1..lines.len() {
            if let Ok(tail) = try_analyse(&[&lines[start..].join("\n")]) {
                assert!(
                    !crate::is_leaderless(&tail),
                    "{} from line {}: {}",
                    case.name,
                    start + 1,
                    tail.answer().text()
                );
            }
        }
    }
}

/// Returns the headline if it says since when there has been no leader.
fn dated_outage(observed: &Observed) -> Option<Statement> {
    let state = observed.summary().state;
    (observed.start.is_some() && matches!(state.kind, "no-leader" | "no-leader-on")).then_some(state)
}

#[test]
fn the_tail_of_a_log_never_dates_an_outage_later_without_saying_that_it_may_be_older() {
    let onset = |state: &Statement| state.evidence.as_ref().map(|line| line.time.clone());
    for case in cases().filter(|case| !case.log.contains(SEPARATOR)) {
        let Some(whole) = dated_outage(&case.analyse()) else { continue };

        let lines: Vec<&str> = case.log.lines().collect();
        let tails = (1..lines.len()).filter_map(|start| try_analyse(&[&lines[start..].join("\n")]).ok());
        for tail in tails.filter_map(|tail| dated_outage(&tail)).filter(|tail| tail.kind == whole.kind) {
            let is_true = onset(&tail) <= onset(&whole) || tail.text.contains("or earlier");
            assert!(is_true, "{}: {}", case.name, tail.text);
        }
    }
}

#[test]
fn the_report_neither_misdirects_nor_invents_a_leader() {
    for (name, expected, forbidden) in [
        ("Vault: sealed peers refuse", "running and unsealed", "running."),
        ("Consul: the server with the newer log", "a few election timeouts", "can't get elected"),
        ("k3s: a member was removed", "add it as a new member", "etcdctl"),
        ("ZooKeeper: two winners", "Ask each server", "zkServer.sh"),
        ("ZooKeeper: the winner can't open", "quorum port", "is the leader"),
        ("NATS: a follower gives its leader by ID", "nats-b is the leader, according to", "bbbbBBBB is"),
    ] {
        let case = cases().find(|case| case.name.starts_with(name)).expect("the case exists");
        assert_mentions(&case.analyse().report(), &[expected], &[forbidden]);
    }
}
