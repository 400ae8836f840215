//! Records a run as it happens.
//!
//! [`Trace`] is a [`Watch`] that appends rows for each event. It also grades how important the event is, so
//! that playback can skip routine traffic, and updates the run's fingerprint.

use super::colours::TermColours;
use super::requests::Requests;
use super::rows::{DiskRow, ForRead, LaneRow, Mark, MarkKind, MessageRow, Quorum, Record};
use super::series::Series;
use crate::{Addr, Body, Event, Fate, Flight, Loss, Sim, Watch, What};
use protocol::{
    Answer, Digest, Durable, Fact, Firing, Grade, Index, Message, NodeId, Observer, Protocol, ProtocolSpec,
    ReadCheck, RoleKind, Status, Term, Time, Verdict,
};
use std::ops::Range;

/// The recorded history of a run so far.
#[derive(Clone, Debug)]
pub struct Trace {
    /// The number of server lanes. Client lanes come after them.
    pub servers: u8,
    /// Every event, indexed by position.
    pub records: Vec<Record>,
    /// Every rule firing, in order.
    pub firings: Vec<Series>,
    /// Every message, indexed by id.
    pub messages: Vec<MessageRow>,
    /// Every change in the appearance of a lane, in order.
    pub lanes: Vec<LaneRow>,
    /// Every mark, in order.
    pub marks: Vec<Mark>,
    /// The events that appended log entries which weren't yet on disk when the event ended.
    unwritten: Vec<u32>,
    /// What the servers did with the clients' requests.
    pub requests: Requests,
    /// Every time that a server's disk became busy or idle, in order.
    pub disks: Vec<DiskRow>,
    /// Every role change of a running server: the event, the server, and the old and new role.
    role_changes: Vec<(u32, NodeId, [u8; 2])>,
    /// Every majority that was counted, in order.
    pub quorums: Vec<Quorum>,
    /// The positions of the events worth showing: all non-routine events, and the start of each heartbeat
    /// round.
    pub moments: Vec<u32>,
    /// The longest time any message was in flight, in microseconds. A window has to look back this far.
    pub longest_flight: u64,
    colours: TermColours,
    spec: &'static ProtocolSpec,
    /// The running hash behind the fingerprints.
    digest: Digest,
    /// The importance of the current event so far.
    grade: Grade,
    /// Whether the current event has sent a message.
    sent_any: bool,
    /// Whether the current event delivers routine keep-alive traffic.
    is_heartbeat: bool,
    /// The message that the current event delivers, and the last check for a read that it has reported.
    cause: Option<MessageRow>,
    read_check: Option<ReadCheck>,
    position: u32,
    at: Time,
    lane_states: Vec<LaneState>,
}

/// The most recently recorded state of a lane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct LaneState {
    row: LaneRow,
    status: Status,
    is_writing: bool,
}

impl Trace {
    /// Creates an empty trace.
    pub fn new(spec: &'static ProtocolSpec, servers: u8) -> Trace {
        Trace {
            spec,
            servers,
            records: Vec::new(),
            firings: Vec::new(),
            messages: Vec::new(),
            lanes: Vec::new(),
            marks: Vec::new(),
            unwritten: Vec::new(),
            requests: Requests::default(),
            disks: Vec::new(),
            role_changes: Vec::new(),
            quorums: Vec::new(),
            moments: Vec::new(),
            longest_flight: 0,
            colours: TermColours::default(),
            digest: Digest::default(),
            grade: Grade::Routine,
            sent_any: false,
            is_heartbeat: false,
            cause: None,
            read_check: None,
            position: 0,
            at: Time(0),
            lane_states: (0..servers).map(|_| LaneState::default()).collect(),
        }
    }

    /// Downgrades the last event to routine, so that playback skips it.
    pub fn mark_last_routine(&mut self) {
        let Some(last) = self.records.last_mut() else { return };
        last.grade = Grade::Routine;
        let position = self.records.len() - 1;
        self.moments.pop_if(|moment| *moment as usize == position);
    }

    /// Returns the fingerprint of the first `position` events, or 0 if `position` is 0.
    pub fn fingerprint(&self, position: u32) -> u64 {
        let last =
            usize::try_from(position).ok().and_then(|position| self.records.get(position.checked_sub(1)?));
        last.map_or(0, |record| record.fingerprint)
    }

    /// Returns the rule firings of some events, as they are stored.
    pub fn series_in(&self, events: Range<u32>) -> &[Series] {
        let first_row = |event: u32| {
            self.records.get(event as usize).map_or(self.firings.len(), |record| record.firings_from as usize)
        };
        &self.firings[first_row(events.start)..first_row(events.end)]
    }

