//! Looks among the ignored fields for the key of a history that seems to be about a single register.

use crate::calls::calls_of;
use crate::datum::Datum;
use crate::entry::Entry;
use crate::linearize::{Attempt, attempt};
use crate::report::clipped;
use crate::{Doubt, History, Judgement, Request};
use std::collections::BTreeMap;

/// How many of a field's values are tried as keys. A field that isn't the key fails for nearly all of them.
const MAX_TRIED: usize = 16;

/// The unknown fields of the first invocation, each with its value in every invocation, by entry.
#[derive(Clone, Debug, Default)]
pub(crate) struct Candidates(BTreeMap<String, Vec<Datum>>);

impl Candidates {
    pub(crate) fn add(&mut self, position: usize, invocation: &Entry) {
        for (name, value) in &invocation.others {
            if position == 0 {
                self.0.insert(name.clone(), vec![value.clone()]);
            } else if let Some(values) = self.0.get_mut(name) {
                values.resize(position, Datum::Nothing);
                values.push(value.clone());
            }
        }
    }
}

impl History {
    /// Returns a doubt about the last check if it may have mixed up several keys.
    pub(crate) fn hidden_key(&self) -> Option<Doubt> {
        let (name, _) =
            self.facts.candidates.0.iter().find(|(name, values)| self.may_be_key(name, values))?;
        let why = format!("“{}” may be the key; rename it to key if it is, or else remove it", clipped(name));
        Some(Doubt { line: self.line_of(0), why })
    }

    /// Returns true if a field splits the operations, and is either named like a key or would explain a violation.
    fn may_be_key(&self, field: &str, values: &[Datum]) -> bool {
        let is_named_key = field.eq_ignore_ascii_case("k") || field.to_lowercase().starts_with("key");
        if !is_named_key && self.judgement_of_keys() != Judgement::NotLinearizable {
            return false;
        }

        let mut keys: Vec<(&Datum, Vec<&Request>)> = Vec::new();
        for (_, request) in self.requests(0) {
            let value = values.get(request.from as usize);
            let Some(key @ (Datum::Text(_) | Datum::Number(_))) = value else { return false };
            if let Some((_, requests)) = keys.iter_mut().find(|(known, _)| *known == key) {
                requests.push(request);
            } else if keys.len() < MAX_TRIED {
                keys.push((key, vec![request]));
            }
        }

        let mut steps = self.budget;
        let may_hold = |(_, requests): &(&Datum, Vec<&Request>)| {
            let calls = calls_of(requests, |entry| self.time_of(entry));
            self.is_in_use
                || !matches!(attempt(self.initial_values[0].as_ref(), &calls, &mut steps), Attempt::Not(..))
        };
        // A field that never repeats is an ID or a time.
        let repeats = keys.iter().any(|(_, requests)| requests.len() > 1);
        keys.len() > 1 && (is_named_key || (repeats && keys.iter().all(may_hold)))
    }
}
