//! Parses a plan from a link, command-line arguments or the lines of a plan file.
//!
//! Any spelling with only one possible meaning is accepted, and ambiguous input is an error that names the
//! cause. Parsing continues after an error, so that a file reports all its mistakes and the page has a plan
//! to show while the user corrects them.

mod sites;
mod spelling;
mod tokens;
mod values;

use crate::numbers::milliseconds;
use crate::plan::Plan;
use crate::round_trips::BUILT_IN;
use crate::systems::{SYSTEMS, Setting, System};
use crate::wording;
use protocol::Span;
use sites::SiteInput;
use std::ops::RangeInclusive;
pub(crate) use tokens::{Entry, Key, entries, normalised, words};
pub(crate) use values::duration;

const SETTINGS: &str = "timeout, multiplier, pause, leads, rtt";
const TIMEOUTS: RangeInclusive<Span> = Span::ms(50)..=Span::ms(50_000);
const STALLS: RangeInclusive<Span> = Span::ms(1)..=Span::ms(60_000);
const MULTIPLIERS: RangeInclusive<u32> = 1..=10;

/// Something from the input with its line number, which is 0 if it didn't come from a file.
pub(crate) type Located<T> = (usize, T);

impl Plan {
    /// Parses a plan or a link to one: `etcd/virginia=2,ireland=1/timeout=1.5s`.
    ///
    /// # Errors
    /// Describes the first mistake and how to correct it.
    pub fn read(text: &str) -> Result<Plan, String> {
        Plan::read_with(text, "")
    }

    /// Parses a plan, then applies `overrides`, whose regions and settings replace those of the same name.
    ///
    /// # Errors
    /// Describes the first mistake and how to correct it.
    pub fn read_with(text: &str, overrides: &str) -> Result<Plan, String> {
        let plan = without_errors(parse(text, overrides))?;
        missing_round_trips(&plan).map_or(Ok(plan), Err)
    }

    /// Parses a plan that may still lack round trips. Its answer then asks for them.
    ///
    /// # Errors
    /// Describes the first mistake and how to correct it.
    pub fn read_incomplete(text: &str) -> Result<Plan, String> {
        without_errors(parse(text, ""))
    }

    /// Parses as much of a plan as possible. Its answer lists any mistakes and makes no recommendation then.
    pub fn read_leniently(text: &str) -> Plan {
        let (plan, errors) = parse(text, "");
        Plan { errors: errors.into_iter().map(|(_, error)| error).collect(), ..plan }
    }
}

fn without_errors((plan, errors): (Plan, Vec<Located<String>>)) -> Result<Plan, String> {
    errors.into_iter().next().map_or(Ok(plan), |(_, error)| Err(error))
}

/// Returns the error for a plan that lacks round trips. It shows where in `rtt` they go.
pub(crate) fn missing_round_trips(plan: &Plan) -> Option<String> {
    let missing = plan.missing_round_trips();
    if missing.is_empty() {
        return None;
    }

    let spelt = |pair| match plan.own_round_trip(pair) {
        Some(own) => milliseconds(own),
        None if missing.contains(&pair) => "MS".to_owned(),
        None => BUILT_IN.to_owned(),
    };
    let between: Vec<String> = missing.iter().map(|pair| wording::between(plan, *pair)).collect();
    Some(format!(
        "there's no measured round trip {}; add rtt={} with your own milliseconds in place of MS",
        between.join(", or "),
        plan.pairs().map(spelt).collect::<Vec<_>>().join(",")
    ))
}

fn parse(text: &str, overrides: &str) -> (Plan, Vec<Located<String>>) {
    let words = words(&tokens::from_link(text));
    let (system, rest) = words.split_first().map_or((SYSTEMS[0].key, &[][..]), |(first, rest)| (first, rest));
    build((0, system), entries(rest).into_iter().map(|entry| (0, entry)).collect(), overrides)
}

/// Builds the plan that comes closest to the input, and returns it with all mistakes.
pub(crate) fn build(
    (system_line, system): Located<&str>,
    base: Vec<Located<Entry>>,
    overrides: &str,
) -> (Plan, Vec<Located<String>>) {
    let overrides = entries(&words(overrides)).into_iter().map(|entry| (0, entry)).collect();
    let mut layers = [Vec::new(), Vec::new()];
    let mut settings = Vec::new();
    for (sites, entries) in layers.iter_mut().zip([base, overrides]) {
        for (line, entry) in entries {
            match entry {
                Entry::Site(name, count) => sites.push(SiteInput { line, name, count }),
                Entry::Setting(key, value) => settings.push((line, key, value)),
            }
        }
    }

    let known = System::named(system);
    let mut builder = Builder::new(known.unwrap_or(&SYSTEMS[0]));
    builder.assemble(layers, &settings);
    if known.is_none() {
        // The other mistakes may be artefacts of not knowing the system.
        builder.errors = vec![(system_line, unknown_system(system))];
    }
    (builder.plan, builder.errors)
}

