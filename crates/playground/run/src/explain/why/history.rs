//! Answers questions about a run's past: who stored an entry, who elected a leader, and when a server lost
//! something.
//!
//! The trace records what happened in each event, but not which entry it happened to. This module replays the
//! run once to collect the facts that the servers reported to the checker, which do identify their entries.
//! Quorums come from the journal.

use super::hardware::HardwareFault;
use super::{at, last_change};
use crate::explain::words::{saved, subject};
use crate::play::journal::{Count, Happening, Journal};
use crate::play::recorder::{RecordTo, Recorder};
use crate::play::script::{Progress, ScriptRunner};
use crate::play::session::RunSession;
use check::{Chosen, Subject, Violation, Witness};
use protocol::{Content, Fact, Index, NodeId, NodeSet, Term, Time};
use sim::{Addr, Event, MarkKind, Operation, What};
use std::borrow::Cow;

/// A log entry, identified by its index and the hash of its content.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) index: Index,
    pub(super) content: u64,
}

impl From<&Chosen> for Entry {
    fn from(chosen: &Chosen) -> Entry {
        Entry { index: chosen.index, content: chosen.content }
    }
}

/// A fact, with the server that reported it and the event in which it did.
#[derive(Clone, Copy)]
pub(super) struct Report {
    pub(super) event: u32,
    pub(super) node: NodeId,
    pub(super) fact: Fact,
}

impl Report {
    /// Returns the entry that was proposed, stored or applied.
    pub(super) fn entry(&self) -> Option<Entry> {
        match self.fact {
            Fact::Proposed { index, content, .. }
            | Fact::Appended { index, content, .. }
            | Fact::Applied { index, content } => Some(Entry { index, content }),
            _ => None,
        }
    }

    /// Returns the term in which an entry was proposed or stored, or a leader was elected.
    pub(super) fn term(&self) -> Option<Term> {
        match self.fact {
            Fact::Proposed { term, .. } | Fact::Appended { term, .. } | Fact::Led { term } => Some(term),
            _ => None,
        }
    }

    pub(super) fn stores(&self, entry: Entry) -> bool {
        matches!(self.fact, Fact::Appended { .. }) && self.entry() == Some(entry)
    }

    pub(super) fn proposes(&self, entry: Entry) -> bool {
        matches!(self.fact, Fact::Proposed { .. }) && self.entry() == Some(entry)
    }
}

#[derive(Default)]
struct Collector {
    event: u32,
    reports: Vec<Report>,
}

impl Recorder for Collector {
    fn begin(&mut self, event: &Event) {
        self.event = event.position;
    }

    fn fact(&mut self, node: NodeId, fact: Fact) {
        if !matches!(
            fact,
            Fact::Ran { .. }
                | Fact::Holds { .. }
                | Fact::Committed { .. }
                | Fact::Counted { .. }
                | Fact::Read { .. }
                | Fact::Awaits { .. }
                | Fact::TermAdopted { .. }
        ) {
            self.reports.push(Report { event: self.event, node, fact });
        }
    }
}

/// A run's past, up to the cursor.
pub(super) struct History<'a> {
    pub(super) session: &'a RunSession,
    journal: Cow<'a, Journal>,
    reports: Vec<Report>,
    /// The disk and clock failures, oldest first.
    pub(super) hardware_faults: Vec<HardwareFault>,
}

impl<'a> History<'a> {
    pub(super) fn of(session: &'a RunSession) -> History<'a> {
        let mut runner = at(session, 0);
        let mut collector = Collector::default();
        let mut hardware_faults = Vec::new();

        for event in 0..session.position() {
            let recording = RecordTo::Custom(&mut collector);
            if runner.advance(&session.scenario, Time(u64::MAX), usize::MAX, recording) != Progress::Event {
                break;
            }

            let is_scripted = matches!(session.trace.records[event as usize].what, What::Action(_))
                && runner.progress.delivered.is_empty();
            if is_scripted && let Some(line) = runner.line.checked_sub(1) {
                hardware_faults.extend(HardwareFault::of(session, event, line));
            }
        }

        History { session, journal: session.journal(), reports: collector.reports, hardware_faults }
    }

    /// Returns the violation that the key event with an ID reports.
    pub(super) fn violation_in(&self, id: &str) -> Option<&'a Violation> {
        let Happening::Violated(number) = self.journal.events.get(id.parse().ok()?)?.what else {
            return None;
        };
        self.session.cursor.checker.violations().get(number)
    }

