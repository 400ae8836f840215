//! Integration tests of the history checker, linked as one program.

mod forms;
mod picture;
mod verdicts;
