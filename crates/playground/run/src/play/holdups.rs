//! Follows the messages that somebody was waiting for, and finds the faults that held them up.
//!
//! Each fault is measured by how much of the wait it accounts for. A fault that the messages didn't meet, that cost
//! little time, or that only hit servers which the quorum could do without, isn't a reason.

use crate::play::faults::{Fault, Spell, TOTAL_LOSS};
use crate::play::journal::{Count, RunPosition, server_of};
use crate::play::session::RunSession;
use protocol::{ClientId, Members, NodeId, NodeSet, Span, Table, Time};
use sim::{Addr, Fate, Link, Loss, MarkKind, MessageRow};
use std::cmp::Reverse;

/// A fault that has passed is only a reason if it cost at least an eighth of the wait.
const SHARE_OF_WAIT: u64 = 8;
/// A slow link or disk is only a reason if it cost at least a third of what the worst fault did.
const SHARE_OF_WORST: u64 = 3;
/// How many messages are searched for the last one from a peer, which may have been silent all along.
const MAX_MESSAGES: usize = 4_000;

/// A fault that has held up a wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Holdup {
    pub(crate) spell: Spell,
    /// The sender and recipient of the messages that it hit. For a machine's fault, both are that server.
    pub(crate) link: (Addr, Addr),
    /// How much time it cost.
    pub(crate) cost: Span,
    /// True if it was still blocking the messages when the wait ended.
    is_blocking: bool,
    /// True if it delayed a message that hadn't arrived by then.
    pub(crate) is_in_flight: bool,
}

impl Holdup {
    fn is_slowness(&self) -> bool {
        matches!(self.spell.fault, Fault::SlowLink { .. } | Fault::SlowDisk { .. })
    }

    /// Whether it hit a client's request or reply.
    pub(crate) fn is_at_client(&self) -> bool {
        matches!(self.link.0.max(self.link.1), Addr::Client(_))
    }
}

/// Orders holdups from the worst down, and leaves out the slowness that hardly matters beside it.
pub(crate) fn ranked(mut holdups: Vec<Holdup>) -> Vec<Holdup> {
    protocol::sort_by_key(&mut holdups, |holdup| Reverse(holdup.cost));
    let worst = holdups.first().map_or(0, |holdup| holdup.cost.0);
    holdups.retain(|holdup| !holdup.is_slowness() || holdup.cost.0 * SHARE_OF_WORST >= worst);
    holdups
}

/// A period in which somebody was waiting for messages.
pub(crate) struct Wait<'a> {
    session: &'a RunSession,
    since: RunPosition,
    until: RunPosition,
    /// The messages that were sent during the wait, and the ID of the first.
    messages: &'a [MessageRow],
    first_id: usize,
    spells: Vec<Spell>,
    /// The least that a fault has to cost, unless it's blocking.
    threshold: Span,
    /// False if the messages did come in the end, so that nothing can have blocked them.
    is_in_vain: bool,
}

impl<'a> Wait<'a> {
    /// Returns a wait that hadn't succeeded by `until`. It starts with the event that leads to `since`.
    pub(crate) fn new(session: &'a RunSession, since: RunPosition, until: RunPosition) -> Wait<'a> {
        let sent = session.sent_before(until.position.saturating_sub(1).max(since.position));
        let first_id = session.sent_before(since.position.saturating_sub(1)).len();

        Wait {
            session,
            since,
            until,
            messages: &sent[first_id..],
            first_id,
            spells: session.faults.between(since.position, until.position),
            threshold: Span((until.at - since.at).0 / SHARE_OF_WAIT),
            is_in_vain: true,
        }
    }

    /// Returns the time since a server was sent the last message from a peer that has reached it.
    pub(crate) fn silence(
        session: &'a RunSession,
        node: NodeId,
        peer: NodeId,
        until: RunPosition,
    ) -> Wait<'a> {
        let mut earlier = session.sent_before(until.position - 1).iter().rev().take(MAX_MESSAGES);
        let mut since = until;
        earlier.find(|row| {
            since = sending(row);
            (row.from + 1, row.to + 1) == (peer.0, node.0) && arrival(row, until).is_some()
        });
        Wait::new(session, since, until)
    }

