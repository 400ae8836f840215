//! The explorer: a random search for a schedule that violates an invariant, which it then shrinks.
//!
//! A cluster is driven by a sequence of [`sim::Action`]s, the same ones that a click or a scenario line
//! produces, and this crate generates such sequences. It normally works in manual mode. The clock is stopped
//! and each move picks a message to deliver, a timer to fire or a server to crash, so every ordering is
//! possible and the moves fully describe the schedule. When something needs time, such as a client retry or a
//! channel opening, time passes while messages and timers are held. If ordered channels or slow disks mean
//! that electing a leader takes many moves, the clock may run instead (`running_clock`). The protocol then makes
//! progress by itself, and the search only injects faults and client commands.
//!
//! **Each run** has its own setting and mix (`setting`, `mix`): the number of servers, the options and the
//! frequency of each kind of move. The setting is chosen so that the disabled rules can matter
//! ([`protocol::Shape`]). A schedule (`walk`) is a series of phases, each of which makes one move and then
//! delivers messages within a group of servers.
//!
//! **Promising moments are revisited** (`trial`). The run returns to a point and tries other continuations if
//! a disabled rule would have applied there, or if a failure looks close: another invariant is violated, a
//! committed entry is on too few disks, a server holds a value other than the chosen one, or a term has both
//! a leader and a rival. It also looks ahead for messages that would trigger the disabled rule (`probe`), and
//! biases later moves towards the server where that happened. If a majority may be missing a committed entry,
//! one of those servers campaigns.
//!
//! **A search** plays runs until one violates the invariant that the rule protects. If clients couldn't
//! notice that violation (such as a message sent before a write finished), it continues until it finds one
//! that they could. Everything is derived from the seed and the run number using integer arithmetic and a
//! fixed generator, so the result is the same natively, in a browser and with any number of threads.
//!
//! **Shrinking** (`shrink`) removes unnecessary moves, and then renames and reorders the rest for readability
//! (`tidy`). The result is a [`Schedule`] of settings and actions, ready to be written out as a scenario.
//!
//! **A user's program** has no rules to guide the search, so it gets a search of its own (`attack`).
//!
//! **The `exhaustive` crate** tries every schedule within bounds instead of sampling them. Its
//! counterexamples are replayed, shrunk and written out here (`manual`).
//!
//! # Not modelled
//!
//! Wiped disks and faulty clocks, since no rule here is meant to survive them. Counterexamples don't need a
//! move for message loss, because a message that is never delivered is as good as lost.

mod attack;
mod campaign;
mod cluster;
mod deposed;
mod faults;
mod late;
mod manual;
mod mix;
mod moves;
mod parallel;
mod probe;
mod random;
mod replay;
mod running_clock;
mod search;
mod setting;
mod shrink;
mod tidy;
mod trial;
mod walk;

pub use attack::{Attack, Threats};
pub use campaign::{CoverageGoal, Tally, campaign};
pub use manual::{ManualCluster, Shrinking};
pub use moves::{MessageHold, MessageKey, Move};
pub use parallel::search;
pub use replay::{Schedule, Step};
pub use search::{Counterexample, Phase, Progress, Search, SearchSpec};
pub use trial::Tried;
