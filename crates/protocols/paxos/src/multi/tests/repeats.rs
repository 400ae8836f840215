//! Duplicated messages and retried commands.

use super::cluster::Cluster;
use crate::multi::display::spec::ELECTION;
use crate::multi::rules;
use protocol::{
    Answer, ClientId, Command, Effects, Fact, Firing, Index, Input, NodeId, Observer, Op, Protocol, Reply,
    RuleSet, Time, WriteId,
};

/// Returns a cluster where n1 leads and has proposed A, and nothing else is in flight.
fn proposed(servers: u8, options: &[(&str, i64)]) -> Cluster {
    let mut cluster = Cluster::new(servers, options, &[]);
    cluster.fire(1, ELECTION);
    cluster.deliver_all();
    cluster.ask(1, 'A');
    cluster
}

#[test]
fn a_duplicate_promise_counts_once() {
    let mut cluster = Cluster::new(5, &[], &[]);
    cluster.fire(1, ELECTION);
    cluster.deliver("Prepare", 1, 2);

    let promise = cluster.deliver_original("Promise", 2, 1);
    cluster.deliver_copy(&promise);
    assert!(!cluster.leads(1));
}

#[test]
fn an_acceptor_answers_a_duplicate_accept_without_another_write() {
    for is_compacted in [false, true] {
        let mut cluster = proposed(3, &[]);
        let accept = cluster.deliver_original("Accept", 1, 2);
        cluster.deliver_all();
        if is_compacted {
            cluster.snapshot(2);
        }

        cluster.set_slow_disks(&[2]);
        cluster.deliver_copy(&accept);
        assert_eq!(cluster.between(2, 1), ["Accepted 1.1 slot 1"], "compacted: {is_compacted}");
    }
}

#[test]
fn a_proposal_is_only_resent_to_the_servers_that_have_not_accepted_it() {
    let mut cluster = proposed(5, &[]);
    cluster.accept(1, &[2]);
    cluster.lose_all();

    cluster.heartbeat(1);
    cluster.heartbeat(1);
    let resent = cluster.network().into_iter().filter(|flight| flight.kind == "Accept");
    assert_eq!(resent.map(|flight| flight.to).collect::<Vec<_>>(), [3, 4, 5]);
}

#[test]
fn duplicate_acceptances_do_not_decide_a_slot_again() {
    let mut cluster = proposed(3, &[]);
    let acceptances = [2, 3].map(|acceptor| {
        cluster.deliver("Accept", 1, acceptor);
        cluster.deliver_original("Accepted", acceptor, 1)
    });
    cluster.deliver_all();

    acceptances.iter().for_each(|accepted| cluster.deliver_copy(accepted));
    assert_eq!(cluster.between(1, 2), [""; 0]);
}

#[test]
fn a_duplicate_decide_is_ignored() {
    for is_compacted in [false, true] {
        let mut cluster = proposed(3, &[]);
        cluster.accept(1, &[2]);
        let decide = cluster.deliver_original("Decide", 1, 2);
        if is_compacted {
            cluster.snapshot(2);
        }

        let before = cluster.node(2).decisions_hash;
        cluster.deliver_copy(&decide);
        assert_eq!(cluster.node(2).decisions_hash, before, "compacted: {is_compacted}");
    }
}

#[test]
fn a_heartbeat_does_not_decide_a_known_slot_again() {
    let mut cluster = proposed(3, &[]);
    cluster.deliver_among(&[1, 3]);
    cluster.lose_all();
    cluster.ask(1, 'B');
    cluster.deliver_all();
    assert_eq!(cluster.slots(2).last().map(String::as_str), Some("2: x=B in 1.1*"));

    cluster.heartbeat(1);
    cluster.deliver("Heartbeat", 1, 2);
    assert_eq!(cluster.firings(2, rules::DECIDED_IN_LEADERS_BALLOT).count(), 0);
}

#[test]
fn a_duplicate_heartbeat_does_not_bring_back_the_previous_leader() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.lead(1, &[2]);
    let heartbeat = cluster.deliver_original("Heartbeat", 1, 2);

    // n2 hasn't promised n3's ballot, so it can't refuse n1's.
    cluster.lead(3, &[1]);
    cluster.deliver("Heartbeat", 3, 2);
    cluster.deliver_copy(&heartbeat);
    assert_eq!(cluster.node(2).status().leader, Some(NodeId(3)));
}

