//! Repeats the runs with other seeds, to tell the protocols' differences from luck, and chooses the headline.

use super::difference::{Outcome, Subject};
use super::inequality::{Inequality, Lack, Omission, inequalities};
use super::reason::reason;
use super::script::{Experiment, Script};
use super::verdict::gaps;
use crate::open::Protocols;
use crate::views::{DifferenceView, Error};
use protocol::Time;
use protocol::phrase::{capitalised, listed};

/// How many other seeds are tried.
const MAX_SEEDS: usize = 20;
/// With fewer seeds than this, “nine in ten” means nothing.
const MIN_SEEDS: usize = 10;
/// No further seed is tried once the repeats have played this many events. Costly conditions count as events too.
const MAX_EVENTS: u64 = 1_000_000;

/// A way in which the runs on screen differ.
struct Difference {
    subject: Subject,
    /// The outcome in each run.
    outcomes: Vec<Option<Outcome>>,
    /// For each seed so far, whether each protocol had the same outcome again.
    recurs: Vec<Vec<bool>>,
}

/// A difference between some of the runs, and how often it recurs.
struct Finding<'a> {
    subject: Subject,
    outcomes: Vec<(&'a Script, &'a Outcome)>,
    /// The protocols whose outcome varies with the seed. A difference that holds leaves them out.
    varying: Vec<&'static str>,
    /// The number of seeds with which all those outcomes recur.
    count: usize,
    /// The number of seeds that were tried.
    seeds: usize,
    holds: bool,
}

/// What a comparison leads with.
pub(super) struct Verdict {
    pub(super) difference: Option<DifferenceView>,
    pub(super) is_luck: bool,
    /// The sentences that go below the headline.
    pub(super) note: Vec<String>,
}

/// The runs on screen, and what their repeats have shown so far.
pub(super) struct Repeats {
    experiment: Experiment,
    runs: Vec<Script>,
    /// The most important comes first.
    differences: Vec<Difference>,
    seeds: usize,
    events: u64,
}

impl Repeats {
    pub(super) fn new(experiment: Experiment, runs: Vec<Script>) -> Repeats {
        let differences = (Subject::all(runs[0].requests.len()).into_iter())
            .map(|subject| Difference { subject, outcomes: subject.outcomes(&runs), recurs: Vec::new() })
            .filter(|difference| difference.between(&runs, |_| true).is_some())
            .collect();
        Repeats { experiment, runs, differences, seeds: 0, events: 0 }
    }

    /// Returns true if another seed is worth trying.
    pub(super) fn has_more(&self) -> bool {
        let fits = self.events < MAX_EVENTS && events_of(&self.runs) * MIN_SEEDS as u64 <= MAX_EVENTS;
        !self.differences.is_empty() && self.seeds < MAX_SEEDS && fits
    }

    /// Plays every protocol with the next seed.
    ///
    /// # Errors
    /// Fails if a protocol is unknown.
    pub(super) fn play_next(&mut self, protocols: &Protocols) -> Result<(), Error> {
        self.seeds += 1;
        let seed = self.runs[0].scenario.config.seed.wrapping_add(self.seeds as u64);
        let runs = self.experiment.play(protocols, seed)?.scripts;
        self.events += events_of(&runs);

        for Difference { subject, outcomes, recurs } in &mut self.differences {
            let again: Vec<Option<Outcome>> = runs.iter().map(|run| subject.outcome(run)).collect();
            let pairs = || again.iter().zip(&*outcomes);

            // A repair may come before the next leader, and then the seed says nothing about what it waits for.
            if *subject == Subject::Wait && pairs().any(|(again, shown)| again.is_none() && shown.is_some()) {
                continue;
            }
            let words = |outcome: &Option<Outcome>| outcome.as_ref().map(|outcome| outcome.words.clone());
            recurs.push(pairs().map(|(again, shown)| words(again) == words(shown)).collect());
        }
        Ok(())
    }

