//! Maps each system's timeout to the simulator's heartbeat interval and election timer.

use protocol::Span;

/// How long a Kafka leader holds a fetch when it has nothing to send (`MAX_FETCH_WAIT_MS`).
pub(crate) const IDLE_FETCH: Span = Span::ms(500);
/// The heartbeat interval with which [`TimerModel::Fetch`] is simulated.
const FETCH_SAMPLING: Span = Span::ms(50);
const SECOND: Span = Span::ms(1_000);

/// The simulator's timers.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timers {
    pub(crate) heartbeat: Span,
    /// The range from which a follower draws the time it waits after a heartbeat.
    pub(crate) min: Span,
    pub(crate) max: Span,
}

/// How a system derives its timers from its timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TimerModel {
    /// A follower waits for 100 to `max_percent` percent of the timeout.
    Random { heartbeats_per_timeout: u64, max_percent: u64 },
    /// The timeout is ten ticks, and a follower counts 10 to 19 of them. Its first tick comes at a random
    /// moment after a heartbeat, so it can finish up to one tick early.
    TenTicks { ticks_per_heartbeat: u64 },
    /// Like `TenTicks`, but a tick is always one second and the timeout sets their number.
    SecondTicks,
    /// openraft: a follower waits for the leader's lease of two timeouts, then for one to two more. The
    /// heartbeat interval is also the deadline for replication RPCs.
    LeaseThenRandom,
    /// Kafka: a follower's timer isn't random, but it started at its last fetch, up to [`IDLE_FETCH`] ago.
    /// Frequent heartbeats and a random timer of that width give the same distribution.
    Fetch,
}

impl TimerModel {
    pub(crate) fn timers(self, timeout: Span) -> Timers {
        let Span(timeout) = timeout;
        let ticking = |tick: u64, heartbeat: u64| (heartbeat, timeout - tick, 2 * timeout - tick);
        let (heartbeat, min, max) = match self {
            TimerModel::Random { heartbeats_per_timeout, max_percent } => {
                (timeout / heartbeats_per_timeout, timeout, timeout * max_percent / 100)
            }
            TimerModel::TenTicks { ticks_per_heartbeat } => {
                ticking(timeout / 10, timeout / 10 * ticks_per_heartbeat)
            }
            TimerModel::SecondTicks => ticking(SECOND.0, SECOND.0),
            TimerModel::LeaseThenRandom => (Span::ms(timeout / 3_000).0, 3 * timeout, 4 * timeout),
            TimerModel::Fetch => {
                (FETCH_SAMPLING.0, timeout.saturating_sub(IDLE_FETCH.0) + FETCH_SAMPLING.0, timeout)
            }
        };
        Timers { heartbeat: Span(heartbeat), min: Span(min), max: Span(max) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_model_gives_the_timers_of_its_system() {
        for (model, timeout, expected) in [
            (TimerModel::TenTicks { ticks_per_heartbeat: 1 }, 1_000, [100, 900, 1_900]),
            (
                TimerModel::Random { heartbeats_per_timeout: 4, max_percent: 225 },
                4_000,
                [1_000, 4_000, 9_000],
            ),
            (TimerModel::SecondTicks, 20_000, [1_000, 19_000, 39_000]),
            (TimerModel::LeaseThenRandom, 150, [50, 450, 600]),
            (TimerModel::Fetch, 10_000, [50, 9_550, 10_000]),
        ] {
            let Timers { heartbeat, min, max } = model.timers(Span::ms(timeout));
            assert_eq!([heartbeat, min, max], expected.map(Span::ms), "{model:?}");
        }
    }
}
