//! Generates the moves of an attack, a round at a time.
//!
//! A round picks a server and tries to make it the leader with the votes of a bare majority. It then submits a
//! few commands and lets the leader talk to part of the cluster, often without hearing back. Whatever isn't
//! delivered stays in flight, and arrives in some later round when it is out of date. Partitioning the cluster
//! afresh for each leader follows Twins (Bano et al., 2021).
//!
//! Nothing here depends on the names of messages. For a program without recognisable roles, a round is simply
//! a timeout and some commands, each followed by deliveries within a group.

mod chance;
mod ending;
mod held;
mod liar;

use super::Threats;
use super::frontier::{Frontier, Path};
use crate::mix::{Mix, STARTS, Start};
use crate::moves::Move;
use crate::random::Random;
use crate::setting::{Clock, Setting};
use crate::walk::{Phase, Walk};
use protocol::{ClientId, Message, NodeId, Op, Protocol, Span};
use sim::{Addr, Body, Flight};
use std::ops::Range;

/// A schedule ends once this many messages are in flight, so that a calm doesn't start with a flood.
const MAX_IN_FLIGHT: usize = 200;
/// The maximum number of deliveries in one exchange.
const MAX_DELIVERIES: usize = 40;
/// The maximum number of old messages that a re-elected leader is confronted with.
const MAX_OLD_MESSAGES: usize = 6;
/// How often a server campaigns before a round gives up. It may need one attempt to learn the current term.
const MAX_ATTEMPTS: usize = 3;
/// The maximum number of deliveries in an exchange that is cut short, or that answers a read.
const MAX_BRIEF_DELIVERIES: usize = 6;
/// The maximum number of late messages in a row.
const MAX_LATE_MESSAGES: usize = 4;
/// The possible numbers of moves in a round that wanders.
const WANDERING_MOVES: Range<usize> = 5..25;
/// The possible lengths of a wait, in milliseconds.
const WAITS: [u64; 3] = [50, 200, 600];
/// The weights for submitting no, one or two commands in a round.
const COMMAND_WEIGHTS: [u32; 3] = [3, 5, 3];
/// The weights for no, one or two more exchanges after the first.
const EXTRA_EXCHANGE_WEIGHTS: [u32; 3] = [5, 4, 1];

/// The percentages that shape a schedule's rounds. Each schedule draws its own, as in [`Mix`].
#[derive(Clone, Copy)]
struct Style {
    /// A round consists of the explorer's ordinary random moves instead.
    wander: u32,
    /// A server crashes.
    crash: u32,
    /// A round keeps an existing leader.
    stay: u32,
    /// A former leader campaigns.
    former_leader: u32,
    /// A rival campaigns at the same time.
    duel: u32,
    /// A candidate times out again before any of its messages arrive.
    skip: u32,
    /// An election is left unfinished.
    abandon: u32,
    /// Messages from earlier rounds arrive.
    late: u32,
    /// A message is held back across a later round, unless another one already is.
    hold: u32,
    /// A message is duplicated before it is delivered.
    duplicate: u32,
    /// A command is a read.
    read: u32,
    /// Replies don't reach their clients.
    lose_replies: u32,
    /// The clock runs for a while.
    wait: u32,
    /// The weights for how many servers hear from a leader: none, one, a bare majority or all.
    reach: [u32; 4],
}

impl Style {
    fn draw(threats: Threats, holds: bool, random: &mut Random) -> Style {
        let reach = random
            .pick(&[[3, 3, 4, 2], [2, 7, 1, 0], [5, 3, 3, 1], [1, 1, 5, 3]])
            .copied()
            .unwrap_or_default();
        let mut some = |of: &[u32]| random.pick(of).copied().unwrap_or_default();
        Style {
            reach,
            wander: some(&[0, 0, 0, 15, 60]),
            crash: if threats.has_restarts { some(&[0, 0, 15, 40]) } else { 0 },
            stay: some(&[0, 15, 50]),
            former_leader: some(&[20, 50, 70]),
            duel: some(&[0, 0, 30]),
            skip: if holds { some(&[0, 0, 60]) } else { 0 },
            abandon: some(&[0, 0, 30]),
            late: some(&[0, 30, 70]),
            hold: if holds { some(&[0, 10, 20, 40]) } else { 0 },
            duplicate: some(&[0, 0, 5, 20]),
            read: some(&[0, 0, 30]),
            lose_replies: some(&[0, 0, 30, 100]),
            wait: some(&[0, 0, 0, 15]),
        }
    }
}

