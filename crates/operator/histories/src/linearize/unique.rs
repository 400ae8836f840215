//! Checks a key without searching, in the common case where every observed value has exactly one writer.
//!
//! The operations then form blocks that must be contiguous in any linearization: a write, the reads of its
//! value, the `cas` that replaced it, the reads of the new value, and so on. One block must precede another
//! if one of its operations ended before one of the other's began. The history is linearizable if each block
//! can be ordered internally and no two blocks must each precede the other (Gibbons and Korach, *Testing
//! Shared Memories*, 1997). The check costs about as much as a sort.
//!
//! An operation with no response took effect, at some point after its invocation, if another operation
//! observed its value or had to wait for it. Otherwise it need not have taken effect and is left out.

use super::precedence;
use check::history::{Call, Response};
use protocol::{Op, Reply};
use std::collections::BTreeMap;

/// The key's value, or `None` if it isn't set.
type Value<'a> = Option<&'a str>;

/// The reason a history isn't linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conflict {
    /// An operation observed a value that can't have been written yet.
    NeverWritten,
    /// Both operations replaced the same value, which was only written once.
    ReplacedTwice(usize, usize),
    /// The first operation observed a value even though the second, which had already ended, shows a newer
    /// one.
    Stale(usize, usize),
}

/// The value that an operation observed and the value it wrote.
#[derive(Clone, Copy, Debug, Default)]
struct Part<'a> {
    found: Option<Value<'a>>,
    wrote: Option<&'a str>,
}

/// A linearization, or else the reason that there is none, if that reason is a simple one.
pub(super) type Outcome = Result<Vec<usize>, Option<Conflict>>;

/// Linearizes all completed calls. Returns `None` if a search is needed.
pub(crate) fn order(first: Value, calls: &[Call]) -> Option<Outcome> {
    let parts = parts(first, calls)?;
    let mut blocks =
        Blocks { calls, first: calls.len(), reads: Vec::new(), next: vec![None; calls.len() + 1] };
    let took_effect = match blocks.join(&parts, &writers(first, &parts))? {
        Ok(took_effect) => took_effect,
        Err(conflict) => return Some(Err(conflict)),
    };

    let begins =
        |call: &usize| took_effect[*call] && parts[*call].wrote.is_some() && parts[*call].found.is_none();
    let blocks = blocks.in_order((0..calls.len()).filter(begins)).map_err(Some);
    Some(blocks.and_then(|blocks| {
        if calls.iter().all(|call| call.after.is_empty()) {
            return Ok(with_idle(blocks.into_iter().flat_map(|block| block.calls).collect(), calls, &parts));
        }
        let order = precedence::join_blocks(calls, &blocks, |call| parts[call].wrote.is_some())?;
        precedence::settle(calls, with_idle(order, calls, &parts)).ok_or(None)
    }))
}

/// Returns what each call observed and wrote, or `None` if some call, such as an append, doesn't fit that
/// model.
fn parts<'a>(first: Value<'a>, calls: &'a [Call]) -> Option<Vec<Part<'a>>> {
    let is_empty = |call: &Call| match &call.op {
        Op::Set { value, .. } => value.is_empty(),
        Op::Cas { new, .. } => new.is_empty(),
        _ => false,
    };

    // Reading an empty string can also mean that the key is unset. Give up if both are possible.
    let blank = match (first, calls.iter().any(is_empty)) {
        (None, true) => None,
        (None, false) => Some(None),
        (Some(_), _) => Some(Some("")),
    };

    let part = |call: &'a Call| {
        let response = call.response.as_ref().map(|(_, response)| response);
        Some(match (&call.op, response) {
            (Op::Get { .. } | Op::Sync { .. }, None)
            | (Op::Sync { .. }, Some(Response::Reply(Reply::Synced))) => Part::default(),
            (Op::Get { .. }, Some(Response::Blank)) => Part { found: Some(blank?), wrote: None },
            (Op::Get { .. }, Some(Response::Reply(Reply::Value(value)))) => {
                Part { found: Some(value.as_deref()), wrote: None }
            }
            (Op::Set { value, .. }, None | Some(Response::Reply(Reply::Stored))) => {
                Part { found: None, wrote: Some(value) }
            }
            (Op::Cas { old, new, .. }, None | Some(Response::Reply(Reply::Stored))) => {
                Part { found: Some(Some(old)), wrote: Some(new) }
            }
            (Op::Cas { old, .. }, Some(Response::Reply(Reply::Differs(found))))
                if found.as_ref() != Some(old) =>
            {
                Part { found: Some(found.as_deref()), wrote: None }
            }
            _ => return None,
        })
    };

    calls.iter().map(part).collect()
}

