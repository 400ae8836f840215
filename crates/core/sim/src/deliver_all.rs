//! Chooses the message that a scenario's `deliver all` handles next.

use crate::flight::Flight;
use crate::{Action, Addr, Sim};
use protocol::Protocol;

impl<P: Protocol> Sim<P> {
    /// Returns the action that delivers the oldest deliverable message, or drops it if it can no longer arrive.
    /// Messages that are held or waiting for a paused server are skipped.
    ///
    /// Thousands of messages can be stuck on a FIFO channel, so this takes linear time instead of trying
    /// [`Sim::check`] on each one.
    pub fn next_delivery(&self) -> Option<Action> {
        let waiting = self.waiting();
        let oldest_ids = self.oldest_ids_by_link();

        let flight = self.oldest(|flight| {
            let Flight { from, to, id, .. } = *flight;
            // A FIFO channel can't drop a single message, or let one overtake another.
            let is_fifo = self.is_fifo(from, to);
            if self.cannot_arrive(flight) {
                return !is_fifo;
            }

            let is_next = !is_fifo || oldest_ids[self.network.at(from, to)] == id;
            is_next && !self.is_cut(from, to) && !waiting.has(flight)
        })?;

        let message = self.reference(flight.id)?;
        let action =
            if self.cannot_arrive(flight) { Action::Drop(message) } else { Action::Deliver(message) };
        debug_assert_eq!(self.check(&action), Ok(()), "{action:?}");
        Some(action)
    }

    fn cannot_arrive(&self, flight: &Flight<P::Message>) -> bool {
        flight.doomed.is_some()
            || matches!(flight.to, Addr::Server(node) if !self.machines[node.slot()].is_up())
    }

    /// Returns the id of the oldest message in flight on each link.
    fn oldest_ids_by_link(&self) -> Vec<u32> {
        let mut ids = vec![u32::MAX; self.places().len().pow(2)];
        for (_, flight) in self.flights.iter() {
            let oldest = &mut ids[self.network.at(flight.from, flight.to)];
            *oldest = flight.id.min(*oldest);
        }
        ids
    }
}
