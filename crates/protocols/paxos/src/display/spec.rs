//! Describes single-decree Paxos to the page and the command line: its roles, messages, timer and invariants.

use super::topics::TOPICS;
use crate::options::OPTIONS;
use crate::quorum::{PHASE_1_QUORUM, PHASE_2_QUORUM};
use crate::rules::RULES;
use protocol::{
    Channel, Declined, FactInfo, FactKind, Family, InvariantInfo, KindInfo, Notation, ProtocolSpec, RoleInfo,
    RoleKind, TimerId, TimerInfo,
};

/// Indexes into the roles of [`SPEC`].
pub(crate) const ACCEPTOR: u8 = 0;
pub(crate) const PREPARING: u8 = 1;
pub(crate) const PROPOSING: u8 = 2;

/// The only timer. It fires when a proposer's ballot has timed out or its back-off is over.
pub(crate) const RETRY: TimerId = TimerId(0);

/// The specification of single-decree Paxos, using the paper's terminology.
pub(crate) static SPEC: ProtocolSpec = ProtocolSpec {
    key: "paxos",
    name: "Paxos",
    term: "ballot",
    index: "slot",
    committed: "chosen",
    support: "promise",
    leads: "proposes",
    has_leader: false,
    finds_leader: false,
    no_sync: "there is no sync here: what is chosen is chosen once, and nothing newer follows",
    no_transfer: "no server holds an office here: any may propose",
    no_snapshot: "there are no snapshots here: a single decree has no log that could grow",
    no_members: "the servers of a run stay the same here",
    no_damage: "",
    channel: Channel::Reorderable,
    slots: true,
    notation: NOTATION,
    roles: ROLES,
    timers: &[TimerInfo { key: "retry", name: "retry timer", ring: true }],
    kinds: KINDS,
    arrivals: &[],
    facts: &[
        FactInfo { key: "promised", kind: FactKind::Number },
        FactInfo { key: "accepted_ballot", kind: FactKind::Number },
        FactInfo { key: "accepted_value", kind: FactKind::Text },
        FactInfo { key: "ballot", kind: FactKind::Number },
        FactInfo { key: "value", kind: FactKind::Text },
        FactInfo { key: "waiting", kind: FactKind::Number },
        FactInfo { key: "chosen", kind: FactKind::Text },
    ],
    options: OPTIONS,
    undrawn: &[],
    paces: &[],
    quorum_options: Some([PHASE_1_QUORUM.key, PHASE_2_QUORUM.key]),
    rules: RULES,
    topics: TOPICS,
    promises: INVARIANTS,
    declines: DECLINES,
    presets: None,
};

/// Every server is always an acceptor and a learner, so the role only describes its proposer.
///
/// A proposer in phase 2 is shown as leading, in the limited sense that a majority has promised to refuse
/// lower ballots and it alone picks its ballot's value. Two servers can correctly be in phase 2 at once, so
/// no server ever reports [`protocol::Fact::Led`].
const ROLES: &[RoleInfo] = &[
    RoleInfo { name: "Acceptor", kind: RoleKind::Idle },
    RoleInfo { name: "Preparing", kind: RoleKind::Seeking },
    RoleInfo { name: "Proposing", kind: RoleKind::Leading },
];

/// The acceptor's variables already show its only slot.
const NOTATION: Notation = Notation {
    log: None,
    omitted: &["waiting"],
    main: &["promised", "accepted_ballot", "accepted_value", "chosen"],
    ..Notation::PLAIN
};

const KINDS: &[KindInfo] = &[
    KindInfo { name: "Prepare", family: Family::Solicit, reply: false },
    KindInfo { name: "Promise", family: Family::Support, reply: true },
    KindInfo { name: "Nack", family: Family::Support, reply: true },
    KindInfo { name: "Accept", family: Family::Propose, reply: false },
    KindInfo { name: "Accepted", family: Family::Acknowledge, reply: true },
    KindInfo { name: "Decide", family: Family::Commit, reply: false },
];

const INVARIANTS: &[InvariantInfo] = &[
    InvariantInfo {
        key: "agreement",
        name: "Agreement",
        words: "Only one value is ever chosen, and no server thinks a different one was.",
        source: "Paxos Made Simple §2.1",
    },
    InvariantInfo {
        key: "validity",
        name: "Validity",
        words: "The chosen value always comes from a client.",
        source: "Paxos Made Simple §2.1",
    },
    InvariantInfo {
        key: "one-value-a-ballot",
        name: "One value a ballot",
        words: "Two different values are never proposed in the same ballot.",
        source: "Paxos Made Simple §2.2 and §2.5",
    },
    InvariantInfo {
        key: "promise-never-goes-back",
        name: "A promise never goes back",
        words: "The promised ballot on an acceptor's disk never decreases, even after a crash.",
        source: "Paxos Made Simple §2.2, P1a, and §2.5",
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
        words: "A value is only proposed once no other value can be chosen in a lower ballot.",
        source: "Paxos Made Simple §2.2, P2b and P2c",
    },
    InvariantInfo {
        key: "linearizability",
        name: "Linearizability",
        words: "Clients get the results they would see if the chosen command ran once, between its request \
                and its response, and no other command ran.",
        source: "Paxos Made Simple §3",
    },
    InvariantInfo {
        key: "learned-is-chosen",
        name: "Only what is chosen is learned",
        words: "A server only treats a value as chosen once a quorum, normally a majority, has accepted it in \
                the same ballot and saved it to disk.",
        source: "Paxos Made Simple §2.1, the third demand, and §2.2",
    },
];

const DECLINES: &[Declined] = &[
    Declined {
        key: "election-safety",
        name: "Election Safety",
        why: "Two proposers can lead at the same time in different ballots, and neither is wrong. Safety \
              doesn't depend on having a single leader (Paxos Made Simple §2.4).",
    },
    Declined {
        key: "leader-completeness",
        name: "Leader Completeness",
        why: "A proposer doesn't need to know what has been chosen when it starts. It finds out from a \
              majority's promises and proposes that value again (Paxos Made Simple §2.2).",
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
        why: "Two proposers can keep outbidding each other forever (Paxos Made Simple §2.4). Backing off \
              makes that unlikely, but nothing can rule it out.",
    },
];
