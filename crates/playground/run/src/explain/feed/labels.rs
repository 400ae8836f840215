//! Names the commands and entries in a sentence, so that different ones can be told apart.

use super::Narrator;
use super::rows::entry_of;
use super::sentence::{Phrase, say};
use super::views::{EntryState, SentencePart};
use crate::explain::words::saved;
use crate::play::journal::{CommitStatus, Entry, Happening, UserAction};
use protocol::{Command, Content, Op};

/// How many characters a long command keeps at its start and at its end, where its value is.
const KEPT_AT_START: usize = 8;
const KEPT_AT_END: usize = 12;
/// How many key events are searched for commands that a shortened one could be mistaken for, and how many of those
/// are compared with it. Two labels differ as long as one of the commands is among them.
const MAX_EVENTS: usize = 500;
const MAX_COMPARED: usize = 64;

impl Narrator<'_> {
    /// Returns a log entry as the page draws it, like a cell of the log.
    pub(super) fn chip(&self, entry: &Entry) -> Phrase {
        self.chip_as(&entry.content, self.state_of(entry))
    }

    pub(super) fn chip_as(&self, content: &Content, state: EntryState) -> Phrase {
        Phrase(vec![SentencePart::Entry { text: self.content_label(content), state }])
    }

    /// Returns a write's chip. If a rival in the same headline reads alike, the chip follows its client's name.
    pub(super) fn chip_beside(&self, write: &Command, state: EntryState, rival: Option<&Command>) -> Phrase {
        let chip = self.chip_as(&Content::Command(write.clone()), state);
        let Some(rival) = rival.filter(|rival| rival.op() == write.op()) else { return chip };

        let template = match write.seq().cmp(&rival.seq()) {
            _ if write.client() != rival.client() => "{0}'s {1}",
            std::cmp::Ordering::Less => "{0}'s earlier {1}",
            std::cmp::Ordering::Greater => "{0}'s later {1}",
            std::cmp::Ordering::Equal => return chip,
        };
        Phrase(say(template, &[&write.client(), &chip]))
    }

    /// Names one or two writes, or else the first one and the number of others.
    pub(super) fn chips(&self, writes: &[&Command], state: EntryState, rival: Option<&Command>) -> Phrase {
        let chip = |write| self.chip_beside(write, state, rival);
        Phrase(match *writes {
            [] => Vec::new(),
            [only] => chip(only).0,
            [first, second] if first.op() != second.op() => {
                say("{0} and {1}", &[&chip(first), &chip(second)])
            }
            [first, ..] => say("{0} and {1} more", &[&chip(first), &(writes.len() - 1)]),
        })
    }

    pub(super) fn state_of(&self, entry: &Entry) -> EntryState {
        match self.commit_status(entry) {
            CommitStatus::Committed => EntryState::Committed,
            CommitStatus::Conflicts => EntryState::Conflicts,
            CommitStatus::Open => EntryState::Uncommitted,
        }
    }

    fn content_label(&self, content: &Content) -> String {
        match content {
            Content::Noop => "no-op".to_owned(),
            Content::Command(command) => self.op_label(command.op()),
            Content::Members(members) => format!("members {}", members.brief()),
            Content::Register(client) => format!("register {client}"),
        }
    }

    /// Returns a short name for an operation: `x=1` for a write, and otherwise the command itself.
    pub(super) fn op_label(&self, op: &Op) -> String {
        self.shortened(&full_label(op))
    }

    /// Leaves out the middle of a long label, but not what sets it apart from the run's recent commands.
    pub(super) fn shortened(&self, text: &str) -> String {
        let past = self.journal.events.iter().rev().skip_while(|event| event.moment.position > self.position);
        let ops = past.take(MAX_EVENTS).filter_map(|event| match &event.what {
            Happening::Acted(UserAction::Submit { op, .. }) => Some(op),
            what => Some(entry_of(what)?.content.command()?.op()),
        });
        shortened(text, ops.take(MAX_COMPARED).map(full_label))
    }
}

pub(super) fn full_label(op: &Op) -> String {
    saved(op).unwrap_or_else(|| op.to_string())
}

/// Keeps both ends of a label. If any of the others has the same ends, it also keeps the word in which they differ.
fn shortened(text: &str, others: impl Iterator<Item = String>) -> String {
    let mut offsets = text.char_indices().map(|(offset, _)| offset);
    let (Some(from), Some(to)) = (offsets.nth(KEPT_AT_START), offsets.nth_back(KEPT_AT_END - 1)) else {
        return text.to_owned();
    };

    let is_alike =
        |other: &String| other != text && other.starts_with(&text[..from]) && other.ends_with(&text[to..]);
    let from = others.filter(is_alike).map(|other| end_of_difference(text, &other)).fold(from, usize::max);

    match text.get(from..to) {
        Some(middle) if middle.chars().count() > 1 => format!("{}…{}", &text[..from], &text[to..]),
        _ => text.to_owned(),
    }
}

/// Returns the offset just after the first word in which a label differs from another.
fn end_of_difference(text: &str, other: &str) -> usize {
    let shared = text.chars().zip(other.chars()).take_while(|(own, theirs)| own == theirs).count();
    let mut rest = text.char_indices().skip(shared + 1);
    rest.find(|(_, letter)| !letter.is_alphanumeric()).map_or(text.len(), |(offset, _)| offset)
}

#[cfg(test)]
mod tests {
    use super::shortened;

    fn labels(texts: &[&str]) -> Vec<String> {
        texts.iter().map(|text| shortened(text, texts.iter().map(ToString::to_string))).collect()
    }

    #[test]
    fn a_long_command_keeps_its_ends() {
        assert_eq!(
            labels(&[
                "config/cluster/leader=node-b",
                "config/cluster/leader=node-c",
                "twenty-one=characters"
            ]),
            ["config/c…eader=node-b", "config/c…eader=node-c", "twenty-one=characters"]
        );
    }

    #[test]
    fn commands_with_the_same_ends_keep_what_differs() {
        let accounts = ["account:1001:balance=100", "account:2002:balance=100"];
        assert_eq!(labels(&accounts), accounts);

        assert_eq!(
            labels(&["заказы/север/1041/склад/статус=отправлен", "заказы/север/1042/склад/статус=отправлен"]),
            ["заказы/север/1041…ус=отправлен", "заказы/север/1042…ус=отправлен"]
        );

        let [short, long] = [30, 31].map(|length| format!("x={}", "a".repeat(length)));
        assert_eq!(labels(&[&short, &long]), [short, long]);
    }
}
