//! Builds sentences out of typed parts.
//!
//! Only templates contain markup. Values are never parsed, so a command can contain any character.

use super::views::{EntryState, SentencePart};
use crate::explain::words::saved;
use protocol::{Content, Op};
use std::fmt;

/// How many characters a long command keeps at its start and at its end, where its value is.
const KEPT_AT_START: usize = 8;
const KEPT_AT_END: usize = 12;

pub(super) type Sentence = Vec<SentencePart>;

/// A value that can fill a gap in a template.
pub(super) trait Value {
    fn part(&self) -> SentencePart;
}

impl<T: fmt::Display> Value for T {
    fn part(&self) -> SentencePart {
        SentencePart::Plain { text: self.to_string() }
    }
}

/// A log entry, which the page draws like a cell of the log.
pub(super) struct Chip<'a>(pub(super) &'a Content, pub(super) EntryState);

impl Value for Chip<'_> {
    fn part(&self) -> SentencePart {
        let Chip(content, state) = *self;
        SentencePart::Entry { text: content_label(content), state }
    }
}

/// Fills in a template. `{0}` to `{9}` are replaced by the values, and text between asterisks is emphasised.
pub(super) fn say(template: &'static str, values: &[&dyn Value]) -> Sentence {
    fill(template, values)
}

/// The feed reports what has happened, and a caption describes what is happening.
#[derive(Clone, Copy)]
pub(super) enum Tense {
    Past,
    Present,
}

/// Like [`say`], for a template with alternatives of the form `[past|present]`.
pub(super) fn say_in(tense: Tense, template: &'static str, values: &[&dyn Value]) -> Sentence {
    let spans = template.split(['[', ']']).map(|span| match (span.split_once('|'), tense) {
        (Some((past, _)), Tense::Past) => past,
        (Some((_, present)), Tense::Present) => present,
        (None, _) => span,
    });
    fill(&spans.collect::<String>(), values)
}

fn fill(template: &str, values: &[&dyn Value]) -> Sentence {
    let mut sentence = Sentence::new();
    for (number, span) in template.split('*').enumerate() {
        let mut add = |part| match part {
            SentencePart::Plain { text } if number % 2 == 1 => {
                append(&mut sentence, SentencePart::Emphasis { text });
            }
            part => append(&mut sentence, part),
        };

        let mut rest = span;
        while let Some((before, after)) = rest.split_once('{') {
            add(before.part());
            add(values[usize::from(after.as_bytes()[0] - b'0')].part());
            rest = &after[2..];
        }
        add(rest.part());
    }
    sentence
}

/// Adds a part to a sentence, merging it with the previous one if both are text of the same kind.
pub(super) fn append(sentence: &mut Sentence, part: SentencePart) {
    match (sentence.last_mut(), &part) {
        _ if part.text().is_empty() => {}
        (Some(SentencePart::Plain { text }), SentencePart::Plain { text: more })
        | (Some(SentencePart::Emphasis { text }), SentencePart::Emphasis { text: more }) => {
            text.push_str(more)
        }
        _ => sentence.push(part),
    }
}

/// Returns a sentence as plain text.
pub(super) fn text_of(sentence: &[SentencePart]) -> String {
    sentence.iter().map(SentencePart::text).collect()
}

/// Removes the emphasis from a sentence.
pub(super) fn unemphasised(sentence: Sentence) -> Sentence {
    let mut plain = Sentence::new();
    for part in sentence {
        let part =
            if let SentencePart::Emphasis { text } = part { SentencePart::Plain { text } } else { part };
        append(&mut plain, part);
    }
    plain
}

/// Returns a short name for an operation: `x=1` for a write, and otherwise the command itself.
pub(super) fn op_label(op: &Op) -> String {
    shortened(saved(op).unwrap_or_else(|| op.to_string()))
}

/// Leaves out the middle of a long command, because commands mostly differ at their ends.
pub(super) fn shortened(text: String) -> String {
    let mut offsets = text.char_indices().map(|(offset, _)| offset);
    match (offsets.nth(KEPT_AT_START), offsets.nth_back(KEPT_AT_END - 1), offsets.next()) {
        (Some(from), Some(to), Some(_)) => format!("{}…{}", &text[..from], &text[to..]),
        _ => text,
    }
}

pub(super) fn content_label(content: &Content) -> String {
    match content {
        Content::Noop => "no-op".to_owned(),
        Content::Command(command) => op_label(command.op()),
        Content::Members(members) => format!("members {}", members.brief()),
        Content::Register(client) => format!("register {client}"),
    }
}
