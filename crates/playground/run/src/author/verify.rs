//! Runs a scenario to its end and reports every failed expectation, unexpected violation and inconclusive check, with
//! its line.

use crate::author::opening::is_interrupted;
use crate::author::{Remark, hints, refusals};
use crate::compare::ComparisonSession;
use crate::open::{Opened, Protocols};
use crate::play::refused::RefusedOperation;
use crate::run::{Run, idle_beliefs};
use protocol::ENGINE;
use scenario::{Line, Reading, Scenario, Source, TextPlace};
use serde::Serialize;

/// The result of running a scenario to its end.
pub struct Verified {
    /// The problems that were found, in source order. The scenario passes if all of them are hints.
    pub remarks: Vec<Remark>,
    /// The run, with its cursor at the end of the script, or `None` if the scenario can't be run.
    pub played: Option<Opened>,
    /// The right answer of each question. Only the author can tell whether it's the one that they meant.
    pub answers: Vec<RightAnswer>,
}

/// The answer whose condition holds when its question is settled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RightAnswer {
    /// The line number of the question, starting at 1.
    pub line: u32,
    /// The answer's text.
    pub text: String,
}

impl Verified {
    fn unplayed(remarks: Vec<Remark>) -> Verified {
        Verified { remarks, played: None, answers: Vec::new() }
    }

    /// Returns the keys of the violated invariants that the scenario doesn't name. They don't fail a scenario that
    /// expects any violation, because one fault usually violates several invariants.
    pub fn also_violated(&self) -> Vec<&'static str> {
        let Some(Opened { run, .. }) = &self.played else { return Vec::new() };
        let expected = run.expects_violations();

        let mut others = Vec::new();
        for (key, ..) in run.violations() {
            if expected.iter().all(|name| name != key) && !others.contains(&key) {
                others.push(key);
            }
        }
        others
    }
}

/// What playing one run has shown. Each message comes with the index of its script line.
#[derive(Default)]
struct Findings {
    failed: Vec<(usize, String)>,
    unchecked: Vec<(usize, String)>,
    /// The index of each question's right answer.
    answered: Vec<(usize, usize)>,
    /// The refused operations that a condition required to be `ok`.
    refused: Vec<(usize, RefusedOperation)>,
}

impl Protocols {
    /// Runs a scenario and its rival to their ends and checks their expectations, under every protocol that they name.
    pub fn verify(&self, text: &str) -> Verified {
        let Reading { source, mistakes } = self.read_text(text);
        let mut remarks = Remark::all(&mistakes, source.is_ok());
        let Ok(source) = source else { return Verified::unplayed(remarks) };
        remarks.extend(hints::wrong_names(text, &source.scenario));
        remarks.extend(hints::hints(text, &source));
        let unshown = self.mistakes_in(&source, Protocols::unshown_lines);

        let (opened, mut found, answers) = match self.play_all(source) {
            Ok(played) => played,
            Err(error) => return Verified::unplayed(vec![error]),
        };

        // Whatever a figure would report fails too.
        for remark in unshown {
            if found.iter().all(|other| other.line != remark.line || other.kind == "hint") {
                found.push(remark);
            }
        }

        // If this engine couldn't check something, an older one can't either. Nor is a run that has reached a
        // limit played again, which would take as long for each engine.
        let has = |kind| found.iter().any(|remark| remark.kind == kind);
        let may_be_older = mistakes.is_empty() && !has("unknown") && !has("error");
        if may_be_older && opened.run.scenario().config.engine == ENGINE && !opened.run.frame().ended {
            let hint =
                if has("failure") { self.older_engine(text) } else { self.changed_answer(text, &answers) };
            remarks.extend(hint);
        }

        // Don't report a failure on a line that already has an error, because it is just a consequence.
        found.retain(|remark| mistakes.iter().all(|mistake| mistake.line != remark.line));
        remarks.extend(found);
        protocol::sort_by_key(&mut remarks, |remark| (remark.line, remark.column));

        Verified { remarks, played: Some(opened), answers }
    }

