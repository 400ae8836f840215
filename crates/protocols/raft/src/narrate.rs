//! Reports what a server is doing where no rule's condition already does: the sentences about counts, and the
//! remaining rows of a step's card.
//!
//! Nothing here changes a server or returns anything, so you can skip every call to `narrate` when reading the
//! code as plain Raft.

use crate::leader::Replicas;
use crate::message::{AppendEntries, AppendEntriesReply, Outcome};
use crate::miscounts;
use crate::node::Fx;
use crate::request_vote::Poll;
use crate::rules::{
    self, ALL_SERVERS, AlreadyInTheLog, CANDIDATES, CommitOnlyWhatWasChecked, CopyCounted, Count,
    DiskBeforeSend, FOLLOWERS, LEADERS, LookPastOldTerms, Overtaken, OwnCopyCounts, OwnEntryCommitted,
    RandomTimeout, RunEachCommandOnce, figure_2,
};
use crate::state::{Raft, Role};
use protocol::{Check, Clause, Command, Content, Fact, Index, NodeId, NodeSet, Repeated, Term, compared};

// All servers.

pub(crate) fn unapplied(server: &Raft, fx: &mut Fx) {
    if server.commit_index > server.last_applied {
        fx.check(|| {
            let test = compared("commitIndex", server.commit_index, "lastApplied", server.last_applied);
            figure_2(ALL_SERVERS, rules::APPLY_IN_ORDER).passed(test, "apply")
        });
    }
}

/// Reports whether the state machine is going to execute the command in the entry at `index`, if there is one.
#[inline]
pub(crate) fn execution(server: &Raft, index: Index, content: &Content, fx: &mut Fx) {
    let Some(command) = content.command().filter(|_| fx.is_observed() || fx.is_checked()) else { return };
    match server.state_machine.repeated(command) {
        Some(reason) => repeated(command, reason, fx),
        None => executed(index, command, fx),
    }
}

pub(crate) fn executed(index: Index, command: &Command, fx: &mut Fx) {
    fx.fact(|| Fact::Ran { index, client: command.client(), seq: command.seq() });
}

/// Reports why the state machine doesn't execute a command.
pub(crate) fn repeated(command: &Command, repeated: Repeated, fx: &mut Fx) {
    let (client, seq) = (command.client(), command.seq());
    match repeated {
        Repeated::Ran => fx.note(RunEachCommandOnce { client, seq }),
        Repeated::Overtaken { by } => fx.note(Overtaken { client, seq, later: by }),
    }
}

/// Reports that the leader treats a command as new, although it would have recognised it as a retry or as
/// overtaken if [`rules::RUN_EACH_COMMAND_ONCE`] were on.
pub(crate) fn ignored_retry(server: &Raft, command: &Command, fx: &mut Fx) {
    if !fx.is_observed() {
        return;
    }

    let (client, seq) = (command.client(), command.seq());
    let is_copy = |index: &Index| {
        server.log.entry(*index).is_some_and(|entry| {
            let is_recognised = *index <= server.last_applied || entry.term == server.current_term;
            is_recognised && entry.content.command() == Some(command)
        })
    };

    if let Some(index) = (1..=server.log.last_index()).rfind(is_copy) {
        fx.obeys(AlreadyInTheLog { client, seq, index });
    } else {
        ignored_order(server, server.last_applied, command, fx);
    }
}

/// Reports that a server accepts a command, although it has applied a later one from the same client at or
/// before `last_applied`.
pub(crate) fn ignored_order(server: &Raft, last_applied: Index, command: &Command, fx: &mut Fx) {
    let mut applied = (1..=last_applied).filter_map(|index| server.log.entry(index)?.content.command());
    if let Some(later) = applied.rfind(|other| other.overtakes(command)) {
        fx.obeys(Overtaken { client: command.client(), seq: command.seq(), later: later.seq() });
    }
}

// Followers and candidates.

pub(crate) fn election_timeout(server: &Raft, fx: &mut Fx) {
    let (heading, test) = match server.role {
        Role::Follower => (FOLLOWERS, "election timeout elapsed as a follower"),
        _ => (CANDIDATES, "election timeout elapsed without a winner"),
    };
    fx.check(|| {
        figure_2(heading, rules::TIMEOUT_STARTS_ELECTION).passed(test.into(), "time for an election")
    });
}

/// Reports that a server boots with a fixed timeout. A random one goes without saying.
pub(crate) fn first_timeout(server: &Raft, fx: &mut Fx) {
    if !fx.is_on::<RandomTimeout>() && server.is_electable() {
        new_timeout(fx);
    }
}

