//! Summarises, in one sentence, how two runs with a common start differ.
//!
//! The most noticeable difference is reported: a violation, then a client's result, then the leader, then the
//! number of terms, and finally the committed entries.

use crate::explain::words::{capitalise, instant, stored, subject};
use crate::play::session::RunSession;
use crate::text::is_manual;
use crate::views::{DifferenceView, Error};
use check::Subject;
use protocol::{Content, Index, Reply, RoleKind, Time};
use scenario::parse;
use sim::{Operation, Outcome};

/// A run at the point of comparison, with a label such as `in A`.
struct End<'a> {
    run: &'a RunSession,
    name: &'static str,
}

/// Compares the run up to the cursor with the scenario `other` up to the same point. If `other` is empty, the
/// run is compared with the original story, up to where the user left it.
pub(crate) fn difference(session: &RunSession, other: &str) -> Result<DifferenceView, Error> {
    let story = session.story_branch().map(|story| &session.branches[story]);
    let (run, [own_name, other_name], has_times) = match story.filter(|_| other.is_empty()) {
        Some(story) => {
            let mut run = session.for_scenario(story.scenario.clone());
            run.seek(story.bookmark.position);
            let fork = story.bookmark.position;
            if fork < session.position() && session.trace.fingerprint(fork) == run.trace.fingerprint(fork) {
                return Ok(DifferenceView { at: 0, text: unanswered(session) });
            }
            (run, ["here", "in the story"], false)
        }
        None => {
            let scenario =
                parse(other, &|_: &str| Some(session.spec())).map_err(|error| error.to_string())?;
            let by_hand = is_manual(&scenario) && is_manual(&session.scenario);
            let mut run = session.for_scenario(scenario);
            if by_hand {
                run.seek(session.position())
            } else {
                run.seek_time(session.at)
            }
            (run, ["in A", "in B"], !by_hand)
        }
    };

    let ends = [End { run: session, name: own_name }, End { run: &run, name: other_name }];
    if let Some(found) = violation_difference(&ends).or_else(|| answer_difference(&ends, has_times)) {
        return Ok(found);
    }

    let found =
        leader_difference(&ends).or_else(|| term_difference(&ends)).or_else(|| entry_difference(&ends));
    Ok(DifferenceView { at: 0, text: found.unwrap_or_else(|| "Both runs look the same here.".to_owned()) })
}

/// Describes the first unanswered operation. Used when the run merely continues from where the user left the
/// story, so there is nothing to compare it with yet.
fn unanswered(session: &RunSession) -> String {
    let mut operations = session.cluster().clients().iter().flat_map(|client| client.operations.iter());
    let open = operations.find(|operation| operation.ended_at.is_none());
    open.map_or_default(|operation| {
        format!("{}'s “{}” still has no answer.", operation.command.client(), operation.command.op())
    })
}

