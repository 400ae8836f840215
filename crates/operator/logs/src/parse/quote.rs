//! Copies lines and messages out of the logs for display. Control characters become spaces, so that a log
//! can't send escape sequences to the terminal.

/// How many bytes of a line are kept.
const MAX_LINE: usize = 500;
/// How many bytes of a message are quoted within a sentence.
pub(super) const MAX_MESSAGE: usize = 120;

/// What follows the message: the logger in Kafka and ZooKeeper, the component in MongoDB, the build in
/// Weaviate.
const SUFFIXES: [&str; 5] = [" (org.", " | org.", " (kafka.", " c=", " build_git_commit="];

/// Returns a line as it is. A very long one is truncated, and ends with an ellipsis.
pub(super) fn verbatim(line: &str) -> String {
    let line = line.trim();
    let (start, rest) = line.split_at(line.floor_char_boundary(MAX_LINE));
    // Not stopping early lets the compiler vectorise this check, which every retained line goes through.
    let is_plain = start.bytes().fold(true, |is_plain, byte| is_plain & matches!(byte, b' '..=b'~'));
    let clean = if is_plain { start.to_owned() } else { start.replace(char::is_control, " ") };
    if rest.is_empty() { clean } else { clean + "…" }
}

/// Returns the message that begins at byte `start` of a line.
pub(super) fn message(line: &str, start: usize) -> String {
    // Patterns leave out a first letter that may be a capital, so go back to the start of the word.
    let before = line.get(..start).unwrap_or_default().trim_end_matches(char::is_alphabetic);
    let is_in_quotes = before.replace("\\\"", "").matches('"').count() % 2 == 1;
    let rest = &line[before.len()..];

    let is_end = |&(at, c): &(usize, char)| {
        matches!(c, ';' | '\n') || (c == '"' && is_in_quotes && !rest[..at].ends_with('\\'))
    };
    let end = rest.char_indices().find(is_end).map_or(rest.len(), |(at, _)| at);
    let message = rest[..end].replace(char::is_control, " ");
    let message = SUFFIXES
        .iter()
        .find_map(|suffix| message.split_once(suffix))
        .map_or(message.as_str(), |(message, _)| message);

    // A message that began inside parentheses ends with them.
    let is_enclosed = message.matches(')').count() > message.matches('(').count() && before.ends_with('(');
    shorten(message.trim().strip_suffix(')').filter(|_| is_enclosed).unwrap_or(message.trim()))
}

/// Cuts the middle out of a long error. Its start says what failed, and its end says why.
fn shorten(message: &str) -> String {
    if message.len() <= MAX_MESSAGE {
        return message.to_owned();
    }
    let head = &message[..message.floor_char_boundary(MAX_MESSAGE / 2)];
    let tail = &message[message.ceil_char_boundary(message.len() - MAX_MESSAGE / 2)..];
    let head = head.rsplit_once(' ').map_or(head, |(words, _)| words);
    let tail = tail.split_once(' ').map_or(tail, |(_, words)| words);
    format!("{head} … {tail}")
}
