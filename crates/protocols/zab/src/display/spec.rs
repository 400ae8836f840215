//! Describes ZAB to the rest of the system: its roles, messages, timers and invariants, named as in the
//! papers and in ZooKeeper.

use super::topics::TOPICS;
use crate::options::OPTIONS;
use crate::rules::RULES;
use protocol::{
    Channel, Declined, FactInfo, FactKind, Family, InvariantInfo, KindInfo, Notation, Pace, ProtocolSpec,
    RoleInfo, RoleKind, TimerId, TimerInfo,
};

/// Fires when a LOOKING server should resend its vote.
pub(crate) const NOTIFICATION: TimerId = TimerId(0);
/// Fires when a server whose vote has a quorum should end its election.
pub(crate) const FINALIZE: TimerId = TimerId(1);
/// Fires when a leader or follower should give up on the other side: after initLimit at first, and later
/// after syncLimit.
pub(crate) const LIMIT: TimerId = TimerId(2);
/// Fires when a leader should ping its followers.
pub(crate) const PING: TimerId = TimerId(3);

/// ZAB's protocol spec.
pub(crate) static ZAB: ProtocolSpec = ProtocolSpec {
    key: "zab",
    name: "ZAB",
    term: "epoch",
    index: "index",
    committed: "committed",
    support: "epoch ACK",
    leads: "leads",
    has_leader: true,
    finds_leader: false,
    no_sync: "",
    no_transfer: "a ZAB leader cannot hand over: its servers elect another when it is gone",
    no_snapshot: "",
    no_members: "the servers of a run stay the same here",
    no_damage: "ZAB's servers do not look for damage here. `wipe` takes the whole disk",
    channel: Channel::Fifo,
    slots: false,
    notation: NOTATION,
    roles: ROLES,
    timers: &[
        TimerInfo { key: "notification", name: "notification timer", ring: false },
        TimerInfo { key: "finalize", name: "finalize timer", ring: true },
        TimerInfo { key: "limit", name: "limit timer", ring: true },
        TimerInfo { key: "ping", name: "ping timer", ring: false },
    ],
    kinds: KINDS,
    arrivals: &[
        ("Notification", "$a tells $b who it's voting for."),
        ("FOLLOWERINFO", "$a tells $b that it wants to follow."),
        ("LEADERINFO", "$a tells $b that it wants to lead."),
        ("ACKEPOCH", "$a accepts $b as its leader."),
        ("PING", "$b hears from $a."),
        ("SYNC", "$a and $b exchange a SYNC to bring the follower up to date."),
    ],
    facts: &[
        FactInfo { key: "accepted_epoch", kind: FactKind::Number },
        FactInfo { key: "current_epoch", kind: FactKind::Number },
        FactInfo { key: "last_zxid", kind: FactKind::Text },
        FactInfo { key: "last_committed", kind: FactKind::Text },
        FactInfo {
            key: "phase",
            kind: FactKind::Word(&["election", "discovery", "synchronization", "broadcast"]),
        },
        FactInfo { key: "vote", kind: FactKind::Server },
        FactInfo { key: "round", kind: FactKind::Number },
        FactInfo { key: "snapshot_zxid", kind: FactKind::Text },
    ],
    options: OPTIONS,
    undrawn: &[],
    paces: &[(Pace::Heartbeat, "ping-interval"), (Pace::Patience, "sync-limit")],
    quorum_options: None,
    rules: RULES,
    topics: TOPICS,
    promises: INVARIANTS,
    declines: DECLINES,
    presets: None,
};

/// ZooKeeper's server states (LOOKING, FOLLOWING and LEADING), subdivided by phase. A leader only counts as
/// leading once it serves clients.
const ROLES: &[RoleInfo] = &[
    RoleInfo { name: "Looking", kind: RoleKind::Seeking },
    RoleInfo { name: "Discovery", kind: RoleKind::Syncing },
    RoleInfo { name: "Synchronization", kind: RoleKind::Syncing },
    RoleInfo { name: "Following", kind: RoleKind::Idle },
    RoleInfo { name: "LeadingDiscovery", kind: RoleKind::Seeking },
    RoleInfo { name: "LeadingSynchronization", kind: RoleKind::Syncing },
    RoleInfo { name: "Leading", kind: RoleKind::Leading },
];

const KINDS: &[KindInfo] = &[
    KindInfo { name: "Notification", family: Family::Solicit, reply: false },
    KindInfo { name: "FOLLOWERINFO", family: Family::Solicit, reply: false },
    KindInfo { name: "LEADERINFO", family: Family::Solicit, reply: false },
    KindInfo { name: "ACKEPOCH", family: Family::Support, reply: true },
    KindInfo { name: "DIFF", family: Family::Synchronise, reply: false },
    KindInfo { name: "TRUNC", family: Family::Synchronise, reply: false },
    KindInfo { name: "SNAP", family: Family::Synchronise, reply: false },
    KindInfo { name: "NEWLEADER", family: Family::Synchronise, reply: false },
    KindInfo { name: "ACK", family: Family::Acknowledge, reply: true },
    KindInfo { name: "UPTODATE", family: Family::Commit, reply: false },
    KindInfo { name: "PROPOSAL", family: Family::Propose, reply: false },
    KindInfo { name: "COMMIT", family: Family::Commit, reply: false },
    KindInfo { name: "PING", family: Family::Commit, reply: false },
    KindInfo { name: "REQUEST", family: Family::Propose, reply: false },
    KindInfo { name: "SYNC", family: Family::Commit, reply: false },
];

