//! Suggests the name that a truncated or mistyped one was probably meant to be.

/// Returns the first known name that starts with `name` or is one typing mistake away from it.
pub(super) fn suggestion(name: &str, mut known: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let is_close = |known: &&str| known.starts_with(name) || strsim::osa_distance(name, known) <= 1;
    known.find(is_close).filter(|_| name.len() >= 3)
}
