//! What a server does under the extra rules, which sound plausible but aren't part of Raft.
//!
//! This is the counterpart of `without.rs`. These functions have no effect until a scenario adds one of the rules,
//! so you can skip every call to `extra_rules` when reading the code as plain Raft.

use crate::message::{AppendEntries, RequestVote};
use crate::node::Fx;
use crate::persistent_state::Delta;
use crate::rules::{
    AllMustConfirm, NeverDelete, NeverReturn, OnceByContent, OneLeaderEver, SameLogOnly, StandOnce,
    VoteOnceEver, VoterNeverStands,
};
use crate::state::Raft;
use protocol::{Entry, Fact, Index, Term};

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
pub(crate) fn remember_boot(server: &mut Raft, fx: &mut Fx) {
    if fx.has_extra::<NeverReturn>() {
        let history = server.history;
        let has_crashed = history.has_crashed || history.has_booted;
        remember(server, ServerHistory { has_booted: true, has_crashed, ..history }, fx);
    }
}

/// Returns true if the server must ignore all input.
pub(crate) fn forbid_running(server: &Raft, fx: &mut Fx) -> bool {
    fx.extra_forbids(server.history.has_crashed, NeverReturn)
}

/// Records that the server has heard from a leader.
pub(crate) fn remember_leader(server: &mut Raft, fx: &mut Fx) {
    if fx.has_extra::<OneLeaderEver>() {
        remember(server, ServerHistory { has_followed: true, ..server.history }, fx);
    }
}

/// Returns true if the server must not start an election.
pub(crate) fn forbid_election(server: &mut Raft, fx: &mut Fx) -> bool {
    let history = server.history;
    let forbids = fx.extra_forbids(history.has_followed, OneLeaderEver)
        || fx.extra_forbids(history.has_voted, VoterNeverStands)
        || fx.extra_forbids(history.has_stood, StandOnce);
    if fx.has_extra::<StandOnce>() && !forbids {
        remember(server, ServerHistory { has_stood: true, ..history }, fx);
    }
    forbids
}

/// Returns true if the server must refuse this candidate.
pub(crate) fn forbid_vote(server: &Raft, request: &RequestVote, fx: &mut Fx) -> bool {
    let candidate = request.candidate_id;
    let is_another = server.history.has_voted && server.voted_for != Some(candidate);
    let theirs = (request.last_log_term, request.last_log_index);
    let is_same = theirs == (server.log.last_term(), server.log.last_index());
    fx.extra_forbids(is_another, VoteOnceEver { candidate })
        || fx.extra_forbids(!is_same, SameLogOnly { candidate })
}

/// Records that the server has voted for another server.
pub(crate) fn remember_vote(server: &mut Raft, fx: &mut Fx) {
    if fx.has_extra::<VoteOnceEver>() || fx.has_extra::<VoterNeverStands>() {
        remember(server, ServerHistory { has_voted: true, ..server.history }, fx);
    }
}

/// Returns true if the request must be rejected because it would overwrite an entry.
pub(crate) fn forbid_overwriting(server: &Raft, request: &AppendEntries, fx: &mut Fx) -> bool {
    let conflicts =
        |(index, theirs): &(Index, Term)| server.log.term_at(*index).is_some_and(|ours| ours != *theirs);
    if fx.has_extra::<NeverDelete>()
        && let Some((index, _)) = request.terms().find(conflicts)
    {
        return fx.extra_forbids(true, NeverDelete { index, leader: request.leader_id });
    }
    false
}

/// Returns the highest index that the leader may commit.
pub(crate) fn limit_commit(server: &Raft, index: Index, own: Index, fx: &mut Fx) -> Index {
    let members = server.members.counted();
    let by_all = server.stored_by(members, members.len(), own);
    if fx.extra_forbids(by_all < index, AllMustConfirm { index }) { by_all } else { index }
}

/// Returns true if `entry` must be skipped.
pub(crate) fn forbid_executing(server: &Raft, index: Index, entry: &Entry, fx: &mut Fx) -> bool {
    if !fx.has_extra::<OnceByContent>() {
        return false;
    }
    let Some(command) = entry.content.command() else { return false };

    let is_same = |earlier: &Index| {
        let entry = server.log.entry(*earlier);
        entry.and_then(|entry| entry.content.command()).is_some_and(|other| other.op() == command.op())
    };
    let earlier = (1..index).find(is_same);
    let forbids = earlier.is_some_and(|earlier| fx.extra_forbids(true, OnceByContent { index, earlier }));

    if forbids && !server.options.earlier.skips_silently {
        fx.fact(|| Fact::Skipped { index });
    }
    forbids
}
