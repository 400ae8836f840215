//! The replicated log.
//!
//! The simulator clones every node for each checkpoint, and the checker constantly compares logs. Both have
//! to be cheap, so clones share their older entries, and each entry stores a hash of the whole log up to that
//! point.

use crate::memo::{CachedState, Memo};
use crate::{Digest, Entry, Index, StateMachine, Term};
use smallvec::SmallVec;
use std::sync::Arc;

/// A batch of entries in a message or disk write. A single entry doesn't allocate.
pub type Entries = SmallVec<Entry, 1>;

/// The number of entries per chunk.
const CHUNK: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct HashedEntry {
    entry: Entry,
    /// The hash of this entry and all earlier ones.
    hash: u64,
}

/// A summary of the compacted start of a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Prefix {
    /// The index of its last entry, or 0 if it is empty.
    pub index: Index,
    /// The term of that entry.
    pub term: Term,
    /// The hash of all its entries.
    pub hash: u64,
}

/// A sequence of entries with consecutive indices starting at 1. Compacting a prefix into a snapshot doesn't
/// change the indices or hashes of the remaining entries.
///
/// Clones share full chunks of 64 entries, so checkpointing a long log is cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    compacted: Prefix,
    /// The full chunks, which clones share.
    full: Vec<Arc<Vec<HashedEntry>>>,
    /// The last index before `tail`.
    sealed: Index,
    /// The newest entries, which don't fill a chunk yet.
    tail: Vec<HashedEntry>,
    /// The state machine that applying a prefix of this log produced.
    cached: Memo<CachedState>,
}

impl Log {
    /// The index of the last entry, or 0 if the log is empty.
    #[inline]
    pub fn last_index(&self) -> Index {
        self.sealed + self.tail.len() as Index
    }

    /// The prefix that has been compacted away.
    #[inline]
    pub fn compacted(&self) -> Prefix {
        self.compacted
    }

    /// The term of the last entry, or term 0 if the log is empty.
    #[inline]
    pub fn last_term(&self) -> Term {
        self.term_at(self.last_index()).unwrap_or_default()
    }

