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

fn finished(mut session: ComparisonSession) -> Comparison {
    session.finish(&PROTOCOLS).expect("the protocols exist").clone()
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
    finished(compare(&text))
}

fn headline(protocol: &str, script: &str) -> String {
    result(protocol, script).difference.map_or_default(|difference| difference.text)
}

/// Returns the actions that the other protocol performs when a Raft run, in which n2 leads, is compared with ZAB, in which
/// n5 does.
fn carried_over(settings: &str, script: &str) -> Vec<String> {
    let text = format!("consensus 1\nprotocol raft\ncompare zab by role\nservers 5\n{settings}\n{script}\n");
    let mut session = ComparisonSession::of_text(&PROTOCOLS, &text).expect("the runs can be compared");
    let text = session.run(1).expect("the run exists").text();
    text.lines().filter_map(|line| line.strip_prefix("try ")).map(str::to_owned).collect()
}

#[test]
fn every_name_in_every_action_goes_through_one_mapping() {
    let script = "run 2s\nsubmit c1 -> n2 set x=1\ncut n2->n5\npartition n2 n5 c1 | n1 n3 n4\ncrash n2\n\
                  hold messages n5->n2\nclock n5 200%\nrestart last-crashed";
    assert_eq!(
        carried_over("", script),
        [
            "submit c1 -> leader set x=1",
            "cut leader->n2",
            "partition leader n2 c1 | n1 n3 n4",
            "crash leader",
            "hold messages n2->n5",
            "clock n2 200%",
            "restart n5"
        ]
    );
}

#[test]
fn leaders_are_only_matched_if_the_settings_and_faults_treat_them_alike() {
    let crashed =
        |settings: &str, fault: &str| carried_over(settings, &format!("{fault}\nrun 2s\ncrash n2")).pop();

    assert_eq!(crashed("", "disk n1 1ms..2ms").as_deref(), Some("crash leader"));
    assert_eq!(crashed("link n5<->c1 latency 1ms", "").as_deref(), Some("crash n2"));
    for fault in ["disk n5 1ms..2ms", "cut c1->n5", "hold messages c1->n5", "clock n5 101%"] {
        assert_eq!(crashed("", fault).as_deref(), Some("crash n2"), "{fault}");
    }
}

#[test]
fn only_a_run_that_becomes_a_comparison_carries_its_actions_over_by_role() {
    let lay = |text: &str, others: &[&str]| {
        let others: Vec<String> = others.iter().map(|key| (*key).to_owned()).collect();
        lay_beside(&PROTOCOLS, text, &others).expect("the protocols exist")
    };
    let (header, script) = ("consensus 1\nprotocol raft\n", "servers 5\nrun 2s\ncrash n2\n");

    let by_role = lay(&lay(&format!("{header}{script}"), &["zab"]), &["multi-paxos", "zab"]);
    assert!(by_role.contains("\ncompare multi-paxos zab by role\n"), "{by_role}");
    assert!(!lay(&by_role, &[]).contains("by role"));

    let written = lay(&format!("{header}compare multi-paxos\n{script}"), &["zab"]);
    let mut session = ComparisonSession::of_text(&PROTOCOLS, &written).expect("the runs can be compared");
    assert!(session.run(1).expect("the run exists").text().contains("crash n2"));
    assert_eq!(
        finished(session).difference.map_or_default(|difference| difference.text),
        "In this run, with “crash n2” missing the leader in ZAB, Raft loses the leader, but ZAB doesn't. That depends on \
         luck in Raft, and recurs in 1 of 20 seeds."
    );
}

#[test]
fn a_run_that_cannot_be_matched_gets_the_same_fault_and_says_so_once() {
    let comparison = result("zab", "run 1s\ncrash n5\nrun 320ms\nsubmit c1 -> n4 set x=1\ncrash n4\nrun 1s");

    assert!(comparison.sides.iter().all(|side| side.lacks.is_empty()), "{:?}", comparison.sides);
    assert_eq!(comparison.inequality, "The request at 1320 ms missed the leader in Raft and Multi-Paxos.");
}

