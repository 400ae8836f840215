//! The search loop, which plays runs until one violates an invariant and then shrinks that run. It works in
//! slices, so that the caller can report progress or cancel it.

use crate::moves::Move;
use crate::replay::{FailingSchedule, Schedule, to_schedule};
use crate::setting::Constraints;
use crate::shrink::Shrink;
use crate::trial::{Aim, Hit, Trial, Tried};
use check::Severity;
use protocol::{Protocol, ProtocolSpec, RuleSet};
use sim::Config;
use std::ops::Range;

/// If a run violates some other invariant than the target, keep searching for this many more runs after four
/// times the number played so far. The allowance is larger when each run draws its own settings, because the
/// target is then known to be reachable.
const MORE_RUNS: u32 = 40_000;
const MORE_RUNS_AS_GIVEN: u32 = 1_000;

/// After the first run that violates the target, look for more so that we can show the shortest. Stop after
/// `LATER_RUNS` more runs plus an eighth of those played so far, or after `MAX_HITS` hits.
const LATER_RUNS: u32 = 40;
const MAX_HITS: usize = 8;

/// What to search for, and for how long.
#[derive(Clone, Debug)]
pub struct SearchSpec {
    /// The rules that are switched off.
    pub off: RuleSet,
    /// Fixed settings for every run. If `None`, each run draws settings in which the disabled rules can
    /// matter.
    pub config: Option<Config>,
    /// The seed for all random choices.
    pub seed: u64,
    /// The range of run numbers to play. The seed and the run number fully determine a run.
    pub runs: Range<u32>,
    /// The invariant to violate, if a specific one is wanted.
    pub promise: Option<&'static str>,
}

/// The phase of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// It is playing runs.
    Searching,
    /// It has found a violation and is shrinking the run.
    Shrinking,
    /// It has finished with a shrunk counterexample.
    Counterexample,
    /// It has played every run without finding a violation.
    Nothing,
}

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The current phase.
    pub phase: Phase,
    /// The number of finished runs.
    pub runs: u32,
    /// The coverage of those runs.
    pub tried: Tried,
}

/// A run that violates an invariant.
#[derive(Clone, Debug)]
pub struct Counterexample {
    /// The run number, counting from 0. Together with the seed, it reproduces the run.
    pub run: u32,
    /// The number of moves before shrinking.
    pub before: usize,
    /// The number of different kinds of fault that it uses.
    pub faults: usize,
    /// The target invariant, or `None` if any violation that clients could notice would do.
    pub sought: Option<&'static str>,
    /// True if it violates the target.
    pub aimed: bool,
    /// The shrunk run.
    pub schedule: Schedule,
}

impl Counterexample {
    /// Builds the counterexample from a shrunk run. Every shrinking step preserved the original run's
    /// violation.
    pub(crate) fn of<P: Protocol>(
        run: u32,
        sought: Option<&'static str>,
        hit: &Hit,
        best: &FailingSchedule,
    ) -> Option<Counterexample> {
        let schedule = to_schedule::<P>(&best.setting, &best.moves, hit.invariant)?;
        Some(Counterexample {
            run,
            before: hit.moves.len(),
            faults: faults(&best.moves),
            sought,
            aimed: hit.aimed,
            schedule,
        })
    }

    /// Ranks counterexamples, preferring fewer steps and then fewer kinds of fault.
    fn rank(&self) -> (usize, usize, u32) {
        (self.schedule.steps.len(), self.faults, self.run)
    }
}

/// The results of the runs so far, in run order.
#[derive(Clone, Debug)]
pub(crate) struct Results {
    /// The number of the first run. `runs` is how many have finished.
    first: u32,
    pub(crate) runs: u32,
    pub(crate) tried: Tried,
    /// The first runs that violated the target. Until there is one, this holds the first run that violated
    /// anything.
    hits: Vec<(u32, Hit)>,
    limit: u32,
    /// How many more runs to play after one that violates a different invariant.
    more: u32,
}

impl Results {
    pub(crate) fn new(spec: &SearchSpec) -> Results {
        let more = if spec.config.is_some() { MORE_RUNS_AS_GIVEN } else { MORE_RUNS };
        let first = spec.runs.start;
        let limit = spec.runs.len().try_into().unwrap_or(u32::MAX);
        Results { first, runs: 0, tried: Tried::default(), hits: Vec::new(), limit, more }
    }

    /// Returns the number of the next run.
    pub(crate) fn next(&self) -> u32 {
        self.first + self.runs
    }

    /// Records the result of the next run.
    pub(crate) fn record(&mut self, tried: Tried, hit: Option<Hit>) {
        self.tried.add(tried);
        if let Some(hit) = hit.filter(|hit| hit.aimed || self.hits.is_empty()) {
            self.hits.retain(|(_, other)| other.aimed);
            self.hits.push((self.next(), hit));
        }
        self.runs += 1;
    }

    /// Returns true if no more runs need to be played.
    pub(crate) fn is_over(&self) -> bool {
        let enough = |(number, hit): &(u32, Hit)| {
            let run = number - self.first;
            let more = if hit.aimed {
                (run / 8).saturating_add(LATER_RUNS)
            } else {
                run.saturating_mul(3).saturating_add(self.more)
            };
            self.runs > run.saturating_add(more)
        };
        self.runs >= self.limit || self.hits.len() >= MAX_HITS || self.hits.first().is_some_and(enough)
    }
}

