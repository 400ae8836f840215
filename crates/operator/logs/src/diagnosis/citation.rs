//! Refers to the lines that are quoted as evidence. Every printed time comes from such a line.

use super::Position;
use crate::line::{Line, Location};
use crate::parse::FileEnd;

/// A line to quote as evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Citation {
    Line(Position),
    /// The last repeat of this line, or the line itself if it has none.
    LastRepeat(Position),
    /// The last line of the file that contains this one, whether it was recognised or not.
    FileEnd(Position),
}

/// The line that a [`Citation`] refers to.
pub(crate) struct CitedLine<'a> {
    pub(crate) location: Location,
    pub(crate) text: &'a str,
    /// Its own timestamp, if it has one.
    pub(crate) at: Option<i64>,
}

impl Citation {
    pub(crate) fn resolve<'a>(self, lines: &'a [Line], file_ends: &'a [Option<FileEnd>]) -> CitedLine<'a> {
        let line = &lines[self.position()];
        let (location, text, at) = match (self, &line.last_repeat, &file_ends[line.location.file]) {
            (Citation::LastRepeat(_), Some(repeat), _) => {
                (repeat.location, &repeat.text, line.at.map(|at| at.saturating_add_unsigned(repeat.delay)))
            }
            (Citation::FileEnd(_), _, Some(end)) => (end.location, &end.text, end.is_exact.then_some(end.at)),
            _ => (line.location, &line.text, line.own_time()),
        };
        CitedLine { location, text, at }
    }

    pub(crate) fn position(self) -> Position {
        let (Citation::Line(at) | Citation::LastRepeat(at) | Citation::FileEnd(at)) = self;
        at
    }
}

impl From<Position> for Citation {
    fn from(at: Position) -> Citation {
        Citation::Line(at)
    }
}
