//! The attack on a user's program: a search that has no rules to guide it.
//!
//! Most consensus bugs need several changes of leader, each of which leaves something half done. Uniformly
//! random schedules rarely get that far, so an attack combines four techniques:
//!
//! * Schedules are built from **rounds** (`round`), which elect a leader, give it commands and let only part
//!   of the cluster hear about them. The explorer's ordinary random moves are mixed in. Some rounds hold a
//!   message back until a rival's round is over, and in some a liar tells two groups different things.
//! * The **frontier** (`frontier`) remembers each new situation, and most schedules continue from one that
//!   looks close to a failure.
//! * Some schedules end in a **calm** (`calm`), in which the faults stop and the program has to make progress.
//! * Some others get an **ending** (`round::ending`), in which old messages arrive after the cluster has moved on.
//!
//! An attack is split into batches that share nothing, so they can run on any number of threads.

mod acks;
mod calm;
mod frontier;
mod requests;
mod round;

use crate::moves::Move;
use crate::random::Random;
use crate::replay::{FailingSchedule, Schedule, replay, to_schedule};
use crate::setting::{Clock, Setting};
use crate::shrink::Shrink;
use crate::trial::{Hit, Tried};
use crate::walk::Walk;
use check::{Evidence, Violation};
use frontier::{Frontier, Path, has_diverged};
use protocol::{NodeId, Protocol};
use requests::with_direct_requests;
use round::Rounds;
use sim::Config;

/// Enough clients that one is usually idle, although many never get a reply while the clock is stopped.
const CLIENTS: u8 = 6;

/// The first schedules of a batch all start from a new cluster. After that, this percentage continues from the
/// frontier.
const FRESH_SCHEDULES: u64 = 20;
const FORK_PERCENT: u32 = 80;
/// The percentage for a program without timers, whose state is mostly outside the log that the frontier sees.
const BLIND_FORK_PERCENT: u32 = 60;

/// The percentage of batches that hold messages back across rounds. Doing so leaves many rounds unfinished, which
/// slows the search for other bugs. A program without timers has such short rounds that it always gets this.
const HOLDING_PERCENT: u32 = 35;

/// The percentage of schedules that end in a calm. It's higher if the logs have diverged, since that is the
/// hardest state to recover from.
const CALM_PERCENT: u32 = 8;
const DIVERGED_CALM_PERCENT: u32 = 20;

/// The percentage of the other schedules that get an ending.
const ENDING_PERCENT: u32 = 10;

/// A failure of at most this many steps is good enough. After a longer one, the batch looks for others, up to
/// `MAX_FAILURES` in `MAX_LATER_SCHEDULES` more schedules.
const SHORT_RUN: usize = 30;
const MAX_FAILURES: u32 = 6;
const MAX_LATER_SCHEDULES: u64 = 600;

/// What an attack may do to a cluster. It can always delay, lose and duplicate messages, and stop a minority
/// of the servers for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Threats {
    /// The size of the cluster.
    pub servers: u8,
    /// True if clients submit commands.
    pub has_clients: bool,
    /// True if servers crash and restart.
    pub has_restarts: bool,
    /// True if a minority may stay cut off.
    pub has_partitions: bool,
    /// The server that lies, if any. It gets a twin in addition to `servers`.
    pub liar: Option<NodeId>,
}

/// One batch of an attack, which can be advanced in slices.
#[derive(Debug)]
pub struct Attack<P: Protocol> {
    threats: Threats,
    setting: Setting,
    random: Random,
    /// The endings have a stream of their own, so that changing them doesn't change the rest of the search.
    ending_random: Random,
    /// True if this batch holds messages back across rounds.
    holds: bool,
    frontier: Frontier<P>,
    /// The number of schedules after which the search stops.
    budget: u64,
    tried: Tried,
    /// The number of schedules that it took to find the first failure.
    found_after: Option<u64>,
    failures: u32,
    shrink: Option<(Shrink<P>, &'static str)>,
    best: Option<Schedule>,
}

impl<P: Protocol> Attack<P> {
    /// Creates a batch of `schedules` schedules, which are determined by the seed and the batch's number.
    pub fn new(threats: Threats, seed: u64, batch: u32, schedules: u32) -> Attack<P> {
        // Clients keep retrying, so that a program gets all the time that it is allowed.
        let mut config = Config {
            servers: threats.servers,
            clients: if threats.has_clients { CLIENTS } else { 0 },
            client_retries: u8::MAX,
            ..Config::of(P::spec())
        };
        if let Some(liar) = threats.liar {
            config.add_twin(liar);
        }

        let mut random = Random::new(seed, batch.into());
        Attack {
            threats,
            setting: Setting { clock: Clock::Running, ..Setting::manual(P::spec(), config) },
            frontier: Frontier::new(&mut random),
            holds: P::spec().timers.is_empty() || random.percent(HOLDING_PERCENT),
            random,
            ending_random: Random::new(!seed, batch.into()),
            budget: schedules.into(),
            tried: Tried::default(),
            found_after: None,
            failures: 0,
            shrink: None,
            best: None,
        }
    }