/// Returns the value that an operation observed, if its response reveals it.
pub(crate) fn found(call: &Call) -> Option<Value<'_>> {
    let (_, response) = call.response.as_ref()?;
    match (&call.op, response) {
        (Op::Get { .. }, Response::Reply(Reply::Value(value))) => Some(value.as_deref()),
        (Op::Get { .. }, Response::Blank) => Some(None),
        (Op::Cas { old, .. }, Response::Reply(Reply::Stored)) => Some(Some(old)),
        (Op::Cas { .. }, Response::Reply(Reply::Differs(found))) => Some(found.as_deref()),
        _ => None,
    }
}

/// Returns true if a call observed a value that no call had tried to write by the time of its response.
pub(crate) fn is_never_written(first: Value, calls: &[Call], by: usize) -> bool {
    let until = calls[by].response.as_ref().map_or(u64::MAX, |(until, _)| *until);
    found(&calls[by]).is_some_and(|value| {
        value != first
            && calls.iter().take_while(|call| call.from < until).all(|call| match &call.op {
                Op::Set { value: wrote, .. } | Op::Cas { new: wrote, .. } => value != Some(wrote),
                Op::Append { .. } | Op::Incr { .. } => false,
                Op::Get { .. } | Op::Sync { .. } => true,
            })
    })
}

/// Maps each value to the call that wrote it, or to `None` if several did. The initial value's writer is
/// `parts.len()`.
fn writers<'a>(first: Value<'a>, parts: &[Part<'a>]) -> BTreeMap<Value<'a>, Option<usize>> {
    let mut writers = BTreeMap::from([(first, Some(parts.len()))]);
    for (call, part) in parts.iter().enumerate() {
        if part.wrote.is_some() {
            writers.entry(part.wrote).and_modify(|writer| *writer = None).or_insert(Some(call));
        }
    }
    writers
}

/// Groups the calls by the value they observed. A value is identified by the call that wrote it.
struct Blocks<'a> {
    calls: &'a [Call],
    /// The placeholder index for the writer of the initial value.
    first: usize,
    /// For each read: the writer of its value, its invocation time and its own index.
    reads: Vec<(usize, u64, usize)>,
    /// For each writer, the `cas` that replaced its value.
    next: Vec<Option<usize>>,
}

