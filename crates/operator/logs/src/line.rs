//! The meaning of one log line, in the terms of the Raft paper, whichever program wrote it.

use crate::SECOND;
use protocol::NodeId;
use std::fmt;

/// The index and term of a log entry. Not every log gives the term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId {
    /// The entry's index.
    pub index: u64,
    /// The entry's term.
    pub term: Option<u64>,
}

impl EntryId {
    pub(crate) fn new(index: u64, term: u64) -> EntryId {
        EntryId { index, term: Some(term) }
    }
}

impl fmt::Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "index {}", self.index)?;
        self.term.map_or(Ok(()), |term| write!(f, ", term {term}"))
    }
}

/// An entry that a server wrote, or that a message carries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The entry's index.
    pub index: u64,
    /// The entry's term.
    pub term: u64,
    /// The entry's content, if it was logged.
    pub command: Option<String>,
}

/// A server's role in its current term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It follows a leader, or is waiting for one.
    Follower,
    /// It's running a pre-vote (dissertation §9.6).
    PreCandidate,
    /// It's running an election.
    Candidate,
    /// It has won the election.
    Leader,
}

/// The roles and their names, in declaration order.
pub(crate) const ROLES: [(&str, Role); 4] = [
    ("Follower", Role::Follower),
    ("PreCandidate", Role::PreCandidate),
    ("Candidate", Role::Candidate),
    ("Leader", Role::Leader),
];

impl Role {
    /// Returns the role's name in the paper.
    pub fn name(self) -> &'static str {
        let (name, _) = ROLES[self as usize];
        name
    }
}

/// The type of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A RequestVote RPC.
    RequestVote,
    /// The reply to a RequestVote RPC.
    RequestVoteReply,
    /// An AppendEntries RPC, which may be a heartbeat.
    AppendEntries,
    /// The reply to an AppendEntries RPC.
    AppendEntriesReply,
    /// A pre-vote request (dissertation §9.6).
    PreVote,
    /// The reply to a pre-vote request.
    PreVoteReply,
    /// A leader's request to start an election at once (dissertation §3.10).
    TimeoutNow,
    /// An InstallSnapshot RPC.
    InstallSnapshot,
    /// The reply to an InstallSnapshot RPC.
    InstallSnapshotReply,
}

impl Kind {
    /// The message types and their names, in declaration order.
    pub const ALL: [(&str, Kind); 9] = [
        ("RequestVote", Kind::RequestVote),
        ("RequestVoteReply", Kind::RequestVoteReply),
        ("AppendEntries", Kind::AppendEntries),
        ("AppendEntriesReply", Kind::AppendEntriesReply),
        ("PreVote", Kind::PreVote),
        ("PreVoteReply", Kind::PreVoteReply),
        ("TimeoutNow", Kind::TimeoutNow),
        ("InstallSnapshot", Kind::InstallSnapshot),
        ("InstallSnapshotReply", Kind::InstallSnapshotReply),
    ];

    /// Returns the type's name.
    pub fn name(self) -> &'static str {
        let (name, _) = Kind::ALL[self as usize];
        name
    }

    /// Looks up a type by name.
    pub fn named(name: &str) -> Option<Kind> {
        Kind::ALL.into_iter().find_map(|(known, kind)| (known == name).then_some(kind))
    }

    /// Returns true if the receiver must adopt a higher term in such a message. A pre-vote's term may never
    /// begin, and a server that still hears from its leader may ignore a candidate (Raft §6).
    pub(crate) fn forces_term_update(self) -> bool {
        !matches!(self, Kind::RequestVote | Kind::PreVote | Kind::PreVoteReply)
    }
}

/// The parts of a message that were logged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The type of message.
    pub kind: Kind,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's term.
    pub term: Option<u64>,
    /// The candidate's last entry, or the entry that precedes those in the message.
    pub after: Option<EntryId>,
    /// `voteGranted` or `success`.
    pub granted: Option<bool>,
    /// The index up to which the follower's log matches the leader's.
    pub match_index: Option<u64>,
    /// The entries in the message.
    pub entries: Option<Vec<Entry>>,
}

impl Message {
    /// Creates a message whose contents are unknown.
    pub(crate) fn new(kind: Kind, from: NodeId, to: NodeId) -> Message {
        Message { kind, from, to, term: None, after: None, granted: None, match_index: None, entries: None }
    }
}

/// Which end of a message logged it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// The sender logged it.
    Sent,
    /// The receiver logged it.
    Received,
}

