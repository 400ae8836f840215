//! A user's session with a run: how far it has been computed, the user's position, and its branches.
//!
//! A session has two [`ScriptRunner`]s. The *head* is the furthest ahead and writes the trace, while the
//! *cursor* is at the user's position. Checkpoints are clones of the head. Seeking replays from the nearest
//! checkpoint, so going back costs the same as going forward. Acting at the cursor truncates the trace there,
//! and any later lines of the scenario are kept as a branch.

use crate::play::account::Accounts;
use crate::play::action_text::PastAction;
use crate::play::blame::Blame;
use crate::play::bookmark::Bookmark;
use crate::play::budget;
use crate::play::cluster::Cluster;
use crate::play::ending::{TwoRunStory, without_ending};
use crate::play::faults::FaultLog;
use crate::play::partition::groups;
use crate::play::recorder::RecordTo;
use crate::play::repeats::Stops;
use crate::play::script::{Progress, ScriptRunner, waits};
use crate::play::trace_line::TraceLineWriter;
use protocol::{ProtocolSpec, Time};
use scenario::{Line, Moment, Scenario, ScriptSize, limits, print_action};
use sim::{Action, Refusal, Trace, What};
use std::cell::OnceCell;

/// The maximum number of checkpoints. Beyond this, every other one is dropped and their spacing doubles.
const MAX_CHECKPOINTS: usize = 64;
/// The approximate memory limit for checkpoints, which are large when many messages are in flight.
const MAX_CHECKPOINT_BYTES: u64 = 64 << 20;
/// The maximum number of branches besides the current one.
const MAX_BRANCHES: usize = 50;
/// The initial number of events between checkpoints.
const FIRST_SPACING: u32 = 1_024;
/// How many events past the cursor to compute in search of the next moment.
const MOMENT_HORIZON: u32 = 50_000;
/// How many events that search computes at a time.
const MOMENT_BATCH: u32 = 64;

/// The notable moments that a move through a run stops at.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Moments {
    All,
    TurningPoints,
}

impl Moments {
    fn include(self, trace: &Trace, moment: u32) -> bool {
        self == Moments::All || trace.records[moment as usize].grade == protocol::Grade::Turning
    }
}

/// A continuation that the user left by acting in the past.
#[derive(Clone, Debug)]
pub(crate) struct Branch {
    pub(crate) scenario: Scenario,
    /// Where the user was when they left the branch.
    pub(crate) bookmark: Bookmark,
    /// The branch's [`RunSession::forks_at`].
    pub(crate) forks_at: Option<usize>,
    /// The branch's [`RunSession::two_runs`].
    pub(crate) two_runs: Option<TwoRunStory>,
    /// The branch as text, once it has been saved. A page saves every branch after every move.
    pub(super) saved: OnceCell<String>,
}

/// A run with its past, its computed future and its branches.
pub(crate) struct RunSession {
    pub(crate) scenario: Scenario,
    /// The size of the script, or zero until the user has first changed it.
    pub(super) measured: ScriptSize,
    pub(crate) head: ScriptRunner,
    pub(crate) trace: Trace,
    pub(crate) past_actions: Vec<PastAction>,
    pub(crate) faults: FaultLog,
    pub(crate) accounts: Accounts,
    pub(crate) checkpoints: Vec<ScriptRunner>,
    pub(super) spacing: u32,
    pub(crate) cursor: ScriptRunner,
    /// The runner that the sequence diagram last replayed with, so that its next event needs no checkpoint.
    pub(crate) diagram_replay: Option<Box<ScriptRunner>>,
    pub(super) stops: Stops,
    pub(crate) blame: Blame,
    /// The playback time, which is never before the cursor's last event.
    pub(crate) at: Time,
    /// The user has continued past every waiting line (such as `stop`) before this one.
    pub(crate) waits_from: usize,
    /// The line at which this branch left the original story; `None` for the story itself.
    pub(crate) forks_at: Option<usize>,
    /// The whole story, while `scenario` is one half of a story with a restored ending.
    pub(crate) two_runs: Option<TwoRunStory>,
    pub(crate) branches: Vec<Branch>,
    /// The scenario from before the user switched any rules or options, until they next act. A replay bends its waits
    /// to fit, so every switch starts from this one.
    pub(super) unswitched: Option<Scenario>,
    /// True if frames describe the consequences of the user's actions.
    pub(crate) narrates: bool,
}

