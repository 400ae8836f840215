//! Every real cluster has some clock skew, so a few seconds of it must never change who leads or create an outage.

use crate::answers::cases;
use crate::brief;
use crate::properties::{File, analyse, files_of, time_of_day};
use logs::{Observed, Summary};
use protocol::NodeId;
use std::collections::BTreeSet;

/// The clock errors to try, in milliseconds.
const SKEWS: [i64; 8] = [-5000, -2500, -1000, -100, 100, 1000, 2500, 5000];
/// Every state in which a server or the cluster lacks a working leader.
const OUTAGES: [&str; 4] = ["no-leader", "no-leader-on", "no-leader-earlier", "leader-without-quorum"];

/// Moves a line's times of day by some milliseconds, keeping their precision. Returns `None` if the date would change.
fn shifted(line: &str, shift: i64) -> Option<String> {
    let Some((at, seconds)) = time_of_day(line) else { return Some(line.to_owned()) };
    let rest = &line[at + "08:00:00".len()..];
    let fraction: Option<i64> = rest.strip_prefix(['.', ',']).and_then(|rest| rest.get(..3)?.parse().ok());
    let time = Some(seconds * 1000 + fraction.unwrap_or(0) + shift)
        .filter(|time| (0..24 * 3_600_000).contains(time))?;

    let mut clock = format!("{:02}:{:02}:{:02}", time / 3_600_000, time / 60_000 % 60, time / 1000 % 60);
    if fraction.is_some() {
        clock += &format!("{}{:03}", &rest[..1], time % 1000);
    }
    Some(format!("{}{clock}{}", &line[..at], shifted(&line[at + clock.len()..], shift)?))
}

/// Moves the timestamps of one server by some milliseconds.
pub(crate) fn move_clock(
    files: &[File],
    original: &Observed,
    server: NodeId,
    shift: i64,
) -> Option<Vec<File>> {
    let lines = &original.lines;
    let mut variant = files.to_vec();
    for (file, (_, texts)) in variant.iter_mut().enumerate() {
        let container = |text: &str| {
            text.split_once(" | ").map(|(name, _)| name.to_owned()).filter(|name| !name.contains(' '))
        };
        let recognised: Vec<_> = lines.iter().filter(|line| line.location.file == file).collect();
        let is_sole_writer = !recognised.is_empty() && recognised.iter().all(|line| line.server == server);
        for (index, text) in texts.iter_mut().enumerate() {
            let is_own = recognised.iter().filter(|line| line.server == server).any(|line| {
                line.location.line == index + 1
                    || container(text).is_some_and(|name| container(&line.text) == Some(name))
            });
            if is_sole_writer || is_own {
                *text = shifted(text, shift)?;
            }
        }
    }
    Some(variant)
}

fn is_consistent(original: &Summary, found: &Summary) -> bool {
    // A leader that was only in doubt may be named after all.
    let leader =
        original.state.servers.first().filter(|_| matches!(original.state.kind, "leader" | "last-seen"));
    let is_outage = |summary: &Summary| OUTAGES.contains(&summary.state.kind);
    let had_outage = |summary: &Summary| !summary.past_outages.is_empty();

    (found.leader.is_none() || found.leader.as_ref() == leader)
        && (!is_outage(found) || is_outage(original))
        && (!had_outage(found) || had_outage(original) || original.leader.is_none())
        && found.violations.len() <= original.violations.len()
}

/// Moves each server's clock in turn, and describes the first skew that changes the answer for the worse.
pub(crate) fn find_harmful_skew(files: &[File], original: &Observed) -> Option<String> {
    let expected = original.summary();
    let timed = original.lines.iter().filter(|line| line.is_sparse && line.at.is_some());
    let servers: BTreeSet<NodeId> = timed.map(|line| line.server).collect();
    if servers.len() < 2 {
        return None;
    }

    servers.into_iter().flat_map(|server| SKEWS.map(|skew| (server, skew))).find_map(|(server, skew)| {
        let found =
            analyse(&move_clock(files, original, server, skew)?).expect("the logs are recognised").summary();
        (!is_consistent(&expected, &found)).then(|| {
            format!(
                "{} by {skew} ms\nwas: {}\nnow: {}",
                original.name(server),
                brief(&expected),
                brief(&found)
            )
        })
    })
}

#[test]
fn ordinary_skew_never_names_another_leader_or_creates_an_outage() {
    let failure = |case| {
        let files = files_of(&case);
        let skew = find_harmful_skew(&files, &analyse(&files).expect("the case is recognised"))?;
        Some(format!("=== {}\n{}\n{skew}", case.name, case.logs().join("\n---\n")))
    };
    let failures: Vec<String> = cases().filter_map(failure).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}
