//! Integration tests of the history checker, linked as one program.

mod blame;
mod forms;
mod order;
mod picture;
mod unknown;
mod verdicts;
