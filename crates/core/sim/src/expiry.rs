//! Pauses and message holds that expire after a given time.
//!
//! Holds can overlap, and a message waits until every hold that matches it has ended. Each distinct filter is
//! stored once, with the latest expiry that was requested for it. A filter without an expiry is held until it
//! is released explicitly.

use crate::queue::Due;
use crate::watch::{Watch, What};
use crate::{Addr, Filter, Sim};
use protocol::{NodeId, Protocol, Span, Time};

/// A fault that can expire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timed {
    /// A paused server.
    Pause(NodeId),
    /// A hold on matching messages.
    Hold(Filter),
}

/// When a fault ends.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Expiry {
    at: Time,
    /// The sequence number of the queue's ticket that ends the fault. No other ticket has the same one.
    order: u64,
}

impl<P: Protocol> Sim<P> {
    /// Schedules an expiry `length` from now. It only causes an event if a fault still refers to it by then.
    pub(crate) fn schedule_expiry(&mut self, length: Span) -> Expiry {
        let expiry = Expiry { at: self.now + length, order: self.queue.order() };
        self.queue.push(expiry.at, expiry.order, Due::Expiry);
        expiry
    }

    /// Pauses a server and resumes it after `length`.
    pub(crate) fn pause_for(&mut self, node: NodeId, length: Span) {
        self.machines[node.slot()].paused = true;
        let expiry = self.schedule_expiry(length);
        self.expiries.push((expiry, Timed::Pause(node)));
    }

    /// Holds matching messages until `expiry`, or indefinitely if there is none. This never shortens an
    /// existing hold.
    pub(crate) fn hold_messages(&mut self, filter: Filter, expiry: Option<Expiry>) {
        if self.held_messages.contains(&filter) {
            let extends = |current: Expiry| expiry.is_none_or(|new| new.at > current.at);
            if !self.earlier.last_hold_wins && !self.expiry_of(filter).is_some_and(extends) {
                return;
            }
            self.expiries.retain(|(_, timed)| *timed != Timed::Hold(filter));
        } else {
            self.held_messages.push(filter);
        }

        self.expiries.extend(expiry.map(|expiry| (expiry, Timed::Hold(filter))));
    }

    /// Releases matching messages. What remains of a partly released hold keeps that hold's expiry.
    pub(crate) fn release_messages(&mut self, released: &Filter) {
        let inherits = !self.earlier.last_hold_wins;
        let remaining: Vec<(Filter, Option<Expiry>)> = self
            .remaining_holds(released)
            .into_iter()
            .map(|(whole, part)| (part, self.expiry_of(if inherits { whole } else { part })))
            .collect();

        self.held_messages.clear();
        self.expiries.retain(|(_, timed)| matches!(timed, Timed::Pause(_)));
        for (filter, expiry) in remaining {
            self.hold_messages(filter, expiry);
        }

        self.unpark();
    }

    fn expiry_of(&self, filter: Filter) -> Option<Expiry> {
        self.expiries.iter().find(|(_, timed)| *timed == Timed::Hold(filter)).map(|(expiry, _)| *expiry)
    }

    /// Drops the expiries of pauses that an action has ended early.
    pub(crate) fn forget_ended_pauses(&mut self) {
        let machines = &self.machines;
        self.expiries.retain(|(_, timed)| match timed {
            Timed::Pause(node) => machines[node.slot()].paused,
            Timed::Hold(_) => true,
        });
    }

    /// Whether the ticket with this order still has a fault to end.
    pub(crate) fn has_expiry(&self, order: u64) -> bool {
        self.expiries.iter().any(|(expiry, _)| expiry.order == order)
    }

    /// Ends the pause or hold whose ticket has this order. A partly released hold consists of several filters.
    pub(crate) fn expire<W: Watch<P>>(&mut self, order: u64, at: Time, watch: &mut W) {
        let due = self.expiries.extract_if(.., |(expiry, _)| expiry.order == order);
        let ended: Vec<Timed> = due.map(|(_, timed)| timed).collect();
        let paused = if let [Timed::Pause(node)] = ended[..] { Some(node) } else { None };

        let event = self.begin(at, What::Ended(paused), paused.map(Addr::Server), watch);
        if let Some(node) = paused {
            self.resume(node);
        } else {
            self.held_messages.retain(|held| !ended.contains(&Timed::Hold(*held)));
            self.unpark();
        }

        watch.end(&event, self);
    }
}