    /// Plays one schedule, or tries one simplification of a failure. Returns false once the batch is over.
    pub fn advance(&mut self) -> bool {
        if let Some((shrink, invariant)) = &mut self.shrink {
            if shrink.advance().is_none() {
                let best = shrink.best.clone();
                let invariant = *invariant;
                self.shrink = None;
                match with_direct_requests::<P>(&best, invariant) {
                    Some(shorter) => self.start_shrinking(shorter, invariant),
                    None => self.keep(&best, invariant),
                }
            }
        } else if !self.is_over() {
            self.play_schedule();
        }
        !self.is_over()
    }

    /// Whether the batch has finished, with or without a failure.
    pub fn is_over(&self) -> bool {
        self.shrink.is_none() && self.tried.schedules >= self.budget
    }

    /// Whether a failure has been found. It may still be being shrunk.
    pub fn has_failed(&self) -> bool {
        self.found_after.is_some()
    }

    /// Returns the work done so far. Schedules are only counted up to the first failure.
    pub fn tried(&self) -> Tried {
        Tried { schedules: self.found_after.unwrap_or(self.tried.schedules), ..self.tried }
    }

    /// Returns the shortest failure, once the batch is over.
    pub fn failure(&self) -> Option<&Schedule> {
        self.best.as_ref().filter(|_| self.is_over())
    }

    fn play_schedule(&mut self) {
        let random = &mut self.random;
        let percent = if P::spec().timers.is_empty() { BLIND_FORK_PERCENT } else { FORK_PERCENT };
        let forks = self.tried.schedules >= FRESH_SCHEDULES && random.percent(percent);
        let (mut path, rounds) = match forks.then(|| self.frontier.pick(random)).flatten() {
            Some(path) => (path, 1 + random.weighted_index(&[5, 4, 1]).unwrap_or_default()),
            None => (Path::new(Walk::new(&self.setting, random, false)), 2 + random.below(3)),
        };

        let began = path.walk.cluster.sim.position();
        Rounds::new(&mut path, &mut self.frontier, self.threats, &self.setting, self.holds, random)
            .play(rounds);
        self.frontier.finish(&path);

        // The first schedule always ends in a calm, so that a program that does nothing fails at once.
        let is_checked = P::spec().promises.iter().any(|invariant| invariant.key == "progress");
        let chance = if has_diverged(&path.walk) { DIVERGED_CALM_PERCENT } else { CALM_PERCENT };
        if path.walk.moves.is_empty() || is_checked && (self.tried.schedules == 0 || random.percent(chance)) {
            path.walk.calm_down(self.threats, random);
        } else if self.threats.has_clients && self.ending_random.percent(ENDING_PERCENT) {
            // No schedule continues from an ending, so what it finds stays out of the frontier.
            let random = &mut self.ending_random;
            let mut scratch = Frontier::new(random);
            Rounds::new(&mut path, &mut scratch, self.threats, &self.setting, false, random).play_ending();
        }

        let walk = path.walk;
        self.tried.schedules += 1;
        self.tried.events += u64::from(walk.cluster.sim.position() - began);
        if let Some(violation) = walk.cluster.first_violation(None) {
            self.note_failure(&walk, violation);
        }
    }

    fn note_failure(&mut self, walk: &Walk<P>, violation: &Violation) {
        // We can only show a violation that replaying the moves reproduces.
        let Some(broken) = replay::<P>(&self.setting, &walk.moves, violation.promise).1 else { return };

        if self.found_after.is_none() {
            self.found_after = Some(self.tried.schedules);
            self.budget = self.tried.schedules + MAX_LATER_SCHEDULES;
        }

        if matches!(violation.evidence, Evidence::Exception { is_fatal: true, .. }) {
            self.keep(&broken, violation.promise);
            self.budget = 0;
        } else {
            self.start_shrinking(broken, violation.promise);
        }
    }

    fn start_shrinking(
        &mut self,
        FailingSchedule { setting, moves, .. }: FailingSchedule,
        invariant: &'static str,
    ) {
        self.shrink = Some((Shrink::new(&Hit { setting, moves, invariant, aimed: true }, true), invariant));
    }

    /// Keeps a failure if it is the shortest so far, and ends the batch if that is short enough.
    fn keep(&mut self, broken: &FailingSchedule, invariant: &str) {
        let schedule = to_schedule::<P>(&broken.setting, &broken.moves, invariant);
        self.best = self.best.take().into_iter().chain(schedule).min_by_key(|one| one.steps.len());
        self.failures += 1;

        if self.failures >= MAX_FAILURES
            || self.best.as_ref().is_some_and(|best| best.steps.len() <= SHORT_RUN)
        {
            self.budget = 0;
        } else {
            self.branch_from(broken);
        }
    }

    /// Restarts the frontier from the moments of a long failure, since a shorter way to finish it may exist.
    fn branch_from(&mut self, FailingSchedule { setting, moves, .. }: &FailingSchedule) {
        self.frontier = Frontier::new(&mut self.random);
        let mut setting = setting.clone();
        setting.config.clients = setting.config.clients.max(self.setting.config.clients);

        let mut path = Path::new(Walk::new(&setting, &mut self.random, false));
        for step in moves.iter().take(SHORT_RUN) {
            path.walk.requests += usize::from(matches!(step, Move::Submit(..)));
            path.walk.make(step.clone());
            self.frontier.offer(&path);
        }

        self.setting = setting;
    }
}
