//! Seeded random numbers for the tests that generate runs.

/// A linear congruential generator. The runs only need to be varied and reproducible.
pub(crate) struct Random(pub(crate) u64);

impl Random {
    /// Returns a number in `0..bound`.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}
