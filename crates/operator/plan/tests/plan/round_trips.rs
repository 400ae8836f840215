//! Where each round trip comes from, and what the answer says while one is missing.

use crate::{answer, assert_contains, study};
use plan::{Answer, Plan, Study};
use plan_trials::RAFT_TRIALS;

fn round_trips(answer: &Answer) -> Vec<&str> {
    answer.links.iter().map(|link| link.round_trip.as_str()).collect()
}

#[test]
fn own_and_built_in_round_trips_can_be_mixed() {
    let answer = answer("etcd/virginia=2,ireland=2,ap-southeast-2=1/rtt=76,auto,auto");
    assert_eq!(round_trips(&answer), ["76", "201", "265"]);
    assert_contains(&answer.verdict, "Raise the election timeout to 3 s");
}

#[test]
fn a_plan_that_lacks_a_round_trip_has_no_results() {
    for (text, expected, heading) in [
        ("etcd/dc1=2,dc2=1", &[""][..], "Enter the round trip between dc1 and dc2."),
        ("kafka/dc1,dc2/timeout=0.1s/rtt=auto", &[""], "Enter the round trip between dc1 and dc2."),
        ("etcd/virginia,ireland,dc/rtt=auto,auto,auto", &["74", "", ""], "Enter the 2 missing round trips."),
    ] {
        let mut study = Study::new(Plan::read_leniently(text), &RAFT_TRIALS);
        assert!(study.work(1), "{text}");

        let answer = study.answer();
        assert_eq!((round_trips(&answer).as_slice(), answer.heading.as_str()), (expected, heading));
        assert!(answer.verdict.is_empty() && answer.recommendation.is_none(), "{text}");
        assert!(answer.rows.is_empty() && answer.places[0].write.is_empty() && !answer.has_worst, "{text}");
    }
}

#[test]
fn an_assumed_round_trip_is_only_used_where_it_cannot_decide_the_advice() {
    for (text, expected) in [
        ("etcd/us-west-2=2,westus2", "10"),
        ("consul/us-west-2=2,westus2", "10"),
        ("nomad/us-west-2=2,westus2", ""),
        ("vault/us-west-2=2,westus2", ""),
        ("openraft/us-west-2=2,westus2", ""),
        ("vault/us-west-2,westus2,ireland", "10"),
        ("vault/us-east-1=2,eastus", "2"),
    ] {
        let answer = Study::new(Plan::read_leniently(text), &RAFT_TRIALS).answer();
        assert_eq!(round_trips(&answer)[0], expected, "{text}");
    }
}

#[test]
fn a_warning_about_an_estimate_stays_until_that_figure_is_replaced() {
    let warnings = |rtt: &str| {
        study(&format!("etcd/us-east-1,eastus,us-east-2/rtt={rtt}"), 0).answer().warnings.join(" ")
    };
    assert_contains(&warnings("auto,12,12"), "assumes 2 ms between us-east-1 and eastus");
    assert!(!warnings("auto,12,12").contains("Chicago"));
    assert_contains(&warnings("3,12,auto"), "Chicago for us-east-2");
    assert_eq!(warnings("3,12,12"), "");
}
