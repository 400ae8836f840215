//! Works out the order in which a history's entries happened.
//!
//! The order of the lines only counts if the entries have no `time` or `index`, or agree with it. A file may be several
//! clients' files joined together, so if those fields can't be used, the order is unknown.

use crate::Doubt;
use crate::datum::Datum;
use crate::entry::{Entry, Kind};
use crate::instant::{Instant, Notation};

/// Other names for a time. They aren't sorted by, but can show that the lines aren't in order.
const OTHER_TIMES: [&str; 6] = ["timestamp", "@timestamp", "ts", "at", "time_ms", "time_ns"];

/// The order of the entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct Order {
    /// The field that gives it, or `None` if only the lines do.
    pub(crate) field: Option<&'static str>,
    /// Each entry's rank, if the lines are out of order. Entries with equal values have the same rank.
    pub(crate) ranks: Option<Vec<u32>>,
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
    keys: Vec<i128>,
    /// The first line with each notation.
    notations: Vec<(Notation, usize)>,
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
        let Instant { key, notation } = Instant::of(value).ok_or_else(|| {
            format!("expected {name}: a number such as 1250.5, or a time such as 2026-03-01T12:00:00Z; found {value}")
        })?;
        if let Some((_, first)) =
            self.notations.first().filter(|(first, _)| !first.is_comparable_to(notation))
        {
            return Err(format!("expected {name} in the same format as on line {first}; found {value}"));
        }
        if notation == Notation::Rounded && self.keys.last() == Some(&key) {
            return Err(format!(
                "the {name} {value} repeats and seems to be rounded; export all of its digits"
            ));
        }

        if self.first_line(notation).is_none() {
            self.notations.push((notation, line));
        }
        self.keys.push(key);
        Ok(())
    }

    fn first_line(&self, notation: Notation) -> Option<usize> {
        self.notations.iter().find(|(known, _)| *known == notation).map(|(_, line)| *line)
    }

    /// Returns every entry's sort key, or `None` if no entry has the field.
    fn finish(self, name: &str) -> Result<Option<Vec<i128>>, Doubt> {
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

        match self.invalid.or(missing).or(ambiguous) {
            Some(doubt) => Err(doubt),
            None => Ok(Some(self.keys).filter(|keys| !keys.is_empty())),
        }
    }
}

/// Collects what the entries say about their order.
#[derive(Debug, Default)]
pub(crate) struct Stamps {
    indexes: Column,
    times: Column,
    /// The latest invocation's time under another name, and the first line on which that went backwards.
    other_time: Option<i128>,
    other_time_falls: Option<Doubt>,
}

impl Stamps {
    pub(crate) fn add(&mut self, line: usize, entry: &Entry) {
        self.indexes.add("index", line, entry.index.as_ref());
        self.times.add("time", line, entry.time.as_ref());

        if entry.kind == Kind::Invoke
            && let Some((name, value)) =
                entry.others.iter().find(|(name, _)| OTHER_TIMES.contains(&name.as_str()))
            && let Some(Instant { key, .. }) = Instant::of(value)
            && self.other_time.replace(key) > Some(key)
        {
            let why = || format!("the lines aren't in order of {name}; rename it to time to sort them");
            self.other_time_falls.get_or_insert_with(|| Doubt { line, why: why() });
        }
    }

    /// Returns the order of the entries, given the line number of each.
    ///
    /// # Errors
    /// Fails if the order can't be known.
    pub(crate) fn order(self, lines: &[u32]) -> Result<(Order, Option<Rival>), Doubt> {
        let line = |entry: usize| lines[entry] as usize;
        let (indexes, times) = match (self.indexes.finish("index"), self.times.finish("time")?) {
            (Ok(Some(indexes)), times) => (indexes, times),
            (_, Some(times)) => return Ok((Order::by("time", &times), None)),
            (Ok(None), None) => return self.other_time_falls.map_or(Ok((Order::default(), None)), Err),
            (Err(doubt), None) => return Err(doubt),
        };

        // An index that repeats counts something else, such as each client's own entries.
        let sorted = sorted_by(&indexes);
        let mut neighbours = sorted.array_windows();
        match (neighbours.clone().find(|[one, next]| indexes[*one] == indexes[*next]), times) {
            (Some(_), Some(times)) => Ok((Order::by("time", &times), None)),
            (Some([one, next]), None) if !indexes.is_sorted() => Err(Doubt {
                line: line(*next),
                why: format!(
                    "its index repeats that of line {}; give every entry a time or a unique index",
                    line(*one)
                ),
            }),
            (_, times) => {
                let rival = times.and_then(|times| {
                    let [_, next] = neighbours.find(|[one, next]| times[*one] > times[*next])?;
                    Some(Rival { order: Order::by("time", &times), line: line(*next) })
                });
                Ok((Order::by("index", &indexes), rival))
            }
        }
    }
}

impl Order {
    /// Returns an entry's logical time, starting at 1. Time 0 is reserved for the initial value.
    pub(crate) fn time_of(&self, entry: u32) -> u64 {
        u64::from(self.ranks.as_ref().map_or(entry, |ranks| ranks[entry as usize])) + 1
    }

    fn by(field: &'static str, keys: &[i128]) -> Order {
        Order { field: Some(field), ranks: (!keys.is_sorted()).then(|| ranks(keys)) }
    }
}

/// Returns the positions of the keys in ascending order.
fn sorted_by(keys: &[i128]) -> Vec<usize> {
    let mut sorted: Vec<usize> = (0..keys.len()).collect();
    sorted.sort_by_key(|position| keys[*position]);
    sorted
}

fn ranks(keys: &[i128]) -> Vec<u32> {
    let mut ranks = vec![0; keys.len()];
    for [before, position] in sorted_by(keys).array_windows() {
        ranks[*position] = ranks[*before] + u32::from(keys[*before] != keys[*position]);
    }
    ranks
}
