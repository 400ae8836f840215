//! The one way in which a user's program can fail that a built-in protocol can't.

/// An exception that a program threw. The event that caused it has no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exception {
    /// The line of the program, or 0 if it is unknown.
    pub line: u32,
    /// The error message. It is untrusted text.
    pub message: String,
    /// True if the program exceeded a time or memory limit, which is slow to reproduce.
    pub is_fatal: bool,
}
