//! A cluster that protocol tests drive one step at a time.
//!
//! This is the real simulator, with the invariant checker attached and all messages and timers held. No
//! message arrives, no timer fires and no slow disk writes until the test says so.

use check::Checker;
use protocol::{
    Answer, Channel, ClientId, Command, Fact, Firing, Index, Input, Message as _, NodeId, NodeView, Observer,
    Op, Protocol, RuleId, Span, TimerId, Verdict,
};
use sim::{Action, Addr, Body, Config, Disk, Filter, Flight, Link, Place, Sim, Target, Timer, Watch};
use std::ops::Deref;

/// Everything that the servers have reported and every response to a client, oldest first.
#[derive(Default)]
struct Reports {
    firings: Vec<(u8, Firing)>,
    facts: Vec<(u8, Fact)>,
    answers: Vec<(ClientId, u32, Answer)>,
}

impl Observer for Reports {
    const RULES: bool = true;
    const FACTS: bool = true;
    fn rule(&mut self, node: NodeId, firing: Firing) {
        self.firings.push((node.0, firing));
    }
    fn fact(&mut self, node: NodeId, fact: Fact) {
        self.facts.push((node.0, fact));
    }
}

impl<P: Protocol> Watch<P> for Reports {
    fn sent(&mut self, flight: &Flight<P::Message>, _: bool) {
        if let (Addr::Client(client), Body::Reply { seq, answer, .. }) = (flight.to, &flight.body) {
            self.answers.push((client, *seq, answer.clone()));
        }
    }
}

/// A message in flight between two servers.
#[derive(Clone, Debug)]
pub struct InFlight<M> {
    id: u32,
    /// The name of the message's kind.
    pub kind: &'static str,
    /// The sender.
    pub from: u8,
    /// The recipient.
    pub to: u8,
    /// The message itself.
    pub message: M,
}

/// A cluster of servers under test.
pub struct Cluster<P: Protocol> {
    sim: Sim<P>,
    watch: (Reports, Checker),
    /// The messages that [`Cluster::hold`] has set aside.
    held: Vec<u32>,
    slow: Vec<u8>,
    /// Each server's timers before the last input.
    timers_before: Vec<Vec<Timer>>,
}

/// Returns the default settings with these options set and the rules in `off` disabled.
///
/// # Panics
/// Panics if an option doesn't exist.
pub fn config<P: Protocol>(servers: u8, options: &[(&str, i64)], off: &[RuleId]) -> Config {
    let mut config = Config::of(P::SPEC);
    for (key, value) in options {
        config.options[P::SPEC.option_named(key).expect("a known option")] = *value;
    }
    let network = Link { least: Span(0), most: Span(0), ..Link::default() };
    let off = off.iter().fold(config.off, |set, rule| set.with(*rule));
    Config { servers, clients: 12, off, network, disk: Disk::Explicit, ..config }
}

/// Returns a command for a letter: `set x=A` from the first client, `set x=B` from the second, and so on.
pub fn command(letter: char) -> Command {
    let client = u8::try_from(letter as u32 - 'A' as u32 + 1).expect("a capital letter");
    Command::new(ClientId(client), 1, Op::Set { key: "x".into(), value: letter.to_string().into() })
}

/// Plays the same schedule with a rule on and then off, and returns both clusters.
///
/// # Panics
/// Panics if an invariant is violated with the rule on, or if the rule is never overridden with it off.
pub fn with_and_without<P: Protocol, C: Deref<Target = Cluster<P>>>(
    rule: RuleId,
    play: impl Fn(&[RuleId]) -> C,
) -> [C; 2] {
    let with = play(&[]);
    let without = play(&[rule]);
    assert_eq!(with.violated_invariants(), [""; 0], "with the rule");
    let mut firings = without.watch.0.firings.iter().map(|(_, firing)| firing);
    let is_off = firings.any(|firing| firing.rule == rule && firing.verdict == Verdict::Overridden);
    assert!(is_off, "{} was never overridden", P::SPEC.rule(rule).key);
    [with, without]
}

fn target(node: u8) -> Target {
    Target::Node(NodeId(node))
}

