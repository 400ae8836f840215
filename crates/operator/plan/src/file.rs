//! Plan files: a plan plus expectations, for teams that check their cluster layout in CI.

use crate::input::{self, Entry, Key, Located, duration};
use crate::numbers::{failover, latency};
use crate::plan::Plan;
use crate::study::Study;
use protocol::Span;
use serde::Serialize;

const KEYWORDS: &str = "system, place, timeout, multiplier, pause, leads, rtt or expect";
const EXPECTATIONS: &str = "failover < 3s, failover median < 2s, elections == 0, write < 200ms, \
                            write from REGION < 200ms, survives any place, survives any region";

/// What an expectation requires.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Requirement {
    /// A percentile of the failover time is below a bound.
    Failover { percentile: usize, bound: Span },
    /// No stall deposes the leader.
    NoElections,
    /// Writes from one site, or from all, are faster than a bound wherever the leader is.
    Write { from: Option<usize>, bound: Span },
    /// The cluster survives losing any one site.
    SurvivesSite,
    /// The cluster survives losing any one region, with all its zones.
    SurvivesRegion,
}

#[derive(Clone, Debug)]
struct Expectation {
    line: usize,
    text: String,
    requirement: Requirement,
}

/// A plan with expectations.
#[derive(Clone, Debug)]
pub struct PlanFile {
    /// The plan.
    pub plan: Plan,
    expectations: Vec<Expectation>,
}

/// The result of checking an expectation.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// The line of the expectation, counting from 1.
    pub line: usize,
    /// The expectation.
    pub text: String,
    /// True if it holds.
    pub holds: bool,
    /// What the simulation found.
    pub found: String,
    /// The time it found, if the expectation is about one.
    pub found_micros: Option<u64>,
}

/// The lines of a file, sorted by kind.
#[derive(Default)]
struct Lines {
    system: Option<Located<String>>,
    entries: Vec<Located<Entry>>,
    has_sites: bool,
    expectations: Vec<Located<String>>,
}

impl Lines {
    fn add(&mut self, number: usize, line: &str) -> Result<(), String> {
        let line = line.split('#').next().unwrap_or_default().trim();
        let is_separator = |c: char| c.is_whitespace() || "=:".contains(c);
        let (keyword, rest) = line.split_once(is_separator).unwrap_or((line, ""));
        let keyword = keyword.to_ascii_lowercase();
        let rest = rest.trim_start_matches(is_separator);

        let mut add_entries = |words: &[String]| {
            self.entries.extend(input::entries(words).into_iter().map(|entry| (number, entry)));
        };
        match keyword.as_str() {
            "" if line.is_empty() => {}
            "plan" if rest == "1" => {}
            "plan" => return Err(format!("unsupported format “{line}”; this version reads “plan 1”")),
            "system" => self.system = Some((number, input::words(rest).join("-"))),
            "place" | "region" => {
                self.has_sites = true;
                let words = input::words(rest);
                if !matches!(words.len(), 1 | 2) {
                    return Err(format!(
                        "expected a name and a number of servers, as in “{keyword} virginia 3”"
                    ));
                }
                add_entries(&[words.join("=")]);
            }
            "expect" => {
                self.expectations.push((number, rest.split_whitespace().collect::<Vec<_>>().join(" ")))
            }
            _ => {
                let unknown = || format!("unknown keyword “{keyword}”; a line starts with {KEYWORDS}");
                let key = Key::named(&keyword).ok_or_else(unknown)?;
                // A pasted ping summary starts with its own `rtt`.
                let separator = if rest.starts_with("min/") { ' ' } else { '=' };
                let words = input::words(&format!("{keyword}{separator}{rest}")).join(" ");
                let value = words.split_once('=').map_or_default(|(_, value)| value);
                self.entries.push((number, Entry::Setting(key, value.to_owned())));
            }
        }
        Ok(())
    }
}

impl PlanFile {
    /// Wraps a plan that has no expectations.
    pub fn of(plan: Plan) -> PlanFile {
        PlanFile { plan, expectations: Vec::new() }
    }

