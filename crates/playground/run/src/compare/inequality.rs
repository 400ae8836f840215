//! Says how the runs of a comparison were set up or treated differently, which their results may be due to.

use super::roles::elects_unprompted;
use super::verdict::format_ms;
use crate::play::tally::{LeaderChange, Tally};
use protocol::ProtocolSpec;
use protocol::phrase::{capitalised, listed};

/// How many settings or actions one clause names. The table lists all of them.
const MAX_NAMED: usize = 3;

/// A part of the scenario that one protocol's run goes without.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Omission {
    /// A setting, worded to follow “has”.
    Setting(String),
    /// An action, as a scenario line.
    Action(String),
}

/// The omissions of one kind that the same protocols have in common.
struct Group<'a> {
    /// For each protocol, whether its run goes without them.
    is_omitted: Vec<bool>,
    is_action: bool,
    items: Vec<&'a str>,
}

/// Returns a sentence for each way in which the runs were unequal, or an empty string if they weren't.
pub(super) fn caveat(specs: &[&ProtocolSpec], omissions: &[Vec<Omission>], tallies: &[Tally]) -> String {
    let mut clauses: Vec<String> = groups(omissions).iter().map(|group| clause(specs, group)).collect();
    clauses.extend(early_request(specs, tallies));
    clauses.extend(missed_leader(specs, tallies));

    let sentences: Vec<String> = clauses.iter().map(|clause| format!("{}.", capitalised(clause))).collect();
    sentences.join(" ")
}

/// Groups what only some of the runs go without.
fn groups(omissions: &[Vec<Omission>]) -> Vec<Group<'_>> {
    let mut groups: Vec<Group<'_>> = Vec::new();
    for omission in omissions.iter().flatten() {
        let is_omitted: Vec<bool> = omissions.iter().map(|own| own.contains(omission)).collect();
        let is_action = matches!(omission, Omission::Action(_));
        let (Omission::Setting(item) | Omission::Action(item)) = omission;

        match groups.iter_mut().find(|group| group.is_omitted == is_omitted && group.is_action == is_action) {
            Some(group) if group.items.contains(&item.as_str()) => {}
            Some(group) => group.items.push(item),
            None => groups.push(Group { is_omitted, is_action, items: vec![item] }),
        }
    }

    groups.retain(|group| group.is_omitted.contains(&false));
    groups
}

fn clause(specs: &[&ProtocolSpec], Group { is_omitted, is_action, items }: &Group<'_>) -> String {
    let quote = |item: &&str| if *is_action { format!("“{item}”") } else { (*item).to_owned() };
    let mut named: Vec<String> = items.iter().take(MAX_NAMED).map(quote).collect();
    if items.len() > MAX_NAMED {
        named.push(format!("{} more", items.len() - MAX_NAMED));
    }

    let (without, with) = names(specs, is_omitted);
    if *is_action {
        format!("{} couldn't perform {}", listed(&without), listed(&named))
    } else {
        format!("only {} {} {}", listed(&with), if with.len() == 1 { "has" } else { "have" }, listed(&named))
    }
}

/// Names the protocols that were still waiting for their first election when the first request was sent, if only
/// some were. What becomes of that request mostly depends on their timers.
fn early_request(specs: &[&ProtocolSpec], tallies: &[Tally]) -> Option<String> {
    let sent_at = tallies.iter().flat_map(|tally| &tally.answers).map(|answer| answer.op.invoked_at).min()?;
    let is_waiting = |(spec, tally): (&&ProtocolSpec, &Tally)| {
        elects_unprompted(spec) && tally.leader_changes.first().is_none_or(|first| first.at.0 > sent_at)
    };

    let flags: Vec<bool> = specs.iter().zip(tallies).map(is_waiting).collect();
    let (waiting, ready) = names(specs, &flags);
    let is_unequal = !waiting.is_empty() && !ready.is_empty();
    is_unequal.then(|| format!("{} had no leader yet when the first request was sent", listed(&waiting)))
}

/// Describes the first fault that only cost some protocols their leader, because the others had another or none.
fn missed_leader(specs: &[&ProtocolSpec], tallies: &[Tally]) -> Option<String> {
    let is_hit_at = |at| -> Vec<bool> {
        let is_loss = |change: &LeaderChange| change.at == at && !change.fault.is_empty();
        tallies.iter().map(|tally| tally.leader_changes.iter().any(is_loss)).collect()
    };

    let losses =
        tallies.iter().flat_map(|tally| &tally.leader_changes).filter(|change| !change.fault.is_empty());
    let at = losses.map(|loss| loss.at).filter(|at| is_hit_at(*at).contains(&false)).min()?;
    let (hit, _) = names(specs, &is_hit_at(at));
    Some(format!("the fault at {} only hit a leader in {}", format_ms(at.0), listed(&hit)))
}

/// Returns the names of the protocols whose flag is set, and those of the others.
fn names(specs: &[&ProtocolSpec], flags: &[bool]) -> (Vec<&'static str>, Vec<&'static str>) {
    let with = |wanted: bool| {
        specs.iter().zip(flags).filter(|(_, flag)| **flag == wanted).map(|(spec, _)| spec.name).collect()
    };
    (with(true), with(false))
}
