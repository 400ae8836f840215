//! Compares the search-free check with the general search on small random histories.

use super::{Conflict, KeyVerdict, check_calls, unique};
use check::history::{Call, Response, Verdict, check_linearizable as search};
use protocol::{Op, Reply};
use std::sync::Arc;

const HISTORIES: u64 = 20_000;
const STEPS: u64 = 1_000_000;

/// A small deterministic random number generator.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

/// Generates an operation. Written values are almost always unique, and a `cas` expects a plausible old
/// value.
fn some_op(random: &mut Random, number: u64) -> Op {
    let key: Arc<str> = "x".into();
    let is_again = random.below(40) == 0;
    let fresh = if is_again { random.below(number + 1) } else { number }.to_string().into();
    match random.below(10) {
        0..4 => Op::Get { key },
        4..7 => Op::Set { key, value: fresh },
        7 if random.below(4) == 0 => Op::Sync { key },
        _ => Op::Cas { key, old: random.below(number + 2).to_string().into(), new: fresh },
    }
}

/// Simulates clients of a linearizable store. In half of the histories it then tries to corrupt one read, by
/// changing its result and sometimes its start time. Some operations get no response, and some of those never
/// take effect.
fn some_history(first: Option<&Arc<str>>, random: &mut Random) -> Vec<Call> {
    let count = 1 + random.below(9);
    let width = 5 + random.below(60);
    let mut calls = Vec::new();
    let mut instants = Vec::new();
    let mut start = 0;
    for number in 0..count {
        start += random.below(20);
        let effect = start + 1 + random.below(width);
        let answer = 1 + random.below(width);
        let at = |time: u64, kind: u64| time * 64 + number * 4 + kind + 1; // keeps all times distinct
        let is_open = random.below(5) == 0;
        let op = some_op(random, number);
        calls.push(Call::new(op, at(start, 0), None));
        if !is_open || random.below(2) == 0 {
            instants.push((at(effect, 1), calls.len() - 1, (!is_open).then(|| at(effect + answer, 2))));
        }
    }
    instants.sort_unstable();
    let mut value = first.cloned();
    for (_, call, until) in instants {
        let (reply, stored) = calls[call].op.run(value.as_ref());
        value = stored.or(value);
        calls[call].response = until.map(|until| (until, Response::Reply(reply)));
    }
    if random.below(2) == 0 {
        let position = usize::try_from(random.below(count)).expect("the number fits in usize");
        let call = &mut calls[position];
        if let Some((until, Response::Reply(Reply::Value(value)))) = &mut call.response {
            *value = (random.below(6) > 0).then(|| random.below(count + 1).to_string().into());
            call.from = if random.below(3) == 0 { *until - 1 } else { call.from };
        }
    }
    calls.sort_by_key(|call| call.from);
    calls
}

/// Returns true if an order respects real time and produces every recorded response.
fn is_explanation(first: Option<&Arc<str>>, calls: &[Call], order: &[usize]) -> bool {
    let mut value = first.cloned();
    let mut latest = 0;
    order.iter().all(|position| {
        let call = &calls[*position];
        let (reply, stored) = call.op.run(value.as_ref());
        value = stored.or(value.take());
        latest = latest.max(call.from);
        call.response.as_ref().is_none_or(|(until, response)| latest <= *until && response.agrees(&reply))
    })
}

fn has_all_answers(calls: &[Call], order: &[usize], until: u64) -> bool {
    let answered = |call: &Call| call.response.as_ref().is_some_and(|(at, _)| *at < until);
    (0..calls.len()).all(|position| !answered(&calls[position]) || order.contains(&position))
}

#[test]
fn the_fast_check_agrees_with_the_search() {
    let mut random = Random(7);
    let mut fits = 0;
    let mut bad_responses = 0;
    let mut others = 0;
    for number in 0..HISTORIES {
        let first = (random.below(3) == 0).then(|| random.below(4).to_string().into());
        let calls = some_history(first.as_ref(), &mut random);
        let Some(result) = unique::order(first.as_deref(), &calls) else {
            others += 1;
            continue;
        };
        let verdict = search(first.clone(), &calls, STEPS);
        let facts = || format!("history {number}: {result:?}, {verdict:?}, {first:?}\n{calls:#?}");
        match &result {
            Ok(order) => {
                fits += 1;
                assert!(matches!(verdict, Verdict::Linearizable(_)), "{}", facts());
                assert!(is_explanation(first.as_ref(), &calls, order), "{}", facts());
                assert!(has_all_answers(&calls, order, u64::MAX), "{}", facts());
            }
            Err(_) => {
                bad_responses += 1;
                assert!(matches!(verdict, Verdict::Not(_)), "{}", facts());
            }
        }
    }
    assert!(
        fits > HISTORIES / 3 && bad_responses > HISTORIES / 10 && others > 0,
        "{fits} {bad_responses} {others}"
    );
}

#[test]
fn the_first_bad_response_is_found_with_a_linearization_of_the_earlier_ones() {
    let mut random = Random(11);
    let mut bad_responses = 0;
    for number in 0..HISTORIES / 4 {
        let calls = some_history(None, &mut random);
        let KeyVerdict::Not(bad_response) = check_calls(None, &calls, STEPS) else { continue };
        bad_responses += 1;
        let facts = || format!("history {number}: {bad_response:?}\n{calls:#?}");
        let (until, _) = calls[bad_response.call].response.as_ref().expect("the call has a response");
        assert!(is_explanation(None, &calls, &bad_response.order), "{}", facts());
        assert!(has_all_answers(&calls, &bad_response.order, *until), "{}", facts());
        let known: Vec<Call> = super::history_until(&calls, (*until, bad_response.call));
        assert!(matches!(search(None, &known, STEPS), Verdict::Not(_)), "{}", facts());
        if let Some(Conflict::Stale(late, known)) = bad_response.conflict {
            let ended = calls[known].response.as_ref().expect("the call has a response").0;
            assert!(calls[late].from > ended, "{}", facts());
        }
    }
    assert!(bad_responses > HISTORIES / 40, "{bad_responses}");
}
