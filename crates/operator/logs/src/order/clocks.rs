//! Works out the offsets that put different servers' lines in order. They never change a printed time.
//!
//! A clock only gets an offset if it's in another time zone, or if an effect would otherwise precede its cause.
//! Any other delay between an election and its discovery may be real.

use super::causality::{Constraint, LineIndex};
use crate::MAX_SKEW;
use crate::line::{Line, Location, Role};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

// Times and shifts are in microseconds.
const SECOND: i64 = 1_000_000;
/// Events this close together count as simultaneous, and clocks this close as agreeing.
pub(crate) const TOLERANCE: i64 = 3 * SECOND / 2;
/// Nearly all time zones are a multiple of this apart.
const ZONE_STEP: i64 = 30 * 60 * SECOND;
const MAX_ZONE_DIFFERENCE: i64 = 26 * 60 * 60 * SECOND;
/// How many of each log's last elections and discoveries are compared.
const MAX_MOMENTS: usize = 16;

/// The offsets of the servers' clocks.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clocks {
    /// What is added to each server's timestamps to order them. It's 0 for the clock that most servers agree with.
    pub(crate) shifts: Vec<i64>,
    /// The line that called for the largest offset.
    pub(crate) evidence: Option<Location>,
    /// A number for each server, which is the same for those whose clocks are known to agree.
    groups: Vec<usize>,
}

/// A server's election, or its discovery of a leader.
#[derive(Clone, Copy)]
struct Sighting {
    clock: usize,
    at: i64,
    location: Location,
    is_election: bool,
    leader: Option<NodeId>,
    term: Option<u64>,
}

impl Sighting {
    /// Returns true if this may be the discovery of the leader that was elected in another sighting.
    fn may_discover(&self, election: &Sighting) -> bool {
        !self.is_election
            && election.is_election
            && self.leader.is_none_or(|leader| Some(leader) == election.leader)
            && self.term.zip(election.term).is_none_or(|(own, elected)| own == elected)
    }
}

/// The least that an effect's clock must be shifted by, relative to its cause's.
struct Bound {
    cause: usize,
    effect: usize,
    shift: i64,
    /// The line of the effect.
    location: Location,
}

impl Bound {
    fn contradicts(&self, other: &Bound) -> bool {
        (self.cause, self.effect) == (other.effect, other.cause)
            && self.shift.saturating_add(other.shift) > TOLERANCE
    }
}

impl Clocks {
    /// Returns the time by which a line is ordered.
    pub(super) fn time(&self, line: &Line) -> Option<i64> {
        Some(line.at?.saturating_add(self.shifts[line.server.slot()]))
    }

    /// Returns true if the logs show that two servers' shifted times can be compared.
    pub(crate) fn agree(&self, one: NodeId, other: NodeId) -> bool {
        self.groups[one.slot()] == self.groups[other.slot()]
    }

    pub(super) fn align(streams: &[Vec<Line>], constraints: &[Constraint], servers: usize) -> Clocks {
        // The servers in one stream share a clock.
        let mut clock_of: Vec<usize> = (0..servers).collect();
        for lines in streams {
            lines.iter().for_each(|line| clock_of[line.server.slot()] = clock_of[lines[0].server.slot()]);
        }

        let sightings: Vec<Sighting> = streams.iter().flat_map(|lines| sightings(lines, &clock_of)).collect();
        let mut bounds = bounds(streams, constraints, &clock_of);
        // A leader may return with a new log and followers that don't name it, which only the terms reveal.
        let handovers = handovers(&sightings, servers);
        if !handovers.iter().any(|handover| bounds.iter().any(|bound| bound.contradicts(handover))) {
            bounds.extend(handovers);
        }

        let groups = (0..servers).collect();
        let mut matcher = Matcher { sightings, bounds, shifts: vec![0; servers], groups, largest: None };
        while matcher.join_two_groups() {}
        matcher.satisfy_bounds();
        let Matcher { shifts, groups, largest, .. } = matcher;

        // The shifts are relative so far. Anchor them at the median, so that most clocks stay as they are.
        let writers: BTreeSet<usize> = streams.iter().flatten().map(|line| line.server.slot()).collect();
        let mut sorted: Vec<i64> = writers.iter().map(|writer| shifts[clock_of[*writer]]).collect();
        sorted.sort_unstable();
        let median = sorted.get(sorted.len().saturating_sub(1) / 2).copied().unwrap_or(0);
        let shift = |server| {
            if writers.contains(&server) { shifts[clock_of[server]].saturating_sub(median) } else { 0 }
        };
        let groups = clock_of.iter().map(|clock| groups[*clock]).collect();
        Clocks { shifts: Vec::from_fn(servers, shift), evidence: largest.map(|(_, line)| line), groups }
    }
}

