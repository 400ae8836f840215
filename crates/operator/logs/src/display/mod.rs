//! Presents the logs as a read-only run, with frames, a timeline, and a cursor that moves in both directions.

mod arrows;
mod captions;
mod diagram;
mod draw;
mod timeline;
pub mod views;

use crate::Observed;
use crate::cluster::{Change, Server};
use crate::line::{Join, Lifecycle, Role};
use arrows::Arrow;
use captions::NotableLine;
use playground::frame::{DiagramEvents, Frame, grade_name};
use playground::{
    Explanation, FrameLimits, Info, LastMessageView, MomentView, Playback, Scale, Timeline, WhyStep, WhyView,
    recorded_info,
};
use protocol::{Grade, NodeId, ProtocolSpec, Time};

/// The cluster's state is saved after this many lines, so that seeking backwards is fast.
const CHECKPOINT_INTERVAL: usize = 10_000;
/// The most moments that one request returns.
const MAX_MOMENTS: usize = 500;

/// The logs, and the user's position in them.
#[derive(Debug)]
pub struct Recording {
    observed: Observed,
    /// Raft's labels for the things that are drawn.
    spec: &'static ProtocolSpec,
    arrows: Vec<Arrow>,
    /// The lines that have captions.
    moments: Vec<NotableLine>,
    /// The cluster's state at each checkpoint.
    checkpoints: Vec<Vec<Server>>,
    /// The cluster's state at the cursor.
    cluster: Vec<Server>,
    position: usize,
    at: u64,
}

/// Applies the line at a position.
fn apply(cluster: &mut [Server], observed: &Observed, position: usize) -> Change {
    if let Some(lost) =
        observed.diagnosis.silent_leaders.get(&position).map(|leader| &mut cluster[leader.slot()])
    {
        lost.is_silent = lost.role == Some(Role::Leader) && !lost.is_down;
    }

    for (server, _) in observed.diagnosis.vanished.iter().filter(|(_, from)| **from == position) {
        cluster[server.slot()].has_vanished = true;
    }

    let line = &observed.lines[position];
    // A failed link is considered restored when its target starts, or when one end names the other as its
    // leader.
    for (other, server) in (1..).map(NodeId).zip(cluster.iter_mut()) {
        let is_back = line.lifecycle == Some(Lifecycle::Started) || line.leader == Some(other);
        server.unreachable.retain(|peer| {
            let is_followed = other == line.server && line.leader == Some(*peer);
            !(is_followed || (*peer == line.server && is_back))
        });
    }

    // A ZooKeeper server that gives up on an election's winner has got through that election.
    if line.join == Some(Join::Failed) {
        cluster[line.server.slot()].unreachable.clear();
    }

    cluster[line.server.slot()].apply(line, position)
}

impl Recording {
    /// Creates a recording. `spec` must be Raft's.
    pub fn new(observed: Observed, spec: &'static ProtocolSpec) -> Recording {
        let cluster = vec![Server::default(); observed.servers.len()];
        let mut moments = Vec::new();
        let mut checkpoints = Vec::new();
        let mut now = cluster.clone();

        // A single pass collects the checkpoints and the captions.
        for (position, line) in observed.lines.iter().enumerate() {
            checkpoints.extend((position % CHECKPOINT_INTERVAL == 0).then(|| now.clone()));
            let change = apply(&mut now, &observed, position);
            let violation =
                observed.verdict.violations.iter().find(|violation| violation.position == position);
            let after = &now[line.server.slot()];
            moments.extend(captions::describe(&observed, &change, after, violation));
        }

        let arrows = arrows::arrows(&observed.lines);
        let mut recording =
            Recording { observed, spec, arrows, moments, checkpoints, cluster, position: 0, at: 0 };
        recording.seek(1);
        recording
    }

    /// Returns the number of lines.
    fn end(&self) -> usize {
        self.observed.lines.len()
    }

    fn time(&self, position: usize) -> u64 {
        position.checked_sub(1).map_or(0, |line| self.observed.times[line])
    }

    /// Moves the cursor to just after this many lines. Returns false if that is out of range.
    fn go_to(&mut self, position: usize) -> bool {
        let is_there = (1..=self.end()).contains(&position);
        if is_there {
            self.move_to(position);
            self.at = self.time(position);
        }
        is_there
    }

    fn move_to(&mut self, position: usize) {
        let position = position.clamp(1, self.end());
        if position < self.position || position - self.position > CHECKPOINT_INTERVAL {
            self.cluster = self.cluster_at(position);
        } else {
            (self.position..position).for_each(|line| _ = apply(&mut self.cluster, &self.observed, line));
        }
        self.position = position;
    }

    /// Returns the cluster's state after this many lines.
    fn cluster_at(&self, position: usize) -> Vec<Server> {
        let index = (position / CHECKPOINT_INTERVAL).min(self.checkpoints.len() - 1);
        let mut cluster = self.checkpoints[index].clone();
        (index * CHECKPOINT_INTERVAL..position)
            .for_each(|line| _ = apply(&mut cluster, &self.observed, line));
        cluster
    }

