//! Summarises a comparison: the periods without a leader, the first difference, and a one-sentence verdict.

use crate::frame::{ContentKind, ReplyKind};
use crate::play::tally::{ClientAnswer, Tally};
use protocol::phrase::listed;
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
    });
    gaps.filter(|gap| gap.recovered_at != Some(gap.lost_at)).collect()
}

fn first_answer(answers: &[ClientAnswer], since: Time) -> Option<Time> {
    let after = answers.iter().filter(|answers| answers.op.outcome == "ok" && answers.sent_at >= Some(since));
    after.filter_map(|answers| answers.op.ended_at.map(Time)).min()
}

/// Returns the total time without a leader up to `until`, in microseconds.
pub(super) fn leaderless_micros(gaps: &[Gap], until: Time) -> u64 {
    gaps.iter().map(|gap| (gap.recovered_at.unwrap_or(until) - gap.lost_at).0).sum()
}

/// When and how the runs diverge.
pub(super) struct Difference {
    pub(super) at: Time,
    pub(super) words: String,
}

/// Finds the first point at which a client gets different results, or an entry is overwritten or renumbered under
/// only some of the protocols. Failing that, reports how their leaders differ.
pub(super) fn difference(specs: &[&ProtocolSpec], tallies: &[Tally]) -> Option<Difference> {
    let overwritten = ["overwrites", "overwrite"].map(|verb| format!("{verb} a stored entry"));
    let term = renumbering_term(specs, tallies);
    let renumbered = ["gives", "give"].map(|verb| format!("{verb} a stored entry a new {term}"));

    let parts = [
        result_difference(specs, tallies),
        partial_difference(specs, tallies, &overwritten, |tally| tally.entries.overwritten.at),
        partial_difference(specs, tallies, &renumbered, |tally| tally.entries.renumbered.at),
    ];

    let first = parts.into_iter().flatten().min_by_key(|difference| difference.at);
    first.or_else(|| election_difference(specs, tallies))
}

/// Returns the word for a term in the first protocol that renumbers an entry.
fn renumbering_term(specs: &[&ProtocolSpec], tallies: &[Tally]) -> &'static str {
    let each = tallies.iter().zip(specs);
    let first = each.filter_map(|(tally, spec)| tally.entries.renumbered.at.map(|at| (at, spec.term))).min();
    first.map_or("term", |(_, term)| term)
}

/// Finds the first operation whose result differs between protocols.
fn result_difference(specs: &[&ProtocolSpec], tallies: &[Tally]) -> Option<Difference> {
    let mut first: Option<Difference> = None;
    for answers in tallies.iter().flat_map(|tally| &tally.answers) {
        let ends = tallies.iter().map(|tally| {
            tally
                .answers
                .iter()
                .find(|other| (other.client, other.op.seq) == (answers.client, answers.op.seq))
        });
        let ends: Vec<Option<&ClientAnswer>> = ends.collect();

        let result_of = |end: &Option<&ClientAnswer>| end.map(|end| (end.op.outcome, end.op.reply.clone()));
        if ends.iter().all(|end| result_of(end) == result_of(&ends[0])) {
            continue;
        }

        let at = ends.iter().flatten().filter_map(|end| end.op.ended_at.map(Time)).min()?;
        if first.as_ref().is_none_or(|first| at < first.at) {
            let each = ends.iter().zip(specs).map(|(end, spec)| {
                let end = end.map_or("no answer", |end| match end.op.outcome {
                    "ok" if end.op.reply_kind == Some(ReplyKind::Done)
                        && end.op.kind != ContentKind::Sync =>
                    {
                        "saved"
                    }
                    "ok" => end.op.reply.as_str(),
                    other => other,
                });
                format!("{end} in {}", spec.name)
            });
            let each: Vec<String> = each.collect();
            first = Some(Difference {
                at,
                words: format!("{}’s {}: {}.", answers.client, answers.op.text, each.join(", ")),
            });
        }
    }

    first
}

