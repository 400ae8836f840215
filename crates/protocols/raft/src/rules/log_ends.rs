//! Explains how the end of a candidate's log compares with the end of the voter's.

use crate::request_vote::{LogEnd, Poll};
use protocol::{Field, NodeId, Term};

protocol::enum_field!(Poll: Vote, PreVote);

impl Field for LogEnd {
    const SIZE: usize = 8;
    const SAMPLES: &'static [LogEnd] = &[end(4, 5), end(5, 4), end(4, 1), end(0, 0)];

    fn pack(self) -> u64 {
        self.term.number.pack() << 32 | self.index.pack()
    }

    fn unpack(bits: u64) -> LogEnd {
        end(u32::unpack(bits >> 32), bits & 0xffff_ffff)
    }

    /// Sentences name the term, as in “ended in term 4”.
    fn text(self) -> String {
        self.term.text()
    }
}

impl LogEnd {
    /// Compares two logs the wrong way round: by their lengths, and only then by their last terms.
    pub(crate) fn is_as_long_as(self, other: LogEnd) -> bool {
        (self.index, self.term) >= (other.index, other.term)
    }
}

const fn end(term: u32, index: u64) -> LogEnd {
    LogEnd { term: Term::new(term), index }
}

/// Names what decides the comparison. The candidate's log is described in the past tense, because it may have
/// changed since the request was sent.
pub(super) fn log_comparison(candidate: NodeId, theirs: LogEnd, me: NodeId, ours: LogEnd) -> String {
    if theirs.term == ours.term {
        return match (theirs.index, ours.index) {
            (0, 0) => "both logs were empty".into(),
            (theirs, ours) if theirs == ours => {
                format!("both logs ended with entry {ours} from the same term")
            }
            (1, ours) => format!("{candidate}'s log had 1 entry and {me}'s has {ours}"),
            (theirs, ours) => format!("{candidate}'s log had {theirs} entries and {me}'s has {ours}"),
        };
    }

    match (theirs.term.number, ours.term.number) {
        (theirs, 0) => format!("{candidate}'s log had an entry from term {theirs} and {me}'s log is empty"),
        (0, _) => format!("{candidate}'s log was empty and {me}'s isn't"),
        (theirs, ours) => {
            let age = if theirs > ours { "a newer" } else { "an older" };
            format!("{candidate}'s log ended in {age} term than {me}'s ({theirs} versus {ours})")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::{UP_TO_DATE_LOG, UpToDateLog};
    use protocol::{Firing, Verdict};

    fn sentence(verdict: Verdict, theirs: LogEnd, ours: LogEnd, poll: Poll) -> String {
        let rule = UpToDateLog { candidate: NodeId(1), theirs, ours, poll };
        Firing::of(UP_TO_DATE_LOG, verdict, rule).sentence(NodeId(2))
    }

    #[test]
    fn a_voter_says_what_it_compared() {
        let vote = |verdict, theirs, ours| sentence(verdict, theirs, ours, Poll::Vote);
        assert_eq!(
            vote(Verdict::Held, end(0, 0), end(0, 0)),
            "n2 votes for n1 because both logs were empty."
        );
        assert_eq!(
            vote(Verdict::Held, end(2, 3), end(2, 3)),
            "n2 votes for n1 because both logs ended with entry 3 from the same term."
        );
        assert_eq!(
            vote(Verdict::Held, end(2, 5), end(2, 3)),
            "n2 votes for n1 because n1's log had 5 entries and n2's has 3."
        );
        assert_eq!(
            sentence(Verdict::Held, end(4, 1), end(0, 0), Poll::PreVote),
            "n2 would vote for n1 because n1's log had an entry from term 4 and n2's log is empty."
        );
        assert_eq!(
            vote(Verdict::Refused, end(0, 0), end(4, 1)),
            "n2 refuses to vote for n1 because n1's log was empty and n2's isn't."
        );
        assert_eq!(
            vote(Verdict::Overridden, end(2, 1), end(2, 5)),
            "n2 votes for n1, even though n1's log had 1 entry and n2's has 5."
        );
        assert_eq!(
            vote(Verdict::Refused, end(2, 9), end(3, 1)),
            "n2 refuses to vote for n1 because n1's log ended in an older term than n2's (2 versus 3)."
        );
    }
}
