//! The cluster planner: estimates how long writes stop when a Raft leader crashes, and recommends a timeout.
//!
//! A [`Plan`] names a system, its regions and its settings, in a string that fits in a link:
//! `etcd/virginia=2,washington=2,ireland=1`. A [`Study`] simulates that cluster a few trials at a time and
//! can produce an [`Answer`] at any point. Seeds are fixed, so a plan gives the same answer on every machine.
//!
//! # Trials
//!
//! - **Failover.** The leader crashes at a random moment. A client in its region writes as soon as there's a
//!   new leader, and the clock stops when that write is acknowledged.
//! - **Stall.** The leader stalls and then resumes. If it's no longer the leader, the timeout is too short.
//! - **Write latency.** With the leader in each region in turn, a client in each region writes.
//!
//! Trials aren't recorded or checked against invariants, but [`Study::worst`] returns the slowest crash as a
//! scenario that can be replayed.
//!
//! # Modules
//!
//! `input` and `file` parse plans, and `systems` and `regions` hold the facts about real systems and
//! networks. `study` schedules the `trial`s. `advice` turns their results into one typed recommendation,
//! which `wording` and `answer` then present.
//!
//! # Not simulated
//!
//! Load, full disks, client timeouts, addresses that still point to the old leader, and the time a new leader
//! needs to load its state.

mod advice;
mod answer;
mod file;
mod input;
mod numbers;
mod plan;
mod regions;
mod round_trips;
mod scenario;
mod study;
mod systems;
mod trial;
mod wording;

pub use answer::{
    Answer, Configuration, LinkView, Offer, PlaceView, Recommendation, RowView, Snippet, SourceView,
    Validation, ValueView,
};
pub use file::{PlanFile, Verdict};
pub use plan::Plan;
pub use regions::{PLACES, Place, Region};
pub use study::Study;
pub use systems::{SYSTEMS, System};
pub use trial::Trials;
