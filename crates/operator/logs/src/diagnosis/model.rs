//! The types that make up a diagnosis. They hold facts only; `render` turns them into sentences.

use super::Citation;
use super::errors::ErrorSummary;
use super::leadership::Leadership;
use crate::line::{DiskFault, Ineligibility, LinkError, LinkErrorKind, Rejection};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// An index into the merged lines. Each line records its file, line number and time.
pub(crate) type Position = usize;

/// A set of servers.
pub(crate) type Servers = BTreeSet<NodeId>;

/// Everything the logs establish about the cluster's leadership.
#[derive(Clone, Debug)]
pub(crate) struct Diagnosis {
    /// The state of the cluster when the logs end.
    pub(crate) state: State,
    /// Why no leader can be elected, if the logs show a reason.
    pub(crate) cause: Option<Cause>,
    /// What happened to the previous leader.
    pub(crate) leader_loss: Option<LeaderLoss>,
    /// Outages that have ended: the latest one, and the longest one with a known cause.
    pub(crate) past_outages: Vec<PastOutage>,
    /// Other observations, most important first. None of them is claimed to be a cause.
    pub(crate) findings: Vec<Finding>,
    /// The few lines that best support the diagnosis, in order.
    pub(crate) evidence: Vec<Citation>,
    /// The line at which the cluster is in the diagnosed state. The page opens there.
    pub(crate) decided: Position,
    /// The events of the last few outages, in order.
    pub(crate) timeline: Vec<(Position, Milestone)>,
    /// The logs that would help to complete the diagnosis.
    pub(crate) missing_logs: Option<MissingLogs>,
    /// Each server's most frequent recent warnings and errors.
    pub(crate) errors: Vec<ErrorSummary>,
    /// Every leadership, oldest first.
    pub(crate) leaderships: Vec<Leadership>,
    /// The lines at which the others notice that a leader has gone silent. A killed process logs nothing.
    pub(crate) silent_leaders: BTreeMap<Position, NodeId>,
    /// The servers whose logs just stop, each with the line from which it seems to be gone.
    pub(crate) vanished: BTreeMap<NodeId, Position>,
    /// The time at which each of their logs ends, where that is known.
    pub(crate) log_ends: BTreeMap<NodeId, u64>,
    /// The servers whose logs end with a shutdown, a crash or a sealed start.
    pub(crate) down: Servers,
    /// The servers whose logs end with a crash or a failed start, each with the line that has its error.
    pub(crate) crashes: BTreeMap<NodeId, Position>,
    /// The stopped servers that can't be started again, because they were permanently removed.
    pub(crate) expelled: Servers,
    /// The line at which a ZooKeeper server won the last election, if no quorum is known to have joined it.
    pub(crate) unjoined: Option<Position>,
}

impl Diagnosis {
    /// Returns the loss of the previous leader, if a line shows how it happened.
    pub(crate) fn explained_loss(&self) -> Option<&LeaderLoss> {
        self.leader_loss.as_ref().filter(|loss| !matches!(loss.reason, LossReason::Unknown { .. }))
    }

    /// Returns the servers that the cause or a finding reports as having lost their data.
    pub(crate) fn servers_without_data(&self) -> Servers {
        if let Some(Cause { kind: CauseKind::LostData(servers), .. }) = &self.cause {
            return servers.clone();
        }
        let server =
            |finding: &Finding| if let Fact::LostData(server) = finding.fact { Some(server) } else { None };
        self.findings.iter().filter_map(server).collect()
    }
}

/// The state of the cluster when the logs end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// A server is the leader. `sole_witness` is set if that rests on one log that could be out of date.
    Leader { leader: NodeId, term: Option<u64>, since: Onset, sole_witness: Option<NodeId> },
    /// A server was the leader at this line, but the evidence that it still is falls short.
    LastSeen { leader: NodeId, term: Option<u64>, at: Position, doubt: Doubt },
    /// The leader hasn't logged that it stepped down, but it's cut off from a quorum.
    LeaderWithoutQuorum { leader: NodeId, at: Position },
    /// A server had a leader, which can't be matched to any known server.
    UnidentifiedLeader { witness: NodeId, at: Position, name: Option<String> },
    /// So many voters are down or without a leader that the cluster can't have a working one.
    NoLeader { since: Onset },
    /// These servers have no leader. The others may have one.
    NoLeaderOn { servers: Servers, since: Onset },
    /// These servers had no leader for a while, and may have found one without logging it.
    NoLeaderEarlier { servers: Servers, span: Span },
    /// The leader left, and nothing shows what happened next.
    SuccessorUnknown { leader: NodeId, at: Position },
    /// These candidates became followers again, but didn't log who won, or that the winner took office.
    WinnerUnknown { candidates: Servers, at: Position },
    /// Nothing shows whether there is a leader.
    Unknown,
}

