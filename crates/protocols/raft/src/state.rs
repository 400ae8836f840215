//! The *State* box of Raft Fig. 2: everything a server keeps in memory.
//!
//! State that every server needs is in [`Raft`]. State that belongs to one role is in that variant of
//! [`Role`], so it can't outlive the role.

use crate::client::Pending;
use crate::configuration::Configurations;
use crate::extra_rules::ServerHistory;
use crate::install_snapshot::{Incoming, Outgoing};
use crate::membership::Changes;
use crate::options::Options;
use crate::options::slow_disk::Writes;
use crate::persistent_state::Flushing;
use crate::reads::LeaderReads;
use crate::snapshot::Snapshot;
use crate::transfer::Transfer;
use protocol::{Index, Log, Members, NodeId, NodeSet, Prefix, StateMachine, Term, Time, WriteId};
use std::collections::VecDeque;
use std::sync::Arc;

/// A Raft server.
#[derive(Clone, Debug, Hash)]
pub struct Raft {
    pub(crate) id: NodeId,
    /// Every server in the simulation, whether or not it is a cluster member.
    pub(crate) servers: NodeSet,
    pub(crate) options: Options,

    // Persistent state on all servers. This is the in-memory copy; `Flushing` tracks how far the disk has
    // caught up.
    pub(crate) current_term: Term,
    pub(crate) voted_for: Option<NodeId>,
    pub(crate) log: Log,
    /// The snapshot that replaces the compacted part of the log (§7).
    pub(crate) snapshot: Option<Arc<Snapshot>>,
    /// The configurations in the log (§6). `members` is the one in effect.
    pub(crate) configurations: Configurations,
    pub(crate) members: Members,

    // Volatile state on all servers.
    pub(crate) role: Role,
    pub(crate) commit_index: Index,
    pub(crate) last_applied: Index,
    pub(crate) state_machine: StateMachine,
    /// The leader of the current term, as far as this server knows.
    pub(crate) leader: Option<NodeId>,
    /// When this server last heard from the leader. With `election-timer runs-on`, granting a vote also
    /// updates it.
    pub(crate) last_heartbeat_at: Time,
    /// A snapshot from the leader that has only partly arrived.
    pub(crate) incoming: Option<Box<Incoming>>,
    /// When this server last agreed to honour a leader's lease. Only used with `reads lease`.
    pub(crate) promised_at: Option<Time>,

    // The state of the disk.
    pub(crate) flushing: Flushing,
    /// Where the log ended before damaged entries were dropped.
    pub(crate) lost: Option<Prefix>,
    /// When each pending write started. Only used with `step-down-on-slow-disk`.
    pub(crate) writes: Writes,

    // The rest isn't in the paper. It is only needed when rules are switched off (see `without.rs`) or added.
    /// The term this server was in when it booted.
    pub(crate) booted_term: Term,
    /// The number of duplicate votes that this candidate has counted.
    pub(crate) repeated_votes: usize,
    /// State for the extra rules that aren't part of Raft (see `extra_rules.rs`).
    pub(crate) history: ServerHistory,
}

/// A server's role, with the state that only that role needs. Changing role discards the state.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Role {
    /// Answers leaders and candidates, and sends no requests.
    Follower,
    /// Checks whether it could win before starting an election (dissertation §9.6).
    PreCandidate {
        /// The servers that would vote for it.
        votes_granted: NodeSet,
    },
    /// Has started an election and is collecting votes.
    Candidate {
        /// The servers that voted for it.
        votes_granted: NodeSet,
        /// The disk write that saves its vote for itself.
        own_vote_write: WriteId,
    },
    /// Accepts client commands and replicates the log.
    Leader(Box<Leader>),
}

/// *Volatile state on leaders*. Every new leader starts with a fresh copy.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Leader {
    /// The paper's `nextIndex[]` and `matchIndex[]`, indexed by server slot.
    pub(crate) peers: Vec<Peer>,
    /// Clients waiting for a reply, in log order.
    pub(crate) pending: VecDeque<Pending>,
    /// The servers that have replied since the election timer was restarted, including the leader. Only used
    /// with `check-quorum`.
    pub(crate) answered: NodeSet,
    /// The leadership transfer in progress, if any.
    pub(crate) transfer: Option<Transfer>,
    /// Snapshots being sent to followers that need compacted entries.
    pub(crate) outgoing: Vec<Outgoing>,
    /// State for reads that bypass the log.
    pub(crate) reads: LeaderReads,
    /// Pending membership changes.
    pub(crate) changes: Changes,
}

/// What a leader knows about another server's log.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Peer {
    /// The next entry to send. This is a guess, corrected when the follower rejects a request. It is always
    /// an entry that the leader still has, or the next one it will append.
    pub(crate) next_index: Index,
    /// How far that server has acknowledged the log. Unlike `next_index`, this is never a guess.
    pub(crate) match_index: Index,
    /// The last entry sent since the previous heartbeat. This isn't in the paper; it stops the leader from
    /// sending the same full batch twice.
    pub(crate) last_sent_index: Index,
    /// The number of unacknowledged batches sent since the previous heartbeat. Only used with
    /// `max-inflight-msgs`.
    pub(crate) in_flight: u32,
    /// Whether the server has refused the entry at `match_index` since it last acknowledged it.
    pub(crate) doubt: Doubt,
}

