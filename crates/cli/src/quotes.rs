//! Recognises a phrase that the shell has split into several arguments. Command Prompt doesn't treat single quotes as
//! quotes, and most shells ignore curly ones, so `--secret 'amber owl'` may arrive as `'amber` and `owl'`.

const QUOTES: [char; 6] = ['\'', '"', '‘', '’', '“', '”'];

/// The end of a message about a split phrase.
pub(crate) const ADVICE: &str = "put \"double quotes\" around a phrase that has spaces";

/// Checks that an argument isn't just the first word of a quoted phrase. `what` says what the argument is.
///
/// # Errors
/// Fails for a single word that opens a quote and doesn't close it.
pub(crate) fn check_whole(what: &str, argument: &str) -> Result<(), String> {
    let is_word = !argument.contains(char::is_whitespace);
    match argument.strip_prefix(QUOTES) {
        Some(rest) if is_word && !rest.ends_with(QUOTES) => {
            Err(format!("the {what} “{argument}” has an unmatched quote; {ADVICE}"))
        }
        _ => Ok(()),
    }
}