    /// Returns the failures and inconclusive checks that [`Protocols::verify`] finds by playing a scenario.
    pub fn findings(&self, source: Source) -> Vec<Remark> {
        let mut found = self.play_all(source).map_or_else(|error| vec![error], |(_, found, _)| found);
        found.retain(|remark| remark.kind != "hint");
        found
    }

    /// Like [`Protocols::play`], but adds the problems of the scenario's rival.
    fn play_all(&self, source: Source) -> Result<(Opened, Vec<Remark>, Vec<RightAnswer>), Remark> {
        let rival = source.rival();
        let (opened, mut found, answers) = self.play(source, "")?;
        if let Some(rival) = rival {
            found.extend(self.play(rival, "rival: ").map_or_else(|error| vec![error], |(_, found, _)| found));
        }
        Ok((opened, found, answers))
    }

    /// Plays one run to the end of its script. Returns it with its problems, whose messages start with `prefix`, and
    /// its right answers.
    fn play(&self, source: Source, prefix: &str) -> Result<(Opened, Vec<Remark>, Vec<RightAnswer>), Remark> {
        let scenario = source.scenario.clone();
        let mut opened = self.open_source(source).map_err(|error| Remark::at(None, "error", error))?;
        let run = opened.run.as_mut();

        let mut findings = findings_in_ending(run);
        let end = run.ahead_to_script_end();
        findings
            .failed
            .extend(failures(run).into_iter().filter(|(line, _)| !is_interrupted(&scenario, *line)));
        findings.unchecked.extend(run.unchecked());
        findings.answered.extend(run.right_answers());
        findings.refused.extend(run.refused_but_ok());
        findings.failed.extend(unexpected_violations(run));
        findings.failed.extend(idle_beliefs(run));
        run.seek(end);
        let hints = refusals::hints(&findings.refused, run.scenario(), run.spec());

        if scenario.compares() {
            let Findings { failed, unchecked, answered, .. } = self.findings_side_by_side(scenario);
            let label = |(line, message)| (line, format!("side by side: {message}"));
            findings.failed.extend(failed.into_iter().map(label));
            findings.unchecked.extend(unchecked.into_iter().map(label));
            findings.answered.extend(answered);
        }

        let mut remarks = Vec::new();
        for (kind, messages) in
            [("failure", findings.failed), ("unknown", findings.unchecked), ("hint", hints)]
        {
            for (line, message) in messages {
                remarks.push(Remark::at(opened.places.get(line), kind, format!("{prefix}{message}")));
            }
        }
        let answers = right_answers(&opened, &findings.answered);
        Ok((opened, remarks, answers))
    }

    fn findings_side_by_side(&self, scenario: Scenario) -> Findings {
        match ComparisonSession::of(self, scenario) {
            Ok(comparison) => {
                let broken = comparison.violations().into_iter().map(|broken| (usize::MAX, broken));
                let failed = comparison.failures().iter().cloned().chain(broken).collect();
                let steps = comparison.comparison().story.steps.iter();
                let answered = steps.filter_map(|step| Some((step.line, step.decided?.right?))).collect();
                Findings { failed, unchecked: comparison.unchecked(), answered, refused: Vec::new() }
            }
            Err(error) => Findings { failed: vec![(usize::MAX, error)], ..Findings::default() },
        }
    }

    /// Returns a hint if a failing scenario passes under an older engine.
    fn older_engine(&self, text: &str) -> Option<Remark> {
        let engine = (1..ENGINE).rev().find(|engine| self.answers_on(*engine, text).is_some())?;
        engine_hint(text, engine, "it passes with that version")
    }

    /// Returns a hint if a question has another right answer under the previous engine, which its captions may rely on.
    fn changed_answer(&self, text: &str, answers: &[RightAnswer]) -> Option<Remark> {
        if answers.is_empty() {
            return None;
        }

        let engine = ENGINE - 1;
        let earlier = self.answers_on(engine, text)?;
        let (now, before) = answers.iter().zip(&earlier).find(|(now, before)| now.text != before.text)?;
        let reason = format!("with that version, the right answer on line {} is “{}”", now.line, before.text);
        engine_hint(text, engine, &reason)
    }

