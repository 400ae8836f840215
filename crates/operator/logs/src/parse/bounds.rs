//! Limits on the indexes and terms in a line, so that later arithmetic can't overflow.

use crate::line::Line;

/// JavaScript's integers are exact up to this value, and no real index comes close to it.
pub(super) const MAX_INDEX: u64 = 1 << 53;
/// The page stores terms in 32 bits.
pub(super) const MAX_TERM: u64 = u32::MAX as u64;

/// Returns true if every index and term in a line is within the limits.
pub(super) fn is_bounded(line: &Line) -> bool {
    let message = line.message.as_ref().map(|(_, message)| message);
    let mut ids = line.last.into_iter().chain(message.and_then(|message| message.after));
    let carried = message.and_then(|message| message.entries.as_ref()).into_iter().flatten();
    let single = [line.commit, line.snapshot, message.and_then(|message| message.match_index)];
    let terms = [line.term, message.and_then(|message| message.term)];

    let fits = |index: u64, term: Option<u64>| index <= MAX_INDEX && term <= Some(MAX_TERM);
    line.entries.iter().chain(carried).all(|entry| entry.index > 0 && fits(entry.index, Some(entry.term)))
        && ids.all(|id| fits(id.index, id.term))
        && single.into_iter().flatten().all(|index| fits(index, None))
        && terms.into_iter().all(|term| fits(0, term))
}
