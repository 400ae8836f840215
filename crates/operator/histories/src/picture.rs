//! Lays out a history for the page. Each operation on a key is a bar in its client's row, marked with the
//! point where it takes effect in the linearization.

use crate::builder::named;
use crate::linearize::{BadResponse, Conflict, KeyVerdict, apply};
use crate::report::{clipped, format_response};
use crate::spans::{Moment, Span};
use crate::why::why;
use crate::{Calls, End, History, Judgement, Request};
use check::history::Response;
use protocol::phrase::counted;
use protocol::{Op, Reply};
use serde::Serialize;
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of keys to list and, below, of operations to draw at once.
const MAX_KEYS: usize = 200;
const MAX_BARS: usize = 60;

/// A summary of the whole history.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HistoryView {
    /// `linearizable`, `not linearizable` or `unknown`.
    pub verdict: &'static str,
    /// The size of the history: `30 operations by 4 clients on 2 keys`.
    pub size: String,
    /// A description of the first line that couldn't be checked, if there is one.
    pub odd: Option<String>,
    /// A value that was read before anybody had written it, if using it as the initial value makes its key linearizable.
    pub first: Option<String>,
    /// Notes on how the file was interpreted.
    pub notes: Vec<String>,
    /// The keys, with non-linearizable ones first and inconclusive ones next, each sorted by operation count.
    pub keys: Vec<HistoryKey>,
    /// The number of keys that aren't listed.
    pub more: usize,
}

/// A key in a history.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HistoryKey {
    /// The index to use when requesting this key's picture.
    pub number: usize,
    /// Its name.
    pub name: String,
    /// The number of operations on the key.
    pub operations: usize,
    /// The verdict for the key.
    pub verdict: &'static str,
}

/// A window of consecutive operations on one key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HistoryPicture {
    /// The reason the key isn't linearizable, if it isn't.
    pub why: Option<String>,
    /// The client names.
    pub clients: Vec<String>,
    /// The operations, in invocation order.
    pub bars: Vec<HistoryBar>,
    /// The key's value over time, according to the linearization.
    pub values: Vec<HistoryValue>,
    /// The number of positions on the time axis. Each invocation or response has one.
    pub places: usize,
    /// The number of operations invoked before this window.
    pub before: usize,
    /// The number of operations invoked after this window.
    pub after: usize,
}

/// An operation, drawn from its invocation to its response.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HistoryBar {
    /// The index of its client in `clients`.
    pub client: usize,
    /// The position of the invocation.
    pub from: usize,
    /// The position of the response, if there was one.
    pub to: Option<usize>,
    /// A short label: `write 8`.
    pub text: String,
    /// The full description, including line numbers.
    pub told: String,
    /// True for an operation that can write.
    pub writes: bool,
    /// `misfit` if its response can't be linearized, `witness` if it shows why, `failed` if it had no effect,
    /// `open` if its outcome is unknown, and otherwise empty.
    pub role: &'static str,
    /// The linearization point, in hundredths of a position. It's absent if there is none in this window.
    pub effect: Option<usize>,
}

/// The value of a key from some point on.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HistoryValue {
    /// The starting point, in hundredths of a position.
    pub from: usize,
    /// The value, if the key is set.
    pub value: Option<String>,
}

impl History {
    /// Summarizes the history. It must have been checked first.
    pub fn view(&self) -> HistoryView {
        let report = self.report();
        let judgement = |key: usize| self.verdicts[key].judgement();

        let mut keys: Vec<usize> = (0..self.keys.len()).collect();
        keys.sort_by_key(|key| (judgement(*key), usize::MAX - self.keys[*key].operations.len()));

        let listed = keys.iter().take(MAX_KEYS).map(|key| HistoryKey {
            number: *key,
            name: clipped(&self.keys[*key].name),
            operations: self.keys[*key].operations.len(),
            verdict: verdict_name(judgement(*key)),
        });

        let [operations, clients, keys] =
            [(self.facts.operations, "operation"), (self.processes.len(), "client"), (keys.len(), "key")]
                .map(|(number, what)| counted(number, what));
        HistoryView {
            verdict: verdict_name(report.judgement),
            size: format!("{operations} by {clients} on {keys}"),
            odd: self.describe_doubt(),
            first: report.first,
            notes: self.notes(),
            keys: listed.collect(),
            more: self.keys.len().saturating_sub(MAX_KEYS),
        }
    }

