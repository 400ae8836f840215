//! Records every sentence that the protocols can show, filled in with sample values, in
//! `tests/data/expected/sentences.txt`.
//!
//! This crate only depends on the protocols, so its tests run within seconds of a change. To regenerate the
//! fixture, run `UPDATE_GOLDEN=1 cargo test -p sentences`. Snapshots of whole runs contain rule names instead
//! of repeating the sentences; [`Rules`] maps a sentence back to its rule.

#[cfg(test)]
mod record;
#[cfg(test)]
mod tables;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

const RECORD: &str = "tests/data/expected/sentences.txt";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

/// Replaces the values in a sentence with `#`, so that sentences from the same template compare equal.
fn shape(text: &str) -> String {
    let mut shape = String::new();
    let mut rest = text.replace("itself", "1");
    while let Some(position) = rest.find(|c: char| c.is_ascii_digit()) {
        shape += rest[..position].trim_end_matches(['n', 'c']);
        shape.push('#');
        rest = rest[position..].trim_start_matches(|c: char| c.is_ascii_digit()).to_owned();
    }
    shape += &rest;
    for list in ["#.#", "#, #", "# and #"] {
        while shape.contains(list) {
            shape = shape.replace(list, "#");
        }
    }
    shape
}

/// Returns every run of three consecutive words in a sentence, so that changing any word changes the result.
/// Clients' keys and values are masked.
pub fn words_in_context(sentence: &str) -> Vec<String> {
    let shape = format!("^ {} $", shape(sentence.trim_end_matches('.')));
    let is_value =
        |word: &str| word.contains('=') || word.len() == 1 && word.starts_with(char::is_alphabetic);
    let words: Vec<&str> = shape.split(' ').map(|word| if is_value(word) { "#" } else { word }).collect();
    words.windows(3).map(|three| three.join(" ")).collect()
}

/// Splits a text into sentences, without their full stops.
pub fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split(". ").map(|sentence| sentence.trim_end_matches('.'))
}

/// A protocol's rules, indexed by the wording of their sentences.
pub struct Rules(BTreeMap<String, BTreeSet<String>>);

impl Rules {
    /// Loads the rules of the protocol with this key from the fixture.
    ///
    /// # Panics
    /// Panics if the fixture has no rules for it.
    pub fn of(protocol: &str) -> Rules {
        let record = std::fs::read_to_string(root().join(RECORD)).expect("the fixture is readable");
        let mut rules: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for (head, text) in record.lines().filter_map(|line| line.split_once(": ")) {
            let [of, rule, "held" | "refused" | "overridden"] = head.split(' ').collect::<Vec<_>>()[..]
            else {
                continue;
            };
            if of == protocol {
                rules.entry(rule.to_owned()).or_default().extend(sentences(text).flat_map(words_in_context));
            }
        }
        assert!(!rules.is_empty(), "{protocol} is missing from tests/support/sentences/src/record.rs");
        Rules(rules)
    }

    /// Returns the rule that produces this sentence, if there is one.
    pub fn rule_for(&self, sentence: &str) -> Option<&str> {
        let words = words_in_context(sentence);
        let says = |known: &BTreeSet<String>| words.iter().all(|words| known.contains(words));
        self.0.iter().find(|(_, known)| says(known)).map(|(rule, _)| rule.as_str())
    }
}
