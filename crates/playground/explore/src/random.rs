//! Random numbers for a search. Each run has its own stream, so it can be reproduced from the seed and its
//! number.

use protocol::Digest;
use rand_core::Rng;
use rand_pcg::Lcg64Xsh32;

/// Distinguishes these streams from the simulator's, which are numbered from 1.
const EXPLORE: u64 = 100;

/// One run's random number generator: PCG-XSH-RR 64/32, with the state `mix(seed ^ mix(purpose << 32 ^ run))`
/// and the run number as its stream.
#[derive(Clone, Debug)]
pub(crate) struct Random(Lcg64Xsh32);

impl Random {
    pub(crate) fn new(seed: u64, run: u64) -> Random {
        Random(Lcg64Xsh32::new(mix(seed ^ mix(EXPLORE << 32 ^ run)), run))
    }

    /// Returns a uniformly random number below `end`, or 0 if `end` is 0.
    pub(crate) fn below(&mut self, end: usize) -> usize {
        let draw = u64::from(self.0.next_u32());
        // The high half of the 64-bit product is always below `end`.
        usize::try_from((draw * end as u64) >> 32).unwrap_or_default()
    }

    /// Returns true with a probability of `chance` percent.
    pub(crate) fn percent(&mut self, chance: u32) -> bool {
        self.below(100) < chance as usize
    }

    /// Picks a random element.
    pub(crate) fn pick<'a, T>(&mut self, of: &'a [T]) -> Option<&'a T> {
        of.get(self.below(of.len()))
    }

    /// Picks an index with probability proportional to its weight, or `None` if every weight is zero.
    pub(crate) fn weighted_index(&mut self, weights: &[u32]) -> Option<usize> {
        let sum: u32 = weights.iter().sum();
        let mut draw = u32::try_from(self.below(sum as usize)).unwrap_or_default();
        weights.iter().position(|weight| {
            let hit = draw < *weight;
            draw = draw.wrapping_sub(*weight);
            hit
        })
    }
}

fn mix(word: u64) -> u64 {
    Digest::from(word).finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_numbers_of_a_run_never_change() {
        let mut random = Random::new(7, 3);
        let drawn: Vec<usize> = (0..6).map(|_| random.below(1_000_000)).collect();
        assert_eq!(drawn, [591_338, 537_459, 618_986, 589_709, 572_441, 101_249]);
    }

    #[test]
    fn a_zero_weight_is_never_drawn() {
        let mut random = Random::new(1, 1);
        let drawn: Vec<_> = (0..100).map(|_| random.weighted_index(&[0, 3, 0, 1])).collect();
        assert!(drawn.iter().all(|position| matches!(position, Some(1 | 3))));
        assert!(drawn.contains(&Some(1)) && drawn.contains(&Some(3)));
        assert_eq!(random.weighted_index(&[0, 0]), None);
    }
}
