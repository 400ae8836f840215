//! The headline for a fault that the cluster has taken in its stride, and for a server that is back.

use super::{Draft, is_leader_change};
use crate::explain::feed::sentence::{Phrase, say};
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::{Happening, ServerState, UserAction};
use protocol::{NodeId, NodeSet};

impl Draft<'_> {
    /// Makes the last action the title if it took away a server or split the network. `leader` must reach a quorum. Returns false
    /// for any other action.
    pub(super) fn fault(&mut self, kind: HeadlineKind, leader: Option<&ServerState>) -> bool {
        let Some(Happening::Acted(action)) = self.last_action().map(|event| &event.what) else {
            return false;
        };

        let (template, servers) = match *action {
            UserAction::Crash(node) => ("{servers} is down", NodeSet::of([node])),
            UserAction::Wipe(node) => ("{servers} has lost its disk", NodeSet::of([node])),
            UserAction::Pause(node) | UserAction::PauseFor(node, _)
                if !self.narrator.journal.server(node).is_running =>
            {
                ("{servers} is paused", NodeSet::of([node]))
            }
            UserAction::Partition(_) => ("The network is split", NodeSet::default()),
            _ => return false,
        };
        let fault = Phrase(say!(template, servers));
        self.named = servers;
        self.answer_action();

        let (kind, template) = match leader {
            Some(_) => (kind, "{fault}, but {leader} still reaches a {quorum}."),
            None if self.has_quorum() => (kind, "{fault}, but a {quorum} is still connected."),
            None => (HeadlineKind::NoQuorum, "{fault}, and no server reaches a {quorum}."),
        };
        let leader = leader.map_or_default(|leader| leader.id);
        self.title(kind, say!(template, fault, quorum = self.narrator.quorum(), leader));
        true
    }

    /// Returns the server that the last action crashed or paused, unless it's running again.
    pub(super) fn stopped_server(&self) -> Option<NodeId> {
        let Happening::Acted(
            UserAction::Crash(node) | UserAction::Pause(node) | UserAction::PauseFor(node, _),
        ) = self.last_action()?.what
        else {
            return None;
        };
        (!self.narrator.journal.server(node).is_running).then_some(node)
    }

    /// Names that server and any new leader, if the draft is about something else, such as the effects of an earlier
    /// action. A cluster with too few running servers reports their number instead.
    pub(super) fn add_stopped_server(&mut self) {
        let narrator = self.narrator;
        let has_enough = narrator.journal.running(narrator.runner.checker.members()).is_quorum();
        let Some(node) = self.stopped_server().filter(|node| has_enough && !self.named.has(*node)) else {
            return;
        };

        let state = if narrator.journal.server(node).status.is_some() { "paused" } else { "down" };
        self.add_if_room(say!("{node} is {state}.", node, state));

        if let Some(event) = self.newest(is_leader_change).filter(|event| !self.reported.contains(&event.id))
            && let Happening::Elected { node, term, .. } = event.what
            && narrator.spec.has_leader
            && narrator.journal.server(node).is_running
        {
            self.add_if_room(say!("{node} now leads {term}.", node, term = narrator.term(term)));
        }
    }

    /// Makes the server that the last action has brought back the title. Returns false if there is none.
    pub(super) fn returned(&mut self) -> bool {
        let Some(node) = self.returned_server() else { return false };

        let is_cut_off = self.lacks_quorum(self.narrator.journal.server(node));
        let template =
            if is_cut_off { "{node} is back, but it can't reach a {quorum}." } else { "{node} is back." };
        self.title(HeadlineKind::Steady, say!(template, node, quorum = self.narrator.quorum()));
        self.answer_action();
        true
    }

    /// Returns the server that is running again as a result of the last action.
    pub(super) fn returned_server(&self) -> Option<NodeId> {
        let Happening::Acted(
            UserAction::Restart(node) | UserAction::Resume(node) | UserAction::PauseFor(node, _),
        ) = self.last_action()?.what
        else {
            return None;
        };
        self.narrator.journal.server(node).is_running.then_some(node)
    }
}
