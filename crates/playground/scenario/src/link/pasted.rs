//! Undoes what email clients, chat apps, word processors and spreadsheets do to a link.
//!
//! They put it in brackets, add punctuation and tracking parameters, wrap it over several lines, escape it,
//! or hide it in a redirect. None of this depends on what the link is for, which [`super::Address`] works out
//! afterwards.

use crate::limits;
use percent_encoding::percent_decode_str;

/// The maximum number of times that a link is unescaped. Each redirect adds one layer.
const MAX_ESCAPES: usize = 3;

/// Returns the part of a URL after the `#`, together with any text that follows the URL. Text that isn't a
/// URL counts as a fragment already. Returns an empty string for a URL without a fragment.
pub(super) fn fragment(pasted: &str) -> &str {
    let pasted = without_opening(pasted);
    if is_text(pasted) {
        return pasted;
    }

    let url = pasted.find("://").map_or(pasted, |start| &pasted[start..]);
    if let Some(original) = behind_proofpoint(url) {
        return original.split_once(['*', '#']).map_or_default(|(_, fragment)| fragment);
    }

    if let Some((_, fragment)) = url.split_once('#').or_else(|| pasted.split_once('#')) {
        // A browser appends `:~:text=` to highlight some words, which would pass for scenario text.
        return if fragment.starts_with(":~:") { "" } else { without_opening(fragment) };
    }

    // A redirect has the whole URL as a query parameter, so the next `&` ends it.
    if let Some((_, fragment)) = pasted.split_once("%23").or_else(|| pasted.split_once("%2523")) {
        return fragment.split('&').next().unwrap_or_default();
    }

    let is_url = pasted.split_whitespace().next().is_some_and(|word| word.contains("://"));
    if is_url { "" } else { pasted }
}

/// Restores the characters of a whole URL, given from its `://` on. A redirect then has its target in plain text.
pub(super) fn restored_url(url: &str) -> String {
    let url =
        behind_proofpoint(url).map_or_else(|| url.to_owned(), |original| original.replacen('*', "#", 1));
    // A hashtag in a parameter's value doesn't start a fragment.
    unwrapped(&restored(&url.replace("=%23", "=").replace("%3D%2523", "=")))
}

/// Returns the URL inside Proofpoint's redirect, which replaces the `#` with `*` and appends its own data after `__;`.
fn behind_proofpoint(url: &str) -> Option<&str> {
    url.strip_prefix("://urldefense.com/v3/__")?.split("__;").next()
}

/// Removes the brackets, quotes and spaces before a link.
fn without_opening(text: &str) -> &str {
    text.trim_start_matches(|c: char| !c.is_alphanumeric() && c != '%').trim_end()
}

/// Returns true if the fragment starts with `text=` or `text2=`, where the `=` may be escaped.
fn is_text(fragment: &str) -> bool {
    let Some(rest) = fragment.strip_prefix("text") else { return false };
    let rest = rest.trim_start_matches(|c: char| c.is_ascii_digit());
    ["=", "%3D", "%3d", "%253D"].iter().any(|equals| rest.starts_with(equals))
}

/// If the fragment holds scenario text, returns it with exactly one layer of escapes.
pub(super) fn text_fragment(fragment: &str) -> Option<String> {
    let mut fragment = is_text(fragment).then(|| fragment.to_owned())?;
    while fragment.trim_start_matches(|c: char| c.is_ascii_alphanumeric()).starts_with('%') {
        fragment = unescape_leniently(&fragment);
    }
    Some(if fragment.contains("=3Dconsensus%20") { unwrapped(&fragment) } else { fragment })
}

/// Restores the characters of any other fragment, none of which has escapes, invisible characters or
/// typographic dashes of its own.
pub(super) fn restored(fragment: &str) -> String {
    let unescaped = (0..MAX_ESCAPES).fold(fragment.to_owned(), |text, _| unescape_leniently(&text));
    let mut plain = String::new();
    for c in unescaped.chars() {
        match c {
            // Markdown escapes `_`, and chat apps insert invisible characters where a line may break.
            '\\' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => {}
            '\u{2010}'..='\u{2013}' => plain.push('-'),
            '\u{2014}' => plain.push_str("--"),
            '+' => plain.push(' '),
            _ => plain.push(c),
        }
    }

    without_opening(&plain).to_owned()
}

/// Joins the lines of a wrapped link, removing the `>` that replies put before each line.
pub(super) fn unwrapped(text: &str) -> String {
    // Raw quoted-printable email writes `=` as `=3D`, and ends each wrapped line with `=`.
    let is_quoted_printable = text.contains("=3D");
    let lines = text.lines().map(|line| line.trim_start_matches(['>', ' ', '\t']).trim_end());
    let lines = lines.map(|line| line.strip_suffix('=').filter(|_| is_quoted_printable).unwrap_or(line));
    lines.collect::<String>().replace("=3D", "=")
}

/// Decodes the valid percent-escapes and leaves any other `%` in place.
fn unescape_leniently(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Decodes percent-encoding, treating `+` as a space like HTML forms do. Returns `None` if a `%` isn't
/// followed by two hex digits or the result isn't UTF-8. Oversized input is truncated just past the limit, so
/// that the parser rejects it.
pub(super) fn unescape(escaped: &str) -> Option<String> {
    let mut bytes = Vec::new();
    let mut rest = escaped.as_bytes();
    while let [first, tail @ ..] = rest {
        if bytes.len() > limits::UNPACKED {
            break;
        }
        let (byte, tail) = match first {
            b'%' => escaped_byte(tail)?,
            b'+' => (b' ', tail),
            _ => (*first, tail),
        };
        bytes.push(byte);
        rest = tail;
    }

    match String::from_utf8(bytes) {
        Ok(text) => Some(text),
        // We truncated it in the middle of a character, but it's too long anyway.
        Err(error) if error.as_bytes().len() > limits::UNPACKED => Some("x".repeat(limits::UNPACKED + 1)),
        Err(_) => None,
    }
}

/// Decodes the two hex digits after a `%`, and returns the byte with the remaining input.
fn escaped_byte(bytes: &[u8]) -> Option<(u8, &[u8])> {
    let digit = |c: u8| char::from(c).to_digit(16).and_then(|digit| u8::try_from(digit).ok());
    let [high, low, rest @ ..] = bytes else { return None };
    Some((digit(*high)? << 4 | digit(*low)?, rest))
}
