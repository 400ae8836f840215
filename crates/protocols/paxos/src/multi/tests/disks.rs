//! What has to be on disk before a message counts.

use super::cluster::command;
use crate::multi::{Delta, Durable, Message, PValue, Snapshot};
use crate::{Ballot, Proposal, Value};
use protocol::{Durable as _, Message as _, NodeId, StateMachine};
use std::sync::Arc;

fn ballot(round: u32) -> Ballot {
    Ballot::owned(round, NodeId(1))
}

fn proposal(round: u32, letter: char) -> Proposal {
    Proposal { ballot: ballot(round), value: Value::Command(command(letter)) }
}

/// Returns a disk with a snapshot up to slot 2, which has accepted A in slot 3 in round 2.
fn disk(promised: u32) -> Durable {
    let snapshot = Snapshot { last_slot: 2, ballot: ballot(1), state_machine: StateMachine::default() };

    let mut disk = Durable::default();
    disk.write(Delta::Snapshot { snapshot: Arc::new(snapshot), keeps_later: true });
    disk.write(Delta::Accepted { promised: ballot(promised), slot: 3, proposal: proposal(2, 'A') });
    disk
}

#[test]
fn a_disk_only_covers_the_promises_and_acceptances_that_it_has() {
    let prepare = |round| Message::Prepare { ballot: ballot(round), from_slot: 1 };
    let promise = |round| Message::Promise { ballot: ballot(round), accepted: [].into(), snapshot: None };
    let accepted =
        |slot, round, letter| Message::Accepted(PValue { slot, proposal: proposal(round, letter) });

    for (message, is_covered, what) in [
        (prepare(3), true, "its own ballot"),
        (prepare(4), false, "a later ballot"),
        (promise(3), true, "its promise"),
        (promise(4), false, "a later promise"),
        (accepted(2, 3, 'B'), true, "a slot in the snapshot"),
        (accepted(3, 2, 'A'), true, "its proposal"),
        (accepted(3, 1, 'B'), true, "a proposal that it has replaced"),
        (accepted(3, 2, 'B'), false, "another value in the same ballot"),
        (accepted(3, 3, 'A'), false, "the same value in a later ballot"),
        (accepted(4, 2, 'A'), false, "an empty slot"),
    ] {
        assert_eq!(disk(3).covers(&message.requirement()), is_covered, "{what}");
    }

    // The promise can only be this low if `accepting-is-promising` is off.
    assert!(disk(1).covers(&accepted(3, 2, 'A').requirement()));
}
