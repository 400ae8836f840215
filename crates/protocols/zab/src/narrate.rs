//! Reports what a server is doing where no rule's condition already does: the sentences about counts, and the
//! remaining rows of a step's card.
//!
//! Nothing here changes a server, so you can skip every call to `narrate` when reading the code as plain ZAB. The
//! functions that return a rule say when it applies, and `without.rs` uses them too.

use crate::election::{Looking, StateSummary};
use crate::history::Zxid;
use crate::leader::Leading;
use crate::message::{Packet, Vote};
use crate::node::{Fx, Zab};
use crate::rules::{
    self, BROADCAST, CommitOnAQuorum, DISCOVERY, DeliverAfterCommit, LeaderCountsItselfWhenLogged,
    NewleaderQuorumFirst, QuorumIsAMajority, ReportWhatIsLogged, SYNCHRONIZATION, SnapshotCountsAsHistory,
    zab,
};
use protocol::{Check, Clause, Index, NodeId, NodeSet, RuleId, Term, Trust, compared, is_majority};
use std::cmp::Ordering;

fn quorum(clause: Clause, what: &str, servers: NodeSet, server: &Zab) -> Check {
    let of = server.servers.len();
    let test = format!("{what} {} ({} of {of})", servers.listed(), servers.len());
    if is_majority(servers.len(), of) {
        clause.passed(test, "a quorum")
    } else {
        clause.idle(test, "no quorum yet")
    }
}

// Phase 0: election.

/// The papers leave the election open, so its rows cite ZooKeeper's functions.
const fn election(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "FastLeaderElection", heading, rule }
}

/// Reports where a server's last zxid comes from, if that isn't obvious.
pub(crate) fn last_logged_zxid(server: &Zab, fx: &mut Fx) {
    if let Some(rule) = unprocessed_tail(server) {
        fx.note(rule);
    }
    if let Some(rule) = only_a_snapshot(server) {
        fx.note(rule);
    }
}

/// Returns the rule that applies if the log goes beyond the last *processed* transaction, which is the last one
/// known to be committed or on disk at boot.
pub(crate) fn unprocessed_tail(server: &Zab) -> Option<ReportWhatIsLogged> {
    let history = &server.history;
    let processed = server.last_committed.max(server.loaded);
    (processed < history.last_index())
        .then(|| ReportWhatIsLogged { logged: history.last_zxid(), processed: history.zxid_at(processed) })
}

/// Returns the rule that applies if a server has a snapshot but an empty log.
pub(crate) fn only_a_snapshot(server: &Zab) -> Option<SnapshotCountsAsHistory> {
    let last = server.history.last_index();
    (last > 0 && last == server.snapshot_index())
        .then(|| SnapshotCountsAsHistory { zxid: server.history.last_zxid() })
}

pub(crate) fn round(round: u32, own: u32, fx: &mut Fx) {
    fx.check(|| {
        let clause = election("lookForLeader", rules::VOTES_OF_THIS_ROUND_ONLY);
        let test = compared("round", round, "own", own);
        match round.cmp(&own) {
            Ordering::Greater => clause.passed(test, "newer round"),
            Ordering::Equal => clause.passed(test, "same round"),
            Ordering::Less => clause.failed(test, "stale"),
        }
    });
}

/// Compares two votes by the first field in which they differ.
pub(crate) fn vote(vote: Vote, own: Vote, fx: &mut Fx) {
    fx.check(|| {
        let clause = election("totalOrderPredicate", rules::ADOPT_A_BETTER_VOTE);
        let test = if vote.peer_epoch != own.peer_epoch {
            compared("peerEpoch", vote.peer_epoch, "own vote's", own.peer_epoch)
        } else if vote.zxid != own.zxid {
            compared("zxid", vote.zxid, "own vote's", own.zxid)
        } else {
            compared("same epoch and zxid, id", vote.leader, "own vote", own.leader)
        };

        let rank = |vote: Vote| (vote.peer_epoch, vote.zxid, vote.leader);
        if rank(vote) > rank(own) {
            clause.passed(test, "better vote")
        } else {
            clause.idle(test, "no better")
        }
    });
}

/// Reports the count of the votes that match this server's.
pub(crate) fn votes(server: &Zab, looking: &Looking, fx: &mut Fx) {
    let (clause, vote) = (election("lookForLeader", rules::QUORUM_IS_A_MAJORITY), server.vote);
    fx.check(|| quorum(clause, &format!("votes for {} from", vote.leader), looking.supporters(vote), server));
}

