//! *Log compaction* (Raft §7; dissertation §5.1).
//!
//! Once entries have been applied, a snapshot of the state machine can replace them, which keeps the log from
//! growing forever. Each server decides for itself when to take one.

use crate::node::Fx;
use crate::rules::{SnapshotKeepsMembers, SnapshotKeepsSessions, SnapshotOnlyApplied};
use crate::state::{Raft, Role};
use crate::without;
use protocol::{Fact, Members, Prefix, StateMachine};

/// A copy of the state machine as of some log entry.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Snapshot {
    /// The paper's `lastIncludedIndex` and `lastIncludedTerm`: the last entry that the snapshot covers. The
    /// consistency check needs them for the entry that follows.
    pub last_included: Prefix,
    /// The state after applying that entry, including client sessions.
    pub state_machine: StateMachine,
    /// The configuration as of that entry, or `None` if the membership had never changed (dissertation §5.1).
    pub members: Option<Members>,
}

impl Raft {
    /// Takes a snapshot if `snapshot-after` entries have been applied since the last one.
    pub(crate) fn take_snapshot_if_due(&mut self, fx: &mut Fx) {
        let after = self.options.snapshot_after;
        let last_included = self.log.compacted().index;
        if after > 0 && self.last_applied.saturating_sub(last_included) >= after {
            self.take_snapshot(fx);
        }
    }

    /// Replaces the applied entries with a snapshot (§7). They are committed, so we don't need the leader's consent.
    pub(crate) fn take_snapshot(&mut self, fx: &mut Fx) {
        let applied = self.last_applied;
        let last = self.log.last_index();
        if applied <= self.log.compacted().index {
            return;
        }

        let rule = SnapshotOnlyApplied { last_applied: applied, last_index: last };
        if fx.allows(applied == last, rule) && applied < last {
            without::snapshot_only_applied(self, fx);
        }

        let index = self.last_applied;
        // The last applied entry is always in the log, unless a rule is off.
        let (Some(term), Some(hash)) = (self.log.term_at(index), self.log.hash_at(index)) else { return };
        let last_included = Prefix { index, term, hash };

        let mut state_machine = self.state_machine.clone();
        if !fx.obeys(SnapshotKeepsSessions) {
            state_machine = without::snapshot_keeps_sessions(self);
        }
        let (configured_at, members) = self.configurations.at(index);
        let members = (configured_at > 0 && fx.obeys(SnapshotKeepsMembers)).then_some(members);

        fx.fact(|| Fact::Compacted { index });
        self.configurations.compact(index);
        self.save_snapshot(Snapshot { last_included, state_machine, members }, fx);
        self.skip_compacted();
    }

    /// Moves each follower's `next_index` past the compacted entries, which can no longer be sent.
    fn skip_compacted(&mut self) {
        let compacted = self.log.compacted().index;
        let Role::Leader(leader) = &mut self.role else { return };
        for peer in &mut leader.peers {
            peer.next_index = peer.next_index.max(compacted + 1);
            peer.last_sent_index = peer.last_sent_index.max(compacted);
        }
    }

    /// Restores the state machine from the snapshot, after a boot or an InstallSnapshot. Everything that the
    /// snapshot covers is committed and applied.
    pub(crate) fn restore_snapshot(&mut self, fx: &mut Fx) {
        let Some(snapshot) = &self.snapshot else { return };
        let Prefix { index, hash, .. } = snapshot.last_included;

        self.state_machine = snapshot.state_machine.clone();
        self.commit_index = index;
        self.last_applied = index;
        self.configurations.restore(index, snapshot.members);
        fx.fact(|| Fact::Restored { index, hash });
        fx.fact(|| Fact::Holds { index, data: self.state_machine.data() });
    }
}
