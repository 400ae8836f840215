//! Integration tests of the history checker, linked as one program.

mod blame;
mod brute_force;
mod dates;
mod forms;
mod order;
mod picture;
mod simulated;
mod ties;
mod unknown;
mod verdicts;
