//! What a server does when one of its rules is switched off. None of this is correct Raft.
//!
//! The other files follow the paper and check each rule by name. Switching a rule off usually just allows a
//! forbidden step or skips a required one. When the server has to do something different instead, the code is
//! here, in a function named after the rule.
//!
//! They are only called when that rule is off, so you can skip every call to `without` when reading the code as
//! plain Raft.

use crate::leader::Replicas;
use crate::message::AppendEntries;
use crate::node::Fx;
use crate::persistent_state::{Delta, Durable};
use crate::request_vote::LogEnd;
use crate::rules::{
    self, CommitOnlyWhatWasChecked, CommitOwnTermOnly, LookPastOldTerms, NeverDelete, PrevEntryExists,
    RespondAfterApplying, RunEachCommandOnce,
};
use crate::state::{Peer, Raft};
use crate::{extra_rules, miscounts, narrate};
use protocol::{
    Answer, Command, Content, Durable as _, Entries, Entry, Fact, Index, Members, NodeId, NodeSet, RuleSet,
    Span, StateMachine, Term,
};

/// [`rules::TERM_SURVIVES_CRASH`]: the disk keeps the term that the server booted with.
pub(crate) fn term_survives_crash(server: &Raft) -> Term {
    server.booted_term
}

/// [`rules::DROP_TORN_ENTRIES`]: a partly written entry is treated as complete.
pub(crate) fn drop_torn_entries(disk: &mut Durable, from: Index, mut entries: Entries, fx: &mut Fx) {
    if let Some(last) = entries.last_mut() {
        last.content = last.content.torn();
    }
    disk.write(Delta::Append { from, entries });

    for (index, entry) in disk.log.iter().filter(|(index, _)| *index >= from) {
        fx.fact(|| Fact::Appended {
            index,
            term: entry.term,
            hash: disk.log.hash_at(index).unwrap_or_default(),
            content: entry.content.hash(),
        });
    }
}

/// [`rules::APPLY_IN_ORDER`]: the server skips straight to the last committed entry.
pub(crate) fn apply_in_order(server: &Raft) -> Index {
    server.commit_index
}

/// [`rules::STEP_DOWN`]: a leader carries on in a term that it wasn't elected for.
pub(crate) fn step_down(server: &mut Raft, fx: &mut Fx) {
    if server.is_leader() {
        server.leader = Some(server.id);
        fx.fact(|| Fact::Led { term: server.current_term });
    }
}

/// [`rules::RANDOM_TIMEOUT`]: every election timeout has the minimum length.
pub(crate) fn random_timeout(min: Span) -> Span {
    min
}

/// [`rules::KEEP_VOTE_ON_STEP_DOWN`]: the server forgets its vote and can vote again in the same term.
pub(crate) fn keep_vote_on_step_down(server: &mut Raft, fx: &mut Fx) {
    server.voted_for = None;
    server.save_term_and_vote(fx);
}

/// [`rules::COMPARE_TERM_FIRST`]: the longer log wins, and the last term only breaks ties.
pub(crate) fn compare_term_first(theirs: LogEnd, ours: LogEnd) -> bool {
    theirs.is_as_long_as(ours)
}

/// The rules that [`count_votes`] may break.
pub(crate) const VOTE_COUNTING_RULES: RuleSet =
    RuleSet::of(&[rules::VOTES_ARE_A_SET, rules::MORE_THAN_HALF, rules::MAJORITY_OF_EACH]);

/// Returns true if a candidate that miscounts its votes thinks it has won.
pub(crate) fn count_votes(
    server: &mut Raft,
    voters: NodeSet,
    voter: NodeId,
    is_duplicate: bool,
    fx: &mut Fx,
) -> bool {
    server.repeated_votes += usize::from(is_duplicate);
    miscounts::votes(server, voters, (!is_duplicate).then_some(voter), fx)
}

/// The rules that [`count_replicas`] may break, and an extra rule that it may add.
pub(crate) const COMMIT_RULES: RuleSet = RuleSet::of(&[
    rules::COUNT_ITSELF_WHEN_DURABLE,
    rules::MORE_THAN_HALF,
    rules::MAJORITY_OF_EACH,
    rules::REMOVED_LEADER_DOES_NOT_COUNT,
    rules::LEARNERS_DO_NOT_COUNT,
    rules::LOOK_PAST_OLD_TERMS,
    rules::ALL_MUST_CONFIRM,
]);

