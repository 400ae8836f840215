//! Summarises a comparison: the periods without a leader, and the whole of each run in one sentence.

use super::script::Script;
use super::view::FaultView;
use crate::frame::ActionEffect;
use crate::play::failover::Wait;
use crate::play::tally::{ClientAnswer, Tally};
use protocol::{ProtocolSpec, Time};

/// A period in which no leader could reach a majority.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub(super) lost_at: Time,
    /// When there was a leader again.
    pub(super) recovered_at: Option<Time>,
    /// When a client first received a result that was sent after the leader was lost.
    pub(super) answered_at: Option<Time>,
    /// The name of the fault that caused the gap; empty if there wasn't one.
    pub(super) fault: &'static str,
    /// What the next leader waited for, if the run shows that.
    pub(super) wait: Option<Wait>,
}

/// Returns every period without a leader, except empty ones and the one before the first election.
pub(super) fn gaps(tally: &Tally) -> Vec<Gap> {
    let leader_changes = &tally.leader_changes;
    let lost = leader_changes.iter().enumerate().filter(|(_, change)| change.leader.is_none());
    let gaps = lost.map(|(i, change)| Gap {
        lost_at: change.at,
        recovered_at: leader_changes.get(i + 1).map(|next| next.at),
        answered_at: first_answer(&tally.answers, change.at),
        fault: change.fault,
        wait: leader_changes.get(i + 1).and_then(|next| next.wait),
    });
    gaps.filter(|gap| gap.recovered_at != Some(gap.lost_at)).collect()
}

fn first_answer(answers: &[ClientAnswer], since: Time) -> Option<Time> {
    let after = answers.iter().filter(|answers| answers.sent_at >= Some(since));
    after.map(|answers| answers.received_at).min()
}

/// Returns the total time without a leader up to `until`, in microseconds.
pub(super) fn leaderless_micros(gaps: &[Gap], until: Time) -> u64 {
    gaps.iter().map(|gap| (gap.recovered_at.unwrap_or(until) - gap.lost_at).0).sum()
}

/// Summarises the whole comparison in one sentence. `is_equal` is false if the runs didn't all get the same input.
pub(super) fn sentence(runs: &[Script], faults: &[FaultView], until: Time, is_equal: bool) -> String {
    let with_leader = || runs.iter().filter(|run| run.spec.has_leader).map(|run| &run.play.tally);
    if with_leader().all(|tally| !tally.leader_changes.is_empty() && gaps(tally).is_empty()) {
        let each = runs.iter().map(|Script { spec, play, .. }| {
            format!(
                "{} {} and sends {} messages",
                spec.name,
                describe_commits(&play.tally),
                play.tally.messages
            )
        });
        return format!("No protocol loses its leader: {}.", each.collect::<Vec<_>>().join("; "));
    }

    let causes: Vec<_> = with_leader().map(|tally| only_cause(&gaps(tally), faults, until)).collect();
    let head = match causes[0] {
        _ if !is_equal => "In these runs".to_owned(),
        Some((fault, _)) if causes.iter().all(|cause| *cause == causes[0]) => {
            format!("After the same {fault}")
        }
        _ => "In the same scenario".to_owned(),
    };

    let loses_entries =
        |Tally { entries, .. }: &Tally| entries.overwritten.count() + entries.renumbered.count() > 0;
    let mentions_entries = runs.iter().any(|run| loses_entries(&run.play.tally));

    let each = runs.iter().map(|Script { spec, play, .. }| {
        let (tally, gaps) = (&play.tally, gaps(&play.tally));
        let time = format_ms(leaderless_micros(&gaps, until));
        let service = match gaps[..] {
            [] if !spec.has_leader => "has no standing leader".to_owned(),
            [] if tally.leader_changes.is_empty() => "never has a leader".to_owned(),
            [] => "never loses its leader".to_owned(),
            [.., Gap { recovered_at: None, .. }] => "ends without a leader".to_owned(),
            [_] => format!("has no leader for {time}"),
            _ => format!("has {} outages that total {time}", gaps.len()),
        };
        let entries =
            if mentions_entries { format!(" and {}", describe_entries(tally, spec)) } else { String::new() };
        format!("{} {service}{entries}", spec.name)
    });
    format!("{head}: {}.", each.collect::<Vec<_>>().join("; "))
}

/// Returns the fault that a run's whole time without a leader belongs to, and its time, if there is just one.
fn only_cause(gaps: &[Gap], faults: &[FaultView], until: Time) -> Option<(&'static str, Time)> {
    let [Gap { lost_at, recovered_at, fault, wait, .. }] = *gaps else { return None };
    let during = lost_at.0..recovered_at.unwrap_or(until).0;
    let times: Vec<u64> = (faults.iter().filter(|one| one.info.effect != ActionEffect::Control))
        .map(|one| one.at)
        .filter(|at| during.contains(at))
        .collect();

    // Faults at the same instant didn't prolong the outage if the next leader only had to wait for its timer.
    let is_alone = times.len() == 1 || (wait.is_some() && times.iter().all(|at| *at == lost_at.0));
    (!fault.is_empty() && is_alone).then_some((fault, lost_at))
}

fn describe_commits(tally: &Tally) -> String {
    match median_round_trips(tally) {
        Some(trips) => format!("commits in {trips} round {}", if trips == "1" { "trip" } else { "trips" }),
        None if tally.requests == 0 => "has no requests to answer".to_owned(),
        // A write may have been committed all the same, but not as a direct result of its request.
        None => format!("answers {} requests", answered(tally)),
    }
}

/// Formats how many client operations got a result, as in “2 of 3”.
pub(super) fn answered(tally: &Tally) -> String {
    format!("{} of {}", tally.answers.len(), tally.requests)
}

fn describe_entries(tally: &Tally, spec: &ProtocolSpec) -> String {
    let lost = tally.entries.overwritten.count();
    let renumbered = tally.entries.renumbered.count();

    let counted = |n: usize| match n {
        0 => "no entries".to_owned(),
        1 => "one entry".to_owned(),
        n => format!("{n} entries"),
    };

    let overwritten = format!("overwrites {}", counted(lost));
    match renumbered {
        0 => overwritten,
        n if lost == 0 => format!("gives {} a new {}", counted(n), spec.term),
        n => format!("{overwritten}, and gives {} a new {}", counted(n), spec.term),
    }
}

/// Formats the median number of round trips between servers that a command takes.
pub(super) fn median_round_trips(tally: &Tally) -> Option<String> {
    let mut hops = tally.hops.clone();
    protocol::sort_by_key(&mut hops, |count| *count);
    let usual = *hops.get(hops.len() / 2)?;
    Some(match (usual / 2, usual % 2) {
        (0, 1) => "½".to_owned(),
        (whole, 1) => format!("{whole}½"),
        (whole, _) => whole.to_string(),
    })
}

/// Formats a duration, rounded to whole milliseconds.
pub(super) fn format_ms(micros: u64) -> String {
    format!("{} ms", (micros + 500) / 1_000)
}
