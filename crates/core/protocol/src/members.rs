//! Cluster membership.
//!
//! When servers can join and leave, a majority is always relative to a configuration. During a joint
//! consensus change, a decision needs separate majorities of the old and the new voters.

use crate::{Digest, NodeId, NodeSet, is_majority};
use std::fmt;

/// A cluster configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Members {
    /// The servers whose votes and acknowledgements count.
    pub voters: NodeSet,
    /// The previous voters during a joint consensus change. Empty at all other times.
    pub old_voters: NodeSet,
    /// The servers that receive the log but don't vote.
    pub learners: NodeSet,
}

impl Members {
    /// Creates a configuration with these voters and no learners.
    pub fn of(voters: NodeSet) -> Members {
        Members { voters, ..Members::default() }
    }

    /// All voters, old and new.
    pub const fn counted(self) -> NodeSet {
        self.voters.union(self.old_voters)
    }

    /// All servers that receive the log, including learners.
    pub const fn all(self) -> NodeSet {
        self.counted().union(self.learners)
    }

    /// Whether a joint consensus change is in progress.
    pub const fn is_joint(self) -> bool {
        !self.old_voters.is_empty()
    }

    /// The groups that each have to provide a majority: normally one, or two during joint consensus.
    pub fn groups(self) -> impl Iterator<Item = NodeSet> + Clone {
        [self.voters, self.old_voters].into_iter().filter(|group| !group.is_empty())
    }

    /// Returns the group in which `servers` are furthest from a majority. They form a majority of every group
    /// if and only if they form a majority of this one.
    pub fn deciding_group(self, servers: NodeSet) -> NodeSet {
        let margin = |group: &NodeSet| {
            (2 * group.intersection(servers).len()).cast_signed() - group.len().cast_signed()
        };
        self.groups().min_by_key(margin).unwrap_or_default()
    }

    /// Returns how many of `servers` are in the deciding group, and the size of that group.
    pub fn count(self, servers: NodeSet) -> (usize, usize) {
        let group = self.deciding_group(servers);
        (group.intersection(servers).len(), group.len())
    }

    /// Whether `servers` include a majority of every group.
    pub fn is_majority(self, servers: NodeSet) -> bool {
        let (have, of) = self.count(servers);
        is_majority(have, of)
    }

    /// Formats a count for use in a sentence: `2 of 3 servers`, or `2 of 3 old and 3 of 4 new members` during
    /// joint consensus.
    pub fn share(self, servers: NodeSet) -> String {
        let [old, new] = [self.old_voters, self.voters].map(|group| part(group, servers));
        if self.is_joint() { format!("{old} old and {new} new members") } else { format!("{new} servers") }
    }

    /// A compact form of [`Members::share`]: `2 of 3` or `2 of 3 & 3 of 4`.
    pub fn brief_share(self, servers: NodeSet) -> String {
        let old = if self.is_joint() { part(self.old_voters, servers) + " & " } else { String::new() };
        old + &part(self.voters, servers)
    }

    /// Returns the configuration with its servers renumbered.
    #[must_use]
    pub fn renamed(self, set: impl Fn(NodeSet) -> NodeSet) -> Members {
        let Members { voters, old_voters, learners } = self;
        Members { voters: set(voters), old_voters: set(old_voters), learners: set(learners) }
    }

    /// Formats the configuration compactly: `n1–n3`, `n1–n3 (n4)` with a learner, or `n1–n3 & n1 n4 n5`
    /// during joint consensus.
    pub fn brief(self) -> String {
        let learners =
            if self.learners.is_empty() { String::new() } else { format!(" ({})", self.learners.brief()) };
        let old = if self.is_joint() { format!("{} & ", self.old_voters.brief()) } else { String::new() };
        format!("{old}{}{learners}", self.voters.brief())
    }

    /// A hash of the whole configuration.
    pub fn hash(self) -> u64 {
        let mut digest = Digest::default();
        for set in [self.voters, self.old_voters, self.learners] {
            digest.word(set.bits());
        }
        digest.finish()
    }
}

