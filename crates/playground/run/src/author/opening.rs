//! The check that a figure or a story page makes when it opens a scenario.
//!
//! It reports what would keep an author's words or highlights from being shown as written. A story may well show a
//! violation without expecting it, and a user who leaves a story may leave its step unfinished, so neither is the
//! author's mistake. [`Protocols::verify`] fails on everything that is reported here.

use crate::author::{Remark, hints, verify};
use crate::compare::ComparisonSession;
use crate::display::looks::Spotlight;
use crate::display::messages::MessageContext;
use crate::open::Protocols;
use crate::play::script::waits;
use crate::play::session::RunSession;
use crate::run::{Playback, Run};
use scenario::{Invitation, Line, LookAt, Mangling, Reading, Scenario, Source};

/// A mistake, with the index of its script line.
type Mistake = (usize, String);

impl Protocols {
    /// Returns the first mistake on each line: a parser's warning, a wrong number of names, a failure when the line is
    /// played, or something that is never shown. Returns nothing for text that can't be parsed, because opening it
    /// reports that.
    pub fn failed_lines(&self, text: &str) -> Vec<Remark> {
        let Reading { source: Ok(source), mistakes } = self.read_text(text) else { return Vec::new() };
        let mut remarks = Remark::all(&mistakes, true);

        let Scenario { names, config, .. } = &source.scenario;
        let kind = if names.len() > usize::from(config.servers) { "error" } else { "failure" };
        remarks.extend(hints::wrong_names(text, &source.scenario).map(|remark| Remark { kind, ..remark }));
        remarks.extend(self.mistakes_in(&source, Protocols::script_failures));
        remarks.extend(self.mistakes_in(&source, Protocols::unshown_lines));

        protocol::sort_by_key(&mut remarks, |remark| remark.line);
        remarks.dedup_by_key(|remark| remark.line);
        remarks
    }

    /// Names what a page's tools have done to a scenario that was written inside it, or returns an empty string.
    pub fn mangling(&self, text: &str) -> &'static str {
        match scenario::mangling(text, self) {
            Some(Mangling::Joined) => "joined",
            Some(Mangling::MaybeJoined) => "maybe-joined",
            Some(Mangling::Numbered) => "numbered",
            Some(Mangling::Prose) => "prose",
            None => "",
        }
    }

    /// Returns the mistakes that `find` finds in a scenario and in its rival.
    pub(super) fn mistakes_in(
        &self,
        source: &Source,
        find: fn(&Protocols, &Scenario) -> Vec<Mistake>,
    ) -> Vec<Remark> {
        let mut remarks = Vec::new();
        for Source { scenario, places, .. } in source.rival().iter().chain([source]) {
            for (line, message) in find(self, scenario) {
                if !is_interrupted(scenario, line) {
                    remarks.push(Remark::at(places.get(line), "failure", message));
                }
            }
        }
        remarks
    }

    /// Starts a run of as much of a script as its story depends on.
    fn story_run(&self, whole: &Scenario) -> Option<RunSession> {
        let mut scenario = Scenario { open_at: None, left: None, rival: None, ..whole.clone() };
        // A final `run` may take long to simulate, and only a question or a highlight in the last step depends on it.
        let mut last_step = whole.lines.iter().rev().take_while(|line| !matches!(line, Line::Caption(_)));
        if !last_step.any(|line| matches!(line, Line::Ask { .. } | Line::Look(_))) {
            while scenario.lines.pop_if(|line| matches!(line, Line::Run(_) | Line::Stop)).is_some() {}
        }

        let mut run = RunSession::new(self.boot(&scenario).ok()?, scenario);
        run.split_off_ending();
        Some(run)
    }

    /// Plays a script with its restored ending, and returns the lines that fail.
    pub(super) fn script_failures(&self, whole: &Scenario) -> Vec<Mistake> {
        let Some(mut run) = self.story_run(whole) else { return Vec::new() };

        let mut failed = Vec::new();
        if verify::play_ending(&mut run).is_some() {
            failed = verify::failures(&run);
            Run::seek_line(&mut run, 0);
        }
        Run::ahead_to_script_end(&mut run);
        failed.extend(verify::failures(&run));
        failed
    }

    /// Returns the lines that can't be shown as written: highlights that match nothing, and lines that fail in a
    /// comparison or are left out of it.
    pub(super) fn unshown_lines(&self, whole: &Scenario) -> Vec<Mistake> {
        let has_looks = whole.lines.iter().any(|line| matches!(line, Line::Look(_)));
        let run = if has_looks { self.story_run(whole) } else { None };
        let (mut empty_looks, mut longest) = run.map_or_default(visit_steps);

        let mut failed = Vec::new();
        let has_story = whole.lines.iter().any(Line::is_in_story) || whole.compares();
        if has_story && let Ok(mut comparison) = ComparisonSession::of(self, whole.clone()) {
            failed.extend_from_slice(comparison.failures());
            failed.extend(left_out_of_comparison(whole));
            empty_looks = comparison.empty_looks().to_vec();
            longest = longest.max(comparison.longest_log());
        }

        failed.extend(unmatched_looks(whole, &empty_looks, longest));
        failed
    }
}

