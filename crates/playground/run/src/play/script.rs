//! The script runner, which plays a scenario one event at a time.
//!
//! It advances the clock, processes due events, performs the script's actions and checks its expectations.

use crate::play::action_text::{self, ActionText};
use crate::play::budget::{Cost, Effort};
use crate::play::cluster::Cluster;
use crate::play::conditions::ConditionContext;
use crate::play::counts::Counts;
use crate::play::fan_out::FanOut;
use crate::play::journal::Journal;
use crate::play::needs;
use crate::play::past_messages::{PastMessages, looked_kinds};
use crate::play::recorder::RecordTo;
use crate::play::refused::{self, RefusedOperation};
use check::history::BUDGET;
use check::{Checker, Meter};
use protocol::{ProtocolSpec, Span, Time};
use scenario::{
    Expr, Invitation, Line, Moment, Monitor, Scenario, fill, has_values, holds, parse_caption, report,
};
use sim::Action;
use std::sync::Arc;

/// The maximum number of messages that one `deliver all` delivers.
const MAX_DELIVERIES: usize = 10_000;

/// How long a move towards a goal has to take effect. This is enough for several elections.
const MOVE_TAKES: Span = Span::ms(5_000);

/// A failed expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failure {
    /// The index of the script line, starting at 0.
    pub line: usize,
    /// The position in the run.
    pub position: u32,
    /// The time in the run.
    pub at: Time,
    /// The actual result.
    pub text: String,
}

/// The result of trying to advance a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// One event happened.
    Event,
    /// Nothing else happens before the time limit.
    Limit,
    /// The scenario is waiting for the user at this line.
    Waits(usize),
}

/// Progress within the current line.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineProgress {
    /// When the line ends at the latest; `None` if it hasn't started.
    pub(crate) deadline: Option<Time>,
    /// The cost of evaluating the line's condition after each event.
    cost: Cost,
    /// The deliveries that a `deliver all` has made so far.
    pub(crate) delivered: Vec<Action>,
}

/// A goal, and the user's progress towards it.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    /// The script line that set the goal.
    pub(crate) line: usize,
    /// The condition to reach.
    pub(crate) condition: Expr,
    /// The cost of evaluating the condition.
    pub(crate) cost: Cost,
    /// The maximum number of moves allowed.
    pub(crate) max_moves: u32,
    /// The number of moves made so far.
    pub(crate) moves: u32,
    /// The position at which the condition first held within the move limit.
    pub(crate) reached_at: Option<u32>,
}

impl Attempt {
    pub(crate) fn new(line: usize, condition: &Expr, max_moves: u16) -> Attempt {
        let cost = Cost::of(condition);
        let max_moves = u32::from(max_moves);
        Attempt { line, condition: condition.clone(), cost, max_moves, moves: 0, reached_at: None }
    }

    /// Returns when a move at this time should have had its effect, including any stall that the goal asks for.
    pub(crate) fn deadline_after(&self, moved_at: Time) -> Time {
        moved_at + MOVE_TAKES + self.stall()
    }

    /// Returns the longest stall that the goal asks for.
    pub(crate) fn stall(&self) -> Span {
        let mut stall = Span::ms(0);
        self.condition.each(&mut |part| {
            if let Expr::Stalled(span) = part {
                stall = stall.max(*span);
            }
        });
        stall
    }
}

