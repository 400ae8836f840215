//! Resolves the names of cities, cloud regions and availability zones, and estimates round trips between
//! them.

mod table;

use protocol::Span;
pub use table::PLACES;
use table::ROUND_TRIPS;

/// The round trip between availability zones of one region. Azure states less than 2 ms.
pub(crate) const BETWEEN_ZONES: Span = Span::ms(1);
/// The assumed round trip between two regions in one city.
const WITHIN_CITY: Span = Span::ms(2);
/// The assumed round trip between two cities that share a [`Place`].
const BETWEEN_NEIGHBOURS: Span = Span::ms(10);

/// A cloud region: its name, and the city or state it's in.
pub type Region = (&'static str, &'static str);

/// A location with measured round-trip times, which also apply to the cloud regions near it.
#[derive(Clone, Copy, Debug)]
pub struct Place {
    /// Its name in a plan.
    pub key: &'static str,
    /// Its display name.
    pub name: &'static str,
    /// The regions that `key` is a synonym for. Stored plans depend on this list, so add to `others` instead.
    synonyms: &'static [Region],
    others: &'static [Region],
}

impl Place {
    /// Returns the AWS, Google Cloud and Azure regions that use this location's round-trip times.
    pub fn regions(&self) -> impl Iterator<Item = Region> {
        self.synonyms.iter().chain(self.others).copied()
    }
}

/// The kind of name that identified a [`Location`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NameKind {
    /// The key of a [`Place`]: `virginia`.
    Place,
    /// A cloud region that the key of its [`Place`] is a synonym for: `us-east-1`.
    Synonym,
    /// Any other cloud region: `us-east-2`.
    Region,
    /// The city or state of a cloud region: `oregon`.
    City,
    /// An availability zone: `us-east-1a`.
    Zone,
}

/// What a known name refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    pub(crate) kind: NameKind,
    /// An index into [`PLACES`].
    pub(crate) place: usize,
    /// Identifies the region. All zones of a region have the same value.
    pub(crate) region: &'static str,
    pub(crate) city: &'static str,
}

impl Location {
    /// Looks up a lower-case name.
    pub(crate) fn named(name: &str) -> Option<Location> {
        Location::region(name).or_else(|| Location::zone(name))
    }

    fn region(name: &str) -> Option<Location> {
        PLACES.iter().enumerate().find_map(|(index, place)| {
            let found = |kind, (region, city): Region| Location { kind, place: index, region, city };
            let named = |regions: &[Region]| regions.iter().copied().find(|(key, _)| *key == name);
            let city = || place.regions().find(|(_, city)| is_key_of(name, city));
            (place.key == name)
                .then(|| found(NameKind::Place, (place.key, place.name)))
                .or_else(|| Some(found(NameKind::Synonym, named(place.synonyms)?)))
                .or_else(|| Some(found(NameKind::Region, named(place.others)?)))
                .or_else(|| city().map(|(_, city)| found(NameKind::City, (city, city))))
        })
    }

    /// Recognises zones as AWS (`us-east-1a`), Google Cloud (`us-east4-a`) and Azure (`eastus-1`) name them.
    fn zone(name: &str) -> Option<Location> {
        let region = match name.rsplit_once('-') {
            Some((region, zone)) if zone.len() == 1 => region,
            _ => name.strip_suffix(|letter| matches!(letter, 'a'..='f'))?,
        };
        let location = Location::region(region)?;
        let is_cloud_region = matches!(location.kind, NameKind::Synonym | NameKind::Region);
        is_cloud_region.then_some(Location { kind: NameKind::Zone, ..location })
    }

    pub(crate) fn is_zone(self) -> bool {
        self.kind == NameKind::Zone
    }

    /// Returns the key of the [`Place`], if that key is this name or a synonym for it.
    pub(crate) fn synonym_key(self) -> Option<&'static str> {
        matches!(self.kind, NameKind::Place | NameKind::Synonym).then_some(PLACES[self.place].key)
    }

    /// Returns true for two regions that share a [`Place`], so that the round trip between them isn't measured.
    pub(crate) fn is_neighbour_of(self, other: Location) -> bool {
        self.place == other.place && self.region != other.region
    }

    /// Returns the measured round trip to another location, or an assumed one if both share a [`Place`].
    pub(crate) fn round_trip(self, other: Location) -> Span {
        let low = self.place.min(other.place);
        let high = self.place.max(other.place);
        match ROUND_TRIPS[high].get(low) {
            Some(milliseconds) => Span::ms(u64::from(*milliseconds)),
            None if self.region == other.region => BETWEEN_ZONES,
            None if self.city == other.city => WITHIN_CITY,
            None => BETWEEN_NEIGHBOURS,
        }
    }
}

/// Returns true if `key` is how a plan spells `city`: `los-angeles` for Los Angeles.
fn is_key_of(key: &str, city: &str) -> bool {
    key.bytes().eq(city.bytes().map(|byte| if byte == b' ' { b'-' } else { byte.to_ascii_lowercase() }))
}

/// Returns the names of all locations and cloud regions.
pub(crate) fn known_names() -> impl Iterator<Item = &'static str> {
    let regions = PLACES.iter().flat_map(Place::regions).map(|(key, _)| key);
    PLACES.iter().map(|place| place.key).chain(regions)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn round_trip(one: &str, other: &str) -> u64 {
        let [one, other] = [one, other].map(|name| Location::named(name).expect(name));
        assert_eq!(one.round_trip(other), other.round_trip(one));
        one.round_trip(other).0 / 1_000
    }

    #[test]
    fn every_pair_of_places_has_a_round_trip() {
        assert_eq!(ROUND_TRIPS.len(), PLACES.len());
        assert!(ROUND_TRIPS.iter().enumerate().all(|(index, row)| row.len() == index));
    }

    #[test]
    fn no_name_is_listed_twice() {
        for name in known_names() {
            assert_eq!(known_names().filter(|other| *other == name).count(), 1, "{name}");
        }
    }

    #[test]
    fn regions_cities_and_zones_resolve_to_the_nearest_place() {
        assert_eq!(round_trip("us-east-1", "ireland"), 74);
        assert_eq!(round_trip("us-east-1a", "oregon"), 78);
        assert_eq!(round_trip("eastus-2", "eastus2"), 10);
        assert_eq!(round_trip("mumbai", "europe-west1-b"), 140);
    }

    #[test]
    fn round_trips_within_a_place_depend_on_what_the_locations_share() {
        assert_eq!(round_trip("us-east-1a", "us-east-1b"), 1);
        assert_eq!(round_trip("us-east-1", "eastus"), 2);
        assert_eq!(round_trip("us-west-2", "westus2"), 10);
    }

    #[test]
    fn only_cloud_regions_have_zones() {
        for name in ["paris-1", "londona", "us-east-9", "dc-1"] {
            assert_eq!(Location::named(name), None, "{name}");
        }
    }
}
