//! Replays a run's schedule under different rules.
//!
//! A schedule is a scenario's actions and waits, without captions or expectations. When another run follows
//! it, for example with a rule switched off, each action happens at the same time as in the original.

use crate::play::recorder::RecordTo;
use crate::play::script::{Progress, ScriptRunner};
use crate::text::{as_caption, with_full_stop};
use check::Violation;
use protocol::{Op, RuleId, Time};
use scenario::{Expr, Invitation, Line, Scenario, limits};
use sim::{Action, Addr, Config};

/// Returns the schedule of these lines. An invitation is replaced by its action.
pub(crate) fn actions_of(lines: &[Line]) -> Vec<Line> {
    lines.iter().filter_map(action_of).collect()
}

pub(super) fn action_of(line: &Line) -> Option<Line> {
    match line {
        Line::Act { action, .. } | Line::Invite { what: Invitation::Act(action), .. } => {
            Some(Line::Act { action: action.clone(), tolerant: true })
        }
        Line::Run(_) | Line::At(_) | Line::Until { .. } | Line::DeliverAll => Some(line.clone()),
        _ => None,
    }
}

/// Returns the time at which each line of a scenario completes. `like` is any runner for the same protocol.
pub(crate) fn times(like: &ScriptRunner, scenario: &Scenario) -> Vec<Time> {
    let mut runner = like.with_scenario(scenario);
    let line_done = |line: usize| {
        runner.play_to_line(scenario, line + 1);
        runner.cluster.now()
    };
    Vec::from_fn(scenario.lines.len(), line_done)
}

/// Adjusts a scenario to keep the timing of another run of the same lines, whose completion times are in
/// `times`.
///
/// An awaited condition may become true at a different time, which shifts the following lines. However, a
/// wait that fails takes as long as it did in the other run, and no wait extends past the next `at` line.
pub(crate) fn keep_times(like: &ScriptRunner, scenario: &mut Scenario, times: &[Time]) {
    let latest = next_instants(&scenario.lines);
    let mut runner = like.with_scenario(scenario);

    for line in 0..scenario.lines.len() {
        let begins = runner.cluster.now();
        let rest = times[line].min(latest[line]) - begins;
        match &mut scenario.lines[line] {
            Line::Run(span) if begins + *span > latest[line] => *span = rest,
            // This wait marks the end of a run with a violation; see `end_where_broken`.
            Line::Until { condition: Expr::Violated(_), .. } => scenario.lines[line] = Line::Run(rest),
            Line::Until { .. } => {
                let mut tried = runner.clone();
                tried.play_to_line_by(scenario, line + 1, latest[line]);
                if tried.line == line || tried.failures.last().is_some_and(|failure| failure.line == line) {
                    scenario.lines[line] = Line::Run(rest);
                }
            }
            _ => {}
        }

        runner.play_to_line(scenario, line + 1);
        if let Line::At(moment) = &mut scenario.lines[line] {
            let happened = if runner.cluster.now() == moment.at { runner.cluster.events_now() } else { 0 };
            moment.n = moment.n.min(happened);
        }
    }
}

/// Returns, for each line, the time of the next `at` line, or the maximum time if there is none.
fn next_instants(lines: &[Line]) -> Vec<Time> {
    let mut next = Time(u64::MAX);
    let mut instants = vec![next; lines.len()];
    for (instant, line) in instants.iter_mut().zip(lines).rev() {
        *instant = next;
        if let Line::At(moment) = line {
            next = moment.at;
        }
    }
    instants
}

/// Returns a scenario's schedule up to line `to`, with a rule switched off. A violation gets a caption. If
/// clients read afterwards, the scenario continues and invites the user to look at the replies.
pub(crate) fn without_rule(like: &ScriptRunner, scenario: &Scenario, to: usize, rule: RuleId) -> Scenario {
    let mut changed = with_config(like, scenario, to, switched(like.spec(), &scenario.config, rule, false));
    let Some(mut rest) = end_where_broken(like, &mut changed, rule) else { return changed };

    let asks = |line: &Line| matches!(line, Line::Act { action: Action::Submit { .. }, .. });
    let reads =
        |line: &Line| matches!(line, Line::Act { action: Action::Submit { op: Op::Get { .. }, .. }, .. });
    let Some(first) = rest.iter().position(asks).filter(|_| rest.iter().any(reads)) else { return changed };

    if let Line::Act { action, .. } = rest[first].clone() {
        let words = "See what clients are told".to_owned();
        rest[first] = Line::Invite { words, what: Invitation::Act(action) };
    }

    // Drop the `stop` line, because the invitation waits for the user instead.
    changed.lines.pop();
    changed.lines.extend(rest);

    let caption = false_reply_caption(like, &changed);
    changed.lines.extend(caption);
    changed
}

/// Returns a caption for an impossible reply that a client receives by the end of a scenario, if there is
/// one.
fn false_reply_caption(like: &ScriptRunner, scenario: &Scenario) -> Option<Line> {
    let mut runner = like.with_scenario(scenario);
    runner.play_to_line(scenario, scenario.lines.len());
    let violation = runner.checker.violations().iter().find(|broken| reaches_client(broken))?;
    Some(Line::Caption(as_caption(&with_full_stop(violation.text.clone()))))
}

