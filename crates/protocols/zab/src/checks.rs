//! Describes the conditions of each phase with their values, for the card that explains a step.
//!
//! A rule provides the check for its own condition, and handlers report the ones here. The protocol never reads
//! any of this.

use crate::election::StateSummary;
use crate::history::Zxid;
use crate::message::Vote;
use crate::rules;
use protocol::{Check, Clause, NodeSet, Notation, RuleId, Term, compared, is_majority};
use std::cmp::Ordering;

/// The names in *Zab 1.0*.
pub(crate) const NOTATION: Notation = Notation {
    is_camel_case: true,
    log: Some("history"),
    omitted: &["phase"],
    per_peer: &["acked"],
    ..Notation::PLAIN
};

pub(crate) const DISCOVERY: &str = "phase 1";
pub(crate) const SYNCHRONIZATION: &str = "phase 2";
const BROADCAST: &str = "phase 3";

pub(crate) const fn zab(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "Zab 1.0", heading, rule }
}

/// The papers leave the election open, so its checks cite ZooKeeper's functions.
const fn election(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "FastLeaderElection", heading, rule }
}

fn quorum(clause: Clause, what: &str, servers: NodeSet, of: usize) -> Check {
    let test = format!("{what} {} ({} of {of})", servers.listed(), servers.len());
    if is_majority(servers.len(), of) {
        clause.passed(test, "a quorum")
    } else {
        clause.idle(test, "no quorum yet")
    }
}

pub(crate) fn round(round: u32, own: u32) -> Check {
    let clause = election("lookForLeader", rules::VOTES_OF_THIS_ROUND_ONLY);
    let test = compared("round", round, "own", own);
    match round.cmp(&own) {
        Ordering::Greater => clause.passed(test, "newer round"),
        Ordering::Equal => clause.passed(test, "same round"),
        Ordering::Less => clause.failed(test, "stale"),
    }
}

/// Compares two votes by the first field in which they differ.
pub(crate) fn vote(vote: Vote, own: Vote) -> Check {
    let clause = election("totalOrderPredicate", rules::ADOPT_A_BETTER_VOTE);
    let test = if vote.peer_epoch != own.peer_epoch {
        compared("peerEpoch", vote.peer_epoch, "own vote's", own.peer_epoch)
    } else if vote.zxid != own.zxid {
        compared("zxid", vote.zxid, "own vote's", own.zxid)
    } else {
        compared("same epoch and zxid, id", vote.leader, "own vote", own.leader)
    };
    let rank = |vote: Vote| (vote.peer_epoch, vote.zxid, vote.leader);
    if rank(vote) > rank(own) { clause.passed(test, "better vote") } else { clause.idle(test, "no better") }
}

pub(crate) fn votes(vote: Vote, supporters: NodeSet, servers: usize) -> Check {
    let clause = election("lookForLeader", rules::QUORUM_IS_A_MAJORITY);
    quorum(clause, &format!("votes for {} from", vote.leader), supporters, servers)
}

pub(crate) fn final_vote(vote: Vote) -> Check {
    election("finalizeWait", rules::WAIT_FOR_BETTER_VOTES)
        .passed(format!("no better vote than {} has arrived", vote.leader), "elected")
}

pub(crate) fn follower_infos(senders: NodeSet, servers: usize) -> Check {
    quorum(zab(DISCOVERY, rules::EPOCH_ABOVE_ALL), "acceptedEpoch known for", senders, servers)
}

pub(crate) fn late_follower(epoch: Term) -> Check {
    zab(DISCOVERY, rules::EPOCH_ABOVE_ALL).passed(format!("epoch {epoch} is already picked"), "offer it")
}

pub(crate) fn planned() -> Check {
    zab(SYNCHRONIZATION, rules::HISTORY_BEFORE_EPOCH)
        .idle("NEWLEADER hasn't arrived".into(), "nothing stored yet")
}

/// Compares a follower's history with the leader's own.
pub(crate) fn follower_history(theirs: StateSummary, own: StateSummary) -> Check {
    let clause = zab(DISCOVERY, rules::LEADER_KNOWS_MOST);
    let mut test = compared("currentEpoch", theirs.current_epoch, "own", own.current_epoch);
    if theirs.current_epoch == own.current_epoch {
        test = format!("{test}, {}", compared("lastZxid", theirs.last_zxid, "own", own.last_zxid));
    }
    if theirs > own { clause.failed(test, "ahead of the leader") } else { clause.passed(test, "not ahead") }
}

pub(crate) fn epoch_acks(acked: NodeSet, servers: usize) -> Check {
    quorum(zab(DISCOVERY, rules::QUORUM_IS_A_MAJORITY), "epoch accepted by", acked, servers)
}

/// Describes where a follower's history ends. `shared` is the leader's last zxid that isn't after it.
pub(crate) fn last_zxid(theirs: Zxid, shared: Zxid) -> Check {
    let clause = zab(SYNCHRONIZATION, rules::TRUNCATE_WHAT_THE_LEADER_LACKS);
    if theirs == shared {
        clause.passed(format!("follower's lastZxid {theirs} is in this history"), "no conflict")
    } else {
        clause.failed(
            format!("follower's lastZxid {theirs} goes beyond the shared {shared}"),
            "needs truncating",
        )
    }
}

pub(crate) fn new_leader_acks(acked: NodeSet, servers: usize) -> Check {
    quorum(zab(SYNCHRONIZATION, rules::NEWLEADER_QUORUM_FIRST), "history stored by", acked, servers)
}

pub(crate) fn proposal(zxid: Zxid, last: Zxid) -> Check {
    let clause = zab(BROADCAST, rules::LOG_BEFORE_ACK);
    let test = compared("zxid", zxid, "lastZxid", last);
    if zxid > last { clause.passed(test, "new proposal") } else { clause.idle(test, "not new") }
}

pub(crate) fn acks(zxid: Zxid, acked: NodeSet, servers: usize) -> Check {
    quorum(zab(BROADCAST, rules::COMMIT_ON_A_QUORUM), &format!("{zxid} logged by"), acked, servers)
}

/// Compares the zxid in a COMMIT with the last one that the follower has committed.
pub(crate) fn commit(zxid: Zxid, last_committed: Zxid) -> Check {
    let clause = zab(BROADCAST, rules::DELIVER_AFTER_COMMIT);
    let test = compared("zxid", zxid, "lastCommitted", last_committed);
    if zxid > last_committed {
        clause.passed(test, "deliver")
    } else {
        clause.idle(test, "already delivered")
    }
}

pub(crate) fn already_committed(zxid: Zxid, last_committed: Zxid) -> Check {
    let test = compared("zxid", zxid, "lastCommitted", last_committed);
    zab(BROADCAST, rules::COMMIT_ON_A_QUORUM).idle(test, "already committed")
}