/// Actions on the servers.
impl<P: Protocol> Cluster<P> {
    /// Creates a cluster with every server running and every FIFO channel closed.
    pub fn new(config: Config) -> Cluster<P> {
        let servers = config.servers;
        let mut watch = (Reports::default(), Checker::new(P::SPEC, servers));
        let mut sim = Sim::new(config);
        let mut actions = vec![Action::HoldTimers(None), Action::HoldMessages(Filter::default())];
        if matches!(P::SPEC.channel, Channel::Fifo) {
            actions.push(Action::Partition(
                (1..=servers).map(|node| vec![Place::Server(target(node))]).collect(),
            ));
        }
        for action in actions {
            sim.act(&action, &mut watch).expect("holding messages and timers succeeds");
        }
        let timers_before = sim.machines().iter().map(|machine| machine.timers.clone()).collect();
        let mut cluster = Cluster { sim, watch, held: vec![], slow: vec![], timers_before };
        cluster.settle();
        cluster
    }

    /// Performs an action. Returns false if it isn't possible.
    fn act(&mut self, action: &Action) -> bool {
        self.timers_before = self.sim.machines().iter().map(|machine| machine.timers.clone()).collect();
        let done = self.sim.act(action, &mut self.watch).is_ok();
        self.settle();
        done
    }

    /// Gives a server an input, unless it is down.
    pub fn step(&mut self, node: u8, input: Input<P::Message>) {
        self.timers_before = self.sim.machines().iter().map(|machine| machine.timers.clone()).collect();
        self.sim.give(NodeId(node), input, &mut self.watch);
        self.settle();
    }

    /// Finishes the writes on fast disks, and lets servers notice channels that have opened or closed.
    fn settle(&mut self) {
        loop {
            for node in self.servers().filter(|node| !self.slow.contains(node)).collect::<Vec<u8>>() {
                if self.sim.machines()[NodeId(node).slot()].unsynced() > 0 {
                    // This can only fail if the server is down, and then it has nothing to write.
                    let _ = self.sim.act(&Action::Sync(target(node)), &mut self.watch);
                }
            }
            if !self.sim.step(&mut self.watch) {
                return;
            }
        }
    }

    /// Sends a client's command to a server.
    pub fn request(&mut self, node: u8, command: Command) {
        Watch::<P>::invoked(&mut self.watch, &command);
        self.step(node, Input::Request(command));
    }

    /// Delivers the oldest message of a kind between two servers. Returns false if there is none or the
    /// recipient is down.
    pub fn deliver(&mut self, kind: &str, from: u8, to: u8) -> bool {
        self.find(kind, from, to).is_some_and(|flight| self.arrive(&flight))
    }

    /// Delivers a message, or drops it if the recipient is down.
    pub fn arrive(&mut self, flight: &InFlight<P::Message>) -> bool {
        let Some(message) = self.sim.reference(flight.id) else { return false };
        self.act(&Action::Deliver(message)) || {
            self.act(&Action::Drop(message));
            false
        }
    }

    /// Delivers messages among these servers, including any they trigger, until none are left.
    ///
    /// # Panics
    /// Panics if the messages never stop.
    pub fn deliver_among(&mut self, nodes: &[u8]) {
        for _ in 0..10_000 {
            let mut network = self.network().into_iter();
            let inside = network.find(|flight| nodes.contains(&flight.from) && nodes.contains(&flight.to));
            let Some(flight) = inside else { return };
            self.arrive(&flight);
        }
        panic!("the messages never stop");
    }

    /// Delivers everything, oldest first, until nothing is in flight.
    pub fn deliver_all(&mut self) {
        self.deliver_among(&self.servers().collect::<Vec<u8>>());
    }

    /// Drops the oldest message of a kind between two servers. Returns false if there is none.
    pub fn lose(&mut self, kind: &str, from: u8, to: u8) -> bool {
        let found = self.find(kind, from, to).and_then(|flight| self.sim.reference(flight.id));
        found.is_some_and(|message| self.act(&Action::Drop(message)))
    }

    /// Drops every message in flight that isn't held.
    pub fn lose_all(&mut self) {
        self.lose_all_but(|_| false);
    }

