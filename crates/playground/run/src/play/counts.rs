//! The counters that conditions can use: messages by kind and link, elections, and election wins.

use crate::play::cluster::{Cluster, Server};
use crate::play::needs;
use protocol::{Fact, ProtocolSpec, RoleKind, Status, Table};
use scenario::Scenario;
use sim::{Addr, Event, Fate, Filter, Kind, Place, Target};

/// The number of messages of one kind that were sent, delivered and lost on one link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct MessageCounts {
    pub(crate) sent: u32,
    pub(crate) delivered: u32,
    pub(crate) lost: u32,
}

/// A run's counters so far. Messages and elections are only counted if the scenario uses a counter.
#[derive(Clone, Debug, Default)]
pub(crate) struct Counts {
    on: bool,
    messages: Table<(Kind, Addr, Addr), MessageCounts>,
    seeking: Vec<Status>,
    pub(crate) elections: u32,
    pub(crate) wins: u32,
}

impl Counts {
    pub(crate) fn of(scenario: &Scenario, spec: &ProtocolSpec) -> Counts {
        Counts { on: needs::counters(scenario, spec), ..Counts::default() }
    }

    /// Returns the totals over all kinds and links that match a filter.
    pub(crate) fn sum(&self, filter: &Filter) -> MessageCounts {
        let at = |place: Option<Place>, addr: Addr| match place {
            None => true,
            Some(Place::Client(client)) => addr == Addr::Client(client),
            Some(Place::Server(Target::Node(node))) => addr == Addr::Server(node),
            Some(Place::Server(_)) => false,
        };

        let wanted = self.messages.iter().filter(|((kind, from, to), _)| {
            filter.kind.is_none_or(|wanted| wanted == *kind) && at(filter.from, *from) && at(filter.to, *to)
        });
        wanted.fold(MessageCounts::default(), |sum, (_, numbers)| MessageCounts {
            sent: sum.sent + numbers.sent,
            delivered: sum.delivered + numbers.delivered,
            lost: sum.lost + numbers.lost,
        })
    }

    pub(crate) fn fact(&mut self, fact: Fact) {
        if let Fact::Led { .. } = fact {
            self.wins += 1;
        }
    }

    pub(crate) fn sent(&mut self, kind: Kind, from: Addr, to: Addr) {
        if self.on {
            self.messages.at((kind, from, to)).sent += 1;
        }
    }

    pub(crate) fn ended(&mut self, kind: Kind, from: Addr, to: Addr, fate: Fate) {
        if self.on {
            let numbers = self.messages.at((kind, from, to));
            match fate {
                Fate::Delivered => numbers.delivered += 1,
                Fate::Lost(_) => numbers.lost += 1,
            }
        }
    }

    /// Checks whether an event made its server start an election.
    pub(crate) fn end(&mut self, event: &Event, cluster: &dyn Cluster) {
        let Some(Addr::Server(node)) = event.place else { return };
        if !self.on {
            return;
        }

        self.seeking.resize(usize::from(cluster.config().servers), Status::default());
        let now = cluster.server(node).and_then(Server::status).unwrap_or_default();
        let before = std::mem::replace(&mut self.seeking[node.slot()], now);

        let roles = cluster.spec().roles;
        let seeks = |status: Status| roles[usize::from(status.role)].kind == RoleKind::Seeking;
        if seeks(now) && (!seeks(before) || now.term != before.term) {
            self.elections += 1;
        }
    }
}
