//! Phase 1: discovery (Zab 1.0, phase 1; DSN'11, phase 1).
//!
//! The elected leader collects a quorum's accepted epochs and picks a higher one. Accepting the new epoch
//! stops each follower from joining an earlier leader. The leader also checks that no follower in the quorum
//! has a more recent history than its own.

use crate::election::StateSummary;
use crate::history::{Txn, Zxid};
use crate::leader::{Handshake, Introduction, Learner};
use crate::message::Packet;
use crate::node::{Fx, Phase, Role, Zab};
use crate::rules::{
    AcceptNoEarlierEpoch, AckAnEpochOnce, EpochAboveAll, LeaderKnowsMost, NewleaderQuorumFirst,
};
use crate::snapshot::Snapshot;
use crate::{narrate, without};
use protocol::{Fact, NodeId, Term, Time};
use std::sync::Arc;

impl Zab {
    /// Handles FOLLOWERINFO from a server that wants to follow this one.
    pub(crate) fn on_follower_info(
        &mut self,
        now: Time,
        from: NodeId,
        introduction: Introduction,
        fx: &mut Fx,
    ) {
        match &mut self.role {
            // The sender finished the election first, so remember it until this server finishes too.
            Role::Looking(looking) => {
                looking.forget(from);
                looking.early.push((from, introduction));
            }
            Role::Following(_) => {}
            Role::Leading(leading) => {
                let epoch = leading.epoch;
                let Some(learner) = leading.learner(from) else { return };
                let Introduction { connection, accepted_epoch } = introduction;
                let handshake = Handshake::Connected;
                *learner = Learner {
                    handshake,
                    connection,
                    accepted_epoch,
                    last_message_at: now,
                    ..Learner::default()
                };

                match epoch {
                    Some(epoch) => {
                        narrate::late_follower(epoch, fx);
                        fx.send_when_durable(from, self.message_to(from, Packet::LeaderInfo { epoch }));
                    }
                    None => self.propose_epoch(fx),
                }
            }
        }
    }

    /// Picks the new epoch once a quorum, including the leader, has sent FOLLOWERINFO. It is one more than
    /// the highest epoch that any of them has accepted.
    pub(crate) fn propose_epoch(&mut self, fx: &mut Fx) {
        let Role::Leading(leading) = &self.role else { return };
        let connected = leading.at_least(Handshake::Connected);
        if leading.epoch.is_some() {
            return;
        }

        narrate::follower_infos(self, connected, fx);
        if !self.is_quorum(connected.len() + 1, fx) {
            return;
        }

        let accepted = connected.iter().map(|node| leading.learners[node.slot()].accepted_epoch);
        let highest = accepted.fold(self.accepted_epoch, Term::max);
        let own = self.accepted_epoch;
        let mut epoch = highest.next();
        if !fx.obeys(EpochAboveAll { highest, own, epoch }) {
            epoch = without::epoch_above_all(own);
        }

        let write = self.accept_epoch(epoch, fx);
        let Role::Leading(leading) = &mut self.role else { return };
        leading.epoch = Some(epoch);
        leading.accepted_epoch_write = write;

        for node in connected.iter() {
            fx.send_when_durable(node, self.message_to(node, Packet::LeaderInfo { epoch }));
        }
    }

    /// Handles LEADERINFO on a follower (`registerWithLeader`).
    ///
    /// The follower accepts a new epoch. If it has already accepted the same epoch, possibly from another
    /// leader, it replies but isn't counted. An earlier epoch means that the leader is out of date.
    pub(crate) fn on_leader_info(&mut self, leader: NodeId, epoch: Term, fx: &mut Fx) {
        let accepted = self.accepted_epoch;
        if fx.refuses(epoch < accepted, AcceptNoEarlierEpoch { leader, epoch, accepted }) {
            return self.look_for_leader(fx);
        }

        let counts = fx.allows(epoch != accepted, AckAnEpochOnce { leader, epoch, accepted });
        if epoch != accepted {
            self.accept_epoch(epoch, fx);
        }
        if let Role::Following(following) = &mut self.role {
            following.epoch = Some(epoch);
            following.phase = Phase::Synchronization;
        }

        let current_epoch = counts.then_some(self.current_epoch);
        let last_zxid = self.last_logged_zxid(fx);

        // The history is only sent to a leader that may adopt it.
        let takes_over = self.options.leader_takes_over;
        let last_sent = if takes_over { self.history.last_index() } else { 0 };
        let snapshot = self.snapshot.clone().filter(|_| takes_over);
        let txns = self.history.between(0, last_sent);

        let packet = Packet::AckEpoch { epoch, current_epoch, last_zxid, snapshot, txns };
        fx.send_when_durable(leader, self.message_to(leader, packet));
    }