    /// Iterates over the rule firings of an event.
    pub fn firings_of(&self, position: u32) -> impl DoubleEndedIterator<Item = (NodeId, Firing)> {
        self.series_in(position..position + 1).iter().flat_map(Series::firings)
    }

    /// Whether all log entries that an event appended were on disk by the end of that event.
    pub fn is_written(&self, position: u32) -> bool {
        self.unwritten.binary_search(&position).is_err()
    }

    /// Returns the sequence number and answer that a message carries, if it is a reply to a client.
    pub fn answer_in(&self, message: usize) -> Option<(u32, &Answer)> {
        self.requests.answer_in(message).map(|row| (row.seq, &row.answer))
    }

    /// Returns the servers whose role changed in an event, each with its old and new [`Status::role`].
    pub fn role_changes_of(&self, position: u32) -> impl Iterator<Item = (NodeId, [u8; 2])> {
        let first = self.role_changes.partition_point(|(event, ..)| *event < position);
        let changes = self.role_changes[first..].iter().take_while(move |(event, ..)| *event == position);
        changes.map(|(_, node, roles)| (*node, *roles))
    }

    /// Returns the kind of role that a server had at a position.
    pub fn role_at(&self, node: NodeId, position: u32) -> RoleKind {
        let rows = &self.lanes[..self.lanes.partition_point(|row| row.position < position)];
        rows.iter().rfind(|row| row.lane + 1 == node.0).map_or(RoleKind::Idle, LaneRow::kind)
    }

    /// Returns the number of events up to and including time `at`.
    pub fn events_by(&self, at: Time) -> u32 {
        count(self.records.partition_point(|record| record.at <= at))
    }

    /// Truncates the trace to the position of `sim`, so that the run can continue differently from there.
    pub fn cut<P: Protocol>(&mut self, sim: &Sim<P>) {
        let position = sim.position();

        if let Some(first) = self.records.get(position as usize) {
            self.firings.truncate(first.firings_from as usize);
        }
        self.records.truncate(position as usize);
        self.digest = Digest::from(self.fingerprint(position));

        let sent = self.messages.partition_point(|message| message.sent_in < position);
        self.messages.truncate(sent);
        self.requests.truncate(position);
        self.disks.truncate(self.disks.partition_point(|row| row.position < position));
        self.role_changes.truncate(self.role_changes.partition_point(|(event, ..)| *event < position));
        for (_, flight) in sim.flights.iter() {
            self.messages[flight.id as usize].end = None;
        }

        self.lanes.truncate(self.lanes.partition_point(|row| row.position < position));
        self.marks.truncate(self.marks.partition_point(|mark| mark.position < position));
        self.unwritten.truncate(self.unwritten.partition_point(|event| *event < position));
        self.quorums.truncate(self.quorums.partition_point(|quorum| quorum.position < position));
        self.moments.truncate(self.moments.partition_point(|moment| *moment < position));
        self.colours.truncate(position);

        for (slot, state) in self.lane_states.iter_mut().enumerate() {
            *state = lane_state(sim, slot);
        }
    }

    /// Returns a term's colour from 1 to 8, or 0 for term 0.
    pub fn colour(&self, term: Term) -> u8 {
        self.colours.of(term)
    }

    fn colour_term(&mut self, term: Term) {
        self.colours.add(term, self.position, self.lane_states.iter().map(|state| state.row.term));
    }

    /// Returns an endpoint's lane. The servers come first, followed by the clients.
    pub fn lane(&self, endpoint: Addr) -> u8 {
        match endpoint {
            Addr::Server(node) => node.0 - 1,
            Addr::Client(client) => self.servers + client.0 - 1,
        }
    }

    /// Whether a message is keep-alive traffic. The first of its kind on a link in each term doesn't count.
    fn is_routine<M: Message>(&self, message: &M, from: u8, to: u8) -> bool {
        let (kind, term) = (message.kind(), message.term());
        let same = |row: &&MessageRow| (row.from, row.to, row.kind) == (from, to, kind);
        message.is_routine()
            && self.messages.iter().rev().take(LOOK_BACK).find(same).is_some_and(|row| row.term == term)
    }

