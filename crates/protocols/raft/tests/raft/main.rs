//! Tests for the parts of Raft that scenarios don't reach.
//!
//! The scenarios in `tests/data/behaviours/raft` cover the behaviour that the paper requires, and those in
//! `tests/data/counterexamples/raft` show why each safety rule is needed. Here, each test's name states a property
//! and its comment cites the source.

// Tests may panic, and their numbers are too small to be truncated.
#![allow(clippy::unwrap_used, clippy::cast_possible_truncation)]

mod cluster;
mod disks;
mod duplicates;
mod elections;
mod leaders;
mod membership;
mod options;
mod reads;
mod removals;
mod server;
mod snapshots;
mod text;