    /// Returns the headline and its note. They claim nothing while there are seeds left to try.
    pub(super) fn verdict(&self, protocols: &Protocols) -> Verdict {
        let findings: Vec<Finding<'_>> =
            self.differences.iter().filter_map(|one| self.finding(one)).collect();
        let lead = findings.iter().min_by_key(|one| (!one.subject.is_violation(), !self.is_credited(one)));

        let mut uneven = self.inequalities(|_| true);
        let mut verdict = Verdict { difference: None, is_luck: false, note: Vec::new() };
        match lead {
            None => verdict.difference = self.outage_headline(),
            Some(lead) if self.has_more() => {
                let text = "Repeating the runs with other seeds…".to_owned();
                verdict.difference = Some(DifferenceView { at: lead.at().0, text });
            }
            Some(lead) => {
                verdict.difference = Some(DifferenceView { at: lead.at().0, text: self.describe(lead) });
                verdict.is_luck = !lead.holds;
                verdict.note = self.remarks(protocols, lead, &findings[0]);

                let premises = [self.premises(lead), self.premises(&findings[0])].concat();
                uneven.retain(|inequality| !premises.contains(inequality) || inequality.is_abridged());
            }
        }

        verdict.note.extend(uneven.iter().map(Inequality::sentence));
        verdict
    }

    /// Returns true if a finding is due to the protocols. After a missed leader, it only shows whose timer fired first.
    fn is_credited(&self, finding: &Finding<'_>) -> bool {
        finding.holds && self.premises(finding).iter().all(|premise| premise.lack != Lack::Leader)
    }

    /// Says why the leading difference arose, and what is down to luck. `first` is the difference that matters most.
    fn remarks(&self, protocols: &Protocols, lead: &Finding<'_>, first: &Finding<'_>) -> Vec<String> {
        let mut remarks = Vec::from_iter(reason(protocols, lead.subject, &lead.outcomes, lead.at()));

        let is_unchecked = |name: &&str| !lead.names().contains(name) && !lead.varying.contains(name);
        let unchecked: Vec<&str> = self.runs.iter().map(|run| run.spec.name).filter(is_unchecked).collect();
        if lead.subject == Subject::Violation && !unchecked.is_empty() {
            remarks.push(format!("That invariant isn't checked in {}.", unchecked.join(" or ")));
        }

        if lead.holds && !lead.varying.is_empty() {
            remarks.push(format!("In {}, it depends on luck.", listed(&lead.varying)));
        }
        if first.subject != lead.subject {
            remarks.push(self.describe(first));
        }
        remarks
    }

    /// Returns the headline of runs that only differ in their time without a leader, which mustn't look like a race.
    fn outage_headline(&self) -> Option<DifferenceView> {
        let gaps = self.runs.iter().filter(|run| run.spec.has_leader).map(|run| gaps(&run.play.tally));
        let ends: Vec<Option<Time>> = gaps.map(|gaps| gaps.last()?.recovered_at).collect();
        let at = ends.iter().max().copied().flatten().filter(|_| ends.iter().any(|end| *end != ends[0]))?;

        let text =
            "The main difference is the time without a leader, which depends on the timers and on luck.";
        Some(DifferenceView { at: at.0, text: text.to_owned() })
    }

    /// Returns a difference between the protocols whose outcomes hold over the seeds, or else between all of them.
    fn finding<'a>(&'a self, difference: &'a Difference) -> Option<Finding<'a>> {
        let is_steady =
            |side: usize| is_usual(difference.count(|other| other == side), difference.recurs.len());
        let steady = difference.between(&self.runs, is_steady).filter(|finding| finding.holds);

        // What the servers wait for isn't a result, so it isn't worth reporting as luck.
        let is_dropped = difference.subject == Subject::Wait && self.seeds > 0;
        let finding = steady.or_else(|| difference.between(&self.runs, |_| true).filter(|_| !is_dropped))?;

        let varies = |side: &usize| difference.outcomes[*side].is_some() && !is_steady(*side);
        let varying = (0..self.runs.len()).filter(varies).map(|side| self.runs[side].spec.name).collect();
        Some(Finding { varying, ..finding })
    }

