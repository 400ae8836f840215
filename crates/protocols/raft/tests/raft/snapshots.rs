//! Tests for log compaction and InstallSnapshot (Raft §7, Fig. 13; dissertation §5.1) that the scenarios
//! don't cover.

use std::assert_matches;

use crate::cluster::Cluster;
use protocol::{Fact, Message as _, NodeId, Op, Protocol as _, RuleId, Term};
use raft::{InstallSnapshot, InstallSnapshotReply, Message, SnapshotOutcome};

/// Returns a cluster where n1 leads and has compacted two entries that n3 never received.
pub(crate) fn lagging(options: &[(&str, i64)], off: &[RuleId]) -> Cluster {
    let mut cluster = Cluster::new(3, options, off);
    cluster.elect(1, &[2], 1);
    cluster.write(1, "a");
    cluster.ask(1, Op::Incr { key: "n".into() });
    cluster.deliver_among(&[1, 2]);
    cluster.snapshot(1);
    cluster.lose_all();
    cluster
}

/// Returns the chunk of n1's snapshot that has only the item at `offset`.
pub(crate) fn chunk(cluster: &Cluster, offset: usize) -> InstallSnapshot {
    let snapshot = cluster.disk(1).snapshot.as_ref().expect("n1 has a snapshot");
    InstallSnapshot {
        term: Term::new(1),
        leader_id: NodeId(1),
        last_included: snapshot.last_included,
        offset,
        data: snapshot.state_machine.part(offset, 1),
        done: offset + 1 == snapshot.state_machine.len(),
        members: None,
    }
}

/// Delivers a chunk to n3 and returns the outcome in its reply.
fn send(cluster: &mut Cluster, chunk: InstallSnapshot) -> SnapshotOutcome {
    cluster.receive(chunk.leader_id.0, 3, Message::InstallSnapshot(Box::new(chunk)));
    match cluster.last_sent().message {
        Message::InstallSnapshotReply(reply) => reply.outcome,
        other => panic!("expected InstallSnapshotReply, not {other:?}"),
    }
}

/// Has n1 commit a third entry and replace its snapshot with a longer one.
fn extend_snapshot(cluster: &mut Cluster) {
    cluster.write(1, "b");
    cluster.replicate(1, 2);
    cluster.snapshot(1);
}

fn snapshot_of(cluster: &Cluster, n: u8) -> u64 {
    cluster.node(n).status().snapshot
}

// §7, Fig. 13: the snapshot is sent whole or in chunks, and the first message is lost.
#[test]
fn a_follower_that_lags_too_far_behind_gets_the_snapshot() {
    for chunk in 0..=4 {
        let mut cluster = lagging(&[("snapshot-chunk", chunk)], &[]);
        cluster.write(1, "b");
        cluster.deliver_among(&[1, 2]);
        cluster.heartbeat(1);
        cluster.deliver("AppendEntries", 1, 3);
        cluster.deliver("AppendEntriesReply", 3, 1);
        let Message::InstallSnapshot(first) = &cluster.last_sent().message else {
            panic!("n3 needs the snapshot: {:?}", cluster.network());
        };
        assert_eq!((first.last_included.index, first.offset, first.done), (2, 0, !(1..=2).contains(&chunk)));
        // Lose the first chunk. The next heartbeat reveals the loss.
        cluster.lose_all();
        cluster.replicate(1, 3);
        assert_eq!(cluster.texts(3), ["snapshot", "x=b"], "chunks of {chunk}");
        assert_eq!((snapshot_of(&cluster, 3), cluster.peer(1, 3, "match_index")), (2, 3));
        cluster.replicate(1, 3);
        assert_eq!(cluster.view(3).state, cluster.view(1).state);
        cluster.assert_invariants_hold();
    }
}

