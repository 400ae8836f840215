//! Carries the user's actions over to another run by role.
//!
//! `crash n2` often means "crash the leader", but another protocol or seed may have elected a different server. So each
//! run has one mapping from the user's servers to its own, and every name in every action goes through it.

use crate::play::cluster::Cluster;
use protocol::{NodeId, NodeSet, RoleKind};
use sim::{Action, Addr, Change, Filter, MessageRef, Place, Target};

/// The server that stands in for each of the user's servers in one run.
pub(super) struct Seats(Vec<NodeId>);

impl Seats {
    /// Starts with every server standing in for its namesake.
    pub(super) fn new(servers: u8) -> Seats {
        Seats((1..=servers).map(NodeId).collect())
    }

    /// Makes this run's leader stand in for the user's, unless the faults in force treat the two differently.
    pub(super) fn match_leader(&mut self, users_leader: NodeId, cluster: &dyn Cluster) {
        let Some(leader) = leader_of(cluster) else { return };
        let stand_in = self.0[users_leader.slot()];

        if leader != stand_in && are_treated_alike(cluster, leader, stand_in) {
            self.0.iter_mut().for_each(|seat| *seat = swapped(*seat, leader, stand_in));
        }
    }

    /// Replaces the user's servers in an action with this run's. A leader is called `leader`, because the timeline
    /// labels a fault once for all the runs.
    pub(super) fn rename(&self, action: &mut Action, cluster: &dyn Cluster) {
        let leader = cluster.leader().filter(|_| cluster.spec().has_leader);
        for target in targets_mut(action) {
            if let Target::Node(node) = *target
                && let Some(seat) = self.0.get(node.slot())
            {
                *target = if leader == Some(*seat) { Target::Leader } else { Target::Node(*seat) };
            }
        }
    }
}

/// Returns a run's leader. In a protocol without a standing leader, that is the highest proposer at work.
pub(super) fn leader_of(cluster: &dyn Cluster) -> Option<NodeId> {
    let spec = cluster.spec();
    if spec.has_leader {
        return cluster.leader();
    }

    let statuses = cluster.servers().filter_map(|server| Some((server.status()?, server.id())));
    let active = statuses.filter(|(status, _)| spec.roles[usize::from(status.role)].kind != RoleKind::Idle);
    active.max_by_key(|(status, _)| status.term).map(|(_, node)| node)
}

fn swapped(node: NodeId, one: NodeId, other: NodeId) -> NodeId {
    match node {
        _ if node == one => other,
        _ if node == other => one,
        _ => node,
    }
}

/// Returns true if two servers could trade places without any change to the settings or to the faults in force.
fn are_treated_alike(cluster: &dyn Cluster, one: NodeId, other: NodeId) -> bool {
    let config = cluster.config();
    let members = cluster.server(one).and_then(|server| server.members()).unwrap_or_default();
    let treatment = |node: NodeId| {
        let server = cluster.server(node)?;
        let state = (server.is_up(), server.is_paused(), cluster.timers_held(node));
        let clock = (server.rate(), server.ahead_at(cluster.now()));
        let disk = (server.disk_latency(), server.damaged());
        let groups = [members.voters, members.old_voters, members.learners, config.liars()];
        let preset = config.presets.iter().find(|preset| preset.node == node);
        Some((state, clock, disk, groups.map(|group| group.has(node)), preset))
    };

    let swap = |end: Addr| match end {
        Addr::Server(node) => Addr::Server(swapped(node, one, other)),
        Addr::Client(_) => end,
    };
    let link = |from: Addr, to: Addr| (cluster.is_cut(from, to), cluster.link(from, to));
    let is_same_link = |from: Addr, to: Addr| from == to || link(from, to) == link(swap(from), swap(to));
    let ends = cluster.places();

    let holds = cluster.held_messages();
    let is_same_hold = |mut filter: Filter| {
        for target in servers_mut(filter.from.iter_mut().chain(&mut filter.to)) {
            if let Target::Node(node) = target {
                *node = swapped(*node, one, other);
            }
        }
        holds.contains(&filter)
    };

    treatment(one) == treatment(other)
        && ends.iter().all(|from| ends.iter().all(|to| is_same_link(*from, *to)))
        && holds.iter().copied().all(is_same_hold)
}

