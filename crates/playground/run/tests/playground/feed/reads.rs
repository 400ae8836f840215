//! Checks how the headline and the messages tell each way to read.

use super::{headline, played};
use playground::Run;

const WRITE: &str = "run 1500ms\nsubmit c1 -> leader set x=1\nrun 500ms";

/// Strands n1, the first leader, with n2 and a client, which then reads.
fn stranded(reads: &str, wait: &str) -> Box<dyn Run> {
    played(
        &format!("raft\nservers 5\nauto-retry off\noption reads {reads}"),
        &format!(
            "fire n1 election\n{WRITE}\npartition n1 n2 c1 | n3 n4 n5\nrun 2s\nsubmit c1 -> n1 get x\nrun {wait}"
        ),
    )
}

#[test]
fn an_answer_is_told_once_with_what_made_it_safe() {
    for (settings, server, reason) in [
        ("raft", "leader", "committed get x at index 3, acknowledged by 2 of 3."),
        ("raft\noption reads read-index", "leader", "after 2 of 3 confirmed that it's still the leader."),
        ("raft\noption reads lease", "leader", "relied on its lease"),
        ("multi-paxos", "leader", "get x was chosen for slot 2"),
        ("zab\noption sync-before-read on", "follower.1", "after syncing with its leader"),
        ("zab\noption sync-before-read on", "leader", "without asking the others"),
    ] {
        let mut run = played(settings, &format!("{WRITE}\nsubmit c1 -> {server} get x\nrun 300ms"));
        let said = headline(run.as_mut());
        assert!(said.contains("answer: x is 1. ") && said.contains(reason), "{said}");

        let headline = run.feed(0, 0).headline;
        assert!(headline.sentences.len() == 1 && headline.key_event.is_some(), "{said}");
    }
}

#[test]
fn a_stranded_leader_s_read_has_no_answer_and_says_why() {
    for (reads, wait) in [
        ("read-index", "n1 needed a majority to confirm its leadership"),
        ("lease", "n1's lease had run out, so it needed a majority's confirmation"),
        ("log", "n1 needed a majority's acknowledgements"),
    ] {
        let reason = format!("{wait}, but its links to n3, n4 and n5 were cut.");
        let said = headline(stranded(reads, "1s").as_mut());
        assert!(said.starts_with(&format!("c1 got no answer from n1. {reason} Two leaders")), "{said}");
    }
}

#[test]
fn a_read_s_round_is_labelled_and_only_its_repeats_are_routine() {
    let mut run = stranded("read-index", "400ms");
    let end = run.frame().position;
    let mut seen = Vec::new();
    for message in run.diagram_events(end, 400, "").events.into_iter().flat_map(|event| event.sent) {
        let Some(label) = message.for_read else { continue };
        if message.to == "n2" || message.from == "n2" {
            seen.push((label, message.routine));
        }
    }

    let first: Vec<_> = seen.iter().filter(|(_, is_routine)| !is_routine).map(|(label, _)| *label).collect();
    assert_eq!(first, ["still leader?", "yes"]);
    assert!(seen.contains(&("still leader?", true)) && seen.contains(&("yes", true)), "{seen:?}");
}
