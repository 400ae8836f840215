//! Without a watcher, the simulator processes a node's outputs immediately. With one, it processes them after
//! the step. Both must produce the same run.

use super::cases;
use paxos::multi::MultiPaxos;
use proptest::prelude::*;
use protocol::{Fact, Firing, NodeId, Observer, Protocol, ProtocolSpec};
use protocols::{AnyNode, PROTOCOLS};
use raft::Raft;
use scenario::{Line, Scenario, parse};
use sim::{Sim, Watch};
use tests::stories::stories;
use zab::Zab;

/// A watcher that subscribes to everything and ignores it.
struct Listener;

impl Observer for Listener {
    const RULES: bool = true;
    const FACTS: bool = true;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, _: NodeId, _: Fact) {}
}

impl<P: Protocol> Watch<P> for Listener {}

/// Returns the simulator's full state at the end of a scenario.
fn played(protocol: &'static ProtocolSpec, scenario: &Scenario, watch: &mut impl Watch<AnyNode>) -> String {
    let mut sim = Sim::<AnyNode>::with_spec(protocol, scenario.config.clone());
    for line in &scenario.lines {
        match line {
            Line::Act { action, .. } => _ = sim.act(action, watch),
            Line::Run(span) => {
                let until = sim.now() + *span;
                while sim.step_until(until, watch) {}
                sim.advance(until);
            }
            _ => {}
        }
    }
    format!("{sim:?}")
}

fn is_the_same<P: Protocol>(scenario: &Scenario) -> bool {
    played(P::SPEC, scenario, &mut ()) == played(P::SPEC, scenario, &mut Listener)
}

proptest! {
    #![proptest_config(cases(64))]

    #[test]
    fn a_run_is_the_same_without_a_watcher(story in stories(30)) {
        let scenario = parse(&story.text, &PROTOCOLS).unwrap_or_else(|error| panic!("{error}"));
        let is_same = match story.protocol {
            "raft" => is_the_same::<Raft>(&scenario),
            "multi-paxos" => is_the_same::<MultiPaxos>(&scenario),
            "zab" => is_the_same::<Zab>(&scenario),
            _ => true,
        };
        prop_assert!(is_same, "{}", story.text);
    }
}
