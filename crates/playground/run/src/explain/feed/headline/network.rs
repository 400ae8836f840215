//! The headline for a partition that no change of leader tells the story of: the split itself, a write to its
//! minority, and its healing.

use super::Draft;
use super::quorum::is_or_are;
use crate::explain::feed::rows::names;
use crate::explain::feed::sentence::Chip;
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{Happening, KeyEvent, UserAction};
use protocol::{Content, NodeId, NodeSet, Quorums};
use sim::Outcome;

impl<'a> Draft<'a> {
    /// Returns the last action, and the key event that records it.
    fn last_action(&self) -> Option<(&'a UserAction, &'a KeyEvent)> {
        let event = *self.latest.get(self.news.len())?;
        let Happening::Acted(action) = &event.what else { return None };
        Some((action, event))
    }

    /// Makes the servers that the last action has cut off the title. Returns false if there are none.
    pub(super) fn split(&mut self) -> bool {
        let journal = self.narrator.journal;
        let is_cut =
            matches!(self.last_action(), Some((UserAction::Partition(_) | UserAction::Cut { .. }, _)));
        let stranded = journal.servers.iter().filter(|server| server.is_running && self.lacks_quorum(server));
        let stranded = NodeSet::of(stranded.map(|server| server.id));
        if !is_cut || stranded.is_empty() || journal.is_stalled {
            return false;
        }

        let template = match journal.quorums {
            Quorums::Majorities => "{0} {1} cut off from the majority.",
            Quorums::Flexible { .. } => "{0} can't reach a quorum.",
        };
        self.title(HeadlineKind::NoQuorum, template, &[&names(stranded), &is_or_are(stranded)]);
        true
    }

    /// Makes the healed network the title. Returns false unless that was the last action.
    pub(super) fn healed(&mut self) -> bool {
        let is_heal = matches!(self.last_action(), Some((UserAction::Heal, _)));
        if is_heal {
            self.title(HeadlineKind::Steady, "The network has healed.", &[]);
        }
        is_heal
    }

    /// Makes the last action the title if it sent a write to a server that can't reach a quorum, and the client has
    /// given up on it. Returns false otherwise.
    pub(super) fn stranded_write(&mut self) -> bool {
        let narrator = self.narrator;
        let Some((UserAction::Submit { client, to: Some(to), .. }, action)) = self.last_action() else {
            return false;
        };
        let Some(write) = self.submitted_in(*client, action) else { return false };

        // A client that reaches the other side may have got its write through there.
        let server = narrator.journal.server(*to);
        let is_stranded = server.is_running && self.lacks_quorum(server) && !self.is_committed(write);
        if !is_stranded || !matches!(self.outcome_of(write), Some(Outcome::Unknown)) {
            return false;
        }

        let chip = Chip(&Content::Command(write.clone()), EntryState::Uncommitted);
        self.no_quorum_for(HeadlineKind::Request, *to, chip);
        self.state("It {0} only {1}.", &[&server.contact().verb(), &server.reached().share()]);
        self.state("{0} gave up, and doesn't know the outcome.", &[client]);
        true
    }

    /// Sets the title for a write that a server has proposed, but can't get to a quorum.
    pub(super) fn no_quorum_for(&mut self, kind: HeadlineKind, proposer: NodeId, write: Chip<'_>) {
        self.title(kind, "{0} can't get a {1} for {2}.", &[&proposer, &self.narrator.quorum(), &write]);
    }
}
