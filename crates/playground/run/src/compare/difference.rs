//! Chooses the difference that a comparison leads with.
//!
//! What happened to the clients' writes comes first. The time without a leader mostly measures a timer, so no protocol
//! is ever called the fastest. If only those times differ, the sentence says what each protocol waited for.

use super::translate::value_of;
use super::verdict::{format_ms, gaps};
use crate::frame::{ContentKind, ReplyKind};
use crate::play::failover::Wait;
use crate::play::tally::{ClientAnswer, Tally};
use protocol::phrase::listed;
use protocol::{ClientId, Pace, ProtocolSpec, Table, Time};
use sim::Config;

/// One protocol's finished run.
pub(super) struct Side<'a> {
    pub(super) spec: &'static ProtocolSpec,
    pub(super) config: &'a Config,
    pub(super) tally: &'a Tally,
}

/// How the runs differ, and the time at which they show it.
pub(super) struct Difference {
    pub(super) at: Time,
    pub(super) words: String,
}

/// One client operation, with its answer in each run that has one.
struct Operation<'a> {
    /// Any of the answers, for what they have in common.
    request: &'a ClientAnswer,
    answers: Vec<Option<&'a ClientAnswer>>,
}

/// Returns the difference that matters most to the clients.
pub(super) fn difference(sides: &[Side<'_>]) -> Option<Difference> {
    let (writes, reads): (Vec<_>, Vec<_>) =
        operations(sides).into_iter().partition(|operation| operation.request.write.is_some());

    let of_write = |write| result_difference(sides, write).or_else(|| fate_difference(sides, write));
    (writes.iter().find_map(of_write))
        .or_else(|| reads.iter().find_map(|read| result_difference(sides, read)))
        .or_else(|| renumbering_difference(sides))
        .or_else(|| leader_difference(sides))
        .or_else(|| wait_difference(sides))
}

/// Returns the operations in the order of their submission. They aren't matched by sequence number, because a
/// protocol may have refused an earlier one.
fn operations<'a>(sides: &[Side<'a>]) -> Vec<Operation<'a>> {
    let mut all: Table<(u64, ClientId, &str), Vec<Option<&ClientAnswer>>> = Table::default();
    for (index, side) in sides.iter().enumerate() {
        for answer in &side.tally.answers {
            let answers = all.at((answer.op.invoked_at, answer.client, &answer.op.text));
            answers.resize(sides.len(), None);
            // A retry replaces the answer that its client had before.
            answers[index] = Some(answer);
        }
    }

    let operation = |answers: &Vec<Option<&'a ClientAnswer>>| {
        Some(Operation { request: answers.iter().find_map(|answer| *answer)?, answers: answers.clone() })
    };
    all.iter().filter_map(|(_, answers)| operation(answers)).collect()
}

impl Operation<'_> {
    /// Returns when the client had its answer in every run.
    fn ended_at(&self) -> Time {
        Time(self.answers.iter().flatten().filter_map(|answer| answer.op.ended_at).max().unwrap_or_default())
    }
}

