//! Builds what-if runs, which show what would happen if a wrong answer to a question were right.
//!
//! An answer can name the rules that it overlooks. Without those rules, the scenario is still an ordinary
//! scenario that can be opened, shared and embedded. The author's captions and expectations after the
//! question describe the original run, so they are dropped. Expectations for the resulting violations are
//! added instead, so that the new scenario passes `verify`.

use crate::play::plainest::plainest;
use crate::play::recorder::RecordTo;
use crate::play::schedule::describe_violation;
use crate::play::schedule::{keep_times, times};
use crate::play::script::{Progress, ScriptRunner};
use crate::play::session::RunSession;
use crate::text::{as_caption, truncate_title};
use crate::views::Error;
use check::Violation;
use protocol::{ProtocolSpec, Time};
use scenario::{Answer, Invitation, Line, Moment, Opening, Scenario, print};

/// Returns the text of the what-if scenario for an answer to the question on `line`.
///
/// # Errors
/// Fails if there is no such answer, if the answer doesn't omit a rule, or if omitting it doesn't cause a
/// violation.
pub(crate) fn scenario_for_answer(session: &RunSession, line: usize, number: usize) -> Result<String, Error> {
    let scenario = &session.scenario;
    let spec = session.spec();
    let Some(Line::Ask { answers, .. }) = scenario.lines.get(line) else {
        return Err(format!("step {} of this run isn't a question", line + 1));
    };
    let Some(answer) = answers.get(number) else {
        return Err(format!("the question in step {} has no answer {}", line + 1, number + 1));
    };
    if answer.without.is_empty() {
        return Err(format!("“{}” doesn't leave out any rule", answer.words));
    }

    let Variant { scenario: mut what_if, times, fork, belief } = variant(session, line, answer);
    keep_times(&session.cursor, &mut what_if, &times);
    let Played { worst, .. } = play(&session.cursor, &what_if, fork);

    // There is nothing more to see after the violation.
    what_if.lines.truncate(worst.max(belief) + 1);

    let Played { runner, forked_at, .. } = play(&session.cursor, &what_if, fork);
    if runner.failures.iter().any(|failure| failure.line == belief) {
        return Err(format!("“{}” doesn't come true here", answer.words));
    }
    if runner.checker.violations().is_empty() {
        return Err(format!("“{}” doesn't violate any invariant here", answer.words));
    }

    for failure in &runner.failures {
        // An action that is impossible in this run does not count as a failure.
        if let Line::Act { tolerant, .. } = &mut what_if.lines[failure.line] {
            *tolerant = true;
        }
    }

    what_if.open_at = Some(Opening { moment: forked_at, ..Opening::default() });
    what_if.lines.extend(ending(spec, runner.checker.violations()));
    Ok(print(&what_if, spec))
}

/// A scenario without the rules that an answer overlooks.
struct Variant {
    scenario: Scenario,
    /// The time at which each line completes in the original run.
    times: Vec<Time>,
    /// The line at which the scenario diverges from the original.
    fork: usize,
    /// The line that expects the answer to be true.
    belief: usize,
}

