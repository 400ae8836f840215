//! Checks that the stale read gets the blame, also when a coarse clock gives other responses the same time.

use crate::verdicts::random;
use histories::{BUDGET, check_history};

const HEADER: &str = "type,process,f,key,value,time\n";
const HISTORIES: usize = 300;
const CLIENTS: usize = 5;
const OPERATIONS_PER_CLIENT: usize = 12;
/// The clocks only show multiples of this.
const TICK: usize = 10;

#[derive(Clone, Copy)]
struct Operation {
    client: usize,
    is_write: bool,
    value: Option<usize>,
    /// When it was invoked and answered, in ticks.
    from: usize,
    until: usize,
    /// The exact time at which it took effect.
    effect: usize,
}

/// Simulates the clients of a linearizable store. Returns their operations in the order in which they took effect.
fn operations(below: &mut impl FnMut(usize) -> usize) -> Vec<Operation> {
    let mut operations = Vec::new();
    for client in 0..CLIENTS {
        let mut now = 0;
        for _ in 0..OPERATIONS_PER_CLIENT {
            let from = now + 1 + below(TICK);
            let effect = from + below(TICK);
            now = effect + below(TICK);
            let is_write = below(2) == 0;
            operations.push(Operation {
                client,
                is_write,
                value: None,
                from: from / TICK,
                until: now / TICK,
                effect,
            });
        }
    }

    operations.sort_by_key(|operation| operation.effect);
    let mut value = None;
    for (number, operation) in operations.iter_mut().enumerate() {
        value = if operation.is_write { Some(number) } else { value };
        operation.value = value;
    }
    operations
}

/// Returns a value that had certainly been overwritten when a read began.
fn stale_value(operations: &[Operation], read: &Operation) -> Option<usize> {
    let last_write_before = |time| operations.iter().rfind(|it| it.is_write && it.until < time);
    last_write_before(last_write_before(read.from)?.from)?.value
}

/// Formats the clients' files one after another.
fn joined(operations: &[Operation]) -> String {
    let rows = |&Operation { client, is_write, value, from, until, .. }: &Operation| {
        let f = if is_write { "set" } else { "get" };
        let value = value.map_or_default(|value| value.to_string());
        format!("invoke,{client},{f},x,{value},{from}\nok,{client},{f},x,{value},{until}\n")
    };
    HEADER.to_owned() + &String::from_iter(operations.iter().map(rows))
}

#[test]
fn the_planted_stale_read_is_blamed() {
    let mut below = random();
    let mut ties = 0;
    for _ in 0..HISTORIES {
        let mut operations = operations(&mut below);
        let position = below(operations.len());
        let read = operations[position];
        let Some(stale) = stale_value(&operations, &read).filter(|_| !read.is_write) else { continue };
        operations[position].value = Some(stale);
        ties += usize::from(operations.iter().filter(|other| other.until == read.until).count() > 1);

        operations.sort_by_key(|operation| operation.client);
        let before = operations.iter().take_while(|it| (it.client, it.effect) < (read.client, read.effect));
        let line = 2 + 2 * before.count();
        let text = joined(&operations);
        let report = check_history(&text, BUDGET).expect("the input is valid").text;

        let reason = format!("\nprocess {} read {stale} after ", read.client);
        let culprit = format!("can't follow:\n  lines {line}-{}: ", line + 1);
        assert!(report.contains(&reason) && report.contains(&culprit), "{reason}{culprit}\n{report}\n{text}");
    }
    assert!(ties > HISTORIES / 4, "{ties}");
}

#[test]
fn a_correct_read_with_the_same_response_time_is_not_blamed() {
    let rows = "invoke,ann,set,x,old,10\nok,ann,set,x,old,20\ninvoke,ann,set,x,new,30\nok,ann,set,x,new,40\n\
                invoke,ann,get,x,,50\nok,ann,get,x,new,60\ninvoke,ben,get,x,,55\nok,ben,get,x,old,60";
    let report = check_history(&format!("{HEADER}{rows}"), BUDGET).expect("the input is valid").text;
    assert!(report.contains("\nben read old after ann had successfully written new"), "{report}");
}
