//! Answers *When was it too late?* for a run that violates an invariant, by playing random continuations
//! ("futures") from each moment at which something changed.
//!
//! There are two results. The **curve** shows how dangerous each moment was: the share of its futures that
//! end in the same violation. The **fault** shows where the run went wrong, and involves no randomness. It is
//! the last event at which restoring the missing rules would have saved the run. If the rules are restored
//! one event later, the same schedule still violates the invariant.
//!
//! Futures are played in batches, which several workers can share. The result doesn't depend on the number of
//! workers.

use crate::explain::futures::{Damage, damage, departures, event, is_preventable_at, rescue, rules_to_blame};
use crate::open::Protocols;
use crate::play::observers::Recording;
use crate::play::random_faults::{FaultPattern, draw};
use crate::play::schedule::actions_of;
use crate::play::script::{LineProgress, Progress, ScriptRunner};
use crate::play::session::RunSession;
use crate::views::{Error, NamedBranchView};
use check::Violation;
use protocol::{Digest, Grade, Op, Time};
use scenario::{Line, Scenario, parse, print};
use serde::Serialize;
use sim::Action;

/// The maximum number of moments to play futures from.
const MOMENTS: usize = 90;
/// The number of futures that every moment gets.
const INITIAL_FUTURES: u32 = 16;
/// The number of futures per moment where the curve is steep.
const STEEP_FUTURES: u32 = 40;
/// The number of futures at the fault.
const FAULT_FUTURES: u32 = 100;
/// The difference between neighbouring moments, in percentage points, that counts as steep.
const STEP: u32 = 15;
/// The difference, in percentage points, that counts as saving the run.
const RESCUE: u32 = 50;
/// The curve is considered flat if no moment before the violation reaches this percentage.
const FLAT: u32 = 10;
/// The number of random runs from the start, used to estimate how rare the violation is.
const RUNS: u32 = 60;
/// The number of futures between progress reports, which let a caller draw the curve as it grows.
const BATCH: usize = 48;

/// The state of the run just after an event, from which futures are played.
struct StartingPoint {
    event: u32,
    runner: ScriptRunner,
}

/// The outcomes of a moment's futures.
#[derive(Clone, Copy, Default)]
struct Tally {
    of: u32,
    broken: u32,
    /// The first future that ended in the violation, and the first that didn't.
    examples: [Option<u32>; 2],
}

impl Tally {
    fn percent(self) -> u32 {
        (100 * self.broken).checked_div(self.of).unwrap_or(0)
    }
}

/// An incremental computation of a run's futures.
pub struct Futures {
    session: RunSession,
    /// The run's scenario without its script.
    settings: Scenario,
    damage: Damage,
    invariant: &'static str,
    /// The key that clients read and write.
    key: String,
    moments: Vec<StartingPoint>,
    /// The fault's index in `moments` and its description, if the missing rules would have saved the run.
    fault: Option<(usize, String)>,
    /// One tally per moment, plus a last one for the random runs from the start.
    tallies: Vec<Tally>,
    /// The number of futures to play for each tally.
    goals: Vec<u32>,
    is_refined: bool,
    /// The futures being played, each as a moment's index and a future's number.
    batch: Vec<(usize, u32)>,
}

/// The curve as computed so far, with its annotations.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FuturesView {
    /// The question that the curve answers.
    pub question: String,
    /// The moments in order, including those whose futures haven't been played yet.
    pub moments: Vec<FutureView>,
    /// The fault's index in `moments`, if the missing rules would have saved the run.
    pub fault: Option<usize>,
    /// A description of the fault and its consequences. If there is no fault, it describes the last turn for
    /// the worse.
    pub told: String,
    /// The moment that `told` is about, as an index in `moments` and a sentence on what happened there.
    pub turn: Option<(usize, String)>,
    /// The events that made the run safer, each as an index in `moments` and a sentence.
    pub rescues: Vec<(usize, String)>,
    /// A sentence on how many random runs end in the same violation; empty until that is known.
    pub rarity: String,
    /// True if the curve is too flat to be informative.
    pub is_flat: bool,
    /// True once the computation is complete.
    pub is_done: bool,
}

