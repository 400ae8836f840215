//! The simulator's state and event loop.
//!
//! Everything that is going to happen has a *ticket* in one queue, ordered by time. [`Sim::step`] takes the next
//! ticket, advances the clock and passes the event to the node or client that it concerns. Any messages, writes and
//! timers that result become new tickets.
//!
//! A message reaches its handler through these functions:
//!
//! 1. `step_until` takes its ticket from the queue, and `run_event` sees what kind of ticket it is.
//! 2. `arrive` decides whether the message is lost. That has to wait until now, because its recipient may have
//!    crashed while it was in flight.
//! 3. `deliver` turns it into an [`Input`].
//! 4. [`Sim::give`] calls [`Protocol::step`] through a `Port`, which carries out the node's outputs. Timers, writes
//!    and client requests reach a node through `give` too.

use crate::channel::Channels;
use crate::client::Client;
use crate::expiry::{Expiry, Timed};
use crate::flight::{Body, Fate, Flight, Flights, Loss};
use crate::machine::{Machine, Outgoing};
use crate::network::Network;
use crate::port::Port;
use crate::queue::{Due, Queue, Ticket};
use crate::random::Random;
use crate::watch::{Event, Watch, What};
use crate::{Addr, Config, Earlier, Filter, Link};
use protocol::{
    ClientId, Effects, Foundation, Input, NodeId, OutputOf, Protocol, ProtocolSpec, RuleSet, Setup, Span,
    Time, TimerId, WriteId,
};
use std::sync::Arc;

/// A simulated cluster at one point in time. Cloning it creates a checkpoint.
#[derive(Clone, Debug)]
pub struct Sim<P: Protocol> {
    pub(crate) spec: &'static ProtocolSpec,
    pub(crate) config: Arc<Config>,
    pub(crate) setup: Arc<Setup>,
    pub(crate) earlier: Earlier,
    /// Whether each node sees its own clock rather than the true time.
    has_own_clocks: bool,
    /// Whether clients register a session before their first command.
    pub(crate) has_sessions: bool,
    pub(crate) now: Time,
    /// The number of events so far, which is the run's position.
    pub(crate) events: u32,
    /// The number of events that have happened at exactly `now`.
    pub(crate) events_now: u32,
    /// The number of actions so far, including refused ones.
    pub(crate) actions: u32,
    pub(crate) queue: Queue,
    pub(crate) machines: Vec<Machine<P>>,
    pub(crate) clients: Vec<Client>,
    pub(crate) flights: Flights<P::Message>,
    pub(crate) network: Network,
    pub(crate) random: Random,
    /// The active message holds. Their endpoints were resolved when each hold began.
    pub(crate) held_messages: Vec<Filter>,
    /// The servers whose timers are held. `None` is a hold on all servers.
    pub(crate) held_timers: Vec<Option<NodeId>>,
    /// The pauses and holds that will end on their own.
    pub(crate) expiries: Vec<(Expiry, Timed)>,
    /// The servers that are down, in the order in which they crashed.
    pub(crate) crashes: Vec<NodeId>,
    pub(crate) channels: Channels,
    /// A reusable buffer for the outputs of the current step.
    pub(crate) outputs: Vec<OutputOf<P>>,
}

impl<P: Protocol> Sim<P> {
    /// Creates a cluster. Its servers boot in the first event.
    pub fn new(config: Config) -> Sim<P> {
        Sim::with_spec(P::spec(), config)
    }

