//! Formats the verdict on a history, including the evidence if it isn't linearizable.

use crate::linearize::{BadResponse, KeyVerdict};
use crate::why::{process_name, why};
use crate::{Doubt, End, History, Request};
use check::history::Response;
use protocol::Reply;
use protocol::phrase::counted;

/// The verdict on a history or a key, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Judgement {
    /// No order of the operations explains every response.
    NotLinearizable,
    /// The search ran out of budget, part of the file wasn't understood, or the order of its entries is unclear.
    Unknown,
    /// There is an order of the operations that explains every response.
    Linearizable,
}

/// A verdict and its explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryReport {
    /// The verdict.
    pub judgement: Judgement,
    /// The human-readable explanation.
    pub text: String,
    /// True if a larger search budget might give a result.
    pub was_given_up: bool,
    /// A value that was read before anybody had written it, if using it as the initial value makes its key linearizable.
    pub first: Option<String>,
    /// True if several keys would be linearizable with different initial values.
    pub in_use: bool,
}

/// The number of operations to show from the end of a linearization, where the contradiction is.
const MAX_SHOWN: usize = 20;

/// Strings longer than `LONG` characters are shortened to their first and last `PART` characters.
const LONG: usize = 200;
const PART: usize = 60;

/// The maximum number of keys or fields to list.
const MAX_NAMED: usize = 5;

/// Shortens a long string by eliding its middle.
pub(crate) fn clipped(text: &str) -> String {
    let length = text.chars().count();
    if length <= LONG {
        return text.to_owned();
    }
    let (begin, end): (String, String) =
        (text.chars().take(PART).collect(), text.chars().skip(length - PART).collect());
    format!("{begin}… {} characters …{end}", length - 2 * PART)
}

/// Formats a value for use in a sentence, quoting it unless it's a plain word.
pub(crate) fn value(text: &str) -> String {
    let is_plain = !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "-_.:".contains(c));
    if is_plain { clipped(text) } else { format!("{:?}", clipped(text)) }
}

/// Joins the first few names with commas. Returns `None` if there are none.
fn listed(mut names: impl Iterator<Item = String>) -> Option<String> {
    let first = names.by_ref().take(MAX_NAMED).reduce(|one, other| format!("{one}, {other}"))?;
    Some(first + names.next().map_or_default(|_| " and others"))
}

impl History {
    /// Returns the verdict. The history must have been checked first.
    pub fn report(&self) -> HistoryReport {
        let verdicts = self.verdicts.iter().enumerate();
        let bad_responses: Vec<(usize, &BadResponse)> =
            verdicts.filter_map(|(key, verdict)| Some((key, verdict.bad_response()?))).collect();

        let mut first = None;
        let doubt = self.describe_doubt();
        let (judgement, mut text) = match (self.judgement_of_keys(), &doubt) {
            (Judgement::NotLinearizable, _) => {
                let violation = self.contradiction(&bad_responses, &mut first);
                let doubt = doubt.as_ref().map_or_default(|doubt| format!("\n{doubt}"));
                (Judgement::NotLinearizable, format!("not linearizable: {violation}{doubt}"))
            }
            (_, Some(doubt)) => (Judgement::Unknown, format!("unknown: {doubt}")),
            (Judgement::Unknown, None) => (Judgement::Unknown, self.inconclusive()),
            (Judgement::Linearizable, None) => (Judgement::Linearizable, self.linearizable()),
        };
        let was_given_up = judgement == Judgement::Unknown && doubt.is_none();

        for note in self.notes() {
            text += &format!("\n{note}");
        }

        let mut initial_values = (0..self.keys.len()).filter_map(|key| self.likely_initial_value(key));
        let in_use = first.as_deref().is_some_and(|first| initial_values.any(|other| *other != *first));
        HistoryReport { judgement, text, was_given_up, first, in_use }
    }

    /// Returns the verdict that the keys add up to, whatever wasn't understood.
    pub(crate) fn judgement_of_keys(&self) -> Judgement {
        self.verdicts.iter().map(KeyVerdict::judgement).min().unwrap_or(Judgement::Unknown)
    }

    fn linearizable(&self) -> String {
        let operations = counted(self.facts.operations, "operation");
        let keys = counted(self.keys.len(), "key");
        let text = format!("linearizable: one order explains all responses ({operations}, {keys})");

        let held = self.keys.iter().zip(&self.initial_values).filter(|_| self.is_in_use);
        let held = held
            .filter_map(|(key, first)| Some(format!("{} {}", clipped(&key.name), value(first.as_ref()?))));
        text + &listed(held).map_or_default(|held| format!("\ninitial values: {held}"))
    }

    /// Describes the first line that couldn't be used, if there is one.
    pub(crate) fn describe_doubt(&self) -> Option<String> {
        let unparsed = &self.facts.unparsed;
        let doubts = [&unparsed.first, &self.obstacle, &self.dispute, &self.order.coarse, &self.tie];
        let Doubt { line, why } = doubts.into_iter().flatten().min_by_key(|doubt| doubt.line)?;

        let mut text = format!("line {line} couldn't be checked: {why}");
        if unparsed.count > 1 {
            let all = unparsed.count + self.line_numbers.len();
            text += &format!(" ({} of the {all} entries were left out)", unparsed.count);
        }
        Some(text)
    }

