//! The endings that confront a server with an old message after the rest of the cluster has moved on.
//!
//! Some bugs only show if a whole command has completed between the sending of a message and its arrival. Rounds
//! leave most things half done, so they rarely get there. An ending starts from wherever a schedule has got to,
//! completes what is needed, and then delivers the old messages. The schedule so far is a random walk through the
//! cluster's states ([`crate::walk::Walk`]), and a group of servers is a bit set in which bit 0 is n1.

use super::{ALL_SERVERS, Exchange, MAX_DELIVERIES, Rounds, Style};
use crate::moves::Move;
use protocol::{Answer, ClientId, Message, NodeId, Op, Protocol, is_majority};
use sim::{Addr, Body, Flight};
use std::cmp::Reverse;

/// The percentage of endings that replay a client's request. The others leave a server behind.
const LATE_REQUEST_PERCENT: u32 = 20;
/// The number of commands in a backlog. With three, a server can get one, miss one and get the next.
const BACKLOG: usize = 3;
/// The percentage of a straggler's old messages that are lost.
const LOSS_PERCENT: u32 = 30;
/// The maximum number of old messages that are delivered, and of the deliveries that follow from each.
const MAX_OLD_MESSAGES: usize = 12;
const MAX_CONSEQUENCES: usize = 6;

