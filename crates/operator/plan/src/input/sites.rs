//! Turns the regions of a plan into failure domains.
//!
//! Every distinct region or zone is its own failure domain, even if two are in the same city. Sites are
//! merged only when the plan can't be read otherwise, and then with a warning.

use super::spelling::suggestion;
use super::tokens::is_number;
use super::{Builder, SETTINGS};
use crate::plan::{DEFAULT_REGION, MAX_SERVERS, MAX_SITES, Plan, Site, pair_count};
use crate::regions::{Location, NameKind, known_names};
use protocol::phrase::{counted, listed};

const MAX_NAME_LENGTH: usize = 24;

/// A region as the user wrote it.
#[derive(Clone)]
pub(super) struct SiteInput {
    pub(super) line: usize,
    pub(super) name: String,
    pub(super) count: Option<String>,
}

impl SiteInput {
    fn is_bare_number(&self) -> bool {
        self.count.is_none() && is_number(&self.name)
    }

    fn with_count(&self, number: &SiteInput) -> Option<SiteInput> {
        let fits = self.count.is_none() && !self.is_bare_number() && number.is_bare_number();
        fits.then(|| SiteInput { count: Some(number.name.clone()), ..self.clone() })
    }

    fn validated(&self) -> Result<Site, String> {
        let name = &self.name;
        let count = self.count.as_deref().unwrap_or("1");
        let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
        let is_too_long = name.len() > MAX_NAME_LENGTH && Location::named(name).is_none();
        if name.is_empty() || is_too_long || !name.bytes().all(is_allowed) {
            return Err(format!(
                "“{name}” isn't a valid region name: use up to {MAX_NAME_LENGTH} letters, digits and hyphens"
            ));
        }

        match count.parse().ok().filter(|servers| (1..=MAX_SERVERS).contains(servers)) {
            Some(servers) => Ok(Site::new(name, servers)),
            None if Location::named(name).is_some() || count.len() <= 2 && is_number(count) => Err(format!(
                "“{count}” isn't a valid number of servers: a region can have 1 to {MAX_SERVERS}"
            )),
            None => Err(format!(
                "“{name}={count}” is neither a region with 1 to {MAX_SERVERS} servers nor a setting ({SETTINGS})"
            )),
        }
    }
}

/// Returns true if two sites have the same name, or one is a city and the other a synonym for it.
fn is_same_site(one: &Site, other: &Site) -> bool {
    let is_synonym = |place: &Site, region: &Site| {
        region.location.and_then(Location::synonym_key).is_some_and(|key| key == place.key)
    };
    one.key == other.key || is_synonym(one, other) || is_synonym(other, one)
}

impl Plan {
    /// Finds the site with the given name or, failing that, the first one in the same region or place.
    pub(crate) fn find_site(&self, name: &str) -> Result<usize, String> {
        let wanted = Site::new(name, 0);
        let place = |site: &Site| site.location.and_then(Location::synonym_key);
        let find = |matches: &dyn Fn(&Site) -> bool| self.sites.iter().position(matches);
        find(&|site| site.key == name)
            .or_else(|| find(&|site| site.region() == wanted.region()))
            .or_else(|| find(&|site| place(site).is_some() && place(site) == place(&wanted)))
            .ok_or_else(|| format!("the plan has no servers in “{name}”"))
    }
}

impl Builder {
    /// Adds sites. A region that's already in the plan has its servers replaced, but repeats within `written`
    /// add up.
    pub(super) fn add_sites(&mut self, written: Vec<SiteInput>) {
        let mut replaceable = vec![true; self.plan.sites.len()];
        for entry in self.with_counts(written) {
            let Some(site) = self.report(entry.line, entry.validated()) else { continue };
            let existing = self.plan.sites.iter().position(|other| is_same_site(other, &site));
            let replaced = existing.filter(|index| replaceable.get_mut(*index).is_some_and(std::mem::take));
            let removed = replaced.map_or(0, |index| self.plan.sites[index].servers);

            if self.plan.servers() - removed + site.servers > MAX_SERVERS {
                self.errors.push((entry.line, format!("a plan can have at most {MAX_SERVERS} servers")));
            } else if let Some(existing) = existing.map(|index| &mut self.plan.sites[index]) {
                existing.servers = existing.servers - removed + site.servers;
                if existing.key != site.key && replaced.is_none() {
                    self.plan.warnings.push(format!(
                        "{} and {} are counted as one region. If they're separate, use their cloud region names.",
                        existing.key, site.key
                    ));
                }
            } else {
                self.plan.sites.push(site);
            }
        }
    }

