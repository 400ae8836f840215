//! Describes an event using only the trace: the action that was taken, the message that arrived or was lost,
//! and the visible changes that followed.
//!
//! Protocol rules supply their own sentences. This module covers everything else, in words that are the same
//! for every protocol, and `caption` combines the two.

mod client;

use crate::explain::{in_general, words};
use crate::play::action_text::{ActionText, timer_name};
use crate::play::session::RunSession;
use crate::text::{listed, role_words};
use protocol::{Family, NodeId, ProtocolSpec, RoleKind, TimerId};
use sim::{Fate, LaneRow, Loss, Mark, MarkKind, MessageRow, Record, What};

/// The value of [`LaneRow::role`] for a server that is following or waiting.
const IDLE: u8 = 0;
/// The value of [`LaneRow::role`] for a server that is trying to become leader.
const SEEKING: u8 = 1;
/// The value of [`LaneRow::role`] for a leader.
pub(super) const LEADING: u8 = 2;

/// One event of the trace, with the context needed to describe it.
pub(crate) struct EventSummary<'a> {
    session: &'a RunSession,
    position: u32,
    record: Record,
    /// The name of the server or client where the event happened; empty if there isn't exactly one.
    name: String,
    /// The message that was delivered or lost in this event.
    ended: Option<(&'a MessageRow, Fate)>,
    /// The index of that message in the trace.
    message_id: Option<usize>,
    action: &'a ActionText,
}

/// A running server's change of role.
pub(super) struct RoleChange {
    pub(super) node: NodeId,
    /// The kind of the new role.
    pub(super) kind: RoleKind,
    /// A sentence that names the new role, for a program, which has no rules to announce it.
    pub(super) sentence: String,
}

