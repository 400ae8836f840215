//! Collects the statistics used to compare protocols. They are defined in the same way for every protocol.

use crate::play::cluster::{Cluster, Message, Server};
use crate::play::failover::{Failovers, Wait};
use crate::play::recorder::Recorder;
use crate::play::stored_entries::StoredEntries;
use protocol::{Fact, Members, NodeId, NodeSet, ProtocolSpec, RoleKind, Term, Time, WriteId};
use sim::{Addr, Event, Kind, Operation, Outcome, What};

/// A result that a client has received.
#[derive(Clone, Debug)]
pub(crate) struct ClientAnswer {
    pub(crate) received_at: Time,
    /// When the server sent the reply; `None` if there was no reply.
    pub(crate) sent_at: Option<Time>,
}

/// A change in which leader, if any, can reach a quorum.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeaderChange {
    pub(crate) at: Time,
    pub(crate) leader: Option<NodeId>,
    /// The new leader's term.
    pub(crate) term: Option<Term>,
    /// What happened to the previous leader, such as “leader crash”; empty if it stepped down.
    pub(crate) fault: &'static str,
    /// What the new leader waited for before it gave up on the previous one, if the run shows that.
    pub(crate) wait: Option<Wait>,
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
    /// The number of writes that reached a disk.
    pub(crate) syncs: u32,
    pub(crate) entries: StoredEntries,
    /// The number of client operations submitted.
    pub(crate) requests: u32,
    pub(crate) answers: Vec<ClientAnswer>,
    /// Empty for a protocol without a standing leader.
    pub(crate) leader_changes: Vec<LeaderChange>,
    /// For each successful write, the length of the message chain between the request's arrival and the
    /// reply, where there is such a chain.
    pub(crate) hops: Vec<u32>,
    has_waiting_client: bool,
    failovers: Failovers,
    /// The time of the latest event.
    pub(crate) now: Time,
    event: Option<What>,
    causes: Vec<Cause>,
    begun: Vec<Vec<WriteBatch>>,
    booted: Option<NodeId>,
    /// False until a server has booted. Presets are reported before that, as requests and writes that the run never made.
    has_started: bool,
    /// The links that were cut after the latest action.
    cuts: Vec<(Addr, Addr)>,
}

impl Tally {
    pub(crate) fn new(servers: u8) -> Tally {
        let servers = usize::from(servers);
        Tally {
            begun: vec![Vec::new(); servers],
            entries: StoredEntries::new(servers),
            failovers: Failovers::new(servers),
            ..Tally::default()
        }
    }

    /// Whether the cluster has lost its leader or a client is waiting for a reply.
    pub(crate) fn unsettled(&self) -> bool {
        let lost = self.leader_changes.last().is_some_and(|change| change.leader.is_none());
        lost || self.has_waiting_client
    }

    /// Whether a leader that can reach a majority has an entry whose fate is still open.
    pub(crate) fn is_committing(&self) -> bool {
        let leader = self.leader_changes.last().and_then(|change| change.leader);
        leader.is_some_and(|leader| self.entries.has_unapplied(leader))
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
}

/// Returns the highest term whose leader is running and can reach a quorum, and that leader.
fn leader(cluster: &dyn Cluster) -> Option<(Term, NodeId)> {
    let awake = |server: &dyn Server| server.is_up() && !server.is_paused();
    let reaches = |from: NodeId, to: NodeId| {
        let from = Addr::Server(from);
        let to = Addr::Server(to);
        from == to || (!cluster.is_cut(from, to) && !cluster.is_cut(to, from))
    };

    let leading = cluster.servers().filter_map(|server| {
        let id = server.id();
        let status = server.status()?;
        let leads = cluster.spec().roles[usize::from(status.role)].kind == RoleKind::Leading;
        if !leads || !awake(server) {
            return None;
        }

        let reached = cluster.servers().filter(|other| awake(*other) && reaches(id, other.id()));
        let everyone = || Members::of(NodeSet::of(cluster.servers().map(Server::id)));
        let (have, of) =
            server.members().unwrap_or_else(everyone).count(NodeSet::of(reached.map(Server::id)));
        (have >= cluster.quorums().to_commit(of)).then_some((status.term, id))
    });

    leading.max()
}

/// Names the fault that has just cost the cluster this leader. Returns an empty string for any other cause.
fn fault_of(leader: &dyn Server, event: &Event, has_new_cut: bool) -> &'static str {
    match event.what {
        What::Action(_) if !leader.is_up() => "leader crash",
        What::Action(_) if leader.is_paused() => "leader pause",
        What::Action(_) if has_new_cut => "partition",
        _ => "",
    }
}

impl Recorder for Tally {
    fn fact(&mut self, node: NodeId, fact: Fact) {
        self.entries.note_fact(node, fact, self.now);
    }

    fn begin(&mut self, event: &Event) {
        self.now = event.at;
        self.event = Some(event.what);
    }

    fn sent(&mut self, message: &Message<'_>, _: &ProtocolSpec) {
        if let Kind::Protocol(_) = message.kind {
            self.messages += 1;
        }

        // Message IDs are consecutive, so they can index `causes`.
        debug_assert_eq!(self.causes.len(), message.id as usize);
        let request = message.kind == Kind::Request;
        self.causes.push(Cause { request, sent_at: message.sent_at, by: self.cause() });
    }

    fn wrote(&mut self) {
        self.syncs += u32::from(self.has_started);
    }

    fn crashed(&mut self, node: NodeId) {
        self.begun[node.slot()].clear();
    }

    fn booted(&mut self, node: NodeId) {
        self.booted = Some(node);
        self.has_started = true;
    }

    fn invoked(&mut self) {
        self.requests += u32::from(self.has_started);
    }

    fn concluded(&mut self, operation: &Operation) {
        let Outcome::Done(_) = operation.outcome else { return };
        let answer = match self.event {
            Some(What::Delivered(id)) => Some(id),
            _ => None,
        };
        if let Some(id) = answer.filter(|_| operation.command.op().writes()) {
            self.hops.extend(self.hops(id));
        }

        let sent_at = answer.and_then(|id| self.causes.get(id as usize)).map(|cause| cause.sent_at);
        self.answers.push(ClientAnswer { received_at: self.now, sent_at });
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

        if let Some(server) = self.booted.take().and_then(|node| cluster.server(node)) {
            self.entries.note_boot(server);
        }
        if let Some(Addr::Server(node)) = event.place {
            self.entries.end_event(cluster, node, self.now);
        }

        let mut has_new_cut = false;
        if let What::Action(_) = event.what {
            let before = std::mem::replace(&mut self.cuts, cluster.cuts());
            has_new_cut = self.cuts.iter().any(|cut| !before.contains(cut));
        }

        self.has_waiting_client = cluster.clients().iter().any(|client| client.busy_with().is_some());
        if !cluster.spec().has_leader {
            return;
        }

        self.failovers.follow(event, cluster);
        let (term, leads) = leader(cluster).unzip();
        let led = self.leader_changes.last().and_then(|change| change.leader);
        if leads != led {
            let previous = led.and_then(|node| cluster.server(node));
            let fault = previous.map_or_default(|previous| fault_of(previous, event, has_new_cut));
            let lost_at = self.leader_changes.last().filter(|_| led.is_none()).map(|loss| loss.at);
            let wait = leads.zip(lost_at).and_then(|(node, lost_at)| self.failovers.wait_of(node, lost_at));
            self.leader_changes.push(LeaderChange { at: self.now, leader: leads, term, fault, wait });
        }
    }
}
