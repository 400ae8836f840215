//! Says how far the safety check got: what it couldn't check, or else that it found nothing.

use super::{Writer, list};
use crate::unchecked::Unchecked;
use crate::{Observed, SkippedLine};
use protocol::phrase::counted;

impl Observed {
    /// Returns the sentence that ends the report if everything was checked and nothing was violated.
    pub(crate) fn all_clear(&self) -> Option<String> {
        if !self.verdict.violations.is_empty() || !self.is_fully_checked() {
            return None;
        }

        Some(match &self.group {
            _ if self.verdict.has_tested_nothing() => {
                "These logs don't record enough to check any safety invariant.".to_owned()
            }
            Some(group) if group.is_requested => {
                format!("No safety violation was found in Raft group {}.", group.name)
            }
            _ => "No safety violation was found in these logs.".to_owned(),
        })
    }
}

impl Writer<'_> {
    /// Returns a clause that says what wasn't checked, if anything.
    pub(super) fn unchecked(&self) -> Option<String> {
        let logs = self.logs;
        let reason = match logs.unchecked()? {
            Unchecked::Flaw(file, line, flaw) => format!("{file}, line {line} couldn't be read: {flaw}"),
            Unchecked::Skipped(SkippedLine { location, text, .. }) => {
                format!("{} was skipped: {text}", logs.location(*location))
            }
            Unchecked::Stray(location) => {
                format!(
                    "{} was skipped: expected a whole JSON object with a server field",
                    logs.location(location)
                )
            }
            Unchecked::Misnamed(location, name, field) => {
                format!(
                    "{} has the unknown field “{name:.60}”, and no line of that file has “{field}”",
                    logs.location(location)
                )
            }
            Unchecked::Unrecognised(location) => format!(
                "{} with a Raft term weren't recognised, starting with {}",
                counted(logs.unrecognised.count, "line"),
                logs.location(location)
            ),
            Unchecked::OldestLines(file) => {
                format!("{file} is too large to read in reverse, so its oldest lines were left out")
            }
            Unchecked::OtherGroups => {
                "the logs are too large to check more than the busiest Raft group".to_owned()
            }
            Unchecked::AllInvariants => {
                let ignored =
                    self.ignored_fields().map_or_default(|fields| format!(" (ignored fields: {fields})"));
                format!("no invariant could be checked, which takes at least currentTerm and role{ignored}")
            }
        };

        let lead =
            if logs.verdict.violations.is_empty() { "safety unknown" } else { "not everything was checked" };
        Some(format!("{lead}: {reason}"))
    }

    /// Lists the unknown fields in the JSON lines format, if there are any.
    pub(super) fn ignored_fields(&self) -> Option<String> {
        let ignored = &self.logs.own_format.ignored;
        (!ignored.is_empty()).then(|| list(ignored.iter().map(|name| format!("“{name:.60}”")), "and"))
    }
}
