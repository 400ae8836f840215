//! Parses the many timestamp formats found in logs into microseconds since the Unix epoch.

use jiff::SignedDuration;
use jiff::civil::Date;

const EPOCH: Date = Date::constant(1970, 1, 1);
const SECOND: i64 = 1_000_000;
/// One day, in microseconds.
pub const DAY: i64 = 86_400 * SECOND;
const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
/// The suffix after a month number in Chinese and Japanese, and its Korean equivalent.
const MONTH: [char; 2] = ['月', '월'];
const WEEKDAYS: [&str; 7] = ["Mon ", "Tue ", "Wed ", "Thu ", "Fri ", "Sat ", "Sun "];

/// A parsed timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Time {
    /// Microseconds since the Unix epoch.
    pub micros: i64,
    /// The timestamp's UTC offset, in microseconds.
    pub utc_offset: i64,
    /// True if the year is known. Otherwise the year is taken to be 2000, and a missing date to be 1 January.
    pub is_dated: bool,
}

/// The year assumed when there is none. It's a leap year, so 29 February is valid.
const NO_YEAR: i64 = 2000;
/// A timestamp must start within this many bytes of the start of a line.
const MAX_OFFSET: usize = 48;

/// Parses the timestamp at the start of a line and returns it with the rest of the line.
///
/// The formats include `2026-03-01T12:00:00.250Z`, `2026/03/01 12:00:00.25 +01:00`, `Mar 01 12:00:00`,
/// `I0301 12:00:00.25` and `12:00:00.25`, optionally in brackets. A full date may follow a short prefix.
pub fn leading(line: &str) -> (Option<Time>, &str) {
    let text = line.trim_start_matches(['[', ' ', '\t']);
    let mut digit_positions =
        text.bytes().enumerate().take(MAX_OFFSET + 1).filter(|(_, it)| it.is_ascii_digit());
    // This runs several times per line, and most messages have no early colon, so rule those out cheaply.
    let has_clock = text.as_bytes()[..text.len().min(MAX_OFFSET + 24)].contains(&b':');
    let found =
        has_clock.then(|| first(text).or_else(|| digit_positions.find_map(|(at, _)| dated(&text[at..]))));
    found.flatten().map_or((None, line), |(time, rest)| (Some(time), rest))
}

/// Like [`leading`], but returns only the timestamp.
pub fn leading_time(line: &str) -> Option<Time> {
    let (time, _) = leading(line);
    time
}

/// Finds the first timestamp near the start of a line, after any prefix. It may be part of the message
/// itself.
pub fn within(line: &str) -> Option<Time> {
    let breaks = line.match_indices([' ', '\t', ':', '_']).take_while(|(at, _)| *at < 2 * MAX_OFFSET);
    breaks.map(|(at, _)| &line[at + 1..]).find_map(first).map(|(time, _)| time)
}

/// Parses a timestamp at the very start of the text.
pub fn first(text: &str) -> Option<(Time, &str)> {
    let undated = |(day, rest)| at_clock(day, false, rest);
    dated(text).or_else(|| undated(month_and_day(text).or_else(|| Some((days(NO_YEAR, 1, 1)?, text)))?))
}

fn dated(text: &str) -> Option<(Time, &str)> {
    let (day, rest) = date(text)?;
    at_clock(day, true, rest.trim_start_matches(['T', ' ']))
}

/// Parses a time of day and optional UTC offset on the given day.
fn at_clock(day: i64, is_dated: bool, text: &str) -> Option<(Time, &str)> {
    let (time, rest) = clock(text)?;
    let (utc_offset, rest) = zone(rest);
    Some((
        Time { micros: day * DAY + time - utc_offset, utc_offset, is_dated },
        rest.trim_start_matches([']', ' ']),
    ))
}

/// Chooses between a wrapper's timestamp and the line's own. The inner one wins unless only the outer has a
/// year.
pub fn preferred(outer: Option<Time>, inner: Option<Time>) -> Option<Time> {
    match (outer, inner) {
        (Some(outer), Some(inner)) if outer.is_dated && !inner.is_dated => Some(outer),
        _ => inner.or(outer),
    }
}

/// Returns a line's timestamp given the previous line's, and the offset to add to all earlier timestamps.
///
/// A timestamp with no year takes its date from its neighbour. It could be in another time zone, so this only
/// happens if both show nearly the same time of day.
pub fn following(before: Option<Time>, own: Option<Time>) -> (Option<Time>, i64) {
    let mixed = before.zip(own).filter(|(before, own)| before.is_dated != own.is_dated);
    let Some((before, own)) = mixed else { return (own.or(before), 0) };

    let later =
        (own.micros + own.utc_offset - before.micros - before.utc_offset + DAY / 2).rem_euclid(DAY) - DAY / 2;
    match (later.abs() < NEAR, own.is_dated) {
        (true, true) => (Some(own), own.micros - later - before.micros),
        (true, false) => (Some(Time { micros: before.micros + later, ..before }), 0),
        (false, _) => (preferred(Some(before), Some(own)), 0),
    }
}

