//! Names an action in a few words, for the list of events, a branch's name and the label beside Undo.

use crate::play::action_text::{endpoint_name, operation, target_name, timer_name};
use crate::play::cluster::Cluster;
use crate::play::partition::is_partitioned;
use protocol::ProtocolSpec;
use sim::{Action, Change, Disk, MessageRef, Place, Target};

/// Summarises an action in the past tense, without saying who performed it: `n2 crashed`. `before` is the cluster
/// just before the action. Without it, a target such as `leader` isn't resolved.
pub(crate) fn summary(action: &Action, spec: &ProtocolSpec, before: Option<&dyn Cluster>) -> String {
    let server = |target: &Target| target_name(before, *target);
    let end = |place: &Place| endpoint_name(before, *place);
    let link = |a: &Place, b: &Place| format!("the link between {} and {}", end(a), end(b));
    let message =
        |one: &MessageRef| format!("the {} from {} to {}", one.kind.name(spec), end(&one.from), end(&one.to));

    match action {
        Action::Submit { client, op, .. } => format!("{client} asked {}", operation(op)),
        Action::Retry(client) => format!("{client} asked again"),
        Action::AutoRetry(is_on) => {
            format!("automatic retries were switched {}", if *is_on { "on" } else { "off" })
        }

        Action::Crash(node) => server(node) + " crashed",
        Action::Restart(node) => server(node) + " restarted",
        Action::Pause(node) => server(node) + " paused",
        Action::PauseFor(node, length) => format!("{} paused for {length}", server(node)),
        Action::Resume(node) => server(node) + " resumed",
        Action::Snapshot(node) => server(node) + " was told to take a snapshot",
        Action::Transfer { from, to } => format!("{} was asked to hand over to {}", server(from), server(to)),
        Action::Change { change, at } => match change {
            Change::Add(node) => format!("{} was asked to add {}", server(at), server(node)),
            Change::Learn(node) => format!("{} was asked to add {} as a learner", server(at), server(node)),
            Change::Remove(node) => format!("{} was asked to remove {}", server(at), server(node)),
            Change::To(_) => server(at) + " was asked to change the members",
        },

        Action::Wipe(node) => server(node) + "'s disk was wiped",
        Action::Sync(node) => server(node) + "'s disk was synced",
        Action::Damage { node, index } => format!("{}'s entry {index} was damaged", server(node)),
        Action::Disk { node, takes: Disk::Explicit | Disk::Torn } => server(node) + "'s disk hung",
        Action::Disk { node, takes: Disk::Takes { .. } } => server(node) + "'s disk changed speed",
        Action::Disk { node, takes: Disk::Sync } => server(node) + "'s disk was made instant",

        Action::Fire { node, timer } => format!("{}'s {} fired", server(node), timer_name(spec, *timer)),
        Action::Clock { node, .. } => server(node) + "'s clock changed speed",
        Action::SetClock { node, by, back } => {
            format!("{}'s clock was set {} by {by}", server(node), if *back { "back" } else { "ahead" })
        }
        Action::HoldTimers(Some(node)) => server(node) + "'s timers were held",
        Action::HoldTimers(None) => "all timers were held".to_owned(),
        Action::ReleaseTimers(Some(node)) => server(node) + "'s timers were released",
        Action::ReleaseTimers(None) => "all timers were released".to_owned(),

        Action::Partition(groups) => match groups.iter().find(|group| group.len() == 1) {
            Some(alone) if groups.len() <= 2 => end(&alone[0]) + " was cut off",
            _ => "the network was partitioned".to_owned(),
        },
        Action::Heal if before.is_some_and(is_partitioned) => "the partition healed".to_owned(),
        Action::Heal => "all links were restored".to_owned(),
        Action::Cut { from, to, both: true } => link(from, to) + " was cut",
        Action::Cut { from, to, .. } => format!("the link from {} to {} was cut", end(from), end(to)),
        Action::Restore { a, b } => link(a, b) + " was restored",
        Action::Network { ends: Some((a, b)), .. } => link(a, b) + " was changed",
        Action::Network { ends: None, .. } => "the network's settings were changed".to_owned(),

        Action::Deliver(one) => message(one) + " was delivered",
        Action::Drop(one) => message(one) + " was dropped",
        Action::Duplicate(one) => message(one) + " was duplicated",
        Action::Delay(one, by) => format!("{} was delayed by {by}", message(one)),
        Action::HoldMessages(_) | Action::HoldMessagesFor(..) => "messages were held back".to_owned(),
        Action::ReleaseMessages(_) => "held messages were released".to_owned(),
    }
}

/// True if the summary says all that the list of events needs. For other actions, it shows the whole description.
pub(crate) fn is_enough(action: &Action) -> bool {
    matches!(
        action,
        Action::Submit { .. }
            | Action::Crash(_)
            | Action::Restart(_)
            | Action::Pause(_)
            | Action::PauseFor(..)
            | Action::Resume(_)
            | Action::Wipe(_)
            | Action::Fire { .. }
            | Action::Heal
            | Action::Cut { .. }
            | Action::Restore { .. }
            | Action::Deliver(_)
            | Action::Drop(_)
    )
}
