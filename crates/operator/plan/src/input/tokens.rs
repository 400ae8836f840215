//! Splits the text of a plan into regions and settings.
//!
//! The text may have been typed in a shell, pasted from `ping`, or sent through a chat app that escaped it or
//! added punctuation. This module removes those differences, so that the rest of the parser sees one form.

use super::values;
use crate::regions::Location;
use crate::round_trips::BUILT_IN;

/// A setting of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    Timeout,
    Multiplier,
    Stall,
    Leader,
    RoundTrips,
    /// Not a setting, but people expect one and deserve an explanation.
    Heartbeat,
}

impl Key {
    /// Looks up a keyword. A region can't have one of these names.
    fn reserved(name: &str) -> Option<Key> {
        match name {
            "timeout" => Some(Key::Timeout),
            "multiplier" | "raft_multiplier" | "performance_multiplier" => Some(Key::Multiplier),
            "pause" => Some(Key::Stall),
            "leads" => Some(Key::Leader),
            "rtt" => Some(Key::RoundTrips),
            _ => None,
        }
    }

    /// Looks up a keyword or one of its synonyms.
    pub(crate) fn named(name: &str) -> Option<Key> {
        Key::reserved(name).or(match name {
            "election-timeout" => Some(Key::Timeout),
            "stall" => Some(Key::Stall),
            "leader" => Some(Key::Leader),
            "heartbeat" | "heartbeat-interval" => Some(Key::Heartbeat),
            _ => None,
        })
    }
}

/// One item of a plan, not yet validated.
#[derive(Clone, Debug)]
pub(crate) enum Entry {
    /// A name, and the number of servers if it was given.
    Site(String, Option<String>),
    Setting(Key, String),
}

/// Extracts the plan from a link, undoing percent-encoding and dropping the surrounding punctuation.
pub(super) fn from_link(link: &str) -> String {
    let decoded = percent_encoding::percent_decode_str(link).decode_utf8_lossy();
    let fragment = decoded.split_once('#').map_or(&*decoded, |(_, fragment)| fragment);
    let is_punctuation = |c: char| c.is_whitespace() || ".,;:!?()[]<>\"'`*“”‘’…".contains(c);
    fragment.trim_matches(is_punctuation).to_owned()
}

/// Converts text to lower case, with single spaces between words and none around `=`.
pub(crate) fn normalised(text: &str) -> String {
    let lower = text.to_ascii_lowercase().replace(['ã', 'Ã'], "a");
    lower.split_whitespace().collect::<Vec<_>>().join(" ").replace(" =", "=").replace("= ", "=")
}

/// Splits text at slashes and spaces. Ping summaries become `rtt=` settings, and names such as “Hong Kong”
/// become one word.
pub(crate) fn words(text: &str) -> Vec<String> {
    let text = with_ping_averages(&without_ping_labels(&normalised(text)));

    let all: Vec<&str> = text.split(['/', ' ']).filter(|word| !["", "plan"].contains(word)).collect();
    let mut rest = &all[..];
    let mut words = Vec::<String>::new();
    while let Some(first) = rest.first() {
        let name = [3, 2].into_iter().find_map(|length| Some((joined_name(rest.get(..length)?)?, length)));
        let (word, length) = name.unwrap_or(((*first).to_owned(), 1));
        words.push(word);
        rest = &rest[length..];
    }
    words
}

/// Joins words that spell a known name, keeping what comes before and after: `leads=hong kong`, `east us=2`.
fn joined_name(words: &[&str]) -> Option<String> {
    let [first, middle @ .., last] = words else { return None };
    let (before, head) = first.split_at(first.rfind([',', '=']).map_or(0, |index| index + 1));
    let (tail, after) = last.split_at(last.find([',', '=']).unwrap_or(last.len()));
    // `eastus 2` means two servers in East US, whereas `east us 2` is how Azure writes eastus2.
    if is_number(tail) && Location::named(head).is_some() {
        return None;
    }

    let parts = [&[head], middle, &[tail]].concat();
    let is_region = |name: &String| Location::named(name).is_some_and(|found| !found.is_zone());
    let name = ["-", ""].into_iter().map(|separator| parts.join(separator)).find(is_region)?;
    parts.iter().all(|part| !part.is_empty()).then(|| format!("{before}{name}{after}"))
}

