//! The leader, which assigns values to slots once its ballot has been adopted.
//!
//! It must first re-propose the values that the promises reported. After that it proposes client commands in
//! consecutive slots, until a higher ballot *preempts* it. It doesn't wait for one slot to be decided before
//! proposing the next, but the *window* limits how far it can get ahead of execution.

use crate::multi::commander::Commander;
use crate::multi::display::spec::{ELECTION, HEARTBEAT};
use crate::multi::message::{Message, PValue};
use crate::multi::node::{Fx, MultiPaxos};
use crate::multi::replica::Pending;
use crate::multi::rules::{
    AdoptReportedValue, AnswerAfterExecution, BackOff, FillHoles, LeaderRestartsTimer, MinorityReportCounts,
    OneValuePerSlot, Window, YieldToHigherBallot,
};
use crate::multi::scout::Scout;
use crate::multi::slots::Slot;
use crate::multi::{narrate, without};
use crate::proposal::{Ballot, Proposal, Value};
use crate::quorum::bits;
use protocol::{Command, Fact, NodeId};
use std::collections::VecDeque;

/// Whether a server is leading. Its acceptor, learner and replica are always active.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Role {
    /// It has no ballot of its own.
    Follower,
    /// Phase 1: it is waiting for promises.
    Preparing(Scout),
    /// Its ballot has been adopted.
    Leader(Leader),
}

/// A leader's state, which is discarded when it is preempted.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Leader {
    pub(crate) ballot: Ballot,
    /// The next free slot.
    pub(crate) slot_in: Slot,
    /// The proposals not yet known to be decided, oldest first.
    pub(crate) commanders: Vec<Commander>,
    /// Commands waiting for room in the window.
    pub(crate) queue: VecDeque<Command>,
    /// Clients waiting for the outcome of a proposed command.
    pub(crate) pending: Vec<Pending>,
}

impl MultiPaxos {
    /// Starts a new ballot when we haven't heard from a leader for too long, or our last ballot didn't get
    /// enough promises.
    pub(crate) fn on_election_timeout(&mut self, fx: &mut Fx) {
        if !matches!(self.role, Role::Leader(_)) {
            self.start_ballot(fx);
        }
    }

    /// Becomes the leader once a majority has promised our ballot. Re-proposes the reported values and fills
    /// any holes between them.
    pub(crate) fn adopted(&mut self, scout: &Scout, fx: &mut Fx) {
        let ballot = scout.ballot;
        fx.fact(|| Fact::Led { term: ballot });
        let promisers = bits(scout.promises.iter().map(|(node, _)| node));
        fx.fact(|| Fact::Counted { index: 0, servers: promisers });

        let last = scout.last_slot().max(self.decisions.last()).max(self.acceptor.compacted());
        let mut slot_in = last + 1;
        let mut proposals = Vec::new();
        for slot in (scout.from_slot..=last).filter(|slot| !self.is_decided(*slot)) {
            let Some(Proposal { ballot: theirs, value }) = scout.pmax(slot, fx) else {
                // Nothing has been chosen here, but an empty slot would block the execution of later ones.
                if fx.obeys(FillHoles { slot }) {
                    proposals.push((slot, Value::Noop));
                }
                continue;
            };

            // Even a single report may be of a chosen value, because we haven't heard from every acceptor.
            if scout.is_minority_report(slot, *theirs, self.servers.len())
                && !fx.obeys(MinorityReportCounts { slot, ballot: *theirs })
            {
                proposals.push((slot, without::minority_report_counts()));
            } else if fx.obeys(AdoptReportedValue { slot, reported: *theirs }) {
                proposals.push((slot, value.clone()));
            } else {
                // With the rule off, the slot is treated as free for a client's command.
                slot_in = slot_in.min(slot);
            }
        }

        self.role = Role::Leader(Leader {
            ballot,
            slot_in,
            commanders: Vec::new(),
            queue: VecDeque::new(),
            pending: Vec::new(),
        });
        self.leader = Some(self.id);
        fx.cancel_timer(ELECTION);

        for (slot, value) in proposals {
            self.propose(slot, value, fx);
        }
        self.on_heartbeat_timeout(fx);
    }

