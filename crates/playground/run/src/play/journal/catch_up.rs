//! Reports the servers that install a snapshot, or catch up after falling behind.
//!
//! A server is known to be behind when it restarts, regains its quorum, installs a snapshot or gets an entry late.

use super::event::{CatchUp, Happening};
use super::log::{Entry, chosen_at, entry_at};
use super::{Context, Journal, Style};
use protocol::{Fact, NodeId, RoleKind, Span, Status};
use sim::Addr;

impl Context<'_> {
    /// Whether an entry that a server has just received was committed more than a round trip ago. A healthy follower
    /// can get an entry after the majority has committed it, but not that long after.
    fn is_late(&self, node: NodeId, entry: &Entry) -> bool {
        let (Some(sender), Some(chosen)) = (self.sender(), chosen_at(self.checker, entry.index)) else {
            return false;
        };

        let longest = |from, to| {
            let link = self.cluster.link(from, to);
            link.most.0 + link.jitter.0
        };
        let receiver = Addr::Server(node);
        self.cluster.now() - chosen.at > Span(longest(sender, receiver) + longest(receiver, sender))
    }
}

impl Journal {
    /// Marks a server as behind if any of the `entries` in its log is new to it, and late.
    pub(super) fn note_late_entries(
        &mut self,
        cx: &Context<'_>,
        node: NodeId,
        before: Option<Status>,
        entries: &[Entry],
    ) {
        let Some(before) = before else { return };
        let state = &mut self.servers[node.slot()];

        // A new leader may propose a value again, which a server that already has it doesn't need.
        let is_new = |entry: &&Entry| {
            entry.index > before.commit
                && entry_at(&state.log, entry.index).is_none_or(|held| !held.is_same(entry, true))
        };
        if entries.iter().filter(is_new).any(|entry| cx.is_late(node, entry)) {
            state.behind.get_or_insert_default();
        }
    }

    pub(super) fn note_catch_up(&mut self, cx: &Context<'_>, node: NodeId) {
        let state = &mut self.servers[node.slot()];
        let (Some(status), Some(Addr::Server(sender))) = (state.status, cx.sender()) else { return };

        let installed = cx.facts_of(node).find_map(|fact| match fact {
            Fact::Restored { index, .. } => Some(index),
            _ => None,
        });
        if installed.is_some() {
            state.behind.get_or_insert_default().snapshot = Some((sender, self.now));
        }

        let behind = state.behind.take_if(|_| status.commit >= self.highest_commit);
        if let Some(behind) = behind.filter(|_| state.role != Some(RoleKind::Leading)) {
            let how = self.how_caught_up(cx, node, sender);
            self.push(Happening::CaughtUp { node, index: status.commit, behind, how });
        } else if let Some(index) = installed {
            self.push(Happening::Installed { node, sender, index });
        }
    }

    fn how_caught_up(&self, cx: &Context<'_>, node: NodeId, sender: NodeId) -> CatchUp {
        // With slots, any server may count acceptances. Otherwise only a leader does.
        let has_counted = cx.facts_of(node).any(|fact| matches!(fact, Fact::Counted { index: 1.., .. }));
        match self.first_disagreement(node, sender) {
            _ if self.style() == Style::Decree => CatchUp::Complete,
            Some(index) => CatchUp::Differs(sender, index),
            None if has_counted && !self.spec.slots => CatchUp::OwnLog,
            None => CatchUp::Complete,
        }
    }
}
