//! The invocations and responses of a history as a doubly linked list in time order.
//!
//! The search unlinks a call when it linearizes it and links it back in when it backtracks. Both take
//! constant time.

use super::Call;

/// The start or the end of a call: its invocation or its response.
#[derive(Clone, Copy, Debug)]
pub(super) struct Boundary {
    pub(super) call: usize,
    pub(super) is_response: bool,
}

/// A circular list with a node for each invocation and response. Node 0 is the sentinel.
#[derive(Clone, Debug)]
pub(super) struct Order {
    boundaries: Vec<Boundary>,
    next: Vec<usize>,
    previous: Vec<usize>,
    /// The invocation and response nodes of each call. The response is 0 for an open call.
    slots: Vec<(usize, usize)>,
}

impl Order {
    pub(super) fn of(calls: &[Call]) -> Order {
        let boundary = |call, is_response| Boundary { call, is_response };
        let mut timed: Vec<(u64, Boundary)> = Vec::with_capacity(calls.len() * 2);
        for (number, call) in calls.iter().enumerate() {
            timed.push((call.from, boundary(number, false)));
            timed.extend(call.response.iter().map(|(at, _)| (*at, boundary(number, true))));
        }
        // At equal times invocations come first, so that the operations count as overlapping.
        timed.sort_by_key(|(at, boundary)| (*at, boundary.is_response));

        let mut slots = vec![(0, 0); calls.len()];
        let mut boundaries = vec![boundary(0, false)];
        for (_, boundary) in timed {
            let (invocation, response) = &mut slots[boundary.call];
            if boundary.is_response {
                *response = boundaries.len();
            } else {
                *invocation = boundaries.len();
            }
            boundaries.push(boundary);
        }

        let count = boundaries.len();
        let next = Vec::from_fn(count, |slot| (slot + 1) % count);
        let previous = Vec::from_fn(count, |slot| (slot + count - 1) % count);
        Order { boundaries, next, previous, slots }
    }

    /// Returns the next node, or 0 at the end of the list.
    pub(super) fn after(&self, slot: usize) -> usize {
        self.next[slot]
    }

    pub(super) fn boundary(&self, slot: usize) -> Boundary {
        self.boundaries[slot]
    }

    /// Removes a call from the list.
    pub(super) fn remove(&mut self, call: usize) {
        let (invocation, response) = self.slots[call];
        self.unlink(invocation);
        if response != 0 {
            self.unlink(response);
        }
    }

    /// Reinserts the most recently removed call and returns its invocation node.
    pub(super) fn reinsert(&mut self, call: usize) -> usize {
        let (invocation, response) = self.slots[call];
        if response != 0 {
            self.link(response);
        }
        self.link(invocation);
        invocation
    }

    fn unlink(&mut self, slot: usize) {
        let previous = self.previous[slot];
        let next = self.next[slot];
        self.next[previous] = next;
        self.previous[next] = previous;
    }

    fn link(&mut self, slot: usize) {
        let previous = self.previous[slot];
        let next = self.next[slot];
        self.next[previous] = slot;
        self.previous[next] = slot;
    }
}
