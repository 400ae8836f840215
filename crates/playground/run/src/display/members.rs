//! Decides which servers a frame shows as voters.

use crate::display::draw::ServerFacts;
use crate::play::session::RunSession;
use check::Chosen;
use protocol::{Content, Members, NodeId};

/// Returns the committed configuration. If a violation has left no server with its entry, this returns a server's own
/// view instead.
pub(crate) fn in_force(session: &RunSession, facts: &ServerFacts<'_>) -> Members {
    let checker = &session.cursor.checker;
    let cluster = session.cluster();
    let is_lost = |entry: &Chosen| {
        (1..=session.trace.servers).all(|id| !cluster.has_entry(NodeId(id), entry.index, entry.content))
    };

    match facts.running().members() {
        Some(own) if !checker.violations().is_empty() && checker.members_entry().is_some_and(is_lost) => own,
        _ => checker.members(),
    }
}

/// Returns a server's membership status if it doesn't vote. A server is a voter from the moment that its own log
/// makes it one, because it votes from then on. It only stops being one when its removal is committed.
pub(crate) fn membership(session: &RunSession, facts: &ServerFacts<'_>) -> Option<&'static str> {
    let id = facts.server.id();
    let committed = in_force(session, facts);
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
    facts.iter().any(|facts| {
        let committed = in_force(session, facts);
        let differs = |members: Members| members.is_joint() || members.voters != committed.voters;
        committed.is_joint() || proposed(session, facts).is_some_and(differs)
    })
}

/// Returns the latest configuration in a server's log, if it comes after the last committed entry.
fn proposed(session: &RunSession, facts: &ServerFacts<'_>) -> Option<Members> {
    let server = facts.running();
    server.members()?;

    let committed = session.cursor.checker.chosen().iter().next_back().map_or(0, |chosen| chosen.index);
    let mut uncommitted = (committed + 1..=facts.status().last).rev();
    uncommitted.find_map(|index| server.content_at(index).and_then(Content::members))
}
