//! Steps over keep-alive traffic.

use crate::play::recorder::RecordTo;
use crate::play::script::Progress;
use crate::play::session::RunSession;
use protocol::{Grade, Time};
use sim::{Trace, What};

/// How many events to search for one that isn't a heartbeat.
const HORIZON: u32 = 5_000;

impl RunSession {
    /// Moves to the next or previous event that isn't a heartbeat, or to where the story waits. Returns false
    /// and stays put if there is none nearby.
    pub(crate) fn skip_heartbeats(&mut self, forward: bool) -> bool {
        let here = self.position();
        if !forward {
            // Between two events, the one before the cursor hasn't been shown yet.
            let shown = u32::from(self.at == self.cluster().now());
            let Some(event) = (0..here - shown).rfind(|event| !self.is_heartbeat(*event)) else {
                return false;
            };
            self.seek(event + 1);
            return true;
        }

        let mut runner = self.cursor.clone();
        for event in here..here.saturating_add(HORIZON) {
            if self.ahead_to(event + 1) <= event {
                break;
            }

            let waits = matches!(
                runner.advance(&self.scenario, Time(u64::MAX), self.waits_from, RecordTo::Nowhere),
                Progress::Waits(_)
            );
            if waits {
                self.run(self.trace.records[event as usize].at);
                return true;
            }

            if !self.is_heartbeat(event) {
                self.seek(event + 1);
                return true;
            }
        }

        false
    }

    /// Whether an event only sends, delivers or loses keep-alive traffic, without any visible effect.
    pub(crate) fn is_heartbeat(&self, event: u32) -> bool {
        let messages = &self.trace.messages;
        let record = self.trace.records[event as usize];
        let is_routine = match record.what {
            What::Delivered(id) | What::Lost(id) => messages[id as usize].routine,
            What::Timer(..) => true,
            _ => false,
        };

        is_routine && record.grade == Grade::Routine && sends_only_heartbeats(&self.trace, event)
    }
}

/// Whether every message that an event sends, if any, is keep-alive traffic.
pub(super) fn sends_only_heartbeats(trace: &Trace, event: u32) -> bool {
    let first = trace.messages.partition_point(|message| message.sent_in < event);
    trace.messages[first..].iter().take_while(|message| message.sent_in == event).all(|sent| sent.routine)
}
