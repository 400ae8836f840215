//! Reads what can be understood one line at a time, in text that may be incomplete or invalid.

use super::characters::with_line_feeds;
use super::cursor::Cursor;
use super::header::VERSION;

/// What a text says, whether or not it parses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Skimmed {
    /// The title, or an empty string.
    pub title: String,
    /// The protocol's key, and the line that names it, counting from 1.
    pub protocol: Option<(String, u32)>,
    /// True if the text sets the number of clients, even to the default.
    pub sets_clients: bool,
    /// The `#` comments that have a line to themselves, without their marks.
    pub comments: Vec<String>,
}

/// Skims a scenario. If a setting appears twice, the first one counts.
pub fn skim(text: &str) -> Skimmed {
    let mut skimmed = Skimmed::default();
    for (text, number) in with_line_feeds(text.trim_prefix('\u{feff}')).lines().zip(1..) {
        let mut line = Cursor::new(text, number);
        match line.word() {
            Some("title") if skimmed.title.is_empty() => {
                skimmed.title = line.quoted().ok().flatten().unwrap_or_default();
            }
            Some("protocol") if skimmed.protocol.is_none() => {
                skimmed.protocol = Some((line.word().unwrap_or_default().to_owned(), number));
            }
            Some("clients") => skimmed.sets_clients = true,
            _ => skimmed
                .comments
                .extend(text.trim().strip_prefix('#').map(|comment| comment.trim().to_owned())),
        }
    }
    skimmed
}

/// Supplies the version and the protocol that a scenario starts with, if its author has left out the version.
/// Returns the text, and the author's number for each of its lines, which is 0 for a new one.
pub fn with_header(text: &str, default_protocol: &str) -> (String, Vec<u32>) {
    let mut lines: Vec<(&str, u32)> = text.split('\n').zip(1..).collect();
    let after = |keyword, text| {
        let mut line = Cursor::new(text, 1);
        line.eat_word(keyword).then_some(line)
    };
    if lines.iter().any(|(text, _)| after("consensus", text).is_some_and(|mut rest| !rest.at_end())) {
        return (text.to_owned(), lines.into_iter().map(|(_, number)| number).collect());
    }

    // A syntax highlighter puts the language's name above a code block, where the author doesn't count it.
    if lines.len() > 1 && lines[0].0 == "consensus" {
        lines = lines[1..].iter().map(|(text, number)| (*text, number - 1)).collect();
    }

    // The protocol has to precede the other settings.
    let (version, default) = (format!("consensus {VERSION}"), format!("protocol {default_protocol}"));
    let own = lines.iter_mut().find(|(text, _)| after("protocol", text).is_some());
    let protocol = own.map_or((default.as_str(), 0), |(text, number)| (std::mem::take(text), *number));

    let (lines, numbers): (Vec<&str>, _) = [(version.as_str(), 0), protocol].into_iter().chain(lines).unzip();
    (lines.join("\n"), numbers)
}
