//! Renames the servers, keys and values of a puzzle.
//!
//! The captions have to change along with the script, so this works on the scenario's text, word by word.
//! Printed scenarios have one spelling for each construct, which makes the words easy to recognise.

use super::Puzzle;
use protocol::{Digest, Op, ProtocolSpec};
use scenario::{Invitation, Line, Scenario, parse, print_unpinned};
use sim::Action;

/// The keys that variants use. Letters that resemble a digit, a word or an endpoint's name are left out, and
/// so are those that the page's menus offer.
const KEYS: [&str; 16] = ["b", "d", "f", "g", "h", "j", "k", "m", "p", "q", "r", "t", "u", "v", "w", "z"];

/// The key and value of a `set` command.
pub(super) type Write = (String, String);

/// A stream of pseudorandom choices. Assigned links depend on it, so its results must never change.
pub(super) struct Choices {
    seed: u64,
    count: u64,
}

impl Choices {
    /// Creates one of many independent streams for a seed.
    pub(super) fn new(seed: u64, stream: u64) -> Choices {
        Choices { seed, count: stream << 32 }
    }

    /// Removes a random item from the list and returns it.
    pub(super) fn take<T>(&mut self, items: &mut Vec<T>) -> Option<T> {
        self.count += 1;
        let mut digest = Digest::from(self.seed);
        digest.word(self.count);
        let index = digest.finish().checked_rem(items.len() as u64)?;
        Some(items.remove(usize::try_from(index).ok()?))
    }
}

/// New names for a puzzle's servers, keys and values.
#[derive(Default)]
pub(super) struct Renaming {
    /// The old and new names of servers and keys.
    names: Vec<(String, String)>,
    /// The new value for each write.
    values: Vec<(Write, String)>,
}

impl Renaming {
    /// Gives each of the writes a three-digit value, and a new key if its key is a single letter. A longer
    /// key can't be told apart from the words of a caption.
    pub(super) fn of_writes(scenario: &Scenario, writes: &[Write], mut choices: Choices) -> Renaming {
        let mut keys = unused_keys(scenario);
        let mut values: Vec<u16> = (100..1_000).collect();
        let mut renaming = Renaming::default();

        for write @ (key, _) in writes {
            let is_letter = matches!(key.as_bytes(), [b'b'..=b'z']);
            if is_letter && renaming.name(key).is_none() {
                renaming.names.extend(choices.take(&mut keys).map(|new| (key.clone(), new.to_owned())));
            }
            renaming.values.extend(choices.take(&mut values).map(|new| (write.clone(), new.to_string())));
        }
        renaming
    }

    /// Also shuffles the names of the servers.
    pub(super) fn shuffle_servers(&mut self, servers: u8, mut choices: Choices) {
        let mut remaining: Vec<u8> = (1..=servers).collect();
        for old in 1..=servers {
            self.names.extend(choices.take(&mut remaining).map(|new| (format!("n{old}"), format!("n{new}"))));
        }
    }

    /// Returns the renamed puzzle, or `None` if the result isn't a valid scenario.
    pub(super) fn puzzle(&self, puzzle: &Puzzle, spec: &'static ProtocolSpec) -> Option<Puzzle> {
        let text = self.text(&print_unpinned(&puzzle.scenario, spec));
        Puzzle::of(&parse(&text, &|_: &str| Some(spec)).ok()?)
    }

    /// Renames every server, key and value in a scenario or a description of its state.
    pub(super) fn text(&self, text: &str) -> String {
        let mut renamed = String::new();
        let mut start = 0;
        for piece in text.split_inclusive(|c: char| !is_in_word(c)) {
            let word = piece.trim_end_matches(|c: char| !is_in_word(c));
            let before = &text[..start];

            // The ending of a contraction isn't a key, and neither is the unit of “5 s”.
            let is_suffix = before.ends_with(['\'', '’'])
                || (word == "s" && before.trim_end().ends_with(|c: char| c.is_ascii_digit()));
            let new = self.value(before, word).or_else(|| self.name(word).filter(|_| !is_suffix));

            renamed += new.unwrap_or(word);
            renamed += &piece[word.len()..];
            start += piece.len();
        }
        renamed
    }

    fn name(&self, word: &str) -> Option<&str> {
        self.names.iter().find(|(old, _)| old == word).map(|(_, new)| new.as_str())
    }

    /// Returns the new value if the word is the value in `x=1`, `kv[x] == 1` or `reply == 1`.
    fn value(&self, before: &str, word: &str) -> Option<&str> {
        let assigned = before.strip_suffix('=');
        let operand = before.trim_end_matches('"');
        let compared = operand.strip_suffix(" == ").or_else(|| operand.strip_suffix(" != "));

        let is_meant = |key: &str| {
            assigned.and_then(|left| left.strip_suffix(key)).is_some_and(|rest| !rest.ends_with(is_in_word))
                || compared
                    .is_some_and(|left| left.ends_with(".reply") || left.ends_with(&format!("kv[{key}]")))
        };

        let found = self.values.iter().find(|((key, value), _)| value == word && is_meant(key));
        found.map(|(_, new)| new.as_str())
    }
}

fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// Returns the commands that the lines submit.
fn commands(lines: &[Line]) -> impl Iterator<Item = &Op> {
    lines.iter().filter_map(|line| match line {
        Line::Act { action: Action::Submit { op, .. }, .. }
        | Line::Invite { what: Invitation::Act(Action::Submit { op, .. }), .. } => Some(op),
        _ => None,
    })
}

/// Returns the commands in a scenario's initial logs and in its script.
fn all_commands(scenario: &Scenario) -> impl Iterator<Item = &Op> {
    let entries = scenario.config.presets.iter().flat_map(|preset| &preset.log);
    entries.filter_map(|(_, op)| op.as_ref()).chain(commands(&scenario.lines))
}

fn as_write(op: &Op) -> Option<Write> {
    let Op::Set { key, value } = op else { return None };
    Some((key.to_string(), value.to_string()))
}

/// Returns the first write that the lines submit.
pub(super) fn first_write(lines: &[Line]) -> Option<Write> {
    commands(lines).find_map(as_write)
}

/// Returns a scenario's distinct writes, in order of appearance.
pub(super) fn writes(scenario: &Scenario) -> Vec<Write> {
    let mut writes = Vec::new();
    for write in all_commands(scenario).filter_map(as_write) {
        if !writes.contains(&write) {
            writes.push(write);
        }
    }
    writes
}

/// Returns the keys in [`KEYS`] that a scenario doesn't use.
pub(super) fn unused_keys(scenario: &Scenario) -> Vec<&'static str> {
    KEYS.into_iter().filter(|key| all_commands(scenario).all(|op| **op.key() != **key)).collect()
}
