//! Records exactly where the user is in a run, and returns there.
//!
//! A time isn't enough. Several events can share it, the story may wait there more than once, and each of a story's two
//! endings has its own clock. Code that has to come back therefore uses a [`Bookmark`]. A link stores one as an
//! [`Opening`], which doesn't depend on the script's line numbers.

use crate::play::recorder::RecordTo;
use crate::play::script::{Progress, waits};
use crate::play::session::RunSession;
use protocol::Time;
use scenario::{Invitation, Line, Moment, Opening, limits};

/// An exact point in one branch of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bookmark {
    /// True in the second of a story's two endings.
    pub in_ending: bool,
    /// The number of events that have happened.
    pub position: u32,
    /// The time, which may be later than that of the last event.
    pub at: Time,
    /// The user has continued past every waiting line of the whole story before this one.
    pub waits_from: usize,
}

impl RunSession {
    /// Returns a bookmark for the cursor.
    pub(crate) fn bookmark(&self) -> Bookmark {
        Bookmark {
            in_ending: self.is_in_ending(),
            position: self.position(),
            at: self.at,
            waits_from: self.story_line(self.waits_from),
        }
    }

    /// Moves the cursor to a bookmark. If its time and its position disagree, the earlier of the two applies.
    pub(crate) fn seek_bookmark(&mut self, Bookmark { in_ending, position, at, waits_from }: Bookmark) {
        self.play_ending(in_ending);
        let at = at.min(limits::MOMENT);
        self.ahead(at);
        self.seek(position.min(self.trace.events_by(at)));

        let next = self.trace.records.get(self.position() as usize);
        self.wait_until(next.map_or(at, |event| event.at.min(at)));
        self.pass_to(self.two_runs.as_ref().map_or(waits_from, |story| story.own_line(waits_from)));
    }

    /// Moves the cursor to a moment given in scenario form.
    pub(crate) fn seek_moment(&mut self, Moment { at, n }: Moment) {
        self.ahead(at);

        // Several events can share a time, and `n` says how many of them have happened.
        let before = self.trace.records.partition_point(|record| record.at < at);
        let position = u32::try_from(before).unwrap_or(u32::MAX).saturating_add(n);
        self.seek_bookmark(Bookmark { position, at, waits_from: 0, ..self.bookmark() });
    }

    /// Returns the cursor's bookmark in the form that links store.
    pub(crate) fn opening(&self) -> Opening {
        Opening { moment: self.moment(), passed: self.passed(), in_ending: self.is_in_ending() }
    }

    /// Moves the cursor to where a link opens.
    pub(crate) fn seek_opening(&mut self, Opening { moment, passed, in_ending }: Opening) {
        self.play_ending(in_ending);
        self.seek_moment(moment);
        self.pass(passed);
    }

    /// Continues past a number of waiting lines without performing their actions.
    pub(crate) fn pass(&mut self, count: u16) {
        // Stored links reach a step of the second ending by counting on from the first one's invitation.
        let counts_steps = !self.is_in_ending();
        for _ in 0..count {
            match self.waits_at() {
                Some(_) if counts_steps && self.seek_in_ending() => {}
                Some(line) => self.pass_to(line + 1),
                None => return,
            }
        }
    }

    /// Returns how many waiting lines the user has passed at the current moment. The invitation to a second ending
    /// doesn't count, because passing it would lead there.
    fn passed(&self) -> u16 {
        let near = self.checkpoints.partition_point(|one| one.cluster.position() <= self.position());
        let mut fresh = self.checkpoints[near.saturating_sub(1)].clone();
        let end = Time(u64::MAX);
        while fresh.cluster.position() < self.position()
            && fresh.advance(&self.scenario, end, usize::MAX, RecordTo::Nowhere) == Progress::Event
        {}

        fresh.settle(&self.scenario, self.at, 0);
        let passed = self.scenario.lines.get(fresh.line..self.cursor.line).unwrap_or(&[]);
        let counts =
            |line: &&Line| waits(line) && !matches!(line, Line::Invite { what: Invitation::Restore(_), .. });
        u16::try_from(passed.iter().filter(counts).count()).unwrap_or(u16::MAX)
    }
}
