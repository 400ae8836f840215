//! The meanings that a table can give to a log phrase, and how each translates into a [`Line`].

use super::{link_errors, quote};
use crate::line::{
    Direction, DiskFault, Ineligibility, Join, Kind, Lifecycle, Line, LinkError, LinkErrorKind, Message,
    Rejection, Role, Symptom,
};
use protocol::NodeId;

/// What a phrase says about its writer. "The peer" is the server that the pattern captures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    /// The line is irrelevant, although a later row would match it.
    Ignored,
    /// It has become leader, or the peer has.
    BecameLeader,
    /// The meaning applies, and the line shows how far a ZooKeeper election's winner has got.
    Joining(Join, &'static Meaning),
    /// It does something that only a leader does.
    ActsAsLeader,
    /// It follows the peer.
    FollowsLeader,
    /// Like `FollowsLeader`, but the peer may be the writer itself, or the old leader with the new term.
    DiscoveredLeader,
    /// It does something that requires following a leader, which it may name in an unusual way.
    ActsAsFollower,
    /// Something succeeded that requires a leader, which may be the writer itself.
    RequestServed,
    /// It has become a follower, without naming a leader.
    BecameFollower,
    /// Like `BecameFollower`, in a program that never names the leader.
    BecameQuietFollower,
    /// It reports being a follower, possibly late. This only counts until it has seen a leader.
    ReportsFollowerRole,
    /// It's no longer a candidate, and has no leader.
    LostElection,
    SteppedDown,
    StartedPreVote,
    /// It starts a pre-vote although it has a leader, which it keeps if it loses.
    StartedTakeover,
    BecameCandidate,
    /// It hasn't heard from its leader, which is the peer if there is one.
    ElectionTimeout,
    /// It asks the peer for a vote or a pre-vote.
    RequestedVote(Kind),
    /// It receives the peer's vote.
    VoteGranted(Kind),
    /// It receives the peer's rejection.
    VoteDenied(Kind, Option<Rejection>),
    ReceivedVoteRequest,
    /// It rejects the peer for this reason.
    RejectedVote(Rejection),
    /// It grants or rejects the peer's request, without giving a reason.
    SentVoteReply(bool),
    /// It can't reach the peer.
    Unreachable,
    /// It can't reach the peer, for a reason that the line only implies.
    UnreachableBecause(LinkErrorKind, &'static str),
    /// It can't reach the leader at this address, by which no other line refers to a server.
    LeaderUnreachable,
    /// It can't resolve the captured host name.
    Unresolved,
    /// It can reach the peer, or no longer needs to. This only matters after a failure.
    Reconnected,
    /// It's the leader, and the peer has replied.
    FollowerReplied,
    /// It's the leader, and can't reach the peer.
    FollowerUnreachable,
    PeerStarting,
    /// The peer belongs to a different cluster.
    ClusterMismatch,
    /// A connection between it and a server that may not be a member was refused, for this reason.
    Refused(LinkErrorKind),
    SpaceAlarm,
    SpaceAlarmCleared,
    /// It steps down because it has lost its quorum.
    LostQuorum,
    /// It starts to transfer leadership to the peer.
    TransferStarted,
    /// It has transferred leadership, and the peer is now the leader.
    TransferFinished,
    /// It's asked for a vote in a term in which it has already voted.
    DuplicateVoteRequest,
    NoLeader,
    /// Like `NoLeader`, in a program that doesn't log when it finds one.
    NoLeaderError,
    /// It's waiting for a leader, but may repeat that later. This only counts until it has seen a leader.
    AwaitingLeader,
    /// It discards a group that it had formed alone, in order to join another.
    DiscardedGroup,
    /// It may not start an election.
    Ineligible(Ineligibility),
    DiskProblem,
    /// It's the leader, and has a disk problem.
    LeaderDiskProblem,
    /// It was paused or overloaded.
    Stalled,
    /// Its disk lacks entries that it had acknowledged.
    LostData,
    ListsVoters,
    ShutDown,
    /// It shuts down because it was permanently removed from the cluster.
    Expelled,
    /// It stops because of an error. The flag is true if the line shows that it was the leader.
    Crashed(bool),
    /// It fails to start, possibly without having logged its start.
    FailedToStart,
    /// It starts sealed.
    Sealed,
    /// It has been unsealed. This counts as its start, unless its Raft library is already running.
    Unsealed,
    /// It listens for its peers on a loopback address.
    ListensLocally,
    Started,
    /// It gives its own ID.
    OwnName,
    /// It gives another ID or address that it has.
    OwnAlias,
    /// It was the leader, and has seen a higher term, from the peer if there is one.
    SawHigherTerm,
    /// It has won an election, but an error keeps it from acting as the leader.
    CannotLead,
    /// It reports an error that is worth quoting.
    Error,
    /// Both meanings apply, but only the second concerns the peer.
    Both(&'static Meaning, &'static Meaning),
}

/// Phrases that identify a full disk and a slow one. Any other disk problem is a failed read or write.
const DISK_FAULTS: [(DiskFault, &[&str]); 2] = [
    (
        DiskFault::Full,
        &[
            "o space left",
            "enospc",
            "disk space",
            "DiskSpace",
            "available space",
            "space alert",
            "disk usage ",
        ],
    ),
    (DiskFault::Slow, &["slow fdatasync", "sync duration", "fsync-ing", "disk stall", "disk slowness"]),
];

/// A phrase that was found in a line.
pub(super) struct Phrase<'a> {
    /// The whole line.
    pub(super) text: &'a str,
    /// The byte offset at which the phrase starts.
    pub(super) start: usize,
    pub(super) peer: Option<NodeId>,
    /// The captured address, for a meaning that doesn't take it for a server.
    pub(super) address: Option<&'a str>,
    /// True if its error is what the operator has to fix, so that it's quoted whole.
    pub(super) is_decisive: bool,
}

