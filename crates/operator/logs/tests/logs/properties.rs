//! The way in which logs arrive must never make a diagnosis false. Each test changes every case in a way that
//! leaves the incident the same, with a fixed seed.

use crate::answers::{Case, cases};
use crate::skew::move_clock;
use crate::{brief, read};
use logs::{Observed, Summary};
use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::collections::{BTreeMap, BTreeSet};

/// A file's name and lines.
pub(crate) type File = (String, Vec<String>);

/// The clock errors to try, in seconds: drift, a badly set clock, and time zones.
const SHIFTS: [i64; 10] = [-7, 7, -60, 60, -95, 400, -3600, 3600, 19_800, -25_200];
/// Clocks that differ by less than this many microseconds count as agreeing.
const TOLERANCE: u64 = 1_500_000;

/// Returns how many variants of each case to try.
fn rounds() -> usize {
    if std::env::var("CAMPAIGN").is_ok_and(|campaign| campaign == "full") { 60 } else { 2 }
}

pub(crate) fn files_of(case: &Case) -> Vec<File> {
    let file = |(index, text): (usize, &str)| {
        (format!("node{}.log", index + 1), text.lines().map(str::to_owned).collect())
    };
    case.logs().into_iter().enumerate().map(file).collect()
}

pub(crate) fn analyse(files: &[File]) -> Result<Observed, String> {
    let texts: Vec<(&str, String)> =
        files.iter().map(|(name, lines)| (name.as_str(), lines.join("\n"))).collect();
    read(&texts)
}