/// Times of day that are closer than this are assumed to be in the same time zone.
const NEAR: i64 = 900 * SECOND;

/// Parses text that consists of nothing but a timestamp.
pub fn whole(text: &str) -> Option<Time> {
    let (at, rest) = leading(text);
    at.filter(|_| rest.is_empty())
}

/// Parses a Unix timestamp, inferring the unit (seconds to nanoseconds) from the number of digits.
pub fn unix_timestamp(text: &str) -> Option<Time> {
    let whole = text.split('.').next()?;
    let micros = match whole.len() {
        0..=11 => seconds(text)?,
        12..=14 => whole.parse::<i64>().ok()?.checked_mul(1000)?,
        15..=17 => whole.parse().ok()?,
        _ => whole.parse::<i64>().ok()? / 1000,
    };
    Some(Time { micros, utc_offset: 0, is_dated: true })
}

/// Converts decimal seconds such as `1767225600.125` to microseconds, with no floating-point rounding.
pub fn seconds(text: &str) -> Option<i64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let whole: i64 = whole.parse().ok().filter(|whole| (0..=99_999_999_999).contains(whole))?;
    Some(whole * SECOND + micros(fraction)?)
}

/// Formats the time of day as `12:00:03.250`.
pub fn time_of_day(at: i64) -> String {
    let ms = at.rem_euclid(DAY) / 1000;
    format!("{:02}:{:02}:{:02}.{:03}", ms / 3_600_000, ms / 60_000 % 60, ms / 1000 % 60, ms % 1000)
}

/// Formats the month and day as `03-01`.
pub fn format_month_and_day(at: i64) -> String {
    let date = EPOCH.saturating_add(SignedDuration::from_hours(at.div_euclid(DAY) * 24));
    format!("{:02}-{:02}", date.month(), date.day())
}

fn micros(fraction: &str) -> Option<i64> {
    let digits: String = fraction.chars().chain("000000".chars()).take(6).collect();
    digits.parse().ok().filter(|_| fraction.bytes().all(|digit| digit.is_ascii_digit()))
}

/// Parses exactly `count` digits and returns the number with the remaining text.
fn digits(text: &str, count: usize) -> Option<(i64, &str)> {
    let (number, rest) = text.split_at_checked(count)?;
    let is_number = number.bytes().all(|digit| digit.is_ascii_digit());
    is_number.then(|| Some((number.parse().ok()?, rest)))?
}

fn date(text: &str) -> Option<(i64, &str)> {
    let (year, rest) = digits(text, 4).or_else(|| digits(text, 2).map(|(year, rest)| (2000 + year, rest)))?;
    let (month, rest) = digits(rest.strip_prefix(['-', '/'])?, 2)?;
    let (day, rest) = digits(rest.strip_prefix(['-', '/'])?, 2)?;
    Some((days(year, month, day)?, rest))
}

/// Parses the other date formats: the journal's `Mar  1`, old MongoDB's `Sun Mar  1` and glog's `I0301`,
/// which have no year, as well as CockroachDB's `I260301` and Kibana's `Mar 1, 2026 @ ` and
/// `March 1st 2026, `.
fn month_and_day<'a>(text: &'a str) -> Option<(i64, &'a str)> {
    let text = WEEKDAYS.iter().find_map(|day| text.strip_prefix(day)).unwrap_or(text);

    if let Some(rest) = text.strip_prefix(['I', 'W', 'E', 'F']).filter(|_| !text.starts_with("Feb")) {
        let (month, rest) = digits(rest, 2)?;
        let (day, rest) = digits(rest, 2)?;
        let (year, month, day, rest) = match digits(rest, 2) {
            Some((last, rest)) => (2000 + month, day, last, rest),
            None => (NO_YEAR, month, day, rest),
        };
        return Some((days(year, month, day)?, rest.trim_start()));
    }

    // In some locales, the journal writes month names in lowercase.
    let is_named = |name: &&str| text.get(..3).is_some_and(|it| it.eq_ignore_ascii_case(name));
    let named = MONTHS.iter().zip(1..).find(|(name, _)| is_named(name)).map(|(_, month)| (month, &text[3..]));
    let numbered = || [2, 1].into_iter().find_map(|count| digits(text, count));
    let (month, rest) =
        named.or_else(|| numbered().and_then(|(it, rest)| Some((it, rest.strip_prefix(MONTH)?))))?;

    let skip = |rest: &'a str| rest.trim_start_matches(|c: char| c.is_ascii_lowercase() || " ,@".contains(c));
    let rest = skip(rest);
    let (day, rest) = digits(rest, 2).or_else(|| digits(rest, 1))?;
    let (year, rest) = digits(skip(rest), 4).unwrap_or((NO_YEAR, rest));
    Some((days(year, month, day)?, skip(rest)))
}

