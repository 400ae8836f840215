//! Limits the work that a run can take.
//!
//! Scenarios are untrusted input and must not be able to hang the page. A run that hits a limit ends and
//! reports which limit it was.

use crate::play::cluster::{Cluster, Server};
use protocol::Time;
use scenario::{Expr, Line, Scenario};
use sim::Action;

/// The maximum number of events in a run.
pub const MAX_EVENTS: u32 = 1_000_000;
/// The maximum number of messages in flight.
const MAX_IN_FLIGHT: usize = 20_000;
/// The maximum number of pending disk writes and messages waiting for them.
const MAX_UNSYNCED: usize = 20_000;
/// The maximum effort, in units of roughly 50 nanoseconds.
const MAX_EFFORT: u64 = 40_000_000;

/// The cost of a condition: the number of cheap lookups, and the number that scan a server's state.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Cost {
    light: u32,
    heavy: u32,
}

impl Cost {
    /// Returns the cost of evaluating a condition once.
    pub(crate) fn of(condition: &Expr) -> Cost {
        let sum = |parts: &[Expr]| parts.iter().map(Cost::of).fold(Cost::default(), Cost::and);
        match condition {
            Expr::Fact { .. } | Expr::Entry { .. } | Expr::Pair { .. } | Expr::Messages { .. } => {
                Cost { light: 0, heavy: 1 }
            }
            Expr::Compare { left, right, .. } => Cost::of(left).and(Cost::of(right)),
            Expr::Not(inner) | Expr::Always(inner) | Expr::Never(inner) => Cost::of(inner),
            Expr::All(parts) | Expr::Any(parts) => sum(parts),
            _ => Cost { light: 1, heavy: 0 },
        }
    }

    /// Returns the cost of all conditions that a scenario monitors after every event.
    pub(crate) fn watched(scenario: &Scenario) -> Cost {
        let of_line = |line: &Line| match line {
            Line::Until { condition, .. } | Line::Goal { condition, .. } | Line::Expect(condition) => {
                Cost::watched_in(condition)
            }
            Line::Ask { answers, .. } => answers
                .iter()
                .map(|answer| Cost::watched_in(&answer.condition))
                .fold(Cost::default(), Cost::and),
            _ => Cost::default(),
        };
        scenario.lines.iter().map(of_line).fold(Cost::default(), Cost::and)
    }

    /// Returns the cost of the subexpressions under `always` or `never`.
    fn watched_in(condition: &Expr) -> Cost {
        match condition {
            Expr::Always(inner) | Expr::Never(inner) => Cost::of(inner),
            Expr::Not(inner) => Cost::watched_in(inner),
            Expr::Compare { left, right, .. } => Cost::watched_in(left).and(Cost::watched_in(right)),
            Expr::All(parts) | Expr::Any(parts) => {
                parts.iter().map(Cost::watched_in).fold(Cost::default(), Cost::and)
            }
            _ => Cost::default(),
        }
    }

    pub(crate) fn and(self, other: Cost) -> Cost {
        Cost { light: self.light + other.light, heavy: self.heavy + other.heavy }
    }
}

/// The effort spent on a run so far. It depends only on the events, so every replay gets the same value.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Effort(u64);

impl Effort {
    /// Adds an event, after which conditions costing `asked` are evaluated.
    pub(crate) fn add_event(&mut self, cluster: &dyn Cluster, asked: Cost) {
        if asked.heavy > 0 {
            let statuses = cluster.servers().filter_map(Server::status);
            let longest = statuses.map(|status| status.last).max().unwrap_or(0);
            self.0 += u64::from(asked.heavy) * (20 + longest);
        }
        self.0 += u64::from(asked.light) + cluster.held_messages().len() as u64 / 8;
    }

    /// Adds an action. One that names a message has to search all messages in flight.
    pub(crate) fn add_action(&mut self, cluster: &dyn Cluster, action: &Action) {
        if let Action::Deliver(_) | Action::Drop(_) | Action::Duplicate(_) | Action::Delay(..) = action {
            self.0 += cluster.in_flight() as u64 / 2;
        }
    }

    /// Returns roughly how many plain events would take as long as the run so far.
    pub(crate) fn in_events(self, cluster: &dyn Cluster) -> u64 {
        u64::from(cluster.position()) + self.0 * u64::from(MAX_EVENTS) / MAX_EFFORT
    }

    /// Returns the reason why the run can't continue, if there is one.
    pub(crate) fn exhausted(self, cluster: &dyn Cluster) -> Option<&'static str> {
        if cluster.position() >= MAX_EVENTS {
            Some("a run is limited to 1,000,000 events")
        } else if cluster.in_flight() > MAX_IN_FLIGHT {
            Some("more than 20,000 messages are in flight")
        } else if cluster.waits_for_disks() > MAX_UNSYNCED {
            Some("more than 20,000 writes and messages are waiting for disks")
        } else if self.0 > MAX_EFFORT {
            Some("the run's conditions and messages take too much work to evaluate")
        } else {
            None
        }
    }
}

/// Returns how far a run has been computed after a request for `wanted`. An exhausted run stops at `now`.
pub(crate) fn computed_until(now: Time, wanted: Time, exhausted: bool) -> Time {
    if exhausted { now } else { now.max(wanted) }
}
