//! Steps over repetition, as the sandbox's *Step* and *Back* do.
//!
//! Whether an event is new only depends on the run before it, so both directions stop at the same events. *Back* also
//! stops just before each of the user's actions.

mod broadcast;
mod novelty;

use crate::play::recorder::RecordTo;
use crate::play::script::{Progress, ScriptRunner};
use crate::play::session::RunSession;
use broadcast::MAX_GAP;
use novelty::{Novelty, Shows};
use protocol::Time;
use sim::What;

/// How many events to search for a new one.
const HORIZON: u32 = 2_000;

/// What stepping has found out about a run.
#[derive(Default)]
pub(crate) struct Stops {
    /// The latest search, which the next step can usually continue.
    scan: Option<Box<Scan>>,
    /// The positions that were shown although nothing new happened there, such as a heartbeat in an idle cluster.
    shown: Vec<u32>,
}

impl Stops {
    /// Forgets everything after `position`, from where the run is about to change.
    pub(crate) fn truncate(&mut self, position: u32) {
        self.scan = None;
        self.shown.retain(|shown| *shown <= position);
    }
}

/// A replay that records which events are new.
struct Scan {
    runner: ScriptRunner,
    novelty: Novelty,
    /// The first event in `shows`.
    from: u32,
    shows: Vec<Shows>,
}

impl RunSession {
    /// Moves to the next or previous event that shows something new, or to where the story waits. If there is none
    /// nearby, it shows a round of heartbeats and then moves by whole rounds, or by one timer if nothing is sent. Returns false at either end of
    /// the run. With `combines`, it only stops at the last of several events that differ only in the server.
    pub(crate) fn skip_repeats(&mut self, forward: bool, combines: bool) -> bool {
        if !forward {
            return self.seek_before_action()
                || self.previous_stop(combines).map(|event| self.seek(event + 1)).is_some();
        }

        let Some(event) = self.next_stop(combines) else { return false };
        self.seek_unless_story_waits(event + 1);

        let position = self.position();
        if !self.is_stop(position - 1) {
            self.stops.shown.push(position);
        }
        true
    }

    /// Returns to the moment at which the user acted, if the cursor is right after their action. That moment may be long
    /// after the previous event.
    fn seek_before_action(&mut self) -> bool {
        let last = self.user_actions().next_back().map(|action| (action.position, action.at));
        let here = (self.position() - 1, self.at);
        if last != Some(here) {
            return false;
        }

        let (position, at) = here;
        self.seek(position);
        self.cursor.settle(&self.scenario, at, self.waits_from);
        self.wait_until(at);
        true
    }

    /// Returns a computed event, preceded by the earlier stops that it echoes.
    pub(crate) fn broadcast_up_to(&mut self, event: u32) -> Vec<u32> {
        let mut events = vec![event];
        while self.is_echo(events[0])
            && let Some(earlier) = (0..events[0]).rfind(|earlier| self.shows(*earlier) != Shows::Nothing)
        {
            events.insert(0, earlier);
        }
        events
    }

    /// Whether the next stop after an event shows the same for another server.
    fn is_echoed(&mut self, event: u32) -> bool {
        if !self.can_combine(event) || self.shows(event) == Shows::Nothing {
            return false;
        }

        let mut later = event + 1..self.ahead_to(event + 1 + MAX_GAP).min(event + 1 + MAX_GAP);
        later.find(|later| self.is_stop(*later)).is_some_and(|next| self.is_echo(next))
    }

    fn is_echo(&mut self, event: u32) -> bool {
        self.can_combine(event) && self.shows(event) == Shows::Echo
    }

    /// False for an action, and for a program's event, whose effect on the program's variables is unknown.
    fn can_combine(&self, event: u32) -> bool {
        !self.spec().is_program() && !matches!(self.trace.records[event as usize].what, What::Action(_))
    }