/// Replaces the labels in the summary line of Linux, BSD, BusyBox and Windows `ping` with `rtt=`.
fn without_ping_labels(text: &str) -> String {
    const LABELS: [(&str, &str); 3] =
        [("rtt min/avg/max", "="), ("round-trip min/avg/max", "="), ("minimum=", "average=")];
    let mut text = text.to_owned();
    for (start, end) in LABELS {
        if let Some((before, rest)) = text.split_once(start)
            && let Some((_, after)) = rest.split_once(end)
        {
            let is_inside_setting = before.contains("rtt=") && before.trim_end().ends_with(['=', ',']);
            text = format!("{before}{}{after}", if is_inside_setting { "" } else { "rtt=" });
        }
    }
    text
}

/// Replaces ping's `min/avg/max/mdev` figures with the average. Ping always prints decimals, which is how its
/// figures differ from the other parts of a link.
fn with_ping_averages(text: &str) -> String {
    let is_figure = |text: &str| text.contains('.') && values::decimal(text, 1).is_some();
    let average = |run: &str| {
        let length = run.find(|c: char| !c.is_ascii_digit() && !"./".contains(c)).unwrap_or(run.len());
        let figures = run[..length].trim_end_matches('/');
        let parts: Vec<&str> = figures.split('/').collect();
        let is_summary = matches!(parts.len(), 3 | 4) && parts.iter().all(|part| is_figure(part));
        if is_summary { format!("{}{}", parts[1], &run[figures.len()..]) } else { run.to_owned() }
    };
    text.split_inclusive(['=', ',', ' ']).map(average).collect()
}

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Groups words into entries.
pub(crate) fn entries(words: &[String]) -> Vec<Entry> {
    let mut entries = Vec::new();
    for word in words {
        if let Some(Entry::Setting(key, value)) = entries.last_mut()
            && continues(*key, value, word)
        {
            value.push(' ');
            value.push_str(word);
        } else if let Some(setting) = setting(word) {
            entries.push(setting);
        } else {
            let items = word.split(',').filter(|item| !item.is_empty());
            entries.extend(items.map(|item| setting(item).unwrap_or_else(|| site(item))));
        }
    }
    entries
}

fn setting(word: &str) -> Option<Entry> {
    let (name, value) = word.split_once('=').unwrap_or((word, ""));
    // Synonyms aren't reserved, so `leader=2` is two servers in a region called “leader”.
    let could_be_site = matches!(value.as_bytes(), [] | [b'1'..=b'9'] | [b'1'..=b'9', b',', b'a'..=b'z', ..]);
    let key = if could_be_site { Key::reserved(name) } else { Key::named(name) }?;
    Some(Entry::Setting(key, value.to_owned()))
}

fn site(item: &str) -> Entry {
    let (name, count) = item.split_once('=').map_or((item, None), |(name, count)| (name, Some(count)));
    Entry::Site(name.replace('_', "-"), count.map(str::to_owned))
}

/// Returns true if a word belongs to the value of the preceding setting, as in `1.5 s` or `rtt=23 80 75`.
fn continues(key: Key, value: &str, word: &str) -> bool {
    match key {
        Key::RoundTrips => word
            .replace("ms", "")
            .replace(BUILT_IN, "")
            .chars()
            .all(|c| c.is_ascii_digit() || ".,".contains(c)),
        Key::Timeout | Key::Stall | Key::Heartbeat => {
            let is_thousands = word.bytes().take_while(u8::is_ascii_digit).count() == 3;
            value.ends_with(|c: char| c.is_ascii_digit()) && (values::unit(word).is_some() || is_thousands)
        }
        Key::Multiplier | Key::Leader => false,
    }
}
