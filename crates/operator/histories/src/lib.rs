//! Checks client history files for linearizability, and exports the history of a simulated run.
//!
//! A history lists the requests that clients sent to a key-value store and the responses they received, using
//! Jepsen's vocabulary. It can come from any store, not just a simulated one. `docs/history.md` describes the
//! formats.
//!
//! [`HistoryParser`] accepts a file in chunks of any size and passes it through these stages:
//!
//! * The `files` crate splits it into lines.
//! * `source` turns the lines into entries, using `edn` and `table` for those formats. All formats produce
//!   the value type in `datum`.
//! * `entry` interprets one entry as an invocation or a completion.
//! * `builder` pairs invocations with completions and groups the resulting operations (`operation`) by key.
//! * `order` works out when the entries happened, from the fields that `instant` and `date` parse. `hidden_time` watches
//!   the ignored fields for signs that the lines are out of order, and `hidden_key` for a key under another name.
//! * `calls` prepares the operations for the checker, and keeps each client's own order where times are tied.
//!
//! The [`History`] is then checked one key at a time (`linearize`). If every observed value was written only
//! once, no search is needed; otherwise it uses the same search as simulated runs. Tied times need a second
//! look, from `sorted` if the file is sorted by time and from `merge` if it isn't. `report` formats the verdict, `why`
//! explains a bad response, and `spans` and `picture` lay out a key's operations for the page.
//!
//! A history is only called linearizable if all of it was understood. Otherwise the verdict is unknown, unless there is a
//! violation that the missing parts can't explain. A history of another data type, such as a counter, is refused.
//!
//! [`history_of`] exports a run's history for this crate or another checker.

mod builder;
mod calls;
mod date;
mod datum;
mod edn;
mod entry;
mod hidden_key;
mod hidden_time;
mod instant;
mod linearize;
mod merge;
mod operation;
mod order;
mod picture;
mod report;
mod sorted;
mod source;
mod spans;
mod table;
mod why;
mod writer;

pub use picture::{HistoryBar, HistoryKey, HistoryPicture, HistoryValue, HistoryView};
pub use report::{HistoryReport, Judgement};
pub use writer::history_of;

use builder::Builder;
use calls::Calls;
use check::history::Response;
use hidden_key::Candidates;
use linearize::{Attempt, KeyVerdict};
use order::{Order, Rival};
use protocol::Op;
use source::Source;
use std::sync::Arc;

/// The maximum uncompressed file size in bytes. Parsing needs about five times that in memory, so the limit
/// is lower in a browser.
pub const MAX_BYTES: u64 = if cfg!(target_family = "wasm") { 800_000_000 } else { 2_000_000_000 };

/// The default search budget in steps, shared between all keys. It takes a few seconds to use up.
pub const BUDGET: u64 = 100_000_000;

/// The additional search steps allowed per operation.
const STEPS_PER_OPERATION: u64 = 16;

/// The key used for a single-register history, which has no key names.
const REGISTER: &str = "register";

/// A line that couldn't be used, and the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Doubt {
    line: usize,
    why: String,
}

/// The operations on a key.
#[derive(Clone, Debug)]
struct KeyHistory {
    name: Arc<str>,
    operations: Vec<Request>,
}

/// An operation invoked by a process. It refers to history entries by index.
#[derive(Clone, Debug)]
struct Request {
    process: u32,
    /// The process's own sequence number, which identifies retries.
    seq: Option<u64>,
    op: Op,
    /// True if the key was given inside the value, as `[key value]`.
    is_key_in_value: bool,
    /// The invocation entry.
    from: u32,
    end: End,
}

impl Request {
    /// Returns the completion entry, unless the outcome is unknown.
    fn last_entry(&self) -> Option<u32> {
        if let End::Ok(entry, _) | End::Failed(entry) = self.end { Some(entry) } else { None }
    }

    /// Returns the completion entry and response of a successful operation.
    fn answer(&self) -> Option<(u32, &Response)> {
        if let End::Ok(entry, response) = &self.end { Some((*entry, response)) } else { None }
    }
}

/// How an operation completed.
#[derive(Clone, Debug, PartialEq)]
enum End {
    /// The outcome is unknown: there is no completion, or it has type `info`.
    Open,
    /// The operation took effect. Holds the completion entry and the response.
    Ok(u32, Response),
    /// The operation had no effect. Holds the completion entry.
    Failed(u32),
}

