//! Enforces the repository's conventions as tests, so that nobody has to remember them. Each failure gives a
//! file, a line and advice on how to fix it.
//!
//! The lints treat source files as plain text. That's crude but sufficient, because `cargo fmt` and Biome
//! keep the layout predictable. Anything that Clippy or Biome can check belongs in their settings instead.

#![cfg(test)]

mod crate_docs;
mod crates;
mod dependencies;
mod determinism;
mod documents;
mod folders;
mod imports;
mod layers;
mod leftovers;
mod page;
mod products;
mod protocol_terms;
mod sizes;
mod sources;
mod unrun_tests;
