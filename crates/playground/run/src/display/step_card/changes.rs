//! Compares a server before and after an event.

use super::entries::{Aftermath, LOG_TAIL};
use super::views::{TimerChange, VariableChange};
use crate::explain::feed::EntryState;
use crate::play::cluster::Server;
use crate::text::role_words;
use protocol::{Cell, Index, NodeView, ProtocolSpec, Tally, TimerId};

/// How many changed entries, and how many changed keys, are listed one by one.
const MAX_LISTED: usize = 3;

/// Returns the changes to a running server's role, variables, log and state machine.
pub(super) fn variables(aftermath: Aftermath<'_>, old: &dyn Server, new: &dyn Server) -> Vec<VariableChange> {
    let spec = aftermath.cluster.spec();
    let (Some(before), Some(after)) = (old.view(), new.view()) else { return Vec::new() };

    let role = |view: &NodeView| Some(role_words(view.role).into_owned());
    let mut changes = Vec::from_iter(change("role".into(), role(&before), role(&after)));
    for fact in after.facts.iter().filter(|fact| !spec.notation.omitted.contains(&fact.key)) {
        let was = before.facts.iter().find(|old| old.key == fact.key).map(|old| old.value.clone());
        changes.extend(change(spec.notation.name(fact.key), was, Some(fact.value.clone())));
    }

    changes.extend(tally(&before, &after));
    changes.extend(log(aftermath, old, new));
    for key in spec.notation.per_peer {
        changes.extend(per_peer(&spec.notation.name(key), key, &before, &after));
    }
    changes.extend(state_machine(&before, &after));
    changes
}

fn change(name: String, before: Option<String>, after: Option<String>) -> Option<VariableChange> {
    (before != after).then(|| VariableChange::new(name, before, after))
}

/// Returns the change to a count that is still in progress, such as a candidate's votes.
fn tally(before: &NodeView, after: &NodeView) -> Option<VariableChange> {
    let (old, new) =
        before.tally.as_ref().zip(after.tally.as_ref()).filter(|(old, new)| old.what == new.what)?;
    let share = |tally: &Tally| {
        tally.groups.clone().unwrap_or_else(|| format!("{} of {}", tally.have.len(), tally.of))
    };
    change(new.what.into(), Some(share(old)), Some(share(new)))
}

fn log(aftermath: Aftermath<'_>, old: &dyn Server, new: &dyn Server) -> Vec<VariableChange> {
    let spec = aftermath.cluster.spec();
    let (Some(name), Some(was), Some(now)) = (spec.notation.log, old.status(), new.status()) else {
        return Vec::new();
    };

    let last = was.last.max(now.last);
    // Entries that a snapshot replaces aren't deleted, and the snapshot's own variables report it.
    let first = now.snapshot.max(last.saturating_sub(LOG_TAIL)) + 1;
    let before = old.cells(first, last);
    let after = new.cells(first, last);

    let entry = |cells: &[Cell], index: Index| {
        let cell = &cells[cells.binary_search_by_key(&index, |cell| cell.index).ok()?];
        Some(match &cell.mark {
            Some(mark) => format!("{} {mark}", cell.text),
            None => format!("{} ({} {})", cell.text, spec.term, cell.term),
        })
    };

    let changed = |index: Index| {
        Some((index, change(format!("{name}[{index}]"), entry(&before, index), entry(&after, index))?))
    };
    let (indexes, changes): (Vec<Index>, Vec<VariableChange>) = (first..=last).filter_map(changed).unzip();
    match indexes[..] {
        [from, .., to] if indexes.len() > MAX_LISTED => {
            vec![summary(format!("{name}[{from}–{to}]"), &changes)]
        }
        _ => {
            let typed = |(index, change)| with_entries(change, index, aftermath, old, new);
            indexes.into_iter().zip(changes).map(typed).collect()
        }
    }
}

