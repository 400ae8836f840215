//! Bundles everything that observes a run into one type, so that the simulator is only compiled once for playing.

use crate::play::cluster::{Cluster, Message};
use crate::play::counts::Counts;
use crate::play::journal::{Arrival, Seen, server_of};
use crate::play::past_messages::{PastMessage, PastMessages};
use check::{Checker, Meter};
use protocol::{Check, Command, Fact, Firing, Index, NodeId, Observer, Protocol, ProtocolSpec, RuleId, Time};
use sim::{Body, Event, Fate, Flight, Kind, Operation, Sim, Trace, Watch};

/// A script runner's checker and counters, plus an optional recording.
pub(crate) struct Observers<'a> {
    pub(crate) checker: &'a mut Checker,
    pub(crate) counts: &'a mut Counts,
    pub(crate) meter: &'a mut Meter,
    pub(crate) past_messages: &'a mut PastMessages,
    /// Collects the event for the runner's journal, if it has one.
    pub(crate) seen: Option<&'a mut Seen>,
    pub(crate) recording: Recording<'a>,
}

/// What a script runner records while it plays.
pub(crate) enum Recording<'a> {
    /// Nothing is recorded, because this part of the run is being replayed.
    None,
    /// The trace is recorded, because this part of the run is being played for the first time.
    Trace(&'a mut Trace),
    /// Another recorder, which is called through dynamic dispatch and so costs more per event.
    Other(&'a mut (dyn Recorder + 'static)),
}

impl Recording<'_> {
    /// Reborrows the recording.
    pub(crate) fn reborrow(&mut self) -> Recording<'_> {
        match self {
            Recording::None => Recording::None,
            Recording::Trace(trace) => Recording::Trace(trace),
            Recording::Other(recorder) => Recording::Other(&mut **recorder),
        }
    }

    fn other(&mut self) -> Option<&mut (dyn Recorder + 'static)> {
        match self {
            Recording::Other(recorder) => Some(&mut **recorder),
            Recording::None | Recording::Trace(_) => None,
        }
    }
}

/// Records a run of any protocol. The methods mirror [`Watch`] and [`Observer`], and do nothing by default.
pub(crate) trait Recorder {
    fn begin(&mut self, _event: &Event) {}
    fn wants_checks(&self) -> bool {
        false
    }
    fn check(&mut self, _check: Check) {}
    fn passed(&mut self, _node: NodeId, _rule: RuleId) {}
    fn rule(&mut self, _node: NodeId, _firing: Firing) {}
    fn fact(&mut self, _node: NodeId, _fact: Fact) {}
    fn sent(&mut self, _message: &Message<'_>, _spec: &ProtocolSpec) {}
    fn ended(&mut self, _message: &Message<'_>, _fate: Fate, _spec: &ProtocolSpec) {}
    fn wrote(&mut self) {}
    fn crashed(&mut self, _node: NodeId) {}
    fn booted(&mut self, _node: NodeId) {}
    fn wiped(&mut self, _node: NodeId) {}
    fn invoked(&mut self) {}
    fn concluded(&mut self, _operation: &Operation) {}
    fn end(&mut self, _event: &Event, _cluster: &dyn Cluster) {}
}

impl Observer for Observers<'_> {
    const RULES: bool = true;
    const FACTS: bool = true;

    fn rule(&mut self, node: NodeId, firing: Firing) {
        if let Some(seen) = &mut self.seen {
            seen.firings.push((node, firing));
        }
        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => trace.rule(node, firing),
            Recording::Other(recorder) => recorder.rule(node, firing),
        }
    }

    #[inline(always)]
    fn wants_checks(&self) -> bool {
        matches!(&self.recording, Recording::Other(recorder) if recorder.wants_checks())
    }

    fn check(&mut self, _node: NodeId, check: Check) {
        if let Some(recorder) = self.recording.other() {
            recorder.check(check);
        }
    }

    fn passed(&mut self, node: NodeId, rule: RuleId) {
        if let Some(recorder) = self.recording.other() {
            recorder.passed(node, rule);
        }
    }

    fn fact(&mut self, node: NodeId, fact: Fact) {
        self.checker.fact(node, fact);
        self.counts.fact(fact);
        if let Some(seen) = &mut self.seen {
            seen.facts.push((node, fact));
        }
        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => trace.fact(node, fact),
            Recording::Other(recorder) => recorder.fact(node, fact),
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

impl<P: Protocol + 'static> Watch<P> for Observers<'_> {
    fn begin(&mut self, event: &Event) {
        Watch::<P>::begin(self.checker, event);

        if let Some(seen) = &mut self.seen {
            (seen.what, seen.place) = (Some(event.what), event.place);
        }

        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => Watch::<P>::begin(*trace, event),
            Recording::Other(recorder) => recorder.begin(event),
        }
    }

    fn sent(&mut self, flight: &Flight<P::Message>, covered: bool) {
        Watch::<P>::sent(self.checker, flight, covered);
        let kind = flight.body.kind();
        self.counts.sent(kind, flight.from, flight.to);

        if let Some(seen) = self.seen.as_mut().filter(|_| kind == Kind::Request) {
            seen.requested = server_of(flight.to);
        }

        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => Watch::<P>::sent(*trace, flight, covered),
            Recording::Other(recorder) => recorder.sent(&Message::of(flight), self.checker.spec()),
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

        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => Watch::<P>::ended(*trace, flight, fate, at),
            Recording::Other(recorder) => recorder.ended(&Message::of(flight), fate, self.checker.spec()),
        }
    }

    fn wrote(&mut self, node: NodeId, disk: &P::Durable) {
        Watch::<P>::wrote(self.checker, node, disk);
        if let Some(recorder) = self.recording.other() {
            recorder.wrote();
        }
    }

    fn damaged(&mut self, node: NodeId, disk: &P::Durable) {
        Watch::<P>::damaged(self.checker, node, disk);
    }

    fn crashed(&mut self, node: NodeId) {
        Watch::<P>::crashed(self.checker, node);
        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => Watch::<P>::crashed(*trace, node),
            Recording::Other(recorder) => recorder.crashed(node),
        }
    }

    fn booted(&mut self, node: NodeId) {
        Watch::<P>::booted(self.checker, node);
        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => Watch::<P>::booted(*trace, node),
            Recording::Other(recorder) => recorder.booted(node),
        }
    }

    fn wiped(&mut self, node: NodeId) {
        Watch::<P>::wiped(self.checker, node);
        if let Some(recorder) = self.recording.other() {
            recorder.wiped(node);
        }
    }

    fn invoked(&mut self, command: &Command) {
        Watch::<P>::invoked(self.checker, command);
        if let Some(recorder) = self.recording.other() {
            recorder.invoked();
        }
    }

    fn concluded(&mut self, operation: &Operation) {
        Watch::<P>::concluded(self.checker, operation);
        self.meter.concluded(operation);
        if let Some(seen) = &mut self.seen {
            seen.concluded = Some(operation.clone());
        }
        if let Some(recorder) = self.recording.other() {
            recorder.concluded(operation);
        }
    }

    fn end(&mut self, event: &Event, sim: &Sim<P>) {
        Watch::<P>::end(self.checker, event, sim);
        self.counts.end(event, sim);
        self.meter.observe(event, sim, self.checker);

        match &mut self.recording {
            Recording::None => {}
            Recording::Trace(trace) => trace.end(event, sim),
            Recording::Other(recorder) => recorder.end(event, sim),
        }
    }
}
