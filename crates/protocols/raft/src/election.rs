//! *Rules for followers and candidates* (Raft Fig. 2; §5.2): leader election.
//!
//! A follower that hears nothing from a leader for an election timeout assumes there is none. It moves to the
//! next term, votes for itself and asks the others for their votes. If a majority agrees, it becomes the
//! leader. Timeouts are random, which makes split votes rare and quick to resolve.

use crate::checks;
use crate::message::{Campaign, Message, RequestVote, RequestVoteReply};
use crate::node::{ELECTION, Fx};
use crate::options::check_quorum::CheckQuorum;
use crate::options::with;
use crate::rules::{self, Count, Counted};
use crate::state::{Raft, Role};
use crate::without;
use protocol::{Fact, NodeId, NodeSet, Span, Time, WriteId, is_majority, values};

impl Raft {
    /// *Followers*: if election timeout elapses without receiving AppendEntries RPC from current leader or
    /// granting vote to candidate, convert to candidate. *Candidates*: if election timeout elapses, start new
    /// election.
    ///
    /// A leader only runs this timer when the `check-quorum` option is on.
    pub(crate) fn on_election_timeout(&mut self, now: Time, fx: &mut Fx) {
        if self.is_leader() {
            return self.on_silent_majority(fx);
        }
        // The server may have learned of its own removal since the timer was set.
        if !self.is_electable() || with::may_not_campaign(self, fx) {
            return;
        }
        fx.check(|| checks::election_timeout(&self.role));
        // A lease can only still be in force if the user fired the timer early.
        let is_too_early = self.is_bound_by_lease(now)
            && !fx.allows(rules::NO_ELECTION_DURING_LEASE, false, values![self.id, self.current_term]);
        if is_too_early
            || self.heard_recently(now, fx)
            || self.disk_prevents_election(now, fx)
            || !fx.applies(rules::TIMEOUT_STARTS_ELECTION, values![self.current_term])
        {
            self.restart_election_timer(fx);
        } else if self.options.pre_vote && fx.applies(rules::ASK_BEFORE_STANDING, values![]) {
            self.start_pre_vote(fx);
        } else {
            self.start_election(Campaign::Timeout, fx);
        }
    }

    /// With `election-timer runs-on`, messages don't restart the timer, so we check when it fires. Returns
    /// true if we recently heard from a leader or granted a vote, and should keep waiting.
    fn heard_recently(&self, now: Time, fx: &mut Fx) -> bool {
        let last_heard_from = self.leader.or(self.voted_for).filter(|_| matches!(self.role, Role::Follower));
        self.options.timer_runs_on
            && self.is_leader_recent(now)
            && last_heard_from
                .is_some_and(|node| !fx.allows(rules::LOOK_BACK_BEFORE_STANDING, false, values![node]))
    }

    /// Returns true if a stalled or damaged disk prevents this server from starting an election.
    pub(crate) fn disk_prevents_election(&self, now: Time, fx: &mut Fx) -> bool {
        self.waits_for_disk(now, fx)
            || self.lacks_lost_entries(self.id, (self.log.last_term(), self.log.last_index()), false, fx)
    }

    /// *On conversion to candidate, start election*: increment currentTerm, vote for self, reset election
    /// timer, send RequestVote RPCs to all other servers.
    pub(crate) fn start_election(&mut self, campaign: Campaign, fx: &mut Fx) {
        let old = self.current_term;
        let transferred_by =
            self.leader.filter(|_| campaign == Campaign::Transfer).map_or(0, |node| node.0.into());
        if fx.applies(rules::NEW_TERM_PER_ELECTION, values![old.next(), old, transferred_by]) {
            self.current_term = old.next();
            fx.fact(|| Fact::TermAdopted { term: self.current_term });
        }
        self.leader = None;
        let own_vote = self.vote_for(self.id, self.current_term, fx);
        self.role = Role::Candidate { votes_granted: NodeSet::default(), own_vote };
        self.repeated_votes = 0;
        fx.applies(rules::RANDOM_TIMEOUT, values![]);
        self.restart_election_timer(fx);

        let request = RequestVote {
            term: self.current_term,
            candidate_id: self.id,
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
            campaign,
        };
        for to in self.voters() {
            self.send_from_disk(to, Message::RequestVote(request), fx);
        }
    }