impl<'a> EventSummary<'a> {
    pub(crate) fn of(session: &'a RunSession, position: u32) -> EventSummary<'a> {
        let record = session.trace.records[position as usize];
        // The deliveries of a `deliver all` have no lines of their own, but are described in the same way.
        let action = session.action_in(position).map_or(&ActionText::Message, |past| &past.description);

        let messages = &session.trace.messages;
        let message_id = match (record.what, action) {
            (What::Delivered(id) | What::Lost(id), _) => Some(id as usize),
            (What::Action(_), ActionText::Message) => {
                let ends_here = |row: &MessageRow| row.end.is_some_and(|(_, event, _)| event == position);
                session.sent_before(position).iter().rposition(ends_here)
            }
            _ => None,
        };
        let row = message_id.and_then(|id| messages.get(id));
        let ended = row.and_then(|row| row.end.map(|(_, _, fate)| (row, fate)));

        let name = record.lane.map_or_default(|lane| lane_name(session, lane));
        EventSummary { session, position, record, name, ended, message_id, action }
    }

    /// Returns the sentence that comes before the rules' sentences, or an empty string.
    pub(super) fn head(&self) -> String {
        match (self.record.what, self.action, self.ended) {
            (What::Boot, ..) => self.boot(),
            (What::Action(_) | What::Refused(_), ActionText::Sentence(sentence), _) => sentence.clone(),
            (What::Waited(_), ..) => self.client_timer(),
            (What::Ended(Some(node)), ..) => {
                format!("{node} resumes. Its clock kept running while it was paused.")
            }
            (What::Ended(None), ..) => {
                "The hold ends. The delayed messages arrive now, unless another hold applies to them."
                    .to_owned()
            }
            (_, _, Some((row, Fate::Lost(loss)))) => self.lost(row, loss),
            (_, _, Some((row, Fate::Delivered))) if row.kind == MessageRow::REPLY => self.reply(row),
            (_, _, Some((row, Fate::Delivered))) if client::is_request(row) => self.request(row),
            _ => String::new(),
        }
    }

    fn boot(&self) -> String {
        let servers = self.session.trace.servers;
        let start = if servers == 1 {
            "A single server starts".to_owned()
        } else {
            format!("{servers} servers start")
        };

        if !self.session.scenario.config.presets.is_empty() {
            format!("{start} with disk contents preset by the scenario.")
        } else if self.spec().is_program() {
            format!("{start}.")
        } else if self.spec().has_leader {
            format!("{start}. There's no leader yet.")
        } else {
            format!("{start}. Nothing has been proposed yet.")
        }
    }

    /// Returns a sentence about entries that another server sent, and whether it belongs before the rules'
    /// sentences.
    pub(super) fn growth(&self) -> Option<(String, bool)> {
        let name = &self.name;
        let index = self.appended()?;
        let Some((row, Fate::Delivered)) = self.ended else { return None };
        let from = self.lane(row.from);
        let unit = self.spec().index;
        let applies = self.applies();
        let (stores, pending) = self.store_verb();

        let sentence = match (self.spec().slots, self.role() == LEADING) {
            // Slots can be filled out of order or refilled, so "up to" would be misleading. A server can also
            // apply a command that others accepted before it has a copy on its own disk.
            (true, _) => {
                let decided = self.spec().committed_word();
                match self.family(row)? {
                    Family::Propose => {
                        // If a ballot has several proposals, the one that is applied may not be this one.
                        let more = in_general(self.session, format!(" and applies what was {decided}"));
                        let more = more.filter(|_| applies).unwrap_or_default();
                        format!("{name} {stores} {from}'s proposal in {unit} {index}{more}{pending}.")
                    }
                    Family::Commit => {
                        let more = if applies { " and applies it" } else { "" };
                        let learns =
                            format!("{name} learns from {from} what was {decided} in {unit} {index}{more}.");
                        return in_general(self.session, (learns, applies));
                    }
                    _ => return None,
                }
            }
            (false, _) if self.spec().is_program() => {
                format!(
                    "{name} receives {} from {from} and adds to its log at {unit} {index}.",
                    self.kind_of(row)
                )
            }
            (false, true) => {
                format!("{name} {stores} the command forwarded by {from} at {unit} {index}{pending}.")
            }
            (false, false) => format!("{name} {stores} {from}'s entries up to {unit} {index}{pending}."),
        };

        // A server stores entries before it applies them, but after everything else, such as truncating.
        let truncated = self.marks().any(|mark| mark.kind == MarkKind::Truncated);
        (row.kind < MessageRow::REGISTER && !row.reply).then_some((sentence, applies && !truncated))
    }

    /// Describes a timer, disk or channel event. Returns an empty string for any other event.
    pub(super) fn trigger(&self) -> String {
        match (self.record.what, self.action) {
            (What::Timer(_, timer), _) => self.timer_expired(timer),
            (What::Action(_), ActionText::Timer(timer)) => self.timer_expired(*timer),
            (What::Wrote(..), _) => format!("{}'s disk finishes a write.", self.name),
            (What::Channel(a, b, true), _) => format!("The channel between {a} and {b} opens."),
            (What::Channel(a, b, false), _) => format!("The channel between {a} and {b} closes."),
            _ => String::new(),
        }
    }

    /// Describes an event that no rule explains. It gives a cause only where the trace shows one.
    pub(super) fn fallback(&self) -> String {
        let name = &self.name;
        let spec = self.spec();
        let Some((row, _)) = self.ended else { return "Nothing visible changes.".to_owned() };
        let kind = self.kind_of(row);
        let from = self.lane(row.from);

        if client::is_request(row) {
            return format!("{name} receives {from}'s request.");
        }
        let learns = format!("{name} learns from {from} what was {} and applies it.", spec.committed_word());
        if let Some(learns) = in_general(self.session, learns).filter(|_| spec.slots && self.applies()) {
            return learns;
        }

        let receives = format!("{name} receives {kind} from {from}");
        if !self.sent().is_empty() {
            return format!("{receives} and sends {}.", self.list_of(self.sent()));
        }
        match (self.family(row).filter(|_| self.role_changes().is_empty()), self.role()) {
            (Some(Family::Support), LEADING) => {
                format!("{from}'s reply arrives late: {name} already {}.", spec.leads)
            }
            (Some(Family::Support), SEEKING) if row.refusal => {
                format!("{from} didn't give {name} its {}, so {name} keeps waiting.", spec.support)
            }
            (Some(Family::Support), IDLE) => {
                format!("{from}'s reply arrives late: {name} no longer needs it.")
            }
            (Some(Family::Acknowledge), LEADING) if !row.refusal && !self.applies() => {
                format!("{receives} and has nothing new to apply.")
            }
            _ => format!("{receives}."),
        }
    }

    /// Returns the role changes in this event. Crashes and restarts don't count.
    pub(super) fn role_changes(&self) -> Vec<RoleChange> {
        let roles = self.spec().roles;
        let changes = self.session.trace.role_changes_of(self.position);
        let describe = |(node, [_, new]): (NodeId, [u8; 2])| {
            let new = roles[usize::from(new)];
            let sentence = format!("{node}'s role is now {}.", role_words(new.name));
            RoleChange { node, kind: new.kind, sentence }
        };
        changes.map(describe).collect()
    }

    /// Describes the event in plain words without citing any rule: who did what, and with what result.
    pub(crate) fn plain(&self) -> String {
        let name = &self.name;
        let expires = |timer| format!("{name}'s {} expires.", timer_name(self.spec(), timer));
        let first = match (self.record.what, self.action, self.ended) {
            (What::Timer(_, timer), ..) => expires(timer),
            (What::Action(_), ActionText::Timer(timer), _) => expires(*timer),
            (_, _, Some((_, Fate::Lost(_)))) => "A message is lost.".to_owned(),
            (_, _, Some((row, Fate::Delivered))) if row.kind < MessageRow::REGISTER => self.arrival(row),
            (_, _, Some((row, Fate::Delivered))) if client::is_request(row) => self.fallback(),
            _ => [self.head(), self.trigger()].concat(),
        };
        let sentences = [first, self.consequence()].into_iter().filter(|sentence| !sentence.is_empty());
        sentences.collect::<Vec<_>>().join(" ")
    }

    /// Describes a message between servers by its purpose rather than its name.
    fn arrival(&self, row: &MessageRow) -> String {
        let name = &self.name;
        let from = self.lane(row.from);
        let spec = self.spec();
        let kind = self.kind_of(row);
        if let Some((_, sentence)) = spec.arrivals.iter().find(|(known, _)| *known == kind) {
            return sentence.replace("$a", &from).replace("$b", name);
        }

        let support = spec.support;
        match self.family(row) {
            Some(Family::Solicit) => format!("{from} asks {name} for its {support}."),
            Some(Family::Support) if row.refusal => format!("{from} doesn't give {name} its {support}."),
            Some(Family::Support) => format!("{from} gives {name} its {support}."),
            Some(Family::Synchronise) => format!("{from} and {name} synchronize their logs."),
            Some(Family::Acknowledge)
                if row.refusal
                    && Some(row.term) > self.lane_after(self.position).map(|before| before.term) =>
            {
                format!("{from} is in a newer {} than {name}.", spec.term)
            }
            Some(Family::Acknowledge) if row.refusal => format!("{from} rejects {name}'s message."),
            Some(Family::Acknowledge) => format!("{from} acknowledges {name}'s message."),
            Some(Family::Propose) => match self.appended().and_then(|index| self.content_at(index)) {
                Some(content) => format!("{name} receives {content} from {from}."),
                None => format!("{name} hears from {from}."),
            },
            Some(Family::Commit) if row.routine => format!("{name} hears from {from}."),
            Some(Family::Commit) => format!("{from} tells {name} what has been {}.", spec.committed_word()),
            None => format!("{name} receives {kind} from {from}."),
        }
    }

    /// Describes the most visible change that the event made to its server.
    fn consequence(&self) -> String {
        let name = &self.name;
        let spec = self.spec();
        let before = self.lane_after(self.position);
        let after = self.lane_after(self.position + 1);
        if after.is_none_or(|after| after.flags & LaneRow::DOWN != 0) {
            return String::new();
        }

        if let Some(reply) = self.vote_reply() {
            return if reply.refusal { format!("{name} refuses.") } else { format!("{name} agrees.") };
        }

        match self.role() {
            role if Some(role) == before.map(|before| before.role) => {}
            _ if spec.is_program() => {
                return self.role_changes().into_iter().map(|one| one.sentence).collect();
            }
            LEADING if spec.has_leader => return format!("{name} becomes the leader."),
            LEADING => return format!("{name} now {}.", spec.leads),
            SEEKING if spec.has_leader => return format!("{name} wants a new leader."),
            SEEKING => return format!("{name} wants to {}.", spec.leads.trim_end_matches('s')),
            IDLE if spec.has_leader => return format!("{name} is now a follower."),
            _ => {}
        }

        let is_commit = |mark: &&Mark| [MarkKind::Committed, MarkKind::Applied].contains(&mark.kind);
        let commit = self.marks().filter(is_commit).last();
        commit
            .map_or_default(|mark| format!("{name} marks entry {} as {}.", mark.value, spec.committed_word()))
    }

    /// Returns the reply that this server sent, if the event delivered a request for its vote.
    fn vote_reply(&self) -> Option<&'a MessageRow> {
        let (request, _) = self.ended?;
        let is_generic = self.spec().arrivals.iter().all(|(kind, _)| *kind != self.kind_of(request));
        let is_reply =
            |sent: &&MessageRow| sent.to == request.from && self.family(sent) == Some(Family::Support);
        let solicits = is_generic && self.family(request) == Some(Family::Solicit);
        self.sent().iter().find(is_reply).filter(|_| solicits)
    }

