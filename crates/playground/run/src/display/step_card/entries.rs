//! Describes the log entries on a card, each in the state that the event leaves it in.

use super::recorder::Field;
use super::views::{CardEntry, MessageField};
use crate::display::logs::{Match, compare, is_doomed};
use crate::explain::feed::EntryState;
use crate::frame::{TermView, chip};
use crate::play::cluster::Cluster;
use check::Checker;
use protocol::{Cell, Content, Index, SentEntry, Term};

/// How many entries at the end of a log are compared or searched.
pub(super) const LOG_TAIL: Index = 1_000;

/// The keys of the message fields that list entries, and of those that hold a single entry's content. A field with
/// any other key is only shown as text.
const LIST_FIELDS: [&str; 4] = ["entries", "accepted", "decided", "txns"];
const CONTENT_FIELDS: [&str; 2] = ["value", "accepted_value"];

/// Whether the field with this key shows the entries that its message carries.
pub(super) fn holds_entries(key: &str) -> bool {
    LIST_FIELDS.contains(&key) || CONTENT_FIELDS.contains(&key)
}

/// A cluster just after an event, and the checker that knows what is committed by then.
#[derive(Clone, Copy)]
pub(super) struct Aftermath<'a> {
    pub(super) cluster: &'a dyn Cluster,
    pub(super) checker: &'a Checker,
}

impl Aftermath<'_> {
    /// Describes a message's fields under the paper's names.
    pub(super) fn fields(self, kind: &str, fields: Vec<Field>) -> Vec<MessageField> {
        let notation = self.cluster.spec().notation;
        let describe = |Field { key, value, entries }: Field| MessageField {
            name: notation.name(key),
            value,
            entries: self.sent_entries(&entries, LIST_FIELDS.contains(&key)),
            addition_to: notation.figure_without(kind, key),
        };
        fields.into_iter().map(describe).collect()
    }

    fn sent_entries(self, entries: &[SentEntry], is_list: bool) -> Vec<CardEntry> {
        // Some protocols' messages identify an entry by its mark alone, so a log has to supply the index.
        let lacks_index = entries.iter().any(|entry| entry.index.is_none());
        let held = if lacks_index { self.held_cells() } else { Vec::new() };

        let describe = |SentEntry { index, term, mark, content }: &SentEntry| {
            let found = index.or_else(|| Some(held.iter().find(|cell| cell.mark == *mark)?.index));
            let state = found.map_or(EntryState::Uncommitted, |at| self.state(at, *term, content, false));
            CardEntry { index: index.filter(|_| is_list), ..self.entry(*term, mark.clone(), content, state) }
        };
        entries.iter().map(describe).collect()
    }

    /// Returns the cells at the end of every running server's log.
    fn held_cells(self) -> Vec<Cell> {
        let tails = self.cluster.servers().filter_map(|server| {
            let last = server.status()?.last;
            Some(server.cells(last.saturating_sub(LOG_TAIL) + 1, last))
        });
        tails.flatten().collect()
    }

    /// Describes an entry in a server's log.
    pub(super) fn held_entry(self, cell: &Cell, content: &Content) -> CardEntry {
        let state = self.state(cell.index, cell.term, content, cell.committed);
        self.entry(cell.term, cell.mark.clone(), content, state)
    }

    fn entry(self, term: Term, mark: Option<String>, content: &Content, state: EntryState) -> CardEntry {
        CardEntry {
            index: None,
            term: TermView(Some(term)),
            mark: mark.unwrap_or_else(|| self.short_term(term)),
            text: content.command().and_then(|_| chip(content)).unwrap_or_else(|| content.to_string()),
            is_command: content.command().is_some(),
            state,
        }
    }

    /// Formats a term as the log grid does: `t2`, or the protocol's own form if that isn't a plain number.
    fn short_term(self, term: Term) -> String {
        let text = term.to_string();
        match self.cluster.spec().term.chars().next() {
            Some(initial) if text.bytes().all(|byte| byte.is_ascii_digit()) => format!("{initial}{text}"),
            _ => text,
        }
    }

    fn state(self, index: Index, term: Term, content: &Content, is_known: bool) -> EntryState {
        let has_slots = self.cluster.spec().slots;
        let committed = self.checker.chosen().iter().rev().find(|committed| committed.index == index);
        match committed.map(|committed| compare(term, Some(content), is_known, committed, has_slots)) {
            Some(Match::Chosen) => EntryState::Committed,
            Some(Match::Conflicts) => EntryState::Conflicts,
            None if is_doomed(self.cluster, self.checker, index, term) => EntryState::Conflicts,
            Some(Match::Open) | None => EntryState::Uncommitted,
        }
    }
}