impl State {
    /// Returns the line that shows the state, unless it's unknown.
    pub(crate) fn position(&self) -> Option<Position> {
        match *self {
            State::Leader { since, .. } | State::NoLeader { since } | State::NoLeaderOn { since, .. } => {
                Some(since.at)
            }
            State::UnidentifiedLeader { at, .. }
            | State::LastSeen { at, .. }
            | State::LeaderWithoutQuorum { at, .. }
            | State::SuccessorUnknown { at, .. }
            | State::WinnerUnknown { at, .. } => Some(at),
            State::NoLeaderEarlier { span, .. } => Some(span.from),
            State::Unknown => None,
        }
    }

    /// Returns true if the logs end with a working leader.
    pub(crate) fn has_leader(&self) -> bool {
        matches!(self, State::Leader { .. } | State::UnidentifiedLeader { .. })
    }

    /// Returns true if at least one server is known to lack a working leader.
    pub(crate) fn is_outage(&self) -> bool {
        matches!(
            self,
            State::LeaderWithoutQuorum { .. }
                | State::NoLeader { .. }
                | State::NoLeaderOn { .. }
                | State::NoLeaderEarlier { .. }
        )
    }
}

/// Why the last known leader can't be named as the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    /// This line contradicts it if it came later, and only the clocks could show whether it did.
    Clocks { at: Position },
    /// Going by the timestamps, this server led later, although in an older term.
    OlderTerm { leader: NodeId, at: Position },
    /// It won a ZooKeeper election, but no line shows that a quorum joined it.
    NotJoined,
    /// A quorum needs these voters, whose own logs end without this leader.
    NoQuorum(Servers),
    /// No other log confirms it, and these servers' logs end without it, at times that can't be compared.
    Disputed(Servers),
    /// A voter lost it, and nothing shows that it has been running since.
    Lost { server: NodeId, at: Position },
    /// Some server has stopped since its last line, and it's unclear which.
    UnclearStop,
    /// A server failed to start with this error, without having been missed, and the leader hasn't been seen since.
    FailedStart(Quote),
}

impl Doubt {
    pub(crate) fn position(&self) -> Option<Position> {
        match *self {
            Doubt::Clocks { at }
            | Doubt::OlderTerm { at, .. }
            | Doubt::Lost { at, .. }
            | Doubt::FailedStart(Quote { at, .. }) => Some(at),
            Doubt::NotJoined | Doubt::NoQuorum(_) | Doubt::Disputed(_) | Doubt::UnclearStop => None,
        }
    }
}

/// The start of a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Onset {
    pub(crate) at: Position,
    /// True if this is only the first line that shows the state, not the transition into it.
    pub(crate) may_be_earlier: bool,
}

/// The time between two lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Span {
    pub(crate) from: Position,
    pub(crate) to: Position,
}

/// A reason why no leader can be elected, and the lines that show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cause {
    pub(crate) kind: CauseKind,
    pub(crate) evidence: Vec<Position>,
    /// True if it still applies when the logs end.
    pub(crate) is_current: bool,
}

/// The causes that can be recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CauseKind {
    /// These voters came back without the data they had acknowledged.
    LostData(Servers),
    /// A server and these peers have different cluster IDs.
    ClusterMismatch { server: NodeId, peers: Servers },
    /// These servers receive the vote requests that they send to their peers.
    SelfAddressed(Servers),
    /// A server has a loopback address for a peer.
    LoopbackPeer { server: NodeId, peer: NodeId },
    /// Too many voters logged a shutdown or a crash.
    Down(Servers),
    /// A quorum needs these voters, and they have logged nothing since the outage began.
    PeersSilent(Servers),
    /// Too many Vault servers are sealed.
    Sealed(Servers),
    /// The candidates can't reach a quorum. `voters` is the size of the cluster, if the logs list it.
    Unreachable { links: Vec<BrokenLinks>, voters: Option<usize> },
    /// ZooKeeper's elections finish, but these servers gave up connecting to the winner, or waiting for others.
    NotJoined(Servers),
    /// No server that lacks a leader is allowed to start an election.
    Ineligible { servers: Servers, reason: Ineligibility },
    /// Too many voters are still starting up.
    PeersStarting(Servers),
    /// A server that would lead can't write to its disk.
    DiskFailure { fault: DiskFault, quote: Quote },
    /// Voters reject a candidate.
    Rejected(Rejected),
    /// A server is looking for a leader, yet rejects candidates on behalf of its old one.
    StaleLease { voter: NodeId, candidate: NodeId },
    /// These servers are candidates in the same terms.
    SplitVote(Servers),
    /// A candidate logs its requests to these peers, but no replies.
    NoReplies { candidate: NodeId, peers: Servers },
}

