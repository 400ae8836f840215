//! Names the branches of a run.
//!
//! Acting in the past creates a new branch and keeps the old one. To help the user choose between them, each
//! branch is named after the first action that is unique to it.

use crate::explain::words::instant;
use crate::play::action_text::summary;
use crate::play::session::RunSession;
use crate::views::NamedBranchView;
use protocol::{ProtocolSpec, Time};
use scenario::{Invitation, Line, Scenario, print, print_action};
use sim::Action;

/// An action, with its time if the scenario gives one.
type TimedAction<'a> = (&'a Action, Option<Time>);

/// Returns every branch of the run, with the current one last.
pub(crate) fn named_branches(session: &RunSession) -> Vec<NamedBranchView> {
    let stored =
        session.branches.iter().map(|branch| Scenario { left: branch.forks_at, ..branch.scenario.clone() });
    let all: Vec<Scenario> = stored.chain([session.saved()]).collect();

    let view = |(id, scenario): (usize, &Scenario)| NamedBranchView {
        id,
        name: name(&all, id, session.spec()),
        text: print(scenario, session.spec()),
        current: id == session.branches.len(),
    };
    all.iter().enumerate().map(view).collect()
}

/// Names a branch after whatever sets it apart: being the story, a disabled rule, or its first unique action.
fn name(all: &[Scenario], id: usize, spec: &ProtocolSpec) -> String {
    let scenario = &all[id];
    let others = || all.iter().enumerate().filter(|(other, _)| *other != id).map(|(_, other)| other);

    if scenario.left.is_none() && scenario.lines.iter().any(|line| matches!(line, Line::Caption(_))) {
        return "The story".to_owned();
    }
    if let Some(rule) =
        scenario.config.off.iter().find(|rule| others().any(|other| !other.config.off.has(*rule)))
    {
        let requirement = spec.rule(rule).words.split(". ").next().unwrap_or_default();
        return format!("Rule off: {}", requirement.trim_end_matches('.'));
    }

    let own = actions(scenario);
    let shared =
        |other: &Scenario| own.iter().zip(actions(other)).take_while(|(one, other)| *one == other).count();
    let describe =
        |action: &Action| summary(action, spec, None).unwrap_or_else(|| print_action(action, spec));
    match own.get(others().map(shared).max().unwrap_or(0)) {
        None => "No further actions".to_owned(),
        Some((action, None)) => describe(action),
        Some((action, Some(at))) => format!("{} at {}", describe(action), instant(*at)),
    }
}

fn actions(scenario: &Scenario) -> Vec<TimedAction<'_>> {
    let mut at = None;
    let mut actions = Vec::new();
    for line in &scenario.lines {
        match line {
            Line::Act { action, .. } | Line::Invite { what: Invitation::Act(action), .. } => {
                actions.push((action, at))
            }
            Line::At(moment) => at = Some(moment.at),
            Line::Run(_) | Line::Until { .. } => at = None,
            _ => {}
        }
    }
    actions
}
