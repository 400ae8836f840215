//! Checks that every connected server applies the writes that have been acknowledged.
//!
//! A correct protocol may only spread the news of a commit with later commands. Raft does that after a change of
//! leader. So a server is only at fault if it stays behind for a whole wait, while more writes are acknowledged and
//! nothing else is done to the cluster.

use super::calm_majority;
use crate::checker::Checker;
use crate::invariant::Invariant;
use crate::violation::EventTime;
use protocol::{Command, Index, NodeId, NodeSet, Protocol, Span, Time};
use sim::{Event, Sim, What};

/// The number of later writes that must have been acknowledged, and the minimum time between two that count.
const LATER_WRITES: u32 = 2;
const WRITE_SPACING: Span = Span::ms(1_000);

/// A write that a server has answered.
#[derive(Clone, Debug)]
pub(super) struct Acknowledged {
    pub(super) command: Command,
    pub(super) index: Index,
    pub(super) node: NodeId,
    pub(super) moment: EventTime,
}

/// The wait for all connected servers to apply a write.
#[derive(Clone, Debug)]
struct Wait {
    write: Acknowledged,
    began_at: Time,
    later_writes: u32,
    last_counted_at: Time,
}

#[derive(Clone, Debug, Default)]
pub(super) struct CatchUp {
    /// The acknowledged write with the highest index.
    highest: Option<Acknowledged>,
    wait: Option<Wait>,
    /// The position of the last event in which a command was submitted.
    pub(super) submitted_in: u32,
}

impl CatchUp {
    pub(super) fn note_acknowledged(&mut self, write: Acknowledged) {
        let now = write.moment.at;
        let highest = self.highest.take().filter(|known| known.index >= write.index).unwrap_or(write);

        let wait = self.wait.get_or_insert_with(|| Wait {
            write: highest.clone(),
            began_at: now,
            later_writes: 0,
            last_counted_at: now,
        });
        if now >= wait.last_counted_at + WRITE_SPACING {
            wait.later_writes += 1;
            wait.last_counted_at = now;
        }

        self.highest = Some(highest);
    }
}

impl Checker {
    /// Returns the highest index at which a program has acknowledged a write, or 0.
    pub fn acknowledged_index(&self) -> Index {
        self.program.catch_up.highest.as_ref().map_or(0, |write| write.index)
    }

    /// Returns the servers of a calm's majority that haven't applied `index`. It's empty if there is no calm, or if
    /// progress isn't checked.
    pub fn servers_behind<P: Protocol>(&self, sim: &Sim<P>, index: Index) -> NodeSet {
        let majority =
            calm_majority(sim).filter(|_| self.invariant_keys.has(Invariant::Progress)).unwrap_or_default();
        NodeSet::of(majority.iter().filter(|node| self.records[node.slot()].applied < index))
    }

    pub(super) fn check_catch_up<P: Protocol>(&mut self, event: &Event, sim: &Sim<P>) {
        let catch_up = &mut self.program.catch_up;
        if matches!(event.what, What::Action(_) | What::Ended(_)) && catch_up.submitted_in != event.position {
            catch_up.wait = None;
        }

        let Some(wait) = self.program.catch_up.wait.take() else { return };
        let behind = self.servers_behind(sim, wait.write.index);
        if behind.is_empty() {
            return;
        }

        if wait.later_writes >= LATER_WRITES && sim.now() >= wait.began_at + self.progress_timeout() {
            self.servers_stalled(sim, behind, &wait.write);
        } else {
            self.program.catch_up.wait = Some(wait);
        }
    }
}
