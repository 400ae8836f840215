//! The `step-down-on-slow-disk` option: a server that can't write shouldn't lead.
//!
//! A leader with a stalled disk still sends heartbeats, so nobody replaces it even though it can't store
//! anything. With this option, the leader times its writes and steps down so that a healthy server can take
//! over.

use crate::node::Fx;
use crate::rules::{NoElectionOnSlowDisk, StepDownOnSlowDisk};
use crate::state::Raft;
use protocol::{Time, WriteId};
use std::collections::VecDeque;

/// The pending disk writes, with the time each one started.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Writes {
    pending: VecDeque<(WriteId, Time)>,
    last: WriteId,
}

impl Writes {
    /// Records that every write up to `write` has reached the disk.
    pub(crate) fn finish(&mut self, write: WriteId) {
        while self.pending.pop_front_if(|(pending, _)| *pending <= write).is_some() {}
    }
}

impl Raft {
    /// Records the start time of this step's writes. Writes finish in order, so tracking the last one is
    /// enough.
    pub(crate) fn time_writes(&mut self, now: Time, fx: &Fx) {
        let last = fx.last_write();
        if last > self.writes.last {
            self.writes.last = last;
            self.writes.pending.push_back((last, now));
        }
    }

    /// Returns true if the oldest write has been pending for an election timeout.
    fn is_stuck(&self, now: Time) -> bool {
        let oldest = self.writes.pending.front();
        oldest.is_some_and(|(_, since)| now - *since >= self.options.election_timeout_min)
    }

    /// Steps down if the disk has stalled and there is another voter to take over. Returns true if it did.
    pub(crate) fn step_down_if_disk_stalled(&mut self, now: Time, fx: &mut Fx) -> bool {
        let steps_down = self.is_stuck(now)
            && self.members.counted().len() > 1
            && fx.obeys(StepDownOnSlowDisk { term: self.current_term });
        if steps_down {
            self.leader = None;
            self.become_follower(fx);
        }
        steps_down
    }

    /// Returns true if this server shouldn't start an election because its disk has stalled.
    pub(crate) fn waits_for_disk(&self, now: Time, fx: &mut Fx) -> bool {
        fx.refuses(self.is_stuck(now), NoElectionOnSlowDisk)
    }
}
