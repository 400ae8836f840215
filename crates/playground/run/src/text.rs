//! Helpers for building sentences, lists, captions and titles.

use protocol::{Time, phrase};
use scenario::{Line, Scenario, limits};
use std::borrow::Cow;

/// Formats a list, such as `n1, n2 and n3`, or returns `nobody`.
pub(crate) fn listed(things: &[String]) -> String {
    if things.is_empty() { "nobody".to_owned() } else { phrase::listed(things) }
}

/// Returns a key or a value that stands alone, in quotes if it would be taken for a server, as `n2` would.
pub(crate) fn unlike_a_server(text: &str) -> String {
    let is_like_server = text.strip_prefix('n').is_some_and(|number| number.parse::<u8>().is_ok());
    if is_like_server { format!("“{text}”") } else { text.to_owned() }
}

/// Escapes text for use as a caption, truncating it to the maximum length.
pub(crate) fn as_caption(words: &str) -> String {
    let whole = scenario::as_caption(words);
    if whole.chars().count() <= limits::CAPTION {
        return whole;
    }

    let mut caption = String::new();
    let mut room = limits::CAPTION - 1;
    for c in words.chars() {
        let cost = 1 + usize::from(c == '{');
        if cost > room {
            break;
        }
        room -= cost;
        caption.push_str(&scenario::as_caption(c.encode_utf8(&mut [0; 4])));
    }
    caption + "…"
}

/// Truncates text to the maximum length of a title.
pub(crate) fn truncate_title(text: &str) -> String {
    match text.char_indices().nth(limits::CAPTION - 1) {
        Some((end, _)) if text.chars().count() > limits::CAPTION => format!("{}…", &text[..end]),
        _ => text.to_owned(),
    }
}

/// Adds a full stop unless the sentence already ends in punctuation.
pub(crate) fn with_full_stop(mut sentence: String) -> String {
    if !sentence.ends_with(['.', '!', '?']) {
        sentence.push('.');
    }
    sentence
}

/// Formats a role name for display: `LeadingAlone` becomes `Leading alone`, and a `Pre` prefix is hyphenated.
pub fn role_words(name: &'static str) -> Cow<'static, str> {
    let Some((place, _)) = name.char_indices().skip(1).find(|(_, c)| c.is_ascii_uppercase()) else {
        return name.into();
    };
    let (first, rest) = name.split_at(place);
    format!("{first}{}{}", if first == "Pre" { "-" } else { " " }, rest.to_ascii_lowercase()).into()
}

/// Whether a scenario is in manual mode, where time never passes. Its events all have the same time, so they
/// are identified by number.
pub(crate) fn is_manual(scenario: &Scenario) -> bool {
    let moves = |line: &Line| matches!(line, Line::Act { .. } | Line::DeliverAll | Line::Invite { .. });
    let lets_time_pass = |line: &Line| match line {
        Line::Run(_) | Line::Until { .. } => true,
        Line::At(moment) => moment.at.0 > 0,
        _ => false,
    };
    scenario.lines.iter().any(moves) && !scenario.lines.iter().any(lets_time_pass)
}

/// Returns an event's time or, in manual mode, its number (starting at 1).
pub(crate) fn when(scenario: &Scenario, number: u32, at: Time) -> String {
    if is_manual(scenario) { format!("event {number}") } else { at.to_string() }
}
