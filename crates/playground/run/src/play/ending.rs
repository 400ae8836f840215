//! Stories with a restored ending: a run, followed by the same schedule with its rules restored or an option changed.
//!
//! The two halves are separate runs, and a session plays one of them at a time. Callers only see the line numbers of
//! the whole story, so they move between its steps as in any other.

use crate::play::schedule::{action_of, keep_times, times};
use crate::play::script::{ScriptRunner, waits};
use crate::play::session::RunSession;
use protocol::{RuleSet, Time};
use scenario::{Invitation, Line, OptionValue, Scenario};
use std::rc::Rc;

/// A story with a restored ending, and the half of it that a session is playing.
#[derive(Clone, Debug)]
pub(crate) struct TwoRunStory {
    runs: Rc<Runs>,
    pub(super) is_restored: bool,
}

impl TwoRunStory {
    pub(super) fn whole(&self) -> &Scenario {
        &self.runs.whole
    }

    /// Returns the half that is playing.
    pub(super) fn half(&self) -> &Scenario {
        if self.is_restored { &self.runs.restored } else { &self.runs.broken }
    }

    /// Converts a line of the half that is playing to a line of the whole story.
    pub(super) fn story_line(&self, line: usize) -> usize {
        let Runs { whole, story_lines, .. } = &*self.runs;
        if self.is_restored { story_lines.get(line).copied().unwrap_or(whole.lines.len()) } else { line }
    }

    /// Returns the first line of the half that is playing which isn't before a line of the whole story.
    pub(super) fn own_line(&self, line: usize) -> usize {
        if self.is_restored { self.runs.story_lines.partition_point(|other| *other < line) } else { line }
    }
}

#[derive(Debug)]
struct Runs {
    whole: Scenario,
    /// The lines up to and including the invitation.
    broken: Scenario,
    /// The ending, with each `replay` line replaced by its part of the schedule.
    restored: Scenario,
    /// The story's line for each line of `restored`.
    story_lines: Vec<usize>,
}

impl Runs {
    /// Splits a story at its invitation. `like` is any runner for the same protocol.
    fn of(like: &ScriptRunner, whole: Scenario, invitation: usize) -> Runs {
        let broken = Scenario { lines: whole.lines[..=invitation].to_vec(), ..whole.clone() };
        let times = times(like, &broken);
        let captions = broken.lines.iter().enumerate().filter(|(_, line)| matches!(line, Line::Caption(_)));
        let steps: Vec<usize> = captions.map(|(index, _)| index).collect();

        // The schedule keeps its timing as a whole, before the ending's own lines are put between its parts.
        let mut restored = Scenario { open_at: None, lines: Vec::new(), ..whole.clone() };
        match whole.endings().and_then(|endings| endings.option) {
            Some(OptionValue { index, value }) => restored.config.options[index] = value,
            None => (restored.config.off, restored.config.extra) = (RuleSet::default(), RuleSet::default()),
        }

        let sources: Vec<usize> =
            (0..invitation).filter(|line| action_of(&whole.lines[*line]).is_some()).collect();
        restored.lines.extend(broken.lines.iter().filter_map(action_of));
        keep_times(like, &mut restored, &sources.iter().map(|line| times[*line]).collect::<Vec<Time>>());
        let mut schedule = sources.into_iter().zip(std::mem::take(&mut restored.lines)).peekable();

        let mut story_lines = Vec::new();
        for (index, line) in whole.lines.iter().enumerate().skip(invitation + 1) {
            if let Line::Replay(step) = line {
                let caption = step.and_then(|step| steps.get(usize::from(step).checked_sub(1)?));
                let end = caption.copied().unwrap_or(invitation);
                while let Some((_, replayed)) = schedule.next_if(|(source, _)| *source < end) {
                    restored.lines.push(replayed);
                }
            } else {
                restored.lines.push(line.clone());
            }
            story_lines.resize(restored.lines.len(), index);
        }

        Runs { whole, broken, restored, story_lines }
    }
}

/// Returns a line for a run that has left its story, and so has no ending to restore.
pub(crate) fn without_ending(line: &Line) -> Line {
    match line {
        Line::Invite { what: Invitation::Restore(_), .. } => Line::Stop,
        other => other.clone(),
    }
}

