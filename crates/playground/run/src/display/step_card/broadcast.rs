//! Combines the cards of events that differ only in the server.

use super::views::{EarlierEvent, StepCard};
use crate::play::action_text::timer_name;
use crate::play::session::RunSession;
use crate::text::listed;
use protocol::NodeSet;
use sim::What;

/// Returns one card for all of `cards`, which are ordered oldest first. It has the details of the last, and says so
/// if the others' details differ. `changed` are the servers that the last event changed.
pub(super) fn combined(session: &RunSession, mut cards: Vec<StepCard>, changed: NodeSet) -> Option<StepCard> {
    if cards.len() < 2 {
        return cards.pop();
    }

    let mut card = StepCard { title: title(session, &cards), ..cards.pop()? };
    let is_one_actor = cards.iter().all(|other| other.actor == card.actor);
    let is_alike = |other: &StepCard| {
        let has_same_result = is_one_actor || other.changes == card.changes && other.sent == card.sent;
        other.fields == card.fields && other.checks == card.checks && has_same_result
    };
    card.note = match (&card.message, &card.actor) {
        _ if cards.iter().all(is_alike) => None,
        (Some(last), Some(_)) if is_one_actor => Some(format!("Checks shown for {}'s message", last.from)),
        // A channel's actor is just one of its ends, which may have crashed.
        _ if !changed.is_empty() => Some(format!("Details shown for {}", changed.listed())),
        (_, Some(actor)) => Some(format!("Details shown for {actor}")),
        (Some(last), None) => Some(format!("Details shown for {}'s message", last.from)),
        (None, None) => None,
    };

    for earlier in cards.into_iter().rev() {
        if is_one_actor {
            add_results(&mut card, &earlier);
        }
        let StepCard { position, actor, message, sent_ids, .. } = earlier;
        card.sent_ids.extend(sent_ids);
        card.earlier.insert(0, EarlierEvent { position, actor, message });
    }
    Some(card)
}

/// Adds what the same server changed and sent in an earlier event.
fn add_results(card: &mut StepCard, earlier: &StepCard) {
    for (index, change) in earlier.changes.iter().enumerate() {
        let later = card.changes.iter().position(|later| later.name == change.name);
        let mut whole = later.map_or_else(|| change.clone(), |later| card.changes.remove(later));
        whole.before.clone_from(&change.before);
        card.changes.insert(index, whole);
    }

    for (sent, before) in card.sent.iter_mut().zip(&earlier.sent) {
        if sent.fields != before.fields {
            sent.fields.clear();
        }
        sent.to = distinct(sent.to.iter().chain(&before.to).cloned().collect());
    }
}

fn title(session: &RunSession, cards: &[StepCard]) -> String {
    let what = |card: &StepCard| session.trace.records[card.position as usize - 1].what;
    let all = |part: &dyn Fn(&StepCard) -> Option<String>| distinct(cards.iter().filter_map(part).collect());
    let actors = all(&|card| card.actor.clone());
    let senders = all(&|card| Some(card.message.as_ref()?.from.clone()));
    let kind = cards[0].message.as_ref().map_or_default(|message| message.kind);

    match what(&cards[0]) {
        What::Delivered(_) => match (&actors[..], &senders[..]) {
            ([actor], _) => format!("{actor} receives {kind} from {}.", listed(&senders)),
            (_, [sender]) => format!("{} receive {kind} from {sender}.", listed(&actors)),
            _ => format!("{} each receive {kind}.", listed(&actors)),
        },
        What::Lost(_) => {
            let links =
                all(&|card| card.message.as_ref().map(|one| format!("from {} to {}", one.from, one.to)));
            format!("The {kind} messages {} are lost.", listed(&links))
        }
        What::Timer(_, timer) => {
            format!("The {}s of {} expire.", timer_name(session.spec(), timer), listed(&actors))
        }
        What::Channel(.., is_open) => {
            let links = all(&|card| match what(card) {
                What::Channel(a, b, _) => Some(format!("{a}–{b}")),
                _ => None,
            });
            format!("The channels {} {}.", listed(&links), if is_open { "open" } else { "close" })
        }
        _ => format!("{} each finish a disk write.", listed(&actors)),
    }
}

/// Sorts names and removes the duplicates.
fn distinct(mut names: Vec<String>) -> Vec<String> {
    protocol::sort_by_key(&mut names, String::clone);
    names.dedup();
    names
}