impl Meaning {
    /// Returns true if the meaning applies to every Raft group on the server.
    pub(super) fn concerns_all_groups(self) -> bool {
        use Meaning::{Crashed, DiskProblem, OwnName, Reconnected, ShutDown, Stalled, Started, Unreachable};
        matches!(
            self,
            OwnName | Started | ShutDown | Crashed(_) | DiskProblem | Stalled | Unreachable | Reconnected
        )
    }

    /// Records the meaning in a line. Returns `None` if there is nothing to record, or a required peer is
    /// missing.
    pub(super) fn apply(self, mut line: Line, phrase: &Phrase) -> Option<Line> {
        let server = line.server;
        let peer = phrase.peer;
        let sent =
            |kind, granted| Some((Direction::Sent, Message { granted, ..Message::new(kind, server, peer?) }));
        let received = |kind, granted| {
            Some((Direction::Received, Message { granted, ..Message::new(kind, peer?, server) }))
        };

        line.symptom = self.symptom(server, phrase);
        line.is_leader_only = matches!(
            self,
            Self::ActsAsLeader | Self::LeaderDiskProblem | Self::FollowerUnreachable | Self::Crashed(true)
        );

        match self {
            Self::BecameLeader if peer.is_none_or(|peer| peer == server) => line.role = Some(Role::Leader),
            Self::BecameLeader | Self::FollowsLeader => line.leader = Some(peer?),
            Self::DiscoveredLeader => {
                line.leader = Some(peer?);
                line.is_ambiguous = line.term.is_some();
            }
            Self::BecameFollower | Self::ReportsFollowerRole | Self::BecameQuietFollower => {
                line.role = Some(Role::Follower);
                line.is_ambiguous = line.term.is_none() || self == Self::BecameQuietFollower;
            }
            Self::ActsAsFollower => {
                line.role = Some(Role::Follower);
                line.unresolved_leader.get_or_insert_default();
            }
            Self::LostElection | Self::SteppedDown => line.role = Some(Role::Follower),
            Self::StartedPreVote => line.role = Some(Role::PreCandidate),
            Self::BecameCandidate => line.role = Some(Role::Candidate),
            Self::RequestedVote(kind) => {
                line.message = Some(sent(kind, None)?);
                line.role = Some(if kind == Kind::PreVote { Role::PreCandidate } else { Role::Candidate });
            }
            Self::VoteGranted(kind) => line.message = Some(received(kind, Some(true))?),
            Self::VoteDenied(kind, reason) => {
                line.message = Some(received(kind, Some(false))?);
                line.rejection = reason;
            }
            Self::FollowerReplied => line.message = Some(received(Kind::AppendEntriesReply, None)?),
            Self::ReceivedVoteRequest => line.message = Some(received(Kind::RequestVote, None)?),
            Self::RejectedVote(reason) => {
                line.message = received(Kind::RequestVote, None);
                line.rejection = Some(reason);
            }
            Self::SentVoteReply(granted) => line.message = Some(sent(Kind::RequestVoteReply, Some(granted))?),
            Self::TransferStarted | Self::TransferFinished => {
                line.message = Some(sent(Kind::TimeoutNow, None)?);
                line.leader = peer.filter(|_| self == Self::TransferFinished);
            }
            Self::NoLeaderError | Self::AwaitingLeader => line.is_ambiguous = true,
            Self::ShutDown | Self::Expelled | Self::Crashed(_) | Self::DiscardedGroup | Self::Sealed => {
                line.lifecycle = Some(Lifecycle::Stopped)
            }
            Self::Started => line.lifecycle = Some(Lifecycle::Started),
            Self::ListsVoters if !line.listed_voters.is_empty() => {}
            Self::ActsAsLeader | Self::RequestServed => {}
            _ if line.symptom.is_some() => {}
            _ => return None,
        }

        Some(line)
    }

