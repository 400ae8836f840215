//! Measures a script as it grows, so that checking the size limits doesn't print all of it again.

use super::Printer;
use crate::{Line, Scenario};
use protocol::ProtocolSpec;

/// The size of a script's lines so far.
#[derive(Clone, Copy, Debug, Default)]
pub struct ScriptSize {
    /// The number of lines.
    pub lines: usize,
    /// The number of lines that count towards [`crate::limits::ACTIONS`].
    pub actions: usize,
    bytes: usize,
}

impl ScriptSize {
    /// Returns the size after more lines of a script for `scenario`.
    #[must_use]
    pub fn with(mut self, lines: &[Line], scenario: &Scenario, spec: &ProtocolSpec) -> ScriptSize {
        let mut printer = Printer { names: &scenario.names, ..Printer::new(spec) };
        for line in lines {
            printer.script_line(self.lines, line);
            self.lines += 1;
            self.actions += usize::from(matches!(line, Line::Act { .. } | Line::Invite { .. }));
        }
        self.bytes += printer.out.len();
        self
    }

    /// Returns the number of bytes that [`crate::print`] would give `scenario`, if it had this script and
    /// this [`Scenario::left`].
    pub fn printed(self, scenario: &Scenario, left: Option<usize>, spec: &ProtocolSpec) -> usize {
        let mut printer = Printer { names: &scenario.names, ..Printer::new(spec) };
        printer.header(scenario);
        printer.leave_if(left.is_some_and(|left| left <= self.lines));
        printer.rival(scenario);
        printer.out.len() + self.bytes
    }
}
