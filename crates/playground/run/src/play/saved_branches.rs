//! Saves all branches of a run as text, so that a page can restore them after a reload. A link only holds one.
//!
//! Each branch is one line: the user's place in it, then its scenario as a link. Browsers keep this text across
//! releases, so the format mustn't change.

use crate::play::bookmark::Bookmark;
use crate::play::ending::TwoRunStory;
use crate::play::session::{Branch, RunSession};
use crate::views::Error;
use protocol::{ProtocolSpec, Time};
use scenario::link::{self, Fragment};
use scenario::{ProtocolSpecs, Scenario};
use std::cell::OnceCell;

impl RunSession {
    /// Returns every branch, with the current one last.
    pub(crate) fn saved_branches(&self) -> String {
        let current = self.to_branch();
        let all = self.branches.iter().chain([&current]);
        let lines = all.map(|branch| branch.saved.get_or_init(|| branch.save(self.spec())).as_str());
        lines.collect::<Vec<_>>().join("\n")
    }

    /// Replaces all branches with saved ones, and continues in the last. Nothing changes if one of them is invalid.
    pub(crate) fn restore_saved(&mut self, saved: &str, specs: &dyn ProtocolSpecs) -> Result<(), Error> {
        let branches: Option<Vec<Branch>> = saved.lines().map(|line| self.read_branch(line, specs)).collect();
        let branches = branches.filter(|all| !all.is_empty()).ok_or("the saved branches can't be read")?;

        self.branches = branches;
        self.switch(self.branches.len() - 1);
        self.branches.pop();
        Ok(())
    }

    fn read_branch(&self, text: &str, specs: &dyn ProtocolSpecs) -> Option<Branch> {
        let [position, at, waits_from, is_restored, link] = text.split(' ').collect::<Vec<_>>()[..] else {
            return None;
        };
        let mut whole = match link::from_fragment(link, specs).ok()? {
            Fragment::Text(scenario) => scenario,
            Fragment::Link(decoded) => decoded.scenario,
        };
        if whole.protocol != self.scenario.protocol {
            return None;
        }

        let forks_at = whole.left.take();
        let is_restored = is_restored.parse().ok()?;
        let two_runs = if forks_at.is_none() { self.split_story(&whole, is_restored) } else { None };
        let waits_from = waits_from.parse().ok()?;
        let bookmark = Bookmark {
            in_ending: is_restored,
            position: position.parse().ok()?,
            at: Time(at.parse().ok()?),
            waits_from: two_runs.as_ref().map_or(waits_from, |story| story.story_line(waits_from)),
        };

        Some(Branch {
            scenario: two_runs.as_ref().map_or(whole, |story| story.half().clone()),
            bookmark,
            forks_at,
            two_runs,
            saved: OnceCell::from(text.to_owned()),
        })
    }
}

impl Branch {
    fn save(&self, spec: &ProtocolSpec) -> String {
        let whole = self.two_runs.as_ref().map_or(&self.scenario, TwoRunStory::whole);
        let left = self.forks_at.map(|fork| fork.min(whole.lines.len()));
        let Bookmark { in_ending, position, at, waits_from } = self.bookmark;
        let waits_from = self.two_runs.as_ref().map_or(waits_from, |story| story.own_line(waits_from));

        // A fingerprint would take a replay of the branch.
        let scenario = Scenario { left, ..whole.clone() };
        let link = link::encode(&scenario, spec, 0)
            .unwrap_or_else(|_| link::text_fragment(&scenario::print(&scenario, spec)));
        format!("{position} {} {waits_from} {in_ending} {link}", at.0)
    }
}
