//! Ballots, values and proposals, and how they appear in rule explanations.

use crate::rules::Shared;
use crate::without;
use protocol::{
    Claim, Content, Digest, Effects, Firing, Index, NodeId, PastAction, RuleInfo, Share, Term, Trust,
    Value as _, values,
};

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
    let round = without::fresh_ballot(highest.number, fx).unwrap_or(highest.number + 1);
    let ballot = Ballot::owned(round, me);
    without::ballots_are_owned(ballot, fx).unwrap_or(ballot)
}

/// Stands in for the owner of a ballot that has none. No server has this number.
const NOBODY: i32 = 0;

/// Returns a ballot's owner as a template value. A ballot takes two values, `{0}.{1}`: its round and its
/// owner.
pub(crate) fn owner(ballot: Ballot) -> i32 {
    ballot.owner().map_or(NOBODY, |node| i32::from(node.0))
}

/// Returns the template values for two ballots.
pub(crate) fn two_ballots(first: Ballot, second: Ballot) -> [i32; 4] {
    values![first, owner(first), second, owner(second)]
}

/// Formats a ballot as `3.1`, or as `none` if there hasn't been one yet.
pub(crate) fn ballot_text(ballot: Ballot) -> String {
    if ballot == Ballot::default() { "none".into() } else { ballot.to_string() }
}

/// Unpacks the count in a firing's first value for use in a template. The first value becomes the number
/// counted, and the second becomes the number needed if there is one.
pub(crate) fn counted(firing: &Firing) -> (Trust, Firing) {
    let Share { have, of, trust } = Share::from_value(firing.values[0]);
    let [_, second, third, fourth] = firing.values;
    (
        trust,
        Firing { values: [have.value(), if of > 0 { of.value() } else { second }, third, fourth], ..*firing },
    )
}

/// Returns the ballot in a firing's last two values.
pub(crate) fn ballot_in(firing: &Firing) -> Ballot {
    let number = |position: usize| u32::try_from(firing.values[position]).unwrap_or_default();
    match u8::try_from(firing.values[3]) {
        Ok(owner) if owner > 0 => Ballot::owned(number(2), NodeId(owner)),
        _ => Ballot::new(number(2)),
    }
}

/// Returns the claims made by a count of promises, or by a count of acceptances if `index` is given.
pub(crate) fn claims(firing: &Firing, index: Option<Index>) -> Vec<Claim> {
    let (Share { have, trust, .. }, ballot) = (Share::from_value(firing.values[0]), ballot_in(firing));
    let action = match (index, trust) {
        (_, Trust::Counted) => return Vec::new(),
        (None, _) => PastAction::Supported(ballot),
        (Some(index), Trust::Done) => PastAction::Accepted(index, ballot),
        (Some(index), Trust::Said) => PastAction::HeldProposal(index, ballot),
    };
    vec![Claim::some(have, action)]
}

/// Fills in a rule's template. A ballot with no owner is shown as a bare round, `3` instead of `3.0`.
pub(crate) fn sentence(row: &RuleInfo, me: NodeId, firing: &Firing) -> String {
    row.sentence(me, firing).replace(&format!(".{NOBODY}"), "")
}
