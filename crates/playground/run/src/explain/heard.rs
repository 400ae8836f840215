//! Lists the last message that a server or client has received from each of the others.
//!
//! A server can't see the rest of the cluster. Apart from its own state, these messages are all it knows.

use crate::play::session::RunSession;
use protocol::Term;
use serde::Serialize;
use sim::{Fate, Mark, MarkKind};

/// The most recent message received from one sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Heard"))]
#[serde(rename_all = "camelCase")]
pub struct LastMessageView {
    /// The sender's name.
    pub from: String,
    /// The message's kind.
    pub kind: &'static str,
    /// The message's term. Messages to and from clients don't have one.
    pub term: Option<Term>,
    /// The send time. The message says nothing about the sender's later state.
    pub sent_at: u64,
    /// The position in the run just after the message was sent.
    pub sent_in: u32,
    /// The arrival time.
    pub at: u64,
}

/// Returns the last message that `endpoint` has received from each sender, between its last crash and the cursor.
pub(crate) fn heard(session: &RunSession, endpoint: &str) -> Vec<LastMessageView> {
    let cluster = session.cluster();
    let servers = cluster.servers().map(|server| server.id().to_string());
    let names: Vec<String> =
        servers.chain(cluster.clients().iter().map(|client| client.id.to_string())).collect();
    let Some(own) = names.iter().position(|name| name == endpoint) else { return Vec::new() };
    if cluster.servers().nth(own).is_some_and(|server| !server.is_up()) {
        return Vec::new();
    }

    let position = cluster.position();
    let since = last_crash(&session.trace.marks, own, cluster.position());
    let mut last: Vec<Option<LastMessageView>> = vec![None; names.len()];
    // Go by send order: the last message sent has the freshest information, even if an older one arrived later.
    for row in session.trace.messages.iter().rev().filter(|row| usize::from(row.to) == own) {
        let Some((at, end, Fate::Delivered)) = row.end else { continue };
        let slot = &mut last[usize::from(row.from)];
        if slot.is_some() || end >= position || end < since {
            continue;
        }

        *slot = Some(LastMessageView {
            from: names[usize::from(row.from)].clone(),
            kind: row.kind().name(session.spec()),
            term: (row.term != Term::default()).then_some(row.term),
            sent_at: row.sent_at.0,
            sent_in: row.sent_in + 1,
            at: at.0,
        });

        if last.iter().enumerate().all(|(lane, slot)| lane == own || slot.is_some()) {
            break;
        }
    }

    last.into_iter().flatten().collect()
}

/// Returns the position of a server's last crash, or 0. A crash erases everything it had heard.
fn last_crash(marks: &[Mark], lane: usize, position: u32) -> u32 {
    let crashed = |mark: &&Mark| {
        usize::from(mark.lane) == lane && mark.kind == MarkKind::Crashed && mark.position < position
    };
    marks.iter().rfind(crashed).map_or(0, |mark| mark.position)
}
