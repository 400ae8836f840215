//! Runs a program that a user wrote as a [`Protocol`].
//!
//! The program itself runs outside the engine, in an [`Interpreter`]: a pure function from a server's state and
//! one event to its next state and effects, all as text (see `wire`). A server is therefore just two strings,
//! its memory and its disk. Checkpoints share them, and a step that has been computed once is cached.
//!
//! A program reports nothing about itself. Its role, term, vote, log and commit index are read (`variables`) from
//! wherever the caller has found them (`layout`). Facts for the checker are the differences between two such
//! readings. A program without these variables still runs, but there is less to draw, it gets fewer hints, and its
//! elections can't be checked.
//!
//! Each thread holds one program at a time; see [`load`].
//!
//! # Left out
//!
//! Programs have no snapshots, membership changes or slow disks.

mod display;
mod fingerprint;
mod layout;
mod loaded;
mod names;
mod node;
mod spec;
mod step;
mod variables;
mod wire;

pub use loaded::{Description, Interpreter, Statistics, load, statistics};
pub use node::{Disk, Program, ProgramMessage};
pub use spec::invariant;

#[cfg(doc)]
use protocol::Protocol;
