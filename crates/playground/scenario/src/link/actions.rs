//! Encodes and decodes actions and the servers, clients and messages they refer to. The tag numbers are
//! frozen, so new variants must be added at the end.

use super::coder::{Coder, Context};
use super::contexts::*;
use super::{DecodeResult, Invalid, prose::TextKind};
use crate::limits;
use protocol::{ClientId, NodeId, NodeSet, Op, TimerId};
use sim::{Action, Change, Filter, Kind, Link, MessageRef, Place, Target};
use std::sync::Arc;

impl Coder<'_> {
    pub(super) fn put_action(&mut self, action: &Action) {
        match action {
            Action::Submit { client, to, op } => self.put_submit(*client, *to, op),
            Action::Crash(target) => self.put_server_action(1, *target),
            Action::Restart(target) => self.put_server_action(2, *target),
            Action::Pause(target) => self.put_server_action(3, *target),
            Action::Resume(target) => self.put_server_action(4, *target),
            Action::Sync(target) => self.put_server_action(5, *target),
            Action::Wipe(target) => self.put_server_action(6, *target),
            Action::Clock { node, rate } => {
                self.put_server_action(7, *node);
                self.put_chance(RATE, *rate);
            }
            Action::Cut { from, to, both } => {
                self.put_ends(8, *from, *to);
                self.flag(BOTH, *both);
            }
            Action::Restore { a, b } => self.put_ends(9, *a, *b),
            Action::Partition(groups) => {
                self.put_action_tag(10);
                self.put_groups(groups);
            }
            Action::Heal => self.put_action_tag(11),
            Action::Network { ends, link } => self.put_network(*ends, *link),
            Action::Fire { node, timer } => {
                self.put_server_action(14, *node);
                self.choice(TIMER, 64, timer.0);
            }
            Action::HoldMessages(filter) => self.put_filter_action(15, filter),
            Action::ReleaseMessages(filter) => self.put_filter_action(16, filter),
            Action::HoldTimers(whose) => self.put_timer_action(17, *whose),
            Action::ReleaseTimers(whose) => self.put_timer_action(18, *whose),
            Action::Deliver(message) => self.put_message_action(19, message),
            Action::Drop(message) => self.put_message_action(20, message),
            Action::Duplicate(message) => self.put_message_action(21, message),
            Action::Delay(message, span) => {
                self.put_message_action(22, message);
                self.put_span(*span);
            }
            Action::Transfer { from, to } => {
                self.put_server_action(23, *from);
                self.put_target(*to);
            }
            Action::Snapshot(target) => self.put_server_action(24, *target),
            Action::Change { change, at } => self.put_change(change, *at),
            Action::SetClock { node, by, back } => {
                self.put_server_action(28, *node);
                self.flag(BACK, *back);
                self.put_span(*by);
            }
            Action::Disk { node, takes } => {
                self.put_server_action(29, *node);
                self.put_disk(*takes);
            }
            Action::Damage { node, index } => {
                self.put_server_action(31, *node);
                self.number(INDEX, *index);
            }
            Action::PauseFor(target, length) => {
                self.put_server_action(32, *target);
                self.put_span(*length);
            }
            Action::HoldMessagesFor(filter, length) => {
                self.put_filter_action(33, filter);
                self.put_span(*length);
            }
            Action::Retry(client) => self.put_retry(*client),
            Action::AutoRetry(is_on) => self.put_action_tag(if *is_on { 35 } else { 36 }),
        }
    }

    pub(super) fn take_action(&mut self) -> DecodeResult<Action> {
        Ok(match self.action_tag(0) {
            0 => {
                let client = self.take_client();
                let to = self.take_maybe_target(SUBMIT_TO)?;
                Action::Submit { client, to, op: self.take_op()? }
            }
            1 => Action::Crash(self.take_target()?),
            2 => Action::Restart(self.take_target()?),
            3 => Action::Pause(self.take_target()?),
            4 => Action::Resume(self.take_target()?),
            5 => Action::Sync(self.take_target()?),
            6 => Action::Wipe(self.take_target()?),
            7 => Action::Clock { node: self.take_target()?, rate: self.take_chance(RATE)? },
            8 => {
                let (from, to) = self.take_ends()?;
                Action::Cut { from, to, both: self.flag(BOTH, false) }
            }
            9 => {
                let (a, b) = self.take_ends()?;
                Action::Restore { a, b }
            }
            10 => Action::Partition(self.take_groups()?),
            11 => Action::Heal,
            12 => Action::Network { ends: None, link: self.take_link()? },
            13 => Action::Network { ends: Some(self.take_ends()?), link: self.take_link()? },
            14 => Action::Fire { node: self.take_target()?, timer: TimerId(self.choice(TIMER, 64, 0)) },
            15 => Action::HoldMessages(self.take_filter()?),
            16 => Action::ReleaseMessages(self.take_filter()?),
            17 => Action::HoldTimers(self.take_maybe_target(WHOSE_TIMERS)?),
            18 => Action::ReleaseTimers(self.take_maybe_target(WHOSE_TIMERS)?),
            19 => Action::Deliver(self.take_message()?),
            20 => Action::Drop(self.take_message()?),
            21 => Action::Duplicate(self.take_message()?),
            22 => Action::Delay(self.take_message()?, self.take_span()?),
            23 => Action::Transfer { from: self.take_target()?, to: self.take_target()? },
            24 => Action::Snapshot(self.take_target()?),
            25 => self.take_change(|coder| coder.take_target().map(Change::Add))?,
            26 => self.take_change(|coder| coder.take_target().map(Change::Remove))?,
            27 => self.take_change(|coder| coder.take_targets().map(Change::To))?,
            28 => {
                let node = self.take_target()?;
                let back = self.flag(BACK, false);
                Action::SetClock { node, by: self.take_span()?, back }
            }
            29 => Action::Disk { node: self.take_target()?, takes: self.take_disk()? },
            30 => self.take_change(|coder| coder.take_target().map(Change::Learn))?,
            31 => Action::Damage { node: self.take_target()?, index: self.number(INDEX, 0) },
            32 => Action::PauseFor(self.take_target()?, self.take_span()?),
            33 => Action::HoldMessagesFor(self.take_filter()?, self.take_span()?),
            34 => Action::Retry(self.take_client()),
            35 => Action::AutoRetry(true),
            36 => Action::AutoRetry(false),
            _ => return Err(Invalid("unknown action")),
        })
    }

    fn put_submit(&mut self, client: ClientId, to: Option<Target>, op: &Op) {
        self.put_action_tag(0);
        self.put_client(client);
        self.put_maybe_target(SUBMIT_TO, to);
        self.put_op(op);
    }

    fn put_retry(&mut self, client: ClientId) {
        self.put_action_tag(34);
        self.put_client(client);
    }

    fn put_timer_action(&mut self, tag: u8, whose: Option<Target>) {
        self.put_action_tag(tag);
        self.put_maybe_target(WHOSE_TIMERS, whose);
    }

    fn put_network(&mut self, ends: Option<(Place, Place)>, link: Link) {
        match ends {
            None => self.put_action_tag(12),
            Some((a, b)) => self.put_ends(13, a, b),
        }
        self.put_link(link);
    }

    fn put_change(&mut self, change: &Change, at: Target) {
        match change {
            Change::Add(target) => self.put_server_action(25, *target),
            Change::Learn(target) => self.put_server_action(30, *target),
            Change::Remove(target) => self.put_server_action(26, *target),
            Change::To(targets) => {
                self.put_action_tag(27);
                self.put_targets(targets);
            }
        }

        self.put_maybe_target(ASKED, Some(at).filter(|at| *at != Target::Leader));
    }

    fn take_change(&mut self, what: impl FnOnce(&mut Self) -> DecodeResult<Change>) -> DecodeResult<Action> {
        let change = what(self)?;
        Ok(Action::Change { change, at: self.take_maybe_target(ASKED)?.unwrap_or(Target::Leader) })
    }

    /// Decodes the initial membership of the cluster.
    pub(super) fn take_members(&mut self) -> DecodeResult<NodeSet> {
        let bits = self.number(MEMBERS, 0);
        let named = (1..=limits::SERVERS).map(NodeId).filter(|node| bits >> node.slot() & 1 == 1);
        Some(NodeSet::of(named))
            .filter(|members| members.bits() == bits)
            .ok_or(Invalid("invalid member list"))
    }

    fn action_tag(&mut self, tag: u8) -> u8 {
        let before = ACTION_AFTER.after(usize::from(self.memory.action.min(31)));
        let tag = self.choice_by([ACTION, before], 64, tag);
        self.memory.action = tag;
        tag
    }

    fn put_action_tag(&mut self, tag: u8) {
        self.action_tag(tag);
    }

    fn put_server_action(&mut self, tag: u8, target: Target) {
        self.action_tag(tag);
        self.put_target(target);
    }

    fn put_ends(&mut self, tag: u8, from: Place, to: Place) {
        self.action_tag(tag);
        self.put_place(from);
        self.put_place(to);
    }

    fn take_ends(&mut self) -> DecodeResult<(Place, Place)> {
        Ok((self.take_place()?, self.take_place()?))
    }

    fn put_filter_action(&mut self, tag: u8, filter: &Filter) {
        self.action_tag(tag);
        self.put_filter(filter);
    }

    fn put_message_action(&mut self, tag: u8, message: &MessageRef) {
        self.action_tag(tag);
        self.put_message(message);
    }

    pub(super) fn put_op(&mut self, op: &Op) {
        let (tag, key, values): (u8, &str, &[&Arc<str>]) = match op {
            Op::Set { key, value } => (0, key, &[value]),
            Op::Get { key } => (1, key, &[]),
            Op::Append { key, value } => (2, key, &[value]),
            Op::Cas { key, old, new } => (3, key, &[old, new]),
            Op::Incr { key } => (4, key, &[]),
            Op::Sync { key } => (5, key, &[]),
        };

        self.choice(OP, 64, tag);
        self.put_text(TextKind::Key, key);
        values.iter().for_each(|value| self.put_text(TextKind::Value, value));
    }

    pub(super) fn take_op(&mut self) -> DecodeResult<Op> {
        let tag = self.choice(OP, 64, 0);
        let key = self.take_text(TextKind::Key)?.into();
        let mut value = || self.take_text(TextKind::Value).map(Arc::from);
        Ok(match tag {
            0 => Op::Set { key, value: value()? },
            1 => Op::Get { key },
            2 => Op::Append { key, value: value()? },
            3 => Op::Cas { key, old: value()?, new: value()? },
            4 => Op::Incr { key },
            5 => Op::Sync { key },
            _ => return Err(Invalid("unknown operation")),
        })
    }

    /// Encodes a partition. Most partitions list numbered servers in ascending order, so it's enough to write
    /// each server's group number, which is at most one more than the highest so far. Any other partition is
    /// written endpoint by endpoint.
    fn put_groups(&mut self, groups: &[Vec<Place>]) {
        match self.ascending(groups) {
            Some(of) => {
                self.flag(GROUP_FORM, true);
                let mut named = 0;
                for group in of {
                    self.choice(GROUP, (named + 2).min(64), group);
                    named = named.max(group);
                }
            }
            None => {
                self.flag(GROUP_FORM, false);
                self.number(GROUPS, groups.len() as u64);
                for group in groups {
                    self.number(GROUP_SIZE, group.len() as u64);
                    group.iter().for_each(|place| self.put_place(*place));
                }
            }
        }
    }

    fn take_groups(&mut self) -> DecodeResult<Vec<Vec<Place>>> {
        let mut groups = Vec::new();
        if self.flag(GROUP_FORM, false) {
            let mut named = 0;
            for number in 1..=self.memory.servers {
                let group = self.choice(GROUP, named + 2, 0);
                if group > named {
                    groups.push(Vec::new());
                    named = group;
                }
                if let Some(group) = usize::from(group).checked_sub(1).and_then(|group| groups.get_mut(group))
                {
                    group.push(Place::Server(Target::Node(NodeId(number))));
                }
            }
            return Ok(groups);
        }

        for _ in 0..self.number(GROUPS, 0).min(24) {
            let size = self.number(GROUP_SIZE, 0).min(24);
            groups.push((0..size).map(|_| self.take_place()).collect::<DecodeResult<Vec<_>>>()?);
        }
        Ok(groups)
    }

    /// Returns each server's group number (from 1, or 0 if it isn't listed), or `None` if those numbers
    /// wouldn't reproduce the partition exactly.
    fn ascending(&self, groups: &[Vec<Place>]) -> Option<Vec<u8>> {
        let mut group_of = vec![0; usize::from(self.memory.servers)];

        // Servers must ascend within each group, and the groups' first servers must ascend too.
        let mut previous_first = 0;
        for (group, members) in (1_u8..).zip(groups) {
            let mut previous = 0;
            for place in members {
                let Place::Server(Target::Node(node)) = place else { return None };
                let slot = group_of.get_mut(usize::from(node.0).checked_sub(1)?)?;
                if node.0 <= previous || *slot != 0 || (previous == 0 && node.0 <= previous_first) {
                    return None;
                }
                previous_first = if previous == 0 { node.0 } else { previous_first };
                (*slot, previous) = (group, node.0);
            }
            if previous == 0 {
                return None;
            }
        }

        Some(group_of)
    }

    /// Encodes a reference to a message in flight, using the previous message's kind and receiver as context.
    pub(super) fn put_message(&mut self, message: &MessageRef) {
        self.kind(message.kind);
        self.put_link_ends(message.from, message.to);
        self.number(NTH, u64::from(message.nth.saturating_sub(1)));
    }

    pub(super) fn take_message(&mut self) -> DecodeResult<MessageRef> {
        let kind = self.kind(Kind::Request);
        let (from, to) = self.take_link_ends()?;
        let nth =
            u16::try_from(self.number(NTH, 0) + 1).map_err(|_| Invalid("message number out of range"))?;
        Ok(MessageRef { kind, from, to, nth })
    }

    fn kind(&mut self, kind: Kind) -> Kind {
        let code = match kind {
            Kind::Request => 0,
            Kind::Reply => 1,
            Kind::Protocol(index) => index.saturating_add(2),
        };

        let before = KIND_AFTER.after(usize::from(self.memory.kind));
        let code = self.choice_by([KIND, before], 64, code);
        self.memory.kind = code;

        match code {
            0 => Kind::Request,
            1 => Kind::Reply,
            code => Kind::Protocol(code - 2),
        }
    }

    fn put_link_ends(&mut self, from: Place, to: Place) {
        if let (Place::Server(Target::Node(from)), Place::Server(Target::Node(to))) = (from, to) {
            self.flag(ENDS, false);
            self.nodes(from.0.saturating_sub(1), to.0.saturating_sub(1));
        } else {
            self.flag(ENDS, true);
            self.put_place(from);
            self.put_place(to);
        }
    }

    fn take_link_ends(&mut self) -> DecodeResult<(Place, Place)> {
        if self.flag(ENDS, false) {
            return self.take_ends();
        }
        let (from, to) = self.nodes(0, 0);
        let place = |slot: u8| Place::Server(Target::Node(NodeId(slot + 1)));
        Ok((place(from), place(to)))
    }

    /// Codes two distinct servers as zero-based slots. The second is numbered among the remaining servers.
    fn nodes(&mut self, from: u8, to: u8) -> (u8, u8) {
        let servers = self.memory.servers;
        let from = self.choice_by([FROM, FROM_AFTER.after(usize::from(self.memory.to))], servers, from);
        let other = to - u8::from(to > from);
        let other = self.choice_by([TO, TO_AFTER.after(usize::from(from))], servers.saturating_sub(1), other);
        let to = other + u8::from(other >= from);

        self.memory.to = to.min(15);
        (from, to)
    }

    pub(super) fn put_filter(&mut self, filter: &Filter) {
        if self.flag(FILTER, filter.kind.is_some()) {
            self.kind(filter.kind.unwrap_or(Kind::Request));
        }
        for (context, end) in [(FILTER.after(1), filter.from), (FILTER.after(2), filter.to)] {
            self.flag(context, end.is_some());
            if let Some(end) = end {
                self.put_place(end);
            }
        }
    }

    pub(super) fn take_filter(&mut self) -> DecodeResult<Filter> {
        let kind = if self.flag(FILTER, false) { Some(self.kind(Kind::Request)) } else { None };
        let from = if self.flag(FILTER.after(1), false) { Some(self.take_place()?) } else { None };
        let to = if self.flag(FILTER.after(2), false) { Some(self.take_place()?) } else { None };
        Ok(Filter { kind, from, to })
    }

    pub(super) fn put_place(&mut self, place: Place) {
        match place {
            Place::Server(target) => {
                self.flag(PLACE, false);
                self.put_target(target);
            }
            Place::Client(client) => {
                self.flag(PLACE, true);
                self.put_client(client);
            }
        }
    }

    pub(super) fn take_place(&mut self) -> DecodeResult<Place> {
        if self.flag(PLACE, false) {
            return Ok(Place::Client(self.take_client()));
        }
        self.take_target().map(Place::Server)
    }

    pub(super) fn put_client(&mut self, client: ClientId) {
        self.choice(CLIENT, self.memory.clients, client.0.saturating_sub(1));
    }

    pub(super) fn take_client(&mut self) -> ClientId {
        ClientId(self.choice(CLIENT, self.memory.clients, 0) + 1)
    }

    pub(super) fn put_targets(&mut self, targets: &[Target]) {
        self.number(MEMBERS, targets.len() as u64);
        targets.iter().for_each(|target| self.put_target(*target));
    }

    pub(super) fn take_targets(&mut self) -> DecodeResult<Vec<Target>> {
        let count = self.number(MEMBERS, 0).min(u64::from(limits::SERVERS));
        (0..count).map(|_| self.take_target()).collect()
    }

    pub(super) fn put_target(&mut self, target: Target) {
        match target {
            Target::Node(node) => {
                self.choice(TARGET, 64, 0);
                self.choice(NODE, self.memory.servers, node.0.saturating_sub(1));
            }
            Target::Leader => {
                self.choice(TARGET, 64, 1);
            }
            Target::Follower(k) => {
                self.choice(TARGET, 64, 2);
                self.choice(FOLLOWER, 64, k);
            }
            Target::LastCrashed => {
                self.choice(TARGET, 64, 3);
            }
        }
    }

    pub(super) fn take_target(&mut self) -> DecodeResult<Target> {
        Ok(match self.choice(TARGET, 64, 0) {
            0 => Target::Node(NodeId(self.choice(NODE, self.memory.servers, 0) + 1)),
            1 => Target::Leader,
            2 => Target::Follower(self.choice(FOLLOWER, 64, 0)),
            3 => Target::LastCrashed,
            _ => return Err(Invalid("unknown server")),
        })
    }

    pub(super) fn put_maybe_target(&mut self, context: Context, target: Option<Target>) {
        self.flag(context, target.is_some());
        if let Some(target) = target {
            self.put_target(target);
        }
    }

    pub(super) fn take_maybe_target(&mut self, context: Context) -> DecodeResult<Option<Target>> {
        if self.flag(context, false) { self.take_target().map(Some) } else { Ok(None) }
    }
}
