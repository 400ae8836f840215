//! The invariants that the checker implements, with their keys and severities.
//!
//! A protocol opts in to an invariant by listing its key in its spec.

use protocol::{InvariantInfo, ProtocolSpec};

/// An invariant that the checker implements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Invariant {
    ElectionSafety,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    LogTermsNeverDecrease,
    CommitNeverGoesBack,
    VoteOnceATerm,
    PersistBeforeSend,
    Validity,
    Agreement,
    OneValueATerm,
    TermNeverGoesBack,
    CommitOnMajority,
    QuorumDurability,
    ExactlyOnce,
    NoStaleReads,
    Linearizability,
    SafeToPropose,
    Integrity,
    TotalOrder,
    OrderInTerm,
    TermsInOrder,
    LeaderKnowsThePast,
    OrderedExecution,
    SessionConsistency,
    LearnedIsChosen,
    CommitOnQuorum,
    SameState,
    SingleSystemImage,
    NoErrors,
    Progress,
    KeepWhatMatches,
    AcknowledgedWrites,
    ElectedByMajority,
}

/// The key of each invariant. A key ending in a dash is completed with the protocol's word for a term.
const INVARIANTS: [(Invariant, &str); 35] = [
    (Invariant::ElectionSafety, "election-safety"),
    (Invariant::LeaderAppendOnly, "leader-append-only"),
    (Invariant::LogMatching, "log-matching"),
    (Invariant::LeaderCompleteness, "leader-completeness"),
    (Invariant::StateMachineSafety, "state-machine-safety"),
    (Invariant::LogTermsNeverDecrease, "log-terms-never-decrease"),
    (Invariant::CommitNeverGoesBack, "commit-never-goes-back"),
    (Invariant::VoteOnceATerm, "vote-once-a-"),
    (Invariant::PersistBeforeSend, "persist-before-send"),
    (Invariant::Validity, "validity"),
    (Invariant::Agreement, "agreement"),
    (Invariant::OneValueATerm, "one-value-a-"),
    (Invariant::TermNeverGoesBack, "promise-never-goes-back"),
    (Invariant::CommitOnMajority, "commit-on-majority"),
    (Invariant::QuorumDurability, "quorum-durability"),
    (Invariant::ExactlyOnce, "exactly-once"),
    (Invariant::NoStaleReads, "no-stale-reads"),
    (Invariant::Linearizability, "linearizability"),
    (Invariant::SafeToPropose, "safe-to-propose"),
    (Invariant::Integrity, "integrity"),
    (Invariant::TotalOrder, "total-order"),
    (Invariant::OrderInTerm, "local-primary-order"),
    (Invariant::TermsInOrder, "global-primary-order"),
    (Invariant::LeaderKnowsThePast, "primary-integrity"),
    (Invariant::OrderedExecution, "ordered-execution"),
    (Invariant::SessionConsistency, "session-consistency"),
    (Invariant::LearnedIsChosen, "learned-is-chosen"),
    (Invariant::CommitOnQuorum, "commit-on-quorum"),
    (Invariant::SameState, "same-state"),
    (Invariant::SingleSystemImage, "single-system-image"),
    (Invariant::NoErrors, "no-errors"),
    (Invariant::Progress, "progress"),
    (Invariant::KeepWhatMatches, "keep-what-matches"),
    (Invariant::AcknowledgedWrites, "acknowledged-writes"),
    (Invariant::ElectedByMajority, "elected-by-majority"),
];

/// The invariants, ordered by how directly a violation affects the cluster's users.
const BY_SEVERITY: [Invariant; INVARIANTS.len()] = [
    Invariant::NoErrors,
    // Clients get impossible results, or data is lost, changed, stale or duplicated.
    Invariant::Linearizability,
    Invariant::NoStaleReads,
    Invariant::SessionConsistency,
    Invariant::SingleSystemImage,
    Invariant::ExactlyOnce,
    Invariant::Agreement,
    Invariant::StateMachineSafety,
    Invariant::SameState,
    Invariant::TotalOrder,
    Invariant::OrderedExecution,
    Invariant::Validity,
    Invariant::AcknowledgedWrites,
    Invariant::Progress,
    // Committed entries are at risk, or there are two leaders.
    Invariant::LeaderCompleteness,
    Invariant::QuorumDurability,
    Invariant::ElectionSafety,
    Invariant::ElectedByMajority,
    Invariant::CommitNeverGoesBack,
    Invariant::LogMatching,
    Invariant::TermsInOrder,
    Invariant::OrderInTerm,
    Invariant::LeaderKnowsThePast,
    Invariant::Integrity,
    // The violation is only visible inside the servers.
    Invariant::LearnedIsChosen,
    Invariant::CommitOnMajority,
    Invariant::CommitOnQuorum,
    Invariant::LeaderAppendOnly,
    Invariant::SafeToPropose,
    Invariant::OneValueATerm,
    Invariant::VoteOnceATerm,
    Invariant::TermNeverGoesBack,
    Invariant::LogTermsNeverDecrease,
    Invariant::PersistBeforeSend,
    Invariant::KeepWhatMatches,
];

