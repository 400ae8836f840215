//! Explains violations that, so far, are only visible inside the servers.
//!
//! Each gets two sentences: what happened, and what it can lead to.

use super::Account;
use crate::explain::words::{content, name_of};
use check::Violation;
use protocol::{ProtocolSpec, Quorums};

const TOO_EARLY: [&str; 2] =
    ["$a treated $x as committed too early.", "Another value could still replace it."];
const FOREIGN: &str = "$a stored a value that nobody sent.";

/// Sentence templates by invariant key. See [`fill`] for the placeholders.
const SENTENCES: [(&str, [&str; 2]); 19] = [
    ("learned-is-chosen", TOO_EARLY),
    ("commit-on-", TOO_EARLY),
    ("quorum-durability", ["$b lost $x, which was committed.", "It's no longer on enough disks."]),
    (
        "same-state",
        ["$a and $b applied the same commands but have different data.", "They will give different answers."],
    ),
    (
        "commit-never-goes-back",
        ["$a forgot how much of its log is committed.", "It may now overwrite committed entries."],
    ),
    ("validity", [FOREIGN, "The clients asked for other values."]),
    ("integrity", [FOREIGN, "No leader had proposed it."]),
    (
        "log-matching",
        ["The logs of $a and $b match at one entry but differ before it.", "Their histories have diverged."],
    ),
    ("log-terms-never-decrease", ["$b stored $y after a newer entry.", "Its log is now out of order."]),
    (
        "global-primary-order",
        ["$a accepted $y after a newer entry.", "It was still listening to a former leader."],
    ),
    ("local-primary-order", ["$b accepted $y without the entry before it.", "Its history has a gap."]),
    ("primary-integrity", ["$a started leading $t without $y.", "$b has applied it, and it comes from $u."]),
    (
        "leader-append-only",
        ["$a deleted entries while it was the leader.", "A leader may only append to its log."],
    ),
    ("safe-to-propose", ["$b proposed $y, although $x may be chosen.", "Both could end up being chosen."]),
    (
        "one-value-a-",
        ["$x and $y were proposed with the same number.", "There's no way to know which is newer."],
    ),
    ("vote-once-a-", ["$a voted twice in $t.", "That could elect two leaders at once."]),
    ("promise-never-goes-back", ["$a forgot what it had promised.", "It went back from $t to $u."]),
    (
        "persist-before-send",
        ["$a sent a message before saving its state to disk.", "A crash would make it forget what it said."],
    ),
    ("log-matching-alone", ["$a kept $x but not the entries before it.", "Its log is now inconsistent."]),
];

pub(super) fn account(violation: &Violation, spec: &ProtocolSpec, quorums: Quorums) -> Account {
    let [impact, how] = fill(&SENTENCES, violation, spec, quorums)
        .unwrap_or_else(|| [format!("{}.", violation.text), String::new()]);
    Account { impact, how, ..Account::default() }
}

/// Fills in the two templates that a table has for a violation's invariant, if it has any.
///
/// Some keys are given as prefixes, because they end in the protocol's own word for a term. $a and $b are
/// replaced with the two witnesses' servers, $x and $y with their entries, $t and $u with their terms, and $q
/// with the word for a quorum.
pub(crate) fn fill(
    table: &[(&str, [&str; 2])],
    violation: &Violation,
    spec: &ProtocolSpec,
    quorums: Quorums,
) -> Option<[String; 2]> {
    let [one, other] = &violation.witnesses;
    let is_alone = violation.promise == "log-matching" && one.place == other.place;
    let key = if is_alone { "log-matching-alone" } else { violation.promise };
    let (_, sentences) = table.iter().rfind(|(start, _)| key.starts_with(start))?;

    let term_text = |witness: &check::Witness| {
        witness.era.map(|term| format!("{} {term}", spec.term)).unwrap_or_default()
    };
    let quorum = || format!("A {}", quorums.noun());
    let values = [
        ("$a", one.place.map_or_else(quorum, |place| place.to_string())),
        ("$b", name_of(other)),
        ("$x", content(one.command.as_ref())),
        ("$y", content(other.command.as_ref())),
        ("$q", quorums.noun().to_owned()),
        ("$t", term_text(one)),
        ("$u", term_text(other)),
    ];

    Some(sentences.map(|sentence| {
        values.iter().fold(sentence.to_owned(), |text, (name, value)| text.replace(name, value))
    }))
}
