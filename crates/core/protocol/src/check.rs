//! The conditions that a node evaluates, with their values, so that a user can follow a step in the paper.
//!
//! A [`crate::Firing`] is recorded for every event, so it is small and is often left out when nothing notable
//! happens. A [`Check`] is already formatted, and is only built when a single event is replayed to be explained.
//! It usually comes from [`crate::Rule::check`].

use crate::RuleId;
use serde::Serialize;
use std::cmp::Ordering;
use std::fmt::Display;

/// A line of a paper's algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clause {
    /// The paper, and its figure or section, such as `Raft Fig. 2`.
    pub paper: &'static str,
    /// The line's heading there, such as `AppendEntries 2`.
    pub heading: &'static str,
    /// The rule that the line states.
    pub rule: RuleId,
}

/// What a check means for the step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum CheckOutcome {
    /// The condition is met, so the node goes ahead.
    Passed,
    /// The condition isn't met, so the node refuses unless the rule is off.
    Failed,
    /// The line doesn't call for anything, or not yet.
    Idle,
}

/// One evaluation of a [`Clause`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// The line that was evaluated.
    pub clause: Clause,
    /// The condition with its values, such as `term 1 < currentTerm 2`.
    pub test: String,
    /// What the node concludes, such as `stale`. It must also be true when the rule is off.
    pub finding: &'static str,
    /// What that means for the step.
    pub outcome: CheckOutcome,
}

impl Clause {
    /// Returns a check whose condition is met.
    pub fn passed(self, test: String, finding: &'static str) -> Check {
        Check { clause: self, test, finding, outcome: CheckOutcome::Passed }
    }

    /// Returns a check that forbids the step.
    pub fn failed(self, test: String, finding: &'static str) -> Check {
        Check { clause: self, test, finding, outcome: CheckOutcome::Failed }
    }

    /// Returns a check that passes with the first finding if `holds`, and otherwise fails with the second.
    pub fn passed_if(self, holds: bool, test: String, [passed, failed]: [&'static str; 2]) -> Check {
        if holds { self.passed(test, passed) } else { self.failed(test, failed) }
    }

    /// Returns a check that leaves nothing to do.
    pub fn idle(self, test: String, finding: &'static str) -> Check {
        Check { clause: self, test, finding, outcome: CheckOutcome::Idle }
    }
}

/// Formats two named values with the relation between them, such as `term 3 > currentTerm 2`.
pub fn compared<T: Ord + Display>(name: &str, value: T, other_name: &str, other: T) -> String {
    let relation = match value.cmp(&other) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    format!("{name} {value} {relation} {other_name} {other}")
}
