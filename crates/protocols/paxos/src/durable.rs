//! The acceptor's state, which is all that survives a crash (Paxos Made Simple §2.5).

use crate::extra_rules::ServerHistory;
use crate::node::Fx;
use crate::proposal::{Ballot, DECREE, Proposal};
use crate::rules::DropTornProposals;
use crate::without;
use protocol::{Digest, Index, Requirement};

/// An acceptor's two variables, the only state that Paxos persists.
///
/// A proposer must also remember the highest ballot it has used, or it could reuse that ballot for another
/// value. This doesn't need a third variable: a proposer promises each ballot to itself before asking anyone
/// else, so [`Durable::highest_ballot`] is always at least as high.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// This acceptor refuses every ballot below this one. The round is 0 if it has made no promises.
    pub promised: Ballot,
    /// The last proposal it accepted.
    pub accepted: Option<Proposal>,
    /// State for the extra rules that aren't part of Paxos.
    pub history: ServerHistory,
    /// Contains the decree's index if the accepted proposal has become unreadable.
    pub damaged: Vec<Index>,
}

/// A single disk write by an acceptor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Delta {
    /// Phase 1b: a promise.
    Promised(Ballot),
    /// Phase 2b: an acceptance and the promise it implies, written atomically.
    Accepted {
        /// The new promised ballot.
        promised: Ballot,
        /// The accepted proposal.
        proposal: Proposal,
    },
    /// See [`Durable::history`].
    ServerHistory(ServerHistory),
}

impl Durable {
    /// Returns the highest ballot that this acceptor has promised or accepted.
    pub fn highest_ballot(&self) -> Ballot {
        self.accepted.as_ref().map_or(self.promised, |proposal| self.promised.max(proposal.ballot))
    }

    /// Handles a write that was torn by a crash. The acceptance was never reported, so it can be dropped. (A
    /// promise is too small to be torn.) Returns true if it was kept instead, which only happens with the
    /// rule off.
    pub(crate) fn drop_torn_proposal(&mut self, torn: Delta, fx: &mut Fx) -> bool {
        let Delta::Accepted { promised, proposal } = torn else { return false };
        let drops = fx.obeys(DropTornProposals { ballot: proposal.ballot });
        if !drops {
            without::drop_torn_proposals(self, promised, &proposal, fx);
        }
        !drops
    }

    /// Returns the state that an acceptor can read after a restart. If its accepted proposal is damaged, it
    /// only knows that there was one.
    pub(crate) fn as_read(&self) -> Durable {
        let accepted = self.accepted.clone().filter(|_| self.damaged.is_empty());
        Durable { accepted, ..self.clone() }
    }

    /// Returns true if the disk has this acceptance or one from a higher ballot.
    fn has_accepted(&self, ballot: Ballot, value_hash: u64) -> bool {
        self.accepted.as_ref().is_some_and(|accepted| {
            accepted.ballot > ballot || (accepted.ballot == ballot && accepted.value.hash() == value_hash)
        })
    }
}

impl protocol::Durable for Durable {
    type Delta = Delta;

    fn write(&mut self, delta: Delta) {
        match delta {
            Delta::Promised(ballot) => self.promised = ballot,
            Delta::Accepted { promised, proposal } => {
                self.promised = promised;
                self.accepted = Some(proposal);
                self.damaged.clear();
            }
            Delta::ServerHistory(history) => self.history = history,
        }
    }

    /// There's no need to check who a promise was made to, because the ballot identifies its owner.
    fn covers(&self, need: &Requirement) -> bool {
        let has_term = self.highest_ballot() >= need.term;
        has_term && (need.index == 0 || self.has_accepted(need.term, need.hash))
    }

    fn digest(&self, digest: &mut Digest) {
        self.promised.digest(digest);
        digest.word(u64::from(self.accepted.is_some()));
        if let Some(proposal) = &self.accepted {
            proposal.digest(digest);
        }
        self.damaged.iter().for_each(|index| digest.word(*index));
    }

    fn damage(&mut self, index: Index) -> bool {
        let is_intact = index == DECREE && self.accepted.is_some() && self.damaged.is_empty();
        if is_intact {
            self.damaged.push(index);
        }
        is_intact
    }

    fn damaged(&self) -> &[Index] {
        &self.damaged
    }
}
