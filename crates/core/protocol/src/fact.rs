//! Protocol-independent facts that invariants are checked against.
//!
//! The checker never reads a protocol's own fields. Instead, nodes report what they do in a shared
//! vocabulary, so one implementation of each invariant serves every protocol.

use crate::{ClientId, Command, Index, Members, NodeId, NodeSet, Term};

/// A state change that a node reports as it happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The node entered this term.
    TermAdopted {
        /// The term.
        term: Term,
    },
    /// The node gave a candidate its vote or Paxos promise for a term.
    Supported {
        /// The term.
        term: Term,
        /// The candidate.
        node: NodeId,
    },
    /// The node became leader of a term.
    Led {
        /// The term.
        term: Term,
    },
    /// The node stored an entry at the end of its log. In a protocol with slots, the entry may replace an
    /// earlier one.
    Appended {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
        /// The hash of the log up to and including this entry. With slots, the hash of the content alone.
        hash: u64,
        /// The hash of the content alone.
        content: u64,
    },
    /// The next entry that the node appends is a membership change.
    Configured {
        /// The hash of that entry's content.
        content: u64,
        /// The new configuration.
        members: Members,
    },
    /// The node removed an entry and all later ones.
    Truncated {
        /// The index of the first removed entry.
        from: Index,
    },
    /// A leader proposed a value for an index.
    Proposed {
        /// The term.
        term: Term,
        /// The entry's index.
        index: Index,
        /// The hash of the content.
        content: u64,
    },
    /// The node knows that the log is committed up to this index.
    Committed {
        /// The last committed index.
        index: Index,
        /// True if the node counted a majority itself, false if another node told it.
        leading: bool,
    },
    /// The node counted a majority that allowed it to lead, propose or commit in this step.
    Counted {
        /// The index that the majority committed, or 0 if it allowed the node to lead or propose.
        index: Index,
        /// The servers that were counted: bit 0 for n1, bit 1 for n2, and so on.
        servers: u64,
    },
    /// The node passed an entry to its state machine.
    Applied {
        /// The entry's index.
        index: Index,
        /// The hash of the content.
        content: u64,
    },
    /// The state machine executed the command in the entry that was just applied. A recognised retry is
    /// applied but not executed.
    Ran {
        /// The entry's index.
        index: Index,
        /// The client that sent the command.
        client: ClientId,
        /// The client's sequence number for the command.
        seq: u32,
    },
    /// The contents of the node's state machine after applying an entry.
    Holds {
        /// The index of the last applied entry.
        index: Index,
        /// The hash of the data.
        data: u64,
    },
    /// The command in the next entry won't be executed, because its session has expired or an extra rule
    /// forbids it.
    Skipped {
        /// The entry's index.
        index: Index,
    },
    /// The node replaced its log up to this index with a snapshot of its state machine.
    Compacted {
        /// The last index that the snapshot covers.
        index: Index,
    },
    /// The node restored its state machine from a snapshot, so everything the snapshot covers counts as
    /// committed and applied. If the log contained the snapshot's last entry, later entries are kept.
    /// Otherwise the log is discarded.
    Restored {
        /// The last index that the snapshot covers.
        index: Index,
        /// The hash of the log up to that index. With slots, the hash of the state machine.
        hash: u64,
    },
    /// The node checked that it may answer a read or a sync that bypasses the log. This is only for display.
    Read {
        /// The client that sent the request.
        client: ClientId,
        /// The client's sequence number for the request.
        seq: u32,
        /// How far the check has got.
        check: ReadCheck,
    },
    /// The node has accepted a request that it can't answer yet. This is only for display.
    Awaits {
        /// The client that sent the request.
        client: ClientId,
        /// The client's sequence number for the request, or 0 for a session request.
        seq: u32,
        /// What the answer depends on. A request can wait for several things, each with a fact of its own.
        what: Awaited,
    },
}

/// Something that a node needs before it can answer a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// A quorum's acknowledgements of an entry.
    Acknowledgements,
    /// The choice of a value, which takes a quorum's promises and then its acceptances.
    Choice,
    /// A majority's confirmation that the node is still the leader.
    Confirmation {
        /// True if the node only has to ask because its lease has run out.
        has_lease_expired: bool,
    },
    /// The commit of an entry from the node's own term.
    OwnEntry,
    /// The response of this leader, to which the node has passed the request.
    Leader(NodeId),
}

/// A step towards answering a read that bypasses the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadCheck {
    /// The messages that the leader sends in this step ask whether it still leads. These servers have said so already.
    Asking(NodeSet),
    /// The leader answers, because these servers have confirmed that it still leads.
    Confirmed(NodeSet),
    /// The leader doesn't ask, because it holds a lease.
    Leased,
    /// The node asks this leader for everything that has been committed.
    Syncing(NodeId),
    /// The node answers, because it has caught up with this leader, which may be itself.
    Synced(NodeId),
}

impl Fact {
    /// Returns the fact that a request has got as far as `check`.
    pub fn read(request: &Command, check: ReadCheck) -> Fact {
        Fact::Read { client: request.client(), seq: request.seq(), check }
    }

    /// Returns the fact that a request has to wait for something.
    pub fn awaits(request: &Command, what: Awaited) -> Fact {
        Fact::Awaits { client: request.client(), seq: request.seq(), what }
    }
}

/// The state that must be on the sender's disk before a message may be sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requirement {
    /// The minimum term.
    pub term: Term,
    /// The candidate that the sender voted for in exactly that term, if any. Doesn't apply once a later term
    /// is on disk.
    pub supported: Option<NodeId>,
    /// The index up to which the log must be on disk, or 0.
    pub index: Index,
    /// The hash of the log up to that index. With slots, the hash of the content in that slot.
    pub hash: u64,
}
