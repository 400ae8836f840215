//! *Cluster membership changes* (dissertation chapter 4; Raft §6): adding and removing servers while the
//! cluster keeps running.
//!
//! Adding or removing a single server is safe in one step, because every majority of the old members overlaps
//! every majority of the new ones. Changing several at once needs *joint consensus*: until the change is
//! committed, decisions need a majority of the old members **and** a majority of the new ones.

use crate::node::Fx;
use crate::options::Options;
use crate::rules::{
    CatchUpBeforeVoting, CaughtUp, CommitBeforeChange, GiveUpAdding, JointConsensus, OneChangeAtATime,
    StepDownWhenRemoved,
};
use crate::state::{Leader, Raft, Role};
use protocol::{Content, HasRule, Index, MemberChange, Members, NodeId, NodeSet, Rule, Time};
use std::collections::VecDeque;
use std::sync::Arc;

/// The membership changes that a leader has been asked to make.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Changes {
    /// Changes that haven't been appended to the log yet, oldest first.
    queue: VecDeque<MemberChange>,
    /// The progress of each learner that is waiting to be promoted.
    rounds: Vec<Round>,
}

/// The number of rounds a learner gets to catch up.
const MAX_ROUNDS: usize = 10;

/// One round of catching up, in which a learner receives the entries that the leader had when the round began
/// (dissertation §4.2.1).
#[derive(Clone, Copy, Debug, Hash)]
struct Round {
    node: NodeId,
    /// The current round, counting from 1.
    number: usize,
    up_to: Index,
    since: Time,
    /// The learner's latest position.
    reached: Reached,
    /// When the learner last made progress.
    progressed_at: Time,
}

/// How far replication to a learner has got.
#[derive(Clone, Copy, Debug, Hash)]
struct Reached {
    match_index: Index,
    /// Moves backwards while the leader searches for the last entry that both logs share.
    next_index: Index,
    /// How much of a snapshot the learner has received.
    offset: usize,
}

/// Whether the learners waiting for promotion have caught up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CatchingUp {
    /// They are close enough to the leader that they won't hold up the cluster.
    Done,
    /// They need more time.
    Behind,
    /// One of them is taking too long.
    GivenUp,
}

impl Reached {
    fn by(node: NodeId, leader: &Leader) -> Reached {
        let peer = leader.peers[node.slot()];
        let outgoing = leader.outgoing.iter().find(|outgoing| outgoing.to == node);
        let offset = outgoing.map_or(0, |outgoing| outgoing.offset);
        Reached { match_index: peer.match_index, next_index: peer.next_index, offset }
    }

    fn is_beyond(self, before: Reached) -> bool {
        self.match_index > before.match_index
            || self.next_index < before.next_index
            || self.offset > before.offset
    }
}

impl Round {
    /// Starts the first round. `last` is the leader's last log index.
    fn first(node: NodeId, last: Index, now: Time, reached: Reached) -> Round {
        Round { node, number: 1, up_to: last, since: now, reached, progressed_at: now }
    }

    /// Renumbers the learner.
    fn renamed(self, name: impl Fn(NodeId) -> NodeId) -> Round {
        Round { node: name(self.node), ..self }
    }

    /// Records the learner's progress. It has caught up once a round takes less than an election timeout.
    fn record_progress(&mut self, now: Time, reached: Reached, last: Index, options: &Options) -> CatchingUp {
        let waits_forever = options.earlier.waits_for_joining;
        if reached.is_beyond(self.reached) {
            self.progressed_at = now;
        }
        self.reached = reached;

        while reached.match_index >= self.up_to {
            if now - self.since < options.election_timeout_min {
                // The change may still have to wait for something else. Don't count that time against the
                // learner.
                self.since = if waits_forever { self.since } else { now };
                return CatchingUp::Done;
            }

            self.number += 1;
            self.up_to = last;
            self.since = now;
            if waits_forever {
                return CatchingUp::Behind;
            }
        }

        let is_stuck = now - self.progressed_at >= options.election_timeout_max;
        if !waits_forever && (is_stuck || self.number > MAX_ROUNDS) {
            CatchingUp::GivenUp
        } else {
            CatchingUp::Behind
        }
    }
}

impl Changes {
    /// Renumbers the servers in every pending change.
    pub(crate) fn renamed(self, node: impl Fn(NodeId) -> NodeId) -> Changes {
        let mut rounds: Vec<Round> = self.rounds.into_iter().map(|round| round.renamed(&node)).collect();
        protocol::sort_by_key(&mut rounds, |round| round.node);
        Changes { queue: self.queue.into_iter().map(|change| change.renamed(&node)).collect(), rounds }
    }
}

impl Raft {
    /// Handles a request for a membership change: `AddServer` or `RemoveServer` in dissertation Fig. 4.1.
    pub(crate) fn on_change_members(&mut self, now: Time, change: MemberChange, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        if !leader.changes.queue.contains(&change) {
            leader.changes.queue.push_back(change);
            self.change_members(now, true, fx);
        }
    }

