//! The options that a scenario may set.

use crate::display::spec::SPEC;
use crate::quorum::{PHASE_1_QUORUM, PHASE_2_QUORUM};
use crate::rules;
use protocol::{OptionInfo, OptionKind, Quorums, Setup, Span};

/// A cluster's options.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Options {
    /// The minimum wait before a proposer tries a higher ballot. The maximum is twice this.
    pub(crate) retry_timeout: Span,
    /// True if acceptors report acceptances to every learner, and false if they only tell the proposer.
    pub(crate) accepted_to_all: bool,
    /// True if a proposer needs promises from every server, which is an extra rule.
    pub(crate) all_must_promise: bool,
    /// True if a value must be accepted by every server.
    pub(crate) all_must_accept: bool,
    /// The sizes of the two phases' quorums.
    pub(crate) quorums: Quorums,
    /// True for links from engine 3 and earlier, in which a proposer sent `Prepare` even if its own acceptor
    /// had refused the ballot.
    pub(crate) prepares_refused_ballot: bool,
}

/// The available options, in the same order as the values in a [`Setup`].
pub(crate) const OPTIONS: &[OptionInfo] = &[
    OptionInfo {
        key: "retry-timeout",
        words: "The shortest time a proposer waits before trying a higher ballot. The longest is twice this.",
        source: "Paxos Made Simple §2.4",
        kind: OptionKind::Span { least: 1_000, most: 10_000_000 },
        default: 100_000,
    },
    OptionInfo {
        key: "accepted-to-all",
        words: "Acceptors tell every server what they accept, and each server counts for itself. Otherwise \
                they only tell the proposer, which announces the result.",
        source: "Paxos Made Simple §2.3",
        kind: OptionKind::Flag,
        default: 0,
    },
    PHASE_1_QUORUM,
    PHASE_2_QUORUM,
];

impl Options {
    pub(crate) fn of(setup: &Setup) -> Options {
        let value = |key: &str| setup.option(OPTIONS, key);
        Options {
            retry_timeout: Span(value("retry-timeout").max(1).cast_unsigned()),
            accepted_to_all: value("accepted-to-all") != 0,
            quorums: Quorums::of(&SPEC, &setup.options, setup.servers.len()),
            all_must_promise: setup.off.has(rules::ALL_MUST_PROMISE),
            all_must_accept: setup.off.has(rules::ALL_MUST_ACCEPT),
            prepares_refused_ballot: setup.engine < 4,
        }
    }
}
