//! Looks up the writes that the latest key events have committed.

use super::Draft;
use crate::play::journal::{Entry, Happening, KeyEvent};
use protocol::{Command, Op};
use sim::Outcome;

/// A committed write.
#[derive(Clone, Copy)]
pub(super) struct Commit<'a> {
    pub(super) event: &'a KeyEvent,
    pub(super) entry: &'a Entry,
    pub(super) write: &'a Command,
    pub(super) is_inherited: bool,
}

impl<'a> Commit<'a> {
    pub(super) fn of(event: &'a KeyEvent) -> Option<Commit<'a>> {
        let Happening::Committed { entry, is_inherited, .. } = &event.what else { return None };
        Some(Commit { event, entry, write: entry.write()?, is_inherited: *is_inherited })
    }
}

impl<'a> Draft<'a> {
    /// Returns the latest committed writes, newest first.
    pub(super) fn commits(&self) -> impl Iterator<Item = Commit<'a>> + use<'a> {
        self.latest.iter().copied().filter_map(Commit::of)
    }

    /// Returns the last committed write that is known to have taken effect.
    pub(super) fn last_write(&self) -> Option<Commit<'a>> {
        self.commits().find(|commit| self.has_taken_effect(commit.write))
    }

    /// Whether a committed write is known to have taken effect. Any command but a `set` can be refused, which only its
    /// reply shows.
    pub(super) fn has_taken_effect(&self, write: &Command) -> bool {
        let is_answered = || matches!(self.outcome_of(write), Some(Outcome::Done(_)));
        matches!(write.op(), Op::Set { .. }) || is_answered() && !self.is_refused(write)
    }

    pub(super) fn commit_of(&self, request: &Command) -> Option<Commit<'a>> {
        self.commits().find(|commit| commit.entry.is_for(request))
    }

    pub(super) fn is_committed(&self, request: &Command) -> bool {
        self.commit_of(request).is_some()
    }
}
