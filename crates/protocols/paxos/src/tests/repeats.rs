//! Duplicated messages and retried commands.

use super::cluster::Cluster;
use crate::rules;
use protocol::Fact;

/// The extra rules limit an acceptor to one proposer, ballot or value, and a duplicate isn't a second one.
#[test]
fn an_acceptor_answers_a_duplicate_request_without_another_write() {
    for extra_rule in [None, Some(rules::LISTEN_TO_ONE), Some(rules::PROMISE_ONCE), Some(rules::ACCEPT_ONCE)]
    {
        let mut cluster = Cluster::new(3, &[], extra_rule.as_slice());
        cluster.set_slow_disks(&[2]);
        cluster.ask(1, 'A');

        for (request, response) in [("Prepare", "Promise"), ("Accept", "Accepted")] {
            let original = cluster.deliver_original(request, 1, 2);
            cluster.sync(2);
            assert!(cluster.lose(response, 2, 1));

            cluster.deliver_copy(&original);
            assert!(cluster.deliver(response, 2, 1), "{request} with {extra_rule:?}");
        }
    }
}

#[test]
fn a_duplicate_promise_counts_once() {
    let mut cluster = Cluster::new(5, &[], &[]);
    cluster.ask(1, 'A');
    cluster.deliver("Prepare", 1, 2);

    let promise = cluster.deliver_original("Promise", 2, 1);
    cluster.deliver_copy(&promise);
    assert_eq!(cluster.role(1), "Preparing");
}

#[test]
fn a_duplicate_nack_does_not_end_the_next_ballot() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(2, 'B');
    cluster.ask(1, 'A');
    cluster.deliver("Prepare", 1, 2);
    let nack = cluster.deliver_original("Nack", 2, 1);

    cluster.retry(1);
    cluster.deliver_copy(&nack);
    assert_eq!(cluster.role(1), "Preparing");
}

#[test]
fn a_duplicate_decide_is_ignored() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    cluster.accept(1, &[2]);
    let decide = cluster.deliver_original("Decide", 1, 2);

    let facts = cluster.facts(2);
    cluster.deliver_copy(&decide);
    assert_eq!(cluster.facts(2), facts);
}

#[test]
fn a_command_that_is_retried_while_it_waits_is_answered_once() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.ask(1, 'A');

    cluster.deliver_all();
    assert_eq!(cluster.answers().len(), 1);
}

#[test]
fn a_command_that_was_executed_early_is_not_executed_again_when_it_is_chosen() {
    let mut cluster = Cluster::new(3, &[], &[rules::ANSWER_AFTER_DECISION]);
    cluster.ask(1, 'A');
    cluster.deliver_all();

    assert_eq!(cluster.decided(1), Some('A'));
    assert_eq!(cluster.facts(1).iter().filter(|fact| matches!(fact, Fact::Applied { .. })).count(), 1);
}
