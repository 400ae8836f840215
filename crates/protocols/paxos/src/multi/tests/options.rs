//! The effect of each option.

use super::cluster::Cluster;
use crate::multi::display::spec::{ELECTION, HEARTBEAT};
use crate::multi::rules;
use protocol::{Protocol, Span};

/// Quorum sizes for a cluster of five servers.
const FLEXIBLE: &[(&str, i64)] = &[("phase-1-quorum", 4), ("phase-2-quorum", 2)];

#[test]
fn the_election_timeout_lies_between_its_two_options() {
    let timeout = |max| {
        let options = [("election-timeout-min", 1_000_000), ("election-timeout-max", max)];
        Cluster::new(3, &options, &[]).timer(1, ELECTION).expect("the timer is running")
    };

    let drawn = timeout(1_010_000);
    assert!(Span::ms(1_000) < drawn && drawn <= Span::ms(1_010), "{drawn:?}");
    assert_eq!(timeout(500_000), Span::ms(1_000), "the minimum wins over a lower maximum");
}

#[test]
fn a_leader_sends_heartbeats_at_the_heartbeat_interval() {
    let mut cluster = Cluster::new(3, &[("heartbeat-interval", 70_000)], &[]);
    cluster.lead(1, &[2]);
    assert_eq!(cluster.timer(1, HEARTBEAT), Some(Span::ms(70)));
}

#[test]
fn with_accepted_to_all_a_leader_does_not_announce_a_decision() {
    let mut cluster = Cluster::new(3, &[("accepted-to-all", 1)], &[]);
    cluster.lead(1, &[2]);
    cluster.ask(1, 'A');
    cluster.accept(1, &[2]);

    assert_eq!(cluster.node(1).status().commit, 1);
    assert!(cluster.network().iter().all(|flight| flight.kind != "Decide"));
}

#[test]
fn snapshot_after_counts_the_slots_since_the_last_snapshot() {
    let mut cluster = Cluster::new(3, &[("snapshot-after", 2)], &[]);
    cluster.lead(1, &[2]);

    let snapshots = ['A', 'B', 'C', 'D'].map(|letter| {
        cluster.ask(1, letter);
        cluster.deliver_all();
        cluster.node(1).status().snapshot
    });
    assert_eq!(snapshots, [0, 2, 2, 4]);
}

#[test]
fn a_new_leader_only_speaks_of_a_quorum_if_it_is_flexible() {
    for (options, says_quorum) in [(&[][..], false), (FLEXIBLE, true)] {
        let mut cluster = Cluster::new(5, options, &[]);
        cluster.lead(1, &[2, 3, 4]);

        let sentence = cluster.sentences(1, rules::PROMISES_BEFORE_ACCEPT).pop().expect("the rule applied");
        assert_eq!(sentence.contains("quorum"), says_quorum, "{sentence}");
    }
}

#[test]
fn the_view_shows_how_many_servers_each_phase_needs() {
    let assert_needs = |cluster: &Cluster, need: usize| {
        let view = cluster.view(1);
        assert!(view.note.contains(&format!("needs {need}")), "{}", view.note);
        assert_eq!(view.tally.map(|tally| tally.need), Some(need));
    };

    let mut cluster = Cluster::new(5, FLEXIBLE, &[]);
    cluster.fire(1, ELECTION);
    assert_needs(&cluster, 4);

    cluster.deliver_all();
    cluster.ask(1, 'A');
    assert_needs(&cluster, 2);
}