    /// Returns what a message that is sent in the current event does for a read.
    fn part_in_read<M>(&self, body: &Body<M>) -> Option<ForRead> {
        let is_asked = self.cause.is_some_and(|cause| cause.for_read == Some(ForRead::Question));
        match (body, self.read_check) {
            (Body::Protocol(_), Some(ReadCheck::Asking(_))) => Some(ForRead::Question),
            (Body::Protocol(_), _) if is_asked => Some(ForRead::Reply),
            (Body::Reply { .. }, Some(ReadCheck::Leased)) => Some(ForRead::Lease),
            _ => None,
        }
    }

    fn mark(&mut self, lane: u8, kind: MarkKind, value: u64) {
        let value = u32::try_from(value).unwrap_or(u32::MAX);
        self.marks.push(Mark { at: self.at, position: self.position, lane, kind, value });
    }

    /// Raises the current event's importance to at least `grade`.
    fn raise(&mut self, grade: Grade) {
        self.grade = self.grade.max(grade);
    }

    /// Records how a server has changed since it was last examined.
    fn record_changes<P: Protocol>(&mut self, sim: &Sim<P>, slot: usize) {
        let before = self.lane_states[slot];
        let mut after = lane_state(sim, slot);
        let lane = after.row.lane;

        // The time and position are copied so that they don't count as a difference.
        after.row.at = before.row.at;
        after.row.position = before.row.position;
        if after.row != before.row || self.position == 0 {
            after.row.at = self.at;
            after.row.position = self.position;
            self.colour_term(after.row.term);
            self.lanes.push(after.row);
            self.raise(Grade::Notable);
        }

        let alive = (before.row.flags | after.row.flags) & LaneRow::DOWN == 0;
        if alive && self.position > 0 && after.status.role != before.status.role {
            let roles = [before.status.role, after.status.role];
            self.role_changes.push((self.position, NodeId(lane + 1), roles));
        }

        if alive && after.status.commit > before.status.commit && after.row.role == LEADING {
            self.mark(lane, MarkKind::Committed, after.status.commit);
        }
        if alive && after.status.applied > before.status.applied {
            self.mark(lane, MarkKind::Applied, after.status.applied);
        }
        if alive && after.status.last > before.status.last {
            self.mark(lane, MarkKind::Appended, after.status.last);
            self.unwritten.extend((!is_written(sim, slot, after.status.last)).then_some(self.position));
        }

        let toggled = (before.row.flags ^ after.row.flags) & LaneRow::PAUSED != 0;
        if alive && toggled {
            let is_paused = after.row.flags & LaneRow::PAUSED != 0;
            self.mark(lane, if is_paused { MarkKind::Paused } else { MarkKind::Resumed }, 0);
        }

        if after.is_writing != before.is_writing {
            self.disks.push(DiskRow {
                at: self.at,
                position: self.position,
                lane,
                is_writing: after.is_writing,
            });
        }

        let changed = Status { leader: None, ..before.status } != Status { leader: None, ..after.status };
        if changed {
            self.raise(Grade::Notable);
        }

        self.lane_states[slot] = after;
    }

    /// Mixes a server's state and disk into the fingerprint.
    fn digest_server<P: Protocol>(&mut self, sim: &Sim<P>, slot: usize) {
        let core = sim.machines()[slot].core.as_deref();
        let status = core.and_then(P::fingerprinted_status).unwrap_or(self.lane_states[slot].status);

        status.term.digest(&mut self.digest);
        self.digest.word(u64::from(status.role) << 8 | u64::from(self.lane_states[slot].row.flags));
        for word in [status.last, status.commit, status.applied, status.log_hash, status.state_hash] {
            self.digest.word(word);
        }
        sim.machines()[slot].disk.digest(&mut self.digest);
    }
}

/// The value of [`LaneRow::role`] for a leader.
const LEADING: u8 = 2;

/// How many messages to search for an earlier one of the same kind. On a busy network a routine message may
/// be mistaken for the first of its kind, which merely makes it visible.
const LOOK_BACK: usize = 256;

/// Whether the entry at `index` is on a server's disk. It can be there already even though writes are
/// pending.
fn is_written<P: Protocol>(sim: &Sim<P>, slot: usize, index: Index) -> bool {
    let machine = &sim.machines()[slot];
    let cell = || machine.core.as_deref()?.cells(&machine.disk, index, index).pop();
    machine.unsynced() == 0 || cell().is_some_and(|cell| cell.durable)
}

fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