    /// Drops every message in flight that isn't held or wanted.
    pub fn lose_all_but(&mut self, is_wanted: impl Fn(&InFlight<P::Message>) -> bool) {
        for flight in self.network().into_iter().filter(|flight| !is_wanted(flight)) {
            let message = self.sim.reference(flight.id);
            // Dropping a message that is in flight can't fail.
            let _ = message.map(|message| self.sim.act(&Action::Drop(message), &mut self.watch));
        }
    }

    /// Sets aside the messages of a kind between two servers, until [`Cluster::release`].
    ///
    /// # Panics
    /// Panics if there are none.
    pub fn hold(&mut self, kind: &str, from: u8, to: u8) {
        let found = self.find(kind, from, to);
        self.held.push(found.unwrap_or_else(|| panic!("no {kind} n{from}->n{to} to hold")).id);
        while let Some(more) = self.find(kind, from, to) {
            self.held.push(more.id);
        }
    }

    /// Delivers the held messages, in the order they were held.
    pub fn release(&mut self) {
        for id in std::mem::take(&mut self.held) {
            if let Some(message) = self.sim.reference(id) {
                self.act(&Action::Deliver(message));
            }
        }
    }

    /// Fires a timer. Returns false if it isn't running.
    pub fn fire(&mut self, node: u8, timer: TimerId) -> bool {
        self.act(&Action::Fire { node: target(node), timer })
    }

    /// Advances the clock without delivering messages or firing timers.
    pub fn wait(&mut self, time: Span) {
        self.sim.advance(self.sim.now() + time);
    }

    /// Cuts the link between two servers in both directions. Messages in flight on it are lost.
    pub fn cut(&mut self, a: u8, b: u8) {
        self.act(&Action::Cut { from: Place::Server(target(a)), to: Place::Server(target(b)), both: true });
    }

    /// Restores a cut link in both directions.
    pub fn restore_link(&mut self, a: u8, b: u8) {
        self.act(&Action::Restore { a: Place::Server(target(a)), b: Place::Server(target(b)) });
    }

    /// Crashes a server. Its pending writes are lost, along with any messages that were waiting for them.
    pub fn crash(&mut self, node: u8) {
        self.act(&Action::Crash(target(node)));
    }

    /// Restarts a server from its disk, crashing it first if it is running.
    pub fn restart(&mut self, node: u8) {
        self.crash(node);
        self.act(&Action::Restart(target(node)));
    }

    /// Corrupts an entry on a server's disk.
    ///
    /// # Panics
    /// Panics if the disk has no such entry.
    pub fn damage(&mut self, node: u8, index: Index) {
        assert!(
            self.act(&Action::Damage { node: target(node), index }),
            "n{node}'s disk has no entry {index}"
        );
    }

    /// Makes exactly these servers' disks slow, so that they only write when the test calls
    /// [`Cluster::sync`].
    pub fn set_slow_disks(&mut self, nodes: &[u8]) {
        self.slow = nodes.to_vec();
    }

    /// Finishes all of a server's pending writes.
    pub fn sync(&mut self, node: u8) {
        self.act(&Action::Sync(target(node)));
    }

    /// Has a server take a snapshot.
    pub fn snapshot(&mut self, node: u8) {
        self.step(node, Input::TakeSnapshot);
    }
}

/// Observations for tests.
impl<P: Protocol> Cluster<P> {
    /// Returns a server.
    ///
    /// # Panics
    /// Panics if it is down.
    pub fn node(&self, node: u8) -> &P {
        self.sim.machines()[NodeId(node).slot()].core.as_deref().expect("the server is up")
    }

    /// Returns the numbers of all the servers.
    pub fn servers(&self) -> impl Iterator<Item = u8> + use<P> {
        1..=self.sim.config().servers
    }

    /// Returns the contents of a server's disk.
    pub fn disk(&self, node: u8) -> &P::Durable {
        &self.sim.machines()[NodeId(node).slot()].disk
    }

    /// Returns the view of a server that the user would see.
    pub fn view(&self, node: u8) -> NodeView {
        self.node(node).view(self.disk(node))
    }

