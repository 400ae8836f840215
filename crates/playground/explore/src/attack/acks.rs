//! Tracks the acknowledgements that are still in flight, and notices when one has become misleading.
//!
//! An acknowledgement is whatever a server sends back after its log has grown. If its recipient loses those
//! entries before it arrives, it seems to be about the entries that have replaced them.

use crate::walk::Walk;
use protocol::{NodeId, Protocol, Status};
use sim::Addr;

#[derive(Clone, Debug)]
struct Ack {
    id: u32,
    to: NodeId,
    /// The sender's status when it sent the message.
    status: Status,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Acks {
    in_flight: Vec<Ack>,
}

impl Acks {
    /// Records the reply to a message that `node` has just received from `sender`, if it is an acknowledgement.
    /// `before` is the server's status beforehand, and `id` is the ID that a reply would have.
    pub(super) fn note<P: Protocol>(
        &mut self,
        walk: &Walk<P>,
        node: NodeId,
        sender: Addr,
        before: Status,
        id: u32,
    ) {
        let Addr::Server(to) = sender else { return };
        let Some(status) = walk.status(node).filter(|after| after.last > before.last) else { return };

        let sim = &walk.cluster.sim;
        if sim.sent() == id + 1 && sim.each_flight().any(|one| one.id == id && one.to == sender) {
            self.in_flight.retain(|ack| is_in_flight(walk, ack.id));
            self.in_flight.push(Ack { id, to, status });
        }
    }

    /// Returns the ID and the recipient of each acknowledgement of entries that its recipient no longer has.
    pub(super) fn misleading<P: Protocol>(&self, walk: &Walk<P>) -> impl Iterator<Item = (u32, NodeId)> {
        let is_misleading = move |Ack { id, to, status }: &&Ack| {
            let recipient = walk.cluster.sim.machines()[to.slot()].core.as_deref();
            recipient.is_some_and(|core| core.prefix_hash(status.last) != Some(status.log_hash))
                && is_in_flight(walk, *id)
        };
        self.in_flight.iter().filter(is_misleading).map(|ack| (ack.id, ack.to))
    }
}

fn is_in_flight<P: Protocol>(walk: &Walk<P>, id: u32) -> bool {
    walk.cluster.sim.each_flight().any(|flight| flight.id == id)
}
