//! Raft Fig. 2, *RequestVote*: granting and counting votes (§5.2, §5.4.1).

use super::log_ends::log_comparison;
use super::{CANDIDATES, Count, Counted, SAFETY, figure_2};
use crate::request_vote::{LogEnd, Poll};
use protocol::{
    Check, Claim, Grade, NodeId, PastAction, Rule, RuleId, RuleInfo, Shape, Term, Verdict, Wording, compared,
    rule,
};

pub(super) const REFUSE_STALE_CANDIDATES: RuleInfo = RuleInfo {
    key: "refuse-stale-candidates",
    words: "A server doesn't vote in a term that's older than its own. It no longer knows how it voted in \
            that term.",
    source: "Raft Fig. 2 (RequestVote 1); §5.1",
    promise: "election-safety",
    when_off: "A late request can get a server's second vote in an old term, and give that term a second \
               leader.",
    shape: Shape {
        servers: &[3],
        options: &[("pre-vote", 0), ("leader-stickiness", 0)],
        late: &["RequestVote"],
        rivals: true,
        ..Shape::ANY
    },
    ..SAFETY
};

rule!(
    struct RefuseStaleCandidates {
        candidate: NodeId,
        term: Term,
        current_term: Term,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses to vote for {candidate} in term {term} because {me} is already in term \
                  {current_term}.",
        overridden: "{me} considers voting for {candidate} in term {term}, even though {me} is already in \
                     term {current_term}.",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        let test = compared("term", self.term, "currentTerm", self.current_term);
        Some(figure_2("RequestVote 1", rule).passed_if(holds, test, ["not stale", "stale"]))
    }
);

rule!(
    /// The same rule for a pre-vote.
    struct RefuseStalePreCandidates {
        candidate: NodeId,
        term: Term,
        current_term: Term,
    }

    const WORDING: Wording = Wording {
        refused: "{me} wouldn't vote for {candidate} in term {term}, because {me} is already in term \
                  {current_term}.",
        ..RefuseStaleCandidates::WORDING
    };
);

pub(super) const ONE_VOTE_PER_TERM: RuleInfo = RuleInfo {
    key: "one-vote-per-term",
    words: "A server votes only once per term. Any two majorities share a server, so only one candidate can \
            win. The same candidate may get the vote again, since replies can be lost.",
    source: "Raft Fig. 2 (RequestVote 2); §5.2",
    promise: "election-safety",
    when_off: "Two candidates can win the same term. Each then commits entries that the other doesn't have, \
               so clients get conflicting answers.",
    ..SAFETY
};

rule!(
    struct OneVotePerTerm {
        candidate: NodeId,
        voted_for: Option<NodeId>,
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} hasn't voted for anyone else in term {term}.",
        refused: "{me} refuses to vote for {candidate} because it has already voted for {voted_for} in term \
                  {term}.",
        overridden: "{me} considers voting for {candidate} in term {term}, even though it has already voted \
                     for {voted_for}.",
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.voted_for == Some(me) { VOTED_FOR_ITSELF } else { Self::WORDING }
    }

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        let clause = figure_2("RequestVote 2", rule);
        Some(match self.voted_for {
            None => clause.passed("votedFor is none".into(), "free to vote"),
            Some(node) if holds => clause.passed(format!("votedFor is {node}"), "same candidate"),
            Some(node) => {
                clause.failed(format!("votedFor is {node}, not {}", self.candidate), "already voted")
            }
        })
    }
);

/// The wording of [`ONE_VOTE_PER_TERM`] when the server has voted for itself.
const VOTED_FOR_ITSELF: Wording = Wording {
    refused: "{me} refuses to vote for {candidate} because it has already voted for itself in term {term}.",
    overridden: "{me} considers voting for {candidate} in term {term}, even though it has already voted for \
                 itself.",
    ..OneVotePerTerm::WORDING
};

pub(super) const UP_TO_DATE_LOG: RuleInfo = RuleInfo {
    key: "up-to-date-log",
    words: "A server only votes for a candidate whose log is at least as up to date as its own.",
    source: "Raft Fig. 2 (RequestVote 2); §5.4.1",
    promise: "leader-completeness",
    when_off: "A server that lacks a committed entry can win, and overwrite it. Every majority includes a \
               server with that entry, but only this check makes it refuse.",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct UpToDateLog {
        candidate: NodeId,
        theirs: LogEnd,
        ours: LogEnd,
        poll: Poll,
    }

    fn is_trivial(self) -> bool {
        false
    }

    fn sentence(self, me: NodeId, verdict: Verdict) -> String {
        let (action, link) = match (verdict, self.poll) {
            (Verdict::Held, Poll::Vote) => ("votes", " because"),
            (Verdict::Held, Poll::PreVote) => ("would vote", " because"),
            (Verdict::Refused, Poll::Vote) => ("refuses to vote", " because"),
            (Verdict::Refused, Poll::PreVote) => ("wouldn't vote", ", because"),
            (Verdict::Overridden, Poll::Vote) => ("votes", ", even though"),
            (Verdict::Overridden, Poll::PreVote) => ("would vote", ", even though"),
        };
        let why = log_comparison(self.candidate, self.theirs, me, self.ours);
        format!("{me} {action} for {}{link} {why}.", self.candidate)
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        let LogEnd { term, index } = self.theirs;
        let action =
            if term == self.ours.term { PastAction::HeldEntries(index) } else { PastAction::HeldTerm(term) };
        vec![Claim::by(self.candidate, action)]
    }
);

