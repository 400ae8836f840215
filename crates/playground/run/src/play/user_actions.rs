//! Tells the user's actions apart from a story's. This only depends on the scenario, so a link gives the same answer.

use crate::play::action_text::PastAction;
use crate::play::script::waits;
use crate::play::session::RunSession;
use scenario::{Invitation, Line, Scenario};
use sim::Action;

impl RunSession {
    /// Returns the line from which the actions are the user's: where they left the story, or else where it ends.
    pub(crate) fn users_first_line(&self) -> usize {
        let tells_story = |line: &Line| matches!(line, Line::Caption(_) | Line::Look(_)) || waits(line);
        let story_end = || self.scenario.lines.iter().rposition(tells_story).map_or(0, |line| line + 1);
        self.forks_at.unwrap_or_else(story_end)
    }

    /// Returns the line of the goal at which the user left the story, if they left it at one.
    pub(crate) fn goal_at_fork(&self) -> Option<usize> {
        let fork = self.forks_at?;
        (fork.saturating_sub(1)..=fork)
            .find(|line| matches!(self.scenario.lines.get(*line), Some(Line::Goal { .. })))
    }

    /// Returns the user's actions up to the cursor, oldest first.
    pub(crate) fn user_actions(&self) -> impl DoubleEndedIterator<Item = &PastAction> {
        let (first_line, position) = (self.users_first_line(), self.position());
        let all = &self.past_actions[..self.past_actions.partition_point(|past| past.position < position)];
        let own = &all[all.partition_point(|past| past.line < first_line)..];

        // The page releases a story's timers along with the user's action, so that it can have an effect.
        let is_companion = move |n: usize| {
            own[n].action == Action::ReleaseTimers(None)
                && n > 0
                && own[n - 1].position + 1 == own[n].position
        };
        (0..own.len()).filter(move |n| !is_companion(*n)).map(move |n| &own[n])
    }
}

/// Returns the line of a replay that has the first action from `line` on, or the replay's end if there is none. It
/// counts from the end, because a replay spells out a `deliver all` that leads to a violation.
pub(super) fn line_in_replay(source: &Scenario, line: usize, replay: &Scenario) -> usize {
    let is_action =
        |line: &Line| matches!(line, Line::Act { .. } | Line::Invite { what: Invitation::Act(_), .. });
    let later = source.lines.iter().skip(line).filter(|line| is_action(line)).count();
    let actions = (0..replay.lines.len()).rev().filter(|line| is_action(&replay.lines[*line]));
    actions.take(later).min().unwrap_or(replay.lines.len())
}
