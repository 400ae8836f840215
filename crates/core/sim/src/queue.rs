//! The queue of future events.
//!
//! Events are ordered by time, and ties are broken by the order in which they were scheduled. This total
//! order is what makes the simulation deterministic.

use protocol::{ClientId, NodeId, Time, TimerId};
use std::cmp::{Ordering, Reverse};
use std::collections::BinaryHeap;

/// The event that a ticket triggers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Due {
    /// The message in this slot arrives or is lost.
    Flight(u32),
    /// A server's timer fires.
    Timer(NodeId, TimerId),
    /// A server's oldest write reaches its disk.
    Write(NodeId),
    /// A client's timeout or back-off ends.
    Client(ClientId),
    /// Two servers notice that their channel has opened or closed.
    Channel(NodeId, NodeId),
    /// The timed pause or hold with this ticket's order expires.
    Expiry,
}

/// An entry in the queue. `order` is a unique number assigned when the event is scheduled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(C)] // this field order is copied in whole words, which is faster
pub(crate) struct Ticket {
    pub(crate) at: Time,
    pub(crate) order: u64,
    pub(crate) due: Due,
}

impl Ticket {
    /// The sort key as a single integer, since the queue spends most of its time comparing tickets.
    fn sort_key(&self) -> u128 {
        u128::from(self.at.0) << 64 | u128::from(self.order)
    }
}

impl Ord for Ticket {
    fn cmp(&self, other: &Ticket) -> Ordering {
        self.sort_key().cmp(&other.sort_key())
    }
}

impl PartialOrd for Ticket {
    fn partial_cmp(&self, other: &Ticket) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The maximum number of tickets kept in a sorted vector. A busy cluster has about ten, and a heap is only
/// faster for larger numbers.
const MAX_SORTED: usize = 32;

/// A priority queue of tickets.
///
/// Cancelling an event doesn't remove its ticket. Instead, the event's owner remembers the order of its
/// current ticket and ignores any other.
#[derive(Clone, Debug, Default)]
pub(crate) struct Queue {
    /// The earliest tickets, in descending order. They all precede those in `later`, and this is only empty
    /// if `later` is too.
    next: Vec<Ticket>,
    later: BinaryHeap<Reverse<Ticket>>,
    /// The last number that [`Queue::order`] returned.
    orders: u64,
}

impl Queue {
    /// Returns the next number in scheduling order.
    pub(crate) fn order(&mut self) -> u64 {
        self.orders += 1;
        self.orders
    }

    pub(crate) fn push(&mut self, at: Time, order: u64, due: Due) {
        let ticket = Ticket { at, order, due };
        if self.next.len() == MAX_SORTED || !self.later.is_empty() {
            return self.push_among_many(at, order, due);
        }
        self.insert(ticket);
    }

    /// The slow path of [`Queue::push`], for when the tickets don't all fit in `next`.
    #[cold]
    #[inline(never)]
    fn push_among_many(&mut self, at: Time, order: u64, due: Due) {
        let ticket = Ticket { at, order, due };
        if self.next.len() == MAX_SORTED {
            self.later.push(Reverse(self.next.remove(0)));
        }

        if self.later.peek().is_some_and(|Reverse(first)| *first < ticket) {
            self.later.push(Reverse(ticket));
        } else {
            self.insert(ticket);
        }
    }

    /// Inserts a ticket into `next`, searching from the end because most tickets are due soon.
    #[inline(always)]
    fn insert(&mut self, ticket: Ticket) {
        self.next.push(ticket);

        let mut rest = self.next.iter_mut().rev();
        let Some(mut gap) = rest.next() else { return };
        for sooner in rest.take_while(|other| **other < ticket) {
            *gap = *sooner;
            gap = sooner;
        }
        *gap = ticket;
    }

    #[inline]
    pub(crate) fn peek(&self) -> Option<&Ticket> {
        self.next.last()
    }

    /// Iterates over all tickets in arbitrary order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = Ticket> {
        self.next.iter().copied().chain(self.later.iter().map(|Reverse(ticket)| *ticket))
    }

    pub(crate) fn len(&self) -> usize {
        self.next.len() + self.later.len()
    }

    #[inline]
    pub(crate) fn pop(&mut self) -> Option<Ticket> {
        let first = self.next.pop();
        if self.next.is_empty() {
            self.refill();
        }
        first
    }

    /// Moves the earliest tickets from the heap into `next`, which is empty.
    #[cold]
    fn refill(&mut self) {
        let first = std::iter::from_fn(|| self.later.pop()).take(MAX_SORTED / 2);
        self.next.extend(first.map(|Reverse(ticket)| ticket));
        self.next.reverse();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tickets_are_popped_in_order_at_any_queue_size() {
        let mut queue = Queue::default();
        let mut waiting = Vec::new();
        let mut at = 1u64;
        for turn in 0..4_000u64 {
            // The queue grows during the first half and shrinks during the second.
            if waiting.is_empty() || turn % 5 < if turn < 2_000 { 3 } else { 2 } {
                at = at * 37 % 1_009;
                let order = queue.order();
                queue.push(Time(at), order, Due::Client(ClientId(1)));
                waiting.push((at, order));
            } else {
                waiting.sort_unstable();
                let next = queue.peek().copied();
                assert_eq!(next.map(|ticket| (ticket.at.0, ticket.order)), Some(waiting.remove(0)));
                assert_eq!(queue.pop(), next);
            }
            assert_eq!((queue.len(), queue.iter().count()), (waiting.len(), waiting.len()));
        }
    }
}
