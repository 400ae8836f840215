//! Checks that duplicate messages don't change a server's state.
//!
//! A network may deliver a message twice, and the duplicate may arrive late. In random runs of every
//! protocol, this test redelivers each message as soon as a server has handled it, along with some earlier
//! ones. The duplicates go to a clone of the server, so the run itself is unaffected. The server's role,
//! term, commit index, disk and known leader must not change.
//!
//! `PROPTEST_CASES=1000 cargo test --test rust duplicates` tries more cases with a new random seed.

use super::cases;
use paxos::Paxos;
use proptest::prelude::*;
use protocol::{
    Effects, Fact, Firing, Input, Message as _, NodeId, Observer, Output, Protocol, Setup, Status, Time,
};
use protocols::{AnyNode, PROTOCOLS};
use scenario::{Line, parse};
use sim::{Addr, Body, Event, Fate, Flight, Sim, Watch};
use std::collections::BTreeMap;
use tests::stories::{Story, stories};

/// How many earlier messages are redelivered each time a server handles one.
const LATE: usize = 10;

/// A message that a server has handled since it booted.
struct Handled<M> {
    from: NodeId,
    message: M,
    /// True if the server replied without rejecting the message. A rejected message may be accepted later.
    is_taken: bool,
}

/// A watcher that redelivers messages.
struct Redeliverer<P: Protocol> {
    setup: Setup,
    handled: BTreeMap<NodeId, Vec<Handled<P::Message>>>,
    /// The server that is handling a message.
    busy: Option<NodeId>,
    /// The state changes caused by duplicates.
    changes: Vec<String>,
}

impl<P: Protocol> Observer for Redeliverer<P> {
    const RULES: bool = false;
    const FACTS: bool = false;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, _: NodeId, _: Fact) {}
}

/// The state that a duplicate must not change, whether or not the original was accepted.
fn stable_state(status: Status) -> impl PartialEq {
    (status.term, status.role, status.leader)
}

impl<P: Protocol> Redeliverer<P> {
    /// Delivers a message to a clone of its recipient. Returns true if the clone replies without rejecting
    /// it.
    fn deliver_to_clone(&mut self, sim: &Sim<P>, to: NodeId, place: usize, is_late: bool) -> bool {
        let Handled { from, message, is_taken } = &self.handled[&to][place];
        let machine = &sim.machines()[to.slot()];
        let Some(before) = &machine.core else { return false };
        let has_own_clocks = P::foundation(sim.spec(), &self.setup).has_own_clocks;
        let now = if has_own_clocks { machine.clock_at(sim.now()) } else { sim.now() };
        let mut outputs = Vec::new();
        let mut writes = machine.issued();
        let mut nobody = ();
        let mut fx = Effects::<P>::new(to, self.setup.off, &mut outputs, &mut writes, &mut nobody);
        let mut after = before.clone();
        after.step(now, Input::Message { from: *from, message: message.clone() }, &mut fx);

        let writes = outputs.iter().any(|output| matches!(output, Output::Persist { .. }));
        let is_same = !writes && before.status() == after.status() && before.durable() == after.durable();
        // A snapshot's part that comes too early is answered but not stored, so its duplicate may complete the snapshot.
        let completes_snapshot = message.label().starts_with("InstallSnapshot")
            && after.status().snapshot > before.status().commit;
        let may_be_news = is_late && (!is_taken || completes_snapshot);
        // A server that couldn't start an election on the first TimeoutNow may be able to now.
        let may_stand = message.label() == "TimeoutNow";
        // A RequestVote that was ignored while the leader seemed alive counts once the leader has gone quiet.
        let was_ignored = message.label() == "RequestVote" && after.status().term > before.status().term;
        let keeps_office = stable_state(before.status()) == stable_state(after.status());
        if !(is_same || may_be_news && (may_stand || was_ignored || keeps_office)) {
            let label = message.label();
            let when = if is_late { "late" } else { "at once" };
            let before = before.status();
            let after = after.status();
            self.changes.push(format!("{label} from {from} to {to}, again {when}:\n{before:?}\n{after:?}"));
        }
        outputs.iter().any(
            |output| matches!(output, Output::Send { to, message, .. } if to == from && !message.refuses()),
        )
    }
}

impl<P: Protocol> Watch<P> for Redeliverer<P> {
    fn booted(&mut self, node: NodeId) {
        self.handled.remove(&node);
    }

    fn ended(&mut self, flight: &Flight<P::Message>, fate: Fate, _: Time) {
        if let (Addr::Server(from), Addr::Server(to), Body::Protocol(message), Fate::Delivered) =
            (flight.from, flight.to, &flight.body, fate)
        {
            let handled = Handled { from, message: message.clone(), is_taken: false };
            self.handled.entry(to).or_default().push(handled);
            self.busy = Some(to);
        }
    }

    fn end(&mut self, _: &Event, sim: &Sim<P>) {
        let Some(to) = self.busy.take() else { return };
        let last = self.handled[&to].len() - 1;
        let is_taken = self.deliver_to_clone(sim, to, last, false);
        // Skip late duplicates if the server has no leader, because an old message may legitimately give it
        // one. Skip them for FIFO channels too, which never deliver out of order.
        let status = sim.machines()[to.slot()].core.as_deref().map_or_default(Protocol::status);
        let has_leader = status.leader.is_some() || sim.spec().key == Paxos::SPEC.key;
        if has_leader && !sim.spec().is_fifo() {
            for place in last.saturating_sub(LATE)..last {
                self.deliver_to_clone(sim, to, place, true);
            }
        }
        if let Some(handled) = self.handled.get_mut(&to).and_then(|all| all.last_mut()) {
            handled.is_taken = is_taken;
        }
    }
}

/// Plays a scenario and returns the changes caused by duplicates.
fn play(story: &Story) -> Vec<String> {
    let scenario = parse(&story.text, &PROTOCOLS).unwrap_or_else(|error| panic!("{error}\n{}", story.text));
    let mut twice = Redeliverer::<AnyNode> {
        setup: scenario.config.setup(),
        handled: BTreeMap::new(),
        busy: None,
        changes: Vec::new(),
    };
    let spec = PROTOCOLS.spec(story.protocol).expect("a protocol in the registry");
    let mut sim = Sim::with_spec(spec, scenario.config);
    sim.step(&mut twice);
    for line in scenario.lines {
        match line {
            // An action that is impossible now is skipped.
            Line::Act { action, .. } => _ = sim.act(&action, &mut twice),
            Line::Run(span) => {
                let until = sim.now() + span;
                while sim.step_until(until, &mut twice) {}
                sim.advance(until);
            }
            _ => {}
        }
    }
    twice.changes
}

proptest! {
    #![proptest_config(cases(600))]

    #[test]
    fn a_duplicate_message_changes_nothing(story in stories(60)) {
        let changes = play(&story);
        prop_assert_eq!(changes.first(), None, "{}", story.text);
    }
}
