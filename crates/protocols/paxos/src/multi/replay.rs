//! A shortcut for replaying decisions after a restart.
//!
//! A restarted server has to relearn and re-execute everything that was decided. If the leader hasn't
//! changed, the result is exactly the state it had before the crash, so we cache that state instead of
//! recomputing it.

use crate::multi::durable::Durable;
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::replica::note_repeated;
use crate::multi::rules::DecidedInLeadersBallot;
use crate::multi::slots::{Slot, Slots};
use crate::proposal::{Ballot, Proposal};
use protocol::{Fact, Memo, NodeId, Repeats, StateMachine};

/// Shorter sequences are cheap enough to replay, and aren't cached.
const MIN_CACHED_SLOTS: Slot = 64;

/// A server's decisions for slots 1 to `last`, all from the same ballot, and the resulting state.
#[derive(Debug)]
pub(crate) struct Decided {
    ballot: Ballot,
    last: Slot,
    decisions: Slots<Proposal>,
    hash: u64,
    state_machine: StateMachine,
}

impl Durable {
    /// Invalidates the cache if it covers `slot`, whose accepted value is changing.
    pub(crate) fn forget_decided(&mut self, slot: Slot) {
        if self.decided.get().is_some_and(|decided| slot <= decided.last) {
            self.decided = Memo::default();
        }
    }
}

impl MultiPaxos {
    /// Caches the decisions alongside the disk, provided they match exactly what the disk has accepted.
    pub(crate) fn cache_decisions(&self, disk: &mut Durable) {
        let last = self.slot_out - 1;
        let matches_disk = last >= MIN_CACHED_SLOTS
            && disk.compacted() == 0
            && disk.accepted().last() == last
            && disk.hash() == self.decisions_hash
            && self.decisions.last() == last;
        if !matches_disk {
            return;
        }

        let Some(ballot) = disk.accepted().get(last).map(|newest| newest.ballot) else { return };
        if disk.accepted().from(1).all(|(_, accepted)| accepted.ballot == ballot) {
            let decisions = self.decisions.clone();
            let hash = self.decisions_hash;
            let state_machine = self.state_machine.clone();
            disk.decided = Memo::of(Decided { ballot, last, decisions, hash, state_machine });
        }
    }

    /// Restores the cached decisions, if they apply, when the first heartbeat after a restart reports what is
    /// decided.
    pub(crate) fn skip_replay_if_cached(&mut self, from: NodeId, ballot: Ballot, decided: Slot, fx: &mut Fx) {
        if self.decided_up_to > 0 {
            return;
        }

        let memo = self.acceptor.decided.clone();
        let Some(cached) = memo.get().filter(|cached| cached.ballot == ballot && cached.last <= decided)
        else {
            return;
        };
        if self.decisions.last() > 0 || !fx.may_skip_replay(cached.last) {
            return;
        }

        // The rules still fire as if each slot were learned and executed.
        let mut repeats = Repeats::default();
        for (slot, proposal) in cached.decisions.from(1) {
            fx.note(DecidedInLeadersBallot { slot, accepted: ballot, leader: from });
            if let Some(command) = proposal.value.command()
                && let Some(repeated) = repeats.next(command)
            {
                note_repeated(command, repeated, fx);
            }
        }

        fx.fact(|| Fact::Committed { index: cached.last, leading: false });
        self.counts.clear_up_to(cached.last, |_, _| {});
        self.decisions = cached.decisions.clone();
        self.decisions_hash = cached.hash;
        self.decided_up_to = cached.last;
        self.slot_out = cached.last + 1;
        self.state_machine = cached.state_machine.clone();
    }
}
