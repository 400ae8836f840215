//! Sets of servers, stored as bit sets so that counting votes never allocates.

use crate::NodeId;
use std::fmt;

/// A set of servers with ids from 1 to 64.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeSet(u64);

impl NodeSet {
    /// The set of all possible servers.
    pub const ALL: NodeSet = NodeSet(u64::MAX);

    /// Creates a set from these servers.
    pub fn of(nodes: impl IntoIterator<Item = NodeId>) -> NodeSet {
        nodes.into_iter().fold(NodeSet::default(), NodeSet::with)
    }

    /// Returns the set with `node` added.
    #[must_use]
    pub const fn with(self, node: NodeId) -> NodeSet {
        NodeSet(self.0 | 1 << node.slot())
    }

    /// Returns the set with `node` removed.
    #[must_use]
    pub const fn without(self, node: NodeId) -> NodeSet {
        NodeSet(self.0 & !(1 << node.slot()))
    }

    /// Returns the union of the two sets.
    #[must_use]
    pub const fn union(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 | other.0)
    }

    /// Returns the servers that are in this set but not in `other`.
    #[must_use]
    pub const fn difference(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & !other.0)
    }

    /// Returns the intersection of the two sets.
    #[must_use]
    pub const fn intersection(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & other.0)
    }

    /// Whether the set contains `node`.
    pub const fn has(self, node: NodeId) -> bool {
        self.0 >> node.slot() & 1 == 1
    }

    /// Creates a set from a bit mask, where bit 0 is n1.
    pub const fn from_bits(bits: u64) -> NodeSet {
        NodeSet(bits)
    }

    /// The set as a bit mask, where bit 0 is n1.
    pub const fn bits(self) -> u64 {
        self.0
    }

    /// The number of servers in the set.
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Whether the set is empty.
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The highest id in the set, or 0 if it is empty.
    pub const fn highest(self) -> usize {
        self.0.bit_width() as usize
    }

    /// Formats the set for use in a sentence: `n1, n2 and n4`.
    pub fn listed(self) -> String {
        let names: Vec<String> = self.iter().map(|node| node.to_string()).collect();
        crate::phrase::listed(&names)
    }

    /// Formats the set with three or more consecutive ids as a range: `n1–n3 n5`.
    pub(crate) fn brief(self) -> String {
        let mut parts: Vec<String> = Vec::new();
        let mut rest = self;
        while let Some(first) = rest.iter().next() {
            let last = (first.0..=64).take_while(|id| rest.has(NodeId(*id))).last().unwrap_or(first.0);
            let run = NodeSet::of((first.0..=last).map(NodeId));
            parts.push(if run.len() < 3 { run.to_string() } else { format!("{first}–{}", NodeId(last)) });
            rest = rest.difference(run);
        }

        parts.join(" ")
    }

    /// Iterates over the servers in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let slot = u8::try_from(rest.lowest_one()?).ok()?;
            // Clears the lowest set bit.
            rest &= rest - 1;
            Some(NodeId(slot + 1))
        })
    }
}

/// Formats as `n1 n2 n3`.
impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, node) in self.iter().enumerate() {
            write!(f, "{}{node}", if index == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_lists_its_servers_in_order() {
        let set = NodeSet::of([NodeId(64), NodeId(3), NodeId(1), NodeId(5)]).without(NodeId(3));
        assert_eq!(set.iter().collect::<Vec<_>>(), [NodeId(1), NodeId(5), NodeId(64)]);
        assert_eq!((set.len(), set.has(NodeId(5)), set.has(NodeId(3))), (3, true, false));
        assert_eq!((set.highest(), NodeSet::default().highest()), (64, 0));
        assert_eq!(set.to_string(), "n1 n5 n64");
    }

    #[test]
    fn union_difference_and_intersection_are_correct() {
        let [one, other] = [[1, 2, 3], [2, 3, 4]].map(|nodes| NodeSet::of(nodes.map(NodeId)));
        assert_eq!(one.union(other).to_string(), "n1 n2 n3 n4");
        assert_eq!(
            (one.difference(other).to_string(), one.intersection(other).to_string()),
            ("n1".into(), "n2 n3".into())
        );
    }
}
