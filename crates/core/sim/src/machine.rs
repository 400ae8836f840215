//! The simulated machine that a node runs on.
//!
//! A machine outlives its node. A crash destroys the node, its timers and its pending writes, but the disk
//! and the clock remain.

use crate::{Addr, Config, Disk, Earlier, Kind};
use protocol::{
    Answer, ClientId, Durable, Message as _, NodeId, Protocol, ProtocolSpec, Span, Time, TimerId, WriteId,
};
use std::collections::VecDeque;

/// The reading of every clock at the start of a run. It is large so that clocks can be set back by any
/// amount.
const INITIAL_CLOCK: Time = Time(1 << 50);

/// The state of one of a node's timers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Timer {
    /// When the timer was started.
    pub set_at: Time,
    /// When the timer will fire, or `None` if it is stopped.
    pub due_at: Option<Time>,
    /// The timer's position in scheduling order.
    pub(crate) order: u64,
    /// The time and order of the timer's ticket in the queue. Restarting the timer leaves an earlier ticket
    /// in place, which is rescheduled when it comes up.
    pub(crate) ticket: Option<(Time, u64)>,
    /// Whether the timer is out of the queue because it is held or its server is paused.
    pub(crate) parked: bool,
}

/// An outgoing message or reply that is waiting for a disk write.
#[derive(Clone, Debug)]
pub(crate) enum Outgoing<M> {
    Message(NodeId, M),
    Answer { client: ClientId, seq: u32, answer: Answer, version: u64 },
}

/// A server's disk, timers and clock, and the node running on it.
#[derive(Clone, Debug)]
pub struct Machine<P: Protocol> {
    /// The server.
    pub id: NodeId,
    /// The running node, or `None` while the server is down.
    pub core: Option<Box<P>>,
    /// The contents of the disk.
    pub disk: P::Durable,
    /// How long disk writes take.
    pub takes: Disk,
    /// Whether the server is paused.
    pub paused: bool,
    /// The clock's rate in millionths of true time.
    pub rate: u32,
    /// When the clock was last adjusted, in true time and as the clock's own reading.
    pub(crate) clock_set: (Time, Time),
    /// The clock's reading at the start of the run.
    clock_began: Time,
    /// The timers, indexed by [`TimerId`].
    pub timers: Vec<Timer>,
    /// The last write issued since the node booted.
    pub(crate) issued: WriteId,
    /// The last write that reached the disk.
    pub(crate) durable: WriteId,
    /// The writes that haven't reached the disk yet, oldest first.
    pub(crate) writes: VecDeque<(WriteId, <P::Durable as Durable>::Delta)>,
    /// A write torn by a crash, kept until the node next boots.
    pub(crate) torn: Option<<P::Durable as Durable>::Delta>,
    /// The order of the ticket for the oldest pending write, or 0.
    pub(crate) write_order: u64,
    /// When that write was due, if it is parked because the server is paused.
    pub(crate) parked_write: Option<Time>,
    /// The outgoing messages and replies, each with the write that it is waiting for.
    pub(crate) waiting: VecDeque<(WriteId, Outgoing<P::Message>)>,
}

impl<P: Protocol> Machine<P> {
    pub(crate) fn new(id: NodeId, disk: P::Durable, spec: &ProtocolSpec, config: &Config) -> Machine<P> {
        let clock_began =
            if Earlier::of(config.engine).clocks_begin_at_zero { Time(0) } else { INITIAL_CLOCK };
        Machine {
            id,
            core: None,
            disk,
            takes: config.disk,
            paused: false,
            rate: 1_000_000,
            clock_set: (Time(0), clock_began),
            clock_began,
            timers: vec![Timer::default(); spec.timers.len()],
            issued: WriteId(0),
            durable: WriteId(0),
            writes: VecDeque::new(),
            torn: None,
            write_order: 0,
            parked_write: None,
            waiting: VecDeque::new(),
        }
    }

    /// Whether the server is running. A paused server counts as running.
    pub fn is_up(&self) -> bool {
        self.core.is_some()
    }

    /// The last write issued since the node booted.
    pub fn issued(&self) -> WriteId {
        self.issued
    }

    /// The number of writes that haven't reached the disk yet.
    pub fn unsynced(&self) -> usize {
        self.writes.len()
    }

    /// Whether a new write would complete immediately.
    #[inline]
    pub(crate) fn writes_at_once(&self) -> bool {
        self.takes == Disk::Sync && self.writes.is_empty()
    }

    /// Iterates over the kind and recipient of each message that is waiting for a disk write.
    pub fn waiting(&self) -> impl Iterator<Item = (Kind, Addr)> {
        self.waiting.iter().map(|(_, outgoing)| match outgoing {
            Outgoing::Message(to, message) => (Kind::Protocol(message.kind()), Addr::Server(*to)),
            Outgoing::Answer { client, .. } => (Kind::Reply, Addr::Client(*client)),
        })
    }

    /// Discards everything that a crash destroys: the node, its timers, pending writes and the messages
    /// waiting for them.
    pub(crate) fn lose_volatile(&mut self) {
        if let Some(core) = &self.core {
            core.leave(&mut self.disk);
        }

        self.core = None;
        self.paused = false;
        self.timers.fill(Timer::default());
        self.issued = WriteId(0);
        self.durable = WriteId(0);
        self.writes.clear();
        self.write_order = 0;
        self.parked_write = None;
        self.waiting.clear();
    }

    /// Applies the oldest pending write to the disk and returns its id.
    pub(crate) fn finish_write(&mut self) -> Option<WriteId> {
        let (write, delta) = self.writes.pop_front()?;
        self.write_order = 0;
        self.parked_write = None;
        self.disk.write(delta);
        self.durable = write;
        Some(write)
    }

    /// Returns this machine's clock reading at the true time `now`.
    pub fn clock_at(&self, now: Time) -> Time {
        let (set_at, reading) = self.clock_set;
        let passed = u128::from((now - set_at).0) * u128::from(self.rate) / 1_000_000;
        reading + Span(u64::try_from(passed).unwrap_or(u64::MAX))
    }

    /// Returns how many microseconds the clock is ahead of true time. Negative if it is behind.
    pub fn ahead_at(&self, now: Time) -> i64 {
        let truth = self.clock_began + Span(now.0);
        self.clock_at(now).0.cast_signed().saturating_sub(truth.0.cast_signed())
    }

    /// Converts a duration on this machine's clock to true time.
    pub(crate) fn true_length(&self, span: Span) -> Span {
        if self.rate == 1_000_000 { span } else { Span(span.0 * 1_000_000 / u64::from(self.rate)) }
    }

    pub(crate) fn timer_mut(&mut self, timer: TimerId) -> &mut Timer {
        &mut self.timers[usize::from(timer.0)]
    }
}
