//! One run of a search: a random schedule, followed by alternative continuations from its most promising
//! moments.

use crate::moves::Move;
use crate::random::Random;
use crate::replay::replay;
use crate::setting::{self, Constraints, Setting};
use crate::walk::Walk;
use protocol::Protocol;

/// The possible length limits for an alternative continuation.
const FORK_MOVES: [u32; 3] = [12, 25, 50];

/// Why a moment in a schedule is worth revisiting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ForkReason {
    /// An invariant other than the target has just been violated, or a committed entry is on too few disks.
    Near,
    /// A disabled rule has been triggered, and a server now holds a value other than the chosen one.
    Split,
    /// For rules that need rivals: a server became leader in a term in which another also had votes.
    Rivalled,
    /// A disabled rule was triggered, and that led to a new leader, a vote, a commit or a truncation.
    Significant,
    /// A disabled rule was triggered.
    Quiet,
}

/// For each [`ForkReason`], the number of moments to keep and the number of continuations to try from each.
const FORK_LIMITS: [(usize, u32); 5] = [(2, 16), (2, 8), (2, 12), (2, 8), (1, 8)];

/// The maximum number of moments to record for each of the first two kinds. Continuations produce more of
/// these, so without a limit the run would never end.
const MAX_NEAR_MISSES: usize = 4;

/// The target of a search.
#[derive(Clone, Debug)]
pub(crate) struct Aim {
    pub(crate) constraints: Constraints,
    /// The invariant to violate, or `None` if any violation that clients could notice will do.
    pub(crate) invariant: Option<&'static str>,
}

/// A schedule that violates an invariant.
#[derive(Clone, Debug)]
pub(crate) struct Hit {
    pub(crate) setting: Setting,
    pub(crate) moves: Vec<Move>,
    pub(crate) invariant: &'static str,
    /// True if that invariant is the target.
    pub(crate) aimed: bool,
}

/// The coverage of one run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tried {
    /// The number of schedules played.
    pub schedules: u64,
    /// The number of events played.
    pub events: u64,
    /// The number of times a disabled rule would have applied.
    pub overridden: u64,
}

impl Tried {
    pub(crate) fn add(&mut self, other: Tried) {
        self.schedules += other.schedules;
        self.events += other.events;
        self.overridden += other.overridden;
    }
}

/// A run in progress.
#[derive(Debug)]
pub(crate) struct Trial<P: Protocol> {
    setting: Setting,
    random: Random,
    walk: Walk<P>,
    /// The moments to revisit for each [`ForkReason`], with the number of continuations left. `coverage` counts
    /// how many were seen.
    moments: [Vec<(Walk<P>, u32)>; FORK_LIMITS.len()],
    coverage: [usize; FORK_LIMITS.len()],
    /// True during the initial schedule.
    first: bool,
    pub(crate) hit: Option<Hit>,
    pub(crate) tried: Tried,
}

impl<P: Protocol> Trial<P> {
    pub(crate) fn new(aim: &Aim, seed: u64, run: u32) -> Trial<P> {
        let mut random = Random::new(seed, u64::from(run));
        let setting = setting::draw(&aim.constraints, &mut random);
        let walk = Walk::new(&setting, &mut random, false);
        let tried = Tried { schedules: 1, ..Tried::default() };
        Trial {
            setting,
            random,
            walk,
            moments: Default::default(),
            coverage: [0; FORK_LIMITS.len()],
            first: true,
            hit: None,
            tried,
        }
    }

    /// Makes one move. Returns false once the run is over.
    pub(crate) fn advance(&mut self, aim: &Aim) -> bool {
        let (overridden_before, significant_before) = self.walk.cluster.observer.counters();
        let position = self.walk.cluster.sim.position();
        let near = self.walk.cluster.closeness_to_failure();
        let differed = self.walk.cluster.differs();
        let rivalled = self.walk.cluster.observer.rivalled;

        let continues = self.walk.advance(&mut self.random);
        let (overridden, significant) = self.walk.cluster.observer.counters();
        self.tried.events += u64::from(self.walk.cluster.sim.position() - position);
        self.tried.overridden += u64::from(overridden - overridden_before);

        if self.note_hit(aim) {
            return false;
        }

        if self.walk.cluster.closeness_to_failure() > near
            && self.coverage[ForkReason::Near as usize] < MAX_NEAR_MISSES
        {
            self.remember(ForkReason::Near);
        } else if overridden > 0
            && self.coverage[ForkReason::Split as usize] < MAX_NEAR_MISSES
            && !differed
            && self.walk.cluster.differs()
        {
            self.remember(ForkReason::Split);
        } else if self.first && self.setting.needs_rivals && self.walk.cluster.observer.rivalled > rivalled {
            self.remember(ForkReason::Rivalled);
        } else if self.first && overridden > overridden_before {
            self.remember(if significant > significant_before {
                ForkReason::Significant
            } else {
                ForkReason::Quiet
            });
        }

        continues || self.begin_fork()
    }

    /// Returns true if the target has been violated. Until then, the first violation of any invariant is
    /// kept.
    fn note_hit(&mut self, aim: &Aim) -> bool {
        let cluster = &self.walk.cluster;
        let target = if aim.invariant.is_some() {
            cluster.first_violation(aim.invariant)
        } else {
            cluster.worst_visible_violation()
        };
        let aimed = target.is_some();

        if let Some(violation) =
            target.or_else(|| cluster.first_violation(None).filter(|_| self.hit.is_none()))
        {
            let invariant = violation.promise;
            let moves = self.walk.moves.clone();
            // We can only show a violation that replaying the moves reproduces.
            let (_, broken) = replay::<P>(&self.setting, &moves, invariant);
            if broken.is_some() {
                self.hit = Some(Hit { setting: self.setting.clone(), moves, invariant, aimed });
            }
        }
        aimed
    }

    /// Keeps a uniform random sample of the moments of one kind (reservoir sampling).
    fn remember(&mut self, reason: ForkReason) {
        let position = reason as usize;
        let (limit, forks) = FORK_LIMITS[position];
        self.coverage[position] += 1;
        if self.moments[position].len() < limit {
            self.moments[position].push((self.walk.clone(), forks));
        } else if let Some(moment) =
            self.moments[position].get_mut(self.random.below(self.coverage[position]))
        {
            *moment = (self.walk.clone(), forks);
        }
    }

    /// Starts a new continuation from a saved moment. Returns false if there are none left.
    fn begin_fork(&mut self) -> bool {
        self.first = false;
        let Some((walk, left)) = self.moments.iter_mut().flatten().find(|(_, left)| *left > 0) else {
            return false;
        };

        *left -= 1;
        let limit = *self.random.pick(&FORK_MOVES).unwrap_or(&FORK_MOVES[0]);
        self.walk = walk.fork(&self.setting, &mut self.random, limit);
        self.tried.schedules += 1;
        true
    }
}
