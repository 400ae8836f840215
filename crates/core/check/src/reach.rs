//! Works out which servers can communicate, and therefore whether the cluster should be making progress.
//!
//! The liveness meter uses this to distinguish a stalled protocol from a cluster that simply has no connected
//! quorum.

use protocol::{Members, NodeId, NodeSet, Protocol, Quorums, RoleKind};
use sim::{Addr, Sim};

/// The loss probability of a link that loses every message, in millionths.
const TOTAL_LOSS: u32 = 1_000_000;

/// A quorum of servers that are up and connected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The servers in the group, or an empty set if no quorum is connected.
    pub servers: NodeSet,
    /// The server that can reach all the others, if they can't all reach each other.
    pub hub: Option<NodeId>,
}

/// The current connectivity of the cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reach {
    /// For each server, a bit mask of the servers it can exchange messages with, including itself.
    servers: Vec<u32>,
    /// The members of the cluster.
    members: Members,
    quorums: Quorums,
    /// The leaders that the group was computed for. See [`leaders`].
    leaders: NodeSet,
    pub(crate) group: Group,
    /// A bit mask of the clients that can exchange messages with every server in the group.
    clients: u32,
    /// Whether any messages or timers are held, in which case progress can't be expected.
    pub(crate) held: bool,
}

impl Reach {
    /// Recomputes connectivity. Returns true if the group gained a server or changed its hub, or the last
    /// hold was released.
    pub(crate) fn observe<P: Protocol>(&mut self, sim: &Sim<P>, members: Members, quorums: Quorums) -> bool {
        let (old_group, was_held) = (self.group, self.held);

        let servers = between_servers(sim, members);
        let leaders = leaders(sim, quorums);
        if servers != self.servers || members != self.members || leaders != self.leaders {
            (self.servers, self.members) = (servers, members);
            (self.quorums, self.leaders) = (quorums, leaders);
            self.group = group(&self.servers, members, quorums);
            if self.group.servers.is_empty() {
                self.group = self.group_with_leader().unwrap_or_default();
            }
        }

        self.clients = clients(sim, self.group.servers);
        self.held = !sim.held_messages().is_empty() || !sim.held_timers().is_empty();

        self.group.hub != old_group.hub
            || self.group.servers.iter().any(|node| !old_group.servers.has(node))
            || was_held && !self.held
    }

    /// Whether connectivity was last computed for this configuration and the current leaders.
    pub(crate) fn is_computed_for<P: Protocol>(&self, sim: &Sim<P>, members: Members) -> bool {
        self.members == members && self.leaders == leaders(sim, self.quorums)
    }

    /// Whether a leader can reach enough servers to commit, counting itself.
    pub(crate) fn can_commit(&self, node: NodeId) -> bool {
        self.servers.get(node.slot()).is_some_and(|reached| {
            let (have, of) = self.members.count(NodeSet::from_bits((*reached).into()));
            have >= self.quorums.to_commit(of)
        })
    }

    /// Returns a group that is too small to elect a leader, but already has one and can commit.
    fn group_with_leader(&self) -> Option<Group> {
        let leader = self.leaders.iter().find(|leader| self.can_commit(*leader))?;
        let reached = self.servers[leader.slot()];
        let hub = (!is_fully_connected(&self.servers, reached)).then_some(leader);
        Some(Group { servers: NodeSet::from_bits(reached.into()), hub })
    }

    /// Whether the client in this slot can reach the whole group.
    pub(crate) fn has_client(&self, slot: usize) -> bool {
        self.clients >> slot & 1 == 1
    }
}

/// Returns the servers that are leading, if that affects who can make progress. With majorities it doesn't,
/// because a group that can commit can also elect a leader.
fn leaders<P: Protocol>(sim: &Sim<P>, quorums: Quorums) -> NodeSet {
    if !quorums.is_flexible() {
        return NodeSet::default();
    }

    let leads = |core: &P| sim.spec().roles[usize::from(core.status().role)].kind == RoleKind::Leading;
    let leading = sim.machines().iter().filter(|machine| machine.core.as_deref().is_some_and(leads));
    NodeSet::of(leading.map(|machine| machine.id))
}

/// Whether messages can get through in both directions between two endpoints.
fn is_open<P: Protocol>(sim: &Sim<P>, one: Addr, other: Addr) -> bool {
    let gets_through = |from, to| !sim.is_cut(from, to) && sim.link(from, to).loss < TOTAL_LOSS;
    gets_through(one, other) && gets_through(other, one)
}