#[test]
fn the_same_snapshot_is_neither_taken_nor_installed_twice() {
    let mut cluster = proposed(3, &[("snapshot-after", 1)]);
    cluster.accept(1, &[2]);
    cluster.lose_all();
    cluster.heartbeat(1);
    cluster.deliver("Heartbeat", 1, 3);
    cluster.deliver("CatchUp", 3, 1);
    let snapshot = cluster.deliver_original("Snapshot", 1, 3);

    let facts = cluster.facts(3);
    cluster.deliver_copy(&snapshot);
    cluster.snapshot(3);
    assert_eq!(cluster.facts(3), facts);
}

#[test]
fn a_command_that_is_retried_while_it_waits_is_answered_once() {
    let mut cluster = proposed(3, &[("window", 1)]);
    for letter in ['A', 'B', 'B'] {
        cluster.ask(1, letter);
    }

    // Preempting n1 makes it answer for A, which it has proposed, and for B, which is queued.
    cluster.lead(3, &[1]);
    let clients: Vec<u8> = cluster.answers().iter().map(|(client, ..)| client.0).collect();
    assert_eq!(clients, [1, 2]);
}

#[test]
fn a_new_leader_answers_the_retry_of_a_command_that_it_adopted() {
    let mut cluster = proposed(3, &[]);
    cluster.deliver("Accept", 1, 2);
    cluster.crash(1);
    cluster.lose_all();
    cluster.lead(3, &[2]);

    cluster.ask(3, 'A');
    cluster.deliver_all();
    assert_eq!(cluster.answers(), [(ClientId(1), 1, Answer::Done(Reply::Stored))]);
    assert_eq!(cluster.node(3).status().last, 1);
}

/// Counts the repeats that a server reports. Unlike the test cluster's observer, it lets the server use its cache.
#[derive(Default)]
struct CachedReplay {
    repeats: usize,
}

impl Observer for CachedReplay {
    const RULES: bool = true;
    const FACTS: bool = false;

    fn rule(&mut self, _: NodeId, firing: Firing) {
        self.repeats += usize::from(firing.rule == rules::RUN_EACH_COMMAND_ONCE);
    }

    fn fact(&mut self, _: NodeId, _: Fact) {}

    fn knows(&mut self, _: NodeId, _: Index) -> bool {
        true
    }
}

#[test]
fn a_command_in_two_slots_is_reported_as_a_repeat_before_and_after_a_restart() {
    // n1 proposes A for slot 2 and n2 for slot 1, and then n3 adopts both proposals.
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.lead(1, &[2]);
    cluster.ask(1, 'B');
    cluster.ask(1, 'A');
    cluster.lose_all();
    cluster.lead(2, &[3]);
    cluster.ask(2, 'A');
    cluster.deliver("Accept", 2, 3);
    cluster.lose_all();
    cluster.lead(3, &[1]);
    cluster.deliver_all();

    assert_eq!(cluster.facts(1).iter().filter(|fact| matches!(fact, Fact::Ran { .. })).count(), 1);
    assert_eq!(cluster.firings(1, rules::RUN_EACH_COMMAND_ONCE).count(), 1);

    // With this many slots, a restarted server takes its state from the cache in `replay.rs`.
    for seq in 1..=64 {
        cluster.request(3, Command::new(ClientId(3), seq, Op::Incr { key: "n".into() }));
        cluster.deliver_all();
    }
    cluster.restart(1);
    cluster.heartbeat(3);

    let heartbeat = Input::Message { from: NodeId(3), message: cluster.last_sent().message };
    let (mut outputs, mut last_write, mut replay) = (Vec::new(), WriteId::default(), CachedReplay::default());
    let mut fx = Effects::new(NodeId(1), RuleSet::default(), &mut outputs, &mut last_write, &mut replay);
    cluster.node(1).clone().step(Time::default(), heartbeat, &mut fx);
    assert_eq!(replay.repeats, 1);
}
