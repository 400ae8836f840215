//! Replays and shrinks a schedule that was found by another search, such as the exhaustive one.

use crate::cluster::Cluster;
use crate::moves::{MessageKey, Move};
use crate::search::Counterexample;
use crate::setting::Setting;
use crate::shrink::Shrink;
use crate::trial::Hit;
use protocol::{Protocol, ProtocolSpec};
use sim::{Config, Sim};

/// A cluster in manual mode: the clock is stopped, and nothing happens except the given moves.
#[derive(Debug)]
pub struct ManualCluster<P: Protocol>(Cluster<P>);

impl<P: Protocol> ManualCluster<P> {
    /// Returns a cluster that has just booted.
    pub fn new(protocol: &'static ProtocolSpec, config: &Config) -> ManualCluster<P> {
        ManualCluster(Cluster::new(&Setting::manual(protocol, config.clone()), false))
    }

    /// Makes a move. Returns false if it isn't possible.
    pub fn make(&mut self, step: &Move) -> bool {
        self.0.make(step)
    }

    /// Returns the key for the message in flight with this ID.
    pub fn message_key(&self, id: u32) -> Option<MessageKey> {
        self.0.message_key(id)
    }

    /// Returns the underlying simulator.
    pub fn sim(&self) -> &Sim<P> {
        &self.0.sim
    }
}

/// Shrinks a manual schedule that violates an invariant.
#[derive(Debug)]
pub struct Shrinking<P: Protocol> {
    shrink: Shrink<P>,
    hit: Hit,
}

impl<P: Protocol> Shrinking<P> {
    /// Starts shrinking a schedule that violates `invariant`.
    pub fn new(
        protocol: &'static ProtocolSpec,
        config: Config,
        moves: Vec<Move>,
        invariant: &'static str,
    ) -> Shrinking<P> {
        let hit = Hit { setting: Setting::manual(protocol, config), moves, invariant, aimed: true };
        Shrinking { shrink: Shrink::new(&hit, false), hit }
    }

    /// Runs for about `events` events. Returns false once the schedule can't be shrunk any further.
    pub fn advance(&mut self, events: u64) -> bool {
        let mut left = events;
        while left > 0 {
            let Some(used) = self.shrink.advance() else { return false };
            left = left.saturating_sub(u64::from(used.max(1)));
        }
        true
    }

    /// Returns the smallest counterexample so far.
    pub fn found(&self) -> Option<Counterexample> {
        Counterexample::of::<P>(0, Some(self.hit.invariant), &self.hit, &self.shrink.best)
    }
}
