//! Parses durations and round trips in the forms people write them.

use crate::numbers::compact;
use crate::round_trips::BUILT_IN;
use protocol::Span;
use std::ops::RangeInclusive;

const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000_000;
const ROUND_TRIPS: RangeInclusive<Span> = Span(10)..=Span::ms(5_000);

/// Returns the length of a time unit in microseconds.
pub(super) fn unit(name: &str) -> Option<u64> {
    match name {
        "ms" | "msec" | "millisecond" | "milliseconds" => Some(MILLISECOND),
        "s" | "sec" | "secs" | "second" | "seconds" => Some(SECOND),
        _ => None,
    }
}

/// Splits `1.5 s` into `1.5` and `s`.
fn split_unit(text: &str) -> (&str, &str) {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    (number.trim(), unit.trim())
}

/// Parses `1.5`, `.5` or `2` as a multiple of `unit` microseconds.
pub(super) fn decimal(number: &str, unit: u64) -> Option<Span> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_digits = |digits: &str| digits.len() <= 6 && digits.bytes().all(|byte| byte.is_ascii_digit());
    if whole.len() + fraction.len() == 0 || !is_digits(whole) || !is_digits(fraction) {
        return None;
    }

    let millionths: u64 = format!("{whole}{fraction:0<6}").parse().ok()?;
    Some(Span(millionths * unit / 1_000_000))
}

/// Parses a number that may have a decimal comma or, if it's in milliseconds, a thousands separator.
fn localised(number: &str, unit: u64) -> Option<Span> {
    let plain = match number.split_once([',', ' ', '_', '\'']) {
        Some((high, low)) if unit == MILLISECOND && low.len() == 3 && !high.starts_with('0') => {
            format!("{high}{low}")
        }
        _ => number.replacen(',', ".", 1),
    };
    decimal(&plain, unit)
}

/// Parses a duration with a unit: `300ms`, `1.5 s`, `1,5 s`, `.5s`, `1,500 ms`.
pub(crate) fn duration(text: &str) -> Option<Span> {
    let (number, name) = split_unit(text);
    localised(number, unit(name)?)
}

/// Parses the value of a setting. A number without a unit means milliseconds if it's too large to be seconds.
pub(super) fn setting(key: &str, text: &str, range: &RangeInclusive<Span>) -> Result<Span, String> {
    let (number, name) = split_unit(text);
    let span = match localised(number, MILLISECOND).filter(|_| name.is_empty()) {
        Some(span) if span.0 * 1_000 > range.end().0 => span,
        Some(_) => return Err(format!("{key}={text} needs a unit: {number}s or {number}ms")),
        None => {
            duration(text).ok_or_else(|| format!("{key}={text} isn't a duration such as 300ms or 1.5s"))?
        }
    };

    if range.contains(&span) {
        return Ok(span);
    }
    let min = compact(*range.start());
    let max = compact(*range.end());
    Err(format!("{key}={text} is out of range: it must be between {min} and {max}"))
}

/// Parses round trips in milliseconds, separated by commas or by spaces. `None` stands for a built-in one.
pub(super) fn round_trips(text: &str) -> Result<Vec<Option<Span>>, String> {
    let list = text.replace("ms", " ");
    let groups: Vec<&str> = list.split(',').map(str::trim).filter(|group| !group.is_empty()).collect();
    if groups.len() > 1 && groups.iter().any(|group| group.contains(' ')) {
        return Err(format!(
            "rtt={text} is ambiguous because it mixes commas and spaces; write decimals with a point, as in 23.5"
        ));
    }

    let parse = |number: &str| {
        if number == BUILT_IN {
            return Ok(None);
        }
        let span = decimal(number, MILLISECOND).filter(|span| ROUND_TRIPS.contains(span));
        span.map(Some).ok_or_else(|| format!("“{number}” isn't a round-trip time between 0.01 and 5000 ms"))
    };
    if groups.is_empty() {
        return Err("rtt needs a round-trip time in milliseconds, as in rtt=23".to_owned());
    }
    groups.iter().flat_map(|group| group.split_whitespace()).map(parse).collect()
}
