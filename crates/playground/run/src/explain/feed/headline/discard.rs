//! The headline for a discarded entry. If a rival write replaced it, `survivor` compares the two instead.

use super::Draft;
use crate::explain::feed::rows::names;
use crate::explain::feed::sentence::{Phrase, say};
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{CommitStatus, Discard, Entry, Happening, KeyEvent};
use protocol::{Command, NodeSet, RoleKind};

impl<'a> Draft<'a> {
    /// Returns the writes that have been discarded since the last action and aren't committed, in the order of the log.
    pub(super) fn lost_writes(&self) -> Vec<&'a Entry> {
        let discarded = self.news.iter().flat_map(|event| match &event.what {
            Happening::Discarded(discard) => &discard.writes[..],
            _ => &[],
        });
        let mut lost: Vec<&Entry> = discarded.collect();

        // Each server that had a write discards its own copy, and a retry may have put it at another index.
        let request = |entry: &&Entry| entry.write().map(|write| (write.client(), write.seq()));
        protocol::sort_by_key(&mut lost, request);
        lost.dedup_by_key(|entry| request(entry));

        lost.retain(|entry| entry.write().is_some_and(|write| !self.is_committed(write)));
        protocol::sort_by_key(&mut lost, |entry| entry.index);
        lost
    }

    pub(super) fn discarded_chips(&self, entries: &[&Entry], rival: Option<&Command>) -> Phrase {
        let writes: Vec<&Command> = entries.iter().filter_map(|entry| entry.write()).collect();
        self.narrator.chips(&writes, EntryState::Discarded, rival)
    }

    /// Describes a discarded entry that has no rival write to be compared with.
    pub(super) fn discard(&mut self, Discard { entry, spread, .. }: &Discard) {
        let narrator = self.narrator;
        let status = narrator.commit_status(entry);
        let lost = self.lost_writes();
        if lost.len() > 1 && status != CommitStatus::Committed {
            return self.discarded_writes(entry, &lost);
        }

        let step_down = self.step_down_of(entry);
        let remaining = narrator.holders(entry);
        let template = match step_down {
            _ if !remaining.is_empty() => "A copy of {entry} was discarded.",
            Some(_) => "{author} stepped down. Its {noun} was discarded.",
            None => "{author}'s {entry} was discarded.",
        };
        if remaining.is_empty() {
            self.reported.extend(step_down.map(|event| event.id));
        }

        let noun = if entry.write().is_some() { "write" } else { "entry" };
        let chip = narrator.chip_as(&entry.content, EntryState::Discarded);
        let copy = if remaining.is_empty() { &chip } else { &narrator.chip(entry) };
        self.title(HeadlineKind::Truncated, say!(template, author = entry.author, entry = *copy, noun));

        let droppers = self.news.iter().filter_map(|event| match &event.what {
            Happening::Discarded(other) if other.entry.is_same(entry, narrator.spec.slots) => {
                Some(other.node)
            }
            _ => None,
        });
        let template = match (status, narrator.spec.slots) {
            (CommitStatus::Committed, _) => "{droppers} dropped {entry}, which is {decided}.",
            (_, true) if !spread.is_quorum() => {
                "{droppers} replaced {entry}, which reached only {spread} and was never chosen."
            }
            (_, false) if !spread.is_quorum() => {
                "{droppers} truncated {entry}, which reached only {spread} and was never committed."
            }
            (_, true) => "{droppers} replaced {entry}, which was never chosen for {index}.",
            (_, false) => "{droppers} truncated {entry}, which was never committed.",
        };
        self.state(say!(
            template,
            droppers = names(NodeSet::of(droppers)),
            entry = chip,
            index = narrator.index(entry.index),
            decided = narrator.decided(),
            spread
        ));

        self.add_holders(entry);
        entry.write().into_iter().for_each(|write| self.add_client(write));
    }

    /// Describes several discarded writes. `entry` is the most important one in the latest discard.
    fn discarded_writes(&mut self, entry: &Entry, lost: &[&Entry]) {
        let narrator = self.narrator;
        let is_gone = lost.iter().all(|entry| narrator.holders(entry).is_empty());
        let is_own = lost.iter().all(|other| other.author == entry.author);
        let step_down = self.step_down_of(entry).filter(|_| is_gone && is_own);

        let template = match step_down {
            Some(_) => "{author} stepped down. Its {count} writes were discarded.",
            None if is_gone => "{count} writes were discarded.",
            None => "{count} writes are being discarded.",
        };
        self.title(HeadlineKind::Truncated, say!(template, author = entry.author, count = lost.len()));
        self.reported.extend(step_down.map(|event| event.id));

        self.state(say!(
            "{writes} were never {decided}.",
            writes = self.discarded_chips(lost, None),
            decided = narrator.decided()
        ));
        entry.write().into_iter().for_each(|write| self.add_client(write));
    }

    /// Returns the event in which the leader that created an entry has stepped down since the last action, unless it
    /// leads again.
    fn step_down_of(&self, entry: &Entry) -> Option<&'a KeyEvent> {
        if self.narrator.journal.server(entry.author).role == Some(RoleKind::Leading) {
            return None;
        }
        self.news.iter().copied().find(
            |event| matches!(event.what, Happening::SteppedDown { node, led: true, .. } if node == entry.author),
        )
    }

    /// Names the servers that haven't discarded an entry yet.
    pub(super) fn add_holders(&mut self, entry: &Entry) {
        let remaining = self.narrator.holders(entry);
        if !remaining.is_empty() {
            let has = if remaining.len() == 1 { "has" } else { "have" };
            self.detail(say!("{holders} still {has} it.", holders = names(remaining), has));
        }
    }
}
