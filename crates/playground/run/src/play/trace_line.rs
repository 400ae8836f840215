//! Formats each event as one trace line. The CLI, the golden files and the page all use this grammar:
//!
//! ```text
//! LINE  = POSITION AT PLACE WHAT [" -> " CHANGE ("; " CHANGE)*]
//! WHAT  = "boot" | "do " ACTION [" {" FIELDS "}"] | "do lose " KIND " " PLACE "->" PLACE " (" CAUSE ")" | "refused " ACTION ": " WHY | "get " KIND " from " PLACE " {" FIELDS "}"
//!       | "lose " KIND " from " PLACE " (" CAUSE ")" | "timer " TIMER | "disk write " N | "waited long enough"
//!       | "channel to " PLACE " opens" | "channel to " PLACE " closes"
//! CHANGE = PLACE " up" [" (" CHANGE {", " CHANGE} ")"]
//!        | [PLACE " "] ("term " T | ROLE | "log " N | "commit " N | "applied " N | "snapshot " N | "send " KIND " to " PLACE (" " PLACE)* | OUTCOME)
//! ```
//!
//! A change names its server or client, unless that is where the event happened.

use crate::play::cluster::{Cluster, Message};
use crate::play::recorder::Recorder;
use protocol::{ProtocolSpec, Status};
use sim::{Addr, Event, Fate, Loss, Operation, What};
use std::fmt::Write;

/// Writes the trace line for each event that it observes.
#[derive(Debug, Default)]
pub(crate) struct TraceLineWriter {
    /// The line for the most recent event.
    pub(crate) line: String,
    /// The action's text, followed by the reason if it was refused. Empty for a delivery that has no scenario
    /// line of its own.
    pub(crate) action: String,
    before: Vec<(Status, bool)>,
    got: String,
    /// The message that was delivered or lost: `deliver` or `lose`, its kind and link, and its fields or the
    /// cause of the loss.
    message: Option<(&'static str, String, String)>,
    /// The messages sent, as sender, kind and recipients.
    sends: Vec<(Addr, String, Vec<String>)>,
    outcomes: Vec<(Addr, String)>,
}

/// Returns the cause of a lost message. These strings are part of the trace grammar.
pub(crate) fn loss_cause(loss: Loss) -> &'static str {
    match loss {
        Loss::Chance => "by chance",
        Loss::Cut => "the link is cut",
        Loss::Closed => "the channel has closed",
        Loss::Down => "the receiver is down",
        Loss::Dropped => "dropped",
    }
}

impl TraceLineWriter {
    /// Records the servers' state before an event.
    pub(crate) fn record_statuses(&mut self, cluster: &dyn Cluster) {
        self.before = statuses(cluster);
    }

    fn write_changes(&mut self, event: &Event, cluster: &dyn Cluster) {
        let boots = event.what == What::Boot;
        let whose =
            |place: Addr| if event.place == Some(place) { String::new() } else { format!("{place} ") };

        let mut changes = Vec::new();
        let after = cluster.servers().zip(statuses(cluster));
        for ((before, was_up), (server, (after, up))) in self.before.iter().zip(after) {
            if *was_up && up && *before != after {
                let whose = whose(Addr::Server(server.id()));
                let found = differences(cluster.spec(), before, &after).into_iter();
                changes.extend(found.map(|change| whose.clone() + &change));
            } else if up && !was_up {
                let id = server.id();
                // Preset disk contents are only reported when the cluster first boots.
                let written = boots && cluster.config().presets.iter().any(|preset| preset.node == id);
                let found = if written { differences(cluster.spec(), before, &after) } else { Vec::new() };
                let found = if found.is_empty() { String::new() } else { format!(" ({})", found.join(", ")) };
                changes.push(format!("{id} up{found}"));
            }
        }

        for (from, label, to) in self.sends.drain(..) {
            changes.push(format!("{}send {label} to {}", whose(from), to.join(" ")));
        }
        changes.extend(self.outcomes.drain(..).map(|(client, outcome)| whose(client) + &outcome));

        if !changes.is_empty() {
            // Writing into a String cannot fail.
            let _ = write!(self.line, " -> {}", changes.join("; "));
        }
    }
}