/// Compares each case with variants of it. `vary` returns `None` where it doesn't apply.
fn check(
    vary: impl Fn(&[File], &Observed, &mut TestRng) -> Option<Vec<File>>,
    is_acceptable: impl Fn(&Summary, &Summary) -> bool,
) {
    let mut rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let mut failures = Vec::new();
    let mut compared = 0;
    for case in cases() {
        let files = files_of(&case);
        let original = analyse(&files).expect("the case is recognised");
        let expected = original.summary();
        for variant in (0..rounds()).filter_map(|_| vary(&files, &original, &mut rng)) {
            let found = analyse(&variant).map(|observed| observed.summary());
            compared += 1;
            if !found.as_ref().is_ok_and(|found| is_acceptable(&expected, found)) {
                let text: Vec<String> =
                    variant.iter().map(|(name, lines)| format!("{name}:\n{}", lines.join("\n"))).collect();
                failures.push(format!(
                    "=== {}\n{}\nwas: {}\nnow: {}",
                    case.name,
                    text.join("\n"),
                    brief(&expected),
                    found.map_or_else(|error| error, |found| brief(&found))
                ));
                break;
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    assert!(compared > 20, "only {compared} variants were compared");
}

/// Returns the position and value, in seconds, of a line's first time of day.
pub(crate) fn time_of_day(line: &str) -> Option<(usize, i64)> {
    (0..line.len()).find_map(|at| {
        let parts: Vec<&str> = line.get(at..at + "08:00:00".len())?.split(':').collect();
        let number = |part: &&str| part.parse::<u8>().ok().filter(|_| part.len() == 2).map(i64::from);
        let numbers: Vec<i64> = parts.iter().map(number).collect::<Option<_>>()?;
        Some((at, numbers.into_iter().fold(0, |seconds, number| seconds * 60 + number)))
    })
}

/// Shifts the clock of one server, if there are lines from several.
fn shift_one_clock(files: &[File], original: &Observed, rng: &mut TestRng) -> Option<Vec<File>> {
    let lines = &original.lines;
    let server = lines[rng.random_range(0..lines.len())].server;
    let shift = SHIFTS[rng.random_range(0..SHIFTS.len())];
    lines.iter().find(|line| line.server != server && line.at.is_some())?;
    original.summary().findings.iter().all(|finding| finding.kind != "clocks-disagree").then_some(())?;
    move_clock(files, original, server, shift * 1000)
}

/// Returns true if a diagnosis claims nothing that the original doesn't.
fn claims_no_more(original: &Summary, found: &Summary) -> bool {
    // A clock that is a minute fast can make one server's old complaint look current. `skew` rules that out for ordinary clocks.
    let is_leaderless =
        |summary: &Summary| matches!(summary.state.kind, "no-leader" | "leader-without-quorum");
    let longest =
        |summary: &Summary| summary.past_outages.iter().map(|outage| outage.min_micros).max().unwrap_or(0);
    // A leader that was only in doubt because nothing tied the clocks together may be named after all.
    let is_disputed = original.doubt.as_ref().is_some_and(|doubt| doubt.kind == "disputed");
    let leader = original.leader.as_ref().or(original.state.servers.first().filter(|_| is_disputed));
    (found.leader.is_none() || found.leader.as_ref() == leader)
        && (!is_leaderless(found) || original.leader.is_none())
        && longest(found) <= longest(original) + TOLERANCE
        && found.violations.is_empty()
}

#[test]
fn a_wrong_clock_never_invents_a_leader_or_an_outage() {
    check(shift_one_clock, claims_no_more);
}

fn shuffled(mut files: Vec<File>, rng: &mut TestRng) -> Vec<File> {
    for last in (1..files.len()).rev() {
        files.swap(last, rng.random_range(0..=last));
    }
    files
}

/// Splits each log into up to three files, as logrotate would.
fn rotated(files: &[File], rng: &mut TestRng) -> Option<Vec<File>> {
    let mut parts = Vec::new();
    for (name, lines) in files {
        // Rotation only happens between entries, and only entries with timestamps can be put back in order.
        let times: Vec<(usize, i64)> = lines
            .iter()
            .enumerate()
            .filter_map(|(index, line)| Some((index, time_of_day(line)?.1)))
            .collect();
        let is_cut = |[before, after]: &&[(usize, i64); 2]| before.1 < after.1 && rng.random_range(0..3) == 0;
        let cuts: Vec<usize> =
            times.array_windows().filter(is_cut).map(|[_, after]| after.0).take(2).collect();
        times.is_sorted_by_key(|(_, time)| time).then_some(())?;
        let mut rest = lines.clone();
        for (age, cut) in cuts.iter().rev().chain([&0]).enumerate() {
            let suffix = if age == 0 { String::new() } else { format!(".{age}") };
            parts.push((format!("{name}{suffix}"), rest.split_off(*cut)));
        }
    }
    (parts.len() > files.len()).then_some(parts)
}

fn is_same(original: &Summary, found: &Summary) -> bool {
    // A cause or a finding may list its servers in the order of their files.
    let sorted = |summary: &Summary| {
        let mut summary = summary.clone();
        for statement in summary.findings.iter_mut().chain(&mut summary.cause) {
            statement.servers.sort();
            statement.peers.sort();
        }
        brief(&summary)
    };
    sorted(original) == sorted(found) && original.state.text == found.state.text
}

#[test]
fn rotated_files_in_any_order_give_the_same_diagnosis() {
    check(|files, _, rng| Some(shuffled(rotated(files, rng)?, rng)), is_same);
}

#[test]
fn the_order_of_the_servers_files_does_not_change_the_diagnosis() {
    let names = |summary: &Summary| {
        (summary.state.kind, summary.leader.clone(), summary.cause.as_ref().map(|cause| cause.kind))
    };
    check(
        |files, _, rng| (files.len() > 1).then(|| shuffled(files.to_vec(), rng)),
        |original, found| names(original) == names(found),
    );
}

/// Cuts a random number of lines from the beginning of each log, as `tail` would. Every server keeps a line.
fn tails(files: &[File], original: &Observed, rng: &mut TestRng) -> Option<Vec<File>> {
    let tail = |(file, (name, lines)): (usize, &File)| {
        let own = original.lines.iter().filter(|line| line.location.file == file);
        let last_lines: BTreeMap<_, _> = own.map(|line| (line.server, line.location.line)).collect();
        let cut = rng.random_range(0..*last_lines.values().min()?);
        Some((name.clone(), lines[cut..].to_vec()))
    };
    let variant: Vec<File> = files.iter().enumerate().map(tail).collect::<Option<_>>()?;

    // The lines that say who is who may be gone, and then the answers can't be compared.
    let names = |observed: &Observed| -> BTreeSet<String> {
        observed
            .summary()
            .servers
            .into_iter()
            .filter(|server| server.has_log)
            .map(|server| server.name)
            .collect()
    };
    (files.len() > 1 && names(&analyse(&variant).ok()?) == names(original)).then_some(variant)
}

/// Returns true if a diagnosis tells the same history as the original, or less of it.
fn has_no_other_history(original: &Summary, found: &Summary) -> bool {
    let lost = |summary: &Summary| summary.leader_loss.as_ref().map(|loss| loss.servers.clone());
    // Where the clocks disagree, a cut may remove the gap in which another server could have led.
    let is_ordered_by_terms = original.findings.iter().any(|finding| finding.kind == "clocks-disagree");
    let has_same_loss = found.leader.is_none()
        || lost(found).is_none_or(|found| lost(original).map_or(is_ordered_by_terms, |lost| lost == found));

    let onset = |summary: &Summary| {
        let time = &summary.state.evidence.as_ref()?.time;
        let is_exact = summary.state.text.contains(" since ") && !summary.state.text.contains("or earlier");
        time_of_day(time).filter(|_| is_exact && summary.state.kind == original.state.kind)
    };
    let has_same_onset =
        onset(original).zip(onset(found)).is_none_or(|((_, one), (_, other))| (one - other).abs() <= 2);

    has_same_loss && has_same_onset && claims_no_more(original, found)
}

#[test]
fn cutting_the_beginning_of_each_log_never_invents_a_history() {
    check(tails, has_no_other_history);
}

/// Wraps a line as Docker's `json-file` driver does, but without a timestamp, which would add information.
fn in_docker_record(line: &str) -> String {
    let escape = |c: char| match c {
        '"' | '\\' => format!("\\{c}"),
        '<' | '>' | '&' | '\0'..' ' => format!("\\u{:04x}", u32::from(c)),
        _ => c.to_string(),
    };
    format!(r#"{{"log":"{}\n","stream":"stderr"}}"#, line.chars().map(escape).collect::<String>())
}

#[test]
fn dockers_escapes_do_not_change_the_diagnosis() {
    let wrap =
        |(name, lines): &File| (name.clone(), lines.iter().map(|line| in_docker_record(line)).collect());
    let diagnose = |files: &[File]| {
        analyse(files).map(|found| (found.program, brief(&found.summary()), found.answer().text()))
    };

    for case in cases() {
        let files = files_of(&case);
        assert_eq!(diagnose(&Vec::from_iter(files.iter().map(wrap))), diagnose(&files), "{}", case.name);
    }
}

/// Adds a collector's prefix to each line, and sometimes joins the files into one.
fn prefixed(files: &[File], original: &Observed, rng: &mut TestRng) -> Option<Vec<File>> {
    // A prefix names one machine for each file.
    let writers = |file: usize| original.lines.iter().filter(move |line| line.location.file == file);
    let has_one_writer = |file| {
        writers(file).all(|line| line.source == 0 && writers(file).all(|other| other.server == line.server))
    };
    (0..files.len()).all(has_one_writer).then_some(())?;
    // Lines that a person or a terminal wrapped didn't come through a collector.
    let is_whole = |line: &String| time_of_day(line).is_some() || line.starts_with("java.");
    files.iter().flat_map(|(_, lines)| lines).all(is_whole).then_some(())?;
    let style = rng.random_range(0..5);
    let prefix = |host: &str, number: usize, line: &str| match style {
        0 => format!("{host}  | {line}"),
        1 => format!("[pod/{host}/server] {line}"),
        2 => format!("{host}.log:{line}"),
        3 => format!("{host}/syslog.1:{line}"),
        _ => format!("/var/log/{host}/messages:{number}:{line}"),
    };
    let file = |(name, lines): &File| {
        let host = name.trim_end_matches(".log");
        (name.clone(), lines.iter().zip(1..).map(|(line, number)| prefix(host, number, line)).collect())
    };
    let files: Vec<File> = files.iter().map(file).collect();
    let joined = || vec![("all.log".to_owned(), files.iter().flat_map(|(_, lines)| lines.clone()).collect())];
    Some(if rng.random() { joined() } else { files })
}

#[test]
fn a_prefix_never_invents_a_leader_or_an_outage() {
    // A server that its lines don't identify is named after its prefix.
    let without_name = |summary: &Summary, is_anonymous: bool| Summary {
        leader: summary.leader.clone().map(|name| if is_anonymous { String::new() } else { name }),
        ..summary.clone()
    };
    check(prefixed, |original, found| {
        let is_anonymous = original
            .servers
            .iter()
            .any(|server| Some(&server.name) == original.leader.as_ref() && server.id.ends_with(".log"));
        original.servers.len() == found.servers.len()
            && claims_no_more(&without_name(original, is_anonymous), &without_name(found, is_anonymous))
    });
}
