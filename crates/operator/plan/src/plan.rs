//! A plan: the system, its settings, and where its servers are. The `input` module builds one from text.

use crate::numbers::{compact, milliseconds};
use crate::regions::{BETWEEN_ZONES, Location, NameKind};
use crate::round_trips::BUILT_IN;
use crate::systems::{SYSTEMS, System, Timers};
use protocol::{Span, majority};

/// The most servers and regions in a plan, which is as many as the page can show.
pub(crate) const MAX_SERVERS: u8 = 9;
pub(crate) const MAX_SITES: usize = 5;
/// Where the servers are if the plan doesn't say.
pub(crate) const DEFAULT_REGION: &str = "virginia";
const DEFAULT_STALL: Span = Span::ms(300);

/// A group of servers that fail together: a region, an availability zone, or a data centre the user named.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Site {
    /// Its name in the plan.
    pub(crate) key: String,
    pub(crate) servers: u8,
    /// `None` if the name is the user's own.
    pub(crate) location: Option<Location>,
}

impl Site {
    pub(crate) fn new(key: &str, servers: u8) -> Site {
        Site { key: key.to_owned(), servers, location: Location::named(key) }
    }

    /// Returns the display name. Cloud regions and zones keep the names their users know.
    pub(crate) fn name(&self) -> &str {
        match self.location {
            Some(Location { kind: NameKind::Place | NameKind::City, city, .. }) => city,
            _ => &self.key,
        }
    }

    /// Returns an identifier for the site's region, which is the same for all zones of that region.
    pub(crate) fn region(&self) -> &str {
        self.location.map_or(&self.key, |location| location.region)
    }

    pub(crate) fn is_zone(&self) -> bool {
        self.location.is_some_and(Location::is_zone)
    }
}

/// A cluster to simulate.
#[derive(Clone, Debug)]
pub struct Plan {
    pub(crate) system: &'static System,
    pub(crate) sites: Vec<Site>,
    /// The value of the system's setting: a timeout in milliseconds, or a multiplier.
    pub(crate) value: u32,
    /// The longest stall that the leader should survive.
    pub(crate) stall: Span,
    /// The index of the leader's site.
    pub(crate) leader_site: usize,
    /// The user's own round trips in the order of [`Plan::pairs`], with `None` for a built-in one. Empty if the
    /// plan has no `rtt`.
    pub(crate) round_trips: Vec<Option<Span>>,
    /// Interpretations of the input that may not be what the user meant.
    pub(crate) warnings: Vec<String>,
    /// Mistakes in the input. Only [`Plan::read_leniently`] returns a plan that has any.
    pub(crate) errors: Vec<String>,
}

impl Default for Plan {
    /// Three etcd servers in Virginia.
    fn default() -> Plan {
        let system = &SYSTEMS[0];
        Plan {
            system,
            sites: vec![Site::new(DEFAULT_REGION, 3)],
            value: system.default,
            stall: DEFAULT_STALL,
            leader_site: 0,
            round_trips: Vec::new(),
            warnings: Vec::new(),
            errors: Vec::new(),
        }
    }
}

/// Returns the number of pairs among the given number of sites.
pub(crate) fn pair_count(sites: usize) -> usize {
    sites * sites.saturating_sub(1) / 2
}

impl Plan {
    /// Returns the canonical text of the plan, as used in links. Default settings are omitted.
    pub fn canonical_text(&self) -> String {
        let sites: Vec<String> =
            self.sites.iter().map(|site| format!("{}={}", site.key, site.servers)).collect();
        let mut parts = vec![self.system.key.to_owned(), sites.join(",")];

        if self.value != self.system.default {
            parts.push(self.system.assignment(self.value));
        }
        if self.stall != DEFAULT_STALL {
            parts.push(format!("pause={}", compact(self.stall)));
        }
        if self.leader_site > 0 {
            parts.push(format!("leads={}", self.sites[self.leader_site].key));
        }
        // Without `rtt`, a region of the user's own would be read as a misspelling.
        if self.round_trips.iter().any(Option::is_some) || !self.is_complete() {
            let spelt = |pair| self.own_round_trip(pair).map_or(BUILT_IN.to_owned(), milliseconds);
            let round_trips: Vec<String> = self.pairs().map(spelt).collect();
            parts.push(format!("rtt={}", round_trips.join(",")));
        }

        parts.join("/")
    }

    /// Returns the total number of servers.
    pub(crate) fn servers(&self) -> u8 {
        self.sites.iter().map(|site| site.servers).sum()
    }

    /// Returns true if a quorum remains after losing the given number of servers.
    pub(crate) fn survives_losing(&self, servers: u8) -> bool {
        usize::from(self.servers() - servers) >= majority(self.servers().into())
    }

    /// Returns a site in a region whose loss, with all its zones, would leave no quorum.
    pub(crate) fn critical_region(&self) -> Option<&Site> {
        self.sites.iter().find(|site| {
            let zones = self.sites.iter().filter(|other| other.region() == site.region());
            !self.survives_losing(zones.map(|zone| zone.servers).sum())
        })
    }

    /// Returns the site index of each server.
    pub(crate) fn server_sites(&self) -> Vec<usize> {
        let repeated = |(index, site): (usize, &Site)| std::iter::repeat_n(index, usize::from(site.servers));
        self.sites.iter().enumerate().flat_map(repeated).collect()
    }

    /// Returns the number of a site's first server, counting from 1.
    pub(crate) fn first_server(&self, site: usize) -> u8 {
        self.sites[..site].iter().map(|site| site.servers).sum::<u8>() + 1
    }

    pub(crate) fn longest_round_trip(&self) -> Span {
        self.pairs().map(|(one, other)| self.round_trip(one, other)).max().unwrap_or(BETWEEN_ZONES)
    }

    /// Returns the round trip within which a leader at the given site can hear from a quorum.
    pub(crate) fn quorum_round_trip(&self, leader: usize) -> Span {
        let mut round_trips: Vec<Span> =
            self.server_sites().into_iter().map(|site| self.round_trip(leader, site)).collect();
        // The leader counts towards its own quorum without a round trip.
        round_trips[usize::from(self.first_server(leader) - 1)] = Span(0);
        round_trips.sort_unstable();
        round_trips[majority(round_trips.len()) - 1]
    }

    pub(crate) fn timers(&self, value: u32) -> Timers {
        self.system.timers(value)
    }
}
