//! Decides which figure each pair of regions gets: the user's own, a built-in one, or none.
//!
//! A plan that lacks a round trip isn't simulated, because a guess could decide the recommendation.

use crate::plan::{Plan, pair_count};
use crate::regions::{BETWEEN_ZONES, Location};
use crate::systems::{DistanceLimit, System};
use protocol::Span;

/// Stands for the built-in figure in a list of round trips.
pub(crate) const BUILT_IN: &str = "auto";
/// An assumed round trip is only used if the real one could be this many times as long without mattering.
const SAFETY_FACTOR: u64 = 3;

/// The indices of two sites, with the lower one first.
pub(crate) type Pair = (usize, usize);

impl Plan {
    /// Returns every pair of sites: (0, 1), (0, 2), (1, 2), (0, 3) and so on.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = Pair> + use<> {
        (0..self.sites.len()).flat_map(|high| (0..high).map(move |low| (low, high)))
    }

    /// Returns the round trip between servers at two sites, or between two servers at one site. It's zero for
    /// a missing one, which no result is based on.
    pub(crate) fn round_trip(&self, one: usize, other: usize) -> Span {
        if one == other {
            return BETWEEN_ZONES;
        }
        self.known_round_trip((one.min(other), one.max(other))).unwrap_or_default()
    }

    /// Returns the user's own round trip or else the built-in one, or `None` if the user has to supply it.
    pub(crate) fn known_round_trip(&self, pair: Pair) -> Option<Span> {
        self.measured_round_trip(pair).or_else(|| {
            let (one, other) = self.locations(pair)?;
            Some(one.round_trip(other)).filter(|assumed| self.can_assume(*assumed))
        })
    }

    pub(crate) fn own_round_trip(&self, (low, high): Pair) -> Option<Span> {
        self.round_trips.get(pair_count(high) + low).copied().flatten()
    }

    pub(crate) fn missing_round_trips(&self) -> Vec<Pair> {
        self.pairs().filter(|pair| self.known_round_trip(*pair).is_none()).collect()
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.pairs().all(|pair| self.known_round_trip(pair).is_some())
    }

    /// Returns the locations of two sites, or `None` if either has a name of the user's own.
    pub(crate) fn locations(&self, (one, other): Pair) -> Option<(Location, Location)> {
        Some((self.sites[one].location?, self.sites[other].location?))
    }

    fn measured_round_trip(&self, pair: Pair) -> Option<Span> {
        self.own_round_trip(pair).or_else(|| {
            let (one, other) = self.locations(pair)?;
            (!one.is_neighbour_of(other)).then(|| one.round_trip(other))
        })
    }

    /// Returns true if the advice doesn't depend on an assumed round trip being right. The guidance only
    /// concerns the longest round trip.
    fn can_assume(&self, assumed: Span) -> bool {
        let worst = Span(SAFETY_FACTOR * assumed.0);
        let is_longer = |pair| self.measured_round_trip(pair).is_some_and(|measured| measured >= worst);
        self.system.is_suited_to(worst) || self.pairs().any(is_longer)
    }
}

impl System {
    /// Returns true if the default timeout meets the vendor's guidance at this round trip.
    fn is_suited_to(&self, round_trip: Span) -> bool {
        let is_too_far =
            matches!(self.distance_limit, Some(DistanceLimit::RoundTrip(limit)) if round_trip >= limit);
        !is_too_far && self.minimum(round_trip) <= self.default
    }
}