/// A moment and its futures.
#[derive(Clone, Debug, Serialize)]
pub struct FutureView {
    /// The moment's position in the run.
    pub position: u32,
    /// The moment's time, in microseconds.
    pub at: u64,
    /// The number of futures that end in the violation.
    pub broken: u32,
    /// The number of futures played.
    pub of: u32,
    /// The two counts as a sentence.
    pub text: String,
}

impl Futures {
    /// Prepares the futures of a scenario, up to position `until` or the end of its script.
    ///
    /// # Errors
    /// Fails if the text is invalid or the run doesn't violate an invariant.
    pub fn of_text(protocols: &Protocols, text: &str, until: Option<u32>) -> Result<Futures, Error> {
        let parsed = parse(text, protocols).map_err(|error| error.to_string())?;
        let lines = actions_of(&parsed.lines);
        let scenario = Scenario { lines, left: None, open_at: None, passed: 0, rival: None, ..parsed };
        let key = key_of(&scenario);
        let settings = Scenario { lines: Vec::new(), ..scenario.clone() };

        let mut session = RunSession::new(protocols.boot(&scenario)?, scenario);
        let end = match until {
            Some(until) => session.ahead_to(until).min(until),
            None => session.ahead_to_script_end(),
        };

        let violations = session.head.checker.violations().iter();
        let known: Vec<Violation> = violations.filter(|broken| broken.position < end).cloned().collect();
        let Some((damage, broken, invariant)) = damage(&known) else {
            return Err("this run doesn't violate any invariant".to_owned());
        };

        let last = if broken.promise == invariant { broken.position } else { end - 1 };
        let departures = departures(&session, broken.position, rules_to_blame(&session, broken));
        let fault = departures.into_iter().find(|one| is_preventable_at(&session, one.event, broken));

        let events = moments_of(&session, last, fault.as_ref().map(|fault| fault.event));
        let fault = fault.and_then(|fault| Some((events.binary_search(&fault.event).ok()?, fault.sentence)));
        let moments: Vec<StartingPoint> =
            events.into_iter().map(|event| starting_point(&mut session, event)).collect();

        let count = moments.len();
        let goals = (0..=count).map(|index| if index < count { INITIAL_FUTURES } else { 0 }).collect();
        let tallies = vec![Tally::default(); count + 1];
        let batch = Vec::new();
        let is_refined = false;
        Ok(Futures {
            session,
            settings,
            damage,
            invariant,
            key,
            moments,
            fault,
            tallies,
            goals,
            is_refined,
            batch,
        })
    }

    /// Splits the batch into `of` equal parts and plays the one numbered `part`, counting from 0. Returns the
    /// batch indexes of the futures that ended in the violation.
    pub fn play(&self, part: usize, of: usize) -> Vec<u32> {
        let own = (0u32..).zip(&self.batch).skip(part).step_by(of.max(1));
        own.filter(|(_, (index, number))| self.ends_in_violation(*index, *number))
            .map(|(task, _)| task)
            .collect()
    }

    /// Records the results of all parts of the batch and prepares the next batch. Returns false if there are
    /// no more.
    pub fn take(&mut self, broken: &[u32]) -> bool {
        for (task, (index, number)) in (0u32..).zip(std::mem::take(&mut self.batch)) {
            let tally = &mut self.tallies[index];
            let breaks = broken.contains(&task);
            tally.of += 1;
            tally.broken += u32::from(breaks);
            tally.examples[usize::from(!breaks)].get_or_insert(number);
        }

        self.draw_batch();
        if self.batch.is_empty() && !self.is_refined {
            self.refine();
            self.draw_batch();
        }
        !self.batch.is_empty()
    }