    /// Returns the reports up to and including an event.
    pub(super) fn until(&self, event: u32) -> &[Report] {
        &self.reports[..self.reports.partition_point(|report| report.event <= event)]
    }

    /// Returns the first matching report.
    pub(super) fn first(&self, wanted: &dyn Fn(&Report) -> bool) -> Option<Report> {
        self.reports.iter().find(|report| wanted(report)).copied()
    }

    /// Returns the last matching report up to and including an event.
    pub(super) fn last(&self, event: u32, wanted: &dyn Fn(&Report) -> bool) -> Option<Report> {
        self.until(event).iter().rfind(|report| wanted(report)).copied()
    }

    /// Returns the servers that made a matching report up to and including an event.
    pub(super) fn servers(&self, event: u32, wanted: &dyn Fn(&Report) -> bool) -> NodeSet {
        NodeSet::of(self.until(event).iter().filter(|report| wanted(report)).map(|report| report.node))
    }

    /// Returns the servers that stored an entry up to and including an event, even if they have lost it since.
    pub(super) fn storers(&self, entry: Entry, event: u32) -> NodeSet {
        self.servers(event, &|report| report.stores(entry))
    }

    pub(super) fn all_servers(&self) -> NodeSet {
        NodeSet::of((1..=self.session.trace.servers).map(NodeId))
    }

    /// Returns the state of the run just after an event.
    pub(super) fn after(&self, event: u32) -> ScriptRunner {
        at(self.session, event + 1)
    }

    pub(super) fn operations(&self) -> impl Iterator<Item = &'a Operation> + use<'a> {
        self.session.cluster().clients().iter().flat_map(|client| client.operations.iter())
    }

