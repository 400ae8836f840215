//! ZAB's rules.
//!
//! Each rule has an id here, which the code checks before it acts, and a description in one of the
//! submodules: what the rule requires, its source, what goes wrong without it and the sentences that explain
//! it. The list is mostly in phase order, but links refer to rules by index, so new ones must be added at the
//! end.
//!
//! See the crate documentation for the sources that are cited.

mod broadcast;
mod discovery;
mod election;
mod snapshot;
mod synchronization;

use crate::node::Fx;
use protocol::{
    Claim, Firing, Index, NodeId, NodeSet, PastAction, RuleId, RuleInfo, Share, Trust, Value as _, Verdict,
};

protocol::rules! {
    [pub]

    // Phase 0: election.
    /// Histories are compared by epoch before zxid.
    election::EPOCH_BEFORE_ZXID;
    /// Votes are totally ordered.
    election::LARGER_ID_BREAKS_TIES;
    /// A server adopts any better vote that it hears of.
    election::ADOPT_A_BETTER_VOTE;
    /// A server reports the history that it has logged.
    election::REPORT_WHAT_IS_LOGGED;
    /// Votes from earlier rounds don't count.
    election::VOTES_OF_THIS_ROUND_ONLY;
    /// A server voting in an earlier round is told about the current one.
    election::ANSWER_EARLIER_ROUNDS;
    /// A server with a quorum waits briefly in case a better vote arrives.
    election::WAIT_FOR_BETTER_VOTES;
    /// A server only joins a leader that a quorum supports.
    election::JOIN_WHOM_A_QUORUM_FOLLOWS;

    // All phases.
    /// A quorum is more than half of the servers.
    election::QUORUM_IS_A_MAJORITY;
    /// A follower that loses its leader looks for another.
    election::NO_LEADER_NO_FOLLOWER;
    /// A leader that loses its quorum steps down.
    election::NO_QUORUM_NO_LEADER;

    // Phase 1: discovery.
    /// A new epoch is higher than any that a quorum has accepted.
    discovery::EPOCH_ABOVE_ALL;
    /// `acceptedEpoch` is persistent.
    discovery::ACCEPTED_EPOCH_SURVIVES_CRASH;
    /// `currentEpoch` is persistent.
    discovery::CURRENT_EPOCH_SURVIVES_CRASH;
    /// A server never follows a leader of an earlier epoch.
    discovery::ACCEPT_NO_EARLIER_EPOCH;
    /// A server acknowledges each epoch to only one leader.
    discovery::ACK_AN_EPOCH_ONCE;
    /// No server in the quorum has a more recent history than the leader.
    discovery::LEADER_KNOWS_MOST;

    // Phase 2: synchronization.
    /// A follower deletes transactions that its leader doesn't have.
    synchronization::TRUNCATE_WHAT_THE_LEADER_LACKS;
    /// The history is written to disk before the epoch.
    synchronization::HISTORY_BEFORE_EPOCH;
    /// NEWLEADER is only acknowledged once the history is on disk.
    synchronization::ACK_NEWLEADER_WHEN_DURABLE;
    /// A quorum has the leader's history before the leader serves clients.
    synchronization::NEWLEADER_QUORUM_FIRST;
    /// New proposals also go to followers that are still synchronizing.
    synchronization::PROPOSE_TO_ALL_THAT_SYNCHRONIZE;
    /// UPTODATE includes the commits made during synchronization.
    synchronization::UPTODATE_TELLS_ALL_COMMITTED;
    /// A follower only serves clients after UPTODATE.
    synchronization::SERVE_AFTER_UPTODATE;

    // Phase 3: broadcast.
    /// With `next-zxid-check`, a follower rejects gaps in the zxids.
    broadcast::NEXT_ZXID_ONLY;
    /// A proposal is only acknowledged once it is on disk.
    broadcast::LOG_BEFORE_ACK;
    /// A leader only counts its own copy once it is on disk.
    broadcast::LEADER_COUNTS_ITSELF_WHEN_LOGGED;
    /// A transaction is only committed once a quorum has logged it.
    broadcast::COMMIT_ON_A_QUORUM;
    /// A transaction is only delivered once it is committed.
    broadcast::DELIVER_AFTER_COMMIT;
    /// Transactions are delivered in order, without gaps.
    broadcast::DELIVER_IN_ORDER;
    /// With `sync-before-read`, a server syncs with its leader before each read.
    broadcast::SYNC_BEFORE_READ;
    /// A follower forwards a sync to its leader.
    broadcast::SYNC_ASKS_THE_LEADER;

    // Snapshots.
    /// A snapshot only covers delivered transactions.
    snapshot::SNAPSHOT_ONLY_DELIVERED;
    /// A snapshot counts as part of the history, even when the log is empty.
    snapshot::SNAPSHOT_COUNTS_AS_HISTORY;
    /// A leader sends its snapshot if it has discarded transactions that a follower needs.
    snapshot::SNAP_WHAT_IS_GONE;

    // Crash recovery.
    /// A partly written transaction is discarded.
    broadcast::DROP_TORN_TRANSACTIONS;

