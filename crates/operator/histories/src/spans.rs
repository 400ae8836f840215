//! Breaks the ties between a key's entries, so that they can be drawn and counted on one axis.
//!
//! Within one time, invocations come as early as they can, so that different clients' operations overlap. A response waits
//! until its operation has taken effect, and a client's entries stay in order.

use crate::History;

/// A point on the axis: a logical time, a step within that time, and the entry, if it is one.
pub(crate) type Moment = (u64, usize, Option<u32>);

/// The first steps within a time. Operations take effect in the later ones.
const INVOCATIONS: usize = 0;
const RESPONSES: usize = 1;

/// When an operation was invoked, took effect and ended.
#[derive(Clone, Debug, Default)]
pub(crate) struct Span {
    pub(crate) from: Moment,
    pub(crate) effect: Option<Moment>,
    pub(crate) until: Option<Moment>,
}

impl History {
    /// Returns the span of each operation on a key.
    pub(crate) fn spans(&self, key: usize) -> Vec<Span> {
        let (operations, verdict) = (&self.keys[key].operations, &self.verdicts[key]);
        let indexes: Vec<usize> = self.requests(key).map(|(index, _)| index).collect();
        let mut spans = vec![Span::default(); operations.len()];
        let order = verdict.order().iter().map(|call| indexes[*call]);
        let mut now = 0;
        for (index, step) in order.clone().zip(RESPONSES + 1..) {
            now = self.time_of(operations[index].from).max(now);
            spans[index].effect = Some((now, step, None));
        }

        // A bad response comes after the order that it can't follow, but still before its client's next operation.
        let misfit = verdict.bad_response().map(|bad_response| indexes[bad_response.call]);
        let misfit_step = misfit.map_or_default(|misfit| {
            let (process, end) = (operations[misfit].process, operations[misfit].last_entry());
            let is_later =
                |index: &usize| operations[*index].process == process && Some(operations[*index].from) > end;
            RESPONSES + order.take_while(|index| !is_later(index)).count()
        });

        let mut entries = Vec::new();
        for (index, request) in operations.iter().enumerate() {
            entries.push((request.from, index));
            entries.extend(request.last_entry().map(|entry| (entry, index)));
        }
        entries.sort_unstable();

        let mut latest = vec![(0, 0); self.processes.len()];
        for (entry, index) in entries {
            let (request, span) = (&operations[index], &mut spans[index]);
            let (time, own) = (self.time_of(entry), &mut latest[request.process as usize]);
            if entry == request.from {
                *own = (time, INVOCATIONS).max(*own);
                span.from = (own.0, own.1, Some(entry));
            } else {
                let step = if misfit == Some(index) { misfit_step } else { RESPONSES };
                let effect = span.effect.map_or_default(|(time, step, _)| (time, step));
                *own = (time, step).max(effect).max(*own);
                span.until = Some((own.0, own.1, Some(entry)));
            }
        }
        spans
    }
}
