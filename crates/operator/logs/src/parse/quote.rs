//! Copies lines and messages out of the logs for display. Control characters become spaces, so that a log
//! can't send escape sequences to the terminal.

use super::{docker, fields};

/// How many bytes of a line are kept.
const MAX_LINE: usize = 500;
/// How many bytes of a message are quoted within a sentence.
pub(super) const MAX_MESSAGE: usize = 120;

/// What follows the message: the logger in Kafka and ZooKeeper, the component in MongoDB, the build in
/// Weaviate.
const SUFFIXES: [&str; 5] = [" (org.", " | org.", " (kafka.", " c=", " build_git_commit="];

/// Returns a line as it is, apart from Docker's escapes. A very long one is truncated, and ends with an ellipsis.
pub(super) fn verbatim(line: &str) -> String {
    let line = docker::unescaped(line.trim());
    let (start, rest) = line.split_at(line.floor_char_boundary(MAX_LINE));
    // Not stopping early lets the compiler vectorise this check, which every retained line goes through.
    let is_plain = start.bytes().fold(true, |is_plain, byte| is_plain & matches!(byte, b' '..=b'~'));
    let clean = if is_plain { start.to_owned() } else { start.replace(char::is_control, " ") };
    if rest.is_empty() { clean } else { clean + "…" }
}

/// Returns the first clause of the message that begins at byte `start` of a line, shortened to fit into a sentence.
pub(super) fn message(line: &str, start: usize) -> String {
    shorten(error(line, start).split(';').next().unwrap_or_default().trim_end(), MAX_MESSAGE)
}

/// Returns that message whole, unless it's longer than a line that is kept.
pub(super) fn error(line: &str, start: usize) -> String {
    // Patterns leave out a first letter that may be a capital, so go back to the start of the word.
    let before = line.get(..start).unwrap_or_default().trim_end_matches(char::is_alphabetic);
    let rest = &line[before.len()..fields::closing_quote(line, before.len()).unwrap_or(line.len())];

    let end = rest.find('\n').unwrap_or(rest.len());
    let message = rest[..end].replace(char::is_control, " ").replace("\\\"", "\"");
    let message = SUFFIXES
        .iter()
        .find_map(|suffix| message.split_once(suffix))
        .map_or(message.as_str(), |(message, _)| message);

    // A message that began inside parentheses ends with them.
    let is_enclosed = message.matches(')').count() > message.matches('(').count() && before.ends_with('(');
    shorten(message.trim().strip_suffix(')').filter(|_| is_enclosed).unwrap_or(message.trim()), MAX_LINE)
}

/// Cuts the middle out of a long error. Its start says what failed, and its end says why.
fn shorten(message: &str, max_bytes: usize) -> String {
    if message.len() <= max_bytes {
        return message.to_owned();
    }
    let head = &message[..message.floor_char_boundary(max_bytes / 2)];
    let tail = &message[message.ceil_char_boundary(message.len() - max_bytes / 2)..];
    let head = head.rsplit_once(' ').map_or(head, |(words, _)| words);
    let tail = tail.split_once(' ').map_or(tail, |(_, words)| words);
    format!("{head} … {tail}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_ends_at_the_quote_that_closes_its_field() {
        for (line, expected) in [
            (r#"error="bad" peer="a b""#, "bad"),
            (r#"a="b c" error="bad "x" in ["*.y" "z"]" peer=2"#, r#"bad "x" in ["*.y" "z"]"#),
            (r#"error="bad Put "https://a/b": EOF""#, r#"bad Put "https://a/b": EOF"#),
            (r#"error="bad Put \"https://a/b\": EOF" retry=2s"#, r#"bad Put "https://a/b": EOF"#),
            (r#"(error "bad \"x\"", ServerName "")"#, r#"bad "x""#),
            (r#"["failed"] [error="bad name "x""] [peer=2]"#, r#"bad name "x""#),
            (r#"{"msg":"failed","error":"bad \"x\": ","calle"#, r#"bad "x":"#),
            (r#"error="bad name "" here" peer=2"#, r#"bad name "" here"#),
            (r#"error="bad character '"' here" peer="a b""#, r#"bad character '"' here"#),
            (r#"error="bad "unpaired" peer="a b""#, r#"bad "unpaired"#),
            (r#"error="bad path C:\\" peer=2"#, r"bad path C:\\"),
            (r#"error="desc = "bad peer"" peer=2"#, "bad peer"),
            (r#"error="bad Put "https://a/b": trunc"#, r#"bad Put "https://a/b": trunc"#),
            (r#"a="b c" bad name "x" here"#, r#"bad name "x" here"#),
        ] {
            assert_eq!(message(line, line.find("bad").expect("the line has it")), expected, "{line}");
        }
    }

    #[test]
    fn a_line_is_shown_without_dockers_escapes() {
        let line = r#"a.log:{"log":"==\u003e \"b\"\u0009\u0026 C:\\u003e\n","stream":"stderr"}"#;
        assert_eq!(verbatim(line), r#"a.log:{"log":"==> "b" & C:\u003e","stream":"stderr"}"#);
    }
}
