//! Finds the crashes, pauses and cuts that could have caused an event.

use super::Why;
use crate::explain::why::at;
use crate::play::journal::{Happening, KeyEvent, RunPosition, UserAction, server_of};
use protocol::{NodeId, NodeSet};
use sim::{Addr, Fate};

impl Why<'_> {
    /// Adds the faults that still keep `servers` from reaching `peers`: the peers' crashes and pauses, and the cuts
    /// between a server and a peer that is up.
    pub(super) fn faults(&mut self, servers: NodeSet, peers: NodeSet) {
        self.faults_since(self.event.moment, servers, peers);
    }

    /// Adds the faults that made a server lose contact with these peers. A connection can close after the fault that
    /// stalled it has ended, so every fault counts since a peer sent the last message that got through.
    pub(super) fn lost_contact(&mut self, server: NodeId, peers: NodeSet) {
        let own = NodeSet::of([server]);
        self.faults(own, peers);
        if !self.narrator.spec.is_fifo() {
            return;
        }

        for peer in peers.iter() {
            let mut sent = self.messages().filter(|row| row.from + 1 == peer.0 && row.to + 1 == server.0);
            let heard = sent.find(|row| matches!(self.end_of(row), Some((_, Fate::Delivered))));
            if let Some(row) = heard.filter(|_| !self.is_down(peer)) {
                // The server's own pause counts too.
                self.faults_since(self.after(row.sent_in), own, own.with(peer));
            }
        }
    }

    /// Like [`Why::faults`], but includes the faults that have ended after `since`.
    fn faults_since(&mut self, since: RunPosition, servers: NodeSet, mut peers: NodeSet) {
        let running = NodeSet::of(peers.iter().filter(|peer| !self.is_down(*peer)));
        let links = || servers.iter().flat_map(|server| running.iter().map(move |peer| [server, peer]));
        let mut is_healed = false;
        let mut restored: Vec<[NodeId; 2]> = Vec::new();

        for event in self.history() {
            let Happening::Acted(action) = &event.what else { continue };
            let can_end_faults = event.moment.position <= since.position;
            let is_cause = match action {
                UserAction::Restart(_)
                | UserAction::Resume(_)
                | UserAction::Restore(..)
                | UserAction::Heal
                    if !can_end_faults =>
                {
                    false
                }
                UserAction::Crash(node) | UserAction::Wipe(node) => peers.has(*node),
                // A crash ends any earlier pause.
                UserAction::Pause(node) | UserAction::PauseFor(node, _) if !running.has(*node) => false,
                UserAction::Pause(node) => peers.has(*node),
                UserAction::PauseFor(node, length) => {
                    peers.has(*node) && event.moment.at + *length > since.at
                }
                UserAction::Restart(node) | UserAction::Resume(node) => {
                    peers = peers.without(*node);
                    false
                }
                // A partition replaces all earlier cuts.
                UserAction::Partition(_) => {
                    let is_in_force = !is_healed;
                    is_healed |= can_end_faults;
                    is_in_force
                        && links().any(|link| !restored.contains(&link) && self.separates(event, link))
                }
                UserAction::Cut { from, to } => {
                    let (Some(from), Some(to)) = (server_of(*from), server_of(*to)) else { continue };
                    let is_relevant = links().any(|link| link == [from, to] || link == [to, from]);
                    is_relevant && !is_healed && !restored.contains(&[from, to])
                }
                UserAction::Restore(a, b) => {
                    let (Some(a), Some(b)) = (server_of(*a), server_of(*b)) else { continue };
                    restored.extend([[a, b], [b, a]]);
                    false
                }
                _ => {
                    is_healed |= *action == UserAction::Heal;
                    false
                }
            };

            if is_cause {
                self.add_event(event);
            }
        }
    }

    /// Adds the faults that took a leader away from a server. Its crash counts even if it has restarted, because it
    /// doesn't come back as the leader.
    pub(super) fn leader_faults(&mut self, server: NodeId, leader: NodeId) {
        let since_election =
            self.history().take_while(|event| !matches!(event.what, Happening::Elected { .. }));
        let endings = since_election.filter(|event| match event.what {
            Happening::Acted(UserAction::Crash(node) | UserAction::Wipe(node))
            | Happening::SteppedDown { node, .. } => node == leader,
            _ => false,
        });
        if let Some(crash) = endings.last().filter(|first| matches!(first.what, Happening::Acted(_))) {
            self.add_event(crash);
        }

        self.faults(NodeSet::of([server]), NodeSet::of([leader]));
    }

    /// Adds the latest repair after an event that reconnected any two of these servers.
    pub(super) fn reconnection(&mut self, servers: NodeSet, after: &KeyEvent) {
        let is_inside = |end: &Addr| server_of(*end).is_some_and(|server| servers.has(server));
        let cuts_at = |position| {
            let cuts = at(self.narrator.session, position).cluster.cuts();
            cuts.iter().filter(|(from, to)| is_inside(from) && is_inside(to)).count()
        };

        let repair = self.history().take_while(|event| event.id > after.id).find(|event| {
            matches!(event.what, Happening::Acted(UserAction::Heal | UserAction::Restore(..)))
                && cuts_at(event.moment.position) < cuts_at(event.moment.position - 1)
        });
        self.add_found(repair);
    }

    fn is_down(&self, server: NodeId) -> bool {
        let latest = self.history().find_map(|event| match event.what {
            Happening::Acted(UserAction::Crash(node) | UserAction::Wipe(node)) if node == server => {
                Some(true)
            }
            Happening::Acted(UserAction::Restart(node)) if node == server => Some(false),
            _ => None,
        });
        latest.unwrap_or(false)
    }

    /// Whether a partition put two servers on different sides.
    fn separates(&self, partition: &KeyEvent, servers: [NodeId; 2]) -> bool {
        let action = self.narrator.session.action_in(partition.moment.position - 1);
        let [one, other] = servers.map(|server| server.to_string());
        action.is_some_and(|past| past.groups.iter().any(|side| side.contains(&one) != side.contains(&other)))
    }
}