fn statuses(cluster: &dyn Cluster) -> Vec<(Status, bool)> {
    cluster.servers().map(|server| (server.status().unwrap_or_default(), server.is_up())).collect()
}

fn differences(spec: &ProtocolSpec, before: &Status, after: &Status) -> Vec<String> {
    let mut changes = Vec::new();
    if after.term != before.term {
        changes.push(format!("{} {}", spec.term, after.term));
    }
    if after.role != before.role {
        changes.push(spec.roles[usize::from(after.role)].name.to_owned());
    }
    if after.last != before.last || after.log_hash != before.log_hash {
        changes.push(format!("log {}", after.last));
    }
    if after.commit != before.commit {
        changes.push(format!("commit {}", after.commit));
    }
    if after.applied != before.applied {
        changes.push(format!("applied {}", after.applied));
    }
    if after.snapshot != before.snapshot {
        changes.push(format!("snapshot {}", after.snapshot));
    }
    changes
}

impl Recorder for TraceLineWriter {
    fn begin(&mut self, _: &Event) {
        self.got.clear();
        self.message = None;
        self.sends.clear();
        self.outcomes.clear();
    }

    fn sent(&mut self, message: &Message<'_>, spec: &ProtocolSpec) {
        let kind = message.kind.name(spec).to_owned();
        match self.sends.last_mut() {
            Some((from, last, to)) if *from == message.from && *last == kind => {
                to.push(message.to.to_string())
            }
            _ => self.sends.push((message.from, kind, vec![message.to.to_string()])),
        }
    }

    fn ended(&mut self, message: &Message<'_>, fate: Fate, spec: &ProtocolSpec) {
        let kind = message.kind.name(spec);
        let from = message.from;
        let to = message.to;
        let name = format!("{kind} {from}->{to}");

        self.got = match fate {
            Fate::Delivered => {
                let fields = message.body.fields();
                let fields: Vec<String> =
                    fields.iter().map(|(name, value)| format!("{name} {value}")).collect();
                let fields = format!("{{{}}}", fields.join(", "));
                let got = format!("get {kind} from {from} {fields}");
                self.message = Some(("deliver", name, format!(" {fields}")));
                got
            }
            Fate::Lost(loss) => {
                let why = format!(" ({})", loss_cause(loss));
                self.message = Some(("lose", name, why.clone()));
                format!("lose {kind} from {from}{why}")
            }
        };
    }

    fn concluded(&mut self, operation: &Operation) {
        let outcome = format!("{} {}", operation.command.op(), operation.outcome.name());
        self.outcomes.push((Addr::Client(operation.command.client()), outcome));
    }

    fn end(&mut self, event: &Event, cluster: &dyn Cluster) {
        let what = match event.what {
            What::Boot => "boot".to_owned(),
            What::Action(_) => match &self.message {
                Some((verb, name, more)) if self.action.is_empty() => {
                    format!("do {verb} {name}{more}")
                }
                Some(("deliver", _, fields)) => format!("do {}{fields}", self.action),
                _ => format!("do {}", self.action),
            },
            What::Refused(_) => format!("refused {}", self.action),
            What::Delivered(_) | What::Lost(_) => std::mem::take(&mut self.got),
            What::Timer(_, timer) => format!("timer {}", cluster.spec().timers[usize::from(timer.0)].key),
            What::Wrote(_, write) => format!("disk write {}", write.0),
            What::Waited(_) => "waited long enough".to_owned(),
            What::Ended(Some(_)) => "pause over".to_owned(),
            What::Ended(None) => "hold over".to_owned(),
            What::Channel(_, other, true) => format!("channel to {other} opens"),
            What::Channel(_, other, false) => format!("channel to {other} closes"),
        };

        let place = event.place.map_or("-".to_owned(), |place: Addr| place.to_string());
        self.line = format!("{:>5} {:>12} {:<3} {what}", event.position + 1, event.at.to_string(), place);
        self.write_changes(event, cluster);
    }
}