impl Blocks<'_> {
    /// Links each call to the writer of the value it observed, and returns which calls took effect. Returns
    /// `None` if an observed value has several writers.
    fn join(
        &mut self,
        parts: &[Part],
        writers: &BTreeMap<Value, Option<usize>>,
    ) -> Option<Result<Vec<bool>, Option<Conflict>>> {
        let mut took_effect: Vec<bool> = self.calls.iter().map(|call| call.response.is_some()).collect();
        let mut pending: Vec<usize> = (0..self.calls.len()).filter(|call| took_effect[*call]).collect();
        let mut conflict = None;
        let mut is_any_awaited = false;

        while let Some(call) = pending.pop() {
            for earlier in &self.calls[call].after {
                if !std::mem::replace(&mut took_effect[*earlier], true) {
                    is_any_awaited = true;
                    pending.push(*earlier);
                }
            }

            let Some(value) = parts[call].found else { continue };
            let Some(writer) = writers.get(&value) else {
                conflict = Some(Conflict::NeverWritten);
                continue;
            };
            let writer = (*writer)?;

            if writer != self.first && !took_effect[writer] {
                took_effect[writer] = true;
                pending.push(writer);
            }

            if parts[call].wrote.is_none() {
                self.reads.push((writer, self.calls[call].from, call));
            } else if let Some(other) = self.next[writer].replace(call) {
                conflict = conflict.or(Some(Conflict::ReplacedTwice(call, other)));
            }
        }

        self.reads.sort_unstable();
        // The conflict may be that of an awaited call, in which case it doesn't describe any response.
        Some(conflict.map_or(Ok(took_effect), |conflict| Err((!is_any_awaited).then_some(conflict))))
    }

    fn until(&self, call: usize) -> u64 {
        self.calls[call].response.as_ref().map_or(u64::MAX, |(until, _)| *until)
    }

    /// Orders all the blocks by their times. Each one starts with an unconditional write or the initial value.
    fn in_order(&self, begins: impl Iterator<Item = usize>) -> Result<Vec<Block>, Conflict> {
        let mut blocks: Vec<Block> = Vec::new();
        for begin in std::iter::once(self.first).chain(begins) {
            blocks.push(self.block(begin)?);
        }

        // Sort so that a block comes before any block that must follow it.
        blocks
            .sort_by_key(|Block { ended, began, .. }| (ended.time.min(began.time), ended.time < began.time));
        let mut widest: Option<&Block> = None;
        for block in &blocks {
            if let Some(other) = widest
                && let Some(conflict) = self.conflict(block, other)
            {
                return Err(conflict);
            }
            if widest.is_none_or(|other| block.began.time > other.began.time)
                && block.ended.time < block.began.time
            {
                widest = Some(block);
            }
        }

        // Any calls left over form a cycle, in which each observed a value written by another.
        let all = self.next.iter().flatten().count() + self.reads.len();
        let placed = blocks.iter().flat_map(|block| &block.calls);
        let done = placed.filter(|call| !matches!(self.calls[**call].op, Op::Set { .. })).count();
        if done < all { Err(Conflict::NeverWritten) } else { Ok(blocks) }
    }

    /// Builds the block that starts with the write `begin`.
    fn block(&self, begin: usize) -> Result<Block, Conflict> {
        let mut block = Block {
            calls: Vec::new(),
            ended: Mark { time: u64::MAX, call: begin },
            began: Mark { time: 0, call: begin },
        };
        if begin == self.first {
            block.ended.time = 0;
        }

        let mut writer = Some(begin);
        while let Some(wrote) = writer {
            let from = self.reads.partition_point(|(of, ..)| *of < wrote);
            let reads = self.reads[from..].iter().take_while(|(of, ..)| *of == wrote).map(|(.., read)| *read);
            for call in std::iter::once(wrote).filter(|call| *call != self.first).chain(reads) {
                let began = self.calls[call].from;
                let until = self.until(call);
                if until < block.began.time {
                    let late = block.began.call;
                    let is_read = self.reads.iter().any(|(.., read)| *read == late);
                    return Err(if is_read { Conflict::Stale(late, call) } else { Conflict::NeverWritten });
                }

                block.began = block.began.max(Mark { time: began, call });
                block.ended = block.ended.min(Mark { time: until, call });
                block.calls.push(call);
            }
            writer = self.next[wrote];
        }
        Ok(block)
    }

    /// Returns the contradiction if each of two blocks must precede the other.
    fn conflict(&self, one: &Block, other: &Block) -> Option<Conflict> {
        if one.ended.time >= other.began.time || other.ended.time >= one.began.time {
            return None;
        }

        // Blame the call that completed last, since its response exposed the problem.
        let completion = |call: usize| Some((self.calls.get(call)?.response.as_ref()?.0, call));
        let is_one = completion(one.began.call) > completion(other.began.call);
        let (late, known) = if is_one { (one, other) } else { (other, one) };

        // The clearest evidence is the last write that ran entirely between the old value appearing and the
        // stale call starting.
        let since = late.ended.time;
        let end = late.began.time;
        let is_between = |call: &usize| {
            let Call { op, from, .. } = &self.calls[*call];
            matches!(op, Op::Set { .. }) && *from > since && self.until(*call) < end
        };
        let write = (0..self.calls.len()).filter(is_between).max_by_key(|call| self.until(*call));

        Some(Conflict::Stale(late.began.call, write.unwrap_or(known.ended.call)))
    }
}

/// A sequence of calls that must be contiguous in the linearization.
#[derive(Debug)]
pub(super) struct Block {
    pub(super) calls: Vec<usize>,
    /// The earliest response.
    pub(super) ended: Mark,
    /// The latest invocation.
    pub(super) began: Mark,
}

/// The time of a call's invocation or response. Marks are ordered by time, then by call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Mark {
    pub(super) time: u64,
    pub(super) call: usize,
}

/// Inserts completed calls that neither read nor write, such as `sync`, as early as possible in the order.
fn with_idle(order: Vec<usize>, calls: &[Call], parts: &[Part]) -> Vec<usize> {
    let is_idle = |call: &usize| {
        calls[*call].response.is_some() && parts[*call].found.is_none() && parts[*call].wrote.is_none()
    };
    let mut idle: Vec<usize> = (0..calls.len()).filter(is_idle).collect();
    idle.sort_by_key(|call| calls[*call].from);
    let mut idle = idle.into_iter().peekable();

    let mut now = 0;
    let mut all = Vec::with_capacity(order.len() + idle.len());
    for call in order {
        now = calls[call].from.max(now);
        while let Some(next) = idle.next_if(|next| calls[*next].from <= now) {
            all.push(next);
        }
        all.push(call);
    }

    all.extend(idle);
    all
}
