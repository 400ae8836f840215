//! Random moves that act on servers and links: faults, membership changes and leadership transfers.

use crate::moves::{self, MessageHold, Move};
use crate::random::Random;
use crate::walk::Walk;
use protocol::{Index, MemberChange, NodeId, Protocol, Span};
use sim::{Disk, Kind};

impl<P: Protocol> Walk<P> {
    /// Crashes a server, preferring one with unsaved writes. Half the time, restarts it immediately.
    pub(crate) fn crash(&mut self, random: &mut Random) -> Option<NodeId> {
        let up = self.servers(|node| self.is_up(node));
        let writes = |node: NodeId| self.cluster.sim.machines()[node.slot()].unsynced() > 0;
        let unsynced = self.servers(writes);
        let candidates = if unsynced.is_empty() || random.percent(30) { &up } else { &unsynced };
        let node = self.focus(random).or_else(|| self.prefer_leader(candidates, random))?;

        self.make(Move::Crash(node));
        random.percent(50).then_some(node).filter(|_| self.make(Move::Restart(node)))
    }

    /// Crashes a leader, restarts it and has it campaign immediately. Its unsaved writes are gone, but the
    /// messages it sent are still in flight.
    pub(crate) fn bounce_leader(&mut self, random: &mut Random) -> Option<NodeId> {
        let leaders = self.servers(|node| self.is_up(node) && self.leads(node));
        let node = *random.pick(&leaders)?;
        self.make(Move::Crash(node));
        self.make(Move::Restart(node));
        self.fire(false, 1 << node.slot(), random)
    }

    /// Crashes every server and restarts some of them. Only the state on disk survives, and a different group
    /// may form.
    pub(crate) fn crash_all(&mut self, random: &mut Random) -> Option<NodeId> {
        let all = self.servers(|_| true);
        let first = random.pick(&all).copied();
        let group = self.draw_group(first, random);

        for node in &all {
            self.make(Move::Crash(*node));
        }
        for node in all.iter().filter(|node| group >> node.slot() & 1 == 1) {
            self.make(Move::Restart(*node));
        }
        first
    }

    /// Partitions the servers, or heals an existing partition.
    pub(crate) fn partition_or_heal(&mut self, random: &mut Random) -> Option<NodeId> {
        let is_cut = self.cluster.sim.cuts().next().is_some();
        if is_cut && random.percent(60) {
            self.make(Move::Heal);
            return None;
        }

        let all = self.servers(|_| true);
        let group = self.draw_group(random.pick(&all).copied(), random);
        let group = u16::try_from(group).unwrap_or_default();
        if moves::members(!group, all.len()).next().is_some() {
            self.make(Move::Split(group));
        }
        None
    }

    /// Transfers leadership to another server, and returns that server.
    pub(crate) fn transfer_leadership(&mut self, random: &mut Random) -> Option<NodeId> {
        let from = *random.pick(&self.servers(|node| self.is_up(node) && self.leads(node)))?;
        let to = *random.pick(&self.servers(|node| node != from))?;
        self.make(Move::Transfer(from, to)).then_some(to)
    }

    /// Damages an entry on a server's disk, usually the last one. The server usually restarts immediately and
    /// finds the damage.
    pub(crate) fn damage(&mut self, random: &mut Random) -> Option<NodeId> {
        let machines = self.cluster.sim.machines();
        let status = |node: NodeId| machines[node.slot()].core.as_deref().map(P::status);
        let last = |node: NodeId| status(node).map_or(0, |status| status.last);
        let node = *random.pick(&self.servers(|node| last(node) > 0))?;
        let back = if random.percent(60) { 0 } else { random.below(3) as Index };
        let index = last(node).saturating_sub(back);

        if !self.make(Move::Damage(node, index)) {
            return None;
        }

        if random.percent(70) {
            self.make(Move::Crash(node));
            self.make(Move::Restart(node));
        }
        Some(node)
    }

    /// Makes a server's disk slow, stalled or healthy again.
    pub(crate) fn slow_down(&mut self, random: &mut Random) -> Option<NodeId> {
        let node = self.prefer_leader(&self.servers(|_| true), random)?;
        let slow = Disk::Takes { least: Span::ms(50), most: Span::ms(600) };
        let takes = *random.pick(&[Disk::Sync, Disk::Sync, Disk::Explicit, Disk::Torn, slow])?;
        self.make(Move::Disk(node, takes)).then_some(node)
    }

    /// Asks a leader to add a server, remove one or switch to a different set of members.
    pub(crate) fn change_members(&mut self, random: &mut Random) -> Option<NodeId> {
        let at = *random.pick(&self.servers(|node| self.is_up(node) && self.leads(node)))?;
        let core = self.cluster.sim.machines()[at.slot()].core.as_deref();
        let members = core.and_then(Protocol::members)?.voters;

        let all = self.servers(|_| true);
        let node = *random.pick(&all)?;
        let change = if random.percent(30) {
            let mut wanted = members.with(node);
            all.iter().filter(|_| random.percent(40)).for_each(|other| {
                wanted = if members.has(*other) { wanted.without(*other) } else { wanted.with(*other) };
            });
            MemberChange::To(wanted)
        } else if members.has(node) {
            MemberChange::Remove(node)
        } else if random.percent(30) {
            MemberChange::Learn(node)
        } else {
            MemberChange::Add(node)
        };

        self.make(Move::Change(at, change)).then_some(at)
    }

    /// Holds some messages, preferring the kinds that need to arrive late, or releases all held messages.
    pub(crate) fn hold(&mut self, random: &mut Random) -> Option<NodeId> {
        if !self.cluster.sim.held_messages().is_empty() && random.percent(60) {
            self.make(Move::Release);
            return None;
        }

        let kinds: Vec<u8> = (0..64).filter(|kind| self.late_kinds >> kind & 1 == 1).collect();
        let any = u8::try_from(random.below(self.cluster.sim.spec().kinds.len())).unwrap_or_default();
        let kind = *random.pick(&kinds).filter(|_| random.percent(80)).unwrap_or(&any);

        let all = self.servers(|_| true);
        let mut end = |chance: u32| random.pick(&all).copied().filter(|_| random.percent(chance));
        let from = end(60);
        let to = end(60);
        let kind = random.percent(80).then_some(Kind::Protocol(kind));

        self.make(Move::Hold(MessageHold { kind, from, to }));
        None
    }

    /// Holds a server's timers, or releases all held timers.
    pub(crate) fn stall(&mut self, random: &mut Random) -> Option<NodeId> {
        if !self.cluster.sim.held_timers().is_empty() && random.percent(60) {
            self.make(Move::Wake);
        } else {
            let up = self.servers(|node| self.is_up(node));
            self.make(Move::Stall(*random.pick(&up)?));
        }
        None
    }
}
