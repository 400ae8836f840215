//! The check that a figure or a story page makes when it opens a scenario.
//!
//! It reports less than `verify` does. A story may well show a violation without expecting it, and a link from a user who
//! interrupted a question has no correct answer, so neither is the author's mistake.

use crate::author::{Remark, hints, verify};
use crate::compare::ComparisonSession;
use crate::open::Protocols;
use scenario::{Line, Reading, Scenario, Source};

impl Protocols {
    /// Returns the first mistake on each line: a parser's warning, a wrong number of names, or a failure when the
    /// line is played. Returns nothing for text that can't be parsed, because opening it reports that.
    pub fn failed_lines(&self, text: &str) -> Vec<Remark> {
        let Reading { source: Ok(source), mistakes } = self.read_text(text) else { return Vec::new() };
        let mut remarks = Remark::all(&mistakes, true);
        remarks.extend(hints::names_hint(text, &source.scenario));

        for Source { scenario, places, .. } in source.rival().into_iter().chain([source]) {
            for (line, message) in self.script_failures(&scenario) {
                if !matches!(scenario.lines.get(line), Some(Line::Ask { .. })) {
                    remarks.push(Remark::at(places.get(line), "failure", message));
                }
            }
        }

        protocol::sort_by_key(&mut remarks, |remark| remark.line);
        remarks.dedup_by_key(|remark| remark.line);
        remarks
    }

    /// Plays a script, with its restored ending and its comparison. Returns each failure with the index of its line.
    fn script_failures(&self, whole: &Scenario) -> Vec<(usize, String)> {
        let mut scenario = Scenario { open_at: None, left: None, rival: None, ..whole.clone() };
        // A final `run` may take long to simulate, and no line depends on it.
        while scenario.lines.pop_if(|line| matches!(line, Line::Run(_) | Line::Stop)).is_some() {}
        let Ok(mut opened) = self.open(scenario) else { return Vec::new() };
        let run = opened.run.as_mut();

        let mut failed = Vec::new();
        if verify::play_ending(run).is_some() {
            failed = verify::failures(run);
            run.seek_line(0);
        }
        run.ahead_to_script_end();
        failed.extend(verify::failures(run));

        if whole.compares()
            && let Ok(comparison) = ComparisonSession::of(self, whole.clone())
        {
            failed.extend_from_slice(comparison.failures());
        }
        failed
    }
}
