//! Tests for messages and server state that scenarios can't observe.

use super::cluster::{Cluster, command};
use crate::rules;
use crate::{Ballot, Durable, Message, Proposal, Value};
use protocol::{Durable as _, Fact, Message as _, NodeId, Protocol, Requirement, Verdict};

fn value(letter: char) -> Value {
    Value::Command(command(letter))
}

/// §2.5: a proposer's own promise is how it remembers its ballot, so the promise only counts once it is on
/// disk.
#[test]
fn a_proposers_own_promise_counts_once_it_is_on_disk() {
    let mut cluster = Cluster::new(1, &[], &[]);
    cluster.set_slow_disks(&[1]);
    cluster.ask(1, 'A');
    assert_eq!(cluster.role(1), "Preparing");
    cluster.sync(1);
    assert_eq!(cluster.decided(1), Some('A'), "a cluster of one decides alone");
}

#[test]
fn an_acceptor_promises_and_reports_what_it_accepted_last() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    cluster.deliver("Accept", 1, 2);
    cluster.lose_all();
    cluster.ask(3, 'B');
    cluster.deliver("Prepare", 3, 2);
    assert!(cluster.in_flight().contains(&"2→3 Promise 1.3, accepted 1.1: set x=A".into()));
    let promised = Ballot::owned(1, NodeId(3));
    assert!(cluster.facts(2).contains(&Fact::TermAdopted { term: promised }));
    assert!(cluster.facts(2).contains(&Fact::Supported { term: promised, node: NodeId(3) }));
    assert_eq!(
        cluster.sentences(2, rules::PROMISE_HIGHER_ONLY),
        [
            "n2 promises n1 it will refuse ballots below 1.1",
            "n2 promises n3 it will refuse ballots below 1.3"
        ]
    );
    assert_eq!(
        cluster.sentences(1, rules::PROMISE_HIGHER_ONLY),
        ["n1 promises itself it will refuse ballots below 1.1"]
    );
}

/// §2.3: a majority in one ballot chooses the value, whatever its proposer has done since.
#[test]
fn a_value_is_learned_even_after_its_proposer_gave_it_up() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    cluster.deliver("Accept", 1, 2);
    assert!(cluster.retry(1), "n1 times out and prepares a higher ballot");
    cluster.deliver("Accepted", 2, 1);
    assert_eq!(cluster.decided(1), Some('A'));
    assert_eq!(cluster.retry_timeout(1), None, "there is nothing left to try");
}

/// §2.3: acceptors can notify every learner, which saves a message delay but sends more messages.
#[test]
fn with_accepted_to_all_every_server_counts_for_itself() {
    let mut cluster = Cluster::new(3, &[("accepted-to-all", 1)], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    cluster.deliver("Accept", 1, 2);
    cluster.deliver("Accepted", 1, 3);
    cluster.deliver("Accepted", 2, 3);
    assert_eq!(cluster.decided(3), Some('A'), "n3 never heard from a proposer");
    assert!(cluster.network().iter().all(|flight| flight.kind != "Decide"));
    cluster.deliver_all();
    assert!((1..=3).all(|node| cluster.decided(node) == Some('A')));
    assert!((1..=3).all(|node| cluster.facts(node).contains(&Fact::Committed { index: 1, leading: true })));
}

#[test]
fn an_acceptor_restarts_with_its_promise_and_its_proposal() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    cluster.deliver("Accept", 1, 2);
    let before = cluster.node(2).durable();
    cluster.crash(2);
    cluster.restart(2);
    assert_eq!(cluster.node(2).durable(), before);
    assert!(cluster.has_verdict(2, rules::PROMISE_SURVIVES_CRASH, Verdict::Held));
    assert_eq!(
        cluster.sentences(2, rules::ACCEPTED_SURVIVES_CRASH),
        ["n2 still remembers that it accepted 1.1"]
    );
}