/// Describes something that only some of the protocols do, given its singular and plural wording.
fn partial_difference(
    specs: &[&ProtocolSpec],
    tallies: &[Tally],
    [one, several]: &[String; 2],
    when: impl Fn(&Tally) -> Option<Time>,
) -> Option<Difference> {
    let (does, does_not): (Vec<_>, Vec<_>) = tallies
        .iter()
        .zip(specs)
        .map(|(tally, spec)| (when(tally), spec.name))
        .partition(|(at, _)| at.is_some());
    let at = does.iter().filter_map(|(at, _)| *at).min()?;

    let names = |list: &[(Option<Time>, &'static str)]| {
        listed(&list.iter().map(|(_, name)| *name).collect::<Vec<_>>())
    };
    // The sentence is shown at the first of these moments, when the other protocols haven't done it yet.
    let (first, later): (Vec<_>, Vec<_>) = does.into_iter().partition(|(when, _)| *when == Some(at));
    let what = if first.len() > 1 { several } else { one };
    let others = match later.len() {
        0 => String::new(),
        1 => format!(", as {} does later", names(&later)),
        _ => format!(", as {} do later", names(&later)),
    };
    let verb = if does_not.len() > 1 { "don't" } else { "doesn't" };
    let words = format!("{} {what}{others}, but {} {verb}.", names(&first), names(&does_not));
    (!does_not.is_empty()).then_some(Difference { at, words })
}

/// Finds which protocols keep their leader or replace it soonest or, failing that, elect their first one soonest.
fn election_difference(specs: &[&ProtocolSpec], tallies: &[Tally]) -> Option<Difference> {
    let elected = |tally: &Tally| tally.leader_changes.first().map(|change| change.at);
    let lost = |tally: &Tally| gaps(tally).first().map(|gap| gap.lost_at);
    let recovered = |tally: &Tally| gaps(tally).first().and_then(|gap| gap.recovered_at);

    // Recovering first only means something while all the others are without a leader too.
    let soonest = tallies.iter().filter_map(recovered).min();
    let is_race =
        tallies.iter().all(|tally| lost(tally).is_some_and(|at| soonest.is_none_or(|end| at < end)));

    let after_loss = if is_race {
        first_to(specs, tallies, "have a leader again", recovered)
    } else if tallies.iter().all(|tally| elected(tally).is_some()) {
        let loses = ["loses its leader", "lose their leaders"].map(str::to_owned);
        partial_difference(specs, tallies, &loses, lost)
            .or_else(|| first_to(specs, tallies, "lose a leader", lost))
    } else {
        None
    };
    after_loss.or_else(|| first_to(specs, tallies, "elect a leader", elected))
}

/// Names the protocols that do something soonest, unless all of them do it at once.
fn first_to(
    specs: &[&ProtocolSpec],
    tallies: &[Tally],
    what: &str,
    when: impl Fn(&Tally) -> Option<Time>,
) -> Option<Difference> {
    let at = tallies.iter().filter_map(&when).min()?;
    let first = tallies.iter().zip(specs).filter(|(tally, _)| when(tally) == Some(at));
    let names: Vec<&str> = first.map(|(_, spec)| spec.name).collect();

    let verb = if names.len() > 1 { "are" } else { "is" };
    let words = format!("{} {verb} the first to {what}.", listed(&names));
    (names.len() < specs.len()).then_some(Difference { at, words })
}

/// Summarises the whole comparison in one sentence. `is_equal` is false if the runs didn't all get the same input.
pub(super) fn sentence(specs: &[&ProtocolSpec], tallies: &[Tally], until: Time, is_equal: bool) -> String {
    let all: Vec<Vec<Gap>> = tallies.iter().map(gaps).collect();
    let has_led = |tally: &Tally| !tally.leader_changes.is_empty();
    if all.iter().all(Vec::is_empty) && tallies.iter().all(has_led) {
        let each = tallies.iter().zip(specs).map(|(tally, spec)| {
            format!("{} {} and sends {} messages", spec.name, describe_commits(tally), tally.messages)
        });
        return format!("No protocol loses its leader: {}.", each.collect::<Vec<_>>().join("; "));
    }

    let causes: Vec<_> = all.iter().map(|gaps| gaps.first().map(|gap| (gap.fault, gap.lost_at))).collect();
    let head = match causes[0] {
        _ if !is_equal => "In these runs".to_owned(),
        Some((fault, _)) if !fault.is_empty() && causes.iter().all(|cause| *cause == causes[0]) => {
            format!("After the same {fault}")
        }
        _ => "In the same scenario".to_owned(),
    };

    let each = all.iter().zip(tallies).zip(specs).map(|((gaps, tally), spec)| {
        let service = match gaps.last() {
            None if !has_led(tally) => "never has a leader".to_owned(),
            None => "never loses its leader".to_owned(),
            Some(Gap { recovered_at: None, .. }) => "ends without a leader".to_owned(),
            Some(_) => format!("has no leader for {}", format_ms(leaderless_micros(gaps, until))),
        };
        format!("{} {service} and {}", spec.name, describe_entries(tally, spec))
    });
    format!("{head}: {}.", each.collect::<Vec<_>>().join("; "))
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
    let results = tally.answers.iter().filter(|answer| answer.op.outcome == "ok");
    format!("{} of {}", results.count(), tally.requests)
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
