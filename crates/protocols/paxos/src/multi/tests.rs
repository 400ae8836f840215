//! Tests for behaviour that the scenarios in `tests/data/behaviours/multi-paxos` and
//! `tests/data/counterexamples/multi-paxos` don't cover.

mod cluster;
mod disks;
mod options;
mod removals;
mod repeats;
mod servers;
