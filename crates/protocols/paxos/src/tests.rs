//! Tests for behaviour that the scenarios in `tests/data/behaviours/paxos` and `tests/data/counterexamples/paxos` don't
//! cover. Section numbers refer to *Paxos Made Simple*.

mod cluster;
mod removals;
mod servers;
