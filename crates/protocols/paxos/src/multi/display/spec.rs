//! Describes Multi-Paxos to the page and the command line: its roles, messages, timers and invariants.

use super::topics::TOPICS;
use crate::multi::options::OPTIONS;
use crate::multi::rules::RULES;
use crate::quorum::{PHASE_1_QUORUM, PHASE_2_QUORUM};
use protocol::{
    Channel, Declined, FactInfo, FactKind, Family, InvariantInfo, KindInfo, Notation, Pace, ProtocolSpec,
    RoleInfo, RoleKind, TimerId, TimerInfo,
};

/// Indexes into the roles of [`SPEC`].
pub(crate) const FOLLOWER: u8 = 0;
pub(crate) const PREPARING: u8 = 1;
pub(crate) const LEADER: u8 = 2;

/// Makes a server start its own ballot when it hasn't heard from a leader.
pub(crate) const ELECTION: TimerId = TimerId(0);
/// Tells a leader to send its next round of heartbeats.
pub(crate) const HEARTBEAT: TimerId = TimerId(1);

/// The specification of Multi-Paxos, using the papers' terminology.
pub(crate) static SPEC: ProtocolSpec = ProtocolSpec {
    key: "multi-paxos",
    name: "Multi-Paxos",
    term: "ballot",
    index: "slot",
    committed: "decided",
    support: "promise",
    leads: "leads",
    has_leader: true,
    finds_leader: true,
    no_sync: "there is no sync here: reads go through the log, and see all that was done before",
    no_transfer: "a leader here cannot hand over: another takes its place by preparing a higher ballot",
    no_snapshot: "",
    no_members: "the servers of a run stay the same here",
    no_damage: "",
    channel: Channel::Reorderable,
    slots: true,
    notation: NOTATION,
    roles: ROLES,
    timers: &[
        TimerInfo { key: "election", name: "election timer", ring: true },
        TimerInfo { key: "heartbeat", name: "heartbeat timer", ring: false },
    ],
    kinds: KINDS,
    arrivals: &[],
    facts: &[
        FactInfo { key: "promised", kind: FactKind::Number },
        FactInfo { key: "last_accepted", kind: FactKind::Number },
        FactInfo { key: "ballot", kind: FactKind::Number },
        FactInfo { key: "decided", kind: FactKind::Number },
        FactInfo { key: "slot_in", kind: FactKind::Number },
        FactInfo { key: "slot_out", kind: FactKind::Number },
        FactInfo { key: "waiting", kind: FactKind::Number },
        FactInfo { key: "snapshot_slot", kind: FactKind::Number },
    ],
    options: OPTIONS,
    undrawn: &[],
    paces: &[
        (Pace::Heartbeat, "heartbeat-interval"),
        (Pace::ElectionTimeoutMin, "election-timeout-min"),
        (Pace::ElectionTimeoutMax, "election-timeout-max"),
    ],
    quorum_options: Some([PHASE_1_QUORUM.key, PHASE_2_QUORUM.key]),
    rules: RULES,
    topics: TOPICS,
    promises: INVARIANTS,
    declines: DECLINES,
    presets: None,
};

/// Every server is always an acceptor, a learner and a replica, so the role only says whether it leads.
const ROLES: &[RoleInfo] = &[
    RoleInfo { name: "Follower", kind: RoleKind::Idle },
    RoleInfo { name: "Preparing", kind: RoleKind::Seeking },
    RoleInfo { name: "Leader", kind: RoleKind::Leading },
];

/// The names in *Paxos Made Moderately Complex*.
const NOTATION: Notation = Notation {
    log: Some("slot"),
    omitted: &["last_accepted", "waiting"],
    main: &["promised", "last_accepted", "decided"],
    ..Notation::PLAIN
};

const KINDS: &[KindInfo] = &[
    KindInfo { name: "Prepare", family: Family::Solicit, reply: false },
    KindInfo { name: "Promise", family: Family::Support, reply: true },
    KindInfo { name: "Nack", family: Family::Support, reply: true },
    KindInfo { name: "Accept", family: Family::Propose, reply: false },
    KindInfo { name: "Accepted", family: Family::Acknowledge, reply: true },
    KindInfo { name: "Decide", family: Family::Commit, reply: false },
    KindInfo { name: "Heartbeat", family: Family::Commit, reply: false },
    KindInfo { name: "CatchUp", family: Family::Synchronise, reply: false },
    KindInfo { name: "Decisions", family: Family::Synchronise, reply: true },
    KindInfo { name: "Snapshot", family: Family::Synchronise, reply: true },
];