/// Returns a spec's target: the invariant it names, or the one that the disabled rule protects. If clients
/// couldn't notice a violation of that one, any violation that they could notice will do.
pub(crate) fn aim_of(protocol: &'static ProtocolSpec, spec: &SearchSpec) -> Aim {
    let is_inner = |key: &str| Severity::of(protocol, key).is_some_and(Severity::is_inner);
    let invariant = spec.promise.or_else(|| spec.promise(protocol).filter(|key| !is_inner(key)));
    Aim { constraints: Constraints { protocol, off: spec.off, config: spec.config.clone() }, invariant }
}

impl SearchSpec {
    /// Returns the invariant that the spec names. Failing that, returns the one protected by the disabled
    /// rule, provided that there is exactly one such rule and its invariant is checked.
    pub fn promise(&self, protocol: &ProtocolSpec) -> Option<&'static str> {
        let rules: Vec<_> = self.off.iter().map(|rule| protocol.rule(rule).promise).collect();
        let checked = |key: &&str| protocol.promises.iter().any(|invariant| invariant.key == *key);
        let of_rule = if let [invariant] = rules[..] { Some(invariant).filter(checked) } else { None };
        self.promise.or(of_rule)
    }
}

/// A search that can be advanced in slices. Drop it to cancel it.
#[derive(Debug)]
pub struct Search<P: Protocol> {
    aim: Aim,
    seed: u64,
    results: Results,
    trial: Option<Trial<P>>,
    shrink: Option<Shrink<P>>,
    /// The number of hits that have been shrunk. `best` is the best result among them.
    shrunk: usize,
    best: Option<Counterexample>,
}

impl<P: Protocol> Search<P> {
    /// Creates a search that hasn't started yet. `protocol` describes `P`, or one of the protocols that it stands for.
    pub fn new(protocol: &'static ProtocolSpec, spec: &SearchSpec) -> Search<P> {
        let aim = aim_of(protocol, spec);
        let results = Results::new(spec);
        Search { aim, seed: spec.seed, results, trial: None, shrink: None, shrunk: 0, best: None }
    }

    /// Creates a search that continues from results collected elsewhere.
    pub(crate) fn of(protocol: &'static ProtocolSpec, spec: &SearchSpec, results: Results) -> Search<P> {
        Search { results, ..Search::new(protocol, spec) }
    }

    /// Runs for about `events` events. Returns false once the search is over.
    pub fn advance(&mut self, events: u32) -> bool {
        let mut left = events;
        while left > 0 && !self.is_over() {
            let used = if self.results.is_over() { self.shrink() } else { self.advance_trial() };
            left = left.saturating_sub(used.max(1));
        }
        !self.is_over()
    }

    fn is_over(&self) -> bool {
        matches!(self.phase(), Phase::Counterexample | Phase::Nothing)
    }

    fn phase(&self) -> Phase {
        if !self.results.is_over() {
            Phase::Searching
        } else if self.shrunk < self.results.hits.len() {
            Phase::Shrinking
        } else if self.best.is_some() {
            Phase::Counterexample
        } else {
            Phase::Nothing
        }
    }

    /// Returns the search's progress.
    pub fn progress(&self) -> Progress {
        let mut tried = self.results.tried;
        if let Some(trial) = &self.trial {
            tried.add(trial.tried);
        }
        Progress { phase: self.phase(), runs: self.results.runs, tried }
    }

    /// Returns the counterexample, once shrinking has finished.
    pub fn found(&self) -> Option<&Counterexample> {
        self.best.as_ref().filter(|_| self.is_over())
    }

    /// Advances the current run. Returns the number of events that took.
    fn advance_trial(&mut self) -> u32 {
        let trial = self.trial.get_or_insert_with(|| Trial::new(&self.aim, self.seed, self.results.next()));
        let before = trial.tried.events;
        let continues = trial.advance(&self.aim);
        let used = trial.tried.events - before;

        if !continues && let Some(trial) = self.trial.take() {
            self.results.record(trial.tried, trial.hit);
        }
        u32::try_from(used).unwrap_or(u32::MAX)
    }

    /// Advances the shrinker. Returns the number of events that took.
    fn shrink(&mut self) -> u32 {
        let Some((run, hit)) = self.results.hits.get(self.shrunk) else { return 0 };
        let shrink =
            self.shrink.get_or_insert_with(|| Shrink::new(hit, self.aim.constraints.config.is_some()));
        if let Some(used) = shrink.advance() {
            return used;
        }

        if let Some(found) = Counterexample::of::<P>(*run, self.aim.invariant, hit, &shrink.best)
            && self.best.as_ref().is_none_or(|best| found.rank() < best.rank())
        {
            self.best = Some(found);
        }

        self.shrink = None;
        self.shrunk += 1;
        0
    }
}

/// Counts the different kinds of fault in some moves.
fn faults(moves: &[Move]) -> usize {
    let kinds: [fn(&Move) -> bool; 5] = [
        |step| matches!(step, Move::Crash(_)),
        |step| matches!(step, Move::Duplicate(_)),
        |step| matches!(step, Move::Drop(_)),
        |step| matches!(step, Move::Cut(..)),
        |step| matches!(step, Move::Wait(_)),
    ];
    kinds.iter().filter(|is| moves.iter().any(is)).count()
}