/// A server starting or stopping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifecycle {
    /// It started from whatever was on its disk.
    Started,
    /// It shut down, crashed, or stopped taking part in Raft.
    Stopped,
}

/// A problem, or the end of one, that a server logs alongside its Raft events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// It hasn't heard from a leader for too long.
    ElectionTimeout,
    /// It has lost this leader, which may be itself.
    LostLeader(NodeId),
    /// It steps down because it hasn't heard from a quorum.
    LostQuorum,
    /// It can't reach this peer.
    Unreachable(NodeId, Option<LinkError>),
    /// It can't reach this address, which can't be matched to a known server.
    UnreachableAddress(String, Option<LinkError>),
    /// It can't resolve this host name, which it needs in order to start or to find its peers.
    Unresolved(String),
    /// It can reach this peer again, or no longer needs to.
    Reconnected(NodeId),
    /// It's the leader, and this peer replied with a higher term.
    SawHigherTerm(NodeId),
    /// It has a disk problem, described by this message.
    DiskProblem(DiskFault, String),
    /// It has no leader, and may not start an election.
    Ineligible(Ineligibility),
    /// It can't serve a request because it has no leader.
    NoLeader,
    /// It was paused or overloaded, as described by this message.
    Stalled(String),
    /// It and this peer belong to different clusters.
    ClusterMismatch(NodeId),
    /// This peer is still starting up, and can't vote yet.
    PeerStarting(NodeId),
    /// Its disk lacks entries that it had acknowledged, or is empty.
    LostData,
    /// It has already voted in this term, and an unnamed candidate asks for its vote.
    DuplicateVoteRequest,
    /// It stops because of an error.
    Crashed,
    /// It shuts down because it was removed from the cluster, which will never accept its ID again.
    Expelled,
    /// It has started, but takes no part in Raft until it's unsealed.
    Sealed,
    /// It has a different address from the one in the cluster's configuration.
    Moved {
        /// The address it has now.
        address: String,
        /// The address its peers use.
        configured: String,
    },
    /// It listens for its peers on a loopback address.
    ListensOnLoopback,
    /// It's the leader, and takes this server out of the set of voters.
    RemovedMember(NodeId),
    /// It won an election, but no quorum has joined it yet.
    Elected,
    /// It refused a peer, or a peer refused it, because of its credentials or its cluster's identity.
    Refused(LinkErrorKind, String),
    /// etcd's NOSPACE alarm is active, so the cluster rejects writes.
    SpaceAlarm,
    /// The NOSPACE alarm was disarmed.
    SpaceAlarmCleared,
    /// It logged this error, whose effect on elections isn't known.
    Error(String),
}

impl Symptom {
    /// Returns true if only a server without a leader has this symptom.
    pub(crate) fn implies_no_leader(&self) -> bool {
        matches!(
            self,
            Self::ElectionTimeout
                | Self::LostLeader(_)
                | Self::NoLeader
                | Self::Ineligible(_)
                | Self::LostData
        )
    }
}

/// The reason why a connection failed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkError {
    /// The class of error, which determines the advice.
    pub kind: LinkErrorKind,
    /// A short description, such as "connection refused".
    pub description: String,
}

/// A class of connection error. The ones that say most about the cause come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkErrorKind {
    /// A certificate or the TLS handshake was rejected.
    Tls,
    /// The credentials were rejected.
    Authentication,
    /// The peer is configured for a different cluster.
    Mismatch,
    /// The host name couldn't be resolved.
    Dns,
    /// Nothing is listening at the address.
    Refused,
    /// Any other known error that is specific.
    Other,
    /// The connection timed out or was closed, as it can after any kind of failure.
    Interrupted,
    /// An error that isn't known, described in the program's own words.
    Unrecognised,
    /// The server only knows that its peer hasn't replied.
    NoReply,
}

/// What is wrong with a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskFault {
    /// It's full, or nearly so.
    Full,
    /// Writes take too long.
    Slow,
    /// A read or write failed.
    Failed,
}

/// Why a server may not start an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ineligibility {
    /// It hasn't joined a cluster yet.
    NoCluster,
    /// It isn't a voter.
    NotVoter,
    /// It has a membership change that it hasn't applied yet.
    PendingChange,
    /// It can't see a quorum.
    NoQuorum,
    /// It's still opening its database, which may be large or locked.
    OpeningDatabase,
}

/// Why a server rejects a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rejection {
    /// It still hears from a leader.
    HasLeader,
    /// The candidate's log is behind its own.
    StaleLog,
    /// It has already voted for another server.
    HasVoted,
    /// The candidate isn't in its configuration.
    NotMember,
}