/// Returns the strictest bound for each pair of clocks.
fn bounds(streams: &[Vec<Line>], constraints: &[Constraint], clock_of: &[usize]) -> Vec<Bound> {
    let clock_and_time = |(stream, index): LineIndex| {
        let line = &streams[stream][index];
        Some((clock_of[line.server.slot()], line.own_time()?, line.location))
    };

    let mut bounds: Vec<Bound> = Vec::new();
    for ((cause, before, _), (effect, after, location)) in
        constraints.iter().filter_map(|(cause, effect)| clock_and_time(*cause).zip(clock_and_time(*effect)))
    {
        // Some programs log whole seconds, so the effect may have happened later in that second.
        let latest = if after % SECOND == 0 { after.saturating_add(SECOND - 1) } else { after };
        let shift = before.saturating_sub(if before > latest { after } else { latest });
        match bounds.iter_mut().find(|bound| (bound.cause, bound.effect) == (cause, effect)) {
            Some(bound) if shift > bound.shift => *bound = Bound { cause, effect, shift, location },
            None if cause != effect => bounds.push(Bound { cause, effect, shift, location }),
            _ => {}
        }
    }

    bounds
}

/// Returns the last lines of a text log in which its server takes office or finds a leader.
fn sightings(lines: &[Line], clock_of: &[usize]) -> Vec<Sighting> {
    let mut sightings: Vec<Sighting> = Vec::new();
    let mut is_searching = false;
    let mut is_settled = false;

    for line in lines.iter().filter(|line| line.is_sparse) {
        let is_election = line.role == Some(Role::Leader);
        let leader = if is_election { Some(line.server) } else { line.leader };
        let follows = line.role == Some(Role::Follower) && (is_searching || line.unresolved_leader.is_some());
        if line.shows_no_leader() || line.lifecycle.is_some() {
            is_searching = line.lifecycle.is_none();
            is_settled = false;
        } else if let Some(at) = line.own_time().filter(|_| leader.is_some() || follows) {
            let is_new_leader =
                leader.is_some() && sightings.last().is_some_and(|last| last.leader != leader);
            if !is_settled || is_new_leader {
                let term = line.term.filter(|_| leader.is_some() && !line.is_ambiguous);
                let clock = clock_of[line.server.slot()];
                sightings.push(Sighting { clock, at, location: line.location, is_election, leader, term });
            }
            is_settled = true;
        }
    }

    sightings.split_off(sightings.len().saturating_sub(MAX_MOMENTS))
}

/// Lets the order within each log stand in for terms. If a quorum's logs list the same leaders in the same order,
/// and the others only end sooner, they describe the same elections. Each victory then precedes the reports of it.
fn handovers(sightings: &[Sighting], servers: usize) -> Vec<Bound> {
    let mut named: Vec<Sighting> = sightings.iter().copied().filter(|seen| seen.leader.is_some()).collect();
    named.sort_by_key(|seen| (seen.clock, seen.at));
    named.dedup_by_key(|seen| (seen.clock, seen.leader));
    let logs: Vec<&[Sighting]> = named.chunk_by(|one, next| one.clock == next.clock).collect();

    let longest = logs.iter().copied().max_by_key(|log| log.len()).unwrap_or_default();
    let is_prefix =
        |log: &&[Sighting]| log.iter().zip(longest).all(|(own, other)| own.leader == other.leader);
    let complete = logs.iter().filter(|log| log.len() == longest.len()).count();
    // If a leader comes back, a shorter log could match in more than one place.
    let leaders: BTreeSet<_> = longest.iter().map(|seen| seen.leader).collect();
    if complete * 2 <= servers || leaders.len() < longest.len() || !logs.iter().all(is_prefix) {
        return Vec::new();
    }

    let bound = |log: &[Sighting], turn: usize| {
        let winner = logs.iter().find(|log| log.get(turn).is_some_and(|seen| seen.is_election))?;
        let delay = |turn: usize| winner[turn].at.saturating_sub(log[turn].at);
        let is_late = |turn: usize| delay(turn) > MAX_SKEW.cast_signed();

        // A log may begin with a re-election, or record a victory late, so one delay doesn't show a wrong clock.
        let is_wrong = if turn == 0 { winner[0].at > log.get(1)?.at } else { (0..=turn).all(is_late) };
        let Sighting { clock: effect, location, .. } = log[turn];
        is_wrong.then_some(Bound { cause: winner[turn].clock, effect, shift: delay(turn), location })
    };
    logs.iter().flat_map(|log| (0..log.len()).filter_map(|turn| bound(log, turn))).collect()
}

/// Joins groups of clocks that are known to agree once shifted, until nothing links any two groups.
struct Matcher {
    sightings: Vec<Sighting>,
    bounds: Vec<Bound>,
    shifts: Vec<i64>,
    /// The group of each clock.
    groups: Vec<usize>,
    /// The size of the largest shift so far, and the line that called for it.
    largest: Option<(u64, Location)>,
}