#[test]
fn a_server_that_led_long_ago_is_no_match_for_a_new_leader() {
    let script = "option sync-limit 900ms\nat 2s\ncrash n5\nat 4s\nrestart n5\nat 6s\ncrash n4\nat 6400ms\n\
                  submit c1 -> n5 set x=1\nrun 2s";
    assert_eq!(
        result("zab", script).inequality,
        "The request at 6400 ms missed the leader in Raft and Multi-Paxos."
    );
}

#[test]
fn a_write_to_a_stranded_leader_reaches_each_protocols_own() {
    let script = "option sync-limit 900ms\nat 1775ms\ncrash n5\nat 3550ms\nsubmit c1 -> n4 set x=1\n\
                  at 4517ms\npartition n3 n4 c1 | n1 n2 n5 c2\n\
                  at 5142ms\nsubmit c1 -> n4 set x=2\nat 7133ms\nheal\nat 8500ms";
    let comparison = result("zab", script);

    assert_eq!(comparison.inequality, "");
    assert!(comparison.difference.is_some_and(|difference| !difference.text.contains("x=2")));
    assert!(comparison.sentence.starts_with("In the same scenario: ZAB has 2 outages that total 3190 ms"));
}

#[test]
fn a_crash_of_the_proposer_is_a_crash_of_the_leader() {
    let comparison = result("paxos", "run 2s\nsubmit c1 -> n1 set x=1\nrun 110ms\ncrash n1\nrun 2s");
    let outages: Vec<usize> = comparison.sides.iter().map(|side| side.gaps.len()).collect();
    assert_eq!(outages, [0, 1, 1]);
}

#[test]
fn if_only_the_times_differ_the_headline_says_what_each_protocol_waited_for() {
    assert_eq!(
        headline("raft", "option election-timeout-max 1200ms\nrun 2s\npartition n5\nrun 3s"),
        "To replace the leader, Raft and Multi-Paxos wait for an election timeout (300–1200 ms), while ZAB waits \
         for its sync limit (750 ms). That holds in 20 of 20 seeds."
    );
    assert_eq!(
        headline("zab", "option sync-limit 600ms\nrun 2s\ncrash n5\nrun 3s"),
        "To replace the leader, ZAB waits for a closed connection, while Raft and Multi-Paxos wait for an \
         election timeout (400–800 ms). That holds in 20 of 20 seeds."
    );
}

#[test]
fn no_timer_or_single_fault_is_blamed_while_the_majority_is_down_and_no_protocol_is_the_first() {
    let comparison = result("raft", "run 2s\ncrash n5\ncrash n1\ncrash n2\nrun 2s\nrestart n1\nrun 3s");
    assert!(comparison.sentence.starts_with("In the same scenario: "), "{}", comparison.sentence);
    assert_eq!(
        comparison.difference.map_or_default(|difference| difference.text),
        "The main difference is the time without a leader, which depends on the timers and on luck."
    );
    assert_eq!(headline("raft", "run 2s"), "");
}

/// Returns a comparison's headline, and the note below it.
fn verdict(protocol: &str, script: &str) -> [String; 2] {
    let Comparison { difference, note, .. } = result(protocol, script);
    [difference.map_or_default(|difference| difference.text), note]
}

#[test]
fn a_lost_write_comes_first_and_names_the_switched_rule() {
    let script = "without up-to-date-log\nrun 1s\npartition n1\nsubmit c1 -> n5 set x=1\nrun 600ms\ncrash n5\nheal\n\
                  fire n1 election\nrun 1500ms\nsubmit c1 -> n1 set y=2\nrun 1s";
    assert_eq!(
        verdict("raft", script),
        [
            "With the rule “up-to-date-log” switched off only in Raft and “fire n1 election” skipped in ZAB, Raft \
             loses x=1, but Multi-Paxos and ZAB don't. That holds in 20 of 20 seeds.",
            "Raft violates “Leader Completeness”: n1 became the leader without it."
        ]
    );
}

