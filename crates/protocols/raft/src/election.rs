//! *Rules for followers and candidates* (Raft Fig. 2; §5.2): leader election.
//!
//! A follower that hears nothing from a leader for an election timeout assumes there is none. It moves to the
//! next term, votes for itself and asks the others for their votes. If a majority agrees, it becomes the
//! leader. Timeouts are random, which makes split votes rare and quick to resolve.
//!
//! A message's term has already been checked in `all_servers.rs`, which turns us into a follower if it is newer.
//!
//! `fx` collects a step's outputs and checks each rule by name, so that the playground can switch it off. In plain
//! Raft, `obeys`, `is_on` and `are_unchanged` are true, and `allows` and `refuses` return their condition. You can skip
//! `without::x`, which runs when rule X is off, as well as `extra_rules` and `narrate`.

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

        // We may have been removed from the cluster since the timer was set (§6).
        if !self.is_electable() || extra_rules::forbid_election(self, fx) {
            return;
        }

        // Figure 2 never waits here. Only a lease, a faulty disk or the `election-timer runs-on` option makes us wait.
        narrate::election_timeout(self, fx);
        let must_wait = self.postpones_election(now, fx);
        if must_wait || !fx.obeys(TimeoutStartsElection { term: self.current_term }) {
            self.restart_election_timer(fx);
        } else if self.options.pre_vote && fx.obeys(PreVoteBeforeElection) {
            self.start_pre_vote(fx);
        } else {
            self.start_election(Campaign::Timeout, fx);
        }
    }

    /// Accepts the sender of an AppendEntries or InstallSnapshot as the leader, and restarts the election timer.
    /// Returns false if the request must be ignored, which never happens in correct Raft.
    #[inline(always)] // measured: runs for most messages
    pub(crate) fn follow(&mut self, now: Time, leader: NodeId, term: Term, fx: &mut Fx) -> bool {
        let follows = match self.role {
            Role::Follower => true,
            Role::PreCandidate { .. } | Role::Candidate { .. } => self.concede(leader, term, fx),
            // A leader can't get here in correct Raft. A newer term would have made it a follower, an older one
            // would have been rejected, and its own term has no second leader.
            Role::Leader(_) if fx.is_on::<RefuseStaleLeaders>() => false,
            Role::Leader(_) => return without::refuse_stale_leaders(self),
        };
        if !follows {
            return false;
        }

        self.leader = Some(leader);
        extra_rules::remember_leader(self, fx);
        self.last_heartbeat_at = now;
        self.honour_any_lease(now); // only for reads under a lease

        // With `election-timer runs-on`, we leave the timer alone and check `last_heartbeat_at` when it fires.
        if !self.options.timer_runs_on && fx.obeys(HeartbeatsRestartTimer { leader }) {
            self.restart_election_timer(fx);
        }
        true
    }

    /// Gives the candidate that we have just voted for an election timeout in which to win.
    pub(crate) fn wait_for_candidate(&mut self, now: Time, candidate: NodeId, fx: &mut Fx) {
        if self.options.timer_runs_on {
            self.last_heartbeat_at = now; // under this option, a vote counts as a heartbeat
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

        // We only give the range. The driver picks the random timeout.
        let (min, max) = self.election_timeout();
        let max = if fx.is_on::<RandomTimeout>() { max } else { without::random_timeout(min) };
        fx.set_timer(ELECTION, min, max);
    }
}

/// *Candidates*.
impl Raft {
    /// Becomes a candidate and asks for votes. `campaign` says whether a timeout or a leadership transfer caused it.
    pub(crate) fn start_election(&mut self, campaign: Campaign, fx: &mut Fx) {
        // Increment currentTerm and forget the old leader. `predecessor` is only for the rule's explanation.
        let old_term = self.current_term;
        let predecessor = self.leader.take().filter(|_| campaign == Campaign::Transfer);
        if fx.obeys(NewTermPerElection { term: old_term.next(), old_term, predecessor }) {
            self.enter_term(old_term.next(), fx);
        }

        // Vote for self. The vote only counts once it is on disk, so `count_own_vote` adds it later.
        let own_vote_write = self.vote_for_self(fx);
        self.role = Role::Candidate { votes_granted: NodeSet::default(), own_vote_write };
        self.repeated_votes = 0; // always 0, unless a rule is off

        // Reset the election timer. Its new random length makes a second split vote unlikely.
        narrate::new_timeout(fx);
        self.restart_election_timer(fx);

        // Send RequestVote to the other servers, once our term and vote are on disk.
        let request = RequestVote {
            term: self.current_term,
            candidate_id: self.id,
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
            campaign,
        };
        for to in self.other_voters() {
            self.send_when_durable(to, Message::RequestVote(request), fx);
        }
    }

    /// Called when every write up to `write` has reached the disk. Counts our own vote if it was among them.
    pub(crate) fn count_own_vote(&mut self, write: WriteId, fx: &mut Fx) {
        if let Role::Candidate { votes_granted, own_vote_write } = &self.role
            && *own_vote_write <= write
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

    /// Counts a vote, and takes over as leader once a majority has voted for us. With the `pre-vote` option, a
    /// trial poll comes first, and winning that starts the real election.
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