    /// Returns the name of a server's role.
    pub fn role(&self, node: u8) -> &'static str {
        P::SPEC.roles[usize::from(self.node(node).status().role)].name
    }

    /// Returns the full length of a running timer.
    pub fn timer(&self, node: u8, timer: TimerId) -> Option<Span> {
        let timer = self.sim.machines()[NodeId(node).slot()].timers[usize::from(timer.0)];
        timer.due_at.map(|due_at| due_at - timer.set_at)
    }

    /// Returns true if the last input started or restarted the timer.
    pub fn has_set_timer(&self, node: u8, timer: TimerId) -> bool {
        let slot = NodeId(node).slot();
        let index = usize::from(timer.0);
        let after = self.sim.machines()[slot].timers[index];
        after.due_at.is_some() && self.timers_before[slot][index] != after
    }

    /// Returns the messages in flight between servers, oldest first, excluding held ones.
    pub fn network(&self) -> Vec<InFlight<P::Message>> {
        let flights = self.sim.flights().into_iter().filter(|flight| !self.held.contains(&flight.id));
        let between_servers = |flight: &Flight<P::Message>| match (flight.from, flight.to, &flight.body) {
            (Addr::Server(from), Addr::Server(to), Body::Protocol(message)) => {
                let kind = P::SPEC.kinds[usize::from(message.kind())].name;
                Some(InFlight { id: flight.id, kind, from: from.0, to: to.0, message: message.clone() })
            }
            _ => None,
        };
        flights.filter_map(between_servers).collect()
    }

    /// Returns the oldest message in flight.
    pub fn oldest(&self) -> Option<InFlight<P::Message>> {
        self.network().into_iter().next()
    }

    /// Returns the newest message in flight.
    ///
    /// # Panics
    /// Panics if there is none.
    pub fn last_sent(&self) -> InFlight<P::Message> {
        self.network().pop().expect("a message in flight")
    }

    fn find(&self, kind: &str, from: u8, to: u8) -> Option<InFlight<P::Message>> {
        self.network().into_iter().find(|flight| flight.is(kind, from, to))
    }

    /// Returns the labels of the messages in flight from one server to another, oldest first.
    pub fn between(&self, from: u8, to: u8) -> Vec<String> {
        let network = self.network().into_iter();
        network
            .filter(|flight| (flight.from, flight.to) == (from, to))
            .map(|flight| flight.message.label())
            .collect()
    }

    /// Returns the responses to clients, oldest first, each with its client and sequence number.
    pub fn answers(&self) -> &[(ClientId, u32, Answer)] {
        &self.watch.0.answers
    }

    /// Returns the facts that a server has reported, oldest first.
    pub fn facts(&self, node: u8) -> Vec<Fact> {
        self.watch.0.facts.iter().filter(|(from, _)| *from == node).map(|(_, fact)| *fact).collect()
    }

    /// Returns every rule firing on every server, oldest first.
    pub fn all_firings(&self) -> &[(u8, Firing)] {
        &self.watch.0.firings
    }

    /// Returns a rule's firings on a server, oldest first.
    pub fn firings(&self, node: u8, rule: RuleId) -> impl Iterator<Item = &Firing> {
        self.all_firings()
            .iter()
            .filter(move |(from, firing)| *from == node && firing.rule == rule)
            .map(|(_, firing)| firing)
    }

    /// Returns the sentences that a rule has produced on a server, oldest first.
    pub fn sentences(&self, node: u8, rule: RuleId) -> Vec<String> {
        self.firings(node, rule).map(|firing| firing.sentence(NodeId(node))).collect()
    }

    /// Returns true if a rule has ever had this verdict on a server.
    pub fn has_verdict(&self, node: u8, rule: RuleId, verdict: Verdict) -> bool {
        self.firings(node, rule).any(|firing| firing.verdict == verdict)
    }

    /// Returns the keys of the violated invariants.
    pub fn violated_invariants(&self) -> Vec<&'static str> {
        self.watch.1.violations().iter().map(|violation| violation.promise).collect()
    }
}

impl<M> InFlight<M> {
    /// Returns true if the message has this kind, sender and recipient.
    pub fn is(&self, kind: &str, from: u8, to: u8) -> bool {
        (self.kind, self.from, self.to) == (kind, from, to)
    }
}
