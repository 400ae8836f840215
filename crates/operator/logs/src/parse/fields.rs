//! Helpers that extract numbers, words and `key=value` fields from a line.

/// Returns the alphanumeric word at the start of the text.
pub(super) fn token(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(text.len());
    &text[..end]
}

/// Parses the number at the start of the text.
pub(super) fn number(text: &str) -> Option<u64> {
    token(text).parse().ok()
}

/// Returns the text after the first occurrence of a phrase.
pub(super) fn text_after<'a>(text: &'a str, phrase: &str) -> Option<&'a str> {
    text.split_once(phrase).map(|(_, rest)| rest)
}

/// Returns the first word of a field's value, as in `[raft_id=3]`, `raft_id: 3` or `raft_id=3`.
pub(super) fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let rest = after_name(text, name)?;
    Some(token(rest.trim_start_matches('"'))).filter(|value| !value.is_empty())
}

/// Returns a field's whole value, up to the next space or the closing quote.
pub(super) fn text_field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let rest = after_name(text, name)?;
    let value = match rest.strip_prefix('"') {
        Some(quoted) => quoted.split('"').next(),
        None => rest.split([' ', ']', ',']).next(),
    };
    value.filter(|value| !value.is_empty())
}

/// Returns a quoted field's value with any inner quotes, or `None` if the line ends before the value does.
pub(super) fn quoted_field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let quoted = after_name(text, name).filter(|rest| rest.starts_with('"'))?;
    Some(&quoted[1..closing_quote(quoted, 1)?])
}

/// Returns the offset of the quote that closes the string around byte `start`, if there is such a string.
///
/// Go puts quotes around the names and URLs in an error. Older loggers don't escape them, and unwrapping a line
/// removes the escapes, so only a quote's neighbours show whether it opens or closes a string.
pub(super) fn closing_quote(text: &str, start: usize) -> Option<usize> {
    let mut depth = 0_usize;
    let mut depth_at_start = None;

    for (at, _) in text.match_indices('"') {
        let (before, after) = (&text[..at], &text[at + 1..]);
        if at >= start && *depth_at_start.get_or_insert(depth) == 0 {
            return None;
        }
        if before.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1 {
            continue;
        }

        let may_open = before.ends_with([' ', '=', ':', ',', '(', '[', '{']);
        if depth > 0 && starts_with_field(after) {
            depth = 0;
        } else if depth == 0 || (may_open && !after.starts_with([' ', ',', ')', ']', '}'])) {
            depth += 1;
        } else if !after.starts_with(|c: char| c.is_alphanumeric() || c == '\'') {
            depth -= 1;
        }

        if depth_at_start.is_some_and(|outer| depth < outer) {
            return Some(at);
        }
    }
    None
}

/// Returns true if the text starts with another field, as in ` name=value`.
fn starts_with_field(after: &str) -> bool {
    let is_name_char = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.');
    after.strip_prefix(' ').is_some_and(|next| next.trim_start_matches(is_name_char).starts_with('='))
}

/// Returns the text after the last occurrence of a field's name.
fn after_name<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.contains(name).then_some(())?; // much faster than `match_indices`
    let starts = text.match_indices(name).filter(|(at, _)| {
        let before = text[..*at].chars().next_back();
        before.is_none_or(|c| !c.is_alphanumeric() && !matches!(c, '_' | '-'))
    });
    let after = |(at, _): (usize, &str)| {
        let rest = text[at + name.len()..].trim_start_matches('"');
        rest.strip_prefix('=').or_else(|| rest.strip_prefix(": "))
    };
    starts.filter_map(after).last()
}

/// Returns true if the text mentions a term number, as in `at term 3`, `term=3` or `"currentTerm": 3`.
pub(super) fn mentions_term(text: &str) -> bool {
    text.match_indices("erm").any(|(at, _)| {
        let before = &text[..at];
        let rest = &text[at + 3..];
        let is_word = before.strip_suffix('t').or(before.strip_suffix('T')).is_some_and(|before| {
            before.ends_with("current") || !before.ends_with(|c: char| c.is_ascii_alphabetic())
        });
        let value = rest.trim_start_matches(['"', ':', '=', ' ', '[']);
        is_word && value.len() < rest.len() && value.starts_with(|c: char| c.is_ascii_digit())
    })
}

/// Returns the machine named in a heading between concatenated logs, such as `db-1`, `**db1**`, `Node 2:` or
/// `==> n3.log <==`.
pub(super) fn heading(text: &str) -> Option<&str> {
    let is_machine = || text.ends_with(char::is_numeric) && text.contains('-') && !text.contains([' ', '.']);
    let is_marked = text.len() < 60
        && (text.starts_with(['*', '#', '=', '-'])
            || text.ends_with(':')
            || text.starts_with(char::is_lowercase) && is_machine())
        && !text.starts_with(' ');

    let name = is_marked.then(|| text.trim_matches(['*', '#', '=', '-', '<', '>', ':', ' ', '`']))?;
    let is_plain =
        name.chars().all(|c| c.is_alphanumeric() || " ._-@/".contains(c)) && name.split(' ').count() <= 4;
    let word = name.split(' ').find(|word| word.len() > 2 && word.contains(char::is_numeric));
    word.or(Some(name)).filter(|name| is_plain && name.contains(char::is_numeric))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_found_in_any_syntax() {
        for text in ["x [raft_id=3] y", "x raft_id: 3", "x \"raft_id\"=\"3\"", "my_raft_id=4 raft_id=3, z"] {
            assert_eq!(field(text, "raft_id"), Some("3"), "{text}");
        }
        assert_eq!(text_field("x peer=10.0.0.1:8300 error=\"i/o timeout\"", "peer"), Some("10.0.0.1:8300"));
        assert_eq!(text_field("x peer=10.0.0.1:8300 error=\"i/o timeout\"", "error"), Some("i/o timeout"));
        assert_eq!(text_field("leader= term=3", "leader"), None);
    }

    #[test]
    fn a_term_is_distinguished_from_similar_words() {
        for text in ["at term 3", "{\"term\":3}", "term=3", "currentTerm: 3", "Term [3]"] {
            assert!(mentions_term(text), "{text}");
        }
        for text in ["determined 3", "logterm: 3", "the term is over", "long-term", "terms 3"] {
            assert!(!mentions_term(text), "{text}");
        }
    }
}
