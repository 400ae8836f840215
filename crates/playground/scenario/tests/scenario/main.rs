//! Integration tests for the scenario language and links.
//!
//! They share one binary to save link time.

mod as_typed;
mod bounds;
mod common;
mod conditions;
mod errors;
mod given_names;
mod link;
mod pasted;
mod round_trips;
