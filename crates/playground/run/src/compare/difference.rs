//! Defines the ways in which runs can differ, in the order in which they matter to a client, and puts each into words.
//!
//! The time without a leader mostly measures a timer, so no protocol is ever called the fastest. If only those times
//! differ, the sentence says what each protocol waited for.

use super::script::Script;
use super::translate::value_of;
use super::verdict::{format_ms, gaps};
use crate::frame::{ContentKind, OpView, ReplyKind};
use crate::play::failover::Wait;
use protocol::phrase::listed;
use protocol::{Pace, Time};
use sim::Operation;

/// Something that may turn out differently in two runs. A number is a position among the scenario's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// Whether a committed write is lost.
    Loss,
    /// Whether an invariant is violated.
    Violation,
    /// Whether a write is applied.
    Effect(usize),
    /// What a client is told.
    Answer(usize),
    /// What the logs do with a write that isn't applied.
    Storage(usize),
    /// Whether there is ever no leader that can reach a majority.
    Outage,
    /// Whether the run ends without such a leader.
    Stall,
    /// Whether a leader is elected after the first one.
    Reelection,
    /// Whether a write is proposed again under a newer term.
    Renumbering,
    /// What the servers wait for before they replace a leader.
    Wait,
}

/// How a subject turns out in one run.
#[derive(Clone, Debug)]
pub(super) struct Outcome {
    /// What happens, worded to follow the subject's verb. Empty if it doesn't happen.
    pub(super) words: String,
    /// When the run shows it.
    pub(super) at: Time,
}

impl Outcome {
    fn new(words: &str, at: Time) -> Outcome {
        Outcome { words: words.to_owned(), at }
    }

    /// Returns the outcome of something that either happens at a time or doesn't happen.
    fn when(words: &str, at: Option<Time>) -> Outcome {
        Outcome::new(at.map_or("", |_| words), at.unwrap_or_default())
    }
}

impl Subject {
    /// Returns all the subjects of a scenario with this many requests, the most important first.
    pub(super) fn all(requests: usize) -> Vec<Subject> {
        let of_requests = [Subject::Effect, Subject::Answer, Subject::Storage];
        let of_requests = of_requests.into_iter().flat_map(|subject| (0..requests).map(subject));
        let rest =
            [Subject::Outage, Subject::Stall, Subject::Reelection, Subject::Renumbering, Subject::Wait];
        [Subject::Loss, Subject::Violation].into_iter().chain(of_requests).chain(rest).collect()
    }

    /// Returns true if a run that shows this at all has a violated invariant.
    pub(super) fn is_violation(self) -> bool {
        matches!(self, Subject::Loss | Subject::Violation)
    }

    /// Returns the request that this is about, if any.
    pub(super) fn request(self) -> Option<usize> {
        match self {
            Subject::Effect(request) | Subject::Answer(request) | Subject::Storage(request) => Some(request),
            _ => None,
        }
    }

    /// Returns how this turns out in each of the finished runs, with `None` where it doesn't apply.
    pub(super) fn outcomes(self, runs: &[Script]) -> Vec<Option<Outcome>> {
        // The protocols have different invariants, so a run is only an exception if it's checked for a violated one.
        let is_checked = |run: &Script| {
            let mut violations = runs.iter().flat_map(|other| other.play.violations());
            violations.any(|violation| run.spec.promises.iter().any(|own| own.key == violation.promise))
        };
        let outcome = |run| self.outcome(run).filter(|_| self != Subject::Violation || is_checked(run));
        let outcomes: Vec<Option<Outcome>> = runs.iter().map(outcome).collect();

        // A loss mustn't hide that another run has come to much the same thing.
        let is_partial = self == Subject::Loss && outcomes.iter().any(Option::is_none);
        if is_partial { Vec::new() } else { outcomes }
    }