    /// Returns the content of an entry in this server's log, unless a later event has replaced it.
    fn content_at(&self, index: u32) -> Option<String> {
        let node = NodeId(self.record.lane? + 1);
        let marks = &self.session.trace.marks;
        let mut later = marks[marks.partition_point(|mark| mark.position <= self.position)..].iter();

        let replaces = |mark: &Mark| {
            Some(mark.lane) == self.record.lane
                && (mark.kind == MarkKind::Truncated && mark.value <= index
                    || mark.value == index && mark.kind == MarkKind::Appended)
        };

        let content = self.session.cluster().server(node)?.content_at(index.into())?;
        (!later.any(replaces)).then(|| words::content(Some(&words::subject(content))))
    }

    /// Returns this server's [`LaneRow::role`] after the event.
    fn role(&self) -> u8 {
        self.lane_after(self.position + 1).map_or(IDLE, |row| row.role)
    }

    /// Returns this server's state after the given number of events.
    fn lane_after(&self, events: u32) -> Option<&LaneRow> {
        self.state_of(self.record.lane?, events)
    }

    /// Returns any server's state after the given number of events.
    fn state_of(&self, lane: u8, events: u32) -> Option<&LaneRow> {
        let lanes = &self.session.trace.lanes;
        let known = lanes.partition_point(|row| row.position < events);
        lanes[..known].iter().rfind(|row| row.lane == lane)
    }

