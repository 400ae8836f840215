//! Explains violations that, so far, are only visible inside the servers.
//!
//! The headline and *Why?* share these sentences.

use super::Account;
use crate::explain::words::{content, name_of};
use check::{Evidence, Violation};
use protocol::{ProtocolSpec, Quorums};

/// Three templates for each invariant: what the first witness had established, if that is worth a sentence,
/// what went wrong, and what that meant or which requirement it breaks. What went wrong is in the past tense, because
/// the sentence stays on screen whatever the servers do next. See [`inner_sentences`] for the placeholders.
const SENTENCES: [(&str, [&str; 3]); 21] = [
    (
        "learned-is-chosen",
        ["", "$a applied $x before a $q stored it.", "A server may only apply a chosen value."],
    ),
    (
        "commit-on-majority",
        [
            "",
            "$a treated $x as committed too early.",
            "A $q has to save the log up to an entry from $a's term first.",
        ],
    ),
    ("commit-on-quorum", ["", "$a treated $x as committed too early.", "A $q has to save it first."]),
    (
        "quorum-durability",
        ["$a commits $x.", "$b lost $x, which was committed.", "A committed entry has to stay on a $q."],
    ),
    (
        "quorum-durability-damage",
        [
            "$a commits $x.",
            "Damage to $b's log left $x on too few disks.",
            "A committed entry has to stay on a $q.",
        ],
    ),
    (
        "same-state",
        [
            "",
            "$a and $b applied the same commands but got different data.",
            "The same commands have to give the same data.",
        ],
    ),
    (
        "commit-never-goes-back",
        [
            "$a learns how much of its log is committed.",
            "$a forgot that some of its entries were committed.",
            "A running server's commit index may only go up.",
        ],
    ),
    ("validity", ["", "$a settled on a value that nobody sent.", "The clients asked for other values."]),
    (
        "integrity",
        ["", "$a applied a value that no leader proposed.", "A server may only apply a leader's proposals."],
    ),
    (
        "log-matching",
        [
            "$a stores $x in $t.",
            "The logs of $a and $b matched at one entry but differed before it.",
            "Their histories had diverged.",
        ],
    ),
    (
        "log-matching-alone",
        [
            "$a stores $x in $t.",
            "$a kept $x but not the entries before it.",
            "That mixed two histories in its log.",
        ],
    ),
    (
        "log-terms-never-decrease",
        [
            "$a stores $x in $t.",
            "$b stored $y, from $u, after a newer entry.",
            "That put its log out of order.",
        ],
    ),
    (
        "global-primary-order",
        ["", "$b applied $y, from $u, after an entry from $t.", "That put its history out of order."],
    ),
    (
        "local-primary-order",
        [
            "$a proposes $x.",
            "$b applied $y out of order.",
            "It didn't directly follow the proposal before it.",
        ],
    ),
    (
        "primary-integrity",
        [
            "$a starts proposing in $t without $y.",
            "$b applied $y, but $a started $t without it.",
            "That entry is from $u, so $a's proposals were based on the wrong state.",
        ],
    ),
    (
        "leader-append-only",
        [
            "$a becomes the leader for $t.",
            "$a deleted entries from its own log while leading.",
            "A leader may only append to its log.",
        ],
    ),
    (
        "safe-to-propose",
        [
            "$a proposes $x in $t, which a $q has accepted or may still accept.",
            "$b proposed $y in $u, although $x might have been chosen.",
            "A later proposal has to keep such a value.",
        ],
    ),
    (
        "one-value-a-",
        ["$a proposes $x in $t.", "Both $x and $y were proposed in $t.", "Only one of them is allowed."],
    ),
    ("vote-once-a-", ["$a votes in $t.", "$a voted twice in $t.", "It only has one vote."]),
    (
        "promise-never-goes-back",
        [
            "$a promises to ignore anything older than $t.",
            "$a went back from $t to $u.",
            "That broke its promise to ignore older messages.",
        ],
    ),
    (
        "persist-before-send",
        [
            "",
            "$a sent a message before saving its state to disk.",
            "What a server says has to survive a crash.",
        ],
    ),
];

pub(super) fn account(violation: &Violation, spec: &ProtocolSpec, quorums: Quorums) -> Account {
    let [_, impact, how] = inner_sentences(violation, spec, quorums);
    Account { impact, how, ..Account::default() }
}

/// Fills in the templates for a violation's invariant. If it has none, the checker says what has gone wrong.
///
/// Some keys are given as prefixes, because they end in the protocol's own word for a term. $a and $b are
/// replaced with the two witnesses' servers, $x and $y with their entries, $t and $u with their terms, and $q
/// with the word for a quorum.
pub(crate) fn inner_sentences(violation: &Violation, spec: &ProtocolSpec, quorums: Quorums) -> [String; 3] {
    let [one, other] = &violation.witnesses;
    let key = match violation.promise {
        "log-matching" if one.place == other.place => "log-matching-alone",
        "quorum-durability" if violation.evidence == Evidence::Damage => "quorum-durability-damage",
        key => key,
    };
    let Some((_, sentences)) = SENTENCES.iter().rfind(|(start, _)| key.starts_with(start)) else {
        return [String::new(), format!("{}.", violation.text), String::new()];
    };

    let term_text =
        |witness: &check::Witness| witness.era.map_or_default(|term| format!("{} {term}", spec.term));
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

    sentences.map(|sentence| {
        values.iter().fold(sentence.to_owned(), |text, (name, value)| text.replace(name, value))
    })
}
