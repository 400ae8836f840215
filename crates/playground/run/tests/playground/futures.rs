//! Tests for *When was it too late?*: the risk curve, and the event that the missing rule would have
//! prevented.

use playground::{FutureView, Futures, FuturesView};
use protocols::PROTOCOLS;

const FIGURE_8: &str = include_str!(
    "../../../../../tests/data/counterexamples/raft/an-entry-of-an-older-term-is-committed-and-overwritten.scenario"
);
const FORGOTTEN_VOTE: &str =
    include_str!("../../../../../tests/data/counterexamples/raft/a-forgotten-vote-is-given-again.scenario");
const STALE_READ: &str = include_str!(
    "../../../../../tests/data/counterexamples/raft/a-leader-that-asks-nobody-answers-an-old-value.scenario"
);
const LOST_DISK: &str =
    include_str!("../../../../../www/lessons/a-cluster-that-changes/an-empty-disk-needs-a-new-name.scenario");

/// Plays all futures, splitting each batch into the given number of parts.
fn play(text: &str, parts: usize) -> (Futures, FuturesView) {
    let mut futures = Futures::of_text(&PROTOCOLS, text, None).expect("the run violates an invariant");
    let mut broken = Vec::new();
    while futures.take(&broken) {
        broken = (0..parts).flat_map(|part| futures.play(part, parts)).collect();
    }
    let view = futures.view();
    assert!(view.is_done);
    (futures, view)
}

fn percent(moment: &FutureView) -> u32 {
    100 * moment.broken / moment.of
}

#[test]
fn the_risk_in_figure_8_jumps_at_the_commit_that_the_paper_forbids() {
    let (mut futures, view) = play(FIGURE_8, 2);
    assert_eq!(view.question, "If the leader crashed now, would data be lost?");
    let fault = view.fault.expect("the rule would have refused");
    assert!(view.told.starts_with("n1 commits entry 2 by counting copies, even though it's from"));
    let shares: Vec<u32> = view.moments.iter().map(percent).collect();
    assert!(shares[..fault].iter().all(|share| *share < 10), "{shares:?}");
    assert!(shares[fault] >= 20, "{shares:?}");
    assert_eq!((view.moments[fault].of, view.is_flat), (100, false));
    assert!(view.told.ends_with(" of 100 futures lose data."), "{}", view.told);
    assert!(view.rarity.starts_with("None of 60 random runs"), "{}", view.rarity);

    let pair = futures.pair(view.moments[fault].position);
    let breaks = pair.iter().map(|one| {
        let mut run = PROTOCOLS.open_text(&one.text).expect("a valid scenario").run;
        run.ahead_to_script_end();
        run.violations().iter().any(|(invariant, ..)| *invariant == "leader-completeness")
    });
    assert_eq!(breaks.collect::<Vec<_>>(), [true, false]);

    // The two futures are compared from the moment at which one of them goes wrong.
    let mut failing = PROTOCOLS.open_text(&pair[0].text).expect("a valid scenario").run;
    let end = failing.ahead_to_script_end();
    failing.seek(end);
    let difference = failing.difference(&pair[1].text).expect("a valid scenario");
    assert!(difference.text.starts_with("n5 is elected without x=two in A, "), "{}", difference.text);
    assert!(difference.at > 0);
}

#[test]
fn a_lost_disk_stops_being_dangerous_once_the_server_is_removed() {
    let (_, view) = play(LOST_DISK, 1);
    assert_eq!(view.fault, None, "no rule is missing");
    assert!(view.told.starts_with("n4 crashes and loses its disk."), "{}", view.told);
    let (place, words) = view.rescues.first().expect("something saved it");
    assert_eq!(words, "n1 is asked to remove n2. That reduced the risk.");
    assert!(percent(&view.moments[place - 1]) >= 50 && percent(&view.moments[*place]) <= 20);
}

#[test]
fn the_fault_is_the_last_event_at_which_the_rule_would_have_saved_the_run() {
    let (_, view) = play(FORGOTTEN_VOTE, 1);
    // Two servers that forget whom they voted for do no harm; the third one does.
    assert!(view.told.starts_with("n2 doesn't save its vote for n1"), "{}", view.told);
}

#[test]
fn the_result_does_not_depend_on_the_number_of_workers() {
    let [one, three] = [1, 3].map(|parts| format!("{:?}", play(STALE_READ, parts).1));
    assert_eq!(one, three);
}

#[test]
fn a_run_without_a_violation_has_no_futures() {
    let text = "consensus 1\nprotocol raft\n\nrun 1s\n";
    let error = Futures::of_text(&PROTOCOLS, text, None).err();
    assert_eq!(error.as_deref(), Some("this run doesn't violate any invariant"));
}