/// The group that contains every server.
const ALL_SERVERS: u32 = u32::MAX;

/// The messages that an exchange delivers.
#[derive(Clone, Copy)]
struct Exchange {
    /// The servers that take part. Bit 0 is n1.
    group: u32,
    /// Only messages with this ID or higher are delivered.
    since: u32,
    /// A server that only hears refusals, so that its acknowledgements stay in flight.
    holds_acks_for: Option<NodeId>,
    limit: usize,
}

pub(super) struct Rounds<'a, P: Protocol> {
    path: &'a mut Path<P>,
    frontier: &'a mut Frontier<P>,
    threats: Threats,
    random: &'a mut Random,
    style: Style,
    /// The ID of the first message of the current round. Earlier messages are late.
    round_began: u32,
    /// True if the held message was already being held when the current round began.
    is_overdue: bool,
}

impl<'a, P: Protocol> Rounds<'a, P> {
    pub(super) fn new(
        path: &'a mut Path<P>,
        frontier: &'a mut Frontier<P>,
        threats: Threats,
        setting: &Setting,
        holds: bool,
        random: &'a mut Random,
    ) -> Rounds<'a, P> {
        prepare_wandering(&mut path.walk, threats, setting, random);
        Rounds {
            path,
            frontier,
            threats,
            style: Style::draw(threats, holds, random),
            random,
            round_began: 0,
            is_overdue: false,
        }
    }

    pub(super) fn play(&mut self, rounds: usize) {
        for round in 0..rounds {
            self.begin_round();
            if self.random.percent(self.style.wander) {
                self.wander();
            } else {
                self.round(round == 0);
                self.release_after_round();
            }
            self.frontier.offer(self.path);
        }
    }

    fn begin_round(&mut self) {
        self.round_began = self.walk().cluster.sim.sent();
        self.is_overdue = self.path.held.is_some();
    }

    /// The random walk that these rounds extend: the cluster, and the moves that led to its state.
    fn walk(&self) -> &Walk<P> {
        &self.path.walk
    }

    fn is_over(&self) -> bool {
        self.walk().cluster.has_run_away() || self.walk().cluster.sim.in_flight() > MAX_IN_FLIGHT
    }

    fn make(&mut self, step: Move) -> bool {
        !self.is_over() && self.path.walk.make(step)
    }

    fn wander(&mut self) {
        self.path.walk.phase = Phase::default();
        for _ in 0..WANDERING_MOVES.start + self.random.below(WANDERING_MOVES.len()) {
            if !self.is_over() {
                self.path.walk.step_manually(self.random);
            }
        }
    }

    /// Plays one round. If `may_stay` is true, the round is more likely to keep an existing leader.
    fn round(&mut self, may_stay: bool) {
        self.crash_or_restart();

        if self.threats.liar.is_some() && self.random.percent(chance::EQUIVOCATE) {
            return self.equivocate();
        }
        if self.threats.has_clients && P::spec().timers.is_empty() {
            // These rounds are short, and a failure usually takes three of them.
            (0..=self.random.below(3)).for_each(|_| self.round_without_timers());
            return;
        }

        let leaders = self.walk().servers(|node| self.walk().leads(node));
        let former = self.walk().cluster.observer.led;
        let stays =
            self.random.percent(self.style.stay) || may_stay && self.random.percent(chance::STAY_AT_FIRST);
        let staying = self.random.pick(&leaders).copied().filter(|_| stays);
        let Some(leader) = staying.or_else(|| self.elect()) else { return };

        if staying.is_none()
            && former >> leader.slot() & 1 == 1
            && self.random.percent(chance::CONFRONT_FORMER_LEADER)
        {
            self.deliver_from_earlier_terms(leader);
        } else {
            self.deliver_late(leader);
        }
        self.frontier.offer(self.path);

        let weights = if self.threats.has_clients { COMMAND_WEIGHTS } else { [1, 0, 0] };
        let since = self.walk().cluster.sim.sent();
        (0..self.random.weighted_index(&weights).unwrap_or_default()).for_each(|_| self.submit(leader));
        self.deliver_late(leader);
        if self.walk().cluster.sim.sent() == since || self.random.percent(chance::HEARTBEAT_FIRST) {
            self.fire(leader);
        }
        let mut informed = self.replicate_to_group(leader, since, 0);
        // Later exchanges carry the news of a commit, often to the servers that were left out.
        for _ in 0..self.random.weighted_index(&EXTRA_EXCHANGE_WEIGHTS).unwrap_or_default() {
            let since = self.walk().cluster.sim.sent();
            self.fire(leader);
            informed |= self.replicate_to_group(leader, since, informed);
        }

        if self.random.percent(chance::HEARTBEAT_LAST) {
            self.fire(leader); // leaves up-to-date messages in flight, to arrive in a later round
        }

        self.read_anywhere();
        if self.random.percent(self.style.wait) {
            let span = self.random.pick(&WAITS).copied().map_or_default(Span::ms);
            self.make(Move::Wait(span));
        }
    }

    /// Plays a round of a program that only acts on requests, such as Paxos, in which a request starts a ballot.
    /// A phase ends when the chosen server sends again, and each phase reaches a different group.
    fn round_without_timers(&mut self) {
        let up = self.walk().servers(|node| self.walk().is_up(node));
        // A server that knows the outcome wouldn't start a ballot.
        let unaware =
            self.walk().servers(|node| self.walk().status(node).is_some_and(|one| one.applied == 0));
        // Agreement rests on quorums overlapping, so a ballot often avoids the group that saw the last one.
        let avoided = if self.random.percent(chance::AVOID_LAST_GROUP) { self.path.last_group } else { 0 };
        let is_avoided = |node: NodeId| avoided >> node.slot() & 1 == 1;
        let outsiders: Vec<NodeId> = unaware.iter().copied().filter(|node| !is_avoided(*node)).collect();
        let Some(&node) = [&outsiders, &unaware, &up].iter().find_map(|nodes| self.random.pick(nodes)) else {
            return;
        };

        self.release_after_round();
        self.begin_round();
        let mut since = self.round_began;
        self.submit(node);
        self.deliver_late(node);

        for _ in 0..=self.random.weighted_index(&EXTRA_EXCHANGE_WEIGHTS).unwrap_or_default() {
            let size = if self.random.percent(chance::PAIR_ONLY) { 2 } else { self.quorum_size() };
            let group = self.group_by(node, size, |_, other| is_avoided(other));
            let began = self.walk().cluster.sim.sent();
            self.path.last_group = group;
            let limit = if self.random.percent(chance::SINGLE_DELIVERY) { 1 } else { MAX_DELIVERIES };
            let is_next_phase = |one: &Flight<P::Message>| one.id >= began && one.from == Addr::Server(node);
            self.exchange(Exchange { group, since, holds_acks_for: None, limit }, |rounds| {
                rounds.walk().first(is_next_phase).is_some()
            });

            // What is left of an earlier phase is already late.
            (since, self.round_began) = (began, began);
            let listener =
                self.random.pick(&up).copied().filter(|_| self.random.percent(chance::OTHER_LISTENER));
            self.deliver_late(listener.unwrap_or(node));
        }

        self.read_anywhere();
    }

    fn crash_or_restart(&mut self) {
        for node in self.walk().servers(|node| !self.walk().is_up(node)) {
            if self.random.percent(chance::RESTART_LATER) {
                self.make(Move::Restart(node));
            }
        }

        if !self.random.percent(self.style.crash) {
            return;
        }
        // A restart is what reveals forgotten state, so servers usually come straight back.
        let share = if self.random.percent(chance::BLACKOUT) { 100 } else { chance::CRASH_SERVER };
        for node in self.walk().servers(|_| true) {
            if self.random.percent(share)
                && self.make(Move::Crash(node))
                && self.random.percent(chance::RESTART_AT_ONCE)
            {
                self.make(Move::Restart(node));
            }
        }
    }

    /// Runs an election. Returns the new leader, or the candidate if the program shows no leader at all.
    fn elect(&mut self) -> Option<NodeId> {
        let candidate = self.candidate()?;

        let servers = usize::from(self.threats.servers);
        let lacking = self.walk().cluster.lacking();
        let quorum = self.quorum_size();
        let mut group = self.group(candidate, quorum);
        if lacking >> candidate.slot() & 1 == 1 && self.random.percent(chance::LACKING_VOTERS) {
            group = lacking;
        } else if self.random.percent(chance::SHORTEST_LOGS_VOTE) {
            // The servers with the shortest logs are the most likely to vote for it.
            group =
                self.group_by(candidate, quorum, |walk, node| walk.status(node).map(|status| status.last));
        }

        for _ in 0..MAX_ATTEMPTS {
            let since = self.walk().cluster.sim.sent();
            let led = self.leaders();
            self.fire(candidate);
            if self.random.percent(self.style.skip) {
                // If the servers take turns as leader, each further timeout skips a turn.
                (0..self.random.below(servers)).for_each(|_| self.fire(candidate));
            }
            if self.random.percent(self.style.duel) {
                let rival = self.candidate()?;
                self.fire(rival);
            }

            self.deliver_late(candidate);
            let mut exchange = Exchange { group, since, holds_acks_for: None, limit: MAX_DELIVERIES };
            if self.random.percent(self.style.abandon) {
                exchange.limit = self.random.below(servers);
                self.exchange(exchange, |_| false);
                return None;
            }

            self.exchange(exchange, |rounds| rounds.leaders() & !led != 0);
            let elected = self.leaders() & !led;
            if elected != 0 {
                return self.walk().servers(|node| elected >> node.slot() & 1 == 1).first().copied();
            }
            if self.walk().leads(candidate) {
                break;
            }

            if self.random.percent(chance::WIDEN_ELECTION) {
                group = self.group(candidate, servers);
            }
        }

        Some(candidate).filter(|node| self.walk().leads(*node) || self.walk().cluster.observer.led == 0)
    }

    /// Picks a server to campaign, often one that has led before or that lacks a committed entry.
    fn candidate(&mut self) -> Option<NodeId> {
        let walk = &self.path.walk;
        let newest =
            walk.servers(|_| true).into_iter().filter_map(|node| Some(walk.status(node)?.term)).max();
        let is_in_office =
            |node: NodeId| walk.leads(node) && walk.status(node).map(|status| status.term) == newest;
        let among = |set: u32| {
            walk.servers(|node| set >> node.slot() & 1 == 1 && walk.is_up(node) && !is_in_office(node))
        };

        let lacking = if self.random.percent(chance::LACKING_CANDIDATE) { walk.cluster.lacking() } else { 0 };
        let former =
            if self.random.percent(self.style.former_leader) { walk.cluster.observer.led } else { 0 };
        let overruled = if self.random.percent(chance::OVERRULED_CANDIDATE) {
            self.path.truncated & walk.cluster.observer.led
        } else {
            0
        };

        let choices =
            [lacking, overruled, former, u32::MAX].into_iter().map(among).find(|nodes| !nodes.is_empty())?;
        self.random.pick(&choices).copied()
    }

    /// Returns the leaders as a bit set.
    fn leaders(&self) -> u32 {
        self.walk().servers(|node| self.walk().leads(node)).iter().fold(0, |set, node| set | 1 << node.slot())
    }

    /// Draws the size of a group that should be able to decide. Two halves of an even cluster don't overlap, so
    /// half is sometimes tried too.
    fn quorum_size(&mut self) -> usize {
        let servers = usize::from(self.threats.servers);
        let is_short = servers.is_multiple_of(2) && self.random.percent(chance::SHORT_GROUP);
        servers / 2 + usize::from(!is_short)
    }

    /// Draws a group of up to `size` running servers that includes `node`.
    fn group(&mut self, node: NodeId, size: usize) -> u32 {
        self.group_by(node, size, |_, _| ())
    }

    /// Draws a group that prefers the servers with the lowest rank. It has at most one copy of a liar.
    fn group_by<R: Ord>(&mut self, node: NodeId, size: usize, rank: impl Fn(&Walk<P>, NodeId) -> R) -> u32 {
        let walk = &self.path.walk;
        let config = walk.cluster.sim.config();
        let mut others = walk.servers(|other| {
            config.name_of(other) == other && other != config.name_of(node) && walk.is_up(other)
        });
        others.sort_by_cached_key(|other| (rank(walk, *other), self.random.below(1_000)));
        others.iter().take(size - 1).fold(1 << node.slot(), |group, other| group | 1 << other.slot())
    }

    fn fire(&mut self, node: NodeId) {
        if !self.is_over() {
            let is_leading = self.walk().leads(node);
            self.path.walk.fire(is_leading, 1 << node.slot(), self.random);
        }
    }

    fn submit(&mut self, node: NodeId) {
        let op = if self.random.percent(self.style.read) {
            Op::Get { key: "x".into() }
        } else {
            self.walk().next_write()
        };
        self.request(node, op);
    }

    fn idle_clients(&self) -> impl Iterator<Item = ClientId> {
        let clients = self.walk().cluster.sim.clients().iter();
        clients.filter(|client| client.busy_with().is_none()).map(|client| client.id)
    }

    /// Has the first idle client send a command, and delivers it.
    fn request(&mut self, node: NodeId, op: Op) {
        let Some(client) = self.idle_clients().next() else { return };
        let id = self.walk().cluster.sim.sent();
        if self.make(Move::Submit(client, node, op)) {
            self.path.walk.requests += 1;
            self.hold_request(id);
            self.deliver(id);
        }
    }

    /// Sometimes reads from a server that may be out of date, such as a deposed leader.
    fn read_anywhere(&mut self) {
        if !self.threats.has_clients || !self.random.percent(self.style.read) {
            return;
        }
        let deposed = self.walk().deposed();
        let up = self.walk().servers(|node| self.walk().is_up(node));
        let Some(node) = self.random.pick(&deposed).or(self.random.pick(&up)).copied() else { return };

        let since = self.walk().cluster.sim.sent();
        self.request(node, Op::Get { key: "x".into() });
        let size = 1 + self.random.below(2);
        let group = self.group(node, size);
        self.exchange(Exchange { group, since, holds_acks_for: None, limit: MAX_BRIEF_DELIVERIES }, |_| {
            false
        });
    }

    /// Lets a leader talk to some of the servers, and returns that group. Messages from before `since` are
    /// usually left for later. `informed` are the servers that it has already talked to in this round.
    fn replicate_to_group(&mut self, leader: NodeId, since: u32, informed: u32) -> u32 {
        let sizes = [1, 2, self.quorum_size(), usize::from(self.threats.servers)];
        let size = sizes[self.random.weighted_index(&self.style.reach).unwrap_or(0)];
        // Former leaders are the most likely to have entries that must be replaced.
        let preferred = match self.random.below(10) {
            0..=3 => self.walk().cluster.observer.led,
            4..=6 => !informed,
            _ => 0,
        };

        let exchange = Exchange {
            group: self.group_by(leader, size, |_, node| preferred >> node.slot() & 1 == 0),
            since: if self.random.percent(chance::INCLUDE_WHOLE_ROUND) { self.round_began } else { since },
            holds_acks_for: self.random.percent(chance::HOLD_ACKS).then_some(leader),
            limit: if self.random.percent(chance::CUT_SHORT) {
                1 + self.random.below(MAX_BRIEF_DELIVERIES)
            } else {
                MAX_DELIVERIES
            },
        };
        self.exchange(exchange, |_| false);
        exchange.group
    }

    /// Delivers messages within a group until there are none left or `is_done` returns true.
    fn exchange(
        &mut self,
        Exchange { group, since, holds_acks_for, limit }: Exchange,
        is_done: impl Fn(&Self) -> bool,
    ) {
        let shuffles = self.random.percent(chance::SHUFFLE);
        let loses_replies = self.random.percent(self.style.lose_replies);

        for _ in 0..limit {
            let walk = &self.path.walk;
            let is_unheard = |flight: &Flight<P::Message>| match &flight.body {
                Body::Protocol(message) => {
                    holds_acks_for.map(Addr::Server) == Some(flight.to) && !message.refuses()
                }
                Body::Reply { .. } => loses_replies,
                Body::Request(_) | Body::Register(_) => false,
            };
            let wanted = |flight: &Flight<P::Message>| {
                flight.id >= since && self.path.may_deliver(group, flight) && !is_unheard(flight)
            };
            let next = if shuffles { walk.any(self.random, wanted) } else { walk.first(wanted) };
            let Some(id) = next else { return };

            if !self.hold_back(id) && (!self.deliver(id) || is_done(self)) {
                return;
            }
        }
    }

    /// Sometimes delivers a few messages from earlier rounds, most of them to or from `node`, and their replies.
    fn deliver_late(&mut self, node: NodeId) {
        self.release_during_round();
        if !self.random.percent(self.style.late) {
            return;
        }

        let is_to_node = self.random.percent(chance::LATE_TO_SERVER);
        for _ in 0..=self.random.below(MAX_LATE_MESSAGES) {
            let walk = &self.path.walk;
            let began = self.round_began;
            let is_late =
                |flight: &Flight<P::Message>| flight.id < began && self.path.may_deliver(ALL_SERVERS, flight);
            let involves = |flight: &Flight<P::Message>| {
                (if is_to_node { flight.to } else { flight.from }) == Addr::Server(node)
            };

            // Most late messages are of the kind that was broadcast, so choose the kind first.
            let mut kinds: Vec<_> = walk
                .cluster
                .sim
                .each_flight()
                .filter(|one| is_late(one) && involves(one))
                .map(|one| one.body.kind())
                .collect();
            kinds.sort_unstable();
            kinds.dedup();
            let next = match self
                .random
                .pick(&kinds)
                .filter(|_| self.random.percent(chance::LATE_INVOLVES_SERVER))
            {
                Some(kind) => {
                    walk.any(self.random, |one| is_late(one) && involves(one) && one.body.kind() == *kind)
                }
                None => walk.any(self.random, is_late),
            };

            let Some(id) = next else { return };
            let with_reply = self.random.percent(chance::LATE_REPLY);
            self.deliver_old(id, with_reply);
        }
    }

    /// Confronts a re-elected leader with the messages that it sent and was sent during its earlier terms.
    fn deliver_from_earlier_terms(&mut self, leader: NodeId) {
        let began = self.round_began;
        let endpoint = Addr::Server(leader);

        if self.random.percent(chance::ANNOUNCE_TERM) {
            // The servers that didn't take part in the election first learn of the new term.
            let term = self.walk().status(leader).map(|status| status.term);
            let is_behind = |node: NodeId| self.walk().status(node).is_some_and(|one| Some(one.term) < term);
            for node in self.walk().servers(is_behind) {
                let is_news = |one: &Flight<P::Message>| {
                    one.id >= began && (one.from, one.to) == (endpoint, Addr::Server(node))
                };
                self.walk().first(is_news).map(|id| self.deliver(id));
            }
        }

        let misleading: Vec<_> =
            self.path.acks.misleading(self.walk()).filter(|(_, to)| *to == leader).collect();
        for (id, _) in misleading {
            self.deliver(id);
        }

        for _ in 0..MAX_OLD_MESSAGES {
            let walk = &self.path.walk;
            let is_old = |one: &Flight<P::Message>| {
                one.id < began
                    && [one.from, one.to].contains(&endpoint)
                    && self.path.may_deliver(ALL_SERVERS, one)
            };
            let Some(id) = walk.any(self.random, is_old) else { return };
            self.deliver_old(id, true);
        }
    }

    /// Delivers a message from an earlier round and perhaps the reply to it, noting if that has an effect.
    fn deliver_old(&mut self, id: u32, with_reply: bool) {
        let reply = self.walk().cluster.sim.sent();
        let is_stale = self.is_stale(id);
        self.deliver(id);

        if with_reply && self.walk().cluster.sim.sent() == reply + 1 {
            let before = self.states();
            self.deliver(reply);
            self.path.stale_effects += u32::from(is_stale && self.states() != before);
        }
    }

    /// Whether a message is from an earlier term than its sender is in now.
    fn is_stale(&self, id: u32) -> bool {
        self.walk().cluster.sim.each_flight().any(|flight| match (flight.from, &flight.body) {
            (Addr::Server(from), Body::Protocol(message)) if flight.id == id => {
                self.walk().status(from).is_some_and(|status| message.term() < status.term)
            }
            _ => false,
        })
    }

    /// Returns the hashes of the running servers' states.
    fn states(&self) -> Vec<u64> {
        self.walk()
            .servers(|_| true)
            .into_iter()
            .filter_map(|node| Some(self.walk().status(node)?.state_hash))
            .collect()
    }

    /// Delivers a message, and tells the frontier how the recipient reacted.
    fn deliver(&mut self, id: u32) -> bool {
        if self.is_over() {
            return false;
        }

        let walk = &mut self.path.walk;
        if self.random.percent(self.style.duplicate) {
            walk.with_message(Some(id), Move::Duplicate);
        }

        let arrival = walk.cluster.sim.each_flight().find(|flight| flight.id == id).and_then(|flight| {
            let (Addr::Server(node), Body::Protocol(message)) = (flight.to, &flight.body) else {
                return None;
            };
            Some((flight.from, node, message.clone(), walk.status(node)?))
        });

        let reply = walk.cluster.sim.sent();
        let is_delivered = walk.with_message(Some(id), Move::Deliver);
        if let Some((sender, node, message, before)) = arrival.filter(|_| is_delivered) {
            self.path.acks.note(&self.path.walk, node, sender, before, reply);
            self.frontier.note_reaction(self.path, node, &message, before);
        }
        is_delivered
    }
}

