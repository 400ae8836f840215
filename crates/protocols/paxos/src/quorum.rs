//! Quorum sizes: how many acceptors a phase needs.
//!
//! Both phases normally need a majority. But safety only relies on every phase 1 quorum overlapping every
//! phase 2 quorum, so any two sizes work that add up to more than the number of servers (Howard, Malkhi and
//! Spiegelman, *Flexible Paxos: Quorum Intersection Revisited*, 2016). Smaller sizes are allowed too, so that
//! a run can show what goes wrong.

use crate::rules::{Majority, Shared, WholePromiseQuorum};
use crate::without;
use protocol::{Effects, NodeId, OptionInfo, OptionKind, Quorums, majority};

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

/// The number of acceptors that one phase needs. The quorums of the two phases share an acceptor, which stops them
/// from contradicting each other (Paxos Made Simple §2.2).
#[derive(Clone, Copy)]
pub(crate) struct Quorum {
    /// The number of acceptors that the server waits for. This is `size` unless a rule is off.
    pub(crate) needed: usize,
    /// The size that the options set.
    pub(crate) size: usize,
    pub(crate) servers: usize,
    /// True if either phase has a size other than a majority.
    pub(crate) is_flexible: bool,
    /// True for a phase 1 quorum that is larger than a majority.
    pub(crate) exceeds_majority: bool,
}

impl Quorum {
    /// The quorum of promises.
    pub(crate) fn phase_1<P: Shared>(quorums: Quorums, servers: usize, fx: &Effects<P>) -> Quorum {
        let mut quorum = Quorum::of(quorums.to_lead(servers), quorums, servers, fx);
        quorum.exceeds_majority = quorum.size > majority(servers);
        if quorum.exceeds_majority && !fx.is_on::<WholePromiseQuorum>() {
            without::whole_promise_quorum(&mut quorum);
        }
        quorum
    }

    /// The quorum of acceptances.
    pub(crate) fn phase_2<P: Shared>(quorums: Quorums, servers: usize, fx: &Effects<P>) -> Quorum {
        Quorum::of(quorums.to_commit(servers), quorums, servers, fx)
    }

    /// Whether sentences should speak of a quorum rather than a majority.
    pub(crate) fn waits_for_flexible_size(self) -> bool {
        self.is_flexible && self.needed == self.size
    }

    fn of<P: Shared>(size: usize, quorums: Quorums, servers: usize, fx: &Effects<P>) -> Quorum {
        let is_flexible = quorums.is_flexible();
        let mut quorum = Quorum { needed: size, size, servers, is_flexible, exceeds_majority: false };
        if !is_flexible && !fx.is_on::<Majority>() {
            without::majority(&mut quorum);
        }
        quorum
    }
}

/// Encodes a set of servers for a fact: bit 0 for n1, bit 1 for n2, and so on.
pub(crate) fn bits<'a>(servers: impl IntoIterator<Item = &'a NodeId>) -> u64 {
    servers.into_iter().fold(0, |bits, node| bits | 1 << node.slot())
}