    fn symptom(
        self,
        server: NodeId,
        &Phrase { text, start, peer, address, is_decisive }: &Phrase,
    ) -> Option<Symptom> {
        Some(match self {
            Self::LostElection | Self::NoLeader | Self::NoLeaderError | Self::AwaitingLeader => {
                Symptom::NoLeader
            }
            Self::SteppedDown | Self::TransferFinished => Symptom::LostLeader(server),
            Self::ElectionTimeout => peer.map_or(Symptom::ElectionTimeout, Symptom::LostLeader),
            Self::DiskProblem | Self::LeaderDiskProblem => {
                let known = DISK_FAULTS
                    .iter()
                    .find(|(_, phrases)| phrases.iter().any(|phrase| text.contains(phrase)));
                Symptom::DiskProblem(
                    known.map_or(DiskFault::Failed, |(fault, _)| *fault),
                    quote::message(text, start),
                )
            }
            Self::Unreachable | Self::FollowerUnreachable => {
                Symptom::Unreachable(peer?, link_errors::parse(text))
            }
            Self::UnreachableBecause(kind, description) => {
                Symptom::Unreachable(peer?, Some(LinkError { kind, description: description.to_owned() }))
            }
            Self::LeaderUnreachable => {
                Symptom::UnreachableAddress(address?.to_owned(), link_errors::parse(text))
            }
            Self::Unresolved => Symptom::Unresolved(link_errors::host(address?).to_owned()),
            Self::Refused(kind) => Symptom::Refused(kind, quote::message(text, start)),
            Self::SpaceAlarm => Symptom::SpaceAlarm,
            Self::SpaceAlarmCleared => Symptom::SpaceAlarmCleared,
            Self::Reconnected => Symptom::Reconnected(peer?),
            Self::PeerStarting => Symptom::PeerStarting(peer?),
            Self::ClusterMismatch => Symptom::ClusterMismatch(peer?),
            Self::LostQuorum => Symptom::LostQuorum,
            Self::DuplicateVoteRequest => Symptom::DuplicateVoteRequest,
            Self::ListensLocally => Symptom::ListensOnLoopback,
            Self::Expelled => Symptom::Expelled,
            Self::Sealed => Symptom::Sealed,
            Self::Ineligible(reason) => Symptom::Ineligible(reason),
            Self::Error if is_decisive => Symptom::Error(quote::error(text, start)),
            Self::Error => Symptom::Error(quote::message(text, start)),
            Self::Stalled => Symptom::Stalled(quote::message(text, start)),
            Self::DiscardedGroup | Self::LostData => Symptom::LostData,
            Self::Crashed(_) => Symptom::Crashed,
            Self::SawHigherTerm => Symptom::SawHigherTerm(peer.unwrap_or(server)),
            _ => return None,
        })
    }
}
