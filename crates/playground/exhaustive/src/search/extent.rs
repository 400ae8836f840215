//! Progress and statistics for an exhaustive search.

use super::ExhaustiveSearch;
use protocol::Protocol;

/// The status of an exhaustive search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It is still running.
    Searching,
    /// It tried everything that can happen within the bounds.
    Complete,
    /// It tried everything that can happen within the limit on moves.
    DepthReached,
    /// It reached its memory limit.
    Full,
    /// It found a violation.
    Broken,
}

/// How much a search has covered so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Extent {
    /// The search's status.
    pub verdict: Verdict,
    /// The number of distinct states reached.
    pub states: u64,
    /// The number of steps taken, including those that led to a known state.
    pub steps: u64,
    /// The largest number of moves needed to reach any state.
    pub depth: u32,
    /// The number of states waiting to be visited.
    pub waiting: u64,
    /// True for the over-approximation, where each state represents all those that differ from it only in
    /// their messages.
    pub merged: bool,
    /// The number of renamings used for symmetry reduction, or 1 if there was none.
    pub names: usize,
    /// The numbers of distinct server states, messages, server steps and checker states.
    pub parts: [usize; 4],
    /// The approximate memory use in bytes.
    pub bytes: u64,
}

impl<P: Protocol, R: Protocol> ExhaustiveSearch<P, R> {
    /// Returns the search's progress.
    pub fn extent(&self) -> Extent {
        let [servers, envelopes, steps] = self.steps.counts();
        let plain = Extent {
            verdict: if self.is_over() { self.verdict } else { Verdict::Searching },
            states: self.visited.len() as u64,
            steps: self.taken,
            depth: self.depth,
            waiting: self.waiting(),
            merged: false,
            names: self.steps.names.len(),
            parts: [servers, envelopes, steps, self.checker_states.len()],
            bytes: self.bytes(),
        };

        let Some(over_approximation) = &self.over_approximation else { return plain };
        let (states, waiting) = over_approximation.counts();
        let bytes = over_approximation.bytes() + self.steps.bytes() + self.checker_states.bytes();
        Extent {
            states: states as u64,
            merged: true,
            steps: over_approximation.taken,
            depth: over_approximation.rounds,
            waiting: waiting as u64,
            bytes: bytes as u64,
            ..plain
        }
    }

    /// Returns the number of states that have been reached but not visited.
    pub(super) fn waiting(&self) -> u64 {
        self.parents.len() as u64 - u64::from(self.number)
    }

    /// Returns the approximate memory use in bytes.
    pub(super) fn bytes(&self) -> u64 {
        let parents = self.parents.capacity() * size_of::<(u32, u32)>();
        let layers = self.now.bytes() + self.next.bytes();
        (parents + layers + self.visited.bytes() + self.steps.bytes() + self.checker_states.bytes()) as u64
    }
}
