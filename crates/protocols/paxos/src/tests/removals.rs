//! Shows that a value is chosen late or never when a liveness rule is switched off. Safety rules are covered
//! by the schedules in `tests/data/counterexamples`.

use super::cluster::Cluster;
use crate::rules;
use driver::with_and_without;
use protocol::Span;

/// Has two proposers take turns at n3, each outbidding the other just after it gets its promises. A refused
/// proposer only retries in time if it doesn't back off.
fn duel(cluster: &mut Cluster, turns: u32) {
    cluster.ask(1, 'A');
    cluster.prepare(1, &[3]);
    cluster.ask(2, 'B');
    cluster.prepare(2, &[3]);
    for turn in 0..turns {
        let loser = if turn % 2 == 0 { 1 } else { 2 };
        cluster.accept(loser, &[3]);
        if cluster.retry_timeout(loser) == Some(Span::ms(1)) {
            cluster.retry(loser);
        }
        cluster.prepare(loser, &[3]);
    }
}

/// §2.2: n1's ballot 1.1 is refused. Learning about 4.3 from the refusal saves it three wasted ballots.
#[test]
fn without_a_nack_a_proposer_has_to_guess_the_ballot_to_beat() {
    let runs = with_and_without(rules::NACK_TELLS_HIGHER_BALLOT, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        cluster.ask(3, 'B');
        for _ in 0..3 {
            cluster.lose("Prepare", 3, 2);
            assert!(cluster.retry(3));
        }
        cluster.deliver("Prepare", 3, 2);
        cluster.ask(1, 'A');
        cluster.prepare(1, &[2]);
        assert!(cluster.retry(1));
        cluster
    });
    assert_eq!(runs.map(|cluster| cluster.node(1).ballot().expect("it tries again").number), [5, 2]);
}

/// §2.4: n1 and n2 outbid each other. A proposer that backs off lets the other one finish.
#[test]
fn without_back_off_two_proposers_livelock() {
    let runs = with_and_without(rules::BACK_OFF, |off| {
        let mut cluster = Cluster::new(3, &[], off);
        duel(&mut cluster, 5);
        cluster
    });
    assert_eq!(runs.map(|cluster| cluster.decided(2)), [Some('B'), None]);
}
