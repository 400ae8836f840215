//! Prepares a run for sharing by adding the sender's title and a caption for the current moment, or by cutting its
//! scenario into the steps of a story.

use crate::play::ending::without_ending;
use crate::play::session::RunSession;
use crate::views::Error;
use protocol::{Span, Time};
use scenario::{Line, Scenario, ScriptSize, as_caption, is_refused, limits};

/// Returns the scenario with a new title, and with a caption at the cursor unless `sentence` is empty. The
/// events don't change.
///
/// # Errors
/// Fails if a scenario can't hold the whole title or caption, or if the result would exceed the scenario size limits.
pub(crate) fn for_sharing(session: &RunSession, title: &str, sentence: &str) -> Result<Scenario, Error> {
    let mut scenario = Scenario { title: one_line("the title", title)?, ..session.saved() };
    let caption = one_line("the caption", &as_caption(sentence))?;
    if !caption.is_empty() {
        add_caption(session, &mut scenario, caption);
        session.check_size(ScriptSize::default(), &scenario.lines).map_err(|refusal| refusal.to_string())?;
    }
    Ok(scenario)
}

/// Cuts the script at some moments, each given as a time and a position, in order. Returns the lines that lead from
/// each moment to the next. The scenario mustn't have a story.
pub(crate) fn lines_up_to(session: &mut RunSession, moments: &[(Time, u32)]) -> Vec<Vec<Line>> {
    let mut pieces = Vec::new();
    // The line at which the previous cut was made, its deliveries before the cut, and what remains of it.
    let (mut line, mut deliveries, mut remainder) = (0, 0, session.scenario.lines.first().cloned());

    for &(at, position) in moments {
        // A time alone isn't enough, because several events may share it.
        session.seek_time(at);
        if session.position() != position {
            session.seek(position);
        }

        let is_later_line = session.cursor.line > line;
        let copied = line + if is_later_line { 1 } else { deliveries };
        let later = session.lines_to_here(0).into_iter().skip(copied);
        pieces.push(remainder.filter(|_| is_later_line).into_iter().chain(later).collect());

        line = session.cursor.line;
        deliveries = session.cursor.progress.delivered.len();
        remainder = lines_from_here(session).into_iter().next();
    }
    pieces
}

/// Adds a caption at the cursor.
fn add_caption(session: &RunSession, scenario: &mut Scenario, caption: String) {
    let line = session.cursor.line;
    let rest = lines_from_here(session);

    // A new caption would renumber the steps that a restored ending replays, so only the half on screen is kept.
    scenario.lines.clone_from(&session.scenario.lines);
    scenario.config = session.scenario.config.clone();

    let mut lines =
        if session.waits_at().is_some() { scenario.lines[..line].to_vec() } else { session.lines_to_here(0) };
    lines.push(Line::Caption(caption));
    let added = lines.len() - line;
    lines.extend(rest.iter().map(without_ending));

    scenario.lines = lines;
    scenario.left = scenario.left.map(|left| if left > line { left + added } else { left });
}

/// Returns the rest of the script. A wait in progress is shortened to its remaining time.
fn lines_from_here(session: &RunSession) -> Vec<Line> {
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

/// Returns a title or a caption on one line. Fails if a scenario that contained it wouldn't open.
fn one_line(what: &str, text: &str) -> Result<String, Error> {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if let Some(c) = line.chars().find(|c| is_refused(*c)) {
        return Err(format!("{what} has an invisible character (U+{:04X}) that isn't allowed", u32::from(c)));
    }

    let length = line.chars().count();
    if length > limits::CAPTION {
        return Err(format!("{what} has {length} characters; the limit is {}", limits::CAPTION));
    }
    Ok(line)
}
