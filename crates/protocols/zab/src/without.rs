//! The faulty behaviour of a server when one of its rules is switched off.
//!
//! None of this is correct ZAB. Each function is named after its rule and is only called when that rule is off, so
//! you can skip every call to `without` when reading the code as plain ZAB.

use crate::display::spec::FINALIZE;
use crate::durable::Durable;
use crate::election::StateSummary;
use crate::follower::SyncPlan;
use crate::history::{Txn, Zxid};
use crate::leader::Leading;
use crate::narrate;
use crate::node::{Fx, Role, Zab};
use crate::rules::{self, DeliverAfterCommit, ServeAfterUptodate};
use protocol::{Fact, Index, NodeId, RuleSet, Span, Term};

// All phases.

/// Uses `currentEpoch` as the accepted epoch after a restart.
pub(crate) fn accepted_epoch_survives_crash(memory: &mut Durable) {
    memory.accepted_epoch = memory.current_epoch;
}

/// Uses `logged`, the epoch of the last transaction, as `currentEpoch` after a restart.
pub(crate) fn current_epoch_survives_crash(memory: &mut Durable, logged: Term) {
    memory.current_epoch = logged;
}

/// Treats a partly written transaction as complete.
pub(crate) fn drop_torn_transactions(disk: &mut Durable, torn: &Txn, fx: &mut Fx) {
    let txn = Txn { zxid: torn.zxid, content: torn.content.torn() };
    let term = Term::new(txn.zxid.epoch);
    let content = txn.content.hash();
    let index = disk.history.push(txn);
    let hash = disk.history.hash_at(index).unwrap_or_default();
    fx.fact(|| Fact::Appended { index, term, hash, content });
}

// Phase 0: election.

/// Compares histories by zxid alone, ignoring their epochs.
pub(crate) fn epoch_before_zxid(one: StateSummary, other: StateSummary) -> bool {
    one.last_zxid > other.last_zxid
}

/// The rules that [`last_logged_zxid`] may break.
pub(crate) const LAST_ZXID_RULES: RuleSet =
    RuleSet::of(&[rules::REPORT_WHAT_IS_LOGGED, rules::SNAPSHOT_COUNTS_AS_HISTORY]);

/// Reports only the last transaction that the server has processed, or an empty history if it only has a snapshot.
pub(crate) fn last_logged_zxid(zab: &Zab, fx: &mut Fx) -> Zxid {
    let mut zxid = zab.history.last_zxid();
    if let Some(rule) = narrate::unprocessed_tail(zab)
        && !fx.obeys(rule)
    {
        zxid = rule.processed;
    }
    if narrate::only_a_snapshot(zab).is_some_and(|rule| !fx.obeys(rule)) {
        zxid = Zxid::default();
    }
    zxid
}

/// Ends the election immediately.
pub(crate) fn wait_for_better_votes(fx: &mut Fx) {
    fx.set_timer(FINALIZE, Span(1), Span(1));
}

// Phase 1: discovery.

/// Picks an epoch above the leader's own `acceptedEpoch`, which may not be above the followers'.
pub(crate) fn epoch_above_all(own: Term) -> Term {
    own.next()
}

// Phase 2: synchronization.

/// Starts serving clients as soon as discovery is over.
pub(crate) fn newleader_quorum_first(zab: &mut Zab, fx: &mut Fx) {
    zab.start_broadcast(fx);
}

/// Writes the new epoch before the synchronized history.
pub(crate) fn history_before_epoch(zab: &mut Zab, epoch: Term, plan: SyncPlan, fx: &mut Fx) {
    zab.enter_epoch(epoch, fx);
    zab.synchronize(plan, fx);
}

/// Tells a follower only that its initial history is committed, omitting later commits.
pub(crate) fn uptodate_tells_all_committed(zab: &Zab, synchronized_to: Index) -> Zxid {
    zab.history.zxid_at(synchronized_to)
}

/// Lets a follower serve clients as soon as it has its leader's history.
pub(crate) fn serve_after_uptodate(zab: &mut Zab, leader: NodeId, fx: &mut Fx) {
    fx.obeys(ServeAfterUptodate { leader });
    zab.serve(true);
}

/// Whether a follower that serves before UPTODATE admits a client that has seen `seen`. It takes itself to be up
/// to date with its whole history, although it may not have delivered any of it.
pub(crate) fn admits_before_uptodate(zab: &Zab, seen: Zxid) -> bool {
    let serves_early = matches!(&zab.role, Role::Following(following) if following.serves_early);
    serves_early && zab.options.early_server_trusts_history && zab.history.last_zxid() >= seen
}

// Phase 3: broadcast.

/// The rules that [`count_acks`] may break.
pub(crate) const COMMIT_RULES: RuleSet = RuleSet::of(&[
    rules::LEADER_COUNTS_ITSELF_WHEN_LOGGED,
    rules::QUORUM_IS_A_MAJORITY,
    rules::COMMIT_ON_A_QUORUM,
]);

/// Returns what a leader that miscounts thinks it may commit. It may count its own copy before that is on disk,
/// settle for half of the servers, or commit everything that it has proposed.
pub(crate) fn count_acks(zab: &Zab, leading: &Leading, fx: &mut Fx) -> Index {
    let last = zab.history.last_index();
    let counts_early = narrate::unlogged_own_copy(zab).is_some_and(|rule| fx.allows(false, rule));
    let own = if counts_early { last } else { zab.flushing.durable_index };

    let mut index = zab.acked_by(zab.majority(), leading, own);
    if let Some((half, rule)) = narrate::logged_by_half(zab, leading, own, index)
        && fx.allows(false, rule)
    {
        index = half;
    }
    if narrate::next_in_line(zab, index, fx).is_some_and(|rule| fx.allows(false, rule)) {
        index = last;
    }

    narrate::copies(zab, index, fx);
    index
}

/// Delivers a proposal on a follower as soon as it is logged.
pub(crate) fn deliver_after_commit(zab: &mut Zab, leader: NodeId, index: Index, fx: &mut Fx) {
    fx.obeys(DeliverAfterCommit { leader, zxid: zab.history.zxid_at(index), index: 0 });
    zab.commit_to(index, fx);
}

/// Skips to the last committed transaction.
pub(crate) fn deliver_in_order(zab: &Zab) -> Index {
    zab.last_committed
}

// Snapshots.

/// Commits and delivers the whole log so that the snapshot covers it.
pub(crate) fn snapshot_only_delivered(zab: &mut Zab, fx: &mut Fx) {
    zab.commit_to(zab.history.last_index(), fx);
}
