//! Formatting helpers that the workspace's crates share.

use crate::{Content, Op};
use std::borrow::Borrow;
use std::fmt::Display;

/// Formats a count with a regular noun: `1 server`, `3 servers`.
pub fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// Joins items as a sentence would: `a, b and c`.
pub fn listed<T: Borrow<str>>(items: &[T]) -> String {
    match items {
        [] | [_] => items.concat(),
        [others @ .., last] => format!("{} and {}", others.join(", "), last.borrow()),
    }
}

/// Capitalises the first letter, if it is ASCII.
pub fn capitalised(text: &str) -> String {
    let (first, rest) = text.split_at_checked(1).unwrap_or(("", text));
    format!("{}{rest}", first.to_ascii_uppercase())
}

/// Formats a value, or returns `none`.
pub fn or_none<T: Display>(value: Option<T>) -> String {
    value.map_or_else(|| "none".into(), |value| value.to_string())
}

/// Formats an entry for a log cell: `x=1` for a `set`, and the full text of anything else.
pub fn entry_text(content: &Content) -> String {
    match content.command().map(|command| command.op()) {
        Some(Op::Set { key, value }) => format!("{key}={value}"),
        _ => content.to_string(),
    }
}