    /// Proposes queued commands until the window is full.
    pub(crate) fn propose_waiting(&mut self, fx: &mut Fx) {
        while let Some((slot, command)) = self.next_to_propose(fx) {
            let client = command.client();
            self.await_outcome(slot, &command);
            self.propose(slot, Value::Command(command.clone()), fx);
            if !fx.obeys(AnswerAfterExecution { client, slot }) {
                without::answer_after_execution(self, &command, fx);
            }
        }
    }

    fn next_to_propose(&mut self, fx: &mut Fx) -> Option<(Slot, Command)> {
        let slot_out = self.slot_out;
        let window = self.options.window;
        let compacted = self.acceptor.compacted();
        let Role::Leader(leader) = &mut self.role else { return None };
        if leader.queue.is_empty() {
            return None;
        }

        let is_taken = |slot: Slot, leader: &Leader| {
            slot <= compacted
                || self.decisions.get(slot).is_some()
                || leader.commanders.iter().any(|commander| commander.slot == slot)
        };
        while is_taken(leader.slot_in, leader) {
            leader.slot_in += 1;
        }

        let mut slot = leader.slot_in;
        if let Some(previous) = leader.commanders.last()
            && !fx.obeys(OneValuePerSlot { last: previous.slot, ballot: leader.ballot, next: slot })
        {
            slot = without::one_value_a_slot(previous);
        }

        let is_in_window = slot < slot_out.saturating_add(window);
        if !fx.allows(is_in_window, Window { slot, slot_out }) {
            return None;
        }

        narrate::free_slot(slot, leader.ballot, fx);
        leader.queue.pop_front().map(|command| (slot, command))
    }

    /// Sends heartbeats, and resends any proposals that may have been lost.
    pub(crate) fn on_heartbeat_timeout(&mut self, fx: &mut Fx) {
        let decided = self.decided_up_to;
        let Role::Leader(leader) = &mut self.role else { return };
        let ballot = leader.ballot;
        let unanswered: Vec<PValue> =
            leader.commanders.iter_mut().filter_map(|commander| commander.unanswered(ballot)).collect();

        self.outbox.send_all(self.others(), &Message::Heartbeat { ballot, decided }, false, fx);
        for pvalue in unanswered {
            self.resend_proposal(&pvalue, fx);
        }

        let interval = self.options.heartbeat_interval;
        fx.set_timer(HEARTBEAT, interval, interval);
    }

    /// Abandons our ballot if `by` is higher.
    ///
    /// If we carried on, every acceptor that has promised the higher ballot would refuse us. Worse, our
    /// heartbeats could pass off its decisions as our own ballot's.
    pub(crate) fn preempted(&mut self, by: Ballot, fx: &mut Fx) {
        self.highest_seen = self.highest_seen.max(by);
        let Some(mine) = self.ballot().filter(|mine| *mine < by) else { return };
        if !fx.obeys(YieldToHigherBallot { ballot: mine, higher: by }) {
            return;
        }

        let previous_role = std::mem::replace(&mut self.role, Role::Follower);
        self.leader = None;
        fx.cancel_timer(HEARTBEAT);
        if fx.obeys(BackOff { higher: by }) {
            self.restart_election_timer(fx);
        } else {
            without::back_off(fx);
        }

        if let Role::Leader(leader) = previous_role {
            self.dismiss_clients(leader, fx);
        }
    }

    /// Records a message from a leader whose ballot isn't below our promise.
    pub(crate) fn heard_leader(&mut self, leader: NodeId, ballot: Ballot, fx: &mut Fx) {
        // A ballot below that of a leader we have already heard from means that the message was delayed.
        if leader == self.id || !matches!(self.role, Role::Follower) || ballot < self.heard_ballot {
            return;
        }

        if !self.options.trusts_latest_sender {
            self.heard_ballot = ballot;
        }
        self.leader = Some(leader);
        if fx.obeys(LeaderRestartsTimer { leader }) {
            self.restart_election_timer(fx);
        }
    }

    /// Returns the ballot that this server is preparing or leading, if any.
    pub(crate) fn ballot(&self) -> Option<Ballot> {
        match &self.role {
            Role::Follower => None,
            Role::Preparing(scout) => Some(scout.ballot),
            Role::Leader(leader) => Some(leader.ballot),
        }
    }

    pub(crate) fn restart_election_timer(&self, fx: &mut Fx) {
        fx.set_timer(ELECTION, self.options.election_timeout_min, self.options.election_timeout_max);
    }
}