/// A streaming parser for a history file.
#[derive(Debug)]
pub struct HistoryParser {
    reader: files::Reader,
    source: Source,
    builder: Builder,
    /// The size of the text so far, in bytes.
    size: u64,
}

impl Default for HistoryParser {
    fn default() -> HistoryParser {
        let reader = files::Reader::with_max_line_length(usize::try_from(MAX_BYTES).unwrap_or(usize::MAX));
        HistoryParser { reader, source: Source::default(), builder: Builder::default(), size: 0 }
    }
}

impl HistoryParser {
    /// Parses the next chunk of the file.
    ///
    /// # Errors
    /// Fails if the file is too large or clearly isn't the history of a key-value store.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), String> {
        let HistoryParser { reader, source, builder, size } = self;
        reader.push(bytes, &mut on_line(source, builder, size)).map_err(|files::Refused(why)| why)?;
        if *size > MAX_BYTES {
            return Err(too_large());
        }
        if builder.should_give_up() { Err(refusal(builder)) } else { Ok(()) }
    }

    /// Finishes parsing and returns the history.
    ///
    /// # Errors
    /// Fails if the file contains no operations, or any on an unsupported data type.
    pub fn end(mut self) -> Result<History, String> {
        let HistoryParser { reader, source, builder, size } = &mut self;
        let notes = std::mem::take(reader)
            .end(&mut on_line(source, builder, size))
            .map_err(|files::Refused(why)| why)?;

        source.end(&mut |number, entry| builder.take(number, entry));
        let last_line = builder.line_numbers.last().map_or(1, |line| *line as usize);
        let open_list = source.is_in_list().then_some((last_line, files::Flaw::UnclosedList));
        // Of several errors on one line, the flaw in the bytes is the cause.
        for (line, flaw) in open_list.iter().chain(notes.flaws.iter().rev()) {
            builder.unparsed.add_gap(*line, flaw.to_string());
        }

        if *size > MAX_BYTES {
            return Err(too_large());
        }
        if builder.keys.is_empty() || builder.should_give_up() {
            return Err(refusal(builder));
        }

        let misplaced = builder.misplaced.take().filter(|_| !builder.has_results);
        let candidates = std::mem::take(&mut builder.candidates);
        let Builder { mut keys, processes, line_numbers, stamps, ignored, unparsed, .. } = self.builder;
        let notes = [notes.summary(), self.source.notes.summary()].into_iter().flatten().collect();
        let operations = keys.iter().map(|key| key.operations.len()).sum();
        let facts = Facts { operations, candidates, ignored, unparsed, notes };
        let order = misplaced.map_or_else(|| stamps.order(&line_numbers), Err);
        keys.sort_by(|one, other| one.name.cmp(&other.name));

        let mut history = History { keys, processes, line_numbers, facts, ..History::default() };
        match (order, self.source.joined_on) {
            (Ok((order, _)), Some(line)) if order.field.is_none() && history.processes.len() > 1 => {
                let why = "another file starts here, so the order is unclear; give every entry a time";
                history.obstacle = Some(Doubt { line, why: why.to_owned() });
            }
            (Ok((order, rival)), _) => {
                history.rival = rival;
                history.sort(order);
            }
            (Err(doubt), _) => history.obstacle = Some(doubt),
        }
        Ok(history)
    }
}

/// Returns true if the start of a file has an invocation, in any of the formats.
pub fn is_history(text: &str) -> bool {
    let (mut reader, mut source, mut is_found) = (files::Reader::default(), Source::default(), false);
    let mut take = |number, line: &str| {
        source.line(number, line, &mut |_, datum| is_found |= datum.is_ok_and(entry::is_invocation));
    };
    // The lines before an error still count.
    let _ = reader.push(text.as_bytes(), &mut take).and_then(|()| reader.end(&mut take));
    is_found
}

/// Returns the error message for a file larger than [`MAX_BYTES`].
pub fn too_large() -> String {
    let max_mb = MAX_BYTES / 1_000_000;
    format!(
        "more than {max_mb} MB of text, which is too much to check at once; split the history into one file per key"
    )
}

