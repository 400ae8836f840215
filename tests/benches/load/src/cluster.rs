//! The main workload: a cluster that handles a steady stream of commands.

use check::Checker;
use protocol::{ClientId, Fact, Firing, NodeId, Observer, Op, Protocol, Span, Time};
use sim::{Action, Config, Event, Operation, Outcome, Sim, Watch, What};

const COMMAND_EVERY: Span = Span::ms(100);
const FIRST_COMMAND: Time = Time(1_000_000);

/// Five servers with 10 to 15 ms of latency, and a client that submits a command every 100 ms. Every protocol
/// gets the same commands at the same times.
pub struct Cluster<P: Protocol> {
    sim: Sim<P>,
    commands: Vec<Action>,
    next_command: Time,
    asked: usize,
}

impl<P: Protocol> Default for Cluster<P> {
    fn default() -> Cluster<P> {
        let mut config = Config { servers: 5, ..Config::of(P::SPEC) };
        (config.network.least, config.network.most) = (Span::ms(10), Span::ms(15));
        let set = |n: u8| Op::Set { key: format!("k{n}").into(), value: format!("v{n}").into() };
        let commands = (0..8).map(|n| Action::Submit { client: ClientId(1), to: None, op: set(n) });
        Cluster { sim: Sim::new(config), commands: commands.collect(), next_command: FIRST_COMMAND, asked: 0 }
    }
}

impl<P: Protocol> Cluster<P> {
    /// Runs until the given time, and returns the number of events.
    pub fn run<W: Watch<P>>(&mut self, until: Time, watch: &mut W) -> u32 {
        let before = self.sim.position();
        while self.sim.now() < until {
            let target = self.next_command.min(until);
            while self.sim.step_until(target, watch) {}
            self.sim.advance(target);
            if target == self.next_command {
                let command = &self.commands[self.asked % self.commands.len()];
                // Submitting can't fail, because the client exists.
                let _ = self.sim.act(command, watch);
                self.asked += 1;
                self.next_command = self.next_command + COMMAND_EVERY;
            }
        }
        self.sim.position() - before
    }
}

/// Runs a new cluster without the checker, and returns the number of events.
pub fn unwatched<P: Protocol>(seconds: u32) -> u32 {
    Cluster::<P>::default().run(Time(u64::from(seconds) * 1_000_000), &mut ())
}

/// Runs a new cluster with its invariants checked, and returns the number of events.
///
/// # Panics
/// Panics if an invariant is violated, since the measurement would be meaningless.
pub fn checked<P: Protocol>(seconds: u32) -> u32 {
    let mut checker = Checker::new(P::SPEC, 5);
    let events = Cluster::<P>::default().run(Time(u64::from(seconds) * 1_000_000), &mut checker);
    assert!(
        checker.violations().is_empty() && checker.chosen().len() > 1,
        "the cluster commits commands without violations"
    );
    events
}

/// Returns the number of messages delivered in the given time.
pub fn messages<P: Protocol>(seconds: u32) -> u32 {
    count::<P>(seconds).messages
}

/// Returns the number of commands that the client saw succeed in the given time.
pub fn committed<P: Protocol>(seconds: u32) -> u32 {
    count::<P>(seconds).committed
}

fn count<P: Protocol>(seconds: u32) -> Counts {
    let mut counts = Counts::default();
    Cluster::<P>::default().run(Time(u64::from(seconds) * 1_000_000), &mut counts);
    counts
}

#[derive(Default)]
struct Counts {
    messages: u32,
    committed: u32,
}

impl Observer for Counts {
    const RULES: bool = false;
    const FACTS: bool = false;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, _: NodeId, _: Fact) {}
}

impl<P: Protocol> Watch<P> for Counts {
    fn begin(&mut self, event: &Event) {
        self.messages += u32::from(matches!(event.what, What::Delivered(_)));
    }

    fn concluded(&mut self, operation: &Operation) {
        self.committed += u32::from(matches!(operation.outcome, Outcome::Done(_)));
    }
}