pub(super) const COMPARE_TERM_FIRST: RuleInfo = RuleInfo {
    key: "compare-term-first",
    words: "The log whose last entry has the newer term is more up to date. Length only matters when the \
            terms are equal.",
    source: "Raft §5.4.1",
    promise: "leader-completeness",
    when_off: "An old leader's long log of uncommitted entries beats a shorter, newer one. That server can \
               win and overwrite entries that were committed since.",
    needs: "at least five servers",
    shape: Shape { servers: &[5], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct CompareTermFirst {
        candidate: NodeId,
        theirs: LogEnd,
        ours: LogEnd,
    }

    const WORDING: Wording = Wording {
        held: "{me} compares last terms before lengths: {candidate}'s log ended in term {theirs} and {me}'s \
               in term {ours}.",
        overridden: "{me} compares lengths first, even though {candidate}'s log ended in term {theirs} and \
                     {me}'s in term {ours}.",
        ..Wording::NONE
    };

    /// Comparing lengths first usually gives the same answer.
    fn is_trivial(self) -> bool {
        (self.theirs >= self.ours) == self.theirs.is_as_long_as(self.ours)
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        vec![Claim::by(self.candidate, PastAction::HeldTerm(self.theirs.term))]
    }

    /// The card shows the paper's comparison even when this rule is off, as part of the step that uses it.
    fn check(self, _: RuleId, _: bool) -> Option<Check> {
        let CompareTermFirst { theirs, ours, .. } = self;
        let mut test = compared("lastLogTerm", theirs.term, "own", ours.term);
        if theirs.term == ours.term {
            test += &format!(", {}", compared("lastLogIndex", theirs.index, "own", ours.index));
        }

        let clause = figure_2("RequestVote 2", super::UP_TO_DATE_LOG);
        Some(clause.passed_if(theirs >= ours, test, ["up to date", "behind"]))
    }
);

pub(super) const VOTES_OF_THIS_TERM_ONLY: RuleInfo = RuleInfo {
    key: "votes-of-this-term-only",
    words: "A candidate only counts votes for its current term. An earlier voter is free to back someone \
            else in this one.",
    source: "Raft §5.2",
    promise: "election-safety",
    when_off: "A late vote helps one candidate win, while the same server's new vote elects another. The \
               term then has two leaders.",
    shape: Shape { late: &["RequestVoteReply"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct VotesOfThisTermOnly {
        voter: NodeId,
        term: Term,
        current_term: Term,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't count {voter}'s vote, because it's for term {term} and {me} now needs votes \
                  for term {current_term}.",
        overridden: "{me} counts {voter}'s vote for term {term}, even though it now needs votes for term \
                     {current_term}.",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        let mut test = compared("term", self.term, "currentTerm", self.current_term);
        if holds {
            test = format!("voteGranted is true, {test}");
        }
        Some(figure_2(CANDIDATES, rule).passed_if(holds, test, ["a vote", "stale"]))
    }
);

rule!(
    /// The same rule for a pre-vote.
    struct PreVotesOfNextTermOnly {
        voter: NodeId,
        term: Term,
        next_term: Term,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't count {voter}'s vote, because it's for term {term} and {me} now needs votes \
                  for term {next_term}.",
        overridden: "{me} counts {voter}'s vote for term {term}, even though it now needs votes for term \
                     {next_term}.",
        ..Wording::NONE
    };
);

pub(super) const VOTES_ARE_A_SET: RuleInfo = RuleInfo {
    key: "votes-are-a-set",
    words: "A candidate counts servers, not messages, so a vote that arrives twice only counts once.",
    source: "Raft §5.2",
    promise: "election-safety",
    when_off: "A duplicated reply can make a minority look like a majority. The other servers can then \
               elect a second leader in the same term.",
    needs: "at least four servers and a duplicated message",
    shape: Shape { servers: &[4, 5], twice: &["RequestVoteReply"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct VotesAreASet {
        voter: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} already has {voter}'s vote and doesn't count it again.",
        overridden: "{me} counts {voter}'s vote a second time.",
        ..Wording::NONE
    };
);

rule!(
    /// A vote that has just been counted, and doesn't complete a majority.
    struct VoteCounted {
        voter: NodeId,
        poll: Poll,
        term: Term,
        count: Count,
    }

    fn sentence(self, me: NodeId, _: Verdict) -> String {
        let vote = if self.poll == Poll::PreVote { "pre-vote" } else { "vote" };
        format!(
            "{me} counts {}'s {vote}. It now has {}.",
            self.voter,
            self.count.progress(&format!("{vote}s"))
        )
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        self.count.claims(Counted::votes(self.poll, self.term))
    }
);

pub(super) const MORE_THAN_HALF: RuleInfo = RuleInfo {
    key: "more-than-half",
    words: "A majority is more than half of all the servers, including any that aren't responding.",
    source: "Raft §5.2, §5.3",
    promise: "election-safety",
    when_off: "After a partition, each half can elect a leader and commit its own writes. Unlike two \
               majorities, two halves needn't share a server.",
    needs: "an even number of servers",
    shape: Shape { servers: &[4], ..Shape::ANY },
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct MoreThanHalf {
        what: Counted,
        count: Count,
    }

    fn is_trivial(self) -> bool {
        false
    }

    fn sentence(self, me: NodeId, verdict: Verdict) -> String {
        let total = self.count.total(me, self.what);
        match (verdict, self.what) {
            (Verdict::Held, Counted::Votes(term)) => {
                format!("{me} becomes the leader for term {term} because {}.", self.count.reason_to_lead())
            }
            (Verdict::Held, _) => format!("{total}, which is a majority."),
            (Verdict::Refused, _) => format!("{total}, but half isn't a majority."),
            (Verdict::Overridden, _) => {
                format!("{total}. That's only half, but {me} treats it as a majority.")
            }
        }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        self.count.claims(self.what)
    }
);
