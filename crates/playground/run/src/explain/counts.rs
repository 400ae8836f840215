//! Puts the journal's counts into words, so that every sentence reports a quorum in the same way.
//!
//! During joint consensus a count covers two groups, and all of these name both.

use crate::play::journal::{Count, Reach};
use std::fmt;

/// Formats as `2 of 5`, or as `1 of 3 old and 3 of 5 new members`.
impl fmt::Display for Count {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.members.is_joint() {
            f.write_str(&self.share())
        } else {
            write!(f, "{} of {}", self.have, self.of)
        }
    }
}

impl Count {
    /// Formats as `2 of 5 servers`.
    pub(super) fn share(self) -> String {
        self.members.share(self.servers)
    }

    /// Formats as `3 of 5 votes`. `noun` is the protocol's word for a vote.
    pub(super) fn support(self, noun: &str) -> String {
        if self.members.is_joint() { format!("{noun}s from {self}") } else { format!("{self} {noun}s") }
    }

    /// Says what it takes to be a quorum: `3 of 5`.
    pub(super) fn needed(self) -> String {
        if self.members.is_joint() {
            "a majority of both the old and the new members".to_owned()
        } else {
            format!("{} of {}", self.need, self.of)
        }
    }
}

impl Reach {
    /// Returns the verb for the contact. A server whose messages get through one way reaches more servers
    /// than it can count.
    pub(super) fn verb(self) -> &'static str {
        if self.unheard.is_empty() { "reaches" } else { "hears back from" }
    }
}
