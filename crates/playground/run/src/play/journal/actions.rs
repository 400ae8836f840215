//! Records the user's actions, with their targets resolved.

use super::event::{Abandoned, Happening, UserAction};
use super::{Context, Journal};
use crate::play::cluster::{Cluster, Server};
use protocol::{Fact, MemberChange, NodeId, NodeSet, RoleKind, Verdict};
use sim::{Action, Addr, Change, Place, Target};

impl Journal {
    /// Records an action that has just been performed.
    pub(super) fn note_action(&mut self, cx: &Context<'_>, action: &Action) {
        if let (Action::Wipe(_), Some(node)) = (action, cx.node()) {
            self.servers[node.slot()].log.clear();
        }
        if matches!(action, Action::Change { .. } | Action::Transfer { .. }) {
            self.abandoned = None;
        }

        if !matches!(action, Action::Deliver(_) | Action::AutoRetry(_)) {
            let leader = self.with_role(RoleKind::Leading).first().copied();
            self.incumbent =
                leader.filter(|leader| !self.lacks_quorum(leader)).map(|leader| (leader.id, leader.reach));
        }

        // In manual mode, deliveries take the place of time passing.
        if !matches!(action, Action::Deliver(_)) {
            self.push(Happening::Acted(resolved(cx, action).unwrap_or(UserAction::Other)));
        }
    }

    /// Notes that a leader has given up the addition or the handover that an action asked for.
    pub(super) fn note_abandoned(&mut self, cx: &Context<'_>) {
        for (leader, firing) in cx.seen.firings.iter().filter(|(_, firing)| firing.verdict == Verdict::Held) {
            let (server, is_addition) = match self.spec.rule(firing.rule).key {
                "give-up-adding" => (firing.field("learner"), true),
                "give-up-transfer" => (firing.field("successor"), false),
                _ => continue,
            };

            let (leader, term, position) = (*leader, self.server(*leader).term(), self.now.position);
            self.abandoned = server.map(|server| Abandoned { leader, term, server, is_addition, position });
            self.has_changed = true;
        }
    }
}

fn resolved(cx: &Context<'_>, action: &Action) -> Option<UserAction> {
    let addr = |place: &Place| match place {
        Place::Server(target) => cx.cluster.node(*target).ok().map(Addr::Server),
        Place::Client(client) => Some(Addr::Client(*client)),
    };

    // A target such as `leader` may no longer resolve, so the event's own location names the server.
    Some(match action {
        Action::Submit { client, to, op } => UserAction::Submit {
            client: *client,
            to: cx.seen.requested.or_else(|| cx.cluster.node((*to)?).ok()),
            op: op.clone(),
            is_queued: cx.seen.requested.is_none(),
        },
        Action::Crash(_) => UserAction::Crash(cx.node()?),
        Action::Wipe(_) => UserAction::Wipe(cx.node()?),
        Action::Restart(_) => UserAction::Restart(cx.node()?),
        Action::Pause(_) => UserAction::Pause(cx.node()?),
        Action::PauseFor(_, length) => UserAction::PauseFor(cx.node()?, *length),
        Action::Resume(_) => UserAction::Resume(cx.node()?),
        Action::Partition(_) => UserAction::Partition(smaller_side(cx.cluster)),
        Action::Heal => UserAction::Heal,
        Action::AutoRetry(_) => UserAction::SwitchRetries,
        Action::ReleaseTimers(None) => UserAction::ReleaseTimers,
        Action::Cut { from, to, .. } => UserAction::Cut { from: addr(from)?, to: addr(to)? },
        Action::Restore { a, b } => UserAction::Restore(addr(a)?, addr(b)?),
        Action::Change { change, .. } => UserAction::Change(member_change(cx.cluster, change)?),
        Action::Fire { .. } => UserAction::Fire(cx.node()?),
        Action::Snapshot(_) => cx.seen.facts.iter().find_map(|(node, fact)| match fact {
            Fact::Compacted { index } => Some(UserAction::Snapshot(*node, *index)),
            _ => None,
        })?,
        _ => return None,
    })
}

fn member_change(cluster: &dyn Cluster, change: &Change) -> Option<MemberChange> {
    let node = |target: &Target| cluster.node(*target).ok();
    Some(match change {
        Change::Add(target) => MemberChange::Add(node(target)?),
        Change::Learn(target) => MemberChange::Learn(node(target)?),
        Change::Remove(target) => MemberChange::Remove(node(target)?),
        Change::To(targets) => MemberChange::To(NodeSet::of(targets.iter().filter_map(node))),
    })
}

/// Returns the smaller side of a partition that splits the servers in two.
fn smaller_side(cluster: &dyn Cluster) -> Option<NodeSet> {
    let all = NodeSet::of(cluster.servers().map(Server::id));
    let side_of = |node: NodeId| {
        let is_linked = |other: &NodeId| !cluster.is_cut(Addr::Server(node), Addr::Server(*other));
        NodeSet::of(all.iter().filter(is_linked)).with(node)
    };

    let one = side_of(all.iter().next()?);
    let other = side_of(all.difference(one).iter().next()?);
    (one.union(other) == all).then_some(if one.len() < other.len() { one } else { other })
}