/// Replaces roles such as `follower.1` with the servers that they mean in this cluster.
pub(super) fn resolve(action: &mut Action, cluster: &dyn Cluster) {
    for target in targets_mut(action) {
        *target = cluster.node(*target).map_or(*target, Target::Node);
    }
}

/// Returns the servers that an action singles out. For a partition, those are the ones in a minority.
pub(super) fn singled_out(action: &Action, cluster: &dyn Cluster) -> NodeSet {
    let mut action = action.clone();
    match &mut action {
        // A client looks for the leader by itself.
        Action::Submit { to, .. } => *to = to.or(Some(Target::Leader)),
        Action::Partition(groups) => groups.retain(|group| {
            let servers = group.iter().filter(|place| matches!(place, Place::Server(_)));
            2 * servers.count() <= usize::from(cluster.config().servers)
        }),
        _ => {}
    }

    NodeSet::of(targets_mut(&mut action).into_iter().filter_map(|target| cluster.node(*target).ok()))
}

/// Makes a crash, a partition or a request that names `leader` go to the given server.
pub(super) fn name_leader(action: &mut Action, leader: NodeId) {
    if matches!(action, Action::Crash(_) | Action::Partition(_) | Action::Submit { .. }) {
        let leaders = targets_mut(action).into_iter().filter(|target| **target == Target::Leader);
        leaders.for_each(|target| *target = Target::Node(leader));
    }
}

/// Returns every server that an action names.
fn targets_mut(action: &mut Action) -> Vec<&mut Target> {
    match action {
        Action::Crash(node)
        | Action::Restart(node)
        | Action::Pause(node)
        | Action::PauseFor(node, _)
        | Action::Resume(node)
        | Action::Sync(node)
        | Action::Wipe(node)
        | Action::Snapshot(node)
        | Action::Disk { node, .. }
        | Action::Damage { node, .. }
        | Action::Clock { node, .. }
        | Action::SetClock { node, .. }
        | Action::Fire { node, .. } => vec![node],
        Action::Submit { to: node, .. } | Action::HoldTimers(node) | Action::ReleaseTimers(node) => {
            node.iter_mut().collect()
        }
        Action::Transfer { from, to } => vec![from, to],
        Action::Change { change: Change::Add(node) | Change::Learn(node) | Change::Remove(node), at } => {
            vec![node, at]
        }
        Action::Change { change: Change::To(nodes), at } => nodes.iter_mut().chain([at]).collect(),
        Action::Cut { from, to, .. }
        | Action::Restore { a: from, b: to }
        | Action::Network { ends: Some((from, to)), .. }
        | Action::Deliver(MessageRef { from, to, .. })
        | Action::Drop(MessageRef { from, to, .. })
        | Action::Duplicate(MessageRef { from, to, .. })
        | Action::Delay(MessageRef { from, to, .. }, _) => servers_mut([from, to]),
        Action::HoldMessages(filter)
        | Action::HoldMessagesFor(filter, _)
        | Action::ReleaseMessages(filter) => servers_mut(filter.from.iter_mut().chain(&mut filter.to)),
        Action::Partition(groups) => servers_mut(groups.iter_mut().flatten()),
        Action::Network { ends: None, .. } | Action::Heal | Action::Retry(_) | Action::AutoRetry(_) => {
            Vec::new()
        }
    }
}

fn servers_mut<'a>(places: impl IntoIterator<Item = &'a mut Place>) -> Vec<&'a mut Target> {
    let server = |place: &'a mut Place| match place {
        Place::Server(target) => Some(target),
        Place::Client(_) => None,
    };
    places.into_iter().filter_map(server).collect()
}
