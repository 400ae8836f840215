//! Chooses the write that the controls and menus offer, so that a user carries on with the run's own key.

use crate::frame::NextRequests;
use crate::play::cluster::Cluster;
use protocol::{Op, ProtocolSpec};
use scenario::print_operation;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A longer run of digits is more likely a timestamp or an ID than something that counts up.
const MAX_DIGITS: usize = 9;

/// The key that the run last wrote, or else `x`, with a value that differs from the last one.
pub(crate) struct NextWrite {
    pub(crate) key: Arc<str>,
    pub(crate) value: Arc<str>,
    /// Whether the key's last write was a number, so that it can be incremented.
    pub(crate) is_counter: bool,
}

impl NextWrite {
    /// Continues from the last value if that ends with a number, so `worker-3` follows `worker-2`. Any other value
    /// takes turns with the key's earlier ones, so a flag goes from `on` back to `off`.
    pub(crate) fn of(cluster: &dyn Cluster) -> NextWrite {
        let writes = writes(cluster);
        let last = writes.last().copied();
        let key = last.map_or_else(|| "x".into(), |op| op.key().clone());
        let values: Vec<&str> =
            writes.into_iter().filter(|op| *op.key() == key).filter_map(written_value).collect();

        let numbered = last.and_then(written_value).and_then(split_number);
        let is_counter =
            matches!(last, Some(Op::Incr { .. })) || numbered.is_some_and(|(stem, _)| stem.is_empty());

        let earlier = if is_counter || numbered.is_some() { None } else { least_recent_word(&values) };
        let value = earlier.map(Arc::from).unwrap_or_else(|| {
            let stored = cluster.servers().filter_map(|server| server.value_of(&key));
            next_number(numbered.unwrap_or_default(), values.iter().copied().chain(stored))
        });
        NextWrite { key, value, is_counter }
    }

    pub(crate) fn op(&self) -> Op {
        Op::Set { key: self.key.clone(), value: self.value.clone() }
    }

    pub(crate) fn view(&self, spec: &ProtocolSpec) -> NextRequests {
        let NextWrite { key, value, .. } = self;
        NextRequests {
            key: key.to_string(),
            pair: format!("{key}={value}"),
            write: print_operation(&self.op(), spec),
            read: print_operation(&Op::Get { key: key.clone() }, spec),
        }
    }
}

/// Returns the run's writes, oldest first. The preset logs come before any request.
fn writes(cluster: &dyn Cluster) -> Vec<&Op> {
    let mut preset: Vec<_> =
        cluster.config().presets.iter().flat_map(|one| one.log.iter().enumerate()).collect();
    preset.sort_by_key(|(index, (term, _))| (*term, *index));
    let mut requested: Vec<_> =
        cluster.clients().iter().flat_map(|client| client.operations.iter()).collect();
    requested.sort_by_key(|one| one.invoked_in);

    let preset = preset.into_iter().filter_map(|(_, (_, op))| op.as_ref());
    preset.chain(requested.into_iter().map(|one| one.command.op())).filter(|op| op.writes()).collect()
}

/// Returns the value that was written longest ago, unless it's the last one or a number.
fn least_recent_word<'a>(values: &[&'a str]) -> Option<&'a str> {
    let last = values.last()?;
    let mut seen = BTreeSet::from([last]);
    let newest_first = values.iter().rev().filter(|value| seen.insert(value));
    newest_first.filter(|value| !value.chars().all(|c| c.is_ascii_digit())).last().copied()
}

/// Returns a stem with a higher number than any used value has after it, and at least as many digits.
fn next_number<'a>((stem, digits): (&str, &str), used: impl Iterator<Item = &'a str>) -> Arc<str> {
    let used = used.filter_map(split_number).filter(|(other, _)| *other == stem);
    let number = 1 + used.filter_map(|(_, digits)| digits.parse::<u32>().ok()).max().unwrap_or(0);
    format!("{stem}{number:0width$}", width = digits.len()).into()
}

/// Returns the value that an operation stores, if that doesn't depend on the previous one.
fn written_value(op: &Op) -> Option<&str> {
    match op {
        Op::Set { value, .. } | Op::Cas { new: value, .. } => Some(value),
        _ => None,
    }
}

/// Splits a value that ends with a number into the text before the number and its digits.
fn split_number(value: &str) -> Option<(&str, &str)> {
    let (stem, digits) = value.split_at(value.trim_end_matches(|c: char| c.is_ascii_digit()).len());
    (1..=MAX_DIGITS).contains(&digits.len()).then_some((stem, digits))
}