    /// Like [`Sim::new`], for a type `P` that may stand for several protocols. `spec` selects one.
    pub fn with_spec(spec: &'static ProtocolSpec, mut config: Config) -> Sim<P> {
        if P::IS_PROGRAM {
            // A program has no way to wait for a write, so a slow disk would break even a correct one.
            config.disk = crate::Disk::Sync;
        }

        let servers = (1..=config.servers).map(|n| Addr::Server(NodeId(n)));
        let clients = (1..=config.clients).map(|n| Addr::Client(ClientId(n)));
        let endpoints: Vec<Addr> = servers.chain(clients).collect();
        let setup = config.setup();
        let Foundation { has_own_clocks, has_sessions, empty_disk, .. } = P::foundation(spec, &setup);

        Sim {
            spec,
            has_own_clocks,
            has_sessions,
            setup: Arc::new(setup),
            earlier: Earlier::of(config.engine),
            now: Time(0),
            events: 0,
            events_now: 0,
            actions: 0,
            queue: Queue::default(),
            machines: crate::preset::machines(spec, &config, &empty_disk),
            clients: (1..=config.clients).map(|n| Client::new(ClientId(n), config.auto_retry)).collect(),
            flights: Flights::default(),
            random: Random::new(config.seed, &endpoints),
            network: Network::new(&config, endpoints),
            held_messages: Vec::new(),
            held_timers: Vec::new(),
            expiries: Vec::new(),
            crashes: Vec::new(),
            channels: Channels::new(usize::from(config.servers), spec.is_fifo()),
            outputs: Vec::new(),
            config: Arc::new(config),
        }
    }

    /// Resets all rules to their defaults for the rest of the run.
    pub fn keep_rules(&mut self) {
        Arc::make_mut(&mut self.setup).off = RuleSet::default();
    }

    /// The current simulated time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The position in the run, which is the number of events so far.
    pub fn position(&self) -> u32 {
        self.events
    }

    /// The number of events that have happened at exactly the current time.
    pub fn events_now(&self) -> u32 {
        self.events_now
    }

