//! Runs a scenario to its end and reports every failed expectation and unexpected violation, with its line.

use crate::author::{Remark, hints};
use crate::compare::ComparisonSession;
use crate::open::{Opened, Protocols};
use crate::run::{Run, idle_beliefs};
use protocol::ENGINE;
use scenario::{Reading, TextPlace};

/// The result of running a scenario to its end.
pub struct Verified {
    /// The problems that were found, in source order. The scenario passes if all of them are hints.
    pub remarks: Vec<Remark>,
    /// The run, with its cursor at the end of the script, or `None` if the scenario can't be run.
    pub played: Option<Opened>,
}

impl Verified {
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

impl Protocols {
    /// Runs a scenario to its end and checks its expectations, under every protocol that it names.
    pub fn verify(&self, text: &str) -> Verified {
        let Reading { source, mistakes } = self.read_text(text);
        let mut remarks = Remark::all(&mistakes, source.is_ok());
        let Ok(source) = source else { return Verified { remarks, played: None } };
        remarks.extend(hints::hints(text, &source));

        let mut opened = match self.open_source(source) {
            Ok(opened) => opened,
            Err(error) => {
                return Verified { remarks: vec![Remark::at(None, "error", error)], played: None };
            }
        };

        let mut failed = failures_of_ending(opened.run.as_mut());
        let end = opened.run.ahead_to_script_end();
        failed.extend(failures(opened.run.as_ref()));
        failed.extend(unexpected_violations(opened.run.as_mut()));
        failed.extend(idle_beliefs(opened.run.as_ref()));

        if opened.run.scenario().compares() {
            match ComparisonSession::of_text(self, text) {
                Ok(comparison) => {
                    let broken = comparison.violations().into_iter().map(|broken| (usize::MAX, broken));
                    let found = comparison.failures().iter().cloned().chain(broken);
                    failed.extend(found.map(|(line, found)| (line, format!("side by side: {found}"))));
                }
                Err(error) => failed.push((usize::MAX, format!("side by side: {error}"))),
            }
        }

        opened.run.seek(end);
        let undecided = undecided(&opened);

        // If this engine couldn't decide an invariant, an older one can't either. Nor is a run that has reached a
        // limit played again, which would take as long for each engine.
        let may_be_older = mistakes.is_empty() && undecided.is_empty() && !failed.is_empty();
        if may_be_older && opened.run.scenario().config.engine == ENGINE && !opened.run.frame().ended {
            remarks.extend(self.older_engine(text));
        }

        let failure = |(line, found)| Remark::at(opened.places.get(line), "failure", found);
        let failures = failed.into_iter().map(failure);
        // Don't report a failure on a line that already has an error, because it is just a consequence.
        remarks.extend(failures.filter(|found| mistakes.iter().all(|mistake| mistake.line != found.line)));
        remarks.extend(undecided);
        protocol::sort_by_key(&mut remarks, |remark| (remark.line, remark.column));

        Verified { remarks, played: Some(opened) }
    }
}

impl Protocols {
    /// Returns a hint if a failing scenario passes under an older engine. That may be a coincidence, so the hint
    /// doesn't claim that the scenario was written for that engine.
    fn older_engine(&self, text: &str) -> Option<Remark> {
        let text = scenario::with_line_feeds(text);
        let names_protocol = |line: &str| line.trim_start().starts_with("protocol");
        let line = u32::try_from(text.lines().position(names_protocol)? + 1).ok()?;

        let holds = |engine: &u16| {
            let with_engine = |line| {
                if names_protocol(line) { format!("{line}\nengine {engine}\n") } else { format!("{line}\n") }
            };
            let older: String = text.lines().map(with_engine).collect();
            self.verify(&older).remarks.iter().all(|remark| remark.kind == "hint")
        };

        let engine = (1..ENGINE).rev().find(holds)?;
        let said = format!(
            "if this scenario was written for engine {engine}, add `engine {engine}` below this line; it passes with that version"
        );
        Some(Remark::at(Some(&TextPlace { line, column: 1 }), "hint", said))
    }
}

fn failures(run: &dyn Run) -> Vec<(usize, String)> {
    run.failures().into_iter().map(|(line, at, found)| (line, format!("{found} (at {at})"))).collect()
}

/// Plays a story's restored ending, if it has one, and returns to the start of the story.
fn failures_of_ending(run: &mut dyn Run) -> Vec<(usize, String)> {
    let last = run.scenario().lines.len().saturating_sub(1);
    if run.scenario().restores_at().is_none_or(|invitation| invitation == last) {
        return Vec::new();
    }

    run.seek_line(last);
    let mut failed = failures(run);
    let expected = run.expects_violations();
    for (key, at, words) in run.violations() {
        if expected.iter().all(|name| name != key) {
            failed.push((last, format!("{key} is violated at {at} in the restored ending: {words}")));
        }
    }

    run.seek_line(0);
    failed
}

/// Returns a hint for each invariant that the checker couldn't decide.
fn undecided(opened: &Opened) -> Vec<Remark> {
    let invariants = opened.run.frame().checks.promises.into_iter();
    let doubted = invariants.filter_map(|invariant| Some((invariant.key, invariant.doubt?)));
    let words = doubted.map(|(key, doubt)| format!("{key} couldn't be checked: {doubt}"));
    words.map(|words| Remark::at(opened.places.last(), "hint", words)).collect()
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