// Fig. 13, step 1: a leader from an earlier term is rejected and learns the new term.
#[test]
fn a_snapshot_from_an_earlier_term_is_rejected() {
    let mut cluster = lagging(&[], &[]);
    cluster.heartbeat(1);
    cluster.deliver("AppendEntries", 1, 3);
    cluster.deliver("AppendEntriesReply", 3, 1);
    cluster.hold("InstallSnapshot", 1, 3);
    cluster.elect(2, &[3], 2);
    cluster.release();
    assert_eq!(snapshot_of(&cluster, 3), 0);
    assert_eq!(cluster.last_sent().message.label(), "term is 2");
    cluster.deliver_all();
    assert_eq!(cluster.role(1), "Follower");
}

#[test]
fn a_repeated_request_for_a_snapshot_does_nothing() {
    let mut cluster = lagging(&[], &[]);
    cluster.snapshot(1);
    assert_eq!(cluster.facts(1).iter().filter(|fact| matches!(fact, Fact::Compacted { .. })).count(), 1);
}

#[test]
fn a_follower_ignores_a_chunk_that_is_duplicated_or_out_of_order() {
    let mut cluster = lagging(&[], &[]);
    for (offset, next_offset) in [(0, 1), (0, 1), (2, 1), (1, 2)] {
        let chunk = chunk(&cluster, offset);
        assert_eq!(send(&mut cluster, chunk), SnapshotOutcome::Next { next_offset }, "offset {offset}");
    }
}

// The first acknowledgement may have been lost.
#[test]
fn a_chunk_of_an_installed_snapshot_is_acknowledged_again() {
    let mut cluster = lagging(&[], &[]);
    let older = chunk(&cluster, 2);
    extend_snapshot(&mut cluster);
    cluster.replicate(1, 3);

    for chunk in [chunk(&cluster, 2), older] {
        let outcome = send(&mut cluster, chunk);
        assert_matches!(outcome, SnapshotOutcome::Installed { match_index: 3, .. });
    }
}

// One leader's snapshots only grow, so a shorter one is a late copy. A new leader's may really be shorter.
#[test]
fn a_shorter_snapshot_replaces_a_partial_one_only_if_it_comes_from_a_new_leader() {
    for (terms, next_offset) in [([1, 1, 1], 2), ([1, 1, 2], 1), ([1, 2, 2], 2)] {
        let mut cluster = lagging(&[], &[]);
        let shorter = chunk(&cluster, 0);
        extend_snapshot(&mut cluster);

        let chunks = [chunk(&cluster, 0), chunk(&cluster, 1), shorter];
        let mut outcome = SnapshotOutcome::Stale;
        for (chunk, term) in chunks.into_iter().zip(terms) {
            outcome = send(&mut cluster, InstallSnapshot { term: Term::new(term), ..chunk });
        }
        assert_eq!(outcome, SnapshotOutcome::Next { next_offset }, "terms {terms:?}");
    }
}

#[test]
fn a_leader_sends_each_chunk_once_whatever_else_arrives() {
    let mut cluster = Cluster::new(3, &[("snapshot-chunk", 1)], &[]);
    cluster.elect(1, &[2], 1);
    cluster.heartbeat(1);
    let old_acknowledgement = cluster.exchange("AppendEntries", 1, 3);
    cluster.write(1, "a");
    cluster.replicate(1, 2);
    cluster.snapshot(1);

    cluster.heartbeat(1);
    let rejection = cluster.exchange("AppendEntries", 1, 3);
    let reply = cluster.exchange("InstallSnapshot", 1, 3);
    let outcome = SnapshotOutcome::Next { next_offset: 0 };
    let about_another = InstallSnapshotReply { term: Term::new(1), last_included_index: 9, outcome };
    let last_chunk = ["InstallSnapshot up to index 1, last part"];

    for message in [old_acknowledgement, rejection, reply, Message::InstallSnapshotReply(about_another)] {
        cluster.receive(3, 1, message.clone());
        assert_eq!(cluster.between(1, 3), last_chunk, "{message:?}");
    }

    // n2's progress doesn't end n3's transfer, and n3 couldn't store new entries yet.
    cluster.exchange("AppendEntries", 1, 2);
    cluster.write(1, "b");
    assert_eq!(cluster.between(1, 3), last_chunk);
}
