//! Looks ahead to see what a server would do if a message arrived now, in order to find messages that trigger
//! a disabled rule.

use crate::cluster::{Cluster, is_significant};
use crate::moves::Move;
use crate::random::Random;
use crate::walk::Walk;
use protocol::{Effects, Fact, Firing, Input, NodeId, Observer, Output, Protocol, Verdict};
use sim::{Addr, Body, Disk, Flight};

/// Once disabled rules have been triggered more often than this, there's no need to probe for more.
const MAX_OVERRIDES: u32 = 12;

/// What a server would report on receiving a message.
#[derive(Debug, Default)]
struct Report {
    /// True if a disabled rule would apply.
    overridden: bool,
    /// True if the message would have an effect that matters to the whole cluster.
    significant: bool,
}

impl Observer for Report {
    const RULES: bool = true;
    const FACTS: bool = true;

    fn rule(&mut self, _: NodeId, firing: Firing) {
        self.overridden |= firing.verdict == Verdict::Overridden;
    }

    fn fact(&mut self, _: NodeId, fact: Fact) {
        self.significant |= is_significant(&fact);
    }
}

impl<P: Protocol> Cluster<P> {
    /// Predicts what the recipient of a message would report, without changing the real server.
    fn predict(&self, flight: &Flight<P::Message>) -> Report {
        let mut report = Report::default();
        let (Addr::Server(node), None) = (flight.to, flight.doomed) else { return report };
        let machine = &self.sim.machines()[node.slot()];

        let input = match (&flight.body, flight.from) {
            (Body::Protocol(message), Addr::Server(from)) => {
                Input::Message { from, message: message.clone() }
            }
            (Body::Request(command), _) => Input::Request(command.clone()),
            (Body::Register(client), _) => Input::Register(*client),
            _ => return report,
        };
        let Some(mut core) = machine.core.clone().filter(|_| !machine.paused) else { return report };

        let config = self.sim.config();
        let mut last = machine.issued();
        let mut next = Some(input);
        while let Some(input) = next.take() {
            let mut outputs = Vec::new();
            let mut fx = Effects::new(node, config.switched(), &mut outputs, &mut last, &mut report);
            core.step(self.sim.now(), input, &mut fx);
            let wrote = outputs.iter().any(|output| matches!(output, Output::Persist { .. }));
            next = (wrote && config.disk == Disk::Sync).then_some(Input::Persisted(last));
        }

        report
    }
}

impl<P: Protocol> Walk<P> {
    /// Delivers a message that would trigger a disabled rule, preferring one with cluster-wide effects.
    pub(crate) fn probe(&mut self, random: &mut Random) -> Option<NodeId> {
        if self.cluster.observer.overridden > MAX_OVERRIDES {
            return None;
        }

        let mut ids: Vec<u32> = self.cluster.sim.each_flight().map(|flight| flight.id).collect();
        ids.sort_unstable();
        let mut best = None;
        while !ids.is_empty() {
            let id = ids.swap_remove(random.below(ids.len()));
            let Some(flight) = self.cluster.sim.each_flight().find(|flight| flight.id == id) else {
                continue;
            };
            let report = self.cluster.predict(flight);
            if report.overridden {
                best = Some(id);
            }
            if report.overridden && report.significant {
                break;
            }
        }

        let step = Move::Deliver(self.cluster.message_key(best?)?);
        let node = step.node();
        self.make(step);
        node
    }
}