    /// Returns notes on how the file was interpreted.
    pub(crate) fn notes(&self) -> Vec<String> {
        let facts = &self.facts;
        let mut notes = facts.notes.clone();
        if let Some(field) = self.order.field.filter(|_| self.order.is_reordered) {
            notes.push(format!("sorted by {field}, because the lines were out of order"));
        }
        if facts.ignored.others > 0 {
            let entries = if facts.ignored.others == 1 { "entry" } else { "entries" };
            notes.push(format!("ignored {} non-client {entries}", facts.ignored.others));
        }
        let fields = listed(facts.ignored.fields.iter().map(|name| clipped(name)));
        notes.extend(fields.map(|fields| format!("ignored fields: {fields}")));
        if facts.ignored.versions {
            notes.push("ignored the version numbers in values".to_owned());
        }
        notes
    }

    fn inconclusive(&self) -> String {
        let given_up: Vec<usize> =
            (0..self.keys.len()).filter(|key| self.verdicts[*key] == KeyVerdict::Unknown).collect();
        let keys = counted(self.keys.len(), "key");
        let mut text = format!("unknown: the search gave up on {} of {keys}", given_up.len());

        for key in given_up.iter().take(MAX_NAMED) {
            let (peak, line) = self.overlap(*key);
            let key = &self.keys[*key];
            let name = clipped(&key.name);
            let operations = counted(key.operations.len(), "operation");
            text += &format!("\n  {name}: {operations}, up to {peak} in flight at once (line {line})");
        }
        if given_up.len() > MAX_NAMED {
            text += &format!("\n  … and {} more", given_up.len() - MAX_NAMED);
        }
        text
    }

    /// Returns the peak number of concurrent operations, and the line where that peak was reached.
    fn overlap(&self, key: usize) -> (usize, u32) {
        let spans = self.spans(key);
        let mut ends = Vec::new();
        for (index, request) in self.requests(key) {
            ends.push((spans[index].from, false, request.from));
            ends.extend(spans[index].until.zip(request.last_entry()).map(|(at, entry)| (at, true, entry)));
        }
        ends.sort_unstable();

        let mut open = 0;
        let (mut peak, mut peak_line) = (0, 0);
        for (_, is_end, entry) in ends {
            open = if is_end { open - 1 } else { open + 1 };
            if open > peak {
                (peak, peak_line) = (open, self.line_numbers[entry as usize]);
            }
        }
        (peak, peak_line)
    }

    /// Describes the first bad response, its cause, and the end of a linearization of the earlier responses.
    fn contradiction(&self, bad_responses: &[(usize, &BadResponse)], first: &mut Option<String>) -> String {
        let answered = |(key, bad_response): &&(usize, &BadResponse)| {
            let request = &self.keys[*key].operations[self.calls(*key).indexes[bad_response.call]];
            request.answer().map_or(u64::MAX, |(entry, _)| self.time_of(entry))
        };
        let Some((key_index, bad_response)) = bad_responses.iter().min_by_key(answered) else {
            return String::new();
        };

        let key = &self.keys[*key_index];
        let calls = self.calls(*key_index);
        let name = clipped(&key.name);
        let request = |call: &usize| &key.operations[calls.indexes[*call]];

        let mut text = format!("no order of the operations on {name} explains all responses\n");
        text += &format!("{}\n", why(self, key, &calls, bad_response));
        if let (count @ 1.., all) = (bad_response.order.len(), calls.indexes.len()) {
            text +=
                &format!("this order of {count} of the {all} operations explains all earlier responses:\n");
        }

        let skipped = bad_response.order.len().saturating_sub(MAX_SHOWN);
        if skipped > 0 {
            text += &format!("  … {skipped} earlier\n");
        }
        for call in &bad_response.order[skipped..] {
            text += &format!("  {}\n", self.describe(request(call)));
        }

        let held = bad_response
            .value
            .as_deref()
            .map_or("nothing".to_owned(), |value| format!("{:?}", clipped(value)));
        let culprit = self.describe(request(&bad_response.call));
        text += &format!("{name} then holds {held}, so this operation can't follow:\n  {culprit}");

        if self.initial_values[*key_index].is_none()
            && let Some(read) = self.likely_initial_value(*key_index)
        {
            text += &format!(
                "\n{} was read before anybody had written it; was it the initial value?",
                value(&read)
            );
            *first = Some(read.to_string());
        }

        if bad_responses.len() > 1 {
            text += &format!(
                "\nthere is also a contradiction on {}",
                counted(bad_responses.len() - 1, "other key")
            );
        }
        text
    }

    /// Describes an operation: `lines 3-7: process 2 get x → "1"`.
    pub(crate) fn describe(&self, request: &Request) -> String {
        let who = process_name(self, request);
        let op = clipped(&request.op.to_string());
        let from = self.line_numbers[request.from as usize];
        let (until, answer) = match &request.end {
            End::Ok(until, response) => (*until, format_response(response)),
            End::Failed(until) => (*until, "failed".to_owned()),
            End::Open => return format!("line {from}: {who} {op} → unknown"),
        };
        format!("lines {from}-{}: {who} {op} → {answer}", self.line_numbers[until as usize])
    }
}

/// Formats a response.
pub(crate) fn format_response(response: &Response) -> String {
    match response {
        Response::Reply(Reply::Value(Some(value))) => format!("{:?}", clipped(value)),
        Response::Reply(reply) => clipped(&reply.to_string()),
        Response::Differs => "not stored: the old value didn't match".to_owned(),
        Response::Invalid => "invalid".to_owned(),
        Response::Blank => "\"\"".to_owned(),
    }
}
