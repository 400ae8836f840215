//! The state that survives a crash, and the writes that haven't reached the disk yet.
//!
//! A server updates its in-memory copy first and then issues a write. It tracks which writes are complete,
//! because a leader can't count its own copy of a transaction until it is on disk.

use crate::follower::SyncPlan;
use crate::history::{History, Txn};
use crate::node::{Fx, Zab};
use crate::rules::DropTornTransactions;
use crate::snapshot::Snapshot;
use crate::without;
use protocol::{Digest, Fact, Index, Requirement, Term, WriteId};
use std::collections::VecDeque;
use std::sync::Arc;

/// The persistent variables of a server (Zab 1.0, *Definitions*; Medeiros 2012).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// `acceptedEpoch`: the epoch of the last LEADERINFO that the server accepted.
    pub accepted_epoch: Term,
    /// `currentEpoch`: the epoch of the last NEWLEADER that the server accepted.
    pub current_epoch: Term,
    /// The logged transactions that the snapshot doesn't cover.
    pub history: History,
    /// The latest snapshot.
    pub snapshot: Option<Arc<Snapshot>>,
}

/// A single disk write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Delta {
    /// A new `acceptedEpoch`.
    AcceptedEpoch(Term),
    /// A new `currentEpoch`.
    CurrentEpoch(Term),
    /// A transaction appended to the history.
    Log(Txn),
    /// A snapshot that replaces the transactions it covers.
    Snapshot(Arc<Snapshot>),
    /// The result of synchronization: a prefix of the history is kept and new transactions are appended.
    Synchronize {
        /// A snapshot that replaces the whole history, if the leader sent one.
        snapshot: Option<Arc<Snapshot>>,
        /// The number of transactions to keep.
        keep: Index,
        /// The transactions to append.
        txns: Vec<Txn>,
    },
}

impl Durable {
    /// Discards a torn transaction, which is safe because it was never acknowledged. Returns true if it ended
    /// up in the log anyway because the rule is off.
    ///
    /// No other write can be torn: an epoch is too small, and a synchronization only takes effect once it is
    /// complete.
    pub(crate) fn drop_torn_txn(&mut self, torn: Delta, fx: &mut Fx) -> bool {
        let Delta::Log(txn) = torn else { return false };
        let drops = fx.obeys(DropTornTransactions { zxid: txn.zxid });
        if !drops {
            without::drop_torn_transactions(self, &txn, fx);
        }
        !drops
    }

    fn compact_to(&mut self, snapshot: Arc<Snapshot>) {
        self.history.compact_to(&snapshot);
        self.snapshot = Some(snapshot);
    }
}

impl protocol::Durable for Durable {
    type Delta = Delta;

    fn write(&mut self, delta: Delta) {
        match delta {
            Delta::AcceptedEpoch(epoch) => self.accepted_epoch = epoch,
            Delta::CurrentEpoch(epoch) => self.current_epoch = epoch,
            Delta::Log(txn) => {
                self.history.push(txn);
            }
            Delta::Snapshot(snapshot) => self.compact_to(snapshot),
            Delta::Synchronize { snapshot, keep, txns } => {
                snapshot.into_iter().for_each(|snapshot| self.compact_to(snapshot));
                self.history.truncate_after(keep);
                for txn in txns {
                    self.history.push(txn);
                }
            }
        }
    }

    /// A message that names a leader also requires `currentEpoch`, since its sender has accepted that
    /// leader's NEWLEADER. A later epoch on disk supersedes any requirement from an earlier one.
    fn covers(&self, need: &Requirement) -> bool {
        if self.accepted_epoch != need.term {
            return self.accepted_epoch > need.term;
        }

        let has_entered_epoch = need.supported.is_none() || self.current_epoch >= need.term;
        let has_history = need.index == 0
            || need.index < self.history.compacted().index
            || self.history.hash_at(need.index) == Some(need.hash);
        has_entered_epoch && has_history
    }

    fn digest(&self, digest: &mut Digest) {
        self.accepted_epoch.digest(digest);
        self.current_epoch.digest(digest);
        self.history.last_zxid().digest(digest);
        digest.word(self.history.last_index());
        digest.word(self.history.hash_at(self.history.last_index()).unwrap_or_default());
        self.snapshot.iter().for_each(|snapshot| snapshot.digest(digest));
    }

