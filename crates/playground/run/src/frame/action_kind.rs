//! Classifies actions, so that a front end never has to match on a scenario's keywords.

use super::content::op_chip;
use protocol::ProtocolSpec;
use serde::Serialize;
use sim::{Action, Change, Disk, Filter, Target};

/// The rate of a clock that keeps accurate time, in parts per million.
const ACCURATE: u32 = 1_000_000;

/// What kind of action something is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ActionInfo {
    /// The action's keyword in a scenario, such as `crash`.
    pub kind: &'static str,
    /// A short label, such as `Crash n1` or `x=1`.
    pub label: String,
    /// What the action does to the run.
    pub effect: ActionEffect,
    /// How a story's title mentions the action, such as `a crash`. Empty if it doesn't.
    pub topic: &'static str,
    /// If the rest of the run depends on the action, the kinds of action that undo it, which may be none.
    pub lasts_until: Option<&'static [&'static str]>,
    /// The messages that the action singles out, if it does.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub message: Option<MessageName>,
}

/// A kind of message, with its sender and its recipient.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MessageName {
    kind: &'static str,
    from: String,
    to: String,
}

/// What an action does to a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum ActionEffect {
    /// Something goes wrong with a server, a disk, a clock or the network.
    Fault,
    /// The cluster is repaired or reconfigured.
    Maintenance,
    /// A client sends a command.
    Request,
    /// The action chooses what happens next, such as which timer fires, or it starts or ends manual mode.
    #[default]
    Control,
}

impl ActionInfo {
    /// Adds the messages that an action singles out.
    pub(crate) fn with_message(self, action: &Action, spec: &ProtocolSpec) -> ActionInfo {
        let Filter { kind, from, to } = match *action {
            Action::Drop(one) | Action::Duplicate(one) | Action::Delay(one, _) => {
                Filter { kind: Some(one.kind), from: Some(one.from), to: Some(one.to) }
            }
            Action::HoldMessages(filter)
            | Action::HoldMessagesFor(filter, _)
            | Action::ReleaseMessages(filter) => filter,
            _ => return self,
        };
        let (Some(kind), Some(from), Some(to)) = (kind, from, to) else { return self };
        let message = MessageName { kind: kind.name(spec), from: from.to_string(), to: to.to_string() };
        ActionInfo { message: Some(message), ..self }
    }

    pub(crate) fn of(action: &Action) -> ActionInfo {
        use ActionEffect::{Control, Fault, Maintenance, Request};
        let new = ActionInfo::new;
        let fault_if = |is_fault: bool| if is_fault { Fault } else { Maintenance };
        let is_all = |filter: &Filter| *filter == Filter::default();
        let crash = |kind, label, node| new(kind, label, Fault).at(node).until(&["restart"]);
        let pause = |node| new("pause", "Pause", Fault).at(node).about("a paused server");
        let membership = |kind, label| new(kind, label, Maintenance).until(&[]);

        match action {
            Action::Submit { op, .. } => new("submit", &op_chip(op), Request),
            Action::Retry(_) => new("retry", "Retry", Request),
            Action::AutoRetry(_) => new("auto-retry", "Auto-retry", Control),
            Action::Fire { node, .. } => new("fire", "Timeout", Control).at(*node),
            Action::Deliver(_) => new("deliver", "Deliver", Control),
            Action::Sync(node) => new("sync", "Sync", Control).at(*node),

            Action::Crash(node) => crash("crash", "Crash", *node).about("a crash"),
            Action::Wipe(node) => crash("wipe", "Erase", *node).about("a wiped disk"),
            Action::Restart(node) => new("restart", "Restart", Maintenance).at(*node),
            Action::Pause(node) => pause(*node).until(&["resume", "crash"]),
            Action::PauseFor(node, _) => pause(*node),
            Action::Resume(node) => new("resume", "Resume", Maintenance).at(*node),
            Action::Disk { node, takes } => new("disk", "Disk", fault_if(*takes != Disk::Sync)).at(*node),
            Action::Damage { node, .. } => {
                new("damage", "Damage", Fault).at(*node).about("a corrupted entry")
            }
            Action::Clock { node, rate } => new("clock", "Clock", fault_if(*rate != ACCURATE)).at(*node),
            Action::SetClock { node, .. } => new("clock", "Clock", Fault).at(*node),

            Action::Partition(_) => {
                new("partition", "Partition", Fault).about("a partition").until(&["heal", "partition"])
            }
            Action::Cut { .. } => {
                new("cut", "Cut", Fault).about("a cut link").until(&["heal", "partition", "restore"])
            }
            Action::Restore { .. } => new("restore", "Restore", Maintenance),
            Action::Heal => new("heal", "Heal", Maintenance),
            Action::Network { link, .. } => {
                new("network", "Network", fault_if(link.loss + link.duplicate + link.reorder > 0))
            }
            Action::Drop(_) => new("drop", "Drop", Fault).about("a lost message"),
            Action::Duplicate(_) => new("duplicate", "Duplicate", Fault),
            Action::Delay(..) => new("delay", "Delay", Fault),

            Action::HoldTimers(None) => new("hold", "Hold", Control),
            Action::HoldMessages(filter) if is_all(filter) => new("hold", "Hold", Control),
            Action::HoldTimers(_) | Action::HoldMessages(_) => new("hold", "Hold", Fault).until(&["release"]),
            Action::HoldMessagesFor(..) => new("hold", "Hold", Fault),
            Action::ReleaseTimers(None) => new("release", "Release", Control),
            Action::ReleaseMessages(filter) if is_all(filter) => new("release", "Release", Control),
            Action::ReleaseTimers(_) | Action::ReleaseMessages(_) => new("release", "Release", Maintenance),

            Action::Snapshot(node) => new("snapshot", "Snapshot", Maintenance).at(*node),
            Action::Transfer { from, .. } => new("transfer", "Transfer", Maintenance).at(*from),
            Action::Change { change, .. } => match change {
                Change::Add(node) | Change::Learn(node) => {
                    membership("add", "Add").at(*node).about("a new server")
                }
                Change::Remove(node) => membership("remove", "Remove").at(*node).about("a removed server"),
                Change::To(_) => membership("reconfigure", "Reconfigure").about("a membership change"),
            },
        }
    }

    fn new(kind: &'static str, label: &str, effect: ActionEffect) -> ActionInfo {
        ActionInfo { kind, label: label.to_owned(), effect, ..ActionInfo::default() }
    }

    /// Adds a server's name to the label, unless the action refers to it by its role.
    fn at(self, target: Target) -> ActionInfo {
        let Target::Node(node) = target else { return self };
        ActionInfo { label: format!("{} {node}", self.label), ..self }
    }

    fn about(self, topic: &'static str) -> ActionInfo {
        ActionInfo { topic, ..self }
    }

    fn until(self, kinds: &'static [&'static str]) -> ActionInfo {
        ActionInfo { lasts_until: Some(kinds), ..self }
    }
}