    /// Returns how this turns out in one finished run, or `None` if it doesn't apply to the run.
    pub(super) fn outcome(self, run: &Script) -> Option<Outcome> {
        let tally = &run.play.tally;
        let violated_at = run.play.violations().iter().map(|violation| violation.at).max();

        Some(match self {
            Subject::Loss => match &run.impact {
                Some(impact) => Outcome::when(impact.lost.as_ref()?, violated_at),
                None => run.play.keeps_commits().then(|| Outcome::when("", None))?,
            },
            Subject::Violation => Outcome::when("an invariant", violated_at),
            Subject::Effect(request) => effect(run, run.operation(request)?)?,
            Subject::Answer(request) => answer(run.operation(request)?, tally.now),
            Subject::Storage(request) => storage(run, run.operation(request)?)?,
            Subject::Renumbering => {
                let operations = (0..run.requests.len()).filter_map(|request| run.operation(request));
                let writes = operations.filter(|operation| operation.command.op().writes());
                let times =
                    writes.filter_map(|write| tally.entries.renumbered.last_loss(write.command.hash()));
                Outcome::when(&format!("a client's write a new {}", run.spec.term), times.min())
            }
            // The rest is about replacing a leader, so it only applies to a run that has had one.
            _ if tally.leader_changes.is_empty() => return None,
            Subject::Outage => Outcome::when("the leader", gaps(tally).first().map(|gap| gap.lost_at)),
            Subject::Stall => {
                let has_none = tally.leader_changes.last()?.leader.is_none();
                Outcome::when("without a leader", has_none.then_some(tally.now))
            }
            Subject::Reelection => {
                let first = tally.leader_changes.first()?.term;
                let later = tally.leader_changes.iter().find(|change| change.term > first);
                Outcome::when("a new election", later.map(|change| change.at))
            }
            Subject::Wait => wait(run)?,
        })
    }

    /// Returns true if these outcomes are worth reporting. A violation is, even if every run has it.
    pub(super) fn is_notable(self, outcomes: &[(&Script, &Outcome)]) -> bool {
        match self {
            Subject::Loss | Subject::Violation => {
                outcomes.iter().any(|(_, outcome)| !outcome.words.is_empty())
            }
            Subject::Wait => outcomes.len() > 1,
            _ => names_by_outcome(outcomes).len() > 1,
        }
    }

    /// Says how this turns out in each of the runs, as a clause.
    pub(super) fn claim(self, outcomes: &[(&Script, &Outcome)]) -> String {
        let groups = names_by_outcome(outcomes);
        let request = self.request().and_then(|request| outcomes.first()?.0.operation(request));
        let request = request
            .map_or_default(|Operation { command, .. }| format!("{}’s {}", command.client(), command.op()));

        let is_in = |(words, names): &(&str, Vec<&str>)| match *words {
            "" => format!("not in {}", names.join(" or ")),
            words => format!("{words} in {}", listed(names)),
        };
        let does = |verb: &str| -> Vec<String> {
            let clause = |(words, names): &(&str, Vec<&str>)| match (*words, names.len()) {
                ("", 1) => format!("{} doesn't", listed(names)),
                ("", _) => format!("{} don't", listed(names)),
                (words, 1) => format!("{} {verb}s {words}", listed(names)),
                (words, _) => format!("{} {verb} {words}", listed(names)),
            };
            groups.iter().map(clause).collect()
        };

        let (start, clauses) = match self {
            Subject::Loss | Subject::Outage => (String::new(), does("lose")),
            Subject::Violation => (String::new(), does("violate")),
            Subject::Effect(_) | Subject::Storage(_) => {
                (format!("{request} is "), groups.iter().map(is_in).collect())
            }
            Subject::Answer(_) => {
                (format!("the result of {request} is "), groups.iter().map(is_in).collect())
            }
            Subject::Renumbering => (String::new(), does("give")),
            Subject::Stall => (String::new(), does("end")),
            Subject::Reelection => (String::new(), does("complete")),
            Subject::Wait => return format!("to replace the leader, {}", does("wait").join(", while ")),
        };

        match clauses.split_last() {
            Some((last, others @ [_, ..])) => format!("{start}{}, but {last}", others.join(", ")),
            _ => start + &clauses.concat(),
        }
    }
}