    /// Verifies a scenario with an added `engine` line. Returns its right answers, or `None` if it doesn't pass.
    fn answers_on(&self, engine: u16, text: &str) -> Option<Vec<RightAnswer>> {
        let with_engine = |line| {
            if names_protocol(line) { format!("{line}\nengine {engine}\n") } else { format!("{line}\n") }
        };
        let older: String = scenario::with_line_feeds(text).lines().map(with_engine).collect();

        let Verified { remarks, answers, .. } = self.verify(&older);
        remarks.iter().all(|remark| remark.kind == "hint").then_some(answers)
    }
}

fn names_protocol(line: &str) -> bool {
    line.trim_start().starts_with("protocol")
}

/// Suggests an `engine` line. The reason may be a coincidence, so the hint doesn't claim that the scenario was written
/// for that engine.
fn engine_hint(text: &str, engine: u16, reason: &str) -> Option<Remark> {
    let line = u32::try_from(scenario::with_line_feeds(text).lines().position(names_protocol)? + 1).ok()?;
    let message = format!(
        "if this scenario was written for engine {engine}, add `engine {engine}` below this line; {reason}"
    );
    Some(Remark::at(Some(&TextPlace { line, column: 1 }), "hint", message))
}

/// Returns the failures of the lines that a run has played, each with the index of its line.
pub(super) fn failures(run: &dyn Run) -> Vec<(usize, String)> {
    run.failures().into_iter().map(|(line, at, found)| (line, format!("{found} (at {at})"))).collect()
}

/// Plays a story's restored ending and returns its last line, or `None` if the story doesn't have one.
pub(super) fn play_ending(run: &mut dyn Run) -> Option<usize> {
    let last = run.scenario().lines.len().saturating_sub(1);
    run.scenario().restores_at().filter(|invitation| *invitation != last)?;
    run.seek_line(last);
    Some(last)
}

/// Plays a story's restored ending, if it has one, and returns to the start of the story.
fn findings_in_ending(run: &mut dyn Run) -> Findings {
    let Some(last) = play_ending(run) else { return Findings::default() };
    let mut failed = failures(run);
    let expected = run.expects_violations();
    for (key, at, words) in run.violations() {
        if expected.iter().all(|name| name != key) {
            failed.push((last, format!("{key} is violated at {at} in the restored ending: {words}")));
        }
    }

    let findings = Findings {
        failed,
        unchecked: run.unchecked(),
        answered: run.right_answers(),
        refused: run.refused_but_ok(),
    };
    run.seek_line(0);
    findings
}

/// Looks up the text of the right answers, in the order of their questions.
fn right_answers(opened: &Opened, answered: &[(usize, usize)]) -> Vec<RightAnswer> {
    let lines = opened.run.scenario().lines.iter().zip(&opened.places).enumerate();
    let answers = lines.filter_map(|(index, (line, place))| {
        let Line::Ask { answers, .. } = line else { return None };
        let (_, right) = answered.iter().find(|(question, _)| *question == index)?;
        Some(RightAnswer { line: place.line, text: answers.get(*right)?.words.clone() })
    });
    answers.collect()
}

/// Returns the violations that the scenario doesn't expect, each with the line that triggered it.
fn unexpected_violations(run: &mut dyn Run) -> Vec<(usize, String)> {
    if !run.expects_violations().is_empty() {
        return Vec::new();
    }

    let found = run.violations().into_iter();
    let found: Vec<_> =
        found.map(|(key, at, words)| (key, format!("{key} is violated at {at}: {words}"))).collect();
    found.into_iter().map(|(key, message)| (line_that_breaks(run, key), message)).collect()
}

/// Finds the first line after which an invariant is violated, by binary search.
fn line_that_breaks(run: &mut dyn Run, invariant: &str) -> usize {
    let mut first = 0;
    let mut end = run.scenario().restores_at().unwrap_or(run.scenario().lines.len().saturating_sub(1));
    while first < end {
        let middle = first.midpoint(end);
        run.seek_line(middle);
        if run.frame().checks.broken.iter().any(|broken| broken.key == invariant) {
            end = middle;
        } else {
            first = middle + 1;
        }
    }
    first
}
