//! The options that a run can set: timing, limits and the optional features in this module's submodules.
//!
//! None of them affects safety, except `reads local` (see [`EXCLUDED_FROM_SEARCHES`]).

mod backtracking;
pub(crate) mod check_quorum;
pub(crate) mod client_sessions;
mod earlier;
mod election_timer;
pub(crate) mod leader_stickiness;
pub(crate) mod lease;
mod pipelining;
mod pre_vote;
pub(crate) mod slow_disk;

use crate::reads::Reads;
use backtracking::Backtracking;
use check_quorum::CheckQuorum;
use earlier::Earlier;
use leader_stickiness::Stickiness;
use protocol::{Index, OptionInfo, OptionKind, Setup, Span};

/// The parsed values of [`OPTIONS`].
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Options {
    pub(crate) no_op: bool,
    /// `usize::MAX` for no limit.
    pub(crate) max_entries_per_append: usize,
    pub(crate) backtracking: Backtracking,
    pub(crate) pre_vote: bool,
    pub(crate) leader_stickiness: Stickiness,
    pub(crate) election_timeout_min: Span,
    pub(crate) election_timeout_max: Span,
    pub(crate) heartbeat_interval: Span,
    pub(crate) check_quorum: CheckQuorum,
    /// 0 disables automatic snapshots.
    pub(crate) snapshot_after: Index,
    /// `usize::MAX` for no limit.
    pub(crate) snapshot_chunk: usize,
    pub(crate) reads: Reads,
    /// A percentage.
    pub(crate) clock_drift_bound: u64,
    /// 0 if clients don't register.
    pub(crate) client_sessions: usize,
    /// 0 disables pipelining.
    pub(crate) max_inflight_msgs: u32,
    pub(crate) leader_writes_first: bool,
    pub(crate) step_down_on_slow_disk: bool,
    /// True if messages from the leader don't restart the election timer.
    pub(crate) timer_runs_on: bool,
    /// Flags that replay links from older versions. They are all false in a new run.
    pub(crate) earlier: Earlier,
}

impl Reads {
    /// Returns the read mode that `setup` selects.
    pub(crate) fn of(setup: &Setup) -> Reads {
        match keyword(READS, setup.option(OPTIONS, "reads")) {
            "read-index" => Reads::ReadIndex,
            "lease" => Reads::Lease,
            "local" => Reads::Local,
            _ => Reads::Log,
        }
    }
}

impl Options {
    /// Returns the maximum number of client sessions that `setup` allows.
    pub(crate) fn client_sessions(setup: &Setup) -> usize {
        usize::try_from(setup.option(OPTIONS, "client-sessions")).unwrap_or_default()
    }

    /// Parses the options in `setup`. A missing value gets the default, and an invalid one the nearest valid
    /// value.
    pub(crate) fn of(setup: &Setup) -> Options {
        let value = |key: &str| setup.option(OPTIONS, key);
        let span = |key: &str| Span(u64::try_from(value(key)).unwrap_or_default());
        let limit = |key: &str| match usize::try_from(value(key)) {
            Ok(0) | Err(_) => usize::MAX,
            Ok(limit) => limit,
        };

        let min_timeout = span("election-timeout-min");
        Options {
            no_op: value("no-op") != OFF,
            max_entries_per_append: limit("max-entries-per-append"),
            backtracking: match keyword(BACKTRACKING, value("backtracking")) {
                "decrement" => Backtracking::Decrement,
                "length-hint" => Backtracking::LengthHint,
                "etcd" => Backtracking::Etcd,
                _ => Backtracking::ConflictTerm,
            },
            pre_vote: value("pre-vote") != OFF,
            leader_stickiness: Stickiness::of(keyword(STICKINESS, value("leader-stickiness"))),
            election_timeout_min: min_timeout,
            election_timeout_max: span("election-timeout-max").max(min_timeout),
            heartbeat_interval: span("heartbeat-interval"),
            check_quorum: CheckQuorum::of(keyword(CHECK_QUORUM, value("check-quorum"))),
            snapshot_after: Index::try_from(value("snapshot-after")).unwrap_or_default(),
            snapshot_chunk: limit("snapshot-chunk"),
            reads: Reads::of(setup),
            clock_drift_bound: u64::try_from(value("clock-drift-bound")).unwrap_or_default(),
            client_sessions: Options::client_sessions(setup),
            max_inflight_msgs: u32::try_from(value("max-inflight-msgs")).unwrap_or_default(),
            leader_writes_first: value("leader-writes-first") != OFF,
            step_down_on_slow_disk: value("step-down-on-slow-disk") != OFF,
            timer_runs_on: keyword(ELECTION_TIMER, value("election-timer")) != "restarts",
            earlier: Earlier::of(setup.engine),
        }
    }
}

