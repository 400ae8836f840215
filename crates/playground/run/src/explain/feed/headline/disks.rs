//! Says what has become of a committed write, as far as the servers' disks show.

use super::Draft;
use super::commits::Commit;
use crate::explain::copies::copies;
use crate::explain::feed::sentence::{Sentence, say};
use crate::explain::feed::views::EntryState;
use crate::play::journal::{Count, Entry, chosen_at};
use protocol::Command;

impl Draft<'_> {
    /// Says how many disks have the last committed write, if there is one.
    pub(super) fn add_disks(&mut self) {
        if let Some(last) = self.last_write() {
            self.add_disks_with(last.entry);
        }
    }

    pub(super) fn add_disks_with(&mut self, entry: &Entry) {
        self.body.push((self.disks_sentence(entry, self.submitted_write()), true));
    }

    /// Says that the run's first committed write has been replaced, or else how many disks have it. The sentence is
    /// empty if there is no such write.
    pub(super) fn first_write(&self) -> Sentence {
        let events = &self.narrator.journal.events;
        let Some(first) = events.iter().take(super::MAX_EVENTS).find_map(Commit::of) else {
            return Sentence::new();
        };

        let mut writes = events.iter().rev().filter_map(Commit::of).map(|commit| commit.write);
        let latest =
            writes.find(|write| write.op().key() == first.write.op().key() && self.has_taken_effect(write));
        if latest.is_some_and(|latest| latest.op() != first.write.op()) {
            return say!(
                "{write} was replaced by a later write, not lost.",
                write = self.narrator.chip(first.entry)
            );
        }
        self.disks_sentence(first.entry, None)
    }

    /// Counts the disks that have a committed entry. A retry may have committed the same write at another index too.
    pub(super) fn disks_with(&self, entry: &Entry) -> Count {
        let runner = self.narrator.runner;
        let repeats =
            self.commits().filter(|commit| commit.entry.index != entry.index && entry.is_for(commit.write));
        let indexes = repeats.map(|commit| commit.entry.index).chain([entry.index]);
        let chosen: Vec<_> = indexes.filter_map(|index| chosen_at(&runner.checker, index)).collect();
        copies(runner, &chosen)
    }

    fn disks_sentence(&self, entry: &Entry, rival: Option<&Command>) -> Sentence {
        let narrator = self.narrator;
        let disks = self.disks_with(entry);
        let is_safe = disks.is_quorum() && narrator.journal.quorums.overlap(disks.of);

        let (template, state) = if disks.servers.is_empty() {
            ("{entry} isn't on any disk.", EntryState::Discarded)
        } else {
            let safe = narrator.in_general("{entry} is safe {on_disks}.").filter(|_| is_safe);
            (safe.unwrap_or("{entry} is {on_disks}."), narrator.state_of(entry))
        };
        say!(
            template,
            entry = narrator.entry_beside(entry, state, rival),
            on_disks = disks.on_disks(narrator.runner)
        )
    }
}
