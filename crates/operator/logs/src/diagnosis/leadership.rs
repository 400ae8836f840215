//! Works out who led when. Several servers report the same leader, at different times and often without a
//! term, so their reports have to be matched up.

use super::events::{Event, EventKind};
use super::{Departure, Position, Servers};
use crate::line::{Line, Role};
use protocol::NodeId;
use std::collections::BTreeMap;

/// One server's time as leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Leadership {
    pub(crate) leader: NodeId,
    pub(crate) term: Option<u64>,
    /// The first line that shows it.
    pub(crate) from: Position,
    /// The last line in which each other server names this leader.
    pub(super) followers: BTreeMap<NodeId, Position>,
    /// Where and how it ended, according to the leader's own log.
    pub(super) end: Option<(Position, Departure)>,
}

/// Returns all leaderships, oldest first. `observed` are the servers that have lines of their own.
pub(super) fn collect(lines: &[Line], events: &[Event], observed: &Servers) -> Vec<Leadership> {
    let writers = |of: fn(&Line) -> bool| {
        lines.iter().filter(move |line| of(line)).map(|line| line.server).collect::<Servers>()
    };
    let winners = &writers(Line::shows_no_leader) & &writers(|line| line.role == Some(Role::Leader));

    let mut collector = Collector { winners, ..Collector::default() };
    for event in events {
        match event.kind {
            EventKind::LeaderSeen(leader, term) => collector.report(event, leader, term, observed),
            EventKind::Departed(how) => collector.depart(event, how),
            _ => {}
        }
    }
    collector.leaderships
}

/// The leaderships found so far, and three indexes into them.
#[derive(Default)]
struct Collector {
    /// The servers that log both their search for a leader and their victory.
    winners: Servers,
    leaderships: Vec<Leadership>,
    latest_by_leader: BTreeMap<NodeId, usize>,
    by_term: BTreeMap<(NodeId, u64), usize>,
    /// The leadership that each server reported most recently.
    last_reported: BTreeMap<NodeId, usize>,
}

impl Collector {
    fn report(&mut self, event: &Event, leader: NodeId, term: Option<u64>, observed: &Servers) {
        let Event { position, server, .. } = *event;
        let has_won_term = |other: &Leadership| {
            term.is_some() && other.term == term && other.leader != leader && observed.contains(&other.leader)
        };

        let speaks_for_itself =
            self.winners.contains(&leader) || (observed.contains(&leader) && !self.leaderships.is_empty());

        let index = match self.find(server, leader, term) {
            Some(index) => index,
            // Hearsay can be minutes late, as Consul's gossip is. The leader's own log is more reliable.
            None if term.is_none() && leader != server && speaks_for_itself => return,
            // A term only has one leader. After a vote, RabbitMQ names its old one with the new term.
            None if leader != server && self.leaderships.last().is_some_and(has_won_term) => return,
            None => {
                let followers = BTreeMap::new();
                self.leaderships.push(Leadership { leader, term, from: position, followers, end: None });
                self.latest_by_leader.insert(leader, self.leaderships.len() - 1);
                self.leaderships.len() - 1
            }
        };

        let leadership = &mut self.leaderships[index];
        leadership.term = leadership.term.or(term);
        if leader != server {
            leadership.followers.insert(server, position);
        }
        if let Some(term) = term {
            self.by_term.insert((leader, term), index);
        }
        self.last_reported.insert(server, index);
    }

    /// Returns the known leadership that a server's report refers to.
    fn find(&self, reporter: NodeId, leader: NodeId, term: Option<u64>) -> Option<usize> {
        let latest = self.latest_by_leader.get(&leader).copied();
        let found = match term {
            Some(term) => {
                let exact = self.by_term.get(&(leader, term)).copied();
                // If somebody else has led since the report without a term, this is a new leadership.
                let is_last = |index: &usize| index + 1 == self.leaderships.len();
                exact.or(latest.filter(|index| is_last(index) && self.leaderships[*index].term.is_none()))
            }
            // Without a term, it's the same leadership unless the reporter has seen another one since.
            None if leader == reporter => latest.filter(|index| index + 1 == self.leaderships.len()),
            None => latest.filter(|index| self.last_reported.get(&reporter).is_none_or(|last| last <= index)),
        };

        // A follower may report a leadership that has already ended, but the leader itself wouldn't.
        found.filter(|index| leader != reporter || self.leaderships[*index].end.is_none())
    }

    fn depart(&mut self, event: &Event, how: Departure) {
        let Some(&index) = self.latest_by_leader.get(&event.server) else { return };
        // A leader that restarts after it was replaced must have stopped earlier, at an unknown time.
        if how != Departure::Restarted || index + 1 == self.leaderships.len() {
            self.leaderships[index].end.get_or_insert((event.position, how));
        }
    }
}
