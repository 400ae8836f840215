//! Schedules the trials for a plan and collects their results.
//!
//! The page shows results while they accumulate, so the headline figure is simulated first and each figure is
//! refined in later passes.

use crate::advice::Obstacle;
use crate::plan::Plan;
use crate::scenario;
use crate::systems::Guidance;
use crate::trial::{Crash, Trials};
use protocol::Span;

/// The number of trials in the first pass, which gives a quick estimate, and in the final one.
struct Passes {
    first: u32,
    total: u32,
}

/// Crashes for the chosen and recommended values.
const MAIN_CRASHES: Passes = Passes { first: 100, total: 1_000 };
const OTHER_CRASHES: Passes = Passes { first: 50, total: 200 };
const STALLS: Passes = Passes { first: 50, total: 150 };
/// A value is abandoned if none of this many crashes ends in recovery.
const GIVE_UP_AFTER: u32 = 20;
/// The most values to compare.
const MAX_ROWS: usize = 9;

/// The results for one value of the setting.
#[derive(Clone, Debug, Default)]
pub(crate) struct Row {
    pub(crate) value: u32,
    /// Why this value can't work at all. Such a value isn't simulated.
    pub(crate) obstacle: Option<Obstacle>,
    /// The failover times of the crashes that ended in recovery, in ascending order.
    failovers: Vec<Span>,
    /// The crashes that didn't, including those in which there was never a leader.
    pub(crate) failures: u32,
    pub(crate) leaderless: u32,
    pub(crate) stalls: u32,
    pub(crate) leaders_lost: u32,
    /// The seed of the slowest crash, and its failover time if it ended in recovery.
    worst: Option<(u64, Option<Span>)>,
}

impl Row {
    pub(crate) fn crashes(&self) -> u32 {
        u32::try_from(self.failovers.len()).unwrap_or(u32::MAX) + self.failures
    }

    fn is_abandoned(&self) -> bool {
        self.obstacle.is_some() || self.failovers.is_empty() && self.failures >= GIVE_UP_AFTER
    }

    /// Returns a percentile of the failover time, or `None` if that crash didn't end in recovery.
    pub(crate) fn percentile(&self, percent: usize) -> Option<Span> {
        let crashes = usize::try_from(self.crashes()).unwrap_or(usize::MAX);
        self.failovers.get(crashes * percent / 100).copied()
    }

    fn add_crash(&mut self, crash: Crash, seed: u64) {
        let time = if let Crash::Recovered(time) = crash { Some(time) } else { None };
        match time {
            Some(time) => self.failovers.insert(self.failovers.partition_point(|other| *other <= time), time),
            None => self.failures += 1,
        }

        self.leaderless += u32::from(crash == Crash::Leaderless);
        let badness = |time: Option<Span>| time.unwrap_or(Span(u64::MAX));
        if self.worst.is_none_or(|(_, worst)| badness(time) > badness(worst)) {
            self.worst = Some((seed, time));
        }
    }
}

/// A plan and its results so far.
#[derive(Clone)]
pub struct Study {
    pub(crate) plan: Plan,
    trials: &'static Trials,
    /// In ascending order of value.
    pub(crate) rows: Vec<Row>,
    /// Write latencies, indexed by the leader's site and then by the client's.
    pub(crate) writes: Vec<Vec<Span>>,
}

impl Study {
    /// Creates a study with no results yet.
    pub fn new(plan: Plan, trials: &'static Trials) -> Study {
        let row = |value| Row { value, obstacle: plan.obstacle(value), ..Row::default() };
        let rows = values_to_compare(&plan).into_iter().map(row).collect();
        Study { plan, trials, rows, writes: Vec::new() }
    }

    /// Switches to another plan. If only the value of the setting differs, the results so far are reused.
    pub fn set_plan(&mut self, plan: Plan) {
        let without_value =
            |plan: &Plan| Plan { value: plan.system.default, ..plan.clone() }.canonical_text();
        let mut next = Study::new(plan, self.trials);
        if without_value(&self.plan) == without_value(&next.plan) {
            next.writes = std::mem::take(&mut self.writes);
            for row in &mut next.rows {
                if let Some(known) = self.rows.iter_mut().find(|known| known.value == row.value) {
                    *row = std::mem::take(known);
                }
            }
        }
        *self = next;
    }

    /// Returns the row for a value, which must be one of those being compared.
    pub(crate) fn row(&self, value: u32) -> &Row {
        self.rows.iter().find(|row| row.value == value).unwrap_or(&self.rows[0])
    }

    /// Returns the row for the plan's own value.
    pub(crate) fn chosen(&self) -> &Row {
        self.row(self.plan.value)
    }

    /// Returns the write latency from a site, or `None` if it isn't known yet or the write never commits.
    pub(crate) fn write(&self, leader: usize, client: usize) -> Option<Span> {
        self.writes.get(leader)?.get(client).copied().filter(|_| self.plan.can_commit(leader))
    }

    /// Returns true once every value has had all its stall trials.
    pub(crate) fn has_all_stalls(&self) -> bool {
        self.rows.iter().all(|row| row.stalls >= STALLS.total || row.is_abandoned())
    }