    /// Returns the description that the page needs for any run.
    pub fn info(&self) -> Info {
        let servers = u8::try_from(self.cluster.len()).unwrap_or(u8::MAX);
        let info = recorded_info(self.spec, self.observed.given_files().join(", "), servers);
        Info { by_hand: self.observed.start.is_none(), ..info }
    }

    /// Returns the diagnosis and the verdict as JSON.
    ///
    /// # Errors
    /// If serialization fails.
    pub fn summary(&self) -> Result<String, String> {
        serde_json::to_string(&views::view(self)).map_err(|error| error.to_string())
    }
}

impl Playback for Recording {
    /// Always shows the last few log entries, because a real log may have millions.
    fn frame_in(&self, _limits: FrameLimits) -> Frame {
        draw::frame(self)
    }

    fn step(&mut self) -> bool {
        self.go_to(self.position + 1)
    }

    fn step_back(&mut self) -> bool {
        self.go_to(self.position - 1)
    }

    fn to_moment(&mut self, forward: bool, turning: bool) -> bool {
        let fits = |notable: &&NotableLine| !turning || notable.grade == Grade::Turning;
        let here = self.moments.partition_point(|notable| notable.position < self.position);
        let found = if forward {
            self.moments[here..].iter().find(fits)
        } else {
            let before = self.moments.partition_point(|notable| notable.position + 1 < self.position);
            self.moments[..before].iter().rev().find(fits)
        };

        let position = found.map(|notable| notable.position + 1);
        position.is_some_and(|position| self.go_to(position))
    }

    fn run(&mut self, until: Time) -> Time {
        if until.0 > self.at {
            self.seek_time(until);
        }
        Time(self.at)
    }

    fn seek(&mut self, position: u32) {
        self.go_to((position as usize).clamp(1, self.end()));
    }

    fn seek_time(&mut self, at: Time) {
        self.move_to(self.observed.times.partition_point(|time| *time <= at.0));
        self.at = at.0.min(self.time(self.end()));
    }

    fn moments(&self, from: u32, to: u32) -> Vec<MomentView> {
        let inside = |notable: &&NotableLine| (from as usize..to as usize).contains(&notable.position);
        let view = |notable: &NotableLine| MomentView {
            position: views::position(notable.position),
            at: self.observed.times[notable.position],
            grade: grade_name(notable.grade),
            text: notable.text.clone(),
        };
        self.moments.iter().filter(inside).take(MAX_MOMENTS).map(view).collect()
    }

    fn window(&mut self, from: u64, to: u64, pixels: u32, scale: Scale) -> Timeline {
        timeline::window(self, from, to, pixels, scale)
    }

    fn diagram_events(&mut self, to: u32, limit: u32, _token: &str) -> DiagramEvents {
        diagram::events(self, to, limit)
    }

    fn heard(&self, place: &str) -> Vec<LastMessageView> {
        let mut last: Vec<Option<LastMessageView>> = vec![None; self.cluster.len()];
        let arrived = self.arrows.iter().filter(|arrow| arrow.to_line < self.position);
        for arrow @ Arrow { message, .. } in arrived.filter(|arrow| arrow.message.to.to_string() == place) {
            last[message.from.slot()] = Some(LastMessageView {
                from: message.from.to_string(),
                kind: self.spec.kinds[message.kind as usize].name,
                term: message.term.map(draw::term),
                sent_at: self.observed.times[arrow.from_line],
                sent_in: views::position(arrow.from_line),
                at: self.observed.times[arrow.to_line],
            });
        }
        last.into_iter().flatten().collect()
    }

    /// Returns a line as it appears in its file.
    fn explain(&mut self, position: u32) -> Result<Explanation, String> {
        let index = (position as usize).checked_sub(1);
        let line = index.and_then(|index| self.observed.lines.get(index));
        let line = line.ok_or_else(|| format!("these logs have no event {position}"))?;
        Ok(Explanation {
            position,
            at: self.observed.times[position as usize - 1],
            line: format!("{}: {}", self.observed.location(line.location), line.text),
            event: String::new(),
            sentences: Vec::new(),
        })
    }

    /// Returns the line that wrote an entry, given as `n1.log[3]`.
    fn why(&self, about: &str) -> Result<WhyView, String> {
        let entry = || {
            let (server, index) = about.strip_suffix(']')?.split_once(".log[")?;
            let (server, _) =
                self.cluster.iter().zip(1..).find(|(_, number)| format!("n{number}") == server)?;
            server.log.entries.get(&index.parse().ok()?)
        };
        let known = entry().ok_or_else(|| format!("these logs don't show where {about} came from"))?;

        let line = &self.observed.lines[known.since];
        Ok(WhyView {
            about: about.to_owned(),
            value: format!("term {}", known.term),
            steps: vec![WhyStep {
                because: String::new(),
                text: format!("{}: {}", self.observed.location(line.location), line.text),
                rule: None,
                position: views::position(known.since),
                at: self.observed.times[known.since],
                place: Some(line.server.to_string()),
                message: None,
            }],
            lacks: Vec::new(),
        })
    }
}
