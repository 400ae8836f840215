//! The receiving side of the *RequestVote RPC* (Raft Fig. 2; §5.2, §5.4.1).
//!
//! Voting gives Raft two of its guarantees. Each server has one vote per term, so a term has at most one
//! leader. And a server only votes for a candidate whose log is at least as up to date as its own, so the
//! winner has every committed entry.

use crate::message::{Message, RequestVote, RequestVoteReply};
use crate::node::Fx;
use crate::rules::{CompareTermFirst, OneVotePerTerm, RefuseStaleCandidates, UpToDateLog};
use crate::state::Raft;
use crate::{extra_rules, without};
use protocol::{Index, NodeId, Term, Time};

impl Raft {
    /// The paper's *receiver implementation*. Returns true if the candidate gets our vote.
    fn grants_vote(&self, request: &RequestVote, fx: &mut Fx) -> bool {
        let RequestVote { term, candidate_id: candidate, .. } = *request;
        let current_term = self.current_term;

        // 1. The candidate's term must not be older than ours (§5.1).
        if fx.refuses(term < current_term, RefuseStaleCandidates { candidate, term, current_term }) {
            return false;
        }

        if extra_rules::forbid_vote(self, request, fx) {
            return false;
        }

        // 2. We vote for only one candidate per term, and its log must not be behind ours (§5.2, §5.4).
        let theirs = LogEnd { term: request.last_log_term, index: request.last_log_index };
        self.may_vote_for(candidate, fx) && self.is_up_to_date(candidate, theirs, Poll::Vote, fx)
    }

    /// Returns true if we haven't voted in this term, or have already voted for this candidate.
    ///
    /// The paper doesn't check whether the term already has a leader, so a follower that knows the leader but
    /// hasn't voted can still grant its vote. That is harmless: the majority that elected the leader can't
    /// vote again.
    pub(crate) fn may_vote_for(&self, candidate: NodeId, fx: &mut Fx) -> bool {
        let Raft { voted_for, current_term: term, .. } = *self;
        let is_available = voted_for.is_none_or(|node| node == candidate);
        fx.allows(is_available, OneVotePerTerm { candidate, voted_for, term })
    }

    /// Returns true if the candidate's log is at least as up to date as ours (§5.4.1).
    ///
    /// This check protects committed entries. A committed entry is stored on a majority and a candidate needs
    /// votes from a majority, so at least one of its voters has the entry and will refuse a candidate without
    /// it.
    pub(crate) fn is_up_to_date(&self, candidate: NodeId, theirs: LogEnd, poll: Poll, fx: &mut Fx) -> bool {
        let ours = self.log_end();
        let rule = CompareTermFirst { candidate, theirs, ours };
        let is_up_to_date =
            if fx.obeys(rule) { theirs >= ours } else { without::compare_term_first(theirs, ours) };

        // Entries that a damaged disk has taken from our log still count as ours.
        fx.allows(is_up_to_date, UpToDateLog { candidate, theirs, ours, poll })
            && !self.is_behind_lost_entries(candidate, theirs, poll, fx)
    }

    /// Grants or refuses a vote, and replies once the decision is on disk.
    ///
    /// `is_term_unsaved` means that this request has just raised our term. The new term is then saved in the same
    /// write as the vote, or on its own if we refuse.
    pub(crate) fn on_request_vote(
        &mut self,
        now: Time,
        request: &RequestVote,
        is_term_unsaved: bool,
        fx: &mut Fx,
    ) {
        let candidate = request.candidate_id;
        let vote_granted = self.grants_vote(request, fx);

        // A repeated request gets the same answer, but there's nothing new to save.
        if vote_granted && self.voted_for != Some(candidate) {
            self.vote_for(candidate, request.term, fx);
        } else if is_term_unsaved {
            self.save_term_and_vote(fx);
        }

        // Only a granted vote restarts the election timer. Otherwise a candidate that can't win could keep
        // the servers that can from ever starting an election.
        if vote_granted {
            self.wait_for_candidate(now, candidate, fx);
        }

        // A refusal carries our term, so that a stale candidate steps down.
        let term = if vote_granted { request.term } else { self.current_term };
        let reply = RequestVoteReply { term, candidate_id: candidate, vote_granted };
        self.send_when_durable(candidate, Message::RequestVoteReply(reply), fx);
    }

    pub(crate) fn log_end(&self) -> LogEnd {
        LogEnd { term: self.log.last_term(), index: self.log.last_index() }
    }
}

/// The last entry of a log. The order of the fields makes the greater one more *up to date* (§5.4.1): the later
/// term wins, and if the terms are equal, the longer log does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LogEnd {
    pub(crate) term: Term,
    pub(crate) index: Index,
}

/// Whether a candidate is asking for a real vote, or only whether it would get one (dissertation §9.6).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Poll {
    Vote,
    PreVote,
}
