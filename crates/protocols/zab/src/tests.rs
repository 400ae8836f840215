//! Unit tests for behaviour that the scenarios in `tests/data/behaviours/zab` and `tests/data/counterexamples/zab` don't
//! cover.

mod broadcast;
mod cluster;
mod disks;
mod elections;
mod options;
mod repeats;
