//! Ballots, values and proposals, and how they appear in rule explanations.

use crate::rules::{BallotsAreOwned, FreshBallot, Shared};
use crate::without;
use protocol::{Claim, Content, Digest, Effects, Index, NodeId, PastAction, Term, Trust};

/// A ballot number, made of a round and an owner and ordered by round first. Round 0 means "no ballot yet".
pub type Ballot = Term;

/// A value that can be chosen.
pub type Value = Content;

/// The log index of the single decree.
pub(crate) const DECREE: Index = 1;

/// A numbered proposal, which is what acceptors accept (Paxos Made Simple §2.2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposal {
    /// The proposal number. A ballot has at most one value, so this identifies the proposal.
    pub ballot: Ballot,
    /// The proposed value.
    pub value: Value,
}

impl Proposal {
    /// Adds the proposal to a fingerprint.
    pub(crate) fn digest(&self, digest: &mut Digest) {
        self.ballot.digest(digest);
        digest.word(self.value.hash());
    }
}

/// Returns a ballot that is higher than `highest` and owned by `me` (Paxos Made Simple §2.5).
pub(crate) fn next_ballot<P: Shared>(me: NodeId, highest: Ballot, fx: &mut Effects<P>) -> Ballot {
    let mut round = highest.number + 1;
    if !fx.obeys(FreshBallot { highest_round: highest.number }) {
        round = without::fresh_ballot(highest);
    }

    let ballot = Ballot::owned(round, me);
    if fx.obeys(BallotsAreOwned { ballot, round }) { ballot } else { without::ballots_are_owned(round) }
}

/// Formats a ballot as `3.1`, or as `none` if there hasn't been one yet.
pub(crate) fn ballot_text(ballot: Ballot) -> String {
    if ballot == Ballot::default() { "none".into() } else { ballot.to_string() }
}

/// Returns the claim made by a sentence that counts `have` promises.
pub(crate) fn promised(have: usize, ballot: Ballot, trust: Trust) -> Vec<Claim> {
    match trust {
        Trust::Done | Trust::Said => vec![Claim::some(have, PastAction::Supported(ballot))],
        Trust::Counted => Vec::new(),
    }
}

/// Returns the claim made by a sentence that counts `have` acceptances in the slot `index`.
pub(crate) fn accepted(have: usize, index: Index, ballot: Ballot, trust: Trust) -> Vec<Claim> {
    match trust {
        Trust::Done => vec![Claim::some(have, PastAction::Accepted(index, ballot))],
        Trust::Said => vec![Claim::some(have, PastAction::HeldProposal(index, ballot))],
        Trust::Counted => Vec::new(),
    }
}
