//! Collects what a server reports while one event is replayed.

use super::entries::holds_entries;
use crate::play::cluster::Message;
use crate::play::past_messages::PastMessage;
use crate::play::recorder::Recorder;
use protocol::{Check, Firing, NodeId, ProtocolSpec, SentEntry, Time};
use sim::{Addr, Event, Fate, What};

/// Something that a server reported about its reasoning.
pub(super) enum Report {
    Check(Check),
    Firing(NodeId, Firing),
}

/// A message's field, with the entries that its value describes.
pub(super) struct Field {
    pub(super) key: &'static str,
    pub(super) value: String,
    pub(super) entries: Vec<SentEntry>,
}

/// Messages of one kind that an event sent, or that are waiting for the disk.
pub(super) struct Departure {
    pub(super) kind: &'static str,
    pub(super) to: Vec<String>,
    pub(super) fields: Vec<Field>,
    pub(super) is_waiting: bool,
}

/// The message that an event delivered or lost.
pub(super) struct Arrival {
    pub(super) kind: &'static str,
    pub(super) from: Addr,
    pub(super) fate: Fate,
    pub(super) message: PastMessage,
    pub(super) fields: Vec<Field>,
}

#[derive(Default)]
pub(super) struct StepRecorder {
    pub(super) place: Option<Addr>,
    pub(super) arrival: Option<Arrival>,
    pub(super) reports: Vec<Report>,
    pub(super) sent: Vec<Departure>,
    pub(super) sent_ids: Vec<u32>,
    pub(super) has_written: bool,
    at: Time,
    /// True in the first event, in which every server starts. It has nothing to show for any one of them.
    is_boot: bool,
}

impl Recorder for StepRecorder {
    fn begin(&mut self, event: &Event) {
        self.place = event.place;
        self.at = event.at;
        self.is_boot = event.what == What::Boot;
    }

    fn wants_checks(&self) -> bool {
        !self.is_boot
    }

    fn check(&mut self, check: Check) {
        self.reports.push(Report::Check(check));
    }

    fn rule(&mut self, node: NodeId, firing: Firing) {
        if !self.is_boot {
            self.reports.push(Report::Firing(node, firing));
        }
    }

    fn sent(&mut self, message: &Message<'_>, spec: &ProtocolSpec) {
        let sent = Departure {
            kind: message.kind.name(spec),
            to: vec![message.to.to_string()],
            fields: fields(message),
            is_waiting: false,
        };
        add_sent(&mut self.sent, sent);
        self.sent_ids.push(message.id);
    }

    fn ended(&mut self, message: &Message<'_>, fate: Fate, spec: &ProtocolSpec) {
        if self.arrival.is_none() {
            let kind = message.kind.name(spec);
            let (from, fields) = (message.from, fields(message));
            let message = PastMessage::new(message, fate, self.at);
            self.arrival = Some(Arrival { kind, from, fate, message, fields });
        }
    }

    fn wrote(&mut self) {
        self.has_written = true;
    }
}

fn fields(message: &Message<'_>) -> Vec<Field> {
    let field = |(key, value)| {
        let entries = if holds_entries(key) { message.body.entries() } else { Vec::new() };
        Field { key, value, entries }
    };
    message.body.shown_fields().into_iter().map(field).collect()
}

/// Adds a message to the list, merging it with any others of its kind.
pub(super) fn add_sent(list: &mut Vec<Departure>, message: Departure) {
    let is_alike =
        |other: &&mut Departure| other.kind == message.kind && other.is_waiting == message.is_waiting;
    let Some(group) = list.iter_mut().find(is_alike) else { return list.push(message) };

    group.fields.clear();
    for recipient in message.to {
        if !group.to.contains(&recipient) {
            group.to.push(recipient);
        }
    }
}