    fn log_end(&self) -> Option<(Index, u64)> {
        let last = self.history.last_index();
        self.history.hash_at(last).map(|hash| (last, hash))
    }
}

/// How much of the history has reached the disk.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Flushing {
    /// The last index that is on disk.
    pub(crate) durable_index: Index,
    /// The pending transaction writes, each with the last index that it includes.
    pending: VecDeque<(WriteId, Index)>,
    /// The last write that has completed.
    pub(crate) done: WriteId,
}

impl Flushing {
    /// Creates the state for a history that was just read from disk.
    pub(crate) fn done(durable_index: Index) -> Flushing {
        Flushing { durable_index, ..Flushing::default() }
    }

    fn finish(&mut self, write: WriteId) {
        self.done = self.done.max(write);
        while let Some((_, last)) = self.pending.pop_front_if(|(pending, _)| *pending <= write) {
            self.durable_index = last;
        }
    }

    /// Records that the history was truncated to `last`. Later indices no longer count, whether written or
    /// pending.
    pub(crate) fn truncate_after(&mut self, last: Index) {
        self.durable_index = self.durable_index.min(last);
        for (_, index) in &mut self.pending {
            *index = (*index).min(last);
        }
    }
}

impl Zab {
    /// Advances `acceptedEpoch`, which commits this server to rejecting all earlier leaders.
    pub(crate) fn accept_epoch(&mut self, epoch: Term, fx: &mut Fx) -> WriteId {
        self.accepted_epoch = epoch;
        fx.fact(|| Fact::TermAdopted { term: epoch });
        fx.persist(Delta::AcceptedEpoch(epoch))
    }

    /// Advances `currentEpoch`, which records that this server has adopted the history of that epoch's
    /// leader.
    pub(crate) fn enter_epoch(&mut self, epoch: Term, fx: &mut Fx) -> WriteId {
        self.current_epoch = epoch;
        fx.persist(Delta::CurrentEpoch(epoch))
    }

    /// Appends a transaction to the history and writes it to disk.
    pub(crate) fn log_txn(&mut self, txn: Txn, fx: &mut Fx) -> Index {
        let index = self.push(txn.clone(), fx);
        let write = fx.persist(Delta::Log(txn));
        self.flushing.pending.push_back((write, index));
        index
    }

    /// Applies a synchronization plan to the history and writes the result to disk.
    pub(crate) fn synchronize(&mut self, plan: SyncPlan, fx: &mut Fx) {
        if !plan.changes(&self.history) {
            return;
        }

        let SyncPlan { snapshot, keep, txns } = plan;
        if let Some(snapshot) = &snapshot {
            self.install_snapshot(snapshot.clone(), fx);
        } else if keep < self.history.last_index() {
            self.history.truncate_after(keep);
            self.flushing.truncate_after(keep);
            fx.fact(|| Fact::Truncated { from: keep + 1 });
        }
        for txn in &txns {
            self.push(txn.clone(), fx);
        }

        let write = fx.persist(Delta::Synchronize { snapshot, keep, txns });
        self.flushing.pending.push_back((write, self.history.last_index()));
    }

    fn push(&mut self, txn: Txn, fx: &mut Fx) -> Index {
        let term = Term::new(txn.zxid.epoch);
        let content = txn.content.hash();
        let index = self.history.push(txn);
        fx.fact(|| Fact::Appended {
            index,
            term,
            hash: self.history.hash_at(index).unwrap_or_default(),
            content,
        });
        index
    }

    /// Handles a completed write. Like any other server, a leader only counts once its copy is on disk.
    pub(crate) fn on_persisted(&mut self, write: WriteId, fx: &mut Fx) {
        let before = self.flushing.durable_index;
        self.flushing.finish(write);
        self.count_itself(self.flushing.durable_index > before, fx);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_truncation_discards_both_durable_and_pending_indices() {
        let mut flushing = Flushing::done(5);
        flushing.pending.push_back((WriteId(1), 8));
        flushing.truncate_after(3);
        assert_eq!(flushing.durable_index, 3);
        flushing.pending.push_back((WriteId(3), 6));
        flushing.finish(WriteId(1));
        assert_eq!(flushing.durable_index, 3);
        flushing.finish(WriteId(3));
        assert_eq!((flushing.durable_index, flushing.done), (6, WriteId(3)));
    }
}