impl<P: Protocol> Rounds<'_, P> {
    /// Plays one of the endings. Nothing is held back, duplicated or lost unless the ending asks for it.
    pub(in crate::attack) fn play_ending(&mut self) {
        self.style = Style { hold: 0, duplicate: 0, lose_replies: 0, ..self.style };
        (self.path.held, self.path.held_request) = (None, None);

        // Clients that are waiting for a reply can't send the ending's commands.
        while let Some(id) =
            self.walk().first(|one| is_result(one) && self.path.may_deliver(ALL_SERVERS, one))
        {
            if !self.deliver(id) {
                return;
            }
        }

        let Some(leader) = self.newest_leader() else { return };
        if self.random.percent(LATE_REQUEST_PERCENT) {
            self.replay_request(leader);
        } else {
            self.leave_straggler(leader);
        }
    }

    /// Completes two commands of one client, and then delivers a copy of the first request.
    fn replay_request(&mut self, leader: NodeId) -> Option<()> {
        let client = self.idle_clients().next()?;
        let group = self.group(leader, usize::from(self.threats.servers));
        let mut ops = [self.walk().next_write(), Op::Get { key: "x".into() }];
        if self.random.percent(30) {
            ops.reverse();
        }

        let [first, second] = ops;
        let late = self.complete(client, first, leader, group)?;
        self.complete(client, second, leader, group)?;

        self.deliver_and_replicate(late, leader, group);
        Some(())
    }

    /// Has the others elect a leader and complete a write, and then gives one server the messages that it missed.
    fn leave_straggler(&mut self, leader: NodeId) -> Option<()> {
        let up = self.walk().servers(|node| self.walk().is_up(node));
        let straggler = if self.random.percent(35) { leader } else { *self.random.pick(&up)? };
        self.build_backlog(leader, straggler);

        let began = self.walk().cluster.sim.sent();
        let others = self.group(leader, usize::from(self.threats.servers)) & !(1 << straggler.slot());
        let successor = self.replace_leader(leader, others)?;
        let client = self.idle_clients().next()?;
        self.complete(client, self.walk().next_write(), successor, others)?;

        if self.walk().leads(straggler) || self.random.percent(30) {
            self.request(straggler, Op::Get { key: "x".into() });
        }
        self.deliver_missed(straggler, began);

        // The straggler may have answered the read without hearing from anyone.
        let replies = Exchange {
            group: 1 << straggler.slot(),
            since: began,
            holds_acks_for: None,
            limit: MAX_CONSEQUENCES,
        };
        self.exchange(replies, |_| false);
        Some(())
    }

    /// Leaves messages for the straggler in flight: the replies to a heartbeat if it leads, or else new commands.
    fn build_backlog(&mut self, leader: NodeId, straggler: NodeId) {
        if straggler == leader {
            // The first heartbeat is answered, because a new leader may not serve clients until it has committed.
            for holds_acks_for in [None, Some(leader)] {
                let since = self.walk().cluster.sim.sent();
                self.fire(leader);
                self.exchange(
                    Exchange { group: ALL_SERVERS, since, holds_acks_for, limit: MAX_DELIVERIES },
                    |_| false,
                );
            }
        } else {
            // One client has to stay free for the write that follows.
            let spare = self.idle_clients().count().saturating_sub(1);
            (0..spare.min(BACKLOG)).for_each(|_| self.request(leader, self.walk().next_write()));
        }
    }

    /// Elects another leader within a group, without the old one's vote if the rest are a majority.
    fn replace_leader(&mut self, leader: NodeId, group: u32) -> Option<NodeId> {
        let servers = usize::from(self.threats.servers);
        let rest = group & !(1 << leader.slot());
        let voters = if is_majority(rest.count_ones() as usize, servers) { rest } else { group };
        let candidates = self.walk().servers(|node| rest >> node.slot() & 1 == 1);

        for _ in 0..servers {
            let candidate = *self.random.pick(&candidates)?;
            let since = self.walk().cluster.sim.sent();
            self.fire(candidate);
            self.exchange(
                Exchange { group: voters, since, holds_acks_for: None, limit: MAX_DELIVERIES },
                |_| false,
            );

            if let Some(successor) = self.newest_leader().filter(|node| candidates.contains(node)) {
                return Some(successor);
            }
        }
        None
    }

    /// Delivers most of the messages from before `began` that the straggler was sent, and then those that it sent, each
    /// with its consequences. Anything that would bring it up to date comes last or is left out.
    fn deliver_missed(&mut self, straggler: NodeId, began: u32) {
        let Some(status) = self.walk().status(straggler) else { return };
        let is_missed = |one: &&Flight<P::Message>| {
            one.id < began
                && [one.from, one.to].contains(&Addr::Server(straggler))
                && matches!(&one.body, Body::Protocol(message) if message.term() <= status.term)
                && self.path.may_deliver(ALL_SERVERS, one)
        };
        let flights = self.walk().cluster.sim.each_flight().filter(is_missed);
        let mut missed: Vec<_> = flights.map(|one| (one.from == Addr::Server(straggler), one.id)).collect();

        // If there are too many, the newest are kept.
        missed.sort_unstable_by_key(|(is_own, id)| (*is_own, Reverse(*id)));
        missed.truncate(MAX_OLD_MESSAGES);
        missed.sort_unstable();

        for (_, id) in missed {
            let since = self.walk().cluster.sim.sent();
            if !self.random.percent(LOSS_PERCENT) && self.deliver(id) {
                self.exchange(
                    Exchange { group: ALL_SERVERS, since, holds_acks_for: None, limit: MAX_CONSEQUENCES },
                    |_| false,
                );
            }
        }
    }

    /// Sends a command to the leader and sees it through within a group, with one retry. If the client gets its
    /// reply, returns the ID of a copy of the request that is still in flight.
    fn complete(&mut self, client: ClientId, op: Op, leader: NodeId, group: u32) -> Option<u32> {
        let request = self.walk().cluster.sim.sent();
        self.make(Move::Submit(client, leader, op)).then_some(())?;
        self.path.walk.requests += 1;

        for _ in 0..2 {
            let copy = self.path.copy(request)?;
            self.deliver_and_replicate(copy, leader, group);
            if self.idle_clients().any(|idle| idle == client) {
                return Some(request);
            }
        }
        None
    }

    /// Delivers a request and everything that follows within a group, including the leader's next heartbeat.
    fn deliver_and_replicate(&mut self, request: u32, leader: NodeId, group: u32) {
        let exchange = Exchange {
            group,
            since: self.walk().cluster.sim.sent(),
            holds_acks_for: None,
            limit: MAX_DELIVERIES,
        };
        self.deliver(request);
        self.exchange(exchange, |_| false);

        self.fire(leader);
        self.exchange(exchange, |_| false);
    }

    fn newest_leader(&self) -> Option<NodeId> {
        let leaders = self.walk().servers(|node| self.walk().leads(node));
        leaders.into_iter().max_by_key(|node| self.walk().status(*node).map(|status| status.term))
    }
}

/// Whether a message is a reply that completes a client's command.
fn is_result<M>(flight: &Flight<M>) -> bool {
    matches!(flight.body, Body::Reply { answer: Answer::Done(_), .. })
}
