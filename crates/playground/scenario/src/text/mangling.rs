//! Recognises what a web page's tools have done to a scenario that was written inside it.

use super::characters::is_in_word;
use super::cursor::Cursor;
use super::parser::{likely_keyword, parse};
use super::specs::ProtocolSpecs;
use super::vocabulary::keywords;
use crate::limits;

/// The most keywords that a statement is taken to contain, as in `at 1s try hold messages *`.
const MAX_KEYWORDS: usize = 4;
/// How many of a line's keywords and comment marks are examined. Each one costs dozens of trial parses, and joined lines
/// show at the first few.
const MAX_MARKS: usize = 200;

/// The reason why some text isn't the scenario that its author meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mangling {
    /// A minifier has joined its lines into one.
    Joined,
    /// Its only line has a comment that ends with a statement, which may have been a line or may be a suggestion.
    MaybeJoined,
    /// A syntax highlighter has numbered its lines.
    Numbered,
    /// It's ordinary text, in which no line starts like a statement.
    Prose,
}

/// Returns what has happened to some text, which needn't have a header. Returns `None` if it looks as it was written.
pub fn mangling(text: &str, specs: &dyn ProtocolSpecs) -> Option<Mangling> {
    if let [line] = text.trim().lines().collect::<Vec<_>>()[..]
        && let Some(joined) = joining(line, specs)
    {
        return Some(joined);
    }

    let mut lines: Vec<Cursor<'_>> = text.lines().map(|line| Cursor::new(line, 1)).collect();
    lines.retain_mut(|line| !line.is_blank());
    let numbered = lines.iter_mut().map(Cursor::digits).filter(|number| !number.is_empty()).count();

    let keywords = keywords();
    // A sentence starts with a capital, and may well start with a word such as `Read` or `Check`.
    let is_meant = |word: &str| {
        keywords.contains(&word) || (word.starts_with(char::is_lowercase) && likely_keyword(word).is_some())
    };
    if !lines.is_empty() && !lines.iter_mut().any(|line| line.word().is_some_and(is_meant)) {
        return Some(Mangling::Prose);
    }
    (numbered > 0).then_some(Mangling::Numbered)
}

/// Looks for the statements that have ended up inside a line's own statement or its comment.
fn joining(line: &str, specs: &dyn ProtocolSpecs) -> Option<Mangling> {
    let parts = parts_of(line);
    let (code, comments) = parts.split_first()?;
    if !later_statements(line, code, specs).is_empty() {
        return Some(Mangling::Joined);
    }

    // A comment may suggest another value for the setting before it, which couldn't have been a second line.
    let own = &line[code[0]..*code.last()?];
    let keyword_of = |text| Cursor::new(text, 1).word();
    let is_suggestion =
        |other| keyword_of(other) == keyword_of(line) && !is_statement(&format!("{own}\n{other}"), specs);
    let hidden = comments.iter().flat_map(|comment| later_statements(line, comment, specs));
    match hidden.filter(|statement| !is_suggestion(statement)).count() {
        0 => None,
        1 if !Cursor::new(line, 1).is_blank() => Some(Mangling::MaybeJoined),
        _ => Some(Mangling::Joined),
    }
}

/// Splits a line at its comment marks. Each part has the offsets of its first token, its other keywords and its end.
fn parts_of(line: &str) -> Vec<Vec<usize>> {
    let keywords = keywords();
    let mut cursor = Cursor::new(line, 1);
    let mut parts = Vec::new();
    let mut part = vec![cursor.here()];

    let mut marks = 0;
    while cursor.here() < line.len() && marks < MAX_MARKS {
        let at = cursor.here();
        if cursor.at_end() || (parts.is_empty() && cursor.from(0).is_blank()) {
            marks += 1;
            part.push(at);
            while cursor.eat_here("#") || cursor.eat_here("/") {}
            parts.push(std::mem::replace(&mut part, vec![cursor.here()]));
        } else if cursor.peek_char().is_some_and(is_in_word) {
            if cursor.unquoted().is_some_and(|word| keywords.contains(&word)) && at > part[0] {
                marks += 1;
                part.push(at);
            }
        } else if cursor.peek_char() != Some('"') || cursor.quoted().is_err() {
            // An apostrophe in a comment doesn't start a string.
            cursor.next_char();
        }
    }

    part.push(cursor.here());
    parts.push(part);
    parts
}

/// Returns the statements in a part of a line, apart from the one that starts it, which in a comment is a disabled line.
fn later_statements<'a>(line: &'a str, offsets: &[usize], specs: &dyn ProtocolSpecs) -> Vec<&'a str> {
    let mut found = Vec::new();
    let mut start = 0;
    while start + 1 < offsets.len() {
        let text = |end: usize| &line[offsets[start]..offsets[end]];
        let mut ends = start + 1..offsets.len().min(start + 1 + MAX_KEYWORDS);
        let end = ends.rfind(|end| is_statement(text(*end), specs));
        found.extend(end.filter(|_| start > 0).map(text));
        start = end.unwrap_or(start + 1);
    }
    found
}

/// Returns true if some text is a line of a scenario, in any protocol and a cluster of any size. A single word such as
/// `stop` doesn't count, because it's also English.
fn is_statement(text: &str, specs: &dyn ProtocolSpecs) -> bool {
    let largest = format!("servers {0}\nclients {0}\n", limits::SERVERS);
    let headers =
        specs.keys().iter().flat_map(|key| ["", &largest].map(|size| format!("protocol {key}\n{size}")));

    text.trim().contains(char::is_whitespace)
        && [String::new()].into_iter().chain(headers).any(|header| {
            // A list of names would take any words, so it only counts if each one has a server.
            parse(&format!("consensus 1\n{header}{text}"), specs).is_ok_and(|scenario| {
                scenario.names.is_empty() || scenario.names.len() == usize::from(scenario.config.servers)
            })
        })
}