const INVARIANTS: &[InvariantInfo] = &[
    InvariantInfo {
        key: "agreement",
        name: "Agreement",
        words: "Only one value is ever chosen for each slot, and no server believes that a different one \
                was.",
        source: "Paxos Made Moderately Complex, invariants R1, A5 and C2",
    },
    InvariantInfo {
        key: "validity",
        name: "Validity",
        words: "Every chosen value is either a client's command or a no-op.",
        source: "Paxos Made Simple §2.1 and §3",
    },
    InvariantInfo {
        key: "one-value-a-ballot",
        name: "One value a ballot",
        words: "Two different values are never proposed for the same slot in the same ballot.",
        source: "Paxos Made Moderately Complex, invariants A4 and C1",
    },
    InvariantInfo {
        key: "promise-never-goes-back",
        name: "A promise never goes back",
        words: "The promised ballot on an acceptor's disk never decreases, even after a crash.",
        source: "Paxos Made Moderately Complex, invariant A1; Paxos Made Simple §2.5",
    },
    InvariantInfo {
        key: "persist-before-send",
        name: "Persist before send",
        words: "A server saves its state to disk before sending a message that depends on that state.",
        source: "Paxos Made Simple §2.5",
    },
    InvariantInfo {
        key: "safe-to-propose",
        name: "Safe to propose",
        words: "A value is only proposed for a slot once no other value can be chosen for it in a lower \
                ballot.",
        source: "Paxos Made Simple §2.2, P2b and P2c; Paxos Made Moderately Complex, invariant C2",
    },
    InvariantInfo {
        key: "ordered-execution",
        name: "Ordered execution",
        words: "A server executes chosen commands in slot order, without skipping any.",
        source: "Paxos Made Moderately Complex, invariants R2, R3 and R4",
    },
    InvariantInfo {
        key: "exactly-once",
        name: "Exactly once",
        words: "A command is executed at most once, even if it's chosen for two slots.",
        source: "Paxos Made Moderately Complex, replica (perform)",
    },
    InvariantInfo {
        key: "linearizability",
        name: "Linearizability",
        words: "Each operation appears to take effect at a single instant between its request and its \
                response.",
        source: "Paxos Made Simple §3",
    },
    InvariantInfo {
        key: "learned-is-chosen",
        name: "Only what is chosen is learned",
        words: "A server only executes a command once a quorum, normally a majority, has accepted it for \
                that slot in the same ballot and saved it to disk.",
        source: "Paxos Made Simple §2.1, the third demand, and §2.2",
    },
    InvariantInfo {
        key: "same-state",
        name: "Same state",
        words: "Servers that have executed the same slots have the same data.",
        source: "Paxos Made Moderately Complex §2, state machine replication",
    },
];

const DECLINES: &[Declined] = &[
    Declined {
        key: "election-safety",
        name: "Election Safety",
        why: "Two servers can lead at the same time in different ballots, and neither is wrong until a \
              majority has promised the higher one. Safety doesn't depend on having a single leader (Paxos \
              Made Simple §3).",
    },
    Declined {
        key: "leader-append-only",
        name: "Leader Append-Only",
        why: "A new leader can overwrite a value that it accepted earlier, if that value wasn't chosen. What \
              matters is the highest ballot that the promises report.",
    },
    Declined {
        key: "log-matching",
        name: "Log Matching",
        why: "Slots are filled independently. The ballot in one slot says nothing about earlier slots, which \
              may even be empty.",
    },
    Declined {
        key: "log-terms-never-decrease",
        name: "Log terms never decrease",
        why: "A slot can have a lower ballot than the one before it, because slots are re-proposed \
              individually and only when necessary.",
    },
    Declined {
        key: "leader-completeness",
        name: "Leader Completeness",
        why: "Any server can lead, however much it has missed. It learns what may have been chosen from a \
              majority's promises and proposes those values again.",
    },
    Declined {
        key: "quorum-durability",
        name: "Quorum durability",
        why: "A value is on a majority of disks when it's chosen, but later disk damage can leave too few \
              copies. The affected acceptor knows it has lost something, and makes no promises until it has \
              accepted another proposal.",
    },
    Declined {
        key: "progress",
        name: "Progress",
        why: "Two servers can keep preempting each other forever (Paxos Made Simple §2.4). Backing off makes \
              that unlikely, but nothing can rule it out.",
    },
];
