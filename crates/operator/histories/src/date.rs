//! Parses a date and time as programs and spreadsheets write it: the date, the time of day, and then perhaps a zone.

use jiff::civil::{Date, DateTime, Time};
use jiff::fmt::strtime::{self, BrokenDownTime};

/// The positions of the year, the month and the day in each way to read a date.
const ORDERS: [[usize; 3]; 3] = [[0, 1, 2], [2, 1, 0], [2, 0, 1]];
const CLOCKS: [&str; 3] = ["%H:%M:%S%.f", "%H:%M:%S,%f", "%H:%M"];
const EPOCH: DateTime = DateTime::constant(1970, 1, 1, 0, 0, 0, 0);

/// A sort key for each way to read a date, or `None` where that isn't a valid date.
pub(crate) type Readings = [Option<i128>; ORDERS.len()];

/// Returns the nanoseconds since 1970 in each reading, and the zone if its offset is unknown. A missing zone is empty.
/// Returns `None` unless the whole text is understood.
pub(crate) fn parse(text: &str) -> Option<(Readings, Option<&str>)> {
    let text = text.strip_circumfix('[', ']').unwrap_or(text);
    let (before_colon, _) = text.split_once(':')?;
    let date = before_colon.trim_end_matches(|c: char| c.is_ascii_digit());
    let (time, rest) = time_of_day(&text[date.len()..])?;

    // Java and Unix put the year after the time of day.
    let late_year = rest.split(' ').find(|word| word.len() == 4 && word.bytes().all(|c| c.is_ascii_digit()));
    let zone = late_year.map_or(rest, |year| rest.trim_prefix(year).trim_suffix(year).trim());
    let offset = utc_offset(zone);
    if offset.is_none() && !is_name(zone) {
        return None;
    }

    let words = date.trim_suffix('T').rsplit(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let mut words = late_year.into_iter().chain(words);
    let [third, second, first] = [words.next()?, words.next()?, words.next()?];
    if !words.all(|word| ["%a", "%A"].iter().any(|weekday| strtime::parse(weekday, word).is_ok())) {
        return None;
    }

    let readings = ORDERS.map(|order| {
        let local = civil_date(order.map(|position| [first, second, third][position]))?.to_datetime(time);
        Some(local.duration_since(EPOCH).as_nanos() - i128::from(offset.unwrap_or(0)) * 1_000_000_000)
    });
    readings.iter().any(Option::is_some).then_some((readings, offset.is_none().then_some(zone)))
}

/// Returns the nanoseconds since midnight, if the text is only a time of day.
pub(crate) fn since_midnight(text: &str) -> Option<i128> {
    let (time, rest) = time_of_day(text)?;
    rest.is_empty().then(|| time.duration_since(Time::midnight()).as_nanos())
}

fn civil_date([year, month, day]: [&str; 3]) -> Option<Date> {
    let century = [(2, 2000), (4, 0)].into_iter().find(|(digits, _)| year.len() == *digits)?.1;
    let month = month.parse().ok().or_else(|| strtime::parse("%b", month.get(..3)?).ok()?.month())?;
    Date::new(century + year.parse::<i16>().ok()?, month, day.parse().ok()?).ok()
}

/// Parses a time on a 12-hour or 24-hour clock, and returns it with the remaining text.
fn time_of_day(text: &str) -> Option<(Time, &str)> {
    let (clock, rest) =
        text.split_at(text.find(|c| !matches!(c, '0'..='9' | ':' | '.' | ',')).unwrap_or(text.len()));
    let time = CLOCKS.iter().find_map(|format| Time::strptime(format, clock).ok())?;

    let rest = rest.trim_start();
    let (word, after) = rest.split_once(' ').unwrap_or((rest, ""));
    match ["AM", "PM"].into_iter().zip([0, 12]).find(|(half, _)| word.eq_ignore_ascii_case(half)) {
        Some((_, hours)) => Some((time.with().hour(time.hour() % 12 + hours).build().ok()?, after)),
        None => Some((time, rest)),
    }
}

fn is_name(zone: &str) -> bool {
    zone.chars().all(|c| c.is_ascii_alphabetic() || "/_[]".contains(c))
}

/// Returns a zone's offset in seconds. An offset may be followed by the zone's name, which adds nothing.
fn utc_offset(zone: &str) -> Option<i32> {
    if matches!(zone, "Z" | "UTC" | "GMT") || zone.strip_circumfix("Z[", ']').is_some() {
        return Some(0);
    }

    let zone = zone.trim_prefix("GMT").trim_prefix("UTC").trim_start();
    let (offset, name) = zone.split_at(zone.find([' ', '[']).unwrap_or(zone.len()));
    let offset = numeric_offset(offset)?;

    // Go ends with its monotonic clock, and repeats the offset if the zone has no name.
    let name = name.split(" m=").next()?.trim_start();
    let is_bracketed = name.strip_circumfix(['(', '['], [')', ']']).is_some();
    let is_abbreviation = is_name(name) && !["AM", "PM"].iter().any(|half| name.eq_ignore_ascii_case(half));
    (is_bracketed || is_abbreviation || numeric_offset(name) == Some(offset)).then_some(offset)
}

fn numeric_offset(text: &str) -> Option<i32> {
    let parsed = ["%z", "%:::z"].iter().find_map(|format| BrokenDownTime::parse(format, text).ok())?;
    Some(parsed.offset()?.seconds())
}
