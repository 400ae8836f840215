//! Finds the messages whose absence made a server start an election, leave its leader or step down.

use super::Narrator;
use crate::play::holdups::{Holdup, Wait, arrival, ranked, sending};
use crate::play::journal::{Happening, KeyEvent, RunPosition, Start, StepDown, UserAction};
use protocol::{Family, NodeId, NodeSet};
use sim::{MessageRow, What};

/// Since when a server has been without a leader.
pub(super) enum Quiet<'a> {
    /// It began to wait for one in this event, and hasn't heard from one since.
    Since(&'a KeyEvent),
    /// This message from a leader was the last to arrive.
    Heard(RunPosition, &'a MessageRow),
    Always,
}

impl<'a> Narrator<'a> {
    /// Returns the key events before this one, newest first.
    pub(super) fn before(&self, event: &KeyEvent) -> impl Iterator<Item = &'a KeyEvent> + use<'a> {
        let events = &self.journal.events;
        (0..event.id).rev().map(move |id| &events[id])
    }

    /// Returns the faults that led to an event by keeping messages from a server, starting with the worst.
    pub(super) fn holdups_behind(&self, event: &KeyEvent) -> Vec<Holdup> {
        let is_timer =
            matches!(self.session.trace.records[event.moment.position as usize - 1].what, What::Timer(..));
        ranked(match event.what {
            Happening::Campaigned { node, start: Start::Timeout | Start::Poll, .. } if is_timer => {
                self.timeout(event, node)
            }
            Happening::LostLeader { nodes, leader, .. } => {
                nodes.iter().flat_map(|node| self.lost_contact(event, node, NodeSet::of(leader))).collect()
            }
            Happening::SteppedDown { node, reason: StepDown::NoQuorum, .. } => {
                let servers = NodeSet::of(self.journal.servers.iter().map(|server| server.id));
                let mut holdups = self.lost_contact(event, node, servers.without(node));

                // The server was elected in spite of any earlier outages.
                let is_election = |other: &&KeyEvent| matches!(other.what, Happening::Elected { node: leader, .. } if leader == node);
                let elected =
                    self.before(event).find(is_election).map_or(0, |election| election.moment.position);
                holdups.retain(|Holdup { spell, .. }| {
                    !spell.fault.is_outage() || spell.since.position > elected
                });
                holdups
            }
            _ => Vec::new(),
        })
    }

    /// Returns what held up the leader's messages to a server that has timed out, or the replies to its last campaign.
    fn timeout(&self, event: &KeyEvent, node: NodeId) -> Vec<Holdup> {
        let since = |moment| Wait::new(self.session, moment, event.moment);
        match self.quiet(event, node) {
            Quiet::Since(KeyEvent { moment, what: Happening::Campaigned { .. }, .. }) => {
                since(*moment).of_voters(node)
            }
            Quiet::Heard(_, row) if self.spec.has_leader => {
                Vec::from_iter(since(sending(row)).of_messages(NodeId(row.from + 1), node))
            }
            _ => Vec::new(),
        }
    }

    /// A connection can close after the fault that stalled it has ended, so each peer's whole silence counts.
    fn lost_contact(&self, event: &KeyEvent, node: NodeId, peers: NodeSet) -> Vec<Holdup> {
        let of = |peer| {
            let silence = Wait::silence(self.session, node, peer, event.moment);
            silence.of_replies(node, peer).or_else(|| silence.of_server(node))
        };
        peers.iter().filter_map(of).collect()
    }

    /// Returns since when a server had been without a leader at the time of an event.
    pub(super) fn quiet(&self, event: &KeyEvent, node: NodeId) -> Quiet<'a> {
        let is_from_leader = |row: &&MessageRow| {
            let family = self.spec.kinds.get(usize::from(row.kind)).map(|kind| kind.family);
            // With slots, any server can ask another for the decisions that it has missed.
            let is_snapshot = family == Some(Family::Synchronise) && !row.reply && !self.spec.slots;
            row.to + 1 == node.0 && (is_snapshot || matches!(family, Some(Family::Propose | Family::Commit)))
        };
        let messages = self.session.sent_before(event.moment.position - 1).iter().rev();
        let heard = messages.filter(is_from_leader).find_map(|row| Some((arrival(row, event.moment)?, row)));

        let since_heard =
            |other: &&KeyEvent| heard.is_none_or(|(moment, _)| moment.position < other.moment.position);
        match (self.before(event).take_while(since_heard).find(|other| starts_waiting(other, node)), heard) {
            (Some(start), _) => Quiet::Since(start),
            (None, Some((moment, row))) => Quiet::Heard(moment, row),
            (None, None) => Quiet::Always,
        }
    }
}

/// Whether a server began to wait for a leader in this event, without having heard from one.
fn starts_waiting(event: &KeyEvent, server: NodeId) -> bool {
    match event.what {
        Happening::Acted(UserAction::Restart(node))
        | Happening::Campaigned { node, .. }
        | Happening::SteppedDown { node, .. } => node == server,
        _ => false,
    }
}