/// Returns true if the user left the story before this question was settled, or before this highlight was shown.
pub(super) fn is_interrupted(Scenario { lines, left, .. }: &Scenario, line: usize) -> bool {
    let Some(left) = left else { return false };
    let mut rest = lines.iter().take(*left).skip(line + 1);
    match lines.get(line) {
        Some(Line::Ask { .. }) => {
            !rest.any(|line| matches!(line, Line::Caption(_) | Line::Ask { .. } | Line::Goal { .. }))
        }
        Some(Line::Look(_)) => !rest.any(waits),
        _ => false,
    }
}

/// Goes to each line at which a story with highlights rests. Returns the `look` lines that find nothing there, and the
/// highest index in any log.
fn visit_steps(mut run: RunSession) -> (Vec<usize>, u64) {
    let lines = run.whole().lines.clone();
    let (mut empty_looks, mut longest) = (Vec::new(), 0);

    let mut previous = 0;
    for rest in (0..lines.len()).filter(|line| waits(&lines[*line]) || line + 1 == lines.len()) {
        Run::seek_line(&mut run, rest);
        longest = longest.max(run.frame().log.last);

        let context = MessageContext { runner: &run.cursor, trace: None, nodes: &[] };
        for line in run.cursor.looks.iter().map(|line| run.story_line(*line)).filter(|line| *line >= previous)
        {
            let Some(Line::Look(at)) = lines.get(line) else { continue };
            let mut spotlight = Spotlight::default();
            spotlight.add(at, context, true);
            empty_looks.extend(spotlight.looks.is_empty().then_some(line));
        }
        previous = rest;
    }
    (empty_looks, longest)
}

/// Describes the highlights that match nothing. An entry only has to exist at some step, because a step may point at
/// where it was or where it will be.
fn unmatched_looks(scenario: &Scenario, empty_looks: &[usize], longest: u64) -> Vec<Mistake> {
    let mistake = |(n, line): (usize, &Line)| match line {
        Line::Look(LookAt::Entry { index, .. }) if *index > longest => {
            Some((n, format!("this highlights nothing, because no log reaches index {index} at any step")))
        }
        _ => empty_looks.contains(&n).then(|| (n, "this matches nothing at its step".to_owned())),
    };
    scenario.lines.iter().enumerate().filter_map(mistake).collect()
}

/// Describes the lines of a story that a comparison doesn't show.
fn left_out_of_comparison(scenario: &Scenario) -> Vec<Mistake> {
    let mistake = |(n, line): (usize, &Line)| match line {
        Line::Invite { what: Invitation::Act(_), .. } => None,
        Line::Invite { what: Invitation::Restore(_), .. } if !scenario.compares() => {
            Some((n, "a comparison can't play a restored ending, so it doesn't show this story".to_owned()))
        }
        Line::Invite { .. } | Line::Goal { .. } => Some((n, "a comparison can't show this line".to_owned())),
        _ => None,
    };
    scenario.lines.iter().enumerate().filter_map(mistake).collect()
}