/// A disk that has moved on to a later ballot still satisfies messages from an earlier one.
#[test]
fn a_disk_covers_earlier_ballots() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.deliver_all();
    let disk = cluster.disk(2);
    let accepted = disk.accepted.as_ref().expect("n2 accepted A");
    let now = accepted.ballot;
    let hash = accepted.value.hash();
    let need = |term, index, hash| Requirement { term, supported: term.owner(), index, hash };
    assert!(disk.covers(&need(now, 1, hash)));
    assert!(!disk.covers(&need(now, 1, hash + 1)), "a different value in the same ballot isn't covered");
    assert!(disk.covers(&need(Ballot::new(1), 1, hash + 1)), "an earlier ballot is covered");
    assert!(!disk.covers(&need(now.next(), 0, 0)), "a later ballot isn't covered");
    assert!(!Durable::default().covers(&need(now, 1, hash)));
    assert!(Durable::default().covers(&Requirement::default()));
}

#[test]
fn an_acceptor_that_cannot_read_its_proposal_promises_nothing_until_it_accepts_again() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    cluster.deliver("Accept", 1, 2);
    cluster.damage(2, 1);
    cluster.restart(2);
    cluster.ask(3, 'B');
    cluster.deliver("Prepare", 3, 2);
    assert_eq!(cluster.between(2, 3), [""; 0]);
    assert!(cluster.has_verdict(2, rules::REPORT_WHAT_CAN_BE_READ, Verdict::Refused));
    // n1 has also accepted A, and reports it to n3.
    cluster.prepare(3, &[1]);
    cluster.deliver("Accept", 3, 2);
    cluster.deliver("Accepted", 2, 3);
    assert_eq!(
        cluster.node(2).durable().accepted.map(|accepted| accepted.ballot),
        Some(Ballot::owned(1, NodeId(3)))
    );
    cluster.restart(2);
    assert!(cluster.node(2).durable().accepted.is_some());
    assert_eq!(cluster.violated_invariants(), [""; 0]);
}

#[test]
fn the_view_shows_what_a_server_promised_accepted_and_counts() {
    let mut cluster = Cluster::new(5, &[], &[]);
    cluster.ask(1, 'A');
    cluster.prepare(1, &[2]);
    let view = cluster.view(1);
    assert_eq!((view.role, &*view.note), ("Preparing", "promises: 2, needs 3 of 5"));
    cluster.prepare(1, &[3]);
    cluster.accept(1, &[3]);
    let view = cluster.view(1);
    assert_eq!((view.role, &*view.note), ("Proposing", "accepted by 2, needs 3 of 5"));
    let cells = cluster.node(1).cells(cluster.disk(1), 1, 9);
    assert_eq!(cells[0].acks, [NodeId(1), NodeId(3)]);
    assert_eq!((cells[0].term, &*cells[0].text), (Ballot::owned(1, NodeId(1)), "set x=A"));
    assert!(cells[0].durable && !cells[0].committed);
    assert_eq!(cluster.node(1).cells(cluster.disk(1), 2, 9), []);
    let fact = |key| view.facts.iter().find(|fact| fact.key == key).map(|fact| &*fact.value);
    assert_eq!(fact("promised"), Some("1.1"));
    assert_eq!(fact("accepted_value"), Some("set x=A"));
    assert_eq!(fact("chosen"), Some("none"));
    assert_eq!(view.peers[1].facts, [("accepted", "yes".to_owned())]);
    cluster.deliver_all();
    let view = cluster.view(2);
    assert_eq!((view.role, &*view.note), ("Acceptor", "chosen: set x=A"));
    assert_eq!(view.state, [("x".to_owned(), "A".to_owned())]);
    assert_eq!((view.commit, view.applied), (1, 1));
}

#[test]
fn message_fields_use_the_names_from_the_paper() {
    let ballot = Ballot::owned(3, NodeId(1));
    let accepted = Some(Proposal { ballot: Ballot::owned(2, NodeId(2)), value: value('A') });
    let promise = Message::Promise { ballot, accepted };
    let texts: Vec<_> = promise.fields().into_iter().map(|(name, text)| format!("{name} {text}")).collect();
    assert_eq!(texts, ["ballot 3.1", "accepted_ballot 2.2", "accepted_value set x=A"]);
    let nack = Message::Nack { ballot, promised: Ballot::owned(4, NodeId(2)) };
    assert_eq!(
        nack.term(),
        Ballot::owned(4, NodeId(2)),
        "a refusal is drawn in the colour of the higher ballot"
    );
}
