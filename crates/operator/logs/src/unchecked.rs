//! Finds out whether part of the input escaped the safety check. The absence of a violation then proves nothing.
//!
//! Other programs' logs are full of lines that are rightly ignored, so those only count if a large share of them seems to
//! be about Raft. In the JSON lines format, every line counts.

use crate::line::Location;
use crate::parse::{Part, locate};
use crate::{Observed, SkippedLine};
use files::Flaw;

/// What wasn't checked.
#[derive(Clone, Debug)]
pub(crate) enum Unchecked<'a> {
    /// A file couldn't be read in full. Holds its name and the line number.
    Flaw(&'a str, usize, Flaw),
    /// A line is invalid.
    Skipped(&'a SkippedLine),
    /// A line resembles the JSON lines format, but isn't in it.
    Stray(Location),
    /// A line has the first field in place of the second.
    Misnamed(Location, &'a str, &'static str),
    /// Over a third of the lines that mention a term weren't recognised. Holds the first.
    Unrecognised(Location),
    /// The oldest lines of this file didn't fit in memory.
    OldestLines(&'a str),
    /// The other Raft groups didn't fit in memory.
    OtherGroups,
    /// No line could have violated any invariant.
    AllInvariants,
}

impl Observed {
    /// Returns true if everything that could show a violation was understood and checked.
    pub fn is_fully_checked(&self) -> bool {
        self.unchecked().is_none()
    }

    pub(crate) fn unchecked(&self) -> Option<Unchecked<'_>> {
        let is_strict = self.own_format.is_used;
        let flaw = self.parts.iter().find_map(|part| {
            let is_cut_off = |flaw| flaw == Flaw::TruncatedGzip || (is_strict && flaw == Flaw::UnclosedList);
            let (line, flaw) = part.notes.flaws.iter().find(|(_, flaw)| is_cut_off(*flaw))?;
            Some(Unchecked::Flaw(&part.name, *line, *flaw))
        });

        let is_partly_understood =
            self.unrecognised.count > 2 && self.unrecognised.count * 2 > self.recognised;
        let unrecognised = self.unrecognised.first.as_ref().filter(|_| is_partly_understood);
        let is_cut_short =
            |part: &&Part| part.reversal.as_ref().is_some_and(|reversal| reversal.is_truncated);

        flaw.or(self.unchecked_own_lines().filter(|_| is_strict))
            .or(unrecognised.map(|(location, _)| Unchecked::Unrecognised(*location)))
            .or(self.parts.iter().find(is_cut_short).map(|part| Unchecked::OldestLines(&part.name)))
            .or(self.has_dropped_groups.then_some(Unchecked::OtherGroups))
    }

    fn unchecked_own_lines(&self) -> Option<Unchecked<'_>> {
        // A valid file may have the replacement character too.
        let mut flaws = self.parts.iter().flat_map(|part| &part.notes.flaws);
        let damaged = self.own_format.damaged.filter(|_| flaws.any(|(_, flaw)| *flaw == Flaw::InvalidBytes));

        let damaged = damaged.map(|location| locate(&self.parts, location));
        let misnamed = self.own_format.misnamed();

        (damaged.map(|(file, line)| Unchecked::Flaw(file, line, Flaw::InvalidBytes)))
            .or(self.skipped.first().map(Unchecked::Skipped))
            .or(self.own_format.stray.map(Unchecked::Stray))
            .or(misnamed.map(|((location, name), field)| Unchecked::Misnamed(*location, name, field)))
            .or(self.verdict.has_tested_nothing().then_some(Unchecked::AllInvariants))
    }
}
