//! Disk writes, and the messages that wait for them.
//!
//! A server's writes complete one at a time, in order. A message that depends on a write is held back until
//! the write completes, so a crash in between loses both.

use crate::flight::Body;
use crate::queue::Due;
use crate::watch::{Watch, What};
use crate::{Addr, Disk, Sim};
use protocol::{Durable as _, Input, Message as _, NodeId, Protocol, Span, Time};

impl<P: Protocol> Sim<P> {
    /// Completes a server's oldest write as an event of its own.
    pub(crate) fn finish_write<W: Watch<P>>(&mut self, node: NodeId, at: Time, watch: &mut W) {
        let write = self.machines[node.slot()].writes.front().map_or_default(|(write, _)| *write);
        let event = self.begin(at, What::Wrote(node, write), Some(Addr::Server(node)), watch);
        self.settle_write(node, watch);
        watch.end(&event, self);
    }

    /// Completes a server's oldest write, sends the messages that were waiting for it and notifies the node.
    pub(crate) fn settle_write<W: Watch<P>>(&mut self, node: NodeId, watch: &mut W) {
        let Some(write) = self.machines[node.slot()].finish_write() else { return };

        watch.wrote(node, &self.machines[node.slot()].disk);
        self.send_waiting(node, watch);
        self.schedule_write(node);
        self.give(node, Input::Persisted(write), watch);
    }

    /// Sends the messages and replies whose writes have now reached the disk.
    fn send_waiting<W: Watch<P>>(&mut self, node: NodeId, watch: &mut W) {
        let slot = node.slot();
        while let Some((after, _)) = self.machines[slot].waiting.front()
            && *after <= self.machines[slot].durable
        {
            let Some((_, outgoing)) = self.machines[slot].waiting.pop_front() else { return };
            self.send_out(node, outgoing, watch);
        }
    }

    /// Changes a server's disk behaviour. The write in progress starts over, and pending writes complete
    /// immediately if the disk is now synchronous.
    pub(crate) fn set_disk<W: Watch<P>>(&mut self, node: NodeId, takes: Disk, watch: &mut W) {
        let machine = &mut self.machines[node.slot()];
        machine.takes = takes;
        machine.write_order = 0;
        machine.parked_write = None;

        if takes == Disk::Sync && !machine.paused {
            self.sync(node, watch);
        } else {
            self.schedule_write(node);
        }
    }

    /// Completes all of a server's pending writes.
    pub(crate) fn sync<W: Watch<P>>(&mut self, node: NodeId, watch: &mut W) {
        while self.machines[node.slot()].unsynced() > 0 {
            self.settle_write(node, watch);
        }
    }

    /// Schedules the completion of a server's oldest write, unless the disk waits for an explicit sync.
    pub(crate) fn schedule_write(&mut self, node: NodeId) {
        let machine = &self.machines[node.slot()];
        let drawn = match machine.takes {
            _ if machine.writes.is_empty() => return,
            Disk::Takes { least, most } => self.random.write(node, least, most),
            // The disk became synchronous while the server was paused with writes pending.
            Disk::Sync => Span(0),
            Disk::Explicit | Disk::Torn => return,
        };

        let order = self.queue.order();
        self.machines[node.slot()].write_order = order;
        self.queue.push(self.now + drawn, order, Due::Write(node));
    }

    /// Whether the state that a message depends on is on its sender's disk.
    pub(crate) fn is_covered(&self, from: Addr, body: &Body<P::Message>) -> bool {
        match (from, body) {
            (Addr::Server(node), Body::Protocol(message)) => {
                self.machines[node.slot()].disk.covers(&message.requirement())
            }
            _ => true,
        }
    }
}