pub(crate) fn final_vote(vote: Vote, fx: &mut Fx) {
    let clause = election("finalizeWait", rules::WAIT_FOR_BETTER_VOTES);
    fx.check(|| clause.passed(format!("no better vote than {} has arrived", vote.leader), "elected"));
}

// Phase 1: discovery.

pub(crate) fn follower_infos(server: &Zab, senders: NodeSet, fx: &mut Fx) {
    let clause = zab(DISCOVERY, rules::EPOCH_ABOVE_ALL);
    fx.check(|| quorum(clause, "acceptedEpoch known for", senders.with(server.id), server));
}

pub(crate) fn late_follower(epoch: Term, fx: &mut Fx) {
    let clause = zab(DISCOVERY, rules::EPOCH_ABOVE_ALL);
    fx.check(|| clause.passed(format!("epoch {epoch} is already picked"), "offer it"));
}

/// Compares a follower's history with the leader's own.
pub(crate) fn follower_history(theirs: StateSummary, own: StateSummary, fx: &mut Fx) {
    fx.check(|| {
        let clause = zab(DISCOVERY, rules::LEADER_KNOWS_MOST);
        let mut test = compared("currentEpoch", theirs.current_epoch, "own", own.current_epoch);
        if theirs.current_epoch == own.current_epoch {
            test = format!("{test}, {}", compared("lastZxid", theirs.last_zxid, "own", own.last_zxid));
        }
        if theirs > own {
            clause.failed(test, "ahead of the leader")
        } else {
            clause.passed(test, "not ahead")
        }
    });
}

pub(crate) fn epoch_acks(server: &Zab, acked: NodeSet, fx: &mut Fx) {
    if !acked.is_empty() {
        fx.check(|| quorum(zab(DISCOVERY, rules::QUORUM_IS_A_MAJORITY), "epoch accepted by", acked, server));
    }
}

// Phase 2: synchronization.

/// Reports where a follower's history ends. `shared` is the leader's last index that isn't after it.
pub(crate) fn last_zxid(server: &Zab, theirs: Zxid, shared: Index, fx: &mut Fx) {
    fx.check(|| {
        let clause = zab(SYNCHRONIZATION, rules::TRUNCATE_WHAT_THE_LEADER_LACKS);
        let shared = server.history.zxid_at(shared);
        if theirs == shared {
            clause.passed(format!("follower's lastZxid {theirs} is in this history"), "no conflict")
        } else {
            let test = format!("follower's lastZxid {theirs} goes beyond the shared {shared}");
            clause.failed(test, "needs truncating")
        }
    });
}

/// Reports that a DIFF, TRUNC or SNAP changes nothing until NEWLEADER arrives.
#[inline]
pub(crate) fn plan(packet: &Packet, fx: &mut Fx) {
    if matches!(packet, Packet::Diff { .. } | Packet::Trunc { .. } | Packet::Snap { .. }) {
        let clause = zab(SYNCHRONIZATION, rules::HISTORY_BEFORE_EPOCH);
        fx.check(|| clause.idle("NEWLEADER hasn't arrived".into(), "nothing stored yet"));
    }
}

/// Reports whether a leader that has only just sent NEWLEADER waits for the acknowledgements.
pub(crate) fn new_leader_sent(server: &Zab, fx: &mut Fx) {
    let (servers, epoch) = (server.servers.len(), server.accepted_epoch);
    fx.allows(false, NewleaderQuorumFirst { have: 0, servers, epoch, initial: 0, trust: fx.trust(&[]) });
}

pub(crate) fn new_leader_acks(server: &Zab, acked: NodeSet, fx: &mut Fx) {
    if !acked.is_empty() {
        let clause = zab(SYNCHRONIZATION, rules::NEWLEADER_QUORUM_FIRST);
        fx.check(|| quorum(clause, "history stored by", acked, server));
    }
}

/// Reports that a quorum has acknowledged the history up to `initial`.
pub(crate) fn established(server: &Zab, acked: NodeSet, initial: Index, fx: &mut Fx) {
    let (servers, epoch) = (server.servers.len(), server.accepted_epoch);
    let trust = fx.trust(&rules::DURABLE_ACK_RULES);
    fx.note(NewleaderQuorumFirst { have: acked.len(), servers, epoch, initial, trust });
}

// Phase 3: broadcast.

#[inline]
pub(crate) fn proposal(zxid: Zxid, last: Zxid, fx: &mut Fx) {
    fx.check(|| {
        let clause = zab(BROADCAST, rules::LOG_BEFORE_ACK);
        let test = compared("zxid", zxid, "lastZxid", last);
        if zxid > last { clause.passed(test, "new proposal") } else { clause.idle(test, "not new") }
    });
}