/// What a line says about a ZooKeeper election's winner, who only leads once a quorum has joined it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Join {
    /// Servers also log this line before a quorum has joined.
    Pending,
    /// The winner gave up waiting for a quorum, or the server couldn't connect to it.
    Failed,
}

/// The sets of voters. There are two during a membership change, and a quorum needs a majority of each.
pub type Members = Vec<Vec<NodeId>>;

/// The location of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Location {
    /// The index of the file, from 0. The rotated files of one log count as one.
    pub file: usize,
    /// The line number, from 1. It runs on through a log's rotated files, and counts from the oldest line of a
    /// file that is newest first. [`Observed::location`](crate::Observed::location) gives the number in the file.
    pub line: usize,
}

/// A later line that makes the same complaint as a retained one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repeat {
    /// The file and line number.
    pub location: Location,
    /// The line as it appears in the file, truncated if it's very long.
    pub text: String,
    /// The time since the retained line, in microseconds.
    pub delay: u64,
}

/// What a line says about the server that wrote it. Anything it doesn't mention isn't known to have changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The file and line number.
    pub location: Location,
    /// The line as it appears in the file, truncated if it's very long.
    pub text: String,
    /// The timestamp, in microseconds by the server's own clock.
    pub at: Option<i64>,
    /// True if it has no timestamp. `at` is then that of a nearby line, which orders it but is never printed.
    pub is_time_borrowed: bool,
    /// The last repeat of this complaint. The others are dropped.
    pub last_repeat: Option<Box<Repeat>>,
    /// The server that wrote it.
    pub server: NodeId,
    /// The container or host that a log collector attributes it to, numbered from 1, or 0 if there is none.
    pub source: usize,
    /// The program that it's about, if the system journal names one.
    pub program: Option<String>,
    /// True if systemd wrote it, about the server's unit.
    pub is_from_systemd: bool,
    /// The file in which `grep` found it, numbered from 1, or 0 if it isn't the output of `grep`.
    pub matched_file: usize,
    /// Whether the server started or stopped.
    pub lifecycle: Option<Lifecycle>,
    /// The message that it sent or received.
    pub message: Option<(Direction, Message)>,
    /// True if the other fields describe the server before it handled the message.
    pub shows_prior_state: bool,
    /// True if it comes from an ordinary text log, which records only some changes, rather than a full trace.
    pub is_sparse: bool,
    /// `currentTerm`.
    pub term: Option<u64>,
    /// The epoch in which a ZooKeeper server leads. It isn't a `term`, because no other line gives one.
    pub epoch: Option<u64>,
    /// Whether the role in this line still depends on a quorum joining the leader.
    pub join: Option<Join>,
    /// True if the server may have changed its term or found a leader without saying so.
    pub is_ambiguous: bool,
    /// The server's role.
    pub role: Option<Role>,
    /// `votedFor`. It's `Some(None)` if the line says that the server hasn't voted.
    pub voted_for: Option<Option<NodeId>>,
    /// The server it considers the leader for its term.
    pub leader: Option<NodeId>,
    /// Its leader's name, if that matches no known server. It's empty if the line only shows that there is
    /// one.
    pub unresolved_leader: Option<String>,
    /// `commitIndex`.
    pub commit: Option<u64>,
    /// The last entry in its log.
    pub last: Option<EntryId>,
    /// The entries that it wrote.
    pub entries: Vec<Entry>,
    /// The last index that its snapshot covers.
    pub snapshot: Option<u64>,
    /// The current voters. An empty list means that the membership changed in an unknown way.
    pub members: Option<Members>,
    /// A list of voters that may be out of date, such as the one in a snapshot.
    pub listed_voters: Vec<NodeId>,
    /// Why the vote in this line was rejected.
    pub rejection: Option<Rejection>,
    /// The problem that it reports.
    pub symptom: Option<Symptom>,
    /// The length of a stall in microseconds, and the planner's name for the system.
    pub pause: Option<(u64, &'static str)>,
    /// True if only a leader writes such a line.
    pub is_leader_only: bool,
    /// True if it has the message with which a server gives up starting.
    pub is_failed_start: bool,
    /// True if it has the error that keeps an elected server from acting as the leader.
    pub blocks_leadership: bool,
    /// True if it has a fatal error that says that the server's data is damaged.
    pub shows_damaged_data: bool,
}

impl Line {
    /// Creates a line that says nothing yet.
    pub(crate) fn new(location: Location, server: NodeId) -> Line {
        Line { location, server, ..Line::default() }
    }