    fn draw_batch(&mut self) {
        let lacking = self.goals.iter().zip(&self.tallies).enumerate();
        let tasks = lacking.flat_map(|(index, (goal, tally))| (tally.of..*goal).map(move |n| (index, n)));
        self.batch = tasks.take(BATCH).collect();
    }

    /// Schedules more futures where the curve is steep and at the fault, and the random runs from the start.
    fn refine(&mut self) {
        self.is_refined = true;
        let count = self.moments.len();
        for index in 1..count {
            let [before, here] = [index - 1, index].map(|index| self.tallies[index].percent());
            if before.abs_diff(here) >= STEP {
                self.goals[index - 1] = STEEP_FUTURES;
                self.goals[index] = STEEP_FUTURES;
            }
        }

        if let Some((fault, _)) = self.fault {
            self.goals[fault] = FAULT_FUTURES;
        }
        self.goals[count] = RUNS;
    }

    /// Plays one future and returns whether it ends in the violation.
    fn ends_in_violation(&self, index: usize, number: u32) -> bool {
        let (mut runner, scenario) = match self.moments.get(index) {
            Some(moment) => (moment.runner.clone(), self.future(moment, number)),
            None => self.random_run(number),
        };

        while runner.checker.holds(self.invariant) && !runner.script_done(&scenario) {
            if runner.advance(&scenario, Time(u64::MAX), usize::MAX, Recording::None) != Progress::Event {
                break;
            }
        }
        !runner.checker.holds(self.invariant)
    }

    /// Generates a future of a moment. The scenario doesn't include the lines that led to the moment.
    fn future(&self, moment: &StartingPoint, number: u32) -> Scenario {
        let mut digest = Digest::from(u64::from(moment.event));
        digest.word(number.into());
        let fault_pattern = self.damage.fault_pattern(self.session.spec());
        let lines = draw(fault_pattern, &*moment.runner.cluster, &self.key, digest.finish());
        Scenario { lines, ..self.settings.clone() }
    }

    /// Generates a random run from the start.
    fn random_run(&self, number: u32) -> (ScriptRunner, Scenario) {
        let mut scenario = self.settings.clone();
        scenario.config.seed = u64::from(number) + 1;
        let mut runner = self.session.head.with_scenario(&scenario);

        // Boot the servers.
        runner.advance(&scenario, Time(0), usize::MAX, Recording::None);
        scenario.lines =
            draw(FaultPattern::Chaos, &*runner.cluster, &self.key, Digest::from(number.into()).finish());
        (without_script(runner), scenario)
    }

    /// Returns the curve as computed so far.
    pub fn view(&self) -> FuturesView {
        let moments: Vec<FutureView> = self
            .moments
            .iter()
            .zip(&self.tallies)
            .map(|(moment, tally)| FutureView {
                position: moment.event + 1,
                at: self.session.trace.records[moment.event as usize].at.0,
                broken: tally.broken,
                of: tally.of,
                text: format!("From here, {}", self.damage.count(tally.broken, tally.of)),
            })
            .collect();

        let fault = self.fault.as_ref().map(|(index, _)| *index);
        let last = self.moments.len() - 1;
        let runs = self.tallies[last + 1];
        let is_done = self.is_refined && self.batch.is_empty();
        let turn = self.turning_point();
        let describe = |(index, what): &(usize, String)| {
            let is_counting = fault.is_some() && self.tallies[*index].of < FAULT_FUTURES;
            if is_counting { what.clone() } else { format!("{what} {}", moments[*index].text) }
        };

        FuturesView {
            question: self.damage.question(self.session.spec(), self.invariant),
            told: turn.as_ref().map(describe).unwrap_or_default(),
            turn,
            fault,
            rescues: if self.is_refined { self.rescues() } else { Vec::new() },
            rarity: if is_done { self.damage.rarity(runs.broken, runs.of) } else { String::new() },
            is_flat: is_done && self.tallies[..last].iter().all(|tally| tally.percent() < FLAT),
            moments,
            is_done,
        }
    }