/// Returns what a leader that miscounts its replicas thinks it may commit.
pub(crate) fn count_replicas(server: &Raft, fx: &mut Fx) -> Replicas {
    let Some(own) = miscounts::own_match_index(server, fx) else { return Replicas::default() };
    let (index, counted) = miscounts::replicas(server, server.stored_by_majority(own), own, fx);
    let index = extra_rules::limit_commit(server, index, own, fx);
    let replicas = Replicas { index, counted, own };
    narrate::copies(server, replicas, fx);

    if !fx.is_on::<LookPastOldTerms>()
        && index > server.commit_index
        && look_past_old_terms(server, index, fx)
    {
        return Replicas::default();
    }
    replicas
}

/// [`rules::LOOK_PAST_OLD_TERMS`]: returns true if the leader gets stuck at an entry from an older term, although
/// it could otherwise commit up to `index`.
fn look_past_old_terms(server: &Raft, index: Index, fx: &mut Fx) -> bool {
    let term = server.log.term_at(index).unwrap_or_default();
    let current_term = server.current_term;
    let may_commit = term == current_term || !fx.is_on::<CommitOwnTermOnly>();
    let Some(rule) = narrate::old_entries_before(server, index).filter(|_| may_commit) else { return false };

    fx.check(|| CommitOwnTermOnly { index, term, current_term }.term_check(term == current_term));
    !fx.obeys(rule)
}

/// [`rules::REFUSE_STALE_LEADERS`]: returns true if even a leader lets a deposed leader change its log.
pub(crate) fn refuse_stale_leaders(server: &Raft) -> bool {
    !server.options.earlier.leaders_refuse_stale
}

/// [`rules::KEEP_WHAT_MATCHES`]: the log is truncated after the last entry in the request.
pub(crate) fn keep_what_matches(server: &mut Raft, last_new: Index, fx: &mut Fx) {
    if !fx
        .extra_forbids(true, NeverDelete { index: last_new + 1, leader: server.leader.unwrap_or(server.id) })
    {
        server.delete_from(last_new + 1, fx);
    }
}

/// [`rules::DELETE_ALL_THAT_FOLLOWS`]: old entries after the new ones are kept.
pub(crate) fn delete_all_that_follows(
    server: &mut Raft,
    request: &mut AppendEntries,
    from: Index,
    fx: &mut Fx,
) {
    request.entries.extend(server.log.slice(request.last_new() + 1, usize::MAX));
    server.delete_before_append(from, fx);
}

/// The rules that [`commit_limit`] may break.
pub(crate) const COMMIT_LIMIT_RULES: RuleSet =
    RuleSet::of(&[rules::COMMIT_ONLY_WHAT_WAS_CHECKED, rules::PREV_ENTRY_EXISTS]);

/// Returns the index that a careless follower commits up to.
pub(crate) fn commit_limit(server: &Raft, leader_commit: Index, last_new: Index, fx: &Fx) -> Index {
    // It may commit up to the end of its own log, including entries that the request didn't check.
    let stored = leader_commit.min(server.log.last_index());
    if !fx.is_on::<CommitOnlyWhatWasChecked>() && stored > last_new.max(server.commit_index) {
        return stored;
    }

    // Entries that would leave a gap are appended at the end of the log, which may then end before `last_new`.
    if !fx.is_on::<PrevEntryExists>() { stored.min(last_new) } else { leader_commit.min(last_new) }
}

/// [`rules::COUNT_WHAT_WAS_SENT`]: any acknowledgement counts for the leader's whole log.
pub(crate) fn count_what_was_sent(last_index: Index) -> Index {
    last_index
}

/// [`rules::COUNT_AFTER_CONFIRMATION`]: entries count as stored as soon as they are sent.
pub(crate) fn count_after_confirmation(peer: &mut Peer) {
    peer.match_index = peer.last_sent_index;
}

/// [`rules::REFUSAL_CONFIRMS_NOTHING`]: the entries before a rejection's hint count as stored.
pub(crate) fn refusal_confirms_nothing(server: &mut Raft, from: NodeId, before_hint: Index, fx: &mut Fx) {
    if let Some(peer) = server.peer_mut(from) {
        peer.match_index = before_hint;
    }
    server.advance_commit_index(fx);
}

