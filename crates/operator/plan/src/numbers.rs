//! Formats durations and counts. Settings are shown exactly, and simulated times to two significant digits.

use protocol::Span;

const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000_000;

/// Returns a duration in whole milliseconds, rounded to the nearest.
pub(crate) fn whole_ms(span: Span) -> u64 {
    (span.0 + MILLISECOND / 2) / MILLISECOND
}

/// Formats a setting to the millisecond: `1.5 s`, `0.6 s`, `80 ms`.
pub(crate) fn exact(span: Span) -> String {
    let milliseconds = whole_ms(span);
    let whole = milliseconds / 1_000;
    let fraction = milliseconds % 1_000;
    if milliseconds < 100 {
        format!("{milliseconds} ms")
    } else if fraction == 0 {
        format!("{whole} s")
    } else {
        format!("{whole}.{} s", format!("{fraction:03}").trim_end_matches('0'))
    }
}

/// Formats a setting as a plan spells it: `1.5s`, `80ms`.
pub(crate) fn compact(span: Span) -> String {
    exact(span).replace(' ', "")
}

/// Formats a duration in milliseconds without the unit: `23`, `0.4`.
pub(crate) fn milliseconds(span: Span) -> String {
    let text = format!("{}.{:03}", span.0 / MILLISECOND, span.0 % MILLISECOND);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a failover time: `2.0 s`, `0.57 s`, `87 ms`.
pub(crate) fn failover(span: Span) -> String {
    two_digits(span, SECOND / 10)
}

/// Formats a write latency: `3.4 ms`, `150 ms`, `1.3 s`.
pub(crate) fn latency(span: Span) -> String {
    two_digits(span, SECOND)
}

/// Formats a duration to two significant digits, in seconds if it's at least `seconds_from` microseconds.
fn two_digits(span: Span, seconds_from: u64) -> String {
    let last_digit = |micros: u64| 10_u64.pow(micros.max(10).ilog10() - 1);
    let step = last_digit(span.0);
    let rounded = (span.0 + step / 2) / step * step;
    // Rounding can add a digit: 9.97 s becomes 10 s.
    let step = last_digit(rounded);
    let (unit, symbol) = if rounded < seconds_from { (MILLISECOND, "ms") } else { (SECOND, "s") };

    if step >= unit {
        return format!("{} {symbol}", rounded / unit);
    }
    let decimals = (unit / step).ilog10() as usize;
    format!("{}.{:0decimals$} {symbol}", rounded / unit, rounded % unit / step)
}

/// Formats a count below a million with a thousands separator: `1,000`.
pub(crate) fn grouped(number: u32) -> String {
    if number < 1_000 { number.to_string() } else { format!("{},{:03}", number / 1_000, number % 1_000) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failover_times_have_two_significant_digits() {
        assert_eq!(
            [87, 504, 996, 1_160, 1_720, 2_290, 3_410, 9_970, 14_600, 123_000]
                .map(|ms| failover(Span::ms(ms))),
            ["87 ms", "0.50 s", "1.0 s", "1.2 s", "1.7 s", "2.3 s", "3.4 s", "10 s", "15 s", "120 s"]
        );
    }

    #[test]
    fn write_latencies_have_two_significant_digits() {
        assert_eq!(
            [850, 3_440, 79_000, 154_000, 1_260_000].map(|micros| latency(Span(micros))),
            ["0.85 ms", "3.4 ms", "79 ms", "150 ms", "1.3 s"]
        );
    }

    #[test]
    fn settings_and_round_trips_are_exact() {
        assert_eq!([80, 1_555, 2_000].map(|ms| compact(Span::ms(ms))), ["80ms", "1.555s", "2s"]);
        assert_eq!([400, 23_500, 100_000].map(|micros| milliseconds(Span(micros))), ["0.4", "23.5", "100"]);
    }
}
