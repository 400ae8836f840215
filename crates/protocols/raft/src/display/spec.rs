//! Describes Raft to the rest of the playground: its roles, messages, timers and invariants.

use super::topics::TOPICS;
use crate::options::{EXCLUDED_FROM_SEARCHES, OPTIONS};
use crate::rules::RULES;
use protocol::{
    Channel, Declined, FactInfo, FactKind, Family, InvariantInfo, KindInfo, Notation, Pace, ProtocolSpec,
    RoleInfo, RoleKind, TimerInfo,
};

/// Raft's specification, using the paper's terminology.
pub(crate) static RAFT: ProtocolSpec = ProtocolSpec {
    key: "raft",
    name: "Raft",
    term: "term",
    index: "index",
    committed: "committed",
    support: "vote",
    leads: "leads",
    has_leader: true,
    finds_leader: true,
    no_sync: "there is no sync here: it is the leader that answers reads",
    no_transfer: "",
    no_snapshot: "",
    no_members: "",
    no_damage: "",
    channel: Channel::Reorderable,
    slots: false,
    notation: NOTATION,
    roles: &[
        RoleInfo { name: "Follower", kind: RoleKind::Idle },
        RoleInfo { name: "PreCandidate", kind: RoleKind::Seeking },
        RoleInfo { name: "Candidate", kind: RoleKind::Seeking },
        RoleInfo { name: "Leader", kind: RoleKind::Leading },
    ],
    timers: &[
        TimerInfo { key: "election", name: "election timer", ring: true },
        TimerInfo { key: "heartbeat", name: "heartbeat timer", ring: false },
    ],
    arrivals: &[("TimeoutNow", "$a tells $b to start an election.")],
    kinds: &[
        KindInfo { name: "RequestVote", family: Family::Solicit, reply: false },
        KindInfo { name: "RequestVoteReply", family: Family::Support, reply: true },
        KindInfo { name: "AppendEntries", family: Family::Propose, reply: false },
        KindInfo { name: "AppendEntriesReply", family: Family::Acknowledge, reply: true },
        KindInfo { name: "PreVote", family: Family::Solicit, reply: false },
        KindInfo { name: "PreVoteReply", family: Family::Support, reply: true },
        KindInfo { name: "TimeoutNow", family: Family::Solicit, reply: false },
        KindInfo { name: "InstallSnapshot", family: Family::Synchronise, reply: false },
        KindInfo { name: "InstallSnapshotReply", family: Family::Acknowledge, reply: true },
    ],
    facts: &[
        FactInfo { key: "current_term", kind: FactKind::Number },
        FactInfo { key: "voted_for", kind: FactKind::Server },
        FactInfo { key: "last_log_index", kind: FactKind::Number },
        FactInfo { key: "last_log_term", kind: FactKind::Number },
        FactInfo { key: "commit_index", kind: FactKind::Number },
        FactInfo { key: "last_applied", kind: FactKind::Number },
        FactInfo { key: "last_included_index", kind: FactKind::Number },
        FactInfo { key: "last_included_term", kind: FactKind::Number },
        FactInfo { key: "lease_until", kind: FactKind::Text },
        FactInfo { key: "members", kind: FactKind::Text },
        FactInfo { key: "sessions", kind: FactKind::Text },
    ],
    options: OPTIONS,
    undrawn: EXCLUDED_FROM_SEARCHES,
    paces: &[
        (Pace::Heartbeat, "heartbeat-interval"),
        (Pace::ElectionTimeoutMin, "election-timeout-min"),
        (Pace::ElectionTimeoutMax, "election-timeout-max"),
    ],
    quorum_options: None,
    rules: RULES,
    topics: TOPICS,
    promises: INVARIANTS,
    declines: DECLINES,
    presets: Some(crate::simulation::presets::validate),
};