/// [`rules::RESPOND_AFTER_APPLYING`]: the leader replies immediately, with the result that the command would
/// have if its whole log were committed.
pub(crate) fn respond_after_applying(server: &mut Raft, command: &Command, fx: &mut Fx) {
    let client = command.client();
    let seq = command.seq();
    let index = server.propose(Content::Command(command.clone()), fx);
    fx.obeys(RespondAfterApplying { client, index, is_duplicate: false });

    let mut guess = server.state_machine.clone();
    let not_applied = server.last_applied + 1..=server.log.last_index();
    let answer = not_applied
        .filter_map(|index| server.log.entry(index))
        .fold(None, |_, entry| guess.apply(&entry.content));
    if let Some(answer) = answer {
        fx.answer(client, seq, answer);
    }
}

/// [`rules::CONFIRM_LEADERSHIP_BEFORE_READS`]: a read doesn't wait for any heartbeat replies.
pub(crate) fn confirm_leadership_before_reads() -> u32 {
    0
}

/// [`rules::HEARTBEATS_AFTER_THE_READ`]: replies to the last round before the read are good enough.
pub(crate) fn heartbeats_after_the_read(before: u32) -> u32 {
    before
}

/// [`rules::UNKNOWN_IS_NOT_FAILED`]: the client is told that its command failed.
pub(crate) fn unknown_is_not_failed() -> Answer {
    Answer::Failed
}

/// [`rules::RUN_EACH_COMMAND_ONCE`]: the state machine executes every entry, including duplicates.
pub(crate) fn run_each_command_once(
    server: &mut Raft,
    index: Index,
    command: &Command,
    fx: &mut Fx,
) -> Option<Answer> {
    let is_same = |entry: &Entry| entry.content.command() == Some(command);
    if (1..index).any(|index| server.log.entry(index).is_some_and(is_same)) {
        fx.obeys(RunEachCommandOnce { client: command.client(), seq: command.seq() });
    } else if fx.is_observed() {
        narrate::ignored_order(server, index - 1, command, fx);
    }
    narrate::executed(index, command, fx);

    // Use the entry's index as the sequence number, so that the session treats the command as new.
    let seq = u32::try_from(index).unwrap_or(u32::MAX);
    server.state_machine.apply(&Content::Command(Command::new(command.client(), seq, command.op().clone())))
}

/// [`rules::EXPIRE_BY_THE_LOG`]: only the leader expires sessions. The other servers keep theirs and have no
/// room for the new one.
pub(crate) fn expire_by_the_log() -> Answer {
    Answer::Expired
}

/// [`rules::SNAPSHOT_ONLY_APPLIED`]: the whole log is treated as committed and goes into the snapshot.
pub(crate) fn snapshot_only_applied(server: &mut Raft, fx: &mut Fx) {
    let index = server.log.last_index();
    server.commit_index = index;
    fx.fact(|| Fact::Committed { index, leading: false });
    narrate::unapplied(server, fx);
    server.apply_up_to_commit_index(fx);
}

/// [`rules::SNAPSHOT_KEEPS_SESSIONS`]: a server restored from the snapshot doesn't know which commands have
/// been applied.
pub(crate) fn snapshot_keeps_sessions(server: &Raft) -> StateMachine {
    server.state_machine.without_sessions()
}

/// [`rules::DISCARD_CONFLICTING_LOG`]: the entries after the snapshot's last index are kept.
pub(crate) fn discard_conflicting_log(server: &Raft, last_included: Index) -> Entries {
    server.log.slice(last_included + 1, usize::MAX)
}

/// [`rules::USE_LATEST_CONFIGURATION`]: the server uses the last committed configuration.
pub(crate) fn use_latest_configuration(server: &Raft) -> Members {
    let (_, members) = server.configurations.at(server.commit_index);
    members
}

/// [`rules::USE_LATEST_CONFIGURATION`]: a configuration takes effect when it is committed, not when it is appended.
pub(crate) fn use_configuration_once_committed(server: &mut Raft, fx: &mut Fx) {
    server.use_latest_configuration(fx);
}

/// [`rules::REFUSAL_CARRIES_TERM`]: the refusal carries a term that is too old to move the sender forward.
pub(crate) fn refusal_carries_term(newer: Term) -> Term {
    Term::new(newer.number.saturating_sub(1))
}