/// Failed connections from each of `from` to each of `to`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BrokenLinks {
    pub(crate) from: Servers,
    pub(crate) to: Servers,
    /// The errors with which the connections to each of `to` failed.
    pub(crate) errors: BTreeMap<NodeId, BTreeSet<LinkError>>,
    /// True if nothing suggests that any of `from` has stopped since.
    pub(crate) is_from_running: bool,
    /// A line that shows one of the failures.
    pub(crate) line: Position,
    /// The latest failure.
    pub(crate) latest: Citation,
    /// The time of the latest failure, in microseconds since the first line.
    pub(crate) last_seen: u64,
}

/// Voters that rejected a candidate for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Rejected {
    pub(crate) voters: Servers,
    pub(crate) candidate: NodeId,
    pub(crate) reason: Option<Rejection>,
}

/// A message that a server logged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Quote {
    pub(crate) server: NodeId,
    pub(crate) at: Position,
    pub(crate) message: String,
}

/// How a leader left office, or how any server stopped, according to its own log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Departure {
    /// It stepped down because it hadn't heard from a quorum.
    LostQuorum,
    /// It stepped down because it saw a higher term.
    HigherTerm {
        from: Option<NodeId>,
    },
    /// It transferred leadership to this server.
    Transferred(NodeId),
    ShutDown,
    /// It stopped, and the log format doesn't distinguish a shutdown from a crash.
    Stopped,
    Crashed,
    /// It stopped because its data is missing.
    LostData,
    /// It logged a start while it was still the leader.
    Restarted,
    /// It became a follower without logging why.
    SteppedDown,
}

/// The loss of the previous leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LeaderLoss {
    pub(crate) leader: NodeId,
    pub(crate) reason: LossReason,
    /// True if servers whose logs are missing may have led between this leader and the current one.
    pub(crate) may_be_earlier: bool,
}

impl LeaderLoss {
    /// Returns the leader and the line at which a follower stopped hearing from it, if that's how it was lost.
    pub(super) fn lost_contact(&self) -> Option<(NodeId, Position)> {
        let LossReason::LostContact { at, .. } = self.reason else { return None };
        Some((self.leader, at))
    }

    pub(crate) fn position(&self) -> Position {
        match self.reason {
            LossReason::Departed { at, .. }
            | LossReason::LostContact { at, .. }
            | LossReason::Challenged { at, .. }
            | LossReason::Unknown { at } => at,
        }
    }
}

/// The event that began a failover. It never comes after the election that it explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LossReason {
    /// The leader logged its own departure, possibly with an error.
    Departed { how: Departure, at: Position, error: Option<Quote> },
    /// A follower stopped hearing from it.
    LostContact { follower: NodeId, at: Position },
    /// Another server started an election without timing out first.
    Challenged { candidate: NodeId, at: Position },
    /// This line shows that it was the leader, and none shows why that ended.
    Unknown { at: Position },
}

/// An outage that ended with an election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PastOutage {
    /// The server that had no leader, or `None` if the logs show that the whole cluster had none.
    pub(crate) server: Option<NodeId>,
    /// A lower bound on its duration, in microseconds.
    pub(crate) length: u64,
    /// The election that ended it.
    pub(crate) until: Position,
    pub(crate) cause: Option<Cause>,
}

/// An observation that an operator would want to know about, and the line that shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Finding {
    pub(crate) fact: Fact,
    pub(crate) line: Citation,
}