fn variant(session: &RunSession, line: usize, answer: &Answer) -> Variant {
    let scenario = &session.scenario;
    let spec = session.spec();
    let mut what_if = scenario.clone();
    what_if.config.off = what_if.config.off.iter().chain(answer.without.iter()).collect();
    let title =
        if scenario.title.is_empty() { "What if".to_owned() } else { scenario.title.clone() + " (what if)" };
    what_if.title = truncate_title(&format!("{title}: {}", answer.words));

    let times = times(&session.cursor, scenario);
    let lines: Vec<(&Line, Time)> = scenario.lines.iter().zip(times).collect();
    let before = &lines[..line];
    let rest = &lines[line + 1..];
    let (_, asked_at) = lines[line];

    let mut kept: Vec<(Line, Time)> = before
        .iter()
        .filter_map(|(line, at)| Some((played(line).or_else(|| captioned(line))?, *at)))
        .collect();
    let fork = kept.len();

    let rules: Vec<&str> = answer.without.iter().map(|rule| spec.rule(rule).words).collect();
    let these = if rules.len() == 1 { "this rule" } else { "these rules" };
    let words = format!("“{}” would be right without {these}: {}", answer.words, rules.join(" "));
    kept.push((Line::Caption(as_caption(&words)), asked_at));

    // Check the answer where the original run does, at the next step of the story.
    let speaks = |(line, _): &(&Line, Time)| {
        matches!(line, Line::Caption(_) | Line::Ask { .. } | Line::Goal { .. } | Line::Invite { .. })
    };
    let decided = rest.iter().position(speaks).unwrap_or(rest.len());
    let after = |lines: &[(&Line, Time)]| -> Vec<(Line, Time)> {
        lines.iter().filter_map(|(line, at)| Some((played(line)?, *at))).collect()
    };
    kept.extend(after(&rest[..decided]));
    let belief = kept.len();
    kept.push((Line::Expect(answer.condition.clone()), asked_at));
    kept.extend(after(&rest[decided..]));

    let (lines, times) = kept.into_iter().unzip();
    Variant { scenario: Scenario { lines, ..what_if }, times, fork, belief }
}

/// Returns a line if it affects the run. An invitation is replaced by its action.
pub(crate) fn played(line: &Line) -> Option<Line> {
    match line {
        Line::Act { .. } | Line::Run(_) | Line::At(_) | Line::Until { .. } | Line::DeliverAll => {
            Some(line.clone())
        }
        Line::Invite { what: Invitation::Act(action), .. } => {
            Some(Line::Act { action: action.clone(), tolerant: false })
        }
        _ => None,
    }
}

fn captioned(line: &Line) -> Option<Line> {
    matches!(line, Line::Caption(_)).then(|| line.clone())
}

/// A run that has been played to the end of its script.
struct Played {
    runner: ScriptRunner,
    /// The moment at which the run passed the line where it diverges.
    forked_at: Moment,
    /// The line containing the violation that a client would notice most, or the end of the script if there
    /// is none.
    worst: usize,
}

fn play(like: &ScriptRunner, what_if: &Scenario, fork: usize) -> Played {
    let end = Time(u64::MAX);
    let mut runner = like.with_scenario(what_if);
    let mut forked_at = None;
    let mut severity = None;
    let mut worst = what_if.lines.len();

    loop {
        runner.settle(what_if, end, usize::MAX);
        let now = runner.checker.violations().iter().map(|broken| broken.harm).min();
        if now.is_some_and(|now| severity.is_none_or(|before| now < before)) {
            (severity, worst) = (now, runner.line);
        }

        if runner.line > fork {
            forked_at.get_or_insert(runner.moment());
        }

        if runner.script_done(what_if)
            || runner.advance(what_if, end, usize::MAX, RecordTo::Nowhere) != Progress::Event
        {
            let forked_at = forked_at.unwrap_or_else(|| runner.moment());
            return Played { runner, forked_at, worst };
        }
    }
}

/// Returns the closing lines: a caption for the violation that a client would notice most, and an expectation
/// for each violated invariant.
fn ending(spec: &ProtocolSpec, violations: &[Violation]) -> Vec<Line> {
    let name = |key| {
        spec.promises.iter().find(|invariant| invariant.key == key).map_or(key, |invariant| invariant.name)
    };

    let worst = violations
        .iter()
        .min_by_key(|broken| broken.harm)
        .map(|broken| plainest(broken, violations))
        .map(|broken| describe_violation(broken, name(broken.promise)));
    let mut lines: Vec<Line> = worst.map(|text| Line::Caption(as_caption(&text))).into_iter().collect();

    let mut expected: Vec<&str> = Vec::new();
    for broken in violations {
        if !expected.contains(&broken.promise) {
            expected.push(broken.promise);
        }
    }
    lines.extend(expected.into_iter().map(|invariant| Line::ExpectViolation(invariant.to_owned())));
    lines
}