/// Formats how many of `group` are among `servers`, as in `2 of 3`.
fn part(group: NodeSet, servers: NodeSet) -> String {
    format!("{} of {}", group.intersection(servers).len(), group.len())
}

/// Formats as `n1 n2 n3`, `n1 n2 n3, learner n4`, or `n1 n2 n3 and n1 n4 n5` during joint consensus.
impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(f, "{} and ", self.old_voters)?;
        }
        write!(f, "{}", self.voters)?;
        match self.learners.len() {
            0 => Ok(()),
            1 => write!(f, ", learner {}", self.learners),
            _ => write!(f, ", learners {}", self.learners),
        }
    }
}

/// A requested membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberChange {
    /// Add a voter.
    Add(NodeId),
    /// Add a permanent learner.
    Learn(NodeId),
    /// Remove a server.
    Remove(NodeId),
    /// Replace the voters with this set.
    To(NodeSet),
}

impl MemberChange {
    /// Returns the voters after the change.
    pub const fn applied_to(self, voters: NodeSet) -> NodeSet {
        match self {
            MemberChange::Add(node) => voters.with(node),
            MemberChange::Learn(_) => voters,
            MemberChange::Remove(node) => voters.without(node),
            MemberChange::To(voters) => voters,
        }
    }

    /// Returns the change with its servers renumbered.
    #[must_use]
    pub fn renamed(self, name: impl Fn(NodeId) -> NodeId) -> MemberChange {
        match self {
            MemberChange::Add(node) => MemberChange::Add(name(node)),
            MemberChange::Learn(node) => MemberChange::Learn(name(node)),
            MemberChange::Remove(node) => MemberChange::Remove(name(node)),
            MemberChange::To(voters) => MemberChange::To(NodeSet::of(voters.iter().map(name))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(nodes: &[u8]) -> NodeSet {
        NodeSet::of(nodes.iter().copied().map(NodeId))
    }

    #[test]
    fn the_group_that_is_furthest_from_a_majority_decides() {
        let joint = Members { old_voters: set(&[1, 2, 3]), ..Members::of(set(&[1, 4, 5, 6])) };
        assert_eq!(joint.count(set(&[1, 4, 5])), (1, 3));
        assert_eq!(joint.count(set(&[1, 2, 4])), (2, 4));
        assert!(!joint.is_majority(set(&[1, 4, 5])) && !joint.is_majority(set(&[1, 2, 4])));
        assert!(joint.is_majority(set(&[1, 2, 4, 5])));
        assert!(!Members::default().is_majority(set(&[1])), "an empty configuration has no majority");
    }

    #[test]
    fn a_joint_count_shows_both_groups() {
        let joint = Members { old_voters: set(&[1, 2, 3]), ..Members::of(set(&[1, 4, 5, 6])) };
        assert_eq!(joint.share(set(&[2, 3, 4, 5, 6])), "2 of 3 old and 3 of 4 new members");
        assert_eq!(joint.brief_share(set(&[5])), "0 of 3 & 1 of 4");
        let one = Members::of(set(&[1, 2, 3]));
        assert_eq!(
            (one.share(set(&[2, 3, 4])), one.brief_share(set(&[1]))),
            ("2 of 3 servers".into(), "1 of 3".into())
        );
    }

    #[test]
    fn members_are_listed_in_order_of_id() {
        let members = Members { learners: set(&[4]), ..Members::of(set(&[3, 1])) };
        assert_eq!(members.to_string(), "n1 n3, learner n4");
        let joint = Members { old_voters: set(&[1, 2]), ..Members::of(set(&[3])) };
        assert_eq!(joint.to_string(), "n1 n2 and n3");
    }

    #[test]
    fn consecutive_ids_are_shown_as_a_range() {
        let members = Members { learners: set(&[5]), ..Members::of(set(&[1, 2, 3])) };
        assert_eq!(members.brief(), "n1–n3 (n5)");
        let joint = Members { old_voters: set(&[1, 2, 3]), ..Members::of(set(&[1, 4, 5, 7, 8, 9])) };
        assert_eq!(joint.brief(), "n1–n3 & n1 n4 n5 n7–n9");
    }
}