    // Clients that change servers.
    /// A server refuses a client that has seen a later zxid than its own.
    broadcast::REFUSE_CLIENTS_AHEAD;
}

const SAFETY: RuleInfo = RuleInfo::SAFETY;
const LIVENESS: RuleInfo = RuleInfo::LIVENESS;
const OPTION: RuleInfo = RuleInfo::OPTION;

// The last value of a firing can select a sentence. For a changed vote it says what decided, if not the epoch.
pub(crate) const BY_ZXID: i32 = 1;
pub(crate) const BY_ID: i32 = 2;

// For a follower that leaves its leader, or a leader that steps down, it gives the cause.
pub(crate) const DISCONNECTED: i32 = 0;
pub(crate) const TIMED_OUT: i32 = 1;
pub(crate) const LEADER_IS_LOOKING: i32 = 2;

/// Reports that a rule held, if it is on. A rule that is off is reported at the point where it makes a
/// difference.
pub(crate) fn held(rule: RuleId, values: [i32; 4], fx: &mut Fx) {
    if fx.is_on(rule) {
        fx.applies(rule, values);
    }
}

/// Without either of these rules, a server may acknowledge transactions that aren't on disk yet.
pub(crate) const SAID: [RuleId; 2] = [LOG_BEFORE_ACK, ACK_NEWLEADER_WHEN_DURABLE];

/// Returns a firing's count of servers and its position among the values. The next position is left free for
/// the total.
fn share(firing: &Firing) -> Option<(usize, Share)> {
    let position = match firing.rule {
        COMMIT_ON_A_QUORUM => 2,
        NEWLEADER_QUORUM_FIRST => 0,
        _ => return None,
    };
    Some((position, Share::from_value(firing.values[position])))
}

/// Returns what a firing's sentence claims about the cluster.
pub(crate) fn claims(me: NodeId, firing: &Firing) -> Vec<Claim> {
    let index = Index::try_from(firing.values[3]).unwrap_or_default();
    let knows = |node: NodeId| vec![Claim::all(NodeSet::of([node]), PastAction::Committed(index))];
    match (share(firing).map(|(_, share)| (share.have, share.trust)), firing.rule) {
        (Some((have, Trust::Done)), _) => vec![Claim::some(have, PastAction::Stored(index))],
        (Some((have, Trust::Said)), _) => vec![Claim::some(have, PastAction::Held(index))],
        (None, DELIVER_AFTER_COMMIT) if firing.verdict == Verdict::Held => {
            knows(NodeId(u8::try_from(firing.values[0]).unwrap_or_default()))
        }
        (None, UPTODATE_TELLS_ALL_COMMITTED) => knows(me),
        _ => Vec::new(),
    }
}

/// Formats a firing's sentence, choosing a more specific template where there is one.
pub(crate) fn sentence(me: NodeId, firing: &Firing) -> String {
    let mut firing = *firing;
    let mut trust = Trust::Done;
    if let Some((position, share)) = share(&firing) {
        trust = share.trust;
        (firing.values[position], firing.values[position + 1]) = (share.have.value(), share.of.value());
    }
    let row = match (firing.rule, firing.values) {
        (COMMIT_ON_A_QUORUM, _) if trust == Trust::Said => &broadcast::COMMIT_ON_WHAT_IS_SAID,
        (COMMIT_ON_A_QUORUM, _) if trust == Trust::Counted => &broadcast::COMMIT_ON_A_COUNT,
        (ADOPT_A_BETTER_VOTE, [.., BY_ZXID]) => &election::ADOPT_A_LARGER_ZXID,
        (ADOPT_A_BETTER_VOTE, [.., BY_ID]) => &election::ADOPT_A_LARGER_ID,
        (JOIN_WHOM_A_QUORUM_FOLLOWS, [leader, ..]) if leader == me.value() => &election::JOIN_AS_LEADER,
        (NO_LEADER_NO_FOLLOWER, [.., TIMED_OUT]) => &election::LEADER_TIMED_OUT,
        (NO_LEADER_NO_FOLLOWER, [.., LEADER_IS_LOOKING]) => &election::LEADER_STEPPED_DOWN,
        (NO_QUORUM_NO_LEADER, [.., TIMED_OUT]) => &election::NO_QUORUM_IN_TIME,
        (LEADER_KNOWS_MOST, [_, 0, 0, _]) => &discovery::LEADER_KNOWS_MOST_OF_AN_EMPTY_HISTORY,
        (LEADER_KNOWS_MOST, [.., 1]) => &discovery::LEADER_TAKES_OVER,
        (HISTORY_BEFORE_EPOCH, [_, _, 1, _]) => &synchronization::DELETE_BEFORE_EPOCH,
        (TRUNCATE_WHAT_THE_LEADER_LACKS, [.., 1]) => &synchronization::TRUNCATE_WHAT_IS_NOT_COMMITTED,
        (UPTODATE_TELLS_ALL_COMMITTED, [_, 0, 0, _]) => {
            &synchronization::UPTODATE_TELLS_THAT_NOTHING_IS_COMMITTED
        }
        _ => &RULES[usize::from(firing.rule.0)],
    };
    row.sentence(me, &firing)
}
