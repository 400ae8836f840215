//! Leads from the faults that held something up to the actions and settings behind them.

use super::Why;
use crate::explain::feed::account::{by_kind, holdup_sentence};
use crate::explain::feed::sentence::{Tense, say};
use crate::explain::why::at;
use crate::play::faults::{Fault, Spell};
use crate::play::holdups::{Holdup, Wait};
use crate::play::journal::{Happening, KeyEvent, UserAction, server_of};
use protocol::{NodeId, NodeSet};
use sim::Addr;
use std::cmp::Reverse;

impl Why<'_> {
    /// Adds the origins of some faults, which must be ranked. Each kind gets one before any gets a second.
    pub(super) fn origins(&mut self, holdups: &[Holdup]) {
        let firsts = by_kind(holdups).into_iter().map(|group| group[0]);
        firsts.chain(holdups.iter().copied()).for_each(|holdup| self.origin(holdup.spell));
    }

    fn origin(&mut self, Spell { fault, since, .. }: Spell) {
        let setting = match fault {
            _ if since.position > 1 => {
                let mut since_then =
                    self.history().take_while(|event| event.moment.position >= since.position);
                return self.add_found(
                    since_then
                        .find(|event| event.moment == since && matches!(event.what, Happening::Acted(_))),
                );
            }
            Fault::SlowLink { .. } => "slow links",
            Fault::LossyLink { .. } => "lossy links",
            Fault::SlowDisk { .. } => "slow disks",
            Fault::HungDisk(_) => "disks that hang",
            _ => return,
        };
        self.add(since, say!("The scenario starts with {setting}.", setting));
    }

    /// Adds the faults that kept messages from the event's server. An outage needs no more words than its action.
    pub(super) fn silence(&mut self) {
        let holdups = self.narrator.holdups_behind(self.event);
        let unseen: Vec<Holdup> =
            holdups.iter().copied().filter(|holdup| !holdup.spell.fault.is_outage()).collect();
        holdup_sentence(&unseen, Tense::Past)
            .into_iter()
            .for_each(|sentence| self.add(self.event.moment, sentence));
        self.origins(&holdups);
    }

    /// Whether anything but an outage kept messages from the event's server.
    pub(super) fn is_silence_unseen(&self) -> bool {
        self.narrator.holdups_behind(self.event).iter().any(|holdup| !holdup.spell.fault.is_outage())
    }

    /// Adds the outages that keep `servers` from reaching `peers` at the time of the event, starting with the latest.
    pub(super) fn outages(&mut self, servers: NodeSet, peers: NodeSet) {
        let now = Wait::new(self.narrator.session, self.event.moment, self.event.moment);
        let of_peer = |peer| {
            servers
                .without(peer)
                .iter()
                .filter_map(|node| now.of_replies(node, peer))
                .chain(now.of_server(peer))
                .collect::<Vec<_>>()
        };

        let mut outages: Vec<Holdup> =
            peers.iter().flat_map(of_peer).filter(|holdup| holdup.spell.fault.is_outage()).collect();
        protocol::sort_by_key(&mut outages, |holdup| Reverse(holdup.spell.since.position));
        self.origins(&outages);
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

        self.silence();
        self.outages(NodeSet::of([server]), NodeSet::of([leader]));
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
}