    /// Handles ACKEPOCH on the leader.
    ///
    /// If the follower has a more recent history, the leader steps down so that a better one can be elected.
    /// An oracle would just pick the same server again, so in that mode the leader adopts the follower's
    /// history instead (DSN'11, phase 1).
    pub(crate) fn on_ack_epoch(
        &mut self,
        from: NodeId,
        current_epoch: Option<Term>,
        last_zxid: Zxid,
        snapshot: Option<Arc<Snapshot>>,
        txns: Vec<Txn>,
        fx: &mut Fx,
    ) {
        let handshake = if current_epoch.is_some() { Handshake::EpochAcked } else { Handshake::Repeated };
        if let Role::Leading(leading) = &mut self.role
            && let Some(learner) = leading.learner(from)
        {
            learner.handshake = handshake;
            learner.last_zxid = last_zxid;
        }

        // Once discovery is over, a latecomer goes straight to synchronization.
        if self.phase() != Some(Phase::Discovery) {
            return self.sync_follower(from, fx);
        }

        if let Some(current_epoch) = current_epoch {
            let own = StateSummary { current_epoch: self.current_epoch, last_zxid: self.history.last_zxid() };
            let theirs = StateSummary { current_epoch, last_zxid };
            narrate::follower_history(theirs, own, fx);

            let knows_more = theirs.is_more_recent_than(from, own, self.id, fx);
            let takes_over = self.options.leader_takes_over;
            if !fx.allows(!knows_more, LeaderKnowsMost { follower: from, last_zxid, takes_over }) {
                if !takes_over {
                    return self.look_for_leader(fx);
                }
                let plan = self.plan_to_adopt(snapshot, txns);
                self.synchronize(plan, fx);
                self.enter_epoch(current_epoch, fx);
            }
        }

        self.count_epoch_acks(fx);
    }

    /// Ends discovery once a quorum has sent ACKEPOCH. The epoch now belongs to this leader, and its log
    /// becomes the epoch's initial history.
    pub(crate) fn count_epoch_acks(&mut self, fx: &mut Fx) {
        let Role::Leading(leading) = &self.role else { return };
        let (Phase::Discovery, Some(epoch)) = (leading.phase, leading.epoch) else { return };

        // The leader only counts itself once its own `acceptedEpoch` is on disk.
        let mut acked = leading.at_least(Handshake::EpochAcked);
        if leading.accepted_epoch_write <= self.flushing.done {
            acked = acked.with(self.id);
        }

        narrate::epoch_acks(self, acked, fx);
        if !acked.has(self.id) || !self.is_quorum(acked.len(), fx) {
            return;
        }

        let write = self.enter_epoch(epoch, fx);
        fx.fact(|| Fact::Led { term: epoch });
        fx.fact(|| Fact::Counted { index: 0, servers: acked.bits() });

        let Role::Leading(leading) = &mut self.role else { return };
        leading.phase = Phase::Synchronization;
        leading.current_epoch_write = write;
        leading.initial = self.history.last_index();

        // A follower whose ACKEPOCH didn't count still needs the history.
        let followers = leading.at_least(Handshake::Repeated);
        self.start_pinging(fx);
        followers.iter().for_each(|node| self.sync_follower(node, fx));

        narrate::new_leader_sent(self, fx);
        if !fx.is_on::<NewleaderQuorumFirst>() {
            without::newleader_quorum_first(self, fx);
        }
    }
}
