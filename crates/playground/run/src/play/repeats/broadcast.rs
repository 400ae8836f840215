//! Recognises consecutive stops that differ only in the server, such as a broadcast's arrivals or the replies to it.

use crate::play::cluster::Message;
use protocol::{NodeId, RuleId, Status, Term, TimerId, Verdict};
use sim::{Addr, Fate, Kind};

/// Stops that are further apart than this many events are never combined. It bounds how far a step looks ahead.
pub(super) const MAX_GAP: u32 = 100;

/// A stop that may be combined with others.
pub(super) struct Stop {
    pub(super) event: u32,
    /// Where the event happened, and the other end of its message or channel.
    pub(super) actor: Option<Addr>,
    pub(super) peer: Option<Addr>,
    pub(super) pattern: Pattern,
    /// What happened to each server that changed, starting with the actor.
    pub(super) effects: Vec<Effect>,
}

/// What combined stops must have in common.
#[derive(PartialEq)]
pub(super) struct Pattern {
    /// The script's current line, so that a step never crosses a story's stop.
    pub(super) line: usize,
    pub(super) trigger: Trigger,
    pub(super) rules: Vec<(RuleId, Verdict)>,
    /// The kind of each message that was sent, and whether it's a refusal.
    pub(super) sent: Vec<(Kind, bool)>,
}

/// What set an event off, without its sender and recipient. A message's fields keep rival candidates apart.
#[derive(PartialEq)]
pub(super) enum Trigger {
    Message { kind: Kind, term: Term, fate: Fate, fields: Vec<(&'static str, String)> },
    Timer(TimerId),
    Channel { is_open: bool },
    Write,
}

impl Trigger {
    /// Returns `None` for a message to or from a client, which is never part of a broadcast.
    pub(super) fn of(message: &Message<'_>, fate: Fate) -> Option<Trigger> {
        let (Addr::Server(_), Addr::Server(_)) = (message.from, message.to) else { return None };

        // Formatting every heartbeat would slow the scan down, and its effects tell it apart anyway.
        let fields = if message.body.is_routine() { Vec::new() } else { message.body.fields() };
        Some(Trigger::Message { kind: message.kind, term: message.body.term(), fate, fields })
    }
}

/// How an event changed one server.
#[derive(PartialEq)]
pub(super) struct Effect {
    /// The server's status before and after.
    pub(super) status: [Status; 2],
    pub(super) completes_quorum: bool,
    /// The other server that it has just voted for, if any.
    pub(super) new_vote: Option<NodeId>,
}

impl Stop {
    /// Whether this stop can be combined with those just before it. Either one server hears the same from several
    /// others and decides nothing, or the same happens to several servers.
    pub(super) fn joins(&self, earlier: &[Stop]) -> bool {
        let is_next = |last: &Stop| self.event - last.event <= MAX_GAP && self.pattern == last.pattern;
        let is_another_peer = |other: &Stop| {
            let is_alike = self.effects == other.effects || !self.decides() && !other.decides();
            self.actor == other.actor && self.peer != other.peer && is_alike
        };
        let is_another_actor = |other: &Stop| self.actor != other.actor && self.effects == other.effects;
        let has_one_actor = matches!(earlier, [first, second, ..] if first.actor == second.actor);

        earlier.last().is_some_and(is_next)
            && (earlier.iter().all(is_another_peer) || !has_one_actor && earlier.iter().all(is_another_actor))
    }

    fn decides(&self) -> bool {
        self.effects.iter().any(|effect| effect.completes_quorum || effect.status[0] != effect.status[1])
    }
}
