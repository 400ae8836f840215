//! Pre-vote (dissertation §9.6): a server checks whether it could win before it starts an election.
//!
//! Without it, a partitioned server keeps raising its term, and deposes a healthy leader when it reconnects.

use crate::message::{Message, PreVote, PreVoteReply};
use crate::node::Fx;
use crate::request_vote::{LogEnd, Poll};
use crate::rules::{NoPreVoteWhileLed, PreVotesOfNextTermOnly, RefusalCarriesTerm, RefuseStalePreCandidates};
use crate::state::{Raft, Role};
use crate::without;
use protocol::{NodeId, NodeSet, Time};

impl Raft {
    /// Asks the other voters whether they would vote for us in the next term. Only our role changes: the
    /// term, the vote and the disk are untouched, so a server that can't win never raises its term.
    pub(crate) fn start_pre_vote(&mut self, fx: &mut Fx) {
        self.leader = None;
        self.role = Role::PreCandidate { votes_granted: NodeSet::default() };
        self.repeated_votes = 0;
        self.restart_election_timer(fx);

        let request = PreVote {
            term: self.current_term.next(),
            candidate_id: self.id,
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
        };
        for to in self.other_voters() {
            fx.send(to, Message::PreVote(request));
        }

        self.count_vote(self.id, fx);
    }

    /// Tells the sender whether we would vote for it. Our own state doesn't change either way.
    pub(crate) fn on_pre_vote(&mut self, now: Time, request: &PreVote, fx: &mut Fx) {
        let vote_granted = self.grants_pre_vote(now, request, fx);
        let mut term = if vote_granted { request.term } else { self.current_term };

        // Our term is only news to the sender if it is behind.
        let candidate = request.candidate_id;
        if !vote_granted && term >= request.term && !fx.obeys(RefusalCarriesTerm { candidate, term }) {
            term = without::refusal_carries_term(request.term);
        }
        fx.send(candidate, Message::PreVoteReply(PreVoteReply { term, vote_granted }));
    }

    fn grants_pre_vote(&self, now: Time, request: &PreVote, fx: &mut Fx) -> bool {
        let PreVote { term, candidate_id: candidate, .. } = *request;
        let current_term = self.current_term;

        // We may have used our vote for the current term, but not for any later one.
        let is_stale = term < current_term || term == current_term && self.options.earlier.refuses_own_term;
        if fx.refuses(is_stale, RefuseStalePreCandidates { candidate, term, current_term }) {
            return false;
        }
        if term == current_term && !self.may_vote_for(candidate, fx) {
            return false;
        }

        let leader = self.leader.unwrap_or(self.id);
        let is_waiting_for_timer = self.is_waiting_for_timer(now);
        let rule = NoPreVoteWhileLed { candidate, leader, is_waiting_for_timer };
        if fx.refuses(self.has_live_leader(now), rule) {
            return false;
        }

        let theirs = LogEnd { term: request.last_log_term, index: request.last_log_index };
        self.is_up_to_date(candidate, theirs, Poll::PreVote, fx)
    }

    /// Handles a reply to our PreVote. A majority of pre-votes starts the real election.
    pub(crate) fn on_pre_vote_reply(&mut self, from: NodeId, reply: &PreVoteReply, fx: &mut Fx) {
        if !reply.vote_granted || !matches!(self.role, Role::PreCandidate { .. }) {
            return;
        }

        let next_term = self.current_term.next();
        let rule = PreVotesOfNextTermOnly { voter: from, term: reply.term, next_term };
        if fx.allows(reply.term == next_term, rule) {
            self.count_vote(from, fx);
        }
    }
}