/// Whether a violation involves a reply to a client.
fn reaches_client(broken: &Violation) -> bool {
    broken.witnesses.iter().any(|witness| matches!(witness.place, Some(Addr::Client(_))))
}

/// Describes a violation and names the guarantee it breaks. The name is omitted if a client can see the
/// violation.
pub(super) fn describe_violation(broken: &Violation, invariant: &str) -> String {
    let sentence = with_full_stop(broken.text.clone());
    if reaches_client(broken) { sentence } else { format!("{sentence} That breaks {invariant}.") }
}

/// Returns the settings with a rule switched on or off. `like` is any runner for the same protocol.
pub(crate) fn switched(spec: &protocol::ProtocolSpec, config: &Config, rule: RuleId, on: bool) -> Config {
    let mut config = config.clone();
    if spec.rule(rule).is_extra() {
        config.extra = if on { config.extra.with(rule) } else { config.extra.without(rule) };
    } else {
        config.off = if on { config.off.without(rule) } else { config.off.with(rule) };
    }
    config
}

/// Returns a scenario's schedule up to line `to`, with other settings.
pub(crate) fn with_config(like: &ScriptRunner, scenario: &Scenario, to: usize, config: Config) -> Scenario {
    let before = times(like, scenario);
    let kept = scenario.lines[..to].iter().zip(before).filter_map(|(line, at)| Some((action_of(line)?, at)));
    let (lines, times): (Vec<Line>, Vec<Time>) = kept.unzip();

    let mut changed = Scenario { config, lines, open_at: None, ..scenario.clone() };
    keep_times(like, &mut changed, &times);
    changed
}

/// Returns the violated invariant that best shows a rule's purpose: the one that depends on the rule, or else
/// the first one violated.
fn broken_by(like: &ScriptRunner, scenario: &Scenario, rule: RuleId) -> Option<&'static str> {
    let mut runner = like.with_scenario(scenario);
    runner.play_to_line(scenario, scenario.lines.len());
    let broken = runner.checker.violations();
    let own = like.spec().rule(rule).promise;
    let first = broken.iter().min_by_key(|violation| violation.position);
    broken.iter().find(|violation| violation.promise == own).or(first).map(|violation| violation.promise)
}

/// Like [`end_where_broken`], but any later actions follow the stop, at their original times.
pub(super) fn pause_where_broken(like: &ScriptRunner, scenario: &mut Scenario, rule: RuleId) {
    let ends = times(like, scenario);
    let Some(mut rest) = end_where_broken(like, scenario, rule) else { return };
    if !rest.iter().any(|line| matches!(line, Line::Act { .. })) {
        return;
    }

    let mut runner = like.with_scenario(scenario);
    runner.play_to_line(scenario, scenario.lines.len());

    // The violation may have interrupted a wait.
    let wait_ends = ends[ends.len() - rest.len()];
    if let Line::Run(span) = &mut rest[0] {
        *span = wait_ends - runner.cluster.now();
    }
    scenario.lines.extend(rest);

    runner.play_to_line(scenario, scenario.lines.len());
    for violation in runner.checker.violations() {
        let expected = Line::ExpectViolation(violation.promise.to_owned());
        if !scenario.lines.contains(&expected) {
            scenario.lines.push(expected);
        }
    }
}

/// Ends a scenario at the violation caused by a missing rule, and returns the removed lines. Returns `None`
/// if all invariants hold.
pub(super) fn end_where_broken(
    like: &ScriptRunner,
    scenario: &mut Scenario,
    rule: RuleId,
) -> Option<Vec<Line>> {
    let key = broken_by(like, scenario, rule)?;
    let invariant = like.spec().promises.iter().find(|invariant| invariant.key == key)?;

    let mut scratch = like.with_scenario(scenario);
    while scratch.checker.holds(key) {
        if scratch.script_done(scenario)
            || scratch.advance(scenario, Time(u64::MAX), usize::MAX, RecordTo::Nowhere) != Progress::Event
        {
            return None;
        }
    }

    let rest = scenario.lines.split_off(scratch.line);
    // If the violation interrupts a `deliver all`, keep the deliveries made so far.
    let delivered = scratch.progress.delivered.iter();
    scenario.lines.extend(delivered.map(|action| Line::Act { action: action.clone(), tolerant: true }));

    let broken = scratch.checker.violations();
    let first = broken.iter().find(|violation| violation.promise == key);
    let words = first.map_or_default(|violation| describe_violation(violation, invariant.name));
    scenario.lines.extend([
        Line::Until { condition: Expr::Violated(key.to_owned()), within: limits::SPAN },
        Line::Caption(as_caption(&words)),
    ]);
    let expected = broken.iter().map(|violation| Line::ExpectViolation(violation.promise.to_owned()));
    scenario.lines.extend(expected);
    scenario.lines.push(Line::Stop);

    Some(rest)
}