    /// Returns a part of this wait, which has ended successfully unless it lasts as long as the whole. `known` are the
    /// holdups of the other parts.
    pub(crate) fn part(&self, since: RunPosition, until: RunPosition, known: &[Holdup]) -> Wait<'a> {
        let worst = known.iter().map(|holdup| Span(holdup.cost.0 / SHARE_OF_WORST)).max();
        let threshold = self.threshold.max(worst.unwrap_or_default());
        Wait { threshold, is_in_vain: until == self.until, ..Wait::new(self.session, since, until) }
    }

    /// Returns the messages that one endpoint has sent to another, oldest first, each with its ID.
    pub(crate) fn sent(
        &self,
        from: Addr,
        to: Addr,
    ) -> impl DoubleEndedIterator<Item = (usize, &'a MessageRow)> {
        let lanes = (self.lane(from), self.lane(to));
        let (first_id, rows) = (self.first_id, self.messages.iter().enumerate());
        rows.filter(move |(_, row)| (row.from, row.to) == lanes).map(move |(n, row)| (first_id + n, row))
    }

    /// Returns what held up a message that is only sent once, so that losing it settles the matter.
    pub(crate) fn of_only_message(&self, id: usize) -> Option<Holdup> {
        let has_arrived = arrival(&self.session.trace.messages[id], self.until).is_some();
        let holdups = self.of_message(id, &self.spells, self.until.at).into_iter();
        self.worst(
            holdups.map(|holdup| Holdup { is_blocking: !has_arrived && !holdup.is_slowness(), ..holdup }),
        )
    }

    /// Returns what kept a server's own machine from working.
    pub(crate) fn of_server(&self, node: NodeId) -> Option<Holdup> {
        self.worst(self.of_machine(node))
    }

    /// Returns a server's first crash during the wait. Whatever it had been asked is forgotten from then on.
    pub(crate) fn crash_of(&self, node: NodeId) -> Option<Holdup> {
        let crash = self.of_machine(node).find(|holdup| holdup.spell.fault == Fault::Down(node))?;
        Some(Holdup { cost: self.until.at - crash.spell.since.at.max(self.since.at), ..crash })
    }

    /// Whether a leader has committed anything during the wait.
    pub(crate) fn has_committed(&self, node: NodeId) -> bool {
        let marks = &self.session.trace.marks;
        let before = |moment: RunPosition| marks.partition_point(|mark| mark.position < moment.position);
        let during = &marks[before(self.since)..before(self.until)];
        during.iter().any(|mark| mark.kind == MarkKind::Committed && mark.lane + 1 == node.0)
    }

    /// Returns what kept a peer's messages from a server.
    pub(crate) fn of_messages(&self, peer: NodeId, node: NodeId) -> Option<Holdup> {
        self.worst(self.of_link(peer, node).into_iter().chain(self.of_machine(peer)))
    }

    /// Returns what kept a peer's replies from a server, on the way there or back.
    pub(crate) fn of_replies(&self, node: NodeId, peer: NodeId) -> Option<Holdup> {
        self.worst(
            self.of_link(node, peer).into_iter().chain(self.of_link(peer, node)).chain(self.of_machine(peer)),
        )
    }

    /// Returns what kept the other members' replies from a server, unless enough of them were free to reply.
    /// `need` returns the size of the quorum in a group of a given size.
    pub(crate) fn of_quorum(
        &self,
        node: NodeId,
        members: Option<Members>,
        need: impl Fn(usize) -> usize,
    ) -> Vec<Holdup> {
        let members = members.unwrap_or_else(|| Members::of(self.session.scenario.config.first_members()));
        let of = |peer| if peer == node { self.of_server(node) } else { self.of_replies(node, peer) };
        let servers = members.counted().with(node);
        let held: Vec<_> = servers.iter().filter_map(|peer| Some((peer, of(peer)?))).collect();

        let free = servers.difference(NodeSet::of(held.iter().map(|(peer, _)| *peer)));
        let has_enough = Count::new(free, members, need).is_quorum();
        // The server needs its own machine, however many others there are.
        held.into_iter().filter(|(peer, _)| !has_enough || *peer == node).map(|(_, holdup)| holdup).collect()
    }

    /// Like [`Wait::of_quorum`], for a server that needs votes from the members of the last quorum.
    pub(crate) fn of_voters(&self, node: NodeId) -> Vec<Holdup> {
        let counted = &self.session.trace.quorums;
        let last = counted[..counted.partition_point(|row| row.position < self.until.position)].last();
        let quorums = self.session.cluster().quorums();
        self.of_quorum(node, last.and_then(|row| row.members), |of| quorums.to_lead(of))
    }

    /// Returns the worst holdup that matters. One that still blocks is worse than any that only cost time, and a server
    /// that is down makes the state of its links irrelevant.
    fn worst(&self, holdups: impl Iterator<Item = Holdup>) -> Option<Holdup> {
        let matters = |holdup: &Holdup| holdup.is_blocking || holdup.cost >= self.threshold.max(Span(1));
        holdups.filter(matters).min_by_key(|holdup| {
            let is_down = matches!(holdup.spell.fault, Fault::Down(_)) && holdup.is_blocking;
            Reverse((holdup.is_blocking, is_down, holdup.cost))
        })
    }

    fn of_machine(&self, node: NodeId) -> impl Iterator<Item = Holdup> {
        let link = (Addr::Server(node), Addr::Server(node));
        self.spells.iter().filter_map(move |spell| match spell.fault {
            Fault::Down(other) | Fault::Paused(other) if other == node => Some(self.throughout(spell, link)),
            Fault::HungDisk(other) | Fault::SlowDisk { node: other, .. } if other == node => {
                let (cost, is_writing) = self.time_writing(node, spell);
                let is_blocking = is_writing && spell.fault == Fault::HungDisk(node) && self.outlasts(spell);
                Some(Holdup { spell: *spell, link, cost, is_blocking, is_in_flight: false })
            }
            _ => None,
        })
    }

    /// Returns how long a server had writes pending during a fault, and whether it still had some at the end.
    fn time_writing(&self, node: NodeId, spell: &Spell) -> (Span, bool) {
        let disks = &self.session.trace.disks;
        let changes = disks[..disks.partition_point(|row| row.position < self.until.position)].iter().rev();
        let mut changes = changes.filter(|row| row.lane + 1 == node.0).peekable();
        let is_writing = changes.peek().is_some_and(|row| row.is_writing);

        let (mut total, mut end) = (0, self.until.at);
        for row in changes {
            if row.is_writing {
                total += overlap(spell, row.at.max(self.since.at), end).0;
            }
            end = row.at;
            if end <= self.since.at {
                break;
            }
        }
        (Span(total), is_writing)
    }

    /// Returns the holdups of the messages in one direction. A link that lets nothing through counts even if nothing was
    /// sent, because servers don't send on a connection that has closed.
    fn of_link(&self, from: NodeId, to: NodeId) -> Vec<Holdup> {
        let link = (Addr::Server(from), Addr::Server(to));
        let stops_all = |spell: &&Spell| match spell.fault {
            Fault::Cut { from, to } | Fault::LossyLink { from, to, loss: TOTAL_LOSS } => (from, to) == link,
            _ => false,
        };
        let mut holdups: Vec<Holdup> =
            self.spells.iter().filter(stops_all).map(|spell| self.throughout(spell, link)).collect();

        // A large cluster has hundreds of links, and a long wait has thousands of messages.
        let is_elsewhere = |spell: &Spell| match spell.fault {
            Fault::Cut { from, to }
            | Fault::SlowLink { from, to, .. }
            | Fault::LossyLink { from, to, .. } => link != (from, to) && link != (to, from),
            _ => false,
        };
        let spells: Vec<Spell> = self.spells.iter().copied().filter(|spell| !is_elsewhere(spell)).collect();

        // A lost message costs the time until a later one of its kind gets through.
        let mut arrivals: Table<u8, Option<Time>> = Table::default();
        for (id, row) in self.sent(link.0, link.1).rev() {
            let next = arrivals.at(row.kind);
            holdups.extend(self.of_message(id, &spells, next.unwrap_or(self.until.at)));
            *next = arrival(row, self.until).map(|moment| moment.at).or(*next);
        }
        holdups
    }

    /// Returns which of some faults a message has met. If it was lost, it's missed until `replaced_at`.
    fn of_message(&self, id: usize, spells: &[Spell], replaced_at: Time) -> Vec<Holdup> {
        let row = &self.session.trace.messages[id];
        let link = (self.endpoint(row.from), self.endpoint(row.to));
        let end = row.end.filter(|(_, event, _)| *event < self.until.position);
        let ended = end.map_or(self.until, |(at, event, _)| RunPosition { position: event + 1, at });

        let has_met = |spell: &&Spell| {
            spell.since.position <= ended.position
                && spell.until.is_none_or(|until| until.position > row.sent_in)
        };
        let met = spells.iter().filter(has_met);

        let dropped = Spell { fault: Fault::Dropped, since: ended, until: None };
        if let Some((_, _, Fate::Lost(loss))) = end
            && let Some(spell) =
                met.clone().chain([&dropped]).find(|spell| self.explains_loss(spell.fault, loss, link))
        {
            let cost = replaced_at.max(row.sent_at) - row.sent_at;
            return vec![Holdup { spell: *spell, link, cost, is_blocking: false, is_in_flight: false }];
        }

        // If a server timed out and closed the connection, what matters is what had delayed the message until then.
        met.filter_map(|spell| self.delay(spell, id, link, end.map(|(at, ..)| at))).collect()
    }

    fn explains_loss(&self, fault: Fault, loss: Loss, link: (Addr, Addr)) -> bool {
        match (fault, loss) {
            (Fault::Cut { from, to }, Loss::Cut | Loss::Closed) => self.is_stopped_by_cut(link, (from, to)),
            (Fault::Down(node), Loss::Down) => Addr::Server(node) == link.1,
            (Fault::Down(node), Loss::Closed) => [link.0, link.1].contains(&Addr::Server(node)),
            (Fault::LossyLink { from, to, .. }, Loss::Chance) => (from, to) == link,
            (Fault::Dropped, Loss::Dropped) => true,
            _ => false,
        }
    }

    /// Returns how a fault has delayed a message, if it applies to that message.
    fn delay(
        &self,
        spell: &Spell,
        id: usize,
        link: (Addr, Addr),
        arrived_at: Option<Time>,
    ) -> Option<Holdup> {
        let row = &self.session.trace.messages[id];
        let ended_at = arrived_at.unwrap_or(self.until.at);
        let flight = ended_at - row.sent_at;
        let stopped = overlap(spell, row.sent_at, ended_at);

        let (cost, can_block) = match spell.fault {
            Fault::Paused(node) if Addr::Server(node) == link.1 => (stopped, true),
            Fault::Cut { from, to } if self.is_stopped_by_cut(link, (from, to)) => (stopped, true),
            Fault::Held(filter) if filter.matches(row.kind(), link.0, link.1) => (stopped, true),
            // On a connection, a held message also holds up the ones behind it.
            Fault::Held(filter)
                if self.is_connection(link)
                    && flight > Link::default().most
                    && filter.kind.is_some_and(|kind| filter.matches(kind, link.0, link.1)) =>
            {
                (stopped, false)
            }
            Fault::Delayed(delayed) if delayed as usize == id => (flight, false),
            // A message's latency is drawn when it's sent.
            Fault::SlowLink { from, to, least, most }
                if (from, to) == link && spell.since.position <= row.sent_in + 1 =>
            {
                (flight.clamp(least, most), false)
            }
            _ => return None,
        };
        let is_blocking = can_block && arrived_at.is_none() && self.outlasts(spell);
        Some(Holdup { spell: *spell, link, cost, is_blocking, is_in_flight: arrived_at.is_none() })
    }

    /// Returns the holdup of a fault that stops everything for as long as it lasts.
    fn throughout(&self, spell: &Spell, link: (Addr, Addr)) -> Holdup {
        let cost = overlap(spell, self.since.at, self.until.at);
        Holdup { spell: *spell, link, cost, is_blocking: self.outlasts(spell), is_in_flight: false }
    }

    fn outlasts(&self, spell: &Spell) -> bool {
        self.is_in_vain && spell.until.is_none()
    }

    /// Whether a cut stops the messages on a link. A connection needs both directions.
    fn is_stopped_by_cut(&self, link: (Addr, Addr), cut: (Addr, Addr)) -> bool {
        cut == link || self.is_connection(link) && cut == (link.1, link.0)
    }

    fn is_connection(&self, (from, to): (Addr, Addr)) -> bool {
        self.session.spec().is_fifo() && server_of(from).and(server_of(to)).is_some()
    }

    fn lane(&self, endpoint: Addr) -> u8 {
        self.session.trace.lane(endpoint)
    }

    fn endpoint(&self, lane: u8) -> Addr {
        match lane.checked_sub(self.session.trace.servers) {
            Some(slot) => Addr::Client(ClientId(slot + 1)),
            None => Addr::Server(NodeId(lane + 1)),
        }
    }
}

/// Returns the moment just after a message was sent.
pub(crate) fn sending(row: &MessageRow) -> RunPosition {
    RunPosition { position: row.sent_in + 1, at: row.sent_at }
}

/// Returns the moment just after a message was delivered, if it had been by `until`.
pub(crate) fn arrival(row: &MessageRow, until: RunPosition) -> Option<RunPosition> {
    let (at, event, fate) = row.end?;
    (fate == Fate::Delivered && event < until.position).then_some(RunPosition { position: event + 1, at })
}

/// Returns how much of a period a fault was in force.
fn overlap(spell: &Spell, from: Time, to: Time) -> Span {
    let to = spell.until.map_or(to, |until| until.at.min(to));
    Span(to.0.saturating_sub(from.max(spell.since.at).0))
}
