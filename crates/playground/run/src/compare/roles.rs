//! Prepares a user's run for a comparison, without changing any of its events.
//!
//! `crash n2` often means "crash the leader", but another protocol may have elected a different server. And `until`
//! waits for the slowest protocol, which would move the user's later actions.

use super::play::Play;
use crate::open::Protocols;
use crate::views::Error;
use protocol::{NodeId, Pace, ProtocolSpec};
use scenario::{Line, Scenario};
use sim::{Action, Place, Target};

/// Returns true if a protocol elects a leader without waiting for a client request.
pub(super) fn elects_unprompted(spec: &ProtocolSpec) -> bool {
    spec.paces.iter().any(|(pace, _)| matches!(pace, Pace::ElectionTimeoutMin | Pace::Patience))
}

/// Replaces each `until` with the moment at which it ends in the scenario's own run. One that holds after the last
/// action is kept, so that the comparison lasts until it holds in every protocol.
///
/// # Errors
/// Fails if the protocol is unknown.
pub(super) fn fix_times(protocols: &Protocols, scenario: &mut Scenario) -> Result<(), Error> {
    let acts = |line: &Line| matches!(line, Line::Act { .. } | Line::Invite { .. } | Line::DeliverAll);
    let last_action = scenario.lines.iter().rposition(acts).unwrap_or_default();
    let mut play = Play::new(protocols, scenario)?;
    let mut lines = scenario.lines.clone();

    for (index, line) in lines.iter_mut().enumerate().filter(|(_, line)| matches!(line, Line::Until { .. })) {
        play.play_to_line(scenario, index + 1);
        if index < last_action || play.has_failed(index) {
            *line = Line::At(play.moment());
        }
    }

    scenario.lines = lines;
    Ok(())
}

/// Replaces a server's name with `leader` where it crashes or is cut off while leading, and with `last-crashed`
/// where it restarts.
///
/// # Errors
/// Fails if the protocol is unknown.
pub(super) fn name_by_role(protocols: &Protocols, scenario: &mut Scenario) -> Result<(), Error> {
    let mut play = Play::new(protocols, scenario)?;
    let mut lines = scenario.lines.clone();

    for (index, line) in lines.iter_mut().enumerate() {
        let Line::Act { action, .. } = line else { continue };
        play.play_to_line(scenario, index);
        let leader = play.resolve_target(Target::Leader);
        let last_crashed = play.resolve_target(Target::LastCrashed);
        let is = |node: &Target, role: Option<NodeId>| role.map(Target::Node) == Some(*node);

        match action {
            Action::Crash(node) if is(node, leader) => *node = Target::Leader,
            Action::Restart(node) if is(node, last_crashed) => *node = Target::LastCrashed,
            Action::Partition(groups)
                if leader.is_some_and(|leader| isolates_one_server(leader, groups, scenario)) =>
            {
                *groups = vec![vec![Place::Server(Target::Leader)]];
            }
            _ => {}
        }
    }

    scenario.lines = lines;
    Ok(())
}

/// Makes a crash, a partition or a request that names `leader` go to the given server.
pub(super) fn name_leader(action: &mut Action, leader: NodeId) {
    let name = |target: &mut Target| {
        if *target == Target::Leader {
            *target = Target::Node(leader);
        }
    };

    match action {
        Action::Crash(target) | Action::Submit { to: Some(target), .. } => name(target),
        Action::Partition(groups) => {
            for place in groups.iter_mut().flatten() {
                if let Place::Server(target) = place {
                    name(target);
                }
            }
        }
        _ => {}
    }
}

/// Returns true if a partition isolates one server from all the others and doesn't involve any client.
fn isolates_one_server(node: NodeId, groups: &[Vec<Place>], scenario: &Scenario) -> bool {
    let own = [Place::Server(Target::Node(node))];
    let others: Vec<&Place> = groups.iter().filter(|group| **group != own).flatten().collect();
    let rest = usize::from(scenario.config.servers) - 1;
    let is_whole = others.is_empty() || groups.len() == 2 && others.len() == rest;

    groups.iter().any(|group| *group == own)
        && is_whole
        && others.iter().all(|place| matches!(place, Place::Server(_)))
}