/// Reports whether a candidate's next timeout is random.
pub(crate) fn new_timeout(fx: &mut Fx) {
    fx.obeys(RandomTimeout);
}

/// Reports why a reply to RequestVote is of no use.
pub(crate) fn no_vote_to_count(server: &Raft, fx: &mut Fx) {
    let (test, finding) = match server.role {
        Role::Candidate { .. } => ("voteGranted is false", "no vote"),
        Role::Leader(_) => ("already the leader", "nothing to count"),
        _ => ("no longer a candidate", "nothing to count"),
    };
    fx.check(|| figure_2(CANDIDATES, rules::VOTES_OF_THIS_TERM_ONLY).idle(test.into(), finding));
}

/// Reports the count of votes or pre-votes after `voter`'s has been added.
pub(crate) fn votes(server: &Raft, voters: NodeSet, voter: NodeId, fx: &mut Fx) {
    if fx.is_observed() {
        miscounts::votes(server, voters, Some(voter), fx);
    }
}

/// Returns the card's row for a count of votes or pre-votes.
pub(crate) fn votes_check(server: &Raft, voters: NodeSet, poll: Poll) -> Check {
    match poll {
        Poll::Vote => count_check(server, figure_2(CANDIDATES, rules::MORE_THAN_HALF), "votes from", voters),
        Poll::PreVote => {
            let clause = Clause { paper: "dissertation", heading: "§9.6", rule: rules::ASK_BEFORE_STANDING };
            count_check(server, clause, "pre-votes from", voters)
        }
    }
}

/// Lists the servers that count among `servers`, with their share of each group of voters.
fn count_check(server: &Raft, clause: Clause, what: &str, servers: NodeSet) -> Check {
    let counted = servers.intersection(server.members.counted());
    let names = if counted.is_empty() { "no server".into() } else { counted.listed() };
    let test = format!("{what} {names} ({})", server.members.brief_share(counted));

    if server.members.is_majority(servers) {
        clause.passed(test, "a majority")
    } else {
        clause.idle(test, "no majority yet")
    }
}

// AppendEntries.

/// Reports the entries from `first` to `last`, which are about to be appended.
#[inline]
pub(crate) fn new_entries(server: &Raft, first: Index, last: Index, fx: &mut Fx) {
    // After a gap, which takes a rule that is off, the entries end up at other indexes.
    if first <= server.log.last_index() + 1 {
        fx.check(|| {
            let entries = if first == last {
                format!("entry {first} isn't")
            } else {
                format!("entries {first}–{last} aren't")
            };
            figure_2("AppendEntries 4", rules::PREV_TERM_MATCHES)
                .passed(format!("{entries} in the log"), "append")
        });
    }
}

#[inline]
pub(crate) fn no_new_entries(server: &Raft, request: &AppendEntries, fx: &mut Fx) {
    if request.prev_log_index <= server.log.last_index() {
        fx.check(|| {
            let is_empty = request.entries.is_empty() || request.last_new() <= server.log.compacted().index;
            let test = if is_empty { "entries is empty" } else { "every entry is already in the log" };
            figure_2("AppendEntries 4", rules::KEEP_WHAT_MATCHES).idle(test.into(), "nothing to append")
        });
    }
}

/// Reports how much of the leader's commit index a follower can adopt from a request that ends at `last_new`.
#[inline]
pub(crate) fn commit_limit(
    server: &Raft,
    leader: NodeId,
    leader_commit: Index,
    last_new: Index,
    fx: &mut Fx,
) {
    let (last_index, commit_index) = (server.log.last_index(), server.commit_index);
    fx.obeys(CommitOnlyWhatWasChecked { leader, leader_commit, last_new, last_index, commit_index });
}

/// Reports that a successful reply has to wait, if the request's entries aren't on disk yet.
#[inline]
pub(crate) fn reply_waits_for_disk(server: &Raft, request: &AppendEntries, last_new: Index, fx: &mut Fx) {
    if last_new > request.prev_log_index.max(server.flushing.durable_index) {
        fx.obeys(DiskBeforeSend);
    }
}

// Leaders.

pub(crate) fn elected(term: Term, voters: NodeSet, fx: &mut Fx) {
    fx.fact(|| Fact::Led { term });
    fx.fact(|| Fact::Counted { index: 0, servers: voters.bits() });
}