/// Returns a callback that counts each line's bytes and passes its entries to the parser.
fn on_line<'a>(
    source: &'a mut Source,
    builder: &'a mut Builder,
    size: &'a mut u64,
) -> impl FnMut(usize, &str) + 'a {
    |number, text| {
        *size += text.len() as u64 + 1;
        // Lines above a table or Jepsen rows aren't part of the history, so their errors are dropped once
        // one of those begins.
        let earlier_errors = builder.keys.is_empty().then(|| std::mem::take(&mut builder.unparsed));
        source.line(number, text, &mut |number, entry| builder.take(number, entry));
        if let Some(errors) = earlier_errors.filter(|_| !std::mem::take(&mut source.begins)) {
            builder.unparsed.add(errors);
        }
    }
}

/// Returns the reason that a file can't be checked.
fn refusal(builder: &Builder) -> String {
    match builder.unsupported.as_ref().or(builder.unparsed.first.as_ref()) {
        Some(Doubt { line, why }) => format!("line {line}: {why}"),
        None => "the file contains no client operations".to_owned(),
    }
}

/// Details about parsing that are reported with the verdict.
#[derive(Clone, Debug, Default)]
struct Facts {
    operations: usize,
    candidates: Candidates,
    ignored: entry::Ignored,
    unparsed: builder::Unparsed,
    /// The conversions that were needed to read the file.
    notes: Vec<String>,
}

/// A parsed history.
#[derive(Clone, Debug, Default)]
pub struct History {
    keys: Vec<KeyHistory>,
    processes: Vec<Arc<str>>,
    /// The line number of each entry.
    line_numbers: Vec<u32>,
    order: Order,
    rival: Option<Rival>,
    /// Why nothing can be checked: the order of the entries is unknown, or the results of the reads are.
    obstacle: Option<Doubt>,
    /// Set if the last check had a different result in the rival order, or if another field may be the key.
    dispute: Option<Doubt>,
    /// The tie that kept the last check from reaching a verdict, if any.
    tie: Option<Doubt>,
    facts: Facts,
    /// True if each key may start with any value.
    is_in_use: bool,
    /// The initial value of every key.
    initial_values: Vec<Option<Arc<str>>>,
    /// The search budget, in steps.
    budget: u64,
    /// The verdict for each key, filled in by the check.
    verdicts: Vec<KeyVerdict>,
}

impl History {
    /// Checks each key, assuming it starts with the value `initial`. `budget` limits the search steps.
    pub fn check(&mut self, initial: Option<&str>, budget: u64) {
        (self.is_in_use, self.budget) = (false, budget);
        self.check_all(initial.map(Into::into).as_ref());
    }

    /// Checks the history of a store that was already in use, so each key may start with any value.
    pub fn check_with_unknown_initial_values(&mut self, budget: u64) {
        (self.is_in_use, self.budget) = (true, budget);
        self.check_all(None);
    }

    /// Puts each key's operations in the given order.
    fn sort(&mut self, order: Order) {
        let invoked_at = |request: &Request| (order.time_of(request.from), request.from);
        for key in self.keys.iter_mut().filter(|key| !key.operations.is_sorted_by_key(invoked_at)) {
            key.operations.sort_by_cached_key(invoked_at);
        }
        self.order = order;
    }

    fn check_all(&mut self, initial: Option<&Arc<str>>) {
        self.initial_values = vec![initial.cloned(); self.keys.len()];
        self.verdicts = vec![KeyVerdict::Unknown; self.keys.len()];
        if self.obstacle.is_some() {
            return;
        }

        self.check_keys(initial);
        self.dispute = self.hidden_key().or_else(|| self.check_rival(initial));

        for key in 0..self.keys.len() {
            if self.dispute.is_some() || !self.is_certain(key) {
                self.verdicts[key] = KeyVerdict::Unknown;
            }
        }
    }

    /// Returns true if nothing that is missing from the history could change a key's verdict.
    fn is_certain(&self, key: usize) -> bool {
        let Some(bad_response) = self.verdicts[key].bad_response() else {
            return self.facts.unparsed.first.is_none() && self.order.coarse.is_none();
        };
        let Some(gap) = self.facts.unparsed.first_gap else { return true };
        let operations = &self.keys[key].operations;
        let answer = operations[self.calls(key).indexes[bad_response.call]].last_entry();

        // Where a field gives the order, an entry on any line may have happened at any time.
        let mut earlier = operations.iter().filter(|request| Some(request.from) < answer);
        self.order.field.is_none()
            && earlier.all(|request| self.line_of(request.last_entry().unwrap_or(request.from)) < gap)
    }

