//! A bounded model checker, which tries every schedule within given bounds, shortest first.
//!
//! **The model** is the simulator in manual mode, without the parts that make no difference there: the clock,
//! message IDs and waiting clients. A state consists of the servers, the deliverable messages, the checker's
//! state and how much of each bound has been used. A move delivers a message, fires a timer, submits a
//! command or crashes a server. If the bounds allow, it can also take a snapshot, transfer leadership or
//! change the membership. A counterexample is replayed in the real simulator, shrunk, and written out like
//! any other schedule.
//!
//! **The simplifications don't hide any behaviour.** A message that is never delivered is as good as lost, so
//! there is no move for loss. A server that is down receives nothing, so it can restart immediately, with any
//! moves in between placed before the crash. Client requests and final responses are delivered immediately,
//! since a longer operation only makes linearizability easier to satisfy. Moves that change nothing are
//! skipped.
//!
//! **Everything is interned.** Servers are pure, so the same input always has the same effect. Each server
//! state, message, step and checker state is therefore stored once and referred to by number, and a cluster
//! state is just a handful of numbers (`steps`, `checker_states`, `layer`). The checker is the same one that
//! watches every run; [`check::Checker::shared_hash`] identifies checkers that will behave identically from
//! then on.
//!
//! **States are compared by 64-bit hashes.** A state's hash is a sum over its servers and messages, so a step
//! can update it incrementally. A collision would merge two different states; with a hundred million states,
//! that happens in one search out of thousands. If the servers are interchangeable
//! ([`protocol::Protocol::RENAMING`]), the search uses the smallest hash over all renamings, so one state
//! represents up to 6 states for three servers, or 24 for four.
//!
//! # Not modelled
//!
//! Slow disks, client retries, FIFO channels, paused servers and time itself. Use the random search for rules
//! that only matter with one of these.

mod bounds;
mod checker_states;
mod envelope_set;
mod layer;
mod over_approximation;
mod path;
mod repeatable;
mod search;
mod server;
mod steps;
mod table;
#[cfg(test)]
mod tests;
mod view;

pub use bounds::{Bounds, Copies};
pub use search::{ExhaustiveSearch, Extent, Verdict};
pub use view::{ExhaustView, Exhaustible, exhaust};