impl RunSession {
    /// Starts a session, with the cursor just after the cluster has booted.
    pub(crate) fn new(cluster: Box<dyn Cluster>, mut scenario: Scenario) -> RunSession {
        let forks_at = scenario.left.take();
        let spec = cluster.spec();
        let start = ScriptRunner::new(cluster, &scenario);

        let mut session = RunSession {
            trace: Trace::new(spec, scenario.config.servers),
            measured: ScriptSize::default(),
            head: start.clone(),
            cursor: start.clone(),
            diagram_replay: None,
            stops: Stops::default(),
            blame: Blame::default(),
            checkpoints: vec![start],
            spacing: FIRST_SPACING,
            past_actions: Vec::new(),
            faults: FaultLog::default(),
            accounts: Accounts::default(),
            at: Time(0),
            waits_from: 0,
            forks_at,
            two_runs: None,
            branches: Vec::new(),
            unswitched: None,
            narrates: false,
            scenario,
        };

        session.seek(1);
        session
    }

    /// Starts a session for another scenario of the same protocol.
    pub(crate) fn for_scenario(&self, scenario: Scenario) -> RunSession {
        let mut session = RunSession::new(self.cluster().fresh(scenario.config.clone()), scenario);
        session.narrates = self.narrates;
        if session.narrates {
            session.start_journal();
        }
        session
    }

