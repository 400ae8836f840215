//! A deterministic discrete-event simulator for consensus protocols.
//!
//! [`Sim`] drives a cluster of nodes that implement [`protocol::Protocol`], along with their clients. It
//! knows nothing about any particular protocol. It decides everything that a protocol can't control: how long
//! a message takes, whether it is lost, when a timer fires and when a write reaches the disk.
//!
//! **Events.** All future events are kept in one queue, ordered by time and then by the order in which they
//! were scheduled. Time is measured in whole microseconds. An [`Event`] is a message arriving or being lost,
//! a timer firing, a write completing, a client timing out, or an [`Action`]. The number of events so far is
//! the run's *position*. The same settings and actions produce the same event at each position on every
//! machine.
//!
//! **Randomness.** Each link has its own random stream, as do each server's timers and disk. Every send
//! consumes the same amount of randomness whatever the settings, so adding an action doesn't reshuffle the
//! rest of the run. See `random.rs`.
//!
//! **Manual control.** `deliver`, `drop` and `fire` take effect immediately without advancing the clock, and
//! `hold` keeps messages waiting at their recipient. Together they let a user play out any schedule that the
//! network could produce.
//!
//! **Faults.** Links can lose, duplicate, delay and reorder messages. They can be cut in one or both
//! directions, or partitioned into arbitrary groups, and a cut loses the messages in flight. Servers can
//! crash, restart and pause. Disks can be slow, hang, be wiped, corrupt an entry or tear a write during a
//! crash. Clocks can drift and jump. A protocol that asks for FIFO channels gets ordered connections that
//! a crash closes and a cut only stalls. One server of a user's program can lie; see `twin.rs`.
//!
//! **Observation.** A [`Watch`] is notified of every event, message, write and rule firing. The trace, the
//! fingerprint and the invariant checker are all built on it. `()` observes nothing and has no runtime cost.
//!
//! # Left out
//!
//! Links have unlimited bandwidth, and disks never return errors. A hung disk only blocks writes, so a server
//! can still boot from it.

mod act;
mod action;
mod append_only_list;
mod channel;
mod client;
mod config;
mod deliver_all;
mod disk;
mod earlier;
mod expiry;
mod flight;
mod held;
mod machine;
mod network;
mod port;
mod preset;
mod queue;
mod random;
mod requests;
mod resolve;
mod run;
mod trace;
mod trial;
mod twin;
mod watch;
mod wire;

pub use action::{Action, Addr, Change, Filter, Kind, MessageRef, Place, Refusal, Target};
pub use append_only_list::AppendOnlyList;
pub use client::{Client, Operation, Outcome};
pub use config::{Config, Disk, Link};
pub use earlier::Earlier;
pub use flight::{Body, Fate, Flight, Loss};
pub use held::Waiting;
pub use machine::{Machine, Timer};
pub use run::Sim;
pub use trace::{
    AnswerRow, DiskRow, Execution, ForRead, LaneRow, Mark, MarkKind, MessageRow, Quorum, Record, Requests,
    Scale, Series, Trace, WaitRow, Window,
};
pub use watch::{Event, Watch, What};
