//! Quorum sizes: how many acceptors a phase needs.
//!
//! Both phases normally need a majority. But safety only relies on every phase 1 quorum overlapping every
//! phase 2 quorum, so any two sizes work that add up to more than the number of servers (Howard, Malkhi and
//! Spiegelman, *Flexible Paxos: Quorum Intersection Revisited*, 2016). Smaller sizes are allowed too, so that
//! a run can show what goes wrong.

use crate::rules::{Majority, Shared, WholePromiseQuorum};
use protocol::{Effects, NodeId, OptionInfo, OptionKind, Quorums, is_majority, majority};

/// The option that sets the size of a phase 1 quorum.
pub(crate) const PHASE_1_QUORUM: OptionInfo = OptionInfo {
    key: "phase-1-quorum",
    words: "How many servers must promise a ballot. The two quorum sizes are only safe if they add up to more \
            than the number of servers.",
    source: "Howard, Malkhi and Spiegelman, Flexible Paxos, 2016",
    kind: OptionKind::Number { least: 1, most: 12, none: Some("majority") },
    default: 0,
};

/// The option that sets the size of a phase 2 quorum.
pub(crate) const PHASE_2_QUORUM: OptionInfo = OptionInfo {
    key: "phase-2-quorum",
    words: "How many servers must accept a value for it to be chosen. The two quorum sizes are only safe if \
            they add up to more than the number of servers.",
    ..PHASE_1_QUORUM
};

/// The number of acceptors that one phase needs.
#[derive(Clone, Copy)]
pub(crate) struct Quorum {
    size: usize,
    servers: usize,
    is_flexible: bool,
    /// True for a phase 1 quorum that is larger than a majority.
    exceeds_majority: bool,
}

impl Quorum {
    /// The quorum of promises.
    pub(crate) fn phase_1(quorums: Quorums, servers: usize) -> Quorum {
        let size = quorums.to_lead(servers);
        Quorum {
            size,
            servers,
            is_flexible: quorums.is_flexible(),
            exceeds_majority: size > majority(servers),
        }
    }

    /// The quorum of acceptances.
    pub(crate) fn phase_2(quorums: Quorums, servers: usize) -> Quorum {
        let size = quorums.to_commit(servers);
        Quorum { size, servers, is_flexible: quorums.is_flexible(), exceeds_majority: false }
    }

    /// Returns the number of acceptors that the phase needs when every rule is on.
    pub(crate) fn size(self) -> usize {
        self.size
    }

    /// Returns true if `have` acceptors are enough. The quorums of the two phases share an acceptor, which
    /// stops them from contradicting each other (Paxos Made Simple §2.2).
    ///
    /// A rule is only checked once the count reaches the threshold that applies with the rule off.
    pub(crate) fn is_reached<P: Shared>(self, have: usize, fx: &mut Effects<P>) -> bool {
        let Quorum { servers, size: needed, .. } = self;
        let is_enough = have >= needed;

        if self.exceeds_majority {
            is_majority(have, self.servers)
                && fx.allows(is_enough, WholePromiseQuorum { have, servers, needed })
        } else if self.is_flexible {
            is_enough
        } else {
            have >= half(self.servers) && fx.allows(is_enough, Majority { have, servers, needed })
        }
    }

    /// Returns the number of acceptors that [`Quorum::is_reached`] requires.
    pub(crate) fn needed<P: Shared>(self, fx: &Effects<P>) -> usize {
        if self.settles_for_majority(fx) {
            majority(self.servers)
        } else if self.is_flexible || fx.is_on::<Majority>() {
            self.size
        } else {
            half(self.servers)
        }
    }

    /// Returns true if sentences should speak of a quorum rather than a majority.
    pub(crate) fn is_flexible<P: Shared>(self, fx: &Effects<P>) -> bool {
        self.is_flexible && !self.settles_for_majority(fx)
    }

    fn settles_for_majority<P: Shared>(self, fx: &Effects<P>) -> bool {
        self.exceeds_majority && fx.is_off::<WholePromiseQuorum>()
    }
}

/// Returns half of the servers, rounded up. That is a majority of an odd number, but one short for an even
/// number.
fn half(servers: usize) -> usize {
    servers.div_ceil(2)
}

/// Encodes a set of servers for a fact: bit 0 for n1, bit 1 for n2, and so on.
pub(crate) fn bits<'a>(servers: impl IntoIterator<Item = &'a NodeId>) -> u64 {
    servers.into_iter().fold(0, |bits, node| bits | 1 << node.slot())
}
