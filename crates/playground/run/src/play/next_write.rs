//! Chooses the write that the controls and menus offer, so that a user carries on with the run's own key.

use crate::frame::NextRequests;
use crate::play::cluster::Cluster;
use protocol::{Op, ProtocolSpec};
use scenario::print_operation;
use std::sync::Arc;

/// A longer run of digits is more likely a timestamp or an ID than something that counts up.
const MAX_DIGITS: usize = 9;

/// The key that the run last wrote, or else `x`, with a value that tells the next write from all earlier ones.
pub(crate) struct NextWrite {
    pub(crate) key: Arc<str>,
    pub(crate) value: Arc<str>,
    /// Whether the key's last write was a number, so that it can be incremented.
    pub(crate) is_counter: bool,
}

impl NextWrite {
    /// Continues from the last value if that ends with a number, so `worker-3` follows `worker-2`.
    pub(crate) fn of(cluster: &dyn Cluster) -> NextWrite {
        let histories = || cluster.clients().iter().map(|client| client.operations.iter());
        let latest = histories().filter_map(|mut history| history.rfind(|one| one.command.op().writes()));
        let last = latest.max_by_key(|one| one.invoked_in).map(|one| one.command.op());
        let key = last.map_or_else(|| "x".into(), |op| op.key().clone());
        let numbered = last.and_then(written_value).and_then(split_number);
        let (stem, digits) = numbered.unwrap_or_default();

        let requested = histories().flatten().map(|one| one.command.op());
        let presets = cluster.config().presets.iter().flat_map(|preset| &preset.log);
        let written = requested.chain(presets.filter_map(|(_, op)| op.as_ref()));
        let written = written.filter(|op| *op.key() == key).filter_map(written_value);
        let stored = cluster.servers().filter_map(|server| server.value_of(&key));

        let used = written.chain(stored).filter_map(split_number).filter(|(other, _)| *other == stem);
        let number = 1 + used.filter_map(|(_, digits)| digits.parse::<u32>().ok()).max().unwrap_or(0);
        let value = format!("{stem}{number:0width$}", width = digits.len()).into();

        let is_counter = matches!(last, Some(Op::Incr { .. })) || numbered.is_some() && stem.is_empty();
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
