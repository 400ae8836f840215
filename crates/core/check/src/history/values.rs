//! Interns the values that a key may have held, so that the search can compare them by id.
//!
//! A history of appends produces a new and ever longer value for each operation. Each value is therefore
//! stored as a reference to its prefix plus the appended text. There is no length limit, because the history
//! may come from another store.

use super::wanted::{Candidates, Wanted};
use super::{Call, Response};
use protocol::{Op, Reply};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The id that represents a missing key.
pub(super) const NOTHING: u32 = 0;

#[derive(Clone, Debug)]
struct Value {
    /// The id of this value's prefix, or [`NOTHING`].
    before: u32,
    tail: Arc<str>,
    length: usize,
    digest: u64,
    candidates: Candidates,
}

/// All values encountered so far.
#[derive(Debug)]
pub(super) struct Values {
    values: Vec<Value>,
    /// Value ids by length and digest. Collisions are rare.
    alike: BTreeMap<(usize, u64), Vec<u32>>,
    /// Caches the result of each (value, appending call) pair.
    appended: BTreeMap<(u32, usize), u32>,
    /// The value that each call read, or [`NOTHING`] if it found no value or isn't a read.
    read: Vec<u32>,
    wanted: Wanted,
    /// The longest value read, if the key is only ever appended to. Every earlier value must be a prefix of
    /// it.
    goal: Option<Arc<str>>,
}

impl Values {
    pub(super) fn of(calls: &[Call]) -> Values {
        let wanted = Wanted::by(calls);
        let nothing =
            Value { before: NOTHING, tail: "".into(), length: 0, digest: START, candidates: wanted.start() };
        let (alike, appended) = Default::default();
        let mut values =
            Values { values: vec![nothing], alike, appended, read: Vec::new(), wanted, goal: goal(calls) };

        values.read = calls
            .iter()
            .map(|call| match &call.response {
                Some((_, Response::Reply(Reply::Value(value)))) => values.intern(value.as_ref()),
                _ => NOTHING,
            })
            .collect();

        values
    }

    /// Whether a read reveals the order of the appends.
    pub(super) fn is_guided(&self) -> bool {
        self.goal.is_some()
    }

    /// Stops using reads to guide the search.
    pub(super) fn unguided(self) -> Values {
        Values { goal: None, ..self }
    }

    /// Whether some call needs this value, or a value that can be reached from it by appending.
    pub(super) fn is_wanted(&self, value: u32) -> bool {
        self.wanted.has(self.values[value as usize].candidates)
    }

    /// Interns a value and returns its id.
    pub(super) fn intern(&mut self, text: Option<&Arc<str>>) -> u32 {
        text.map_or(NOTHING, |text| self.append(NOTHING, text))
    }

    /// Interns the value that results from appending `tail` to the value `before`, and returns its id.
    fn append(&mut self, before: u32, tail: &Arc<str>) -> u32 {
        let first = &self.values[before as usize];
        let length = first.length + tail.len();
        let digest = digest(first.digest, tail);
        let candidates = self.wanted.narrow(first.candidates, first.length, tail);
        let value = Value { before, tail: tail.clone(), length, digest, candidates };

        let alike = self.alike.get(&(length, digest)).into_iter().flatten();
        let same = alike.copied().find(|other| self.is_same(&value, &self.values[*other as usize]));
        same.unwrap_or_else(|| {
            let number = u32::try_from(self.values.len()).unwrap_or(u32::MAX);
            self.values.push(value);
            self.alike.entry((length, digest)).or_default().push(number);
            number
        })
    }

    /// Compares two values starting from their ends, where they are most likely to differ.
    fn is_same(&self, one: &Value, other: &Value) -> bool {
        let mut one = self.pieces(one);
        let mut other = self.pieces(other);
        let (mut left, mut right): (&[u8], &[u8]) = (&[], &[]);

        loop {
            while left.is_empty() {
                let Some(piece) = one.next() else { return right.is_empty() && other.all(<[u8]>::is_empty) };
                left = piece;
            }
            while right.is_empty() {
                let Some(piece) = other.next() else { return false };
                right = piece;
            }

            let both = left.len().min(right.len());
            let (left_rest, left_end) = left.split_at(left.len() - both);
            let (right_rest, right_end) = right.split_at(right.len() - both);
            if left_end != right_end {
                return false;
            }
            (left, right) = (left_rest, right_rest);
        }
    }

    /// Iterates over the pieces of a value from last to first.
    fn pieces<'a>(&'a self, value: &'a Value) -> impl Iterator<Item = &'a [u8]> {
        let before =
            |value: &&'a Value| (value.before != NOTHING).then(|| &self.values[value.before as usize]);
        std::iter::successors(Some(value), before).map(|value| value.tail.as_bytes())
    }

