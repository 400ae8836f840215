//! Counts how often a server refuses the same kind of message from the same sender, which often explains a stall.

use protocol::NodeId;

/// A message between servers, without its contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Request {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) kind: u8,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Refusals {
    /// The message that a server is handling in this event, until it replies.
    arriving: Option<Request>,
    /// The requests whose last reply was a refusal, each with the number of refusals in a row.
    streaks: Vec<(Request, u32)>,
}

impl Refusals {
    pub(super) fn note_delivery(&mut self, request: Request) {
        self.arriving = Some(request);
    }

    pub(super) fn note_sent(&mut self, from: NodeId, to: NodeId, is_refusal: bool) {
        let Some(request) = self.arriving.take_if(|request| (request.to, request.from) == (from, to)) else {
            return;
        };

        let known = self.streaks.iter().position(|(known, _)| *known == request);
        let (_, count) = known.map_or((request, 0), |position| self.streaks.remove(position));
        if is_refusal {
            self.streaks.push((request, count + 1));
        }
    }

    pub(super) fn end_event(&mut self) {
        self.arriving = None;
    }

    pub(super) fn clear(&mut self) {
        self.streaks.clear();
    }

    /// Returns the request that has been refused most often in a row, and how often.
    pub(super) fn longest_streak(&self) -> Option<(Request, u32)> {
        self.streaks.iter().copied().max_by_key(|(_, count)| *count)
    }
}
