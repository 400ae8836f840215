//! Prepares a run for sharing by adding the sender's title and a caption for the current moment.

use crate::play::ending::without_ending;
use crate::play::session::Session;
use crate::text::{as_caption, cut};
use protocol::Span;
use scenario::{Line, Scenario};
use sim::Refusal;

/// Returns the scenario with a new title, and with a caption at the cursor unless `sentence` is empty. The
/// events don't change.
///
/// # Errors
/// Fails if the result would exceed the scenario size limits.
pub(crate) fn for_sharing(session: &Session, title: &str, sentence: &str) -> Result<Scenario, Refusal> {
    let mut scenario = Scenario { title: cut(&one_line(title)), ..session.saved() };
    let sentence = one_line(sentence);
    if !sentence.is_empty() {
        add_caption(session, &mut scenario, &sentence);
        session.check_size(&scenario.lines)?;
    }
    Ok(scenario)
}

/// Adds a caption at the cursor.
fn add_caption(session: &Session, scenario: &mut Scenario, sentence: &str) {
    let line = session.cursor.line;
    let rest = lines_from_here(session);

    // A new caption would renumber the steps that a restored ending replays, so only the half on screen is kept.
    scenario.lines.clone_from(&session.scenario.lines);
    scenario.config = session.scenario.config.clone();

    let mut lines =
        if session.waits_at().is_some() { scenario.lines[..line].to_vec() } else { session.lines_to_here() };
    lines.push(Line::Caption(as_caption(sentence)));
    let added = lines.len() - line;
    lines.extend(rest.iter().map(without_ending));

    scenario.lines = lines;
    scenario.left = scenario.left.map(|left| if left > line { left + added } else { left });
}

/// Returns the rest of the script. A wait in progress is shortened to its remaining time.
fn lines_from_here(session: &Session) -> Vec<Line> {
    let Some((now, later)) = session.scenario.lines[session.cursor.line..].split_first() else {
        return Vec::new();
    };

    let left =
        session.cursor.progress.deadline.map(|deadline| Span(deadline.0.saturating_sub(session.at.0).max(1)));
    let now = match (now, left) {
        (Line::Run(_), Some(left)) => Line::Run(left),
        (Line::Until { condition, .. }, Some(within)) => Line::Until { condition: condition.clone(), within },
        _ => now.clone(),
    };
    std::iter::once(now).chain(later.iter().cloned()).collect()
}

fn one_line(words: &str) -> String {
    words.split_whitespace().collect::<Vec<_>>().join(" ")
}
