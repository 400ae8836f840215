//! The headline's sentences about membership changes and handovers that don't go through.

use super::Draft;
use crate::play::journal::{Abandoned, Entry, Happening, ServerState};
use protocol::RoleKind;

impl Draft<'_> {
    /// Says that a leader can't commit its last entry, if that's a membership change which can't reach a majority.
    pub(super) fn add_stuck_change(&mut self, leader: &ServerState, entry: &Entry) {
        let Some(members) = entry.content.members() else { return };
        let possible = self.narrator.journal.holders(entry).union(leader.reach);

        if !leader.copies(possible).is_quorum() {
            let change =
                if members.voters.has(leader.id) { "the membership change" } else { "its own removal" };
            self.detail_in_general("It can't commit {0}.", &[&change]);
        }
    }

    /// Says that the leader has given up since the last action. It says so again when the other server catches up,
    /// which would otherwise look like success.
    pub(super) fn add_abandoned(&mut self) {
        let journal = self.narrator.journal;
        let Some(Abandoned { leader, term, server, is_addition, position }) = journal.abandoned else {
            return;
        };
        let state = journal.server(leader);
        if state.role != Some(RoleKind::Leading) || state.term() != term {
            return;
        }

        let is_news = self.last_action().is_none_or(|action| action.moment.position <= position);
        let has_returned = self
            .news
            .iter()
            .any(|event| matches!(event.what, Happening::CaughtUp { node, .. } if node == server));
        let template = if is_addition {
            "{0} gave up on adding {1}, which stays a learner."
        } else {
            "{0} gave up on handing over to {1}."
        };
        if is_news || has_returned {
            self.state(template, &[&leader, &server]);
        }
    }
}