    /// Returns the client operation whose command has this hash.
    pub(super) fn operation(&self, content: u64) -> Option<&'a Operation> {
        self.operations().find(|operation| operation.command.hash() == content)
    }

    /// Returns an entry's content, or `None` if no server ever reported storing it.
    fn subject(&self, entry: Entry) -> Option<Subject> {
        if let Some(operation) = self.operation(entry.content) {
            return Some(Subject::Command(operation.command.op().clone()));
        }
        if entry.content == Content::Noop.hash() {
            return Some(Subject::NoOp);
        }

        let stored = self.first(&|report| report.stores(entry))?;
        let then = self.after(stored.event);
        let content = then.cluster.server(stored.node)?.content_at(entry.index)?;
        (content.hash() == entry.content).then(|| subject(content))
    }

    /// Returns a client's name, or "the client" if there is only one.
    pub(super) fn client(&self, operation: &Operation) -> String {
        let is_only_one = self.session.cluster().clients().len() == 1;
        if is_only_one { "the client".to_owned() } else { operation.command.client().to_string() }
    }

    /// Names an entry for use in a sentence: `x=1`, `c1's “incr n”`, `the membership change`.
    pub(super) fn name(&self, entry: Entry) -> String {
        match self.subject(entry) {
            Some(Subject::Command(op)) => saved(&op).unwrap_or_else(|| match self.operation(entry.content) {
                Some(operation) => format!("{}'s “{op}”", self.client(operation)),
                None => format!("“{op}”"),
            }),
            Some(Subject::NoOp) => "an empty entry".to_owned(),
            Some(Subject::Members(_)) => "the membership change".to_owned(),
            Some(other) => other.to_string(),
            None => format!("entry {}", entry.index),
        }
    }

    /// Returns the voters that an entry sets, if it is a membership change.
    pub(super) fn voters(&self, entry: Entry) -> Option<NodeSet> {
        if let Some(Subject::Members(members)) = self.subject(entry) { Some(members.voters) } else { None }
    }

    /// Returns the entry that a witness refers to.
    pub(super) fn entry_of(&self, witness: &Witness) -> Option<Entry> {
        let (event, _) = witness.event?;
        let wanted = witness.command.as_ref()?;

        let is_wanted = |entry: Entry| match wanted {
            Subject::Unknown => {
                self.operation(entry.content).is_none() && entry.content != Content::Noop.hash()
            }
            _ => self.subject(entry).as_ref() == Some(wanted),
        };
        let is_about = |report: &Report| {
            witness.place.is_none_or(|place| place == Addr::Server(report.node))
                && report.entry().is_some_and(is_wanted)
        };

        self.last(event, &is_about)?.entry()
    }

    /// Returns the committed entries, in the order in which they were committed.
    pub(super) fn commits(&self) -> impl Iterator<Item = &'a Chosen> + use<'a> {
        self.session.cursor.checker.chosen().iter()
    }

    pub(super) fn commit_of(&self, entry: Entry) -> Option<&'a Chosen> {
        self.commits().find(|chosen| Entry::from(*chosen) == entry)
    }

    /// Returns the event in which a server gave a candidate its vote or promise for a term.
    pub(super) fn vote(&self, voter: NodeId, candidate: NodeId, term: Term, until: u32) -> Option<u32> {
        let fact = Fact::Supported { term, node: candidate };
        Some(self.last(until, &|report| report.node == voter && report.fact == fact)?.event)
    }

    /// Counts the servers whose support let a server lead or propose in a term. With a rule off, it may have
    /// counted servers that never supported it, and those are left out.
    pub(super) fn backers(&self, node: NodeId, term: Term, event: u32) -> Count {
        let counted = self.journal.mandate(node, event + 1).unwrap_or_default();
        let reports_votes = self.first(&|report| matches!(report.fact, Fact::Supported { .. })).is_some();
        let backs = |voter: &NodeId| !reports_votes || self.vote(*voter, node, term, event).is_some();
        Count::new(NodeSet::of(counted.servers.iter().filter(backs)), counted.members, |_| counted.need)
    }

    /// Counts the servers that had an entry on disk when a leader committed it.
    pub(super) fn copies(&self, chosen: &Chosen) -> Option<Count> {
        self.journal.events.iter().find_map(|event| match &event.what {
            Happening::Committed { entry, quorum, .. }
                if entry.index == chosen.index && event.moment.position == chosen.position + 1 =>
            {
                Some(Count::new(chosen.by, quorum.members, |of| self.journal.quorums.to_commit(of)))
            }
            _ => None,
        })
    }

    /// Whether a server is down just after an event.
    pub(super) fn is_down(&self, node: NodeId, event: u32) -> bool {
        self.after(event).cluster.server(node).is_some_and(|server| !server.is_up())
    }

    /// Returns the event in which a server lost an entry, if it once had it but no longer does after `until`.
    pub(super) fn loss(&self, node: NodeId, entry: Entry, until: u32) -> Option<u32> {
        self.last(until, &|report| report.node == node && report.stores(entry))?;
        if has(&self.after(until), node, entry) {
            return None;
        }
        last_change(self.session, until + 1, &|runner| has(runner, node, entry))
    }

    /// Returns the first event from `from` to `to` in which a server crashed or restarted.
    pub(super) fn mark(&self, node: NodeId, kind: MarkKind, from: u32, to: u32) -> Option<u32> {
        let mut marks = self.session.trace.marks.iter();
        let found = marks.find(|mark| {
            mark.kind == kind && mark.lane + 1 == node.0 && (from..=to).contains(&mark.position)
        });
        found.map(|mark| mark.position)
    }
}

/// Returns true if a server has an entry, or would have it after a restart.
pub(super) fn has(runner: &ScriptRunner, node: NodeId, entry: Entry) -> bool {
    runner.cluster.has_entry(node, entry.index, entry.content)
}
