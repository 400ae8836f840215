//! Rewrites a recorded run as the script that a person would have written.
//!
//! A click is recorded with its exact time, as in `at 466.738ms #1` and `crash n2`, whereas a person would write
//! `until leader within 2s` and `crash leader`. The two are equivalent if the same events happen in the same
//! order. Each wait is therefore replaced with a condition that becomes true at that point or, failing that, with
//! a round duration. The result is then replayed and compared with the original.

use crate::open::Protocols;
use crate::play::conditions::ConditionContext;
use crate::play::recorder::RecordTo;
use crate::play::script::{Progress, ScriptRunner};
use crate::play::session::RunSession;
use crate::views::Error;
use protocol::{Span, Time};
use scenario::{ClientField, Comparison, Expr, Line, Literal, Scenario, Source, holds, print};
use sim::{Action, Target, What};

/// How far a wait may be moved to make it a round number.
const ROUNDED: Span = Span::ms(5);
/// The units that a wait can be rounded to, in microseconds, coarsest first.
const UNITS: [u64; 7] = [1_000_000, 100_000, 10_000, 1_000, 100, 10, 1];
/// The time limits that a person would give an `until`, in microseconds.
const TIME_LIMITS: [u64; 6] = [2_000_000, 5_000_000, 10_000_000, 60_000_000, 600_000_000, 3_600_000_000];

/// Prints the run, preserving the lines of `source` that still apply. `own` is the parsed form of `source`.
pub(super) fn written(
    protocols: &Protocols,
    source: &str,
    own: Option<Source>,
    run: &Scenario,
) -> Result<String, Error> {
    let run = &Scenario { left: None, open_at: None, ..run.clone() };
    let own = own.filter(|own| has_same_settings(&own.scenario, run));
    let lines = own.as_ref().map_or(&[][..], |own| &own.scenario.lines);

    let same = lines.iter().zip(&run.lines).take_while(|(one, other)| one == other).count();
    let kept = (0..=same).rev().find(|line| !shares_its_line(own.as_ref(), *line)).unwrap_or(0);
    if own.is_some() && kept == lines.len() && kept == run.lines.len() {
        return Ok(source.to_owned());
    }

    let rewritten = rewrite(protocols, run, kept)?;
    let spec = protocols.spec(&run.protocol).ok_or("unknown protocol")?;
    let Some(own) = own.filter(|own| own.scenario.rival.is_none()) else {
        return Ok(print(&rewritten, spec));
    };

    // Printing always includes the header, which `source` already has.
    let print_lines = |lines: &[Line]| print(&Scenario { lines: lines.to_vec(), ..rewritten.clone() }, spec);
    let header = print_lines(&[]);
    let whole = print_lines(&rewritten.lines[kept..]);
    let added = whole.trim_prefix(&header).trim_start_matches('\n');
    Ok(format!("{}{added}", up_to(source, own.places.get(kept).map(|place| place.line), kept == 0)))
}

/// Returns true if a script line is on the same source line as the previous one, as in `at 1s crash n1`.
fn shares_its_line(own: Option<&Source>, line: usize) -> bool {
    let places = own.map_or(&[][..], |own| &own.places);
    let place = |line: usize| places.get(line).map(|place| place.line);
    line > 0 && place(line).is_some() && place(line) == place(line - 1)
}

/// Returns the source above a line, without that line's own comments. Returns all of it if `line` is `None`.
fn up_to(source: &str, line: Option<u32>, is_header: bool) -> String {
    let above: Vec<&str> = source.lines().take(line.map_or(usize::MAX, |line| line as usize - 1)).collect();
    let is_idle =
        |line: &&&str| line.trim().is_empty() || ["#", "//"].iter().any(|c| line.trim_start().starts_with(c));
    let idle = if line.is_some() { above.iter().rev().take_while(is_idle).count() } else { 0 };

    let kept = above[..above.len() - idle].join("\n");
    format!("{}\n{}", kept.trim_end(), if is_header { "\n" } else { "" })
}

/// Returns true if two scenarios have the same settings.
fn has_same_settings(one: &Scenario, other: &Scenario) -> bool {
    let settings =
        |scenario: &Scenario| Scenario { lines: Vec::new(), left: None, open_at: None, ..scenario.clone() };
    settings(one) == settings(other)
}

/// Rewrites a run's lines from index `kept` onwards. Returns the run unchanged if no rewrite is equivalent.
fn rewrite(protocols: &Protocols, run: &Scenario, kept: usize) -> Result<Scenario, Error> {
    let events = |scenario: &Scenario| -> Result<Vec<What>, Error> {
        let mut session = RunSession::new(protocols.boot(scenario)?, scenario.clone());
        let end = session.ahead_to_script_end() as usize;
        Ok(session.trace.records.iter().take(end).map(|record| record.what).collect())
    };

    let exact = events(run)?;
    for rounded in [ROUNDED, Span(0)] {
        let rewritten = Writer::new(protocols, run, kept, rounded)?.write(run);
        if events(&rewritten)? == exact {
            return Ok(rewritten);
        }
    }

    Ok(run.clone())
}

