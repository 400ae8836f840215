//! End-to-end tests that run the `consensus` binary.
//!
//! They share one test binary to save link time.

mod classes;
mod compare;
mod consensus;
mod explore;
mod file_lists;
mod plan;
mod shards;
mod trace;