/// Returns a server's current state, with the row's time and position left at zero.
fn lane_state<P: Protocol>(sim: &Sim<P>, slot: usize) -> LaneState {
    let machine = &sim.machines()[slot];
    let status = machine.core.as_deref().map(Protocol::status).unwrap_or_default();
    let kind = sim.spec().roles[usize::from(status.role)].kind;
    let role = (0..).zip(LaneRow::ROLES).find(|(_, other)| *other == kind).map_or(0, |(role, _)| role);

    let down = if machine.is_up() { 0 } else { LaneRow::DOWN };
    let flags = down | if machine.paused { LaneRow::PAUSED } else { 0 };
    let row =
        LaneRow { at: Time(0), position: 0, lane: machine.id.0 - 1, role, flags, term: status.acting_term };
    LaneState { row, status, is_writing: machine.unsynced() > 0 }
}

impl Observer for Trace {
    const RULES: bool = true;
    const FACTS: bool = true;

    fn rule(&mut self, node: NodeId, firing: Firing) {
        let from = self.records.last().map_or(0, |record| record.firings_from as usize);
        if !self.firings[from..].last_mut().is_some_and(|series| series.extend(node, firing)) {
            self.firings.push(Series { node, first: firing, count: 1 });
        }
    }

    fn fact(&mut self, node: NodeId, fact: Fact) {
        match fact {
            Fact::Led { term } => self.mark(node.0 - 1, MarkKind::Leads, u64::from(term.number)),
            Fact::Counted { index, servers } => {
                let position = self.position;
                let lane = node.0 - 1;
                self.quorums.push(Quorum { position, lane, index, servers, members: None });
            }
            Fact::Read { check, .. } => self.read_check = Some(check),
            Fact::Awaits { .. } | Fact::Ran { .. } => self.requests.note_fact(self.position, node, fact),
            Fact::TermAdopted { term } => self.colour_term(term),
            Fact::Appended { term, .. } => {
                self.colour_term(term);
                self.colours.note_logged(term, self.position);
            }
            Fact::Truncated { from } => self.mark(node.0 - 1, MarkKind::Truncated, from),
            Fact::Compacted { index } => self.mark(node.0 - 1, MarkKind::Compacted, index),
            Fact::Restored { index, .. } if self.position > 0 => {
                self.mark(node.0 - 1, MarkKind::Compacted, index);
            }
            _ => {}
        }
    }
}

impl<P: Protocol> Watch<P> for Trace {
    fn begin(&mut self, event: &Event) {
        self.position = event.position;
        self.at = event.at;
        self.grade = Grade::Routine;
        self.sent_any = false;
        self.is_heartbeat = false;
        self.cause = None;
        self.read_check = None;

        self.records.push(Record {
            at: event.at,
            what: event.what,
            grade: Grade::Routine,
            lane: event.place.map(|place| self.lane(place)),
            firings_from: count(self.firings.len()),
            fingerprint: 0,
        });

        // Links store fingerprints, so these tags must never change.
        let (tag, detail) = match event.what {
            What::Boot => (1, 0),
            What::Action(number) => (2, u64::from(number)),
            What::Refused(number) => (3, u64::from(number)),
            What::Delivered(id) => (4, u64::from(id)),
            What::Lost(id) => (5, u64::from(id)),
            What::Timer(_, timer) => (6, u64::from(timer.0)),
            What::Wrote(_, write) => (7, u64::from(write.0)),
            What::Waited(_) => (8, 0),
            What::Channel(a, b, opened) => {
                (9, u64::from(a.0) << 16 | u64::from(b.0) << 8 | u64::from(opened))
            }
            What::Ended(_) => (10, 0),
        };

        let lane = event.place.map_or(0, |endpoint| u64::from(self.lane(endpoint)) + 1);
        self.digest.word(event.at.0);
        self.digest.word(detail << 16 | lane << 8 | tag);
    }

    fn sent(&mut self, flight: &Flight<P::Message>, _covered: bool) {
        let from = self.lane(flight.from);
        let to = self.lane(flight.to);
        let refusal = matches!(&flight.body, Body::Protocol(message) if message.refuses());
        let (kind, reply, routine, term) = match &flight.body {
            Body::Protocol(message) => {
                let reply = self.spec.kinds[usize::from(message.kind())].reply;
                (message.kind(), reply, self.is_routine(message, from, to), message.term())
            }
            Body::Request(_) => (MessageRow::REQUEST, false, false, Term::default()),
            Body::Register(_) => (MessageRow::REGISTER, false, false, Term::default()),
            Body::Reply { .. } => (MessageRow::REPLY, true, false, Term::default()),
        };

        // The round that a read starts is news, but the heartbeats that repeat its question aren't.
        let for_read = self.part_in_read(&flight.body);
        let routine = routine && (for_read.is_none() || self.cause.is_none_or(|cause| cause.routine));

        self.colour_term(term);
        self.sent_any = true;
        if let (Addr::Server(node), Body::Reply { seq, answer, .. }) = (flight.from, &flight.body) {
            self.requests.note_answer(self.position, node, self.messages.len(), *seq, answer);
        }

        self.messages.push(MessageRow {
            from,
            to,
            kind,
            reply,
            routine,
            refusal,
            for_read,
            term,
            sent_at: flight.sent_at,
            sent_in: self.position,
            end: None,
        });
    }