/// A run in progress: the cluster, its checker, and the position in the script.
///
/// A checkpoint is a clone of the runner. The scenario is passed to each call rather than stored, so
/// checkpoints stay valid when later lines change.
#[derive(Clone)]
pub(crate) struct ScriptRunner {
    pub(crate) cluster: Box<dyn Cluster>,
    pub(crate) checker: Checker,
    /// The remaining search steps for inconclusive checks: one budget for use during the script, and one for
    /// its end. Acting moves the end of the script, so the budget isn't refilled, or the user would have to
    /// wait after every action.
    check_budget: [u64; 2],
    pub(crate) counts: Counts,
    pub(crate) meter: Meter,
    pub(crate) monitor: Monitor,
    /// The conditions that the script has relied on although they never had a value, each with its line.
    pub(crate) unchecked: Vec<(usize, String)>,
    /// The refused operations that the script has required to be `ok`, each with the line that did so.
    pub(crate) refused: Vec<(usize, RefusedOperation)>,
    /// The key events so far, if anybody has asked for them.
    pub(crate) journal: Option<Box<Journal>>,
    /// True if the scenario has `always` or `never` conditions to monitor.
    watches: bool,
    watch_cost: Cost,
    pub(crate) effort: Effort,
    /// The current line, or the next one to start.
    pub(crate) line: usize,
    /// The position at which the last line completed.
    pub(crate) script_end: Option<u32>,
    pub(crate) progress: LineProgress,
    /// True if an event has happened or the clock has advanced since the previous line completed.
    pub(crate) drifted: bool,
    /// The line, position and time of the most recent caption.
    pub(crate) caption: Option<(usize, u32, Time)>,
    /// The text that each caption with `{…}` placeholders showed, by line.
    pub(crate) filled_captions: Vec<(usize, Arc<str>)>,
    pub(crate) failures: Vec<Failure>,
    /// True if the run hit a limit before the end of its script.
    gave_up: bool,
    /// Why the last action was refused; empty if it succeeded.
    pub(crate) refusal: String,
    /// The description of the last action.
    pub(crate) last_action: ActionText,
    /// The summary of the last action.
    pub(crate) last_summary: String,
    /// The most recent question's line, and its correct answers once the run has settled it.
    pub(crate) question: Option<(usize, Option<Vec<usize>>)>,
    /// The line and the answer of each question that has had exactly one correct answer.
    pub(crate) right_answers: Vec<(usize, usize)>,
    /// The `look` lines since the last step of the story.
    pub(crate) looks: Vec<usize>,
    /// True if the story has continued from a stop since the last `look` line.
    pub(crate) has_passed_looks: bool,
    /// The messages that `look message` can name although they are no longer in flight.
    pub(crate) past_messages: PastMessages,
    /// The user's attempt at a goal.
    pub(crate) attempt: Option<Attempt>,
}

/// Whether the story waits for the user at this line.
pub(crate) fn waits(line: &Line) -> bool {
    matches!(line, Line::Stop | Line::Ask { .. } | Line::Goal { .. } | Line::Invite { .. })
        && !line.names_a_protocol()
}

impl ScriptRunner {
    /// Creates a runner at the start of a scenario. The cluster must be configured but not yet booted.
    pub(crate) fn new(cluster: Box<dyn Cluster>, scenario: &Scenario) -> ScriptRunner {
        let spec = cluster.spec();
        ScriptRunner {
            cluster,
            checker: Checker::new(spec, scenario.config.servers)
                .with_disks(scenario.config.engine)
                .with_liars(scenario.config.liars()),
            check_budget: [BUDGET; 2],
            counts: Counts::of(scenario, spec),
            meter: Meter::default(),
            monitor: Monitor::of(scenario),
            unchecked: Vec::new(),
            refused: Vec::new(),
            journal: None,
            watches: needs::monitor(scenario),
            watch_cost: Cost::watched(scenario),
            effort: Effort::default(),
            line: 0,
            script_end: None,
            progress: LineProgress::default(),
            drifted: false,
            caption: None,
            filled_captions: Vec::new(),
            failures: Vec::new(),
            gave_up: false,
            refusal: String::new(),
            last_action: ActionText::default(),
            last_summary: String::new(),
            question: None,
            right_answers: Vec::new(),
            looks: Vec::new(),
            has_passed_looks: false,
            past_messages: PastMessages::of(looked_kinds(scenario)),
            attempt: None,
        }
    }

    /// Creates a runner at the start of another scenario of the same protocol.
    pub(crate) fn with_scenario(&self, scenario: &Scenario) -> ScriptRunner {
        ScriptRunner::new(self.cluster.fresh(scenario.config.clone()), scenario)
    }

