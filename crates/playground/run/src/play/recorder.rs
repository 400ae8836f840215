//! Chooses where a script runner records the events that it plays.

use crate::play::cluster::{Cluster, Message};
use protocol::{Check, Fact, Firing, NodeId, ProtocolSpec, RuleId};
use sim::{Event, Fate, Operation, Trace};

/// Where a script runner records what it plays.
pub(crate) enum RecordTo<'a> {
    /// Nothing is recorded, because this part of the run is being replayed.
    Nowhere,
    /// The trace is recorded, because this part of the run is being played for the first time.
    Trace(&'a mut Trace),
    /// A custom recorder, which is called through dynamic dispatch and so costs more per event.
    Custom(&'a mut (dyn Recorder + 'static)),
}

impl RecordTo<'_> {
    /// Reborrows the destination.
    pub(crate) fn reborrow(&mut self) -> RecordTo<'_> {
        match self {
            RecordTo::Nowhere => RecordTo::Nowhere,
            RecordTo::Trace(trace) => RecordTo::Trace(trace),
            RecordTo::Custom(recorder) => RecordTo::Custom(&mut **recorder),
        }
    }

    /// Returns the custom recorder, if that is the destination.
    pub(super) fn custom(&mut self) -> Option<&mut (dyn Recorder + 'static)> {
        match self {
            RecordTo::Custom(recorder) => Some(&mut **recorder),
            RecordTo::Nowhere | RecordTo::Trace(_) => None,
        }
    }
}

/// Records a run of any protocol. The methods mirror [`sim::Watch`] and [`protocol::Observer`], and do nothing by default.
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
