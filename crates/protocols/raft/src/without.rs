//! What a server does when one of its rules is switched off. None of this is correct Raft.
//!
//! The other files follow the paper and check each rule by name. Switching a rule off usually just allows a
//! forbidden step or skips a required one. When the server has to do something different instead, the code is
//! here, in a function named after the rule.
//!
//! Some of these functions take the correct result and return it unchanged while the rule is on. They check
//! the rule themselves, because it should only be reported when it makes a difference.

use crate::all_servers::ran;
use crate::node::Fx;
use crate::persistent_state::{Delta, Durable};
use crate::rules::{self, Count, Counted};
use crate::state::Raft;
use protocol::{
    Answer, Command, Content, Durable as _, Entries, Entry, Fact, Index, Members, NodeId, NodeSet, Span,
    StateMachine, Term, is_majority, majority, values,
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
pub(crate) fn random_timeout(server: &Raft) -> Span {
    server.options.election_timeout_min
}

/// [`rules::KEEP_VOTE_ON_STEP_DOWN`]: the server forgets its vote and can vote again in the same term.
pub(crate) fn keep_vote_on_step_down(server: &mut Raft, fx: &mut Fx) {
    server.voted_for = None;
    server.save_term_and_vote(fx);
}

/// [`rules::COMPARE_TERM_FIRST`]: the longer log wins, and the last term only breaks ties.
pub(crate) fn compare_term_first(
    up_to_date: bool,
    candidate: NodeId,
    theirs: (Term, Index),
    mine: (Term, Index),
    fx: &mut Fx,
) -> bool {
    let is_longer = (theirs.1, theirs.0) >= (mine.1, mine.0);
    let values = values![candidate, theirs.0, mine.0];
    let is_off = is_longer != up_to_date && !fx.applies(rules::COMPARE_TERM_FIRST, values);
    if is_off { is_longer } else { up_to_date }
}

/// [`rules::VOTES_ARE_A_SET`]: a duplicated vote counts again.
pub(crate) fn votes_are_a_set(server: &mut Raft) {
    server.repeated_votes += 1;
}

/// [`rules::MORE_THAN_HALF`]: an entry is committed once half of the servers have it.
pub(crate) fn more_than_half(server: &Raft, index: Index, own: Index, fx: &mut Fx) -> Index {
    let voters = server.members.voters;
    let of = server.members.voters.len();
    if !of.is_multiple_of(2) || server.members.is_joint() {
        return index;
    }
    let have = of / 2;
    let stored = server.stored_by(voters, have, own);
    let count = Count::of(Counted::Copies(stored), server.holders(voters, stored, own), server.members, fx);
    let is_off =
        stored > index.max(server.commit_index) && fx.allows(rules::MORE_THAN_HALF, false, count.values());
    if is_off { stored } else { index }
}

/// [`rules::REFUSE_STALE_LEADERS`]: even a leader lets a deposed leader change its log.
pub(crate) fn refuse_stale_leaders(server: &Raft, fx: &Fx) -> bool {
    !fx.is_on(rules::REFUSE_STALE_LEADERS) && !server.options.earlier.leaders_refuse_stale
}

/// [`rules::PREV_ENTRY_EXISTS`]: entries that would leave a gap are appended at the end of the log instead.
pub(crate) fn prev_entry_exists(server: &mut Raft, entries: Entries, fx: &mut Fx) {
    if !entries.is_empty() {
        server.append(entries, fx);
    }
}

/// [`rules::KEEP_WHAT_MATCHES`]: the log is truncated after the last entry in the request.
pub(crate) fn keep_what_matches(server: &mut Raft, last_new: Index, fx: &mut Fx) {
    if !fx.forbids(rules::NEVER_DELETE, true, values![last_new + 1, server.leader.unwrap_or(server.id)]) {
        server.delete_from(last_new + 1, fx);
    }
}

/// [`rules::DELETE_ALL_THAT_FOLLOWS`]: old entries after the new ones are kept.
pub(crate) fn delete_all_that_follows(server: &Raft, last_new: Index, entries: &mut Entries) {
    entries.extend(server.log.slice(last_new + 1, usize::MAX));
}

/// [`rules::COMMIT_ONLY_WHAT_WAS_CHECKED`]: a follower commits up to the end of its own log, including
/// entries that the request didn't check.
pub(crate) fn commit_only_what_was_checked(
    server: &Raft,
    checked: Index,
    leader: NodeId,
    leader_commit: Index,
    fx: &mut Fx,
) -> Index {
    let stored = leader_commit.min(server.log.last_index());
    let values = values![leader, checked, stored, leader_commit];
    let is_more = stored > checked && stored > server.commit_index;
    if is_more && fx.allows(rules::COMMIT_ONLY_WHAT_WAS_CHECKED, false, values) {
        return stored;
    }
    // The request can only cover more than the log holds if a rule that prevents gaps is off.
    let index = checked.min(stored);
    if !is_more && index > server.commit_index {
        fx.allows(rules::COMMIT_ONLY_WHAT_WAS_CHECKED, true, values);
    }
    index
}

/// [`rules::COUNT_WHAT_WAS_SENT`]: any acknowledgement counts for the leader's whole log.
pub(crate) fn count_what_was_sent(server: &Raft) -> Index {
    server.log.last_index()
}

/// [`rules::COUNT_AFTER_CONFIRMATION`]: entries count as stored as soon as they are sent.
pub(crate) fn count_after_confirmation(server: &mut Raft, to: NodeId, last_sent: Index) {
    if let Some(peer) = server.peer_mut(to) {
        peer.match_index = last_sent;
    }
}

/// [`rules::REFUSAL_CONFIRMS_NOTHING`]: the entries before a rejection's hint count as stored.
pub(crate) fn refusal_confirms_nothing(server: &mut Raft, from: NodeId, before_hint: Index, fx: &mut Fx) {
    if let Some(peer) = server.peer_mut(from) {
        peer.match_index = before_hint;
    }
    server.advance_commit_index(fx);
}

/// [`rules::COUNT_ITSELF_WHEN_DURABLE`]: a leader counts its own copy of entries that it is still writing.
pub(crate) fn count_itself_when_durable(server: &Raft, durable: Index, fx: &mut Fx) -> Index {
    let last = server.log.last_index();
    let values = values![durable, last];
    let is_off = durable < last && fx.allows(rules::COUNT_ITSELF_WHEN_DURABLE, false, values);
    if is_off { last } else { durable }
}

/// [`rules::RESPOND_AFTER_APPLYING`]: the leader replies immediately, with the result that the command would
/// have if its whole log were committed.
pub(crate) fn respond_after_applying(server: &mut Raft, command: &Command, fx: &mut Fx) {
    let client = command.client();
    let seq = command.seq();
    let index = server.propose(Content::Command(command.clone()), fx);
    fx.applies(rules::RESPOND_AFTER_APPLYING, values![client, seq, index]);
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
        fx.applies(rules::RUN_EACH_COMMAND_ONCE, values![command.client(), command.seq(), index]);
    }
    fx.fact(|| ran(index, command));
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
    server.configurations.at(server.commit_index).1
}

