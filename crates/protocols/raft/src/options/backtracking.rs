//! Strategies for finding the last entry that a leader shares with a follower (Raft §5.3, at the end).
//!
//! Figure 2 steps back one entry per round trip, which is slow when the logs differ a lot. The other
//! strategies let the follower put a hint in its rejection.

use crate::message::{AppendEntries, Outcome};
use crate::state::Raft;
use protocol::{Index, Log, Term};

/// The `backtracking` option.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Backtracking {
    /// Step back one entry per rejection, as in Fig. 2.
    Decrement,
    /// The follower reports where its log ends.
    LengthHint,
    /// The follower reports the conflicting term and its first index in that term, so each term costs one
    /// rejection.
    ConflictTerm,
    /// Both sides skip the entries that their terms rule out, as etcd does. One rejection is usually enough.
    Etcd,
}

impl Raft {
    /// Builds the rejection of a request that fails the consistency check, with a hint of where to try next.
    pub(crate) fn mismatch(&self, request: &AppendEntries) -> Outcome {
        let last_index = self.log.last_index();
        if self.lost.is_some() && request.prev_log_index > last_index {
            return Outcome::Lost { last_index };
        }
        self.options.backtracking.refusal(&self.log, request.prev_log_index, request.prev_log_term)
    }
}

impl Backtracking {
    /// Builds the rejection from a follower that has no entry at `prev` with term `prev_term`.
    fn refusal(self, log: &Log, prev: Index, prev_term: Term) -> Outcome {
        let last = log.last_index();
        let (conflict_index, conflict_term) = match self {
            Backtracking::Decrement => (prev, Term::default()),
            Backtracking::LengthHint => (last + 1, Term::default()),
            Backtracking::ConflictTerm if prev > last => (last + 1, Term::default()),
            Backtracking::ConflictTerm => {
                let term = log.term_at(prev).unwrap_or_default();
                let first = (1..prev).rev().take_while(|index| log.term_at(*index) == Some(term)).last();
                (first.unwrap_or(prev), term)
            }
            Backtracking::Etcd => {
                let index = last_at_or_below(log, prev.min(last), prev_term);
                (index + 1, log.term_at(index).unwrap_or_default())
            }
        };
        Outcome::Mismatch { conflict_index, conflict_term }
    }

    /// Computes the leader's new `next_index` from the follower's hint and its own log.
    pub(crate) fn next_index(self, log: &Log, conflict_index: Index, conflict_term: Term) -> Index {
        match self {
            Backtracking::Etcd => last_at_or_below(log, conflict_index.saturating_sub(1), conflict_term) + 1,
            _ => conflict_index,
        }
    }
}

/// Returns the last index at or before `index` whose term is at most `term`. Terms never decrease along a
/// log, so the skipped entries can't match a log that has `term` at `index`. If every remaining entry is
/// newer, the result is an index inside the snapshot.
fn last_at_or_below(log: &Log, index: Index, term: Term) -> Index {
    let compacted = log.compacted().index;
    let mut known = (compacted..=index).rev();
    known
        .find(|index| log.term_at(*index).is_some_and(|at| at <= term))
        .unwrap_or(index.min(compacted.saturating_sub(1)))
}
