//! The cross-crate integration tests. They form a single binary, so they are linked once and run in parallel.
//!
//! To run a single file's tests, filter by its name, as in `cargo test --test rust golden`.

mod authors;
mod bad_input;
mod caption_accuracy;
mod captions;
mod comparison;
mod comparison_fairness;
mod counterexamples;
mod cross_platform;
mod frozen;
mod games;
mod golden;
mod histories;
mod invariants;
mod knowledge;
mod last_chance;
mod lessons;
mod linearizability;
mod logs;
mod panel;
mod parsers;
mod presets;
mod progress;
mod properties;
mod registry;
mod rule_stories;
mod stories;
mod why;
