//! Wraps one protocol's run, so that a comparison can advance it, tally it and query it without recording a trace.

use crate::display::looks::Spotlight;
use crate::display::messages::MessageContext;
use crate::open::Protocols;
use crate::play::cluster::Cluster;
use crate::play::conditions::ConditionContext;
use crate::play::past_messages::PastMessages;
use crate::play::recorder::RecordTo;
use crate::play::script::{Progress, ScriptRunner};
use crate::play::tally::Tally;
use crate::views::Error;
use check::Violation;
use protocol::Time;
use scenario::{
    EvalError, Expr, LookAt, Moment, Scenario, fill, has_values, holds, parse_caption, report, words_of,
};
use sim::Kind;

/// A run that advances line by line or up to a given time. Each call takes the scenario, because it may have grown.
pub(super) struct Play {
    runner: ScriptRunner,
    pub(super) tally: Tally,
}

impl Play {
    /// Starts a run.
    ///
    /// # Errors
    /// Fails if the protocol is unknown.
    pub(super) fn new(protocols: &Protocols, scenario: &Scenario) -> Result<Play, Error> {
        let runner = ScriptRunner::new(protocols.boot(scenario)?, scenario);
        Ok(Play { runner, tally: Tally::new(scenario.config.servers) })
    }

    /// Plays every line before this one.
    pub(super) fn play_to_line(&mut self, scenario: &Scenario, end: usize) {
        loop {
            self.runner.settle_to(scenario, Time(u64::MAX), usize::MAX, end);
            let is_there = self.runner.line >= end && self.cluster().position() > 0;
            if is_there || !self.play_event(scenario, Time(u64::MAX)) {
                return;
            }
        }
    }

    /// Plays up to the given time.
    pub(super) fn play_to_time(&mut self, scenario: &Scenario, until: Time) {
        while self.play_event(scenario, until) {}
    }

    /// Plays the next event. Returns false if there is none by `limit`.
    fn play_event(&mut self, scenario: &Scenario, limit: Time) -> bool {
        self.runner.advance(scenario, limit, usize::MAX, RecordTo::Custom(&mut self.tally)) == Progress::Event
    }

    pub(super) fn cluster(&self) -> &dyn Cluster {
        &*self.runner.cluster
    }

    /// Returns the work that the run has taken, in events.
    pub(super) fn cost(&self) -> u64 {
        self.runner.effort.in_events(self.cluster())
    }

    pub(super) fn violations(&self) -> &[Violation] {
        self.runner.checker.violations()
    }

    /// Returns true if some server still has the latest committed entry, or nothing has been committed.
    pub(super) fn keeps_commits(&self) -> bool {
        let cluster = self.cluster();
        self.runner.checker.chosen().last().is_none_or(|last| {
            cluster.servers().any(|server| cluster.has_entry(server.id(), last.index, last.content))
        })
    }

    /// Returns true if the latest action was refused.
    pub(super) fn was_refused(&self) -> bool {
        !self.runner.refusal.is_empty()
    }

    /// Returns the simulated time.
    pub(super) fn now(&self) -> Time {
        self.runner.cluster.now()
    }

    /// Returns the current moment, which also counts the events at this time.
    pub(super) fn moment(&self) -> Moment {
        self.runner.moment()
    }

    /// Returns true if the line that has just been played, which has this index, failed.
    pub(super) fn has_failed(&self, line: usize) -> bool {
        self.runner.failures.last().is_some_and(|failure| failure.line == line)
    }

    /// Evaluates a condition that has been translated for this protocol.
    pub(super) fn evaluate(&self, condition: &Expr) -> Result<bool, EvalError> {
        holds(condition, &ConditionContext::of(&self.runner), &self.runner.monitor)
    }

    /// Returns a message for each part of a condition that has never had a value.
    pub(super) fn unchecked(&self, condition: &Expr) -> Vec<String> {
        self.runner.monitor.unchecked(condition, self.runner.spec())
    }

    /// Explains why a condition doesn't hold.
    pub(super) fn report(&self, condition: &Expr) -> String {
        report(condition, &ConditionContext::of(&self.runner), &self.runner.monitor, self.runner.spec())
    }

    /// Fills in a caption's placeholders with current values. Also returns an error for each missing value.
    pub(super) fn fill(&self, scenario: &Scenario, caption: &str) -> (String, Vec<String>) {
        if !has_values(caption) {
            return (words_of(caption), Vec::new());
        }
        let pieces = parse_caption(caption, self.runner.spec(), &scenario.config, &[]).unwrap_or_default();
        fill(&pieces, &ConditionContext::of(&self.runner), &self.runner.monitor, self.runner.spec())
    }

    /// Remembers messages of these kinds after they have arrived or been lost, so that a story can look at them.
    pub(super) fn remember(&mut self, kinds: Vec<Kind>) {
        self.runner.past_messages = PastMessages::of(kinds);
    }

    /// Notes that the comparison's story has continued from a stop.
    pub(super) fn pass_stop(&mut self) {
        self.runner.past_messages.pass_stop();
    }

    /// Adds the targets of a `look` that has been translated for this protocol.
    pub(super) fn look(&self, at: &LookAt, spotlight: &mut Spotlight) {
        spotlight.add(at, MessageContext { runner: &self.runner, trace: None, nodes: &[] }, true);
    }
}
