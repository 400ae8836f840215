//! What has to be on disk before a message counts.

use super::cluster::{Cluster, command};
use crate::{Ballot, Durable, Message, Proposal, Value, rules};
use protocol::{Durable as _, Input, Message as _, NodeId, Verdict, WriteId};

fn ballot(round: u32) -> Ballot {
    Ballot::owned(round, NodeId(1))
}

#[test]
fn a_message_to_itself_waits_for_its_own_write_but_not_for_later_ones() {
    let mut cluster = Cluster::new(1, &[], &[]);
    cluster.set_slow_disks(&[1]);
    cluster.ask(1, 'A');
    cluster.retry(1);

    cluster.step(1, Input::Persisted(WriteId(1)));
    assert!(cluster.has_verdict(1, rules::PROMISE_FOR_THIS_BALLOT, Verdict::Refused), "promise 1.1 arrived");
    assert_eq!(cluster.role(1), "Preparing", "promise 2.1 is still waiting");
}

#[test]
fn a_disk_only_covers_the_promises_and_acceptances_that_it_has() {
    let value = Value::Command(command('A'));
    let prepare = |round| Message::Prepare { ballot: ballot(round) };
    let promise = |round| Message::Promise { ballot: ballot(round), accepted: None };
    let accepted = |round| Message::Accepted { ballot: ballot(round), value: value.clone() };

    // The disk has accepted A in round 2. Its promise can only be lower if `accepting-is-promising` is off.
    for (promised, message, is_covered) in [
        (3, prepare(3), true),
        (3, prepare(4), false),
        (3, promise(3), true),
        (3, promise(4), false),
        (3, accepted(2), true),
        (3, accepted(3), false),
        (1, accepted(2), true),
    ] {
        let proposal = Proposal { ballot: ballot(2), value: value.clone() };
        let disk = Durable { promised: ballot(promised), accepted: Some(proposal), ..Durable::default() };
        assert_eq!(disk.covers(&message.requirement()), is_covered, "{message:?}, promised {promised}");
    }
}
