//! *Rules for followers and candidates* (Raft Fig. 2; §5.2): leader election.
//!
//! A follower that hears nothing from a leader for an election timeout assumes there is none. It moves to the
//! next term, votes for itself and asks the others for their votes. If a majority agrees, it becomes the
//! leader. Timeouts are random, which makes split votes rare and quick to resolve.

use crate::message::{Campaign, Message, RequestVote, RequestVoteReply};
use crate::node::{ELECTION, Fx};
use crate::rules::{
    HeartbeatsRestartTimer, KeepVoteOnStepDown, NewTermPerElection, PreVoteBeforeElection, RandomTimeout,
    RefuseStaleLeaders, TimeoutStartsElection, VotesAreASet, VotesOfThisTermOnly, VotingRestartsTimer,
    YieldToLeader,
};
use crate::state::{Raft, Role};
use crate::{extra_rules, narrate, without};
use protocol::{NodeId, NodeSet, Term, Time, WriteId};

/// *Followers*.
impl Raft {
    /// Starts an election, because we have gone a whole timeout without hearing from a leader or granting a vote.
    /// A candidate whose election has no winner tries again in the same way.
    pub(crate) fn on_election_timeout(&mut self, now: Time, fx: &mut Fx) {
        // A leader only runs this timer when the `check-quorum` option is on.
        if self.is_leader() {
            return self.on_quorum_timeout(fx);
        }

        // The server may have learned of its own removal since the timer was set.
        if !self.is_electable() {
            return;
        }

        if extra_rules::forbid_election(self, fx) {
            return;
        }

        narrate::election_timeout(self, fx);
        if self.postpones_election(now, fx) || !fx.obeys(TimeoutStartsElection { term: self.current_term }) {
            return self.restart_election_timer(fx);
        }
        if self.options.pre_vote && fx.obeys(PreVoteBeforeElection) {
            return self.start_pre_vote(fx);
        }
        self.start_election(Campaign::Timeout, fx);
    }

    /// Accepts the sender of a request as the leader, and restarts the election timer. Returns false if the
    /// request must be ignored, which only happens when a rule is off.
    #[inline(always)] // measured: runs for most messages
    pub(crate) fn follow(&mut self, now: Time, leader: NodeId, term: Term, fx: &mut Fx) -> bool {
        let follows = match self.role {
            Role::Follower => true,
            Role::PreCandidate { .. } | Role::Candidate { .. } => self.concede(leader, term, fx),
            // Election Safety rules out a second leader in our term, and earlier terms have been rejected.
            Role::Leader(_) if fx.is_on::<RefuseStaleLeaders>() => false,
            Role::Leader(_) => return without::refuse_stale_leaders(self),
        };
        if !follows {
            return false;
        }

        self.leader = Some(leader);
        extra_rules::remember_leader(self, fx);

        self.last_heartbeat_at = now;
        self.promise_lease(now);
        if !self.options.timer_runs_on && fx.obeys(HeartbeatsRestartTimer { leader }) {
            self.restart_election_timer(fx);
        }
        true
    }

    /// Gives the candidate that we have just voted for an election timeout in which to win.
    pub(crate) fn wait_for_candidate(&mut self, now: Time, candidate: NodeId, fx: &mut Fx) {
        if self.options.timer_runs_on {
            self.last_heartbeat_at = now;
        } else if !self.is_leader() && fx.obeys(VotingRestartsTimer { candidate }) {
            self.restart_election_timer(fx);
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
        let (min, max) = self.election_timeout();
        let max = if fx.is_on::<RandomTimeout>() { max } else { without::random_timeout(min) };
        fx.set_timer(ELECTION, min, max);
    }
}

/// *Candidates*.
impl Raft {
    /// Becomes a candidate and asks for votes.
    pub(crate) fn start_election(&mut self, campaign: Campaign, fx: &mut Fx) {
        // Each election has a new term.
        let old_term = self.current_term;
        let predecessor = self.leader.take().filter(|_| campaign == Campaign::Transfer);
        if fx.obeys(NewTermPerElection { term: old_term.next(), old_term, predecessor }) {
            self.enter_term(old_term.next(), fx);
        }

        // We vote for ourselves. Like anyone else's vote, ours only counts once it is on disk.
        let own_vote = self.vote_for_self(fx);
        self.role = Role::Candidate { votes_granted: NodeSet::default(), own_vote };
        self.repeated_votes = 0;

        // The election gets a timeout of its own, whose random length makes a second split vote unlikely.
        narrate::new_timeout(fx);
        self.restart_election_timer(fx);

        // Ask the other voters.
        let request = RequestVote {
            term: self.current_term,
            candidate_id: self.id,
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
            campaign,
        };
        for to in self.voters() {
            self.send_when_durable(to, Message::RequestVote(request), fx);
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

    /// Handles a reply to our RequestVote.
    pub(crate) fn on_request_vote_reply(&mut self, voter: NodeId, reply: &RequestVoteReply, fx: &mut Fx) {
        if !reply.vote_granted || !matches!(self.role, Role::Candidate { .. }) {
            return narrate::no_vote_to_count(self, fx);
        }

        // A delayed vote may be from one of our earlier elections.
        let (term, current_term) = (reply.term, self.current_term);
        if fx.allows(term == current_term, VotesOfThisTermOnly { voter, term, current_term }) {
            self.count_vote(voter, fx);
        }
    }

    /// Counts a vote, and takes over as leader once a majority has voted for us. A pre-candidate that reaches a
    /// majority starts the real election instead.
    pub(crate) fn count_vote(&mut self, voter: NodeId, fx: &mut Fx) {
        let (Role::PreCandidate { votes_granted } | Role::Candidate { votes_granted, .. }) = &mut self.role
        else {
            return;
        };

        let is_duplicate = votes_granted.has(voter);
        if fx.refuses(is_duplicate, VotesAreASet { voter }) {
            return;
        }
        *votes_granted = votes_granted.with(voter);

        let voters = *votes_granted;
        let has_won = if fx.are_unchanged(without::VOTE_COUNTING_RULES) {
            narrate::votes(self, voters, voter, fx);
            self.members.is_majority(voters)
        } else {
            without::count_votes(self, voters, voter, is_duplicate, fx)
        };

        match self.role {
            Role::Candidate { .. } if has_won => self.become_leader(voters, fx),
            Role::PreCandidate { .. } if has_won => self.start_election(Campaign::Timeout, fx),
            _ => {}
        }
    }

    /// Gives up our election, because another server has won this term. Returns true if we did.
    fn concede(&mut self, leader: NodeId, term: Term, fx: &mut Fx) -> bool {
        if !fx.obeys(YieldToLeader { leader, term }) {
            return false;
        }
        self.become_follower(fx);

        // The term hasn't changed, so our vote in it still stands.
        if let Some(candidate) = self.voted_for
            && !fx.obeys(KeepVoteOnStepDown { candidate, term: self.current_term })
        {
            without::keep_vote_on_step_down(self, fx);
        }
        true
    }
}
