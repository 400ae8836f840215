//! Dragonboat's log phrases.
//!
//! In a [pattern](crate::parse::pattern), `$` is a server, `#` a term, `%` a list of servers, `*` anything and `&` "and".

use super::{PRE_VOTE, VOTE, VOTE_REPLY};
use crate::line::{Ineligibility, Rejection};
use crate::parse::phrases::{Meaning, Rows, Vocabulary};
use crate::program::Program;
use Meaning::{
    ActsAsFollower, ActsAsLeader, BecameCandidate, BecameLeader, BecameQuietFollower, FollowerUnreachable,
    FollowsLeader, LostData, LostQuorum, NoLeader, RejectedVote, RequestedVote, SawHigherTerm, SentVoteReply,
    StartedPreVote, Unreachable, VoteDenied, VoteGranted,
};

/// From `internal/raft/raft.go`, versions 3.2 to 4.
pub(super) const VOCABULARY: Vocabulary = Vocabulary {
    program: Some(Program::Dragonboat),
    markers: &["[f:", "[f-idx:"],
    writer: &["] [*:$] "],
    group: &[("] [", ":")],
    prefix: "",
    term: &["] t# ", "] term # ", "] with term # "],
    voters: &[],
    rows: &[
        ("became follower", BecameQuietFollower),
        ("became candidate", BecameCandidate),
        ("became PreVote candidate", StartedPreVote),
        ("became leader", BecameLeader),
        ("sent RequestPreVote to n$", RequestedVote(PRE_VOTE)),
        ("sent RequestVote to n$", RequestedVote(VOTE)),
        ("rejection from n$", VoteDenied(VOTE_REPLY, None)),
        ("received RequestVoteResp from n$", VoteGranted(VOTE_REPLY)),
        ("cast vote from n$", SentVoteReply(true)),
        ("dropped RequestVote*from n$, leader available", RejectedVote(Rejection::HasLeader)),
        ("has lost quorum", LostQuorum),
        ("rejected vote n$ *utdfalse", RejectedVote(Rejection::StaleLog)),
        ("rejected vote n$ ", RejectedVote(Rejection::HasVoted)),
        ("campaign skipped", Meaning::Ineligible(Ineligibility::PendingChange)),
        ("rejected Replicate*from n$", FollowsLeader),
        ("received NoOP with higher term (*) from n$", SawHigherTerm),
        ("received ReplicateResp with higher term (*) from n$", SawHigherTerm),
        ("received HeartbeatResp with higher term (*) from n$", SawHigherTerm),
        ("Heartbeat with higher term (#) from n$", FollowsLeader),
        ("Replicate with higher term (#) from n$", FollowsLeader),
        ("InstallSnapshot with higher term (#) from n$", FollowsLeader),
        ("snapshot failed, n$ is now in wait state", FollowerUnreachable),
        (", leader transferring", ActsAsLeader),
        ("received Unreachable, n$ ", FollowerUnreachable),
        ("called handleLeaderTransfer", ActsAsLeader),
        ("dropped ReadIndex, not ready", ActsAsLeader),
        ("snapshot succeeded, n", ActsAsLeader),
        ("dropped extra config change", ActsAsLeader),
        ("is leader, ignored Election", ActsAsLeader),
        ("called handleInstallSnapshotMessage with snapshot from n$", FollowsLeader),
        ("restored snapshot", ActsAsFollower),
        ("rejected snapshot", ActsAsFollower),
        ("TimeoutNow received", ActsAsFollower),
        // Up to 3.1
        ("became a follower", BecameQuietFollower),
        ("became a candidate", BecameCandidate),
        ("became the leader", BecameLeader),
        ("sent RequestVote to node n$", RequestedVote(VOTE)),
        ("no longer has quorum", LostQuorum),
        ("dropped *no leader", NoLeader),
    ],
};

/// Phrases whose lines don't contain one of the program's markers.
pub(super) const UNMARKED: Rows = &[
    ("invalid commitTo index", LostData),
    ("transport: breaker * to $ failed", Unreachable),
    ("failed to get a connection to $,", Unreachable),
    ("transport: $ became unreachable", Unreachable),
];
