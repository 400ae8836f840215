//! "Did you mean" suggestions for unknown words.

pub(super) use super::cursor::excerpt;
use crate::Field;

/// Returns the message for an unknown word. It suggests the closest match and lists all known words if there
/// are only a few.
///
/// `what` names the category (`message kind`), and `owner` introduces the list (`Raft has:`).
pub(crate) fn unknown(what: &str, word: &str, owner: &str, known: &[&str]) -> String {
    let mut message = format!("unknown {what} `{}`{}", excerpt(word), did_you_mean(word, known));
    if !known.is_empty() && known.len() <= 20 {
        let list = format!("{owner} {}", known.join(", "));
        message = if message.ends_with('?') {
            format!("{message} {}", protocol::phrase::capitalised(&list))
        } else {
            format!("{message}; {list}")
        };
    }
    message
}

/// Returns the message for an unknown fact on the server `owner`.
pub(crate) fn unknown_fact(owner: &str, key: &str, facts: &[&str]) -> String {
    let known: Vec<&str> = Field::ALL.iter().map(|(name, _)| *name).chain(facts.iter().copied()).collect();
    let near = did_you_mean(key, &known);
    let then = if near.is_empty() { "; it has" } else { " It has" };
    let has = if facts.is_empty() { String::new() } else { format!("{then} {}", facts.join(", ")) };
    format!("{owner} has no `{}`{near}{has}", excerpt(key))
}

/// Returns a message suffix that suggests the closest known word, or an empty string.
pub fn did_you_mean(word: &str, known: &[&str]) -> String {
    nearest(word, known).map_or_default(|near| format!("; did you mean `{near}`?"))
}

/// Returns the closest known word if its edit distance is at most one or at most a third of its length.
/// Failing that, returns the only known word that starts with `word`.
pub(crate) fn nearest<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    if word.is_empty() || word.len() > 40 {
        return None;
    }

    let lowercase = word.to_ascii_lowercase();
    let scored =
        known.iter().map(|name| (strsim::osa_distance(&lowercase, &name.to_ascii_lowercase()), *name));
    let (edits, name) = scored.min_by_key(|(edits, _)| *edits)?;
    if edits <= (word.len().min(name.len()) / 3).max(1) {
        return Some(name);
    }

    let mut with_prefix = known.iter().filter(|name| word.len() >= MIN_PREFIX && name.starts_with(word));
    with_prefix.next().filter(|_| with_prefix.next().is_none()).copied()
}

/// The minimum length of a prefix that gets a suggestion.
const MIN_PREFIX: usize = 3;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typos_get_a_suggestion_and_gibberish_does_not() {
        assert_eq!(nearest("Prepair", &["Prepare", "Promise"]), Some("Prepare"));
        assert_eq!(nearest("electoin", &["election", "heartbeat"]), Some("election"));
        assert_eq!(nearest("zzz", &["election", "heartbeat"]), None);
        assert_eq!(nearest("", &["a"]), None);
        let rules = ["up-to-date-log", "one-vote-per-term", "one-change-at-a-time"];
        assert_eq!(nearest("up-to-date", &rules), Some("up-to-date-log"));
        assert_eq!(nearest("one-", &rules), None, "the prefix is ambiguous");
    }
}
