//! Ends a schedule with a calm: the faults stop, the clock runs, and the program has to make progress.
//! Every connected server then has to apply the writes that were acknowledged.
//!
//! A stall often hides behind a healthy server that could take over, so a minority may stay away. Messages in
//! flight may be lost first, which shows whether the program retransmits.

use super::Threats;
use crate::moves::Move;
use crate::random::Random;
use crate::walk::Walk;
use protocol::{NodeId, Op, Protocol, Span};
use sim::{Client, Operation, Outcome};

/// The percentage of calms that begin by crashing the leader, so that the servers have to elect one.
const DEPOSE_PERCENT: u32 = 40;

/// The percentage of calms that get a new command although a client is already waiting. A new command can hide
/// a stall, by carrying the stuck one along.
const EXTRA_COMMAND_PERCENT: u32 = 60;

/// The number of commands that a client queues after giving up. Being redirected in circles uses up one
/// command's retries before the program's time is over.
const QUEUED_COMMANDS: usize = 12;

/// Servers that are behind get this many more writes, each followed by a wait. Together, the waits outlast the time
/// that any program is allowed.
const CATCH_UP_WRITES: usize = 6;
const CATCH_UP_WAIT: Span = Span::ms(5_000);
/// How long a wait goes on between two looks at the servers.
const SLICE: Span = Span::ms(200);

impl<P: Protocol> Walk<P> {
    pub(super) fn calm_down(&mut self, threats: Threats, random: &mut Random) {
        let mut absent = self.absent_minority(random);
        let deposes = random.percent(DEPOSE_PERCENT);
        if deposes && !threats.has_restarts {
            // A leader that stops can't come back, so it has to be part of the minority.
            let leaders = self.servers(|node| self.leads(node) && !absent.contains(&node));
            absent.splice(..0, leaders);
            absent.truncate(self.largest_minority());
        } else if deposes {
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

        let idle = self.cluster.sim.clients().iter().find(|client| client.busy_with().is_none());
        let is_needed = !self.cluster.observer.checker.is_waiting(&self.cluster.sim);
        let submits = threats.has_clients && (is_needed || random.percent(EXTRA_COMMAND_PERCENT));
        if let Some(client) = idle.map(|client| client.id).filter(|_| submits) {
            let server = random.pick(&self.servers(|_| true)).copied().unwrap_or(NodeId(1));
            let op = if random.percent(60) { Op::Get { key: "x".into() } } else { self.next_write() };
            self.make(Move::Submit(client, server, op));
        }

        self.settle();
        self.catch_up();
    }

    /// Waits for the connected servers to apply the acknowledged writes. Some protocols need further commands for that.
    fn catch_up(&mut self) {
        let index = self.cluster.observer.checker.acknowledged_index();
        let is_done = |Walk { cluster, .. }: &Self| {
            cluster.has_run_away() || cluster.observer.checker.servers_behind(&cluster.sim, index).is_empty()
        };
        if !is_done(self) {
            self.make(Move::Wait(SLICE));
        }

        for _ in 0..CATCH_UP_WRITES {
            let idle = self.cluster.sim.clients().iter().find(|client| client.busy_with().is_none());
            let Some(client) = idle.filter(|_| !is_done(self)) else { return };
            self.make(Move::Submit(client.id, client.leader.unwrap_or(NodeId(1)), self.next_write()));
            self.requests += 1;

            let end = self.cluster.sim.now() + CATCH_UP_WAIT;
            while !is_done(self) && self.cluster.sim.now() < end && self.make(Move::Wait(SLICE)) {}
        }
    }

    /// Waits for progress. If a client gives up instead, it tries again with more commands.
    fn settle(&mut self) {
        let began = self.cluster.sim.now();
        self.make(Move::Settle);

        let is_abandoned = |operation: &Operation| {
            operation.ended_at >= Some(began)
                && matches!(operation.outcome, Outcome::Failed | Outcome::Unknown)
        };
        let has_given_up = |client: &&Client| client.operations.last().is_some_and(is_abandoned);
        let client = self.cluster.sim.clients().iter().find(has_given_up).map(|client| client.id);
        let Some(client) = client.filter(|_| !self.cluster.has_run_away()) else { return };

        for _ in 0..QUEUED_COMMANDS {
            self.make(Move::Submit(client, NodeId(1), self.next_write()));
        }
        self.make(Move::Settle);
    }

    fn largest_minority(&self) -> usize {
        (self.cluster.sim.machines().len() - 1) / 2
    }

    /// Picks the servers that stay down or cut off. It's either none of them or as many as possible.
    fn absent_minority(&self, random: &mut Random) -> Vec<NodeId> {
        let mut servers = self.servers(|_| true);
        let count = if random.percent(65) { self.largest_minority() } else { 0 };
        // Former leaders have the logs that differ the most, so they are often the ones left to agree.
        let spared = if random.percent(60) { self.cluster.observer.led } else { 0 };
        servers.sort_by_cached_key(|node| (spared >> node.slot() & 1, random.below(1_000)));
        servers.truncate(count);
        servers
    }
}
