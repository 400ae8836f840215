//! The scout, which runs phase 1 once for all slots.
//!
//! A server that doesn't hear from a leader picks a new ballot and asks for promises, like a proposer in
//! single-decree Paxos. Once a majority has promised, the ballot is *adopted* and the server becomes the
//! leader.

use crate::multi::leader::Role;
use crate::multi::message::{Message, PValue};
use crate::multi::narrate;
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::rules::{
    CountAcceptorsOnce, HighestBallotWins, PromiseForThisBallot, PromisesBeforeAccept,
};
use crate::multi::slots::Slot;
use crate::multi::snapshot::Snapshot;
use crate::proposal::{Ballot, Proposal, next_ballot};
use crate::quorum::Quorum;
use crate::without;
use protocol::{NodeId, is_majority};
use std::sync::Arc;

/// The state of phase 1.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Scout {
    pub(crate) ballot: Ballot,
    /// The first slot that the acceptors were asked to report.
    pub(crate) from_slot: Slot,
    /// The servers that have promised, with their reports, in order of arrival.
    pub(crate) promises: Vec<(NodeId, Arc<[PValue]>)>,
}

impl Scout {
    /// Returns the proposals that the promises report for a slot.
    pub(crate) fn reports(&self, slot: Slot) -> impl Iterator<Item = &Proposal> {
        self.promises.iter().filter_map(move |(_, report)| {
            let position = report.binary_search_by_key(&slot, |pvalue| pvalue.slot).ok()?;
            Some(&report[position].proposal)
        })
    }

    /// Returns the last slot that any promise reports, or 0 if there is none.
    pub(crate) fn last_slot(&self) -> Slot {
        let reported = self.promises.iter().flat_map(|(_, report)| report.iter());
        reported.map(|pvalue| pvalue.slot).max().unwrap_or(0)
    }

    /// Returns the proposal that must be re-proposed in a slot (*P2c*): the reported one with the highest
    /// ballot, if any.
    ///
    /// Why the highest? If a lower ballot chose a value, a majority accepted it, and at least one of them is
    /// among these promises. By this same rule, every ballot since then has proposed that value, so the
    /// highest report must contain it.
    pub(crate) fn pmax(&self, slot: Slot, fx: &mut Fx) -> Option<&Proposal> {
        let highest = self.reports(slot).max_by_key(|report| report.ballot);
        narrate::highest_report(Some(slot), highest, fx);
        if !fx.is_on::<HighestBallotWins>() {
            return Some(without::highest_ballot_wins(highest?, self.reports(slot), fx));
        }

        narrate::rival_reports(highest?, self.reports(slot), fx);
        highest
    }

    /// Whether only a minority of the servers report this ballot for a slot.
    pub(crate) fn is_minority_report(&self, slot: Slot, ballot: Ballot, servers: usize) -> bool {
        !is_majority(self.reports(slot).filter(|report| report.ballot == ballot).count(), servers)
    }
}

impl MultiPaxos {
    /// Phase 1a: asks every acceptor, starting with our own, to promise a new ballot for every slot from the
    /// first one we don't know to be decided.
    ///
    /// The request isn't sent until our own promise is on disk. Otherwise we could forget the ballot in a
    /// crash and reuse it for different values.
    pub(crate) fn start_ballot(&mut self, fx: &mut Fx) {
        let highest = self.highest_seen.max(self.acceptor.highest_ballot());
        let ballot = next_ballot(self.id, highest, fx);
        narrate::new_ballot(ballot, highest, fx);

        let from_slot = self.decided_up_to + 1;
        self.leader = None;
        self.role = Role::Preparing(Scout { ballot, from_slot, promises: Vec::new() });
        self.restart_election_timer(fx);

        self.on_prepare(self.id, ballot, from_slot, fx);
        self.outbox.send_all(self.others(), &Message::Prepare { ballot, from_slot }, true, fx);
    }

    /// Handles a phase 1b message. The ballot is adopted once a quorum has promised it.
    pub(crate) fn on_promise(
        &mut self,
        from: NodeId,
        promised: Ballot,
        accepted: Arc<[PValue]>,
        snapshot: Option<Arc<Snapshot>>,
        fx: &mut Fx,
    ) {
        let Role::Preparing(scout) = &mut self.role else {
            return narrate::late_promise(fx);
        };

        let ballot = scout.ballot;
        if !fx.allows(promised == ballot, PromiseForThisBallot { promised, ballot }) {
            return;
        }
        let is_new = scout.promises.iter().all(|(node, _)| *node != from);
        if !fx.allows(is_new, CountAcceptorsOnce { acceptor: from }) {
            return;
        }

        scout.promises.push((from, accepted));

        // The snapshot stands in for decided slots that the acceptor can no longer report.
        if let Some(snapshot) = snapshot {
            self.on_snapshot(from, snapshot, fx);
        }
        self.count_promises(fx);
    }

    fn count_promises(&mut self, fx: &mut Fx) {
        let Role::Preparing(scout) = &self.role else { return };
        let have = scout.promises.len();
        let quorum = Quorum::phase_1(self.options.quorums, self.servers.len(), fx);
        narrate::promises(scout.ballot, &scout.promises, quorum, fx);

        if fx.allows(have >= quorum.needed, PromisesBeforeAccept::of(have, quorum, scout.ballot, fx)) {
            let scout = scout.clone();
            self.adopted(&scout, fx);
        }
    }
}