    fn spec(&self) -> &'static ProtocolSpec {
        self.session.spec()
    }

    /// Returns the name of a message's kind.
    fn kind_of(&self, row: &MessageRow) -> &'static str {
        row.kind().name(self.spec())
    }

    /// Returns a message's purpose, or `None` if it is to or from a client. The purpose of a program's message
    /// is only a guess, so no sentence may rely on it.
    fn family(&self, row: &MessageRow) -> Option<Family> {
        let kind = self.spec().kinds.get(usize::from(row.kind));
        kind.filter(|_| !self.spec().is_program()).map(|kind| kind.family)
    }

    fn lane(&self, lane: u8) -> String {
        lane_name(self.session, lane)
    }

    /// Returns the number of messages sent in the given number of events.
    fn count_sent(&self, events: u32) -> usize {
        self.session.sent_before(events).len()
    }

    /// Returns the messages sent in this event.
    fn sent(&self) -> &'a [MessageRow] {
        &self.session.trace.messages[self.count_sent(self.position)..self.count_sent(self.position + 1)]
    }

    fn lost(&self, row: &MessageRow, loss: Loss) -> String {
        let kind = self.kind_of(row);
        let from = self.lane(row.from);
        let to = self.lane(row.to);
        let message = format!("The {kind} from {from} to {to}");
        match loss {
            Loss::Dropped => format!("{message} is dropped."),
            Loss::Chance => format!("{message} is lost in transit."),
            // These doom a message in advance, so the link or the channel may be working again by now.
            Loss::Cut if self.spec().is_fifo() && row.from.max(row.to) < self.session.trace.servers => {
                format!("{message} is lost because the link was cut and their channel closed.")
            }
            Loss::Cut => format!("{message} is lost because the link was cut."),
            Loss::Closed => format!("{message} is lost because their channel was closed."),
            Loss::Down => format!("{message} is lost because {to} is down."),
        }
    }

    /// Describes a timer's expiry and the messages sent as a result.
    fn timer_expired(&self, timer: TimerId) -> String {
        let name = &self.name;
        let timer = timer_name(self.spec(), timer);
        match self.sent() {
            [] => format!("{name}'s {timer} expires."),
            sent => format!("{name}'s {timer} expires, so it sends {}.", self.list_of(sent)),
        }
    }

    /// Lists messages grouped by kind: `Ask to n1 and n2, plus Tell to n2`.
    fn list_of(&self, sent: &[MessageRow]) -> String {
        let mut kinds: Vec<(&str, Vec<String>)> = Vec::new();
        for row in sent {
            let kind = self.kind_of(row);
            let to = self.lane(row.to);
            match kinds.iter_mut().find(|(known, _)| *known == kind) {
                Some((_, recipients)) if recipients.contains(&to) => {}
                Some((_, recipients)) => recipients.push(to),
                None => kinds.push((kind, vec![to])),
            }
        }

        if let [(_, recipients), ..] = &kinds[..]
            && kinds.iter().all(|(_, others)| others == recipients)
        {
            let names: Vec<String> = kinds.iter().map(|(kind, _)| (*kind).to_owned()).collect();
            return format!("{} to {}", listed(&names), listed(recipients));
        }

        let each = kinds.iter().map(|(kind, to)| format!("{kind} to {}", listed(to)));
        each.collect::<Vec<_>>().join(", plus ")
    }

    /// Returns true if the server applied an entry in this event.
    fn applies(&self) -> bool {
        self.marks().any(|mark| mark.kind == MarkKind::Applied)
    }

    /// Returns the name of the sender of the message that was delivered or lost.
    pub(super) fn sender(&self) -> Option<String> {
        self.ended.map(|(row, _)| self.lane(row.from))
    }

    /// Returns the verb for adding entries to the log, and a clause to end the sentence with. "Stores" is
    /// reserved for entries that have reached the disk.
    fn store_verb(&self) -> (&'static str, &'static str) {
        if self.session.trace.is_written(self.position) {
            ("stores", "")
        } else {
            ("receives", ", but the disk write is still pending")
        }
    }

    /// Returns the log's new last index, if the log grew in this event.
    fn appended(&self) -> Option<u32> {
        self.marks().filter(|mark| mark.kind == MarkKind::Appended).map(|mark| mark.value).last()
    }

    /// Returns the marks recorded in this event.
    fn marks(&self) -> impl Iterator<Item = &'a Mark> {
        let marks = &self.session.trace.marks;
        let position = self.position;
        let first = marks.partition_point(|mark| mark.position < position);
        marks[first..].iter().take_while(move |mark| mark.position == position)
    }
}

/// Returns the name of a lane's server or client, such as `n1` or `c2`.
pub(crate) fn lane_name(session: &RunSession, lane: u8) -> String {
    match lane.checked_sub(session.trace.servers) {
        None => format!("n{}", lane + 1),
        Some(client) => format!("c{}", client + 1),
    }
}
