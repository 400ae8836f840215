//! Rewrites faults to target a role instead of a named server.
//!
//! `crash n2` often means "crash the leader", but another protocol may have elected a different server.

use super::play::Play;
use crate::open::Protocols;
use crate::views::Error;
use protocol::{NodeId, Pace, ProtocolSpec, Span};
use scenario::{Expr, Line, Scenario};
use sim::{Action, Place, Target};

/// How long to wait for the other protocols to elect a leader before the fault is applied.
const ELECTION_WAIT: Span = Span::ms(5_000);

/// Returns true if a protocol elects a leader without waiting for a client request.
pub(super) fn elects_unprompted(spec: &ProtocolSpec) -> bool {
    spec.paces.iter().any(|(pace, _)| matches!(pace, Pace::ElectionTimeoutMin | Pace::Patience))
}

/// Replaces a server's name with `leader` where it crashes or is cut off while leading, and with `last-crashed`
/// where it restarts. The scenario's own run doesn't change.
///
/// # Errors
/// Fails if the protocol is unknown.
pub(super) fn name_by_role(protocols: &Protocols, scenario: &mut Scenario) -> Result<(), Error> {
    let mut play = Play::new(protocols, scenario)?;
    let mut lines = Vec::new();
    let mut left = scenario.left;

    for (index, line) in scenario.lines.iter().enumerate() {
        play.play_to_line(scenario, index);
        let leader = play.resolve_target(Target::Leader);
        let last_crashed = play.resolve_target(Target::LastCrashed);
        let is = |node: &Target, role: Option<NodeId>| role.map(Target::Node) == Some(*node);

        let mut line = line.clone();
        let Line::Act { action, .. } = &mut line else {
            lines.push(line);
            continue;
        };

        let by_role = match action {
            Action::Crash(node) if is(node, leader) => Action::Crash(Target::Leader),
            Action::Partition(groups)
                if leader.is_some_and(|leader| isolates_one_server(leader, groups, scenario)) =>
            {
                Action::Partition(vec![vec![Place::Server(Target::Leader)]])
            }
            Action::Restart(node) if is(node, last_crashed) => Action::Restart(Target::LastCrashed),
            _ => action.clone(),
        };

        if by_role != *action && !matches!(by_role, Action::Restart(_)) {
            left = left.map(|left| left + usize::from(left > lines.len()));
            lines.push(Line::Until { condition: Expr::Server(Target::Leader), within: ELECTION_WAIT });
        }

        *action = by_role;
        lines.push(line);
    }

    (scenario.lines, scenario.left) = (lines, left);
    Ok(())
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
