//! Works out the order in which a history's entries happened.
//!
//! The order of the lines only counts if the entries have no `time` or `index`, or agree with it. A file may be several
//! clients' files joined together, so if those fields can't be used, the order is unknown.

use crate::Doubt;
use crate::datum::Datum;
use crate::entry::Entry;
use crate::hidden_time::HiddenTimes;
use crate::instant::{Instant, Notation};

/// The order of the entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct Order {
    /// The field that gives it, or `None` if only the lines do.
    pub(crate) field: Option<&'static str>,
    /// True if the lines are out of order.
    pub(crate) is_reordered: bool,
    /// True if some entries have the same time. Different clients' are then concurrent, but in a sorted file they may also
    /// be in the order of their lines.
    pub(crate) has_ties: bool,
    /// Set if the times are too coarse for a history to pass. They can still prove a violation.
    pub(crate) coarse: Option<Doubt>,
    /// The number of entries that are earlier than each one, unless that is simply its position.
    ranks: Option<Vec<u32>>,
}

/// The order by `time`, where that contradicts the order by `index`.
#[derive(Clone, Debug)]
pub(crate) struct Rival {
    pub(crate) order: Order,
    /// The first line on which the two disagree.
    pub(crate) line: usize,
}

/// The values of one field in all entries.
#[derive(Debug, Default)]
struct Column {
    /// The sort keys in each way to read a date. A reading is dropped once a value doesn't fit it.
    readings: Vec<(usize, Vec<i128>)>,
    /// The first value's time zone, if its offset is unknown.
    zone: Option<String>,
    /// The first line with each notation.
    notations: Vec<(Notation, usize)>,
    /// True if some value isn't round.
    is_precise: bool,
    /// The first line without the field.
    missing: Option<usize>,
    /// The first line whose value can't be used.
    invalid: Option<Doubt>,
}

impl Column {
    fn add(&mut self, name: &str, line: usize, value: Option<&Datum>) {
        let Some(value) = value else {
            self.missing.get_or_insert(line);
            return;
        };
        if self.invalid.is_none() {
            self.invalid = self.push(name, line, value).err().map(|why| Doubt { line, why });
        }
    }

    fn push(&mut self, name: &str, line: usize, value: &Datum) -> Result<(), String> {
        let Instant { readings, notation, zone, is_round } = Instant::of(value).ok_or_else(|| {
            format!("expected {name}: a number such as 1250.5, or a time such as 2026-03-01T12:00:00Z; found {value}")
        })?;
        if self.notations.is_empty() {
            self.readings = (0..readings.len()).map(|reading| (reading, Vec::new())).collect();
            self.zone = zone.map(str::to_owned);
        }
        if self.first_line(notation).is_none() {
            self.notations.push((notation, line));
        }

        let (first_notation, first) = self.notations[0];
        self.readings.retain_mut(|(reading, keys)| readings[*reading].map(|key| keys.push(key)).is_some());
        if self.readings.is_empty() || !first_notation.is_comparable_to(notation) {
            return Err(format!("expected {name} in the same format as on line {first}; found {value}"));
        }
        if self.zone.as_deref() != zone {
            return Err(format!(
                "its time zone differs from that of line {first}; give every {name} an offset, such as +01:00"
            ));
        }
        self.is_precise |= !is_round;
        Ok(())
    }

    fn first_line(&self, notation: Notation) -> Option<usize> {
        self.notations.iter().find(|(known, _)| *known == notation).map(|(_, line)| *line)
    }

    /// Returns every entry's sort key, or `None` if no entry has the field.
    fn finish(mut self, name: &str) -> Result<Option<Vec<i128>>, Doubt> {
        // Another number may show what a separator means. If all have the same one, both readings give the same order.
        let ambiguous = [',', '.'].into_iter().find_map(|separator| {
            let is_settled =
                self.notations.len() == 1 || self.first_line(Notation::Decimal(separator)).is_some();
            let line = self.first_line(Notation::Ambiguous(separator)).filter(|_| !is_settled)?;
            let why = format!(
                "the `{separator}` in the {name} could separate thousands or decimals; use whole numbers"
            );
            Some(Doubt { line, why })
        });
        let missing = self.missing.zip(self.notations.first()).map(|(line, (_, first))| Doubt {
            line,
            why: format!("expected {name}, as on line {first}; add it to every entry, or remove it from all"),
        });

        let keys = self.readings.pop().map(|(_, keys)| keys);
        let is_disputed = |keys: &Vec<i128>| self.readings.iter().any(|(_, other)| !sort_alike(keys, other));
        let disputed = self.first_line(Notation::Date).filter(|_| keys.as_ref().is_some_and(is_disputed)).map(|line| Doubt {
            line,
            why: "the order depends on which numbers are the day, the month and the year; write dates as 2026-03-01".to_owned(),
        });

        self.invalid.or(missing).or(ambiguous).or(disputed).map_or(Ok(keys), Err)
    }
}

fn sort_alike(one: &[i128], other: &[i128]) -> bool {
    sorted_by(one).array_windows().all(|&[a, b]| one[a].cmp(&one[b]) == other[a].cmp(&other[b]))
}

/// Collects what the entries say about their order.
#[derive(Debug, Default)]
pub(crate) struct Stamps {
    indexes: Column,
    times: Column,
    hidden_times: HiddenTimes,
    /// The process of each entry.
    processes: Vec<u32>,
}