    /// Returns the value with this id.
    pub(super) fn text(&self, number: u32) -> Option<Arc<str>> {
        if number == NOTHING {
            return None;
        }

        let mut pieces: Vec<&[u8]> = self.pieces(&self.values[number as usize]).collect();
        pieces.reverse();
        Some(String::from_utf8_lossy(&pieces.concat()).into())
    }

    /// Returns the value after `call` takes effect on `current`, or `None` if that contradicts the call's
    /// response.
    pub(super) fn after(&mut self, slot: usize, call: &Call, current: u32) -> Option<u32> {
        let response = call.response.as_ref().map(|(_, response)| response);
        match &call.op {
            Op::Append { value, .. } => match response {
                None | Some(Response::Reply(Reply::Stored)) => {
                    self.fits_goal(value, current).then(|| self.appended(slot, value, current))
                }
                // Only the store knows its length limit, so a rejected append is always plausible.
                Some(Response::Invalid | Response::Reply(Reply::Invalid(_))) => Some(current),
                Some(_) => None,
            },
            Op::Get { .. } => match response {
                Some(Response::Reply(Reply::Value(_))) => (self.read[slot] == current).then_some(current),
                Some(Response::Blank) => (self.values[current as usize].length == 0).then_some(current),
                response => response.is_none().then_some(current),
            },
            Op::Cas { old, new, .. } => {
                let fits = self.intern(Some(old)) == current;
                match response {
                    Some(Response::Reply(Reply::Differs(found))) => {
                        (!fits && self.intern(found.as_ref()) == current).then_some(current)
                    }
                    Some(Response::Differs) => (!fits).then_some(current),
                    Some(Response::Reply(Reply::Stored)) => fits.then(|| self.intern(Some(new))),
                    Some(_) => None,
                    None => Some(if fits { self.intern(Some(new)) } else { current }),
                }
            }
            Op::Set { .. } | Op::Incr { .. } | Op::Sync { .. } => {
                let reads_value = matches!(call.op, Op::Incr { .. });
                let text = reads_value.then(|| self.text(current)).flatten();
                let (reply, stored) = call.op.run(text.as_ref());
                let fits = response.is_none_or(|response| response.agrees(&reply));
                fits.then(|| stored.map_or(current, |stored| self.intern(Some(&stored))))
            }
        }
    }

    /// Whether appending `tail` is consistent with the longest value that was read.
    fn fits_goal(&self, tail: &str, current: u32) -> bool {
        let length = self.values[current as usize].length;
        let rest = self.goal.as_ref().and_then(|goal| goal.as_bytes().get(length..)).unwrap_or_default();
        rest.iter().zip(tail.as_bytes()).all(|(wanted, found)| wanted == found)
    }

    /// Like [`Values::append`], but caches the result for each call.
    fn appended(&mut self, slot: usize, tail: &Arc<str>, current: u32) -> u32 {
        if let Some(known) = self.appended.get(&(current, slot)) {
            return *known;
        }

        let number = self.append(current, tail);
        self.appended.insert((current, slot), number);
        number
    }
}

/// Returns the longest value read, provided that appends are the only writes.
fn goal(calls: &[Call]) -> Option<Arc<str>> {
    let grows = |call: &Call| matches!(call.op, Op::Append { .. } | Op::Get { .. } | Op::Sync { .. });
    let read = calls.iter().filter_map(|call| match &call.response {
        Some((_, Response::Reply(Reply::Value(value)))) => value.clone(),
        _ => None,
    });
    read.max_by_key(|text| text.len()).filter(|_| calls.iter().all(grows))
}

/// The FNV-1a hash of the empty string.
const START: u64 = 0xcbf2_9ce4_8422_2325;

/// Extends an FNV-1a hash. Hashing a string in pieces gives the same result as hashing it whole.
fn digest(start: u64, text: &str) -> u64 {
    text.bytes().fold(start, |sum, byte| (sum ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_has_the_same_id_however_it_was_built() {
        let mut values = Values::of(&[]);
        let text = |text: &str| -> Arc<str> { text.into() };
        let whole = values.intern(Some(&text("abcd")));
        let half = values.intern(Some(&text("ab")));
        let empty = values.intern(Some(&text("")));
        let none = values.intern(None);
        assert_ne!(empty, none);
        assert_eq!(values.append(half, &text("cd")), whole);
        assert_eq!(values.append(none, &text("abcd")), whole);
        let three = values.append(half, &text("c"));
        assert_eq!(values.append(three, &text("d")), whole);
        assert_ne!(values.append(three, &text("e")), whole);
        assert_eq!(values.append(empty, &text("")), empty);
        assert_eq!(values.text(three).as_deref(), Some("abc"));
    }
}
