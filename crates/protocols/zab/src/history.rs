//! Zxids, transactions and a server's history.
//!
//! ZAB identifies transactions by zxid, while the simulator and checker use log indices. [`History`] converts
//! between the two.

use crate::snapshot::Snapshot;
use protocol::{Content, Digest, Entry, Index, Log, Prefix, StateMachine, Term};
use std::fmt;

/// A transaction id, made up of the proposing leader's epoch and a counter (DSN'11). A transaction keeps its
/// zxid even when a later leader passes it on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid {
    /// The epoch of the leader that proposed the transaction.
    pub epoch: u32,
    /// The transaction's position among that leader's proposals, starting at 1.
    pub counter: u32,
}

impl Zxid {
    /// The zxid that precedes an epoch's first proposal. NEWLEADER is acknowledged with it.
    pub const fn of_epoch(epoch: Term) -> Zxid {
        Zxid { epoch: epoch.number, counter: 0 }
    }

    /// The next zxid in the same epoch.
    #[must_use]
    pub const fn next(self) -> Zxid {
        Zxid { epoch: self.epoch, counter: self.counter.wrapping_add(1) }
    }

    /// Packs the zxid into one number as ZooKeeper does, with the epoch in the high 32 bits.
    pub(crate) fn to_bits(self) -> u64 {
        u64::from(self.epoch) << 32 | u64::from(self.counter)
    }

    /// The inverse of [`Zxid::to_bits`].
    pub(crate) fn from_bits(bits: u64) -> Zxid {
        let half = |shift: u32| u32::try_from(bits >> shift & 0xffff_ffff).unwrap_or_default();
        Zxid { epoch: half(32), counter: half(0) }
    }

    pub(crate) fn digest(self, digest: &mut Digest) {
        digest.word(self.to_bits());
    }
}

/// Formats as in the papers: `(2,1)`.
impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({},{})", self.epoch, self.counter)
    }
}

/// A transaction, which is proposed, logged, committed and finally delivered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Txn {
    /// The transaction's id.
    pub zxid: Zxid,
    /// The client's command.
    pub content: Content,
}

/// The transactions that a server has accepted, in order. A prefix may have been compacted into a snapshot.
///
/// Zxids are stored as segments of consecutive values. Unless a rule is off, there is one segment for each epoch in
/// the history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    log: Log,
    segments: Vec<Segment>,
}

/// Transactions with consecutive zxids, starting with `zxid` at index `first`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Segment {
    first: Index,
    zxid: Zxid,
}

impl Segment {
    fn zxid_at(&self, index: Index) -> Zxid {
        let offset = u32::try_from(index - self.first).unwrap_or(u32::MAX);
        Zxid { counter: self.zxid.counter.wrapping_add(offset), ..self.zxid }
    }
}

impl History {
    /// The index of the last transaction, which is also the number of transactions.
    pub fn last_index(&self) -> Index {
        self.log.last_index()
    }

    /// The prefix that has been compacted away.
    pub fn compacted(&self) -> Prefix {
        self.log.compacted()
    }

    /// The zxid of the last transaction, or (0,0) if there is none.
    pub fn last_zxid(&self) -> Zxid {
        self.segments.last().map_or_default(|segment| segment.zxid_at(self.last_index()))
    }

    /// Returns the zxid at `index`. Returns (0,0) for index 0, past the end, and for all compacted
    /// transactions except the last.
    pub fn zxid_at(&self, index: Index) -> Zxid {
        if index > self.last_index() {
            return Zxid::default();
        }

        let before = self.segments.partition_point(|segment| segment.first <= index);
        before.checked_sub(1).map_or_default(|segment| self.segments[segment].zxid_at(index))
    }

    /// Returns the last index whose zxid is at most `zxid`, or 0 if there is none or it has been compacted.
    pub fn floor(&self, zxid: Zxid) -> Index {
        let mut end = self.last_index();
        for segment in self.segments.iter().rev() {
            if segment.zxid <= zxid {
                // A segment from an earlier epoch precedes the zxid entirely.
                let steps = if segment.zxid.epoch < zxid.epoch {
                    u32::MAX
                } else {
                    zxid.counter - segment.zxid.counter
                };
                return end.min(segment.first + Index::from(steps));
            }
            end = segment.first - 1;
        }
        0
    }

    /// Returns the index of a transaction. The zxid (0,0) is at index 0.
    pub fn index_of(&self, zxid: Zxid) -> Option<Index> {
        let index = self.floor(zxid);
        (self.zxid_at(index) == zxid).then_some(index)
    }

    /// Returns the content at `index`.
    pub fn content(&self, index: Index) -> Option<&Content> {
        self.log.entry(index).map(|entry| &entry.content)
    }

    /// Returns the epoch in which the transaction at `index` was proposed.
    pub fn epoch_at(&self, index: Index) -> Option<Term> {
        self.log.term_at(index)
    }

    /// Returns the transaction at `index`.
    pub fn txn(&self, index: Index) -> Option<Txn> {
        self.content(index).map(|content| Txn { zxid: self.zxid_at(index), content: content.clone() })
    }

    /// Returns the transactions after index `after`, up to and including `last`.
    pub fn between(&self, after: Index, last: Index) -> Vec<Txn> {
        (after + 1..=last).filter_map(|index| self.txn(index)).collect()
    }

    /// Returns the hash of the history up to `index`.
    pub fn hash_at(&self, index: Index) -> Option<u64> {
        self.log.hash_at(index)
    }

