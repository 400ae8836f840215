//! Collects the statistics used to compare protocols. They are defined in the same way for every protocol.

use crate::frame::OpView;
use crate::play::cluster::{Cluster, Message, Server};
use crate::play::recorder::Recorder;
use protocol::{ClientId, Fact, Index, NodeId, ProtocolSpec, RoleKind, Table, Term, Time, WriteId};
use sim::{Addr, Event, Kind, Operation, Outcome, What};

/// The outcome of a client operation.
#[derive(Clone, Debug)]
pub(crate) struct ClientAnswer {
    pub(crate) client: ClientId,
    pub(crate) op: OpView,
    /// When the server sent the reply; `None` if there was no reply.
    pub(crate) sent_at: Option<Time>,
}

/// A change in which leader, if any, can reach a quorum.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeaderChange {
    pub(crate) at: Time,
    pub(crate) leader: Option<NodeId>,
    /// The action that caused the change in the same event; empty if there was none.
    pub(crate) action: &'static str,
}

/// Entries that servers stored and later replaced or removed.
#[derive(Clone, Debug, Default)]
pub(crate) struct LostEntries {
    /// The index and content hash of each entry, counted once however many servers stored it.
    entries: Table<(Index, u64), ()>,
    /// The time of the first such loss.
    pub(crate) at: Option<Time>,
}

impl LostEntries {
    fn note(&mut self, index: Index, content: u64, at: Time) {
        self.entries.insert((index, content), ());
        self.at.get_or_insert(at);
    }

    /// Returns the number of entries.
    pub(crate) fn count(&self) -> usize {
        self.entries.iter().len()
    }
}

/// Why a message was sent.
#[derive(Clone, Copy, Debug)]
struct Cause {
    request: bool,
    sent_at: Time,
    /// The message whose arrival caused this one to be sent.
    by: Option<u32>,
}

/// A batch of disk writes: the ID of the last write, and the message that caused the batch.
type WriteBatch = (WriteId, Option<u32>);

/// A run's statistics so far.
#[derive(Debug, Default)]
pub(crate) struct Tally {
    /// The number of messages between servers.
    pub(crate) messages: u32,
    /// The total size of those messages' fields as text.
    pub(crate) bytes: u64,
    /// The number of writes that reached a disk.
    pub(crate) syncs: u32,
    /// Entries that were overwritten or removed.
    pub(crate) overwritten: LostEntries,
    /// Entries that were stored again under a newer term.
    pub(crate) renumbered: LostEntries,
    /// The number of client operations submitted.
    pub(crate) requests: u32,
    pub(crate) answers: Vec<ClientAnswer>,
    pub(crate) leader_changes: Vec<LeaderChange>,
    /// For each successful write, the length of the message chain between the request's arrival and the
    /// reply, where there is such a chain.
    pub(crate) hops: Vec<u32>,
    now: Time,
    event: Option<What>,
    causes: Vec<Cause>,
    begun: Vec<Vec<WriteBatch>>,
    logs: Vec<Table<Index, Option<(Term, u64)>>>,
    /// The index up to which each server's log is final. Only used for protocols with slots, where a decision
    /// replaces an accepted value without reporting a fact.
    settled: Vec<Index>,
    booted: Option<NodeId>,
    /// True if the current event changed the leader.
    changed: bool,
}

impl Tally {
    pub(crate) fn new(servers: u8) -> Tally {
        let servers = usize::from(servers);
        Tally {
            begun: vec![Vec::new(); servers],
            settled: vec![0; servers],
            logs: vec![Table::default(); servers],
            ..Tally::default()
        }
    }

    /// Attributes a leader change in the last event to the given action.
    pub(crate) fn note_fault(&mut self, action: &'static str) {
        if let (true, Some(last)) = (std::mem::take(&mut self.changed), self.leader_changes.last_mut()) {
            last.action = action;
        }
    }

    /// Whether the cluster has lost its leader or a client is waiting for a reply.
    pub(crate) fn unsettled(&self) -> bool {
        let lost = self.leader_changes.last().is_some_and(|change| change.leader.is_none());
        lost || self.answers.len() < self.requests as usize
    }

    /// Returns the message that caused the current event, if any.
    fn cause(&self) -> Option<u32> {
        match self.event? {
            What::Delivered(id) => Some(id),
            What::Wrote(node, write) => {
                let begun = self.begun.get(node.slot())?.iter().find(|(last, _)| *last >= write);
                begun.and_then(|(_, by)| *by)
            }
            _ => None,
        }
    }

    /// Counts the messages between servers on the causal chain from a request to this reply.
    fn hops(&self, answer: u32) -> Option<u32> {
        let mut id = self.causes.get(answer as usize)?.by?;
        let mut hops = 0;
        loop {
            let cause = self.causes.get(id as usize)?;
            if cause.request {
                return Some(hops);
            }
            hops += 1;
            id = cause.by?;
        }
    }

    fn put(&mut self, node: NodeId, index: Index, term: Term, content: u64) {
        let Some(log) = self.logs.get_mut(node.slot()) else { return };
        match log.at(index).replace((term, content)) {
            Some((_, before)) if before != content => self.overwritten.note(index, before, self.now),
            Some((before, _)) if before != term => self.renumbered.note(index, content, self.now),
            _ => {}
        }
    }

