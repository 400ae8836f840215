//! Parses the value of a `time` or `index` field, in the notations that programs and spreadsheets write.

use crate::date::{self, Readings};
use crate::datum::Datum;
use files::time;

/// Numbers are compared to this many decimal places, which is finer than a nanosecond in seconds.
const DECIMALS: i32 = 12;

/// One minute, in nanoseconds.
const MINUTE: i128 = 60_000_000_000;

/// How an instant was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Notation {
    Number,
    /// A number with this decimal separator, such as `3,5`.
    Decimal(char),
    /// A string such as `1,250` or `1.250`, whose separator could also mark thousands. It's read as a decimal.
    Ambiguous(char),
    /// A date and time.
    Date,
    /// A time without a year.
    Clock,
}

impl Notation {
    /// Returns true if instants in the two notations are on the same scale.
    pub(crate) fn is_comparable_to(self, other: Notation) -> bool {
        let is_number = |notation| !matches!(notation, Notation::Date | Notation::Clock);
        self == other || (is_number(self) && is_number(other))
    }
}

/// A sort key, and how it was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Instant<'a> {
    /// Only a date can have more than the first.
    pub(crate) readings: Readings,
    pub(crate) notation: Notation,
    /// The time zone, if its offset is unknown.
    pub(crate) zone: Option<&'a str>,
    /// True if it may have lost its last digits, as `12:00` or `1.76723E+18` would have in a spreadsheet.
    pub(crate) is_round: bool,
}

impl Instant<'_> {
    /// Returns `None` if the value is neither a number nor a time.
    pub(crate) fn of(value: &Datum) -> Option<Instant<'_>> {
        match value {
            Datum::Number(number) => {
                Some(plain(i128::from(*number) * 10_i128.pow(DECIMALS.unsigned_abs()), Notation::Number))
            }
            // The parser has written out any exponent, so only its zeros are left to show the rounding.
            Datum::Real(text) => number(text, false)
                .map(|it| Instant { is_round: it.is_round || text.ends_with("000000.0"), ..it }),
            Datum::Text(text) if text.contains(':') => {
                let instant = timestamp(text.trim())?;
                let is_round = instant.readings.iter().flatten().all(|nanos| nanos % MINUTE == 0);
                Some(Instant { is_round, ..instant })
            }
            Datum::Text(text) => number(text.trim(), true),
            _ => None,
        }
    }
}

fn plain(key: i128, notation: Notation) -> Instant<'static> {
    Instant { readings: [Some(key), None, None], notation, zone: None, is_round: false }
}

/// Parses a date and time, or else one of the timestamps that logs have, which may lack the date or the year.
fn timestamp(text: &str) -> Option<Instant<'_>> {
    if let Some((readings, zone)) = date::parse(text) {
        return Some(Instant { readings, notation: Notation::Date, zone, is_round: false });
    }
    if let Some(nanos) = date::since_midnight(text) {
        return Some(plain(nanos, Notation::Clock));
    }

    let (time, _) = time::first(text.trim_prefix('[')).filter(|(_, rest)| rest.is_empty())?;
    Some(plain(i128::from(time.micros) * 1000, if time.is_dated { Notation::Date } else { Notation::Clock }))
}

/// Parses a decimal number exactly. An `f64` can't tell nanoseconds since 1970 apart.
fn number(text: &str, may_have_groups: bool) -> Option<Instant<'static>> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once(['.', ',']).unwrap_or((mantissa, ""));
    let digits: i128 = [whole, fraction].concat().parse().ok()?;

    let shift = i32::from(exponent.parse::<i16>().ok()?) + DECIMALS - i32::try_from(fraction.len()).ok()?;
    let factor = 10_i128.checked_pow(shift.unsigned_abs())?;
    let key = if shift < 0 { digits / factor } else { digits.checked_mul(factor)? };

    let is_ambiguous =
        may_have_groups && mantissa == text && whole.len() <= 3 && fraction.len() == 3 && whole != "0";
    let notation = match mantissa[whole.len()..].chars().next() {
        Some(separator) if is_ambiguous => Notation::Ambiguous(separator),
        Some(separator) => Notation::Decimal(separator),
        None => Notation::Number,
    };
    Some(Instant { is_round: shift > DECIMALS, ..plain(key, notation) })
}
