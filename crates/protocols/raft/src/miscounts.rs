//! The ways to miscount a majority, such as settling for half or counting a learner. None of this is Raft.
//!
//! Each function looks for a decision that only a miscount would allow, and reports the rule against it. That
//! serves two callers. `narrate` ignores the result, and only wants the report that a rule held the server back.
//! `without` is called when one of the rules is off, and acts on the result.

use crate::narrate;
use crate::node::Fx;
use crate::request_vote::Poll;
use crate::rules::{
    Count, CountItselfWhenDurable, Counted, LearnersDoNotCount, MajorityOfEach, MoreThanHalf,
    RemovedLeaderDoesNotCount, VoteCounted,
};
use crate::state::{Raft, Role};
use protocol::{Index, Members, NodeId, NodeSet, is_majority, majority};

/// Returns true if `voters` win the election. `new_voter` is the one that has just been added, if any.
pub(crate) fn votes(server: &Raft, voters: NodeSet, new_voter: Option<NodeId>, fx: &mut Fx) -> bool {
    let (poll, term) = match server.role {
        Role::PreCandidate { .. } => (Poll::PreVote, server.current_term.next()),
        _ => (Poll::Vote, server.current_term),
    };
    fx.check(|| narrate::votes_check(server, voters, poll));

    // During a membership change, pooling the old and new members can make a majority where there is none.
    let all = server.members.counted();
    let (mut have, mut of) = server.members.count(voters);
    let pooled = MajorityOfEach { have: voters.intersection(all).len(), of: all.len() };
    if is_majority(pooled.have, pooled.of) && !is_majority(have, of) && !fx.refuses(true, pooled) {
        have = pooled.have;
        of = pooled.of;
    }
    have += server.repeated_votes;

    let count = Count::of(server, voters.intersection(all), fx).with_repeated(server.repeated_votes);
    if 2 * have >= of {
        return fx.allows(is_majority(have, of), MoreThanHalf { what: Counted::votes(poll, term), count });
    }

    if let Some(voter) = new_voter.filter(|voter| *voter != server.id) {
        fx.note(VoteCounted { voter, poll, term, count });
    }
    false
}

/// Returns how much of its own log the leader counts, or `None` if no server has an uncommitted entry to count.
pub(crate) fn own_match_index(server: &Raft, fx: &mut Fx) -> Option<Index> {
    let Role::Leader(leader) = &server.role else { return None };
    let durable_index = server.flushing.durable_index;
    let last_index = server.log.last_index();

    let is_writing = durable_index < last_index;
    let counts_unwritten =
        is_writing && !fx.refuses(true, CountItselfWhenDurable { durable_index, last_index });
    let own = if counts_unwritten { last_index } else { durable_index };

    let is_ahead = |index| index > server.commit_index;
    (is_ahead(own) || leader.peers.iter().any(|peer| is_ahead(peer.match_index))).then_some(own)
}

/// Returns the index to commit, given that a real majority has stored `index`, and the servers that count.
pub(crate) fn replicas(server: &Raft, mut index: Index, own: Index, fx: &mut Fx) -> (Index, NodeSet) {
    let Members { voters, learners, .. } = server.members;
    let mut counted = server.members.counted();
    let beyond = |index: Index, group: NodeSet, needed: usize| {
        Some(server.stored_by(group, needed, own)).filter(|stored| *stored > index.max(server.commit_index))
    };

    // The old and new members are pooled.
    if server.members.is_joint() {
        if let Some(stored) = beyond(index, counted, majority(counted.len())) {
            let have = server.holders(counted, stored, own).len();
            if !fx.refuses(true, MajorityOfEach { have, of: counted.len() }) {
                index = stored;
            }
        }
        return (index, counted);
    }

    // Half of the servers are enough.
    if voters.len().is_multiple_of(2)
        && let Some(stored) = beyond(index, voters, voters.len() / 2)
    {
        let count = Count::of(server, server.holders(voters, stored, own), fx);
        if !fx.refuses(true, MoreThanHalf { what: Counted::Copies(stored), count }) {
            index = stored;
        }
    }

    // A leader that is being removed counts itself.
    let needed = majority(voters.len());
    if !voters.has(server.id)
        && let Some(stored) = beyond(index, voters.with(server.id), needed)
        && !fx.refuses(true, RemovedLeaderDoesNotCount { index: stored })
    {
        index = stored;
        counted = voters.with(server.id);
    }

    // A learner counts.
    for learner in learners.iter() {
        if let Some(stored) = beyond(index, voters.with(learner), needed)
            && !fx.refuses(true, LearnersDoNotCount { learner, index: stored })
        {
            index = stored;
            counted = voters.with(learner);
        }
    }
    (index, counted)
}
