//! Reads that bypass the log, using ReadIndex (Raft §8; dissertation §6.4). Leases are in `options/lease.rs`.
//!
//! A leader can't simply read from its state machine, because another leader may have been elected and
//! committed newer writes without its knowledge. So it first confirms that it is still the leader, and waits
//! until it has applied everything that was committed when the read arrived.

use crate::node::Fx;
use crate::options::lease::Lease;
use crate::rules::{CommitBeforeReads, ConfirmLeadershipBeforeReads, HeartbeatsAfterTheRead, ReadUnderLease};
use crate::state::{Raft, Role};
use crate::without;
use protocol::{
    Answer, Awaited, Command, Fact, Index, NodeId, NodeSet, ReadCheck, Time, majority, reached_by,
};
use std::collections::VecDeque;

/// The `reads` option: how a leader answers reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Reads {
    /// Append each read to the log like any other command.
    Log,
    /// Confirm leadership with a majority for each read.
    ReadIndex,
    /// Skip that confirmation while holding a lease, during which a majority won't elect another leader.
    Lease,
    /// Answer without any checks. This is unsafe, because the result may be stale.
    Local,
}

/// A read that is waiting to be answered.
#[derive(Clone, Debug, Hash)]
struct Read {
    command: Command,
    /// The paper's `readIndex`: the state machine must have applied the log up to here.
    read_index: Index,
    /// A majority must have acknowledged this heartbeat round or a later one.
    round: u32,
}

/// A leader's state for reads.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct LeaderReads {
    /// The latest heartbeat round. Rounds are numbered so that a reply can be matched to its heartbeat.
    pub(crate) round: u32,
    /// The latest round that each server has acknowledged, indexed by server slot.
    answered: Vec<u32>,
    waiting: VecDeque<Read>,
    pub(crate) lease: Lease,
}

impl LeaderReads {
    pub(crate) fn of(servers: usize) -> LeaderReads {
        LeaderReads { answered: vec![0; servers], ..LeaderReads::default() }
    }

    /// Renumbers the servers.
    pub(crate) fn renamed(self, slots: impl Fn(&[u32]) -> Vec<u32>) -> LeaderReads {
        LeaderReads { answered: slots(&self.answered), ..self }
    }

    /// Returns the number of waiting reads.
    pub(crate) fn waiting(&self) -> usize {
        self.waiting.len()
    }
}

impl Raft {
    /// Handles a client's read on the leader (dissertation §6.4, steps 1 to 5).
    pub(crate) fn on_read(&mut self, now: Time, command: &Command, fx: &mut Fx) {
        if self.options.reads == Reads::Local {
            return self.answer_read(command, fx);
        }

        let Role::Leader(leader) = &self.role else { return };
        // Ignore a retry of a read that is already waiting.
        if leader.reads.waiting.iter().any(|read| read.command == *command) {
            return;
        }

        let read_index = self.read_index(command, fx);
        let round = self.round_for_read(now, command, fx);
        if let Role::Leader(leader) = &mut self.role {
            leader.reads.waiting.push_back(Read { command: command.clone(), read_index, round });
        }
        if round > 0 {
            self.report_unconfirmed_read(fx);
        }
        self.answer_waiting_reads(fx);
    }

    /// Lets the heartbeats that are about to be sent renew a lease or confirm a waiting read.
    pub(crate) fn use_heartbeats_for_reads(&mut self, now: Time, fx: &mut Fx) {
        self.ask_for_lease(now);
        self.report_unconfirmed_read(fx);
    }

    /// Reports that the heartbeats of this step are for a read, if one is waiting for confirmation.
    fn report_unconfirmed_read(&self, fx: &mut Fx) {
        let Role::Leader(leader) = &self.role else { return };
        if let Some(read) = leader.reads.waiting.back().filter(|read| read.round > self.confirmed_round()) {
            fx.fact(|| Fact::read(&read.command, ReadCheck::Asking(self.confirmers(read.round))));
        }
    }

    /// Returns the servers that have acknowledged a heartbeat round or a later one, including the leader.
    fn confirmers(&self, round: u32) -> NodeSet {
        let Role::Leader(leader) = &self.role else { return NodeSet::default() };
        NodeSet::of(self.others().filter(|node| leader.reads.answered[node.slot()] >= round)).with(self.id)
    }

