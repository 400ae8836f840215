//! Connects the planner to Raft.
//!
//! The planner's trials are generic over the protocol, so their event loop is compiled in the crate that names one.
//! Doing that here lets the CLI, the planner's engine and the tests share it, and lets Cargo optimise it for speed
//! without the rest of the planner.

/// The planner's failover trials, run with Raft.
pub static RAFT_TRIALS: plan::Trials = plan::Trials::of::<raft::Raft>();