    /// Returns true if this server is the leader and has a membership change to start or finish.
    #[inline]
    pub(crate) fn has_changes(&self) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        !leader.changes.queue.is_empty() || self.configurations.is_joint()
    }

    /// Advances the pending changes as far as possible. Called after each of the leader's steps.
    pub(crate) fn change_members(&mut self, now: Time, is_new_request: bool, fx: &mut Fx) {
        while self.advance_change(now, is_new_request, fx) && !self.options.earlier.delays_next_change {}
    }

    /// Advances the first pending change. Returns true if it was resolved without appending an entry, so the
    /// next one can start.
    fn advance_change(&mut self, now: Time, is_new_request: bool, fx: &mut Fx) -> bool {
        let Role::Leader(leader) = &self.role else { return false };

        // Each change applies to the latest configuration.
        let (index, latest) = self.configurations.latest();
        let Members { voters, learners, .. } = latest;
        if latest.is_joint() {
            // A committed joint configuration is followed by the new members alone (Raft §6).
            if index <= self.commit_index {
                self.propose_members(Members { learners, ..Members::of(voters) }, fx);
            }
            return false;
        }

        let Some(change) = leader.changes.queue.front().copied() else { return false };
        // Never remove the last member: an empty cluster could never be changed again.
        let wanted = Some(change.applied_to(voters)).filter(|wanted| !wanted.is_empty()).unwrap_or(voters);
        let joining = wanted.difference(voters);
        let new = joining.difference(learners);

        let catching_up = if new.is_empty() { self.catch_up(now, joining, fx) } else { CatchingUp::Done };
        if catching_up == CatchingUp::GivenUp {
            self.end_change(learners.difference(joining));
            return true;
        }
        if catching_up == CatchingUp::Behind || !self.may_change(is_new_request, fx) {
            return false;
        }

        if !new.is_empty() && fx.obeys(CatchUpBeforeVoting { servers: new }) {
            self.propose_members(Members { learners: learners.union(new), ..Members::of(voters) }, fx);
            return false;
        }

        let caught_up = joining.intersection(learners);
        if !caught_up.is_empty() && fx.is_on::<CatchUpBeforeVoting>() {
            fx.note(CaughtUp { servers: caught_up });
        }

        let mut next = Members { learners: learners.difference(wanted), ..Members::of(wanted) };
        match change {
            MemberChange::Remove(node) => next.learners = next.learners.without(node),
            // The server may have become a voter while this change was queued.
            MemberChange::Learn(node) if !voters.has(node) => next.learners = next.learners.with(node),
            _ => {}
        }

        let changed = joining.len() + voters.difference(wanted).len();
        if changed > 1 && fx.obeys(JointConsensus { changed }) {
            next.old_voters = voters;
        }

        self.end_change(next.learners);
        if next != latest {
            self.propose_members(next, fx);
        }
        next == latest
    }

    /// Dequeues the first change, which has been appended or abandoned. Progress is only kept for `learners`.
    fn end_change(&mut self, learners: NodeSet) {
        if let Role::Leader(leader) = &mut self.role {
            leader.changes.queue.pop_front();
            leader.changes.rounds.retain(|round| learners.has(round.node));
        }
    }

    /// Appends the new configuration, which takes effect immediately (steps 3 and 4 of `AddServer`, 2 and 3
    /// of `RemoveServer`).
    fn propose_members(&mut self, members: Members, fx: &mut Fx) {
        self.propose(Content::Members(Arc::new(members)), fx);
    }

    /// Returns true if another configuration can be appended now.
    fn may_change(&self, is_new_request: bool, fx: &mut Fx) -> bool {
        let (last, _) = self.configurations.latest();
        let commit = self.commit_index;
        let term = self.current_term;
        let has_own_commit = self.log.term_at(commit) == Some(term);

        allows_change(last <= commit, OneChangeAtATime { previous: last }, is_new_request, fx)
            && allows_change(has_own_commit, CommitBeforeChange { term }, is_new_request, fx)
    }

    /// Checks whether `learners` have caught up (dissertation Fig. 4.1, step 2 of `AddServer`). Later changes
    /// wait in the meantime.
    fn catch_up(&mut self, now: Time, learners: NodeSet, fx: &mut Fx) -> CatchingUp {
        let last = self.log.last_index();
        let Role::Leader(leader) = &mut self.role else { return CatchingUp::Behind };
        if !fx.is_on::<CatchUpBeforeVoting>() {
            return CatchingUp::Done;
        }

        let mut status = CatchingUp::Done;
        for node in learners.iter() {
            let reached = Reached::by(node, leader);
            let rounds = &mut leader.changes.rounds;
            let position = rounds.iter().position(|round| round.node == node).unwrap_or_else(|| {
                rounds.push(Round::first(node, last, now, reached));
                rounds.len() - 1
            });

            let round = &mut rounds[position];
            match round.record_progress(now, reached, last, &self.options) {
                CatchingUp::Done => {}
                CatchingUp::Behind => status = CatchingUp::Behind,
                CatchingUp::GivenUp => {
                    let rounds = if round.number > MAX_ROUNDS { MAX_ROUNDS } else { 0 };
                    if fx.obeys(GiveUpAdding { learner: node, rounds }) {
                        return CatchingUp::GivenUp;
                    }
                    *round = Round::first(node, last, now, reached);
                    status = CatchingUp::Behind;
                }
            }
        }
        status
    }

    /// Steps down if the change that removes this leader has just been committed (dissertation §4.2.2). `before` is
    /// the previous commit index.
    pub(crate) fn step_down_if_removed(&mut self, before: Index, fx: &mut Fx) {
        let (index, members) = self.configurations.latest();
        if before < index
            && index <= self.commit_index
            && !members.counted().has(self.id)
            && fx.obeys(StepDownWhenRemoved { index })
        {
            self.leader = None;
            self.become_follower(fx);
        }
    }
}

/// Checks a rule that can delay a change. The delay is reported only once, when the change is requested.
fn allows_change<R: Rule>(condition: bool, rule: R, is_new_request: bool, fx: &mut Fx) -> bool
where
    Raft: HasRule<R>,
{
    (condition || is_new_request || !fx.is_on::<R>()) && fx.allows(condition, rule)
}