    /// Counts the candidate's own vote once it is durable. Every write up to `write` has reached the disk.
    pub(crate) fn count_own_vote(&mut self, write: WriteId, fx: &mut Fx) {
        if let Role::Candidate { votes_granted, own_vote } = &self.role
            && *own_vote <= write
            && !votes_granted.has(self.id)
        {
            self.count_vote(self.id, fx);
        }
    }

    /// Handles a reply to our RequestVote. Only votes granted for the current term count.
    pub(crate) fn on_request_vote_reply(&mut self, from: NodeId, reply: &RequestVoteReply, fx: &mut Fx) {
        fx.check(|| checks::vote_reply(self, reply.term, reply.vote_granted));
        if !reply.vote_granted || !matches!(self.role, Role::Candidate { .. }) {
            return;
        }
        let current = self.current_term;
        let values = values![from, reply.term, current];
        if reply.term == current || fx.allows(rules::VOTES_OF_THIS_TERM_ONLY, false, values) {
            self.count_vote(from, fx);
        }
    }

    /// *If votes received from majority of servers: become leader.* A pre-candidate that reaches a majority
    /// starts the real election instead.
    pub(crate) fn count_vote(&mut self, from: NodeId, fx: &mut Fx) {
        let (what, votes_granted) = match &mut self.role {
            Role::PreCandidate { votes_granted } => {
                (Counted::PreVotes(self.current_term.next()), votes_granted)
            }
            Role::Candidate { votes_granted, .. } => (Counted::Votes(self.current_term), votes_granted),
            Role::Follower | Role::Leader(_) => return,
        };
        let is_new = !votes_granted.has(from);
        *votes_granted = votes_granted.with(from);
        let voters = *votes_granted;
        if !is_new {
            if !fx.allows(rules::VOTES_ARE_A_SET, false, values![from]) {
                return;
            }
            without::votes_are_a_set(self);
        }
        fx.check(|| checks::votes(self, voters));
        let (have, of) = without::majority_of_each(self, voters, fx);
        let have = have + self.repeated_votes;
        let has_majority = is_majority(have, of);
        let count = Count::of(what, voters.common(self.members.counted()), self.members, fx)
            .with_repeated(self.repeated_votes);
        if !has_majority && 2 * have != of {
            if is_new && from != self.id {
                fx.allows(rules::VOTES_ARE_A_SET, true, count.after(from).values());
            }
            return;
        }
        if !fx.allows(rules::MORE_THAN_HALF, has_majority, count.values()) {
            return;
        }
        if matches!(what, Counted::PreVotes(_)) {
            self.start_election(Campaign::Timeout, fx);
        } else {
            self.become_leader(voters, fx);
        }
    }

    /// Restarts the election timer. Figure 2 does this in only three cases: on hearing from the current
    /// leader, on granting a vote and on starting an election. A server that isn't eligible for election has
    /// no timer.
    pub(crate) fn restart_election_timer(&self, fx: &mut Fx) {
        if !self.is_electable() {
            return fx.cancel_timer(ELECTION);
        }
        // We only give the range. The simulator picks the random timeout.
        let mut max = self.options.election_timeout_max;
        if !fx.is_on(rules::RANDOM_TIMEOUT) {
            max = without::random_timeout(self);
        }
        let mut min = self.options.election_timeout_min;
        if self.is_leader() && self.options.check_quorum == CheckQuorum::Half {
            (min, max) = (Span(min.0 / 2), Span(min.0 / 2));
        }
        fx.set_timer(ELECTION, min, max);
    }
}
