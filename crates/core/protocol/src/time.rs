//! Simulated time.
//!
//! Instants and durations are whole microseconds, because floating-point arithmetic could make a run differ
//! between machines.

use serde::Serialize;
use std::fmt;
use std::ops::{Add, Sub};

/// An instant, in microseconds since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Time(pub u64);

/// A duration in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Span(pub u64);

impl Time {
    /// The instant this many milliseconds after the start of the run.
    pub const fn ms(milliseconds: u64) -> Time {
        Time(milliseconds * 1_000)
    }
}

impl Span {
    /// A duration of this many milliseconds.
    pub const fn ms(milliseconds: u64) -> Span {
        Span(milliseconds * 1_000)
    }
}

impl Add<Span> for Time {
    type Output = Time;
    fn add(self, span: Span) -> Time {
        Time(self.0.saturating_add(span.0))
    }
}

impl Sub<Time> for Time {
    type Output = Span;
    /// Returns the time elapsed since `earlier`, saturating at zero.
    fn sub(self, earlier: Time) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

/// Formats microseconds as milliseconds without trailing zeros (`12ms`, `0.25ms`). A whole number of seconds
/// from 10 upwards is formatted as `12s`.
fn write_micros(micros: u64, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    if micros >= 10_000_000 && micros.is_multiple_of(1_000_000) {
        return write!(f, "{}s", micros / 1_000_000);
    }

    let whole = micros / 1_000;
    let rest = micros % 1_000;
    if rest == 0 {
        return write!(f, "{whole}ms");
    }

    let decimals = format!("{rest:03}");
    write!(f, "{whole}.{}ms", decimals.trim_end_matches('0'))
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_micros(self.0, f)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_micros(self.0, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_formatted_without_trailing_zeros() {
        assert_eq!(Span(12_000).to_string(), "12ms");
        assert_eq!(Span(12_340).to_string(), "12.34ms");
        assert_eq!(Span(1).to_string(), "0.001ms");
        assert_eq!(Span(12_000_000).to_string(), "12s");
        assert_eq!(Span(2_000_000).to_string(), "2000ms");
    }
}
