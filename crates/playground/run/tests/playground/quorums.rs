//! Tests that the invariants, the picture and the explanations follow flexible quorums.

use crate::feed::{assert_title, headline, mentions, played, text_of};
use playground::{HeadlineKind, Run};
use protocols::PROTOCOLS;

const LED: &str = "fire n1 election\nuntil n1.role == Leader within 1s\nrun 100ms";

/// The settings for five servers with these quorum sizes.
fn five(protocol: &str, phase_1: u8, phase_2: u8) -> String {
    format!(
        "{protocol}\nservers 5\nclients 2\noption phase-1-quorum {phase_1}\noption phase-2-quorum {phase_2}"
    )
}

/// The script in which the first `phase_2` servers choose x=1, and the last `phase_1` are then asked for x=2.
fn two_rounds(protocol: &str, phase_1: u8, phase_2: u8) -> String {
    let side = |servers: std::ops::RangeInclusive<u8>| servers.map(|n| format!("n{n} ")).collect::<String>();
    let split = |last: u8| match last {
        0 | 5 => "try heal".to_owned(),
        _ => format!("partition {}| {}", side(1..=last), side(last + 1..=5)),
    };
    let first = split(phase_2);
    let second = split(5 - phase_1);
    if protocol == "paxos" {
        format!(
            "hold timers\nhold messages Accept *->*\nhold messages Decide *->*\nsubmit c1 -> n1 set x=1\ndeliver all\n\
             {first}\nrelease messages Accept *->*\ndeliver all\n{second}\nsubmit c2 -> n5 set x=2\ndeliver all"
        )
    } else {
        format!(
            "hold timers\nfire n1 election\ndeliver all\n{first}\nsubmit c1 -> n1 set x=1\ndeliver all\n\
             {second}\nfire n5 election\ndeliver all\nsubmit c2 -> n5 set x=2\ndeliver all"
        )
    }
}

/// Returns every caption, headline, key event and cause in a run.
fn everything_said(run: &mut dyn Run) -> Vec<String> {
    let mut said = Vec::new();
    for position in 1..=run.position() {
        run.seek(position);
        let frame = run.frame();
        said.extend(frame.told.map(|caption| caption.text));
        said.extend([frame.meter.who, frame.meter.wanted, headline(run)]);
    }
    for event in run.feed(0, usize::MAX).events {
        said.push(text_of(&event.sentence));
        let causes = run.causes(event.id).expect("the event exists").causes;
        said.extend(causes.iter().map(|cause| text_of(&cause.sentence)));
    }
    said
}

#[test]
fn two_values_can_be_chosen_exactly_if_the_quorums_need_not_overlap() {
    for protocol in ["paxos", "multi-paxos"] {
        for (phase_1, phase_2) in (1..=5).flat_map(|one| (1..=5).map(move |two| (one, two))) {
            let settings = five(protocol, phase_1, phase_2);
            let run = played(&settings, &two_rounds(protocol, phase_1, phase_2));
            let broken = run.frame().checks.broken;
            assert_eq!(broken.is_empty(), phase_1 + phase_2 > 5, "{settings}: {broken:?}");
        }
    }
}

#[test]
fn nothing_calls_a_flexible_quorum_a_majority() {
    for protocol in ["paxos", "multi-paxos"] {
        let script = two_rounds(protocol, 3, 2) + "\ncrash n1\ncrash n2\ncrash n3\ncrash n4";
        for (phase_1, phase_2) in [(3, 2), (2, 4)] {
            let said = everything_said(played(&five(protocol, phase_1, phase_2), &script).as_mut());
            let wrong: Vec<&String> = said.iter().filter(|text| text.contains("majority")).collect();
            assert!(wrong.is_empty(), "{protocol}: {wrong:#?}");
        }
    }
}

#[test]
fn the_picture_counts_each_phase_against_its_own_quorum() {
    let mut run = played(&five("multi-paxos", 4, 2), &format!("{LED}\nsubmit c1 -> n1 set x=1\nrun 200ms"));
    let mut bands = Vec::new();
    for position in 1..=run.position() {
        run.seek(position);
        let reached = run.frame().majority.filter(|band| band.reached);
        bands.extend(reached.map(|band| (band.data, band.nodes.len(), band.need)));
    }
    bands.dedup();
    assert_eq!(bands, [(false, 4, 4), (true, 2, 2)]);
    assert_eq!(run.frame().quorums.map(|sizes| (sizes.lead, sizes.commit)), Some((4, 2)));
}

#[test]
fn a_leader_keeps_a_small_group_working_but_a_majority_cannot_replace_it() {
    let settings = five("multi-paxos", 4, 2);
    let mut led = played(&settings, &format!("{LED}\ncrash n3\ncrash n4\ncrash n5\nrun 1s"));
    assert_eq!(led.frame().meter.who, "A quorum is connected: n1 and n2 are up and can reach each other.");
    let working = led.feed(0, 0).headline;
    assert_eq!(working.kind, HeadlineKind::Steady);
    assert!(working.sentences.iter().any(|sentence| mentions(&text_of(sentence)) == ["n1", "1.1", "2", "5"]));

    let mut stalled = played(&settings, &format!("{LED}\ncrash n1\ncrash n2\nrun 1s\nexpect not leader"));
    assert!(!stalled.frame().meter.connected);
    let said = stalled.feed(0, 0).headline;
    assert_title(&said, HeadlineKind::NoQuorum, &[]);
    assert_eq!(
        text_of(&said.body),
        "Only 3 of 5 servers are running. The quorum is 4 for phase 1, and 2 for phase 2."
    );
}

#[test]
fn the_headline_does_not_promise_a_single_value_if_the_quorums_need_not_overlap() {
    let script = "submit c1 -> n1 set x=1\nrun 1s";
    let said = |phase_1| headline(played(&five("paxos", phase_1, 2), script).as_mut());
    assert!(said(4).contains("No other value may be chosen"));
    assert!(said(3).contains("too small to rule out a second value"));
}

#[test]
fn a_quorum_must_fit_in_the_cluster() {
    let error = |settings: &str| {
        PROTOCOLS
            .open_text(&format!("consensus 1\nprotocol paxos\n{settings}\n"))
            .err()
            .map(|error| error.to_string())
    };
    assert_eq!(error("option phase-1-quorum 5\nservers 5"), None);
    assert_eq!(error("option phase-2-quorum majority"), None);
    assert_eq!(
        error("option phase-2-quorum 6\nservers 5").as_deref(),
        Some(
            "line 3, column 23: `phase-2-quorum` is 6, but the cluster only has 5 servers; expected `majority` or a \
             number from 1 to 5"
        )
    );
    for size in ["0", "-1", "13"] {
        let error = error(&format!("option phase-1-quorum {size}"));
        assert!(error.is_some_and(|error| error.starts_with("line 3, column 23")), "{size}");
    }
}
