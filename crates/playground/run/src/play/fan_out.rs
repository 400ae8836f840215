//! Passes what happens in a run on to everything that follows it.
//!
//! A protocol reports its rules and facts to an [`Observer`], and the simulator reports messages, disks and clients to a
//! [`Watch`]. [`FanOut`] is both. It's a single type, so that the simulator is only compiled once for playing.

use crate::play::cluster::Message;
use crate::play::counts::Counts;
use crate::play::journal::{Arrival, Seen, server_of};
use crate::play::past_messages::{PastMessage, PastMessages};
use crate::play::recorder::RecordTo;
use check::{Checker, Meter};
use protocol::{Check, Command, Fact, Firing, Index, NodeId, Observer, Protocol, RuleId, Time};
use sim::{Body, Event, Fate, Flight, Kind, Operation, Sim, Watch};

/// The parts of a script runner that are told about each event.
pub(crate) struct FanOut<'a> {
    pub(crate) checker: &'a mut Checker,
    pub(crate) counts: &'a mut Counts,
    pub(crate) meter: &'a mut Meter,
    pub(crate) past_messages: &'a mut PastMessages,
    /// Collects the event for the runner's journal, if it has one.
    pub(crate) seen: Option<&'a mut Seen>,
    pub(crate) record_to: RecordTo<'a>,
}

impl Observer for FanOut<'_> {
    const RULES: bool = true;
    const FACTS: bool = true;

    fn rule(&mut self, node: NodeId, firing: Firing) {
        if let Some(seen) = &mut self.seen {
            seen.firings.push((node, firing));
        }
        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => trace.rule(node, firing),
            RecordTo::Custom(recorder) => recorder.rule(node, firing),
        }
    }

    #[inline(always)]
    fn wants_checks(&self) -> bool {
        matches!(&self.record_to, RecordTo::Custom(recorder) if recorder.wants_checks())
    }

    fn check(&mut self, _node: NodeId, check: Check) {
        if let Some(recorder) = self.record_to.custom() {
            recorder.check(check);
        }
    }

    fn passed(&mut self, node: NodeId, rule: RuleId) {
        if let Some(recorder) = self.record_to.custom() {
            recorder.passed(node, rule);
        }
    }

    fn fact(&mut self, node: NodeId, fact: Fact) {
        self.checker.fact(node, fact);
        self.counts.fact(fact);
        if let Some(seen) = &mut self.seen {
            seen.facts.push((node, fact));
        }
        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => trace.fact(node, fact),
            RecordTo::Custom(recorder) => recorder.fact(node, fact),
        }
    }

    /// Only the checker is interested in applied entries.
    fn knows(&mut self, node: NodeId, index: Index) -> bool {
        self.checker.knows(node, index)
    }
}

fn arrival<M: protocol::Message + 'static>(flight: &Flight<M>) -> Arrival {
    let answer = match &flight.body {
        Body::Reply { seq, answer, .. } => Some((*seq, answer.clone())),
        _ => None,
    };
    Arrival { from: flight.from, kind: flight.body.kind(), term: Message::of(flight).body.term(), answer }
}

impl<P: Protocol + 'static> Watch<P> for FanOut<'_> {
    fn begin(&mut self, event: &Event) {
        Watch::<P>::begin(self.checker, event);

        if let Some(seen) = &mut self.seen {
            (seen.what, seen.place) = (Some(event.what), event.place);
        }

        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => Watch::<P>::begin(*trace, event),
            RecordTo::Custom(recorder) => recorder.begin(event),
        }
    }

    fn sent(&mut self, flight: &Flight<P::Message>, covered: bool) {
        Watch::<P>::sent(self.checker, flight, covered);
        let kind = flight.body.kind();
        self.counts.sent(kind, flight.from, flight.to);

        if let Some(seen) = self.seen.as_mut().filter(|_| kind == Kind::Request) {
            seen.requested = server_of(flight.to);
        }

        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => Watch::<P>::sent(*trace, flight, covered),
            RecordTo::Custom(recorder) => recorder.sent(&Message::of(flight), self.checker.spec()),
        }
    }

    fn ended(&mut self, flight: &Flight<P::Message>, fate: Fate, at: Time) {
        Watch::<P>::ended(self.checker, flight, fate, at);
        let kind = flight.body.kind();
        self.counts.ended(kind, flight.from, flight.to, fate);
        if self.past_messages.wants(kind) {
            self.past_messages.add(PastMessage::new(&Message::of(flight), fate, at));
        }

        if let Some(seen) = &mut self.seen {
            seen.message = Some(flight.id);
            seen.arrival = (fate == Fate::Delivered).then(|| arrival(flight));
            if let (Body::Protocol(message), true) = (&flight.body, self.checker.spec().slots) {
                seen.carried
                    .extend(protocol::Message::entries(message).iter().filter_map(|entry| entry.index));
            }
        }

        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => Watch::<P>::ended(*trace, flight, fate, at),
            RecordTo::Custom(recorder) => recorder.ended(&Message::of(flight), fate, self.checker.spec()),
        }
    }

    fn wrote(&mut self, node: NodeId, disk: &P::Durable) {
        Watch::<P>::wrote(self.checker, node, disk);
        if let Some(recorder) = self.record_to.custom() {
            recorder.wrote();
        }
    }

    fn damaged(&mut self, node: NodeId, disk: &P::Durable) {
        Watch::<P>::damaged(self.checker, node, disk);
    }

    fn crashed(&mut self, node: NodeId) {
        Watch::<P>::crashed(self.checker, node);
        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => Watch::<P>::crashed(*trace, node),
            RecordTo::Custom(recorder) => recorder.crashed(node),
        }
    }

    fn booted(&mut self, node: NodeId) {
        Watch::<P>::booted(self.checker, node);
        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => Watch::<P>::booted(*trace, node),
            RecordTo::Custom(recorder) => recorder.booted(node),
        }
    }

    fn wiped(&mut self, node: NodeId) {
        Watch::<P>::wiped(self.checker, node);
        if let Some(recorder) = self.record_to.custom() {
            recorder.wiped(node);
        }
    }

    fn invoked(&mut self, command: &Command) {
        Watch::<P>::invoked(self.checker, command);
        if let Some(recorder) = self.record_to.custom() {
            recorder.invoked();
        }
    }

    fn concluded(&mut self, operation: &Operation) {
        Watch::<P>::concluded(self.checker, operation);
        self.meter.concluded(operation);
        if let Some(seen) = &mut self.seen {
            seen.concluded = Some(operation.clone());
        }
        if let Some(recorder) = self.record_to.custom() {
            recorder.concluded(operation);
        }
    }

    fn end(&mut self, event: &Event, sim: &Sim<P>) {
        Watch::<P>::end(self.checker, event, sim);
        self.counts.end(event, sim);
        self.meter.observe(event, sim, self.checker);

        match &mut self.record_to {
            RecordTo::Nowhere => {}
            RecordTo::Trace(trace) => trace.end(event, sim),
            RecordTo::Custom(recorder) => recorder.end(event, sim),
        }
    }
}
