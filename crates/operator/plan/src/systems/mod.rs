//! Describes real Raft systems: how their elections work, what operators can set, and what vendors advise.

mod catalogue;
mod timers;

use crate::numbers::{compact, exact};
pub use catalogue::SYSTEMS;
use protocol::Span;
pub(crate) use timers::{IDLE_FETCH, TimerModel, Timers};

const TIMEOUTS: [u32; 16] = [
    100, 200, 300, 500, 700, 1_000, 1_500, 2_000, 3_000, 5_000, 7_000, 10_000, 15_000, 20_000, 30_000, 50_000,
];
const MULTIPLIERS: [u32; 8] = [1, 2, 3, 4, 5, 6, 8, 10];

/// An option of the simulated protocol, and its value.
type ProtocolOption = (&'static str, i64);

/// A heartbeat doesn't restart the election timer. When the timer fires, the follower checks whether it has
/// heard from the leader within the last timeout.
const FREE_RUNNING_TIMER: ProtocolOption = ("election-timer", 1);

/// The parameter an operator can set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Setting {
    /// The timeout, in milliseconds.
    Timeout,
    /// A factor for all timeouts. The election timeout is this many seconds.
    Multiplier,
    /// None, because the timeout is a constant in the source.
    Fixed,
}

/// Advice on the setting that the planner follows whatever the simulation shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Guidance {
    None,
    /// According to `source`, the timeout should be at least `count` round trips.
    RoundTrips {
        count: u32,
        source: &'static str,
    },
    /// The timeout should be at least `value`.
    AtLeast {
        value: u32,
        reason: &'static str,
    },
    /// The default suits small machines, and the vendor recommends this lower value for production.
    Production(u32),
}

/// The vendor's limit on the distance between servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DistanceLimit {
    RoundTrip(Span),
    OneLocation,
}

/// The source of a fact about a system.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Source {
    pub(crate) fact: &'static str,
    pub(crate) version: &'static str,
    pub(crate) url: &'static str,
}

/// Configuration text with placeholders (see [`System::render`]), and where to put it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Template {
    /// For an alternative, the question that shows whom it's for. Otherwise empty.
    pub(crate) question: &'static str,
    pub(crate) instruction: &'static str,
    pub(crate) text: &'static str,
}

/// A system that the planner can model.
#[derive(Clone, Copy, Debug)]
pub struct System {
    /// Its name in a plan.
    pub key: &'static str,
    /// Its name in a list, including the versions that the model applies to.
    pub name: &'static str,
    /// Its name in a sentence.
    pub short_name: &'static str,
    /// Other names that a plan may use.
    aliases: &'static [&'static str],
    options: &'static [ProtocolOption],
    pub(crate) timer_model: TimerModel,
    /// True if replicas start elections in order of priority, as in Redpanda.
    pub(crate) has_priorities: bool,
    /// How long a new leader waits before it accepts writes.
    pub(crate) takeover_delay: Span,
    pub(crate) setting: Setting,
    pub(crate) setting_name: &'static str,
    pub(crate) default: u32,
    /// False for generic Raft, whose `default` is only a starting point.
    pub(crate) has_defaults: bool,
    pub(crate) guidance: Guidance,
    pub(crate) distance_limit: Option<DistanceLimit>,
    /// How to configure the setting, then any alternatives. Empty if it's fixed.
    pub(crate) templates: &'static [Template],
    /// A risk in changing the setting.
    pub(crate) caution: &'static str,
    /// The real software that the model was measured against, if any.
    pub(crate) measured_against: Option<&'static str>,
    /// What the model is derived from.
    pub(crate) derived_from: &'static str,
    pub(crate) note: &'static str,
    pub(crate) sources: &'static [Source],
}

