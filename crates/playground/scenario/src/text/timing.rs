//! Warns about inconsistent timing options, such as a heartbeat interval longer than the election timeout.

use super::cursor::Cursor;
use super::header::Header;
use protocol::{Pace, ProtocolSpec, Span};

/// Two options, of which the first should be the shorter.
struct Pair {
    shorter: &'static str,
    longer: &'static str,
    /// Whether a run can work with these values although they are out of order.
    is_usable: fn(Span, Span) -> bool,
}

impl Pair {
    fn out_of_order(&self, short: Span, long: Span) -> String {
        format!("`{}` ({short}) must be less than `{}` ({long})", self.shorter, self.longer)
    }
}

/// Returns the pairs among a protocol's heartbeat interval and timeouts.
fn pairs(spec: &ProtocolSpec) -> impl Iterator<Item = Pair> {
    let of = |pace: Pace| spec.paces.iter().find(|(other, _)| *other == pace).map(|(_, key)| *key);
    let pair = |shorter: Option<_>, longer: Option<_>, is_usable: fn(Span, Span) -> bool| {
        Some(Pair { shorter: shorter?, longer: longer?, is_usable })
    };

    let least = of(Pace::ElectionTimeoutMin);
    let range = pair(least, of(Pace::ElectionTimeoutMax), |short, long| short == long);
    let heartbeat = pair(of(Pace::Heartbeat), least.or(of(Pace::Patience)), |_, _| true);
    range.into_iter().chain(heartbeat)
}

/// Returns true if an option is out of order with another. A text has to set both, even to their defaults, to show that
/// this is deliberate.
pub(super) fn is_out_of_order(spec: &ProtocolSpec, values: &[i64], key: &str) -> bool {
    let value = |key: &str| spec.option_named(key).and_then(|index| values.get(index));
    pairs(spec).any(|Pair { shorter, longer, .. }| {
        [shorter, longer].contains(&key) && value(shorter) >= value(longer)
    })
}

/// Says why no run can work with an option's value, if that is so.
pub(super) fn contradiction(spec: &ProtocolSpec, values: &[i64], key: &str) -> Option<String> {
    let span = |key: &str| Some(Span(values.get(spec.option_named(key)?)?.unsigned_abs()));
    pairs(spec).filter(|pair| [pair.shorter, pair.longer].contains(&key)).find_map(|pair| {
        let (short, long) = (span(pair.shorter)?, span(pair.longer)?);
        (short >= long && !(pair.is_usable)(short, long)).then(|| pair.out_of_order(short, long))
    })
}

impl Header<'_> {
    /// Checks that the heartbeat interval and the election timeouts are in a sensible order.
    pub(super) fn check_timing(&self) {
        pairs(self.spec).for_each(|pair| self.check_pair(&pair));
    }

    /// Warns unless the option `shorter` is less than the option `longer`. An author who sets both may be
    /// studying the mismatch on purpose, so there's no warning in that case if `is_usable` accepts the
    /// values.
    fn check_pair(&self, pair: &Pair) {
        let Pair { shorter, longer, is_usable } = *pair;
        let (short, short_at) = self.option_set(shorter);
        let (long, long_at) = self.option_set(longer);
        let are_both_set = short_at.is_some() && long_at.is_some();
        if short < long || are_both_set && is_usable(short, long) {
            return;
        }

        let Some(mut line) = long_at.or(short_at) else { return };
        let at = line.here();
        let message = pair.out_of_order(short, long);
        line.warn(at, message, if are_both_set { "" } else { "both options to be set" });
    }

    /// Returns an option's value and the line that set it, if any.
    fn option_set(&self, key: &str) -> (Span, Option<Cursor<'_>>) {
        let index = self.spec.option_named(key).unwrap_or_default();
        let value = self.config.options.get(index).copied().unwrap_or_default();
        let line = self.options.iter().find(|(option, _)| *option == index).map(|(_, line)| *line);
        (Span(value.unsigned_abs()), line)
    }
}
