//! Sets of messages, identified by number.

/// A bit set with one bit per message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct EnvelopeSet(Vec<u64>);

impl EnvelopeSet {
    #[inline]
    pub(crate) fn has(&self, envelope: u32) -> bool {
        self.0.get(envelope as usize / 64).is_some_and(|word| word >> (envelope % 64) & 1 == 1)
    }

    /// Inserts a message. Returns true if it wasn't already present.
    pub(crate) fn insert(&mut self, envelope: u32) -> bool {
        let position = envelope as usize / 64;
        if position >= self.0.len() {
            self.0.resize(position + 1, 0);
        }
        let before = self.0[position];
        self.0[position] |= 1 << (envelope % 64);
        self.0[position] != before
    }

    /// Returns true if this set is a subset of `others`.
    pub(crate) fn is_subset_of(&self, others: &EnvelopeSet) -> bool {
        let other = |position: usize| others.0.get(position).copied().unwrap_or_default();
        self.0.iter().enumerate().all(|(position, word)| word & !other(position) == 0)
    }

    /// Iterates over the messages in ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = u32> {
        (0u32..).zip(&self.0).flat_map(|(position, word)| {
            let mut rest = *word;
            std::iter::from_fn(move || {
                let bit = rest.trailing_zeros();
                rest &= rest.wrapping_sub(1);
                (bit < 64).then_some(position * 64 + bit)
            })
        })
    }

    pub(crate) fn bytes(&self) -> usize {
        self.0.capacity() * size_of::<u64>()
    }
}

impl FromIterator<u32> for EnvelopeSet {
    fn from_iter<I: IntoIterator<Item = u32>>(envelopes: I) -> EnvelopeSet {
        let mut set = EnvelopeSet::default();
        envelopes.into_iter().for_each(|envelope| _ = set.insert(envelope));
        set
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn membership_iteration_and_subsets_work() {
        let few: EnvelopeSet = [3, 64, 700].into_iter().collect();
        let more: EnvelopeSet = [700, 64, 5, 3].into_iter().collect();
        assert_eq!(few.iter().collect::<Vec<_>>(), [3, 64, 700]);
        assert!(few.is_subset_of(&more) && !more.is_subset_of(&few));
        assert!(few.has(64) && !few.has(65) && !few.has(5_000));
        assert!(EnvelopeSet::default().is_subset_of(&few) && !few.is_subset_of(&EnvelopeSet::default()));
    }
}
