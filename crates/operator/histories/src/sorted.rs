//! Checks a key in a file that is sorted by time and has ties.
//!
//! The lines may be in the order in which they happened, or somebody may have sorted several clients' files together.
//! Nothing shows which, so a verdict has to hold both ways.

use crate::calls::calls_of;
use crate::linearize::{Attempt, attempt};
use crate::{Doubt, History, Request};

impl History {
    /// Checks a key with the entries before `cut` in the order of their lines, and later ties as concurrent.
    pub(crate) fn attempt_by_lines(&self, key: usize, cut: u32, mut steps: u64) -> Attempt {
        let requests: Vec<&Request> = self.requests(key).map(|(_, request)| request).collect();
        let time_of = |entry: u32| self.time_of(entry).max(u64::from(entry.min(cut)) + 1);
        attempt(self.initial_values[key].as_ref(), &calls_of(&requests, time_of), &mut steps)
    }

    /// Names the tie that decides the verdict on a key that has this `order`, but none that follows the lines. Returns
    /// `None` if the search gives up.
    pub(crate) fn deciding_tie(&self, key: usize, mut order: Vec<usize>, steps: u64) -> Option<Doubt> {
        let requests: Vec<&Request> = self.requests(key).map(|(_, request)| request).collect();
        let last_response = requests.iter().filter_map(|request| request.last_entry()).max()?;

        // Bisect for the first response that can't be taken to precede the lines below it.
        let (mut good, mut bad) = (0, last_response + 1);
        while bad - good > 1 {
            let middle = good.midpoint(bad);
            match self.attempt_by_lines(key, middle, steps) {
                Attempt::Linearizable(found) => (good, order) = (middle, found),
                Attempt::Not(..) => bad = middle,
                Attempt::Unknown => return None,
            }
        }

        let earlier = order.iter().map(|call| requests[*call]).take_while(|it| it.last_entry() != Some(good));
        let other = self.line_of(earlier.map(|request| request.from).max()?);
        let why = format!(
            "it has the same time as line {other}, and the verdict depends on which came first; use more precise times, or add an index if the lines are in order"
        );
        Some(Doubt { line: self.line_of(good), why })
    }
}