impl System {
    /// Looks up a system by its key or an alias, ignoring case.
    pub fn named(name: &str) -> Option<&'static System> {
        let matches = |known: &&str| known.eq_ignore_ascii_case(name);
        SYSTEMS.iter().find(|system| matches(&system.key) || system.aliases.iter().any(matches))
    }

    /// Returns the timeout that a value of the setting stands for.
    pub(crate) fn timeout(&self, value: u32) -> Span {
        Span::ms(u64::from(if self.setting == Setting::Multiplier { value * 1_000 } else { value }))
    }

    /// Returns true if the real system can be configured with this value.
    pub(crate) fn accepts(&self, value: u32) -> bool {
        self.timer_model != TimerModel::SecondTicks || value >= 2_000 && value.is_multiple_of(1_000)
    }

    pub(crate) fn timers(&self, value: u32) -> Timers {
        self.timer_model.timers(self.timeout(value))
    }

    /// Returns the real system's heartbeat interval, or `None` if its leader doesn't send heartbeats.
    pub(crate) fn heartbeat_interval(&self, value: u32) -> Option<Span> {
        (self.timer_model != TimerModel::Fetch).then(|| self.timers(value).heartbeat)
    }

    /// Returns the time after which a leader abandons a replication RPC, if that depends on the setting.
    pub(crate) fn rpc_deadline(&self, value: u32) -> Option<Span> {
        self.heartbeat_interval(value).filter(|_| self.timer_model == TimerModel::LeaseThenRandom)
    }

    pub(crate) fn has_free_running_timer(&self) -> bool {
        self.options.contains(&FREE_RUNNING_TIMER)
    }

    /// Returns the protocol options that make the simulated servers behave like this system.
    pub(crate) fn options(&self, value: u32) -> Vec<ProtocolOption> {
        let Timers { heartbeat, min, max } = self.timers(value);
        let timers =
            [("election-timeout-min", min), ("election-timeout-max", max), ("heartbeat-interval", heartbeat)];
        [self.options, &timers.map(|(key, span)| (key, i64::try_from(span.0).unwrap_or(i64::MAX)))].concat()
    }

    /// Returns the lowest value that the guidance allows, given the longest round trip.
    pub(crate) fn minimum(&self, round_trip: Span) -> u32 {
        match self.guidance {
            Guidance::None | Guidance::Production(_) => 0,
            Guidance::AtLeast { value, .. } => value,
            Guidance::RoundTrips { count, .. } => {
                u32::try_from((u64::from(count) * round_trip.0).div_ceil(1_000)).unwrap_or(u32::MAX)
            }
        }
    }

    /// Returns round values of the setting that are worth comparing, in ascending order.
    pub(crate) fn round_values(&self) -> impl Iterator<Item = u32> {
        let values: &[u32] = match self.setting {
            Setting::Timeout => &TIMEOUTS,
            Setting::Multiplier => &MULTIPLIERS,
            Setting::Fixed => &[],
        };
        values.iter().copied().filter(|value| self.accepts(*value))
    }

    /// Formats a value for display: `1.5 s`, or `2` for a multiplier.
    pub(crate) fn label(&self, value: u32) -> String {
        if self.setting == Setting::Multiplier { value.to_string() } else { exact(self.timeout(value)) }
    }

    /// Formats a value as a plan sets it: `timeout=1.5s`. Empty if the setting is fixed.
    pub(crate) fn assignment(&self, value: u32) -> String {
        match self.setting {
            Setting::Timeout => format!("timeout={}", compact(self.timeout(value))),
            Setting::Multiplier => format!("multiplier={value}"),
            Setting::Fixed => String::new(),
        }
    }

    /// Fills in the placeholders of a template. Times are in milliseconds, except for `{seconds}`.
    pub(crate) fn render(&self, template: &Template, value: u32) -> String {
        let timeout = self.timeout(value).0 / 1_000;
        let tick = timeout / 10;
        let numbers = [
            ("{value}", u64::from(value)),
            ("{timeout}", timeout),
            ("{double}", 2 * timeout),
            ("{seconds}", timeout / 1_000),
            ("{heartbeat}", self.timers(value).heartbeat.0 / 1_000),
            ("{tick}", tick),
            // TiKV refuses a lease of more than nine ticks, so this must follow the rounded tick.
            ("{lease}", 9 * tick),
        ];
        numbers
            .iter()
            .fold(template.text.to_owned(), |text, (name, number)| text.replace(name, &number.to_string()))
    }
}
