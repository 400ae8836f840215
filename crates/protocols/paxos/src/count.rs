//! Counts the acceptors in one slot. Each ballot is counted separately, because acceptances in different
//! ballots are for different proposals and can't be added together.

use crate::proposal::{Ballot, Proposal};
use crate::rules::{CountAcceptorsOnce, CountPerBallot, Shared};
use crate::without;
use protocol::{Effects, NodeId};

/// The acceptors known to have accepted a proposal. This is a list and not a set, so that duplicates can
/// count when `count-acceptors-once` is off.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Count {
    pub(crate) proposal: Proposal,
    pub(crate) acceptors: Vec<NodeId>,
}

/// Adds an acceptor to the count for its ballot and returns that count, or `None` if it was already counted.
pub(crate) fn add<P: Shared>(
    counts: &mut Vec<Count>,
    from: NodeId,
    proposal: Proposal,
    fx: &mut Effects<P>,
) -> Option<Count> {
    let ballot = proposal.ballot;
    let position = counts.iter().position(|count| count.proposal.ballot == ballot).unwrap_or_else(|| {
        counts.push(Count { proposal, acceptors: Vec::new() });
        counts.len() - 1
    });

    let acceptors = &mut counts[position].acceptors;
    if !fx.allows(!acceptors.contains(&from), CountAcceptorsOnce { acceptor: from }) {
        return None;
    }
    acceptors.push(from);

    if let Some(other) = counts.iter().map(|count| count.proposal.ballot).find(|other| *other != ballot)
        && !fx.obeys(CountPerBallot { ballot, other })
    {
        return Some(without::count_per_ballot(counts));
    }
    Some(counts[position].clone())
}

/// Returns the acceptors known to have accepted `ballot`.
pub(crate) fn acceptors(counts: &[Count], ballot: Ballot) -> &[NodeId] {
    counts.iter().find(|count| count.proposal.ballot == ballot).map_or(&[], |count| &count.acceptors)
}
