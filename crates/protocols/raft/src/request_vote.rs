//! The receiving side of the *RequestVote RPC* (Raft Fig. 2; §5.2, §5.4.1).
//!
//! Voting gives Raft two of its guarantees. Each server has one vote per term, so a term has at most one
//! leader. And a server only votes for a candidate whose log is at least as up to date as its own, so the
//! winner has every committed entry.

use crate::checks;
use crate::message::{Message, RequestVote, RequestVoteReply};
use crate::node::Fx;
use crate::options::with;
use crate::rules::{self, LogComparison};
use crate::state::Raft;
use crate::without;
use protocol::{Index, NodeId, Term, Time, values};

impl Raft {
    /// Grants or refuses a vote, and replies once the decision is on disk.
    ///
    /// `is_term_unsaved` means that this request raised our term and the new term hasn't been written yet. It
    /// is then saved in the same write as the vote, or on its own if we refuse.
    pub(crate) fn on_request_vote(
        &mut self,
        now: Time,
        request: &RequestVote,
        is_term_unsaved: bool,
        fx: &mut Fx,
    ) {
        let candidate = request.candidate_id;
        let vote_granted = self.grants_vote(request, fx);
        if vote_granted && self.voted_for != Some(candidate) {
            self.vote_for(candidate, request.term, fx);
            with::vote(self, fx);
        } else if is_term_unsaved {
            self.save_term_and_vote(fx);
        }
        if vote_granted && self.options.timer_runs_on {
            self.last_heartbeat_at = now;
        } else if vote_granted
            && !self.is_leader()
            && fx.applies(rules::VOTING_RESTARTS_TIMER, values![candidate])
        {
            self.restart_election_timer(fx);
        }
        let term = if vote_granted { request.term } else { self.current_term };
        let reply = RequestVoteReply { term, candidate_id: candidate, vote_granted };
        self.send_from_disk(candidate, Message::RequestVoteReply(reply), fx);
    }

    /// Decides whether to vote, following the two steps of the paper's *receiver implementation*.
    fn grants_vote(&self, request: &RequestVote, fx: &mut Fx) -> bool {
        let candidate = request.candidate_id;
        // 1. Reply false if term < currentTerm (§5.1).
        fx.check(|| checks::candidate_term(request.term, self.current_term));
        if request.term < self.current_term {
            let values = values![candidate, request.term, self.current_term];
            if !fx.allows(rules::REFUSE_STALE_CANDIDATES, false, values) {
                return false;
            }
        }
        // 2. If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's
        //    log, grant vote (§5.2, §5.4).
        !with::may_not_vote(self, request, fx)
            && self.has_vote_for(candidate, fx)
            && self.is_up_to_date(candidate, (request.last_log_term, request.last_log_index), false, fx)
    }

    /// Returns true if we haven't voted in this term, or have already voted for this candidate.
    ///
    /// The paper doesn't check whether the term already has a leader, so a follower that knows the leader but
    /// hasn't voted can still grant its vote. That is harmless: the majority that elected the leader can't
    /// vote again.
    pub(crate) fn has_vote_for(&self, candidate: NodeId, fx: &mut Fx) -> bool {
        fx.check(|| checks::vote(self.voted_for, candidate));
        let voted_for = self.voted_for.unwrap_or(candidate);
        let values = values![candidate, voted_for, self.current_term];
        fx.allows(rules::ONE_VOTE_PER_TERM, voted_for == candidate, values)
    }

    /// Returns true if the candidate's log is at least as up to date as ours (§5.4.1). The log with the later
    /// last term wins; if the last terms are equal, the longer log wins. `theirs` is the term and index of
    /// the candidate's last entry.
    ///
    /// This check protects committed entries. A committed entry is stored on a majority and a candidate needs
    /// votes from a majority, so at least one of its voters has the entry and will refuse a candidate without
    /// it.
    pub(crate) fn is_up_to_date(
        &self,
        candidate: NodeId,
        theirs: (Term, Index),
        is_pre_vote: bool,
        fx: &mut Fx,
    ) -> bool {
        let mine = (self.log.last_term(), self.log.last_index());
        fx.check(|| checks::candidate_log(theirs, mine));
        let up_to_date = without::compare_term_first(theirs >= mine, candidate, theirs, mine, fx);
        let comparison = LogComparison::of(candidate, theirs, mine, is_pre_vote);
        fx.allows(rules::UP_TO_DATE_LOG, up_to_date, comparison.values())
            && !self.lacks_lost_entries(candidate, theirs, is_pre_vote, fx)
    }
}