    /// Reads bare numbers as server counts: `5`, `paris 2 london 1`, or `2 paris 1 london`.
    fn with_counts(&mut self, written: Vec<SiteInput>) -> Vec<SiteInput> {
        let Some(number) = written.iter().find(|entry| entry.is_bare_number()) else { return written };

        // Numbers are valid region names, so `1 2 3 rtt=5,6,7` describes three regions.
        if written.len() > 1 && pair_count(written.len()) == self.plan.round_trips.len() {
            return written;
        }
        if written.len() == 1 && self.plan.sites.len() <= 1 {
            let name = self.plan.sites.first().map_or(DEFAULT_REGION, |site| &site.key).to_owned();
            return vec![SiteInput { line: number.line, name, count: Some(number.name.clone()) }];
        }

        let paired = |name: usize, count: usize| -> Option<Vec<SiteInput>> {
            written.chunks(2).map(|pair| pair.get(name)?.with_count(pair.get(count)?)).collect()
        };
        paired(0, 1).or_else(|| paired(1, 0)).unwrap_or_else(|| {
            let SiteInput { line, name, .. } = number;
            let error =
                format!("it's unclear which region “{name}” belongs to; write it as in virginia={name}");
            self.errors.push((*line, error));
            written.iter().filter(|entry| !entry.is_bare_number()).cloned().collect()
        })
    }

    /// Makes the sites agree with the limit on their number and with the round trips that were given.
    pub(super) fn fit_sites(&mut self, sites_line: usize, round_trips_line: usize) {
        let given = self.plan.round_trips.len();
        let fits =
            |sites: &[Site]| sites.len() <= MAX_SITES && (given == 0 || given == pair_count(sites.len()));
        if fits(&self.plan.sites) {
            return;
        }

        // Stored plans may count all regions in a city as one, and give round trips accordingly.
        let by_place = merged(&self.plan.sites, Location::synonym_key);
        let by_region =
            merged(&self.plan.sites, |location| (location.kind != NameKind::City).then_some(location.region));

        let is_too_many = self.plan.sites.len() > MAX_SITES;
        if let Some((sites, groups)) = [by_place, by_region].into_iter().find(|(sites, _)| fits(sites)) {
            let reason = if is_too_many {
                format!("a plan can have at most {MAX_SITES} regions or zones")
            } else {
                format!("rtt gives only {}", counted(given, "round trip"))
            };
            let warning = |names| format!("{names} are counted as one failure domain because {reason}.");
            self.plan.warnings.extend(groups.into_iter().map(warning));
            self.plan.sites = sites;
        } else if is_too_many {
            self.errors.push((sites_line, format!("a plan can have at most {MAX_SITES} regions")));
            self.plan.sites.truncate(MAX_SITES);
            self.plan.round_trips.clear();
        } else {
            let sites = self.plan.sites.len();
            let error = format!(
                "rtt gives {}, but a plan with {} needs {}: one for each pair, or “auto” for a built-in one \
                 (commas only separate round trips, so write 1.5 and 1200)",
                counted(given, "round trip"),
                counted(sites, "region"),
                pair_count(sites)
            );
            self.errors.push((round_trips_line, error));
            self.plan.round_trips.clear();
        }
    }

    /// Reports names that aren't known. That's an error only if the plan needs their round trips.
    pub(super) fn check_names(&mut self, was_rtt_given: bool, line_of: impl Fn(&str) -> usize) {
        let plan = &mut self.plan;
        let has_round_trips = !plan.round_trips.is_empty();
        for name in plan.sites.iter().filter(|site| site.location.is_none()).map(|site| &site.key) {
            let guess = suggestion(name, known_names());
            if plan.sites.len() > 1 && !has_round_trips {
                let guess = guess.map_or_default(|guess| format!(" (did you mean {guess}?)"));
                let error = format!(
                    "unknown region “{name}”{guess}; to use your own regions, give the round trips between \
                     them in milliseconds, as in rtt=23"
                );
                // If rtt was given but is invalid, that has already been reported.
                if !was_rtt_given {
                    self.errors.push((line_of(name), error));
                }
            } else if is_number(name) {
                plan.warnings
                    .push(format!("“{name}” is read as the name of a region, not a number of servers."));
            } else if let Some(guess) = guess.filter(|_| !has_round_trips) {
                plan.warnings.push(format!("“{name}” isn't a known region. Did you mean {guess}?"));
            }
        }
    }
}

/// Merges the sites that have the same group key. Also returns the member names of each merged group.
fn merged(sites: &[Site], group: impl Fn(Location) -> Option<&'static str>) -> (Vec<Site>, Vec<String>) {
    let mut result = Vec::new();
    let mut groups = Vec::new();
    for site in sites {
        let key = site.location.and_then(&group);
        let members: Vec<&Site> =
            sites.iter().filter(|other| other.location.and_then(&group) == key).collect();
        match key.filter(|_| members.len() > 1) {
            None => result.push(site.clone()),
            Some(key) if members[0] == site => {
                result.push(Site::new(key, members.iter().map(|member| member.servers).sum()));
                groups.push(listed(&members.iter().map(|member| member.key.as_str()).collect::<Vec<_>>()));
            }
            Some(_) => {}
        }
    }
    (result, groups)
}
