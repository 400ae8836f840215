//! Tests which disk or clock failure "Why?" blames for a violation.

use crate::feed::played;

/// Failures of n1 that change nothing that matters, because it is cut off or only needs to keep roughly the right time.
const INNOCENT: [&str; 6] = [
    "clock n1 110%",
    "clock n1 90%",
    "clock n1 ahead 5ms",
    "clock n1 back 5ms",
    "damage n1 entry 1",
    "wipe n1",
];

const LEASES: &str =
    "raft\nseed 2\nclients 2\nnetwork latency 2ms\noption reads lease\noption leader-stickiness on";

/// Returns the sentences that explain the violation at the end of a script.
fn why(settings: &str, script: &str) -> String {
    let steps = played(settings, script).why("violation").expect("there is a violation").steps;
    steps.iter().map(|step| step.text.as_str()).collect::<Vec<_>>().join(" ")
}

/// Returns a script in which n1 is cut off, others take over and write, and n1 then answers a read.
fn stale_read(failures: &str) -> String {
    format!(
        "fire n1 election\nrun 500ms\nsubmit c1 -> n1 set x=1\nrun 200ms\npartition n1 c1 | n2 n3 c2\n{failures}\n\
         until leader != n1 within 2s\nsubmit c2 -> leader set x=2\nrun 20ms\nsubmit c1 -> n1 get x\nrun 100ms"
    )
}

#[test]
fn a_double_vote_is_blamed_on_the_wipe_of_the_server_that_cast_it() {
    let fast_clock = "cut n1 <-> n3\nfire n1 election\nrun 100ms\nwipe n2\nrestart n2\nclock n1 110%\n\
                      fire n3 election\nrun 100ms";
    let second_wipe = "fire n1 election\nrun 500ms\ncrash n1\nwipe n2\nwipe n3\nrestart n2\nrestart n3\n\
                       fire n3 election\nrun 100ms";

    for script in [fast_clock, second_wipe] {
        let said = why("raft\noption no-op off", script);
        assert!(
            said.contains("n2 crashes and loses its disk.") && said.contains("n2 has backed both"),
            "{said}"
        );
        assert!(!said.contains("clock") && !said.contains("n3 crashes"), "{said}");
    }
}

#[test]
fn a_later_failure_that_made_no_difference_is_not_blamed_for_a_lost_value() {
    for (protocol, start, cause) in [
        ("raft", "fire n1 election", "n2's disk fails"),
        ("paxos", "", "n2 crashes and loses its disk"),
        ("multi-paxos", "fire n1 election", "n2 crashes and loses its disk"),
        ("zab", "", "n2 crashes and loses its disk"),
    ] {
        for innocent in INNOCENT.into_iter().chain(["clock n2 110%", "clock n3 110%"]) {
            let script = format!(
                "{start}\nrun 1500ms\npartition n3 c2\nrun 2s\nsubmit c1 -> n1 set x=A\nrun 500ms\nwipe n2\n\
                 restart n2\npartition n1 c1\ntry {innocent}\nrun 3s\nsubmit c2 -> n3 set x=B\nrun 1s"
            );
            let said = why(&format!("{protocol}\nclients 2"), &script);
            assert!(said.contains(cause), "{protocol}, {innocent}: {said}");
            assert!(["clock", "damaged", "n1 crashes and"].iter().all(|word| !said.contains(word)), "{said}");
        }
    }
}

#[test]
fn a_damaged_entry_is_blamed_instead_of_a_later_one_that_had_spare_copies() {
    let script = "fire n1 election\nrun 300ms\npartition n5\nsubmit c1 -> n1 set x=1\nrun 100ms\n\
                  damage n5 entry 1\ndamage n2 entry 2\ndamage n3 entry 2";
    let said = why("raft\nservers 5", script);
    assert!(said.contains("Entry 2 on n3's disk is damaged.") && !said.contains("n5's disk"), "{said}");
}

#[test]
fn a_stale_read_is_blamed_on_the_clock_that_broke_the_lease() {
    for (failures, cause) in [
        ("clock n1 10%\nclock n2 110%\nclock n3 110%", "n1's clock now runs at 10%"),
        ("clock n1 back 3s\nclock n1 101%\nwipe n2\nrestart n2", "n1's clock is set back"),
        ("clock n2 1000%\nclock n3 1000%\nclock n1 99%", "runs at 1000%"),
        ("clock n2 ahead 290ms\nrun 12ms\nclock n3 ahead 1s\nclock n1 back 1ms", "clock is set ahead"),
    ] {
        let said = why(LEASES, &stale_read(failures));
        assert!(said.contains(cause), "{failures}: {said}");
    }
}

#[test]
fn no_failure_is_blamed_for_a_stale_read_that_needed_none() {
    let said = why(
        "raft\nclients 2\nnetwork latency 2ms\noption reads local",
        &stale_read("clock n1 50%\nclock n2 200%\nclock n3 200%"),
    );
    assert!(!said.contains("clock"), "{said}");
}
