//! Snapshots, which replace delivered transactions with the state they produced (USENIX'10 §4.3; `snapCount`
//! in ZooKeeper).
//!
//! A leader can't send a DIFF that starts with transactions it has discarded. It sends a SNAP instead,
//! containing its snapshot and all later transactions.

use crate::durable::Delta;
use crate::history::Zxid;
use crate::node::{Fx, Zab};
use crate::rules::SnapshotOnlyDelivered;
use crate::without;
use protocol::{Digest, Fact, Index, Prefix, StateMachine};
use std::sync::Arc;

/// The state machine as it was after a given transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The position of that transaction, with the hash of the whole history up to it.
    pub last: Prefix,
    /// That transaction's zxid.
    pub zxid: Zxid,
    /// The resulting state, including each client's last command.
    pub state_machine: StateMachine,
}

impl Snapshot {
    pub(crate) fn digest(&self, digest: &mut Digest) {
        digest.word(self.last.index);
        digest.word(self.last.hash);
        digest.word(self.state_machine.hash());
    }
}

impl Zab {
    /// The last index covered by the snapshot, or 0 if there is none.
    pub(crate) fn snapshot_index(&self) -> Index {
        self.history.compacted().index
    }

    /// Takes a snapshot if `snapshot_after` transactions have been delivered since the last one.
    pub(crate) fn take_snapshot_if_due(&mut self, fx: &mut Fx) {
        let after = self.options.snapshot_after;
        if after > 0 && self.last_delivered >= self.snapshot_index() + after {
            self.take_snapshot(fx);
        }
    }

    /// Saves the delivered state as a snapshot and discards the transactions that it covers.
    pub(crate) fn take_snapshot(&mut self, fx: &mut Fx) {
        let delivered = self.last_delivered;
        let last = self.history.last_index();
        if delivered <= self.snapshot_index() {
            return;
        }

        let zxid = self.history.zxid_at(delivered);
        let newest = self.history.last_zxid();
        let rule = SnapshotOnlyDelivered { delivered: zxid, last: newest };
        if fx.allows(delivered == last, rule) && delivered < last {
            without::snapshot_only_delivered(self, fx);
        }

        let index = self.last_delivered;
        // The delivered transactions are still in the history, unless a rule is off.
        let (Some(term), Some(hash)) = (self.history.epoch_at(index), self.history.hash_at(index)) else {
            return;
        };
        let snapshot = Arc::new(Snapshot {
            last: Prefix { index, term, hash },
            zxid: self.history.zxid_at(index),
            state_machine: self.state_machine.clone(),
        });

        fx.fact(|| Fact::Compacted { index });
        self.history.compact_to(&snapshot);
        self.snapshot = Some(snapshot.clone());
        fx.persist(Delta::Snapshot(snapshot));
    }

    /// Installs a leader's snapshot. It only covers committed transactions, so it overrides this server's
    /// history.
    pub(crate) fn install_snapshot(&mut self, snapshot: Arc<Snapshot>, fx: &mut Fx) {
        let known = self.last_committed.min(snapshot.last.index);
        if self.history.last_index() > known {
            fx.fact(|| Fact::Truncated { from: known + 1 });
        }

        self.history.compact_to(&snapshot);
        self.flushing.truncate_after(0);
        self.snapshot = Some(snapshot);
        self.restore_snapshot(fx);
    }

    /// Loads the snapshot after a boot or an install. Everything that it covers counts as committed and
    /// delivered.
    pub(crate) fn restore_snapshot(&mut self, fx: &mut Fx) {
        let Some(snapshot) = &self.snapshot else { return };
        let Prefix { index, hash, .. } = snapshot.last;

        self.state_machine = snapshot.state_machine.clone();
        self.last_committed = index;
        self.last_delivered = index;
        fx.fact(|| Fact::Restored { index, hash });
        fx.fact(|| Fact::Holds { index, data: self.state_machine.data() });
    }
}
