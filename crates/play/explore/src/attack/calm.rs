//! Ends a schedule with a calm: the faults stop, the clock runs, and the program has to make progress.
//!
//! A stall often hides behind a healthy server that could take over, so a minority may stay away. Messages in
//! flight may be lost first, which shows whether the program retransmits.

use super::Threats;
use crate::moves::Move;
use crate::random::Random;
use crate::walk::Walk;
use protocol::{NodeId, Op, Protocol};

/// The percentage of calms that begin by restarting the leader, so that the servers have to elect one.
const DEPOSE_PERCENT: u32 = 40;

impl<P: Protocol> Walk<P> {
    pub(super) fn calm_down(&mut self, threats: Threats, random: &mut Random) {
        let absent = self.absent_minority(threats, random);
        let deposes = threats.has_crashes && random.percent(DEPOSE_PERCENT);
        if deposes {
            for node in self.servers(|node| self.leads(node)) {
                self.make(Move::Crash(node));
            }
        }
        for node in self.servers(|node| !absent.contains(&node)) {
            self.make(Move::Restart(node));
        }
        if deposes || random.percent(40) {
            while self.with_message(self.first(|flight| flight.doomed.is_none()), Move::Drop) {}
        }
        if threats.has_partitions && !absent.is_empty() && random.percent(50) {
            self.make(Move::Isolate(absent.iter().fold(0, |set, node| set | 1 << node.slot())));
        } else {
            for node in absent {
                self.make(Move::Crash(node));
            }
        }
        let idle = self.stage.sim.clients().iter().find(|client| client.busy_with().is_none());
        if let Some(client) = idle.map(|client| client.id).filter(|_| threats.has_clients) {
            let server = random.pick(&self.servers(|_| true)).copied().unwrap_or(NodeId(1));
            let op = if random.percent(60) { Op::Get { key: "x".into() } } else { self.store() };
            self.make(Move::Submit(client, server, op));
        }
        self.make(Move::Settle);
    }

    /// Picks the servers that stay down or cut off. It's either none of them or as many as possible.
    fn absent_minority(&self, threats: Threats, random: &mut Random) -> Vec<NodeId> {
        let mut servers = self.servers(|_| true);
        let count = if threats.has_crashes && random.percent(65) { (servers.len() - 1) / 2 } else { 0 };
        // Former leaders have the logs that differ the most, so they are often the ones left to agree.
        let spared = if random.percent(60) { self.stage.observer.led } else { 0 };
        servers.sort_by_cached_key(|node| (spared >> node.slot() & 1, random.below(1_000)));
        servers.truncate(count);
        servers
    }
}