/// [`rules::MAJORITY_OF_EACH`]: a majority of the old and new members combined is enough. Returns how many of
/// `servers` count, and the size of the group they are counted in.
pub(crate) fn majority_of_each(server: &Raft, servers: NodeSet, fx: &mut Fx) -> (usize, usize) {
    let each = server.members.count(servers);
    let all = server.members.counted();
    let have = servers.common(all).len();
    let of = all.len();
    let is_off = is_majority(have, of)
        && !is_majority(each.0, each.1)
        && fx.allows(rules::MAJORITY_OF_EACH, false, values![have, of]);
    if is_off { (have, of) } else { each }
}

/// [`rules::REMOVED_LEADER_DOES_NOT_COUNT`], [`rules::LEARNERS_DO_NOT_COUNT`] and
/// [`rules::MAJORITY_OF_EACH`]: an entry is committed once enough servers have it, whether or not they should
/// count. Returns the index to commit and the servers that were counted.
pub(crate) fn count_members_only(server: &Raft, index: Index, own: Index, fx: &mut Fx) -> (Index, NodeSet) {
    let Members { voters, learners, old_voters } = server.members;
    let all_count = learners.is_empty() && old_voters.is_empty() && voters.has(server.id);
    if all_count { (index, voters) } else { count_anyone(server, index, own, fx) }
}

fn count_anyone(server: &Raft, index: Index, own: Index, fx: &mut Fx) -> (Index, NodeSet) {
    let Members { voters, learners, .. } = server.members;
    let mut best = (index, server.members.counted());
    let mut count = |rule, group: NodeSet, of: usize, who: NodeId| {
        let stored = server.stored_by(group, majority(of), own);
        let values = if server.members.is_joint() {
            values![server.holders(group, stored, own).len(), of]
        } else {
            values![who, stored]
        };
        if stored > best.0.max(server.commit_index) && fx.allows(rule, false, values) {
            best = (stored, group);
        }
    };
    if server.members.is_joint() {
        let all = server.members.counted();
        count(rules::MAJORITY_OF_EACH, all, all.len(), server.id);
        return best;
    }
    if !voters.has(server.id) {
        count(rules::REMOVED_LEADER_DOES_NOT_COUNT, voters.with(server.id), voters.len(), server.id);
    }
    for learner in learners.iter() {
        count(rules::LEARNERS_DO_NOT_COUNT, voters.with(learner), voters.len(), learner);
    }
    best
}

/// [`rules::REFUSAL_CARRIES_TERM`]: the refusal carries a term that is too old to move the sender forward.
pub(crate) fn refusal_carries_term(newer: Term) -> Term {
    Term::new(newer.number.saturating_sub(1))
}
