//! Suggests the name that a truncated or mistyped one was probably meant to be.

/// Returns the first known name that starts with `name` or is one typing mistake away from it.
pub(super) fn suggestion(name: &str, mut known: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let is_close = |known: &&str| known.starts_with(name) || is_one_edit(name.as_bytes(), known.as_bytes());
    known.find(is_close).filter(|_| name.len() >= 3)
}

/// Returns true if inserting, removing or replacing a letter, or swapping two, turns one name into the other.
fn is_one_edit(one: &[u8], other: &[u8]) -> bool {
    let prefix = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let one = &one[prefix..];
    let other = &other[prefix..];
    let suffix = one.iter().rev().zip(other.iter().rev()).take_while(|(a, b)| a == b).count();
    match (&one[..one.len() - suffix], &other[..other.len() - suffix]) {
        ([] | [_], [] | [_]) => true,
        ([a, b], [c, d]) => a == d && b == c,
        _ => false,
    }
}
