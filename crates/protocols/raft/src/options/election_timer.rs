//! The options that change when the election timer runs out, or what happens when it does.

use crate::node::Fx;
use crate::options::check_quorum::CheckQuorum;
use crate::request_vote::Poll;
use crate::rules::{LookBackBeforeStanding, NoElectionDuringLease};
use crate::state::{Raft, Role};
use protocol::{Span, Time};

impl Raft {
    /// Returns the shortest and longest election timeout.
    pub(crate) fn election_timeout(&self) -> (Span, Span) {
        let min = self.options.election_timeout_min;
        if self.is_leader() && self.options.check_quorum == CheckQuorum::Half {
            return (Span(min.0 / 2), Span(min.0 / 2));
        }
        (min, self.options.election_timeout_max)
    }

    /// Returns true if a server whose timer has run out must keep waiting.
    pub(crate) fn postpones_election(&self, now: Time, fx: &mut Fx) -> bool {
        // A lease can only still be in force if the user fired the timer early.
        fx.refuses(self.is_bound_by_lease(now), NoElectionDuringLease { candidate: self.id })
            || self.heard_recently(now, fx)
            || self.disk_prevents_election(now, fx)
    }

    /// With `election-timer runs-on`, messages don't restart the timer, so we check when it fires. Returns
    /// true if we recently heard from a leader or granted a vote, and should keep waiting.
    fn heard_recently(&self, now: Time, fx: &mut Fx) -> bool {
        let Some(heard_from) = self.leader.or(self.voted_for) else { return false };
        self.options.timer_runs_on
            && matches!(self.role, Role::Follower)
            && fx.refuses(self.is_leader_recent(now), LookBackBeforeStanding { heard_from })
    }

    /// Returns true if a stalled or damaged disk prevents this server from starting an election.
    pub(crate) fn disk_prevents_election(&self, now: Time, fx: &mut Fx) -> bool {
        self.waits_for_disk(now, fx) || self.is_behind_lost_entries(self.id, self.log_end(), Poll::Vote, fx)
    }
}
