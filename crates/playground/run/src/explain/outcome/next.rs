//! Suggests the user's next action: break something if the cluster is healthy, or repair it if it has stalled.

use super::health::ClusterHealth;
use crate::frame::{NextAct, NodeFrame};
use crate::play::next_write::NextWrite;
use crate::play::session::RunSession;
use protocol::NodeId;
use scenario::print_action;
use sim::{Action, Place, Target};

pub(super) fn next_action(session: &RunSession, health: &ClusterHealth<'_>) -> Option<NextAct> {
    let frame = health.frame;
    if let Some(rule) = frame.off.first().filter(|_| !frame.checks.broken.is_empty()) {
        let words = "Switch it on again".to_owned();
        return Some(NextAct { words, line: String::new(), rule: Some(rule.key), harms: false });
    }

    let offer = |label: String, action: Action, is_fault: bool| NextAct {
        words: label,
        line: print_action(&action, session.spec()),
        rule: None,
        harms: is_fault,
    };

    let down: Vec<Target> = frame.nodes.iter().filter(|node| !node.up).map(target).collect();
    let tried: Vec<&Action> = session.user_actions().map(|past| &past.action).collect();
    let breaks =
        |action: &&&Action| matches!(action, Action::Crash(_) | Action::Cut { .. } | Action::Partition(_));
    let crashed = if let Some(Action::Crash(node)) = tried.iter().rfind(breaks) { Some(*node) } else { None };
    let restart = || {
        let node = crashed.filter(|node| down.contains(node)).or(down.last().copied())?;
        Some(offer(format!("Restart {node}"), Action::Restart(node), false))
    };

    let leader = health.leader();
    let is_stalled = !frame.meter.connected || health.journal.spec.has_leader && leader.is_none();
    if is_stalled && !down.is_empty() && (crashed.is_some() || frame.cuts.is_empty()) {
        return restart();
    }
    if !frame.cuts.is_empty() {
        let label = if frame.groups.is_empty() { "Restore all links" } else { "Heal the partition" };
        return Some(offer(label.to_owned(), Action::Heal, false));
    }

    let mut idle = health.clients.iter().filter(|client| client.busy_with().is_none());
    let save = idle.next().or(health.clients.first()).map(|client| {
        let op = NextWrite::of(session.cluster()).op();
        let action = Action::Submit { client: client.id, to: leader.map(target), op };
        offer(format!("Write {}", frame.next_requests.pair), action, false)
    });
    if !health.journal.spec.has_leader && !health.is_busy() && save.is_some() {
        return save;
    }

    let victim = leader.or_else(|| frame.nodes.iter().find(|node| node.up))?;
    let count = |like: fn(&Action) -> bool| tried.iter().filter(|action| like(action)).count();
    let crashes = count(|action| matches!(action, Action::Crash(_)));
    let crash = |too: &str| offer(format!("Crash {}{too}", victim.name), Action::Crash(target(victim)), true);
    if !down.is_empty() {
        return if crashes < 2 { Some(crash(" too")) } else { restart() };
    }

    let mut offers = vec![(crashes, crash(""))];
    let others = frame.nodes.iter().filter(|node| node.id != victim.id);
    let others: Vec<Place> = others.map(|node| Place::Server(target(node))).collect();
    if !others.is_empty() {
        let cut = Action::Partition(vec![vec![Place::Server(target(victim))], others]);
        let cuts = count(|action| matches!(action, Action::Partition(_)));
        offers.push((cuts, offer(format!("Cut {} off", victim.name), cut, true)));
    }
    offers.extend(save.map(|save| (count(|action| matches!(action, Action::Submit { .. })), save)));

    // Suggest whichever action the user has tried least often; ties go to the first.
    offers.into_iter().min_by_key(|(count, _)| *count).map(|(_, act)| act)
}

fn target(node: &NodeFrame) -> Target {
    Target::Node(NodeId(node.id))
}
