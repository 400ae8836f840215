//! What a server does under the extra rules, which sound plausible but aren't part of Raft.
//!
//! This is the counterpart of `../without.rs`. Each function does nothing unless its rule is switched on, so
//! you can skip every call to `with` when reading the code as plain Raft.

use crate::message::RequestVote;
use crate::node::Fx;
use crate::persistent_state::Delta;
use crate::rules;
use crate::state::Raft;
use protocol::{Entries, Entry, Fact, Index, NodeId, values};

/// The persistent state that the extra rules need.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServerHistory {
    has_booted: bool,
    has_crashed: bool,
    has_stood: bool,
    has_voted: bool,
    has_followed: bool,
}

fn remember(server: &mut Raft, history: ServerHistory, fx: &mut Fx) {
    if history != server.history {
        server.history = history;
        fx.persist(Delta::ServerHistory(history));
    }
}

/// Records a boot. Any boot after the first means that the server has crashed.
pub(crate) fn boot(server: &mut Raft, fx: &mut Fx) {
    let history = server.history;
    if fx.has_extra(rules::NEVER_RETURN) {
        let has_crashed = history.has_crashed || history.has_booted;
        remember(server, ServerHistory { has_booted: true, has_crashed, ..history }, fx);
    }
}

/// [`rules::NEVER_RETURN`]: returns true if the server must ignore all input.
pub(crate) fn never_return(server: &Raft, fx: &mut Fx) -> bool {
    if server.history.has_crashed {
        std::hint::cold_path(); // keeps the rule lookup off the hot path
        return fx.forbids(rules::NEVER_RETURN, true, values![]);
    }
    false
}

/// Records that the server has heard from a leader.
pub(crate) fn follow(server: &mut Raft, fx: &mut Fx) {
    if fx.has_extra(rules::ONE_LEADER_EVER) {
        remember(server, ServerHistory { has_followed: true, ..server.history }, fx);
    }
}

/// [`rules::ONE_LEADER_EVER`], [`rules::VOTER_NEVER_STANDS`] and [`rules::STAND_ONCE`]: returns true if the
/// server must not start an election.
pub(crate) fn may_not_campaign(server: &mut Raft, fx: &mut Fx) -> bool {
    let history = server.history;
    let forbids = fx.forbids(rules::ONE_LEADER_EVER, history.has_followed, values![])
        || fx.forbids(rules::VOTER_NEVER_STANDS, history.has_voted, values![])
        || fx.forbids(rules::STAND_ONCE, history.has_stood, values![]);
    if fx.has_extra(rules::STAND_ONCE) && !forbids {
        remember(server, ServerHistory { has_stood: true, ..history }, fx);
    }
    forbids
}

/// [`rules::VOTE_ONCE_EVER`] and [`rules::SAME_LOG_ONLY`]: returns true if the server must refuse this
/// candidate.
pub(crate) fn may_not_vote(server: &Raft, request: &RequestVote, fx: &mut Fx) -> bool {
    let candidate = request.candidate_id;
    let is_another = server.history.has_voted && server.voted_for != Some(candidate);
    let theirs = (request.last_log_term, request.last_log_index);
    let is_same = theirs == (server.log.last_term(), server.log.last_index());
    fx.forbids(rules::VOTE_ONCE_EVER, is_another, values![candidate])
        || fx.forbids(rules::SAME_LOG_ONLY, !is_same, values![candidate])
}

/// Records that the server has voted for another server.
pub(crate) fn vote(server: &mut Raft, fx: &mut Fx) {
    if fx.has_extra(rules::VOTE_ONCE_EVER) || fx.has_extra(rules::VOTER_NEVER_STANDS) {
        remember(server, ServerHistory { has_voted: true, ..server.history }, fx);
    }
}

/// [`rules::NEVER_DELETE`]: returns true if the request must be rejected because it would overwrite an entry.
pub(crate) fn never_delete(
    server: &Raft,
    leader: NodeId,
    prev: Index,
    entries: &Entries,
    fx: &mut Fx,
) -> bool {
    if !fx.has_extra(rules::NEVER_DELETE) {
        return false;
    }
    let other = (prev + 1..)
        .zip(entries)
        .find(|(index, entry)| server.log.term_at(*index).is_some_and(|term| term != entry.term));
    other.is_some_and(|(index, _)| fx.forbids(rules::NEVER_DELETE, true, values![index, leader]))
}

/// [`rules::ALL_MUST_CONFIRM`]: returns the highest index that the leader may commit.
pub(crate) fn all_must_confirm(server: &Raft, index: Index, own: Index, fx: &mut Fx) -> Index {
    if !fx.has_extra(rules::ALL_MUST_CONFIRM) {
        return index;
    }
    let members = server.members.counted();
    let by_all = server.stored_by(members, members.len(), own);
    if fx.forbids(rules::ALL_MUST_CONFIRM, by_all < index, values![index]) { by_all } else { index }
}

/// [`rules::ONCE_BY_CONTENT`]: returns true if `entry` must be skipped.
pub(crate) fn once_by_content(server: &Raft, index: Index, entry: &Entry, fx: &mut Fx) -> bool {
    let Some(command) = entry.content.command().filter(|_| fx.has_extra(rules::ONCE_BY_CONTENT)) else {
        return false;
    };
    let is_same = |earlier: &Index| {
        let entry = server.log.entry(*earlier);
        entry.and_then(|entry| entry.content.command()).is_some_and(|other| other.op() == command.op())
    };
    let earlier = (1..index).find(is_same);
    let forbids =
        earlier.is_some_and(|earlier| fx.forbids(rules::ONCE_BY_CONTENT, true, values![index, earlier]));
    if forbids && !server.options.earlier.skips_silently {
        fx.fact(|| Fact::Skipped { index });
    }
    forbids
}
