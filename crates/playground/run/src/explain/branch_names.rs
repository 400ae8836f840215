//! Names the branches of a run.
//!
//! Acting in the past, or switching a rule or an option, creates a new branch and keeps the old one. A name says what
//! sets a branch apart: its title, then its settings, then its actions. Each part only has to distinguish it from the
//! branches that agree on the earlier parts. Names depend on the scenarios alone, and not on their order.

use crate::explain::words::instant;
use crate::play::action_summary::summary;
use crate::play::session::RunSession;
use crate::views::NamedBranchView;
use protocol::{ProtocolSpec, RuleId, Time};
use scenario::{Invitation, Line, Scenario, print};
use sim::{Action, Config};

/// The maximum number of settings that a name spells out.
const MAX_SETTINGS: usize = 2;

/// An action, with its time if the scenario gives one.
type TimedAction<'a> = (&'a Action, Option<Time>);

/// What a branch's name is made from.
struct Traits<'a> {
    title: &'a str,
    is_story: bool,
    /// Every setting, in the same order on all branches.
    settings: Vec<Setting>,
    actions: Vec<TimedAction<'a>>,
}

#[derive(PartialEq)]
struct Setting {
    label: String,
    is_default: bool,
}

/// Returns every branch of the run, with the current one last.
pub(crate) fn named_branches(session: &RunSession) -> Vec<NamedBranchView> {
    let spec = session.spec();
    let stored =
        session.branches.iter().map(|branch| Scenario { left: branch.forks_at, ..branch.scenario.clone() });
    let scenarios: Vec<Scenario> = stored.chain([session.saved()]).collect();
    let all: Vec<Traits> = scenarios.iter().map(|scenario| traits_of(scenario, spec)).collect();

    let view = |(id, scenario): (usize, &Scenario)| {
        let others = all[..id].iter().chain(&all[id + 1..]).collect();
        NamedBranchView {
            id,
            name: name(&all[id], others, spec),
            text: print(scenario, spec),
            current: id == session.branches.len(),
        }
    };
    let mut views: Vec<NamedBranchView> = scenarios.iter().enumerate().map(view).collect();
    number_namesakes(&mut views);
    views
}

fn name(own: &Traits, mut others: Vec<&Traits>, spec: &ProtocolSpec) -> String {
    let mut parts = Vec::new();
    if !own.title.is_empty() && others.iter().any(|other| other.title != own.title) {
        parts.push(own.title.to_owned());
        others.retain(|other| other.title == own.title);
    }

    if own.is_story && !others.iter().any(|other| other.is_story) {
        return parts.pop().unwrap_or_else(|| "The story".to_owned());
    }

    parts.extend(telling_settings(own, &others));
    others.retain(|other| other.settings == own.settings);

    if parts.is_empty() || !others.is_empty() {
        parts.push(telling_action(own, &others, spec));
    }
    parts.join("; ")
}

/// Returns the settings that another branch doesn't share, rarest first. Defaults are only named if nothing else is.
fn telling_settings(own: &Traits, others: &[&Traits]) -> Vec<String> {
    let shared_by = |n: usize| others.iter().filter(|other| other.settings[n] == own.settings[n]).count();
    let mut telling: Vec<usize> = (0..own.settings.len()).filter(|n| shared_by(*n) < others.len()).collect();
    if telling.iter().any(|n| !own.settings[*n].is_default) {
        telling.retain(|n| !own.settings[*n].is_default);
    }
    telling.sort_by_key(|n| shared_by(*n));

    let mut labels: Vec<String> =
        telling.iter().take(MAX_SETTINGS).map(|n| own.settings[*n].label.clone()).collect();
    if telling.len() > MAX_SETTINGS {
        labels.push(format!("and {} more", telling.len() - MAX_SETTINGS));
    }
    labels
}

/// Describes the first action that is unique to a branch, or else its last action.
fn telling_action(own: &Traits, others: &[&Traits], spec: &ProtocolSpec) -> String {
    let shared = |other: &&Traits| {
        own.actions.iter().zip(&other.actions).take_while(|(one, other)| one == other).count()
    };
    let describe = |(action, at): &TimedAction| {
        let words = summary(action, spec, None);
        at.map_or_else(|| words.clone(), |at| format!("{words} at {}", instant(at)))
    };

    match (own.actions.get(others.iter().map(shared).max().unwrap_or(0)), own.actions.last()) {
        (Some(unique), _) => describe(unique),
        (None, Some(last)) => format!("{}, then nothing", describe(last)),
        (None, None) => "No actions".to_owned(),
    }
}

/// Numbers the branches that still share a name, such as two that only differ in their captions.
fn number_namesakes(views: &mut [NamedBranchView]) {
    let mut sorted: Vec<&mut NamedBranchView> = views.iter_mut().collect();
    sorted.sort_by(|one, other| (&one.name, &one.text).cmp(&(&other.name, &other.text)));

    for namesakes in sorted.chunk_by_mut(|one, other| one.name == other.name).filter(|all| all.len() > 1) {
        for (number, view) in (1..).zip(namesakes) {
            view.name = format!("{} ({number})", view.name);
        }
    }
}

fn traits_of<'a>(scenario: &'a Scenario, spec: &ProtocolSpec) -> Traits<'a> {
    let has_captions = scenario.lines.iter().any(|line| matches!(line, Line::Caption(_)));
    Traits {
        title: &scenario.title,
        is_story: scenario.left.is_none() && has_captions,
        settings: settings(&scenario.config, spec),
        actions: actions(scenario),
    }
}

/// Returns the settings that the user can switch.
fn settings(config: &Config, spec: &ProtocolSpec) -> Vec<Setting> {
    let switched = config.switched();
    let rules = (0u8..).map(RuleId).zip(spec.rules).map(|(id, rule)| {
        let is_default = !switched.has(id);
        let state = if is_default == rule.is_extra() { "off" } else { "on" };
        let requirement = rule.words.split(". ").next().unwrap_or_default().trim_end_matches('.');
        Setting { label: format!("Rule {state}: {requirement}"), is_default }
    });
    let options = spec.options.iter().zip(&config.options).map(|(option, value)| Setting {
        label: option.setting(*value),
        is_default: *value == option.default,
    });
    rules.chain(options).collect()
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