    /// Returns the moment at which it became too late, and what happened there. That is the fault or, if no
    /// rule is missing, the last event after which far more futures end in the violation.
    fn turning_point(&self) -> Option<(usize, String)> {
        if self.fault.is_some() {
            return self.fault.clone();
        }

        let percent = |index: usize| self.tallies[index].percent();
        let rises = |index: &usize| self.is_refined && percent(*index) >= percent(index - 1) + RESCUE;
        let index = (1..self.moments.len()).rev().find(rises)?;
        Some((index, event(&self.session, self.moments[index].event)))
    }

    /// Returns the events after which far fewer futures end in the violation.
    fn rescues(&self) -> Vec<(usize, String)> {
        let percent = |index: usize| self.tallies[index].percent();
        let saves = |index: &usize| {
            let after = self.moments.len().min(index + 3);
            (*index..after).all(|later| percent(index - 1) >= percent(later) + RESCUE)
        };
        let indexes = (1..self.moments.len()).filter(saves);
        indexes.map(|index| (index, rescue(&self.session, self.moments[index].event))).collect()
    }

    /// Returns two futures of the moment at `position` as standalone scenarios: one that ends in the
    /// violation and one that doesn't. If that moment has only one kind, the nearest moment with both is
    /// used.
    pub fn pair(&mut self, position: u32) -> Vec<NamedBranchView> {
        let both = |index: &usize| self.tallies[*index].examples.iter().all(Option::is_some);
        let far = |index: &usize| self.moments[*index].event.abs_diff(position.saturating_sub(1));
        let Some(index) = (0..self.moments.len()).filter(both).min_by_key(far) else { return Vec::new() };

        let event = self.moments[index].event;
        let examples = self.tallies[index].examples;
        self.session.seek(event + 1);
        let before = self.session.lines_to_here();

        let named = self.damage.ends.into_iter().zip(examples.into_iter().flatten()).enumerate();
        let view = |(id, (name, number)): (usize, (&str, u32))| {
            let mut scenario = self.future(&self.moments[index], number);
            scenario.lines.splice(..0, before.iter().cloned());
            scenario.title = name.to_owned();
            let text = print(&scenario, self.session.spec());
            NamedBranchView { id, name: name.to_owned(), text, current: false }
        };
        named.map(view).collect()
    }
}

/// Returns the first key that a client writes.
fn key_of(scenario: &Scenario) -> String {
    let key = scenario.lines.iter().find_map(|line| match line {
        Line::Act { action: Action::Submit { op: op @ (Op::Set { .. } | Op::Incr { .. }), .. }, .. } => {
            Some(op.key().to_string())
        }
        _ => None,
    });
    key.unwrap_or_else(|| "x".to_owned())
}

/// Returns the events up to `last` that changed something. If there are too many, it keeps the turning points
/// and an even sample of the rest.
fn moments_of(session: &RunSession, last: u32, fault: Option<u32>) -> Vec<u32> {
    let all: Vec<u32> = session.trace.moments.iter().copied().filter(|event| *event <= last).collect();
    let every = all.len().div_ceil(MOMENTS);
    let is_turning = |event: u32| session.trace.records[event as usize].grade == Grade::Turning;
    let turning = all.iter().filter(|event| is_turning(**event)).count();

    let stays = |index: usize, event: u32| {
        index.is_multiple_of(every.max(1))
            || Some(event) == fault
            || event == last
            || (turning < MOMENTS / 2 && is_turning(event))
    };

    let kept = all.into_iter().enumerate().filter(|(index, event)| stays(*index, *event));
    kept.map(|(_, event)| event).collect()
}

fn starting_point(session: &mut RunSession, event: u32) -> StartingPoint {
    session.seek(event + 1);
    StartingPoint { event, runner: without_script(session.cursor.clone()) }
}

/// Resets a runner's script progress, so that it can play a new script from its current state.
fn without_script(mut runner: ScriptRunner) -> ScriptRunner {
    (runner.line, runner.script_end, runner.progress) = (0, None, LineProgress::default());
    runner
}
