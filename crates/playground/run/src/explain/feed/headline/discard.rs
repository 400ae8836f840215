//! The headline for a discarded entry. If a rival write replaced it, `survivor` compares the two instead.

use super::Draft;
use crate::explain::feed::rows::names;
use crate::explain::feed::sentence::Chip;
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{CommitStatus, Discard, Entry, Happening};
use protocol::NodeSet;

impl Draft<'_> {
    /// Describes a discarded entry that has no rival write to be compared with.
    pub(super) fn discard(&mut self, Discard { entry, spread, .. }: &Discard) {
        let narrator = self.narrator;
        let step_down = self.news.iter().find(
            |event| matches!(event.what, Happening::SteppedDown { node, led: true, .. } if node == entry.author),
        );
        let remaining = narrator.journal.holders(entry);
        let status = narrator.commit_status(entry);

        let template = match step_down {
            _ if !remaining.is_empty() => "A copy of {1} was discarded.",
            Some(_) => "{0} stepped down. Its {2} was discarded.",
            None => "{0}'s {1} was discarded.",
        };
        if remaining.is_empty() {
            self.reported.extend(step_down.map(|event| event.id));
        }

        let noun = if entry.write().is_some() { "write" } else { "entry" };
        let chip = Chip(&entry.content, EntryState::Discarded);
        let Chip(_, current_state) = narrator.chip(entry);
        let state = if remaining.is_empty() { EntryState::Discarded } else { current_state };
        self.title(HeadlineKind::Truncated, template, &[&entry.author, &Chip(&entry.content, state), &noun]);

        let droppers = self.news.iter().filter_map(|event| match &event.what {
            Happening::Discarded(other) if other.entry.is_same(entry, narrator.spec.slots) => {
                Some(other.node)
            }
            _ => None,
        });
        let template = match (status, narrator.spec.slots) {
            (CommitStatus::Committed, _) => "{0} dropped {1}, which is {3}.",
            (_, true) if !spread.is_quorum() => {
                "{0} replaced {1}, which reached only {4} and was never chosen."
            }
            (_, false) if !spread.is_quorum() => {
                "{0} truncated {1}, which reached only {4} and was never committed."
            }
            (_, true) => "{0} replaced {1}, which was never chosen for {2}.",
            (_, false) => "{0} truncated {1}, which was never committed.",
        };
        self.state(
            template,
            &[
                &names(NodeSet::of(droppers)),
                &chip,
                &narrator.index(entry.index),
                &narrator.decided(),
                spread,
            ],
        );

        self.add_holders(entry);
        entry.write().into_iter().for_each(|write| self.add_client(write));
    }

    /// Names the servers that haven't discarded an entry yet.
    pub(super) fn add_holders(&mut self, entry: &Entry) {
        let remaining = self.narrator.journal.holders(entry);
        if !remaining.is_empty() {
            let has = if remaining.len() == 1 { "has" } else { "have" };
            self.detail("{0} still {1} it.", &[&names(remaining), &has]);
        }
    }
}
