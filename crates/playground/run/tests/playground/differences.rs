//! Checks what the feed and the headline say about a rule that is off.

use crate::feed::{open, played, text_of};
use crate::recovery::faults::storm;
use playground::Run;
use protocols::PROTOCOLS;

/// Returns the first lines of a run's trace. It leaves out the clients' sessions in a snapshot, which are the
/// bookkeeping of `run-each-command-once` and only matter once a command is retried.
fn trace(run: &mut dyn Run, count: u32) -> Vec<String> {
    let is_session = |part: &&str| {
        let item = part.trim_prefix("data ");
        item.starts_with('c') && matches!(item.split(' ').nth(1), Some("ran" | "since"))
    };
    let without_sessions = |line: &String| line.split(", ").filter(|part| !is_session(part)).collect();
    run.lines(0, count).iter().map(without_sessions).collect()
}

#[test]
#[ignore = "slow"]
fn a_run_is_unchanged_until_the_feed_reports_the_rule_that_is_off() {
    let mut unreported = Vec::new();
    for spec in PROTOCOLS.specs() {
        let mut intact = open(&storm(spec, 0, "").text);
        intact.ahead_to_script_end();

        for rule in spec.rules.iter().filter(|rule| !rule.is_extra()) {
            let mut run = open(&storm(spec, 0, &format!("without {}\n", rule.key)).text);
            let end = run.ahead_to_script_end();
            run.seek(end);

            let events = run.feed(0, usize::MAX).events;
            let report = events.iter().find(|event| text_of(&event.sentence).starts_with("With a rule"));
            let last = report.map_or(end, |event| event.position - 1);
            if trace(run.as_mut(), last) != trace(intact.as_mut(), last) {
                unreported.push(rule.key);
            }
        }
    }
    assert!(unreported.is_empty(), "these rules changed the run without a report: {unreported:?}");
}

#[test]
fn a_conflict_only_needs_the_rule_if_old_entries_would_remain() {
    let after_writes = |writes: usize| {
        let stranded = "submit c1 -> n1 set x=1\ndeliver all\nsubmit c2 -> n1 set x=2\ndeliver all\n";
        let stranded: Vec<&str> = stranded.lines().take(2 * writes).collect();
        let script = format!(
            "hold timers\nfire n1 election\ndeliver all\npartition n1 | n2 n3\n{}
             fire n2 election\ndeliver all\nheal\nfire n2 heartbeat\ndeliver all\nexpect n1.log[2].term == 2",
            stranded.join("\n")
        );
        let mut run = played("raft\nclients 2\nwithout delete-all-that-follows", &script);
        run.feed(0, usize::MAX).events.iter().any(|event| text_of(&event.sentence).starts_with("With a rule"))
    };
    assert_eq!([1, 2].map(after_writes), [false, true]);
}

#[test]
fn a_server_only_forgets_an_epoch_that_it_cannot_work_out_again() {
    let script = "run 1s\nsubmit c1 set x=1\nrun 500ms\ncrash n1\nrestart n1";
    for rule in ["accepted-epoch-survives-crash", "current-epoch-survives-crash"] {
        let mut run = played(&format!("zab\nwithout {rule}"), script);
        assert_eq!(run.feed(0, 0).headline.dormant, [rule]);
    }
}
