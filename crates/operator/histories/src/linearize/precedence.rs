//! Makes the check for unique values respect [`Call::after`], which orders calls whose times are tied.
//!
//! Only a tie can need this, so the order by time is nearly right. Whatever comes too early is delayed until its
//! predecessors are done, and no longer. If the times then rule out the result, they rule out every order.

use super::unique::{Block, Conflict, Outcome, found};
use check::history::Call;
use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

/// Returns the calls that `call` waits for, with each skipped one replaced by those that it waits for in turn.
pub(super) fn predecessors(calls: &[Call], call: usize, is_skipped: impl Fn(usize) -> bool) -> Vec<usize> {
    let mut earlier = calls[call].after.clone();
    let mut seen = BTreeSet::new();
    while let Some(position) = earlier.iter().position(|other| is_skipped(*other)) {
        let skipped = earlier.swap_remove(position);
        if seen.insert(skipped) {
            earlier.extend(&calls[skipped].after);
        }
    }
    earlier
}

/// Joins blocks that are sorted by time into one order, in which no call is in an earlier block than its predecessors.
pub(super) fn join_blocks(calls: &[Call], blocks: &[Block], writes: impl Fn(usize) -> bool) -> Outcome {
    // Each call's block, and its stage in that block. The reads of one value share a stage.
    let mut places = vec![None; calls.len()];
    for (number, block) in blocks.iter().enumerate() {
        let mut written = 0;
        for call in &block.calls {
            written += usize::from(writes(*call));
            places[*call] = Some((number, written * 2 + usize::from(!writes(*call))));
        }
    }

    let mut links = Vec::new();
    for (call, place) in places.iter().enumerate() {
        let Some((block, stage)) = *place else { continue };
        for earlier in predecessors(calls, call, |other| places[other].is_none()) {
            match places[earlier] {
                Some((other, _)) if other != block => {
                    links.push(Link { blocks: (other, block), earlier, call })
                }
                Some((_, later)) if later > stage => {
                    return Err(Some(if writes(call) {
                        Conflict::NeverWritten
                    } else {
                        Conflict::Stale(call, earlier)
                    }));
                }
                _ => {}
            }
        }
    }

    let order = sort_topologically(blocks.len(), links.iter().map(|link| link.blocks).collect());
    let order = order.filter(|order| fits_times(order.iter().map(|block| &blocks[*block])));
    let order = order.ok_or_else(|| stale_call(calls, blocks, &links))?;
    Ok(order.into_iter().flat_map(|block| &blocks[block].calls).copied().collect())
}

/// A call that waits for an earlier one in another block.
struct Link {
    /// The earlier call's block, and the waiting call's.
    blocks: (usize, usize),
    earlier: usize,
    call: usize,
}

/// Returns true if no block has a call that ended before a call in an earlier block began.
fn fits_times<'a>(mut order: impl Iterator<Item = &'a Block>) -> bool {
    let mut now = 0;
    order.all(|block| {
        let fits = block.ended.time >= now;
        now = now.max(block.began.time);
        fits
    })
}

/// Looks for two blocks that must each precede the other, and blames the call that observed a value last.
fn stale_call(calls: &[Call], blocks: &[Block], links: &[Link]) -> Option<Conflict> {
    let linked: BTreeSet<(usize, usize)> = links.iter().map(|link| link.blocks).collect();
    let mut suspects = Vec::new();
    for &Link { blocks: (first, second), earlier, call } in links {
        if blocks[second].ended.time < blocks[first].began.time {
            suspects.extend([(call, earlier), (blocks[first].began.call, blocks[second].ended.call)]);
        } else if linked.contains(&(second, first)) {
            suspects.push((call, earlier));
        }
    }

    let observers = suspects.into_iter().filter(|(late, _)| found(&calls[*late]).is_some());
    let (late, known) =
        observers.max_by_key(|(late, _)| (calls[*late].response.as_ref().map(|(at, _)| *at), *late))?;
    Some(Conflict::Stale(late, known))
}

/// Moves each call behind its predecessors. After [`join_blocks`], that only moves calls that leave the value alone.
/// Returns `None` if some calls wait for each other.
pub(super) fn settle(calls: &[Call], order: Vec<usize>) -> Option<Vec<usize>> {
    let mut positions = vec![0; calls.len()];
    for (position, call) in order.iter().enumerate() {
        positions[*call] = position;
    }

    let mut edges = Vec::new();
    for call in &order {
        edges.extend(calls[*call].after.iter().map(|earlier| (positions[*earlier], positions[*call])));
    }
    Some(sort_topologically(order.len(), edges)?.into_iter().map(|position| order[position]).collect())
}

/// Sorts the numbers below `count` so that every edge points forwards, always taking the smallest number that it can.
/// Returns `None` if the edges form a cycle.
fn sort_topologically(count: usize, mut edges: Vec<(usize, usize)>) -> Option<Vec<usize>> {
    if edges.iter().all(|(from, to)| from < to) {
        return Some((0..count).collect());
    }

    edges.sort_unstable();
    let mut waits = vec![0_u32; count];
    for (_, to) in &edges {
        waits[*to] += 1;
    }

    let mut order = Vec::with_capacity(count);
    let mut ready = BinaryHeap::new();
    for reached in 0..count {
        ready.extend((waits[reached] == 0).then_some(Reverse(reached)));
        while let Some(Reverse(number)) = ready.pop() {
            order.push(number);
            let outgoing = &edges[edges.partition_point(|(from, _)| *from < number)..];
            for (_, to) in outgoing.iter().take_while(|(from, _)| *from == number) {
                waits[*to] -= 1;
                ready.extend((waits[*to] == 0 && *to <= reached).then_some(Reverse(*to)));
            }
        }
    }
    (order.len() == count).then_some(order)
}