/// Groups the protocols' names by a value of each, in the order in which the values first appear.
fn names_by<T: PartialEq>(
    sides: &[Side<'_>],
    values: impl Iterator<Item = T>,
) -> Vec<(T, Vec<&'static str>)> {
    let mut groups: Vec<(T, Vec<&str>)> = Vec::new();
    for (side, value) in sides.iter().zip(values) {
        match groups.iter_mut().find(|(known, _)| *known == value) {
            Some((_, names)) => names.push(side.spec.name),
            None => groups.push((value, vec![side.spec.name])),
        }
    }
    groups
}

/// Says what an operation comes to in each protocol, unless that is the same in all.
fn contrast<'a>(
    sides: &[Side<'_>],
    operation: &Operation<'_>,
    outcomes: impl Iterator<Item = &'a str>,
) -> Option<String> {
    let groups = names_by(sides, outcomes);
    let each: Vec<String> =
        groups.iter().map(|(outcome, names)| format!("{outcome} in {}", listed(names))).collect();

    let ClientAnswer { client, op, .. } = operation.request;
    (groups.len() > 1).then(|| format!("{client}’s {}: {}.", op.text, each.join(", ")))
}

/// Describes an operation whose client gets different results.
fn result_difference(sides: &[Side<'_>], operation: &Operation<'_>) -> Option<Difference> {
    let words = contrast(sides, operation, operation.answers.iter().map(|answer| result_of(*answer)))?;
    Some(Difference { at: operation.ended_at(), words })
}

fn result_of(answer: Option<&ClientAnswer>) -> &str {
    let Some(ClientAnswer { op, .. }) = answer else { return "no answer" };
    match op.outcome {
        "ok" if op.reply_kind == Some(ReplyKind::Done) && op.kind != ContentKind::Sync => "saved",
        "ok" => &op.reply,
        other => other,
    }
}

/// Describes a write that fares differently in the logs, although its client gets the same result.
fn fate_difference(sides: &[Side<'_>], write: &Operation<'_>) -> Option<Difference> {
    let fate =
        |(side, answer): (&Side<'_>, &Option<&ClientAnswer>)| Some(fate_of(side.tally, (*answer)?.write?));
    let fates = sides.iter().zip(&write.answers).map(fate).collect::<Option<Vec<_>>>()?;

    let mut words = contrast(sides, write, fates.iter().map(|(fate, _)| *fate))?;
    if write.request.op.outcome == "unknown" {
        words += " The client never finds out.";
    }

    let at = fates.iter().filter_map(|(_, at)| *at).fold(write.ended_at(), Time::max);
    Some(Difference { at, words })
}

/// Says what became of a write in the logs, and when that was settled.
fn fate_of(Tally { entries, .. }: &Tally, write: u64) -> (&'static str, Option<Time>) {
    match (entries.contents.get(&write), entries.overwritten.last_loss(write)) {
        (None, _) => ("never stored", None),
        (Some(Some(applied_at)), _) => ("committed", Some(*applied_at)),
        (Some(None), Some(lost_at)) if !entries.holds(write) => ("overwritten", Some(lost_at)),
        // A value can be chosen without any server knowing it, so this doesn't say that it is uncommitted.
        (Some(None), _) => ("stored but not applied", None),
    }
}

/// Names the protocols that propose a client's write again under a newer term, if only some do.
fn renumbering_difference(sides: &[Side<'_>]) -> Option<Difference> {
    let renumbered_at = |tally: &Tally| {
        tally.answers.iter().filter_map(|answer| tally.entries.renumbered.last_loss(answer.write?)).min()
    };

    let (_, term) =
        sides.iter().filter_map(|side| Some((renumbered_at(side.tally)?, side.spec.term))).min()?;
    let renumbers = ["gives", "give"].map(|verb| format!("{verb} a client's write a new {term}"));
    only_some(sides, &renumbers, renumbered_at)
}

/// Names the protocols that lose their leader or can't replace it, if all had one and only some do that.
fn leader_difference(sides: &[Side<'_>]) -> Option<Difference> {
    if sides.iter().any(|side| side.tally.leader_changes.is_empty()) {
        return None;
    }

    let loses = ["loses its leader", "lose their leaders"].map(str::to_owned);
    let stalls = ["ends", "end"].map(|verb| format!("{verb} without a leader"));
    only_some(sides, &loses, |tally| gaps(tally).first().map(|gap| gap.lost_at)).or_else(|| {
        only_some(sides, &stalls, |tally| tally.leader_changes.last()?.leader.is_none().then_some(tally.now))
    })
}

/// Describes something that only some of the protocols do, given its singular and plural wording.
fn only_some(
    sides: &[Side<'_>],
    [one, several]: &[String; 2],
    when: impl Fn(&Tally) -> Option<Time>,
) -> Option<Difference> {
    let (does, does_not): (Vec<_>, Vec<_>) = sides.iter().partition(|side| when(side.tally).is_some());
    let at = does.iter().filter_map(|side| when(side.tally)).max()?;

    let names = |sides: &[&Side<'_>]| listed(&sides.iter().map(|side| side.spec.name).collect::<Vec<_>>());
    let what = if does.len() > 1 { several } else { one };
    let verb = if does_not.len() > 1 { "don't" } else { "doesn't" };
    let words = format!("{} {what}, but {} {verb}.", names(&does), names(&does_not));
    (!does_not.is_empty()).then_some(Difference { at, words })
}

/// Says what each protocol waited for, if every run shows that for at least one new leader.
fn wait_difference(sides: &[Side<'_>]) -> Option<Difference> {
    let mut waits = Vec::new();
    let mut at = Time(0);
    for side in sides {
        let gaps = gaps(side.tally);
        at = at.max(gaps.iter().find(|gap| gap.wait.is_some())?.recovered_at?);

        let kinds = [Wait::ClosedConnection, Wait::Timeout].into_iter();
        let seen = kinds.filter(|wait| gaps.iter().any(|gap| gap.wait == Some(*wait)));
        waits.push(seen.map(|wait| describe_wait(side, wait)).collect::<Option<Vec<_>>>()?.join(" or "));
    }

    let groups = names_by(sides, waits.into_iter());
    let clause = |(wait, names): &(String, Vec<&str>)| {
        format!("{} {} for {wait}", listed(names), if names.len() > 1 { "wait" } else { "waits" })
    };
    let clauses: Vec<String> = groups.iter().map(clause).collect();
    Some(Difference { at, words: format!("To replace the leader, {}.", clauses.join(", while ")) })
}

/// Names a wait, with the settings that determine its length.
fn describe_wait(Side { spec, config, .. }: &Side<'_>, wait: Wait) -> Option<String> {
    let length = |pace| value_of(spec, config, pace).map(|micros| format_ms(micros.unsigned_abs()));
    if wait == Wait::ClosedConnection {
        return Some("a closed connection".to_owned());
    }

    if let Some((_, key)) = spec.paces.iter().find(|(pace, _)| *pace == Pace::Patience) {
        return Some(format!("its {} ({})", key.replace('-', " "), length(Pace::Patience)?));
    }

    let (min, max) = (length(Pace::ElectionTimeoutMin)?, length(Pace::ElectionTimeoutMax)?);
    let range = if min == max { max } else { format!("{}–{max}", min.trim_suffix(" ms")) };
    Some(format!("an election timeout ({range})"))
}