/// The guarantees that ZAB deliberately doesn't give.
const DECLINES: &[Declined] = &[
    Declined {
        key: "linearizability",
        name: "Linearizability",
        why: "A server answers reads from its own state, which may lag behind the others. A client that needs to see earlier writes sends a sync first (ZooKeeper paper, §2.3).",
    },
    Declined {
        key: "exactly-once",
        name: "Exactly once",
        why: "ZAB orders transactions but doesn't remove duplicates, so in ZooKeeper a retried write takes effect again. The servers here remember each client's last write, so that the protocols can be compared.",
    },
    Declined {
        key: "progress",
        name: "Progress",
        why: "No protocol can guarantee progress if messages can be delayed indefinitely. ZAB only makes progress while a leader and a quorum of followers hear from each other in time (Zab paper, liveness).",
    },
];

/// ZAB's guarantees: primary order atomic broadcast (DSN'11) and the invariants that it relies on. Reads are
/// local, so they may be stale.
const INVARIANTS: &[InvariantInfo] = &[
    InvariantInfo {
        key: "integrity",
        name: "Integrity",
        words: "A server only delivers transactions that a primary has broadcast.",
        source: "Zab paper, Integrity",
    },
    InvariantInfo {
        key: "total-order",
        name: "Total order",
        words: "If one server delivers a before b, every server that delivers b has delivered a before it.",
        source: "Zab paper, Total order",
    },
    InvariantInfo {
        key: "agreement",
        name: "Agreement",
        words: "For any two servers, one has delivered everything that the other has.",
        source: "Zab paper, Agreement",
    },
    InvariantInfo {
        key: "local-primary-order",
        name: "Local primary order",
        words: "If a primary broadcasts a before b, any server that delivers b has already delivered a.",
        source: "Zab paper, Local primary order",
    },
    InvariantInfo {
        key: "global-primary-order",
        name: "Global primary order",
        words: "Transactions from an earlier primary are delivered before those from a later one.",
        source: "Zab paper, Global primary order",
    },
    InvariantInfo {
        key: "primary-integrity",
        name: "Primary integrity",
        words: "Before a primary broadcasts, it has delivered every transaction from earlier primaries that will ever be delivered.",
        source: "Zab paper, Primary integrity",
    },
    InvariantInfo {
        key: "election-safety",
        name: "One leader per epoch",
        words: "At most one leader completes discovery in each epoch, so at most one is established.",
        source: "Zab.tla, Leadership1; Zab paper, established leader",
    },
    InvariantInfo {
        key: "leader-completeness",
        name: "Leader completeness",
        words: "A transaction committed in one epoch is in the history of the leader of every later epoch.",
        source: "Zab paper, proof of correctness",
    },
    InvariantInfo {
        key: "log-matching",
        name: "Prefix consistency",
        words: "If two logs have the same epoch at the same index, they are identical up to that index.",
        source: "Zab.tla, PrefixConsistency",
    },
    InvariantInfo {
        key: "log-terms-never-decrease",
        name: "Zxids rise",
        words: "No transaction in a log has an earlier epoch than the one before it.",
        source: "Zab paper, order of zxids",
    },
    InvariantInfo {
        key: "leader-append-only",
        name: "A leader only appends",
        words: "A leader never removes or changes transactions in its history.",
        source: "Zab 1.0, phases 2 and 3",
    },
    InvariantInfo {
        key: "session-consistency",
        name: "Session consistency",
        words: "A client never reads older data from a server than it has already read or written there. After a sync, it sees everything that the server's leader had committed.",
        source: "ZooKeeper paper, §2.3, FIFO client order; §4.4, sync",
    },
    InvariantInfo {
        key: "commit-never-goes-back",
        name: "Commit never goes back",
        words: "A server's last committed zxid never decreases while the server is running.",
        source: "Zab 1.0, phase 3",
    },
    InvariantInfo {
        key: "promise-never-goes-back",
        name: "Accepted epochs rise",
        words: "Once a server's accepted epoch is on disk, it never decreases, even after a crash.",
        source: "Zab 1.0, definition of acceptedEpoch",
    },
    InvariantInfo {
        key: "persist-before-send",
        name: "Persist before send",
        words: "A server writes the state that a message depends on to disk before sending the message.",
        source: "Zab 1.0, phases 1 to 3",
    },
    InvariantInfo {
        key: "validity",
        name: "Validity",
        words: "Every delivered transaction was requested by a client.",
        source: "Zab paper, Integrity",
    },
    InvariantInfo {
        key: "commit-on-quorum",
        name: "Commit rule",
        words: "A leader only commits transactions that a quorum has on disk.",
        source: "Zab paper, phase 3; Zab 1.0, phase 3",
    },
    InvariantInfo {
        key: "same-state",
        name: "Same state",
        words: "Servers that have delivered the same transactions have the same data.",
        source: "Zab paper, §1",
    },
    InvariantInfo {
        key: "single-system-image",
        name: "Single system image",
        words: "A client that moves to another server never reads older data than it has already read or written.",
        source: "ZooKeeper Programmer's Guide, Consistency Guarantees; ZooKeeper paper, §4.4",
    },
];

/// The names in *Zab 1.0*.
const NOTATION: Notation = Notation {
    is_camel_case: true,
    log: Some("history"),
    omitted: &["phase"],
    main: &["accepted_epoch", "current_epoch", "last_zxid", "last_committed"],
    per_peer: &["acked"],
    ..Notation::PLAIN
};