    /// Returns the protocol's spec.
    pub(crate) fn spec(&self) -> &'static ProtocolSpec {
        self.cursor.spec()
    }

    /// Returns the cluster at the cursor.
    pub(crate) fn cluster(&self) -> &dyn Cluster {
        &*self.cursor.cluster
    }

    /// Returns the cursor's position.
    pub(crate) fn position(&self) -> u32 {
        self.cursor.cluster.position()
    }

    /// Advances the head by one event. Returns false if there is none by `limit`.
    fn advance_head(&mut self, limit: Time) -> bool {
        let progress = self.head.advance(&self.scenario, limit, usize::MAX, RecordTo::Trace(&mut self.trace));
        if progress != Progress::Event {
            return false;
        }

        let position = self.head.cluster.position();
        let last_event = self.trace.records.last().map(|record| record.what);
        if let Some(What::Action(_) | What::Refused(_)) = last_event {
            self.note_action(position - 1);
        }
        if let Some(What::Boot | What::Action(_) | What::Ended(_)) = last_event {
            self.note_faults();
        }
        self.note_ended_request();

        if position.is_multiple_of(self.spacing) {
            self.checkpoints.push(self.head.clone());
            self.thin_checkpoints();
        }

        true
    }

    /// Returns the action that an event performed or refused, if any.
    pub(crate) fn action_in(&self, event: u32) -> Option<&PastAction> {
        let index = self.past_actions.binary_search_by_key(&event, |past| past.position).ok()?;
        Some(&self.past_actions[index])
    }

    /// Returns the messages that were sent before an event, oldest first.
    pub(crate) fn sent_before(&self, event: u32) -> &[sim::MessageRow] {
        let messages = &self.trace.messages;
        &messages[..messages.partition_point(|row| row.sent_in < event)]
    }

    /// Adds the action that the head has just performed or refused to `past_actions`.
    fn note_action(&mut self, position: u32) {
        let line = self.head.line.checked_sub(1).map(|line| &self.scenario.lines[line]);
        let Some(action) = line.and_then(Line::action) else { return };
        // During a `deliver all`, the previous line isn't the action that has just happened.
        if !self.head.progress.delivered.is_empty() {
            return;
        }

        // A schedule copied from another run may name a message that doesn't exist in this one. No server is
        // involved in that refusal, so it isn't worth a moment.
        if let Some(Line::Act { action, tolerant: true }) = line
            && action.is_for_a_message()
            && !self.head.refusal.is_empty()
        {
            self.trace.mark_last_routine();
        }

        self.past_actions.push(PastAction {
            position,
            at: self.head.cluster.now(),
            line: self.head.line - 1,
            action: action.clone(),
            text: print_action(action, self.spec()),
            refused: self.head.refusal.clone(),
            description: std::mem::take(&mut self.head.last_action),
            summary: std::mem::take(&mut self.head.last_summary),
            groups: groups(&*self.head.cluster, &self.head.cluster.cuts()),
        });
    }

    /// Drops every other checkpoint if there are too many, or if they take too much memory.
    fn thin_checkpoints(&mut self) {
        if self.checkpoints.len() > MAX_CHECKPOINTS || self.checkpoint_bytes() > MAX_CHECKPOINT_BYTES {
            self.spacing *= 2;
            let spacing = self.spacing;
            self.checkpoints.retain(|checkpoint| checkpoint.cluster.position().is_multiple_of(spacing));
        }
    }

    /// Whether the network was partitioned before the action that leads to `position`. Cut links alone needn't
    /// form a partition.
    pub(crate) fn was_partitioned_before(&self, position: u32) -> bool {
        let earlier = self.past_actions.partition_point(|past| past.position + 1 < position);
        self.past_actions[..earlier].last().is_some_and(|past| !past.groups.is_empty())
    }

    /// Returns the reason why the run ends at the cursor, if it does.
    pub(crate) fn ends_here(&self) -> Option<&'static str> {
        let is_over = self.at >= limits::MOMENT;
        self.cursor.exhausted().or(is_over.then_some("a run is limited to 24 hours"))
    }

    /// Advances the playback time to `at`, unless the run has ended. No events may be due before then.
    pub(crate) fn wait_until(&mut self, at: Time) {
        if self.cursor.exhausted().is_none() {
            self.at = self.at.max(at);
        }
    }

    /// Computes the run up to time `until`, and returns the time reached.
    pub(crate) fn ahead(&mut self, until: Time) -> Time {
        let until = until.min(limits::MOMENT);
        while self.head.cluster.now() <= until && self.advance_head(until) {}
        budget::computed_until(self.head.cluster.now(), until, self.head.exhausted().is_some())
    }

    /// Computes the run up to `position`, and returns the head's position. This is lower if the run ends
    /// sooner.
    pub(crate) fn ahead_to(&mut self, position: u32) -> u32 {
        while self.head.cluster.position() < position && self.advance_head(Time(u64::MAX)) {}
        self.head.cluster.position()
    }

    /// Computes the run to the end of its script, and returns that position.
    pub(crate) fn ahead_to_script_end(&mut self) -> u32 {
        loop {
            self.head.settle(&self.scenario, Time(u64::MAX), usize::MAX);
            if let Some(end) = self.head.script_end {
                return end;
            }

            if !self.advance_head(Time(u64::MAX)) {
                return self.head.cluster.position();
            }
        }
    }

    /// Moves the cursor to `position`, or to the end of the run if that comes first.
    pub(crate) fn seek(&mut self, position: u32) {
        // Position 1 is just after the cluster has booted, so there is nothing to show before it.
        let position = self.ahead_to(position.max(1)).min(position.max(1));
        self.rewind(position);
        while self.position() < position && self.advance_cursor(Time(u64::MAX), usize::MAX) == Progress::Event
        {
        }

        self.at = self.cursor.cluster.now();
        // After a seek, the story waits again at lines that the user had already continued past.
        self.waits_from = 0;
        self.cursor.settle(&self.scenario, self.at, self.waits_from);

        if self.head.script_end == Some(position) {
            // Time may still have to pass before the script ends, but the history is complete, so show its verdict.
            self.cursor.checker.resume_searches(&mut { check::history::BUDGET });
        }
    }

    /// Moves the cursor to time `at`, after all events that are due by then.
    pub(crate) fn seek_time(&mut self, at: Time) {
        let at = at.min(limits::MOMENT);
        self.ahead(at);
        self.seek(self.trace.events_by(at).max(1));
        self.cursor.settle(&self.scenario, at, self.waits_from);
        self.wait_until(at);
    }

    /// Moves the cursor to the last checkpoint at or before `position`, unless it is already closer.
    fn rewind(&mut self, position: u32) {
        let near = self.checkpoints.partition_point(|checkpoint| checkpoint.cluster.position() <= position);
        let Some(checkpoint) = near.checked_sub(1).map(|near| &self.checkpoints[near]) else { return };

        // Rewind even at the exact position, because the cursor may have passed waiting lines that a seek
        // should stop at.
        if self.position() >= position || self.position() < checkpoint.cluster.position() {
            self.cursor = checkpoint.clone();
        }
    }

    /// Advances the cursor by one event. The head keeps up with it, because only the head writes the trace.
    pub(crate) fn advance_cursor(&mut self, limit: Time, waits_from: usize) -> Progress {
        let progress = self.cursor.advance(&self.scenario, limit, waits_from, RecordTo::Nowhere);
        self.ahead_to(self.position());
        progress
    }

    /// Advances the cursor to time `until`, stopping early if the scenario waits for the user.
    pub(crate) fn run(&mut self, until: Time) -> Time {
        let until = until.min(limits::MOMENT);
        if until < self.at {
            return self.at;
        }

        // Let the head follow the cursor rather than run ahead, since nothing past a waiting line is needed
        // yet.
        loop {
            let progress = self.advance_cursor(until, self.waits_from);
            self.at = self.cursor.cluster.now().max(self.at);
            match progress {
                Progress::Event => {}
                Progress::Limit => {
                    self.wait_until(until);
                    break;
                }
                Progress::Waits(_) => break,
            }
        }

        self.ahead(self.at);
        self.at
    }

    /// Advances by one event. Returns false at the end of the run.
    pub(crate) fn step(&mut self) -> bool {
        let next = self.position() + 1;
        if self.ahead_to(next) < next {
            return false;
        }

        self.seek(next);
        true
    }

    /// Returns the position of the last of these moments before the cursor.
    pub(crate) fn moment_before(&self, wanted: Moments) -> Option<u32> {
        // The trace stores a moment as its event's index. The cursor position after that event is one higher.
        let here = self.position();
        let earlier = self.trace.moments.partition_point(|moment| moment + 1 < here);
        let mut moments = self.trace.moments[..earlier].iter().rev();
        moments.find(|moment| wanted.include(&self.trace, **moment)).map(|moment| moment + 1)
    }

    /// Returns the position of the first of these moments after the cursor, computing more of the run if necessary.
    pub(crate) fn moment_after(&mut self, wanted: Moments) -> Option<u32> {
        let here = self.position();
        let mut from = self.trace.moments.partition_point(|moment| *moment < here);
        loop {
            while let Some(moment) = self.trace.moments.get(from) {
                if wanted.include(&self.trace, *moment) {
                    return Some(moment + 1);
                }
                from += 1;
            }

            let known = self.head.cluster.position();
            if known > here + MOMENT_HORIZON || self.ahead_to(known + MOMENT_BATCH) == known {
                return None;
            }
        }
    }

    /// Returns the current line if the scenario is waiting for the user there.
    pub(crate) fn waits_at(&self) -> Option<usize> {
        let line = self.cursor.line;
        let waits = self.scenario.lines.get(line).is_some_and(waits);
        (waits && line >= self.waits_from).then_some(line)
    }

    /// Returns the number of lines before the cursor, including a goal that the user is about to attempt.
    fn lines_done(&self) -> usize {
        let line = self.cursor.line;
        let goal = self.waits_at().is_some() && matches!(self.scenario.lines[line], Line::Goal { .. });
        line + usize::from(goal)
    }

    /// Checks that a scenario could be saved and parsed again if its script were one of size `before`, followed
    /// by `lines`. Returns that script's size.
    ///
    /// # Errors
    /// Fails if the scenario would exceed a limit, and says which one.
    pub(crate) fn check_size(&self, before: ScriptSize, lines: &[Line]) -> Result<ScriptSize, Refusal> {
        let refuse = |why: &str| Err(Refusal(why.to_owned()));
        if self.at > limits::MOMENT {
            return refuse("a run is limited to 24 hours");
        }

        let size = before.with(lines, self.whole(), self.spec());
        if size.lines > limits::LINES || size.actions > limits::ACTIONS {
            return refuse("this run has reached the maximum number of actions in a scenario");
        }

        if size.printed(self.whole(), self.left(), self.spec()) > limits::TEXT {
            return refuse("this run has reached the maximum size of a scenario");
        }
        Ok(size)
    }

    /// Returns the lines that lead to the cursor, except for the first `skipped`. An unfinished `deliver all` is
    /// replaced by its deliveries so far, and an unfinished wait by the current time.
    pub(crate) fn lines_to_here(&self, skipped: usize) -> Vec<Line> {
        let done = &self.scenario.lines[skipped..self.lines_done()];
        let mut lines: Vec<Line> = done.iter().map(without_ending).collect();
        let delivered = &self.cursor.progress.delivered;
        lines.extend(delivered.iter().map(|action| Line::Act { action: action.clone(), tolerant: false }));

        if (self.cursor.drifted && delivered.is_empty()) || self.at > self.cursor.cluster.now() {
            lines.push(Line::At(self.moment()));
        }
        lines
    }

    /// Performs an action at the cursor. The previous continuation becomes a branch.
    pub(crate) fn act(&mut self, action: Action) -> Result<(), Refusal> {
        if let Some(why) = self.cursor.exhausted() {
            return Err(Refusal(why.to_owned()));
        }
        self.cursor.cluster.check(&action)?;

        // The action becomes a scenario line and is played like any other, so a link replays it exactly.
        let target = self.position() + 1;
        self.end_script_here(Some(Line::Act { action, tolerant: false }))?;
        self.seek(target);
        Ok(())
    }

    /// Saves the current run as a branch if it has actions or story steps after the cursor.
    fn keep_branch(&mut self) {
        let line = self.cursor.line;
        let matters = |line: &Line| matches!(line, Line::Act { .. } | Line::Caption(_)) || waits(line);
        let has_more = self.two_runs.is_some() || self.scenario.lines[line..].iter().any(matters);
        if has_more {
            self.keep(self.to_branch());
            self.two_runs = None;
        }

        if has_more || self.forks_at.is_some() {
            // The deliveries of an unfinished `deliver all` become lines, but they aren't the user's actions.
            self.forks_at = Some(self.users_first_line().min(line + self.cursor.progress.delivered.len()));
        }
    }

    /// Saves a branch, replacing any duplicate. If there are too many, the oldest is dropped, but never the
    /// original story.
    pub(crate) fn keep(&mut self, branch: Branch) {
        let here = &self.scenario;
        let is_duplicate = |kept: &Branch| kept.scenario == branch.scenario || kept.scenario == *here;
        self.branches.retain(|kept| kept.forks_at.is_none() || !is_duplicate(kept));

        if self.branches.len() >= MAX_BRANCHES
            && let Some(oldest) = self.branches.iter().position(|kept| kept.forks_at.is_some())
        {
            self.branches.remove(oldest);
        }
        self.branches.push(branch);
    }

    /// Returns the current run as a branch.
    pub(crate) fn to_branch(&self) -> Branch {
        let scenario = self.scenario.clone();
        Branch {
            scenario,
            bookmark: self.bookmark(),
            forks_at: self.forks_at,
            two_runs: self.two_runs.clone(),
            saved: OnceCell::new(),
        }
    }

    /// Ends the script at the cursor, or after one more line. The previous continuation becomes a branch.
    ///
    /// # Errors
    /// Fails, and changes nothing, if the scenario would exceed a limit.
    pub(super) fn end_script_here(&mut self, last: Option<Line>) -> Result<(), Refusal> {
        // Unless the user has gone back, the lines up to their previous action needn't be looked at again.
        let kept =
            if self.measured.lines <= self.lines_done() { self.measured } else { ScriptSize::default() };
        let mut lines = self.lines_to_here(kept.lines);
        lines.extend(last);
        self.measured = self.check_size(kept, &lines)?;

        self.keep_branch();
        self.scenario.lines.truncate(kept.lines);
        self.scenario.lines.append(&mut lines);
        self.discard_future();
        Ok(())
    }

    /// Forgets what was computed beyond the cursor, after the script has changed there.
    fn discard_future(&mut self) {
        self.unswitched = None;
        self.diagram_replay = None;
        self.stops.truncate(self.position());

        let position = self.position();
        let progress = std::mem::take(&mut self.cursor.progress);
        let is_valid = |checkpoint: &ScriptRunner| {
            checkpoint.cluster.position() <= position && checkpoint.progress.delivered.is_empty()
        };
        self.checkpoints.retain(is_valid);

        // The old script's end doesn't apply to the new one.
        self.checkpoints.iter_mut().for_each(|checkpoint| checkpoint.script_end = None);
        self.cursor.script_end = None;

        // An unfinished `deliver all` has been replaced by one line per delivery.
        self.cursor.line += progress.delivered.len();

        self.past_actions.truncate(self.past_actions.partition_point(|done| done.position < position));
        self.faults.truncate(position);
        self.accounts.truncate(position);
        self.cursor.cluster.truncate_trace(&mut self.trace);
        self.head = self.cursor.clone();
    }

    /// Switches to another branch. The current run takes its place in the list.
    pub(crate) fn switch(&mut self, branch: usize) {
        let current = self.to_branch();
        let Some(other) = self.branches.get_mut(branch) else { return };
        let taken = std::mem::replace(other, current);
        let branches = std::mem::take(&mut self.branches);
        let Branch { forks_at, two_runs, .. } = taken;
        *self = RunSession { branches, forks_at, two_runs, ..self.for_scenario(taken.scenario) };
        if self.two_runs.is_some() {
            self.ahead_to_script_end();
        }

        self.seek_bookmark(taken.bookmark);
    }

    /// Returns a runner at a computed position, replayed from the nearest checkpoint.
    pub(crate) fn replay_to(&self, position: u32) -> ScriptRunner {
        let near = self.checkpoints.partition_point(|checkpoint| checkpoint.cluster.position() <= position);
        let mut replay = self.checkpoints[near.saturating_sub(1)].clone();
        while replay.cluster.position() < position {
            replay.advance(&self.scenario, Time(u64::MAX), usize::MAX, RecordTo::Nowhere);
        }
        replay
    }

    /// Returns an event's trace line, or an empty string if there is no such event.
    pub(crate) fn line_of(&mut self, position: u32) -> String {
        self.ahead_to(position.saturating_add(1));
        self.lines_from(position, 1).pop().unwrap_or_default()
    }

    /// Returns the trace lines of up to `max_count` computed events, starting at `from`.
    pub(crate) fn lines_from(&self, from: u32, max_count: u32) -> Vec<String> {
        let to = self.head.cluster.position().min(from.saturating_add(max_count));
        if from >= to {
            return Vec::new();
        }

        // The trace doesn't store the text of its lines, so replay the events from the nearest checkpoint.
        let mut replay = self.replay_to(from);
        let mut writer = TraceLineWriter::default();
        let mut lines = Vec::new();
        for position in from..to {
            writer.action = self.action_in(position).map_or_default(PastAction::trace_text);
            writer.record_statuses(&*replay.cluster);
            replay.advance(&self.scenario, Time(u64::MAX), usize::MAX, RecordTo::Custom(&mut writer));
            lines.push(std::mem::take(&mut writer.line));
        }
        lines
    }

    /// Returns the memory used by the checkpoints, not counting shared data.
    fn checkpoint_bytes(&self) -> u64 {
        self.checkpoints.iter().map(|checkpoint| checkpoint.cluster.bytes()).sum()
    }

    /// Returns the scenario to save, including the point where the user left the story.
    pub(crate) fn saved(&self) -> Scenario {
        Scenario { left: self.left(), ..self.whole().clone() }
    }

    /// Returns the [`Scenario::left`] of the scenario to save.
    fn left(&self) -> Option<usize> {
        self.forks_at.map(|fork| fork.min(self.scenario.lines.len()))
    }

    /// Returns the cursor's moment in the form that links store.
    pub(crate) fn moment(&self) -> Moment {
        let here = self.cursor.moment();
        if here.at == self.at { here } else { Moment { at: self.at, n: 0 } }
    }
}