// The keywords of each option that offers a choice. Its value is the position of a keyword in the list.
const BACKTRACKING: &[&str] = &["decrement", "length-hint", "conflict-term", "etcd"];
const STICKINESS: &[&str] = &["off", "on", "own-timer"];
const CHECK_QUORUM: &[&str] = &["off", "on", "half"];
const READS: &[&str] = &["log", "read-index", "lease", "local"];
const ELECTION_TIMER: &[&str] = &["restarts", "runs-on"];

/// Returns the keyword that a value selects, or an empty string if the value is out of range.
fn keyword(keywords: &[&'static str], value: i64) -> &'static str {
    usize::try_from(value).ok().and_then(|index| keywords.get(index).copied()).unwrap_or_default()
}

/// Returns the value that selects a keyword. In a constant, an unknown keyword is a compile error.
const fn value_of(keywords: &[&str], keyword: &str) -> i64 {
    match keywords {
        [first, ..] if first.eq_ignore_ascii_case(keyword) => 0,
        [_, rest @ ..] => 1 + value_of(rest, keyword),
        [] => panic!("the option has no such keyword"),
    }
}

const ON: i64 = 1;
const OFF: i64 = 0;
const MILLISECOND: i64 = 1_000;
const MINUTE: i64 = 60_000 * MILLISECOND;
const SPAN: OptionKind = OptionKind::Span { least: MILLISECOND, most: MINUTE };

/// The available options, in the same order as the values in a [`Setup`].
pub(crate) static OPTIONS: &[OptionInfo] = &[
    OptionInfo {
        key: "no-op",
        words: "A new leader starts its term with an empty entry.",
        source: "Raft (extended version) §8; dissertation §6.4",
        kind: OptionKind::Flag,
        default: ON,
    },
    OptionInfo {
        key: "max-entries-per-append",
        words: "The maximum number of entries in one AppendEntries message.",
        source: "",
        kind: OptionKind::Number { least: 0, most: 1_000, none: Some("unlimited") },
        default: 0,
    },
    OptionInfo {
        key: "backtracking",
        words: "How a leader finds the last entry that it shares with a follower.",
        source: "Raft §5.3",
        kind: OptionKind::Choice(BACKTRACKING),
        default: value_of(BACKTRACKING, "conflict-term"),
    },
    OptionInfo {
        key: "pre-vote",
        words: "A server checks whether it could win before it starts an election. The drawback is that a \
                leader that can't hear from a majority stays in place as long as the others can hear it. \
                `check-quorum` fixes that.",
        source: "dissertation §9.6",
        kind: OptionKind::Flag,
        default: OFF,
    },
    OptionInfo {
        key: "leader-stickiness",
        words: "A server that has recently heard from a leader ignores candidates. With `own-timer`, it \
                ignores them until its own election timer runs out. The drawback is that a leader that can't \
                hear from a majority stays in place as long as the others can hear it. `check-quorum` fixes \
                that.",
        source: "Raft §6; dissertation §4.2.3; hashicorp/raft (requestVote)",
        kind: OptionKind::Choice(STICKINESS),
        default: value_of(STICKINESS, "off"),
    },
    OptionInfo {
        key: "election-timeout-min",
        words: "The shortest time a server waits to hear from a leader before starting an election.",
        source: "Raft §5.2",
        kind: SPAN,
        default: 300 * MILLISECOND,
    },
    OptionInfo {
        key: "election-timeout-max",
        words: "The longest time a server waits to hear from a leader before starting an election.",
        source: "Raft §5.2",
        kind: SPAN,
        default: 600 * MILLISECOND,
    },
    OptionInfo {
        key: "heartbeat-interval",
        words: "How often a leader sends heartbeats.",
        source: "Raft §5.2",
        kind: SPAN,
        default: 100 * MILLISECOND,
    },
    OptionInfo {
        key: "check-quorum",
        words: "A leader steps down if it hasn't heard from a majority for an election timeout. With `half`, \
                it steps down after half the minimum timeout.",
        source: "dissertation §6.2; hashicorp/raft (checkLeaderLease)",
        kind: OptionKind::Choice(CHECK_QUORUM),
        default: value_of(CHECK_QUORUM, "off"),
    },
    OptionInfo {
        key: "snapshot-after",
        words: "The number of entries a server applies before replacing them with a snapshot.",
        source: "Raft (extended version) §7; dissertation §5.1",
        kind: OptionKind::Number { least: 0, most: 1_000, none: Some("never") },
        default: 0,
    },
    OptionInfo {
        key: "snapshot-chunk",
        words: "The maximum number of keys and client sessions in one InstallSnapshot message.",
        source: "Raft (extended version) §7, Fig. 13",
        kind: OptionKind::Number { least: 0, most: 1_000, none: Some("unlimited") },
        default: 0,
    },
    OptionInfo {
        key: "reads",
        words: "How a leader answers reads. `log`: each read becomes an entry that a majority must store. \
                `read-index`: the leader waits for a majority to answer a new heartbeat. `lease`: it answers \
                immediately while a majority has agreed not to elect anyone else, which relies on clocks. \
                `local`: it answers immediately from its own copy, which may be stale.",
        source: "Raft (extended version) §8; dissertation §6.4",
        kind: OptionKind::Choice(READS),
        default: value_of(READS, "log"),
    },
    OptionInfo {
        key: "clock-drift-bound",
        words: "How much faster one server's clock may run than another's, as a percentage. Leases are \
                shortened to allow for it.",
        source: "dissertation §6.4.1",
        kind: OptionKind::Number { least: 0, most: 1_000, none: None },
        default: 10,
    },
    OptionInfo {
        key: "client-sessions",
        words: "The number of clients that the servers remember. Each client registers first, and the least \
                recently active one is forgotten to make room. With `forever`, clients don't register and \
                are never forgotten.",
        source: "dissertation §6.3",
        kind: OptionKind::Number { least: 0, most: 1_000, none: Some("forever") },
        default: 0,
    },
    OptionInfo {
        key: "max-inflight-msgs",
        words: "The number of unacknowledged messages with new entries that a leader can have in flight to \
                each follower (pipelining). With `off`, each message carries all the unacknowledged entries.",
        source: "dissertation §10.2.2",
        kind: OptionKind::Number { least: 0, most: 1_000, none: Some("off") },
        default: 0,
    },
    OptionInfo {
        key: "leader-writes-first",
        words: "A leader saves new entries to its own disk before sending them. With `off`, it writes and \
                sends in parallel, and counts its own copy once the write finishes.",
        source: "dissertation §10.2.1",
        kind: OptionKind::Flag,
        default: OFF,
    },
    OptionInfo {
        key: "step-down-on-slow-disk",
        words: "A leader steps down if a disk write has been pending for an election timeout, and doesn't \
                start an election until the write finishes. The drawback is that if every disk is that slow, \
                no leader lasts long.",
        source: "An extension, from hashicorp/raft issue 503",
        kind: OptionKind::Flag,
        default: OFF,
    },
    OptionInfo {
        key: "election-timer",
        words: "A message from the leader restarts a follower's election timer. With `runs-on`, it doesn't. \
                Instead, when the timer runs out, the follower checks whether it has heard from a leader \
                within the minimum timeout.",
        source: "Raft Fig. 2 (followers); hashicorp/raft (runFollower)",
        kind: OptionKind::Choice(ELECTION_TIMER),
        default: value_of(ELECTION_TIMER, "restarts"),
    },
];

/// Option values that random searches never pick. `reads local` can return stale data and violate an
/// invariant even with every rule on. The others only affect when elections start.
pub(crate) static EXCLUDED_FROM_SEARCHES: &[(&str, i64)] = &[
    ("reads", value_of(READS, "local")),
    ("leader-stickiness", value_of(STICKINESS, "own-timer")),
    ("check-quorum", value_of(CHECK_QUORUM, "half")),
    ("election-timer", value_of(ELECTION_TIMER, "runs-on")),
];