#[test]
fn a_protocol_with_another_violation_is_no_exception_to_a_loss() {
    let script = "run 2s\ncrash n1\ncrash n2\nrun 500ms\nsubmit c1 -> n5 set x=1\nrun 500ms\nwipe n3\ncrash n4\ncrash n5\n\
                  run 100ms\nrestart n1\nrestart n2\nrestart n3\nrun 2s\nsubmit c1 -> leader set y=1\nrun 1s";
    assert_eq!(
        verdict("raft", script),
        [
            "Raft, Multi-Paxos and ZAB violate an invariant. That holds in 20 of 20 seeds.",
            "Raft violates “Leader Completeness”: x=1 is lost."
        ]
    );
}

#[test]
fn a_protocol_that_is_not_checked_for_an_invariant_is_no_exception_to_its_violation() {
    let text = "consensus 1\nprotocol raft\nservers 1\nrun 2s\nsubmit c1 set x=1\nrun 1s\nwipe n1\nrun 1s\n";
    let Comparison { difference, note, .. } = finished(compare(text));

    let headline = difference.map_or_default(|difference| difference.text);
    assert_eq!(headline, "Raft violates an invariant. That holds in 20 of 20 seeds.");
    assert!(note.ends_with("That invariant isn't checked in Multi-Paxos or ZAB."), "{note}");
}

#[test]
fn a_write_that_only_one_protocol_keeps_comes_with_the_reason() {
    let script = "run 2s\npartition n5 n1 c1 | n2 n3 n4 c2\nrun 100ms\nsubmit c1 -> n5 set x=1\nrun 2s\nheal\nrun 1s\n\
                  crash leader\nrun 2s";
    assert_eq!(
        verdict("raft", script),
        [
            "c1’s set x=1 is applied in Multi-Paxos, but not in Raft or ZAB. That holds in 20 of 20 seeds.",
            "In Multi-Paxos, n3 found x=1 in slot 1 and proposed it again."
        ]
    );
}

#[test]
fn a_comparison_goes_on_until_a_recovered_write_is_applied() {
    let script = "option election-timeout-max 1200ms\nat 2s\npartition n5 n1 c1 | n2 n3 n4 c2\nat 2100ms\n\
                  submit c1 -> n5 set x=1\nat 4600ms\nheal\nat 5100ms\ncrash leader";
    let said = headline("multi-paxos", script);
    assert!(said.starts_with("c1’s set x=1 is applied in Multi-Paxos, but not in Raft or ZAB."), "{said}");
}

#[test]
fn a_write_that_a_new_leader_is_about_to_commit_is_not_a_difference() {
    let script = "option election-timeout-max 1200ms\nat 3427ms\nsubmit c1 -> n5 set x=1\nat 4034ms\ncrash n5\nat 5487ms\n\
                  partition n3 n4 c1 | n1 n2 n5 c2\nat 5973ms\nsubmit c1 -> n3 set y=1\nat 7723ms\nheal";
    assert_eq!(
        headline("multi-paxos", script),
        "Multi-Paxos gives a client's write a new ballot, but Raft and ZAB don't. That holds in 20 of 20 seeds."
    );
}

#[test]
fn a_write_that_no_protocol_keeps_can_still_fare_differently() {
    let script =
        "run 2s\npartition n5 c1 | n1 n2 n3 n4\nrun 2s\nsubmit c1 -> n5 set x=1\nrun 1s\nheal\nrun 1s";
    assert_eq!(
        verdict("raft", script),
        [
            "c1’s set x=1 is overwritten in Raft, stored without being applied in Multi-Paxos, but never stored in \
             ZAB. That holds in 20 of 20 seeds.",
            "In ZAB, n5 stepped down after losing contact with a majority."
        ]
    );
}

