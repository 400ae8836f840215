//! The state that survives a crash: a snapshot of the executed slots, and the acceptor's state for the later
//! ones (Paxos Made Simple §2.5).

use crate::multi::node::Fx;
use crate::multi::replay::Decided;
use crate::multi::rules::DropTornProposals;
use crate::multi::slots::{Slot, Slots, slot_hash};
use crate::multi::snapshot::Snapshot;
use crate::multi::without;
use crate::proposal::{Ballot, Proposal};
use protocol::{Digest, Index, Memo, Requirement};
use std::sync::Arc;

/// An acceptor's two variables, plus a snapshot. One promise covers every slot, and each slot after the
/// snapshot has its own accepted proposal.
///
/// As in single-decree Paxos, a leader promises each ballot to itself before asking anyone else, so this also
/// records which ballots it must not reuse.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// This acceptor refuses every ballot below this one, in every slot. The round is 0 if it has made no
    /// promises.
    pub promised: Ballot,
    accepted: Slots<Proposal>,
    /// The highest ballot in `accepted`.
    highest: Ballot,
    /// The XOR of every accepted slot's hash, for fingerprints.
    hash: u64,
    snapshot: Option<Arc<Snapshot>>,
    /// The slots whose accepted proposal has become unreadable.
    damaged: Vec<Slot>,
    /// Cached decisions, which are valid after a restart if the leader hasn't changed.
    pub(crate) decided: Memo<Decided>,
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
        /// The slot that the proposal is for.
        slot: Slot,
        /// The accepted proposal.
        proposal: Proposal,
    },
    /// A snapshot that replaces the slots it covers.
    Snapshot {
        /// The new snapshot.
        snapshot: Arc<Snapshot>,
        /// True if proposals accepted in later slots are kept. Only false when a rule is off.
        keeps_later: bool,
    },
}

impl Durable {
    /// Returns the last accepted proposal in each slot after the snapshot.
    pub fn accepted(&self) -> &Slots<Proposal> {
        &self.accepted
    }

    /// Returns the latest snapshot.
    pub fn snapshot(&self) -> Option<&Arc<Snapshot>> {
        self.snapshot.as_ref()
    }

    /// Returns the last slot that the snapshot covers, or 0 if there is no snapshot.
    #[inline]
    pub fn compacted(&self) -> Slot {
        self.snapshot.as_ref().map_or(0, |snapshot| snapshot.last_slot)
    }

    /// Returns the highest ballot that this acceptor has promised or accepted.
    pub fn highest_ballot(&self) -> Ballot {
        self.promised.max(self.highest)
    }

    /// Returns a hash of all the accepted proposals.
    pub(crate) fn hash(&self) -> u64 {
        self.hash
    }

    pub(crate) fn accept(&mut self, slot: Slot, proposal: Proposal) {
        self.forget_decided(slot);

        let hash_of = |proposal: &Proposal| slot_hash(slot, |digest| proposal.digest(digest));
        self.highest = self.highest.max(proposal.ballot);
        self.hash ^= hash_of(&proposal);
        if let Some(before) = self.accepted.put(slot, proposal) {
            self.hash ^= hash_of(&before);
        }

        self.damaged.retain(|damaged| *damaged != slot);
    }

    /// Returns the first damaged slot at or after `slot`.
    pub(crate) fn unreadable_from(&self, slot: Slot) -> Option<Slot> {
        self.damaged.iter().copied().filter(|damaged| *damaged >= slot).min()
    }

    /// Returns the state that an acceptor can read after a restart. If a proposal is damaged, it only knows
    /// that there was one.
    pub(crate) fn as_read(&self) -> Durable {
        let mut read = self.clone();
        for slot in &self.damaged {
            if let Some(gone) = read.accepted.take(*slot) {
                read.hash ^= slot_hash(*slot, |digest| gone.digest(digest));
            }
        }
        read
    }

    /// Stores a snapshot and discards the slots it covers.
    pub(crate) fn compact(&mut self, snapshot: Arc<Snapshot>, keeps_later: bool) {
        let last = if keeps_later { snapshot.last_slot } else { self.accepted.last() };
        let hash = &mut self.hash;
        self.accepted.clear_up_to(last, |slot, gone| *hash ^= slot_hash(slot, |digest| gone.digest(digest)));
        self.damaged.retain(|slot| *slot > last);
        self.snapshot = Some(snapshot);
    }

    /// Forgets all accepted proposals, but keeps the promise and the snapshot.
    pub(crate) fn forget_accepted(&mut self) {
        *self = Durable { promised: self.promised, snapshot: self.snapshot.take(), ..Durable::default() };
    }

    /// Handles a write that was torn by a crash. The acceptance was never reported, so it can be dropped.
    /// Returns true if it was kept instead, which only happens with the rule off.
    ///
    /// Only acceptances can be torn: a promise is too small, and a snapshot only takes effect once it is
    /// fully written.
    pub(crate) fn drop_torn_proposal(&mut self, torn: Delta, fx: &mut Fx) -> bool {
        let Delta::Accepted { promised, slot, proposal } = torn else { return false };
        let drops = fx.obeys(DropTornProposals { ballot: proposal.ballot, slot });
        if !drops {
            without::drop_torn_proposals(self, promised, slot, &proposal, fx);
        }
        !drops
    }

    /// Returns true if the disk has this acceptance or one from a higher ballot.
    fn has_accepted(&self, slot: Slot, ballot: Ballot, value_hash: u64) -> bool {
        self.accepted.get(slot).is_some_and(|accepted| {
            accepted.ballot > ballot || (accepted.ballot == ballot && accepted.value.hash() == value_hash)
        })
    }
}

impl protocol::Durable for Durable {
    type Delta = Delta;

    fn write(&mut self, delta: Delta) {
        match delta {
            Delta::Promised(ballot) => self.promised = ballot,
            Delta::Accepted { promised, slot, proposal } => {
                self.promised = promised;
                self.accept(slot, proposal);
            }
            Delta::Snapshot { snapshot, keeps_later } => self.compact(snapshot, keeps_later),
        }
    }

    /// There's no need to check who a promise was made to, because the ballot identifies its owner. In a slot
    /// that the snapshot covers, the decided value counts as accepted.
    fn covers(&self, need: &Requirement) -> bool {
        let has_term = self.highest_ballot() >= need.term;
        has_term && (need.index <= self.compacted() || self.has_accepted(need.index, need.term, need.hash))
    }

    fn digest(&self, digest: &mut Digest) {
        self.promised.digest(digest);
        digest.word(self.accepted.last());
        digest.word(self.hash);
        if let Some(snapshot) = &self.snapshot {
            digest.word(snapshot.last_slot);
            digest.word(snapshot.state_machine.hash());
        }
        self.damaged.iter().for_each(|slot| digest.word(*slot));
    }

    fn damage(&mut self, slot: Index) -> bool {
        let is_intact = self.accepted.get(slot).is_some() && !self.damaged.contains(&slot);
        if is_intact {
            self.forget_decided(slot);
            self.damaged.push(slot);
        }
        is_intact
    }

    fn damaged(&self) -> &[Index] {
        &self.damaged
    }
}
