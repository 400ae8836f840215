//! Quorum arithmetic.
//!
//! Any two majorities of a cluster have at least one server in common. Every protocol here depends on that
//! overlap to carry decisions from one leader to the next. [`Quorums`] generalises it: a leader's quorum only
//! has to overlap the quorums that commit.

use crate::ProtocolSpec;

/// How many servers it takes to become the leader, and to commit an entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Quorums {
    /// Both take a majority.
    #[default]
    Majorities,
    /// Options have set the sizes, and at least one of them isn't the size of a majority.
    Flexible {
        /// The number of servers that a leader needs support from.
        lead: u8,
        /// The number of servers that must store an entry.
        commit: u8,
    },
}

impl Quorums {
    /// Reads the sizes from the values of a protocol's options. See [`ProtocolSpec::quorum_options`].
    pub fn of(spec: &ProtocolSpec, options: &[i64], servers: usize) -> Quorums {
        let Some(keys) = spec.quorum_options else { return Quorums::Majorities };

        let default = u8::try_from(majority(servers)).unwrap_or(u8::MAX);
        let [lead, commit] = keys.map(|key| {
            let value = spec.option_named(key).and_then(|index| options.get(index));
            value.and_then(|value| u8::try_from(*value).ok()).filter(|size| *size > 0).unwrap_or(default)
        });

        if lead == default && commit == default {
            Quorums::Majorities
        } else {
            Quorums::Flexible { lead, commit }
        }
    }

    /// Whether options have set the sizes.
    pub const fn is_flexible(self) -> bool {
        matches!(self, Quorums::Flexible { .. })
    }

    /// How many of `servers` it takes to become the leader.
    pub fn to_lead(self, servers: usize) -> usize {
        match self {
            Quorums::Majorities => majority(servers),
            Quorums::Flexible { lead, .. } => lead.into(),
        }
    }

    /// How many of `servers` it takes to commit an entry.
    pub fn to_commit(self, servers: usize) -> usize {
        match self {
            Quorums::Majorities => majority(servers),
            Quorums::Flexible { commit, .. } => commit.into(),
        }
    }

    /// How many of `servers` it takes to do both, as a group without a leader must.
    pub fn to_recover(self, servers: usize) -> usize {
        self.to_lead(servers).max(self.to_commit(servers))
    }

    /// Whether every quorum that elects a leader overlaps every quorum that commits, which safety requires.
    pub fn overlap(self, servers: usize) -> bool {
        self.to_lead(servers) + self.to_commit(servers) > servers
    }

    /// The word for a large enough group: `majority` or `quorum`.
    pub const fn noun(self) -> &'static str {
        if self.is_flexible() { "quorum" } else { "majority" }
    }
}

/// The smallest number of servers that is more than half of `servers`.
pub const fn majority(servers: usize) -> usize {
    servers / 2 + 1
}

/// Whether `have` out of `servers` is a majority.
pub const fn is_majority(have: usize, servers: usize) -> bool {
    have >= majority(servers)
}

/// Returns the highest value that at least `many` of `values` have reached, or `None` if there are too few
/// values. A leader uses this to find its commit index.
#[inline]
pub fn reached_by<T: Ord + Copy>(many: usize, values: impl Iterator<Item = T> + Clone) -> Option<T> {
    // Work upwards from the lowest value until at most `many` remain. One pass is usually enough.
    let mut reached = None;
    loop {
        let higher = values.clone().filter(|value| Some(*value) > reached);
        let mut count = 0;
        let mut lowest = None;
        for value in higher {
            count += 1;
            lowest = Some(value.min(lowest.unwrap_or(value)));
        }

        if count <= many {
            return if count == many { lowest } else { reached };
        }
        reached = lowest;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_value_that_a_majority_has_reached_is_the_median() {
        let reached = |many, values: &[u32]| reached_by(many, values.iter().copied());
        assert_eq!((reached(3, &[9, 1, 7, 7, 3]), reached(1, &[2, 8])), (Some(7), Some(8)));
        assert_eq!(
            (reached(2, &[5]), reached(2, &[4, 4, 4]), reached(2, &[1, 3, 3, 3])),
            (None, Some(4), Some(3))
        );
    }

    #[test]
    fn two_majorities_always_share_a_server() {
        for servers in 1..=12 {
            assert!(2 * majority(servers) > servers, "{servers} servers");
            assert!(2 * (majority(servers) - 1) <= servers, "{servers}: one fewer wouldn't be a majority");
        }
    }
}
