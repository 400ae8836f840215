//! Warns about arguments that a shell has probably split. Command Prompt doesn't treat single quotes as quotes, and
//! most shells ignore curly ones, so `--secret 'amber owl'` may arrive as the secret `'amber`.

use crate::input::is_list;
use crate::output::print_stderr;

const QUOTES: [char; 6] = ['\'', '"', '‘', '’', '“', '”'];

/// Warns if the secret, or any student's entry on the command line, has an unmatched quote at one end. They are
/// still used as they are, because links may already have been assigned with them.
pub(crate) fn warn_if_unmatched(secret: Option<&str>, entries: &[String]) {
    let secret = secret.map(|secret| ("the secret", secret));
    let entries =
        entries.iter().filter(|entry| !is_list(entry)).map(|entry| ("the argument", entry.as_str()));

    for (what, text) in secret.into_iter().chain(entries).filter(|(_, text)| has_unmatched_quote(text)) {
        print_stderr(&format!(
            "warning: {what} “{text}” has an unmatched quote; if it's part of a longer phrase, put \"double quotes\" \
             around that"
        ));
    }
}

fn has_unmatched_quote(text: &str) -> bool {
    text.starts_with(QUOTES) != text.ends_with(QUOTES) && text.matches(QUOTES).count() % 2 == 1
}