    /// Returns the term at `index`, which is term 0 for index 0. Returns `None` past the end of the log and
    /// for all compacted entries except the last.
    #[inline]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        let term = self.stored(index).map(|stored| stored.entry.term);
        term.or((index == self.compacted.index).then_some(self.compacted.term))
    }

    /// The entry at an index.
    #[inline]
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.stored(index).map(|stored| &stored.entry)
    }

    /// Returns the hash of all entries up to and including `index`, which is 0 for index 0. Returns `None`
    /// past the end of the log and for all compacted entries except the last.
    ///
    /// If two logs have the same hash at an index, they are identical up to that index.
    #[inline]
    pub fn hash_at(&self, index: Index) -> Option<u64> {
        let hash = self.stored(index).map(|stored| stored.hash);
        hash.or((index == self.compacted.index).then_some(self.compacted.hash))
    }

    /// Appends an entry and returns its index.
    #[inline(always)]
    pub fn push(&mut self, entry: Entry) -> Index {
        let mut digest = Digest::from(self.last_hash());
        entry.term.digest(&mut digest);
        digest.word(entry.content.hash());
        self.tail.push(HashedEntry { entry, hash: digest.finish() });

        if self.tail.len() == CHUNK {
            self.seal();
        }

        self.last_index()
    }

    #[inline(always)]
    fn last_hash(&self) -> u64 {
        let last = self.tail.last().or_else(|| self.full.last()?.last());
        last.map_or(self.compacted.hash, |stored| stored.hash)
    }

    /// Moves the tail, which has just filled up, into a shared chunk.
    #[cold]
    fn seal(&mut self) {
        let full = std::mem::replace(&mut self.tail, Vec::with_capacity(CHUNK));
        self.full.push(Arc::new(full));
        self.sealed += CHUNK as Index;
    }

    /// Removes the entry at `index` and all later ones. Index 0 is treated as 1, and an index past the end
    /// removes nothing.
    pub fn truncate_from(&mut self, index: Index) {
        let keep = index.saturating_sub(1 + self.compacted.index);
        let keep = usize::try_from(keep).unwrap_or(usize::MAX);
        if keep >= self.full.len() * CHUNK {
            self.tail.truncate(keep - self.full.len() * CHUNK);
            return;
        }

        // The cut is inside a full chunk, which clones may share, so the part that stays is copied into the
        // tail.
        let opened = self.full[keep / CHUNK].clone();
        self.full.truncate(keep / CHUNK);
        self.sealed = self.compacted.index + (self.full.len() * CHUNK) as Index;
        self.tail = opened[..keep % CHUNK].to_vec();
    }

    /// Discards the entries covered by `prefix`. Later entries are kept if this log has the prefix's last
    /// entry, matched by index and term. Otherwise the whole log is discarded and continues after the prefix.
    pub fn compact(&mut self, prefix: Prefix) {
        let has_last_entry = self.term_at(prefix.index) == Some(prefix.term);
        let rest = if has_last_entry { self.slice(prefix.index + 1, usize::MAX) } else { Entries::new() };

        *self = Log { compacted: prefix, sealed: prefix.index, ..Log::default() };
        for entry in rest {
            self.push(entry);
        }
    }

    /// Returns up to `max` entries starting at `from`, skipping any that are compacted.
    #[inline(always)]
    pub fn slice(&self, from: Index, max: usize) -> Entries {
        let from = from.max(self.compacted.index + 1);
        let end = from.saturating_add(max as Index).min(self.last_index() + 1);

        // The common case is a single entry, which can be constructed in place.
        match self.entry(from) {
            Some(entry) if end == from + 1 => Entries::from([entry.clone()]),
            _ => self.between(from, end),
        }
    }

    #[inline(never)]
    fn between(&self, from: Index, end: Index) -> Entries {
        let mut entries = Entries::new();
        for entry in (from..end).filter_map(|index| self.entry(index)) {
            entries.push(entry.clone());
        }
        entries
    }

    /// Iterates over the uncompacted entries and their indices.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (Index, &Entry)> {
        let indices = self.compacted.index + 1..=self.last_index();
        indices.filter_map(|index| self.entry(index).map(|entry| (index, entry)))
    }

    /// Returns the cached state machine that applying this log led to, along with its last applied index. It
    /// picks the most advanced one that still matches the log and doesn't go beyond index `max`.
    pub fn cached_state(&self, max: Index) -> Option<(Index, &StateMachine)> {
        let last = self.cached.get();
        let both = last.into_iter().chain(last.and_then(|last| last.before.get()));
        let fits = both.filter(|state| state.index <= max && self.hash_at(state.index) == Some(state.hash));
        fits.max_by_key(|state| state.index).map(|state| (state.index, &state.state_machine))
    }

    /// Caches the state machine that results from applying `other` up to `index`, keeping the previous one as
    /// well. Short logs aren't cached, because replaying them is just as fast.
    #[inline]
    pub fn remember(&mut self, other: &Log, index: Index, state_machine: &StateMachine) {
        if index >= CHUNK as Index {
            self.cached = self.cache_with(other, index, state_machine);
        }
    }

    /// Returns the cache with a new state added. It holds two states at most.
    fn cache_with(&self, other: &Log, index: Index, state_machine: &StateMachine) -> Memo<CachedState> {
        let Some(hash) = other.hash_at(index) else { return self.cached.clone() };
        let before = match self.cached.get() {
            Some(last) if last.hash == hash => last.before.clone(),
            Some(last) => Memo::of(CachedState { before: Memo::default(), ..last.clone() }),
            None => Memo::default(),
        };

        Memo::of(CachedState { index, hash, state_machine: state_machine.clone(), before })
    }

    #[inline]
    fn stored(&self, index: Index) -> Option<&HashedEntry> {
        match index.checked_sub(self.sealed + 1) {
            Some(at) => self.tail.get(usize::try_from(at).ok()?),
            None => self.sealed_entry(index),
        }
    }

    /// The slow path. Servers mostly read near the end of their logs.
    #[cold]
    fn sealed_entry(&self, index: Index) -> Option<&HashedEntry> {
        let at = usize::try_from(index.checked_sub(1 + self.compacted.index)?).ok()?;
        self.full[at / CHUNK].get(at % CHUNK)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Content;

    fn log_of(terms: &[u32]) -> Log {
        let mut log = Log::default();
        for term in terms {
            log.push(Entry { term: Term::new(*term), content: Content::Noop });
        }
        log
    }

    #[test]
    fn behaves_like_a_vector_across_chunk_boundaries() {
        for length in [0usize, 1, 63, 64, 65, 128, 200] {
            let terms: Vec<u32> = (0..length).map(|i| u32::try_from(i / 10).unwrap() + 1).collect();
            for cut in 0..=length + 2 {
                let mut log = log_of(&terms);
                log.truncate_from(cut as Index);
                let remaining = &terms[..cut.saturating_sub(1).min(length)];
                assert_eq!(log.last_index(), remaining.len() as Index);
                assert_eq!(log.iter().map(|(_, entry)| entry.term.number).collect::<Vec<_>>(), remaining);
                assert_eq!(log, log_of(remaining), "chunks stay canonical");
            }
        }
    }

    #[test]
    fn equal_prefixes_have_equal_hashes_and_different_ones_do_not() {
        let a = log_of(&[1, 1, 2]);
        let b = log_of(&[1, 1, 3]);
        assert_eq!(a.hash_at(2), b.hash_at(2));
        assert_ne!(a.hash_at(3), b.hash_at(3));
        assert_eq!(a.hash_at(0), Some(0));
        assert_eq!(a.hash_at(4), None);
    }

    #[test]
    fn compaction_preserves_the_indices_terms_and_hashes_of_later_entries() {
        let whole = log_of(&[1, 1, 2, 2, 3]);
        let prefix = Prefix { index: 3, term: Term::new(2), hash: whole.hash_at(3).unwrap_or_default() };
        let mut log = whole.clone();
        log.compact(prefix);
        assert_eq!((log.last_index(), log.last_term(), log.compacted()), (5, Term::new(3), prefix));
        assert_eq!(
            (log.term_at(2), log.term_at(3), log.term_at(4)),
            (None, whole.term_at(3), whole.term_at(4))
        );
        assert_eq!(
            (log.hash_at(2), log.hash_at(3), log.hash_at(5)),
            (None, whole.hash_at(3), whole.hash_at(5))
        );
        assert_eq!(log.iter().map(|(index, _)| index).collect::<Vec<_>>(), [4, 5]);
        assert_eq!(log.slice(1, 1), whole.slice(4, 1));
        log.truncate_from(5);
        assert_eq!(log.last_index(), 4);
        log.truncate_from(1);
        assert_eq!(
            (log.last_index(), log.last_term()),
            (3, Term::new(2)),
            "compacted entries can't be truncated"
        );
    }

    #[test]
    fn a_cached_state_is_only_used_while_the_log_still_matches_it() {
        let mut disk = log_of(&[1; 90]);
        let mut log = log_of(&[1; 100]);
        let state = |engine: u16| StateMachine::of(engine);
        disk.remember(&log, 10, &state(2));
        assert_eq!(disk.cached_state(100), None, "short logs aren't cached");
        disk.remember(&log, 80, &state(2));
        disk.remember(&log, 100, &state(1));
        assert_eq!(
            (disk.cached_state(79), disk.cached_state(100)),
            (None, Some((80, &state(2)))),
            "the rest is not on disk"
        );
        disk.push(Entry { term: Term::new(1), content: Content::Noop });
        log.truncate_from(91);
        disk.remember(&log, 90, &state(1));
        assert_eq!(disk.cached_state(100), Some((90, &state(1))));
        disk.truncate_from(70);
        assert_eq!(disk.cached_state(100), None);
        assert_eq!(disk, log_of(&[1; 69]), "the cache doesn't affect equality");
    }

    #[test]
    fn compaction_discards_a_log_that_lacks_the_last_entry_of_the_prefix() {
        let prefix = Prefix { index: 2, term: Term::new(2), hash: 7 };
        for terms in [&[1, 1, 1][..], &[1]] {
            let mut log = log_of(terms);
            log.compact(prefix);
            assert_eq!((log.last_index(), log.hash_at(2), log.iter().count()), (2, Some(7), 0));
        }
    }
}