    /// Returns the timestamp that is on the line itself.
    pub(crate) fn own_time(&self) -> Option<i64> {
        self.at.filter(|_| !self.is_time_borrowed)
    }

    /// Returns how long the server went on repeating this complaint, in microseconds.
    pub(crate) fn repeats_for(&self) -> u64 {
        self.last_repeat.as_ref().map_or(0, |repeat| repeat.delay)
    }

    /// Returns true if the server's process starts. A sealed Vault has started, although its Raft is stopped.
    pub(crate) fn starts_process(&self) -> bool {
        self.lifecycle == Some(Lifecycle::Started) || self.symptom == Some(Symptom::Sealed)
    }

    /// Returns true if a running server shuts down, crashes or is sealed.
    pub(crate) fn stops_server(&self) -> bool {
        self.lifecycle == Some(Lifecycle::Stopped) && !self.starts_process()
    }

    /// Returns true if the line shows that there is a leader.
    pub(crate) fn shows_leader(&self) -> bool {
        self.role == Some(Role::Leader)
            || self.leader.is_some()
            || self.unresolved_leader.is_some()
            || self.is_leader_only
    }

    /// Returns true if the line shows that its server has no leader.
    pub(crate) fn shows_no_leader(&self) -> bool {
        matches!(self.role, Some(Role::Candidate | Role::PreCandidate))
            || self.symptom.as_ref().is_some_and(Symptom::implies_no_leader)
    }

    pub(crate) fn received(&self) -> Option<&Message> {
        self.message_in(Direction::Received)
    }

    pub(crate) fn sent(&self) -> Option<&Message> {
        self.message_in(Direction::Sent)
    }

    fn message_in(&self, wanted: Direction) -> Option<&Message> {
        self.message.as_ref().filter(|(direction, _)| *direction == wanted).map(|(_, message)| message)
    }

    /// Returns the server that this one asks to take over as leader.
    pub(crate) fn transfer_target(&self) -> Option<NodeId> {
        self.sent().filter(|message| message.kind == Kind::TimeoutNow).map(|message| message.to)
    }

    pub(crate) fn unreachable_peer(&self) -> Option<NodeId> {
        match self.symptom {
            Some(Symptom::Unreachable(peer, _)) => Some(peer),
            _ => None,
        }
    }

    pub(crate) fn mismatched_peer(&self) -> Option<NodeId> {
        match self.symptom {
            Some(Symptom::ClusterMismatch(peer)) => Some(peer),
            _ => None,
        }
    }

    /// Returns the voters that the line lists, if any.
    pub(crate) fn voters(&self) -> Option<&[NodeId]> {
        let voters = self.members.as_ref().and_then(|sets| sets.first()).unwrap_or(&self.listed_voters);
        (!voters.is_empty()).then_some(voters)
    }

    /// Returns every reference to a server, so that servers can be renumbered.
    pub(crate) fn servers(&mut self) -> impl Iterator<Item = &mut NodeId> {
        let message = self.message.iter_mut().flat_map(|(_, message)| [&mut message.from, &mut message.to]);
        let peer = match &mut self.symptom {
            Some(
                Symptom::Unreachable(server, _)
                | Symptom::Reconnected(server)
                | Symptom::SawHigherTerm(server)
                | Symptom::LostLeader(server)
                | Symptom::ClusterMismatch(server)
                | Symptom::PeerStarting(server)
                | Symptom::RemovedMember(server),
            ) => Some(server),
            _ => None,
        };

        let voters = self.members.iter_mut().flatten().flatten().chain(&mut self.listed_voters);
        let own = std::iter::once(&mut self.server);
        own.chain(message)
            .chain(&mut self.leader)
            .chain(self.voted_for.iter_mut().flatten())
            .chain(voters)
            .chain(peer)
    }
}

/// Returns true if the first line belongs to its server's start. etcd logs its voters and its role just before that.
pub(crate) fn begins_with_start(lines: &[Line]) -> bool {
    let Some(first) = lines.first() else { return false };
    let is_prompt =
        |line: &&Line| first.at.zip(line.at).is_none_or(|(at, later)| at.abs_diff(later) < SECOND);
    let may_precede_start =
        |line: &Line| line.is_sparse && (line.role == Some(Role::Follower) || line.members.is_some());

    let mut own = lines.iter().filter(|line| line.server == first.server).take_while(is_prompt);
    own.find(|line| line.starts_process() || !may_precede_start(line)).is_some_and(Line::starts_process)
}
