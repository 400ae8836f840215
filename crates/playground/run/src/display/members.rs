//! Decides which servers a frame shows as voters.

use crate::display::draw::ServerFacts;
use crate::play::session::RunSession;
use protocol::{Content, Members};

/// Returns a server's membership status if it doesn't vote. A server is a voter from the moment that its own log
/// makes it one, because it votes from then on. It only stops being one when its removal is committed.
pub(crate) fn membership(session: &RunSession, facts: &ServerFacts<'_>) -> Option<&'static str> {
    let id = facts.server.id();
    let committed = session.cursor.checker.members();
    let votes = |members: Members| members.counted().has(id);

    if votes(committed) || proposed(session, facts).is_some_and(votes) {
        None
    } else if committed.learners.has(id) {
        Some("learner")
    } else {
        Some("outside")
    }
}

/// Whether a change to the set of voters has started and hasn't finished.
pub(crate) fn is_changing(session: &RunSession, facts: &[ServerFacts<'_>]) -> bool {
    let committed = session.cursor.checker.members();
    let differs = |members: Members| members.is_joint() || members.voters != committed.voters;
    committed.is_joint() || facts.iter().filter_map(|facts| proposed(session, facts)).any(differs)
}

/// Returns the latest configuration in a server's log, if it comes after the last committed entry.
fn proposed(session: &RunSession, facts: &ServerFacts<'_>) -> Option<Members> {
    let server = facts.running();
    server.members()?;

    let committed = session.cursor.checker.chosen().iter().next_back().map_or(0, |chosen| chosen.index);
    let mut uncommitted = (committed + 1..=facts.status().last).rev();
    uncommitted.find_map(|index| server.content_at(index).and_then(Content::members))
}