/// Returns the days since 1970-01-01, or `None` if there is no such date.
fn days(year: i64, month: i64, day: i64) -> Option<i64> {
    let date = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok()?;
    Some(date.duration_since(EPOCH).as_hours() / 24)
}

fn clock(text: &str) -> Option<(i64, &str)> {
    let (hour, rest) = digits(text, 2)?;
    let (minute, rest) = digits(rest.strip_prefix(':')?, 2)?;
    let (second, rest) = digits(rest.strip_prefix(':')?, 2)?;
    let seconds = (hour * 60 + minute) * 60 + second;

    let begins = |rest: &&str| rest.starts_with(|c: char| c.is_ascii_digit());
    let Some(fraction) = rest.strip_prefix(['.', ',']).filter(begins) else {
        return Some((seconds * SECOND, rest));
    };
    let end = fraction.find(|c: char| !c.is_ascii_digit()).unwrap_or(fraction.len());
    Some((seconds * SECOND + micros(&fraction[..end])?, &fraction[end..]))
}

/// Parses an optional UTC offset, in microseconds.
fn zone(text: &str) -> (i64, &str) {
    let found = || {
        let text = text.trim_start();
        let sign = if text.starts_with('-') { -1 } else { 1 };
        let (hours, rest) = digits(text.strip_prefix(['+', '-'])?, 2)?;
        let (minutes, rest) = digits(rest.trim_prefix(':'), 2)?;
        Some((sign * (hours * 60 + minutes) * 60 * SECOND, rest))
    };
    found().unwrap_or((0, text.trim_prefix('Z')))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn micros_in(text: &str) -> Option<i64> {
        leading_time(text).map(|time| time.micros)
    }

    #[test]
    fn all_formats_parse_to_the_same_instant() {
        let at = 1_772_366_400 * SECOND + 250_000;
        for text in [
            "2026-03-01T12:00:00.250Z",
            "2026/03/01 12:00:00.25",
            "26/03/01 12:00:00,250 INFO x",
            "[2026/03/01 13:00:00.250 +01:00]",
            "2026-03-01T07:30:00.250000-0430",
            "raft2026/03/01 12:00:00.25 INFO: x",
            "(member-1) (19804): raft 2026/03/01 12:00:00.25 INFO: x",
            "01/03/2026 13:00:002026-03-01 12:00:00.25 x",
            "mar 1, 2026 @ 12:00:00.250",
            "Mar 1, 2026 @ 12:00:00.250",
            "March 1st 2026, 12:00:00.250",
        ] {
            assert_eq!(micros_in(text), Some(at), "{text}");
        }
        for prefix in ["docker/registry.example.org/team/consul:trunk|consul-server[1079]:  ", "[etcd]"] {
            assert_eq!(within(&format!("{prefix} Mar 1, 2026 12:00:00.25 x")).map(|it| it.micros), Some(at));
        }
        for text in ["1772366400.25", "1772366400250", "1772366400250000", "1772366400250000000"] {
            assert_eq!(unix_timestamp(text).map(|time| time.micros), Some(at), "{text}");
        }
        assert_eq!(whole("2026-03-01T12:00:00.250Z x"), None);
        assert_eq!(
            (format_month_and_day(at), time_of_day(at)),
            ("03-01".to_owned(), "12:00:00.250".to_owned())
        );
    }

    #[test]
    fn a_line_without_a_timestamp_is_unchanged() {
        for line in ["", "n1 became leader", "2026", "2026-13-01 00:00:00 x", "12:3", "é12:00:00"] {
            assert_eq!(leading(line), (None, line));
        }
    }

    #[test]
    fn a_timestamp_with_a_year_is_preferred() {
        let day = days(NO_YEAR, 3, 1).expect("it is a date") * DAY;
        for text in ["Mar  1 00:00:01 host x", "I0301 00:00:01 host x"] {
            assert_eq!(
                leading(text),
                (Some(Time { micros: day + SECOND, utc_offset: 0, is_dated: false }), "host x")
            );
        }
        for text in ["Feb 29 00:00:01", "Tue Feb 29 00:00:01"] {
            assert_eq!(micros_in(text), Some(day - DAY + SECOND), "{text}");
        }
        let undated = leading_time("12:00:00");
        let dated = leading_time("2026-03-01 12:00:00");
        assert_eq!((preferred(dated, undated), preferred(undated, dated)), (dated, dated));
        assert_eq!(preferred(undated, None), undated);
    }

    #[test]
    fn a_missing_year_is_borrowed_from_the_previous_line_in_the_same_zone() {
        let after = |before: &str, own: &str| {
            following(leading_time(before), leading_time(own)).0.map(|it| it.micros)
        };
        let before = "2026-03-01T12:00:00+01:00";
        assert_eq!(after(before, "Mar 01 12:00:05"), micros_in("2026-03-01T11:00:05Z"));
        assert_eq!(after(before, "Mar 01 20:00:05"), micros_in(before));
    }
}