    /// Returns the protocol's spec.
    pub(crate) fn spec(&self) -> &'static ProtocolSpec {
        self.cluster.spec()
    }

    /// Whether every line has completed.
    pub(crate) fn script_done(&self, scenario: &Scenario) -> bool {
        self.line >= scenario.lines.len()
    }

    /// Returns the reason why the run can't continue, if there is one.
    pub(crate) fn exhausted(&self) -> Option<&'static str> {
        self.effort.exhausted(&*self.cluster)
    }

    /// Records a failure because the run has ended with lines still to play.
    fn give_up(&mut self, scenario: &Scenario, why: &str) {
        if !self.script_done(scenario) && !self.gave_up {
            self.gave_up = true;
            self.fail(format!("the run ends before its script has finished: {why}"));
        }
    }

    fn note_script_end(&mut self, scenario: &Scenario) {
        if self.script_done(scenario) && self.script_end.is_none() {
            self.resume_checks(scenario);
            self.script_end = Some(self.cluster.position());
        }
    }

    /// Resumes the checks that were too expensive to finish after each event. At the end of the script, they
    /// get the same budget as a history file.
    fn resume_checks(&mut self, scenario: &Scenario) {
        if self.checker.undecided_invariants().is_empty() {
            return;
        }

        let is_over = !scenario.lines.iter().skip(self.line + 1).any(Line::advances_run);

        self.checker.resume_searches(&mut self.check_budget[usize::from(is_over)]);
        self.feed_monitor();
    }

    /// Resumes the unfinished checks if a condition depends on them.
    fn resume_checks_for(&mut self, scenario: &Scenario, condition: &Expr) {
        if condition.rests_on_invariants() {
            self.resume_checks(scenario);
        }
    }

    /// Returns the current moment, in the form that an `at` line uses.
    pub(crate) fn moment(&self) -> Moment {
        Moment { at: self.cluster.now(), n: self.cluster.events_now() }
    }

    /// Processes one event, if there is one by `limit`. Lines that don't need an event are completed on the
    /// way. The runner stops at any line from `waits_from` onwards that waits for the user.
    pub(crate) fn advance(
        &mut self,
        scenario: &Scenario,
        limit: Time,
        waits_from: usize,
        mut record_to: RecordTo<'_>,
    ) -> Progress {
        if let Some(why) = self.exhausted() {
            self.give_up(scenario, why);
            return Progress::Limit;
        }

        // The first event boots the cluster, before any line of the script.
        if self.cluster.position() == 0 {
            self.process_event(record_to);
            self.drifted = false;
            return Progress::Event;
        }

        while let Some(line) = scenario.lines.get(self.line) {
            match self.advance_line(scenario, line, limit, waits_from, record_to.reborrow()) {
                Some(progress) => return progress,
                None => self.finish_line(scenario),
            }
        }
        self.note_script_end(scenario);

        // The script has finished, so the cluster runs freely.
        match self.cluster.next_at() {
            Some(next) if next <= limit => {
                self.process_event(record_to);
                Progress::Event
            }
            _ => Progress::Limit,
        }
    }

    /// Completes the lines that are due by `limit` and don't need an event.
    pub(crate) fn settle(&mut self, scenario: &Scenario, limit: Time, waits_from: usize) {
        self.settle_to(scenario, limit, waits_from, usize::MAX);
    }

    /// Like [`Self::settle`], but only for the lines before `end`.
    pub(crate) fn settle_to(&mut self, scenario: &Scenario, limit: Time, waits_from: usize, end: usize) {
        if self.cluster.position() == 0 {
            return;
        }

        while let Some(line) = scenario.lines.get(self.line).filter(|_| self.line < end) {
            let done = match line {
                Line::Act { .. } => false,
                Line::Invite { what: Invitation::Act(_), .. } => false,
                _ if waits(line) && self.line >= waits_from => false,
                Line::Run(_) | Line::At(_) | Line::Until { .. } => self.advance_wait(scenario, line, limit),
                Line::DeliverAll => self.next_delivery().is_none(),
                _ => {
                    self.execute(scenario, line);
                    true
                }
            };
            if !done {
                return;
            }

            self.finish_line(scenario);
        }

        self.note_script_end(scenario);
    }

    /// Plays until every line before `end` has completed.
    pub(crate) fn play_to_line(&mut self, scenario: &Scenario, end: usize) {
        self.play_to_line_by(scenario, end, Time(u64::MAX));
    }

    /// Like [`Self::play_to_line`], but stops at time `limit`.
    pub(crate) fn play_to_line_by(&mut self, scenario: &Scenario, end: usize, limit: Time) {
        loop {
            self.settle_to(scenario, limit, usize::MAX, end);
            let is_there = self.line >= end && self.cluster.position() > 0;
            if is_there || self.advance(scenario, limit, usize::MAX, RecordTo::Nowhere) != Progress::Event {
                return;
            }
        }
    }

    /// Works on one line. Returns `None` once the line is complete.
    fn advance_line(
        &mut self,
        scenario: &Scenario,
        line: &Line,
        limit: Time,
        waits_from: usize,
        record_to: RecordTo<'_>,
    ) -> Option<Progress> {
        if waits(line) && self.line >= waits_from {
            return Some(Progress::Waits(self.line));
        }

        match line {
            Line::Act { action, tolerant } => Some(self.perform(scenario, action, *tolerant, record_to)),
            Line::Invite { what: Invitation::Act(action), .. } => {
                // Clear the caption, so that the engine narrates what follows and thereby answers the
                // question.
                self.caption = None;
                self.clear_step();
                self.past_messages.pass_stop();
                Some(self.perform(scenario, action, false, record_to))
            }
            Line::DeliverAll => {
                let next = self.next_delivery()?;
                self.effort.add_action(&*self.cluster, &next);
                self.progress.delivered.push(next.clone());

                // `next_delivery` only returns actions that are possible, so this can't fail.
                let (cluster, mut fan_out) = self.cluster_and_fan_out(record_to);
                let _ = cluster.act(&next, &mut fan_out);
                self.after_event(None);
                Some(Progress::Event)
            }
            Line::Run(_) | Line::At(_) | Line::Until { .. } => {
                if self.advance_wait(scenario, line, limit) {
                    return None;
                }

                match self.cluster.next_at() {
                    Some(next) if next <= limit && self.covers(line, next) => {
                        self.process_event(record_to);
                        Some(Progress::Event)
                    }
                    _ => Some(Progress::Limit),
                }
            }
            _ => {
                self.execute(scenario, line);
                None
            }
        }
    }

    /// Performs a line's action. A refusal counts as a failure unless the line is `tolerant`.
    fn perform(
        &mut self,
        scenario: &Scenario,
        action: &Action,
        tolerant: bool,
        record_to: RecordTo<'_>,
    ) -> Progress {
        self.effort.add_action(&*self.cluster, action);
        if matches!(record_to, RecordTo::Trace(_)) {
            (self.last_action, self.last_summary) = action_text::describe(&*self.cluster, action);
        }

        let (cluster, mut fan_out) = self.cluster_and_fan_out(record_to);
        let done = cluster.act(action, &mut fan_out);
        self.refusal = done.err().map_or_default(|refusal| refusal.to_string());
        if !self.refusal.is_empty() && !tolerant {
            self.fail(self.refusal.clone());
        }

        if let Some(attempt) = &mut self.attempt {
            attempt.moves += u32::from(attempt.reached_at.is_none());
        }

        self.after_event(Some(action));
        self.finish_line(scenario);
        Progress::Event
    }

    /// Clears the highlights and the goal attempt when the story moves to its next step.
    fn clear_step(&mut self) {
        self.looks.clear();
        self.attempt = None;
    }

    /// Whether an event at time `next` falls within a `run`, `at` or `until` line.
    fn covers(&self, line: &Line, next: Time) -> bool {
        match line {
            Line::At(moment) => {
                next < moment.at || (next == moment.at && self.events_at(moment.at) < moment.n)
            }
            _ => self.progress.deadline.is_none_or(|deadline| next <= deadline),
        }
    }

    /// Returns when the current line will end if nothing happens first. Returns `None` if it is waiting for
    /// the user or the script has finished.
    pub(crate) fn deadline(&self, scenario: &Scenario) -> Option<Time> {
        let later = Some(self.progress.deadline.unwrap_or(self.cluster.now()));
        match scenario.lines.get(self.line)? {
            Line::At(moment) => Some(moment.at),
            Line::Run(_) => later,
            Line::Until { condition, .. } => {
                match holds(condition, &ConditionContext::of_wait(self), &self.monitor) {
                    Ok(false) | Err(scenario::EvalError::Absent(_)) => later,
                    _ => Some(self.cluster.now()),
                }
            }
            Line::Stop => None,
            line @ Line::Ask { .. } if waits(line) => None,
            _ => Some(self.cluster.now()),
        }
    }

    /// Returns how many events have happened at `at` if that is the current time, and otherwise 0.
    fn events_at(&self, at: Time) -> u32 {
        if self.cluster.now() == at { self.cluster.events_now() } else { 0 }
    }

    /// Advances the clock as far as the line and `limit` allow. Returns whether the line is complete.
    fn advance_wait(&mut self, scenario: &Scenario, line: &Line, limit: Time) -> bool {
        let deadline = match line {
            Line::Run(span) => *self.progress.deadline.get_or_insert(self.cluster.now() + *span),
            Line::Until { within, condition } => {
                if self.progress.deadline.is_none() {
                    self.progress.cost = Cost::of(condition);
                }
                let deadline = *self.progress.deadline.get_or_insert(self.cluster.now() + *within);

                match holds(condition, &ConditionContext::of_wait(self), &self.monitor) {
                    Ok(true) => {
                        self.note_unchecked(self.line, condition);
                        self.note_refused(self.line, condition);
                        return true;
                    }
                    Ok(false) | Err(scenario::EvalError::Absent(_)) => {}
                    Err(error) => {
                        self.fail(error.to_string());
                        return true;
                    }
                }
                deadline
            }
            Line::At(moment) => moment.at,
            _ => return true,
        };

        let next = self.cluster.next_at();
        if next.is_some_and(|next| self.covers(line, next)) || deadline > limit {
            return false;
        }

        self.cluster.advance(deadline);
        if let Line::Until { condition, .. } = line {
            self.resume_checks_for(scenario, condition);
        }

        // The time is up, so the line fails if what it was waiting for hasn't happened.
        match line {
            // Some conditions become true just because time passes.
            Line::Until { condition, .. }
                if holds(condition, &ConditionContext::of_wait(self), &self.monitor) == Ok(true) => {}
            Line::Until { condition, within } => {
                let text = report(condition, &ConditionContext::of(self), &self.monitor, self.spec());
                self.fail(format!("{text} within {within}"));
            }
            Line::At(moment) if self.cluster.now() > moment.at => {
                self.fail(format!(
                    "{} is in the past: the time is already {}",
                    moment.at,
                    self.cluster.now()
                ));
            }
            Line::At(moment) if self.events_at(moment.at) < moment.n => {
                self.fail(format!("only {} events happen at {}", self.events_at(moment.at), moment.at));
            }
            _ => {}
        }
        true
    }

    /// Executes a line that needs neither time nor an event.
    fn execute(&mut self, scenario: &Scenario, line: &Line) {
        if line.names_a_protocol() {
            // The line is about a comparison of protocols, which a single run can't evaluate.
            return;
        }

        if waits(line) {
            self.has_passed_looks = true;
            self.past_messages.pass_stop();
        }
        if matches!(line, Line::Caption(_) | Line::Ask { .. } | Line::Goal { .. }) {
            self.decide(scenario);
        }
        if matches!(line, Line::Caption(_) | Line::Ask { .. } | Line::Goal { .. } | Line::Invite { .. }) {
            self.clear_step();
        }

        match line {
            Line::Ask { .. } => self.question = Some((self.line, None)),
            Line::Look(_) => {
                // A question keeps the previous step's spotlight, unless it has one of its own.
                if std::mem::take(&mut self.has_passed_looks) {
                    self.looks.clear();
                }
                self.looks.push(self.line);
            }
            Line::Goal { condition, moves, .. } => {
                self.attempt = Some(Attempt::new(self.line, condition, *moves));
                self.check_attempt();
            }
            Line::Caption(text) => {
                self.caption = Some((self.line, self.cluster.position(), self.cluster.now()));
                self.fill_caption(scenario, text);
            }
            Line::Expect(condition) => {
                self.resume_checks_for(scenario, condition);
                self.note_unchecked(self.line, condition);
                self.note_refused(self.line, condition);
                if holds(condition, &ConditionContext::of(self), &self.monitor) != Ok(true) {
                    self.fail(report(condition, &ConditionContext::of(self), &self.monitor, self.spec()));
                }
            }
            Line::ExpectViolation(name) => {
                self.resume_checks(scenario);
                if self.checker.undecided_invariants().contains(&name.as_str()) {
                    self.fail(format!("the check of {name} was inconclusive"));
                } else if self.checker.holds(name) {
                    self.fail(format!("{name} is not violated"));
                }
            }
            _ => {}
        }
    }

    /// Fills in a caption's `{…}` placeholders.
    fn fill_caption(&mut self, scenario: &Scenario, caption: &str) {
        if !has_values(caption) {
            return;
        }

        // The caption was validated when the scenario was parsed.
        let pieces = parse_caption(caption, self.spec(), &scenario.config, &[]).unwrap_or_default();
        let (text, lacking) = fill(&pieces, &ConditionContext::of(self), &self.monitor, self.spec());
        self.filled_captions.push((self.line, text.into()));
        lacking.into_iter().for_each(|lack| self.fail(lack));
    }

    /// Settles the open question. An answer is correct if its condition holds now.
    fn decide(&mut self, scenario: &Scenario) {
        let Some((line, None)) = self.question else { return };
        let Some(Line::Ask { answers, .. }) = scenario.lines.get(line) else { return };

        answers.iter().for_each(|answer| self.resume_checks_for(scenario, &answer.condition));
        answers.iter().for_each(|answer| self.note_unchecked(line, &answer.condition));
        let right = |condition| holds(condition, &ConditionContext::of(self), &self.monitor) == Ok(true);
        let correct = answers.iter().enumerate().filter(|(_, answer)| right(&answer.condition));
        let correct: Vec<usize> = correct.map(|(index, _)| index).collect();

        if let [answer] = correct[..] {
            self.right_answers.push((line, answer));
            self.note_refused(line, &answers[answer].condition);
        } else {
            self.fail_at(
                line,
                format!("this question has {} correct answers, but must have exactly one", correct.len()),
            );
        }

        self.question = Some((line, Some(correct)));
    }

    fn finish_line(&mut self, scenario: &Scenario) {
        self.line += 1;
        if self.script_done(scenario) {
            self.decide(scenario);
        }
        self.progress = LineProgress::default();
        self.drifted = false;
    }

    /// Returns the next action of a `deliver all`, or `None` if the line is complete.
    fn next_delivery(&self) -> Option<Action> {
        if self.progress.delivered.len() >= MAX_DELIVERIES {
            return None;
        }
        self.cluster.next_delivery()
    }

    fn process_event(&mut self, record_to: RecordTo<'_>) {
        let (cluster, mut fan_out) = self.cluster_and_fan_out(record_to);
        cluster.step(&mut fan_out);
        self.after_event(None);
    }

    /// Updates everything that follows the run. `action` is the script's action, if the event was one.
    fn after_event(&mut self, action: Option<&Action>) {
        if let Some(journal) = &mut self.journal {
            journal.record(&*self.cluster, &self.checker, &self.meter, action);
        }
        self.drifted = true;
        self.effort.add_event(&*self.cluster, self.watch_cost.and(self.progress.cost));
        self.feed_monitor();
        self.check_attempt();
    }

    /// Evaluates the scenario's `always` and `never` conditions in the current state.
    fn feed_monitor(&mut self) {
        if self.watches {
            // The context borrows the whole runner, so the monitor has to be moved out while it's updated.
            let mut monitor = std::mem::take(&mut self.monitor);
            monitor.feed(self.moment(), &ConditionContext::of(self));
            self.monitor = monitor;
        }
    }

    /// Checks whether the user has reached the goal.
    fn check_attempt(&mut self) {
        let Some(mut attempt) = self.attempt.take() else { return };
        if attempt.reached_at.is_none() && attempt.moves <= attempt.max_moves {
            self.effort.add_event(&*self.cluster, attempt.cost);
            let is_reached =
                holds(&attempt.condition, &ConditionContext::of(self), &self.monitor) == Ok(true);
            attempt.reached_at = is_reached.then(|| self.cluster.position());
        }
        self.attempt = Some(attempt);
    }

    /// Borrows the cluster together with everything that follows the run, for one event.
    fn cluster_and_fan_out<'a>(&'a mut self, record_to: RecordTo<'a>) -> (&'a mut dyn Cluster, FanOut<'a>) {
        let ScriptRunner { cluster, checker, counts, meter, past_messages, journal, .. } = self;
        past_messages.begin_event();
        let seen = journal.as_mut().map(|journal| &mut journal.seen);
        (&mut **cluster, FanOut { checker, counts, meter, past_messages, seen, record_to })
    }

    fn note_unchecked(&mut self, line: usize, condition: &Expr) {
        if self.watches {
            let messages = self.monitor.unchecked(condition, self.spec());
            self.unchecked.extend(messages.into_iter().map(|message| (line, message)));
        }
    }

    fn note_refused(&mut self, line: usize, condition: &Expr) {
        let operations = refused::required_by(condition, self.cluster.clients());
        self.refused.extend(operations.into_iter().map(|operation| (line, operation)));
    }

    fn fail(&mut self, text: String) {
        self.fail_at(self.line, text);
    }

    fn fail_at(&mut self, line: usize, text: String) {
        let position = self.cluster.position();
        let at = self.cluster.now();
        self.failures.push(Failure { line, position, at, text });
    }
}