/// The position in [`BY_SEVERITY`] of the first invariant whose violation is only visible internally.
const INNER: Severity = Severity(24);

/// The severity of a violation. Smaller values affect the cluster's users more directly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Severity(u8);

impl Severity {
    /// Returns the severity of a protocol's invariant, or `None` if the checker doesn't implement it.
    pub fn of(spec: &'static ProtocolSpec, invariant: &str) -> Option<Severity> {
        InvariantKeys::guaranteed_by(spec).named(invariant).map(Severity::from)
    }

    /// Whether the violation is only visible inside the servers. Clients may see its consequences later, or
    /// never.
    pub fn is_inner(self) -> bool {
        self >= INNER
    }
}

impl From<Invariant> for Severity {
    fn from(invariant: Invariant) -> Severity {
        let position = BY_SEVERITY.iter().position(|one| *one == invariant);
        Severity(position.and_then(|position| u8::try_from(position).ok()).unwrap_or(u8::MAX))
    }
}

/// The number of invariants.
pub(crate) const COUNT: usize = INVARIANTS.len();

/// The invariants that one protocol guarantees, each with its key in that protocol's spec. Indexed like
/// [`INVARIANTS`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct InvariantKeys([Option<&'static str>; INVARIANTS.len()]);

impl InvariantKeys {
    pub(crate) fn guaranteed_by(spec: &'static ProtocolSpec) -> InvariantKeys {
        InvariantKeys::with_hints(spec, &[])
    }

    /// Returns a protocol's invariants together with some that are only checked as hints.
    pub(crate) fn with_hints(spec: &'static ProtocolSpec, hints: &[InvariantInfo]) -> InvariantKeys {
        let find = |(_, key): (Invariant, &str)| {
            let is_match = |listed: &&str| match key.strip_suffix('-') {
                Some(_) => listed.strip_prefix(key) == Some(spec.term),
                None => *listed == key,
            };
            spec.promises.iter().chain(hints).map(|invariant| invariant.key).find(is_match)
        };
        InvariantKeys(INVARIANTS.map(find))
    }

    /// Returns the protocol's key for an invariant, or `None` if the protocol doesn't guarantee it.
    pub(crate) fn key(&self, invariant: Invariant) -> Option<&'static str> {
        self.0[invariant as usize]
    }

    /// Returns the set without one invariant.
    pub(crate) fn without(mut self, invariant: Invariant) -> InvariantKeys {
        self.0[invariant as usize] = None;
        self
    }

    pub(crate) fn has(&self, invariant: Invariant) -> bool {
        self.key(invariant).is_some()
    }

    /// Looks up an invariant by key.
    pub(crate) fn named(&self, key: &str) -> Option<Invariant> {
        let position = self.0.iter().position(|listed| *listed == Some(key))?;
        INVARIANTS.get(position).map(|(invariant, _)| *invariant)
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &'static str> {
        self.0.into_iter().flatten()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_key_table_is_in_enum_order() {
        for (position, (invariant, _)) in INVARIANTS.into_iter().enumerate() {
            assert_eq!(invariant as usize, position);
        }
    }

    #[test]
    fn each_invariant_has_exactly_one_severity() {
        for (invariant, key) in INVARIANTS {
            assert_eq!(BY_SEVERITY.iter().filter(|one| **one == invariant).count(), 1, "{key}");
        }
        assert!(
            !Severity::from(Invariant::Integrity).is_inner()
                && Severity::from(Invariant::LearnedIsChosen).is_inner()
        );
    }
}
