//! A bit set of linearized operations, with a compact key for memoization.
//!
//! Operations are linearized roughly in invocation order, so most sets start with a long run of ones. The key
//! stores only the length of that run.

/// A set of small integers.
#[derive(Clone, Debug)]
pub(super) struct Marks {
    words: Vec<u64>,
    /// The number of leading words that are all ones.
    full: usize,
}

/// A compact form of a set: the number of full words, the next word, and any further words. There are usually
/// no further words, so most keys don't allocate.
pub(super) type Key = (u32, u64, Box<[u64]>);

impl Marks {
    /// Creates an empty set for integers below `bound`.
    pub(super) fn below(bound: usize) -> Marks {
        Marks { words: vec![0; bound.div_ceil(64)], full: 0 }
    }

    pub(super) fn contains(&self, number: usize) -> bool {
        self.words[number / 64] & (1 << (number % 64)) != 0
    }

    pub(super) fn insert(&mut self, number: usize) {
        self.words[number / 64] |= 1 << (number % 64);
        while self.words.get(self.full) == Some(&u64::MAX) {
            self.full += 1;
        }
    }

    pub(super) fn remove(&mut self, number: usize) {
        self.words[number / 64] &= !(1 << (number % 64));
        self.full = self.full.min(number / 64);
    }

    pub(super) fn key(&self) -> Key {
        let last = self.words.iter().rposition(|word| *word != 0).map_or(self.full, |last| last + 1);
        let (next, rest) = self.words[self.full..last.max(self.full)].split_first().unwrap_or((&0, &[]));
        (u32::try_from(self.full).unwrap_or(u32::MAX), *next, rest.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_equal_exactly_when_the_sets_are_equal() {
        let of = |numbers: &[usize]| {
            let mut marks = Marks::below(200);
            numbers.iter().for_each(|number| marks.insert(*number));
            marks
        };
        let prefix: Vec<usize> = (0..130).collect();
        let mut marks = of(&prefix);
        assert_eq!(marks.key(), (2, 3, [].into()));
        marks.remove(5);
        assert_eq!(marks.key().0, 0);
        marks.insert(5);
        assert_eq!(marks.key(), of(&prefix).key());
        assert_ne!(of(&[1]).key(), of(&[65]).key());
        assert_eq!(of(&[]).key(), (0, 0, [].into()));
        assert_eq!(of(&[65]).key(), (0, 0, [2].into()));
    }
}
