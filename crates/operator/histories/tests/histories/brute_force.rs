//! Compares the checker with trying every order, on small histories with tied times.

use crate::picture::{agrees, checked};
use crate::simulated::{Action, Entry, Operation, Outcome, Workload, file, joined, simulate};
use crate::verdicts::random;
use histories::{HistoryPicture, Judgement};

const MAX_KEYS: usize = 3;

/// Says whether one operation, which succeeded, must take effect before another.
type Precedes<'a> = &'a dyn Fn(usize, usize) -> bool;

/// Returns true if the operations that are `left` can be applied to `store` in some order that explains every response.
fn has_order(
    operations: &[Operation],
    left: &[usize],
    store: [Option<usize>; MAX_KEYS],
    precedes: Precedes,
) -> bool {
    let required = || left.iter().filter(|it| matches!(operations[**it].outcome, Outcome::Ok(_)));
    let can_be_next = |&next: &usize| {
        let Operation { key, action, outcome, .. } = operations[next];
        let mut store = store;
        let found = action.apply(&mut store[key]);
        let rest: Vec<usize> = left.iter().copied().filter(|other| *other != next).collect();

        [Outcome::Ok(found), Outcome::Info].contains(&outcome)
            && !required().any(|other| precedes(*other, next))
            && has_order(operations, &rest, store, precedes)
    };
    required().next().is_none() || left.iter().any(can_be_next)
}

/// Returns the verdict that the documented rules give.
fn expected(operations: &[Operation], entries: &[Entry], has_index: bool) -> Judgement {
    let line = |entry: Entry| entries.iter().position(|other| *other == entry);
    let by_lines = |one, other| line((one, 1)) < line((other, 0));
    let by_time = |one: usize, other: usize| {
        let is_own = operations[one].client == operations[other].client;
        (is_own && one < other) || operations[one].times[1] < operations[other].times[0]
    };
    let holds = |key: Option<usize>, precedes: Precedes| {
        let chosen = (0..operations.len()).filter(|it| key.is_none_or(|key| operations[*it].key == key));
        has_order(operations, &Vec::from_iter(chosen), [None; MAX_KEYS], precedes)
    };

    let is_sorted = entries.is_sorted_by_key(|(operation, end)| operations[*operation].times[*end]);
    let is_one_tick = operations.iter().all(|it| it.times == [operations[0].times[0]; 2]);
    if holds(None, if is_sorted { &by_lines } else { &by_time }) {
        if is_one_tick && !has_index { Judgement::Unknown } else { Judgement::Linearizable }
    } else if has_index || (0..MAX_KEYS).any(|key| !holds(Some(key), &by_time)) {
        Judgement::NotLinearizable
    } else {
        // The verdict depends on a tie in a sorted file, or the contradiction needs several keys.
        Judgement::Unknown
    }
}

/// Simulates a small history, and then changes up to two results to other values of the same key.
fn some_operations(below: &mut impl FnMut(usize) -> usize) -> Vec<Operation> {
    let workload = Workload {
        clients: 2 + below(2),
        operations: 4 + below(6),
        keys: 1 + below(MAX_KEYS),
        values: (below(3) == 0).then_some(2),
        tick: [5, 10, 20, 50][below(4)],
    };
    let mut operations = simulate(&workload, below);

    for _ in 0..below(3) {
        let reads = (0..operations.len()).filter(|it| operations[*it].action == Action::Get);
        let reads: Vec<usize> = reads.collect();
        let Some(&read) = reads.get(below(reads.len().max(1))) else { break };
        let written =
            operations.iter().filter(|it| it.key == operations[read].key).map(|it| match it.action {
                Action::Set(new) | Action::Cas(_, new) => Some(new),
                Action::Get | Action::Sync => None,
            });
        let written: Vec<Option<usize>> = written.collect();
        operations[read].outcome = Outcome::Ok(written[below(written.len())]);
    }
    operations
}

/// Sorts the entries by time. Tied entries of different clients end up in a random order.
fn sorted(operations: &[Operation], below: &mut impl FnMut(usize) -> usize) -> Vec<Entry> {
    let mut delay = 0;
    let mut keyed = Vec::new();
    for (operation, end) in joined(operations) {
        let is_new_client = end == 0
            && operations[..operation].last().is_none_or(|it| it.client != operations[operation].client);
        delay = below(10) + if is_new_client { 0 } else { delay };
        keyed.push((operations[operation].times[end], delay, (operation, end)));
    }
    keyed.sort_unstable();
    keyed.into_iter().map(|(.., entry)| entry).collect()
}

/// Asserts that no client's bar starts before its previous one has ended, and that each takes effect within its bar.
fn assert_own_order(picture: &HistoryPicture, text: &str) {
    for (number, bar) in picture.bars.iter().enumerate() {
        let span = bar.from * 100..bar.to.unwrap_or(picture.places) * 100;
        assert!(bar.effect.is_none_or(|effect| span.contains(&effect)), "{bar:?}\n{text}");
        for earlier in picture.bars[..number].iter().filter(|earlier| earlier.client == bar.client) {
            assert!(earlier.to < Some(bar.from), "{earlier:?}\n{bar:?}\n{text}");
        }
    }
}

#[test]
fn the_verdict_is_that_of_trying_every_order() {
    let histories = if std::env::var("CAMPAIGN").is_ok_and(|it| it == "full") { 10_000 } else { 1_000 };
    let mut below = random();
    let mut counts = [0; 3];
    for _ in 0..histories {
        let operations = some_operations(&mut below);
        let sorted = sorted(&operations, &mut below);
        for (entries, has_index) in [(&joined(&operations), false), (&sorted, false), (&sorted, true)] {
            let text = file(&operations, entries, has_index);
            let history = checked(&text);
            let report = history.report();
            assert_eq!(
                report.judgement,
                expected(&operations, entries, has_index),
                "{}\n{text}",
                report.text
            );
            assert!(!report.was_given_up, "{text}");
            counts[report.judgement as usize] += 1;

            for picture in (0..MAX_KEYS).filter_map(|key| history.picture(key, None)) {
                assert_own_order(&picture, &text);
                if report.judgement == Judgement::Linearizable {
                    agrees(&picture);
                }
            }
        }
    }
    assert!(counts.iter().all(|count| *count > histories / 10), "each verdict is common: {counts:?}");
}
