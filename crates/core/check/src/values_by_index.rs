//! A multimap from log index to values that is cheap to clone.
//!
//! Over a run, different servers and terms can put several entries or proposals at the same index. The
//! checker keeps all of them.

use protocol::Index;
use sim::AppendOnlyList;

/// A null id, which marks the end of a chain or an empty log.
pub(crate) const NONE: u32 = u32::MAX;

/// Stores any number of values per index. Each value gets a permanent id.
#[derive(Clone, Debug)]
pub(crate) struct ValuesByIndex<T> {
    /// The id of the newest value at each index.
    newest: AppendOnlyList<u32>,
    /// Each value, with the id of the next older one at the same index.
    values: AppendOnlyList<(T, u32)>,
}

impl<T> Default for ValuesByIndex<T> {
    fn default() -> Self {
        ValuesByIndex { newest: AppendOnlyList::default(), values: AppendOnlyList::default() }
    }
}

impl<T: Clone> ValuesByIndex<T> {
    /// Adds a value at an index and returns its id.
    pub(crate) fn push(&mut self, index: Index, value: T) -> u32 {
        let slot = slot(index);
        while self.newest.len() <= slot {
            self.newest.push(NONE);
        }

        let id = u32::try_from(self.values.len()).unwrap_or(NONE);
        let older = self.newest.get_mut(slot).map_or(NONE, |newest| std::mem::replace(newest, id));
        self.values.push((value, older));
        id
    }

    /// Iterates over the ids and values at an index, newest first.
    pub(crate) fn at(&self, index: Index) -> impl Iterator<Item = (u32, &T)> {
        let mut next = self.newest.get(slot(index)).copied().unwrap_or(NONE);
        std::iter::from_fn(move || {
            let (value, older) = self.values.get(slot(next.into()))?;
            Some((std::mem::replace(&mut next, *older), value))
        })
    }

    /// One more than the highest index that has a value.
    pub(crate) fn indexes(&self) -> Index {
        self.newest.len() as Index
    }

    /// Iterates over all values in order of id.
    pub(crate) fn values(&self) -> impl Iterator<Item = &T> {
        self.values.iter().map(|(value, _)| value)
    }

    /// Returns the value with this id, or `None` for [`NONE`].
    pub(crate) fn value(&self, id: u32) -> Option<&T> {
        self.values.get(slot(id.into())).map(|(value, _)| value)
    }

    pub(crate) fn value_mut(&mut self, id: u32) -> Option<&mut T> {
        self.values.get_mut(slot(id.into())).map(|(value, _)| value)
    }
}

fn slot(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_at_an_index_are_returned_newest_first() {
        let mut values_by_index = ValuesByIndex::default();
        let first = values_by_index.push(3, 'a');
        values_by_index.push(70, 'b');
        values_by_index.push(3, 'c');
        assert_eq!(values_by_index.at(3).map(|(_, value)| *value).collect::<String>(), "ca");
        assert_eq!((values_by_index.at(4).count(), values_by_index.at(1_000).count()), (0, 0));
        assert_eq!((values_by_index.value(first), values_by_index.value(NONE)), (Some(&'a'), None));
    }
}