fn unknown_system(name: &str) -> String {
    let keys = || SYSTEMS.iter().map(|system| system.key);
    match spelling::suggestion(name, keys()) {
        Some(guess) => format!("unknown system “{name}” (did you mean {guess}?)"),
        None => format!("unknown system “{name}”; choose one of {}", keys().collect::<Vec<_>>().join(", ")),
    }
}

/// A plan under construction.
struct Builder {
    plan: Plan,
    errors: Vec<Located<String>>,
}

impl Builder {
    fn new(system: &'static System) -> Builder {
        let plan = Plan { system, value: system.default, sites: Vec::new(), ..Plan::default() };
        Builder { plan, errors: Vec::new() }
    }

    /// Records the error, if there is one, and otherwise returns the value.
    fn report<T>(&mut self, line: usize, result: Result<T, String>) -> Option<T> {
        result.map_err(|error| self.errors.push((line, error))).ok()
    }

    /// Applies the input in dependency order: sites depend on the round trips, and the leader on the sites.
    fn assemble(&mut self, layers: [Vec<SiteInput>; 2], settings: &[(usize, Key, String)]) {
        for (line, key, value) in settings.iter().filter(|(_, key, _)| *key != Key::Leader) {
            let result = self.set(*key, value.trim_end_matches(','));
            self.report(*line, result);
        }

        let written = layers.concat();
        for sites in layers {
            self.add_sites(sites);
        }
        if self.plan.sites.is_empty() {
            self.plan.sites = Plan::default().sites;
        }

        let round_trips = settings.iter().rfind(|(_, key, _)| *key == Key::RoundTrips);
        self.fit_sites(written.last().map_or(0, |site| site.line), round_trips.map_or(0, |(line, ..)| *line));
        self.check_names(round_trips.is_some(), |name| {
            written.iter().find(|site| site.name == name).map_or(0, |site| site.line)
        });

        for (line, key, value) in settings.iter().filter(|(_, key, _)| *key == Key::Leader) {
            let result = self.set(*key, value);
            self.report(*line, result);
        }
    }

    fn set(&mut self, key: Key, value: &str) -> Result<(), String> {
        let plan = &mut self.plan;
        let name = plan.system.short_name;
        match (key, plan.system.setting) {
            (Key::Timeout | Key::Multiplier | Key::Heartbeat, Setting::Fixed) => {
                return Err(format!("{name} has fixed timeouts, so they can't be set"));
            }
            (Key::Timeout, _) => plan.value = timeout(plan.system, value)?,
            (Key::Multiplier, Setting::Multiplier) => {
                let number = value.parse().ok().filter(|number| MULTIPLIERS.contains(number));
                plan.value = number.ok_or("the multiplier must be a whole number from 1 to 10")?;
            }
            (Key::Multiplier, _) => {
                return Err(format!(
                    "{name} doesn't use a multiplier; set a timeout instead, as in timeout=10s"
                ));
            }
            (Key::Heartbeat, _) => {
                let example = plan.system.assignment(plan.system.default);
                return Err(format!(
                    "the heartbeat interval can't be set separately because it follows from the timeout; set \
                     that instead, as in {example}"
                ));
            }
            (Key::Stall, _) => plan.stall = values::setting("pause", value, &STALLS)?,
            (Key::Leader, _) => plan.leader_site = plan.find_site(value)?,
            (Key::RoundTrips, _) => plan.round_trips = values::round_trips(value)?,
        }
        Ok(())
    }
}

/// Parses a timeout and converts it to the value of the system's setting.
fn timeout(system: &System, text: &str) -> Result<u32, String> {
    let milliseconds =
        u32::try_from(values::setting("timeout", text, &TIMEOUTS)?.0 / 1_000).unwrap_or(u32::MAX);
    let seconds = milliseconds.is_multiple_of(1_000).then_some(milliseconds / 1_000);

    let name = system.short_name;
    match system.setting {
        Setting::Multiplier => seconds.filter(|seconds| MULTIPLIERS.contains(seconds)).ok_or_else(|| {
            format!("{name}'s timeout is 1 s times a multiplier from 1 to 10; set that instead, as in multiplier=2")
        }),
        _ if system.accepts(milliseconds) => Ok(milliseconds),
        _ => Err(format!("{name}'s timeout must be a whole number of seconds, and at least 2s")),
    }
}