struct Writer {
    /// The run as it was recorded. It is advanced in step with `runner`, which plays the rewritten script.
    exact: ScriptRunner,
    runner: ScriptRunner,
    rewritten: Scenario,
    rounded: Span,
}

impl Writer {
    fn new(protocols: &Protocols, run: &Scenario, kept: usize, rounded: Span) -> Result<Writer, Error> {
        let rewritten = Scenario { lines: run.lines[..kept].to_vec(), ..run.clone() };
        let mut exact = ScriptRunner::new(protocols.boot(run)?, run);
        exact.play_to_line(run, kept);
        let mut runner = ScriptRunner::new(protocols.boot(&rewritten)?, &rewritten);
        runner.play_to_line(&rewritten, kept);
        Ok(Writer { exact, runner, rewritten, rounded })
    }

    fn write(mut self, run: &Scenario) -> Scenario {
        for (index, line) in run.lines.iter().enumerate().skip(self.rewritten.lines.len()) {
            let line = match line {
                Line::At(_) => {
                    self.exact.play_to_line(run, index + 1);
                    self.wait()
                }
                Line::Act { action, tolerant } => {
                    Some(Line::Act { action: self.named(action), tolerant: *tolerant })
                }
                other => Some(other.clone()),
            };

            self.rewritten.lines.extend(line);
            self.runner.play_to_line(&self.rewritten, self.rewritten.lines.len());
            self.exact.play_to_line(run, index + 1);
        }
        self.rewritten
    }

    /// Refers to a server as `leader` or `last-crashed` where a person would.
    fn named(&self, action: &Action) -> Action {
        let is = |target: Target, node: &Target| matches!(node, Target::Node(node) if self.runner.cluster.node(target) == Ok(*node));
        match action {
            Action::Crash(node) if is(Target::Leader, node) => Action::Crash(Target::Leader),
            Action::Pause(node) if is(Target::Leader, node) => Action::Pause(Target::Leader),
            Action::PauseFor(node, length) if is(Target::Leader, node) => {
                Action::PauseFor(Target::Leader, *length)
            }
            Action::Restart(node) if is(Target::LastCrashed, node) => Action::Restart(Target::LastCrashed),
            other => other.clone(),
        }
    }

    /// Returns a line that waits for exactly the events that preceded the click, or `None` if no wait is needed.
    fn wait(&self) -> Option<Line> {
        let position = self.exact.cluster.position();
        let clicked_at = self.exact.cluster.now();
        let from = self.runner.cluster.now();
        if self.runner.cluster.position() == position && from >= clicked_at {
            return None;
        }

        // Keep the conditions that first become true at the last event before the click.
        let mut scout = self.runner.clone();
        let mut awaited = self.awaited();
        while scout.cluster.position() < position
            && scout.advance(&self.rewritten, Time(u64::MAX), usize::MAX, RecordTo::Nowhere)
                == Progress::Event
        {
            let is_there = scout.cluster.position() == position;
            awaited.retain(|condition| {
                (holds(condition, &ConditionContext::of(&scout), &scout.monitor) == Ok(true)) == is_there
            });
        }
        let last = scout.cluster.now();

        // A click at the exact moment when a condition becomes true counts as waiting for that condition.
        let at_event = self.exact.cluster.events_now() > 0;
        if at_event
            && scout.cluster.position() > self.runner.cluster.position()
            && let Some(condition) = awaited.into_iter().next()
        {
            let limit = TIME_LIMITS.into_iter().map(Span).find(|span| span.0 > (last - from).0 + 500_000);
            return limit.map(|within| Line::Until { condition, within });
        }

        let next = scout.cluster.next_at().unwrap_or(Time(u64::MAX));
        let span = self.round_span(from, clicked_at, (last, next));
        Some(span.map_or_else(|| Line::At(scout.moment()), Line::Run))
    }

    /// Returns the roundest duration from `from` that ends near the click, between the last event and the next.
    fn round_span(&self, from: Time, clicked_at: Time, (last, next): (Time, Time)) -> Option<Span> {
        let clicked_at = clicked_at.max(last);
        let wanted = (clicked_at - from).0;
        let rounds =
            UNITS.into_iter().flat_map(|unit| [wanted.next_multiple_of(unit), wanted - wanted % unit]);

        let fits = |span: &u64| {
            let ends_at = from + Span(*span);
            *span > 0 && last <= ends_at && ends_at < next && span.abs_diff(wanted) <= self.rounded.0
        };
        rounds.into_iter().find(fits).map(Span)
    }

    /// Returns the conditions that don't hold yet and that a person might be waiting for.
    fn awaited(&self) -> Vec<Expr> {
        let done = |client: &sim::Client| Expr::Compare {
            left: Box::new(Expr::Client { client: client.id, field: ClientField::Last }),
            by: Comparison::Equal,
            right: Box::new(Expr::Literal(Literal::Text("ok".to_owned()))),
        };

        let mut awaited = vec![Expr::Server(Target::Leader)];
        awaited.extend(self.runner.cluster.clients().iter().map(done));
        awaited.retain(|condition| {
            holds(condition, &ConditionContext::of(&self.runner), &self.runner.monitor) != Ok(true)
        });
        awaited
    }
}