    /// Records any entries that a server has replaced since the last check.
    fn compare(&mut self, server: &dyn Server) {
        let slot = server.id().slot();
        let (Some(log), Some(settled)) = (self.logs.get_mut(slot), self.settled.get_mut(slot)) else {
            return;
        };

        let held = log.iter().filter(|(index, _)| *index > *settled);
        let held: Vec<(Index, Term, u64)> =
            held.filter_map(|(index, held)| held.map(|(term, content)| (*index, term, content))).collect();
        for (index, term, content) in held {
            let now = server.content_at(index).map(|content| content.hash());
            if now != Some(content) {
                *log.at(index) = now.map(|content| (term, content));
                self.overwritten.note(index, content, self.now);
            }
        }

        *settled = server.status().unwrap_or_default().applied;
    }

    /// Clears a log from index `from` onwards, and returns the removed entries.
    fn clear(&mut self, node: NodeId, from: Index) -> Vec<(Index, u64)> {
        let Some(log) = self.logs.get_mut(node.slot()) else { return Vec::new() };
        let held = log.iter().filter(|(index, _)| *index >= from);
        let held: Vec<(Index, u64)> =
            held.filter_map(|(index, held)| held.map(|(_, content)| (*index, content))).collect();
        held.iter().for_each(|(index, _)| *log.at(*index) = None);
        held
    }
}

/// Returns the leader with the highest term among those that are running and can reach a quorum.
fn leader(cluster: &dyn Cluster) -> Option<NodeId> {
    let awake = |server: &dyn Server| server.is_up() && !server.is_paused();
    let reaches = |from: NodeId, to: NodeId| {
        let from = Addr::Server(from);
        let to = Addr::Server(to);
        from == to || (!cluster.is_cut(from, to) && !cluster.is_cut(to, from))
    };

    let needed = cluster.quorums().to_commit(cluster.config().servers.into());
    let leading = cluster.servers().filter_map(|server| {
        let id = server.id();
        let status = server.status()?;
        let leads = cluster.spec().roles[usize::from(status.role)].kind == RoleKind::Leading;
        let count = cluster.servers().filter(|other| awake(*other) && reaches(id, other.id())).count();
        (leads && awake(server) && count >= needed).then_some((status.term, id))
    });

    leading.max().map(|(_, node)| node)
}

impl Recorder for Tally {
    fn fact(&mut self, node: NodeId, fact: Fact) {
        match fact {
            Fact::Appended { index, term, content, .. } => self.put(node, index, term, content),
            Fact::Truncated { from } => {
                for (index, content) in self.clear(node, from) {
                    self.overwritten.note(index, content, self.now);
                }
            }
            _ => {}
        }
    }

    fn begin(&mut self, event: &Event) {
        self.now = event.at;
        self.event = Some(event.what);
        self.changed = false;
    }

    fn sent(&mut self, message: &Message<'_>, _: &ProtocolSpec) {
        if let Kind::Protocol(_) = message.kind {
            self.messages += 1;
            let fields = message.body.fields();
            // Count one byte for the kind, plus each field and its separator.
            self.bytes += 1 + fields.iter().map(|(_, value)| value.len() as u64 + 1).sum::<u64>();
        }

        // Message IDs are consecutive, so they can index `causes`.
        debug_assert_eq!(self.causes.len(), message.id as usize);
        let request = message.kind == Kind::Request;
        self.causes.push(Cause { request, sent_at: message.sent_at, by: self.cause() });
    }

    fn wrote(&mut self) {
        self.syncs += 1;
    }

    fn crashed(&mut self, node: NodeId) {
        self.begun[node.slot()].clear();
    }

    fn booted(&mut self, node: NodeId) {
        self.booted = Some(node);
    }

    fn wiped(&mut self, node: NodeId) {
        self.clear(node, 0);
    }

    fn invoked(&mut self) {
        self.requests += 1;
    }

    fn concluded(&mut self, operation: &Operation) {
        let answer = match self.event {
            Some(What::Delivered(id)) => Some(id),
            _ => None,
        };
        let writes = operation.command.op().writes();
        if let (Outcome::Done(_), true, Some(id)) = (&operation.outcome, writes, answer) {
            self.hops.extend(self.hops(id));
        }

        let sent_at = answer.and_then(|id| self.causes.get(id as usize)).map(|cause| cause.sent_at);
        self.answers.push(ClientAnswer {
            client: operation.command.client(),
            op: OpView::of(operation),
            sent_at,
        });
    }

    fn end(&mut self, event: &Event, cluster: &dyn Cluster) {
        let cause = self.cause();
        for server in cluster.servers() {
            let begun = &mut self.begun[server.id().slot()];
            let known = begun.last().map_or(WriteId(0), |(last, _)| *last);
            if server.issued() > known {
                begun.push((server.issued(), cause));
            }
        }

        if let Some(node) = self.booted.take() {
            // Unsynced entries that were lost in a crash don't count as overwritten.
            let last = cluster.server(node).and_then(Server::status).map(|status| status.last);
            self.clear(node, last.unwrap_or_default() + 1);
        }

        if let (true, Some(Addr::Server(node))) = (cluster.spec().slots, event.place)
            && let Some(server) = cluster.server(node).filter(|server| server.is_up())
        {
            self.compare(server);
        }

        let leads = leader(cluster);
        if leads != self.leader_changes.last().and_then(|change| change.leader) {
            self.leader_changes.push(LeaderChange { at: self.now, leader: leads, action: "" });
            self.changed = true;
        }
    }
}
