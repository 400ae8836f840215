//! The headline for a write that a healed partition has left in a slot which the leader hasn't used.
//!
//! Nothing replaces such a write until the leader has a value of its own for the slot, so the logs keep differing.

use super::{Draft, is_leader_change};
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::{CommitStatus, Entry, Happening, ServerState};

impl<'a> Draft<'a> {
    /// Returns such a write, if the last action was a heal and the cluster is down to one working leader.
    fn undecided_write(&self, leaders: &[&ServerState]) -> Option<&'a Entry> {
        let narrator = self.narrator;
        let [leader] = leaders else { return None };
        if !narrator.spec.slots || self.lacks_quorum(leader) || self.healed_partition().is_none() {
            return None;
        }

        let last_used = leader.status?.last;
        narrator.journal.servers.iter().filter_map(|server| self.pending_entry(server.id)).find(|entry| {
            entry.index > last_used
                && entry.term < leader.term()
                && narrator.commit_status(entry) == CommitStatus::Open
                && entry.write().is_some_and(|write| !self.is_committed(write))
        })
    }

    /// Makes an undecided write the title. Returns false if there is none.
    pub(super) fn undecided(&mut self, leaders: &[&ServerState]) -> bool {
        let narrator = self.narrator;
        let Some(entry) = self.undecided_write(leaders) else { return false };

        let kind = match self.newest(is_leader_change).map(|event| &event.what) {
            Some(Happening::SteppedDown { .. }) => HeadlineKind::SteppedDown,
            _ => HeadlineKind::Steady,
        };
        self.title(kind, "{0} is still undecided.", &[&narrator.chip(entry)]);

        let holders = leaders[0].copies(narrator.journal.holders(entry));
        self.state(
            "It's on {0}, and the leader, {1}, hasn't proposed anything for {2}.",
            &[&holders.share(), &leaders[0].id, &narrator.index(entry.index)],
        );
        true
    }

    /// Mentions an undecided write under a title about another one.
    pub(super) fn add_undecided(&mut self, leaders: &[&ServerState]) {
        if let Some(entry) = self.undecided_write(leaders) {
            self.state("{0} is still undecided.", &[&self.narrator.chip(entry)]);
        }
    }
}
