//! Tells the server's lines from other programs' in a shared log, such as the system journal. Many phrases, such as a
//! Go panic, could come from any of them.

use super::formats;
use crate::line::{Lifecycle, Line};
use crate::program::marked_programs;
use files::Unwrapped;
use std::collections::BTreeSet;

/// The names of the programs that have shown themselves to be a server.
#[derive(Debug, Default)]
pub(super) struct ServerPrograms(BTreeSet<String>);

impl ServerPrograms {
    /// Records a line's program if only a server could have written it. A server that runs in a container or a script
    /// logs as `docker` or `sh`, so the product that its `text` comes from names its unit too.
    pub(super) fn add(&mut self, line: &Line, text: &str) {
        let Some(name) = &line.program else { return };
        let is_start = line.lifecycle == Some(Lifecycle::Started) && !line.is_failed_start;
        if is_start || line.term.is_some() || line.role.is_some() || self.0.contains(name) {
            self.0.insert(name.clone());
            self.0.extend(marked_programs(text).iter().map(|product| product.name().to_lowercase()));
        }
    }

    /// Returns true if a line is known to be about another program. A unit may have a shorter name than its program, as
    /// `kafka` has for `kafka-server-start.sh`.
    pub(super) fn is_foreign(&self, program: Option<&str>) -> bool {
        program.is_some_and(|name| !self.0.is_empty() && !self.0.iter().any(|own| own.starts_with(name)))
    }

    /// Does the same for a line of the file. Unwrapping is slow, so it first looks for the name in its usual place.
    pub(super) fn has_foreign_text(&self, raw: &str) -> bool {
        let is_labelled =
            |own: &String| raw.split(own.as_str()).skip(1).any(|rest| rest.starts_with(['[', '"']));
        !self.0.is_empty()
            && !self.0.iter().any(is_labelled)
            && self.is_foreign(subject(&formats::unwrap(raw, &mut drop)).as_deref())
    }
}

/// Returns the program that a line is about: the one that wrote it, or the unit that systemd reports on.
pub(super) fn subject(line: &Unwrapped) -> Option<String> {
    let program = line.program.as_deref()?;
    let unit = line.text.split_once(".service: ").filter(|_| program == "systemd");
    Some(unit.map_or(program, |(unit, _)| unit).to_owned())
}
