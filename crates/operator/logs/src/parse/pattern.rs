//! A small pattern language for log phrases.
//!
//! In a pattern, `$` matches a server's name, `#` a term, `%` a list of servers and `*` anything. Parts that
//! are joined by `&` must all match, in any order.

/// The longest DNS name, with a port. Kubernetes names often exceed 100 characters.
const MAX_NAME: usize = 259;

/// What a pattern captured.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Match<'a> {
    pub(super) servers: Vec<&'a str>,
    pub(super) term: Option<u64>,
    /// The byte offset at which the pattern's first part matched.
    pub(super) start: usize,
}

/// Returns the match of the first pattern that occurs in the text.
pub(super) fn find_any<'a>(patterns: &[&str], text: &'a str) -> Option<Match<'a>> {
    patterns.iter().find_map(|pattern| find(pattern, text))
}

/// Finds a pattern anywhere in the text.
pub(super) fn find<'a>(pattern: &str, text: &'a str) -> Option<Match<'a>> {
    let mut found = Match::default();
    for (index, part) in pattern.split('&').enumerate() {
        let (literal, rest) = split_literal(part);
        // Most patterns don't match, and `contains` is much faster than `match_indices`.
        if !text.contains(literal) {
            return None;
        }

        let mut occurrences = text.match_indices(literal);
        let (start, captures) =
            occurrences.find_map(|(at, _)| Some((at, match_prefix(rest, &text[at + literal.len()..])?)))?;
        if index == 0 {
            found.start = start;
        }
        found.servers.extend(captures.servers);
        found.term = found.term.or(captures.term);
    }
    Some(found)
}

/// Returns the longest literal in a pattern's first part. The other parts may be fields, which are spelled
/// differently in JSON.
pub(super) fn key(pattern: &str) -> &str {
    let first = pattern.split('&').next().unwrap_or(pattern);
    first.split(is_wildcard).max_by_key(|literal| literal.len()).unwrap_or(first)
}

fn is_wildcard(c: char) -> bool {
    matches!(c, '$' | '#' | '%' | '*')
}

/// Splits a pattern before its first wildcard.
fn split_literal(pattern: &str) -> (&str, &str) {
    pattern.split_at(pattern.find(is_wildcard).unwrap_or(pattern.len()))
}

/// Matches a pattern that begins with a wildcard against the start of the text.
fn match_prefix<'a>(mut pattern: &str, mut text: &'a str) -> Option<Match<'a>> {
    let mut found = Match::default();
    while let Some(wildcard) = pattern.chars().next() {
        let (literal, next) = split_literal(&pattern[1..]);
        let length = match wildcard {
            '#' => text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()),
            '$' if literal.is_empty() => {
                text = text.trim_prefix('"');
                name_length(text)
            }
            '%' if literal.is_empty() => list_length(text)?,
            _ => text.find(literal)?,
        };

        let (captured, rest) = text.split_at(length);
        match wildcard {
            '#' => found.term = Some(captured.parse().ok()?),
            '$' => found.servers.push(name(captured)?),
            '%' => found.servers.extend(names(captured)),
            _ => {}
        }

        text = rest.strip_prefix(literal)?;
        pattern = next;
    }
    Some(found)
}

/// Returns the length of a list whose opening bracket precedes the text, or `None` if it was truncated.
fn list_length(text: &str) -> Option<usize> {
    let mut depth = 0;
    for (at, c) in text.char_indices() {
        match c {
            '[' | '{' | '(' => depth += 1,
            ']' | '}' | ')' if depth == 0 => return Some(at),
            ']' | '}' | ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// Returns the length of the name at the start of the text. An IPv6 address has brackets: `[fd00::1]:8300`.
fn name_length(text: &str) -> usize {
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | ':' | '@' | '/');
    let bracketed = text.split(' ').next().filter(|word| word.starts_with('['));
    let from = bracketed.and_then(|word| word.find("]:")).map_or(0, |end| end + 1);
    text[from..].find(|c: char| !is_name_char(c)).map_or(text.len(), |end| from + end)
}

/// Validates a server's name, and strips any punctuation after it.
fn name(text: &str) -> Option<&str> {
    let mut name = text.trim_end_matches(['.', ':', '/']).trim_matches('\'');
    // Dragonboat pads numbers with zeros in some lines but not in others.
    if name.parse::<u32>().is_ok() {
        name = &name[name.find(|c| c != '0').unwrap_or(name.len() - 1)..];
    }
    let is_valid = (1..=MAX_NAME).contains(&name.len()) && name_length(name) == name.len();
    (is_valid && !matches!(name, "null" | "None" | "none")).then_some(name)
}

fn leading_name(text: &str) -> Option<&str> {
    name(&text[..name_length(text)])
}

/// Extracts the voters from a list. Its items may look like `3=GRANTED`, `s0|rpc:…`, `(n1,s1):1`,
/// `{id: {3}, revision: {7}}` or `{ _id: 0, host: "db:27017" }`. Learners, as in `(n1,s1):1LEARNER`, are
/// skipped.
fn names(text: &str) -> Vec<&str> {
    if let Some(key) = ["{id: ", " host: \""].into_iter().find(|key| text.contains(key)) {
        return text
            .split(key)
            .skip(1)
            .filter_map(|item| leading_name(item.trim_start_matches('{')))
            .collect();
    }

    let separator = if text.contains([',', '=', '|']) { ',' } else { ' ' };
    let parts: Vec<&str> = text.split(separator).map(str::trim).filter(|part| !part.is_empty()).collect();
    let has_tuples = parts.iter().any(|part| part.starts_with('('));
    let starts_with_digit = |text: &&str| text.starts_with(|c: char| c.is_ascii_digit());
    let is_numbered = parts.first().is_some_and(starts_with_digit);
    let is_learner = |index: usize| parts.get(index + 1).is_some_and(|next| next.ends_with("LEARNER"));

    let items = parts
        .iter()
        .enumerate()
        .filter(|(index, part)| !has_tuples || (part.starts_with('(') && !is_learner(*index)));
    let names = items.filter_map(|(_, item)| leading_name(item.trim_start_matches(['(', '[', '{'])));
    names.filter(|name| !is_numbered || starts_with_digit(name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_captures_names_terms_and_lists_anywhere_in_a_line() {
        let found = |pattern: &str, text: &'static str| {
            find(pattern, text).map(|found| (found.servers.join(" "), found.term))
        };
        let text = "to Follower(epoch=7, leader=2, voters=[1, 2, 3]) from";
        assert_eq!(found("Follower(*epoch=#,*leader=$", text), Some(("2".into(), Some(7))));
        assert_eq!(found("voters=[%&epoch=#", text), Some(("1 2 3".into(), Some(7))));
        assert_eq!(found("Leader(", text), None);
        assert_eq!(
            found("states={%", "states={3=V(id=3, dir=x), 4=V(id=4, dir=y)}"),
            Some(("3 4".into(), None))
        );
        assert_eq!(found("down: %);", "down: (n1,s1):1,(n2,s2):3); more"), Some(("n1 n2".into(), None)));
        assert_eq!(found("raft-server-$-", "[raft-server-0-part-1]"), Some(("0".into(), None)));
        assert_eq!(found("heartbeat from $", "No heartbeat from null since"), None);
    }
}