/// For each server, returns a bit mask of the servers it can exchange messages with. The mask is empty if the
/// server is down, paused or not a voter.
fn between_servers<P: Protocol>(sim: &Sim<P>, members: Members) -> Vec<u32> {
    let machines = sim.machines();
    let counts = |node: NodeId| members.counted().has(node);
    let is_active: Vec<bool> =
        machines.iter().map(|machine| machine.is_up() && !machine.paused && counts(machine.id)).collect();

    let at = |slot: usize| Addr::Server(machines[slot].id);
    let are_connected =
        |a: usize, b: usize| is_active[a] && is_active[b] && (a == b || is_open(sim, at(a), at(b)));
    let slots = || 0..machines.len();
    slots().map(|a| slots().filter(|b| are_connected(a, *b)).fold(0, |set, b| set | 1 << b)).collect()
}

/// Returns a bit mask of the clients that can exchange messages with all of `servers`.
fn clients<P: Protocol>(sim: &Sim<P>, servers: NodeSet) -> u32 {
    let reaches = |client: &&sim::Client| {
        servers.iter().all(|node| is_open(sim, Addr::Client(client.id), Addr::Server(node)))
    };
    sim.clients().iter().filter(reaches).fold(0, |set, client| set | 1 << client.id.slot())
}

/// Returns the servers that can elect a leader and commit: a fully connected quorum, or failing that, a quorum
/// that one server can reach.
fn group(reach: &[u32], members: Members, quorums: Quorums) -> Group {
    let hub = |slot: usize| NodeId(u8::try_from(slot + 1).unwrap_or(u8::MAX));
    let (set, hub) = match (largest_clique(reach, members, quorums), best_hub(reach, members, quorums)) {
        (0, Some(slot)) => (reach[slot], Some(hub(slot))),
        (all, _) => (all, None),
    };
    Group { servers: NodeSet::from_bits(set.into()), hub }
}

/// Whether all the servers in a group can reach each other.
fn is_fully_connected(reach: &[u32], group: u32) -> bool {
    (0..reach.len()).filter(|slot| group >> slot & 1 == 1).all(|slot| group & !reach[slot] == 0)
}

/// Whether a group is large enough to elect a leader and commit.
fn can_recover(group: u32, members: Members, quorums: Quorums) -> bool {
    let (have, of) = members.count(NodeSet::from_bits(group.into()));
    have >= quorums.to_recover(of)
}

/// Returns the largest fully connected group if it is a quorum, and 0 otherwise. Ties go to the lowest ids.
fn largest_clique(reach: &[u32], members: Members, quorums: Quorums) -> u32 {
    let larger = |best: u32, group: u32| if group.count_ones() > best.count_ones() { group } else { best };
    let group = (0..1_u32 << reach.len()).filter(|group| is_fully_connected(reach, *group)).fold(0, larger);
    if can_recover(group, members, quorums) { group } else { 0 }
}

/// Returns the first of the best-connected servers, if it can reach a quorum.
fn best_hub(reach: &[u32], members: Members, quorums: Quorums) -> Option<usize> {
    let count = |slot: &usize| reach[*slot].count_ones() as usize;
    let best = (0..reach.len()).rev().max_by_key(count)?;
    can_recover(reach[best], members, quorums).then_some(best)
}

#[cfg(test)]
mod tests {
    use super::*;
    use Quorums::Majorities;

    /// A configuration in which every server is a voter.
    fn all(servers: u8) -> Members {
        Members::of(NodeSet::of((1..=servers).map(NodeId)))
    }

    #[test]
    fn the_largest_group_is_a_fully_connected_majority() {
        assert_eq!(largest_clique(&[0b111, 0b111, 0b111], all(3), Majorities), 0b111);
        assert_eq!(largest_clique(&[0b011, 0b111, 0b110], all(3), Majorities), 0b011, "a chain of three");
        assert_eq!(largest_clique(&[0b001, 0b010, 0b100], all(3), Majorities), 0, "every server is isolated");
        assert_eq!(largest_clique(&[0b000, 0b110, 0b110], all(3), Majorities), 0b110, "one is down");
    }

    #[test]
    fn the_hub_of_a_star_can_make_progress_with_the_servers_it_reaches() {
        let star = [0b00011, 0b11111, 0b00110, 0b01010, 0b10010];
        assert_eq!(largest_clique(&star, all(5), Majorities), 0, "no two others reach each other");
        let Group { servers, hub } = group(&star, all(5), Majorities);
        assert_eq!((servers.to_string().as_str(), hub), ("n1 n2 n3 n4 n5", Some(NodeId(2))));
        assert_eq!(
            group(&[0b0011, 0b0011, 0b1100, 0b1100], all(4), Majorities),
            Group::default(),
            "two pairs of four"
        );
    }

    #[test]
    fn a_majority_is_relative_to_the_configuration() {
        let two_of_three = [0b00011, 0b00011, 0, 0, 0];
        assert_eq!(group(&two_of_three, all(3), Majorities).servers.to_string(), "n1 n2");
        assert_eq!(group(&two_of_three, all(5), Majorities), Group::default());
    }
}