/// Adds the entries that a server had at an index before and after the event.
fn with_entries(
    change: VariableChange,
    index: Index,
    aftermath: Aftermath<'_>,
    old: &dyn Server,
    new: &dyn Server,
) -> VariableChange {
    let entry = |server: &dyn Server| {
        let cell = server.cells(index, index).into_iter().find(|cell| cell.snapshot_from.is_none())?;
        Some(aftermath.held_entry(&cell, server.content_at(index)?))
    };
    let mut entry_before = entry(old);

    // A slot that accepts the same value in a higher ballot hasn't lost anything.
    let is_kept = aftermath.cluster.spec().slots && old.content_at(index) == new.content_at(index);
    if let Some(entry) = entry_before.as_mut().filter(|_| !is_kept) {
        entry.state = EntryState::Discarded;
    }

    VariableChange { entry_before, entry_after: entry(new), ..change }
}

/// Replaces many changed entries with their numbers before and after.
fn summary(name: String, changes: &[VariableChange]) -> VariableChange {
    let entries = |count: usize| match count {
        0 => None,
        1 => Some("1 entry".to_owned()),
        _ => Some(format!("{count} entries")),
    };
    let before = entries(changes.iter().filter(|one| one.before.is_some()).count());
    let after = entries(changes.iter().filter(|one| one.after.is_some()).count());
    VariableChange::new(name, before, after)
}

/// Returns the changes to a variable that the server keeps for each peer. If all of them change alike, as when a
/// leader initialises them, they are listed once.
fn per_peer(name: &str, key: &str, before: &NodeView, after: &NodeView) -> Vec<VariableChange> {
    let value = |view: &NodeView, node| {
        let peer = view.peers.iter().find(|peer| peer.node == node)?;
        peer.facts.iter().find(|(known, _)| *known == key).map(|(_, value)| value.clone())
    };

    let nodes = after.peers.iter().map(|peer| peer.node);
    let changes: Vec<VariableChange> = nodes
        .filter_map(|node| change(format!("{name}[{node}]"), value(before, node), value(after, node)))
        .collect();

    let is_alike =
        |pair: &[VariableChange]| pair[0].before == pair[1].before && pair[0].after == pair[1].after;
    match &changes[..] {
        [first, _, ..] if changes.len() == after.peers.len() && changes.windows(2).all(is_alike) => {
            vec![VariableChange { name: format!("{name}[all]"), ..first.clone() }]
        }
        _ => changes,
    }
}

fn state_machine(before: &NodeView, after: &NodeView) -> Vec<VariableChange> {
    let changed = |(key, value): &(String, String)| {
        let was = before.state.iter().find(|(known, _)| known == key).map(|(_, was)| was.clone());
        change(format!("state[{key}]"), was, Some(value.clone()))
    };
    let changes: Vec<VariableChange> = after.state.iter().filter_map(changed).collect();
    if changes.len() <= MAX_LISTED {
        return changes;
    }
    vec![VariableChange::new("state".into(), None, Some(format!("{} keys updated", changes.len())))]
}

/// Returns the changes to a server's timers. The timer that `fired` has stopped by itself, which isn't a change.
pub(super) fn timers(
    spec: &ProtocolSpec,
    old: &dyn Server,
    new: &dyn Server,
    fired: Option<TimerId>,
) -> Vec<TimerChange> {
    let timers = (0u8..).map(TimerId).zip(spec.timers).zip(old.timers().iter().zip(new.timers()));
    let changes = timers.filter_map(|((id, info), (before, after))| {
        let change = match (before.due_at, after.due_at) {
            (None, Some(_)) => "started",
            (Some(_), Some(_)) if (before.set_at, before.due_at) != (after.set_at, after.due_at) => "reset",
            (Some(_), None) if fired != Some(id) => "stopped",
            _ => return None,
        };
        Some(TimerChange { name: info.name, change })
    });
    changes.collect()
}
