//! Client redirects, timeouts and outcomes.

use crate::harness::{DatagramHarness, at, client, cut, n, server, submit};
use crate::toy::{ANSWER_FAILED, ANSWER_UNKNOWN, CLIENT_MODE, NO_ANSWER, NO_LEADER};
use protocol::ClientId;
use sim::{Action, Outcome};

/// Returns the first operation's outcome, end time in milliseconds and number of attempts.
fn first(run: &DatagramHarness) -> (&'static str, Option<u64>, u32) {
    let operation = &run.sim.clients()[0].operations[0];
    (operation.outcome.name(), operation.ended_at.map(|at| at.0 / 1_000), operation.tries)
}

#[test]
fn a_client_without_a_hint_asks_the_first_server() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(submit(1, None));
    assert_eq!(first(&run), ("pending", None, 1));
    assert!(run.sim.clients()[0].busy_with().is_some());
    run.run(20);
    assert_eq!(first(&run), ("ok", Some(20), 1));
}

#[test]
fn a_client_follows_a_hint_and_remembers_who_answered() {
    let mut run = DatagramHarness::new(|_| {});
    run.act(submit(1, Some(n(3))));
    run.run(40);
    assert_eq!(first(&run), ("ok", Some(40), 2));
    assert_eq!(run.sim.clients()[0].leader.map(|node| node.0), Some(1));
    run.act(submit(1, None));
    run.run(10);
    assert_eq!(run.diary(1).len(), 2);
}

#[test]
fn a_client_sends_one_operation_at_a_time() {
    let mut run = DatagramHarness::new(|_| {});
    (0..3).for_each(|_| run.act(submit(1, None)));
    assert_eq!(run.sim.flights().len(), 1);
    run.run(60);
    assert_eq!(run.diary(1), ["10ms get x asked by c1", "30ms get x asked by c1", "50ms get x asked by c1"]);
}

#[test]
fn a_client_that_times_out_tries_the_next_server() {
    let mut run = DatagramHarness::new(|config| config.client_retries = 3);
    run.act(Action::Crash(n(1)));
    run.act(submit(1, None));
    run.run(509);
    assert_eq!((first(&run), run.diary(2).len()), (("pending", None, 2), 0));
    run.run(1);
    assert_eq!(run.diary(2), ["510ms get x asked by c1"]);
}

#[test]
fn a_client_that_never_gets_a_reply_reports_unknown() {
    let mut run = DatagramHarness::new(|config| {
        config.client_retries = 2;
        config.options[CLIENT_MODE] = NO_ANSWER;
    });
    run.act(submit(1, None));
    run.run(1_499);
    assert_eq!(first(&run), ("pending", None, 3));
    run.run(1);
    assert_eq!(first(&run), ("unknown", Some(1_500), 3));
    assert_eq!([1, 2, 3].map(|node| run.diary(node).len()), [1, 1, 1]);
    run.run(2_000);
    assert_eq!(run.sim.next_at(), Some(at(10_000)), "only the ticks remain");
}

#[test]
fn a_client_rejected_by_every_server_reports_failure() {
    let mut run = DatagramHarness::new(|config| {
        config.client_retries = 2;
        config.options[CLIENT_MODE] = NO_LEADER;
    });
    run.act(submit(1, None));
    run.run(1_000);
    assert_eq!(first(&run), ("failed", Some(210), 3), "three 20 ms round trips with 50 ms back-offs");
}

#[test]
fn a_rejection_after_a_timeout_leaves_the_outcome_unknown() {
    let mut run = DatagramHarness::new(|config| {
        config.client_retries = 1;
        config.options[CLIENT_MODE] = NO_LEADER;
    });
    run.act(cut(server(1), client(1), false));
    run.act(submit(1, None));
    run.run(1_000);
    assert_eq!(first(&run), ("unknown", Some(570), 2), "n1 may have done it");
}

#[test]
fn an_unknown_response_makes_the_client_retry() {
    let mut run = DatagramHarness::new(|config| {
        config.client_retries = 1;
        config.options[CLIENT_MODE] = ANSWER_UNKNOWN;
    });
    run.act(submit(1, None));
    run.run(100);
    assert_eq!(first(&run), ("unknown", Some(40), 2));
}

#[test]
fn a_definite_failure_ends_the_operation() {
    let mut run = DatagramHarness::new(|config| config.options[CLIENT_MODE] = ANSWER_FAILED);
    run.act(submit(1, None));
    run.run(100);
    assert_eq!(first(&run), ("failed", Some(20), 1));
}

#[test]
fn a_late_reply_to_a_finished_operation_is_ignored() {
    let mut run = DatagramHarness::new(|config| {
        config.client_timeout = protocol::Span::ms(15);
        config.client_retries = 0;
    });
    run.act(submit(1, None));
    run.act(submit(1, None));
    run.run(20);
    assert_eq!(first(&run), ("unknown", Some(15), 1));
    assert_eq!(run.sim.clients()[0].operations[1].outcome, Outcome::Pending);
}

#[test]
fn a_retry_keeps_its_sequence_number() {
    let mut run = DatagramHarness::new(|config| config.options[CLIENT_MODE] = NO_ANSWER);
    run.act(submit(1, None));
    run.run(1_200);
    let operations = &run.sim.clients()[0].operations;
    assert_eq!((operations.len(), operations[0].command.seq(), operations[0].tries), (1, 1, 3));
}

#[test]
fn without_automatic_retries_a_timeout_leaves_the_outcome_unknown_until_a_manual_retry() {
    let mut run = DatagramHarness::new(|config| config.auto_retry = false);
    run.act(Action::Crash(n(1)));
    run.act(submit(1, None));
    run.assert_refused(Action::Retry(ClientId(1)), "c1 has no request to retry");
    run.run(2_000);
    assert_eq!((first(&run), run.diary(2).len()), (("unknown", Some(500), 1), 0));

    run.act(Action::Restart(n(1)));
    run.act(Action::Retry(ClientId(1)));
    assert_eq!(first(&run), ("pending", None, 2));
    run.run(40);
    assert_eq!(first(&run), ("ok", Some(2_040), 3), "n2 redirects the retry to n1");
    assert_eq!(run.sim.clients()[0].operations.len(), 1, "a retry isn't a new operation");
    run.assert_refused(Action::Retry(ClientId(1)), "c1 has no request to retry");
}

#[test]
fn a_manual_retry_that_every_server_rejects_leaves_the_outcome_unknown() {
    let mut run = DatagramHarness::new(|config| {
        config.auto_retry = false;
        config.client_retries = 1;
        config.options[CLIENT_MODE] = NO_LEADER;
    });
    run.act(cut(server(1), client(1), false));
    run.act(submit(1, None));
    run.run(500);
    run.act(Action::Retry(ClientId(1)));
    run.run(1_000);
    assert_eq!(first(&run), ("unknown", Some(640), 3), "n1 may have done it");
}

#[test]
fn an_operation_cannot_be_retried_once_the_next_has_started() {
    let mut run = DatagramHarness::new(|config| config.auto_retry = false);
    run.act(Action::Crash(n(1)));
    run.act(submit(1, None));
    run.run(500);
    run.act(submit(1, None));
    run.assert_refused(Action::Retry(ClientId(1)), "c1 has no request to retry");
}

#[test]
fn automatic_retries_can_be_switched_during_a_run() {
    let mut run = DatagramHarness::new(|config| config.options[CLIENT_MODE] = NO_ANSWER);
    run.act(submit(1, None));
    run.run(600);
    run.act(Action::AutoRetry(false));
    run.run(2_000);
    assert_eq!(first(&run), ("unknown", Some(1_000), 2));
}
