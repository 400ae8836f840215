//! Leader stickiness (Raft §6; dissertation §4.2.3): a server that is hearing from a leader ignores
//! candidates.
//!
//! This stops a removed or partly disconnected server from deposing a healthy leader with ever higher terms.

use crate::message::{Campaign, Message, RequestVote};
use crate::node::Fx;
use crate::rules::{HearTheSuccessor, IgnoreCandidatesWhileLed, NoElectionDuringLease};
use crate::state::Raft;
use protocol::Time;

/// The `leader-stickiness` option.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stickiness {
    /// Consider every candidate.
    Off,
    /// Ignore candidates for the minimum election timeout after hearing from the leader.
    On,
    /// Ignore candidates until this server's own election timer expires, as hashicorp/raft does. An election
    /// then needs a majority to time out, not just one server.
    OwnTimer,
}

impl Stickiness {
    pub(crate) fn of(keyword: &str) -> Stickiness {
        match keyword {
            "off" => Stickiness::Off,
            "own-timer" => Stickiness::OwnTimer,
            _ => Stickiness::On,
        }
    }
}

impl Raft {
    /// Returns true if `message` is a RequestVote that should be ignored because of leader stickiness or a
    /// lease. The server then doesn't even adopt the candidate's term.
    pub(crate) fn ignores_candidate(&self, now: Time, message: &Message, fx: &mut Fx) -> bool {
        let Message::RequestVote(request) = message else { return false };
        let is_sticky = self.options.leader_stickiness != Stickiness::Off && self.has_live_leader(now);
        let is_bound_by_lease = self.is_bound_by_lease(now);
        if !is_sticky && !is_bound_by_lease {
            return false;
        }

        // The leader itself asked for this election, so it doesn't need protecting from it (dissertation §4.2.3).
        let RequestVote { candidate_id: candidate, term, campaign, .. } = *request;
        if campaign == Campaign::Transfer && fx.obeys(HearTheSuccessor { candidate }) {
            return false;
        }

        let leader = self.leader.unwrap_or(self.id);
        let is_waiting_for_timer = self.is_waiting_for_timer(now);
        let rule = IgnoreCandidatesWhileLed { candidate, leader, term, is_waiting_for_timer };
        fx.refuses(is_bound_by_lease, NoElectionDuringLease { candidate }) || fx.refuses(is_sticky, rule)
    }

    /// Returns true if this server is the leader, or has a leader that it still considers alive.
    pub(crate) fn has_live_leader(&self, now: Time) -> bool {
        // A learner never times out, so waiting for its own timer would tie it to a lost leader for good. It may
        // have been promoted without knowing it, and then its vote is needed.
        let has_timer = self.is_electable() || self.options.earlier.learners_wait_forever;
        let waits = self.options.leader_stickiness == Stickiness::OwnTimer && has_timer;

        self.is_leader() || self.leader.is_some() && (waits || self.is_leader_recent(now))
    }

    /// Returns true if this server hasn't heard from its leader recently, so only its own election timer is
    /// holding it back.
    pub(crate) fn is_waiting_for_timer(&self, now: Time) -> bool {
        !self.is_leader() && !self.is_leader_recent(now)
    }

    /// Returns true if this server has heard from the leader within the minimum election timeout.
    pub(crate) fn is_leader_recent(&self, now: Time) -> bool {
        now - self.last_heartbeat_at < self.options.election_timeout_min
    }
}
