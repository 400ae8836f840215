//! Finds one sentence in the runs' own explanations that says why they differ.

use super::difference::{Outcome, Subject};
use super::script::Script;
use crate::explain::feed::{KeyEventKind, KeyEventView, SentencePart};
use crate::frame::ImpactView;
use crate::open::Protocols;
use protocol::Time;

/// How many key events before the difference are searched.
const LOOK_BACK: usize = 200;

/// Returns the reason for a difference that the runs show by time `at`, if one of them gives it.
pub(super) fn reason(
    protocols: &Protocols,
    subject: Subject,
    outcomes: &[(&Script, &Outcome)],
    at: Time,
) -> Option<String> {
    use KeyEventKind::{Answered, CannotCommit, Recovered, SteppedDown, Truncated};
    let kinds: &[KeyEventKind] = match subject {
        Subject::Loss | Subject::Violation => {
            return violation(subject, outcomes.iter().find(|(_, outcome)| !outcome.words.is_empty())?.0);
        }
        Subject::Effect(_) => &[Recovered, Truncated, Answered],
        Subject::Answer(_) | Subject::Storage(_) => &[SteppedDown, Truncated, CannotCommit],
        Subject::Renumbering => &[Recovered],
        Subject::Outage | Subject::Reelection => &[SteppedDown],
        Subject::Stall | Subject::Wait => return None,
    };

    let mut stories = Vec::new();
    for (run, outcome) in outcomes {
        let mut opened = protocols.open(run.scenario.clone()).ok()?.run;
        opened.seek_time(at);
        stories.push((
            run.spec.name,
            &outcome.words,
            events_about(subject, run, opened.feed(0, LOOK_BACK).events),
        ));
    }

    // An event only explains an outcome if the runs with another outcome have no such event.
    kinds.iter().find_map(|kind| {
        stories.iter().find_map(|(name, words, events)| {
            // Only a recovery can explain that a write is applied, and only the others that it isn't.
            let fits = !matches!(subject, Subject::Effect(_)) || (*kind == Recovered) != words.is_empty();
            let event = events.iter().rfind(|event| fits && event.kind == *kind)?;

            let mut rivals =
                stories.iter().filter(|(_, other, _)| other != words).flat_map(|(.., events)| events);
            let text: String = event.sentence.iter().map(SentencePart::text).collect();
            rivals.all(|rival| rival.kind != *kind).then(|| format!("In {name}, {text}"))
        })
    })
}

fn violation(subject: Subject, run: &Script) -> Option<String> {
    let ImpactView { harm, how, promise, .. } = run.impact.as_ref()?;
    // The headline already says that a write is lost.
    let detail = if subject == Subject::Loss { how } else { harm };
    Some(format!("{} violates “{promise}”: {detail}", run.spec.name))
}

/// Keeps the events that concern a subject. Both lists start with the newest.
fn events_about(subject: Subject, run: &Script, events: Vec<KeyEventView>) -> Vec<KeyEventView> {
    let Some(operation) = subject.request().and_then(|request| run.operation(request)) else {
        return events
            .into_iter()
            .filter(|event| subject != Subject::Renumbering || event.op.is_some())
            .collect();
    };

    let (client, seq) = (operation.command.client().to_string(), operation.command.seq());
    let is_own =
        |event: &KeyEventView| event.op.as_ref().is_some_and(|op| op.client == client && op.seq == seq);
    let asked = events.iter().rfind(|event| is_own(event) && event.kind == KeyEventKind::Action);

    // A request also depends on whether the server that it went to was still the leader.
    let leadership = events.iter().find(|event| {
        matches!(event.kind, KeyEventKind::Elected | KeyEventKind::SteppedDown)
            && operation.ended_at.is_none_or(|ended_at| event.at <= ended_at.0)
            && asked.is_some_and(|asked| asked.servers == event.servers)
    });

    // A timeout says nothing about why there was no answer.
    let is_telling = |event: &KeyEventView| {
        event.kind != KeyEventKind::Answered || operation.outcome != sim::Outcome::Unknown
    };
    events.iter().filter(|event| is_own(event) && is_telling(event)).chain(leadership).cloned().collect()
}
