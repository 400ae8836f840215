//! Builds the card that explains one event.
//!
//! Nothing is recorded for cards while a run plays. The event is replayed from the nearest checkpoint with a
//! recorder that asks the server for its checks, and the server is compared before and after.

mod broadcast;
mod changes;
mod checks;
mod entries;
mod recorder;
mod views;

pub use views::{
    CardEntry, CheckView, DiskWrite, EarlierEvent, MessageField, SentMessages, StepCard, TimerChange,
    VariableChange,
};

use crate::display::messages::MessageContext;
use crate::explain::caption;
use crate::explain::event::EventSummary;
use crate::play::action_text::{ActionText, timer_name};
use crate::play::cluster::{Cluster, Server};
use crate::play::recorder::RecordTo;
use crate::play::script::ScriptRunner;
use crate::play::session::RunSession;
use entries::Aftermath;
use protocol::{NodeSet, ProtocolSpec, Time, TimerId};
use recorder::{Departure, StepRecorder, add_sent};
use sim::{Addr, Fate, What};

/// Returns the card for the event that leads to `position`, or `None` if the run has no such event. With `combines`,
/// it also covers the stops just before that differ only in the server.
pub(crate) fn step_card(session: &mut RunSession, position: u32, combines: bool) -> Option<StepCard> {
    let event = position.checked_sub(1)?;
    if session.ahead_to(position) < position {
        return None;
    }

    let events = if combines { session.broadcast_up_to(event) } else { vec![event] };
    let mut replay = session.replay_to(events[0]);
    let mut cards = Vec::new();
    let mut last_changed = NodeSet::default();
    for event in events {
        let (card, changed) = card_of(session, &mut replay, event);
        cards.push(card);
        last_changed = changed;
    }
    broadcast::combined(session, cards, last_changed)
}

/// Plays on to the end of an event, and returns its card and the servers whose variables it changed.
fn card_of(session: &RunSession, replay: &mut ScriptRunner, event: u32) -> (StepCard, NodeSet) {
    for _ in replay.cluster.position()..event {
        replay.advance(&session.scenario, Time(u64::MAX), usize::MAX, RecordTo::Nowhere);
    }

    let spec = session.spec();
    let before = replay.cluster.clone();
    let mut recorder = StepRecorder::default();
    replay.advance(&session.scenario, Time(u64::MAX), usize::MAX, RecordTo::Custom(&mut recorder));

    let action = session.action_in(event).map(|past| &past.description);
    let fired = match (session.trace.records[event as usize].what, action) {
        (What::Timer(_, timer), _) | (_, Some(&ActionText::Timer(timer))) => Some(timer),
        _ => None,
    };
    if matches!(action, Some(ActionText::Sentence(_))) {
        // An action such as a crash may discard messages, but they aren't its subject.
        recorder.arrival = None;
    }

    let is_from_server =
        recorder.arrival.as_ref().is_some_and(|arrival| matches!(arrival.from, Addr::Server(_)));
    let (checks, rule) = checks::describe(spec, &recorder.reports, is_from_server);
    let is_lost = recorder.arrival.as_ref().is_some_and(|arrival| arrival.fate != Fate::Delivered);
    let aftermath = Aftermath { cluster: &*replay.cluster, checker: &replay.checker };
    let context = MessageContext { runner: replay, trace: Some(&session.trace), nodes: &[] };

    let mut card = StepCard {
        position: event + 1,
        actor: recorder.place.filter(|_| !is_lost).map(|place| place.to_string()),
        title: title(session, event, &recorder, fired),
        message: recorder.arrival.as_ref().map(|arrival| context.past(&arrival.message.message())),
        sent_ids: std::mem::take(&mut recorder.sent_ids),
        fields: recorder.arrival.map_or_default(|arrival| aftermath.fields(arrival.kind, arrival.fields)),
        checks,
        changes: Vec::new(),
        timers: Vec::new(),
        disk: recorder.has_written.then_some(DiskWrite::Saved),
        sent: Vec::new(),
        rule,
        earlier: Vec::new(),
        note: None,
    };

    let changed = add_changes(&mut card, &mut recorder.sent, &*before, aftermath, (recorder.place, fired));

    let describe = |Departure { kind, to, fields, is_waiting }| SentMessages {
        kind,
        to,
        fields: aftermath.fields(kind, fields),
        is_waiting,
    };
    card.sent = recorder.sent.into_iter().map(describe).collect();
    (card, changed)
}

/// Adds what changed on each running server, and returns the servers whose variables did. `actor` handled the event, and
/// `fired` is its timer that expired.
fn add_changes(
    card: &mut StepCard,
    sent: &mut Vec<Departure>,
    before: &dyn Cluster,
    aftermath: Aftermath<'_>,
    (actor, fired): (Option<Addr>, Option<TimerId>),
) -> NodeSet {
    let spec = before.spec();
    let mut changed = NodeSet::default();
    for (old, new) in before.servers().zip(aftermath.cluster.servers()) {
        if !old.is_up() || !new.is_up() {
            continue;
        }

        let is_actor = actor == Some(Addr::Server(new.id()));
        if is_actor {
            card.timers = changes::timers(spec, old, new, fired);
            add_pending_writes(card, sent, spec, old, new);
        }
        if !spec.is_program() {
            // Closing a channel can change the servers at both of its ends.
            let owner = if is_actor { String::new() } else { format!("{}.", new.id()) };
            for one in changes::variables(aftermath, old, new) {
                card.changes.push(VariableChange { name: format!("{owner}{}", one.name), ..one });
                changed = changed.with(new.id());
            }
        }
    }
    changed
}

fn title(session: &RunSession, event: u32, recorder: &StepRecorder, fired: Option<TimerId>) -> String {
    match (&recorder.arrival, recorder.place, fired) {
        (Some(arrival), Some(Addr::Server(node)), _) if arrival.fate == Fate::Delivered => {
            format!("{node} receives {} from {}.", arrival.kind, arrival.from)
        }
        (_, Some(place), Some(timer)) => format!("{place}'s {} expires.", timer_name(session.spec(), timer)),
        // No rule applies to a lost message or at a client, so the caption doesn't repeat the checks.
        (Some(_), ..) => caption::sentence(session, event).0,
        (None, ..) => EventSummary::of(session, event).plain(),
    }
}

/// Adds a write that the event started on a slow disk, and the messages that now wait for it.
fn add_pending_writes(
    card: &mut StepCard,
    sent: &mut Vec<Departure>,
    spec: &ProtocolSpec,
    old: &dyn Server,
    new: &dyn Server,
) {
    if new.issued() > old.issued() && new.unsynced() > 0 {
        card.disk = Some(DiskWrite::Pending);
    }
    for (kind, to) in new.waiting().into_iter().skip(old.waiting().len()) {
        let to = vec![to.to_string()];
        add_sent(sent, Departure { kind: kind.name(spec), to, fields: Vec::new(), is_waiting: true });
    }
}