    /// Lays out a key's operations starting at index `from`. By default, the window shows the bad response,
    /// if any.
    pub fn picture(&self, key: usize, from: Option<usize>) -> Option<HistoryPicture> {
        let key_history = self.keys.get(key)?;
        let verdict = self.verdicts.get(key)?;
        let calls = self.calls(key);
        let bad_response = verdict.bad_response();

        let operations = &key_history.operations;
        let last = operations.len().saturating_sub(MAX_BARS);
        let from = from
            .or(bad_response.map(|bad_response| window_start(&calls.indexes, bad_response)))
            .unwrap_or(0)
            .min(last);
        let until = (from + MAX_BARS).min(operations.len());

        let spans = self.spans(key);
        let mut drawn = Drawn::new(&spans, from..until);
        let values = match verdict {
            KeyVerdict::Unknown => Vec::new(),
            _ => drawn.effects(self.initial_values[key].as_deref(), &calls, verdict.order(), &spans),
        };
        drawn.bars.retain(|(index, bar)| *index >= from || bar.to.is_some() || bar.effect.is_some());

        let roles = bad_response.map_or_default(|bad_response| roles(&calls.indexes, bad_response));
        let mut clients: Vec<u32> = Vec::new();
        let mut bars = Vec::new();
        for (index, bar) in drawn.bars {
            let request = &operations[index];
            let client = clients.iter().position(|client| *client == request.process).unwrap_or_else(|| {
                clients.push(request.process);
                clients.len() - 1
            });
            let role = roles.get(&index).copied().unwrap_or(match request.end {
                End::Ok(..) => "",
                End::Open => "open",
                End::Failed(_) => "failed",
            });

            bars.push(HistoryBar {
                client,
                text: short(request),
                told: self.describe(request),
                writes: request.op.writes(),
                role,
                ..bar
            });
        }

        Some(HistoryPicture {
            why: bad_response.map(|bad_response| why(self, key_history, &calls, bad_response)),
            clients: clients.iter().map(|client| named(&self.processes[*client as usize])).collect(),
            bars,
            values,
            places: drawn.events.len() + 1,
            before: from,
            after: operations.len() - until,
        })
    }
}

fn verdict_name(judgement: Judgement) -> &'static str {
    ["not linearizable", "unknown", "linearizable"][judgement as usize]
}

/// Chooses the start of the window so that it shows the bad response, the evidence and some context.
fn window_start(indexes: &[usize], bad_response: &BadResponse) -> usize {
    let culprit = indexes[bad_response.call];
    let first = roles(indexes, bad_response).into_keys().next().unwrap_or(culprit);
    first.max(culprit.saturating_sub(MAX_BARS * 2 / 3)).saturating_sub(MAX_BARS / 6)
}

/// Returns the roles of the operations involved in a contradiction, keyed by operation index.
fn roles(indexes: &[usize], bad_response: &BadResponse) -> BTreeMap<usize, &'static str> {
    let witnesses = match bad_response.conflict {
        Some(Conflict::ReplacedTwice(one, other) | Conflict::Stale(one, other)) => vec![one, other],
        Some(Conflict::NeverWritten) | None => Vec::new(),
    };
    let known = witnesses.into_iter().filter_map(|call| indexes.get(call));
    known.map(|index| (*index, "witness")).chain([(indexes[bad_response.call], "misfit")]).collect()
}

/// The operations in the window, and the sorted times of their invocations and responses.
struct Drawn {
    bars: Vec<(usize, HistoryBar)>,
    events: Vec<Moment>,
}

