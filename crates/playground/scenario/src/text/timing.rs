//! Warns about inconsistent timing options, such as a heartbeat interval longer than the election timeout.

use super::cursor::Cursor;
use super::header::Header;
use protocol::{Pace, Span};

impl Header<'_> {
    /// Checks that the heartbeat interval and the election timeouts are in a sensible order.
    pub(super) fn check_timing(&self) {
        let of = |pace: Pace| self.spec.paces.iter().find(|(other, _)| *other == pace).map(|(_, key)| *key);
        let least = of(Pace::ElectionTimeoutMin);
        self.check_pair(least, of(Pace::ElectionTimeoutMax), |short, long| short == long);
        self.check_pair(of(Pace::Heartbeat), least.or(of(Pace::Patience)), |_, _| true);
    }

    /// Warns unless the option `shorter` is less than the option `longer`. An author who sets both may be
    /// studying the mismatch on purpose, so there's no warning in that case if `is_usable` accepts the
    /// values.
    fn check_pair(&self, shorter: Option<&str>, longer: Option<&str>, is_usable: fn(Span, Span) -> bool) {
        let (Some(shorter), Some(longer)) = (shorter, longer) else { return };
        let (short, short_at) = self.option_set(shorter);
        let (long, long_at) = self.option_set(longer);
        let are_both_set = short_at.is_some() && long_at.is_some();
        if short < long || are_both_set && is_usable(short, long) {
            return;
        }

        let Some(mut line) = long_at.or(short_at) else { return };
        let at = line.here();
        let message = format!("`{shorter}` ({short}) must be less than `{longer}` ({long})");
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
