//! Navigation within a story: continuing from a pause, jumping to a step, leaving the story and returning to
//! it.

use crate::play::schedule::without_rule;
use crate::play::script::{Progress, waits};
use crate::play::session::{Moments, RunSession};
use protocol::{RuleId, Time};
use scenario::{Invitation, Line, Scenario};

impl RunSession {
    /// Continues past the line where the scenario is waiting, and accepts its invitation if it has one.
    pub(crate) fn proceed(&mut self) {
        let line = self.waits_at();
        match line.map(|line| &self.scenario.lines[line]) {
            Some(Line::Invite { what: Invitation::Back, .. }) => self.rewind_to_turning_point(),
            Some(Line::Invite { what: Invitation::Without(rule), .. }) => self.replay_without_rule(*rule),
            Some(Line::Invite { what: Invitation::Restore(_), .. }) if self.two_runs.is_some() => {
                self.seek_in_ending();
            }
            _ => self.pass_to(self.cursor.line + 1),
        }
    }

    /// Continues past the waiting lines before `waits_from`.
    pub(crate) fn pass_to(&mut self, waits_from: usize) {
        self.waits_from = waits_from;
        self.cursor.settle(&self.scenario, self.at, waits_from);
    }

    /// Moves to the next moment or turning point, stopping earlier if the story waits or ends. This may only
    /// advance the clock, if the script waits while nothing happens. Returns false if there is nowhere to go.
    pub(crate) fn next_moment(&mut self, wanted: Moments) -> bool {
        let moment = self.moment_after(wanted);
        if self.cursor.script_done(&self.scenario) {
            return moment.map(|position| self.seek(position)).is_some();
        }

        let from = (self.position(), self.cursor.line);
        let waits_from = self.waits_at().map_or(self.waits_from, |line| line + 1);
        self.waits_from = waits_from;

        while moment.is_none_or(|moment| self.position() < moment) {
            self.cursor.settle(&self.scenario, Time(u64::MAX), waits_from);
            let rests = self.waits_at().is_some() || self.cursor.script_done(&self.scenario);
            if rests || self.advance_cursor(Time(u64::MAX), waits_from) != Progress::Event {
                break;
            }
        }

        self.at = self.at.max(self.cursor.cluster.now());
        self.cursor.settle(&self.scenario, self.at, waits_from);
        (self.position(), self.cursor.line) != from
    }

    /// Goes back to the last turning point. The invitation isn't shown again when the user returns here.
    fn rewind_to_turning_point(&mut self) {
        let waits_from = self.cursor.line + 1;
        match self.moment_before(Moments::TurningPoints) {
            Some(position) => {
                self.seek(position);
                self.waits_from = waits_from;
            }
            None => self.pass_to(waits_from),
        }
    }

    /// Replays the schedule without a rule, starting just before the runs diverge. The current run is kept as
    /// a branch that continues after the invitation. If the rule hasn't made a difference yet, the rest of
    /// the script is played without it.
    fn replay_without_rule(&mut self, rule: RuleId) {
        let line = self.cursor.line;
        let without = |to| self.for_scenario(without_rule(&self.cursor, &self.scenario, to, rule));
        let mut other = without(line);
        let known = other.ahead_to_script_end().min(self.head.cluster.position());
        let fork = (1..=known).find(|at| self.trace.fingerprint(*at) != other.trace.fingerprint(*at));

        if let Some(fork) = fork {
            other.seek(fork);
            let before = other.moment_before(Moments::All).unwrap_or(1);
            other.seek(before);
        } else {
            other = without(self.scenario.lines.len());
            other.seek(self.position());
        }

        other.forks_at = Some(other.scenario.lines.len()); // all of its actions are the story's
        other.branches = std::mem::take(&mut self.branches);
        self.waits_from = line + 1;
        other.keep(self.to_branch());
        *self = other;
    }

    /// Leaves the script at the cursor. Its remaining lines are kept as a branch.
    pub(crate) fn leave(&mut self) {
        // Leaving is impossible during a `deliver all` with more deliveries than a scenario can list.
        if self.cursor.script_done(&self.scenario) || self.end_script_here(None).is_err() {
            return;
        }

        self.cursor.settle(&self.scenario, self.at, self.waits_from);
        self.head = self.cursor.clone();
    }

    /// Moves the cursor to just after a line, or to just before it if the scenario waits there. A line past the end
    /// stands for the last one.
    pub(crate) fn seek_line(&mut self, line: usize) {
        let line = line.min(self.scenario.lines.len().saturating_sub(1));
        let Some(there) = self.scenario.lines.get(line) else { return };
        let end = if waits(there) { line } else { line + 1 };

        let near = self.checkpoints.iter().rposition(|checkpoint| checkpoint.line <= line).unwrap_or(0);
        let mut cursor = self.checkpoints[near].clone();
        cursor.play_to_line(&self.scenario, end);

        self.ahead_to(cursor.cluster.position());
        self.at = cursor.cluster.now();
        self.cursor = cursor;
        self.pass_to(end);
    }

    /// Returns the position, time and text of the author's captions, from the checkpoint before `from` up to
    /// the cursor.
    pub(crate) fn captions(&self, from: u32) -> Vec<(u32, Time, String)> {
        let near = self.checkpoints.partition_point(|one| one.cluster.position() <= from);
        let mut replay = self.checkpoints[near.saturating_sub(1)].clone();

        let mut passed = Vec::new();
        for line in replay.line..self.cursor.line {
            let Some(Line::Caption(text)) = self.scenario.lines.get(line) else { continue };
            replay.play_to_line(&self.scenario, line + 1);
            let filled = replay.filled_captions.iter().rfind(|(caption_line, _)| *caption_line == line);
            let text = filled.map_or_else(|| scenario::words_of(text), |(_, filled)| filled.to_string());
            passed.push((replay.cluster.position(), replay.cluster.now(), text));
        }
        passed
    }

    /// Returns the index of the branch that holds this run's original story. A scenario's rival is a story of its own.
    pub(crate) fn story_branch(&self) -> Option<usize> {
        let is_related = |other: &Scenario| other.rival.is_some() == self.scenario.rival.is_some();
        self.branches.iter().position(|branch| branch.forks_at.is_none() && is_related(&branch.scenario))
    }

    /// Returns to the original story, at the point where the user left it.
    pub(crate) fn back_to_story(&mut self) {
        if self.forks_at.is_some()
            && let Some(story) = self.story_branch()
        {
            self.switch(story);
        }
    }
}