    /// Puts a finding into words, starting with anything that makes it an unequal contest.
    fn describe(&self, finding: &Finding<'_>) -> String {
        let (Script { spec, scenario, .. }, _) = finding.outcomes[0];
        let premises: Vec<String> = self.premises(finding).iter().map(Inequality::premise).collect();
        let premise = match scenario.config.off.iter().next() {
            _ if !premises.is_empty() => format!("with {}, ", premises.join(" and ")),
            // It's off in all of these runs, or else it would be an inequality.
            Some(rule) if finding.subject != Subject::Wait => {
                format!("with the rule “{}” switched off, ", spec.rule(rule).key)
            }
            _ => String::new(),
        };

        let claim = finding.subject.claim(&finding.outcomes);
        let seeds = format!("{} of {} seeds", finding.count, finding.seeds);
        let starts_with_client =
            premise.is_empty() && matches!(finding.subject, Subject::Effect(_) | Subject::Storage(_));
        match finding.holds {
            true if starts_with_client => format!("{claim}. That holds in {seeds}."),
            true => capitalised(&format!("{premise}{claim}. That holds in {seeds}.")),
            false if self.seeds < MIN_SEEDS => {
                format!("In this run, {premise}{claim}. That may be luck, but the run is too long to repeat.")
            }
            false => {
                let names =
                    finding.varying.first().map_or_default(|_| format!(" in {}", listed(&finding.varying)));
                format!("In this run, {premise}{claim}. That depends on luck{names}, and recurs in {seeds}.")
            }
        }
    }

    /// Returns the main inequalities of a finding's runs before it: a setting and an action, or else a missed leader.
    fn premises(&self, finding: &Finding<'_>) -> Vec<Inequality> {
        // The sentence about waits names the settings that it depends on.
        if finding.subject == Subject::Wait {
            return Vec::new();
        }

        let is_relevant = |omission: &Omission| {
            let lacking = finding.outcomes.iter().filter(|(run, _)| run.omissions.contains(omission)).count();
            let matters = match omission.lack {
                Lack::Setting => lacking < finding.outcomes.len(),
                Lack::Action => true,
                // A request that missed the leader only affects itself.
                Lack::Leader => omission.request.is_none() || omission.request == finding.subject.request(),
            };
            matters && lacking > 0 && omission.at <= finding.at()
        };

        let mut premises = self.inequalities(is_relevant);
        premises.dedup_by(|later, earlier| later.lack == earlier.lack || later.lack == Lack::Leader);
        premises
    }

    /// Returns the ways in which the runs were unequal, among the omissions that pass the filter.
    pub(super) fn inequalities(&self, is_wanted: impl Fn(&Omission) -> bool) -> Vec<Inequality> {
        let runs: Vec<_> = self.runs.iter().map(|run| (run.spec, run.omissions.as_slice())).collect();
        inequalities(&runs, is_wanted)
    }

    /// Returns the runs on screen.
    pub(super) fn runs(&self) -> &[Script] {
        &self.runs
    }
}

impl Difference {
    /// Returns the number of seeds with which the outcomes of all the chosen protocols recur.
    fn count(&self, is_chosen: impl Fn(usize) -> bool) -> usize {
        let is_needed = |side: &usize| is_chosen(*side) && self.outcomes[*side].is_some();
        let needed: Vec<usize> = (0..self.outcomes.len()).filter(is_needed).collect();
        self.recurs.iter().filter(|seed| needed.iter().all(|side| seed[*side])).count()
    }

    /// Returns the difference between the chosen protocols, if there is one.
    fn between<'a>(&'a self, runs: &'a [Script], is_chosen: impl Fn(usize) -> bool) -> Option<Finding<'a>> {
        let chosen = runs.iter().zip(&self.outcomes).enumerate().filter(|(side, _)| is_chosen(*side));
        let outcomes: Vec<_> =
            chosen.filter_map(|(_, (run, outcome))| Some((run, outcome.as_ref()?))).collect();

        let (subject, count, seeds) = (self.subject, self.count(is_chosen), self.recurs.len());
        let holds = is_usual(count, seeds);
        subject.is_notable(&outcomes).then_some(Finding {
            subject,
            outcomes,
            varying: Vec::new(),
            count,
            seeds,
            holds,
        })
    }
}

impl Finding<'_> {
    fn names(&self) -> Vec<&'static str> {
        self.outcomes.iter().map(|(run, _)| run.spec.name).collect()
    }

    /// Returns the time by which all the runs show their outcomes.
    fn at(&self) -> Time {
        self.outcomes.iter().map(|(_, outcome)| outcome.at).max().unwrap_or_default()
    }
}

/// Returns true if something happened with at least nine in ten seeds, and there were enough of them.
fn is_usual(count: usize, seeds: usize) -> bool {
    seeds >= MIN_SEEDS && 10 * count >= 9 * seeds
}

fn events_of(runs: &[Script]) -> u64 {
    runs.iter().map(|run| run.play.cost()).sum()
}
