//! Tests of the simulator's behaviour, using a toy protocol.

mod clients;
mod cuts;
mod determinism;
mod disks;
mod faults;
mod fifo;
mod harness;
mod manual;
mod random;
mod refusals;
mod toy;
