//! What has to be on disk before a message or a server's own copy counts.

use super::cluster::{Cluster, command};
use crate::{Durable, Message, Packet, Zxid, rules};
use protocol::{Durable as _, Input, Message as _, NodeId, Requirement, Term, WriteId};

/// Returns the servers that a leader's view shows as counted.
fn counted(cluster: &Cluster, leader: u8) -> Vec<u8> {
    let tally = cluster.view(leader).tally.expect("the leader is counting");
    tally.have.iter().map(|node| node.0).collect()
}

#[test]
fn a_disk_only_covers_the_epochs_and_transactions_that_it_has() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[1, 2, 3]);
    cluster.write(3, "AB");
    cluster.snapshot(1);
    cluster.write(3, "C");

    let hash = |index| cluster.node(3).history.hash_at(index).expect("n3 has the transaction");
    let need = |epoch, index, hash| Requirement { term: Term::new(epoch), supported: None, index, hash };
    for (need, is_covered, what) in [
        (need(0, 9, 9), true, "anything from an earlier epoch"),
        (need(2, 0, 0), false, "a later epoch"),
        (need(1, 1, hash(1)), true, "a transaction inside the snapshot"),
        (need(1, 2, hash(2)), true, "the end of the snapshot"),
        (need(1, 2, hash(1)), false, "another history at the end of the snapshot"),
        (need(1, 3, hash(3)), true, "a logged transaction"),
        (need(1, 3, hash(1)), false, "another history of the same length"),
        (need(1, 4, hash(3)), false, "a longer history"),
    ] {
        assert_eq!(cluster.disk(1).covers(&need), is_covered, "{what}");
    }
}

#[test]
fn discovery_needs_the_accepted_epoch_on_disk_and_an_ack_also_needs_the_current_one() {
    let epoch = Term::new(1);
    let leader_info = Packet::LeaderInfo { epoch };
    let ack = Packet::Ack { zxid: Zxid::of_epoch(epoch), epoch, leader: NodeId(3), held: (0, 0) };
    let needs = [leader_info, ack].map(|packet| Message { connection: 1, packet }.requirement());

    let mut disk = Durable::default();
    assert_eq!(needs.map(|need| disk.covers(&need)), [false, false]);
    disk.accepted_epoch = epoch;
    assert_eq!(needs.map(|need| disk.covers(&need)), [true, false]);
    disk.current_epoch = epoch;
    assert_eq!(needs.map(|need| disk.covers(&need)), [true, true]);
}

#[test]
fn a_leader_counts_itself_in_each_phase_once_that_epoch_is_on_disk() {
    let mut cluster = Cluster::new(1, &[], &[]);
    cluster.set_slow_disks(&[1]);

    // Write 1 is left over from an attempt that timed out.
    for timer in ["finalize", "limit", "finalize"] {
        assert!(cluster.fire(1, timer));
    }

    for (write, role) in [(1, "LeadingDiscovery"), (2, "LeadingSynchronization")] {
        cluster.step(1, Input::Persisted(WriteId(write)));
        assert_eq!((cluster.role(1), counted(&cluster, 1)), (role, vec![]));
    }
    cluster.step(1, Input::Persisted(WriteId(3)));
    assert_eq!(cluster.role(1), "Leading");
}

/// With any commit rule off, `without.rs` does the counting.
#[test]
fn a_leader_counts_its_own_copy_of_a_proposal_once_it_is_on_disk() {
    for off in [None, Some(rules::QUORUM_IS_A_MAJORITY)] {
        let mut cluster = Cluster::led_by_last(&[], off.as_slice(), &[2, 3]);
        cluster.set_slow_disks(&[3]);
        cluster.write(3, "A");
        assert_eq!((cluster.node(3).last_committed, counted(&cluster, 3)), (0, vec![2]));

        cluster.sync(3);
        assert_eq!(cluster.node(3).last_committed, 1);
    }
}

#[test]
fn writing_a_snapshot_is_not_reported_as_logging_a_proposal() {
    let mut cluster = Cluster::led_by_last(&[], &[], &[2, 3]);
    cluster.write(3, "A");
    let reports = |cluster: &Cluster| cluster.firings(3, rules::LEADER_COUNTS_ITSELF_WHEN_LOGGED).count();

    let before = reports(&cluster);
    cluster.snapshot(3);
    assert_eq!(reports(&cluster), before);
}

#[test]
fn a_replaced_history_is_not_durable_until_the_new_one_is_written() {
    for (snapshot_after, kind) in [(0, "TRUNC"), (2, "SNAP")] {
        // Only n3 logs A, and the others go on without it.
        let mut cluster = Cluster::led_by_last(&[("snapshot-after", snapshot_after)], &[], &[1, 2, 3]);
        cluster.request(3, command('A'));
        cluster.crash(3);
        cluster.elect();
        cluster.write(2, "BC");

        cluster.restart(3);
        cluster.deliver_until(kind);
        assert_eq!(cluster.node(3).flushing.durable_index, 1);

        cluster.set_slow_disks(&[3]);
        cluster.deliver_all();
        assert_eq!(cluster.node(3).flushing.durable_index, 0, "{kind}");

        cluster.sync(3);
        assert_eq!(cluster.node(3).flushing.durable_index, 2, "{kind}");
    }
}