    /// Steps 1 and 2: returns the index that must be applied before the read is answered, normally the commit
    /// index. A new leader has every committed entry, but doesn't know which ones they are until it commits
    /// an entry from its own term.
    fn read_index(&self, command: &Command, fx: &mut Fx) -> Index {
        let is_own = |index: &Index| self.log.term_at(*index) == Some(self.current_term);
        if is_own(&self.commit_index) {
            return self.commit_index;
        }

        let last = self.log.last_index();
        let first_own = (self.commit_index + 1..=last).find(is_own).unwrap_or(last + 1);
        if fx.obeys(CommitBeforeReads { client: command.client(), term: self.current_term }) {
            fx.fact(|| Fact::awaits(command, Awaited::OwnEntry));
            first_own
        } else {
            self.commit_index
        }
    }

    /// Step 3: returns the heartbeat round that a majority must acknowledge before the read is answered, or 0
    /// if no confirmation is needed.
    fn round_for_read(&mut self, now: Time, command: &Command, fx: &mut Fx) -> u32 {
        let client = command.client();
        if self.has_lease(now) {
            fx.note(ReadUnderLease { client });
            fx.fact(|| Fact::read(command, ReadCheck::Leased));
            return 0;
        }
        if !fx.obeys(ConfirmLeadershipBeforeReads { client }) {
            return without::confirm_leadership_before_reads();
        }

        let has_lease_expired = self.lease_until().is_some();
        fx.fact(|| Fact::awaits(command, Awaited::Confirmation { has_lease_expired }));

        let before = self.begin_round(now);
        self.send_heartbeats(fx);
        if before > 0 && !fx.obeys(HeartbeatsAfterTheRead { client }) {
            return without::heartbeats_after_the_read(before);
        }
        before + 1
    }

    /// Returns the heartbeat round to put in outgoing messages.
    pub(crate) fn round(&self) -> u32 {
        if let Role::Leader(leader) = &self.role { leader.reads.round } else { 0 }
    }

    /// Starts a new heartbeat round and returns the previous round's number.
    pub(crate) fn begin_round(&mut self, now: Time) -> u32 {
        let Role::Leader(leader) = &mut self.role else { return 0 };
        let before = leader.reads.round;
        leader.reads.round += 1;
        if self.options.reads == Reads::Lease {
            leader.reads.lease.begin_round(leader.reads.round, now);
        }
        before
    }

    /// Records that a follower acknowledged `round`, which proves that it still followed this leader at the
    /// time.
    pub(crate) fn record_reply_for_reads(&mut self, now: Time, from: NodeId, round: u32, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(answered) = leader.reads.answered.get_mut(from.slot()).filter(|last| **last < round) else {
            return;
        };

        *answered = round;
        self.renew_lease(now, fx);
        self.answer_waiting_reads(fx);
    }

    /// Returns the latest heartbeat round acknowledged by a majority, including the leader.
    pub(crate) fn confirmed_round(&self) -> u32 {
        let Role::Leader(leader) = &self.role else { return 0 };
        let round = |node: NodeId| {
            if node == self.id { leader.reads.round } else { leader.reads.answered[node.slot()] }
        };
        let by_majority =
            |group: NodeSet| reached_by(majority(group.len()), group.iter().map(round)).unwrap_or(0);
        self.members.groups().map(by_majority).min().unwrap_or(0)
    }

    /// Steps 4 and 5: answers every waiting read that is ready.
    pub(crate) fn answer_waiting_reads(&mut self, fx: &mut Fx) {
        if !matches!(&self.role, Role::Leader(leader) if leader.reads.waiting() > 0) {
            return;
        }

        let applied = self.last_applied;
        let confirmed = self.confirmed_round();
        let is_ready = |read: &mut Read| read.read_index <= applied && read.round <= confirmed;
        while let Role::Leader(leader) = &mut self.role
            && let Some(read) = leader.reads.waiting.pop_front_if(is_ready)
        {
            if read.round > 0 {
                fx.fact(|| Fact::read(&read.command, ReadCheck::Confirmed(self.confirmers(read.round))));
            }
            self.answer_read(&read.command, fx);
        }
    }

    /// Answers a read from the state machine without changing it.
    fn answer_read(&self, command: &Command, fx: &mut Fx) {
        let (reply, _) = command.op().run(self.state_machine.value(command.op().key()));
        fx.answer(command.client(), command.seq(), Answer::Done(reply));
    }

    /// Rejects the waiting reads when a leader steps down. Reads have no side effects, so clients can safely
    /// retry them elsewhere.
    pub(crate) fn reject_reads(&self, reads: LeaderReads, fx: &mut Fx) {
        for Read { command, .. } in reads.waiting {
            fx.answer(command.client(), command.seq(), Answer::NotLeader { hint: None });
        }
    }
}
