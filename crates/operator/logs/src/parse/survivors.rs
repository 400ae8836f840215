//! Notices that a container or host goes on logging after its server has stopped, in a file that it shares
//! with others. The server must have been started again, even if no recognised line says so.

use super::formats;
use crate::line::{Lifecycle, Line};
use std::collections::BTreeMap;

/// A server whose log goes on for this many microseconds after a shutdown must have restarted.
pub(crate) const MAX_SHUTDOWN: u64 = crate::MINUTE;

/// The sources in the current file whose server has stopped, and when it did.
#[derive(Debug, Default)]
pub(super) struct Stops(BTreeMap<usize, i64>);

impl Stops {
    /// Records a recognised line.
    pub(super) fn add(&mut self, line: &Line) {
        match (line.lifecycle, line.at) {
            (Some(Lifecycle::Stopped), Some(at)) if line.source > 0 => _ = self.0.insert(line.source, at),
            (Some(_), _) => _ = self.0.remove(&line.source),
            _ => {}
        }
    }

    /// Returns the source and time of any line that comes from a stopped source, well after its stop.
    pub(super) fn survivor(
        &mut self,
        text: &str,
        heading: usize,
        sources: &[String],
    ) -> Option<(usize, i64)> {
        // Unwrapping every line would be slow.
        let may_match = |source: &usize| *source == heading || text.contains(&sources[source - 1]);
        self.0.keys().copied().find(may_match)?;

        let line = formats::unwrap(text, &mut drop);
        let source = match line.source {
            Some(name) => sources.iter().position(|known| *known == name)? + 1,
            None => heading,
        };

        let at = line.at?.micros;
        (at > self.0.get(&source)?.saturating_add_unsigned(MAX_SHUTDOWN)).then_some(())?;
        self.0.remove(&source);
        Some((source, at))
    }
}
