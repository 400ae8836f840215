//! Prints actions in canonical scenario syntax.

use super::endpoint::{REPLY, REQUEST};
use super::print::Printer;
use protocol::{ClientId, Op, TimerId};
use sim::{Action, Change, Filter, Kind, MessageRef, Place, Target};
use std::fmt::Display;

impl Printer<'_> {
    pub(crate) fn action(&mut self, action: &Action) {
        match action {
            Action::Submit { client, to, op } => self.submit(*client, *to, op),
            Action::Retry(client) => self.words("retry", &[client]),
            Action::AutoRetry(is_on) => {
                self.words("switch auto-retry", &[if *is_on { &"on" } else { &"off" }])
            }
            Action::Crash(target) => self.words("crash", &[target]),
            Action::Restart(target) => self.words("restart", &[target]),
            Action::Pause(target) => self.words("pause", &[target]),
            Action::PauseFor(target, length) => self.words("pause", &[target, &"for", length]),
            Action::Resume(target) => self.words("resume", &[target]),
            Action::Sync(target) => self.words("sync", &[target]),
            Action::Disk { node, takes } => {
                self.words("disk", &[node, &""]);
                self.disk(*takes, "hangs");
            }
            Action::Damage { node, index } => self.words("damage", &[node, &"entry", index]),
            Action::Wipe(target) => self.words("wipe", &[target]),
            Action::Snapshot(target) => self.words("snapshot", &[target]),
            Action::Clock { node, rate } => {
                self.words("clock", &[node, &""]);
                self.percent(*rate);
            }
            Action::SetClock { node, by, back } => {
                self.words("clock", &[node, if *back { &"back" } else { &"ahead" }, by]);
            }
            Action::Cut { from, to, both } => {
                self.push("cut ");
                self.link(from, if *both { "<->" } else { "->" }, to);
            }
            Action::Restore { a, b } => {
                self.push("restore ");
                self.link(a, "<->", b);
            }
            Action::Partition(groups) => self.partition(groups),
            Action::Heal => self.push("heal"),
            Action::Network { ends, link } => {
                self.push("network ");
                match ends {
                    Some((a, b)) => self.link(a, "<->", b),
                    None => self.push("all"),
                }
                self.link_settings(*link);
            }
            Action::Fire { node, timer } => self.words("fire", &[node, &self.timer_key(*timer)]),
            Action::HoldMessages(filter) => self.filtered("hold messages", filter),
            Action::HoldMessagesFor(filter, length) => {
                self.filtered("hold messages", filter);
                self.words(" for", &[length]);
            }
            Action::ReleaseMessages(filter) => self.filtered("release messages", filter),
            Action::HoldTimers(None) => self.push("hold timers"),
            Action::HoldTimers(Some(target)) => self.words("hold timers", &[target]),
            Action::ReleaseTimers(None) => self.push("release timers"),
            Action::ReleaseTimers(Some(target)) => self.words("release timers", &[target]),
            Action::Deliver(message) => self.message_action("deliver ", message),
            Action::Drop(message) => self.message_action("drop ", message),
            Action::Duplicate(message) => self.message_action("duplicate ", message),
            Action::Delay(message, span) => {
                self.message_action("delay ", message);
                self.words(" by", &[span]);
            }
            Action::Transfer { from, to } => self.words("transfer", &[from, to]),
            Action::Change { change, at } => self.change(change, *at),
        }
    }

    fn submit(&mut self, client: ClientId, to: Option<Target>, op: &Op) {
        self.words("submit", &[&client]);
        if let Some(target) = to {
            self.words(" ->", &[&target]);
        }
        self.push(" ");
        self.op(op);
    }

    fn change(&mut self, change: &Change, at: Target) {
        match change {
            Change::Add(target) => self.words("add", &[target]),
            Change::Learn(target) => self.words("add", &[target, &"as learner"]),
            Change::Remove(target) => self.words("remove", &[target]),
            Change::To(targets) => {
                self.push("reconfigure");
                targets.iter().for_each(|target| self.words("", &[target]));
            }
        }

        if at != Target::Leader {
            self.words(" at", &[&at]);
        }
    }

    pub(super) fn op(&mut self, op: &Op) {
        // Each operand comes with the separator that precedes it.
        let (word, key, operands): (&str, &str, &[(&str, &str)]) = match op {
            Op::Set { key, value } => ("set ", key, &[("=", value)]),
            Op::Get { key } => ("get ", key, &[]),
            Op::Append { key, value } => ("append ", key, &[(" ", value)]),
            Op::Cas { key, old, new } => ("cas ", key, &[(" ", old), (" ", new)]),
            Op::Incr { key } => ("incr ", key, &[]),
            Op::Sync { key } => ("sync ", key, &[]),
        };

        self.push(word);
        self.unquoted(key);
        for (separator, operand) in operands {
            self.push(separator);
            self.unquoted(operand);
        }
    }

    fn partition(&mut self, groups: &[Vec<Place>]) {
        self.push("partition");
        for (i, group) in groups.iter().enumerate() {
            self.push(if i == 0 { "" } else { " |" });
            for place in group {
                self.words("", &[place]);
            }
        }
    }

    fn message_action(&mut self, word: &str, message: &MessageRef) {
        self.push(word);
        self.message(message);
    }

    /// Writes `KIND n1->n2 #2`, omitting the ordinal if it's 1.
    pub(super) fn message(&mut self, message: &MessageRef) {
        self.push(self.kind_name(message.kind));
        self.push(" ");
        self.link(&message.from, "->", &message.to);
        if message.nth != 1 {
            self.push(" #");
            self.put(&message.nth);
        }
    }

    fn link(&mut self, from: &dyn Display, arrow: &str, to: &dyn Display) {
        self.put(from);
        self.push(arrow);
        self.put(to);
    }

    fn filtered(&mut self, words: &str, filter: &Filter) {
        self.push(words);
        self.push(" ");
        self.filter(filter, " ", "*");
    }

    /// Writes a filter, separating the kind from the link with `between`. An empty filter is written as
    /// `everything`.
    pub(super) fn filter(&mut self, filter: &Filter, between: &str, everything: &str) {
        let star = |place: &Option<Place>| place.map_or("*".to_owned(), |place| place.to_string());
        if let Some(kind) = filter.kind {
            self.push(self.kind_name(kind));
        }
        if filter.from.is_some() || filter.to.is_some() {
            self.push(if filter.kind.is_some() { between } else { "" });
            self.link(&star(&filter.from), "->", &star(&filter.to));
        } else if filter.kind.is_none() {
            self.push(everything);
        }
    }

    fn kind_name(&self, kind: Kind) -> &'static str {
        match kind {
            Kind::Protocol(index) => self.spec.kinds.get(usize::from(index)).map_or("?", |kind| kind.name),
            Kind::Request => REQUEST,
            Kind::Reply => REPLY,
        }
    }

    fn timer_key(&self, timer: TimerId) -> &'static str {
        self.spec.timers.get(usize::from(timer.0)).map_or("?", |timer| timer.key)
    }
}