    /// Runs up to the given number of trials. Returns true once the study is complete.
    pub fn work(&mut self, trials: u32) -> bool {
        (0..trials).any(|_| !self.step())
    }

    /// Runs the next trial. Returns false if there are none left.
    fn step(&mut self) -> bool {
        if !self.plan.is_complete() {
            return false;
        }

        // With fewer than three servers there's no failover, so only writes are simulated.
        let can_fail_over = self.plan.survives_losing(1);
        let chosen = Some(self.plan.value);
        if can_fail_over && self.crash(chosen, MAIN_CRASHES.first) {
            return true;
        }

        if self.writes.len() < self.plan.sites.len() {
            self.writes.push((self.trials.writes)(&self.plan, self.writes.len()));
            return true;
        }

        can_fail_over
            && (self.crash(None, OTHER_CRASHES.first)
                || self.stall(STALLS.first)
                || self.stall(STALLS.total)
                || self.crash(None, OTHER_CRASHES.total)
                || self.crash(chosen, MAIN_CRASHES.total)
                || self.advice().value().is_some_and(|value| self.crash(Some(value), MAIN_CRASHES.total)))
    }

    /// Runs a crash trial for the given value (or for any) if it has had fewer than `target`.
    fn crash(&mut self, value: Option<u32>, target: u32) -> bool {
        let is_due = |row: &&mut Row| {
            value.is_none_or(|value| value == row.value) && row.crashes() < target && !row.is_abandoned()
        };
        let Some(row) = self.rows.iter_mut().find(is_due) else { return false };
        let seed = u64::from(row.crashes()) + 1;
        row.add_crash((self.trials.crash)(&self.plan, row.value, seed), seed);
        true
    }

    /// Runs a stall trial for the first value that has had fewer than `target`.
    fn stall(&mut self, target: u32) -> bool {
        let Some(row) = self.rows.iter_mut().find(|row| row.stalls < target && !row.is_abandoned()) else {
            return false;
        };
        row.stalls += 1;
        row.leaders_lost +=
            u32::from(!(self.trials.survives_stall)(&self.plan, row.value, row.stalls.into()));
        true
    }

    pub(crate) fn has_worst(&self) -> bool {
        self.chosen().worst.is_some() && scenario::can_express(self.trials, &self.plan)
    }

    /// Returns the slowest crash with the plan's value as a scenario. Returns `None` if no crash was
    /// simulated, or if the timers are too long for a scenario.
    pub fn worst(&self) -> Option<String> {
        let row = self.chosen();
        let (seed, time) = row.worst.filter(|_| self.has_worst())?;
        Some(scenario::write(self.trials, &self.plan, seed, time, row.crashes()))
    }
}

/// Chooses the values to compare. They include the default, the plan's value, the lowest that the guidance
/// allows, and one that is comfortably long enough.
fn values_to_compare(plan: &Plan) -> Vec<u32> {
    let system = plan.system;
    let round_trip = plan.longest_round_trip();
    let mut values: Vec<u32> = system.round_values().chain([system.default, plan.value]).collect();
    values.sort_unstable();
    values.dedup();

    let minimum = system.minimum(round_trip);
    let first_where = |is_wanted: &dyn Fn(u32) -> bool| {
        values.iter().copied().find(|value| is_wanted(*value)).or(values.last().copied())
    };
    // Twice the stall, because some leaders step down after half a timeout.
    let is_ample = |value| plan.timers(value).min.0 > 2 * plan.stall.0.max(2 * round_trip.0);
    let landmarks = [
        Some(system.default),
        if let Guidance::Production(value) = system.guidance { Some(value) } else { None },
        first_where(&|value| value >= minimum),
        first_where(&|value| value >= minimum && is_ample(value)),
    ];

    let highest_landmark = landmarks.into_iter().flatten().max().unwrap_or_default();
    let is_essential = |value: &u32| *value == plan.value || landmarks.contains(&Some(*value));
    values.retain(|value| is_essential(value) || plan.obstacle(*value).is_none());

    // The recommendation is rarely above the landmarks, so the highest values go first, and then the lowest.
    while values.len() > MAX_ROWS {
        let highest = values.iter().rposition(|value| *value > highest_landmark && !is_essential(value));
        let Some(index) = highest.or_else(|| values.iter().position(|value| !is_essential(value))) else {
            break;
        };
        values.remove(index);
    }
    values
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::systems::SYSTEMS;

    #[test]
    fn the_compared_values_include_the_default_and_one_that_meets_the_guidance() {
        for system in SYSTEMS {
            for round_trip in [1, 78, 300, 900] {
                let plan =
                    Plan::read(&format!("{}/a=2,b=1/rtt={round_trip}", system.key)).expect("it's valid");
                let values = values_to_compare(&plan);
                let minimum = system.minimum(Span::ms(round_trip));
                assert!(values.len() <= MAX_ROWS && values.contains(&system.default), "{}", system.key);
                assert!(values.iter().any(|value| *value >= minimum), "{}: {values:?}", system.key);
            }
        }
    }
}