/// What a finding says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fact {
    /// etcd's NOSPACE alarm was raised, and no later line clears it.
    SpaceAlarm(NodeId),
    /// These servers' lines were ordered as if they were this many microseconds later, to fit those of `peers`.
    /// That doesn't show whose clock is right.
    ClocksDisagree { servers: Servers, peers: Servers, shift: i64 },
    /// A server won the latest ZooKeeper election, but no quorum has joined it.
    Elected(NodeId),
    /// A connection between servers was refused because of credentials or the cluster's identity.
    Refused(LinkErrorKind, Quote),
    /// These servers were candidates in the same term.
    SplitVote { candidates: Servers, term: u64 },
    /// A server has started this many elections or pre-votes in the current outage.
    RepeatedElections { server: NodeId, count: usize, is_pre_vote: bool },
    /// An unnamed candidate asked a server for its vote in a term in which it had already voted.
    AlreadyVoted(NodeId),
    /// A replaced leader was still acting as leader.
    StaleLeader(NodeId),
    /// A replaced leader only stepped down well after its successor was elected.
    LateStepDown(NodeId),
    /// A server was still looking for a leader, although the others have one.
    StillSearching(NodeId),
    /// A follower lost the current leader, and may have found it again.
    LostLeader { server: NodeId, has_recovered: bool },
    /// The leader began a transfer just before the logs end.
    TransferStarted(NodeId),
    /// There were this many elections after the finding's line.
    FrequentElections(usize),
    /// A server may not start an election.
    Ineligible { server: NodeId, reason: Ineligibility },
    /// A server's disk lacks entries that it had acknowledged.
    LostData(NodeId),
    /// A server started as a cluster of its own, and elected itself.
    SeparateCluster(NodeId),
    /// These voters are enough for a quorum, yet have looked for a leader for longer than an election takes.
    QuorumSearching(Servers),
    /// The leader took a server out of the set of voters.
    Removed(NodeId),
    /// A server stopped, and hasn't logged a start since.
    Stopped { server: NodeId, has_crashed: bool, error: Option<Quote> },
    /// A server failed to start with this error, but may already have been running.
    UnclearStart(Quote),
    /// A Vault server started sealed, and hasn't logged that it was unsealed.
    Sealed(NodeId),
    /// A server's log ends well before the others.
    LogEnds(NodeId),
    /// These connections failed, and aren't known to work again.
    Unreachable(BrokenLinks),
    /// A server couldn't connect to addresses that can't be matched to any known server.
    UnknownAddresses { server: NodeId, addresses: Vec<String>, error: Option<LinkError> },
    /// A server couldn't resolve these host names, and no leader has been seen since.
    Unresolved { server: NodeId, hosts: Vec<String> },
    /// A server and its peer belong to different clusters.
    ClusterMismatch { server: NodeId, peer: NodeId },
    /// Running voters rejected a candidate.
    Rejected(Rejected),
    /// A server listens on a different address from the one in the cluster's configuration.
    Moved { server: NodeId, address: String, configured: String },
    /// A server that its peers can't reach listens on a loopback address.
    ListensOnLoopback(NodeId),
    /// One server's disk problem, and the other servers that have the same kind.
    Disk { fault: DiskFault, quote: Quote, others: Servers },
    /// A server was paused or overloaded.
    Stall(Quote),
    /// A server logged an error whose effect on elections isn't known.
    Error(Quote),
    /// The logs end so soon after the outage began that an election may still succeed.
    LogsEndEarly,
    /// The latest vote, or request for one, where the winner is unknown.
    Vote { voter: NodeId, candidate: NodeId, is_granted: bool },
    /// A server started, and its log shows nothing else.
    Started(NodeId),
    /// A server was a follower, but didn't log its leader.
    Follower(NodeId),
}

impl Fact {
    pub(super) fn at(self, line: impl Into<Citation>) -> Finding {
        Finding { fact: self, line: line.into() }
    }

    pub(crate) fn is_crash(&self) -> bool {
        matches!(self, Fact::Stopped { has_crashed: true, .. } | Fact::UnclearStart(_))
    }
}

/// An entry in the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Milestone {
    /// The first line that shows a leadership. `voters` are the others known to have voted for it.
    Leader {
        leader: NodeId,
        term: Option<u64>,
        voters: Servers,
    },
    /// A ZooKeeper server wins an election, but isn't known to take office.
    Elected(NodeId),
    Departure {
        leader: NodeId,
        how: Departure,
    },
    /// A server starts looking for a leader, after losing `lost`.
    Search {
        server: NodeId,
        lost: Option<NodeId>,
        campaign: Option<Campaign>,
    },
    Ineligible {
        server: NodeId,
        reason: Ineligibility,
    },
    Rejected(Rejected),
    Unreachable {
        server: NodeId,
        peer: NodeId,
        error: Option<LinkError>,
    },
    ClusterMismatch {
        server: NodeId,
        peer: NodeId,
    },
    LostData(NodeId),
    Warning(Quote),
}

/// A server's attempts to get elected during one outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Campaign {
    /// True if its log begins with a reply, which shows neither when the round began nor, in some programs,
    /// whether it's a pre-vote.
    pub(crate) is_in_progress: bool,
    /// True if it never got past the pre-vote.
    pub(crate) is_pre_vote: bool,
    pub(crate) is_repeated: bool,
    /// The first and last term in which it was a candidate.
    pub(crate) terms: Option<(u64, u64)>,
}

/// Logs that would help to complete a diagnosis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MissingLogs {
    /// These voters have no recognised lines of their own.
    Of(Servers),
    /// The cluster probably has more servers than the logs mention.
    OfUnknownServers,
}
