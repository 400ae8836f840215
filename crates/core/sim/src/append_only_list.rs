//! A growable list that is cheap to clone.
//!
//! Every checkpoint clones the operation history and the checker's records. These only ever grow, so clones
//! can share nearly all of their storage.

use std::sync::Arc;

/// The number of values per chunk, and of chunks per block.
const CHUNK: usize = 64;
const BLOCK: usize = CHUNK * CHUNK;

/// An append-only list stored in chunks of 64 values and blocks of 64 chunks, both shared between clones.
///
/// Cloning copies one pointer per 4,096 values, plus the last partial chunk.
#[derive(Clone, Debug)]
pub struct AppendOnlyList<T> {
    blocks: Vec<Arc<Vec<Arc<Vec<T>>>>>,
    /// The number of values in `blocks`.
    full: usize,
    /// The remaining values, which don't fill a chunk yet.
    tail: Vec<T>,
}

impl<T> Default for AppendOnlyList<T> {
    fn default() -> Self {
        AppendOnlyList { blocks: Vec::new(), full: 0, tail: Vec::new() }
    }
}

impl<T: Clone> AppendOnlyList<T> {
    /// The number of values.
    #[inline]
    pub fn len(&self) -> usize {
        self.full + self.tail.len()
    }

    /// Whether the list is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the value at a zero-based position.
    #[inline]
    pub fn get(&self, index: usize) -> Option<&T> {
        if index >= self.full {
            return self.tail.get(index - self.full);
        }
        self.blocks.get(index / BLOCK)?.get(index / CHUNK % CHUNK)?.get(index % CHUNK)
    }

    /// The last value.
    pub fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Iterates over the values in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.blocks.iter().flat_map(|block| block.iter().flat_map(|chunk| chunk.iter())).chain(&self.tail)
    }

    /// Appends a value.
    #[inline]
    pub fn push(&mut self, value: T) {
        self.tail.push(value);
        if self.tail.len() == CHUNK {
            self.share_tail();
        }
    }

    fn share_tail(&mut self) {
        if self.full.is_multiple_of(BLOCK) {
            self.blocks.push(Arc::default());
        }

        let chunk = std::mem::replace(&mut self.tail, Vec::with_capacity(CHUNK));
        if let Some(block) = self.blocks.last_mut() {
            Arc::make_mut(block).push(Arc::new(chunk));
            self.full += CHUNK;
        }
    }

    /// Returns a mutable reference to a value, copying its chunk first if it is shared.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        if index >= self.full {
            return self.tail.get_mut(index - self.full);
        }
        let block = Arc::make_mut(self.blocks.get_mut(index / BLOCK)?);
        Arc::make_mut(block.get_mut(index / CHUNK % CHUNK)?).get_mut(index % CHUNK)
    }
}

impl<T: Clone> std::ops::Index<usize> for AppendOnlyList<T> {
    type Output = T;
    fn index(&self, index: usize) -> &T {
        self.get(index).expect("the index is in bounds")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clone_is_unaffected_by_changes_to_the_original() {
        for length in [0, 1, 64, 100, 4_095, 4_096, 4_097, 9_000] {
            let mut list = AppendOnlyList::default();
            (0..length).for_each(|value| list.push(value));
            let clone = list.clone();
            (length..length + 200).for_each(|value| list.push(value));
            if let Some(first) = list.get_mut(0) {
                *first = 7;
            }
            assert!(clone.iter().copied().eq(0..length) && list.iter().skip(1).copied().eq(1..length + 200));
            assert_eq!(
                (clone.len(), clone.last().copied(), clone.get(length)),
                (length, length.checked_sub(1), None)
            );
            assert_eq!((list[0], list[length + 199]), (7, length + 199));
        }
    }
}