    fn next_stop(&mut self, combines: bool) -> Option<u32> {
        let here = self.position();
        let mut end = here;
        while end < here + HORIZON && self.ahead_to(end + 1) > end {
            if self.is_stop(end) && !(combines && self.is_echoed(end)) {
                return Some(end);
            }
            end += 1;
        }

        if self.is_in_first_round() && here < end { Some(here) } else { self.first_repeat(here..end) }
    }

    /// Whether the previous step was within the first round of heartbeats that has been shown since the last action.
    fn is_in_first_round(&self) -> bool {
        let here = self.position();
        let acted =
            self.past_actions.iter().rfind(|past| past.position < here).map_or(0, |past| past.position);
        let shown = self.stops.shown.iter().filter(|position| (acted + 1..=here).contains(position));
        self.stops.shown.contains(&here)
            && shown.filter(|position| self.starts_round(**position - 1)).count() == 1
    }

    /// Whether an event is a timer that sends messages.
    fn starts_round(&self, event: u32) -> bool {
        self.is_timer(event) && self.trace.messages.binary_search_by_key(&event, |sent| sent.sent_in).is_ok()
    }

    fn is_timer(&self, event: u32) -> bool {
        matches!(self.trace.records[event as usize].what, What::Timer(..))
    }

    fn previous_stop(&mut self, combines: bool) -> Option<u32> {
        // Between two events, the one before the cursor hasn't been shown yet.
        let end = self.position() - u32::from(self.at == self.cluster().now());
        let earlier = end.saturating_sub(HORIZON)..end;

        let stop =
            earlier.clone().rfind(|event| self.is_stop(*event) && !(combines && self.is_echoed(*event)));
        stop.or_else(|| self.first_repeat(earlier.rev()))
    }

    /// Returns where to stop among events that show nothing new: at the first timer that sends messages, or else at the
    /// first timer, or else at the last event.
    fn first_repeat(&self, events: impl Iterator<Item = u32> + Clone) -> Option<u32> {
        let round = events.clone().find(|event| self.starts_round(*event));
        round.or_else(|| events.clone().find(|event| self.is_timer(*event))).or_else(|| events.last())
    }

    /// Whether stepping stops after an event, which must have been computed.
    fn is_stop(&mut self, event: u32) -> bool {
        self.shows(event) != Shows::Nothing || self.stops.shown.contains(&(event + 1))
    }

    fn shows(&mut self, event: u32) -> Shows {
        let is_near = |scan: &Scan| (scan.from..scan.runner.cluster.position() + HORIZON).contains(&event);
        let kept = self.stops.scan.take().filter(|scan| is_near(scan));
        // A new scan starts early, so that it also serves the next few steps back.
        let mut scan = kept.unwrap_or_else(|| self.scan_from(event.saturating_sub(HORIZON / 4)));

        for _ in scan.runner.cluster.position()..=event {
            scan.shows.push(scan.novelty.advance(&mut scan.runner, self));
        }

        let shows = scan.shows[(event - scan.from) as usize];
        self.stops.scan = Some(scan);
        shows
    }

    fn scan_from(&self, from: u32) -> Box<Scan> {
        let start = from.saturating_sub(novelty::HISTORY);
        let mut runner = self.replay_to(start);
        let mut novelty = Novelty::new(&*runner.cluster);
        for _ in start..from {
            novelty.advance(&mut runner, self);
        }

        Box::new(Scan { runner, novelty, from, shows: Vec::new() })
    }

    /// Moves forward to `target`, or to the next line at which the story waits if that comes first.
    fn seek_unless_story_waits(&mut self, target: u32) {
        if self.waits_at().is_some() {
            self.step();
        }

        let mut probe = self.cursor.clone();
        for _ in self.position()..target {
            let progress = probe.advance(&self.scenario, Time(u64::MAX), self.waits_from, RecordTo::Nowhere);
            if matches!(progress, Progress::Waits(_)) {
                self.run(probe.cluster.now());
                return;
            }
        }

        self.seek(target);
    }
}