impl Matcher {
    /// Shifts the clocks just far enough that no effect precedes its cause. This is Bellman-Ford, and the fixed
    /// number of rounds also ends it if the bounds are contradictory.
    fn satisfy_bounds(&mut self) {
        let Matcher { bounds, shifts, groups, largest, .. } = self;
        for _ in 0..shifts.len() {
            for &Bound { cause, effect, shift, location } in &*bounds {
                let missing = shifts[cause].saturating_add(shift).saturating_sub(shifts[effect]).max(0);
                *largest = (*largest).max(Some((missing.unsigned_abs(), location)));

                // A large shift also applies to the clocks that agree with this one.
                let moves_group = missing > TOLERANCE && groups[effect] != groups[cause];
                for (clock, own) in shifts.iter_mut().enumerate() {
                    if clock == effect || (moves_group && groups[clock] == groups[effect]) {
                        *own = own.saturating_add(missing);
                    }
                }
            }
        }
    }

    /// Joins the two groups that match best. Agreeing groups go first. Returns false if none match.
    fn join_two_groups(&mut self) -> bool {
        let groups: BTreeSet<usize> =
            self.sightings.iter().map(|sighting| self.groups[sighting.clock]).collect();
        let pairs = groups.iter().flat_map(|fixed| groups.range(fixed + 1..).map(|moved| (*fixed, *moved)));
        let matches = pairs.filter_map(|(fixed, moved)| Some((self.best_shift(fixed, moved)?, fixed, moved)));
        let best = matches.max_by_key(|((support, shift, _), ..)| (*shift == 0, *support));
        let Some(((_, shift, line), fixed, moved)) = best else { return false };
        self.largest = self.largest.max(Some((shift.unsigned_abs(), line)));

        for (group, own) in self.groups.iter_mut().zip(&mut self.shifts).filter(|(group, _)| **group == moved)
        {
            *group = fixed;
            *own = own.saturating_add(shift);
        }
        true
    }

    /// Returns the difference in time zone, preferably none, at which two groups have elections in common. The
    /// result is the number of those elections, the shift of the group `moved`, and the line of one election.
    fn best_shift(&self, fixed: usize, moved: usize) -> Option<(usize, i64, Location)> {
        let allowed = self.min_shift(fixed, moved)..=self.min_shift(moved, fixed).saturating_neg();
        let count =
            |group| self.sightings.iter().filter(|sighting| self.groups[sighting.clock] == group).count();
        // Long logs match here and there by chance.
        let needed = count(fixed).min(count(moved)).div_ceil(2);

        self.common_elections(fixed, moved)
            .into_iter()
            .filter_map(|(shift, elections)| Some((elections.len(), shift, *elections.last()?)))
            .filter(|(support, shift, _)| allowed.contains(shift) && (*shift == 0 || *support >= needed))
            .max_by_key(|(support, shift, _)| (*shift == 0, *support))
    }

    /// Returns a sighting's time by the common clock of its group.
    fn time(&self, sighting: &Sighting) -> i64 {
        sighting.at.saturating_add(self.shifts[sighting.clock])
    }

    /// Returns the elections that both groups would have logged at the same time, for each difference in time zone.
    fn common_elections(&self, fixed: usize, moved: usize) -> BTreeMap<i64, BTreeSet<Location>> {
        // A discovery that doesn't name its leader is about the election at that time, if there is one.
        let is_explained = |sighting: &Sighting| {
            sighting.leader.is_none()
                && self.sightings.iter().any(|election| {
                    self.groups[election.clock] == self.groups[sighting.clock]
                        && sighting.may_discover(election)
                        && self.time(sighting).abs_diff(self.time(election)) <= TOLERANCE.unsigned_abs()
                })
        };

        let mut elections: BTreeMap<i64, BTreeSet<Location>> = BTreeMap::new();
        for discovery in self.sightings.iter().filter(|sighting| !is_explained(sighting)) {
            for election in self.sightings.iter().filter(|election| discovery.may_discover(election)) {
                let lag = self.time(discovery).saturating_sub(self.time(election));
                let shift = match (self.groups[election.clock], self.groups[discovery.clock]) {
                    groups if groups == (fixed, moved) => lag.saturating_neg(),
                    groups if groups == (moved, fixed) => lag,
                    _ => continue,
                };
                if let Some(zone) = time_zone(shift) {
                    elections.entry(zone).or_default().insert(election.location);
                }
            }
        }

        elections
    }

    /// Returns the smallest shift of the group `moved` that causality allows.
    fn min_shift(&self, fixed: usize, moved: usize) -> i64 {
        let remaining = |&Bound { cause, effect, shift, .. }: &Bound| {
            let shift = shift.saturating_add(self.shifts[cause]).saturating_sub(self.shifts[effect]);
            ((self.groups[cause], self.groups[effect]) == (fixed, moved)).then_some(shift)
        };
        self.bounds.iter().filter_map(remaining).max().unwrap_or(i64::MIN).saturating_sub(TOLERANCE)
    }
}

/// Returns the difference between two time zones that a shift amounts to, if it does. That includes 0.
fn time_zone(shift: i64) -> Option<i64> {
    let nearest = shift.saturating_add(ZONE_STEP / 2).div_euclid(ZONE_STEP).saturating_mul(ZONE_STEP);
    let is_zone = nearest.saturating_abs() <= MAX_ZONE_DIFFERENCE;
    (is_zone && nearest.abs_diff(shift) <= TOLERANCE.unsigned_abs()).then_some(nearest)
}
