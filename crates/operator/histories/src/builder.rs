//! Builds operations from entries by pairing each invocation with its completion and grouping them by key.

use crate::datum::Datum;
use crate::entry::{self, Entry, EntryError, Ignored, Kind};
use crate::hidden_key::Candidates;
use crate::operation::{key_and_value, matches_invocation, misplaced_result, operation, response};
use crate::order::Stamps;
use crate::report::clipped;
use crate::{Doubt, End, KeyHistory, REGISTER, Request};
use protocol::Op;
use std::collections::BTreeMap;
use std::sync::Arc;

/// If this many entries are invalid before the first valid one, give up without reading the rest of the file.
const MAX_UNPARSED: usize = 1_000;

/// The parts of a file that couldn't be parsed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Unparsed {
    /// The number of entries that were left out.
    pub(crate) count: usize,
    pub(crate) first: Option<Doubt>,
    /// The first line from which an operation may be missing or misread. An invalid response doesn't count, because its
    /// operation stays open, which allows for any outcome.
    pub(crate) first_gap: Option<usize>,
}

impl Unparsed {
    /// Records a line that may hide an operation.
    pub(crate) fn add_gap(&mut self, line: usize, why: String) {
        self.add(Unparsed { count: 0, first: Some(Doubt { line, why }), first_gap: Some(line) });
    }

    /// Merges in other errors. On the same line, those take precedence.
    pub(crate) fn add(&mut self, other: Unparsed) {
        self.count += other.count;
        self.first = other.first.into_iter().chain(self.first.take()).min_by_key(|doubt| doubt.line);
        self.first_gap = other.first_gap.into_iter().chain(self.first_gap).min();
    }
}

/// The operation that a process has in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InFlight {
    Nothing,
    /// An operation, identified by its key and its index within that key.
    Operation(usize, usize),
    /// An invocation that couldn't be parsed.
    Unknown,
}

/// Pairs up the entries of a history.
#[derive(Debug, Default)]
pub(crate) struct Builder {
    pub(crate) keys: Vec<KeyHistory>,
    by_name: BTreeMap<Arc<str>, usize>,
    pub(crate) processes: Vec<Arc<str>>,
    by_process: BTreeMap<Arc<str>, usize>,
    in_flight: Vec<InFlight>,
    /// The unknown fields in each process's latest invocation.
    invoked_with: Vec<Vec<(String, Datum)>>,
    /// Operations that may be retried, keyed by process and sequence number.
    by_sequence: BTreeMap<(usize, u64), (usize, usize)>,
    /// Whether operations have keys, and the line that established this.
    keyed: Option<(bool, usize)>,
    pub(crate) candidates: Candidates,
    /// The line number of each entry.
    pub(crate) line_numbers: Vec<u32>,
    pub(crate) stamps: Stamps,
    /// True once a read has returned a value. Until then, the results may be in another field.
    pub(crate) has_results: bool,
    pub(crate) misplaced: Option<Doubt>,
    pub(crate) ignored: Ignored,
    pub(crate) unparsed: Unparsed,
    /// The first entry of an unsupported data type.
    pub(crate) unsupported: Option<Doubt>,
}

impl Builder {
    /// Processes the next entry, or the error for a line that has none.
    pub(crate) fn take(&mut self, number: usize, datum: Result<Datum, String>) {
        let read =
            datum.map_err(|why| (why.into(), None)).and_then(|datum| entry::read(datum, &mut self.ignored));
        let (error, process) = match read {
            Ok(None) => return,
            Ok(Some(mut entry)) => match self.join(number, &mut entry) {
                Ok(()) => return,
                Err(error) => (error, Some((entry.process, entry.kind == Kind::Invoke))),
            },
            Err((error, process)) => (error, process.map(|process| (process, true))),
        };

        // If an invocation is invalid, its completion counts as invalid too.
        if let Some((process, true)) = process {
            let process = self.process(&process);
            self.in_flight[process] = InFlight::Unknown;
        }

        self.unparsed.first_gap.get_or_insert(number);
        self.leave_out(number, error);
    }

    fn leave_out(&mut self, line: usize, error: EntryError) {
        self.unparsed.count += 1;
        match error {
            EntryError::Invalid(why) => self.unparsed.first.get_or_insert(Doubt { line, why }),
            EntryError::Unsupported(why) => self.unsupported.get_or_insert(Doubt { line, why }),
        };
    }

    /// Returns true if the file doesn't appear to be the history of a key-value store.
    pub(crate) fn should_give_up(&self) -> bool {
        self.unsupported.is_some() || (self.keys.is_empty() && self.unparsed.count >= MAX_UNPARSED)
    }

    /// Returns the index of a process, adding it if it's new.
    fn process(&mut self, name: &str) -> usize {
        if let Some(process) = self.by_process.get(name) {
            return *process;
        }

        let name: Arc<str> = name.into();
        self.processes.push(name.clone());
        self.in_flight.push(InFlight::Nothing);
        self.invoked_with.push(Vec::new());
        self.by_process.insert(name, self.in_flight.len() - 1);
        self.in_flight.len() - 1
    }

    /// Records an entry's line number, `index` and `time`, and returns the entry's own index.
    fn position(&mut self, number: usize, process: usize, entry: &Entry) -> u32 {
        let position = self.line_numbers.len();
        self.stamps.add(number, u32::try_from(process).unwrap_or(u32::MAX), entry);
        self.line_numbers.push(u32::try_from(number).unwrap_or(u32::MAX));
        u32::try_from(position).unwrap_or(u32::MAX)
    }

