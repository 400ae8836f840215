//! The rounds in which a liar equivocates: each of its copies leads a different group of honest servers.

use super::{Exchange, MAX_ATTEMPTS, MAX_DELIVERIES, Rounds};
use protocol::{NodeId, Protocol};

impl<P: Protocol> Rounds<'_, P> {
    /// Gives each copy of the liar a command, and lets it talk to a group that avoids the other copy's.
    pub(super) fn equivocate(&mut self) {
        let mut copies: Vec<NodeId> = self.walk().cluster.sim.config().liars().iter().collect();
        if self.random.percent(50) {
            copies.reverse();
        }

        for copy in copies {
            let avoided = self.path.last_group;
            let size = self.quorum_size();
            let group = self.group_by(copy, size, |_, node| avoided >> node.slot() & 1 == 1);
            self.path.last_group = group;
            self.lead_group(copy, group);
        }
    }

    /// Lets a copy take the lead in a group if it can, and get a command as far as it will go there.
    fn lead_group(&mut self, copy: NodeId, group: u32) {
        // The second copy also gets the messages that the honest servers sent during the first one's turn.
        let exchange =
            Exchange { group, since: self.round_began, holds_acks_for: None, limit: MAX_DELIVERIES };
        for _ in 0..MAX_ATTEMPTS {
            if !self.walk().leads(copy) {
                self.fire(copy);
                self.exchange(exchange, |rounds| rounds.walk().leads(copy));
            }
        }

        self.submit(copy);
        self.exchange(exchange, |_| false);
        // Honest servers may only learn of the commit from a heartbeat.
        self.fire(copy);
        self.exchange(exchange, |_| false);
    }
}