pub(crate) fn request(server: &Raft, fx: &mut Fx) {
    fx.check(|| {
        let rule = if server.is_leader() { rules::RESPOND_AFTER_APPLYING } else { rules::REDIRECT_WITH_HINT };
        let findings = ["this is the leader", "not the leader"];
        figure_2(LEADERS, rule).passed_if(server.is_leader(), "request from a client".into(), findings)
    });
}

pub(crate) fn heartbeat_due(fx: &mut Fx) {
    let clause = figure_2(LEADERS, rules::SEND_HEARTBEATS);
    fx.check(|| clause.passed("heartbeat interval elapsed".into(), "time for heartbeats"));
}

pub(crate) fn no_longer_leader(fx: &mut Fx) {
    let clause = figure_2(LEADERS, rules::CONFIRMATIONS_OF_THIS_TERM_ONLY);
    fx.check(|| clause.idle("no longer the leader".into(), "nothing to update"));
}

/// Reports a follower's reply to AppendEntries, which the leader is about to act on.
#[inline]
pub(crate) fn append_reply(server: &Raft, from: NodeId, reply: &AppendEntriesReply, fx: &mut Fx) {
    fx.check(|| append_reply_check(server, from, reply));
}

fn append_reply_check(server: &Raft, from: NodeId, reply: &AppendEntriesReply) -> Check {
    let rejection = figure_2(LEADERS, rules::BACK_UP_AND_RETRY);
    match reply.outcome {
        Outcome::Success { match_index, .. } => {
            let clause = figure_2(LEADERS, rules::COUNT_AFTER_CONFIRMATION);
            let known = server.peer(from).map_or(0, |peer| peer.match_index);
            let test = compared("success up to", match_index, &format!("matchIndex[{from}]"), known);
            if match_index > known {
                clause.passed(test, "progress")
            } else {
                clause.idle(test, "nothing new")
            }
        }
        Outcome::Stale => rejection.idle("success is false".into(), "not about the log"),
        _ => rejection
            .failed(format!("success is false at prevLogIndex {}", reply.prev_log_index), "logs differ"),
    }
}

/// Reports how many servers have the entry at `index`, now that `follower` has acknowledged it.
#[inline]
pub(crate) fn acknowledgement(server: &Raft, follower: NodeId, index: Index, fx: &mut Fx) {
    if fx.is_observed() && server.members.counted().has(follower) {
        fx.note(CopyCounted { follower, index, count: Count::of(server, server.replicated_on(index), fx) });
    }
}

/// Reports that the leader's whole log is on its disk, if it is.
pub(crate) fn own_copy(server: &Raft, fx: &mut Fx) {
    let durable_index = server.flushing.durable_index;
    if durable_index == server.log.last_index() {
        fx.note(OwnCopyCounts { durable_index });
    }
}

/// Reports a count of replicas, and which rules keep the leader from counting further.
#[inline]
pub(crate) fn replicas(server: &Raft, replicas: Replicas, fx: &mut Fx) {
    if fx.is_observed() && miscounts::own_match_index(server, fx).is_some() {
        miscounts::replicas(server, replicas.index, replicas.own, fx);
        copies(server, replicas, fx);
    }
}

/// Reports which servers have the entry that was counted, or the next entry to commit if that is later.
pub(crate) fn copies(server: &Raft, Replicas { index, counted, own }: Replicas, fx: &mut Fx) {
    fx.check(|| {
        let index = index.max(server.commit_index + 1);
        let clause = figure_2(LEADERS, rules::MORE_THAN_HALF);
        count_check(server, clause, &format!("matchIndex ≥ {index} on"), server.holders(counted, index, own))
    });
}

/// Reports that the leader is about to commit the entry that it has counted.
#[inline]
pub(crate) fn commit(server: &Raft, Replicas { index, counted, own }: Replicas, fx: &mut Fx) {
    let holders = || server.holders(counted, index, own);
    if fx.is_observed() {
        if server.log.term_at(index).unwrap_or_default() == server.current_term {
            fx.note(OwnEntryCommitted { index, count: Count::of(server, holders(), fx) });
        }
        if let Some(rule) = old_entries_before(server, index) {
            fx.note(rule);
        }
    }

    fx.fact(|| Fact::Committed { index, leading: true });
    fx.fact(|| Fact::Counted { index, servers: holders().bits() });
}

/// Returns the rule that applies if committing up to `index` starts with an entry from an older term.
pub(crate) fn old_entries_before(server: &Raft, index: Index) -> Option<LookPastOldTerms> {
    let first = server.commit_index + 1;
    let first_term = server.log.term_at(first).unwrap_or_default();
    (first_term < server.current_term).then_some(LookPastOldTerms { index, first, first_term })
}
