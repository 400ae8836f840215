//! Parses numbers, durations, moments and percentages. All arithmetic uses integers, so results are exact.

use super::error::ParseResult;
use super::parser::Parser;
use crate::{Moment, limits};
use protocol::{Span, Time};

const SPAN: &str = "a duration such as `250us`, `12.5ms` or `2s`";

impl<'a> Parser<'a> {
    /// Parses an integer between `min` and `max`, inclusive.
    pub(super) fn number(&mut self, what: &str, min: u64, max: u64) -> ParseResult<u64> {
        let at = self.cursor.here();
        let digits = self.cursor.digits();
        if digits.is_empty() {
            let range = if max > 99_999 { format!("{min} or more") } else { format!("{min} to {max}") };
            return Err(self.cursor.unexpected(&format!("{what} ({range})")));
        }
        self.within(at, digits, what, min, max)
    }

    /// Converts the digits before the cursor to a number, and checks that it's whole and in range.
    pub(super) fn within(&self, at: usize, digits: &str, what: &str, min: u64, max: u64) -> ParseResult<u64> {
        let mut ahead = self.cursor;
        if (ahead.eat_here(".") || ahead.eat_here("e-")) && !ahead.digits().is_empty() {
            return Err(self.cursor.from(at).unexpected(&format!("{what}, which must be a whole number")));
        }

        let number = digits.parse().ok().filter(|number| (min..=max).contains(number));
        number.ok_or_else(|| {
            let message = format!("{} is out of range", super::cursor::excerpt(digits));
            self.cursor.error(at, message, &format!("{what} ({min} to {max})"))
        })
    }

    /// Parses a decimal number and its unit, scaling the number by 10^`places`. With three places, `12.5ms`
    /// gives `(12_500, "ms")`.
    fn decimal(&mut self, places: u32, expected: &str) -> ParseResult<(u64, &'a str)> {
        let at = self.cursor.here();
        let whole = self.cursor.digits();
        if whole.is_empty() {
            return Err(self.cursor.unexpected(expected));
        }

        let mut ahead = self.cursor;
        let decimals = if ahead.eat_here(".") { ahead.digits() } else { "" };
        if !decimals.is_empty() {
            self.cursor = ahead;
        }

        let scaled = scale(whole, decimals, places);
        let unit = self.cursor.unit();
        let too_large = || {
            self.cursor.error(at, "this number is too large or has too many decimal places".into(), expected)
        };
        Ok((scaled.ok_or_else(too_large)?, unit))
    }

    /// Parses a time and returns it in microseconds.
    fn micros(&mut self, max: u64) -> ParseResult<u64> {
        let at = self.cursor.here();
        let (scaled, unit) = self.decimal(6, SPAN)?;
        self.in_micros(at, scaled, unit, max)
    }

    /// Converts `scaled` millionths of a unit to microseconds.
    fn in_micros(&self, at: usize, scaled: u64, unit: &str, max: u64) -> ParseResult<u64> {
        let factor = match unit {
            "us" => 1,
            "ms" => 1_000,
            "s" => 1_000_000,
            "" => return Err(self.cursor.error(at, "missing time unit".into(), SPAN)),
            _ => {
                let message = format!("unknown time unit `{}`", super::cursor::excerpt(unit));
                return Err(self.cursor.error(at, message, SPAN));
            }
        };

        // Whole microseconds and the remainder in millionths. An overflow exceeds every limit anyway.
        let micros = scaled.checked_mul(factor).map(|scaled| (scaled / 1_000_000, scaled % 1_000_000));
        if micros.is_some_and(|(_, rest)| rest != 0) {
            return Err(self.cursor.error(at, "a time must be a whole number of microseconds".into(), ""));
        }

        let micros = micros.map(|(micros, _)| micros).filter(|micros| *micros <= max);
        micros.ok_or_else(|| {
            let hours = max / limits::SPAN.0;
            let unit = if hours == 1 { "hour" } else { "hours" };
            self.cursor.error(at, format!("this time is too long; the limit is {hours} {unit}"), "")
        })
    }

    /// Parses a duration.
    pub(super) fn span(&mut self) -> ParseResult<Span> {
        self.micros(limits::SPAN.0).map(Span)
    }

    /// Parses a duration, offering a few common ones as completions.
    pub(super) fn span_with_completions(&mut self) -> ParseResult<Span> {
        self.cursor.offer_words(["500ms", "1s", "2s", "5s"]);
        self.span()
    }

    /// Parses a range such as `20ms..40ms` or `20-40ms`. A single duration is used for both ends.
    pub(super) fn span_range(&mut self) -> ParseResult<(Span, Span)> {
        let at = self.cursor.here();
        let (scaled, unit) = self.decimal(6, SPAN)?;

        let max = if ["..", "-", "–"].iter().any(|chars| self.cursor.eat(chars)) {
            let at = self.cursor.here();
            let (max, unit) = self.decimal(6, SPAN)?;
            Some((Span(self.in_micros(at, max, unit, limits::SPAN.0)?), unit))
        } else {
            None
        };

        // In `20-40ms`, the first number takes its unit from the second.
        let unit = max.map_or(unit, |(_, shared)| if unit.is_empty() { shared } else { unit });
        let min = Span(self.in_micros(at, scaled, unit, limits::SPAN.0)?);
        let max = max.map_or(min, |(max, _)| max);

        if max < min {
            return Err(self.cursor.error(at, "this range is reversed".into(), "the shorter duration first"));
        }
        Ok((min, max))
    }

    /// Parses a moment such as `1262.5ms #2`.
    pub(super) fn moment(&mut self) -> ParseResult<Moment> {
        let at = Time(self.micros(limits::MOMENT.0)?);
        let n = if self.cursor.eat("#") { self.number("an ordinal", 0, u64::from(u32::MAX))? } else { 0 };
        Ok(Moment { at, n: u32::try_from(n).unwrap_or(u32::MAX) })
    }

    /// Parses a percentage such as `0.25%`. The result, `min` and `max` are in millionths.
    pub(super) fn percent(&mut self, min: u32, max: u32, expected: &str) -> ParseResult<u32> {
        let at = self.cursor.here();
        let (millionths, unit) = self.decimal(4, expected)?;
        if unit != "%" {
            return Err(self.cursor.error(at, "missing `%`".into(), expected));
        }
        let value = u32::try_from(millionths).ok().filter(|value| (min..=max).contains(value));
        value.ok_or_else(|| self.cursor.error(at, "this percentage is out of range".into(), expected))
    }

    /// Parses an optional ordinal such as `#2`. The default is 1.
    pub(super) fn ordinal(&mut self) -> ParseResult<u16> {
        if !self.cursor.eat("#") {
            return Ok(1);
        }
        let n = self.number("an ordinal", 1, u64::from(u16::MAX))?;
        Ok(u16::try_from(n).unwrap_or(u16::MAX))
    }
}

/// Scales a decimal by 10^`places`: `12` and `5` with three places give 12,500. Returns `None` on overflow or
/// if there are too many significant decimal places.
fn scale(whole: &str, decimals: &str, places: u32) -> Option<u64> {
    let decimals = decimals.trim_end_matches('0');
    let missing = places.checked_sub(u32::try_from(decimals.len()).ok()?)?;
    let one = 10_u64.checked_pow(places)?;
    let part = if decimals.is_empty() { 0 } else { decimals.parse::<u64>().ok()? };
    let part = part.checked_mul(10_u64.checked_pow(missing)?)?;
    whole.parse::<u64>().ok()?.checked_mul(one)?.checked_add(part)
}
