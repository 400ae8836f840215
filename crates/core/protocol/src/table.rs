//! An ordered map backed by a sorted vector.
//!
//! The engine can't use hash maps, because their iteration order isn't deterministic. For small maps, this is
//! faster to clone than a `BTreeMap` and compiles to far less WebAssembly.

use std::borrow::Borrow;
use std::cmp::Ordering;

/// The result of a lookup: `Ok` with the key's row, or `Err` with the row where it would be inserted.
pub(crate) type Lookup = Result<usize, usize>;

/// An ordered map for a small number of keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table<K, V> {
    rows: Vec<(K, V)>,
}

impl<K, V> Default for Table<K, V> {
    fn default() -> Table<K, V> {
        Table { rows: Vec::new() }
    }
}

impl<K: Ord, V> Table<K, V> {
    /// Returns the value for a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.value(self.lookup(key))
    }

    /// Inserts a value, replacing any existing value for the key.
    pub fn insert(&mut self, key: K, value: V) {
        self.put(self.lookup(key.borrow()), || key, value);
    }

    /// Finds a key's row, so that a read followed by a write only needs one search.
    pub(crate) fn lookup<Q: Ord + ?Sized>(&self, key: &Q) -> Lookup
    where
        K: Borrow<Q>,
    {
        self.lookup_by(|row| row.borrow().cmp(key))
    }

    /// Finds a row using a custom comparison.
    pub(crate) fn lookup_by(&self, compare: impl Fn(&K) -> Ordering) -> Lookup {
        self.rows.binary_search_by(|(row, _)| compare(row))
    }

    /// Returns the key in a row.
    pub(crate) fn key(&self, row: usize) -> &K {
        &self.rows[row].0
    }

    /// Returns the value that a lookup found, if any.
    pub(crate) fn value(&self, lookup: Lookup) -> Option<&V> {
        lookup.ok().map(|row| &self.rows[row].1)
    }

    /// Returns a mutable reference to the value that a lookup found, if any.
    pub(crate) fn value_mut(&mut self, lookup: Lookup) -> Option<&mut V> {
        lookup.ok().map(|row| &mut self.rows[row].1)
    }

    /// Stores a value at the result of a lookup. `key` is only called if a new row is needed.
    pub(crate) fn put(&mut self, lookup: Lookup, key: impl FnOnce() -> K, value: V) {
        match lookup {
            Ok(row) => self.rows[row].1 = value,
            Err(row) => self.rows.insert(row, (key(), value)),
        }
    }

    /// Returns the value for a key, inserting the default value if it is missing.
    pub fn at(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        let row = self.lookup(key.borrow()).unwrap_or_else(|row| {
            self.rows.insert(row, (key, V::default()));
            row
        });
        &mut self.rows[row].1
    }

    /// Removes a key if it is present.
    pub fn remove(&mut self, key: &K) {
        self.rows.retain(|(row, _)| row != key);
    }

    /// Iterates over the rows in key order.
    pub fn iter(&self) -> std::slice::Iter<'_, (K, V)> {
        self.rows.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_stay_sorted_and_keep_their_latest_value() {
        let mut table = Table::default();
        for (key, value) in [(2, 'b'), (3, 'c'), (1, 'a'), (2, 'B')] {
            table.insert(key, value);
        }
        assert_eq!(table.iter().copied().collect::<Vec<_>>(), [(1, 'a'), (2, 'B'), (3, 'c')]);
        assert_eq!((table.get(&3), table.get(&4)), (Some(&'c'), None));
        assert_eq!(*table.at(4), '\0');
        table.remove(&2);
        assert_eq!(table.iter().map(|(key, _)| *key).collect::<Vec<_>>(), [1, 3, 4]);
    }
}
