//! Liveness: detects a cluster that could make progress but doesn't.
//!
//! A *stall* lasts while a quorum of the servers is up and connected, there is work to do, and none of it
//! gets done. No protocol can guarantee progress with unbounded message delays, so a stall isn't a violation.
//! However, one that lasts for [`LONG`] is reported in the run's verdict.

use crate::Checker;
use crate::reach::{Group, Reach};
use crate::violation::EventTime;
use protocol::{ClientId, Protocol, RoleKind, Span, Time};
use sim::{Event, Operation, Outcome, Sim, What};

/// The duration after which a stall is reported. It is many times longer than an election.
pub const LONG: Span = Span::ms(5_000);

/// A period without progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stall {
    /// The position in the run at which the stall began.
    pub position: u32,
    /// When the stall began.
    pub at: Time,
    /// The stall's duration.
    pub time: Span,
    /// The number of events during the stall.
    pub events: u32,
}

/// Monitors a run for stalls. It is part of every checkpoint, so cloning is cheap.
#[derive(Clone, Debug, Default)]
pub struct Meter {
    reach: Reach,
    /// Since when the whole group has been connected with nothing held.
    free_since: Time,
    /// The number of committed entries after the previous event.
    chosen: usize,
    /// Whether a client operation succeeded during the current event.
    served: bool,
    /// Whether a client that can reach the group has given up since this was last read.
    gave_up: bool,
    /// Whether a client has given up and there has been no progress since.
    is_owed: bool,
    /// When the current stall began, if there is one.
    since: Option<EventTime>,
    longest: Option<Stall>,
}

impl Meter {
    /// The servers that should be able to make progress.
    pub fn group(&self) -> Group {
        self.reach.group
    }

    /// Whether a client can reach every server in the group.
    pub fn reaches(&self, client: ClientId) -> bool {
        self.reach.has_client(client.slot())
    }

    /// The position and time at which the current stall began, if there is one.
    pub fn stalled_since(&self) -> Option<(u32, Time)> {
        self.since.map(|since| (since.position, since.at))
    }

    /// The time since which the current stall can only be blamed on the protocol, because the group has been
    /// connected and no messages or timers have been held.
    pub fn stuck_since(&self) -> Option<Time> {
        self.since.filter(|_| !self.reach.held).map(|since| since.at.max(self.free_since))
    }

    /// The longest stall that has ended, if any.
    pub fn longest(&self) -> Option<Stall> {
        self.longest
    }

    /// Records the outcome of a client operation.
    pub fn concluded(&mut self, operation: &Operation) {
        match operation.outcome {
            Outcome::Done(_) => self.served = true,
            _ => self.gave_up |= self.reaches(operation.command.client()),
        }
    }

    /// Updates the meter after an event. `checker` must already have seen the event.
    pub fn observe<P: Protocol>(&mut self, event: &Event, sim: &Sim<P>, checker: &Checker) {
        let chosen = checker.chosen().len();
        let members = checker.members();

        // Connectivity only changes through actions, their expiry, a membership change or a change of leader.
        let is_action = matches!(event.what, What::Boot | What::Action(_) | What::Ended(_));
        let may_differ = is_action || !self.reach.is_computed_for(sim, members);
        if may_differ && self.reach.observe(sim, members, checker.quorums()) {
            self.free_since = sim.now();
        }

        let grew = std::mem::replace(&mut self.chosen, chosen) < chosen;
        let made_progress = std::mem::take(&mut self.served) || grew;
        self.is_owed =
            (self.is_owed || std::mem::take(&mut self.gave_up) && self.since.is_some()) && !made_progress;

        if self.expects_progress(sim) {
            if !made_progress && self.since.is_some() {
                return;
            }
            self.end(sim.position(), sim.now());
            self.since = Some(EventTime { position: sim.position(), at: sim.now() });
        } else {
            self.end(sim.position(), sim.now());
            self.is_owed = false;
        }
    }

    /// Ends the current stall, if there is one.
    fn end(&mut self, position: u32, now: Time) {
        let ended = self.since.take().map(|since| length(since, position, now));
        self.longest = longer(self.longest, ended);
    }

    /// Whether progress is both possible and needed. A client that gave up is no longer waiting, but it still
    /// counts while the same isolated leader would block the next request too.
    fn expects_progress<P: Protocol>(&self, sim: &Sim<P>) -> bool {
        let waits = |client: &sim::Client| client.busy_with().is_some() && self.reaches(client.id);
        !self.reach.group.servers.is_empty() && (sim.clients().iter().any(waits) || self.lacks_leader(sim))
    }

    /// Whether no leader can reach a quorum while one is needed: either servers are trying to elect one, or
    /// a client has given up on an isolated leader.
    fn lacks_leader<P: Protocol>(&self, sim: &Sim<P>) -> bool {
        let mut lacks = false;
        for machine in sim.machines() {
            let Some(core) = &machine.core else { continue };
            match sim.spec().roles[usize::from(core.status().role)].kind {
                RoleKind::Leading if self.reach.can_commit(machine.id) => return false,
                RoleKind::Leading => lacks |= self.is_owed,
                RoleKind::Seeking | RoleKind::Syncing => lacks |= self.reach.group.servers.has(machine.id),
                _ => {}
            }
        }
        lacks
    }
}

fn length(since: EventTime, position: u32, now: Time) -> Stall {
    let EventTime { position: from, at } = since;
    Stall { position: from, at, time: now - at, events: position.saturating_sub(from) }
}

/// Returns the longer stall. No time passes in a manual run, so ties are broken by the number of events.
fn longer(one: Option<Stall>, other: Option<Stall>) -> Option<Stall> {
    let size = |stall: &Option<Stall>| stall.map(|stall| (stall.time, stall.events));
    if size(&other) > size(&one) { other } else { one }
}
