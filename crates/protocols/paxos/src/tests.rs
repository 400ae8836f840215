//! Tests for behaviour that the scenarios in `tests/data/behaviours/paxos` and `tests/data/counterexamples/paxos` don't
//! cover. Section numbers refer to *Paxos Made Simple*.

mod cluster;
mod disks;
mod options;
mod removals;
mod repeats;
mod servers;
