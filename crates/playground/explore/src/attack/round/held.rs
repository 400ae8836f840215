//! Holds a message back while a whole later round is played, and then delivers it.
//!
//! Many bugs need exactly this: a server is one message away from finishing a step, a rival overtakes it, and
//! the message then arrives. Leftover messages rarely do that by chance, because there are so many of them.
//! A copy of a request is held back in the same way, until its client has moved on to a later command.

use super::{Exchange, MAX_DELIVERIES, Rounds};
use crate::attack::frontier::Path;
use crate::moves::Move;
use protocol::Protocol;
use sim::{Addr, Body, Flight, Operation};

/// The percentage of holds that deliver the message and keep a copy of it.
const COPY_PERCENT: u32 = 30;
/// The chance that an overdue message arrives at each opportunity within a round, and at the end of one.
const RELEASE_DURING_PERCENT: u32 = 10;
const RELEASE_AFTER_PERCENT: u32 = 60;
/// The percentage of released messages whose consequences are delivered at once.
const FOLLOW_UP_PERCENT: u32 = 50;

impl<P: Protocol> Path<P> {
    /// Whether a message stays within a group, can arrive, and isn't being held back.
    pub(super) fn may_deliver(&self, group: u32, flight: &Flight<P::Message>) -> bool {
        ![self.held, self.held_request].contains(&Some(flight.id)) && self.walk.is_deliverable(group, flight)
    }

    fn flight(&self, id: u32) -> Option<&Flight<P::Message>> {
        self.walk.cluster.sim.each_flight().find(|flight| flight.id == id)
    }

    /// Whether a message is a request whose client has since finished a later command.
    fn is_superseded(&self, id: u32) -> bool {
        let Some(Flight { body: Body::Request(command), .. }) = self.flight(id) else { return false };
        let is_later =
            |operation: &Operation| operation.command.seq() > command.seq() && operation.ended_at.is_some();
        self.walk.cluster.sim.clients()[command.client().slot()].operations.iter().any(is_later)
    }

    /// Duplicates a message, and returns the copy's ID.
    pub(super) fn copy(&mut self, id: u32) -> Option<u32> {
        let copy = self.walk.cluster.sim.sent();
        self.walk.with_message(Some(id), Move::Duplicate).then_some(copy)
    }
}

impl<P: Protocol> Rounds<'_, P> {
    /// Sometimes holds back a message between servers that is about to be delivered, or a copy of it. Returns
    /// true if the message itself is held.
    pub(super) fn hold_back(&mut self, id: u32) -> bool {
        let holds = self.path.held.is_none()
            && self.random.percent(self.style.hold)
            && matches!(self.path.flight(id), Some(Flight { body: Body::Protocol(_), .. }));
        if holds {
            self.path.held = if self.random.percent(COPY_PERCENT) { self.path.copy(id) } else { Some(id) };
        }
        self.path.held == Some(id)
    }

    /// Sometimes holds back a copy of a request, which then arrives like a retry that the network delayed.
    pub(super) fn hold_request(&mut self, id: u32) {
        if self.path.held_request.is_none() && self.random.percent(self.style.hold) {
            self.path.held_request = self.path.copy(id);
        }
    }

    pub(super) fn release_during_round(&mut self) {
        self.release_overdue(RELEASE_DURING_PERCENT);
    }

    pub(super) fn release_after_round(&mut self) {
        self.release_overdue(RELEASE_AFTER_PERCENT);
        if let Some(id) = self.path.held_request.filter(|id| self.path.is_superseded(*id)) {
            self.path.held_request = None;
            self.release(id);
        }
    }

    /// With the given chance, delivers the message that has been held since an earlier round.
    fn release_overdue(&mut self, percent: u32) {
        if self.is_overdue
            && self.random.percent(percent)
            && let Some(id) = self.path.held.take()
        {
            self.is_overdue = false;
            self.release(id);
        }
    }

    /// Delivers a message that was held back. Its recipient may then get to talk to a quorum.
    fn release(&mut self, id: u32) {
        let Some(&Flight { to: Addr::Server(node), .. }) = self.path.flight(id) else { return };

        let since = self.walk().cluster.sim.sent();
        let before = self.states();
        self.deliver(id);
        self.path.stale_effects += u32::from(self.states() != before);
        self.frontier.offer(self.path);

        if self.random.percent(FOLLOW_UP_PERCENT) {
            let size = self.quorum_size();
            let group = self.group(node, size);
            self.exchange(Exchange { group, since, holds_acks_for: None, limit: MAX_DELIVERIES }, |_| false);
        }
    }
}
