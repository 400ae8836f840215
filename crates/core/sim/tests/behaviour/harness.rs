//! A test harness that drives a cluster of toy servers and records what happens.

use crate::toy::{Toy, ToyDisk, ToyMessage};
use protocol::{ClientId, Command, Fact, Firing, NodeId, Observer, Op, Span, Time, TimerId};
use sim::{
    Action, Addr, Config, Event, Fate, Flight, Kind, Link, MessageRef, Operation, Place, Sim, Target, Watch,
    What,
};

/// An observer that logs one line per callback.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lines(pub(crate) Vec<String>);

impl Observer for Lines {
    const RULES: bool = true;
    const FACTS: bool = true;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, _: NodeId, _: Fact) {}
}

impl<const F: bool> Watch<Toy<F>> for Lines {
    fn begin(&mut self, event: &Event) {
        // Omit positions and action numbers, so that runs with different refused actions compare equal.
        let what = match event.what {
            What::Action(_) => "action".to_owned(),
            What::Refused(_) => return,
            other => format!("{other:?}"),
        };
        self.0.push(format!("{}: {what}", event.at));
    }
    fn sent(&mut self, flight: &Flight<ToyMessage>, covered: bool) {
        let Flight { id, from, to, due_at, doomed, .. } = flight;
        let soon = if covered { "" } else { " too soon" };
        self.0.push(format!("sent{soon} {id} {from}->{to} due {due_at} {doomed:?}"));
    }
    fn ended(&mut self, flight: &Flight<ToyMessage>, fate: Fate, at: Time) {
        self.0.push(format!("ended {} {at} {fate:?}", flight.id));
    }
    fn wrote(&mut self, node: NodeId, disk: &ToyDisk) {
        self.0.push(format!("wrote {node} {}", disk.0));
    }
    fn crashed(&mut self, node: NodeId) {
        self.0.push(format!("crashed {node}"));
    }
    fn booted(&mut self, node: NodeId) {
        self.0.push(format!("booted {node}"));
    }
    fn wiped(&mut self, node: NodeId) {
        self.0.push(format!("wiped {node}"));
    }
    fn invoked(&mut self, command: &Command) {
        self.0.push(format!("invoked {}", command.op()));
    }
    fn concluded(&mut self, operation: &Operation) {
        self.0.push(format!("concluded {}", operation.outcome.name()));
    }
}

/// A cluster and its log. `F` selects FIFO channels.
#[derive(Clone, Debug)]
pub(crate) struct Harness<const F: bool> {
    pub(crate) sim: Sim<Toy<F>>,
    pub(crate) lines: Lines,
}

/// A cluster whose messages may arrive in any order.
pub(crate) type DatagramHarness = Harness<false>;
/// A cluster whose servers are connected by FIFO channels.
pub(crate) type FifoHarness = Harness<true>;

/// A link with a fixed latency.
pub(crate) fn fixed_latency(milliseconds: u64) -> Link {
    Link { least: Span::ms(milliseconds), most: Span::ms(milliseconds), ..Link::default() }
}

pub(crate) fn at(milliseconds: u64) -> Time {
    Time(milliseconds * 1_000)
}

pub(crate) fn n(node: u8) -> Target {
    Target::Node(NodeId(node))
}

pub(crate) fn server(node: u8) -> Place {
    Place::Server(n(node))
}

pub(crate) fn client(client: u8) -> Place {
    Place::Client(ClientId(client))
}

pub(crate) fn fire(node: u8, timer: TimerId) -> Action {
    Action::Fire { node: n(node), timer }
}

pub(crate) fn cut(from: Place, to: Place, both: bool) -> Action {
    Action::Cut { from, to, both }
}

pub(crate) fn ping(from: u8, to: u8, nth: u16) -> MessageRef {
    MessageRef { kind: Kind::Protocol(0), from: server(from), to: server(to), nth }
}

pub(crate) fn submit(client: u8, to: Option<Target>) -> Action {
    Action::Submit { client: ClientId(client), to, op: Op::Get { key: "x".into() } }
}

