//! Watches the ignored fields for one that behaves like the time in several clients' joined files: it rises for each client,
//! but falls from one line to a later one.

use crate::Doubt;
use crate::entry::{Entry, Kind};
use crate::instant::Instant;
use crate::report::clipped;
use std::collections::{BTreeMap, BTreeSet};

/// The ignored fields that hold numbers or times, by name.
#[derive(Debug, Default)]
pub(crate) struct HiddenTimes(BTreeMap<String, Trend>);

/// How a field's value has changed so far.
#[derive(Debug, Default)]
struct Trend {
    by_process: BTreeMap<u32, i128>,
    rises_for: BTreeSet<u32>,
    falls_for_a_client: bool,
    /// True if a response has a value of its own. Otherwise responses only repeat their request's ID or start time, which
    /// says nothing about when they came.
    stamps_responses: bool,
    in_requests: Series,
    in_all_entries: Series,
}

/// A field's values from line to line.
#[derive(Debug, Default)]
struct Series {
    latest: Option<i128>,
    /// The first line on which the value fell.
    falls_on: Option<usize>,
}

impl Series {
    fn add(&mut self, line: usize, key: i128) {
        if self.latest.replace(key) > Some(key) {
            self.falls_on.get_or_insert(line);
        }
    }
}

impl Trend {
    fn first_line_out_of_order(&self) -> Option<usize> {
        let series = if self.stamps_responses { &self.in_all_entries } else { &self.in_requests };
        // A field that only responses have is often a duration, which may rise for one client by chance.
        let needed = if self.in_requests.latest.is_some() { 1 } else { self.by_process.len() };
        series.falls_on.filter(|_| self.rises_for.len() >= needed && !self.falls_for_a_client)
    }
}

impl HiddenTimes {
    pub(crate) fn add(&mut self, line: usize, process: u32, entry: &Entry) {
        for (name, value) in &entry.others {
            let Some(key) = Instant::of(value).and_then(|it| it.readings.into_iter().flatten().next()) else {
                continue;
            };
            let trend = match self.0.get_mut(name) {
                Some(trend) => trend,
                None => self.0.entry(name.clone()).or_default(),
            };

            let own = trend.by_process.insert(process, key);
            trend.rises_for.extend(own.filter(|own| *own < key).map(|_| process));
            trend.falls_for_a_client |= own.is_some_and(|own| own > key);

            trend.in_all_entries.add(line, key);
            if entry.kind == Kind::Invoke {
                trend.in_requests.add(line, key);
            } else {
                trend.stamps_responses |= own != Some(key);
            }
        }
    }

    /// Returns the first line that such a field shows to be out of order.
    pub(crate) fn doubt(&self) -> Option<Doubt> {
        let (line, name) =
            self.0.iter().filter_map(|(name, trend)| Some((trend.first_line_out_of_order()?, name))).min()?;
        let why = format!(
            "the lines aren't in order of {}, which rises for each client; rename it to time if it is one, or else remove it",
            clipped(name)
        );
        Some(Doubt { line, why })
    }
}
