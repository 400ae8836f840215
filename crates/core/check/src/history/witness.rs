//! Checks a suggested order of writes without searching.
//!
//! A handful of unanswered writes can make the search expensive, because any subset of them may have taken
//! effect in any order. In a simulated run, however, the log shows which ones did and in what order. All that
//! remains is to fit each read in between, which takes one pass over the responses.

use super::Call;
use protocol::Reply;
use std::sync::Arc;

/// The state of the key after a prefix of the writes.
struct State {
    value: Option<Arc<str>>,
    /// The reply to the last write in the prefix.
    reply: Option<Reply>,
    /// The latest invocation time of any write in the prefix. No earlier response can reflect this state.
    not_before: u64,
}

/// Whether the history is linearizable with exactly `writes` (indices into `calls`) taking effect, in that
/// order. A `false` result proves nothing, since another order may still work.
pub(crate) fn is_witness(first: Option<Arc<str>>, calls: &[Call], writes: &[usize]) -> bool {
    let mut states = vec![State { value: first, reply: None, not_before: 0 }];
    let mut state_after = vec![None; calls.len()];
    for (before, &write) in writes.iter().enumerate() {
        let call = &calls[write];
        let before = &states[before];
        let (reply, stored) = call.op.run(before.value.as_ref());
        let value = stored.or_else(|| before.value.clone());
        let not_before = before.not_before.max(call.from);
        state_after[write] = Some(states.len());
        states.push(State { value, reply: Some(reply), not_before });
    }

    let responses =
        calls.iter().enumerate().filter_map(|(index, call)| Some((index, call.response.as_ref()?)));
    let mut responses: Vec<_> = responses.collect();
    protocol::sort_by_key(&mut responses, |(index, (at, _))| (*at, *index));

    // The time of each response so far, with the newest state that any client had seen by then.
    let mut seen: Vec<(u64, usize)> = Vec::new();
    for (index, (at, response)) in responses {
        let call = &calls[index];
        let finished = &seen[..seen.partition_point(|(at, _)| *at < call.from)];
        let floor = finished.last().map_or(0, |(_, state)| *state);

        let state = if call.op.writes() {
            let agrees =
                |state: usize| states[state].reply.as_ref().is_some_and(|reply| response.agrees(reply));
            state_after[index].filter(|state| *state > floor && agrees(*state))
        } else {
            // The earliest state that fits leaves the most room for later operations.
            (floor..states.len()).find(|state| {
                let (reply, _) = call.op.run(states[*state].value.as_ref());
                response.agrees(&reply)
            })
        };

        let Some(state) = state.filter(|state| states[*state].not_before <= *at) else { return false };
        seen.push((*at, seen.last().map_or(state, |(_, newest)| state.max(*newest))));
    }

    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::{Response, Verdict, check_linearizable};
    use protocol::Op;

    /// Every interval on a small grid, and the open ones.
    fn intervals() -> Vec<(u64, Option<u64>)> {
        let ends = |from: u64| (from..3).map(Some).chain([None]).map(move |until| (from, until));
        (0..3).flat_map(ends).collect()
    }

    fn call(op: Op, (from, until): (u64, Option<u64>), reply: Reply) -> Call {
        Call::new(op, from, until.map(|until| (until, Response::Reply(reply))))
    }

    #[test]
    fn some_order_is_a_witness_exactly_when_the_search_finds_one() {
        let set =
            |value: &str, time| call(Op::Set { key: "x".into(), value: value.into() }, time, Reply::Stored);
        let get = |value: Option<&str>, time| {
            call(Op::Get { key: "x".into() }, time, Reply::Value(value.map(Arc::from)))
        };
        let orders: [&[usize]; 5] = [&[], &[0], &[1], &[0, 1], &[1, 0]];
        let times = intervals();
        let values = [None, Some("a"), Some("b")];
        let mut counts = [0, 0];
        for case in 0..times.len().pow(4) * values.len().pow(2) {
            let mut rest = case;
            let mut pick = |count: usize| {
                let digit = rest % count;
                rest /= count;
                digit
            };
            let [a, b, c, d] = [(); 4].map(|()| times[pick(times.len())]);
            let [first, second] = [(); 2].map(|()| values[pick(values.len())]);
            let calls = [set("a", a), set("b", b), get(first, c), get(second, d)];
            let is_linearizable =
                matches!(check_linearizable(None, &calls, 10_000), Verdict::Linearizable(_));
            let has_witness = orders.iter().any(|order| is_witness(None, &calls, order));
            assert_eq!(has_witness, is_linearizable, "{calls:#?}");
            counts[usize::from(is_linearizable)] += 1;
        }
        assert!(counts.iter().all(|count| *count > 1_000), "both verdicts are common: {counts:?}");
    }
}
