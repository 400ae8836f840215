//! Tests stall detection. Each scenario in `tests/data/progress` shows a cluster that either stalls although it
//! could make progress or only appears to. The verdict shown to users must agree with the scenario.

use protocols::PROTOCOLS;
use tests::{cases, unexpected_results};

/// The expected verdict at the end of each scenario, or an empty string if there is no stall.
const VERDICTS: [(&str, &str); 11] = [
    ("a-client-that-reaches-nobody-is-no-stall", ""),
    ("a-leader-that-cannot-hear-keeps-its-followers-quiet", ""),
    ("a-refused-pre-vote-brings-the-term-that-was-missing", ""),
    (
        "an-old-leader-keeps-one-link-and-blocks-a-connected-majority",
        "no progress for 20s although n1, n2 and n3 are connected",
    ),
    (
        "pre-vote-keeps-the-middle-of-a-star-from-leading",
        "no progress for 60s although n2 is connected to n1, n3, n4 and n5",
    ),
    ("what-is-held-is-no-stall", ""),
    ("with-check-quorum-a-leader-that-cannot-hear-makes-room", ""),
    ("with-check-quorum-an-old-leader-with-one-link-makes-room", ""),
    ("with-check-quorum-the-middle-of-a-star-leads-in-spite-of-pre-vote", ""),
    (
        "without-a-term-in-refused-pre-votes-nobody-is-ever-elected",
        "no progress for 29577.143ms although n1 and n2 are connected",
    ),
    ("without-pre-vote-the-middle-of-a-star-leads", ""),
];

#[test]
fn only_stalled_clusters_are_reported() {
    let mut found = Vec::new();
    for case in cases("tests/data/progress") {
        let mut run = case.open().run;
        assert_eq!(unexpected_results(run.as_mut()), [""; 0], "{}", case.name);
        found.push((case.name, run.stuck().unwrap_or_default()));
    }
    let found: Vec<(&str, &str)> =
        found.iter().map(|(name, verdict)| (name.as_str(), verdict.as_str())).collect();
    assert_eq!(found, VERDICTS);
}

#[test]
fn a_stall_outlasts_a_client_timeout_until_there_is_a_working_leader() {
    let begin = "consensus 1\nprotocol raft\n\nuntil leader within 2s\ncut follower.1 -> leader\n\
                 cut follower.2 -> leader\nsubmit c1 set x=2\nrun 20s\nexpect c1.last == unknown\n";
    let end = |more: &str| {
        let mut run = PROTOCOLS.open_text(&format!("{begin}{more}")).expect("a valid scenario").run;
        assert_eq!(unexpected_results(run.as_mut()), [""; 0]);
        run.stuck()
    };
    assert_eq!(end("").as_deref(), Some("no progress for 20s although n1 and n3 are connected"));
    assert_eq!(end("crash leader\nrun 2s\n"), None);
}
