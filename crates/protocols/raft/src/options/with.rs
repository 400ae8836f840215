//! What a server does under the extra rules, which sound plausible but aren't part of Raft.
//!
//! This is the counterpart of `../without.rs`. Each function is only called when one of its rules is switched on,
//! so you can skip every call to `with` when reading the code as plain Raft.

use crate::message::{AppendEntries, RequestVote};
use crate::node::Fx;
use crate::persistent_state::Delta;
use crate::rules::{
    self, AllMustConfirm, NeverDelete, NeverReturn, OnceByContent, OneLeaderEver, SameLogOnly, StandOnce,
    VoteOnceEver, VoterNeverStands,
};
use crate::state::Raft;
use protocol::{Entry, Fact, Index, RuleSet, Term};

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
    let has_crashed = history.has_crashed || history.has_booted;
    remember(server, ServerHistory { has_booted: true, has_crashed, ..history }, fx);
}

/// [`rules::NEVER_RETURN`]: returns true if the server must ignore all input.
pub(crate) fn never_return(server: &Raft, fx: &mut Fx) -> bool {
    fx.refuses(server.history.has_crashed, NeverReturn)
}

/// Records that the server has heard from a leader.
pub(crate) fn remember_leader(server: &mut Raft, fx: &mut Fx) {
    remember(server, ServerHistory { has_followed: true, ..server.history }, fx);
}

/// The rules that [`may_not_campaign`] checks.
pub(crate) const CAMPAIGN_RULES: RuleSet =
    RuleSet::of(&[rules::ONE_LEADER_EVER, rules::VOTER_NEVER_STANDS, rules::STAND_ONCE]);

/// The rules that [`may_not_vote`] checks.
pub(crate) const VOTING_RULES: RuleSet = RuleSet::of(&[rules::VOTE_ONCE_EVER, rules::SAME_LOG_ONLY]);

/// The rules that need [`remember_vote`].
pub(crate) const VOTE_MEMORY_RULES: RuleSet =
    RuleSet::of(&[rules::VOTE_ONCE_EVER, rules::VOTER_NEVER_STANDS]);

/// [`rules::ONE_LEADER_EVER`], [`rules::VOTER_NEVER_STANDS`] and [`rules::STAND_ONCE`]: returns true if the
/// server must not start an election.
pub(crate) fn may_not_campaign(server: &mut Raft, fx: &mut Fx) -> bool {
    let history = server.history;
    let forbids = fx.refuses(history.has_followed, OneLeaderEver)
        || fx.refuses(history.has_voted, VoterNeverStands)
        || fx.refuses(history.has_stood, StandOnce);
    if fx.is_on::<StandOnce>() && !forbids {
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
    fx.refuses(is_another, VoteOnceEver { candidate }) || fx.refuses(!is_same, SameLogOnly { candidate })
}

/// Records that the server has voted for another server.
pub(crate) fn remember_vote(server: &mut Raft, fx: &mut Fx) {
    remember(server, ServerHistory { has_voted: true, ..server.history }, fx);
}

/// [`rules::NEVER_DELETE`]: returns true if the request must be rejected because it would overwrite an entry.
pub(crate) fn never_delete(server: &Raft, request: &AppendEntries, fx: &mut Fx) -> bool {
    let conflicts =
        |(index, theirs): &(Index, Term)| server.log.term_at(*index).is_some_and(|ours| ours != *theirs);
    let conflict = request.terms().find(conflicts);
    conflict.is_some_and(|(index, _)| fx.refuses(true, NeverDelete { index, leader: request.leader_id }))
}

/// [`rules::ALL_MUST_CONFIRM`]: returns the highest index that the leader may commit.
pub(crate) fn all_must_confirm(server: &Raft, index: Index, own: Index, fx: &mut Fx) -> Index {
    let members = server.members.counted();
    let by_all = server.stored_by(members, members.len(), own);
    if fx.refuses(by_all < index, AllMustConfirm { index }) { by_all } else { index }
}

/// [`rules::ONCE_BY_CONTENT`]: returns true if `entry` must be skipped.
pub(crate) fn once_by_content(server: &Raft, index: Index, entry: &Entry, fx: &mut Fx) -> bool {
    let Some(command) = entry.content.command() else {
        return false;
    };

    let is_same = |earlier: &Index| {
        let entry = server.log.entry(*earlier);
        entry.and_then(|entry| entry.content.command()).is_some_and(|other| other.op() == command.op())
    };
    let earlier = (1..index).find(is_same);
    let forbids = earlier.is_some_and(|earlier| fx.refuses(true, OnceByContent { index, earlier }));

    if forbids && !server.options.earlier.skips_silently {
        fx.fact(|| Fact::Skipped { index });
    }
    forbids
}
