//! Votes (§5.2, §5.4.1): a server votes once per term, and only for an up-to-date log. A vote may be logged
//! by the voter, by the candidate, or by both.

use super::{Checker, ElectionDetail, Facts, Transition};
use crate::line::{EntryId, Kind, Message};
use crate::rules::RuleId;
use protocol::NodeId;
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct Votes {
    /// The candidate that each (term, voter) voted for.
    cast: Facts<(u64, NodeId), NodeId>,
    /// The requests by (voter, candidate, term).
    requests: Facts<(NodeId, NodeId, u64), VoteRequest>,
    /// The votes that arrived, as (term, candidate, voter).
    received: BTreeSet<(u64, NodeId, NodeId)>,
}

/// The state of both servers when a vote was requested.
#[derive(Clone, Copy, Debug)]
struct VoteRequest {
    candidates_last: Option<EntryId>,
    voters_last: Option<EntryId>,
    voters_term: Option<u64>,
}

impl Checker {
    pub(super) fn check_votes(&mut self, transition: &Transition) {
        let voter = transition.server;
        let message = transition.line.received();
        match message {
            Some(request) if request.kind == Kind::RequestVote => self.note_request(transition, request),
            Some(reply) if reply.kind == Kind::RequestVoteReply => self.check_reply(transition, reply),
            _ => {}
        }

        let Some(term) = transition.after.term else { return };
        // A candidate votes for itself, unless its line says otherwise.
        let implied = transition.before.starts_election.then_some(voter);
        let Some(candidate) = transition.line.voted_for.unwrap_or(implied) else { return };
        self.check_single_vote(voter, candidate, term, transition.position);

        if let Some(request) =
            message.filter(|message| message.kind == Kind::RequestVote && message.from == candidate)
        {
            self.check_eligibility(voter, candidate, request.term.unwrap_or(term));
        }
    }

    fn note_request(&mut self, transition: &Transition, message: &Message) {
        let Some(term) = message.term else { return };
        let log = &transition.after.log;
        let tracked = log.end.map(|index| EntryId { index, term: log.last_term() });
        let request = VoteRequest {
            candidates_last: message.after,
            voters_last: transition.line.last.filter(|last| last.term.is_some()).or(tracked),
            voters_term: transition.before.term,
        };
        self.votes.requests.insert((transition.server, message.from, term), (request, transition.position));
    }

    /// A vote that arrives was cast when the voter handled the request.
    fn check_reply(&mut self, transition: &Transition, reply: &Message) {
        let voter = reply.from;
        let candidate = reply.to;
        let Some(term) = reply.term.filter(|_| reply.granted == Some(true)) else { return };

        let cast_at =
            self.votes.requests.get(&(voter, candidate, term)).map_or(transition.position, |(_, at)| *at);
        self.votes.received.insert((term, candidate, voter));
        self.check_single_vote(voter, candidate, term, cast_at);
        self.check_eligibility(voter, candidate, term);
    }

    fn check_single_vote(&mut self, voter: NodeId, candidate: NodeId, term: u64, position: usize) {
        let (first, other) = *self.votes.cast.entry((term, voter)).or_insert((candidate, position));
        let detail = (first != candidate).then_some(ElectionDetail::VotedTwice {
            voter,
            term,
            candidates: [first, candidate],
        });
        self.record(RuleId::VoteOnce, other.max(position), Some(other.min(position)), detail);
    }

    /// Checks a granted vote against the voter's term and both logs.
    fn check_eligibility(&mut self, voter: NodeId, candidate: NodeId, term: u64) {
        let Some(&(request, position)) = self.votes.requests.get(&(voter, candidate, term)) else { return };
        if let Some(own) = request.voters_term {
            let detail =
                (own > term).then_some(ElectionDetail::VotedInOldTerm { voter, own, term, candidate });
            self.record(RuleId::RefuseOldTerms, position, None, detail);
        }

        let with_term = |entry: Option<EntryId>| entry.filter(|entry| entry.term.is_some());
        if let (Some(theirs), Some(own)) =
            (with_term(request.candidates_last), with_term(request.voters_last))
        {
            let is_stale = (theirs.term, theirs.index) < (own.term, own.index);
            let detail =
                is_stale.then_some(ElectionDetail::VotedForStaleLog { voter, candidate, own, theirs });
            self.record(RuleId::UpToDate, position, None, detail);
        }
    }

    /// Forgets a restarted server's votes, except those that a candidate received. The others may never have
    /// been persisted or sent.
    pub(super) fn forget_unsaved_votes(&mut self, voter: NodeId) {
        let Votes { cast, received, .. } = &mut self.votes;
        cast.retain(|(term, by), (candidate, _)| {
            *by != voter || received.contains(&(*term, *candidate, voter))
        });
    }

    /// Returns the servers that are known to have voted for a candidate in a term.
    pub(super) fn voters(&self, candidate: NodeId, term: u64) -> impl Iterator<Item = NodeId> {
        let first = NodeId(0);
        let last = NodeId(u8::MAX);
        let cast = self.votes.cast.range((term, first)..=(term, last));
        let cast = cast.filter(move |(_, (choice, _))| *choice == candidate).map(|((_, voter), _)| *voter);
        let received = self.votes.received.range((term, candidate, first)..=(term, candidate, last));
        cast.chain(received.map(|(_, _, voter)| *voter))
    }
}
