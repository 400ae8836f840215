//! Leader leases, for the `reads lease` option (dissertation §6.4.1).
//!
//! A server that hears from a leader won't help elect another one for an election timeout. So once a majority
//! has acknowledged a heartbeat, the leader can serve reads locally for slightly less than that time.
//!
//! This relies on clocks instead of messages. If clocks drift apart faster than `clock-drift-bound` allows,
//! an old leader may still be serving reads after a new one has been elected.

use crate::node::Fx;
use crate::reads::Reads;
use crate::rules::{DropLeaseBeforeTransfer, LeaseFromSending};
use crate::state::{Raft, Role};
use protocol::{Span, Time};
use std::collections::VecDeque;

/// A leader's lease.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Lease {
    /// When the lease expires, by this server's clock.
    until: Option<Time>,
    /// When the leader last tried to renew it.
    asked_at: Option<Time>,
    /// Heartbeat rounds that a majority hasn't acknowledged yet, with the time each was sent.
    sent: VecDeque<(u32, Time)>,
    /// True once a leadership transfer has started. There are no more leases in this term.
    is_over: bool,
}

impl Lease {
    pub(crate) fn begin_round(&mut self, round: u32, now: Time) {
        if !self.is_over {
            self.sent.push_back((round, now));
        }
    }
}

impl Raft {
    /// Returns the length of a lease, measured from when the heartbeats were sent: the minimum election
    /// timeout, reduced to allow for clock drift.
    fn lease_length(&self) -> Span {
        Span(self.options.election_timeout_min.0 * 100 / (100 + self.options.clock_drift_bound))
    }

    /// Returns when this leader's lease expires, by its own clock.
    pub(crate) fn lease_until(&self) -> Option<Time> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.reads.lease.until
    }

    /// Returns the lease for display. It starts when the acknowledged heartbeats were sent.
    pub(crate) fn lease(&self) -> Option<protocol::Lease> {
        let until = self.lease_until()?;
        Some(protocol::Lease { from: Time(until.0.saturating_sub(self.lease_length().0)), until })
    }

    pub(crate) fn has_lease(&self, now: Time) -> bool {
        self.lease_until().is_some_and(|until| now < until)
    }

    /// Starts a new heartbeat round in order to renew the lease.
    pub(crate) fn ask_for_lease(&mut self, now: Time) {
        let length = self.lease_length();
        let Role::Leader(leader) = &mut self.role else { return };
        let lease = &mut leader.reads.lease;
        if self.options.reads != Reads::Lease || lease.is_over || lease.asked_at == Some(now) {
            return;
        }

        lease.asked_at = Some(now);
        // Forget rounds so old that their lease would already have expired.
        lease.sent.retain(|(_, sent_at)| *sent_at + length > now);
        self.begin_round(now);
    }

    /// Extends the lease if a majority has acknowledged a new round. All we know is that the followers heard
    /// from us after the round was sent, so the lease counts from that moment.
    pub(crate) fn renew_lease(&mut self, now: Time, fx: &mut Fx) {
        let confirmed = self.confirmed_round();
        let length = self.lease_length();
        let Role::Leader(leader) = &mut self.role else { return };
        let lease = &mut leader.reads.lease;

        let mut from = None;
        while let Some((_, sent_at)) = lease.sent.pop_front_if(|(round, _)| *round <= confirmed) {
            from = Some(sent_at);
        }
        let Some(mut from) = from else { return };

        if from < now && !fx.obeys(LeaseFromSending { age_ms: (now - from).0 / 1_000 }) {
            from = now;
        }
        lease.until = lease.until.max(Some(from + length));
    }

    /// Gives up the lease for a leadership transfer, which can elect a new leader even though a majority has
    /// just heard from this one. The TimeoutNow could be delayed, so there are no more leases in this term.
    pub(crate) fn drop_lease(&mut self, fx: &mut Fx) {
        if self.options.reads != Reads::Lease {
            return;
        }

        let Role::Leader(leader) = &mut self.role else { return };
        if let Some(transfer) = leader.transfer
            && fx.obeys(DropLeaseBeforeTransfer { successor: transfer.to })
        {
            leader.reads.lease = Lease { is_over: true, ..Lease::default() };
        }
    }

    /// Records that a leader's lease may rely on this server from `now` on.
    pub(crate) fn honour_any_lease(&mut self, now: Time) {
        if self.options.reads == Reads::Lease {
            self.promised_at = Some(now);
        }
    }

    /// Returns true if a leader may still be relying on this server not to elect anyone else.
    pub(crate) fn is_bound_by_lease(&self, now: Time) -> bool {
        self.promised_at.is_some_and(|at| now - at < self.options.election_timeout_min)
    }
}