/// Finds the first violation of an invariant that holds in the other run, preferring one that loses a write.
fn violation_difference([a, b]: &[End<'_>; 2]) -> Option<DifferenceView> {
    [(a, b), (b, a)].into_iter().find_map(|(failed, other)| {
        let violations = failed.run.cursor.checker.violations().iter();
        let mut own = violations.filter(|violation| other.run.cursor.checker.holds(violation.promise));
        let loss = own.clone().find(|violation| violation.promise == "leader-completeness");
        let violation = loss.or_else(|| own.next())?;

        let here = failed.name;
        let there = other.name;
        let text = match loss.and_then(|loss| loss.witnesses[0].command.as_ref()) {
            Some(lost @ Subject::Command(_)) => {
                let leader = violation.node;
                let lost = stored(lost);
                format!("{leader} is elected without {lost} {here}, but that doesn't happen {there}.")
            }
            _ => {
                let invariant = failed.run.spec().promises.iter().find(|one| one.key == violation.promise)?;
                format!("{} is violated {here}, but not {there}.", invariant.name)
            }
        };
        Some(DifferenceView { at: violation.at.0, text })
    })
}

/// Finds the first operation that appears in both runs but has different outcomes.
fn answer_difference([a, b]: &[End<'_>; 2], has_times: bool) -> Option<DifferenceView> {
    let clients = a.run.cluster().clients().iter().zip(b.run.cluster().clients());
    let pairs = clients.flat_map(|(one, other)| one.operations.iter().zip(other.operations.iter()));
    let apart =
        pairs.filter(|(one, other)| one.command.op() == other.command.op() && one.outcome != other.outcome);
    let end = |(one, other): &(&Operation, &Operation)| one.ended_at.into_iter().chain(other.ended_at).min();
    let (one, other) = apart.min_by_key(end)?;

    let describe = |operation: &Operation| {
        let Some(at) = operation.ended_at else { return "has no answer".to_owned() };
        let when = if has_times { format!(" at {}", instant(at)) } else { String::new() };
        match &operation.outcome {
            Outcome::Done(Reply::Stored) => format!("is saved{when}"),
            Outcome::Done(reply) => format!("gets “{reply}”{when}"),
            Outcome::Failed => format!("fails{when}"),
            _ => format!("ends{when} without a result"),
        }
    };

    let client = one.command.client();
    let op = one.command.op();
    let text = format!("{client}'s “{op}” {} {}, but {} {}.", describe(one), a.name, describe(other), b.name);
    Some(DifferenceView { at: end(&(one, other)).map_or(0, |Time(at)| at), text })
}

fn leader_difference(ends: &[End<'_>; 2]) -> Option<String> {
    let [one, other] = ends.each_ref().map(|end| {
        let spec = end.run.spec();
        let leads = |role: u8| spec.roles[usize::from(role)].kind == RoleKind::Leading;
        let servers = end.run.cluster().servers();
        let leaders = servers
            .filter(|server| server.is_up() && server.status().is_some_and(|status| leads(status.role)));
        leaders.map(|server| server.id().to_string()).collect::<Vec<String>>()
    });

    let describe = |names: &[String], end: &End<'_>| match names {
        [] => format!("there's no leader {}", end.name),
        [one] => format!("{one} is the leader {}", end.name),
        _ => format!("{} are leaders {}", names.join(" and "), end.name),
    };
    let text = || format!("{}, but {}.", capitalise(&describe(&one, &ends[0])), describe(&other, &ends[1]));
    (one != other).then(text)
}

/// Compares the highest terms. A gap of more than one means that one run needed extra elections.
fn term_difference([a, b]: &[End<'_>; 2]) -> Option<String> {
    let newest = |end: &End<'_>| {
        let statuses = end.run.cluster().servers().filter_map(|server| server.status());
        statuses.map(|status| status.term.number).max().unwrap_or(0)
    };
    let one = newest(a);
    let other = newest(b);

    let term = a.run.spec().term;
    let text = || format!("The servers have reached {term} {one} {}, but {term} {other} {}.", a.name, b.name);
    (one.abs_diff(other) > 1).then(text)
}

/// Finds the first log index at which the runs have committed different entries.
fn entry_difference([a, b]: &[End<'_>; 2]) -> Option<String> {
    let commits = [a, b]
        .map(|end| end.run.cluster().servers().filter_map(|server| Some(server.status()?.commit)).max());
    let last = commits.into_iter().flatten().max()?;

    let differs = |index: &Index| match (committed(a, *index), committed(b, *index)) {
        (Entry::Content(one), Entry::Content(other)) => one != other,
        (Entry::Content(_), Entry::Open) | (Entry::Open, Entry::Content(_)) => true,
        _ => false,
    };
    let index = (1..=last).find(differs)?;

    let describe = |end: &End<'_>| match committed(end, index) {
        Entry::Content(content) => stored(&subject(content)),
        _ => "not committed".to_owned(),
    };
    Some(format!("Entry {index} is {} {}, but {} {}.", describe(a), a.name, describe(b), b.name))
}

/// What the servers know to be committed at one log index.
enum Entry<'a> {
    Content(&'a Content),
    /// The entry is committed, but only survives inside snapshots.
    Hidden,
    Open,
}

fn committed<'a>(end: &End<'a>, index: Index) -> Entry<'a> {
    let mut entry = Entry::Open;
    for server in end.run.cluster().servers() {
        if server.status().is_some_and(|status| status.commit >= index) {
            match server.content_at(index) {
                Some(content) => return Entry::Content(content),
                None => entry = Entry::Hidden,
            }
        }
    }
    entry
}