    fn ended(&mut self, flight: &Flight<P::Message>, fate: Fate, at: Time) {
        if let Body::Protocol(message) = &flight.body {
            message.digest(&mut self.digest);
        }

        self.longest_flight = self.longest_flight.max((at - flight.sent_at).0);
        let position = self.position;
        let row = &mut self.messages[flight.id as usize];
        row.end = Some((at, position, fate));
        let routine = row.routine;
        self.cause = (fate == Fate::Delivered).then_some(*row);
        self.is_heartbeat |= routine;

        // It isn't worth pointing out that a crashed server receives nothing.
        if !routine && !matches!(fate, Fate::Delivered | Fate::Lost(Loss::Down)) {
            self.raise(Grade::Notable);
        }
        if fate == Fate::Lost(Loss::Dropped) || matches!(flight.to, Addr::Client(_)) {
            self.raise(Grade::Notable);
        }
    }

    fn crashed(&mut self, node: NodeId) {
        self.raise(Grade::Turning);
        self.mark(node.0 - 1, MarkKind::Crashed, 0);
    }

    fn booted(&mut self, node: NodeId) {
        if self.position > 0 {
            self.raise(Grade::Turning);
            self.mark(node.0 - 1, MarkKind::Restarted, 0);
        }
    }

    fn end(&mut self, event: &Event, sim: &Sim<P>) {
        match (event.what, event.place) {
            (What::Boot, _) => (0..self.lane_states.len()).for_each(|slot| {
                self.record_changes(sim, slot);
                self.digest_server(sim, slot);
            }),
            (What::Channel(a, b, _), _) => [a, b].map(NodeId::slot).into_iter().for_each(|slot| {
                self.record_changes(sim, slot);
                self.digest_server(sim, slot);
            }),
            (_, Some(Addr::Server(node))) => {
                self.record_changes(sim, node.slot());
                self.digest_server(sim, node.slot());
            }
            _ => {}
        }

        for quorum in self.quorums.iter_mut().rev().take_while(|quorum| quorum.position == event.position) {
            let core = sim.machines()[usize::from(quorum.lane)].core.as_deref();
            quorum.members = core.and_then(Protocol::members);
        }
        self.requests.end_event(event.position, sim);

        if matches!(
            event.what,
            What::Action(_) | What::Refused(_) | What::Boot | What::Waited(_) | What::Ended(_)
        ) {
            self.raise(Grade::Notable);
        }

        let record = &mut self.records[event.position as usize];
        let (before, firings) = self.firings.split_at(record.firings_from as usize);
        let is_news =
            |series: &&Series| !self.is_heartbeat || series.firings().any(|one| !is_repeated(before, one));
        let news = firings.iter().filter(is_news).map(|series| &series.first);
        let highest = news.map(|firing| sim.spec().rule(firing.rule).grade(firing.verdict)).max();
        record.grade = self.grade.max(highest.unwrap_or_default());

        self.digest = Digest::from(self.digest.finish());
        record.fingerprint = self.digest.finish();
        // Continue from the fingerprint itself, exactly as a truncated trace does.
        self.digest = Digest::from(record.fingerprint);

        let starts_round = matches!(event.what, What::Timer(..)) && self.sent_any;
        if record.grade > Grade::Routine || starts_round {
            self.moments.push(event.position);
        }
    }
}

/// How many firings to search for an identical earlier refusal.
const REPEAT_WINDOW: usize = 64;

/// Whether the same server made an identical refusal recently, as it does on every heartbeat while its disk
/// hangs.
fn is_repeated(before: &[Series], (node, firing): (NodeId, Firing)) -> bool {
    let is_same = |(by, earlier): (NodeId, Firing)| {
        (by, earlier.rule, earlier.verdict) == (node, firing.rule, firing.verdict)
            && earlier.subject() == firing.subject()
    };
    let earlier = before.iter().flat_map(Series::firings).rev();
    firing.verdict == Verdict::Refused && earlier.take(REPEAT_WINDOW).any(is_same)
}
