//! Provides the text for *When was it too late?*
//!
//! That view plays random futures from each moment of a failed run and plots how many of them fail. This
//! module words the question that the curve answers and the sentences at its marks, and tests whether the
//! missing rules would have saved the run.

use crate::explain::event::EventSummary;
use crate::explain::why::at;
use crate::play::observers::Recording;
use crate::play::random_faults::FaultPattern;
use crate::play::script::{Progress, ScriptRunner};
use crate::play::session::RunSession;
use crate::text::with_full_stop;
use check::Violation;
use protocol::{NodeId, ProtocolSpec, RuleInfo, RuleSet, Time, Verdict};
use scenario::Scenario;

/// A kind of failure that a future can end in.
#[derive(Clone, Copy)]
pub(crate) struct Damage {
    /// The invariants whose violation counts as this failure.
    invariants: &'static [&'static str],
    /// The random faults that are likely to expose it.
    fault_pattern: FaultPattern,
    /// The second half of the question.
    question_end: &'static str,
    /// What one failing future does, and what several do: `loses data`, `lose data`.
    verbs: [&'static str; 2],
    /// The labels for a future that fails and for one that doesn't.
    pub(crate) ends: [&'static str; 2],
}

/// The kinds of failure, most serious first.
const DAMAGES: [Damage; 6] = [
    Damage {
        invariants: &["leader-completeness", "state-machine-safety", "total-order", "ordered-execution"],
        fault_pattern: FaultPattern::LeaderDies,
        question_end: "would data be lost?",
        verbs: ["loses data", "lose data"],
        ends: ["Data is lost", "Nothing is lost"],
    },
    Damage {
        invariants: &["agreement"],
        fault_pattern: FaultPattern::LeaderDies,
        question_end: "would two values be chosen?",
        verbs: ["chooses two values", "choose two values"],
        ends: ["Two values are chosen", "One value is chosen"],
    },
    Damage {
        invariants: &["exactly-once"],
        fault_pattern: FaultPattern::LeaderDies,
        question_end: "would a command be applied twice?",
        verbs: ["applies a command twice", "apply a command twice"],
        ends: ["A command is applied twice", "Each command is applied once"],
    },
    Damage {
        invariants: &["no-stale-reads", "session-consistency", "single-system-image"],
        fault_pattern: FaultPattern::LeaderCutOff,
        question_end: "would a client read stale data?",
        verbs: ["shows a client stale data", "show a client stale data"],
        ends: ["A client reads stale data", "Clients read the latest data"],
    },
    Damage {
        invariants: &["linearizability"],
        fault_pattern: FaultPattern::LeaderDies,
        question_end: "would a client get a wrong answer?",
        verbs: ["gives a client a wrong answer", "give a client a wrong answer"],
        ends: ["A client gets a wrong answer", "Every answer is correct"],
    },
    Damage {
        invariants: &["election-safety"],
        fault_pattern: FaultPattern::LeaderCutOff,
        question_end: "would there be two leaders at once?",
        verbs: ["has two leaders at once", "have two leaders at once"],
        ends: ["There are two leaders at once", "There's one leader at a time"],
    },
];

/// A failure that is only visible inside the servers.
const INNER: Damage = Damage {
    invariants: &[],
    fault_pattern: FaultPattern::LeaderDies,
    question_end: "would the servers violate ",
    verbs: ["violates that invariant", "violate that invariant"],
    ends: ["The invariant is violated", "The invariant holds"],
};

/// Violating this invariant only puts data at risk: too few disks hold a committed entry. It can lead to data
/// loss.
const DANGER: &str = "quorum-durability";

/// Returns a run's most serious failure, the first violation of that kind, and the invariant to check in its
/// futures.
pub(crate) fn damage(violations: &[Violation]) -> Option<(Damage, &Violation, &'static str)> {
    let first = |damage: Damage| {
        let broken = violations.iter().find(|broken| damage.invariants.contains(&broken.promise))?;
        Some((damage, broken, broken.promise))
    };
    let danger = || {
        let broken = violations.iter().find(|broken| broken.promise == DANGER)?;
        Some((DAMAGES[0], broken, DAMAGES[0].invariants[0]))
    };
    let inner = || {
        let broken = violations.iter().min_by_key(|broken| broken.harm)?;
        Some((INNER, broken, broken.promise))
    };

    DAMAGES.into_iter().find_map(first).or_else(danger).or_else(inner)
}

impl Damage {
    /// Returns the random faults that would expose this failure in a protocol.
    pub(crate) fn fault_pattern(&self, spec: &ProtocolSpec) -> FaultPattern {
        if spec.has_leader { self.fault_pattern } else { FaultPattern::Chaos }
    }

    /// Returns the question that the curve answers.
    pub(crate) fn question(&self, spec: &ProtocolSpec, invariant: &str) -> String {
        let begin = match self.fault_pattern(spec) {
            FaultPattern::LeaderDies => "If the leader crashed now",
            FaultPattern::LeaderCutOff => "If the leader were cut off now",
            FaultPattern::Chaos => "If servers started crashing now",
        };

        let inner = spec.promises.iter().find(|info| self.invariants.is_empty() && info.key == invariant);
        let named = inner.map(|info| format!("{}?", info.name)).unwrap_or_default();
        format!("{begin}, {}{named}", self.question_end)
    }

    /// Formats a count of failing futures: `40 of 100 futures lose data.`
    pub(crate) fn count(&self, broken: u32, of: u32) -> String {
        let [singular, plural] = self.verbs;
        match broken {
            0 => format!("none of the {of} futures {singular}."),
            1 => format!("1 of {of} futures {singular}."),
            _ => format!("{broken} of {of} futures {plural}."),
        }
    }

    /// Describes how often a random run from the start fails in this way, which shows how hard the bug is to
    /// find.
    pub(crate) fn rarity(&self, broken: u32, of: u32) -> String {
        let words = ["", "", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
        let one_in = |n: u32| words.get(n as usize).map_or_else(|| n.to_string(), |word| (*word).to_owned());
        // Adding half the divisor rounds to the nearest whole number.
        match (of + broken / 2).checked_div(broken) {
            None => {
                format!("None of {of} random runs fails this way, so tests would be unlikely to find it.")
            }
            Some(0 | 1) => "Nearly every random run fails this way, so tests would find it.".to_owned(),
            Some(n) => format!("About one random run in {} fails this way.", one_in(n)),
        }
    }
}

/// The maximum number of departures from the protocol that are tried as a violation's cause.
const MAX_DEPARTURES: usize = 64;

/// A step in which a server departs from the protocol, because a rule is either switched off or an extra.
pub(crate) struct Departure {
    pub(crate) event: u32,
    pub(crate) node: NodeId,
    pub(crate) rule: &'static RuleInfo,
    pub(crate) sentence: String,
}

/// Returns an event's first departure that is due to one of `rules`.
fn departure(session: &RunSession, event: u32, rules: RuleSet) -> Option<Departure> {
    session.trace.firings_of(event).iter().find_map(|(node, firing)| {
        let rule = session.spec().rule(firing.rule);
        let departs = rules.has(firing.rule) && (firing.verdict == Verdict::Overridden || rule.is_extra());
        departs.then(|| Departure {
            event,
            node: *node,
            rule,
            sentence: with_full_stop(firing.sentence(*node)),
        })
    })
}

/// Whether a server departs from the protocol in an event.
pub(crate) fn departs(session: &RunSession, event: u32) -> bool {
    departure(session, event, session.scenario.config.switched()).is_some()
}

/// Returns the departures that are due to `rules`, up to and including the event `last`, latest first.
pub(crate) fn departures(session: &RunSession, last: u32, rules: RuleSet) -> Vec<Departure> {
    (0..=last).rev().filter_map(|event| departure(session, event, rules)).take(MAX_DEPARTURES).collect()
}

/// Returns the switched rules that a violation depends on. Each rule is restored in turn, and stays restored if
/// the schedule still fails.
pub(crate) fn rules_to_blame(session: &RunSession, broken: &Violation) -> RuleSet {
    let switched = session.scenario.config.switched();
    if switched.iter().count() < 2 {
        return switched;
    }

    let mut failing = script_until(session, broken);
    for rule in switched.iter() {
        let mut tried = failing.clone();
        tried.config.off = tried.config.off.without(rule);
        tried.config.extra = tried.config.extra.without(rule);
        if !avoids(session.cursor.with_scenario(&tried), &tried, broken, broken.at) {
            failing = tried;
        }
    }
    failing.config.switched()
}

/// Returns the scenario up to the line of a violation. A later line might violate the same invariant for another
/// reason.
pub(crate) fn script_until(session: &RunSession, broken: &Violation) -> Scenario {
    let mut scenario = session.scenario.clone();
    scenario.lines.truncate(at(session, broken.position + 1).line + 1);
    scenario
}

/// Returns true if restoring the rules just before an event would have prevented a violation.
pub(crate) fn is_preventable_at(session: &RunSession, event: u32, broken: &Violation) -> bool {
    let mut runner = at(session, event);
    runner.cluster.keep_rules();
    avoids(runner, &session.scenario, broken, broken.at)
}

/// Plays a variant of the run up to `end`, and returns true if the invariant that was violated still holds.
pub(crate) fn avoids(mut runner: ScriptRunner, scenario: &Scenario, broken: &Violation, end: Time) -> bool {
    while runner.checker.holds(broken.promise)
        && runner.advance(scenario, end, usize::MAX, Recording::None) == Progress::Event
    {}
    runner.checker.holds(broken.promise)
}

/// Describes an event in plain words.
pub(crate) fn event(session: &RunSession, event: u32) -> String {
    EventSummary::of(session, event).plain()
}

/// Describes a rescue, meaning an event after which far fewer futures fail.
pub(crate) fn rescue(session: &RunSession, event: u32) -> String {
    format!("{} That reduced the risk.", self::event(session, event))
}