/// Groups the protocols' names by their outcomes. The protocols in which nothing happens come last.
fn names_by_outcome<'a>(outcomes: &[(&Script, &'a Outcome)]) -> Vec<(&'a str, Vec<&'static str>)> {
    let mut groups: Vec<(&str, Vec<&str>)> = Vec::new();
    for (run, Outcome { words, .. }) in outcomes {
        match groups.iter_mut().find(|(known, _)| known == words) {
            Some((_, names)) => names.push(run.spec.name),
            None => groups.push((words, vec![run.spec.name])),
        }
    }

    protocol::sort_by_key(&mut groups, |(words, _)| words.is_empty());
    groups
}

/// Says whether a write is applied. A value can be chosen without any server knowing it, so this doesn't say that the
/// write is uncommitted.
fn effect(run: &Script, write: &Operation) -> Option<Outcome> {
    let entries = &run.play.tally.entries;
    let hash = write.command.op().writes().then(|| write.command.hash())?;

    let applied_at = entries.contents.get(&hash).copied().flatten();

    // If a leader with a majority has the write, the run has only ended too soon to show its fate.
    let leader = run.play.tally.leader_changes.last().and_then(|change| change.leader);
    if applied_at.is_none() && leader.is_some_and(|leader| entries.holds_at(leader, hash)) {
        return None;
    }

    let settled_at = applied_at.or(entries.overwritten.last_loss(hash)).max(write.ended_at);
    Some(Outcome::new(applied_at.map_or("", |_| "applied"), settled_at.unwrap_or(write.invoked_at)))
}

/// Says what a client is told. `end` is the end of the run.
fn answer(operation: &Operation, end: Time) -> Outcome {
    let op = OpView::of(operation);
    let result = match op.outcome {
        "ok" if op.reply_kind == Some(ReplyKind::Done) && op.kind != ContentKind::Sync => "saved",
        "ok" => &op.reply,
        other => other,
    };
    Outcome::new(&format!("“{result}”"), operation.ended_at.unwrap_or(end))
}

/// Says what becomes of a write in the logs, unless it is applied.
fn storage(run: &Script, write: &Operation) -> Option<Outcome> {
    let (entries, hash) = (&run.play.tally.entries, write.command.hash());
    let Outcome { at, .. } = effect(run, write).filter(|effect| effect.words.is_empty())?;

    let words = match entries.contents.get(&hash) {
        None => "never stored",
        Some(_) if entries.overwritten.last_loss(hash).is_some() && !entries.holds(hash) => "overwritten",
        Some(_) => "stored without being applied",
    };
    Some(Outcome::new(words, at))
}

/// Says what a run's new leaders waited for, if it shows that for at least one.
fn wait(run: &Script) -> Option<Outcome> {
    let gaps = gaps(&run.play.tally);
    let at = gaps.iter().find(|gap| gap.wait.is_some())?.recovered_at?;

    let kinds = [Wait::ClosedConnection, Wait::Timeout].into_iter();
    let seen = kinds.filter(|wait| gaps.iter().any(|gap| gap.wait == Some(*wait)));
    let waits = seen.map(|wait| describe_wait(run, wait)).collect::<Option<Vec<_>>>()?;
    Some(Outcome::new(&format!("for {}", waits.join(" or ")), at))
}

/// Names a wait, with the settings that determine its length.
fn describe_wait(Script { spec, scenario, .. }: &Script, wait: Wait) -> Option<String> {
    let length = |pace| value_of(spec, &scenario.config, pace).map(|micros| format_ms(micros.unsigned_abs()));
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