impl Stamps {
    pub(crate) fn add(&mut self, line: usize, process: u32, entry: &Entry) {
        self.indexes.add("index", line, entry.index.as_ref());
        self.times.add("time", line, entry.time.as_ref());
        self.processes.push(process);
        if entry.time.is_none() {
            self.hidden_times.add(line, process, entry);
        }
    }

    /// Returns the order of the entries, given the line number of each.
    ///
    /// # Errors
    /// Fails if the order can't be known.
    pub(crate) fn order(self, lines: &[u32]) -> Result<(Order, Option<Rival>), Doubt> {
        let line = |entry: usize| lines[entry] as usize;
        let is_undated = self.times.first_line(Notation::Clock).is_some();
        let is_precise = self.times.is_precise;
        let by_lines =
            |field| self.hidden_times.doubt().map_or(Ok((Order { field, ..Order::default() }, None)), Err);
        let by_time = |times: &[i128]| {
            if is_undated {
                check_undated(times, lines)?;
            }
            check_own_order("time", times, &self.processes, lines)?;

            let is_coarse = !is_precise || times.iter().all(|time| *time == times[0]);
            let coarse = is_coarse.then(|| coarse_tie(times, &self.processes, lines)).flatten();
            Ok((Order { coarse, ..Order::by("time", times) }, None))
        };

        let (indexes, times) = match (self.indexes.finish("index"), self.times.finish("time")?) {
            (Ok(Some(indexes)), times) => (indexes, times),
            (_, Some(times)) => return by_time(&times),
            (Ok(None), None) => return by_lines(None),
            (Err(doubt), None) => return Err(doubt),
        };

        // An index that repeats counts something else, such as each client's own entries.
        let sorted = sorted_by(&indexes);
        let mut neighbours = sorted.array_windows();
        match (neighbours.clone().find(|[one, next]| indexes[*one] == indexes[*next]), times) {
            (Some(_), Some(times)) => by_time(&times),
            (Some(_), None) if indexes.is_sorted() => by_lines(Some("index")),
            (Some([one, next]), None) => Err(Doubt {
                line: line(*next),
                why: format!(
                    "its index repeats that of line {}; give every entry a time or a unique index",
                    line(*one)
                ),
            }),
            (None, times) => {
                check_own_order("index", &indexes, &self.processes, lines)?;
                let rival = times.and_then(|times| {
                    let [_, next] = neighbours.find(|[one, next]| times[*one] > times[*next])?;
                    Some(Rival { order: Order::by("time", &times), line: line(*next) })
                });
                Ok((Order::by("index", &indexes), rival))
            }
        }
    }
}

/// Fails if a time without a full date goes backwards. The lines may be out of order, or a new day may have begun.
fn check_undated(times: &[i128], lines: &[u32]) -> Result<(), Doubt> {
    let Some(before) = times.array_windows().position(|[one, next]| one > next) else { return Ok(()) };
    let why = format!(
        "its time is before that of line {}, but could be on a later day; give every time a full date",
        lines[before]
    );
    Err(Doubt { line: lines[before + 1] as usize, why })
}

/// Fails if a field goes backwards between two entries of one process, whose lines are always in order.
fn check_own_order(field: &str, keys: &[i128], processes: &[u32], lines: &[u32]) -> Result<(), Doubt> {
    let mut latest = vec![None; processes.iter().max().map_or(0, |last| *last as usize + 1)];
    for (entry, process) in processes.iter().enumerate() {
        if let Some(before) = latest[*process as usize].replace(entry)
            && keys[before] > keys[entry]
        {
            let why = format!(
                "its {field} is before that of the same client on line {}; a client's entries must be in order, and its {field} must never go backwards",
                lines[before]
            );
            return Err(Doubt { line: lines[entry] as usize, why });
        }
    }
    Ok(())
}

/// Names the first two entries of different clients that coarse times can't put in order.
fn coarse_tie(times: &[i128], processes: &[u32], lines: &[u32]) -> Option<Doubt> {
    let is_tie = |&[one, next]: &[usize; 2]| times[one] == times[next] && processes[one] != processes[next];
    let [one, next] = sorted_by(times).array_windows().copied().find(is_tie)?;
    let why = format!(
        "it has the same time as line {}, and the times are too coarse to order the clients; export them with their seconds and all their digits",
        lines[one]
    );
    Some(Doubt { line: lines[next] as usize, why })
}

impl Order {
    /// Returns an entry's logical time, starting at 1. Time 0 is reserved for the initial value.
    pub(crate) fn time_of(&self, entry: u32) -> u64 {
        u64::from(self.ranks.as_ref().map_or(entry, |ranks| ranks[entry as usize])) + 1
    }

    fn by(field: &'static str, keys: &[i128]) -> Order {
        if keys.is_sorted_by(|one, next| one < next) {
            return Order { field: Some(field), ..Order::default() };
        }

        let is_reordered = !keys.is_sorted();
        let mut ranks = vec![0; keys.len()];
        let mut has_ties = false;
        for ([before, entry], rank) in sorted_by(keys).array_windows().zip(1..) {
            ranks[*entry] = rank;
            if keys[*before] == keys[*entry] {
                ranks[*entry] = ranks[*before];
                has_ties = true;
            }
        }
        Order { field: Some(field), is_reordered, has_ties, coarse: None, ranks: Some(ranks) }
    }
}

/// Returns the positions of the keys in ascending order.
fn sorted_by(keys: &[i128]) -> Vec<usize> {
    let mut sorted: Vec<usize> = (0..keys.len()).collect();
    sorted.sort_by_key(|position| keys[*position]);
    sorted
}
