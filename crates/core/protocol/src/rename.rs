//! Server renumbering for symmetry reduction.
//!
//! If a protocol treats ids purely as names, two clusters that differ only in their numbering behave
//! identically. An exhaustive search then only has to explore one of them.

use crate::{NodeId, Protocol};

/// A permutation of server ids, indexed by the old id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Names(Vec<NodeId>);

impl Names {
    /// The identity permutation.
    pub fn same(servers: u8) -> Names {
        Names((1..=servers).map(NodeId).collect())
    }

    /// Returns every permutation of the first `alike` servers, starting with the identity.
    pub fn all(servers: u8, alike: u8) -> Vec<Names> {
        let mut permutations = vec![Names::same(servers)];
        for last in 1..usize::from(alike.min(servers)) {
            let shorter = std::mem::take(&mut permutations);
            for other in (0..=last).rev() {
                permutations.extend(shorter.iter().map(|permutation| permutation.swapped(last, other)));
            }
        }

        permutations
    }

    fn swapped(&self, one: usize, other: usize) -> Names {
        let mut names = self.0.clone();
        names.swap(one, other);
        Names(names)
    }

    /// Returns a server's new id.
    pub fn node(&self, node: NodeId) -> NodeId {
        self.0.get(node.slot()).copied().unwrap_or(node)
    }

    /// Reorders a per-server array to match the new ids.
    #[must_use]
    pub fn slots<T: Clone>(&self, of: &[T]) -> Vec<T> {
        let mut renamed = of.to_vec();
        for (value, name) in of.iter().zip(&self.0) {
            if let Some(slot) = renamed.get_mut(name.slot()) {
                slot.clone_from(value);
            }
        }
        renamed
    }
}

/// Functions that apply a permutation to a protocol's types. Renaming must commute with stepping: a renamed
/// node given a renamed input must produce the renamed state and outputs, though the outputs may be in a
/// different order.
#[derive(Clone, Copy, Debug)]
pub struct Renaming<P: Protocol> {
    /// Renames a node.
    pub node: fn(&P, &Names) -> P,
    /// Renames a node's disk.
    pub disk: fn(&P::Durable, &Names) -> P::Durable,
    /// Renames a message.
    pub message: fn(&P::Message, &Names) -> P::Message,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_permutations_are_distinct_and_start_with_the_identity() {
        for (servers, alike, count) in [(1, 1, 1), (3, 3, 6), (4, 4, 24), (5, 4, 24), (5, 1, 1)] {
            let mut permutations = Names::all(servers, alike);
            assert_eq!(permutations[0], Names::same(servers));
            permutations.sort_by_key(|permutation| permutation.0.clone());
            permutations.dedup();
            assert_eq!(permutations.len(), count, "{servers} servers, {alike} alike");
        }
    }

    #[test]
    fn values_move_to_their_servers_new_slots() {
        for names in Names::all(4, 4) {
            let renamed = names.slots(&[1, 2, 3, 4]);
            for node in (1..=4).map(NodeId) {
                assert_eq!(renamed[names.node(node).slot()], node.0);
            }
        }
    }
}
