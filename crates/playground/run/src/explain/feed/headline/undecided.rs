//! The headline for a write that a healed partition has left in a slot which the leader hasn't used.
//!
//! Nothing replaces such a write until the leader has a value of its own for the slot, so the logs keep differing.

use super::{Draft, is_leader_change};
use crate::explain::feed::sentence::{Phrase, say};
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{CommitStatus, Entry, Happening, ServerState};
use protocol::Command;

impl<'a> Draft<'a> {
    /// Returns one server's such writes, if the last action was a heal and the cluster is down to one working leader.
    fn undecided_writes(&self, leaders: &[&ServerState]) -> Option<Vec<&'a Entry>> {
        let narrator = self.narrator;
        let [leader] = leaders else { return None };
        if !narrator.spec.slots || self.lacks_quorum(leader) || self.healed_partition().is_none() {
            return None;
        }

        let last_used = leader.status?.last;
        let is_undecided = |entry: &&Entry| {
            entry.index > last_used
                && entry.term < leader.term()
                && narrator.commit_status(entry) == CommitStatus::Open
                && entry.write().is_some_and(|write| !self.is_committed(write))
        };
        let mut servers = narrator.journal.servers.iter();
        let holder = servers.find(|server| self.pending_entry(server.id).filter(is_undecided).is_some())?;
        Some(holder.log.iter().filter(is_undecided).collect())
    }

    fn undecided_chips(&self, entries: &[&Entry], rival: Option<&Command>) -> Phrase {
        let writes: Vec<&Command> = entries.iter().filter_map(|entry| entry.write()).collect();
        self.narrator.chips(&writes, EntryState::Uncommitted, rival)
    }

    /// Makes the undecided writes the title. Returns false if there are none.
    pub(super) fn undecided(&mut self, leaders: &[&ServerState]) -> bool {
        let narrator = self.narrator;
        let Some(entries) = self.undecided_writes(leaders) else { return false };

        let kind = match self.newest(is_leader_change).map(|event| &event.what) {
            Some(Happening::SteppedDown { .. }) => HeadlineKind::SteppedDown,
            _ => HeadlineKind::Steady,
        };
        self.title(kind, say!(still_undecided(&entries), writes = self.undecided_chips(&entries, None)));

        let leader = leaders[0];
        match entries[..] {
            [entry] => self.state(say!(
                "It's on {holders}, and the leader, {leader}, hasn't proposed anything for {index}.",
                holders = leader.copies(narrator.holders(entry)).share(),
                leader = leader.id,
                index = narrator.index(entry.index)
            )),
            _ => self.state(say!(
                "The leader, {leader}, hasn't proposed anything for their slots.",
                leader = leader.id
            )),
        }
        true
    }

    /// Mentions the undecided writes under a title about another one.
    pub(super) fn add_undecided(&mut self, leaders: &[&ServerState]) {
        if let Some(entries) = self.undecided_writes(leaders) {
            let rival = self.last_write().map(|last| last.write);
            self.state(say!(still_undecided(&entries), writes = self.undecided_chips(&entries, rival)));
        }
    }
}

fn still_undecided(entries: &[&Entry]) -> &'static str {
    if entries.len() > 1 { "{writes} are still undecided." } else { "{writes} is still undecided." }
}
