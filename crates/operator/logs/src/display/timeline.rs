//! Builds the sequence diagram for a range of times or positions.

use super::draw::{hue, role_kind};
use super::{Arrow, Recording, apply, views};
use crate::cluster::Server;
use crate::line::Role;
use playground::frame::ActionInfo;
use playground::{MarkKind, PastActionView, Scale, Timeline, Window};
use std::mem::replace;

// A lane's flags. `www/views/timeline/window.js` has the same values.
const DOWN: u64 = 1;
/// The segment has no length, and marks the end of the server's log.
const LOG_ENDS: u64 = 8;

pub(super) fn window(recording: &Recording, from: u64, to: u64, pixels: u32, scale: Scale) -> Timeline {
    let axis = Axis { recording, scale, from, to };
    let mut window = Window::default();
    axis.add_lanes(&mut window);
    axis.add_messages(&mut window, pixels);
    let end = recording.end();
    Timeline {
        window,
        known: axis.coordinate(end.saturating_sub(1)),
        ops: Vec::new(),
        actions: axis.violations(),
    }
}

struct Axis<'a> {
    recording: &'a Recording,
    scale: Scale,
    from: u64,
    to: u64,
}

impl Axis<'_> {
    /// Returns a line's coordinate on the axis.
    fn coordinate(&self, line: usize) -> u64 {
        match self.scale {
            Scale::Time => self.recording.observed.times[line],
            Scale::Steps => line as u64 + 1,
        }
    }

    /// Returns the first line at or after a coordinate.
    fn first_line(&self, at: u64) -> usize {
        match self.scale {
            Scale::Time => self.recording.observed.times.partition_point(|time| *time < at),
            Scale::Steps => {
                usize::try_from(at.saturating_sub(1)).unwrap_or(usize::MAX).min(self.recording.end())
            }
        }
    }

    /// Adds each server's terms and roles, and the marks for its events.
    fn add_lanes(&self, window: &mut Window) {
        let Recording { observed, .. } = self.recording;
        let first = self.first_line(self.from);
        let mut cluster = self.recording.cluster_at(first);
        let mut open: Vec<(u64, LaneState)> =
            cluster.iter().map(|server| (self.from, lane_state(server))).collect();

        for (position, line) in observed.lines.iter().enumerate().skip(first) {
            let at = self.coordinate(position);
            if at > self.to {
                break;
            }

            let lane = line.server.slot();
            let change = apply(&mut cluster, observed, position);
            for (lane, now) in cluster.iter().map(lane_state).enumerate() {
                let (_, before) = open[lane];
                if now != before {
                    self.add_segment(window, lane, replace(&mut open[lane], (at, now)), at);
                }
            }

            let server = &cluster[lane];
            let leads = server.role == Some(Role::Leader) && change.role != Some(Role::Leader);
            let marks = [
                line.stops_server().then_some((MarkKind::Crashed, 0)),
                line.starts_process().then_some((MarkKind::Restarted, 0)),
                leads.then_some((MarkKind::Leads, server.term.unwrap_or(0))),
                change.written.iter().max().map(|last| (MarkKind::Appended, *last)),
            ];
            for (kind, value) in marks.into_iter().flatten() {
                window.marks.extend([lane as u64, at, kind as u64, value]);
            }
        }

        for (lane, last) in open.into_iter().enumerate() {
            self.add_segment(window, lane, last, self.to);
            if let Some(end) = self.log_end(lane).filter(|end| (self.from..=self.to).contains(end)) {
                window.lanes.extend([lane as u64, end, end, 0, 0, LOG_ENDS, 0, 0]);
            }
        }
    }

    /// Adds a period in which a server's state didn't change, as far as its log covers that period.
    fn add_segment(&self, window: &mut Window, lane: usize, (from, state): (u64, LaneState), to: u64) {
        let to = self.log_end(lane).map_or(to, |end| end.min(to));
        let Some((term, role, flags)) = state.filter(|_| from <= to) else { return };
        let colour = u64::from(hue(Some(term)));
        window.lanes.extend([lane as u64, from, to, term, role, flags, 0, colour]);
    }

    /// Returns the coordinate at which a vanished server's log ends. The others may only miss it much later.
    fn log_end(&self, lane: usize) -> Option<u64> {
        let observed = &self.recording.observed;
        let (_, &time) = observed.diagnosis.log_ends.iter().find(|(server, _)| server.slot() == lane)?;
        Some(match self.scale {
            Scale::Time => time,
            Scale::Steps => observed.times.partition_point(|own| *own <= time) as u64,
        })
    }

    /// Adds the messages in flight. If there are too many to tell apart, it adds an even sample.
    fn add_messages(&self, window: &mut Window, pixels: u32) {
        let Recording { arrows, spec, .. } = self.recording;
        let ends = |arrow: &Arrow| (self.coordinate(arrow.from_line), self.coordinate(arrow.to_line));
        let inside = |(_, arrow): &(usize, &Arrow)| {
            let (sent, ended) = ends(arrow);
            sent <= self.to && ended >= self.from
        };
        let shown: Vec<(usize, &Arrow)> = arrows.iter().enumerate().filter(inside).collect();
        let stride = shown.len().div_ceil(pixels.max(1) as usize * 2).max(1);

        for (id, arrow @ Arrow { message, .. }) in shown.into_iter().step_by(stride) {
            let (sent, ended) = ends(arrow);
            let reply = if spec.kinds[message.kind as usize].reply { Window::REPLY } else { 0 };
            let routine = if arrow.is_routine { Window::ROUTINE } else { 0 };
            let refusal = if message.granted == Some(false) { Window::REFUSAL } else { 0 };
            let from = message.from.slot() as u64;
            let to = message.to.slot() as u64;
            let flags = reply | routine | refusal;
            let colour = u64::from(hue(message.term));
            window.messages.extend([id as u64, from, to, sent, ended, flags, colour, message.kind as u64]);
            if !arrow.is_routine && self.scale == Scale::Time {
                add_beat(&mut window.beats, sent.max(self.from), ended.min(self.to));
            }
        }
    }

    /// Returns the violations, which are marked above the lanes.
    fn violations(&self) -> Vec<PastActionView> {
        let violations = &self.recording.observed.verdict.violations;
        let inside = violations
            .iter()
            .filter(|violation| (self.from..=self.to).contains(&self.coordinate(violation.position)));
        let view = inside.map(|violation| PastActionView {
            at: self.recording.observed.times[violation.position],
            position: views::position(violation.position),
            text: violation.rule.rule().name.to_owned(),
            refused: String::new(),
            info: ActionInfo::default(),
        });
        view.collect()
    }
}

/// A server's term, kind of role and flags. It's `None` before the server's first line and while it's silent,
/// because its state is unknown then. It's also `None` after a sealed start, when it's neither down nor in Raft.
type LaneState = Option<(u64, u64, u64)>;

fn lane_state(server: &Server) -> LaneState {
    let (_, role) = role_kind(server.role);
    let flags = match server {
        Server { is_down: false, .. } => 0,
        Server { is_sealed: true, .. } => return None,
        _ => DOWN,
    };
    let is_known = server.is_observed && !server.has_vanished && !server.is_silent;
    is_known.then(|| (server.term.unwrap_or(0), role, flags))
}

/// Adds an interval of activity, merging it with the previous one if they overlap.
fn add_beat(beats: &mut Vec<u64>, from: u64, to: u64) {
    match beats.last_mut() {
        Some(open) if *open >= from => *open = to.max(*open),
        _ => beats.extend([from, to]),
    }
}
