//! Describes the user's attempt at a puzzle, and what solved it.

use crate::explain::caption;
use crate::frame::{AttemptView, Consequence, ImpactView};
use crate::play::session::RunSession;
use protocol::{NodeId, Time};
use scenario::Line;

/// Returns the line of the goal that the user is attempting, or goes on to attempt on this branch.
pub(super) fn attempted_goal(session: &RunSession) -> Option<usize> {
    let begun = session.cursor.attempt.as_ref().filter(|_| session.forks_at.is_some());
    begun
        .map(|attempt| attempt.line)
        .or_else(|| session.goal_at_fork().filter(|goal| *goal >= session.cursor.line))
}

/// Returns the user's attempt at a goal. The story's own solution doesn't count as an attempt.
pub(super) fn attempt(session: &RunSession, impact: Option<&ImpactView>) -> Option<AttemptView> {
    let line = attempted_goal(session)?;
    let Some(Line::Goal { words, moves, .. }) = session.scenario.lines.get(line) else { return None };
    let unstarted =
        AttemptView { line, text: words.clone(), of: u32::from(*moves), ..AttemptView::default() };

    // An attempt is a puzzle from its very start, so that nothing invites the user to replace the moves that lie ahead.
    let Some(attempt) = &session.cursor.attempt else { return Some(unstarted) };
    let moved_at = session.user_actions().next_back().map_or(Time(0), |last| last.at);

    // A stall ends with whatever event happens to come along, which explains nothing.
    let event =
        attempt.reached_at.filter(|_| attempt.stall().0 == 0).and_then(|position| position.checked_sub(1));
    let lane = event.and_then(|event| session.trace.records[event as usize].lane);

    Some(AttemptView {
        moves: attempt.moves,
        reached: attempt.reached_at.is_some(),
        deadline: attempt.deadline_after(moved_at).0,
        place: lane.filter(|lane| *lane < session.trace.servers).map(|lane| NodeId(lane + 1).to_string()),
        solution: event.map(|event| solution(session, event, impact)),
        ..unstarted
    })
}

/// Describes the event that reached the goal, by its impact if it violated an invariant.
fn solution(session: &RunSession, event: u32, impact: Option<&ImpactView>) -> Consequence {
    let since = event + 1;
    let is_violation =
        session.cursor.checker.violations().iter().any(|violation| violation.position == event);

    match impact.filter(|_| is_violation) {
        Some(impact) => Consequence { text: impact.harm.clone(), about: "violation".to_owned(), since },
        None => {
            Consequence { text: caption::sentence(session, event).0, about: format!("event {since}"), since }
        }
    }
}
