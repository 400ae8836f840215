//! A sparse array of slots. Unlike a Raft log, it can be filled in any order and can have holes.

use protocol::{Digest, Index};
use std::sync::Arc;

/// A position in the sequence of commands, counting from 1 (Van Renesse and Altinbuken).
pub type Slot = Index;

/// The number of slots in a chunk.
const CHUNK: usize = 64;

/// A map from slots to values.
///
/// Clones share chunks of 64 slots until they are modified, which makes checkpoints cheap.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Slots<T> {
    chunks: Vec<Arc<Vec<Option<T>>>>,
    last: Slot,
}

impl<T> Default for Slots<T> {
    fn default() -> Slots<T> {
        Slots { chunks: Vec::new(), last: 0 }
    }
}

impl<T: Clone> Slots<T> {
    /// Returns the highest slot that has ever been filled, or 0 if there is none.
    pub fn last(&self) -> Slot {
        self.last
    }

    /// Returns the value in a slot.
    pub fn get(&self, slot: Slot) -> Option<&T> {
        let (chunk, offset) = locate(slot)?;
        self.chunks.get(chunk)?.get(offset)?.as_ref()
    }

    /// Fills a slot and returns its previous value.
    pub(crate) fn put(&mut self, slot: Slot, value: T) -> Option<T> {
        self.cell_mut(slot)?.replace(value)
    }

    /// Empties a slot and returns its previous value.
    pub(crate) fn take(&mut self, slot: Slot) -> Option<T> {
        self.get(slot)?;
        self.cell_mut(slot)?.take()
    }

    /// Empties every slot up to and including `slot`, passing each removed value to `taken`.
    pub(crate) fn clear_up_to(&mut self, slot: Slot, mut taken: impl FnMut(Slot, T)) {
        for (number, chunk) in self.chunks.iter_mut().enumerate() {
            let before = (number * CHUNK) as Slot;
            let count = usize::try_from(slot.saturating_sub(before)).unwrap_or(CHUNK).min(CHUNK);
            if count == 0 || chunk.is_empty() {
                continue;
            }

            let row = Arc::make_mut(chunk);
            for (slot, value) in (before + 1..).zip(row.iter_mut().take(count)) {
                value.take().into_iter().for_each(|value| taken(slot, value));
            }
            if count == CHUNK {
                *chunk = Arc::default();
            }
        }
    }

    /// Returns a mutable reference to a slot's value, inserting the default if it was empty.
    pub(crate) fn at(&mut self, slot: Slot) -> Option<&mut T>
    where
        T: Default,
    {
        self.cell_mut(slot).map(|cell| cell.get_or_insert_default())
    }

    /// Iterates over the filled slots in order, starting at `slot`.
    pub fn from(&self, slot: Slot) -> impl Iterator<Item = (Slot, &T)> {
        (slot.max(1)..=self.last).filter_map(|slot| self.get(slot).map(|value| (slot, value)))
    }

    fn cell_mut(&mut self, slot: Slot) -> Option<&mut Option<T>> {
        let (chunk, offset) = locate(slot)?;
        while self.chunks.len() <= chunk {
            self.chunks.push(Arc::default());
        }
        self.last = self.last.max(slot);

        let row = Arc::make_mut(&mut self.chunks[chunk]);
        if row.len() <= offset {
            row.resize(offset + 1, None);
        }
        row.get_mut(offset)
    }
}

/// Returns a slot's chunk and its offset in that chunk, or `None` for slot 0.
fn locate(slot: Slot) -> Option<(usize, usize)> {
    let at = usize::try_from(slot.checked_sub(1)?).ok()?;
    Some((at / CHUNK, at % CHUNK))
}

/// Hashes one slot for a fingerprint. The hashes are combined with XOR, so each can be removed individually.
pub(crate) fn slot_hash(slot: Slot, feed: impl FnOnce(&mut Digest)) -> u64 {
    let mut digest = Digest::default();
    digest.word(slot);
    feed(&mut digest);
    digest.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_are_filled_in_any_order_and_holes_are_skipped() {
        let mut slots = Slots::default();
        for (slot, value) in [(70, 'c'), (1, 'a'), (3, 'b'), (3, 'B')] {
            slots.put(slot, value);
        }
        assert_eq!(slots.from(0).collect::<Vec<_>>(), [(1, &'a'), (3, &'B'), (70, &'c')]);
        assert_eq!((slots.get(0), slots.get(2), slots.get(71), slots.last()), (None, None, None, 70));
        assert_eq!((slots.take(3), slots.take(3), slots.get(3)), (Some('B'), None, None));
    }

    #[test]
    fn clearing_a_prefix_keeps_later_slots() {
        let mut slots = Slots::default();
        for slot in 1..=200 {
            slots.put(slot, slot);
        }
        for last in [0, 3, 63, 64, 130] {
            let mut gone = Vec::new();
            let mut rest = slots.clone();
            rest.clear_up_to(last, |slot, value| gone.push((slot, value)));
            assert_eq!(gone, (1..=last).map(|slot| (slot, slot)).collect::<Vec<_>>());
            assert!(rest.from(1).eq(slots.from(last + 1)));
            assert_eq!((rest.last(), rest.put(1, 7)), (200, (last == 0).then_some(1)));
        }
    }

    #[test]
    fn equality_ignores_insertion_order() {
        let filled = |order: [Slot; 3]| {
            let mut slots = Slots::default();
            for slot in order {
                slots.put(slot, slot);
            }
            slots
        };
        assert_eq!(filled([1, 2, 100]), filled([100, 2, 1]));
        assert_ne!(filled([1, 2, 100]), filled([1, 3, 100]));
    }
}