/// Raft's invariants: the properties in Fig. 3, and the ones they rest on.
static INVARIANTS: &[InvariantInfo] = &[
    InvariantInfo {
        key: "election-safety",
        name: "Election Safety",
        words: "No term ever has two leaders.",
        source: "Raft Fig. 3, §5.2",
    },
    InvariantInfo {
        key: "leader-append-only",
        name: "Leader Append-Only",
        words: "While a server leads, its log only grows: every entry in it stays as it is.",
        source: "Raft Fig. 3, §5.3",
    },
    InvariantInfo {
        key: "log-matching",
        name: "Log Matching",
        words: "Two logs that agree on the term at one index agree on every entry up to there.",
        source: "Raft Fig. 3, §5.3",
    },
    InvariantInfo {
        key: "leader-completeness",
        name: "Leader Completeness",
        words: "Once an entry is committed, the leader of every later term has it in its log.",
        source: "Raft Fig. 3, §5.4",
    },
    InvariantInfo {
        key: "state-machine-safety",
        name: "State Machine Safety",
        words: "No two servers apply different entries at the same index.",
        source: "Raft Fig. 3, §5.4.3",
    },
    InvariantInfo {
        key: "log-terms-never-decrease",
        name: "Log terms never decrease",
        words: "An entry's term is never older than the term of the entry before it.",
        source: "Raft §5.3, §5.4",
    },
    InvariantInfo {
        key: "commit-never-goes-back",
        name: "Commit never goes back",
        words: "A server's commit index never decreases while the server is running.",
        source: "Raft Fig. 2 (commitIndex)",
    },
    InvariantInfo {
        key: "vote-once-a-term",
        name: "Vote once a term",
        words: "A server votes only once per term, even if it crashes and restarts.",
        source: "Raft §5.2",
    },
    InvariantInfo {
        key: "persist-before-send",
        name: "Persist before send",
        words: "A server saves its state to disk before sending a message that depends on that state.",
        source: "Raft Fig. 2 (persistent state)",
    },
    InvariantInfo {
        key: "validity",
        name: "Validity",
        words: "Every applied entry is either a client's command or an empty entry.",
        source: "Raft §2",
    },
    InvariantInfo {
        key: "commit-on-majority",
        name: "Commit rule",
        words: "A leader only commits up to an entry from its own term that a majority has on disk.",
        source: "Raft Fig. 2 (leaders), §5.4.2",
    },
    InvariantInfo {
        key: "quorum-durability",
        name: "Quorum durability",
        words: "A committed entry stays on the disks of a majority of the servers.",
        source: "Raft §5.4; dissertation §3.8",
    },
    InvariantInfo {
        key: "exactly-once",
        name: "Exactly once",
        words: "A client's command takes effect at most once, no matter how often the client sends it.",
        source: "Raft (extended version) §8; dissertation §6.3",
    },
    InvariantInfo {
        key: "no-stale-reads",
        name: "Fresh reads",
        words: "A read never returns a value that some client already knew was overwritten when the read \
                began.",
        source: "Raft (extended version) §8; dissertation §6.4",
    },
    InvariantInfo {
        key: "linearizability",
        name: "Linearizability",
        words: "Each operation appears to take effect at a single instant between its request and its \
                response.",
        source: "Raft (extended version) §8; dissertation §6.3",
    },
    InvariantInfo {
        key: "same-state",
        name: "Same state",
        words: "Servers that have applied the same entries have the same data.",
        source: "Raft §2, Fig. 1",
    },
];

/// Properties that Raft doesn't guarantee.
static DECLINES: &[Declined] = &[
    Declined {
        key: "agreement",
        name: "Agreement",
        why: "An entry isn't decided just because a majority has it: if it's from an older term, it can \
              still be overwritten (Raft Fig. 8). Raft guarantees State Machine Safety instead.",
    },
    Declined {
        key: "progress",
        name: "Progress",
        why: "No protocol can guarantee that anything will be committed if messages can be delayed \
              indefinitely. Raft makes progress only while a majority is running and hears from the leader \
              in time (Raft §5.6).",
    },
];

/// The names in Figure 2's *State* box.
const NOTATION: Notation = Notation {
    is_camel_case: true,
    log: Some("log"),
    omitted: &["last_log_index", "last_log_term", "leader", "sessions"],
    main: &["current_term", "voted_for", "last_log_index", "commit_index"],
    per_peer: &["next_index", "match_index"],
    figure: "Figure 2",
    additions: &[
        ("RequestVote", &["campaign"]),
        ("AppendEntries", &["round"]),
        (
            "AppendEntriesReply",
            &["prev_log_index", "match_index", "conflict_index", "conflict_term", "lost_from", "round"],
        ),
    ],
};
