//! CheckQuorum (dissertation §6.2): a leader steps down if it stops hearing from a majority.
//!
//! Without it, a partitioned leader keeps accepting commands that it can never commit.

use crate::node::{ELECTION, Fx};
use crate::rules::StepDownWithoutQuorum;
use crate::state::{Raft, Role};
use protocol::{NodeId, NodeSet};

/// The `check-quorum` option.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CheckQuorum {
    /// A leader stays in place even if nobody replies.
    Off,
    /// A leader steps down after an election timeout without replies from a majority.
    On,
    /// A leader steps down after half the minimum election timeout. This matches the usual setting of what
    /// hashicorp/raft calls the leader lease.
    Half,
}

impl CheckQuorum {
    pub(crate) fn of(keyword: &str) -> CheckQuorum {
        match keyword {
            "off" => CheckQuorum::Off,
            "half" => CheckQuorum::Half,
            _ => CheckQuorum::On,
        }
    }
}

impl Raft {
    /// Stops a new leader's election timer, unless it is needed to check for a quorum.
    pub(crate) fn stop_election_timer(&self, fx: &mut Fx) {
        if self.options.check_quorum != CheckQuorum::Off && self.members.counted().len() > 1 {
            self.restart_election_timer(fx);
        } else {
            fx.cancel_timer(ELECTION);
        }
    }

    /// Records a reply from a follower. The leader's election timer restarts each time a majority, including
    /// the leader itself, has replied.
    pub(crate) fn record_reply_for_check_quorum(&mut self, from: NodeId, fx: &mut Fx) {
        let Role::Leader(leader) = &mut self.role else { return };
        if self.options.check_quorum == CheckQuorum::Off {
            return;
        }

        leader.answered = leader.answered.with(from);
        if self.members.is_majority(leader.answered) {
            leader.answered = NodeSet::default().with(self.id);
            self.restart_election_timer(fx);
        }
    }

    /// Steps down when the timer expires. The leader can't commit anything new, and its heartbeats may be
    /// stopping the others from electing a leader that can.
    pub(crate) fn on_quorum_timeout(&mut self, fx: &mut Fx) {
        let length = self.options.check_quorum;
        if length == CheckQuorum::Off {
            return;
        }

        let is_half = length == CheckQuorum::Half;
        if fx.obeys(StepDownWithoutQuorum { term: self.current_term, is_half }) {
            self.leader = None;
            self.become_follower(fx);
        } else {
            self.restart_election_timer(fx);
        }
    }
}
