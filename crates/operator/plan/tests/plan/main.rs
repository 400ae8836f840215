//! The planner's tests, in one binary so that it's linked only once.

mod advice;
mod input;
mod replay;
mod round_trips;
mod validation;

use plan::{Answer, Plan, RowView, Study};
use plan_trials::RAFT_TRIALS;

fn read(text: &str) -> Plan {
    Plan::read(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Runs the given number of trials.
fn study(text: &str, trials: u32) -> Study {
    let mut study = Study::new(read(text), &RAFT_TRIALS);
    study.work(trials);
    study
}

/// Runs trials until there's a verdict.
fn answer(text: &str) -> Answer {
    let mut study = study(text, 0);
    while !study.work(100) && study.answer().verdict.is_empty() {}
    study.answer()
}

fn chosen(answer: &Answer) -> &RowView {
    answer.rows.iter().find(|row| row.is_chosen).expect("one value is the plan's own")
}

/// Returns the median and p95 failover time of the plan's own value, in milliseconds.
fn failover(answer: &Answer) -> [u64; 2] {
    let numbers = chosen(answer).numbers;
    [numbers.failover_median_ms, numbers.failover_p95_ms].map(|time| time.expect("the cluster recovers"))
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "“{part}” is missing from “{text}”");
}
