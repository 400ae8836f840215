//! A violation of an invariant, as data. `render` puts it into words.

use crate::line::EntryId;
use crate::rules::RuleId;
use protocol::NodeId;
use std::collections::BTreeSet;

/// The first violation of one invariant. [`Observed::describe`](crate::Observed::describe) explains it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The invariant.
    pub rule: RuleId,
    /// The position of the line that violates it, from 0.
    pub position: usize,
    /// The position of an earlier line that this one contradicts.
    pub earlier: Option<usize>,
    pub(crate) detail: Detail,
}

/// What happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    Election(ElectionDetail),
    Log(LogDetail),
}

impl From<ElectionDetail> for Detail {
    fn from(detail: ElectionDetail) -> Detail {
        Detail::Election(detail)
    }
}

impl From<LogDetail> for Detail {
    fn from(detail: LogDetail) -> Detail {
        Detail::Log(detail)
    }
}

/// A violation that concerns terms, votes or elections. `own` is the server's own term or last entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ElectionDetail {
    TermDecreased { server: NodeId, from: u64, to: u64 },
    KeptLeading { server: NodeId, term: u64, sender: NodeId },
    IgnoredTerm { server: NodeId, own: u64, term: u64, sender: NodeId },
    AcceptedOldEntries { server: NodeId, own: u64, term: u64, sender: NodeId },
    VotedInOldTerm { voter: NodeId, own: u64, term: u64, candidate: NodeId },
    VotedTwice { voter: NodeId, term: u64, candidates: [NodeId; 2] },
    VotedForStaleLog { voter: NodeId, candidate: NodeId, own: EntryId, theirs: EntryId },
    TwoLeaders { term: u64, leaders: [NodeId; 2] },
    ElectedByMinority { leader: NodeId, term: u64, voters: Minority },
    LeaderLacksEntry { leader: NodeId, term: u64, entry: EntryId },
}

/// A violation that concerns log replication or commitment. Pairs are in chronological order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LogDetail {
    CommittedByMinority {
        leader: NodeId,
        index: u64,
        replicas: Minority,
    },
    LeaderDeletedEntry {
        leader: NodeId,
        entry: EntryId,
    },
    DeletedMatchingEntry {
        server: NodeId,
        entry: EntryId,
        sender: NodeId,
    },
    DeletedCommittedEntry {
        server: NodeId,
        entry: EntryId,
    },
    AppendedWithoutMatch {
        server: NodeId,
        previous: EntryId,
    },
    /// Each of `logs` is a server and the term that precedes `entry` in its log.
    DifferentPredecessors {
        entry: EntryId,
        logs: [(NodeId, u64); 2],
    },
    DifferentCommands {
        entry: EntryId,
        commands: [String; 2],
    },
    CommitDecreased {
        server: NodeId,
        from: u64,
        to: u64,
    },
    CommittedUnverified {
        server: NodeId,
        index: u64,
        verified: u64,
        sender: NodeId,
    },
    CommittedOldTerm {
        leader: NodeId,
        term: u64,
        entry: EntryId,
    },
    /// Each of `commits` is a server and the term of the entry that it committed.
    ConflictingCommits {
        index: u64,
        commits: [(NodeId, u64); 2],
    },
}

/// Servers that make up only `count` of a set of `of` voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Minority {
    pub(crate) servers: BTreeSet<NodeId>,
    pub(crate) count: usize,
    pub(crate) of: usize,
}