    /// Returns the most advanced cached state machine for this history. See [`Log::cached_state`].
    pub fn cached_state(&self, most: Index) -> Option<(Index, &StateMachine)> {
        self.log.cached_state(most)
    }

    /// Caches the state machine that results from delivering `other` up to `index`.
    pub fn cache_state(&mut self, other: &History, index: Index, state_machine: &StateMachine) {
        self.log.remember(&other.log, index, state_machine);
    }

    /// Appends a transaction and returns its index.
    pub fn push(&mut self, txn: Txn) -> Index {
        let follows = !self.segments.is_empty() && self.last_zxid().next() == txn.zxid;
        let index = self.log.push(Entry { term: Term::new(txn.zxid.epoch), content: txn.content });
        if !follows {
            self.segments.push(Segment { first: index, zxid: txn.zxid });
        }
        index
    }

    /// Discards the transactions that a snapshot covers. Later ones are kept if this history contains the
    /// snapshot's last transaction, and discarded otherwise.
    pub fn compact_to(&mut self, snapshot: &Snapshot) {
        let Snapshot { last, zxid, .. } = *snapshot;
        if self.hash_at(last.index) == Some(last.hash) {
            self.segments.retain(|segment| segment.first > last.index);
        } else {
            *self = History::default();
        }

        self.log.compact(last);
        self.segments.insert(0, Segment { first: last.index, zxid });
    }

    /// Truncates the history after index `last`, but never into the snapshot.
    pub fn truncate_after(&mut self, last: Index) {
        let last = last.max(self.compacted().index);
        self.log.truncate_from(last + 1);
        while self.segments.pop_if(|segment| segment.first > last).is_some() {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zxid(epoch: u32, counter: u32) -> Zxid {
        Zxid { epoch, counter }
    }

    fn of(zxids: &[(u32, u32)]) -> History {
        let mut history = History::default();
        for (epoch, counter) in zxids {
            history.push(Txn { zxid: zxid(*epoch, *counter), content: Content::Noop });
        }
        history
    }

    #[test]
    fn a_history_converts_between_indices_and_zxids() {
        let zxids = [(1, 1), (1, 2), (1, 3), (3, 1), (3, 2), (7, 1)];
        let history = of(&zxids);
        for (index, (epoch, counter)) in (1..).zip(zxids) {
            assert_eq!(history.zxid_at(index), zxid(epoch, counter));
            assert_eq!(history.index_of(zxid(epoch, counter)), Some(index));
        }
        assert_eq!(history.last_zxid(), zxid(7, 1));
        assert_eq!((history.zxid_at(0), history.zxid_at(7)), (Zxid::default(), Zxid::default()));
        assert_eq!(history.segments.len(), 3);
    }

    #[test]
    fn the_floor_of_an_unknown_zxid_is_the_greatest_one_before_it() {
        let history = of(&[(1, 1), (1, 2), (3, 1)]);
        let floors = [(0, 9), (1, 0), (1, 1), (1, 5), (2, 1), (3, 0), (3, 4), (9, 9)];
        let log_cells = floors.map(|(epoch, counter)| history.floor(zxid(epoch, counter)));
        assert_eq!(log_cells, [0, 0, 1, 2, 2, 2, 3, 3]);
        assert_eq!(history.index_of(zxid(2, 1)), None);
        assert_eq!(history.index_of(Zxid::default()), Some(0));
    }

    #[test]
    fn a_truncated_history_equals_one_that_never_had_the_rest() {
        let zxids = [(1, 1), (1, 2), (3, 1), (3, 2)];
        for length in 0..=4 {
            let mut history = of(&zxids);
            history.truncate_after(length);
            assert_eq!(history, of(&zxids[..usize::try_from(length).unwrap()]));
        }
    }

    #[test]
    fn a_snapshot_preserves_later_indices_and_zxids() {
        let zxids = [(1, 1), (1, 2), (3, 1), (3, 2)];
        for gone in 1..=4 {
            let whole = of(&zxids);
            let mut history = whole.clone();
            let term = whole.epoch_at(gone).unwrap();
            let hash = whole.hash_at(gone).unwrap();
            let last = Prefix { index: gone, term, hash };
            let snapshot = Snapshot {
                last,
                zxid: whole.zxid_at(gone),
                state_machine: protocol::StateMachine::default(),
            };
            history.compact_to(&snapshot);
            for index in gone..=4 {
                assert_eq!(
                    (history.zxid_at(index), history.hash_at(index)),
                    (whole.zxid_at(index), whole.hash_at(index))
                );
                assert_eq!(history.index_of(whole.zxid_at(index)), Some(index));
            }
            assert_eq!(
                (history.between(0, 4), history.last_zxid()),
                (whole.between(gone, 4), whole.last_zxid())
            );
            assert!(gone == 1 || history.floor(zxid(1, 1)) < gone, "compacted zxids aren't found");
            history.truncate_after(0);
            assert_eq!((history.last_index(), history.last_zxid()), (gone, whole.zxid_at(gone)));
            let mut other = of(&[(2, 1)]);
            other.compact_to(&snapshot);
            assert_eq!(other, history, "a conflicting history is replaced");
        }
    }

    #[test]
    fn a_gap_in_the_zxids_starts_a_new_segment() {
        let history = of(&[(1, 1), (1, 3)]);
        assert_eq!((history.zxid_at(1), history.zxid_at(2)), (zxid(1, 1), zxid(1, 3)));
        assert_eq!(history.floor(zxid(1, 2)), 1);
    }
}