impl Drawn {
    /// Selects the operations in `range`, plus earlier ones that were still in flight or may take effect
    /// later.
    fn new(spans: &[Span], range: Range<usize>) -> Drawn {
        let begins = spans[range.clone()].iter().map(|span| span.from).min().unwrap_or_default();
        let lasts = |span: &Span| span.until.map_or(span.effect.is_some(), |at| at > begins);
        let is_drawn = |index: &usize| range.contains(index) || lasts(&spans[*index]);
        let indexes: Vec<usize> = (0..range.end).filter(is_drawn).collect();

        let mut events: Vec<Moment> = Vec::new();
        for index in &indexes {
            events.extend(spans[*index].until);
            events.extend(Some(spans[*index].from).filter(|at| *at >= begins));
        }
        events.sort_unstable();

        let position_of = |at: Moment| events.partition_point(|event| *event <= at);
        let bar = |index: usize| HistoryBar {
            from: position_of(spans[index].from),
            to: spans[index].until.map(position_of),
            ..HistoryBar::default()
        };
        Drawn { bars: indexes.iter().map(|index| (*index, bar(*index))).collect(), events }
    }

    fn bar(&mut self, operation: usize) -> Option<&mut HistoryBar> {
        let found = self.bars.binary_search_by_key(&operation, |(index, _)| *index).ok()?;
        let (_, bar) = &mut self.bars[found];
        Some(bar)
    }

    /// Records each operation's linearization point, and returns the resulting sequence of values.
    fn effects(
        &mut self,
        first: Option<&str>,
        Calls { indexes, calls }: &Calls,
        order: &[usize],
        spans: &[Span],
    ) -> Vec<HistoryValue> {
        let mut value = first.map(ToOwned::to_owned);
        // Each effect is an operation, the gap between events where it happens, and the new value if it wrote
        // one.
        let mut effects: Vec<(usize, usize, Option<Option<String>>)> = Vec::new();
        let mut values = vec![HistoryValue { from: 0, value: value.as_deref().map(clipped) }];

        for call in order {
            let changes = apply(&mut value, &calls[*call]);
            let shown = || value.as_deref().map(clipped);
            let gap = self.events.partition_point(|event| Some(*event) < spans[indexes[*call]].effect);
            if gap > 0 {
                effects.push((indexes[*call], gap, changes.then(shown)));
            } else if changes {
                values[0].value = shown();
            }
        }

        // Drop the effects that come after the last event in the window.
        effects.retain(|(_, gap, _)| *gap < self.events.len());
        // Effects that fall between the same two events are spread evenly over the gap.
        for together in effects.chunk_by(|(_, gap, _), (_, next_gap, _)| gap == next_gap) {
            for (number, (index, gap, after)) in together.iter().enumerate() {
                let at = gap * 100 + 100 * (number + 1) / (together.len() + 1);
                if let Some(bar) = self.bar(*index) {
                    bar.effect = Some(at);
                }
                values.extend(after.clone().map(|value| HistoryValue { from: at, value }));
            }
        }

        values
    }
}

/// Returns a short label for an operation.
fn short(request: &Request) -> String {
    let text = match (&request.op, request.answer().map(|(_, response)| response)) {
        (Op::Set { value, .. }, _) => format!("write {value}"),
        (Op::Append { value, .. }, _) => format!("append {value}"),
        (Op::Cas { old, new, .. }, Some(Response::Reply(Reply::Stored)) | None) => format!("{old} → {new}"),
        (Op::Cas { old, .. }, Some(_)) => format!("not {old}"),
        (Op::Get { .. }, Some(Response::Reply(Reply::Value(Some(value))))) => format!("read {value}"),
        (Op::Get { .. }, Some(_)) => "read nothing".to_owned(),
        (Op::Get { .. }, None) => "read".to_owned(),
        (Op::Incr { .. }, Some(response)) => format!("count {}", format_response(response)),
        (Op::Incr { .. }, None) => "count".to_owned(),
        (Op::Sync { .. }, _) => "sync".to_owned(),
    };
    clipped(&text)
}