    /// Checks the history again in order of `time`, if that contradicts `index`. Either field may be the wrong one, so a
    /// verdict needs both.
    fn check_rival(&self, initial: Option<&Arc<str>>) -> Option<Doubt> {
        let Rival { order, line } = self.rival.clone()?;
        // A clock that steps back during an operation can't be the better witness.
        let mut requests = self.keys.iter().flat_map(|key| &key.operations);
        if requests.any(|it| it.last_entry().is_some_and(|end| order.time_of(end) < order.time_of(it.from))) {
            return None;
        }

        let mut other = self.clone();
        other.sort(order);
        other.check_keys(initial);

        let why =
            "its index and its time give different orders, with different verdicts; remove the wrong field";
        (other.judgement_of_keys() != self.judgement_of_keys()).then(|| Doubt { line, why: why.to_owned() })
    }

    fn check_keys(&mut self, initial: Option<&Arc<str>>) {
        self.tie = None;
        for key in 0..self.keys.len() {
            self.initial_values[key] = initial.cloned();
            self.check_key(key);

            let other = initial.is_none().then(|| self.likely_initial_value(key)).flatten();
            // Many stores don't distinguish an empty string from a missing value.
            if let Some(other) = other.filter(|other| self.is_in_use || other.is_empty()) {
                self.initial_values[key] = Some(other);
                self.check_key(key);
            }
        }

        let needs_merge = self.order.has_ties && self.order.is_reordered && self.keys.len() > 1;
        if needs_merge && self.judgement_of_keys() == Judgement::Linearizable {
            self.tie = self.merge_keys();
        }
    }

    fn check_key(&mut self, key: usize) {
        let initial = self.initial_values[key].as_ref();
        let steps = self.steps_for(self.requests(key).count());

        // The lines are one way to break the ties, so an order that follows them needs no second check.
        let has_sorted_ties = self.order.has_ties && !self.order.is_reordered;
        let by_lines = has_sorted_ties.then(|| self.attempt_by_lines(key, u32::MAX, steps));
        self.verdicts[key] = match by_lines {
            None => linearize::check_calls(initial, &self.calls(key).calls, steps),
            Some(Attempt::Linearizable(order)) => KeyVerdict::Linearizable(order),
            Some(Attempt::Unknown) => KeyVerdict::Unknown,
            Some(Attempt::Not(..)) => match linearize::check_calls(initial, &self.calls(key).calls, steps) {
                KeyVerdict::Linearizable(order) => {
                    self.tie = self.tie.take().or_else(|| self.deciding_tie(key, order, steps));
                    KeyVerdict::Unknown
                }
                verdict => verdict,
            },
        };
    }

    /// Returns the search budget for a key with this many calls.
    fn steps_for(&self, calls: usize) -> u64 {
        self.budget / self.keys.len().max(1) as u64 + STEPS_PER_OPERATION * calls as u64
    }

    /// If a response returned a value that nobody had written, and using it as the initial value makes the
    /// key linearizable, returns that value.
    fn likely_initial_value(&self, key: usize) -> Option<Arc<str>> {
        let bad_response = self.verdicts[key].bad_response()?;
        if bad_response.conflict != Some(linearize::Conflict::NeverWritten) {
            return None;
        }

        let calls = &self.calls(key).calls;
        let value: Arc<str> = linearize::found(&calls[bad_response.call])??.into();
        let verdict = linearize::check_calls(Some(&value), calls, self.steps_for(calls.len()));
        matches!(verdict, KeyVerdict::Linearizable(_)).then_some(value)
    }

    fn time_of(&self, entry: u32) -> u64 {
        self.order.time_of(entry)
    }

    fn line_of(&self, entry: u32) -> usize {
        self.line_numbers[entry as usize] as usize
    }
}

/// Parses and checks a history.
///
/// # Errors
/// Fails if the text isn't a history. The message gives the line and what was expected.
pub fn check_history(text: &str, budget: u64) -> Result<HistoryReport, String> {
    let mut reading = HistoryParser::default();
    reading.push(text.as_bytes())?;
    let mut history = reading.end()?;
    history.check(None, budget);
    Ok(history.report())
}
