//! Steers a run towards stale reads from leaders that have been deposed without knowing it.

use crate::random::Random;
use crate::walk::Walk;
use protocol::{NodeId, Op, Protocol};

impl<P: Protocol> Walk<P> {
    /// Returns the servers that still think they lead, although another server is in a higher term.
    pub(crate) fn deposed(&self) -> Vec<NodeId> {
        let term = |node: NodeId| {
            self.cluster.sim.machines()[node.slot()].core.as_deref().map(|core| core.status().term)
        };
        let newest = self.servers(|node| self.is_up(node)).into_iter().filter_map(term).max();
        self.servers(|node| self.leads(node) && term(node) < newest)
    }

    /// Usually removes deposed leaders from a group, so that they don't learn of the newer term.
    pub(crate) fn spare_deposed(&self, group: u32, node: Option<NodeId>, random: &mut Random) -> u32 {
        let others = self.deposed().into_iter().filter(|other| Some(*other) != node);
        let spared = others.fold(0, |set, other| set | 1 << other.slot());
        if group & spared != 0 && random.percent(80) { group & !spared } else { group }
    }

    /// While there is a deposed leader, usually picks either a read from it or a write to the new leader.
    pub(crate) fn stale_read_or_new_write(&self, random: &mut Random) -> Option<(NodeId, Op)> {
        let deposed = self.deposed();
        let old = *random.pick(&deposed)?;
        if !random.percent(80) {
            return None;
        }

        let new = self.servers(|node| self.leads(node) && !deposed.contains(&node));
        Some(match random.pick(&new) {
            Some(new) if random.percent(50) => (*new, self.next_write()),
            _ => (old, Op::Get { key: "x".into() }),
        })
    }
}