impl<const F: bool> Harness<F> {
    /// Boots three servers and a client with 10 ms latency, and waits for any FIFO channels to open.
    pub(crate) fn new(change: impl FnOnce(&mut Config)) -> Harness<F> {
        let mut harness = Harness::unbooted(change);
        harness.sim.step(&mut harness.lines);
        if F {
            harness.run(20);
        }
        harness
    }

    pub(crate) fn unbooted(change: impl FnOnce(&mut Config)) -> Harness<F> {
        let mut config = Config::of(<Toy<F> as protocol::Protocol>::SPEC);
        config.network = fixed_latency(10);
        change(&mut config);
        Harness { sim: Sim::new(config), lines: Lines::default() }
    }

    /// Performs an action and asserts that it succeeds.
    #[track_caller]
    pub(crate) fn act(&mut self, action: Action) {
        let done = self.sim.act(&action, &mut self.lines);
        assert_eq!(done, Ok(()), "{action:?}");
    }

    /// Asserts that an action is refused and has no effect, either immediately or over the next 500 ms.
    #[track_caller]
    pub(crate) fn assert_refused(&mut self, action: Action, why: &str) {
        let mut untouched = self.clone();
        let refusal = self.sim.act(&action, &mut self.lines).expect_err("the action should be refused");
        assert_eq!(refusal.to_string(), why);
        assert_eq!(self.observable_state(), untouched.observable_state());
        let mut touched = self.clone();
        touched.run(500);
        untouched.run(500);
        assert_eq!(touched.lines.0, untouched.lines.0);
    }

    /// Formats all observable state.
    pub(crate) fn observable_state(&self) -> String {
        let sim = &self.sim;
        let cuts: Vec<_> = sim.cuts().collect();
        let holds = (sim.held_messages(), sim.held_timers());
        let all = format!(
            "{} {:?} {:?} {:?} {cuts:?} {holds:?}",
            sim.now(),
            sim.machines(),
            sim.clients(),
            sim.flights()
        );
        // A stopped timer may keep its ticket until the next look-ahead, which isn't observable.
        let parts =
            all.split("ticket: ").map(|part| part.split_once(", parked: ").map_or(part, |(_, rest)| rest));
        parts.collect()
    }

    /// Advances the run by this many milliseconds.
    pub(crate) fn run(&mut self, milliseconds: u64) {
        let end = self.sim.now() + Span::ms(milliseconds);
        while self.sim.step_until(end, &mut self.lines) {}
        self.sim.advance(end);
        assert_eq!(self.sim.now(), end);
    }

    /// Returns the inputs that a server has received since it booted.
    pub(crate) fn diary(&self, node: u8) -> Vec<&str> {
        let core = self.sim.machines()[usize::from(node) - 1].core.as_deref();
        core.map_or_default(|toy| toy.diary.iter().skip(1).map(String::as_str).collect())
    }

    /// Returns the pings and pongs that a server has received, without their times.
    pub(crate) fn heard(&self, node: u8) -> Vec<&str> {
        let lines = self.diary(node).into_iter().filter(|line| line.contains("from"));
        lines.filter_map(|line| line.split_once(' ').map(|(_, rest)| rest)).collect()
    }

    /// Clears the log and returns the lines that had this prefix.
    pub(crate) fn take(&mut self, beginning: &str) -> Vec<String> {
        let lines = std::mem::take(&mut self.lines.0);
        lines.into_iter().filter(|line| line.starts_with(beginning)).collect()
    }

    /// Returns the latencies of the messages in flight on a link, in send order.
    pub(crate) fn latencies(&self, from: Addr, to: Addr) -> Vec<Span> {
        let flights = self.sim.flights();
        let on_link = flights.iter().filter(|flight| flight.from == from && flight.to == to);
        on_link.map(|flight| flight.due_at - flight.sent_at).collect()
    }

    pub(crate) fn count(&self, node: u8) -> u32 {
        self.sim.machines()[usize::from(node) - 1].disk.0
    }

    /// The due time of a running timer.
    pub(crate) fn due(&self, node: u8, timer: TimerId) -> Option<Time> {
        self.sim.machines()[usize::from(node) - 1].timers[usize::from(timer.0)].due_at
    }
}

pub(crate) const N1: Addr = Addr::Server(NodeId(1));
pub(crate) const N2: Addr = Addr::Server(NodeId(2));