impl RunSession {
    /// Sets aside the restored ending of a scenario that has just been opened, if it has one.
    pub(crate) fn split_off_ending(&mut self) {
        if self.forks_at.is_none()
            && let Some(story) = self.split_story(&self.scenario, false)
        {
            self.play_half(story);
        }
    }

    /// Splits a scenario into its two runs, if it has a restored ending.
    pub(super) fn split_story(&self, whole: &Scenario, is_restored: bool) -> Option<TwoRunStory> {
        let runs = Rc::new(Runs::of(&self.cursor, whole.clone(), whole.restores_at()?));
        Some(TwoRunStory { runs, is_restored })
    }

    fn play_half(&mut self, story: TwoRunStory) {
        let other = self.for_scenario(story.half().clone());
        *self = RunSession { two_runs: Some(story), branches: std::mem::take(&mut self.branches), ..other };

        // A frame has to know which messages never arrive.
        self.ahead_to_script_end();
    }

    /// Switches to the start of a story's second ending or of its first, unless that one is playing already.
    pub(super) fn play_ending(&mut self, is_restored: bool) {
        if let Some(story) = self.two_runs.clone().filter(|story| story.is_restored != is_restored) {
            self.play_half(TwoRunStory { is_restored, ..story });
        }
    }

    /// Returns the scenario with both of its halves, if it has two.
    pub(crate) fn whole(&self) -> &Scenario {
        self.two_runs.as_ref().map_or(&self.scenario, TwoRunStory::whole)
    }

    fn restored(&self) -> Option<&Runs> {
        self.two_runs.as_ref().filter(|story| story.is_restored).map(|story| &*story.runs)
    }

    pub(crate) fn is_in_ending(&self) -> bool {
        self.restored().is_some()
    }

    /// Converts a line of the run that is playing to a line of the whole story.
    pub(crate) fn story_line(&self, line: usize) -> usize {
        self.two_runs.as_ref().map_or(line, |story| story.story_line(line))
    }

    /// Moves the cursor to a line of the whole story, switching to the half that it belongs to.
    pub(crate) fn seek_story_line(&mut self, line: usize) {
        let Some(story) = self.two_runs.clone() else { return self.seek_line(line) };
        let is_restored = line >= story.runs.broken.lines.len();
        let in_ending = story.runs.story_lines.partition_point(|other| *other <= line).saturating_sub(1);

        self.play_ending(is_restored);
        self.seek_line(if is_restored { in_ending } else { line });
    }

    /// Moves to the restored ending's next waiting line. Returns false if the cursor isn't in that ending or at its
    /// invitation, or if there is no such line.
    pub(crate) fn seek_in_ending(&mut self) -> bool {
        let here = self.story_line(self.cursor.line);
        let Some(story) = self.two_runs.as_ref().filter(|story| here + 1 >= story.runs.broken.lines.len())
        else {
            return false;
        };

        let lines = &story.runs.whole.lines;
        let next = (here + 1..lines.len()).find(|line| waits(&lines[*line]));
        let last = (!story.is_restored).then(|| lines.len() - 1);
        next.or(last).map(|line| self.seek_story_line(line)).is_some()
    }

    /// Returns the fingerprint that a link carries. It only covers the first run in the scenario.
    pub(crate) fn link_fingerprint(&mut self) -> u64 {
        if let Some(runs) = self.restored() {
            return self.for_scenario(runs.broken.clone()).link_fingerprint();
        }

        let end = self.ahead_to_script_end();
        self.trace.fingerprint(end)
    }

    /// Whether a message is still in flight when this half of the story ends. Such a run is scripted message by
    /// message, so it leaves many behind, and they have no part in the story.
    pub(crate) fn is_left_behind(&self, message: u32) -> bool {
        let script_end =
            self.head.script_end.filter(|end| self.two_runs.is_some() && self.position() <= *end);
        let (Some(script_end), Some(row)) = (script_end, self.trace.messages.get(message as usize)) else {
            return false;
        };
        row.end.is_none_or(|(_, event, _)| event >= script_end)
    }
}