    fn join(&mut self, number: usize, entry: &mut Entry) -> Result<(), EntryError> {
        let process = self.process(&entry.process);
        if entry.kind == Kind::Invoke {
            self.invoke(number, entry, process)?;
            self.invoked_with[process] = std::mem::take(&mut entry.others);
            return Ok(());
        }

        let (key, position) = match std::mem::replace(&mut self.in_flight[process], InFlight::Nothing) {
            InFlight::Operation(key, position) => (key, position),
            InFlight::Unknown => {
                self.unparsed.count += 1;
                return Ok(());
            }
            InFlight::Nothing => {
                let who = named(&entry.process);
                return Err(format!("expected an invoke from {who} before this response").into());
            }
        };

        let request = &self.keys[key].operations[position];
        if !matches_invocation(request, entry) {
            let op = &request.op;
            let from = self.line_numbers[request.from as usize];
            let who = named(&entry.process);
            return Err(format!("expected the response to `{op}`, which {who} invoked on line {from}").into());
        }

        if let Err(error) = self.complete(number, entry, process, (key, position)) {
            self.leave_out(number, error);
        }
        Ok(())
    }

    /// Records how an operation ended. If that fails, the operation stays open.
    fn complete(
        &mut self,
        number: usize,
        entry: &Entry,
        process: usize,
        (key, position): (usize, usize),
    ) -> Result<(), EntryError> {
        let request = &self.keys[key].operations[position];
        let response =
            (entry.kind == Kind::Ok).then(|| response(request, entry, &mut self.ignored)).transpose()?;
        if response.is_some() && matches!(request.op, Op::Get { .. }) {
            self.has_results |= entry.value.is_some();
            if self.misplaced.is_none()
                && let Some(name) = misplaced_result(entry, &self.invoked_with[process])
            {
                let why = "expected the read's result in value, or null there if the key was unset";
                self.misplaced =
                    Some(Doubt { line: number, why: format!("{why}; found `{}`", clipped(name)) });
            }
        }

        let at = self.position(number, process, entry);
        self.keys[key].operations[position].end = match (response, entry.kind) {
            (Some(response), _) => End::Ok(at, response),
            (None, Kind::Fail) => End::Failed(at),
            (None, _) => End::Open,
        };
        Ok(())
    }

    fn invoke(&mut self, number: usize, entry: &Entry, process: usize) -> Result<(), String> {
        if let InFlight::Operation(key, position) = self.in_flight[process] {
            let before = self.line_numbers[self.keys[key].operations[position].from as usize];
            let who = named(&entry.process);
            return Err(format!(
                "expected ok, fail or info for the operation that {who} invoked on line {before}, but found another invoke"
            ));
        }

        let (key, op, is_key_in_value) = self.parse_invocation(number, entry)?;
        if let Some(seq) = entry.seq
            && let Some((key, position)) = self.by_sequence.get(&(process, seq)).copied()
        {
            let first = &self.keys[key].operations[position];
            let who = named(&entry.process);
            let from = self.line_numbers[first.from as usize];
            if first.op != op {
                let op = &first.op;
                return Err(format!("expected `{op}`, which {who} invoked with seq {seq} on line {from}"));
            }
            if first.end != End::Open {
                return Err(format!(
                    "seq {seq} was already used on line {from}, and that operation has completed"
                ));
            }
            // This is a retry, so the operation stays open from its first invocation.
            self.in_flight[process] = InFlight::Operation(key, position);
            return Ok(());
        }

        let from = self.position(number, process, entry);
        if entry.key.is_none() && !is_key_in_value {
            self.candidates.add(from as usize, entry);
        }

        let operations = &mut self.keys[key].operations;
        let position = operations.len();
        let process_number = u32::try_from(process).unwrap_or(u32::MAX);
        operations.push(Request {
            process: process_number,
            seq: entry.seq,
            op,
            is_key_in_value,
            from,
            end: End::Open,
        });

        self.in_flight[process] = InFlight::Operation(key, position);
        if let Some(seq) = entry.seq {
            self.by_sequence.insert((process, seq), (key, position));
        }
        Ok(())
    }

    /// Parses an invocation. Returns the key's index, the operation, and whether the key was inside the
    /// value.
    fn parse_invocation(&mut self, number: usize, entry: &Entry) -> Result<(usize, Op, bool), String> {
        let f = entry.f.ok_or("expected f: set, get, append, cas, incr or sync")?;
        if entry.invalid {
            return Err("`invalid` is only allowed in an ok entry".into());
        }

        let (key, value, is_key_in_value) = key_and_value(entry, f, &mut self.ignored);
        let (keyed, first) = *self.keyed.get_or_insert((key.is_some(), number));
        match (keyed, &key) {
            (true, None) => {
                return Err(format!("expected a key, as on line {first}"));
            }
            (false, Some(key)) => return Err(format!("expected no key, as on line {first}; found {key:?}")),
            _ => {}
        }

        let name = key.as_deref().unwrap_or(REGISTER);
        let known = self.by_name.get_key_value(name).map(|(name, position)| (name.clone(), *position));
        let (name, position) = known.unwrap_or_else(|| (name.into(), self.keys.len()));
        let op = operation(f, name.clone(), value.as_ref())?;

        if position == self.keys.len() {
            self.keys.push(KeyHistory { name: name.clone(), operations: Vec::new() });
            self.by_name.insert(name, position);
        }
        Ok((position, op, is_key_in_value))
    }
}

/// Formats a process name for messages: `process 3` or `client-1`.
pub(crate) fn named(process: &str) -> String {
    if process.bytes().all(|byte| byte.is_ascii_digit()) {
        format!("process {process}")
    } else {
        clipped(process)
    }
}
