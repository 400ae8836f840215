//! Routes a server's messages and disk writes.
//!
//! A proposer treats its own acceptor like any other, so the messages that a server sends to itself also have
//! to wait for the disk.

use protocol::{Durable, Effects, NodeId, NodeSet, Protocol, WriteId};

/// Sends messages and starts writes for a server, and holds its messages to itself until they can be
/// delivered.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Outbox<M> {
    me: NodeId,
    /// The server's messages to itself, each with the write that it is waiting for.
    to_itself: Vec<(WriteId, M)>,
    last_write: WriteId,
    on_disk: WriteId,
}

impl<M: Clone> Outbox<M> {
    pub(crate) fn of(me: NodeId) -> Outbox<M> {
        Outbox { me, to_itself: Vec::new(), last_write: WriteId::default(), on_disk: WriteId::default() }
    }

    /// Sends a message immediately.
    pub(crate) fn send<P: Protocol<Message = M>>(&mut self, to: NodeId, message: M, fx: &mut Effects<P>) {
        if to == self.me { self.to_itself.push((WriteId::default(), message)) } else { fx.send(to, message) }
    }

    /// Sends a message to each server in `to`. If `waits` is true, it is held until all pending writes are on
    /// disk.
    pub(crate) fn send_all<P: Protocol<Message = M>>(
        &mut self,
        to: NodeSet,
        message: &M,
        waits: bool,
        fx: &mut Effects<P>,
    ) {
        for node in to.iter() {
            match (waits, node == self.me) {
                (false, _) => self.send(node, message.clone(), fx),
                (true, true) => self.to_itself.push((self.last_write, message.clone())),
                (true, false) => fx.send_when_durable(node, message.clone()),
            }
        }
    }

    /// Starts a disk write.
    pub(crate) fn write<P: Protocol>(&mut self, delta: <P::Durable as Durable>::Delta, fx: &mut Effects<P>) {
        self.last_write = fx.persist(delta);
    }

    /// Records that every write up to `write` is on disk. Once nothing is pending, the write numbers are
    /// reset so that the exhaustive search doesn't treat otherwise equal states as different.
    pub(crate) fn persisted(&mut self, write: WriteId) {
        self.on_disk = self.on_disk.max(write);
        if self.on_disk >= self.last_write {
            self.last_write = WriteId::default();
            self.on_disk = WriteId::default();
            self.to_itself.iter_mut().for_each(|(write, _)| *write = WriteId::default());
        }
    }

    /// Removes and returns the oldest message to this server that is ready for delivery.
    pub(crate) fn next(&mut self) -> Option<M> {
        let position = self.to_itself.iter().position(|(write, _)| *write <= self.on_disk)?;
        let (_, message) = self.to_itself.remove(position);
        Some(message)
    }
}