    /// Parses a plan file, then applies `overrides` as [`Plan::read_with`] does.
    ///
    /// # Errors
    /// Lists all mistakes with their line numbers. Mistakes in `overrides` have line 0.
    pub fn read(text: &str, overrides: &str) -> Result<PlanFile, Vec<(usize, String)>> {
        let mut lines = Lines::default();
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let numbered = (1..).zip(text.split(['\n', '\r']));
        let mut errors: Vec<Located<String>> =
            numbered.filter_map(|(number, line)| Some((number, lines.add(number, line).err()?))).collect();

        let Some((system_line, system)) = lines.system.filter(|_| lines.has_sites) else {
            errors.push((1, "a plan file needs a “system” line and at least one “place” line".to_owned()));
            return Err(errors);
        };

        let is_about_distance = |(_, entry): &&Located<Entry>| {
            matches!(entry, Entry::Site(..) | Entry::Setting(Key::RoundTrips, _))
        };
        let distance_line = lines.entries.iter().rfind(is_about_distance).map_or(0, |(line, _)| *line);
        let (plan, plan_errors) = input::build((system_line, &system), lines.entries, overrides);
        if plan_errors.is_empty() {
            errors.extend(input::missing_round_trips(&plan).map(|error| (distance_line, error)));
        }
        errors.extend(plan_errors);
        let mut expectations = Vec::new();
        for (line, text) in lines.expectations {
            match Requirement::parse(&plan, &text) {
                Ok(requirement) => expectations.push(Expectation { line, text, requirement }),
                Err(error) => errors.push((line, error)),
            }
        }

        errors.sort_by_key(|(line, _)| *line);
        if errors.is_empty() { Ok(PlanFile { plan, expectations }) } else { Err(errors) }
    }

    /// Checks the expectations against a finished study.
    pub fn check(&self, study: &Study) -> Vec<Verdict> {
        let check = |Expectation { line, text, requirement }: &Expectation| {
            let (holds, found, time) = requirement.check(study);
            Verdict { line: *line, text: text.clone(), holds, found, found_micros: time.map(|span| span.0) }
        };
        self.expectations.iter().map(check).collect()
    }
}

impl Requirement {
    fn parse(plan: &Plan, text: &str) -> Result<Requirement, String> {
        let normalised = input::normalised(text);
        let (subject, bound) = normalised.split_once('<').unwrap_or((&normalised, ""));
        let bound = || {
            duration(bound)
                .ok_or_else(|| format!("“expect {text}” must end with a duration, as in < 3s or < 200ms"))
        };

        let words = input::words(subject);
        Ok(match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["failover"] | ["failover", "p95"] => Requirement::Failover { percentile: 95, bound: bound()? },
            ["failover", "median"] => Requirement::Failover { percentile: 50, bound: bound()? },
            ["write"] => Requirement::Write { from: None, bound: bound()? },
            ["write", "from", site] => {
                Requirement::Write { from: Some(plan.find_site(site)?), bound: bound()? }
            }
            _ => match normalised.as_str() {
                "elections==0" => Requirement::NoElections,
                "survives any place" => Requirement::SurvivesSite,
                "survives any region" => Requirement::SurvivesRegion,
                _ => return Err(format!("unknown expectation “{text}”; the forms are {EXPECTATIONS}")),
            },
        })
    }

    /// Returns whether the requirement holds, a description of what was found, and the time if there is one.
    fn check(&self, study: &Study) -> (bool, String, Option<Span>) {
        let plan = &study.plan;
        let row = study.chosen();
        let survives = |critical: Option<&str>| match critical {
            Some(name) => (false, format!("losing {name} stops the cluster"), None),
            None => (true, "a quorum always remains".to_owned(), None),
        };

        match *self {
            Requirement::Failover { percentile, bound } => {
                let time = row.percentile(percentile);
                let found = time.map_or("the cluster doesn't recover".to_owned(), failover);
                (time.is_some_and(|time| time < bound), found, time)
            }
            Requirement::NoElections if row.stalls == 0 => {
                (false, "the cluster can't replace its leader".to_owned(), None)
            }
            Requirement::NoElections => {
                (row.leaders_lost == 0, format!("{} in {} stalls", row.leaders_lost, row.stalls), None)
            }
            Requirement::Write { from, bound } => {
                let (time, leader) = slowest_write(study, from);
                let found = time.map_or("never commits".to_owned(), latency);
                let found = format!("{found} with the leader in {}", plan.sites[leader].name());
                (time.is_some_and(|time| time < bound), found, time)
            }
            Requirement::SurvivesSite => {
                let critical = plan.sites.iter().find(|site| !plan.survives_losing(site.servers));
                survives(critical.map(|site| site.name()))
            }
            Requirement::SurvivesRegion => survives(
                plan.critical_region().map(|site| if site.is_zone() { site.region() } else { site.name() }),
            ),
        }
    }
}

/// Returns the slowest write from a site (`None` if it never commits) and the leader's site in that case.
fn slowest_write(study: &Study, from: Option<usize>) -> (Option<Span>, usize) {
    let sites = || 0..study.plan.sites.len();
    let clients = || sites().filter(move |site| from.is_none_or(|from| from == *site));
    let writes =
        sites().flat_map(|leader| clients().map(move |client| (study.write(leader, client), leader)));
    writes.max_by_key(|(time, _)| time.unwrap_or(Span(u64::MAX))).unwrap_or_default()
}