/// How far a leader has got in checking whether a follower still has the entries that it acknowledged.
///
/// A single refusal proves nothing, because it may be a delayed reply to an older request. A follower that
/// has really lost the entries also refuses the next heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    /// The acknowledgement stands.
    None,
    /// The follower has refused an entry that it had acknowledged.
    Refused,
    /// The leader has sent a heartbeat since that refusal.
    AskedAgain,
}

/// Leaves the doubt out of a server's hash, so that the exhaustive search treats every refusal of an
/// acknowledged entry as late. It never wipes a disk, and the needless resends would more than double its states.
impl std::hash::Hash for Doubt {
    fn hash<H: std::hash::Hasher>(&self, _: &mut H) {}
}

/// The state of replication to one follower, using etcd's names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// The leader is searching for the last entry that both logs share.
    Probe,
    /// The leader has found that entry and is sending the ones after it.
    Replicate,
    /// The entries that the follower needs have been compacted, so the leader is sending a snapshot.
    Snapshot,
}

impl Leader {
    /// Returns the state of the newly elected leader `id`, whose log ends at `last_index`.
    pub(crate) fn new(id: NodeId, servers: NodeSet, last_index: Index) -> Leader {
        Leader {
            // The leader guesses that every follower has its whole log, but knows of no copy yet.
            peers: vec![Peer::at(last_index + 1); servers.highest()],
            pending: VecDeque::new(),
            answered: NodeSet::default().with(id),
            transfer: None,
            outgoing: Vec::new(),
            reads: LeaderReads::of(servers.highest()),
            changes: Changes::default(),
        }
    }
}

impl Peer {
    /// A server whose log is unknown. The leader starts by sending it the entry at `next_index`.
    pub(crate) fn at(next_index: Index) -> Peer {
        Peer { next_index, match_index: 0, last_sent_index: next_index - 1, in_flight: 0, doubt: Doubt::None }
    }

    /// Returns true once the leader has found where the logs match, so `next_index` is no longer a guess.
    pub(crate) fn is_matched(self) -> bool {
        self.next_index == self.match_index + 1
    }

    /// Records a successful reply. Replies can arrive out of order, so neither index moves backwards.
    pub(crate) fn acknowledge(&mut self, match_index: Index) {
        if match_index >= self.match_index {
            self.match_index = match_index;
            self.doubt = Doubt::None;
        }
        self.next_index = self.next_index.max(match_index + 1);
        self.in_flight = self.in_flight.saturating_sub(1);
    }

    /// Treats every unacknowledged entry as unsent, because a heartbeat is about to find out what has arrived.
    pub(crate) fn forget_in_flight(&mut self) {
        self.last_sent_index = self.next_index - 1;
        self.in_flight = 0;
        if self.doubt == Doubt::Refused {
            self.doubt = Doubt::AskedAgain;
        }
    }

    /// Returns true if `limit` entries from `next_index` onwards have been sent since the last heartbeat.
    pub(crate) fn has_full_batch_in_flight(self, limit: usize) -> bool {
        self.last_sent_index >= (self.next_index - 1).saturating_add(limit as Index)
    }
}

impl Raft {
    /// Returns the other servers that a leader replicates to (voters and learners), in ascending order.
    pub(crate) fn others(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        self.members.all().without(self.id).iter()
    }

    /// Returns the other voting members, in ascending order.
    pub(crate) fn other_voters(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        self.members.counted().without(self.id).iter()
    }

    /// Returns true if this server believes it is the leader.
    pub(crate) fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Returns what this server knows about another's log, or `None` if it isn't the leader.
    pub(crate) fn peer(&self, node: NodeId) -> Option<Peer> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.peers.get(node.slot()).copied()
    }

    pub(crate) fn peer_mut(&mut self, node: NodeId) -> Option<&mut Peer> {
        let Role::Leader(leader) = &mut self.role else { return None };
        leader.peers.get_mut(node.slot())
    }

    /// Returns the voting members known to have the log on disk up to `index`, including the leader itself.
    pub(crate) fn replicated_on(&self, index: Index) -> NodeSet {
        self.holders(self.members.counted(), index, self.flushing.durable_index)
    }

    /// Returns the servers in `group` known to have the log up to `index`. `own` is the leader's match index.
    pub(crate) fn holders(&self, group: NodeSet, index: Index, own: Index) -> NodeSet {
        let Role::Leader(leader) = &self.role else { return NodeSet::default() };
        let match_index =
            |node: NodeId| if node == self.id { own } else { leader.peers[node.slot()].match_index };
        NodeSet::of(group.iter().filter(|node| match_index(*node) >= index))
    }
}

impl Role {
    /// Returns the role's index in [`protocol::ProtocolSpec::roles`].
    pub(crate) fn index(&self) -> u8 {
        match self {
            Role::Follower => 0,
            Role::PreCandidate { .. } => 1,
            Role::Candidate { .. } => 2,
            Role::Leader(_) => 3,
        }
    }
}
