//! Decides which value of the setting to recommend.
//!
//! There's exactly one recommendation. The verdict, the configuration and the copied text are all rendered
//! from the [`Advice`] made here, so they can't disagree.

use crate::plan::Plan;
use crate::study::{Row, Study};
use crate::systems::{DistanceLimit, Guidance, IDLE_FETCH, TimerModel};
use protocol::Span;

/// A value is needlessly long if it's more than this many times one that is enough. A smaller margin may well
/// be deliberate.
const MAX_MARGIN: u32 = 3;

/// Why a value can't work even in a healthy cluster. These mechanisms aren't part of the simulated protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// Replication RPCs time out after this long, which is no more than a round trip.
    RpcDeadline(Span),
    /// Followers time out while the leader is still holding their fetch.
    IdleFetch,
}

/// Why a value is too short, from most to least serious.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shortfall {
    Obstacle(Obstacle),
    /// Some crashes didn't end in recovery.
    NoRecovery,
    /// Some stalls deposed the leader.
    LeaderLost,
    /// An idle fetch, a stall and a round trip add up to this gap, which the timeout doesn't exceed.
    FetchGap(Span),
    /// The guidance asks for at least this value.
    BelowGuidance(u32),
}

/// What to do about the setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Advice {
    /// The trials aren't finished, or the plan has mistakes or lacks a round trip.
    Undecided,
    /// No value helps, because the cluster has fewer than three servers.
    AddServers,
    /// The plan's value is enough, and no longer than it needs to be.
    Keep(u32),
    /// The plan's value is enough. A lower one would be too, but the margin is reasonable.
    KeepMargin(u32),
    /// The plan's value is enough, but many times longer than this one, which is enough too.
    Shorten(u32),
    /// The plan's value is enough, but so is the lower one that the vendor recommends for production.
    Lower(u32),
    /// The plan's value is too short. Holds the lowest value that's enough, if there is one.
    Raise(Option<u32>, Shortfall),
}

impl Advice {
    /// Returns the recommended value.
    pub(crate) fn value(self) -> Option<u32> {
        match self {
            Advice::Undecided | Advice::AddServers => None,
            Advice::Keep(value)
            | Advice::KeepMargin(value)
            | Advice::Shorten(value)
            | Advice::Lower(value) => Some(value),
            Advice::Raise(value, _) => value,
        }
    }
}

impl Plan {
    pub(crate) fn obstacle(&self, value: u32) -> Option<Obstacle> {
        let round_trip = self.longest_round_trip();
        if self.system.timer_model == TimerModel::Fetch {
            return (self.system.timeout(value).0 <= IDLE_FETCH.0 + round_trip.0)
                .then_some(Obstacle::IdleFetch);
        }
        self.system.rpc_deadline(value).filter(|deadline| *deadline <= round_trip).map(Obstacle::RpcDeadline)
    }

    /// Returns true if a leader at this site can hear from a quorum before its RPCs time out.
    pub(crate) fn can_commit(&self, leader: usize) -> bool {
        self.system.rpc_deadline(self.value).is_none_or(|deadline| self.quorum_round_trip(leader) < deadline)
    }

    /// Returns the vendor's limit on distance if this plan exceeds it.
    pub(crate) fn exceeded_limit(&self) -> Option<DistanceLimit> {
        self.system.distance_limit.filter(|limit| match limit {
            DistanceLimit::RoundTrip(limit) => self.longest_round_trip() >= *limit,
            DistanceLimit::OneLocation => {
                self.sites.iter().any(|site| site.region() != self.sites[0].region())
            }
        })
    }
}

impl Study {
    /// Returns the most serious reason, among the results so far, why a value is too short.
    pub(crate) fn shortfall(&self, row: &Row) -> Option<Shortfall> {
        let plan = &self.plan;
        let system = self.plan.system;
        let round_trip = plan.longest_round_trip();
        let fetch_gap = Span(IDLE_FETCH.0 + plan.stall.0 + round_trip.0);
        let minimum = system.minimum(round_trip);
        if let Some(obstacle) = row.obstacle {
            Some(Shortfall::Obstacle(obstacle))
        } else if row.failures > 0 {
            Some(Shortfall::NoRecovery)
        } else if row.leaders_lost > 0 {
            Some(Shortfall::LeaderLost)
        } else if system.timer_model == TimerModel::Fetch && system.timeout(row.value) <= fetch_gap {
            Some(Shortfall::FetchGap(fetch_gap))
        } else {
            (row.value < minimum).then_some(Shortfall::BelowGuidance(minimum))
        }
    }

    pub(crate) fn advice(&self) -> Advice {
        let plan = &self.plan;
        let chosen = self.chosen();
        let is_enough = |row: &Row| self.shortfall(row).is_none();

        if !plan.errors.is_empty() || !plan.is_complete() {
            return Advice::Undecided;
        }
        if !plan.survives_losing(1) {
            return Advice::AddServers;
        }
        if !self.has_all_stalls() {
            return Advice::Undecided;
        }

        if let Some(shortfall) = self.shortfall(chosen) {
            let enough = self.rows.iter().find(|row| row.value > chosen.value && is_enough(row));
            return Advice::Raise(enough.map(|row| row.value), shortfall);
        }

        // The simulation leaves out load, so it never justifies going below the vendor's value. The vendor's
        // production value assumes a cluster within its limit on distance.
        let floor = match plan.system.guidance {
            Guidance::Production(value) if plan.exceeded_limit().is_none() => value,
            _ => plan.system.default,
        };

        let lower = self.rows.iter().find(|row| (floor..chosen.value).contains(&row.value) && is_enough(row));
        let is_default = chosen.value == plan.system.default;
        match lower.map(|row| row.value) {
            None => Advice::Keep(chosen.value),
            Some(value) if is_default && value == floor => Advice::Lower(value),
            Some(value) if chosen.value > MAX_MARGIN * value => Advice::Shorten(value),
            Some(_) => Advice::KeepMargin(chosen.value),
        }
    }
}
