//! The headline's sentences about membership changes, and about handovers that don't go through.

use super::Draft;
use super::action::action_of;
use crate::explain::feed::sentence::say;
use crate::play::journal::{Abandoned, Entry, Happening, ServerState, UserAction};
use protocol::{MemberChange, RoleKind};

impl Draft<'_> {
    /// Says that the latest membership change that was asked for has been committed since the last action.
    pub(super) fn add_committed_change(&mut self) {
        let committed = self.news.iter().find_map(|event| match &event.what {
            Happening::Committed { entry, .. } => entry.content.members(),
            _ => None,
        });
        let Some(members) = committed.filter(|members| !members.is_joint()) else { return };
        let request = self.latest.iter().find_map(|event| match action_of(event)? {
            UserAction::Change(change) => Some((event.id, *change)),
            _ => None,
        });
        let Some((id, change)) = request else { return };

        // A joining server is first committed as a learner, which doesn't complete the change.
        let sentence = match change {
            MemberChange::Add(node) if members.voters.has(node) => say!("{node} is now a voter.", node),
            MemberChange::Learn(node) if members.learners.has(node) => say!("{node} is now a learner.", node),
            MemberChange::Remove(node) if !members.all().has(node) => say!("{node} has been removed.", node),
            MemberChange::To(voters) if members.voters == voters => {
                say!("The voters are now {voters}.", voters = voters.listed())
            }
            _ => return,
        };
        self.reported.push(id);
        self.add_if_room(sentence);
    }

    /// Says that a leader can't commit its last entry, if that's a membership change which can't reach a majority.
    pub(super) fn add_stuck_change(&mut self, leader: &ServerState, entry: &Entry) {
        let Some(members) = entry.content.members() else { return };
        let possible = self.narrator.holders(entry).union(leader.reach);

        if !leader.copies(possible).is_quorum() {
            let change =
                if members.voters.has(leader.id) { "the membership change" } else { "its own removal" };
            self.detail_in_general(say!("It can't commit {change}.", change));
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
            "{leader} gave up on adding {server}, which stays a learner."
        } else {
            "{leader} gave up on handing over to {server}."
        };
        if is_news || has_returned {
            self.state(say!(template, leader, server));
        }
    }
}
