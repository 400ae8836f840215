//! Records when each invariant was first exercised.
//!
//! An invariant holds trivially until something happens that could violate it. The page uses this to
//! distinguish "holds" from "not tested yet".

use crate::checker::Checker;
use crate::invariant::{COUNT, Invariant};
use crate::violation::EventTime;
use protocol::{Fact, Time};

/// The moment at which each invariant was first exercised.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FirstTests {
    moments: [Option<EventTime>; COUNT],
    /// A bit mask of the invariants that have been exercised.
    known: u64,
}

impl Default for FirstTests {
    fn default() -> FirstTests {
        FirstTests { moments: [None; COUNT], known: 0 }
    }
}

/// Returns a bit mask of these invariants.
#[inline]
const fn bits(invariants: &[Invariant]) -> u64 {
    let mut bits = 0;
    let mut position = 0;
    while position < invariants.len() {
        bits |= 1 << invariants[position] as u32;
        position += 1;
    }
    bits
}

impl Checker {
    /// Returns the position and time at which the invariant with this key was first exercised. Nothing before
    /// that could have violated it.
    pub fn first_tested(&self, key: &str) -> Option<(u32, Time)> {
        let invariant = self.invariant_keys.named(key)?;
        self.since.moments[invariant as usize].map(|moment| (moment.position, moment.at))
    }

    #[inline]
    pub(crate) fn note_tested(&mut self, invariants: &[Invariant]) {
        self.note_tested_bits(bits(invariants));
    }

    #[inline]
    fn note_tested_bits(&mut self, invariants: u64) {
        let new = invariants & !self.since.known;
        if new != 0 {
            self.since.known |= new;
            let moments =
                self.since.moments.iter_mut().enumerate().filter(|(position, _)| new >> position & 1 == 1);
            moments.for_each(|(_, moment)| *moment = Some(self.now));
        }
    }

    /// Marks the invariants that a fact exercises.
    #[inline]
    pub(crate) fn note_tested_by(&mut self, fact: &Fact) {
        use Invariant as I;
        self.note_tested_bits(match fact {
            Fact::TermAdopted { .. } => bits(&[I::TermNeverGoesBack]),
            Fact::Supported { .. } => bits(&[I::VoteOnceATerm, I::TermNeverGoesBack]),
            Fact::Led { .. } => bits(&[I::ElectionSafety, I::LeaderCompleteness]),
            Fact::Appended { .. } => bits(&[I::LogMatching, I::LogTermsNeverDecrease, I::LeaderAppendOnly]),
            Fact::Truncated { .. } => bits(&[I::LeaderAppendOnly]),
            Fact::Proposed { .. } => bits(&[I::OneValueATerm, I::SafeToPropose, I::LeaderKnowsThePast]),
            Fact::Committed { leading: true, .. } => {
                bits(&[I::CommitNeverGoesBack, I::CommitOnMajority, I::CommitOnQuorum])
            }
            Fact::Committed { .. } => bits(&[I::CommitNeverGoesBack]),
            Fact::Counted { .. }
            | Fact::Configured { .. }
            | Fact::Skipped { .. }
            | Fact::Read { .. }
            | Fact::Awaits { .. } => 0,
            Fact::Applied { .. } => bits(&[
                I::StateMachineSafety,
                I::Validity,
                I::Agreement,
                I::LearnedIsChosen,
                I::OrderedExecution,
                I::Integrity,
                I::TotalOrder,
                I::OrderInTerm,
                I::TermsInOrder,
            ]),
            Fact::Ran { .. } => bits(&[I::ExactlyOnce]),
            Fact::Holds { .. } => bits(&[I::SameState]),
            Fact::Compacted { .. } => 0,
            Fact::Restored { .. } => bits(&[I::CommitNeverGoesBack, I::StateMachineSafety]),
        });
    }
}
