//! Finds the event that an author's caption is about.
//!
//! A caption that is followed by a pause comments on what has just happened. Any other caption announces the
//! script's next lines, so its subject is one of the events that those lines cause.

use super::{arrived, at};
use crate::explain::futures::departs;
use crate::play::script::waits;
use crate::play::session::RunSession;
use protocol::Grade;
use scenario::Line;
use sim::{Fate, Loss, MarkKind};
use std::ops::Range;

/// Returns the most telling event of the caption at the cursor: the first step that a switched rule allowed,
/// or else the first injected fault, or else the last turning point. Returns `None` if there is no caption.
pub(super) fn event(session: &RunSession) -> Option<u32> {
    let (line, position, _) = session.cursor.caption?;
    let events = announced(session, line, position);
    let is_turning = |event: &u32| session.trace.records[*event as usize].grade == Grade::Turning;

    let found = events.clone().find(|event| departs(session, *event));
    let found = found.or_else(|| events.clone().find(|event| is_fault(session, *event)));
    found.or_else(|| events.rev().find(is_turning)).or(position.checked_sub(1))
}

/// Returns the events between the caption on `line` and the story's next step, as far as they are computed.
fn announced(session: &RunSession, line: usize, position: u32) -> Range<u32> {
    let lines = &session.scenario.lines;
    let is_step = |next: &usize| matches!(lines[*next], Line::Caption(_)) || waits(&lines[*next]);
    let mut runner = at(session, position);
    runner.play_to_line(&session.scenario, (line + 1..lines.len()).find(is_step).unwrap_or(lines.len()));
    position..runner.cluster.position().min(session.head.cluster.position())
}

/// Whether the script crashed a server or dropped a message in an event.
fn is_fault(session: &RunSession, event: u32) -> bool {
    let is_drop =
        arrived(session, event).is_some_and(|row| matches!(row.end, Some((.., Fate::Lost(Loss::Dropped)))));
    is_drop || session.trace.marks.iter().any(|mark| mark.position == event && mark.kind == MarkKind::Crashed)
}
