//! Descriptions of a node's state for display.
//!
//! [`Status`] is a cheap summary that is taken after every event. The other types contain formatted text and
//! are only built for the moment being shown.

use crate::{Content, Index, NodeId, Term, Time};
use serde::Serialize;

/// A summary of a node, used for its lane in the timeline and for fingerprints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The node's current term.
    pub term: Term,
    /// The term that the node is acting in. This differs from `term` if it is still trying to lead in its own
    /// term after entering a later one.
    pub acting_term: Term,
    /// The node's role, as an index into [`crate::ProtocolSpec::roles`].
    pub role: u8,
    /// The server that the node believes is the leader.
    pub leader: Option<NodeId>,
    /// The last index in the log.
    pub last: Index,
    /// The last index known to be committed.
    pub commit: Index,
    /// The last index applied to the state machine.
    pub applied: Index,
    /// The last index covered by the snapshot, or 0 if there is none.
    pub snapshot: Index,
    /// The hash of the whole log, for fingerprints.
    pub log_hash: u64,
    /// The hash of the state machine, for fingerprints.
    pub state_hash: u64,
}

/// A named field of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FactView {
    /// The name in scenarios, following the paper, such as `voted_for`.
    pub key: &'static str,
    /// The name on the page.
    pub label: &'static str,
    /// The formatted value, such as `n1`, `3` or `none`.
    pub value: String,
    /// Whether the value would survive a crash.
    pub durable: bool,
}

/// A log entry or snapshot as one node sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cell {
    /// The entry's index, or the last index that a snapshot covers.
    pub index: Index,
    /// The first index covered, if this is a snapshot.
    pub snapshot_from: Option<Index>,
    /// The entry's term.
    pub term: Term,
    /// A label to draw instead of the term, if the protocol has a more specific id for entries.
    pub mark: Option<String>,
    /// The formatted content, such as `x=1` or `no-op`.
    pub text: String,
    /// Whether the entry is on this node's disk.
    pub durable: bool,
    /// Whether this node knows that the entry is committed.
    pub committed: bool,
    /// Whether this node has applied the entry.
    pub applied: bool,
    /// The servers known to have the entry on disk, including this one. Empty unless this node is a leader
    /// counting acknowledgements.
    pub acks: Vec<NodeId>,
}

/// A log entry, or a proposal for one, inside a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SentEntry {
    /// The entry's index, unless the protocol identifies entries by their `mark` alone.
    pub index: Option<Index>,
    /// The entry's term.
    pub term: Term,
    /// The protocol's own id for the entry, as in [`Cell::mark`].
    pub mark: Option<String>,
    /// The entry's content.
    pub content: Content,
}

impl SentEntry {
    /// Describes an entry that its index and term identify.
    pub fn at(index: Index, term: Term, content: &Content) -> SentEntry {
        SentEntry { index: Some(index), term, mark: None, content: content.clone() }
    }
}

/// What a leader or candidate knows about another node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PeerView {
    /// The other node.
    pub node: NodeId,
    /// Named values, such as `next_index` and `match_index`.
    pub facts: Vec<(&'static str, String)>,
}

/// A node's progress towards a majority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Tally {
    /// What is being counted, such as `votes`.
    pub what: &'static str,
    /// The servers counted so far.
    pub have: Vec<NodeId>,
    /// The number required.
    pub need: usize,
    /// The size of the group.
    pub of: usize,
    /// The counts for both groups during joint consensus, such as `2 of 3 & 3 of 4`. The other fields then
    /// describe the group that is furthest from a majority.
    pub groups: Option<String>,
}

/// The period, on the leader's own clock, during which it can rely on a majority not electing another leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Lease {
    /// When the lease began.
    pub from: Time,
    /// When the lease ends, unless it is renewed first.
    pub until: Time,
}

/// A description of a node, apart from its log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NodeView {
    /// The node.
    pub id: NodeId,
    /// The node's current term.
    pub term: Term,
    /// The name of the node's role.
    pub role: &'static str,
    /// A short status line, such as `voted n1` or `2 votes, needs 3 of 5`.
    pub note: String,
    /// The node's fields, both durable and volatile.
    pub facts: Vec<FactView>,
    /// The last index known to be committed.
    pub commit: Index,
    /// The last index applied to the state machine.
    pub applied: Index,
    /// The majority that the node is trying to gather, if any.
    pub tally: Option<Tally>,
    /// The node's leader lease, if it has one.
    pub lease: Option<Lease>,
    /// What the node knows about the other servers.
    pub peers: Vec<PeerView>,
    /// The key-value pairs in the state machine.
    pub state: Vec<(String, String)>,
}