/// Draws the probabilities for the explorer's ordinary moves. For a built-in protocol, the rule that is switched
/// off says which messages need to be late or duplicated. Here each schedule has to guess.
fn prepare_wandering<P: Protocol>(
    walk: &mut Walk<P>,
    threats: Threats,
    setting: &Setting,
    random: &mut Random,
) {
    let mut kinds = |percent: u32| {
        let set = (0..P::spec().kinds.len())
            .filter(|_| random.percent(chance::KIND_SINGLED_OUT))
            .fold(0, |set, kind| set | 1 << kind);
        if random.percent(percent) { set } else { 0 }
    };
    (walk.late_kinds, walk.duplicated_kinds) =
        (kinds(chance::SOME_KINDS_LATE), kinds(chance::SOME_KINDS_DUPLICATED));
    walk.needs_reads = threats.has_clients && random.percent(chance::FAVOUR_READS);

    let setting = Setting {
        clock: Clock::Still,
        late_kinds: walk.late_kinds,
        needs_crashes: random.percent(chance::FAVOUR_CRASHES),
        needs_rivals: random.percent(chance::FAVOUR_RIVALS),
        ..setting.clone()
    };
    walk.mix = Mix::draw(random, &setting, false);

    for (start, weight) in STARTS.iter().zip(&mut walk.mix.starts) {
        let is_allowed = match start {
            Start::Crash | Start::RestartLeader | Start::Blackout => threats.has_restarts,
            Start::Submit => threats.has_clients,
            Start::Probe => false,
            _ => true,
        };
        *weight *= u32::from(is_allowed);
    }
}