    /// The protocol's description.
    pub fn spec(&self) -> &'static ProtocolSpec {
        self.spec
    }

    /// The run's settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The servers' machines, in order of id.
    pub fn machines(&self) -> &[Machine<P>] {
        &self.machines
    }

    /// The clients, in order of id.
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// Returns the current settings of the link from one endpoint to another.
    pub fn link(&self, from: Addr, to: Addr) -> Link {
        self.network.link(from, to)
    }

    /// All endpoints: the servers, followed by the clients.
    pub fn places(&self) -> &[Addr] {
        self.network.endpoints()
    }

    /// Returns the in-flight messages in send order.
    pub fn flights(&self) -> Vec<&Flight<P::Message>> {
        self.in_order(|_| true).into_iter().map(|(_, flight)| flight).collect()
    }

    /// Iterates over the in-flight messages in arbitrary order.
    pub fn each_flight(&self) -> impl Iterator<Item = &Flight<P::Message>> {
        self.flights.iter().map(|(_, flight)| flight)
    }

    /// The number of messages sent so far, which is also the id of the next one.
    pub fn sent(&self) -> u32 {
        self.flights.sent()
    }

    /// The number of messages in flight.
    pub fn in_flight(&self) -> usize {
        self.flights.len()
    }

    /// The total number of pending disk writes and messages waiting for them.
    pub fn waits_for_disks(&self) -> usize {
        self.machines.iter().map(|machine| machine.writes.len() + machine.waiting.len()).sum()
    }

    /// Returns the oldest in-flight message that matches a predicate.
    pub fn oldest(&self, wanted: impl Fn(&Flight<P::Message>) -> bool) -> Option<&Flight<P::Message>> {
        let flights = self.flights.iter().map(|(_, flight)| flight).filter(|flight| wanted(flight));
        flights.min_by_key(|flight| flight.id)
    }

    /// Returns the in-flight messages that match a predicate, with their slots, in send order.
    pub(crate) fn in_order(
        &self,
        wanted: impl Fn(&Flight<P::Message>) -> bool,
    ) -> Vec<(u32, &Flight<P::Message>)> {
        let mut flights: Vec<(u32, &Flight<P::Message>)> =
            self.flights.iter().filter(|(_, flight)| wanted(flight)).collect();
        protocol::sort_by_key(&mut flights, |(_, flight)| flight.id);
        flights
    }

    /// Whether the link from one endpoint to another is cut.
    pub fn is_cut(&self, from: Addr, to: Addr) -> bool {
        self.network.is_cut(from, to)
    }

    /// Iterates over the cut links, listing each direction separately.
    pub fn cuts(&self) -> impl Iterator<Item = (Addr, Addr)> {
        self.network.cuts()
    }

    /// The active message holds.
    pub fn held_messages(&self) -> &[Filter] {
        &self.held_messages
    }

    /// The active timer holds. `None` is a hold on all servers.
    pub fn held_timers(&self) -> &[Option<NodeId>] {
        &self.held_timers
    }

    /// Estimates the memory that a clone needs, excluding shared data.
    pub fn bytes(&self) -> u64 {
        let part = |count: usize, size: usize| (count * size) as u64;
        let flights = part(self.flights.iter().count(), size_of::<Flight<P::Message>>());
        // A machine has two logs, each with an unshared chunk of up to 64 entries of about 48 bytes.
        let machines = part(self.machines.len(), size_of::<Machine<P>>() + size_of::<P>() + 2 * 32 * 48);
        let unsynced = part(self.waits_for_disks(), size_of::<(WriteId, Outgoing<P::Message>)>());
        // Each client has an unshared chunk of operations.
        let clients = part(self.clients.len(), size_of::<Client>() + 32 * size_of::<crate::Operation>());

        flights + machines + unsynced + clients + part(self.queue.len(), size_of::<Ticket>())
    }

    /// Returns the time of the next event, skipping anything that is held or paused. This discards stale
    /// tickets, but never affects the run.
    pub fn next_at(&mut self) -> Option<Time> {
        if self.events == 0 {
            return Some(Time(0));
        }
        self.next_ticket().map(|ticket| ticket.at)
    }

    /// Returns the ticket for the next event without removing it.
    #[inline(always)]
    fn next_ticket(&mut self) -> Option<Ticket> {
        // Nine out of ten events are message deliveries, so check for that case first.
        let ticket = match self.queue.peek() {
            Some(&ticket) if matches!(ticket.due, Due::Flight(_)) && self.is_ready(ticket) => ticket,
            _ => {
                self.skip_unready_tickets();
                *self.queue.peek()?
            }
        };

        // A released message may be overdue, and time must not go backwards.
        Some(Ticket { at: ticket.at.max(self.now), ..ticket })
    }

    /// Removes stale and blocked tickets from the front of the queue.
    #[inline(never)]
    fn skip_unready_tickets(&mut self) {
        while let Some(&ticket) = self.queue.peek()
            && !self.is_ready(ticket)
        {
            self.queue.pop();
            self.put_aside(ticket);
        }
    }

    /// Like [`Sim::next_at`], but doesn't modify the queue. It reads the timers directly, because the ticket
    /// of a restarted timer may still have the old time.
    pub fn coming(&self) -> Option<Time> {
        let waiting = self.waiting();
        let tickets =
            self.queue.iter().filter(|ticket| !matches!(ticket.due, Due::Timer(..) | Due::Flight(_)));
        let due = tickets.filter(|ticket| self.is_ready(*ticket)).map(|ticket| ticket.at);

        let arrivals = self.each_flight().filter(|flight| !waiting.has(flight)).map(|flight| flight.due_at);
        let awake = self.machines.iter().filter(|machine| !machine.paused && !self.timers_held(machine.id));
        let timers = awake.flat_map(|machine| machine.timers.iter().filter_map(|timer| timer.due_at));

        due.chain(arrivals).chain(timers).min().map(|at| at.max(self.now))
    }

    /// Advances the clock without an event. Does nothing if `to` is in the past or an event is due before it.
    pub fn advance(&mut self, to: Time) {
        let stops_short = self.earlier.stops_short_of_events;
        if to > self.now && self.next_at().is_none_or(|next| next > to || (next == to && !stops_short)) {
            self.discard_passed_channel_tickets();
            self.now = to;
            self.events_now = 0;
        }
    }

    /// Runs the next event. Returns false if there is none.
    pub fn step<W: Watch<P>>(&mut self, watch: &mut W) -> bool {
        self.step_until(Time(u64::MAX), watch)
    }

    /// Runs the next event if it is due by `end`. Returns false otherwise.
    #[inline(always)]
    pub fn step_until<W: Watch<P>>(&mut self, end: Time, watch: &mut W) -> bool {
        if self.events == 0 {
            self.boot_all(watch);
            return true;
        }

        let Some(ticket) = self.next_ticket().filter(|ticket| ticket.at <= end) else { return false };
        self.queue.pop();
        // Looking for the next ticket sets aside those of idle connections, in case an action still gives them something
        // to report. Once the run moves on, it is too late for that. Only protocols with FIFO channels have any.
        self.discard_passed_channel_tickets();

        self.run_event(ticket, watch);
        true
    }

    /// Boots every server, which is the first event of a run.
    #[cold]
    fn boot_all<W: Watch<P>>(&mut self, watch: &mut W) {
        let event = self.begin(Time(0), What::Boot, None, watch);

        self.report_presets(watch);
        for slot in 0..self.machines.len() {
            self.boot(self.machines[slot].id, watch);
        }
        self.update_channels();

        watch.end(&event, self);
    }

    /// Starts an event: advances the clock and the position, and notifies `watch`.
    pub(crate) fn begin<W: Watch<P>>(
        &mut self,
        at: Time,
        what: What,
        place: Option<Addr>,
        watch: &mut W,
    ) -> Event {
        debug_assert!(at >= self.now, "time never runs backwards");

        if at != self.now {
            self.events_now = 0;
            self.now = at;
        }

        let event = Event { position: self.events, at, what, place };
        self.events += 1;
        self.events_now += 1;

        watch.begin(&event);
        event
    }

    /// Runs the event that a ticket stands for.
    fn run_event<W: Watch<P>>(&mut self, ticket: Ticket, watch: &mut W) {
        debug_assert!(self.events > 0, "the servers boot before anything else happens");
        match ticket.due {
            Due::Flight(slot) => self.arrive(slot, ticket.at, watch),
            Due::Timer(node, timer) => self.fire_due_timer(node, timer, ticket.at, watch),
            Due::Write(node) => self.finish_write(node, ticket.at, watch),
            Due::Client(client) => {
                let event = self.begin(ticket.at, What::Waited(client), Some(Addr::Client(client)), watch);
                self.on_client_timeout(client, watch);
                watch.end(&event, self);
            }
            Due::Channel(a, b) => self.notice_channel(a, b, ticket.at, watch),
            Due::Expiry => self.expire(ticket.order, ticket.at, watch),
        }
    }

    /// Delivers or loses a message that is due.
    pub(crate) fn arrive<W: Watch<P>>(&mut self, slot: u32, at: Time, watch: &mut W) {
        let Flight { id, to, .. } = self.flights[slot];
        if let Some(loss) = self.loss_of(slot) {
            let event = self.begin(at, What::Lost(id), Some(to), watch);
            self.lose(slot, loss, watch);
            return watch.end(&event, self);
        }

        let event = self.begin(at, What::Delivered(id), Some(to), watch);
        self.end_flight(slot, Fate::Delivered, watch);
        self.deliver(slot, watch);
        watch.end(&event, self);
    }

    /// Returns the reason why a message would be lost if it arrived now, if any.
    #[inline(always)]
    pub(crate) fn loss_of(&self, slot: u32) -> Option<Loss> {
        let flight = &self.flights[slot];
        let down = matches!(flight.to, Addr::Server(node) if !self.machines[node.slot()].is_up());
        flight.doomed.or(down.then_some(Loss::Down))
    }

    /// Reports what happened to a message and frees its slot.
    #[inline(always)]
    pub(crate) fn end_flight<W: Watch<P>>(&mut self, slot: u32, fate: Fate, watch: &mut W) {
        watch.ended(&self.flights[slot], fate, self.now);
        self.flights.free(slot);
    }

    /// Discards a lost message.
    pub(crate) fn lose<W: Watch<P>>(&mut self, slot: u32, loss: Loss, watch: &mut W) {
        self.end_flight(slot, Fate::Lost(loss), watch);
        self.flights.take_body(slot);
    }

    /// Passes a delivered message to its recipient.
    #[inline(always)]
    pub(crate) fn deliver<W: Watch<P>>(&mut self, slot: u32, watch: &mut W) {
        if let Flight { from: Addr::Server(from), to: Addr::Server(node), body: Body::Protocol(_), .. } =
            self.flights[slot]
            && let Body::Protocol(message) = self.flights.take_body(slot)
        {
            self.give_inline(node, Input::Message { from: self.name_of(from), message }, watch);
        } else {
            self.deliver_client_message(slot, watch);
        }
    }

    /// Passes a delivered client request or reply to its recipient.
    #[inline(never)] // lets the compiler move a protocol message in one piece, not field by field
    fn deliver_client_message<W: Watch<P>>(&mut self, slot: u32, watch: &mut W) {
        let Flight { from, to, .. } = self.flights[slot];
        match self.flights.take_body(slot) {
            Body::Protocol(_) => {}
            Body::Reply { seq, answer, version } => {
                if let (Addr::Server(from), Addr::Client(client)) = (from, to) {
                    self.on_answer(client, from, seq, answer, version, watch);
                }
            }
            Body::Request(command) => {
                if let Addr::Server(node) = to {
                    self.note_request(&command);
                    self.give(node, Input::Request(command), watch);
                }
            }
            Body::Register(client) => {
                if let Addr::Server(node) = to {
                    self.give(node, Input::Register(client), watch);
                }
            }
        }
    }

    /// Fires a timer that is due.
    pub(crate) fn fire_due_timer<W: Watch<P>>(
        &mut self,
        node: NodeId,
        timer: TimerId,
        at: Time,
        watch: &mut W,
    ) {
        let state = self.machines[node.slot()].timer_mut(timer);
        state.due_at = None;
        state.ticket = None;
        state.parked = false;

        let event = self.begin(at, What::Timer(node, timer), Some(Addr::Server(node)), watch);
        self.give(node, Input::Timer(timer), watch);
        watch.end(&event, self);
    }

    /// Returns the time that a node sees, which is its own clock's reading if the protocol uses local clocks.
    fn local_time(&self, node: NodeId) -> Time {
        if self.has_own_clocks { self.machines[node.slot()].clock_at(self.now) } else { self.now }
    }

    /// Passes an input to a node and performs its outputs. A write that completes immediately is fed back as
    /// another input within the same event.
    pub fn give<W: Watch<P>>(&mut self, node: NodeId, input: Input<P::Message>, watch: &mut W) {
        self.give_inline(node, input, watch);
    }

    /// The inlined body of [`Sim::give`], for the hot path of message delivery.
    #[inline(always)]
    fn give_inline<W: Watch<P>>(&mut self, node: NodeId, input: Input<P::Message>, watch: &mut W) {
        let now = self.local_time(node);
        let machine = &mut self.machines[node.slot()];

        // Take the node out of its machine so that its outputs can borrow the simulator mutably.
        let Some(mut core) = machine.core.take() else { return };
        let mut issued = machine.issued;

        let mut port = Port::new(self, node, watch);
        port.step(&mut core, now, input, &mut issued);
        while let Some(write) = port.written.take() {
            port.step(&mut core, now, Input::Persisted(write), &mut issued);
        }

        let machine = &mut self.machines[node.slot()];
        debug_assert!(machine.core.is_none(), "a server can't restart in the middle of its own step");
        machine.issued = issued;
        machine.core = Some(core);
    }

    /// Boots a server from its disk.
    pub(crate) fn boot<W: Watch<P>>(&mut self, node: NodeId, watch: &mut W) {
        watch.booted(node);

        let name = self.name_of(node);
        let now = self.local_time(node);
        let machine = &mut self.machines[node.slot()];

        let mut fx = Effects::new(node, self.setup.off, &mut self.outputs, &mut machine.issued, watch);
        let kept_torn_write =
            machine.torn.take().is_some_and(|torn| P::recover(&mut machine.disk, torn, &mut fx));
        machine.core = Some(Box::new(P::start(name, &self.setup, &machine.disk, now, &mut fx)));
        if kept_torn_write {
            watch.wrote(node, &machine.disk);
        }

        let mut port = Port::new(self, node, watch);
        port.perform_buffered();
        if let Some(write) = port.written {
            self.give(node, Input::Persisted(write), watch);
        }
    }

    /// Sends a message or reply that no longer has to wait for the disk.
    pub(crate) fn send_out<W: Watch<P>>(
        &mut self,
        node: NodeId,
        outgoing: Outgoing<P::Message>,
        watch: &mut W,
    ) {
        match outgoing {
            Outgoing::Message(to, message) => self.send_message(node, to, message, watch),
            Outgoing::Answer { client, seq, answer, version } if client.slot() < self.clients.len() => {
                let body = Body::Reply { seq, answer, version };
                self.dispatch(Addr::Server(node), Addr::Client(client), body, watch);
            }
            // The client isn't simulated. For example, it only owns the commands in a preset.
            Outgoing::Answer { .. } => {}
        }
    }

    /// Starts or restarts a timer. `length` is measured on the server's own clock.
    #[inline(always)]
    pub(crate) fn start_timer(&mut self, node: NodeId, id: TimerId, length: Span) {
        let order = self.queue.order();
        let machine = &mut self.machines[node.slot()];
        let due_at = self.now + machine.true_length(length);
        let timer = machine.timer_mut(id);
        *timer = crate::Timer {
            set_at: self.now,
            due_at: Some(due_at),
            order,
            ticket: timer.ticket,
            parked: false,
        };

        // Timers are restarted far more often than they fire, so an earlier ticket is left in the queue. It
        // is moved to the new time when it comes up.
        if timer.ticket.is_none_or(|(at, _)| at > due_at) {
            timer.ticket = Some((due_at, order));
            self.queue.push(due_at, order, Due::Timer(node, id));
        }
    }

    /// Changes the rate of a server's clock and rescales the time remaining on its timers.
    pub(crate) fn set_rate(&mut self, node: NodeId, rate: u32) {
        let machine = &mut self.machines[node.slot()];
        let reading = machine.clock_at(self.now);
        let old_rate = std::mem::replace(&mut machine.rate, rate);

        self.adjust_clock(node, reading, |remaining| {
            let rescaled = u128::from(remaining.0) * u128::from(old_rate) / u128::from(rate);
            Span(u64::try_from(rescaled).unwrap_or(u64::MAX))
        });
    }

    /// Steps a server's clock forwards or backwards by a duration on that clock.
    pub(crate) fn set_clock(&mut self, node: NodeId, by: Span, back: bool) {
        let machine = &self.machines[node.slot()];
        let old_reading = machine.clock_at(self.now);
        let reading = if back { Time(old_reading.0.saturating_sub(by.0)) } else { old_reading + by };
        let Span(shift) = machine.true_length(by);

        self.adjust_clock(node, reading, |Span(remaining)| {
            Span(if back { remaining.saturating_add(shift) } else { remaining.saturating_sub(shift) })
        });
    }

    /// Sets a server's clock to `reading` and reschedules its timers. `adjust` maps the old remaining time to
    /// the new.
    fn adjust_clock(&mut self, node: NodeId, reading: Time, adjust: impl Fn(Span) -> Span) {
        let now = self.now;
        let machine = &mut self.machines[node.slot()];
        machine.clock_set = (now, reading);

        for (id, timer) in (0u8..).map(TimerId).zip(&mut machine.timers) {
            let Some(due_at) = timer.due_at.filter(|due_at| *due_at > now) else { continue };
            let due_at = now + adjust(due_at - now);
            timer.due_at = Some(due_at);
            timer.order = self.queue.order();
            timer.parked = false;
            timer.ticket = Some((due_at, timer.order));
            self.queue.push(due_at, timer.order, Due::Timer(node, id));
        }
    }
}
