//! Multi-Paxos, which lets several servers agree on a sequence of commands by choosing one value after
//! another.
//!
//! This implementation follows Leslie Lamport, *Paxos Made Simple* (2001) §3 and *The Part-Time Parliament*
//! (1998) §3. Its names and invariants come from Robbert van Renesse and Deniz Altinbuken, *Paxos Made
//! Moderately Complex* (2015), cited as PMMC.
//!
//! # From one value to many
//!
//! The positions in the sequence are called **slots**, and are numbered from 1. Each slot is decided by its
//! own instance of Paxos, as described in the crate documentation. If every server executes the decided
//! commands in slot order, they all reach the same state.
//!
//! Done naively, this takes two phases per command. But phase 1 doesn't depend on the value, so a single
//! `Prepare` can cover every slot at once, including future ones. A server whose ballot is **adopted** by a
//! majority becomes the leader. It then only needs phase 2, which it can run for several slots in parallel,
//! until a higher ballot **preempts** it.
//!
//! The cost comes when the leader changes. The promises report what may have been chosen in each slot, and
//! the new leader must propose all of it again under its own ballot before it moves on to new commands. A
//! slot with no report *between* reported slots is a hole. Nothing was chosen there, but it would block the
//! later commands forever, so the leader fills it with a no-op.
//!
//! # Messages
//!
//! | Message | Direction | Sent when |
//! |---|---|---|
//! | `Prepare(b, s)` | would-be leader → all | its election timer expires; covers slot s and all later slots |
//! | `Promise(b, accepted)` | acceptor → would-be leader | b isn't below its promise; it has saved b |
//! | `Accept(b, s, v)` | leader → all | b is adopted; v is a reported value or a client's command |
//! | `Accepted(b, s, v)` | acceptor → leader | b isn't below its promise; it has saved (b, v) in slot s |
//! | `Nack(b, promised)` | acceptor → leader | it has promised a higher ballot |
//! | `Decide(b, s, v)` | leader → all | a majority has accepted (b, v) in slot s |
//! | `Heartbeat(b, k)` | leader → all | periodically; all slots up to k are decided |
//! | `CatchUp(b, s)` | server → leader | a heartbeat shows that it has missed decisions from slot s onwards |
//! | `Decisions(b, …)` | leader → server | in response to `CatchUp` |
//! | `Snapshot(b, …)` | leader → server | in response to `CatchUp`, if those decisions were discarded |
//!
//! # Discarding old slots
//!
//! A server doesn't need the slots it has executed, because their effect is in its state machine. So it
//! occasionally saves that state as a **snapshot** and discards the slots it covers. PMMC (§4.2) waits until
//! more than a minority have executed a slot. Here each server decides for itself, which is safe because the
//! snapshot is on disk before the slots are gone, and can be sent to any server that needs them.
//!
//! A discarded slot must not look as if nothing was ever accepted there, or a new leader would fill it with a
//! different value. So an acceptor includes its snapshot in its promise, and the new leader continues from
//! the end of it. In turn, an acceptor acknowledges any proposal for a discarded slot, since it can only be
//! the value already decided. Two things are never discarded: the promise, which also covers future slots,
//! and the proposals accepted in later slots.
//!
//! # A Raft-style log
//!
//! With the `raft-style-log` option, a server only accepts a slot once it has all the earlier ones. Its slots
//! then form a log that grows like Raft's, with no holes to fill. The remaining difference is who can lead.
//! Here any server can, because it collects the missing values from the others; in Raft, the leader's own log
//! must already be up to date (Howard and Mortier, *Paxos vs Raft*, 2020).
//!
//! # Code layout
//!
//! Every server plays every role, and each role has its own file:
//!
//! | File | Contents |
//! |---|---|
//! | `scout.rs` | phase 1, for all slots at once |
//! | `leader.rs` | adoption, preemption and assigning values to slots |
//! | `commander.rs` | phase 2 for one slot: sending the proposal and counting acceptances |
//! | `acceptor.rs` | responding to both phases |
//! | `learner.rs` | finding out what has been decided |
//! | `replica.rs` | executing decided commands and answering clients |
//! | `snapshot.rs` | replacing executed slots with a snapshot |
//! | `replay.rs` | a cache that speeds up replaying decisions after a restart |
//! | `slots.rs` | a sparse array of slots |
//!
//! `node.rs`, `durable.rs`, `message.rs`, `options.rs`, `display`, `rules`, `narrate.rs` and `without.rs` have
//! the same jobs as in single-decree Paxos.

mod acceptor;
mod commander;
mod display;
mod durable;
mod leader;
mod learner;
mod message;
mod narrate;
mod node;
mod options;
mod replay;
mod replica;
mod rules;
mod scout;
mod slots;
mod snapshot;
#[cfg(test)]
mod tests;
mod without;

pub use durable::{Delta, Durable};
pub use message::{Message, PValue};
pub use node::MultiPaxos;
pub use slots::{Slot, Slots};
pub use snapshot::Snapshot;
