//! Prunes open operations that can't help to explain a history.
//!
//! An open operation doesn't have to take effect, so it is only worth trying if it produces a value that some
//! call needs: one that was read, compared or incremented, or a prefix of one. Any other value can only be
//! overwritten, and the write that does so would explain just as much on its own.

use super::{Call, Response};
use protocol::{Op, Reply};
use std::sync::Arc;

/// The values that calls need.
#[derive(Clone, Debug, Default)]
pub(super) struct Wanted {
    /// The values that were read or compared, sorted and deduplicated.
    texts: Vec<Arc<str>>,
    /// Whether there is an increment, in which case every number is wanted.
    numbers: bool,
    /// Whether some call only needs the value to differ from a given one, in which case every value is
    /// wanted.
    anything: bool,
}

/// The wanted values that can still be reached from a given value by appending.
#[derive(Clone, Copy, Debug)]
pub(super) struct Candidates {
    /// The range `from..to` of `texts` that start with the value.
    from: usize,
    to: usize,
    /// Whether the value could be the start of a number.
    counts: bool,
}

impl Wanted {
    pub(super) fn by(calls: &[Call]) -> Wanted {
        let mut wanted = Wanted::default();
        for Call { op, response, .. } in calls {
            match op {
                Op::Cas { old, .. } => wanted.texts.push(old.clone()),
                Op::Incr { .. } => wanted.numbers = true,
                Op::Set { .. } | Op::Get { .. } | Op::Append { .. } | Op::Sync { .. } => {}
            }
            match response.as_ref().map(|(_, response)| response) {
                Some(Response::Reply(Reply::Value(found) | Reply::Differs(found))) => {
                    wanted.texts.extend(found.clone());
                }
                Some(Response::Blank) => wanted.texts.push("".into()),
                Some(Response::Differs | Response::Invalid | Response::Reply(Reply::Invalid(_))) => {
                    wanted.anything = true;
                }
                Some(Response::Reply(Reply::Stored | Reply::Number(_) | Reply::Synced)) | None => {}
            }
        }

        protocol::sort_by_key(&mut wanted.texts, Clone::clone);
        wanted.texts.dedup();
        wanted
    }

    /// Returns the candidates for the empty string, which is a prefix of everything.
    pub(super) fn start(&self) -> Candidates {
        Candidates { from: 0, to: self.texts.len(), counts: self.numbers }
    }

    /// Narrows the candidates for a value of `length` bytes after `tail` is appended to it.
    pub(super) fn narrow(&self, candidates: Candidates, length: usize, tail: &str) -> Candidates {
        let texts = &self.texts[candidates.from..candidates.to];
        let before = texts.partition_point(|text| &text.as_bytes()[length..] < tail.as_bytes());
        let with =
            texts[before..].partition_point(|text| text.as_bytes()[length..].starts_with(tail.as_bytes()));
        let counts =
            candidates.counts && tail.bytes().all(|byte| byte.is_ascii_digit() || b"+-".contains(&byte));
        Candidates { from: candidates.from + before, to: candidates.from + before + with, counts }
    }

    /// Whether any wanted value is still reachable.
    pub(super) fn has(&self, candidates: Candidates) -> bool {
        self.anything || candidates.counts || candidates.from < candidates.to
    }
}