/// Reports an ACK for the transaction at `index`, if that is already committed.
#[inline]
pub(crate) fn late_ack(server: &Zab, zxid: Zxid, index: Index, fx: &mut Fx) {
    if index <= server.last_committed {
        fx.check(|| {
            let test = compared("zxid", zxid, "lastCommitted", server.history.zxid_at(server.last_committed));
            zab(BROADCAST, rules::COMMIT_ON_A_QUORUM).idle(test, "already committed")
        });
    }
}

/// Reports that a quorum has logged everything up to `index`, and which rules keep the leader from counting further.
#[inline]
pub(crate) fn acks(server: &Zab, leading: &Leading, index: Index, fx: &mut Fx) {
    if !fx.is_observed() {
        return;
    }

    if let Some(rule) = unlogged_own_copy(server) {
        fx.allows(false, rule);
    }
    if let Some((_, rule)) = logged_by_half(server, leading, server.flushing.durable_index, index) {
        fx.allows(false, rule);
    }
    if let Some(rule) = next_in_line(server, index, fx) {
        fx.allows(false, rule);
    }
    copies(server, index, fx);
}

/// Returns the rule that applies if the leader's disk is still writing its last transaction.
pub(crate) fn unlogged_own_copy(server: &Zab) -> Option<LeaderCountsItselfWhenLogged> {
    (server.flushing.durable_index < server.history.last_index())
        .then(|| LeaderCountsItselfWhenLogged { zxid: server.history.last_zxid() })
}

/// Returns what exactly half of the servers have logged, and the rule that applies, if that goes beyond `index`.
pub(crate) fn logged_by_half(
    server: &Zab,
    leading: &Leading,
    own: Index,
    index: Index,
) -> Option<(Index, QuorumIsAMajority)> {
    let servers = server.servers.len();
    let half = servers.is_multiple_of(2).then(|| server.acked_by(servers / 2, leading, own))?;
    (half > index.max(server.last_committed))
        .then_some((half, QuorumIsAMajority { have: servers / 2, servers }))
}

/// Returns the rule that applies to the first uncommitted proposal after `index`, if there is one.
pub(crate) fn next_in_line(server: &Zab, index: Index, fx: &Fx) -> Option<CommitOnAQuorum> {
    let index = index.max(server.last_committed) + 1;
    (index <= server.history.last_index()).then(|| CommitOnAQuorum {
        zxid: server.history.zxid_at(index),
        have: server.acks(index).len(),
        servers: server.servers.len(),
        index,
        trust: fx.trust(&[]),
    })
}

/// Reports which servers have logged the proposal at `index`, or the next one to commit if that is later.
pub(crate) fn copies(server: &Zab, index: Index, fx: &mut Fx) {
    let index = index.max(server.last_committed + 1);
    if index <= server.history.last_index() {
        fx.check(|| {
            let what = format!("{} logged by", server.history.zxid_at(index));
            quorum(zab(BROADCAST, rules::COMMIT_ON_A_QUORUM), &what, server.acks(index), server)
        });
    }
}

/// Reports that the leader is about to commit everything up to `index`, which `acks` have logged.
#[inline]
pub(crate) fn commit(server: &Zab, index: Index, acks: NodeSet, fx: &mut Fx) {
    let (have, servers) = (acks.len(), server.servers.len());

    // Committing without a majority means that a rule is off, which has already been reported.
    if fx.is_observed() && is_majority(have, servers) {
        let trust = fx.trust(&rules::DURABLE_ACK_RULES);
        fx.note(CommitOnAQuorum { zxid: server.history.zxid_at(index), have, servers, index, trust });
    }
}

/// Reports a COMMIT for `zxid`, which covers the follower's log up to `index`.
#[inline]
pub(crate) fn commit_received(server: &Zab, leader: NodeId, zxid: Zxid, index: Index, fx: &mut Fx) {
    fx.check(|| {
        let clause = zab(BROADCAST, rules::DELIVER_AFTER_COMMIT);
        let last_committed = server.history.zxid_at(server.last_committed);
        let test = compared("zxid", zxid, "lastCommitted", last_committed);
        if zxid > last_committed {
            clause.passed(test, "deliver")
        } else {
            clause.idle(test, "already delivered")
        }
    });

    if fx.is_observed() && fx.is_on::<DeliverAfterCommit>() {
        // The transaction has the same index on the leader, unless a rule is off.
        let index = if fx.trust(&[]) == Trust::Done { index } else { 0 };
        fx.note(DeliverAfterCommit { leader, zxid, index });
    }
}