#[test]
fn a_difference_that_depends_on_luck_says_so_and_yields_to_one_that_holds() {
    let script =
        "option election-timeout-max 1200ms\nrun 2s\nsubmit c1 -> n5 set x=1\nrun 50ms\ncrash n5\nrun 3s";
    assert_eq!(
        verdict("raft", script),
        [
            "Multi-Paxos gives a client's write a new ballot, but Raft and ZAB don't. That holds in 20 of 20 seeds.",
            "In Multi-Paxos, n3 found x=1 in slot 1 and proposed it again. In this run, c1’s set x=1 is applied in \
             Raft and Multi-Paxos, but not in ZAB. That depends on luck in ZAB, and recurs in 13 of 20 seeds."
        ]
    );
}

#[test]
fn the_result_of_a_request_that_missed_the_leader_is_not_credited_to_the_protocols() {
    let script = "option sync-limit 900ms\nrun 2s\ncrash n5\nrun 400ms\nsubmit c1 -> n4 set x=1\nrun 3s";
    assert_eq!(
        verdict("zab", script),
        [
            "To replace the leader, ZAB waits for a closed connection, while Raft and Multi-Paxos wait for an \
             election timeout (600–1200 ms). That holds in 20 of 20 seeds.",
            "With the request at 2400 ms missing the leader in Raft and Multi-Paxos, c1’s set x=1 is applied in ZAB, \
             but not in Raft or Multi-Paxos. That holds in 20 of 20 seeds."
        ]
    );
}

#[test]
fn a_difference_after_a_skipped_action_starts_with_that() {
    assert_eq!(
        headline("raft", "run 2s\nfire n1 election\nrun 2s"),
        "With “fire n1 election” skipped in ZAB, Raft and Multi-Paxos lose the leader, but ZAB doesn't. \
         That holds in 20 of 20 seeds."
    );
}

#[test]
fn a_skipped_action_is_named_even_if_all_the_differing_runs_skipped_it() {
    let experiments = tests::cases("www/playground/sandbox/experiments/multi-paxos");
    let gap =
        experiments.iter().find(|case| case.name.ends_with("fill-a-gap")).expect("the experiment exists");

    let headline = finished(compare(&gap.text)).difference.map_or_default(|difference| difference.text);
    assert!(headline.starts_with("With 4 actions skipped in Raft and ZAB, "), "{headline}");
}

#[test]
fn the_headline_claims_nothing_until_the_repeats_have_finished() {
    let mut session = compare("consensus 1\nprotocol raft\nrun 2s\ncrash leader\nrun 2s\n");
    let mut seeds = 1;
    while session.repeat(&PROTOCOLS).expect("the protocols exist") {
        let Comparison { difference, is_repeating, .. } = session.comparison();
        assert!(*is_repeating && difference.as_ref().is_some_and(|one| one.text.starts_with("Repeating")));
        seeds += 1;
    }
    assert_eq!((seeds, session.comparison().is_repeating), (20, false));
}

#[test]
fn a_long_run_is_not_repeated_and_says_so() {
    let session = compare("consensus 1\nprotocol raft\nservers 5\nrun 2s\ncrash leader\nrun 1000s\n");
    let Comparison { difference, is_repeating, is_luck, .. } = session.comparison();
    assert!(!is_repeating && *is_luck);
    assert!(difference.as_ref().is_some_and(|one| one.text.ends_with("the run is too long to repeat.")));
}

#[test]
fn a_protocol_without_a_standing_leader_has_no_outages() {
    let comparison = result("paxos", "run 2s\nsubmit c1 set x=1\nrun 1s");

    assert_eq!((comparison.difference, comparison.sides[0].gaps.len()), (None, 0));
    assert!(comparison.sentence.starts_with("No protocol loses its leader: Paxos commits in 2 round trips"));
    assert_eq!(comparison.counters[0].values, ["–", "0 ms", "0 ms"]);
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
