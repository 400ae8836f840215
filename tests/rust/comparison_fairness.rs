//! Tests that a comparison keeps the user's run as it was, and that its headline is fair to every protocol.

use playground::{Comparison, ComparisonSession, Run, Time, lay_beside};
use proptest::prelude::*;
use protocols::PROTOCOLS;
use tests::stories::stories;

/// Compares a user's run with the other protocols, as the page does.
fn compare(text: &str) -> ComparisonSession {
    let own = PROTOCOLS.open_text(text).expect("the scenario parses").run.spec().key;
    let others = ["raft", "multi-paxos", "zab"].into_iter().filter(|key| *key != own).take(2);
    let laid = lay_beside(&PROTOCOLS, text, &others.map(str::to_owned).collect::<Vec<_>>());
    ComparisonSession::of_text(&PROTOCOLS, &laid.expect("the protocols exist"))
        .expect("the runs can be compared")
}

/// Asserts that the first column has the same events at the same times as the run by itself.
fn assert_own_run_is_kept(text: &str) {
    let mut session = compare(text);
    let until = Time(session.comparison().until);
    let events = |run: &mut dyn Run| {
        run.ahead_to_script_end();
        run.ahead(until);
        run.seek_time(until);
        (run.position(), run.fingerprint(run.position()))
    };

    let mut alone = PROTOCOLS.open_text(text).expect("the scenario parses").run;
    assert_eq!(events(session.run(0).expect("the run exists")), events(alone.as_mut()), "{text}");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 120, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_comparison_never_changes_the_run_that_it_starts_from(story in stories(30), waits in any::<bool>()) {
        let wait = if waits { "\nuntil leader within 400ms\nrun " } else { "\nrun " };
        assert_own_run_is_kept(&story.text.replace("\nrun ", wait));
    }
}

/// Returns the comparison of a run on five servers, in which n5 is the first leader of every protocol.
fn result(protocol: &str, script: &str) -> Comparison {
    let text = format!(
        "consensus 1\nprotocol {protocol}\nservers 5\nclients 2\nseed 16\nauto-retry off\n{script}\n"
    );
    assert_own_run_is_kept(&text);
    compare(&text).comparison().clone()
}

fn headline(protocol: &str, script: &str) -> String {
    result(protocol, script).difference.map_or_default(|difference| difference.text)
}

#[test]
fn a_protocol_without_a_leader_gets_the_same_fault_and_the_comparison_says_so() {
    let comparison = result("zab", "run 1s\ncrash n5\nrun 320ms\nsubmit c1 -> n4 set x=1\ncrash n4\nrun 1s");

    assert!(comparison.sides.iter().all(|side| side.lacks.is_empty()), "{:?}", comparison.sides);
    assert!(
        comparison.inequality.ends_with("The fault at 1320 ms only hit a leader in ZAB."),
        "{comparison:?}"
    );
}

#[test]
fn a_request_before_the_first_election_of_only_some_protocols_is_pointed_out() {
    let caveat =
        |wait| result("zab", &format!("option sync-limit 900ms\nrun {wait}\nsubmit c1 set x=1")).inequality;

    assert_eq!(caveat("500ms"), "Raft and Multi-Paxos had no leader yet when the first request was sent.");
    assert_eq!([caveat("10ms"), caveat("2s")], ["", ""]);
}

#[test]
fn if_only_the_times_differ_the_headline_says_what_each_protocol_waited_for() {
    assert_eq!(
        headline("raft", "option election-timeout-max 1200ms\nrun 2s\npartition n5\nrun 3s"),
        "To replace the leader, Raft and Multi-Paxos wait for an election timeout (300–1200 ms), while ZAB waits \
         for its sync limit (750 ms)."
    );
    assert_eq!(
        headline("zab", "option sync-limit 600ms\nrun 2s\ncrash n5\nrun 3s"),
        "To replace the leader, ZAB waits for a closed connection, while Raft and Multi-Paxos wait for an \
         election timeout (400–800 ms)."
    );
}

#[test]
fn no_timer_is_blamed_while_the_majority_is_down_and_no_protocol_is_the_first() {
    assert_eq!(headline("raft", "run 2s\ncrash n5\ncrash n1\ncrash n2\nrun 2s\nrestart n1\nrun 3s"), "");
    assert_eq!(headline("raft", "run 2s"), "");
}

#[test]
fn what_happened_to_a_write_comes_before_everything_else() {
    assert_eq!(
        headline(
            "raft",
            "option election-timeout-min 600ms\noption election-timeout-max 900ms\n\
                          run 2s\ncrash n5\nrun 400ms\nsubmit c1 -> n1 set x=1\nrun 3s"
        ),
        "c1’s set x=1: unknown in Raft and Multi-Paxos, saved in ZAB."
    );

    let only_n1_has_it = "run 2s\nhold messages n5->n2\nhold messages n5->n3\nhold messages n5->n4\n\
                          submit c1 -> n5 set x=1\nrun 80ms\ncrash n5\nrun 3s";
    assert_eq!(
        headline("raft", only_n1_has_it),
        "c1’s set x=1: stored but not applied in Raft and Multi-Paxos, committed in ZAB. The client never finds out."
    );

    let after_the_sync_limit =
        "run 2s\npartition n5 c1 | n1 n2 n3 n4\nrun 2s\nsubmit c1 -> n5 set x=1\nrun 1s\nheal\nrun 1s";
    assert!(headline("raft", after_the_sync_limit).contains("never stored in ZAB"));
}

#[test]
fn a_write_is_judged_by_its_retry() {
    let script = "run 2s\npartition n5 c1 | n1 n2 n3 n4\nrun 2s\nsubmit c1 -> n5 set x=1\nrun 1s\nheal\nrun 2s\nretry c1";
    let comparison = result("raft", script);

    assert!(comparison.difference.is_some_and(|difference| !difference.text.contains("x=1")));
    assert_eq!(comparison.counters[1].values, ["1 of 1"; 3]);
}

#[test]
fn the_actions_that_a_protocol_lacks_are_named_in_one_clause() {
    let comparison = result("raft", "run 2s\nremove n2\nrun 100ms\nadd n2\nrun 1s");
    assert_eq!(comparison.inequality, "Multi-Paxos and ZAB couldn't perform “remove n2” and “add n2”.");
}

#[test]
fn a_comparison_from_engine_7_keeps_its_timers_and_its_skipped_faults() {
    let text = "consensus 1\nprotocol zab\nengine 7\ncompare raft\nrun 300ms\ncrash leader\nrun 1s\n";
    let mut session = ComparisonSession::of_text(&PROTOCOLS, text).expect("the runs can be compared");

    assert_eq!(session.comparison().sides[1].lacks.len(), 1);
    assert!(session.run(1).expect("the run exists").text().contains("election-timeout-min 400ms"));
}
