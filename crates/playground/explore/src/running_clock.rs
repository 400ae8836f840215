//! Schedules with a running clock, in which messages and timers take care of themselves and the search only
//! injects commands and faults.
//!
//! When an election takes many messages and channels have to be opened, few manual schedules ever elect a
//! leader. So here the protocol runs by itself and we only choose when to disturb it, usually just after a
//! server has learned or written something.

use crate::mix::STARTS;
use crate::moves::{self, Move};
use crate::random::Random;
use crate::walk::Walk;
use protocol::{Protocol, Span};

/// Wait lengths in milliseconds: `SPANS` for a fixed wait, and `MAX_WAITS` for the limit on waiting for
/// events.
const SPANS: [u64; 8] = [10, 30, 60, 100, 200, 500, 1_000, 2_500];
const MAX_WAITS: [u64; 3] = [300, 1_000, 3_000];

/// The maximum number of notable events to wait for.
const MAX_EVENTS: usize = 6;

impl<P: Protocol> Walk<P> {
    /// Lets time pass, or injects a command or a fault.
    pub(crate) fn step_with_clock(&mut self, random: &mut Random) {
        let waited = matches!(self.moves.last(), Some(Move::Wait(_)));
        if !waited && random.percent(self.mix.pass_time) {
            return self.pass_time(random);
        }
        if let Some(start) = random.weighted_index(&self.mix.starts).map(|position| STARTS[position]) {
            self.disturb(start, random);
        }
    }

    fn pass_time(&mut self, random: &mut Random) {
        let mut some = |of: &[u64]| random.pick(of).copied().map_or_default(Span::ms);
        let span = some(&SPANS);
        let limit = some(&MAX_WAITS);

        let events = u32::try_from(1 + random.below(MAX_EVENTS)).unwrap_or(1);
        let (events, limit) = if random.percent(40) { (u32::MAX, span) } else { (events, limit) };
        let passed = self.cluster.wait_for_events(events, random.percent(70), limit);
        moves::push(&mut self.moves, Move::Wait(passed));
    }
}
