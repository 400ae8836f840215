//! The faulty behaviour of a server when one of its rules is switched off.
//!
//! Keeping it here leaves the other files as a complete, correct ZAB if you ignore every call to `without::`.
//! Each function is named after the missing rule.
//!
//! Some functions are only called when their rule is off. The rest are always called and report the rule
//! where it makes a difference. While the rule is on, they return `None` or `false`, or do nothing.

use crate::display::spec::FINALIZE;
use crate::durable::Durable;
use crate::election::StateSummary;
use crate::follower::Plan;
use crate::history::{Txn, Zxid};
use crate::leader::Leading;
use crate::node::{Fx, Role, Zab};
use crate::rules::{
    CommitOnAQuorum, DeliverAfterCommit, DeliverInOrder, EpochBeforeZxid, LeaderCountsItselfWhenLogged,
    NewleaderQuorumFirst, QuorumIsAMajority, ReportWhatIsLogged, ServeAfterUptodate, SnapshotCountsAsHistory,
};
use protocol::{Fact, Index, NodeId, Span, Term};

// All phases.

/// Treats exactly half of the servers as a quorum.
pub(crate) fn quorum_is_a_majority(have: usize, servers: usize, fx: &mut Fx) -> bool {
    2 * have == servers && fx.allows(false, QuorumIsAMajority { have, servers })
}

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
pub(crate) fn epoch_before_zxid(
    whose: NodeId,
    one: StateSummary,
    other: StateSummary,
    than: NodeId,
    fx: &mut Fx,
) -> Option<bool> {
    let has_greater_zxid = one.last_zxid > other.last_zxid;
    let differs = one.current_epoch != other.current_epoch && (one > other) != has_greater_zxid;
    if !differs {
        return None;
    }

    let rule = EpochBeforeZxid {
        one: whose,
        epoch: one.current_epoch,
        other_epoch: other.current_epoch,
        other: than,
    };
    (!fx.obeys(rule)).then_some(has_greater_zxid)
}

/// Reports the last *processed* transaction, which is the last one known to be committed or on disk at boot.
pub(crate) fn report_what_is_logged(zab: &Zab, fx: &mut Fx) -> Option<Zxid> {
    let last = zab.history.last_index();
    let processed = zab.last_committed.max(zab.loaded).min(last);
    let logged = zab.history.last_zxid();
    let known = zab.history.zxid_at(processed);
    (processed < last && !fx.obeys(ReportWhatIsLogged { logged, processed: known })).then_some(known)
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
    // NEWLEADER has only just been sent, so no follower has acknowledged it.
    let rule = NewleaderQuorumFirst {
        have: 0,
        servers: zab.servers.len(),
        epoch: zab.accepted_epoch,
        initial: 0,
        trust: fx.trust(&[]),
    };
    if fx.allows(false, rule) {
        zab.start_broadcast(fx);
    }
}

/// Writes the new epoch before the synchronized history.
pub(crate) fn history_before_epoch(zab: &mut Zab, epoch: Term, plan: Plan, fx: &mut Fx) {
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

/// Counts the leader's own copy of transactions that aren't on its disk yet.
pub(crate) fn leader_counts_itself_when_logged(zab: &Zab, fx: &mut Fx) -> Option<Index> {
    let last = zab.history.last_index();
    let zxid = zab.history.last_zxid();
    let is_pending = zab.flushing.durable_index < last;
    (is_pending && fx.allows(false, LeaderCountsItselfWhenLogged { zxid })).then_some(last)
}

/// Commits everything that the leader has proposed. Without `quorum-is-a-majority`, commits what half of the
/// servers have logged.
pub(crate) fn commit_on_a_quorum(
    zab: &Zab,
    leading: &Leading,
    own: Index,
    on_a_quorum: Index,
    fx: &mut Fx,
) -> Option<Index> {
    let servers = zab.servers.len();
    let mut index = on_a_quorum;
    if servers.is_multiple_of(2) {
        let half = zab.acked_by(servers / 2, leading, own);
        if half > index.max(zab.last_committed) && quorum_is_a_majority(servers / 2, servers, fx) {
            index = half;
        }
    }

    let last = zab.history.last_index();
    let next = index.max(zab.last_committed) + 1;
    if next <= last {
        let zxid = zab.history.zxid_at(next);
        let have = zab.acks(next).len();
        if fx.allows(false, CommitOnAQuorum { zxid, have, servers, index: next, trust: fx.trust(&[]) }) {
            index = last;
        }
    }

    (index > on_a_quorum).then_some(index)
}

/// Delivers a proposal on a follower as soon as it is logged.
pub(crate) fn deliver_after_commit(zab: &mut Zab, leader: NodeId, index: Index, fx: &mut Fx) {
    fx.obeys(DeliverAfterCommit { leader, zxid: zab.history.zxid_at(index), index: 0 });
    zab.commit_to(index, fx);
}

/// Skips to the last committed transaction. This makes no difference if there is only one to deliver.
pub(crate) fn deliver_in_order(zab: &Zab, next: Index, fx: &mut Fx) -> Option<Index> {
    let zxid = zab.history.zxid_at(next);
    let last = zab.history.zxid_at(zab.last_committed);
    (next < zab.last_committed && !fx.obeys(DeliverInOrder { zxid, last })).then_some(zab.last_committed)
}

// Snapshots.

/// Commits and delivers the whole log so that the snapshot covers it.
pub(crate) fn snapshot_only_delivered(zab: &mut Zab, fx: &mut Fx) {
    zab.commit_to(zab.history.last_index(), fx);
}

/// Reports an empty history if the server has a snapshot but an empty log.
pub(crate) fn snapshot_counts_as_history(zab: &Zab, fx: &mut Fx) -> Option<Zxid> {
    let last = zab.history.last_index();
    let zxid = zab.history.last_zxid();
    let matters = last > 0 && last == zab.snapshot_index();
    (matters && !fx.obeys(SnapshotCountsAsHistory { zxid })).then(Zxid::default)
}
