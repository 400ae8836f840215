//! The effect of each option.

use super::cluster::Cluster;
use crate::rules;
use protocol::{RuleId, Span};

/// Quorum sizes for a cluster of six servers, in which a majority is four.
const MAJORITIES: &[(&str, i64)] = &[];
const LARGE_PHASE_1: &[(&str, i64)] = &[("phase-1-quorum", 5), ("phase-2-quorum", 2)];
const SMALL_PHASE_1: &[(&str, i64)] = &[("phase-1-quorum", 2), ("phase-2-quorum", 5)];

/// Has n1 collect promises from six servers until it proposes. Returns the cluster and the number of promises.
fn prepared(options: &[(&str, i64)], off: &[RuleId]) -> (Cluster, u8) {
    let mut cluster = Cluster::new(6, options, off);
    cluster.ask(1, 'A');

    let promises = (2..=6).find(|acceptor| {
        cluster.prepare(1, &[*acceptor]);
        cluster.role(1) == "Proposing"
    });
    (cluster, promises.expect("n1 proposes"))
}

#[test]
fn a_proposer_waits_between_one_and_two_retry_timeouts() {
    let mut cluster = Cluster::new(3, &[("retry-timeout", 1_000_000)], &[]);
    cluster.ask(1, 'A');

    let timeout = cluster.retry_timeout(1).expect("the timer is running");
    assert!((Span::ms(1_000)..=Span::ms(2_000)).contains(&timeout), "{timeout:?}");
}

#[test]
fn switching_off_a_quorum_rule_only_shrinks_the_quorum_that_it_is_about() {
    for (options, rule, needed) in [
        (MAJORITIES, rules::MAJORITY, 3),
        (LARGE_PHASE_1, rules::MAJORITY, 5),
        (LARGE_PHASE_1, rules::WHOLE_PROMISE_QUORUM, 4),
        (SMALL_PHASE_1, rules::WHOLE_PROMISE_QUORUM, 2),
    ] {
        assert_eq!(prepared(options, &[rule]).1, needed, "{options:?} without {rule:?}");
    }
}

#[test]
fn only_the_rule_that_sets_the_size_of_a_quorum_is_reported() {
    for (options, expected) in
        [(MAJORITIES, [true, false]), (LARGE_PHASE_1, [false, true]), (SMALL_PHASE_1, [false, false])]
    {
        let (cluster, _) = prepared(options, &[]);
        let is_reported = |rule| cluster.firings(1, rule).next().is_some();
        assert_eq!([rules::MAJORITY, rules::WHOLE_PROMISE_QUORUM].map(is_reported), expected, "{options:?}");
    }
}

#[test]
fn a_proposer_only_speaks_of_a_quorum_if_it_waited_for_a_flexible_one() {
    for (options, off, says_quorum) in [
        (MAJORITIES, None, false),
        (LARGE_PHASE_1, None, true),
        (LARGE_PHASE_1, Some(rules::WHOLE_PROMISE_QUORUM), false),
    ] {
        let (cluster, _) = prepared(options, off.as_slice());
        let sentence = cluster.sentences(1, rules::PROMISES_BEFORE_ACCEPT).pop().expect("the rule applied");
        assert_eq!(sentence.contains("quorum"), says_quorum, "{sentence}");
    }
}

#[test]
fn the_view_shows_how_many_servers_each_phase_needs() {
    for (options, extra_rule, expected) in [
        (LARGE_PHASE_1, None, [5, 2]),
        (MAJORITIES, Some(rules::ALL_MUST_PROMISE), [6, 4]),
        (MAJORITIES, Some(rules::ALL_MUST_ACCEPT), [4, 6]),
    ] {
        let need = |cluster: &Cluster| cluster.view(1).tally.expect("n1 is counting").need;
        let mut cluster = Cluster::new(6, options, extra_rule.as_slice());
        cluster.ask(1, 'A');
        let promises = need(&cluster);

        cluster.prepare(1, &[2, 3, 4, 5, 6]);
        assert_eq!([promises, need(&cluster)], expected);
    }
}
