//! Stores consecutive firings of one rule as a single row.
//!
//! A restarted server fires a rule for each entry that it applies again. With a row for each, the trace would
//! grow with the length of the log times the number of restarts.

use protocol::{Firing, NodeId};

/// Consecutive firings on one server and in one event, which only differ in that their first field counts up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Series {
    /// The server.
    pub node: NodeId,
    /// The first firing. The others have the same rule and verdict.
    pub first: Firing,
    /// The number of firings. A wider type would enlarge the row.
    pub count: u16,
}

impl Series {
    /// Iterates over the firings in order, each with its server.
    pub fn firings(&self) -> impl DoubleEndedIterator<Item = (NodeId, Firing)> {
        (0..self.count).map(|steps| (self.node, self.first.counted_up(steps)))
    }

    /// Adds a firing if it's the next in the series. Returns whether it was.
    pub(super) fn extend(&mut self, node: NodeId, firing: Firing) -> bool {
        let is_next =
            self.count < u16::MAX && self.node == node && self.first.counted_up(self.count) == firing;
        self.count += u16::from(is_next);
        is_next
    }
}
